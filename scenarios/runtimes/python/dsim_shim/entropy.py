"""Random numbers, UUIDs and the process id from the seed."""

from __future__ import annotations

import os
import random
from collections.abc import Callable
from typing import Any

from . import reports
from .patching import after_import, hide, replace, replace_in_c_class

PROCESSORS = 8
"""The number of processors that a program sees, which decides the size of thread pools."""

_KEYS = "cryptography.hazmat.primitives.asymmetric."

_NATIVE_SOURCES = {
    _KEYS + "dh": "generate_parameters",
    _KEYS + "dsa": "generate_parameters generate_private_key",
    _KEYS + "ec": "generate_private_key ECDSA.__init__",
    _KEYS + "ed25519": "Ed25519PrivateKey.generate",
    _KEYS + "ed448": "Ed448PrivateKey.generate",
    _KEYS + "padding": "OAEP.__init__ PSS.__init__",
    _KEYS + "rsa": "generate_private_key",
    _KEYS + "x25519": "X25519PrivateKey.generate",
    _KEYS + "x448": "X448PrivateKey.generate",
    "cryptography.hazmat.primitives._serialization": "BestAvailableEncryption.__init__",
    "cryptography.hazmat.primitives.ciphers.aead": """
        AESCCM.generate_key AESGCM.generate_key AESGCMSIV.generate_key AESOCB3.generate_key AESSIV.generate_key
        ChaCha20Poly1305.generate_key""",
    "bcrypt": "gensalt",
    "OpenSSL.crypto": "PKey.generate_key",
    "nacl.bindings": "crypto_box_keypair crypto_box_seal crypto_kx_keypair crypto_sign_keypair randombytes",
    "_ssl": "RAND_bytes RAND_pseudo_bytes",
}
"""The functions, by module, with which packages use the generator of OpenSSL, libsodium or the kernel."""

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


def _with_warning(function: Callable[..., Any], source: str) -> Callable[..., Any]:
    def call(*args: Any, **options: Any) -> Any:
        reports.warn_of_randomness(source)
        return function(*args, **options)

    return call


def _warn_of_native_sources(module: Any) -> None:
    package = module.__name__.partition(".")[0].lstrip("_")
    for path in _NATIVE_SOURCES[module.__name__].split():
        cls, _, name = path.rpartition(".")
        owner = getattr(module, cls, None) if cls else module
        if function := owner and getattr(owner, name, None):
            call = _with_warning(function, f"the native code of {package} ({path.removesuffix('.__init__')})")
            replacement = {name: staticmethod(call) if hasattr(function, "__self__") and cls else call}
            try:
                replace(owner, **replacement)
            except TypeError:  # the class is in native code
                replace_in_c_class(owner, **replacement)


def install() -> None:
    for name in _NATIVE_SOURCES:
        after_import(name, _warn_of_native_sources)
    hide("_uuid")
    replace(random.Random, seed=_seed)
    replace(random, seed=vars(random)["_inst"].seed, _urandom=_source.randbytes)
    replace(os, urandom=_source.randbytes, getrandom=lambda size, _flags=0: _source.randbytes(size))
    replace(os, cpu_count=lambda: PROCESSORS, process_cpu_count=lambda: PROCESSORS, getloadavg=lambda: (0.0, 0.0, 0.0))
    if hasattr(os, "sched_getaffinity"):
        replace(os, sched_getaffinity=lambda _pid: set(range(PROCESSORS)), sched_setaffinity=lambda _pid, _mask: None)
