"""A timeout for calls of the LDAP library, because some of its versions have none for a TLS handshake.

With OPT_NETWORK_TIMEOUT, OpenLDAP 2.5 and 2.6.8 wait for ever in a busy loop. OPT_CONNECT_ASYNC prevents that in
2.5.13, but 2.5.21 and 2.6.8 to 2.6.10 then fail unless the connection is established at once.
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
