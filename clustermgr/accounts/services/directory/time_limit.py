"""Gives up waiting for a call of the LDAP library, which cannot limit a TLS handshake in all of its versions.

With OPT_NETWORK_TIMEOUT, OpenLDAP before 2.6.9 waits for ever, and uses a whole processor. OPT_CONNECT_ASYNC corrects
that in 2.5.13, but later versions then fail unless the connection is established at once.
"""

from collections.abc import Callable
from concurrent.futures import Future
from threading import Thread

from django.views.decorators.debug import sensitive_variables


@sensitive_variables()
def call_within(seconds: float, function: Callable[..., object], *arguments: str) -> None:
    """Raise what the function raises, or TimeoutError. Its thread stays until the server answers or disconnects."""
    outcome: Future[object] = Future()

    @sensitive_variables()
    def call() -> None:
        try:
            outcome.set_result(function(*arguments))
        except Exception as error:
            outcome.set_exception(error)

    Thread(target=call, name="directory", daemon=True).start()
    outcome.result(seconds)
