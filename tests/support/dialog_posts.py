"""Sends the dialog of an action as a browser does: with the impact that it shows for the answers."""

from tests.support.form_fields import Fields

ASSESS = {"only-show": "assessment"}


def impact_in(page: str) -> dict[str, list[str]]:
    return {"impact": Fields(page).values.get("impact", [])}


def send_dialog(client, url, fields=None, **options):
    fields = fields or {}
    shown = client.post(url, fields | ASSESS, **options)
    return client.post(url, fields | impact_in(shown.text), **options)
