"""The questions to a passkey and the checks of its answers, by fido2. A wrong answer raises ValueError."""

from typing import Any

from allauth.mfa.models import Authenticator
from django.contrib.auth.models import User
from django.http import HttpRequest
from django.utils.http import base36_to_int, int_to_base36
from fido2.server import Fido2Server
from fido2.utils import websafe_decode
from fido2.webauthn import (
    AttestedCredentialData,
    PublicKeyCredentialRpEntity,
    PublicKeyCredentialUserEntity,
    RegistrationResponse,
    ResidentKeyRequirement,
    UserVerificationRequirement,
)

from clustermgr.accounts.services.factors import stored

QUESTION = "mfa.webauthn.state"  # in the session
VERIFICATION = UserVerificationRequirement.REQUIRED  # because a passkey alone can sign in and confirm an action


def ask_to_create(request: HttpRequest, user: User) -> dict[str, Any]:
    """Return the options for a new passkey, and keep their challenge in the session."""
    owner = PublicKeyCredentialUserEntity(
        id=int_to_base36(user.pk).encode(),  # devices store this, so its form never changes
        name=user.email.lower() or user.username,
        display_name=user.username,
    )
    options, request.session[QUESTION] = _server(request).register_begin(
        user=owner,
        credentials=[key for key, _factor in _passkeys_of(user)],
        resident_key_requirement=ResidentKeyRequirement.REQUIRED,
        user_verification=VERIFICATION,
        extensions={"credProps": True},
    )
    return dict(options)


def check_created(request: HttpRequest, answer: dict[str, Any]) -> None:
    """Check the answer to `ask_to_create`. Raises KeyError if there was no question."""
    _server(request).register_complete(request.session.pop(QUESTION), answer)


def ask_to_sign(request: HttpRequest, user: User | None) -> dict[str, Any]:
    """Return the options for using a passkey, and keep their challenge in the session."""
    keys = [key for key, _factor in _passkeys_of(user)] if user else []
    options, request.session[QUESTION] = _server(request).authenticate_begin(keys, user_verification=VERIFICATION)
    return dict(options)


def claimed_owner(answer: dict[str, Any]) -> User:
    """Return the user whom an answer names. That is not checked yet."""
    owner = User.objects.filter(pk=base36_to_int(websafe_decode(answer["response"]["userHandle"]).decode())).first()
    if owner is None:
        raise ValueError("the user does not exist")
    return owner


def check_signed(request: HttpRequest, user: User, answer: dict[str, Any]) -> Authenticator:
    """Return the passkey of this user that has answered `ask_to_sign`. Raises KeyError if there was no question."""
    passkeys = _passkeys_of(user)
    keys = [key for key, _factor in passkeys]
    used = _server(request).authenticate_complete(request.session.pop(QUESTION), keys, answer)
    return passkeys[keys.index(used)][1]


def _server(request: HttpRequest) -> Fido2Server:
    host = request.get_host()
    return Fido2Server(PublicKeyCredentialRpEntity(id=host.partition(":")[0], name=host))


def _passkeys_of(user: User) -> list[tuple[AttestedCredentialData, Authenticator]]:
    found = []
    for factor in stored.factors_of(user).filter(type=stored.PASSKEY):
        created = RegistrationResponse.from_dict(factor.data["credential"]).response
        if key := created.attestation_object.auth_data.credential_data:
            found.append((key, factor))
    return found
