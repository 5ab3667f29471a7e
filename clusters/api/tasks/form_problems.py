"""Turns the errors of a page's form into the answer of the API."""

from collections.abc import Callable

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS

from clusters.api.problems import ApiProblem
from clusters.domain.messages import say


def require_valid(form: forms.BaseForm, name_in_api: Callable[[str], str] = str) -> None:
    """Raise ApiProblem with the first error of the form, if it has one."""
    for field, errors in form.errors.items():
        text = " ".join(map(str, errors))
        name = name_in_api(field)
        if field == NON_FIELD_ERRORS:
            raise ApiProblem(422, say("form-refused", text=text))
        raise ApiProblem(422, say("api-invalid-value", field=name, text=text), field=name)
