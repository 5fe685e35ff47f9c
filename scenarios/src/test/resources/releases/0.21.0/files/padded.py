import socket
import sys
import time

s = socket.socket(type=socket.SOCK_DGRAM)
s.bind(("", 6000 + int(sys.argv[1])))
time.sleep(1)
if sys.argv[1] == "2":
    s.sendto(b"coordinator".ljust(64, b"\0"), ("localhost", 6001))
s.recv(64)
