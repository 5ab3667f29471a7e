"""Runs a server in a network namespace, and passes on the connections of sockets that were opened outside.

Usage: relay.py FILE_DESCRIPTOR:PORT,... COMMAND...
"""

import select
import socket
import subprocess
import sys
from contextlib import suppress
from threading import Thread


def accept(listener: socket.socket, port: int) -> None:
    while True:
        Thread(target=copy, args=(listener.accept()[0], port), daemon=True).start()


def copy(outside: socket.socket, port: int) -> None:
    with outside, suppress(OSError), socket.create_connection(("127.0.0.1", port)) as inside:
        while data := (sender := select.select([outside, inside], [], [])[0][0]).recv(65536):
            (inside if sender is outside else outside).sendall(data)


if __name__ == "__main__":
    for pair in sys.argv[1].split(","):
        descriptor, number = map(int, pair.split(":"))
        Thread(target=accept, args=(socket.socket(fileno=descriptor), number), daemon=True).start()
    sys.exit(subprocess.call(sys.argv[2:], timeout=3600))
