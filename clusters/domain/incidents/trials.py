"""Recognizes the machine and the operations of an action test. Their failures are results, and open no incidents."""

import re

from clusters.domain.items import Role
from clusters.domain.states import Priority

NAME_PREFIX = "selftest-"
RANDOM_BYTES = 6
TEST_NAME = re.compile(rf"{NAME_PREFIX}[0-9a-f]{{{2 * RANDOM_BYTES}}}")
TEST_PRIORITY = Priority.LOW  # the cluster stops no other role to make room for it
TRIAL = "-trial"
"""Ends the tokens of the operations, except those that remove the machine."""


def is_test_role(role: Role) -> bool:
    return role.priority == TEST_PRIORITY and TEST_NAME.fullmatch(role.name) is not None


def is_trial(token: str, subject_name: str) -> bool:
    return token.endswith(TRIAL) and TEST_NAME.fullmatch(subject_name) is not None
