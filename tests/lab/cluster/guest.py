"""Builds the guests: Debian's cloud kernel, which is not installed, and an initramfs with busybox and a script.

`apt-get download` fetches the kernel once. After that, the lab needs no network.
"""

import gzip
import lzma
import shutil
import subprocess
from pathlib import Path

from tests.lab.cluster.plan import CACHE, HERE, MAX_SECONDS, run

KERNEL = "linux-image-cloud-amd64"
MODULES = (  # in the order of loading
    "drivers/virtio/virtio_ring", "drivers/virtio/virtio", "drivers/virtio/virtio_pci_legacy_dev",
    "drivers/virtio/virtio_pci_modern_dev", "drivers/virtio/virtio_pci", "drivers/block/virtio_blk",
    "drivers/virtio/virtio_balloon", "drivers/acpi/button", "drivers/input/evdev",
    "drivers/cdrom/cdrom", "fs/isofs/isofs",
)  # fmt: skip


def build() -> tuple[Path, Path]:
    """Return the kernel and the initramfs. They are built only if they are missing or the script has changed."""
    kernel, image, script = CACHE / "vmlinuz", CACHE / "initrd.gz", HERE / "guest-init"
    if not kernel.exists() or not (CACHE / "modules/cdrom.ko").exists():  # the newest of the modules
        _fetch(kernel)
    if not image.exists() or image.stat().st_mtime < script.stat().st_mtime:
        _pack(image, script)
    return kernel, image


def template() -> Path:
    """Return a bootable disk image that shows a login on its screen."""
    kernel, image = build()
    made, raw, settings = CACHE / "lab-cloud.qcow2", CACHE / "template.img", CACHE / "syslinux.cfg"
    if made.exists() and made.stat().st_mtime > image.stat().st_mtime:
        return made
    settings.write_text("default linux\nlabel linux\nkernel vmlinuz\nappend initrd=initrd.gz quiet login "
                        "console=tty0 console=ttyS0\n")  # fmt: skip
    raw.unlink(missing_ok=True)
    run("truncate", "--size=24M", raw)
    run("mkfs.vfat", raw)
    run("syslinux", "--install", raw)
    run("mcopy", "-i", raw, kernel, image, settings, "::")
    run("qemu-img", "convert", "-O", "qcow2", raw, made)
    raw.unlink()
    return made


def _fetch(kernel: Path) -> None:
    """Extract the kernel and its modules from the Debian package."""
    work = CACHE / "unpacked"
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    depends = run("apt-cache", "depends", KERNEL)
    package = next(line.split()[-1] for line in depends.splitlines() if "Depends: linux-image-" in line)
    run("apt-get", "-o", "APT::Sandbox::User=root", "download", package, cwd=work)
    run("dpkg-deb", "-x", next(work.glob("*.deb")), work / "root")
    tree = next(work.glob("root/**/lib/modules/*/kernel"))
    (CACHE / "modules").mkdir(exist_ok=True)
    for module in MODULES:
        if (file := tree / f"{module}.ko").exists():  # the others are part of this kernel
            shutil.copy(file, CACHE / "modules")
        elif (packed := tree / f"{module}.ko.xz").exists():
            (CACHE / "modules" / file.name).write_bytes(lzma.decompress(packed.read_bytes()))
    shutil.move(next((work / "root/boot").glob("vmlinuz-*")), kernel)
    shutil.rmtree(work)


def _pack(image: Path, script: Path) -> None:
    work = CACHE / "initrd"
    shutil.rmtree(work, ignore_errors=True)
    (work / "bin").mkdir(parents=True)
    (work / "modules").mkdir()
    shutil.copy("/bin/busybox", work / "bin")
    shutil.copy(script, work / "init")
    (work / "init").chmod(0o755)
    present = [file for module in MODULES if (file := CACHE / "modules" / f"{Path(module).name}.ko").exists()]
    for file in present:
        shutil.copy(file, work / "modules")
    (work / "modules.list").write_text("\n".join(file.name for file in present) + "\n")
    names = "\n".join(str(path.relative_to(work)) for path in sorted(work.rglob("*")))
    archive = subprocess.run(
        ["cpio", "--create", "--format=newc", "--owner=0:0", "--quiet"],
        input=names.encode(),
        cwd=work,
        stdout=subprocess.PIPE,
        timeout=MAX_SECONDS,
        check=True,
    )
    image.write_bytes(gzip.compress(archive.stdout, 1))
    shutil.rmtree(work)
