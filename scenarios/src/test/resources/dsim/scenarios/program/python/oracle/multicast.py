import select
import socket
import time

GROUP = "239.7.7.7"
LOOPBACK = socket.inet_aton("127.0.0.1")


def member(address):
    udp = socket.socket(type=socket.SOCK_DGRAM)
    udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    udp.bind(address)
    return udp


def change(udp, option):
    udp.setsockopt(socket.IPPROTO_IP, option, socket.inet_aton(GROUP) + LOOPBACK)


def publish(text):
    sender.sendto(text, first.getsockname())
    time.sleep(0.05)
    print([udp.recv(99) for udp in select.select(members, [], [], 0)[0]])


first = member((GROUP, 0))
members = [first, member(first.getsockname())]
sender = socket.socket(type=socket.SOCK_DGRAM)
sender.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, LOOPBACK)
publish(b"none has joined")
for udp in members:
    change(udp, socket.IP_ADD_MEMBERSHIP)
publish(b"both have joined")
change(first, socket.IP_DROP_MEMBERSHIP)
publish(b"one has left")
members.pop().close()
publish(b"the other is closed")
