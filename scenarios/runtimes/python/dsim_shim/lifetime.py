"""What the interpreter does around a program: it turns an exception into an exit status, and ends in an orderly way."""

from __future__ import annotations

import atexit
import contextlib
import gc
import sys
from collections.abc import Callable
from typing import NoReturn

from . import files, processes, reports, stuck, threads


def exit_status(main: Callable[..., object], *arguments: object) -> int:
    try:
        main(*arguments)
    except SystemExit as request:
        reports.end_if_refused(request)
        if request.code is None or isinstance(request.code, int):
            return request.code or 0
        with contextlib.suppress(OSError, ValueError):  # the program may have closed it
            print(request.code, file=sys.stderr)
        return 1
    except BaseException as error:
        reports.exception(error)
        return 1
    return 0


def end(status: int) -> NoReturn:
    with contextlib.suppress(SystemExit, KeyboardInterrupt):  # of a signal handler
        threads.join_all()
    atexit._run_exitfuncs()
    gc.collect()  # asyncio reports the exception of a task when it is collected
    files.flush_all()
    with contextlib.suppress(AttributeError, ValueError):
        sys.stdout.flush()
    stuck.on_end(is_exit=True)
    processes.end(status & 0xFF)
