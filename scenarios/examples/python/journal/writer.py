"""Writes a number to the store and reads it back, again and again. Usage: writer.py PORT"""

import contextlib
import itertools
import socket
import sys
import time


def call(request: str) -> str:
    """Repeats a request until the store answers. A store without power is silent, so each attempt needs a timeout."""
    while True:
        with contextlib.suppress(OSError), socket.create_connection(("store", int(sys.argv[1])), 0.5) as connection:
            connection.sendall(f"{request}\n".encode())
            if answer := connection.makefile().readline().strip():
                return answer
        time.sleep(0.1)


for number in itertools.count(1):
    print(f"put count {number}")
    print(call(f"PUT count {number}"))
    print("get count")
    print(call("GET count"))
    time.sleep(0.2)
