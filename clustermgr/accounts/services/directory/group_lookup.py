"""Looks up the group that an administrator wants to map, so that no mapping is saved that can never match."""

from dataclasses import dataclass
from enum import StrEnum

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.domain.directories import identifies_group
from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory import configuration, searches
from clustermgr.accounts.services.directory.connection import connect
from clustermgr.accounts.services.directory.problems import DirectoryError, explanation
from clusters.domain.text.company_names import GUID, comparable_group


class Caution(StrEnum):
    """Why a mapping may not work as expected. The values are in addresses."""

    PRIMARY = "primary"
    UNCHECKED = "unchecked"


@dataclass(frozen=True, slots=True)
class Found:
    """The value to store."""

    identifier: str
    caution: Caution | None = None


@sensitive_variables()
def find(directory: Directory, typed: str) -> Found:
    """Keep a distinguished name or a GUID, and replace a plain name by the former. Raises ValidationError."""
    try:
        with connect(directory, configuration.search_password()) as connection:
            group = _only(searches.groups_named(connection, directory, typed), directory, typed)
            is_primary = searches.is_primary_group(connection, directory, group)
    except DirectoryError as error:
        if identifies_group(typed):
            return Found(typed, Caution.UNCHECKED)
        text = _("The console cannot look up this name. Enter the distinguished name of the group, or try again later.")
        raise ValidationError(f"{text} {explanation(error.problem, error.detail)}") from error
    return Found(typed if GUID.fullmatch(typed) else group, Caution.PRIMARY if is_primary else None)


def _only(groups: list[str], directory: Directory, typed: str) -> str:
    if identifies_group(typed) and not GUID.fullmatch(typed):
        wanted = comparable_group(directory.source, typed)
        groups = [group for group in groups if comparable_group(directory.source, group) == wanted]
    if not groups:
        text = _("The directory has no such group below %(base)s. In Active Directory, only security groups count.")
        raise ValidationError(text, params={"base": directory.group_base or directory.base})
    if len(groups) > 1:
        text = _("Several groups have this name. Enter one of these: %(names)s")
        raise ValidationError(text, params={"names": "; ".join(sorted(groups)[:5])})
    return groups[0]
