"""Writes a zip file from its beginning to its end, and keeps only the bytes that were not taken yet."""

import codecs
import threading
from datetime import datetime
from typing import IO, cast
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

LEVEL = 1  # the default level needs several times the processor time
LARGE_BYTES = 1024**3  # larger files need the format ZIP64, and their size is stored before their content


class _Output:
    def __init__(self) -> None:
        self.data = bytearray()

    def write(self, data: bytes) -> int:
        self.data += data
        return len(data)

    def flush(self) -> None:
        """Do nothing: the bytes stay until they are taken."""


class Archive:
    """One file is open at a time. `at` is the time of all files. `write` may run in another thread."""

    def __init__(self, at: datetime) -> None:
        self._at = at.timetuple()[:6]
        self._output = _Output()
        self._zip = ZipFile(cast(IO[bytes], self._output), "w")
        self._file: IO[bytes] | None = None
        self._beginning = b""
        self._length = 0
        self._writing = threading.Lock()

    def begin_file(self, path: str, size: int | None) -> None:
        self._end_file()
        info = ZipInfo(path, self._at)
        info.compress_type, info.external_attr = ZIP_DEFLATED, 0o100644 << 16
        info.compress_level = LEVEL
        self._file = self._zip.open(info, "w", force_zip64=size is None or size > LARGE_BYTES)
        self._beginning = b""
        self._length = 0

    def write(self, data: bytes) -> None:
        with self._writing:
            if self._file:
                self._file.write(data)
                self._beginning, self._length = self._beginning or data[:2], self._length + len(data)

    def append_line(self, text: str) -> None:
        """Add a line to the open file, in its encoding: Windows writes cluster logs in UTF-16."""
        line = f"\r\n{text}\r\n"
        is_wide = self._beginning == codecs.BOM_UTF16_LE
        self.write(bytes(self._length % 2) + line.encode("utf-16-le") if is_wide else line.encode())

    def add_text(self, path: str, text: str) -> None:
        content = text.replace("\n", "\r\n").encode()
        self.begin_file(path, len(content))
        self.write(content)
        self._end_file()

    def take(self) -> bytes:
        """Return the bytes that were written since the last call."""
        data = self._output.data
        self._output.data = bytearray()
        return bytes(data)

    def close(self) -> None:
        """Write the list of files, without which programs do not open a zip file."""
        self._end_file()
        self._zip.close()

    def _end_file(self) -> None:
        with self._writing:
            file = self._file
            self._file = None
            if file:
                file.close()
