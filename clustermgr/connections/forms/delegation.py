"""Turns on delegation for a Windows cluster. Nothing is stored unless a logon with the new setting succeeds."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.contrib.auth.models import User
from django.utils.translation import gettext_lazy as lazy

from clustermgr.connections.forms import windows_probes
from clustermgr.connections.forms.windows import PasswordField
from clustermgr.connections.services import drafts, registration
from clusters.contract.delegation import METHODS, delegation_refusal
from clusters.credentials.of_clusters import PASSWORD
from clusters.models import Cluster
from clusters.presenters.words.sentences import sentence


class DelegationForm(forms.Form):
    """Needs the password again, because the nodes receive more than they did when it was stored."""

    method = forms.ChoiceField(choices=[(method, method) for method in METHODS])
    password = PasswordField()
    accepts_risk = forms.BooleanField(error_messages={"required": lazy("Confirm that you accept the risk.")})

    def __init__(self, cluster: Cluster, data: Mapping[str, Any] | None) -> None:
        super().__init__(data)
        self._cluster = cluster

    def clean_method(self) -> str:
        method = str(self.cleaned_data["method"])
        if reason := delegation_refusal(self._cluster.options, method):
            raise forms.ValidationError(sentence(reason))
        return method

    def save(self, by: User) -> None:
        """Raises BackendError, keyring.UnreadableSecret."""
        cluster = self._cluster
        password = self.cleaned_data["password"]
        changes = {"delegation": self.cleaned_data["method"], "credential": PASSWORD}
        windows_probes.with_members(drafts.of_cluster(cluster).with_key(PASSWORD, password).with_options(**changes))
        cluster.refresh_from_db()  # it may have been made read-only during the logon
        registration.change(cluster, {**cluster.options, **changes}, {PASSWORD: password}, by)
