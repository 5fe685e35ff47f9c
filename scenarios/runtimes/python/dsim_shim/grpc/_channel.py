"""Channels, calls and futures for programs with threads. Programs also catch the two private classes of errors."""

from __future__ import annotations

import functools
from collections.abc import Callable
from typing import Any

from dsim_shim import scheduler

from . import _notices, _reactor
from ._client_call import ClientCall
from ._methods import BaseChannel, Method
from ._subchannel import Lease
from ._values import (
    ChannelConnectivity,
    FutureCancelledError,
    FutureTimeoutError,
    Headers,
    Outcome,
    Pairs,
    RpcError,
    StatusCode,
)

_Subscriber = Callable[[ChannelConnectivity], object]


class Future:
    """The methods that all futures share."""

    _callbacks: _reactor.Callbacks

    def done(self) -> bool:
        raise NotImplementedError

    def cancelled(self) -> bool:
        raise NotImplementedError

    def running(self) -> bool:
        return not self.done()

    def exception(self, timeout: float | None = None) -> Exception | None:
        if not scheduler.wait(self.done, timeout):
            raise FutureTimeoutError
        if self.cancelled():
            raise FutureCancelledError
        return None

    def traceback(self, timeout: float | None = None) -> object:
        error = self.exception(timeout)
        return error and error.__traceback__

    def add_done_callback(self, fn: Callable[[Future], object]) -> None:
        if self.done():
            fn(self)
        else:
            self._callbacks.when(self.done, lambda: fn(self))


class Call(Future):
    """The status and metadata of a call. Each method waits until its value is known."""

    _state = _notices.private_attribute("_state")

    def __init__(self, call: ClientCall, callbacks: _reactor.Callbacks) -> None:
        self._call = call
        self._callbacks = callbacks

    def _outcome(self) -> Outcome:
        scheduler.wait(self._call.is_done)
        return self._call.final_outcome()

    def code(self) -> StatusCode:
        return self._outcome().code

    def details(self) -> str:
        return self._outcome().details

    def debug_error_string(self) -> str:
        return self._outcome().debug_text()

    def trailing_metadata(self) -> Headers:
        return self._outcome().trailers

    def initial_metadata(self) -> Headers:
        scheduler.wait(self._call.has_metadata)
        return self._call.initial_metadata or ()

    def time_remaining(self) -> float | None:
        return _reactor.time_until(self._call.deadline)

    def done(self) -> bool:
        return self._call.is_consumed()

    is_active = Future.running

    def cancel(self) -> bool:
        return self._call.cancel()

    def cancelled(self) -> bool:
        return self._call.is_cancelled

    def add_callback(self, callback: _reactor.Action) -> bool:
        if self.running():
            self._callbacks.when(self.done, callback)
        return self.running()

    def __repr__(self) -> str:
        return self._outcome().describe(self) if self.done() else f"<{type(self).__name__} object>"

    __str__ = __repr__


class _CallFuture(Call, RpcError):
    """As in grpcio, one object is both the future of a call and its error."""

    def exception(self, timeout: float | None = None) -> Exception | None:
        super().exception(timeout)
        return None if self._outcome().is_ok else self

    def result(self, timeout: float | None = None) -> Any:
        if self.exception(timeout):
            raise self
        return self._call.result()


class _InactiveRpcError(_CallFuture):
    """The error of a blocking call. Some programs read its status as `error.args[0].code`."""

    def __init__(self, call: ClientCall, callbacks: _reactor.Callbacks) -> None:
        super().__init__(call, callbacks)
        self.args = (call.final_outcome(),)


class _MultiThreadedRendezvous(_CallFuture):
    """A running call, which is also the iterator over its responses."""

    def __iter__(self) -> _MultiThreadedRendezvous:
        return self

    def __next__(self) -> Any:
        scheduler.wait(self._call.may_read)
        if (response := self._call.read()) is None:
            raise StopIteration if self._outcome().is_ok else self
        return response

    next = __next__

    def __del__(self) -> None:
        """As in grpcio, a call that the program drops is cancelled."""
        if self.running():
            _reactor.after(0, self._call.cancel)


