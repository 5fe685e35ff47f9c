"""p2 and p3 greet p1 from any free port, and p1 gives up each address that has been silent for 10 s."""

import socket
import sys
import time

HUB = ("127.0.0.1", 6001)

own = socket.socket(type=socket.SOCK_DGRAM)
own.bind(HUB if sys.argv[1] == "1" else ("127.0.0.1", 0))
while sys.argv[1] != "1":
    own.sendto(b"alive", HUB)
    time.sleep(1)
heard: dict[tuple[str, int], float] = {}
while True:
    address = own.recvfrom(99)[1]
    if address not in heard:
        print("add", address)
    heard[address] = time.time()
    for silent in [each for each in heard if time.time() - heard[each] > 10]:
        del heard[silent]
        print("drop", silent)
