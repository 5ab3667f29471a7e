"""A preview for Windows waits for the present settings, or says that it has not got them."""

import pytest

from clustermgr.bulk.models import BulkEdit
from tests.bulk.office import planned, text_of

READING = "Reading the current settings"


@pytest.fixture
def preview(office, monkeypatch):
    """tests/bulk/browser/test_windows_lab.py has a cluster that responds."""
    monkeypatch.setattr("clustermgr.bulk.services.edits.is_real_windows", lambda state: True)
    page = office.preview("VM-0001", tags=("add", "mine"))
    assert READING in text_of(page)
    assert "A: 0 of 1" in text_of(page)
    return page


def test_a_user_can_stop_waiting(office, preview):
    office.change("VM-0001", tags=("theirs",))
    page = office.press(preview, "stop-waiting")
    assert "A: Some settings were not read again, and can be 15 minutes old" in text_of(page)
    assert planned(page) == {"VM-0001": {"tags": "theirs,mine"}}


def test_the_wait_ends_if_no_process_reads(office, preview):
    address = preview.request["PATH_INFO"]
    office.observe(16 * 60)
    office.client.get(f"{address}reading/")
    page = text_of(office.client.get(address))
    assert (READING in page, "were not read again" in page) == (False, True)


@pytest.mark.slow
def test_a_program_confirms_without_waiting(office, preview):
    assert "Done: 1 of 1" in text_of(office.apply(preview))
    assert BulkEdit.objects.get().unread == 0