_Rendezvous = _MultiThreadedRendezvous


def _send_requests(call: ClientCall) -> None:
    try:
        while scheduler.wait(call.may_write) and not call.is_done():
            call.write(next(call.requests))
    except StopIteration:
        call.end_requests()
    except Exception as error:
        _reactor.log.exception("Exception iterating requests!")
        _notices.warn(f"a gRPC call has failed, because the iterator of its requests raised {type(error).__name__}")
        call.abort(Outcome(StatusCode.UNKNOWN, "Exception iterating requests!"))


class MultiCallable:
    """One method of a stub. `ClientCall` lists the arguments of a call."""

    def __init__(self, method: Method) -> None:
        self._remote = method

    def __call__(self, *args: Any, **options: Any) -> Any:
        if self._remote.streams_responses:
            return self.future(*args, **options)
        return self.with_call(*args, **options)[0]

    def with_call(self, *args: Any, **options: Any) -> tuple[Any, Call]:
        future = self.future(*args, **options)
        if future.code() is not StatusCode.OK:
            raise _InactiveRpcError(future._call, future._callbacks)
        return future.result(), future

    def future(self, *args: Any, **options: Any) -> _MultiThreadedRendezvous:
        lease = self._remote.lease
        if lease.is_closed:
            raise ValueError("Cannot invoke RPC on closed channel!")
        call = ClientCall(self._remote, *args, **options)
        if call.outcome and call.outcome.code is StatusCode.INTERNAL:  # the request could not be serialized
            raise _InactiveRpcError(call, lease.callbacks)
        if self._remote.streams_requests:
            _reactor.spawn(functools.partial(_send_requests, call))
        return _MultiThreadedRendezvous(call, lease.callbacks)


class Channel(BaseChannel[MultiCallable]):
    def __init__(self, target: str, options: Pairs = None, compression: object = None) -> None:
        self._lease = Lease(target, options)
        self._subscribers: list[_Subscriber] = []

    def _stub(self, method: Method) -> MultiCallable:
        return MultiCallable(method)

    def subscribe(self, callback: _Subscriber, try_to_connect: bool = False) -> None:
        def deliver(state: ChannelConnectivity) -> None:
            if callback in self._subscribers and not self._lease.is_closed:
                self._lease.callbacks.when(
                    lambda: self._lease.state() is not state or callback not in self._subscribers,
                    lambda: deliver(self._lease.state()),
                )
                callback(state)

        self._subscribers.append(callback)
        self._lease.callbacks.when(lambda: True, functools.partial(deliver, self._lease.state()))
        if try_to_connect:
            self._lease.subchannel.connect()

    def unsubscribe(self, callback: _Subscriber) -> None:
        if callback in self._subscribers:
            self._subscribers.remove(callback)

    def close(self) -> None:
        self._lease.close()

    def __enter__(self) -> Channel:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class ReadyFuture(Future):
    """Connects a channel, and is done as soon as the channel is ready. Until then, it keeps the channel open."""

    def __init__(self, channel: Channel) -> None:
        lease = channel._lease
        self._callbacks = lease.callbacks
        self._is_ready = self._is_cancelled = False

        def settle() -> None:
            self._is_ready = lease.state() is ChannelConnectivity.READY

        lease.subchannel.connect()
        _reactor.when(lambda: self.done() or lease.is_closed or lease.state() is ChannelConnectivity.READY, settle)

    def done(self) -> bool:
        return self._is_ready or self._is_cancelled

    def cancel(self) -> bool:
        self._is_cancelled |= not self._is_ready
        return self._is_cancelled

    def cancelled(self) -> bool:
        return self._is_cancelled

    def result(self, timeout: float | None = None) -> None:
        self.exception(timeout)
