<domain xmlns:console="urn:clustermgr:virtual-machine" type="qemu">
  <name>old</name>
  <uuid>4dea22b3-1d52-d8f3-2516-782e98ab3fa0</uuid>
  <metadata>
    <console:machine>
      <console:created>2026-12-21T08:50:56+00:00</console:created>
    </console:machine>
  </metadata>
  <memory unit="MiB">128</memory>
  <currentMemory unit="MiB">128</currentMemory>
  <vcpu>1</vcpu>
  <os>
    <type arch="x86_64" machine="pc-q35-7.2">hvm</type>
    <boot dev="hd" />
    <boot dev="cdrom" />
  </os>
  <features>
    <acpi />
    <apic />
  </features>
  <clock offset="utc" />
  <on_poweroff>destroy</on_poweroff>
  <on_reboot>restart</on_reboot>
  <on_crash>destroy</on_crash>
  <devices>
    <disk type="file" device="disk">
      <driver name="qemu" type="qcow2" cache="none" discard="unmap" />
      <source file="/srv/ClusterStorage/Volume1/old/old.qcow2" />
      <target dev="vda" bus="virtio" />
    </disk>
    <controller type="pci" model="pcie-root" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <controller type="pci" model="pcie-root-port" />
    <disk type="file" device="cdrom">
      <driver name="qemu" type="raw" />
      <target dev="sda" bus="sata" />
      <readonly />
    </disk>
    <interface type="bridge">
      <source bridge="br0" />
      <model type="virtio" />
      <alias name="ua-net0" />
    </interface>
    <serial type="pty">
      <target port="0" />
    </serial>
    <controller type="usb" model="qemu-xhci" />
    <input type="tablet" bus="usb" />
    <channel type="unix">
      <target type="virtio" name="org.qemu.guest_agent.0" />
    </channel>
    <graphics type="vnc" port="-1" autoport="yes" listen="127.0.0.1" />
    <video>
      <model type="vga" />
    </video>
    <memballoon model="virtio" />
    <rng model="virtio">
      <backend model="random">/dev/urandom</backend>
    </rng>
  </devices>
</domain>

