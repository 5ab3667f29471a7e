"""The right to stop the Cluster service is optional, so no answer of polkit fails the connection test."""

import pytest

from clustermgr.backends.pacemaker.service_check import service_is_manageable
from clusters.contract.access_checks import AccessVerdict
from clusters.contract.ssh.transport import Finished, checked

NOT_AUTHORIZED, NEEDS_PASSWORD, POLKIT_NOT_RUNNING, CHECK_FAILED = 1, 2, 126, 127


class Node:
    def __init__(self, exit_code):
        self.exit_code = exit_code

    async def run(self, argv, deadline_s):
        return checked(Finished(self.exit_code, "", ""), "node1", argv)


async def test_an_authorized_account_passes():
    assert (await service_is_manageable(Node(0))).verdict is AccessVerdict.WELL


@pytest.mark.parametrize("exit_code", [NOT_AUTHORIZED, NEEDS_PASSWORD, POLKIT_NOT_RUNNING, CHECK_FAILED])
async def test_any_other_answer_leaves_the_right_untested(exit_code):
    assert (await service_is_manageable(Node(exit_code))).verdict is AccessVerdict.SKIPPED
