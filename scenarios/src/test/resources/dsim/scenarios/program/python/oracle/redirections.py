"""Descriptors that are copied, redirected or wrapped in files."""

import io
import os
import select
import socket
import sys
import threading
import time


def attempt(call, *args):
    try:
        print(call(*args), flush=True)
    except (OSError, EOFError) as error:
        print(repr(error), flush=True)


screen = os.dup(1)
with open("log", "w") as log:
    os.dup2(log.fileno(), sys.stdout.fileno())
print("to the log", flush=True)
os.write(screen, b"to the screen\n")
os.dup2(screen, 1)
with os.fdopen(screen, "w") as copy, io.FileIO("log") as raw:
    print(raw.read(), raw, isinstance(open("log", "rb").raw, io.FileIO), file=copy)
os.dup2(os.open(os.devnull, os.O_WRONLY), 2)
print("to nowhere", file=sys.stderr, flush=True)
os.dup2(os.open("log", os.O_RDONLY), 0)
attempt(input)
attempt(input)

follower = os.dup(os.open("redirections.py", os.O_RDONLY))
os.lseek(follower, 0, os.SEEK_END)
before = os.fstat(follower)
with open("redirections.py", "a") as source:
    source.write("# appended\n")
print(os.read(follower, 99), sorted(os.listdir(os.open(".", os.O_RDONLY))))
print(os.path.samestat(before, os.stat("redirections.py")))
print([(entry, isinstance(entry, os.DirEntry)) for entry in os.scandir() if entry.name == "log"], flush=True)

reading, writing = os.pipe()
poller = select.poll()
poller.register(reading)
poller.register(writing)
print([events for _, events in poller.poll(0)])
poller.unregister(writing)
attempt(os.write, reading, b"x")
with os.fdopen(writing, "w") as pipe:
    print("one\ntwo", file=pipe)
print([events for _, events in poller.poll(0)], list(os.fdopen(reading)))

near, far = socket.socketpair()
shared = io.BufferedWriter(near.makefile("wb", buffering=0))


def write():
    shared.write(b"x")
    shared.flush()


for _ in range(3):
    threading.Thread(target=write).start()
time.sleep(0.01)
print(far.recv(3, socket.MSG_WAITALL))
