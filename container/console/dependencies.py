"""Prints the packages that the image needs, one per line: those of the console, of LDAP and of Kerberos."""

import sys
import tomllib
from pathlib import Path

project = tomllib.loads(Path("pyproject.toml").read_text(encoding="utf-8"))["project"]
extras = project["optional-dependencies"]
sys.stdout.writelines(f"{package}\n" for package in (*project["dependencies"], *extras["ldap"], *extras["kerberos"]))
