"""Tells the user that this package stands in for grpcio, and refuses the parts of grpcio that it lacks."""

from __future__ import annotations

import abc
import functools
import re
from typing import Any, NoReturn

from dsim_shim import channel, reports

_UNSUPPORTED_NAMES = re.compile(
    r"\w+_credentials|\w+Credentials|secure_channel|AuthMetadata\w+|LocalConnectionType"
    r"|ssl_server_certificate_configuration|ServerCertificateConfiguration"
    r"|\w+Interceptor|Intercepted\w+|intercept_channel|ClientCallDetails"
    r"|protos|services|protos_and_services"
    r"|_common|_cython|_cygrpc|_interceptor|_typing|_base_\w+"
)


@functools.cache
def warn(text: str) -> None:
    """Warns once of something that happens outside the program's lines."""
    channel.send("warning", reports.portable(text))


def announce() -> None:
    warn("gRPC ran on dsim's own implementation, not on grpcio. It is not HTTP/2, so byte counts differ")


class _Refused(abc.ABCMeta):
    """The type of a placeholder. A program may import it, subclass it or annotate with it, but not use it."""

    feature: str

    def __call__(cls, *_args: object, **_options: object) -> NoReturn:
        reports.unsupported(cls.feature)

    def __getattr__(cls, name: str) -> NoReturn:
        if name.startswith("_"):  # `typing` and `inspect` look for such names
            raise AttributeError(name)
        reports.unsupported(cls.feature)


@functools.cache
def refused(feature: str) -> type:
    """A placeholder for an unsupported class or function."""
    return _Refused(feature, (), {"feature": feature})


def missing_name(module: str, name: str) -> type:
    """A placeholder if grpcio has the name. Any other name is a mistake of the program."""
    if not _UNSUPPORTED_NAMES.fullmatch(name):
        raise AttributeError(f"module '{module}' has no attribute '{name}'")
    return refused(f"{module}.{name}")


def private_attribute(name: str) -> Any:
    """A property in the place of an internal attribute of grpcio that some programs read."""
    return property(reports.refusal(f"grpcio's private attribute {name}"))


def refuse_interceptors(interceptors: object) -> None:
    if interceptors:
        reports.unsupported("an interceptor of gRPC")
