"""The one inner part of urllib3 that the console uses. Libraries such as apprise offer no way to pass a TLS context."""

lazy from urllib3.util import ssl_


def check_as_before_python_3_13() -> None:
    """Leave `VERIFY_X509_STRICT` out of the contexts that urllib3 makes (see `clusters.contract.certificates`).

    If urllib3 stops reading this name, it becomes strict again, and a test fails.
    """
    vars(ssl_)["VERIFY_X509_STRICT"] = 0
