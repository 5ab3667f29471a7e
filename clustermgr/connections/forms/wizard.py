"""The forms of the wizard that adds a cluster, one for each step.

Private keys and passphrases are never sent back to the browser: their fields are empty when a form is shown again.
"""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from django import forms
from django.utils.text import slugify
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.connections.services import registration
from clustermgr.connections.services.drafts import WizardDraft
from clusters.contract.ssh import keys
from clusters.contract.ssh.keys import NoKey, PrivateKey
from clusters.credentials import of_clusters as credentials
from clusters.domain.editing.new_clusters import (
    address_refusal,
    names_refusal,
    node_names,
    pool_refusal,
    replicas_refusal,
)
from clusters.domain.placement.balancing import Mode
from clusters.domain.versions.profiles import PROFILES
from clusters.forms import host_addresses
from clusters.forms.host_addresses import parse_name
from clusters.forms.time_zones import own_zone, zones
from clusters.models import Cluster
from clusters.presenters.words.pool_layouts import LAYOUT_LABELS
from clusters.presenters.words.sentences import sentence

SIMULATOR = "simulator"
PACEMAKER = "pacemaker"
WINDOWS = "windows"
PRESELECTED = WINDOWS
ACCOUNT = r"^[A-Za-z0-9_][A-Za-z0-9_.@\\-]{0,63}$"


class AccountField(forms.RegexField):
    """The name of an account on the nodes."""

    default_error_messages = {"invalid": lazy("This is not a valid account name.")}

    def __init__(self, **options: Any) -> None:
        super().__init__(ACCOUNT, **options)

    def to_python(self, value: object) -> str:
        """Return the name without invisible characters."""
        return host_addresses.without_invisible(str(super().to_python(value) or ""))


class StepForm(forms.Form):
    """A step of the wizard. `answers` fills the form from a draft, and `apply` changes the draft."""

    stays = False
    """Set by `apply` if the same step is shown again, because it has something new to show."""

    def __init__(self, draft: WizardDraft, data: Mapping[str, Any] | None = None, files: Any = None) -> None:
        self.draft = draft
        super().__init__(data, files, initial=self.answers(draft), label_suffix="")

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        """Return the initial values of the fields."""
        return {}

    def shown(self) -> dict[str, Any]:
        """Return what the page shows besides the fields."""
        return {}

    def apply(self) -> WizardDraft:
        """Return the draft with this step's answers. Raises keyring.UnreadableSecret, BackendError, ValidationError.

        After an error, `draft` has what is kept of the answers.
        """
        raise NotImplementedError


class KindForm(StepForm):
    """The kind of the cluster: simulated, Pacemaker or Windows."""

    backend = forms.ChoiceField(choices=[(name, name) for name in (SIMULATOR, PACEMAKER, WINDOWS)])

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        return {"backend": draft.backend or PRESELECTED}

    def apply(self) -> WizardDraft:
        """Return the draft, or a new one if the kind has changed."""
        chosen = self.cleaned_data["backend"]
        return self.draft if chosen == self.draft.backend else WizardDraft(self.draft.id, chosen)


class NameForm(StepForm):
    """Name, URL and description of the cluster."""

    name = forms.CharField(max_length=255)
    slug = forms.SlugField(max_length=50, required=False)
    description = forms.CharField(max_length=255, required=False)

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        return {"name": draft.name, "slug": draft.slug, "description": draft.description}

    def clean_name(self) -> str:
        """Raises ValidationError for invisible characters, and for the name of another cluster."""
        name = parse_name(self.cleaned_data["name"])
        if reason := registration.name_in_use(name):
            raise forms.ValidationError(sentence(reason))
        return name

    def clean(self) -> dict[str, Any]:
        """Derive the name in the URL from the cluster's name if it is empty."""
        cleaned: dict[str, Any] = super().clean() or {}
        slug = cleaned.get("slug") or slugify(cleaned.get("name", ""))[:50]
        if "name" in cleaned and "slug" in cleaned and not slug:
            self.add_error("slug", _("Enter a name for the URL: letters, digits and hyphens."))
        elif slug in registration.RESERVED or Cluster.objects.filter(slug=slug).exists():
            error = _("The name %(slug)s is already used by another cluster. Choose another name.")
            self.add_error("slug", error % {"slug": slug})
        return {**cleaned, "slug": slug}

    def apply(self) -> WizardDraft:
        answers = self.cleaned_data
        return replace(self.draft, name=answers["name"], slug=answers["slug"], description=answers["description"])


