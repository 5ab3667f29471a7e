"""Builds an installation medium that starts with UEFI and Secure Boot, like that of Windows. It only writes a text."""

import shutil

from pycdlib import PyCdlib

from tests.lab.cluster.plan import CACHE, run

PACKAGES = ("shim-signed", "grub-efi-amd64-signed")
TEXT = "THE MEDIUM HAS STARTED"
SCRIPT = f"""while true; do
    echo {TEXT}
    sleep 1
done
"""


def build() -> str:
    """Return the path of the medium. `apt-get download` fetches the signed programs once."""
    medium, work = CACHE / "medium.iso", CACHE / "medium"
    if medium.exists():
        return str(medium)
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    run("apt-get", "-o", "APT::Sandbox::User=root", "download", *PACKAGES, cwd=work)
    for package in work.glob("*.deb"):
        run("dpkg-deb", "-x", package, work / "root")
    (work / "grub.cfg").write_text(SCRIPT)
    image = work / "efi.img"
    run("truncate", "--size=8M", image)
    run("mkfs.vfat", image)
    run("mmd", "-i", image, "::EFI", "::EFI/BOOT")
    for source, target in {
        "root/usr/lib/shim/shimx64.efi.signed": "EFI/BOOT/BOOTX64.EFI",
        "root/usr/lib/grub/x86_64-efi-signed/gcdx64.efi.signed": "EFI/BOOT/grubx64.efi",
    }.items():
        run("mcopy", "-i", image, work / source, f"::{target}")
    iso = PyCdlib()
    iso.new(vol_ident="WINDOWS", rock_ridge="1.09")
    for short, name in (("DISK", ".disk"), ("BOOT", "boot"), ("BOOT/GRUB", "grub")):
        iso.add_directory(f"/{short}", rr_name=name)
    iso.add_file(str(work / "grub.cfg"), "/DISK/INFO.;1", rr_name="info")  # by which the program finds the medium
    iso.add_file(str(work / "grub.cfg"), "/BOOT/GRUB/GRUB.CFG;1", rr_name="grub.cfg")
    iso.add_file(str(image), "/EFI.IMG;1", rr_name="efi.img")
    iso.add_eltorito("/EFI.IMG;1", efi=True, platform_id=0xEF)
    iso.write(str(medium))
    iso.close()
    shutil.rmtree(work)
    return str(medium)
