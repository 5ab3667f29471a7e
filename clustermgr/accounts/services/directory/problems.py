"""Why a directory cannot say who a person is, with a text for administrators."""

from enum import StrEnum

from django.utils.translation import gettext_lazy as _

MAX_DETAIL_LENGTH = 300


class DirectoryProblem(StrEnum):
    """The values are stored."""

    NOT_INSTALLED = "not-installed"
    NO_CONNECTION = "no-connection"
    NO_RESPONSE = "no-response"
    UNREADABLE = "unreadable"
    SEARCH_ACCOUNT_REFUSED = "search-account-refused"
    NO_BASE = "no-base"
    ATTRIBUTE_HIDDEN = "attribute-hidden"
    FAILED = "failed"


TEXTS = {
    DirectoryProblem.NOT_INSTALLED: _("The package for directories is not installed."),
    DirectoryProblem.NO_CONNECTION: _("No encrypted connection to the directory is possible."),
    DirectoryProblem.NO_RESPONSE: _("The directory did not respond within 3 seconds."),
    DirectoryProblem.UNREADABLE: _("The stored password of the search account cannot be read. Enter it again."),
    DirectoryProblem.SEARCH_ACCOUNT_REFUSED: _(
        "The directory refuses the search account. Check its name and password."
    ),
    DirectoryProblem.NO_BASE: _(
        "The search base does not exist on this server, or the search account may not read it."
    ),
    DirectoryProblem.ATTRIBUTE_HIDDEN: _(
        "The search account cannot read a required attribute. Check its permissions and the kind of directory."
    ),
    DirectoryProblem.FAILED: _("The directory reports an error."),
}


class DirectoryError(Exception):
    """The directory gave no usable answer. This says nothing about a person or a password."""

    def __init__(self, problem: DirectoryProblem, detail: str = "") -> None:
        self.problem = problem
        self.detail = " ".join(detail.replace("\0", "").split())[:MAX_DETAIL_LENGTH]
        super().__init__(f"{problem}: {self.detail}")


def explanation(problem: str, detail: str) -> str:
    """Return the text of a problem, followed by what the server said."""
    text = str(TEXTS[DirectoryProblem(problem)])
    return f"{text} ({detail})" if detail else text
