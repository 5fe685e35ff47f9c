import socket
import struct
import time

s = socket.socket(type=socket.SOCK_DGRAM)
s.bind(("", 6000))
for i in range(65):
    pair = b"USDX" + bytes([65 + i // 26, 65 + i % 26])
    s.sendto(pair + struct.pack("<f", 1.25) + struct.pack(">Q", int(time.time() * 1e6)) + bytes(14), ("feed", 6000))
s.sendto(b"GOODBYE", ("feed", 6000))
time.sleep(9)
