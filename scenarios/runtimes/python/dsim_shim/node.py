"""The life of one process: its start, the steps between which it is idle, and its exit."""

from __future__ import annotations

import contextlib
import json
import logging
import os
import resource
import sys
import time
from typing import Any, NoReturn

from . import (
    channel,
    clock,
    confinement,
    console,
    databases,
    debugging,
    descriptors,
    disk,
    edition,
    endpoints,
    entropy,
    grpc_import,
    guard,
    identity,
    lifetime,
    loader,
    multiprocess,
    names,
    preemption,
    processes,
    relatives,
    reports,
    scheduler,
    shelves,
    signals,
    stuck,
    syncs,
    terminal,
    threads,
    timestamps,
)
from .patching import replace

FILE_BYTES_MAX = 1 << 30

_IGNORED_VARIABLES = ("PYTHONHASHSEED", "PYTHONOPTIMIZE", "PYTHONINTMAXSTRDIGITS")
"""Python reads these variables when it starts, but a node is forked from an interpreter that is already running."""


def _await_step() -> None:
    """Applies dsim's events until it lets the program run."""
    while True:
        kind, *arguments = channel.receive()
        if kind in ("run", "end"):
            uptime, seconds, nanos = map(int, arguments)
            clock.offset = seconds * 10**9 + nanos - uptime
            scheduler.begin_step(uptime)
            if kind == "end":
                _report_threads()
            return
        if kind == "typed":
            terminal.on_typed(*arguments)
        else:
            endpoints.on_event(kind, *arguments)


def _on_idle(deadline: int) -> None:
    stuck.on_idle()
    processes.idle(deadline)


def _idle(deadline: int) -> None:
    channel.send("idle", deadline, *endpoints.with_unread_data())
    _await_step()


def _halt_if_due() -> None:
    """Ends the step in the middle of a thread, if the latest line has set off a crash or pause of this node."""
    if channel.ask("halts"):
        timestamps.settle()
        _idle(0)


def _report_threads() -> NoReturn:
    terminal.screen.end_line()
    stuck.on_end()
    frames = sys._current_frames()
    places = dict.fromkeys(reports.place(frames.get(task.real_ident)) for task in scheduler.tasks)
    channel.send_last("waiting", *(reports.portable(place) for place in places if place))


def _prepare(setup: dict[str, Any]) -> None:
    edition.start(setup["behaviours"])
    if setup["debugged"]:
        debugging.attach()
    with contextlib.suppress(ValueError):  # the user has a lower limit
        resource.setrlimit(resource.RLIMIT_FSIZE, (FILE_BYTES_MAX, FILE_BYTES_MAX))
    os.chdir(setup["cwd"])
    os.environ.update(setup["environment"])
    if modules := setup["environment"].get("PYTHONPATH"):
        sys.path[:0] = map(os.path.abspath, modules.split(os.pathsep))
    time.tzset()
    reports.folder, names.host_name, names.own_ip = setup["cwd"], setup["host"], setup["ip"]
    disk.mount(setup["disk"], setup["cwd"], shared=setup["shared"])
    for name in _IGNORED_VARIABLES:
        if name in setup["environment"]:
            reports.ignored("the variable " + name)
    confinement.start((setup["disk"], setup["stacks"], loader.cache))
    syncs.is_on = setup["syncs"]
    endpoints.has_buffers = setup["buffers"]
    clock.restarted_nanos = int(setup["restarted"])
    scheduler.start(int(setup["seed"]), _on_idle)
    identity.start(int(setup["seed"]))
    entropy.start(int(setup["seed"]) + 1)
    preemption.start(int(setup["seed"]), setup["switches"], is_preemptive=setup["preemptive"])
    processes.start(setup["stacks"], _idle, signals.deliver)
    for module in (threads, terminal, descriptors, relatives, signals, databases, shelves, guard, multiprocess):
        module.start()
    if edition.has("CONSOLE"):
        console.start()
    if edition.has("DESCRIPTOR_LIMIT"):
        descriptors.start_limit()
    if edition.has("STUCK_THREADS"):
        stuck.start()
    if edition.has("SKIPPED_BREAKPOINTS"):
        debugging.start()
    if edition.has("GRPC"):
        grpc_import.start()
    if setup["asksAtLines"]:
        terminal.line_listeners.append(_halt_if_due)
    if syncs.is_on:
        syncs.start()


def run(descriptor: int) -> NoReturn:
    channel.connect(descriptor)
    setup = json.loads(channel.decode(channel.ask("started", os.getpid())))
    _prepare(setup)
    _await_step()
    replace(logging, _startTime=time.time_ns() if sys.version_info >= (3, 13) else time.time())
    preemption.include(setup["libraries"])
    debugging.begin()
    lifetime.end(lifetime.exit_status(loader.run_main, setup["script"], setup["module"], setup["arguments"]))
