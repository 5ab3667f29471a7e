"""Database tables: configuration, observed objects, operations and history. Import all models from here."""

from clustermgr.accounts.models.directory import Directory
from clustermgr.accounts.models.factor import FactorNotice, FactorRule
from clustermgr.accounts.models.openid import OpenIdLinkRequest, OpenIdProvider, OpenIdRenewal, OpenIdRevocation
from clustermgr.alerts.models import AlertAddress, AlertMessage, AlertRule, QuietHours, Silence
from clustermgr.connections.models import SelfTestRun
from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clustermgr.rehearsals.models.recording import Recording
from clustermgr.rehearsals.models.run import AcceptedLoss, DrillRun, NightlyDrill
from clustermgr.walls.models import PairingCode, Screen, Wall
from clusters.models.access import Grant, GroupGrant
from clusters.models.api_token import ApiToken
from clusters.models.approval import Approval, ApprovalRule, GeneralApprovalRule
from clusters.models.audit import AuditChain, AuditEntry, AuditReceiver, RefusalCount
from clusters.models.change_count import ChangeCount
from clusters.models.choice import HiddenColumns, SavedQuery
from clusters.models.cluster import Cluster
from clusters.models.company_account import CompanyAccount, DirectoryGroup
from clusters.models.copy import Copy
from clusters.models.credential import Credential
from clusters.models.history import Change, LogEntry, Transition
from clusters.models.identity import EndedRole, UnconfirmedRole
from clusters.models.incident import Incident
from clusters.models.information import ActiveFault, ClusterInfo, Limits
from clusters.models.inquiry import Inquiry
from clusters.models.ledger import Blob, Ledger, Source
from clusters.models.limited_permission import LimitedPermission
from clusters.models.masked_number import MaskedNumber
from clusters.models.node import Interface, Network, Node
from clusters.models.observed import Observed
from clusters.models.operation import Claim, Operation
from clusters.models.past import Outage, StoredState
from clusters.models.process import Process, StaticFile
from clusters.models.program import Program
from clusters.models.protection import Protection
from clusters.models.reading import Gauge, Sample
from clusters.models.role import AffinityRule, GroupSet, Resource, Role
from clusters.models.secret import Secret
from clusters.models.signin import RefusedSignIn, WrongTries
from clusters.models.storage import Disk, StoragePool, UnclusteredDisk, VolumeAccess, Witness
from clusters.models.total import Total

__all__ = (
    "AcceptedLoss",
    "ActiveFault",
    "AffinityRule",
    "AlertAddress",
    "AlertMessage",
    "AlertRule",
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
    "Directory",
    "DirectoryGroup",
    "Disk",
    "DrillRun",
    "EndedRole",
    "FactorNotice",
    "FactorRule",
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
    "LogEntry",
    "MaskedNumber",
    "Network",
    "NightlyDrill",
    "Node",
    "Observed",
    "OpenIdLinkRequest",
    "OpenIdProvider",
    "OpenIdRenewal",
    "OpenIdRevocation",
    "Operation",
    "Outage",
    "PairingCode",
    "PatchingRun",
    "Process",
    "Program",
    "Protection",
    "QuietHours",
    "Recording",
    "RefusalCount",
    "RefusedSignIn",
    "Resource",
    "Role",
    "Sample",
    "SavedQuery",
    "Screen",
    "Secret",
    "SelfTestRun",
    "Silence",
    "Source",
    "StaticFile",
    "StoragePool",
    "StoredState",
    "Total",
    "Transition",
    "UnclusteredDisk",
    "UnconfirmedRole",
    "ValidationRun",
    "VolumeAccess",
    "Wall",
    "Witness",
    "WrongTries",
)
