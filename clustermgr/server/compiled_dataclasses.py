"""Keeps the compiled methods of dataclasses from one start to the next, as Python does for modules.

Python writes up to six methods for each dataclass as text, and compiles them at every start. For the console's 750
dataclasses, that takes a fifth of the start. The code is kept by its text, so it cannot be out of date. Its file is
in `__pycache__`; where that cannot be written, the console starts more slowly.
"""

import atexit
import dataclasses
import marshal
import os
import sys
from contextlib import suppress
from importlib.util import MAGIC_NUMBER, cache_from_source
from pathlib import Path
from types import CodeType
from typing import Any

MAX_METHODS = 20_000  # those of earlier versions stay in the file until it has so many


class CompiledMethods:
    """The compiled code of texts, and the file in which it is kept."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self._code = _read(file)
        self._saved = len(self._code)

    def execute(self, text: str, *namespaces: dict[str, Any]) -> None:
        """Do the same as `exec`."""
        if text not in self._code:
            self._code[text] = compile(text, "<string>", "exec", dont_inherit=True)
        exec(self._code[text], *namespaces)  # noqa: S102 (the text comes from the module `dataclasses`)

    def save(self) -> None:
        """Write the file if there is new code. Other processes may read or write it at the same time."""
        code = dict(self._code)  # other threads may load modules
        if len(code) == self._saved or sys.dont_write_bytecode:
            return
        self._saved = len(code)
        unfinished = self._file.with_suffix(f".{os.getpid()}")
        with suppress(OSError):
            try:
                unfinished.write_bytes(MAGIC_NUMBER + marshal.dumps(code))
                unfinished.replace(self._file)
            finally:
                unfinished.unlink(missing_ok=True)


def _read(file: Path) -> dict[str, CodeType]:
    """Return the code in the file, or none if it is missing, incomplete, too large, or of another Python."""
    with suppress(OSError, EOFError, ValueError, TypeError):
        content = file.read_bytes()
        if content.startswith(MAGIC_NUMBER):
            code = marshal.loads(content.removeprefix(MAGIC_NUMBER))  # noqa: S302 (as trusted as the files beside it)
            if isinstance(code, dict) and len(code) <= MAX_METHODS:
                return code
    return {}


def keep_compiled_dataclasses() -> None:
    """Use the kept code for all dataclasses that are defined from now on. New code is saved when the process ends."""
    methods = CompiledMethods(Path(cache_from_source(__file__)).with_suffix(".methods"))
    vars(dataclasses)["exec"] = methods.execute  # that module then finds this one before the built-in function
    atexit.register(methods.save)
