"""Host names and addresses. dsim is the name service."""

from __future__ import annotations

import _socket
import contextlib
import functools
import operator
import os
import re
from _socket import AF_INET, AF_INET6, SOCK_DGRAM, SOCK_STREAM
from typing import Any

from . import channel, reports
from .patching import replace

Address = tuple[str, int]

ANY = "0.0.0.0"
LOOPBACK = "127.0.0.1"

_FIXED = {"": ANY, "::": ANY, "::1": LOOPBACK, "<broadcast>": "255.255.255.255"}
_MAPPED = "::ffff:"
_SCOPED = re.compile(r"ff[0-9a-f]{2}:.*:.*|.*:.*%.+", re.IGNORECASE)
"""The IPv6 addresses of a multicast group or of one interface."""

host_name = ""
own_ip = ""


def is_multicast(ip: str) -> bool:
    return 224 <= int(ip.partition(".")[0]) <= 239


@functools.cache
def find(host: str) -> str:
    """The IPv4 address of a host; empty if it is unknown."""
    with contextlib.suppress(OSError):  # one of the spellings of an IPv6 address
        host = _socket.inet_ntop(AF_INET6, _socket.inet_pton(AF_INET6, host))
    try:
        return _socket.inet_ntoa(_socket.inet_aton(host.removeprefix(_MAPPED)))
    except OSError:
        return _FIXED.get(host) or channel.ask("resolve", channel.encode(host))


def name_of(ip: str) -> str:
    """The name of the node with an address; empty if there is none."""
    return channel.ask("name", ip)


def warn_unknown(host: str) -> None:
    reports.warn(f"no node is '{host}': add 'host: {host}' to the group that is meant")


def resolve(host: object) -> str:
    if isinstance(host, (bytes, bytearray)):
        host = host.decode()
    if not isinstance(host, str):
        raise TypeError(f"str, bytes or bytearray expected, not {type(host).__name__}")
    if _SCOPED.fullmatch(host):
        reports.unsupported(f"the IPv6 address {host}, which has a scope,")
    if not find(host):
        warn_unknown(host)
        raise _socket.gaierror(_socket.EAI_NONAME, "Name or service not known")
    return find(host)


def parse(address: object, family: int, call: str) -> Address:
    """Checks an address as the socket module does, and resolves its host."""
    if not isinstance(address, tuple):
        raise TypeError(f"{call}(): AF_INET address must be tuple, not {type(address).__name__}")
    if len(address) != 2 and family == AF_INET:
        raise TypeError("AF_INET address must be a pair (host, port)")
    _check_flow(address, call)
    port = operator.index(address[1])
    if not 0 <= port <= 65535:
        raise OverflowError(f"{call}(): port must be 0-65535.")
    return resolve(address[0]), port


def present(address: Address, family: int) -> tuple[Any, ...]:
    """An address as a socket of a family returns it. IPv6 is another spelling of the IPv4 network."""
    ip, port = address
    return ({ANY: "::", LOOPBACK: "::1"}.get(ip, _MAPPED + ip), port, 0, 0) if family == AF_INET6 else (ip, port)


def _service(port: Any) -> int:
    name = (port.encode() if isinstance(port, str) else port).decode() if isinstance(port, (str, bytes)) else ""
    try:
        return _socket.getservbyname(name) if name[:1].isalpha() else int(port or 0)
    except (OSError, ValueError):
        raise _socket.gaierror(_socket.EAI_SERVICE, "Servname not supported for ai_socktype") from None


def _check_flow(address: tuple[Any, ...], call: str) -> None:
    if len(address) > 2 and not 0 <= address[2] <= 0xFFFFF:
        raise OverflowError(f"{call}(): flowinfo must be 0-1048575.")


def _getaddrinfo(
    host: object, port: Any, family: int = 0, type: int = 0, proto: int = 0, flags: int = 0
) -> list[tuple[Any, ...]]:
    ip = resolve(host) if host is not None else ANY if flags & _socket.AI_PASSIVE else LOOPBACK
    number = _service(port)
    family = family or (AF_INET6 if ":" in str(host) else AF_INET)
    return [
        (family, kind, protocol, "", present((ip, number), family))
        for kind, protocol in ((SOCK_STREAM, _socket.IPPROTO_TCP), (SOCK_DGRAM, _socket.IPPROTO_UDP))
        if type in (0, kind) and proto in (0, protocol)
    ]


def _gethostbyaddr(host: str) -> tuple[str, list[str], list[str]]:
    ip = resolve(host)
    if name := name_of(ip):
        return name, [], [ip]
    raise _socket.herror(1, "Unknown host")


def _getnameinfo(address: Address, flags: int) -> tuple[str, str]:
    if not isinstance(address, tuple):
        raise TypeError("getnameinfo() argument 1 must be a tuple")
    _check_flow(address, "getnameinfo")
    ip = resolve(address[0])
    return ip if flags & _socket.NI_NUMERICHOST else name_of(ip) or ip, str(address[1])


def install() -> None:
    system = os.uname()
    replace(os, uname=lambda: os.uname_result((system.sysname, host_name, *system[2:])))
    replace(
        _socket,
        gethostname=lambda: host_name,
        gethostbyname=resolve,
        gethostbyname_ex=lambda host: (host, [], [resolve(host)]),
        gethostbyaddr=_gethostbyaddr,
        getaddrinfo=_getaddrinfo,
        getnameinfo=_getnameinfo,
    )
