"""The protocol of backends, under the name that other programs use."""

from clusters.contract.backend import *  # noqa: F403