class SizeForm(StepForm):
    """Size, Windows version and time zone of a simulated cluster."""

    profile = forms.ChoiceField(choices=[(name, profile.label) for name, profile in reversed(PROFILES.items())])
    nodes = forms.IntegerField(min_value=1, max_value=host_addresses.MAX_NODES)
    machines = forms.IntegerField(min_value=0, max_value=8000)
    time_zone = forms.ChoiceField(choices=[(name, name) for name in zones()], required=False)
    node_names = forms.CharField(max_length=5_000, required=False, widget=forms.Textarea)
    address = forms.CharField(max_length=64, required=False)
    pool = forms.ChoiceField(choices=LAYOUT_LABELS.items(), required=False)
    replicas = forms.BooleanField(required=False)

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        names = ("profile", "nodes", "machines", "node_names", "address", "pool", "replicas")
        size: dict[str, Any] = {name: draft.options[name] for name in names if name in draft.options}
        return {"profile": "2025", "nodes": 4, "machines": 16, "time_zone": draft.time_zone or own_zone(), **size}

    def clean(self) -> dict[str, Any]:
        """Check the limits of the Windows version."""
        cleaned: dict[str, Any] = super().clean() or {}
        profile = PROFILES.get(cleaned.get("profile", ""))
        if profile is None:
            return cleaned
        limits = {"nodes": profile.max_nodes, "machines": profile.max_vms}
        for field, most in limits.items():
            if cleaned.get(field, 0) > most:
                error = _("%(version)s allows at most %(most)s.")
                self.add_error(field, error % {"version": profile.label, "most": most})
        if reason := names_refusal(node_names(cleaned.get("node_names", "")), cleaned.get("nodes", 0)):
            self.add_error("node_names", sentence(reason))
        if reason := address_refusal(cleaned.get("address", "")):
            self.add_error("address", sentence(reason))
        if "nodes" in cleaned and (reason := pool_refusal(cleaned.get("pool", ""), profile, cleaned["nodes"])):
            self.add_error("pool", sentence(reason))
        if cleaned.get("replicas") and (reason := replicas_refusal(profile)):
            self.add_error("replicas", sentence(reason))
        return cleaned

    def apply(self) -> WizardDraft:
        # Stored, so that a restart creates the same cluster again.
        began = datetime.now(UTC).replace(microsecond=0).isoformat()
        size = {name: self.cleaned_data[name] for name in ("profile", "nodes", "machines")}
        size["node_names"] = ",".join(node_names(self.cleaned_data["node_names"])) or None
        size["address"] = self.cleaned_data["address"] or None
        size["pool"] = self.cleaned_data["pool"] or None
        size["replicas"] = self.cleaned_data["replicas"] or None
        sized = self.draft.with_options(sample="sized", began=began, AutoBalancerMode=int(Mode.NEVER), **size)
        return replace(sized, time_zone=self.cleaned_data["time_zone"] or own_zone())


class NodesForm(StepForm):
    """The addresses of the nodes, and the account that the console uses there."""

    nodes = forms.CharField(max_length=20_000, widget=forms.Textarea)
    user = AccountField()

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        lines = [f"{name} {host_addresses.format_address(node)}" for name, node in draft.nodes().items()]
        return {"nodes": "\n".join(lines), "user": draft.options.get("user", "")}

    def clean_nodes(self) -> dict[str, dict[str, Any]]:
        """Return the address of each node by name; an empty one is the console's own machine."""
        return host_addresses.parse_nodes(self.cleaned_data["nodes"])

    def apply(self) -> WizardDraft:
        return self.draft.with_nodes(self.cleaned_data["nodes"]).with_options(user=self.cleaned_data["user"])


class KeyForm(StepForm):
    """The key that the console uses to sign in on the nodes."""

    how = forms.ChoiceField(choices=[(choice, choice) for choice in ("keep", "generate", "paste", "agent")])
    private_key = forms.CharField(max_length=keys.MAX_KEY_LENGTH, required=False, strip=False, widget=forms.Textarea)
    passphrase = forms.CharField(max_length=1000, required=False, strip=False)

    key: PrivateKey | None = None

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        if draft.options.get("agent"):
            return {"how": "agent"}
        return {"how": "keep" if has_key(draft) else "generate"}

    def clean(self) -> dict[str, Any]:
        """Read the key, so that an error is shown next to its field."""
        cleaned: dict[str, Any] = super().clean() or {}
        how = cleaned.get("how")
        if how == "keep" and not has_key(self.draft):
            self.add_error("how", _("No key is available yet. Paste a key, or create a new one."))
        # The text of the key is dropped here. The draft stores the key encrypted.
        if how == "paste":
            self.key = _read_key(self, "private_key", cleaned)
        elif how == "generate":
            self.key = keys.generate()
        return {**cleaned, "private_key": "", "passphrase": ""}

    def apply(self) -> WizardDraft:
        how = self.cleaned_data["how"]
        if how == "agent":
            return self.draft.with_options(agent=True, credential=None, key_file=None)
        if how == "keep":
            file = self.draft.options.get("key_file")
            return self.draft.with_options(agent=None, credential=None if file else credentials.KEY)
        assert self.key
        self.stays = how == "generate"  # its public part must be installed first
        changed = self.draft.with_options(agent=None, key_file=None, credential=credentials.KEY)
        return changed.with_key(credentials.KEY, self.key)


