"""Free ports for servers of tests, also of the quick start in .ci, which has only the standard library."""

import random
import socket

# The system gives the ports from 32768 on to any program that asks for a free one.
_PORTS = iter(random.sample(range(20_000, 32_768), 1_000))


def free_port() -> int:
    """Return a port that no program uses or gets by chance. Each call returns another one."""
    return next(port for port in _PORTS if _is_free(port))


def _is_free(port: int) -> bool:
    with socket.socket() as probe:
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
