"""Cristian's algorithm: the client adds half the round trip to the server's time."""

import socket
import sys
import time

SERVER = ("127.0.0.1", 6001)

own = socket.socket(type=socket.SOCK_DGRAM)
if sys.argv[1] == "server":
    own.bind(SERVER)
    while True:
        client = own.recvfrom(99)[1]
        own.sendto(str(time.time()).encode(), client)
asked = time.time()
own.sendto(b"time?", SERVER)
answer = float(own.recv(99))
print(f"time is {answer + (time.time() - asked) / 2:.3f}")
