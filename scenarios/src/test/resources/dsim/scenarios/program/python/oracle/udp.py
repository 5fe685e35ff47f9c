import select
import selectors
import socket
import time


def show(name, call, *args):
    try:
        print(name, repr(call(*args)))
    except Exception as error:
        print(name, type(error).__name__, error)


def bound():
    udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    udp.bind(("localhost", 0))
    return udp


a, b, c = bound(), bound(), bound()
for data in (b"truncated", b"", b"next"):
    a.sendto(data, b.getsockname())
    received, sender = b.recvfrom(5)
    print(received, sender == a.getsockname())
show("too long", a.sendto, bytes(66000), b.getsockname())
show("no address", a.send, b"x")
show("listen", a.listen)
show("in use", socket.socket(type=socket.SOCK_DGRAM).bind, a.getsockname())

b.connect(a.getsockname())
c.sendto(b"stranger", b.getsockname())
a.sendto(b"partner", b.getsockname())
for kind in (selectors.DefaultSelector, selectors.PollSelector, selectors.SelectSelector):
    with kind() as selector:
        selector.register(b, selectors.EVENT_READ, "b")
        selector.register(c, selectors.EVENT_READ, "c")
        print([(key.data, mask) for key, mask in selector.select(5)])
show("connected", b.recv, 100)
print([len(ready) for ready in select.select([a, b], [a], [a], 0)])

gone = a.getsockname()
a.close()
show("select on closed", select.select, [a], [], [], 0)
b.send(b"x")
c.sendto(b"x", gone)
time.sleep(0.05)
show("refused", b.recv, 1)
c.setblocking(False)
show("not refused", c.recv, 1)
