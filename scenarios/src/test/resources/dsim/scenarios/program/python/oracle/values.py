import copy
import dataclasses
import datetime
import enum
import pickle
import random
import sys
import time
import typing
import uuid


class Mixin:
    pass


class Name(Mixin, str):
    pass


class Verb(enum.Enum):
    JOIN = 1


class Pair(typing.NamedTuple):
    left: int


@dataclasses.dataclass(frozen=True)
class Point(Mixin):
    x: int


now = datetime.datetime.now()
values = [Name("a"), Verb.JOIN, Pair(1), Point(1), datetime.datetime.min, now.replace(2020, 1, 2, 3, 4, 5, 6)]
print(values, set(pickle.loads(pickle.dumps(values))) == set(copy.deepcopy(values)), Name("a") in {"a"})
print(abs(now.timestamp() - time.time()) < 60, abs(datetime.date.today() - now.date()).days <= 1)
print(id(values) == id(values) != id(now), uuid.uuid4() != uuid.uuid4(), sys.argv, __name__)
random.seed(7)
print(random.random(), random.Random(3).randrange(1000))
sys.stdout.reconfigure(line_buffering=True)
sys.stdout.buffer.write("größe ✓\n".encode())
print("unfinished", end="")
