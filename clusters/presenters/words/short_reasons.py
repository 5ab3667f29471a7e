"""The few words that a menu shows at the end of a refused entry. The whole sentence is its description."""

from django.utils.translation import gettext_lazy as lazy

MAX_WORDS = 3
_CODES = (
    (
        lazy("Not permitted"),
        "needs-whole-cluster action-not-permitted only-with-tag only-on-node only-for-machine only-for-machines "
        "outside-limits affects-role-outside-limits needs-superuser needs-operator",
    ),
    (lazy("Busy"), "busy operation-in-progress already-moving drain-running guest-already-shuts-down"),
    (lazy("No quorum"), "no-quorum"),
    (lazy("Has quorum"), "already-quorum"),
    (lazy("Not supported"), "not-supported not-for-this-role drain-not-in-version"),
    (lazy("Not running"), "not-running"),
    (lazy("No quarantine"), "not-quarantined"),
    (lazy("Turn off first"), "turn-off-first"),
    (lazy("Already started"), "already-started all-nodes-started"),
    (lazy("Already stopped"), "already-stopped cluster-already-stopped"),
    (lazy("Node is down"), "node-down node-down-planned-only node-has-no-power"),
    (lazy("Node is paused"), "node-paused node-paused-no-online"),
    (lazy("State unknown"), "state-unknown node-unknown"),
    (lazy("No other node"), "no-other-node-up last-node no-node-would-be-left no-node-can-host no-possible-owner"),
    (lazy("In use"), "disk-in-use disk-has-machines disk-belongs-to-role disk-is-witness witness-disk-stays"),
    (lazy("Too late"), "too-late-to-undo too-late-to-cancel cannot-be-cancelled already-ended"),
    (lazy("No checkpoints"), "no-checkpoints"),
    (lazy("No saved state"), "no-saved-state"),
    (lazy("No migration"), "not-migrating"),
    (lazy("Not critical"), "not-critical"),
    (lazy("Up to date"), "configuration-up-to-date"),
    (lazy("Not shut down"), "clone-needs-off clone-of-saved"),
    (lazy("Not failed"), "disk-has-not-failed"),
    (lazy("Not in maintenance"), "not-in-maintenance"),
    (lazy("Shared volume"), "unshare-disk-first already-shared-volume"),
    (
        lazy("Not for replicas"),
        "replica-disks-stay replica-starts-after-failover clone-of-replica replica-is-not-deleted only-on-primary",
    ),
    (lazy("Only for replicas"), "only-on-replica"),
)
SHORT_REASONS = {code: words for words, codes in _CODES for code in codes.split()}


def short_reason(code: str, whole: str) -> str:
    """Return the words for this code, or else the sentence if it is as short. A sentence is never cut."""
    if code in SHORT_REASONS:
        return str(SHORT_REASONS[code])
    return whole.rstrip(".") if len(whole.split()) <= MAX_WORDS else ""
