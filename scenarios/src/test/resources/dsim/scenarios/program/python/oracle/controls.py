import fcntl
import importlib.util
import os
import socket
import struct
import sys


def try_to_read(descriptor):
    try:
        print(os.read(descriptor, 9))
    except BlockingIOError as error:
        print(error)


reading, writing = os.pipe()
udp = socket.socket(type=socket.SOCK_DGRAM)
for descriptor in (reading, udp.fileno(), sys.stdin.fileno()):
    print(os.get_blocking(descriptor))
    fcntl.fcntl(descriptor, fcntl.F_SETFD, fcntl.FD_CLOEXEC)
    fcntl.fcntl(descriptor, fcntl.F_SETFL, fcntl.fcntl(descriptor, fcntl.F_GETFL) | os.O_NONBLOCK)
    print(os.get_blocking(descriptor), fcntl.fcntl(descriptor, fcntl.F_GETFD))
    try_to_read(descriptor)
print(repr(sys.stdin.readline()))
os.write(writing, b"wake")
try_to_read(reading)
udp.setblocking(True)
print(os.get_blocking(udp.fileno()))

interface = fcntl.ioctl(udp, 0x8915, struct.pack("256s", b"lo"))
print(len(interface), interface[:32])

if not importlib.util.find_spec("pynng"):
    try:
        __import__("pynng")
    except ImportError as error:
        print(error)
