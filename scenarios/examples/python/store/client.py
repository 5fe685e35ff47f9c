"""Writes to the primary and reads from the backup. Usage: client.py NAME PORT_OF_PRIMARY PORT_OF_BACKUP"""

import socket
import sys
import time

ROUNDS = 5


def call(port: str, request: str) -> str:
    with socket.create_connection(("localhost", int(port))) as connection:
        connection.sendall(f"{request}\n".encode())
        return connection.makefile().readline().strip()


name, primary, backup = sys.argv[1:]
for turn in range(ROUNDS):
    print(f"put colour {name}-{turn}")
    print(call(primary, f"PUT colour {name}-{turn}"))
    time.sleep(0.3)
    print("get colour")
    print(call(backup, "GET colour"))
    time.sleep(0.3)
