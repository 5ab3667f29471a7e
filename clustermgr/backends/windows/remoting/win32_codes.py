"""Finds the Win32 code of an error of PowerShell, in whichever form and language it comes."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from clustermgr.backends.windows.reads import Step

OF_WMI = {0x80041003: 5, 0x80041002: 1168, 0x80041008: 87, 0x80041019: 183}
OF_CIM = {2: 5, 4: 87, 6: 1168, 11: 183}
"""Access denied, invalid parameter, not found and exists already, with the numbers of Win32."""
NUMBERED_ID = re.compile(r"HRESULT (0x[0-9a-f]{8})|Windows System Error (\d{1,10})|MI RESULT (\d{1,2})", re.IGNORECASE)
CMDLET = re.compile(r"[A-Z][a-z]+-[A-Z]\w+")
NOT_SET = "WsfcPropertyNotSet"
CODES = (2, 3, 5, 8, 14, 32, 53, 67, 70, 87, 112, 183, 1059, 1168, 1450, 1460, 1722, 1753)
LIST_TEXTS: Step = ("Get-WsfcErrorText", {"Code": (*CODES, *range(5001, 5091), *range(5890, 6000))})
"""Asks a node for the texts of the codes with which the Cluster service refuses."""


def code_of(error_id: str, exception: Any) -> int:
    """Return the code in the exceptions or in the id of an error, or 0."""
    chain = list(_chain(exception))
    native = (properties.get("NativeErrorCode") for properties in chain if "ErrorData" not in properties)  # not CIM's
    results = (properties.get("HResult") for properties in reversed(chain))
    codes = (
        *(_of_result(code) or code for code in native if isinstance(code, int)),
        _of_id(error_id),
        *(_of_result(result) for result in results if isinstance(result, int)),
    )
    return next((code for code in codes if code > 0), 0)


def may_have_text_of_code(error_id: str) -> bool:
    """Return whether the text of such an error ends with that of a Win32 code."""
    return error_id == NOT_SET or bool(CMDLET.fullmatch(error_id))


def code_of_text(text: str, texts: Mapping[int, str]) -> int:
    """Return the code whose text, in the node's language, ends this one. 0 if there is none."""
    ending = _plain(text)
    plain = ((_plain(known), code) for code, known in texts.items())
    found = [(len(known), -code) for known, code in plain if known and ending.endswith(known)]
    return -max(found)[1] if found else 0


def _of_id(error_id: str) -> int:
    found = NUMBERED_ID.fullmatch(error_id)
    if found is None:
        return 0
    result, win32, cim = found.groups()
    if result:
        return _of_result(int(result, 16))
    if win32:
        return int(win32)
    return OF_CIM.get(int(cim), 0)


def _of_result(result: int) -> int:
    """Return the Win32 code that an HRESULT contains, or 0. .NET writes it as a negative number."""
    unsigned = result & 0xFFFFFFFF
    return unsigned & 0xFFFF if unsigned >> 16 == 0x8007 else OF_WMI.get(unsigned, 0)


def _plain(text: str) -> str:
    """PowerShell puts the text of an inner exception into the quotation marks of its language."""
    return " ".join(text.split()).rstrip(" .。\"'“”»").casefold()


def _chain(exception: Any) -> Iterator[Mapping[str, Any]]:
    while properties := getattr(exception, "adapted_properties", None):
        yield properties
        exception = properties.get("InnerException")
