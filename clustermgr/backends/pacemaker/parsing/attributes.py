"""Reads sets of attributes in a CIB like Pacemaker: the set with the highest score counts, and sets can be references.
Pure.

Attributes with a rule are returned separately, because only Pacemaker knows whether the rule applies.
"""

from clustermgr.backends.pacemaker.parsing.document import Element, parse_number

CONSOLE_PREFIX = "console-"  # ids of the console's temporary sets begin with this
BOOTSTRAP_OPTIONS = "cib-bootstrap-options"  # the first set of cluster options, independent of its score


def read_values(element: Element | None, tag: str, template: Element | None = None) -> dict[str, str]:
    """Return attributes by name, for resources and nodes. Temporary sets of the console are left out. Sets of a
    template count after the resource's own ones with the same score."""
    values: dict[str, str] = {}
    for group in sets_in_order(element, tag, template):
        for pair in group.iterfind("nvpair") if group.find("rule") is None else ():
            values.setdefault(pair.get("name", ""), pair.get("value", ""))
    return values


def read_own_values(element: Element, tag: str, template: Element | None) -> dict[str, str]:
    """Return the resource's own attributes that its template does not override."""
    whole = read_values(element, tag, template)
    return {name: value for name, value in read_values(element, tag).items() if whole[name] == value}


def read_names_with_rule(element: Element | None, tag: str, template: Element | None = None) -> frozenset[str]:
    """Return the names of attributes whose value depends on a rule. Those that a set without a rule and with a higher
    score contains do not."""
    certain: set[str] = set()
    uncertain: set[str] = set()
    for group in sets_in_order(element, tag, template):
        names = {pair.get("name", "") for pair in group.iterfind("nvpair")}
        if group.find("rule") is None:
            certain |= names
        else:
            uncertain |= names - certain
    return frozenset(uncertain)


def read_numbers(element: Element | None, tag: str, template: Element | None = None) -> dict[str, int | None]:
    """Return numeric attributes like `read_values`. Other values and those that depend on a rule are None."""
    values = read_values(element, tag, template)
    numbers: dict[str, int | None] = {name: parse_number(value) for name, value in values.items()}
    return numbers | dict.fromkeys(read_names_with_rule(element, tag, template))


def resolve_references(configuration: Element) -> None:
    """Replace references to other sets with their content."""
    references = [element for element in configuration.iter() if element.get("id-ref")]
    originals = {element.get("id"): element for element in configuration.iter()} if references else {}
    for reference in references:
        original = originals.get(reference.get("id-ref"))
        if original is not None and original.tag == reference.tag:
            for name, value in original.items():
                reference.attrib.setdefault(name, value)
            # Without nested sets, which could refer to each other endlessly.
            reference.extend([Element(value.tag, value.attrib) for value in original])


def sets_in_order(element: Element | None, tag: str, template: Element | None = None) -> list[Element]:
    """Return the lasting sets, beginning with the one that counts most."""
    owners = [owner for owner in (element, template) if owner is not None]
    lasting = [group for owner in owners for group in owner.findall(tag)[::-1] if not _is_from_console(group)]
    return sorted(
        lasting, key=lambda group: (group.get("id") != BOOTSTRAP_OPTIONS, -(parse_number(group.get("score")) or 0))
    )


def _is_from_console(element: Element) -> bool:
    return (element.get("id") or "").startswith(CONSOLE_PREFIX)
