"""Creates a virtual machine, like the page "New virtual machine"."""

import sys
from argparse import ArgumentParser
from getpass import getpass
from typing import Any

from django.contrib.auth import get_user_model
from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from clusters.access.permissions import Denied
from clusters.contract.text_files import NotText, text_of
from clusters.domain.messages import say
from clusters.models import Cluster
from clusters.operations import services
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain.commands import DiskSource
from vms.forms.new_machine import NewMachineForm, defaults
from vms.forms.windows_setup import SETUP_TEXTS
from vms.services import guest_passwords

OPTIONS = {
    "memory": "memory at the start: 4, 4GB or 512MB", "minimum": "least memory of dynamic memory",
    "maximum": "most memory of dynamic memory", "cpus": "virtual processors",
    "template": "template image to copy", "user": "account that a cloud image creates",
    "ssh_key": "public SSH key of that account", "password": "its password, or the hash from /etc/shadow",
    "system": "windows: with hardware for which Windows has drivers", "medium": "ISO file for the DVD drive",
    "file": "existing disk file", "size": "size of the disk: 80, 80GB or 1TB", "volume": "shared volume for the disk",
    "switch": "virtual switch", "node": "node to run on; without it, the best one", "priority": "3000, 2000, 1000 or 0",
    "offline_action": "1 save, 2 shut down, 3 shut down (forced), 0 turn off", "firmware": "bios or uefi",
    "computer_name": "for the answer file of a Windows template; the password is asked for, or read from a pipe",
    "time_zone": "of Windows: W. Europe Standard Time", "locale": "of Windows: en-US; skips region and license terms",
    "ip_address": "of Windows: 192.0.2.10/24", "gateway": "of Windows", "dns_servers": "of Windows, with commas",
    "vlan": "VLAN of the network adapter",
}  # fmt: skip


class Command(BaseCommand):
    help = "Create a virtual machine: createvm ams WEB-13 --template debian-12 --memory 8"

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("cluster", help="the cluster's name in the URL")
        parser.add_argument("name", help="name of the new virtual machine")
        for name, text in OPTIONS.items():
            parser.add_argument(f"--{name.replace('_', '-')}", help=text)
        parser.add_argument("--no-start", action="store_true", help="do not start it")
        parser.add_argument("--as", dest="requested_by", default="", help="user in whose name this is requested")

    def handle(self, *args: Any, **options: Any) -> None:
        """Check the settings and store the request. The running console carries it out."""
        cluster = Cluster.objects.filter(slug=options["cluster"]).first()
        if cluster is None:
            raise CommandError(_("There is no cluster named %(slug)s.") % {"slug": options["cluster"]})
        form = NewMachineForm(state_of(cluster), _entered(defaults(state_of(cluster)), options))
        if not form.is_valid():
            raise CommandError("\n".join(f"{name}: {' '.join(map(str, error))}" for name, error in form.errors.items()))
        command = form.command()
        if form.cleaned_data["answer_file"] and not command.windows:
            raise CommandError(sentence(say("answer-file-needs-template")))
        try:
            guest_passwords.keep(cluster, command, form.cleaned_data["admin_password"])
            services.request(cluster, command, _user(options["requested_by"]))
        except (Denied, services.Refused) as refused:
            raise CommandError(sentence(refused.message, names_of(form.state))) from refused
        self.stdout.write(_("%(name)s is being created. The console shows its progress.") % {"name": options["name"]})


def _entered(usual: dict[str, Any], options: dict[str, Any]) -> dict[str, Any]:
    """Return the data of the form: the defaults, and what was entered."""
    entered = {name: options[name] for name in OPTIONS if options[name] is not None}
    sources = (("file", DiskSource.EXISTING), ("template", DiskSource.TEMPLATE), ("size", DiskSource.EMPTY))
    source = next((source.value for name, source in sources if name in entered), DiskSource.EMPTY.value)
    is_dynamic = bool({"minimum", "maximum"} & entered.keys())
    derived = {"name": options["name"], "source": source, "dynamic": is_dynamic, "start": not options["no_start"]}
    return {**usual, "medium": "", **entered, **derived, **_answer_file(entered)}


def _answer_file(entered: dict[str, Any]) -> dict[str, Any]:
    """Return the further data for an answer file, if one of its settings was entered. Raises CommandError."""
    if not entered.keys() & {*SETUP_TEXTS}:
        return {}
    if "password" in entered:
        raise CommandError(_("Leave out --password, which other accounts can see. The command asks for the password."))
    return {"answer_file": True, "admin_password": _password()}


def _password() -> str:
    """Read the password from a prompt, or from standard input. Raises CommandError."""
    if sys.stdin.isatty():
        return getpass(f"{_('Administrator password')}: ")
    try:
        return text_of(sys.stdin.buffer.read()).rstrip("\r\n")
    except NotText:
        raise CommandError(_("The password cannot be read. Save it as text in UTF-8.")) from None


def _user(name: str) -> Any:
    """Return the user with that name, or the only superuser. Raises CommandError."""
    users = get_user_model().objects.filter(is_active=True)
    found = list(users.filter(username=name) if name else users.filter(is_superuser=True)[:2])
    if len(found) != 1:
        missing = _("There is no user named %(name)s.") % {"name": name}
        raise CommandError(missing if name else _("Say in whose name this is requested: --as NAME."))
    return found[0]
