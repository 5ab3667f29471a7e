"""Turns the keys of a viewer into scan codes of set 1. The layout of the guest decides which characters these are."""

from clustermgr.backends.windows.vnc.requests import KeyEvent

EXTENDED = RELEASED = 0x80  # in the code of a key; in the byte that is sent
SHIFT = 0x2A
RIGHT_SHIFT = 0x36
MODIFIERS = frozenset({SHIFT, RIGHT_SHIFT, 0x1D, 0x9D, 0x38, 0xB8, 0xDB, 0xDC})  # also Ctrl, Alt and Windows
NO_KEYS = frozenset({0x60, 0x61, 0x80, 0xE0, 0xE1})  # their bytes would be prefixes, or 0

US_ROWS = {
    0x02: ("1234567890-=", "!@#$%^&*()_+"),
    0x10: ("qwertyuiop[]", "QWERTYUIOP{}"),
    0x1E: ("asdfghjkl;'`", 'ASDFGHJKL:"~'),
    0x2B: ("\\zxcvbnm,./", "|ZXCVBNM<>?"),
}
PLAIN, SHIFTED = (
    {ord(letter): first + place for first, rows in US_ROWS.items() for place, letter in enumerate(rows[level])}
    for level in (0, 1)
)
FUNCTIONS = {
    0x20: 0x39, 0xFF08: 0x0E, 0xFF09: 0x0F, 0xFF0D: 0x1C, 0xFF1B: 0x01, 0xFFFF: 0xD3, 0xFF51: 0xCB, 0xFF52: 0xC8,
    0xFF53: 0xCD, 0xFF54: 0xD0, 0xFFE1: SHIFT, 0xFFE2: RIGHT_SHIFT, 0xFFE3: 0x1D, 0xFFE9: 0x38,
}  # fmt: skip
"""Space, Backspace, Tab, Enter, Escape, Delete, the arrows, Shift, Ctrl and Alt."""
BY_KEYSYM = PLAIN | SHIFTED | FUNCTIONS
"""For keyboards on a touch screen, whose keys have no place."""


class Keyboard:
    """Holds only modifiers. Other keys are released in the same call: a guest would repeat them until the next one."""

    def __init__(self) -> None:
        self._held: set[int] = set()
        self._is_used = False
        self._unconfirmed: set[int] = set()  # released in a call that may not have arrived

    def scan_codes(self, event: KeyEvent) -> bytes:
        code = event.code or BY_KEYSYM.get(event.keysym, 0)
        if not 0 < code <= 0xFF or code in NO_KEYS or not (data := self._change(code, event)):
            return b""
        was_used = self._is_used
        self._is_used = True
        # An earlier connection may have been lost before it could release its keys.
        return data if was_used else _releases(MODIFIERS) + data

    def confirm(self) -> None:
        """Note that all scan codes have arrived."""
        self._unconfirmed.clear()

    def releases(self) -> bytes:
        """Return the scan codes after which no key is held."""
        return _releases(self._held | self._unconfirmed)

    def _change(self, code: int, event: KeyEvent) -> bytes:
        if code not in MODIFIERS:
            return self._stroke(code, not event.code and event.keysym in SHIFTED) if event.is_down else b""
        if event.is_down == (code in self._held):
            return b""
        self._held ^= {code}
        self._unconfirmed.add(code)
        return _bytes(code, event.is_down)

    def _stroke(self, code: int, needs_shift: bool) -> bytes:
        stroke = _bytes(code, True) + _bytes(code, False)
        if needs_shift and not self._held & {SHIFT, RIGHT_SHIFT}:
            return _bytes(SHIFT, True) + stroke + _bytes(SHIFT, False)
        return stroke


def _bytes(code: int, is_down: bool) -> bytes:
    prefix = b"\xe0" if code & EXTENDED else b""
    return prefix + bytes([code & ~EXTENDED | (0 if is_down else RELEASED)])


def _releases(codes: set[int] | frozenset[int]) -> bytes:
    return b"".join(_bytes(code, False) for code in sorted(codes))
