"""The tables of the core: configuration, observed objects, operations and history. Import its models from here.

The models of the features have the label of this app, too, so all migrations are in `clusters/migrations`.
"""

from typing import TYPE_CHECKING

from django.apps import apps
from django.db.models import Model

from clusters.models.access import Grant, GroupGrant
from clusters.models.api_token import ApiToken, ListOrder, StoredAnswer
from clusters.models.approval import Approval, ApprovalRule, GeneralApprovalRule
from clusters.models.audit import AuditChain, AuditEntry, AuditReceiver, RefusalCount
from clusters.models.change_count import ChangeCount
from clusters.models.choice import FirstSteps, HiddenColumns, SavedQuery
from clusters.models.cluster import Cluster
from clusters.models.company_account import CompanyAccount, DirectoryGroup
from clusters.models.copy import Copy
from clusters.models.credential import Credential
from clusters.models.history import Change, LogEntry, Transition
from clusters.models.identity import EndedRole, UnconfirmedRole
from clusters.models.incident import Incident, NodeAbsence
from clusters.models.information import ActiveFault, ClusterInfo, Limits
from clusters.models.inquiry import Inquiry
from clusters.models.ledger import Blob, Ledger, Source
from clusters.models.limited_permission import LimitedPermission
from clusters.models.masked_number import MaskedNumber
from clusters.models.node import Interface, Network, Node
from clusters.models.observed import Observed
from clusters.models.operation import Claim, Operation
from clusters.models.past import Outage, StoredState
from clusters.models.pools import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.models.process import Process, StaticFile
from clusters.models.program import Program
from clusters.models.protection import Protection
from clusters.models.reading import Gauge, Sample
from clusters.models.retention import Retention
from clusters.models.role import AffinityRule, GroupSet, Resource, Role
from clusters.models.secret import Secret
from clusters.models.signin import RefusedSignIn, WrongTries
from clusters.models.storage import Disk, UnclusteredDisk, VolumeAccess, Witness
from clusters.models.total import Total

__all__ = (
    "ActiveFault",
    "AffinityRule",
    "ApiToken",
    "Approval",
    "ApprovalRule",
    "AuditChain",
    "AuditEntry",
    "AuditReceiver",
    "Blob",
    "Change",
    "ChangeCount",
    "Claim",
    "Cluster",
    "ClusterInfo",
    "CompanyAccount",
    "Copy",
    "Credential",
    "DirectoryGroup",
    "Disk",
    "EndedRole",
    "FirstSteps",
    "Gauge",
    "GeneralApprovalRule",
    "Grant",
    "GroupGrant",
    "GroupSet",
    "HiddenColumns",
    "Incident",
    "Inquiry",
    "Interface",
    "Ledger",
    "LimitedPermission",
    "Limits",
    "ListOrder",
    "LogEntry",
    "MaskedNumber",
    "Network",
    "Node",
    "NodeAbsence",
    "Observed",
    "Operation",
    "Outage",
    "PhysicalDisk",
    "PoolVirtualDisk",
    "Process",
    "Program",
    "Protection",
    "RefusalCount",
    "RefusedSignIn",
    "Resource",
    "Retention",
    "Role",
    "Sample",
    "SavedQuery",
    "Secret",
    "Source",
    "StaticFile",
    "StorageJob",
    "StoragePool",
    "StoredAnswer",
    "StoredState",
    "Total",
    "Transition",
    "UnclusteredDisk",
    "UnconfirmedRole",
    "VolumeAccess",
    "Witness",
    "WrongTries",
)

if not TYPE_CHECKING:  # so that mypy still refuses unknown names

    def __getattr__(name: str) -> type[Model]:
        """Return the model of a feature, which scripts may import from here."""
        model = apps.all_models["clusters"].get(name.lower())
        if model is None or model.__name__ != name:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return model
