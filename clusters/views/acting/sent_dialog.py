"""Checks what the person has confirmed in the dialog of an action, and requests its commands."""

from collections.abc import Mapping, Sequence
from functools import partial
from uuid import uuid4

from django.utils.translation import gettext as _

from clusters.access import signin
from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.requests.command_request import CommandRequest
from clusters.domain.requests.confirmed import beyond, beyond_shown_stops
from clusters.domain.requests.dialog_commands import (
    already_there,
    announcement_of,
    are_independent,
    commands_of,
    cuts_power_of_others,
    depends_on_answers,
)
from clusters.domain.requests.form_tokens import form_token
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Operation
from clusters.operations import batches, inquiries
from clusters.presenters.actions.dialog import confirming_text
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.confirmation import password_error
from clusters.views.acting.posted_destinations import posted_destinations
from clusters.views.acting.posted_impacts import confirmed_impact, shown_stops
from clusters.views.acting.posted_limits import Question, posted_limits, safety_question
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest


class SentDialog:
    """The commands of a dialog, and the impact that it has shown. Raises ValueError for an invalid answer."""

    def __init__(
        self,
        request: UserRequest,
        access: ClusterAccess,
        action: Action,
        keys: Sequence[Key],
        answers: Mapping[str, str],
    ) -> None:
        self._request = request
        self._access = access
        self._action = action
        self._keys = keys
        self._answers = answers
        # The column also holds the number of each command. Pages create tokens of 32 characters.
        self._token = form_token(request.POST.get("token", ""))[:40] or uuid4().hex
        self._offered = registry.check_action(action, access.state, keys, access.rights)
        shown = posted_destinations(request.POST)
        self._possible = commands_of(action, access.state, self._offered.accepts, answers, shown)
        self._staying = set() if shown is None else already_there(action, access.state, self._possible)
        self._assessed = Assessment((command for _key, command in self._possible), access.state)
        self._destroys = max(action.risk, announcement_of(self._assessed).risk) is Risk.DESTROYS
        self._confirmed = confirmed_impact(request.POST, self._assessed)

    def missing_confirmation(self) -> Question:
        """Return what the user has to read or enter before the commands can be requested. Its text may be empty."""
        unread, unsafe = self._unread(), self._safety_question()
        if (unread or unsafe.text) and not self._is_repeated():
            return Question(unread) if unread else unsafe
        return Question(self._missing_entry())

    def _safety_question(self) -> Question:
        if self._refusal_of_all():
            return Question()
        commands = [command for key, command in self._possible if key not in self._staying]
        return safety_question(self._access, self._request.POST, commands, may_wait=True)

    def _missing_entry(self) -> str:
        request = self._request
        if not (self._destroys or cuts_power_of_others(self._confirmed, self._keys)):
            return ""
        # The name first, because each check of the password counts as an attempt.
        if not self._is_name_typed():
            return _("Type the name exactly as shown.")
        return password_error(request) if signin.is_password_entry_old(request) else ""

    def request_operations(self) -> tuple[int, list[tuple[Key, Operation]]]:
        """Return the number of commands, and the refused ones."""
        access = self._access
        reasons = dict(self._offered.refuses)
        wanted = list(self._possible)
        for key in reasons:  # they are stored too, for the audit log
            wanted += [(key, command) for command in registry.series(self._action, key, self._answers)]
        # A second click must give each command the same token, whichever objects are refused by then.
        places = {key: place for place, key in enumerate(dict.fromkeys(self._keys))}
        wanted.sort(key=lambda one: places[one[0]])
        of_all = self._refusal_of_all()
        confirmed = partial(CommandRequest, impact=self._confirmed, accept=posted_limits(self._request.POST))
        requests = [
            (key, confirmed(f"{self._token}-{number}", command, reasons.get(key, of_all)))
            for number, (key, command) in enumerate(wanted)
            if key not in self._staying
        ]
        why = self._request.POST.get("reason", "")
        batch = self._token if len(requests) > 1 else ""
        refused = batches.request_each(access.cluster, [one for _key, one in requests], access.user, why, batch)
        return len(requests), [(key, refused[one.token]) for key, one in requests if one.token in refused]

    def _is_name_typed(self) -> bool:
        """A dialog counts the objects that accept the action. Others may have refused since, or after a first click."""
        typed = self._request.POST.get("typed", "").strip()
        access = self._access
        selections = (self._offered.accepts or self._keys, self._keys)
        if any(typed == confirming_text(access.cluster, access.state, keys) for keys in selections):
            return True
        return bool(typed) and len(self._keys) > 1 and self._is_repeated()

    def _unread(self) -> str:
        posted = self._request.POST
        if inquiries.is_forecast_outdated(self._access.cluster, posted.get("foretold", "")):
            return _("The cluster has changed since this forecast. Check the new forecast, then confirm.")
        stops = shown_stops(posted)
        if stops and self._possible and (harsher := beyond_shown_stops(stops, self._access.state)):
            return sentence(harsher, self._access.names)
        difference = beyond(self._confirmed, self._assessed, is_whole_request=True)
        if not difference:
            return ""
        # A menu shows no effects, and a dialog may be sent before those of its latest answers have arrived.
        if not posted.get("impact") or (depends_on_answers(self._action) and self._assessed.immediate_effects):
            return _("Nothing has been changed yet. Read the effects below, then confirm.")
        return "" if self._leaves_out_roles() else sentence(difference, self._access.names)

    def _leaves_out_roles(self) -> bool:
        """Return whether the others go ahead if some would do more."""
        needs_name = self._destroys and "typed" not in self._request.POST
        return len(self._possible) > 1 and are_independent(self._keys[0].kind) and not needs_name

    def _is_repeated(self) -> bool:
        """After a second click, the first one has changed the state."""
        tokens = [f"{self._token}-{number}" for number in range(len(self._keys))]
        return Operation.objects.filter(cluster=self._access.cluster, token__in=tokens).exists()

    def _refusal_of_all(self) -> Message:
        state = self._access.state
        target = state.find(Node, self._answers.get("target", ""))
        if target and target.state not in IN_SERVICE:  # it has failed since the dialog was opened
            return node_refusal(target)
        return registry.series_refusal(self._action, state, self._assessed.commands)
