"""Holds every change of a patching stage against the table of transitions. Tests may put a node into any stage."""

import sys

import pytest

from clustermgr.maintenance.domain.patching.run import NodeWork
from clustermgr.maintenance.domain.patching.stages import TRANSITIONS


@pytest.fixture(scope="session", autouse=True)
def checked_patching_transitions():
    unchecked = NodeWork.at

    def at(work, stage, now):
        if sys._getframe(1).f_globals["__name__"].startswith("clustermgr."):
            assert stage in TRANSITIONS[work.stage], f"TRANSITIONS lacks {work.stage} -> {stage}"
        return unchecked(work, stage, now)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(NodeWork, "at", at)
        yield
