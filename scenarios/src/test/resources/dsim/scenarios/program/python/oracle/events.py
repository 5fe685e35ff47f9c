import ctypes.util
import os
import select
import signal
import socket
import threading
import time
import typing

four = socket.create_server(("127.0.0.1", 0))
near = socket.create_connection(four.getsockname())
far, _ = four.accept()
poller = select.epoll()
poller.register(far, select.EPOLLIN | select.EPOLLET)
for _ in range(2):
    near.send(b"x")
    print(len(poller.poll(30)), len(poller.poll(0)))
poller.modify(far, select.EPOLLIN | select.EPOLLONESHOT)
print(len(poller.poll(30)), len(poller.poll(0)))
parts = [bytearray(1), bytearray(1)]
print(far.recvmsg_into(parts)[0], parts)

out = near.makefile("wb")
for _ in range(5):
    threading.Thread(target=lambda: (out.write(b"y"), out.flush())).start()
print(far.recv(5, socket.MSG_WAITALL))
print(select.select([os.pipe2(os.O_NONBLOCK)[0]], [], [], 0)[0], ctypes.util.find_library("c"), flush=True)
while threading.active_count() > 1:
    time.sleep(0.01)

seen = []
signal.signal(signal.SIGCHLD, lambda number, _: seen.append(number))
signal.signal(signal.SIGUSR1, lambda number, _: seen.append(number))
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
signal.raise_signal(signal.SIGUSR1)
print(seen, signal.sigpending() == {signal.SIGUSR1}, flush=True)
signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGUSR1])
reading, writing = os.pipe()
if not os.fork():
    parent = os.getpid()
    if not os.fork():
        while os.getppid() == parent:
            time.sleep(0.01)
        os.write(writing, b"adopted")
    os._exit(3)
print(os.wait3(0)[1] >> 8, os.read(reading, 9), seen)


@typing.runtime_checkable
class Sized(typing.Protocol):
    def __len__(self): ...


class Plain:
    pass


print(isinstance([], Sized), sorted(vars(Plain)))
