"""Reports exceptions, warnings and unsupported calls to dsim, each with its place in the program."""

from __future__ import annotations

import errno
import linecache
import os
import re
import resource
import sys
import traceback
from collections.abc import Callable
from types import FrameType
from typing import Any, NoReturn

from . import channel, disk, newer_syntax
from .patching import after_import, replace

TEXT_MAX = 2000
FRAMES_MAX = 12
LIBRARY = "a thread of a library"

_SHIM = os.path.dirname(__file__) + os.sep
_LIBRARY = os.path.dirname(os.__file__) + os.sep
_SYSTEM = ("/etc/", "/usr/share/", "/usr/lib/", "/usr/local/share/", os.path.expanduser("~/.cache/matplotlib/"))
_MEMORY_ADDRESS = re.compile(r"(?<= at 0x)[0-9a-f]{9,}")
_MEMORY_LIMITS = {kind: resource.getrlimit(kind) for kind in (resource.RLIMIT_AS, resource.RLIMIT_DATA)}
"""The limits of the real machine. A program may set lower ones for itself."""
_PROBE_BYTES = 64 << 20

folder = ""
"""The working directory at the start."""

_warnings: set[str] = set()


class RefusedImportError(ModuleNotFoundError):
    """A package cannot be simulated. A library that merely tries to import the package goes on without it."""

    def __init__(self, module: str, has_waited: Callable[[], bool]) -> None:
        super().__init__(f"the simulator does not load the native package {module}", name=module)
        self.where = here()
        self.has_waited = has_waited
        """Whether the program has waited for anything since the import, which shows that it has carried on."""


def is_program(path: str) -> bool:
    """Whether a source file belongs to the program, and not to a library."""
    return not (path.startswith((_SHIM, _LIBRARY, "<")) or "/site-packages/" in path or "/dist-packages/" in path)


def is_shim(path: str) -> bool:
    return path.startswith(_SHIM)


def portable(text: str, length_max: int = TEXT_MAX) -> str:
    """The text as a word of the channel, without what differs between processes and machines."""
    text = disk.hide_views(text).replace(_SHIM, "dsim_shim/").replace(_LIBRARY, "")
    if folder != os.sep and folder in text:
        text = re.sub(re.escape(folder) + r"(?![\w-])", ".", text.replace(folder + os.sep, ""))
    return channel.encode(_MEMORY_ADDRESS.sub("0", text)[:length_max])


def _position(path: str, line: int | None) -> str:
    return f"{os.path.relpath(path, folder)}:{line}"


def own_frame(frame: FrameType | None) -> FrameType | None:
    """The innermost frame of the program on a stack."""
    while frame and not is_program(frame.f_code.co_filename):
        frame = frame.f_back
    return frame


def place(frame: FrameType | None) -> str:
    """The innermost line of the program on a stack; empty if there is none."""
    frame = own_frame(frame)
    return _position(frame.f_code.co_filename, frame.f_lineno) if frame else ""


def here() -> str:
    return place(sys._getframe()) or LIBRARY


def warn(text: str) -> None:
    """Warns once for each line of the program."""
    where = here()
    if where not in _warnings:
        _warnings.add(where)
        channel.send("warning", portable(f"{where}: {text}"))


def ignored(setting: str) -> None:
    """Reports a setting of the program that dsim does not simulate. If the run fails, its answer names the setting."""
    channel.note("ignored", portable(setting))


def warn_of_randomness(source: str) -> None:
    warn(f"{source} draws random numbers that do not follow from the seed, so the run may not replay")


def input_file(path: str) -> None:
    """Reports a file that the run depends on, unless it belongs to the installation."""
    if is_program(path) and not path.startswith(_SYSTEM) and path != sys.executable:
        channel.send("read", channel.encode(path))


def unsupported(call: str, where: str = "") -> NoReturn:
    """Ends the run. An exception could be caught, and the result would be wrong."""
    channel.send_last("unsupported", portable(call), portable(where or here()))


