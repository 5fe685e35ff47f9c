"""The four kinds of calls of `grpc.aio`, and their error."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterable, AsyncIterator, Callable, Generator
from typing import Any

from .. import _notices, _reactor
from .._client_call import ClientCall
from .._values import Outcome, RpcError, StatusCode
from . import _loop
from ._values import EOF, Metadata, Subscriptable, UsageError


class AioRpcError(RpcError):
    def __init__(
        self,
        code: StatusCode,
        initial_metadata: Metadata,
        trailing_metadata: Metadata,
        details: str = "",
        debug_error_string: str = "",
    ) -> None:
        self._code = code
        self._initial_metadata = initial_metadata
        self._trailing_metadata = trailing_metadata
        self._details = details
        self._debug_error_string = debug_error_string

    def code(self) -> StatusCode:
        return self._code

    def details(self) -> str:
        return self._details

    def initial_metadata(self) -> Metadata:
        return self._initial_metadata

    def trailing_metadata(self) -> Metadata:
        return self._trailing_metadata

    def debug_error_string(self) -> str:
        return self._debug_error_string

    def __repr__(self) -> str:
        return Outcome(self._code, self._details).describe(self)

    __str__ = __repr__


class Call(Subscriptable):
    """The status and metadata of a call."""

    def __init__(self, call: ClientCall) -> None:
        self._call = call

    def cancel(self) -> bool:
        return self._call.cancel()

    def cancelled(self) -> bool:
        return self._call.is_cancelled

    def done(self) -> bool:
        return self._call.is_consumed()

    def time_remaining(self) -> float | None:
        return _reactor.time_until(self._call.deadline)

    def add_done_callback(self, callback: Callable[[Call], object]) -> None:
        _loop.when(self.done, lambda: callback(self))

    async def _outcome(self) -> Outcome:
        await _loop.until(self._call.is_done)
        return self._call.final_outcome()

    async def code(self) -> StatusCode:
        return (await self._outcome()).code

    async def details(self) -> str:
        return (await self._outcome()).details

    async def debug_error_string(self) -> str:
        return (await self._outcome()).debug_text()

    async def trailing_metadata(self) -> Metadata:
        return Metadata(*(await self._outcome()).trailers)

    async def initial_metadata(self) -> Metadata:
        await _loop.until(self._call.has_metadata)
        return Metadata.from_tuple(self._call.initial_metadata)

    async def wait_for_connection(self) -> None:
        await self._wait(self._call.may_write)
        self._raise_failure()

    async def _wait(self, condition: _reactor.Condition) -> None:
        """Cancelling the task that waits here also cancels the call."""
        try:
            await _loop.until(condition)
        except asyncio.CancelledError:
            self.cancel()
            raise

    def _raise_failure(self) -> None:
        if self.cancelled():
            raise asyncio.CancelledError
        if self.done() and not (outcome := self._call.final_outcome()).is_ok:
            initial = Metadata.from_tuple(self._call.initial_metadata)
            raise AioRpcError(outcome.code, initial, Metadata(*outcome.trailers), outcome.details, outcome.debug_text())

    def __repr__(self) -> str:
        return self._call.final_outcome().describe(self) if self.done() else f"<{type(self).__name__} object>"


class UnaryUnaryCall(Call):
    """A call whose response the program awaits."""

    def __await__(self) -> Generator[Any, None, Any]:
        yield from self._wait(self.done).__await__()
        self._raise_failure()
        return self._call.result()


class UnaryStreamCall(Call):
    """A call whose responses the program reads or iterates over."""

    async def read(self) -> Any:
        await self._wait(self._call.may_read)
        if (response := self._call.read()) is not None:
            return response
        self._raise_failure()
        return EOF

    async def __aiter__(self) -> AsyncIterator[Any]:
        while (response := await self.read()) is not EOF:
            yield response


class _RequestStream(Call):
    """A call whose requests come from an iterator or, if the program has given none, from `write`."""

    def __init__(self, call: ClientCall) -> None:
        super().__init__(call)
        self._is_done_writing = False
        if call.requests is not None:
            _loop.when(call.is_done, asyncio.ensure_future(self._send_all(call.requests)).cancel)

    async def _send_all(self, requests: Any) -> None:
        try:
            if isinstance(requests, AsyncIterable):
                async for request in requests:
                    await self._send(request)
            else:
                for request in requests:
                    await self._send(request)
            await self.done_writing()
        except Exception as error:
            _notices.warn(f"a gRPC call is cancelled, since the iterator of its requests raised {type(error).__name__}")
            self.cancel()

    async def _send(self, request: object) -> None:
        await _loop.until(self._call.may_write)
        self._call.write(request)

    async def write(self, request: object) -> None:
        if self._call.requests is not None:
            raise UsageError("The iterator and read/write APIs may not be mixed on a single RPC.")
        if (has_ended := self._call.is_done()) or self._is_done_writing:
            raise asyncio.InvalidStateError("RPC already finished." if has_ended else "RPC is half closed.")
        await self._send(request)
        self._raise_failure()

    async def done_writing(self) -> None:
        if not self._is_done_writing:
            self._is_done_writing = True
            await _loop.until(self._call.may_write)
            self._call.end_requests()


class StreamUnaryCall(_RequestStream, UnaryUnaryCall):
    """A call with a stream of requests and one response."""


class StreamStreamCall(_RequestStream, UnaryStreamCall):
    """A call with a stream in each direction."""
