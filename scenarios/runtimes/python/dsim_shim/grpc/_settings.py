"""Reads the addresses and options that a program gives to channels and servers."""

from __future__ import annotations

import re
from typing import Any

from dsim_shim import edition, reports

from ._reactor import NEVER
from ._values import Outcome, Pairs, StatusCode

_DEFAULT_PORT = 443
_RECEIVE_BYTES_MAX = 4 << 20
_LONGEST_MILLIS = (1 << 31) - 1

_UNSUPPORTED_TARGET = re.compile(r"(unix|unix-abstract|vsock|xds):(?!\d+$).*|ipv[46]:.*,.*|dns://[^/].*")
_TARGET = re.compile(r"(?:(?:dns|ipv4|ipv6):(?!\d+$)/*)?(?P<host>\[.*\]|[^:/]*)(?::\s*(?P<port>\d+)\s*)?")

_REFUSED_OPTIONS = ("grpc.service_config", "grpc.http_proxy")
_IGNORED_TIMERS = ("grpc.keepalive_time_ms", "grpc.max_connection_age_ms", "grpc.max_connection_idle_ms")

_OTHER_IGNORED_OPTIONS = (
    "grpc.client_idle_timeout_ms", "grpc.server_handshake_timeout_ms", "grpc.max_concurrent_streams",
)  # fmt: skip
"""A program may depend on these too. The remaining options tune HTTP/2, or lift limits that dsim does not have."""


def parse_target(target: str | bytes) -> tuple[str, int] | None:
    """The host and port of a target such as `dns:///n1:50051`; None if it is malformed."""
    text = target.decode() if isinstance(target, bytes) else target
    if _UNSUPPORTED_TARGET.fullmatch(text):
        reports.unsupported(f"the gRPC address {text}")
    parts = _TARGET.fullmatch(text)
    if not parts or not parts["host"] or int(parts["port"] or 0) > 0xFFFF:
        return None
    return parts["host"].strip("[]"), int(parts["port"] or _DEFAULT_PORT)


class Options:
    """The options of a channel or server. As in grpcio, an unknown option has no effect."""

    def __init__(self, options: Pairs) -> None:
        self.given: dict[str, Any] = dict(options or ())
        self.ping_after = NEVER
        for name in self.given:
            if name in _REFUSED_OPTIONS:
                reports.unsupported("the option " + name)
            if name == "grpc.keepalive_time_ms" and edition.has("GRPC_KEEP_ALIVE"):
                self.ping_after = max(1, self._number("keepalive_time_ms", _LONGEST_MILLIS)) / 1000
            elif name in _IGNORED_TIMERS:
                reports.warn(f"the option {name} is not simulated, so it never closes a connection")
                reports.ignored("the option " + name)
            elif name in _OTHER_IGNORED_OPTIONS:
                reports.ignored("the option " + name)
        ping_millis = min(self._number("keepalive_timeout_ms", 20_000), self._number("http2.ping_timeout_ms", 60_000))
        self.ping_timeout = ping_millis / 1000
        self.pings_without_calls = bool(self._number("keepalive_permit_without_calls", 0))
        self.first_backoff = self._number("initial_reconnect_backoff_ms", 1000) / 1000
        self.longest_backoff = self._number("max_reconnect_backoff_ms", 120_000) / 1000
        self.connect_timeout = self._number("min_reconnect_backoff_ms", 20_000) / 1000
        self.shares_connection = not self._number("use_local_subchannel_pool", 0)
        self.reuses_port = bool(self._number("so_reuseport", 1))

    def _number(self, name: str, default: int) -> int:
        value = self.given.get("grpc." + name)
        return value if isinstance(value, int) else default

    def send_error(self, body: bytes) -> Outcome | None:
        return _size_error("Sent", body, self._number("max_send_message_length", -1))

    def receive_error(self, body: bytes) -> Outcome | None:
        return _size_error("Received", body, self._number("max_receive_message_length", _RECEIVE_BYTES_MAX))


def _size_error(verb: str, body: bytes, limit: int) -> Outcome | None:
    if 0 <= limit < len(body):
        return Outcome(StatusCode.RESOURCE_EXHAUSTED, f"{verb} message larger than max ({len(body)} vs. {limit})")
    return None
