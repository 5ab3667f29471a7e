"""The parts that libvirt's documentation of domains (formatdomain) lists for processors, memory, disks and adapters,
and a seeded definition that combines them. It has 8 processors and 8 GB."""

from tests.backends.pacemaker.libvirt.real_tools import image, overlay

VCPUS = "".join(
    f"<vcpu id='{n}' enabled='{'yes' if n < 4 else 'no'}' hotpluggable='{'yes' if n else 'no'}'/>" for n in range(8)
)
PROCESSORS = (
    "<vcpu>8</vcpu>",
    "<vcpu placement='static' cpuset='1-12,^3'>8</vcpu>",
    "<vcpu current='4'>8</vcpu>",
    f"<vcpu current='4'>8</vcpu><vcpus>{VCPUS}</vcpus>",
)
TOPOLOGIES = (
    "",
    "<topology sockets='2' cores='4' threads='1'/>",
    "<topology sockets='1' dies='2' cores='2' threads='2'/>",
)
TUNING = (
    "<vcpupin vcpu='0' cpuset='1'/><vcpupin vcpu='7' cpuset='2-4'/><emulatorpin cpuset='0'/>",
    "<shares>2048</shares><period>100000</period><quota>-1</quota>",
    "<vcpusched vcpus='0-7,^3' scheduler='fifo' priority='1'/>",
    "<iothreadpin iothread='1' cpuset='5'/>",
    "<cachetune vcpus='2-5'><cache id='0' level='3' type='both' size='3' unit='MiB'/>"
    "<monitor level='3' vcpus='5'/></cachetune>",
    "<memorytune vcpus='6-7'><node id='0' bandwidth='60'/></memorytune>",
)
DISTANCES = "<distances><sibling id='0' value='10'/><sibling id='1' value='21'/></distances>"
CELLS = (
    "<cell id='0' cpus='0-7' memory='{gb}' unit='GiB'/>",
    f"<cell id='0' cpus='0-3' memory='4194304'>{DISTANCES}</cell>"
    "<cell id='1' cpus='4-7' memory='{rest}' unit='GiB'/>",
    "<cell id='0' cpus='0,2,4,6' memory='1024' unit='MiB' memAccess='shared'/>"
    "<cell id='1' cpus='1,3,5,7' memory='3' unit='G'/><cell id='2' memory='{rest}' unit='GiB'/>",
)
MODULE = "<memory model='dimm'><target><size unit='GiB'>1</size><node>0</node></target></memory>"
MAXIMUM = "<maxMemory slots='4' unit='GiB'>16</maxMemory>"
MEMORY = (
    "<currentMemory unit='GiB'>2</currentMemory>",
    "<memtune><hard_limit unit='G'>10</hard_limit><soft_limit unit='G'>1</soft_limit></memtune>",
    "<numatune><memory mode='strict' nodeset='0-1'/></numatune>",
)
BACKING = (
    "",
    "<hugepages/>",
    "<hugepages><page size='1' unit='G'/></hugepages><nosharepages/><locked/>",
    "<source type='memfd'/><access mode='shared'/><allocation mode='immediate'/>",
)
SECRET = "<secret type='passphrase' uuid='0a81f5b2-8403-7b23-c8d6-21ccc2f80d6f'/>"
BASE = "<backingStore type='file'><format type='qcow2'/><source file='{new}'/></backingStore>"
DISKS = (
    ("file", "file='{new}'/", "<serial>A1</serial><iotune><total_iops_sec>500</total_iops_sec></iotune>"),
    ("file", "file='{new}' startupPolicy='optional'><seclabel model='dac' relabel='no'/></source", ""),
    ("file", "file='{clone}'/", BASE),
    ("file", "file='{new}'/", "<readonly/>"),
    ("file", "file='{new}'/", "<shareable/>"),
    ("file", f"file='{{new}}'><encryption format='luks'>{SECRET}</encryption></source", ""),
    ("volume", "pool='pool' volume='{name}'/", "<blockio logical_block_size='512' physical_block_size='4096'/>"),
    ("block", "dev='/dev/no-such-group/{name}'/", ""),
    ("network", "protocol='rbd' name='vms/{name}'><host name='ceph.invalid'/></source", ""),
    ("nvme", "type='pci' managed='yes' namespace='{number}'><address bus='1' slot='0' function='0'/></source", ""),
)  # fmt: skip
DRIVES = (
    "",
    "<disk type='file' device='cdrom'><target dev='sdx' bus='sata'/></disk>",
    "<disk type='volume' device='cdrom'><source pool='pool' volume='a.iso'/><target dev='sdx' bus='sata'/></disk>",
    "<disk type='network' device='cdrom'><source protocol='http' name='a.iso'><host name='files.invalid'/></source>"
    "<target dev='sdx' bus='sata'/></disk>",
)
OPEN_VSWITCH = "<source bridge='ovs0'/><virtualport type='openvswitch'/>"
ADAPTERS = (
    ("network", "<source network='default' portgroup='a'/><bandwidth><inbound average='1000'/></bandwidth>"),
    ("bridge", "<source bridge='br1'/><mtu size='9000'/><filterref filter='clean-traffic'/><port isolated='yes'/>"),
    ("bridge", f"{OPEN_VSWITCH}<vlan><tag id='20'/></vlan>"),
    ("bridge", f"{OPEN_VSWITCH}<vlan trunk='yes'><tag id='20'/><tag id='30' nativeMode='untagged'/></vlan>"),
    ("direct", "<source dev='eth0'/><virtualport type='802.1Qbh'><parameters profileid='a'/></virtualport>"),
    ("ethernet", "<script path='/etc/up'/><target dev='tap7' managed='no'/><ip address='192.0.2.1' prefix='24'/>"),
    ("user", "<ip family='ipv4' address='172.17.2.0' prefix='24'/>"),
    ("vhostuser", "<source type='unix' path='/run/a.sock' mode='client'/><driver queues='4'/>"),
    ("mcast", "<source address='230.0.0.1' port='5558'/>"),
    ("hostdev", "<source><address type='pci' bus='7' slot='{number}'/></source><vlan><tag id='4'/></vlan>"),
)  # fmt: skip
HOST_DEVICE = "<hostdev type='pci'><source><address bus='6' slot='2' function='0'/></source><boot order='9'/></hostdev>"


