"""Adds a cluster of any backend to the console, after testing the connection.

The steps are those of the wizard: credentials, connection, host keys and tests. A private key is read from a file or
from standard input, never from the command line. It is stored encrypted, or only its path is stored. The steps for
Windows clusters are in `clustermgr.server.management.windows_steps`.
"""

import asyncio
import json
import sys
from argparse import ArgumentParser
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError
from django.db import IntegrityError
from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.connections.forms.wizard import WINDOWS
from clustermgr.connections.presenters import connection
from clustermgr.connections.services import drafts, registration
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.pairs import add as add_clusters
from clustermgr.connections.services.registration import Registration
from clustermgr.server.backend_table import BACKENDS, simulated_clusters
from clustermgr.server.management import windows_options
from clustermgr.server.management.cluster_files import add_file
from clustermgr.server.management.windows_steps import WindowsSteps
from clusters.contract.access_checks import JUMP
from clusters.contract.backend import BackendError, Observation
from clusters.contract.ssh import keys as sshkeys
from clusters.contract.ssh.keys import NoKey, PrivateKey
from clusters.contract.text_files import NotText, guess_text
from clusters.credentials import keyring
from clusters.credentials import of_clusters as credentials
from clusters.credentials.of_clusters import Secret
from clusters.domain.editing.patch_command import InvalidCommand, arguments
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.states import RoleType
from clusters.domain.values.migration_transport import MigrationTransport
from clusters.forms.host_addresses import parse_address, parse_name
from clusters.models import Cluster
from clusters.operations import connections, services
from clusters.presenters.words import counts
from clusters.presenters.words.sentences import sentence

SIMULATOR = "simulator"
MAX_SECONDS = 60
FILES = {"key_file": "--key-file", "known_hosts_file": "--known-hosts-file"}
CONNECTION_DEFAULTS: Mapping[str, Any] = {
    "user": "root", "store_key": "", "key_file": "", "agent": False, "known_hosts_file": "", "host_key": [],
    "jump": "", "jump_key": "", "node": [], "acts": False, "unseen": False,
}  # fmt: skip
"""Options that say how to connect, and their values when they are not given."""
ALSO_FOR_WINDOWS = ("user", "node", "acts", "unseen")
OPTIONS = (
    ("--host-key", "NAME=SHA256:…", "fingerprint that you compared on the machine; jump=… for the jump host"),
    ("--jump", "[USER@]HOST[:PORT]", "jump host for all connections"),
    ("--jump-key", "FILE", "separate private key for the jump host; - reads it from standard input"),
    ("--node", "NAME=HOST[:PORT]", "node and its address; NAME=local for this machine"),
    ("--option", "NAME=VALUE",
     "option of a simulated cluster: sample=sized profile=2025 nodes=4 machines=16 [pool=three-way-mirror] "
     "[replicas=yes, which adds a second cluster], or sample=amsterdam; "
     "of a real cluster: patch_command='sudo /usr/local/sbin/patch-node'"),
)  # fmt: skip
"""Options with a value, the form of the value, and the help text. Values with a name can be given several times."""


