"""The channel of `grpc.aio`."""

from __future__ import annotations

from typing import Any

from .. import _notices
from .._client_call import ClientCall
from .._methods import BaseChannel, Method
from .._subchannel import Lease
from .._values import ChannelConnectivity, Pairs
from . import _loop
from ._call import Call, StreamStreamCall, StreamUnaryCall, UnaryStreamCall, UnaryUnaryCall
from ._values import Subscriptable, UsageError


def _require_open(lease: Lease) -> None:
    if lease.is_closed:
        raise UsageError("Channel is closed.")


class MultiCallable(Subscriptable):
    """One method of a stub. `ClientCall` lists the arguments of a call."""

    def __init__(self, method: Method, home: _loop.Home) -> None:
        self._home = home
        self._remote = method

    def __call__(self, *args: Any, **options: Any) -> Call:
        _require_open(self._remote.lease)
        self._home.require_current()
        call = ClientCall(self._remote, *args, **options)
        if self._remote.streams_requests:
            return StreamStreamCall(call) if self._remote.streams_responses else StreamUnaryCall(call)
        return UnaryStreamCall(call) if self._remote.streams_responses else UnaryUnaryCall(call)


class Channel(BaseChannel[MultiCallable]):
    def __init__(
        self, target: str, options: Pairs = None, compression: object = None, interceptors: object = None
    ) -> None:
        _notices.refuse_interceptors(interceptors)
        self._home = _loop.Home()
        self._lease = Lease(target, options)

    def _stub(self, method: Method) -> MultiCallable:
        return MultiCallable(method, self._home)

    def get_state(self, try_to_connect: bool = False) -> ChannelConnectivity:
        state = self._lease.state()
        if try_to_connect and state is ChannelConnectivity.IDLE:
            self._lease.subchannel.connect()
        return state

    async def wait_for_state_change(self, last_observed_state: ChannelConnectivity) -> None:
        _require_open(self._lease)
        self._home.require_current()
        await _loop.until(lambda: self._lease.state() is not last_observed_state)

    async def channel_ready(self) -> None:
        while (state := self.get_state(try_to_connect=True)) is not ChannelConnectivity.READY:
            await self.wait_for_state_change(state)

    async def close(self, grace: float | None = None) -> None:
        if grace:
            await _loop.until(lambda: not self._lease.calls(), grace)
        for call in self._lease.calls():
            call.cancel()
        self._lease.close()

    async def __aenter__(self) -> Channel:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()
