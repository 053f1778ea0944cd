"""What a driver is told to do."""

from dataclasses import dataclass
from random import Random


@dataclass(frozen=True)
class Data:
    """The state of a site, and the sizes of what is sent."""

    prefix: str
    keys: int
    value_bytes: int
    call_bytes: int
    large_bytes: int

    @classmethod
    def of(cls, seed: int, keys: int) -> "Data":
        random = Random(seed)
        prefix = random.randbytes(random.randint(2, 6)).hex()
        return cls(prefix, keys, random.randint(90, 110), random.randint(960, 1088), random.randint(960_000, 1_040_000))

    def key(self, number: int) -> str:
        """Ten keys in a row differ only in their last character."""
        return f"{self.prefix}/{number:08}"

    def value(self, key: str) -> bytes:
        return key.ljust(self.value_bytes, ".").encode()

    @property
    def elements(self) -> int:
        """A set and a map have that many of the first keys."""
        return self.keys // 10


@dataclass(frozen=True)
class Job:
    workload: str
    client: str
    urls: list[str]
    """The workload runs at the first server, and looks for its effects at the second."""
    callers: int
    name: str
    """Unique, for the keys, locks and services that the job creates."""
    seed: int
    data: Data
