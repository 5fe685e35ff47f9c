"""Fetches a block from a Bitcoin node, and shows what a changed output does to its hash.

Usage: python3 lab5.py HOST PORT HEIGHT
"""

from __future__ import annotations

import hashlib
import socket
import struct
import sys
import time

MAGIC = bytes.fromhex("f9beb4d9")
PROTOCOL = 70015
GENESIS = bytes.fromhex("000000000019d6689c085ae165831e934ff763ae46a2a6c172b3f1b60a8ce26f")[::-1]


def digest(data: bytes) -> bytes:
    return hashlib.sha256(hashlib.sha256(data).digest()).digest()


class Peer:
    def __init__(self, address: tuple[str, int]) -> None:
        self.connection = socket.create_connection(address, 30)
        self.stream = self.connection.makefile("rb")

    def send(self, command: str, payload: bytes = b"") -> None:
        header = MAGIC + struct.pack("<12sI", command.encode(), len(payload)) + digest(payload)[:4]
        self.connection.sendall(header + payload)

    def receive(self, wanted: str) -> bytes:
        """Skips other messages, and returns the payload."""
        while True:
            command, size = struct.unpack("<4x12sI4x", self.stream.read(24))
            payload = self.stream.read(size)
            if command.rstrip(b"\0") == wanted.encode():
                return payload


def main(peer: Peer, height: int) -> None:
    peer.send("version", struct.pack("<iQq61xi?", PROTOCOL, 0, int(time.time()), 0, False))
    print("the peer's version is", peer.receive("version").hex())  # Your part: all that follows.


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(Peer((sys.argv[1], int(sys.argv[2]))), int(sys.argv[3]))
