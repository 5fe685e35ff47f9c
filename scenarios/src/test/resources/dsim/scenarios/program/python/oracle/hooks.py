"""What a program can install or inspect: handlers of signals, hooks of threads, warnings, and its own classes."""

import inspect
import os
import signal
import socket
import sys
import threading
import time
import warnings


class Service:
    def add(self):
        pass


print([name for name, _ in inspect.getmembers(Service(), inspect.ismethod)])
print([name for name, _ in inspect.getmembers(Service, inspect.isfunction)], isinstance(None.__hash__(), int))

signal.signal(signal.SIGCHLD, signal.SIG_IGN)
if not os.fork():
    os._exit(1)
try:
    os.wait()
except ChildProcessError as error:
    print(error)

print(int(signal.signal(signal.SIGPIPE, lambda number, frame: print(number, frame.f_code.co_name))))
near, far = socket.socketpair()
far.close()
for flags in (socket.MSG_NOSIGNAL, 0):
    try:
        near.send(b"x", flags)
    except BrokenPipeError:
        time.sleep(0.01)
signal.pthread_sigmask(signal.SIG_SETMASK, [int(signal.SIGUSR1)])
print(signal.pthread_sigmask(signal.SIG_SETMASK, []))

traced = set()
threading.settrace(lambda frame, *_: traced.add(frame.f_code.co_name))
thread = threading.Thread(target=Service().add)
thread.start()
thread.join()
print("add" in traced, sys.gettrace())

with warnings.catch_warnings(record=True) as caught:
    warnings.simplefilter("always")
    print(socket.socket().getsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_TTL))
print([each.category.__name__ for each in caught])
print(abs(time.clock_gettime(time.CLOCK_TAI) - time.time()) < 60, socket.getaddrinfo("0::0:1", 80)[0][4])
