"""The secret key is created once and readable only by its owner."""

from pathlib import Path

from clustermgr.server.configuration import keyfile


def test_the_key_is_created_at_the_first_start(tmp_path: Path) -> None:
    assert len(keyfile.read_or_create(tmp_path / "key")) >= 50


def test_the_key_does_not_change(tmp_path: Path) -> None:
    assert keyfile.read_or_create(tmp_path / "key") == keyfile.read_or_create(tmp_path / "key")


def test_every_installation_has_its_own_key(tmp_path: Path) -> None:
    assert keyfile.read_or_create(tmp_path / "one") != keyfile.read_or_create(tmp_path / "other")


def test_only_the_owner_can_read_the_key(tmp_path: Path) -> None:
    keyfile.read_or_create(tmp_path / "key")
    assert (tmp_path / "key").stat().st_mode & 0o777 == 0o600


def test_two_processes_that_start_together_use_the_same_key(tmp_path: Path) -> None:
    keyfile._write_once(tmp_path / "key", "first")
    keyfile._write_once(tmp_path / "key", "second")
    assert keyfile.read_or_create(tmp_path / "key") == "first"
    assert [path.name for path in tmp_path.iterdir()] == ["key"]
