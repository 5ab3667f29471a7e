"""The methods of dataclasses are compiled once, and a file that cannot be used only costs time."""

import dataclasses
import marshal
import sys
from importlib.util import MAGIC_NUMBER

import pytest

from clustermgr.server import compiled_dataclasses
from clustermgr.server.compiled_dataclasses import CompiledMethods


@pytest.fixture
def start(monkeypatch):
    """Return a function that defines a dataclass as a new process would, and returns how many texts it compiled."""
    monkeypatch.setattr(sys, "dont_write_bytecode", False)

    def started(file, field="name"):
        compiled = []

        def counted(text, *arguments, **options):
            compiled.append(text)
            return compile(text, *arguments, **options)

        methods = CompiledMethods(file)
        with monkeypatch.context() as patch:
            patch.setattr(compiled_dataclasses, "compile", counted, raising=False)
            patch.setattr(dataclasses, "exec", methods.execute, raising=False)
            node = dataclasses.make_dataclass("Node", [(field, str), ("votes", int, 1)], frozen=True, slots=True)
        methods.save()
        assert repr(node("HV01")) == f"Node({field}='HV01', votes=1)"
        assert {node("HV01"), node("HV01", 1)} == {node(**{field: "HV01"})}
        with pytest.raises(dataclasses.FrozenInstanceError):
            node("HV01").votes = 0
        return len(compiled)

    return started


def test_a_later_start_compiles_only_what_has_changed(start, tmp_path):
    file = tmp_path / "code.methods"
    assert start(file) > 0
    assert start(file) == 0
    assert start(file, field="title") > 0
    assert start(file) == start(file, field="title") == 0
    assert list(tmp_path.iterdir()) == [file]


@pytest.mark.parametrize(
    "spoil",
    [
        lambda content: b"",
        lambda content: content[: len(content) // 2],
        lambda content: b"\0\0\r\n" + content[4:],
        lambda content: MAGIC_NUMBER + marshal.dumps([]),
    ],
    ids=["empty", "incomplete", "other Python", "other content"],
)
def test_a_file_that_cannot_be_used_is_replaced(start, tmp_path, spoil):
    file = tmp_path / "code.methods"
    first = start(file)
    file.write_bytes(spoil(file.read_bytes()))
    assert [start(file), start(file)] == [first, 0]


def test_nothing_is_kept_where_it_cannot_or_must_not_be_written(start, tmp_path, monkeypatch):
    assert start(tmp_path / "missing" / "code.methods") > 0
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    assert start(tmp_path / "code.methods") > 0
    assert list(tmp_path.iterdir()) == []