def some(random, parts):
    return "".join(part for part in parts if random.random() < 0.4)


def random_definition(random, folder):
    """Return the definition of the machine `db`, and create its disks in this folder, which is the pool `pool`."""
    has_cells, is_numbered = random.random() < 0.7, random.random() < 0.4
    module = MODULE if has_cells and random.random() < 0.3 else ""
    cells = random.choice(CELLS).format(gb=7 if module else 8, rest=3 if module else 4)
    disks = "".join(_disk(random, folder, number, is_numbered) for number in range(1, random.randint(2, 4)))
    adapters = "".join(
        f"<interface type='{kind}'><mac address='52:54:00:00:00:0{number}'/>{parts.format(number=number)}"
        "<model type='virtio'/></interface>"
        for number, (kind, parts) in enumerate(random.sample(ADAPTERS, random.randint(1, 3)))
    )
    return f"""<domain type='kvm'><name>db</name><uuid>6f1c2f0e-3d0a-4c57-9a44-0b7d1f6a2e11</uuid>
    <memory unit='GiB'>8</memory>{MAXIMUM if module else ""}{some(random, MEMORY)}
    <memoryBacking>{random.choice(BACKING)}</memoryBacking>
    {random.choice(PROCESSORS)}<iothreads>2</iothreads><cputune>{some(random, TUNING)}</cputune>
    <os><type arch='x86_64' machine='{random.choice(("pc-q35-7.2", "pc-i440fx-7.2"))}'>hvm</type></os>
    <features><acpi/></features>
    <cpu mode='host-model'>{random.choice(TOPOLOGIES)}{f"<numa>{cells}</numa>" if has_cells else ""}</cpu>
    <devices>{disks}{random.choice(DRIVES)}{adapters}{module}{some(random, [HOST_DEVICE] * is_numbered)}</devices>
    </domain>"""


def _disk(random, folder, number, is_numbered):
    kind, source, more = random.choice(DISKS)
    name, bus = f"disk{number}.qcow2", random.choice(("virtio", "sata", "scsi"))
    new = image(folder / name)
    clone = overlay(folder / f"clone{number}.qcow2", new) if "{clone}" in source else ""
    target = f"<target dev='{'vd' if bus == 'virtio' else 'sd'}{'abc'[number - 1]}' bus='{bus}'/>"
    boot = f"<boot order='{5 - number}'/>" if is_numbered else ""
    text = f"<disk type='{kind}' device='disk'><driver type='qcow2'/><source {source}>{more}{target}{boot}</disk>"
    return text.format(new=new, clone=clone, name=name, number=number)