class JumpForm(StepForm):
    """The jump host, if the nodes cannot be reached directly."""

    way = forms.ChoiceField(choices=[("direct", "direct"), ("jump", "jump")])
    host = forms.CharField(max_length=300, required=False)
    user = AccountField(required=False)
    own_key = forms.BooleanField(required=False)
    private_key = forms.CharField(max_length=keys.MAX_KEY_LENGTH, required=False, strip=False, widget=forms.Textarea)
    passphrase = forms.CharField(max_length=1000, required=False, strip=False)

    key: PrivateKey | None = None

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        jump = draft.options.get("jump") or {}
        return {
            "way": "jump" if jump else "direct",
            "host": host_addresses.format_address(jump) if jump else "",
            "user": jump.get("user", ""),
            "own_key": jump.get("credential") == credentials.JUMP_KEY,
        }

    def clean_host(self) -> dict[str, Any]:
        """Return host and port."""
        return (
            host_addresses.parse_address(self.cleaned_data["host"]) if self.cleaned_data.get("host", "").strip() else {}
        )

    def clean(self) -> dict[str, Any]:
        """A jump host needs an address. If it has its own key, an empty field keeps the stored one."""
        cleaned: dict[str, Any] = super().clean() or {}
        if cleaned.get("way") == "jump":
            if not cleaned.get("host") and "host" not in self.errors:
                self.add_error("host", _("Enter the address of the jump host."))
            stored = credentials.JUMP_KEY in self.draft.public
            if cleaned.get("own_key") and (cleaned.get("private_key", "").strip() or not stored):
                self.key = _read_key(self, "private_key", cleaned)
        return {**cleaned, "private_key": "", "passphrase": ""}

    def apply(self) -> WizardDraft:
        answers = self.cleaned_data
        before = self.draft.options.get("jump") or {}
        if answers["way"] == "direct":
            return replace(self.draft.with_options(jump=None), unseen={})
        jump = {**answers["host"], **({"user": answers["user"]} if answers["user"] else {})}
        if answers["own_key"]:
            jump["credential"] = credentials.JUMP_KEY
        # A confirmed host key belongs to one address. A new address has to be confirmed again.
        if before.get("host_key") and host_addresses.format_address(before) == host_addresses.format_address(jump):
            jump["host_key"] = before["host_key"]
        changed = replace(self.draft.with_options(jump=jump), shown={}, unseen={})
        return changed.with_key(credentials.JUMP_KEY, self.key) if self.key else changed


class FinishForm(StepForm):
    """Whether the console may change the cluster, and whether to continue after a failed test."""

    acts = forms.ChoiceField(choices=[("no", "no"), ("yes", "yes")])
    anyway = forms.BooleanField(required=False)

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        return {"acts": "yes" if draft.options.get("acts") else "no"}

    def clean(self) -> dict[str, Any]:
        """Without successful tests, the user has to confirm that he wants to continue."""
        cleaned: dict[str, Any] = super().clean() or {}
        if not (cleaned.get("anyway") or self.draft.is_unchanged() or registration.passed(self.draft.findings())):
            self.add_error("anyway", _("Some tests have not passed. Select this check box to continue anyway."))
        return cleaned

    def apply(self) -> WizardDraft:
        return replace(self.draft.with_options(acts=self.cleaned_data["acts"] == "yes"), found=self.draft.found)


def has_key(draft: WizardDraft) -> bool:
    """Whether the console has a key for the nodes: from the wizard, stored, or in a file on its machine."""
    return credentials.KEY in draft.public or bool(draft.options.get("key_file"))


def _read_key(form: StepForm, field: str, answers: Mapping[str, Any]) -> PrivateKey | None:
    try:
        return keys.read(answers.get(field, ""), answers.get("passphrase", ""))
    except NoKey as error:
        form.add_error(field, sentence(error.message))
        return None


def missing_nodes(draft: WizardDraft) -> dict[str, dict[str, Any]]:
    """Return the nodes that the tests found in the cluster and that the draft lacks, with their addresses.

    If one of them has no valid address, the result is empty, and the user has to add the nodes himself.
    """
    messages = [finding.message for findings in draft.findings().values() for finding in findings]
    left_out = (dict(message.params)["nodes"] for message in messages if message.code == "check-nodes-left-out")
    with suppress(forms.ValidationError):
        parsed = (host_addresses.parse_nodes(nodes.replace(", ", "\n")) for nodes in left_out)
        return {name: where for nodes in parsed for name, where in nodes.items()}
    return {}
