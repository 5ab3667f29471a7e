"""Creates the medium with the data for the first start of a cloud image (cloud-init, data source NoCloud)."""

import json
from base64 import b64encode
from io import BytesIO

import pycdlib

LABEL = "cidata"  # by which cloud-init finds the medium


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
    # JSON is also YAML, and quotes whatever people enter.
    files = {
        "meta-data": json.dumps({"instance-id": instance, "local-hostname": name}),
        "user-data": "#cloud-config\n" + json.dumps({"users": ["default", account], "preserve_hostname": False}),
    }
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
