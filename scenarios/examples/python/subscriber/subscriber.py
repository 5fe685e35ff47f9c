"""Subscribes to a price feed and keeps the latest quotes. Usage: subscriber.py HOST PORT

It has a defect that shows only when a quote gets stale: `dsim hunt chaos.yaml` finds it.
"""

import socket
import struct
import sys
import time

STALE_AFTER = 10.0
RENEW_AFTER = 5.0
QUOTE = struct.Struct("<8x3s3sd10x")

received_at: dict[str, float] = {}


def remove_stale() -> None:
    for market, when in received_at.items():
        if time.monotonic() - when > STALE_AFTER:
            print("removing the stale quote of", market)
            del received_at[market]


feed = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
feed.bind(("localhost", 0))
feed.settimeout(RENEW_AFTER)
host, port = feed.getsockname()
while True:
    feed.sendto(socket.inet_aton(host) + port.to_bytes(2, "big"), (sys.argv[1], int(sys.argv[2])))
    try:
        for base, other, price in QUOTE.iter_unpack(feed.recv(4096)):
            name = f"{base.decode()}/{other.decode()}"
            received_at[name] = time.monotonic()
            print(f"quote {name} {price:.4f}")
    except socket.timeout:
        print("the feed is silent")
    remove_stale()
