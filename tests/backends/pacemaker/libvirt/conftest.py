"""Shorter pauses between two looks at a copy, because the files of tests are small."""

import pytest

from clustermgr.backends.pacemaker.libvirt.acting import copying, moving_storage


@pytest.fixture(autouse=True)
def short_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    for module in (copying, moving_storage):
        monkeypatch.setattr(module, "POLL_SECONDS", 0.02)
