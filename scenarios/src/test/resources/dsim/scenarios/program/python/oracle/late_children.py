"""Children of `multiprocessing` that a thread starts after the script has reached its end."""

from __future__ import annotations

import concurrent.futures
import importlib
import multiprocessing
import sys
import threading
import time
from typing import Any


def describe(pipe: Any) -> None:
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        pipe.send((hasattr(sys.modules["__main__"], "describe"), pool.submit(pow, 2, 3).result()))


def ask_child(method: str) -> None:
    """The target is in a second module, so that a child finds it without the main module."""
    context: Any = multiprocessing.get_context(method)
    ours, theirs = context.Pipe()
    child = context.Process(target=importlib.import_module("late_children").describe, args=[theirs])
    child.start()
    theirs.close()
    print(method, ours.recv())
    child.join()


def after_the_script() -> None:
    while threading.main_thread().is_alive():
        time.sleep(0.01)
    print("__file__" in globals())
    ask_child("spawn")
    ask_child("forkserver")


if __name__ == "__main__":
    importlib.import_module("concurrent.futures.thread")
    ask_child("forkserver")
    threading.Thread(target=after_the_script).start()
