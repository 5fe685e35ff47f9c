"""The clocks of the node in `time` and `datetime`."""

from __future__ import annotations

import datetime
import os
import resource
import sys
import time
from time import asctime, gmtime, localtime, strftime
from typing import Any

from . import channel, scheduler, slack
from .patching import replace, replace_in_c_class

READING_NANOS = 1000
SHORTEST_SLEEP_SECONDS = 50e-6

BOOTED_NANOS = 1000 * 10**9
"""The monotonic clock at the first start of the node. Programs take 0 for "long ago"."""

_WALL_CLOCKS = (time.CLOCK_REALTIME, 5, 8, 11) if sys.platform == "linux" else (time.CLOCK_REALTIME,)
"""Linux also has CLOCK_REALTIME_COARSE, CLOCK_REALTIME_ALARM and CLOCK_TAI."""

restarted_nanos = 0
"""The time from the first start of the node to the start of this process."""

offset = 0
"""The wall clock minus the uptime, in nanoseconds."""


def _uptime_ns() -> int:
    scheduler.now += READING_NANOS
    return scheduler.now


def _monotonic_ns() -> int:
    return BOOTED_NANOS + restarted_nanos + _uptime_ns()


def _time_ns() -> int:
    return offset + _uptime_ns()


def peek_ns() -> int:
    """The wall clock for the shim. Unlike a reading by the program, it takes no time."""
    return offset + scheduler.now


def _times() -> os.times_result:
    return os.times_result((scheduler.now / 1e9, 0.0, 0.0, 0.0, _monotonic_ns() / 1e9))


def _time() -> float:
    return _time_ns() / 1e9


def _clock_ns(clock: int) -> int:
    if clock in (time.CLOCK_PROCESS_CPUTIME_ID, time.CLOCK_THREAD_CPUTIME_ID):
        return _uptime_ns()
    return _time_ns() if clock in _WALL_CLOCKS else _monotonic_ns()


def _usage(who: int) -> resource.struct_rusage:
    """Returns a usage of resources that agrees with `time.process_time`."""
    fields: Any = (0.0 if who == resource.RUSAGE_CHILDREN else scheduler.now / 1e9, 0.0, *[0] * 14)
    return resource.struct_rusage(fields)


def _set_ns(_clock: int, nanos: int) -> None:
    global offset
    step = nanos - _time_ns()
    if abs(offset + step) >= 1 << 62:
        raise OverflowError("timestamp out of range")
    offset += step
    channel.send("clock", step)


def _sleep(seconds: float) -> None:
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    if seconds == 0:
        scheduler.let_others_run()
    slack.sleep(seconds and max(seconds, SHORTEST_SLEEP_SECONDS))


def _localtime(seconds: float | None = None) -> time.struct_time:
    return localtime(_time() if seconds is None else seconds)


def _now(cls: Any, tz: datetime.tzinfo | None = None) -> Any:
    return cls.fromtimestamp(_time(), tz)


def _utcnow(cls: Any) -> Any:
    return _now(cls, datetime.timezone.utc).replace(tzinfo=None)


def _today(cls: Any) -> Any:
    return cls.fromtimestamp(_time())


def install() -> None:
    for name, read in (
        ("time", _time_ns),
        ("monotonic", _monotonic_ns),
        ("perf_counter", _monotonic_ns),
        ("process_time", _uptime_ns),
        ("thread_time", _uptime_ns),
        ("clock_gettime", _clock_ns),
    ):
        replace(time, **{name: lambda *args, read=read: read(*args) / 1e9, name + "_ns": read})
    replace(
        time,
        sleep=_sleep,
        clock_settime=lambda clock, seconds: _set_ns(clock, round(seconds * 1e9)),
        clock_settime_ns=_set_ns,
        localtime=_localtime,
        gmtime=lambda seconds=None: gmtime(_time() if seconds is None else seconds),
        ctime=lambda seconds=None: asctime(_localtime(seconds)),
        asctime=lambda fields=None: asctime(fields or _localtime()),
        strftime=lambda pattern, fields=None: strftime(pattern, fields or _localtime()),
    )
    replace(os, times=_times)
    replace(resource, getrusage=_usage)
    replace_in_c_class(datetime.datetime, now=classmethod(_now), utcnow=classmethod(_utcnow))
    replace_in_c_class(datetime.date, today=classmethod(_today))
