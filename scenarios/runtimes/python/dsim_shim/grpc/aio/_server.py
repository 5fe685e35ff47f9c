"""The server of `grpc.aio`. Each call is a task, which is cancelled when the client gives up."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
from collections.abc import AsyncIterator, Callable
from concurrent.futures import Executor
from typing import Any, NoReturn

from .. import _reactor
from .._context import BaseContext
from .._handlers import behavior_of
from .._server import BaseServer, serve
from .._server_call import ServerCall
from .._values import Pairs, StatusCode, headers
from . import _loop
from ._values import EOF, AbortError, Subscriptable


class ServicerContext(BaseContext, Subscriptable):
    async def read(self) -> Any:
        await _loop.until(self._call.may_read)
        if self.cancelled():
            raise asyncio.CancelledError
        request = self._call.read()
        return EOF if request is None else request

    async def write(self, message: object) -> None:
        self._call.write(message)
        await _loop.until(self._call.may_write)

    async def send_initial_metadata(self, initial_metadata: Pairs) -> None:
        self._call.send_metadata(headers(initial_metadata))

    async def abort(self, code: StatusCode, details: str = "", trailing_metadata: Pairs = ()) -> NoReturn:
        self.set_trailing_metadata(trailing_metadata or self.trailing_metadata())
        self._set_aborted(code, details or self.details())
        self._call.on_return()  # the status is sent even if the handler catches the error
        raise AbortError("Locally aborted.")

    async def abort_with_status(self, status: Any) -> NoReturn:
        await self.abort(status.code, status.details, status.trailing_metadata)

    def details(self) -> str:
        return self._call.details or ""

    def time_remaining(self) -> float | None:
        return _reactor.time_until(self._call.deadline)

    def done(self) -> bool:
        return self._call.is_done()

    def cancelled(self) -> bool:
        return self._call.is_cancelled

    def add_done_callback(self, callback: Callable[[ServicerContext], object]) -> None:
        _loop.when(self.done, lambda: callback(self))


async def _requests(context: ServicerContext) -> AsyncIterator[Any]:
    while (request := await context.read()) is not EOF:
        yield request


async def _serve(call: ServerCall) -> None:
    context = ServicerContext(call)
    try:
        argument = _requests(context) if call.handler.request_streaming else await context.read()
        result = behavior_of(call.handler)(argument, context)
        if inspect.isasyncgen(result):
            async for response in result:
                await context.write(response)
                if call.is_done():
                    break
            call.on_return()
        else:
            call.on_return(await result)
    except Exception as error:
        call.on_exception(error, f"Unexpected {type(error)}: {error}")


class Server(BaseServer):
    def __init__(self, migration_thread_pool: Executor | None = None, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self._pool = migration_thread_pool
        self._home = _loop.Home()

    async def start(self) -> None:
        self._home.require_current()
        loop = asyncio.get_running_loop()
        self._dispatcher.start(lambda call: _loop.call_in(loop, lambda: self._run_handler(call)))

    def _run_handler(self, call: ServerCall) -> None:
        call.unserializable_code = StatusCode.UNKNOWN
        behavior = behavior_of(call.handler)
        if inspect.iscoroutinefunction(behavior) or inspect.isasyncgenfunction(behavior):
            task = asyncio.create_task(_serve(call))
            _loop.when(lambda: call.is_cancelled or task.done(), task.cancel)
        else:
            with contextlib.suppress(RuntimeError):  # the program is ending, and has shut the pool down
                asyncio.get_running_loop().run_in_executor(self._pool, serve, call, self._callbacks)

    async def stop(self, grace: float | None) -> None:
        self._dispatcher.stop(grace)
        await self.wait_for_termination()

    async def wait_for_termination(self, timeout: float | None = None) -> bool:
        """Returns whether the wait has timed out."""
        return not await _loop.until(self._dispatcher.has_stopped, timeout)
