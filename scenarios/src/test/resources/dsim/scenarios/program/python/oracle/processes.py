"""Forked processes: their own memory, inherited sockets, signals, and `multiprocessing`."""

from __future__ import annotations

import concurrent.futures
import multiprocessing
import os
import random
import signal
import socket
import socketserver
import sys
import threading
import time
from typing import Any

seen: list[str] = []


def converse(pipe: Any, lock: Any, total: Any, results: Any) -> None:
    seen.append("child")
    pipe.send(pipe.recv() + 1)
    with lock, total.get_lock():
        total.value += 1
    results.put((os.getpid(), random.random()))


def serve(listener: socket.socket, is_ready: Any) -> None:
    connection, _ = listener.accept()
    connection.sendall(connection.recv(10).upper())
    is_ready.set()
    connection.recv(10)


def leave_on_request(is_ready: Any) -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(7))
    is_ready.set()
    time.sleep(100)


def outlive_main_thread(shared: Any) -> None:
    threading.Timer(0.05, shared.append, [multiprocessing.current_process().name]).start()
    grandchild = multiprocessing.Process(target=shared.append, args=["grandchild"])
    grandchild.start()
    grandchild.join()


class Echo(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        self.wfile.write(self.rfile.readline())


def communication() -> None:
    lock, total, results = multiprocessing.Lock(), multiprocessing.Value("i", 0), multiprocessing.Queue()
    for number in (10, 20):
        ours, theirs = multiprocessing.Pipe()
        child = multiprocessing.Process(target=converse, args=(theirs, lock, total, results))
        with lock:
            child.start()
            theirs.close()
            ours.send(number)
            print(ours.recv(), child.is_alive(), total.value)
        child.join()
        try:
            ours.recv()
        except EOFError:
            print("closed", child.exitcode, total.value, seen)
    print([one != other for one, other in zip(results.get(), results.get())], results.empty())


def termination() -> None:
    is_ready = multiprocessing.Event()
    with socket.create_server(("127.0.0.1", 0)) as listener:
        child = multiprocessing.Process(target=serve, args=(listener, is_ready))
        child.start()
        client = socket.create_connection(listener.getsockname())
    client.sendall(b"hello")
    print(client.recv(10), is_ready.wait(100))
    child.terminate()
    child.join()
    print(child.exitcode, client.recv(10))
    is_ready.clear()
    child = multiprocessing.Process(target=leave_on_request, args=[is_ready])
    child.start()
    is_ready.wait()
    child.terminate()
    child.join()
    print(child.exitcode)


def services() -> None:
    with multiprocessing.Manager() as manager:
        shared = manager.list()
        child = multiprocessing.Process(target=outlive_main_thread, args=[shared], name="child")
        child.start()
        child.join()
        print(sorted(shared))
    with multiprocessing.Pool(2) as pool:
        print(pool.map(abs, range(-3, 1)))
    with concurrent.futures.ProcessPoolExecutor(2) as executor:
        print(executor.submit(pow, 2, 5).result())


def plain_fork() -> None:
    parent = os.getpid()
    if not (pid := os.fork()):
        os._exit(3 if os.getppid() == parent else 4)
    print(os.waitpid(pid, 0) == (pid, 3 << 8))
    with socketserver.ForkingTCPServer(("127.0.0.1", 0), Echo) as server:
        client = socket.create_connection(server.socket.getsockname())
        server.handle_request()
        client.sendall(b"line\n")
        print(client.makefile().read().split())


if __name__ == "__main__":
    plain_fork()
    communication()
    termination()
    services()
    multiprocessing.Process(target=time.sleep, args=[100], daemon=True).start()