class Command(BaseCommand):
    help = "Add a cluster: addcluster lab --user console --store-key ID --node node1=HOST --node node2=HOST:22"

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("slug", help="name in the URL: letters, digits and hyphens")
        parser.add_argument("--backend", choices=sorted(BACKENDS), default="pacemaker")
        parser.add_argument("--name", default="", help="display name")
        parser.add_argument("--user", default="root", help="account on the nodes")
        login = parser.add_mutually_exclusive_group()
        login.add_argument(
            "--store-key",
            default="",
            metavar="FILE",
            help="private key to store encrypted; - reads it from standard input",
        )
        login.add_argument(
            "--key-file", default="", help="private key file without a passphrase; only its path is stored"
        )
        login.add_argument("--agent", action="store_true", help="log in with the keys of the SSH agent")
        parser.add_argument("--known-hosts-file", default="", help="file with the host keys of the nodes")
        for name, value, text in OPTIONS:
            can_repeat = value.startswith("NAME=")
            further: dict[str, Any] = {"action": "append", "default": []} if can_repeat else {"default": ""}
            parser.add_argument(name, metavar=value, help=text, **further)
        parser.add_argument(
            "--acts", action="store_true", help="allow actions; without this option, access is read-only"
        )
        parser.add_argument("--unseen", action="store_true", help="add the cluster even if it does not respond now")
        parser.add_argument(
            "--check", action="store_true", help="only test the connection; without --node, that of a stored cluster"
        )
        parser.add_argument(
            "--file", default="", help="add a simulated cluster from a copy or a scenario; - reads standard input"
        )
        windows_options.add_arguments(parser)

    def handle(self, *args: Any, **options: Any) -> None:
        """Test the connection, then store the cluster."""
        if options["password"] is not None:
            raise CommandError(_("Other users could see a password on the command line. Use --password-file."))
        if options["file"]:
            self._add_from_file(options)
        elif options["check"] and not options["node"]:
            self._test_stored(options)
        elif options["backend"] == WINDOWS:
            self._add_windows(options)
        elif names := windows_options.given(options, windows_options.DEFAULTS):
            raise CommandError(_("These options need --backend windows: %(names)s.") % {"names": ", ".join(names)})
        else:
            self._add_other(options)

    def _add_from_file(self, options: Mapping[str, Any]) -> None:
        others = {**CONNECTION_DEFAULTS, **windows_options.DEFAULTS, "option": [], "check": False}
        if names := windows_options.given(options, others):
            raise CommandError(_("These options cannot be used with --file: %(names)s.") % {"names": ", ".join(names)})
        name = _checked(parse_name, options["name"]) or options["slug"]
        _require_valid(Cluster(slug=options["slug"], name=name, backend=SIMULATOR))
        add_file(options["file"], name, options["slug"])
        self.stdout.write(_("%(name)s was added.") % {"name": name})

    def _test_stored(self, options: Mapping[str, Any]) -> None:
        cluster = _stored(options["slug"])
        if cluster.backend == WINDOWS:
            WindowsSteps(self, options).test(drafts.of_cluster(cluster))
        else:
            self._test(cluster, {})

    def _add_windows(self, options: Mapping[str, Any]) -> None:
        for_others = {name: value for name, value in CONNECTION_DEFAULTS.items() if name not in ALSO_FOR_WINDOWS}
        if names := windows_options.given(options, {**for_others, "option": []}):
            raise CommandError(
                _("These options are not for Windows clusters: %(names)s.") % {"names": ", ".join(names)}
            )
        if not options["check"]:
            _require_valid(Cluster(slug=options["slug"], name=options["name"] or options["slug"], backend=WINDOWS))
        plan = WindowsSteps(self, options).plan()
        if not options["check"]:
            _require_valid(Cluster(slug=plan.slug, name=plan.name, backend=WINDOWS))
            if reason := registration.name_in_use(plan.name):
                raise CommandError(sentence(reason))
            self._add(plan)

    def _add_other(self, options: dict[str, Any]) -> None:
        if options["backend"] == SIMULATOR:
            options |= self._simulation_options(options)
        plan = self._confirmed(_plan(options), dict(map(_pair, options["host_key"])), options["unseen"])
        cluster = Cluster(slug=plan.slug, name=plan.name, backend=plan.backend, options=dict(plan.options))
        if options["check"]:
            self._test(cluster, plan.keys)
            return
        _require_valid(cluster)
        _require_sense(cluster)
        # A simulated cluster does not exist before it is stored.
        if not connections.is_simulated(cluster.backend):
            self._observe(cluster, plan.keys, options["unseen"])
        self._add(replace(plan, options=cluster.options, fields=_fields(cluster)))

    def _simulation_options(self, typed: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the options of a simulated cluster, and report options that have no effect. Raises CommandError."""
        pairs = dict(map(_pair, typed["option"]))
        is_sized = str(_value(pairs.get("sample", simulated_clusters.SIZED))) == simulated_clusters.SIZED
        if is_sized and typed["node"]:
            raise CommandError(
                _("--node is only for real clusters. To set the size of a simulated cluster, use --option nodes=4.")
            )
        kept = simulated_clusters.OPTIONS if is_sized else simulated_clusters.OPTIONS_OF_SAMPLES
        without_effect = [
            *windows_options.given(typed, CONNECTION_DEFAULTS),
            *(f"--option {name}" for name in pairs if name not in kept),
        ]
        if without_effect:
            text = _("These options have no effect on a simulated cluster: %(names)s.")
            self.stderr.write(text % {"names": ", ".join(without_effect)})
        return {**CONNECTION_DEFAULTS, "option": [f"{name}={text}" for name, text in pairs.items() if name in kept]}

    def _add(self, plan: Registration) -> None:
        try:
            added = add_clusters(plan)
        except IntegrityError as error:
            raise CommandError(_("A cluster named %(slug)s already exists.") % {"slug": plan.slug}) from error
        except (keyring.UnreadableSecret, services.Refused) as error:
            raise CommandError(sentence(error.message)) from error
        for cluster in added:
            self.stdout.write(_("%(name)s was added.") % {"name": cluster.name})
        if plan.options.get("acts") is False:
            self.stdout.write(
                _(
                    "The console has read-only access to this cluster. Allow actions on the Connection page, or use "
                    "--acts when you add a cluster."
                )
            )

    def _confirmed(self, plan: Registration, compared: Mapping[str, str], unseen: bool) -> Registration:
        """Return the plan with the host keys that the user compared. Raises CommandError for unconfirmed keys.

        With `unseen`, nodes that do not respond are stored without a host key.
        """
        if connections.is_simulated(plan.backend):
            return plan
        draft = WizardDraft("", plan.backend, options=dict(plan.options))
        fingerprints = {JUMP if name == "jump" else name: fingerprint for name, fingerprint in compared.items()}
        # At most twice: nodes behind a jump host can be reached only after its key is confirmed.
        while waiting := draft.unconfirmed():
            try:
                seen = asyncio.run(
                    registration.host_keys(draft.backend, draft.options, registration.secrets(plan.keys))
                )
                draft = draft.with_host_keys(seen).with_confirmed(fingerprints)
            except BackendError as error:
                if not unseen:
                    raise CommandError(sentence(error.message)) from error
                self.stderr.write(sentence(error.message))
                break
            if draft.unconfirmed() != waiting:
                continue
            # A host with another key than the compared one may be another machine.
            if not unseen or draft.shown.keys() & fingerprints.keys() & set(waiting):
                raise CommandError(self._print_host_keys(draft))
            break
        if warning := connection.unconfirmed_warning(draft.unconfirmed()):
            self.stderr.write(warning)
        return replace(plan, options=draft.options)

    def _print_host_keys(self, draft: WizardDraft) -> str:
        """Print the host keys to compare, and return the options that confirm them."""
        waiting = tuple(name for name in draft.unconfirmed() if name in draft.shown or name in draft.unseen)
        for host in connection.hosts(draft.options, draft.shown, draft.unseen, waiting):
            self.stderr.write(f"{host.name} {host.kind} {host.received}{host.error}")
        if not draft.shown.keys() & set(waiting):
            return _("No host key received from: %(names)s. Use --unseen to continue without it.") % {
                "names": connection.host_names(waiting)
            }
        text = _("Compare these host keys on the machines themselves. If they match, add: %(words)s")
        keys = {"jump" if name == JUMP else name: draft.shown[name][2] for name in waiting if name in draft.shown}
        return text % {"words": " ".join(f"--host-key {name}={key}" for name, key in keys.items())}

    def _test(self, cluster: Cluster, keys: Mapping[str, Secret]) -> None:
        """Run the tests and print the results. Raises CommandError if a test failed."""
        find_key = registration.secrets(keys, cluster if cluster.pk else None)
        try:
            findings = asyncio.run(registration.tests(cluster.backend, cluster.options, find_key))
        except BackendError as error:
            raise CommandError(sentence(error.message)) from error
        for machine in connection.checked_machines(findings):
            self.stdout.write(f"{machine.name}:")
            for row in machine.rows:
                self.stdout.write(f"  {row.word:10} {row.title}: {row.text}")
        if not registration.passed(findings):
            raise CommandError(_("Some tests failed. Fix the cause, then test again."))

    def _observe(self, cluster: Cluster, keys: Mapping[str, Secret], unseen: bool) -> None:
        """Observe the cluster and print what was found. Without `unseen`, raises CommandError if this fails."""
        try:
            seen = asyncio.run(_observation(cluster, keys))
        except BackendError as error:
            if not unseen:
                raise CommandError(sentence(error.message)) from error
            self.stderr.write(sentence(error.message))
            return
        for source in seen.sources:
            if source.error:
                self.stderr.write(sentence(source.error))
        machines = [role for role in seen.state.all(Role) if role.type is RoleType.VIRTUAL_MACHINE]
        nodes = counts.count_text("nodes", len(seen.state.nodes()))
        figures = {"nodes": nodes, "machines": counts.count_text("machines", len(machines))}
        self.stdout.write(_("Found: %(nodes)s, %(machines)s.") % figures)


def _require_valid(cluster: Cluster) -> None:
    """Check name and slug. Raises CommandError."""
    try:
        cluster.full_clean()
    except ValidationError as error:
        raise CommandError("\n".join(error.messages)) from error


def _require_sense(cluster: Cluster) -> None:
    """Check the options, and set the defaults of a simulated cluster. Raises CommandError."""
    if cluster.backend == SIMULATOR:
        cluster.options.setdefault("began", timezone.now().replace(microsecond=0).isoformat())
        cluster.options.setdefault(simulated_clusters.BALANCER, 0)
    try:
        connections.validate_options(cluster)
    except BackendError:
        return  # reported when the cluster is observed
    except ValueError as trouble:
        text = _("These options are not valid for the backend %(backend)s: %(trouble)s.")
        raise CommandError(text % {"backend": cluster.backend, "trouble": trouble}) from trouble


def _fields(cluster: Cluster) -> dict[str, str]:
    """Return the other fields of the cluster, which depend on its options."""
    is_sized = cluster.backend == SIMULATOR and cluster.options.get("sample") == simulated_clusters.SIZED
    return {"profile": simulated_clusters.version(cluster.options).name} if is_sized else {}


async def _observation(cluster: Cluster, keys: Mapping[str, Secret]) -> Observation:
    backend = connections.connect(cluster, registration.secrets(keys))
    try:
        async with asyncio.timeout(MAX_SECONDS):
            return await backend.observe("")
    finally:
        await backend.close()


def _stored(slug: str) -> Cluster:
    try:
        return Cluster.objects.get(slug=slug)
    except Cluster.DoesNotExist as error:
        raise CommandError(_("There is no cluster named %(slug)s.") % {"slug": slug}) from error


def _plan(typed: Mapping[str, Any]) -> Registration:
    """Convert the command line to a plan. Raises CommandError."""
    options: dict[str, Any] = {name: _value(value) for name, value in map(_pair, typed["option"])}
    _require_patch_command(options)
    _require_transport(options)
    nodes = {name: _checked(parse_address, place) for name, place in map(_pair, typed["node"])}
    keys: dict[str, PrivateKey] = {}
    if nodes:
        files = {name: str(Path(typed[name]).expanduser().resolve()) for name in FILES if typed[name]}
        options |= {"nodes": nodes, "user": typed["user"], "acts": typed["acts"], **files}
    if typed["store_key"]:
        options["credential"], keys[credentials.KEY] = credentials.KEY, _key(typed["store_key"])
    if typed["agent"]:
        options["agent"] = True
    if typed["jump"]:
        user, at, place = typed["jump"].rpartition("@")
        options["jump"] = {**_checked(parse_address, place), **({"user": user} if at else {})}
        if typed["jump_key"]:
            options["jump"]["credential"], keys[credentials.JUMP_KEY] = credentials.JUMP_KEY, _key(typed["jump_key"])
    name = _checked(parse_name, typed["name"]) or typed["slug"]
    return Registration(typed["slug"], name, typed["backend"], options, keys)


def _require_patch_command(options: Mapping[str, Any]) -> None:
    """Check the program that patches nodes, if there is one. Raises CommandError."""
    try:
        arguments(options.get("patch_command", ""))
    except InvalidCommand as error:
        raise CommandError(sentence(error.message)) from error


def _require_transport(options: Mapping[str, Any]) -> None:
    """Check the transport for live migrations, if there is one. Raises CommandError."""
    chosen = options.get("migration_transport", MigrationTransport.SSH)
    if chosen not in list(MigrationTransport):
        raise CommandError(sentence(say("migration-transport-unknown", transport=chosen)))


def _key(file: str) -> PrivateKey:
    """Read a private key from a file or from standard input. Raises CommandError, which never contains the key."""
    try:
        raw = sys.stdin.buffer.read() if file == "-" else Path(file).expanduser().read_bytes()
        return sshkeys.read(guess_text(raw).text)
    except NoKey as error:
        raise CommandError(sentence(error.message)) from error
    except OSError as error:
        raise CommandError(_("%(file)s cannot be read.") % {"file": file}) from error
    except NotText as error:
        raise CommandError(_("%(file)s is not a text file, so it contains no SSH key.") % {"file": file}) from error


def _pair(text: str) -> tuple[str, str]:
    name, equals, value = text.partition("=")
    # JSON can contain an escaped NUL character, which PostgreSQL refuses.
    if not (name and equals and value) or "\\u0000" in text:
        raise CommandError(_("“%(text)s” does not have the form NAME=VALUE.") % {"text": text})
    return name, value


def _value(text: str) -> Any:
    """Return the value of a JSON text, such as a number, or any other text unchanged."""
    try:
        return json.loads(text)
    except ValueError:
        return text


def _checked(parse: Callable[[str], Any], text: str) -> Any:
    """Check a name or an address like the wizard. Raises CommandError."""
    try:
        return parse(text)
    except ValidationError as error:
        raise CommandError(" ".join(error.messages)) from error
