"""The reason and the remedy for each Win32 code (winerror.h) with which Windows refuses a call."""

from collections.abc import Mapping

from clusters.domain.messages import Message, say

ACCESS_DENIED = 5
OF_THE_CLUSTER = range(5001, 6000)
"""The Win32 codes with which the Cluster service itself refuses, on whichever node it is asked."""

_REASONS: Mapping[tuple[int, ...], Message] = {
    (2, 3): say("windows-refused-file-missing"),
    (ACCESS_DENIED,): say("windows-refused-access"),
    (8, 14, 1450): say("windows-refused-memory"),
    (32,): say("windows-refused-file-locked"),
    (53, 67): say("windows-refused-share-unreachable"),
    (70, 5070): say("windows-refused-node-paused"),
    (87,): say("windows-refused-value"),
    (112,): say("windows-refused-disk-full"),
    (183, 2118, 5010): say("windows-refused-name-exists"),
    (1058,): say("windows-refused-service-disabled"),
    (1059,): say("windows-refused-circle"),
    (1168, 5007, 5013, 5042): say("windows-refused-not-found"),
    (1332,): say("windows-refused-account-unknown"),
    (1460,): say("windows-refused-timeout"),
    (1722, 5051): say("windows-refused-no-connection"),
    (1753,): say("windows-refused-service-stopped"),
    (5001,): say("windows-refused-has-dependents"),
    (5004, 5014, 5084): say("windows-refused-not-online"),
    (5005, 5036, 5037): say("windows-refused-no-node"),
    (5008, 5022, 5073): say("windows-refused-shutting-down"),
    (5015, 5016, 5071): say("windows-refused-cannot-host"),
    (5019,): say("windows-refused-online"),
    (5020,): say("windows-refused-is-witness"),
    (5021,): say("windows-refused-unfit-witness"),
    (5023,): say("windows-refused-state"),
    (5026,): say("windows-refused-core"),
    (5038,): say("windows-refused-resource-failed"),
    (5050,): say("windows-refused-node-down"),
    (5057,): say("windows-refused-address-in-use"),
    (5058,): say("windows-refused-not-paused"),
    (5072,): say("windows-refused-node-joining"),
    (5082,): say("windows-refused-not-preferred"),
    (5908,): say("windows-refused-moving"),
    (5925,): say("windows-refused-no-quorum"),
    (5938,): say("windows-refused-share-in-cluster"),
    (5939,): say("windows-refused-eviction"),
    (5944,): say("windows-refused-busy"),
    (5948,): say("windows-refused-shared-volume"),
    (5953,): say("windows-refused-nodes-differ"),
    (5957,): say("windows-refused-target-full"),
    (5959,): say("windows-refused-queued"),
    (5960,): say("windows-refused-locked"),
    (5962,): say("windows-refused-draining"),
    (5963,): say("windows-refused-disk-not-connected"),
    (5964,): say("windows-refused-unfit-volume"),
    (5965,): say("windows-refused-disk-in-use"),
    (5970,): say("windows-refused-maintenance"),
    (5971,): say("windows-refused-affinity"),
    (5984,): say("windows-refused-node-isolated"),
    (5985,): say("windows-refused-node-quarantined"),
    (5987,): say("storage-degraded"),
}
BY_CODE: Mapping[int, Message] = {code: reason for codes, reason in _REASONS.items() for code in codes}

SECOND_HOP = say("windows-refused-second-hop")
BY_COMMAND: Mapping[tuple[str, int], Message] = {
    ("pause-node", 5050): say("windows-refused-drain-without-node"),
    ("pause-node", 5070): say("windows-refused-paused-already"),
    ("cancel-migration", 5023): say("windows-refused-cancel-too-late"),
    ("set-witness", ACCESS_DENIED): say("windows-refused-witness-access"),
    ("live-migrate", ACCESS_DENIED): SECOND_HOP,
    ("quick-migrate", ACCESS_DENIED): SECOND_HOP,
    ("cancel-migration", ACCESS_DENIED): SECOND_HOP,
    ("add-vm", ACCESS_DENIED): SECOND_HOP,
    ("evict-node", ACCESS_DENIED): SECOND_HOP,
}
"""Where a code means something else for one command."""
