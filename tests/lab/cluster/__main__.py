"""The command line of the lab, `tests/lab/lab VERB`. It needs root and the packages of `.ci/packages lab`."""

import argparse
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any, NoReturn

from tests.lab.cluster import debian, guest, machines, volumes
from tests.lab.cluster.plan import CARD, DISKS, ENVIRONMENT, HOSTS, NETS, PATH, ROOT, STATE, address, ip, run
from tests.support.process_ends import ends_within

PROGRAMS = (
    "unshare nsenter ip corosync pacemakerd cibadmin crm_mon libvirtd virsh qemu-system-x86_64 qemu-img sshd "
    "ssh-keygen busybox cpio syslinux mcopy mkfs.vfat"
).split()
MAX_FORMATION_SECONDS = 90
REQUESTS: dict[str, tuple[str, dict[str, Any]]] = {
    "power-off": ("Cut a host's power.", {"verb": "off"}),
    "power-on": ("Restore the power of a node.", {"verb": "on"}),
    "unplug": ("Pull a host's cables.", {"verb": "cable", "net": "all", "up": False}),
    "unplug-cluster": ("Pull only the one of the cluster network.", {"verb": "cable", "net": "cluster", "up": False}),
    "plug": ("Plug all its cables in.", {"verb": "cable", "net": "all", "up": True}),
    "break-fencing": ("Make the power switch of a host deaf.", {"verb": "switch", "works": False}),
    "mend-fencing": ("Repair fencing.", {"verb": "switch", "works": True}),
}


def fail(words: str) -> NoReturn:
    """End the program with an error message."""
    sys.exit(f"lab: {words}")


def ask(verb: str, **details: Any) -> dict[str, Any]:
    """Send a request to the warden, and return its answer."""
    with socket.socket(socket.AF_UNIX) as control:
        try:
            control.connect(str(STATE / "control"))
        except OSError:
            fail("it is not up; start it with: make lab")
        control.sendall(json.dumps({"verb": verb, **details}).encode() + b"\n")
        answer: dict[str, Any] = json.loads(control.makefile().readline() or '{"error": "the warden has gone"}')
    if "error" in answer:
        fail(answer["error"])
    return answer


def is_up() -> bool:
    """Whether the lab is running."""
    with suppress(SystemExit):
        return bool(ask("status"))
    return False


def inside(host: str, *argv: str) -> list[str]:
    """Return the command that runs a program on a host."""
    node = ask("status")["nodes"].get(host) or fail(f"there is no {host}")
    if not node["on"]:
        fail(f"{host} is off")
    spaces = ("--mount", "--uts", "--ipc", "--net", "--pid", "--wdns=/")
    return ["nsenter", "--target", str(node["pid"]), *spaces, "--", "env", "-i", *_environment(), *argv]


def beside_guests(*argv: str) -> list[str]:
    """Return the command that runs a program on the network of the guests."""
    return ["nsenter", "--target", str(ask("status")["warden"]), "--net", "--", *argv]


def _environment() -> list[str]:
    return [f"{name}={value}" for name, value in ENVIRONMENT.items()]


def volume() -> Path:
    """Return the path of the shared volume outside the hosts."""
    return Path(f"/proc/{ask('status')['warden']}/root{DISKS}/volume")


def any_host() -> str:
    """Return a host that is on and connected."""
    nodes: dict[str, dict[str, Any]] = ask("status")["nodes"]
    return next((host for host, node in nodes.items() if node["on"] and not node["cut"]), None) or fail("all are off")


# verbs


def up(_options: argparse.Namespace) -> None:
    """Start three hosts and wait until they are a cluster."""
    began = time.monotonic()
    if os.geteuid() != 0:
        fail("it needs root")
    if missing := [name for name in PROGRAMS if not shutil.which(name, path=PATH)]:
        fail(f"these programs are missing: {' '.join(missing)}; install them with: .ci/packages lab")
    if is_up():
        fail("it is up already; stop it with: make lab VERB=stop")
    shutil.rmtree(STATE, ignore_errors=True)
    parts = guest.build()
    for folder in ("ssh", "logs", "disks"):
        (STATE / folder).mkdir(parents=True)
    _make_keys()
    _start_warden()
    machines.share_guest(volume(), *parts)
    _wait_until_formed()
    where = ", ".join(address(host, NETS[-1]) for host in HOSTS)
    print(f"The lab is up after {time.monotonic() - began:.1f} s: {where}")


