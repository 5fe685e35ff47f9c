"""The last machine leads. It announces its address in a text that ends with a zero byte."""

import socket
import sys
import time

own, *machines = sys.argv[1:]
port = socket.socket(type=socket.SOCK_DGRAM)
port.bind((own, 7000))
time.sleep(1)
if own == machines[-1]:
    for machine in machines:
        port.sendto(f"COORDINATOR {own}\0".encode(), (machine, 7000))
while True:
    print("The leader is", port.recv(99).decode().rstrip("\0").split()[1])
