"""Accounts of Windows domains. Several clusters can use one, and wrong passwords on all of them count together."""


def domain_account(user: str) -> str:
    """Return the account in a form that can be compared, or "" if it may be a local account of a node.

    The short name of a domain is usually the first part of its DNS name.
    """
    domain, _, name = user.strip().casefold().rpartition("\\")
    if not domain:
        name, _, domain = name.partition("@")
    short = domain.partition(".")[0]
    return f"{short}\\{name}" if short else ""
