"""One round of the Berkeley algorithm, with a master and two slaves."""

import socket
import sys
import time

MASTER = ("127.0.0.1", 6001)

own = socket.socket(type=socket.SOCK_DGRAM)
if sys.argv[1] == "master":
    own.bind(MASTER)
    ahead: dict[tuple[str, int], float] = {}
    while len(ahead) < 2:
        report, slave = own.recvfrom(99)
        ahead[slave] = float(report) - time.time()
    correction = sum(ahead.values()) / 3
    for slave, difference in ahead.items():
        own.sendto(str(correction - difference).encode(), slave)
else:
    own.sendto(str(time.time()).encode(), MASTER)
    correction = float(own.recv(99))
print(f"time is {time.time() + correction:.3f}")
