"""Subscribes to a price feed, and reports a profitable cycle of exchanges after each datagram.

Usage: python3 lab3.py FEED_HOST FEED_PORT
"""

from __future__ import annotations

import socket
import struct
import sys


def main(feed: tuple[str, int]) -> None:
    listener = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    listener.bind(("localhost", 0))
    host, port = listener.getsockname()
    listener.sendto(socket.inet_aton(host) + struct.pack(">H", port), feed)
    while True:
        data = listener.recv(4096)
        for start in range(0, len(data), 32):
            print("quote", data[start : start + 6].decode())  # Your part: prices, times and cycles.


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main((sys.argv[1], int(sys.argv[2])))
