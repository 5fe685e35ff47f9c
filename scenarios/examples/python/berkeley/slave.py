"""A slave of the Berkeley algorithm. Usage: slave.py HOST PORT"""

import socket
import sys
import threading
import time

ROUND = 5.0


def report(master: socket.socket) -> None:
    while True:
        master.sendall(f"CLOCK {time.time():.6f}\n".encode())
        time.sleep(ROUND)


connection = socket.create_connection((sys.argv[1], int(sys.argv[2])))
threading.Thread(target=report, args=(connection,), daemon=True).start()
for line in connection.makefile():
    print(f"synchronized: my clock needs {float(line.split()[1]):+.3f} s")
