import contextlib
import errno
import select
import socket
import struct
import threading
import time


def show(name, call, *args):
    try:
        print(name, repr(call(*args)))
    except Exception as error:
        print(name, type(error).__name__, str(error).partition(" (")[0])


def settle():
    time.sleep(0.05)


server = socket.create_server(("127.0.0.1", 0))
address = server.getsockname()
unused = socket.socket()
unused.bind(("127.0.0.1", 0))
nobody = unused.getsockname()


def pair():
    return socket.create_connection(address), server.accept()[0]


a, b = pair()
print(a.getsockname() == b.getpeername(), a.getpeername() == b.getsockname() == address, a.family, a.type)
a.send(b"one")
a.sendall(bytearray(b"two"))
settle()
show("peek", b.recv, 2, socket.MSG_PEEK)
show("unread writes merge", b.recv, 100)
show("nothing there", b.recv, 1, socket.MSG_DONTWAIT)
show("text", a.send, "text")
show("connect twice", a.connect, address)
a.shutdown(socket.SHUT_WR)
show("half-close", b.recv, 1)
show("send after shutdown", a.send, b"x")
b.send(b"back")
show("the other half", a.recv, 4, socket.MSG_WAITALL)
a.close()
show("closed", a.recv, 1)
show("closed", a.fileno)

a, b = pair()
del b
show("dropped", a.recv, 1)
show("first send after close", a.send, b"x")
settle()
show("recv after that", a.recv, 1)
show("second send", a.send, b"x")
show("shutdown after reset", a.shutdown, socket.SHUT_RDWR)

a, b = pair()
a.send(b"unread")
settle()
b.send(b"last")
b.close()
settle()
for _ in range(3):
    show("closed with unread data", a.recv, 10)
show("peer", a.getpeername)

a, b = pair()
b.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
b.close()
show("linger", a.recv, 1)

a, b = pair()
a.settimeout(0.02)
show("timeout", a.recv, 1)
with b.makefile("rw") as file, b.dup() as copy:
    b.close()
    print("line", file=file, flush=True)
    copy.send(b"copy")
a.settimeout(None)
show("makefile", a.makefile().readlines)

a, b = pair()
reader = threading.Thread(target=show, args=("woken by shutdown", a.recv, 1))
reader.start()
settle()
a.shutdown(socket.SHUT_RDWR)
reader.join()

a, b = pair()
threading.Thread(target=a.sendall, args=(bytes(3_000_000),)).start()
print("large", len(b.makefile("rb").read(3_000_000)))

retrying = socket.socket()
show("refused", retrying.connect, nobody)
show("refused", retrying.connect_ex, nobody)
show("again", retrying.connect, address)
server.accept()
show("in use", socket.socket().bind, address)
show("in use", socket.create_server, address)
show("bound twice", unused.bind, ("127.0.0.1", 0))
show("port", socket.socket().bind, ("127.0.0.1", 70000))
show("list", socket.socket().connect, list(address))
show("not connected", socket.socket().recv, 1)
show("not connected", socket.socket().send, b"x")
show("not listening", unused.accept)

for target in (address, nobody):
    eager = socket.socket()
    eager.setblocking(False)
    print(errno.errorcode[eager.connect_ex(target)])
    show("send at once", eager.send, b"x")
    patient = socket.socket()
    patient.setblocking(False)
    with contextlib.suppress(BlockingIOError):
        patient.connect(target)
    select.select([], [patient], [])
    show("result", patient.getsockopt, socket.SOL_SOCKET, socket.SO_ERROR)

waiting = socket.create_connection(address)
settle()
server.close()
show("never accepted", waiting.recv, 1)
