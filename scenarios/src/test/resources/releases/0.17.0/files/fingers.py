"""Three nodes tell each other their ids, and print their successors and fingers in a ring with 4 bits."""

import socket
import sys
import time

number = int(sys.argv[1])
own_id = 5 * number - 3

own = socket.socket(type=socket.SOCK_DGRAM)
own.bind(("127.0.0.1", 6000 + number))
print("my id is", own_id)
time.sleep(1)
for port in (6001, 6002, 6003):
    own.sendto(bytes([own_id]), ("127.0.0.1", port))
ids = sorted(own.recv(1)[0] for _ in range(3))


def successor(key: int) -> int:
    return next((each for each in ids if each >= key), ids[0])


print("my successor is", successor(own_id + 1))
for bit in range(4):
    start = (own_id + 2**bit) % 16
    print("finger", start, "->", successor(start))
time.sleep(60)
