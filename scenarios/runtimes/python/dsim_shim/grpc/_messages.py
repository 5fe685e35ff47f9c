"""Serializes the program's messages, and writes their fields as text for reports and for rules with `content`."""

from __future__ import annotations

import itertools
import json
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple, Optional

from dsim_shim import edition
from dsim_shim.reports import TEXT_MAX

Serializer = Optional[Callable[..., bytes]]
Deserializer = Optional[Callable[[bytes], Any]]

_ITEMS_MAX = 200


class Message(NamedTuple):
    body: bytes
    text: str


def serialize(value: Any, serializer: Serializer) -> Message:
    is_protobuf = hasattr(value, "ListFields")
    if serializer and is_protobuf and serializer == type(value).SerializeToString:
        body = serializer(value, deterministic=True)  # or the order of a map would depend on memory addresses
    else:
        body = serializer(value) if serializer else value
    if not isinstance(body, bytes):
        raise TypeError(f"Expected bytes, got {type(body).__name__}")
    return Message(body, _fields(value) if is_protobuf else _escaped(body))


def deserialize(body: bytes, deserializer: Deserializer) -> Any:
    return deserializer(body) if deserializer else body


def _items_max() -> int:
    """So many items make the text too long, which tells dsim that it is cut."""
    return TEXT_MAX // 2 if edition.has("WHOLE_LINES") else _ITEMS_MAX


def _escaped(data: bytes) -> str:
    return data[:TEXT_MAX].decode("latin-1").encode("unicode_escape").decode()


def _fields(message: Any) -> str:
    """Unlike protobuf's own text, this includes zero and false, so that a rule can match `granted: false`."""
    fields = [field for field in message.DESCRIPTOR.fields if _is_present(message, field.name)]
    return " ".join(f"{field.name}: {_value(field, getattr(message, field.name))}" for field in fields)


def _is_present(message: Any, name: str) -> bool:
    try:
        return bool(message.HasField(name))
    except ValueError:  # a field that always has a value
        return True


def _value(field: Any, value: Any) -> str:
    if hasattr(value, "ListFields"):
        return "{" + _fields(value) + "}"
    if isinstance(value, Mapping):
        inner = field.message_type.fields_by_name["value"]
        entries = (f"{_value(field, key)}: {_value(inner, value[key])}" for key in sorted(value)[: _items_max()])
        return "{" + ", ".join(entries) + "}"
    if isinstance(value, bytes):
        return f'"{_escaped(value)}"'
    if not isinstance(value, (str, int, float)):
        return "[" + ", ".join(_value(field, item) for item in itertools.islice(value, _items_max())) + "]"
    if field.enum_type and value in field.enum_type.values_by_number:
        return str(field.enum_type.values_by_number[value].name)
    return json.dumps(value, ensure_ascii=False)
