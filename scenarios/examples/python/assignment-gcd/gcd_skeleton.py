"""Asks the Group Coordinator Daemon for the members, and greets each.

Usage: python3 lab1.py GCD_HOST GCD_PORT
"""

from __future__ import annotations

import pickle
import socket
import sys


def main(gcd: tuple[str, int]) -> None:
    with socket.create_connection(gcd) as connection:
        connection.sendall(pickle.dumps("HOWDY"))
        print("members", pickle.loads(connection.recv(4096)))  # Your part: greet them.


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main((sys.argv[1], int(sys.argv[2])))
