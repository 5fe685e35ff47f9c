"""Fetches a block from a Bitcoin node, and shows what a changed output does to its hash.

Usage: python3 lab5.py HOST PORT HEIGHT
"""

from __future__ import annotations

import hashlib
import io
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


def count(data: io.BytesIO) -> int:
    first = data.read(1)[0]
    return first if first < 253 else int.from_bytes(data.read(2 ** (first - 252)), "little")


def hash_at(peer: Peer, height: int) -> bytes:
    hashes = [GENESIS]
    while len(hashes) <= height:
        peer.send("getblocks", struct.pack("<IB32s32x", PROTOCOL, 1, hashes[-1]))
        inventory = io.BytesIO(peer.receive("inv"))
        hashes += [inventory.read(36)[4:] for _ in range(count(inventory))]
    return hashes[height]


def transactions_of(block: bytes) -> list[bytes]:
    data, transactions = io.BytesIO(block), []
    data.seek(80)
    for _ in range(count(data)):
        start = data.tell()
        data.read(4)
        for _ in range(count(data)):
            data.read(36)
            data.read(count(data) + 4)
        for _ in range(count(data)):
            print("output of", struct.unpack("<q", data.read(8))[0], "satoshi to", data.read(count(data)).hex())
        data.read(4)
        transactions.append(block[start : data.tell()])
    return transactions


def show(title: str, header: bytes, transactions: list[bytes]) -> None:
    hashes = [digest(transaction) for transaction in transactions]
    print(title, "transaction", hashes[-1][::-1].hex())
    while len(hashes) > 1:
        hashes = [digest(left + right) for left, right in zip(hashes[::2], hashes[1::2] + hashes[-1:])]
    print(title, "merkle root", hashes[0][::-1].hex())
    print(title, "block hash", digest(header[:36] + hashes[0] + header[68:])[::-1].hex())


def main(peer: Peer, height: int) -> None:
    peer.send("version", struct.pack("<iQq61xi?", PROTOCOL, 0, int(time.time()), 0, False))
    peer.receive("version")
    peer.send("verack")
    peer.receive("verack")
    peer.send("getdata", struct.pack("<BI32s", 1, 2, hash_at(peer, height)))
    block = peer.receive("block")
    *others, last = transactions_of(block)
    show("original", block[:80], [*others, last])
    show("changed", block[:80], [*others, last[:-12] + bytes(6) + last[-6:]])  # within the key of the last payee


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(Peer((sys.argv[1], int(sys.argv[2]))), int(sys.argv[3]))
