"""Gives the replaced IP addresses the same key in every run."""

from types import SimpleNamespace

import pytest

from clustermgr.backends.windows.selftest.anonymising import pseudonyms


@pytest.fixture(autouse=True, scope="module")
def _fixed_key():
    """With a random key, a replaced address can contain a name that a test looks for, such as `c1` in `fe80::c1a0`."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pseudonyms, "secrets", SimpleNamespace(token_bytes=lambda size: bytes(range(size))))
        yield