def _make_keys() -> None:
    known = ""
    for name in ("id", *HOSTS):
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", name, "-f", STATE / "ssh" / name)
    for host in HOSTS:
        known += f"{host},{address(host, NETS[-1])} {(STATE / 'ssh' / f'{host}.pub').read_text()}"
    (STATE / "ssh/known_hosts").write_text(known)


def _start_warden() -> None:
    with (STATE / "logs/warden.log").open("ab") as log:
        program = ("unshare", "--mount", "--net", sys.executable, "-m", "tests.lab.cluster.warden", str(os.getpid()))
        warden = subprocess.Popen(
            program, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True
        )
    while not (STATE / "ready").exists():
        if warden.poll() is not None:
            fail((STATE / "logs/warden.log").read_text())
        time.sleep(0.05)
    ip([f"addr add 10.77.{len(NETS) - 1}.1/24 dev {CARD}", f"link set {CARD} up"])


def _wait_until_formed() -> None:
    end = time.monotonic() + MAX_FORMATION_SECONDS
    while time.monotonic() < end:
        with suppress(RuntimeError):
            state = run(*inside(HOSTS[0], "crm_mon", "-1", "--output-as=xml"))
            if (
                state.count('online="true"') == len(HOSTS)
                and 'pending="true"' not in state
                and 'quorum="true"' in state
            ):
                run(*inside(HOSTS[0], "crm_resource", "--wait", "-T", "30"))
                return
        time.sleep(0.3)
    fail(f"the cluster does not form; look at {STATE}/logs and at: lab exec node1 cat /var/log/pacemaker/pacemaker.log")


def stop(_options: argparse.Namespace) -> None:
    """Turn off all hosts and delete them."""
    if is_up():
        warden = ask("status")["warden"]
        ask("stop")
        if not ends_within(warden, 10):
            os.kill(warden, signal.SIGKILL)
    shutil.rmtree(STATE, ignore_errors=True)


def status(options: argparse.Namespace) -> None:
    """Print the state of the hosts and the cluster."""
    state = ask("status")
    if options.json:
        print(json.dumps(state, indent=1))
        return
    for host, node in state["nodes"].items():
        problems = [f"cut off from {net}" for net in node["cut"]] + ([] if node["switch"] else ["cannot be fenced"])
        print(host, "on " if node["on"] else "off", node["address"], *problems)
    print(run(*inside(any_host(), "crm_mon", "-1")), end="")


def execute(options: argparse.Namespace) -> None:
    """Run a program on a host."""
    argv = inside(options.host, *options.command)
    os.execvp(argv[0], argv)


def add_vm(options: argparse.Namespace) -> None:
    """Create a guest, which the cluster starts."""
    kernel_options = (["deaf"] if options.deaf else []) + ([f"fill={options.fill}"] if options.fill else [])
    kernel_options += ["writes"] if options.writes else []
    machines.lay_out(volume(), options.name, options.memory, " ".join(kernel_options), options.volume)
    patch = machines.resource(options.name, options.node, options.agent, options.volume)
    host = any_host()
    run(*inside(host, "cibadmin", "--modify", "--allow-create", "-o", "configuration", "--xml-text", patch))
    run(*inside(host, "crm_resource", "--wait", "-T", "60"))


def rm_vm(options: argparse.Namespace) -> None:
    """Stop and delete a guest."""
    host, name = any_host(), options.name
    for argv in (
        ("cibadmin", "--delete-all", "--force", "--xpath", f"//constraints/*[@*='{name}']"),
        ("crm_resource", "--resource", name, "--meta", "-p", "target-role", "-v", "Stopped"),
        ("crm_resource", "--wait", "-T", "90"),
        ("crm_resource", "--cleanup", "--resource", name),  # otherwise its failures would remain
        ("cibadmin", "--delete", "-o", "resources", "--xml-text", f'<primitive id="{name}"/>'),
        ("crm_resource", "--wait", "-T", "30"),
    ):
        with suppress(RuntimeError):  # the guest may not exist
            run(*inside(host, *argv))
    machines.delete(volume(), name)


def add_volume(options: argparse.Namespace) -> None:
    """Add a shared volume with a template image, for new virtual machines."""
    volumes.lay_out(volume(), options.name)
    for host in HOSTS:
        run(*inside(host, *volumes.prepare(options.name)))
    patch = volumes.resource(options.name)
    host = any_host()
    run(*inside(host, "cibadmin", "--modify", "--allow-create", "-o", "configuration", "--xml-text", patch))
    run(*inside(host, "crm_resource", "--wait", "-T", "60"))


