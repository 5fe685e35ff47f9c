"""Names the socket options that a program sets and that dsim does not simulate."""

from __future__ import annotations

import _socket
import functools
import sys

from . import channel, edition, endpoints, reports

_PREFIXES = {
    _socket.SOL_SOCKET: "SO_",
    _socket.IPPROTO_IP: "IP_",
    _socket.IPPROTO_IPV6: "IPV6_",
    _socket.IPPROTO_TCP: "TCP_",
    _socket.IPPROTO_UDP: "UDP_",
}

_SIMULATED = """
    SO_BROADCAST SO_RCVBUF SO_RCVTIMEO SO_REUSEADDR SO_REUSEPORT SO_SNDBUF SO_SNDTIMEO
    IP_ADD_MEMBERSHIP IP_DROP_MEMBERSHIP IPV6_V6ONLY
"""

_WITHOUT_EFFECT = """
    SO_DEBUG SO_KEEPALIVE SO_OOBINLINE SO_PRIORITY TCP_NODELAY TCP_QUICKACK
    IP_MULTICAST_IF IP_MULTICAST_TTL IP_TOS IP_TTL IPV6_TCLASS IPV6_UNICAST_HOPS
"""

_SILENT = frozenset((_SIMULATED + _WITHOUT_EFFECT).split())

_DEFAULTS = {"SO_RCVLOWAT": 1, "IP_MULTICAST_LOOP": 1, "IPV6_MULTICAST_LOOP": 1}
"""The others are off with 0."""

_warned: set[str] = set()


@functools.cache
def _name(level: int, option: int) -> str:
    prefix = _PREFIXES.get(level)
    names = (name for name, number in vars(_socket).items() if prefix and name.startswith(prefix) and number == option)
    known = sorted(names, key=lambda name: name not in _SILENT and name not in _DEFAULTS)  # flags share the numbers
    return known[0] if known else f"{option} of level {level}"


def _has_no_effect(name: str, value: int | bytes) -> bool:
    if name == "SO_LINGER" and isinstance(value, bytes):
        return not (any(value[:4]) and any(value[4:]))  # a time of 0 is simulated
    number = value if isinstance(value, int) else int.from_bytes(value, sys.byteorder)
    return name in _SILENT or number == _DEFAULTS.get(name, 0)


def on_set(level: int, option: int, value: int | bytes) -> None:
    if edition.has("TCP_KEEP_ALIVE") and (level, option) in endpoints.KEEP_ALIVE_OPTIONS:
        return
    if edition.has("TCP_USER_TIMEOUT") and (level, option) == endpoints.USER_TIMEOUT:
        return
    name = _name(level, option)
    if edition.has("SOCKET_OPTION_WARNINGS") and name not in _warned and not _has_no_effect(name, value):
        _warned.add(name)
        where = reports.place(sys._getframe()) or reports.LIBRARY
        channel.send("warning", reports.portable(f"{where}: the socket option {name} is not simulated"))
        reports.ignored("the socket option " + name)
