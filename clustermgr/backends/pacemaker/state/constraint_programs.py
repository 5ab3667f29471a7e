"""The programs that write and delete constraints in Pacemaker's configuration. Pure."""

from xml.etree.ElementTree import Element, tostring


def write_constraints(constraints: Element) -> tuple[str, ...]:
    """Return the program that creates or changes the constraints in this element."""
    text = tostring(constraints, encoding="unicode")
    return ("cibadmin", "--modify", "--allow-create", "--sync-call", "-o", "constraints", "--xml-text", text)


def delete_constraint(tag: str, identity: str) -> tuple[str, ...]:
    """Return the program that deletes one constraint, such as a `rsc_colocation`."""
    text = tostring(Element(tag, {"id": identity}), encoding="unicode")
    return ("cibadmin", "--delete", "--sync-call", "-o", "constraints", "--xml-text", text)
