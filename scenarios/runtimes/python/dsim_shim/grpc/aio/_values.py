"""The errors and the metadata of `grpc.aio`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any


class BaseError(Exception):
    """The base class of the errors that have no status."""


class UsageError(BaseError):
    """The program has used a channel or call in a way that is not allowed."""


class AbortError(BaseError):
    """Raised by `context.abort`, to leave the handler."""


class InternalError(BaseError):
    """Programs may catch it, but only grpcio's native code raises it."""


class _EndOfStream:
    def __bool__(self) -> bool:
        return False

    def __repr__(self) -> str:
        return "<grpc.aio.EOF>"


EOF = _EndOfStream()


class Subscriptable:
    """Allows annotations such as `ServicerContext[Request, Response]`."""

    def __class_getitem__(cls, _parameters: object) -> type:
        return cls


class Metadata:
    """A mapping in which a key can have several values. Indexing uses the first value, and iteration yields pairs."""

    def __init__(self, *pairs: tuple[str, Any]) -> None:
        self._values: dict[str, list[Any]] = {}
        for key, value in pairs:
            self.add(key, value)

    @classmethod
    def from_tuple(cls, raw_metadata: Iterable[tuple[str, Any]] | None) -> Metadata:
        return cls(*raw_metadata or ())

    def add(self, key: str, value: Any) -> None:
        self.set_all(key, [*self.get_all(key), value])

    def get(self, key: str, default: Any = None) -> Any:
        return next(iter(self.get_all(key)), default)

    def get_all(self, key: str) -> list[Any]:
        return self._values.get(key, [])

    def set_all(self, key: str, values: list[Any]) -> None:
        self._values[key] = values

    def delete_all(self, key: str) -> None:
        del self._values[key]

    def keys(self) -> Iterable[str]:
        return self._values.keys()

    def values(self) -> Iterable[list[Any]]:
        return self._values.values()

    def items(self) -> Iterable[tuple[str, list[Any]]]:
        return self._values.items()

    def __getitem__(self, key: str) -> Any:
        return self._values[key][0]

    def __setitem__(self, key: str, value: Any) -> None:
        self.set_all(key, [value, *self.get_all(key)[1:]])

    def __delitem__(self, key: str) -> None:
        del self._values[key][0]
        if not self._values[key]:
            self.delete_all(key)

    def __contains__(self, key: object) -> bool:
        return key in self._values

    def __iter__(self) -> Iterator[tuple[str, Any]]:
        return ((key, value) for key, values in self._values.items() for value in values)

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def __eq__(self, other: object) -> bool:
        return self._values == other._values if isinstance(other, Metadata) else tuple(self) == other

    def __add__(self, other: Iterable[tuple[str, Any]]) -> Metadata:
        return Metadata(*self, *other)

    def __repr__(self) -> str:
        return f"Metadata({tuple(self)})"