def add_file(options: argparse.Namespace) -> None:
    """Copy a file of this computer to a shared volume."""
    shutil.copy(options.file, volume() / options.name)


def add_debian(options: argparse.Namespace) -> None:
    """Put a cloud image of Debian among the templates of an added volume. The first build takes some minutes."""
    templates = volume() / options.volume / "templates"
    if not templates.is_dir():
        fail(f"there is no {options.volume}; add it with: lab add-volume {options.volume}")
    shutil.copy(debian.build(), templates)


def add_network(_options: argparse.Namespace) -> None:
    """Give every host the bridge br0, on a closed network with DHCP for guests."""
    if not shutil.which("dnsmasq", path=PATH):
        fail("dnsmasq is missing; install it with: .ci/packages guest")
    ask("add-network")


def rm_network(_options: argparse.Namespace) -> None:
    """Remove the network of the guests."""
    ask("rm-network")


def client(options: argparse.Namespace) -> None:
    """Run a program, such as ssh, on the network of the guests."""
    argv = beside_guests(*options.command)
    os.execvp(argv[0], argv)


def rm_volume(options: argparse.Namespace) -> None:
    """Remove a shared volume with its files."""
    host, clone = any_host(), f"{options.name}-clone"
    for argv in (
        ("crm_resource", "--resource", clone, "--meta", "-p", "target-role", "-v", "Stopped"),
        ("crm_resource", "--wait", "-T", "60"),
        ("cibadmin", "--delete", "-o", "resources", "--xml-text", f'<clone id="{clone}"/>'),
        ("crm_resource", "--wait", "-T", "30"),
    ):
        run(*inside(host, *argv))
    shutil.rmtree(volume() / options.name)


def console(options: argparse.Namespace) -> None:
    """Print the serial console of a guest."""
    log = volume() / options.name / "console.log"
    with suppress(FileNotFoundError):  # it has not been started yet
        if not options.follow:
            print(log.read_text(errors="replace"), end="")
            return
        with log.open(errors="replace") as lines:
            lines.seek(0, os.SEEK_END)
            while True:
                print(lines.readline(), end="", flush=True)
                time.sleep(0.01)


def _send_request(request: dict[str, Any], options: argparse.Namespace) -> None:
    ask(host=options.host, **request)


def parser() -> argparse.ArgumentParser:
    """Return the parser with all verbs."""
    top = argparse.ArgumentParser(prog="lab", description=__doc__)
    verbs = top.add_subparsers(required=True, metavar="VERB")

    def verb(act: Callable[[argparse.Namespace], object], name: str, *words: str) -> argparse.ArgumentParser:
        made = verbs.add_parser(name, help=act.__doc__)
        made.set_defaults(act=act)
        for word in words:
            made.add_argument(word)
        return made

    verb(up, "up")
    verb(stop, "stop")
    verb(status, "status").add_argument("--json", action="store_true")
    verb(execute, "exec", "host").add_argument("command", nargs=argparse.REMAINDER)
    machine = verb(add_vm, "add-vm", "name")
    machine.add_argument("--node", default="", help="where it likes to be")
    machine.add_argument("--agent", choices=sorted(machines.AGENTS), default="console")
    machine.add_argument("--memory", type=int, default=machines.MEMORY_MB, help="MiB")
    machine.add_argument("--fill", type=int, help="MiB of noise in its memory")
    machine.add_argument("--volume", default="", help="an added volume for its disk")
    machine.add_argument("--writes", action="store_true", help="writes 8 MiB to its disk after it has booted")
    machine.add_argument("--deaf", action="store_true", help="ignores the power button")
    verb(rm_vm, "rm-vm", "name")
    verb(add_volume, "add-volume", "name")
    verb(add_file, "add-file", "name", "file")
    verb(rm_volume, "rm-volume", "name")
    verb(add_debian, "add-debian", "volume")
    verb(add_network, "add-network")
    verb(rm_network, "rm-network")
    verb(client, "client").add_argument("command", nargs=argparse.REMAINDER)
    verb(console, "console", "name").add_argument("--follow", action="store_true")
    for name, (words, request) in REQUESTS.items():
        order = verbs.add_parser(name, help=words)
        order.set_defaults(act=partial(_send_request, request))
        order.add_argument("host")
    return top


def main() -> None:
    """Run the verb on the command line."""
    options = parser().parse_args()
    try:
        options.act(options)
    except RuntimeError as error:
        fail(str(error))


if __name__ == "__main__":
    main()
