"""The Python names that the manual calls stable (docs/reference/settings.md) exist, and take the same arguments.

In the recorded arguments, `name=` has a default value, and those after `*` are given by keyword.
"""

import inspect
import json
from importlib import import_module
from operator import attrgetter
from pathlib import Path

import pytest
from django.apps import apps
from django.conf import settings
from django.contrib.auth import SESSION_KEY

from tests.support.source_code import PRODUCT, within

RECORDED = json.loads((Path(__file__).parent / "dd872d9f-python-names.json").read_text(encoding="utf-8"))
RELEASED_BACKENDS = ("django.contrib.auth.backends.ModelBackend", "clusters.people.directory.backend.DirectoryBackend")


def arguments(function):
    """Return the arguments in the form of the recorded ones."""
    words = []
    for one in inspect.signature(function).parameters.values():
        if one.kind is one.KEYWORD_ONLY and not any(word.startswith("*") for word in words):
            words.append("*")
        stars = {one.VAR_POSITIONAL: "*", one.VAR_KEYWORD: "**"}.get(one.kind, "")
        words.append(stars + one.name + ("" if one.default is one.empty else "="))
    return words


def accepts_the_same(recorded, present):
    """Return whether there are only further arguments, which are optional and come last."""
    further = present[len(recorded) :]
    return present[: len(recorded)] == recorded and all(word.endswith("=") or word[0] == "*" for word in further)


@pytest.mark.parametrize("module", RECORDED)
def test_each_name_can_be_imported_and_takes_the_same_arguments(module):
    found = {name: attrgetter(name)(import_module(module)) for name in RECORDED[module]}
    assert not {
        name: (recorded, arguments(found[name]))
        for name, recorded in RECORDED[module].items()
        if recorded is not None and not accepts_the_same(recorded.split(), arguments(found[name]))
    }


def test_every_model_of_every_app_is_in_one_of_the_two_modules():
    own = [model for model in apps.get_models() if within(model.__module__, *PRODUCT)]
    assert any(model.__module__.startswith("clustermgr.") for model in own)
    for model in own:
        module = import_module("vms.models" if within(model.__module__, "vms") else "clusters.models")
        assert getattr(module, model.__name__) is model


def test_the_settings_name_the_application():
    assert import_module("clustermgr.settings").ASGI_APPLICATION == "clustermgr.asgi.application"


@pytest.mark.django_db
@pytest.mark.parametrize("backend", dict.fromkeys((*RELEASED_BACKENDS, *settings.FORMER_AUTHENTICATION_BACKENDS)))
def test_a_session_of_a_released_version_stays_signed_in(client, django_user_model, backend):
    user = django_user_model.objects.create_user("anna")
    client.force_login(user, backend=backend)
    response = client.get("/")
    assert response.status_code == 200
    assert response.wsgi_request.user == user
    assert client.session[SESSION_KEY] == str(user.pk)


@pytest.mark.django_db
def test_a_session_of_an_unknown_backend_is_signed_out(client, django_user_model):
    client.force_login(django_user_model.objects.create_user("anna"), backend="clusters.people.UnknownBackend")
    response = client.get("/")
    assert response.status_code == 302
    assert not response.wsgi_request.user.is_authenticated
