"""Loopback addresses for the nodes of one cluster."""

import errno
import random
import socket
from itertools import count

HTTPS_PORT, HTTP_PORT = 5986, 5985
RESERVING_PORT = 5984
MAX_ADDRESSES = 254


class Network:
    """The addresses 127.x.y.1 to 127.x.y.254. No other Network has them, also not in another process."""

    def __init__(self) -> None:
        self._numbers = count(1)
        chooser = random.SystemRandom()  # tests seed the shared generator, in every process alike
        for _ in range(100):
            self.prefix = f"127.{chooser.randrange(64, 250)}.{chooser.randrange(256)}"
            self._reservation = socket.socket()
            try:
                self._reservation.bind((f"{self.prefix}.1", RESERVING_PORT))
                return
            except OSError as error:
                self._reservation.close()
                if error.errno != errno.EADDRINUSE:
                    raise
        raise OSError(errno.EADDRINUSE, f"Another program uses port {RESERVING_PORT} on all loopback addresses")

    def new_address(self) -> str:
        if (number := next(self._numbers)) > MAX_ADDRESSES:
            raise ValueError(f"A network has only {MAX_ADDRESSES} addresses")
        return f"{self.prefix}.{number}"

    def close(self) -> None:
        self._reservation.close()
