"""Why a request waits for a second person, and why it cannot be decided."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

APPROVALS = {
    "approval-required": lazy(
        "Nothing has been changed yet. A second person must approve this on the Requests page within 4 hours. "
        "The id of the request is %(id)s."
    ),
    "approval-not-found": lazy("There is no request with the id %(id)s."),
    "approval-has-ended": lazy("This request has already been decided or withdrawn."),
    "approval-expired": lazy("This request has expired, because it was not approved within 4 hours."),
    "approval-own-request": lazy("You cannot decide about your own request. A second person must do that."),
    "approval-own-program": lazy(
        "You created the token of the service account that made this request. A second person must decide."
    ),
    "approval-unknown-token": lazy(
        "The console does not know who created the token of this service account, so administrators cannot decide. "
        "Ask an operator, or renew the token on the Tokens page."
    ),
    "approval-by-program": lazy("Only people can decide about requests, service accounts cannot."),
    "approval-needs-superuser": lazy("Only administrators of the console can do this."),
    "approval-not-yours": lazy("Only the account that made the request can do this."),
    "approval-needs-reason": lazy("Enter the reason."),
    "approval-requester-gone": lazy("The account %(user)s has been disabled or deleted since the request."),
    "approval-requester-denied": lazy("%(user)s no longer has the right for this action."),
    "approval-token-invalid": lazy("The token with which this was requested is no longer valid."),
    "approval-unreadable": lazy("Another version of the console stored this request. It must be requested again."),
    "approval-risk-has-risen": lazy(
        "This would now do more harm than when it was requested, so it must be requested again. %(why)s"
    ),
    "approval-same-person": lazy(
        "Your account and %(user)s, which made this request, have the same name or email address. "
        "A second person must decide."
    ),
    "approval-for-all-clusters": lazy(
        "All clusters need approval for these actions. Change the setting for all clusters first."
    ),
    "approval-time-passed": lazy("The planned start of this patching run has passed. It must be requested again."),
    "approval-unfinished-operations": lazy("The cluster has operations that are in progress or have just ended."),
    "approval-needs-two": lazy(
        "Approval needs at least two people who may operate %(cluster)s. Give a second person the Operator role first."
    ),
    "approval-for-removal": lazy(
        "A second person must approve the removal of this cluster. Remove it on its page Connection."
    ),
}

SENTENCES = Sentences(APPROVALS)
