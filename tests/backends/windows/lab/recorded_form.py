"""What pypsrp sees, and the messages of PowerShell, in the form of the recordings."""

from pypsrp.complex_objects import PSInvocationState


def view(value):
    if hasattr(value, "adapted_properties"):
        found = {"str": value.to_string, "types": value.types[:2]}
        for key in ("property_sets", "adapted_properties", "extended_properties"):
            if part := getattr(value, key):
                found[key] = view(part)
        return found
    if isinstance(value, list | tuple):
        return [view(item) for item in value]
    if isinstance(value, dict):
        return {str(key): view(item) for key, item in value.items()}
    return value if isinstance(value, int | float | str | None) else f"{type(value).__name__} {value}"


def view_error(error):
    found, cause = [], error.exception
    while hasattr(cause, "adapted_properties"):
        codes = {key: cause.adapted_properties.get(key) for key in ("HResult", "NativeErrorCode")}
        found.append({"type": cause.types[0], **codes})
        cause = cause.adapted_properties.get("InnerException")
    fields = ("fq_error", "category", "activity", "target_name", "details_message")
    return {"str": str(error), **{key: getattr(error, key) for key in fields}, "exceptions": found}


def view_pipeline(pipeline):
    streams = pipeline.streams
    state = next(key for key, value in vars(PSInvocationState).items() if value == pipeline.state)
    found = {
        "errors": [view_error(record) for record in streams.error],
        **{key: [str(record.message) for record in getattr(streams, key)] for key in ("warning", "verbose", "debug")},
        "information": [
            {"message_data": str(record.message_data), "tags": record.tags} for record in streams.information
        ],
        "progress": [
            [record.activity, record.percent_complete, str(record.progress_type)] for record in streams.progress
        ],
    }
    always = {"state": state, "had_errors": pipeline.had_errors, "output": view(pipeline.output)}
    return always | {key: value for key, value in found.items() if value}


def flat(element, path="", found=None, types=None):
    """Return the texts of CLIXML by path: the order of properties and the numbers of references mean nothing."""
    found, types = ({}, {}) if found is None else (found, types)
    for tag in element.findall("TN"):
        types[tag.get("RefId")] = " ".join(kind.text for kind in tag)
    for tag in element.findall("TN") + element.findall("TNRef"):
        found[f"{path}/types"] = types[tag.get("RefId")]
    children = [child for child in element if child.tag not in ("TN", "TNRef")]
    if not children:
        found[path] = f"{element.tag} {element.text or ''}"
    for place, child in enumerate(children):
        name = child.get("N") or (place if element.tag in ("LST", "DCT", "En") else child.tag)
        flat(child, f"{path}/{name}", found, types)
    return found
