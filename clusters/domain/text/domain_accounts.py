"""Accounts of Windows domains. Several clusters can use one, and wrong passwords on all of them count together."""


def domain_account(user: str) -> str:
    """Return the account in a form that can be compared, or "" if it may be a local account of a node.

    The short name of a domain is usually the first part of its DNS name.
    """
    domain, name = _parts(user)
    short = domain.partition(".")[0]
    return f"{short}\\{name}" if short else ""


def dns_domain(user: str) -> str:
    """Return the DNS name of the account's domain, or "". Unlike a short name, it belongs to only one domain."""
    domain = _parts(user)[0].strip(".")
    return domain if "." in domain else ""


def _parts(user: str) -> tuple[str, str]:
    domain, _, name = user.strip().casefold().rpartition("\\")
    if not domain:
        name, _, domain = name.partition("@")
    return domain, name
