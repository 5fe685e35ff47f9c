"""What a child of `multiprocessing` inherits with each start method."""

from __future__ import annotations

import asyncio
import atexit
import concurrent.futures
import datetime
import importlib
import logging
import multiprocessing
import os
import pathlib
import signal
import socket
import sys
import threading
import time
from typing import Any

seen = ["imported"]


def sibling() -> Any:
    """This file, as a second module of the program."""
    return importlib.import_module("spawning")


def describe(pipe: Any, descriptor: int) -> None:
    try:
        with socket.socket(fileno=os.dup(descriptor)) as copy:
            has_listener = bool(copy.getsockopt(socket.SOL_SOCKET, socket.SO_ACCEPTCONN))
    except OSError:
        has_listener = False
    pipe.send((__name__, seen, "defined_in_main" in globals(), sibling().seen, has_listener))
    pipe.send((len(logging.root.handlers), logging.root.level, socket.getdefaulttimeout()))
    pipe.send((callable(signal.getsignal(signal.SIGTERM)), signal.getsignal(signal.SIGUSR1) == signal.SIG_IGN))
    pipe.send((os.environ["METHOD"], multiprocessing.get_start_method(), asyncio.run(asyncio.sleep(0, "loop"))))
    pipe.send((sys.excepthook is print, threading.excepthook is print))
    pipe.send((sys.getrecursionlimit(), threading.Thread().name))


def inheritance(context: Any) -> None:
    ours, theirs = context.Pipe()
    with socket.create_server(("127.0.0.1", 0)) as listener:
        child = context.Process(target=describe, args=(theirs, listener.fileno()))
        child.start()
    for _ in range(6):
        print(ours.recv())
    child.join()


def count(total: Any, barrier: Any, results: Any, shared: Any) -> None:
    barrier.wait()
    with total.get_lock():
        total.value += 1
    shared.append(threading.current_thread().name)
    results.put(multiprocessing.parent_process() is not None)


def sharing(context: Any) -> None:
    with context.Manager() as manager:
        arguments = total, _, results, shared = context.Value("i"), context.Barrier(2), context.Queue(), manager.list()
        shared.append("parent")
        children = [context.Process(target=count, args=arguments) for _ in range(2)]
        for child in children:
            child.start()
        print(results.get(), results.get())
        for child in children:
            child.join()
        print(total.value, list(shared), [child.exitcode for child in children])


def answer(connection: socket.socket) -> None:
    connection.sendall(b"from the child")


def connections(context: Any) -> None:
    """A client sees the end of a connection only if no worker has inherited the connection."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        client = socket.create_connection(listener.getsockname())
        with concurrent.futures.ProcessPoolExecutor(1, context) as pool:
            with listener.accept()[0] as connection:
                connection.sendall(b"%d" % pool.submit(pow, 12, 2).result())
            print(client.makefile().read())
            client = socket.create_connection(listener.getsockname())
            with listener.accept()[0] as connection:
                child = context.Process(target=answer, args=[connection])
                child.start()
            print(client.makefile().read())
            child.join()


def needs_main() -> object:
    return defined_in_main


def errors(context: Any) -> None:
    with context.Pool(1) as pool:
        print([type(pool.apply(clock)).__name__ for clock in (datetime.datetime.now, datetime.date.today)])
        try:
            print(pool.apply(needs_main), pool.apply(os.getpid) != os.getpid())
        except NameError as error:
            print(error)
    for target, arguments in ((lambda: None, []), (print, [threading.Lock()])):
        try:
            context.Process(target=target, args=arguments).start()
        except Exception as error:
            print(type(error).__name__)


def write(path: str) -> None:
    with open(path, "a") as file:
        file.write("child;")
    sys.exit(3)


def ends(context: Any) -> None:
    """A child neither writes the parent's buffer again, nor has the parent's handler for SIGTERM."""
    path = context.get_start_method() + ".bin"
    with open(path, "ab") as file:
        file.write(b"parent;")
        children = [context.Process(target=write, args=[path]), context.Process(target=time.sleep, args=[100])]
        for child in children:
            child.start()
        children[1].terminate()
        for child in children:
            child.join()
    print(pathlib.Path(path).read_text(), [child.exitcode for child in children])
    os.remove(path)


if __name__ == "__main__":
    defined_in_main = True
    sibling().seen.append("changed")
    seen.append("main")
    logging.basicConfig(level=logging.ERROR)
    socket.setdefaulttimeout(600)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(7))
    signal.signal(signal.SIGUSR1, signal.SIG_IGN)
    sys.excepthook = threading.excepthook = print  # type: ignore[assignment]
    sys.setrecursionlimit(5000)
    print(threading.Thread().name)
    os.register_at_fork(before=lambda: seen.append("before fork"), after_in_child=lambda: seen.append("after fork"))
    atexit.register(print, "only the parent exits")
    print(multiprocessing.get_start_method(), sorted(multiprocessing.get_all_start_methods()))
    for method in ("spawn", "fork", "forkserver"):
        os.environ["METHOD"] = method
        inheritance(multiprocessing.get_context(method))
    socket.setdefaulttimeout(None)
    for method in ("spawn", "forkserver"):
        for question in (sharing, connections, errors, ends):
            question(multiprocessing.get_context(method))
    print(seen)
