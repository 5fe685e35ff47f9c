"""Asks the Group Coordinator Daemon for the members, and greets each.

Usage: python3 lab1.py GCD_HOST GCD_PORT
"""

from __future__ import annotations

import pickle
import socket
import sys
from typing import Any

TIMEOUT = 1.5


def ask(address: tuple[str, int], message: str) -> Any:
    """Sends one message on a connection of its own, and returns the answer."""
    with socket.create_connection(address, TIMEOUT) as connection:
        connection.sendall(pickle.dumps(message))
        return pickle.loads(connection.recv(4096))


def main(gcd: tuple[str, int]) -> None:
    for member in ask(gcd, "HOWDY"):
        address = member["host"], member["port"]
        try:
            print(address, "answers", ask(address, "BEGIN"))
        except (OSError, EOFError) as error:
            print(address, "does not answer:", error)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main((sys.argv[1], int(sys.argv[2])))
