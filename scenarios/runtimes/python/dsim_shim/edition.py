"""The behaviours of the node's edition. `Behaviour.java` of the Java runtime is the table that describes them."""

from __future__ import annotations

_behaviours: set[str] = set()


def has(behaviour: str) -> bool:
    return behaviour in _behaviours


def start(behaviours: list[str]) -> None:
    _behaviours.update(behaviours)