def shortage(kind: str) -> NoReturn:
    """Ends the run, because the real machine lacks something. `kind` is a constant of Shortage.java."""
    channel.send_last("shortage", kind)


def shortage_of_fork(error: OSError) -> str:
    return {errno.EAGAIN: "THREADS", errno.ENOMEM: "MEMORY"}.get(error.errno or 0, "OPEN_FILES")


def _lacks_memory(error: BaseException) -> bool:
    """A program may raise the error itself, or ask for an absurd size. So a modest allocation has to fail too."""
    is_of_memory = isinstance(error, MemoryError) or (isinstance(error, OSError) and error.errno == errno.ENOMEM)
    if not is_of_memory or any(resource.getrlimit(kind) != limit for kind, limit in _MEMORY_LIMITS.items()):
        return False
    try:
        bytes(_PROBE_BYTES)
    except MemoryError:
        return True
    return False


def refusal(call: str) -> Callable[..., NoReturn]:
    """A function to put in the place of an unsupported one."""
    return lambda *_args, **_options: unsupported(call)


def _refused_import(error: BaseException | None) -> RefusedImportError | None:
    """The refusal that an error is or restates. A bug in a fallback only has the refusal as its context."""
    for _ in range(FRAMES_MAX):
        if error is None or isinstance(error, RefusedImportError):
            return error
        error = error.__cause__ or (error.__context__ if isinstance(error, (ImportError, SystemExit)) else None)
    return None


def end_if_refused(error: BaseException) -> None:
    """Ends the run without a verdict if the program cannot do without a package that dsim has refused."""
    refused = _refused_import(error)
    if refused and not (isinstance(error, SystemExit) and refused.has_waited()):
        unsupported(f"import {refused.name}", refused.where)


def exception(error: BaseException) -> None:
    """Reports an exception that the program has not caught."""
    end_if_refused(error)
    if _lacks_memory(error):
        shortage("MEMORY")
    frames = [(frame.f_code.co_filename, line) for frame, line in traceback.walk_tb(error.__traceback__)]
    if isinstance(error, SyntaxError) and error.filename and error.lineno:
        frames.append((error.filename, error.lineno))
        if newer_syntax.explains_error("".join(linecache.getlines(error.filename))):
            channel.send("newer-syntax")
    own = [frame for frame in frames if is_program(frame[0])][-FRAMES_MAX:]
    try:
        message = str(error)
    except Exception:
        message = ""
    channel.send(
        "exception",
        portable(type(error).__name__ + (message and ": " + message)),
        portable(_position(*own[-1]) if own else here()),
        *(portable(f"{_position(*frame)}  {linecache.getline(*frame).strip()}") for frame in own),
    )


def _report_handlers(socketserver: Any) -> None:
    def handle_error(*_: object) -> None:
        if error := sys.exc_info()[1]:
            exception(error)

    replace(socketserver.BaseServer, handle_error=handle_error)


def _report_tasks(asyncio: Any) -> None:
    log = asyncio.BaseEventLoop.default_exception_handler

    def handler(loop: object, context: dict[str, Any]) -> None:
        if isinstance(context.get("exception"), Exception):
            exception(context["exception"])
        else:
            log(loop, context)

    replace(asyncio.BaseEventLoop, default_exception_handler=handler)


def _hide_shim_in_tracebacks() -> None:
    format_stack = traceback.StackSummary.format

    def format_without_shim(stack: traceback.StackSummary, **options: Any) -> list[str]:
        visible = traceback.StackSummary(frame for frame in stack if not frame.filename.startswith(_SHIM))
        return format_stack(visible, **options)

    replace(traceback.StackSummary, format=format_without_shim)


def install() -> None:
    _hide_shim_in_tracebacks()
    after_import("socketserver", _report_handlers)
    after_import("asyncio", _report_tasks)
