"""Random numbers, UUIDs and the process id from the seed."""

from __future__ import annotations

import os
import random
from typing import Any

from .patching import after_import, hide, replace

_source = random.Random(0)
_seed_generator = random.Random.seed

first_pid = 0


def _seed(generator: random.Random, a: Any = None, version: int = 2) -> None:
    _seed_generator(generator, draw_seed() if a is None else a, version)


def draw_seed() -> int:
    return _source.getrandbits(64)


def reseed(seed: int) -> None:
    _source.seed(seed)
    random.seed()


def start(seed: int) -> None:
    global first_pid
    reseed(seed)
    first_pid, hardware = _source.randrange(1000, 4_000_000), _source.getrandbits(48)
    after_import("uuid", lambda uuid: replace(uuid, _node=hardware))


def install() -> None:
    hide("_uuid")
    replace(random.Random, seed=_seed)
    replace(random, seed=vars(random)["_inst"].seed, _urandom=_source.randbytes)
    replace(os, urandom=_source.randbytes, getrandom=lambda size, _flags=0: _source.randbytes(size))
    replace(os, cpu_count=lambda: 8, process_cpu_count=lambda: 8)  # the size of thread pools
