"""The actions for `ansible-doc`, from the schema. `committed_schema` writes the file again."""

import textwrap

from tests.support.source_code import ROOT

FRAGMENT = ROOT / "clients/ansible/plugins/doc_fragments/actions.py"
COMMON_FIELDS = ("kind", "objects", "reason", "only_if_safe", "confirm", "impact", "accept")
BEGINNING = '''"""What each action does. `make generate` writes this file."""


class ModuleDocFragment:
    DOCUMENTATION = """
options: {}
notes:
'''


def fragment_text(schema):
    actions = {
        path.rpartition("/")[2]: methods["post"] for path, methods in schema["paths"].items() if "/actions/" in path
    }
    names = sorted(actions, key=lambda name: (actions[name]["tags"], name))
    return BEGINNING + "".join(_note(name, actions[name], schema) for name in names) + '"""\n'


def _note(name, operation, schema):
    reference = operation["requestBody"]["content"]["application/json"]["schema"]["$ref"]
    body = schema["components"]["schemas"][reference.rpartition("/")[2]]
    answers = ", ".join(
        f"C({field}){' (required)' if field in body.get('required', ()) else ''}"
        for field in body["properties"]
        if field not in COMMON_FIELDS
    )
    text = f"V({name}): {operation['description'].splitlines()[0]}" + (f" Answers: {answers}." if answers else "")
    return (
        textwrap.fill(f'"{text}"', 120, initial_indent="  - ", subsequent_indent="    ", break_on_hyphens=False) + "\n"
    )
