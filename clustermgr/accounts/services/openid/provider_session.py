"""The HTTP requests to providers: short, verified, and with a reason if they fail."""

from typing import Any

import requests

from clustermgr.accounts.domain.openid_claims import NotConfirmed, Problem
from clusters.credentials.authorities import trusted_bundle

TIMEOUT_SECONDS = 5
ERRORS = {
    **dict.fromkeys(("invalid_client", "unauthorized_client"), Problem.CLIENT_REFUSED),
    **dict.fromkeys(
        ("invalid_grant", "access_denied", "interaction_required", "login_required", "consent_required"),
        Problem.GRANT_REFUSED,
    ),
}


class ProviderSession(requests.Session):
    """Follows no redirect, because it could carry the client secret to another host."""

    expects_json = True

    def request(self, method: str, url: str | bytes, *args: Any, **options: Any) -> requests.Response:
        """Return a response that contains a JSON object. Raises NotConfirmed."""
        options |= {"timeout": TIMEOUT_SECONDS, "allow_redirects": False}
        try:
            with trusted_bundle() as bundle:
                options["verify"] = bundle
                response = super().request(method, url, *args, **options)
        except requests.exceptions.SSLError as error:
            raise NotConfirmed(Problem.CERTIFICATE, str(url)) from error
        except (OSError, ValueError) as error:
            raise NotConfirmed(Problem.UNREACHABLE, f"{url!s}: {type(error).__name__}") from error
        if self.expects_json or response.status_code not in (200, 204):
            _check(response)
        return response


def _check(response: requests.Response) -> None:
    try:
        body = response.json()
    except ValueError:
        body = None
    status = f"{response.url}: HTTP {response.status_code}"
    if response.status_code >= 500 or response.status_code == 429:
        raise NotConfirmed(Problem.UNREACHABLE, status)
    if not isinstance(body, dict):
        raise NotConfirmed(Problem.BAD_RESPONSE, status)
    if "error" in body:
        error = str(body["error"])
        raise NotConfirmed(ERRORS.get(error, Problem.BAD_RESPONSE), f"{error}: {body.get('error_description', status)}")
    if response.status_code != 200:
        raise NotConfirmed(Problem.BAD_RESPONSE, status)
