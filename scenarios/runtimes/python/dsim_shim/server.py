"""The fork server: `python -S -m dsim_shim.server DIRECTORY`, started in that temporary directory.

It prepares the library once, and forks a node for each connection to its socket. When its standard input ends,
which it also does if dsim is killed, it ends all nodes and removes the directory.
"""

from __future__ import annotations

import contextlib
import gc
import importlib
import os
import signal
import site
import sys
import traceback
from _socket import AF_UNIX
from _socket import socket as real_socket
from os import _exit
from select import select as real_select
from typing import Any, NoReturn

from . import (
    calls,
    channel,
    clock,
    confinement,
    databases,
    entropy,
    files,
    identity,
    loader,
    locks,
    names,
    patching,
    polling,
    reports,
    sockets,
    threads,
)

_PRELOADED = (
    "argparse", "concurrent.futures.thread", "csv", "dataclasses", "encodings.idna", "ipaddress", "pathlib", "pickle",
    "queue", "socketserver", "struct",
)  # fmt: skip


def _prepare_library(directory: str) -> Any:
    """Returns the module `node`, which like some others imports parts of the library that must see the replacements."""
    for module in (
        patching, identity, calls, clock, files, locks, databases, entropy, threads, names, sockets, polling, reports,
        confinement,
    ):  # fmt: skip
        module.install()
    for name in (".buffers", ".commands"):
        importlib.import_module(name, __package__).install()
    node = importlib.import_module(".node", __package__)
    sys.path[:] = [entry for entry in sys.path if entry != directory]
    site.main()  # only now, since installed packages may import anything
    for name in _PRELOADED:
        importlib.import_module(name)
    loader.install(os.path.join(directory, "cache"))
    gc.disable()
    gc.freeze()
    return node


def _become_node(node: Any, descriptor: int) -> NoReturn:
    try:
        nothing = os.open(os.devnull, os.O_RDWR)
        for standard in (0, 1, 2):
            os.dup2(nothing, standard)
        node.run(descriptor)
    except BaseException:
        channel.send_last("broken", channel.encode(traceback.format_exc()))
    finally:
        _exit(1)


def _serve(directory: str, children: set[int]) -> None:
    node = _prepare_library(directory)
    listener: Any = real_socket(AF_UNIX)
    listener.bind("socket")
    listener.listen()
    print("ready", flush=True)
    while 0 not in real_select([0, listener], [], [])[0]:
        descriptor, _ = listener._accept()
        try:
            child = os.fork()
        except OSError as error:  # the nodes of other runs go on
            with contextlib.suppress(OSError):
                os.write(descriptor, f"shortage {reports.shortage_of_fork(error)}\n".encode())
        else:
            if not child:
                listener.close()
                _become_node(node, descriptor)
            children.add(child)
        os.close(descriptor)
        while children and (ended := os.waitpid(-1, os.WNOHANG)[0]):
            children.remove(ended)


def main() -> None:
    with contextlib.suppress(OSError):
        os.setsid()  # Ctrl-C is for dsim
    directory = sys.argv[1]
    children: set[int] = set()
    try:
        _serve(directory, children)
    except Exception:
        traceback.print_exc()  # now, since this process ends with its group
    finally:
        for child in children:
            os.kill(child, signal.SIGKILL)
        for child in children:
            os.waitpid(child, 0)
        importlib.import_module("shutil").rmtree(directory, ignore_errors=True)
        if os.getpgrp() == os.getpid():
            os.killpg(0, signal.SIGKILL)  # what the nodes have forked
    _exit(0)


if __name__ == "__main__":
    main()
