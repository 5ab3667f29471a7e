"""The cluster for which a task works, for the log. Its backend does not know the name that the console has given it."""

from contextvars import ContextVar

CURRENT_CLUSTER: ContextVar[str] = ContextVar("current_cluster", default="")
