"""Creates the medium with the data for the first start of a cloud image (cloud-init, data source NoCloud)."""

import json
from base64 import b64decode, b64encode
from io import BytesIO
from typing import Any

import pycdlib

LABEL = "cidata"  # by which cloud-init finds the medium
ORIGINALS = "console-originals"  # in the meta-data of a clone: the instances from which it descends
# Runs once in a clone. The arguments are its machine ID, and the instances from which it descends.
# DHCP clients identify themselves by the machine ID or by a stored key, and ask for the address of their last lease.
# What cloud-init has done in the original is marked as done: it would bring back deleted accounts and revoked keys.
NEW_IDENTITY = """
echo "$1" >/etc/machine-id
cd /var/lib || exit
[ ! -f dbus/machine-id ] || echo "$1" >dbus/machine-id
rm -f dhcp/dhclient*.lease* dhclient/*.lease* dhcpcd/*.lease* dhcpcd/duid dhcpcd/secret
rm -f NetworkManager/*.lease NetworkManager/secret_key wicked/duid.xml wicked/lease-*.xml
shift
for original; do
    for step in "cloud/instances/$original"/sem/config_*; do
        case $step in
            */config_ssh | */config_set_hostname) ;;
            *) [ ! -f "$step" ] || cp "$step" cloud/instance/sem/ ;;
        esac
    done
done
sync
systemctl --no-block try-restart systemd-journald.service || true
"""


def seed_medium(name: str, instance: str, user: str, ssh_key: str, password_hash: str = "") -> str:
    """Return the medium as an ISO file in base64. `instance` is the same for all starts of a machine."""
    account = {
        "name": user or "admin",
        "sudo": "ALL=(ALL) NOPASSWD:ALL",
        "shell": "/bin/bash",
        "lock_passwd": not password_hash,
        **({"passwd": password_hash} if password_hash else {}),
        "ssh_authorized_keys": [line for line in ssh_key.splitlines() if line.strip()],
    }
    meta_data = {"instance-id": instance, "local-hostname": name}
    return _medium(meta_data, {"users": ["default", account], "preserve_hostname": False})


def clone_medium(name: str, uuid: str, original: str) -> str:
    """Return the medium that gives a clone its own name, machine ID, SSH host keys and DHCP lease.

    `original` is the medium of the original, also in base64. Its account is created if the original has never run.
    """
    former = _document(original, "instance-id")
    originals = f"{former.get(ORIGINALS, '')} {former.get('instance-id', '')}".split()
    # In the mode "local", `bootcmd` runs before the network starts. Otherwise the clone would first get the address
    # of the original.
    meta_data = {"instance-id": uuid, "local-hostname": name, "dsmode": "local", ORIGINALS: " ".join(originals)}
    once = ["cloud-init-per", "instance", "new-identity"]
    user_data = {
        "users": _document(original, "users").get("users", []),
        "preserve_hostname": False,
        "ssh_deletekeys": True,
        "bootcmd": [[*once, "sh", "-c", NEW_IDENTITY, "sh", uuid.replace("-", ""), *originals]],
    }
    return _medium(meta_data, user_data)


def _document(medium: str, first_key: str) -> dict[str, Any]:
    """Return a file of a medium that `_medium` has written, or {}.

    The medium comes from a cluster, so its file system is not parsed. ISO 9660 stores each file in one piece.
    """
    try:
        text = b64decode(medium).decode("latin-1")
        return dict(json.JSONDecoder().raw_decode(text, text.index(f'{{"{first_key}": '))[0])
    except ValueError, RecursionError:
        return {}


def _medium(meta_data: dict[str, str], user_data: dict[str, Any]) -> str:
    # JSON is also YAML, and quotes whatever people enter.
    files = {"meta-data": json.dumps(meta_data), "user-data": "#cloud-config\n" + json.dumps(user_data)}
    iso = pycdlib.PyCdlib()
    iso.new(vol_ident=LABEL, interchange_level=3, joliet=3, rock_ridge="1.09")
    for file, text in files.items():
        content = text.encode()
        short = file.replace("-", "").upper()
        iso.add_fp(BytesIO(content), len(content), f"/{short}.;1", rr_name=file, joliet_path=f"/{file}")
    written = BytesIO()
    iso.write_fp(written)
    iso.close()
    return b64encode(written.getvalue()).decode()
