"""`restore` says what was interrupted in the data of a released version."""

from pathlib import Path

import pytest

from tests.released.test_folders import unpacked


@pytest.mark.thorough
def test_restore_counts_the_operations_of_a_bulk_edit_and_names_the_machine_that_is_off(tmp_path: Path) -> None:
    console = unpacked("6792e27e", tmp_path)
    backup = (console.folder / "console.sqlite3").rename(tmp_path / "backup")
    output = console.manage("restore", str(backup), "--keep-access")
    assert "gross: 100 operations do not continue." in output
    assert "gross: the operation" not in output
    assert "koeln: patching run 1 may have left VM-0001 off." in output
