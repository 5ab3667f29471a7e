"""A folder with the installed collection, in which Ansible's programs run without the settings of this computer."""

import json
import os
import subprocess
import sys
from pathlib import Path

from clusters.presenters.downloads import collection

PROGRAMS = Path(sys.executable).parent
MAX_SECONDS = 1200


class ControlNode:
    def __init__(self, folder: Path, url: str, token: str) -> None:
        self.folder = folder
        (folder / "ansible.cfg").write_text("")
        self.environment = {
            "PATH": os.environ["PATH"], "HOME": str(folder), "LC_ALL": "C.UTF-8", "CCON_URL": url, "CCON_TOKEN": token,
            "ANSIBLE_CONFIG": str(folder / "ansible.cfg"), "ANSIBLE_HOME": str(folder), "ANSIBLE_PIPELINING": "1",
            "ANSIBLE_INVENTORY_ENABLED": "auto,yaml", "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED": "1",
            "ANSIBLE_SSH_EXECUTABLE": "false",  # no test connects to a host by accident
        }  # fmt: skip
        (folder / "served.tar.gz").write_bytes(collection.pack())
        installed = self.run("ansible-galaxy", "collection", "install", "--offline", "served.tar.gz")
        assert installed.returncode == 0, installed.stderr

    def run(self, program: str, *arguments: str, **environment: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [PROGRAMS / program, *arguments], cwd=self.folder, env={**self.environment, **environment}, input="",
            capture_output=True, text=True, timeout=MAX_SECONDS, check=False,
        )  # fmt: skip

    def write(self, name: str, value: object) -> str:
        """Write a file in YAML, of which JSON is a part, and return its path."""
        (self.folder / name).write_text(json.dumps(value))
        return str(self.folder / name)

    def inventory(self, cluster: str, **options: object) -> str:
        return self.write(
            "test.console.yml", {"plugin": "clustermgr.console.inventory", "clusters": [cluster], **options}
        )

    def module(self, module: str, /, *, check: bool = False, **options: object) -> dict:
        """Run a module without a playbook, which is much faster, and return its result."""
        arguments = self.write("arguments.json", {"ANSIBLE_MODULE_ARGS": {**options, "_ansible_check_mode": check}})
        name = f"ansible_collections.clustermgr.console.plugins.modules.{module}"
        done = self.run("python", "-m", name, arguments, PYTHONPATH=str(self.folder / "collections"))
        assert done.stdout, done.stderr
        result = json.loads(done.stdout)
        result.pop("_ansible_new_secrets", None)  # Ansible removes these, and masks them in all its output
        assert self.environment["CCON_TOKEN"] not in json.dumps(result) + done.stderr
        return result

    def patch(self, cluster: str, *arguments: str, **environment: str) -> str:
        """Run the playbook of the collection with all details, and return its output."""
        done = self.run(
            "ansible-playbook", "-vvv", "-i", self.inventory(cluster, nodes=True), "clustermgr.console.patch_nodes",
            "-e", f"patch_cluster={cluster}", *arguments, **environment,
        )  # fmt: skip
        assert self.environment["CCON_TOKEN"] not in done.stdout + done.stderr
        assert done.returncode == 0, done.stdout[-6000:] + done.stderr
        return done.stdout
