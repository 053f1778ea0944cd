"""What a verified proof shows. Importing this module does not need the extra `proofs`."""

from dataclasses import dataclass, field
from typing import Literal, TypeAlias

from ..errors import MurmurError

Verdict: TypeAlias = Literal["present", "absent", "deleted", "expired"]


@dataclass(frozen=True, slots=True)
class Signer:
    """A trusted signer. It has a `name` and `issuer_ids` only if its passport was checked. Agents choose their names.

    `issuer_ids` has the issuer of its passport, and those that this renews. It is empty if the authority signed it.
    """

    identity: str
    name: str | None
    signed_millis: int
    root: str
    issuer_ids: tuple[str, ...] | None = field(default=None, compare=False)


@dataclass(frozen=True, slots=True)
class ProvenEntry:
    """The entry in a proof. `writer` is the identity in its seal, if it has one.

    A tombstone has no `content`. Nor has a large value, whose hash is `reference`.
    """

    content: bytes | None
    reference: str | None
    size: int
    version: str
    owner: str
    written_millis: int
    writer: str | None


@dataclass(frozen=True, slots=True)
class VerifiedProof:
    """What a proof shows. An owned key has `writers`, and `key` is its name. A root alone shows no swarm or signers.

    `revocations_millis` is the time of the newest list of revocations, or None if revocations were not checked.
    With `revocations_partial`, a list's agent was cut off or out of sync, so a signer may be revoked.
    """

    verdict: Verdict
    key: str
    writers: tuple[str, ...]
    entry: ProvenEntry | None
    swarm: str | None
    signers: tuple[Signer, ...]
    revocations_millis: int | None = None
    revocations_partial: bool = False

    @property
    def value(self) -> bytes:
        if self.entry is None or self.verdict != "present":
            raise MurmurError(f"{self.key!r} has no value: it is {self.verdict}", "not-found")
        if self.entry.content is None:
            raise MurmurError(f"{self.key!r} has a large value: check your copy with has_value", "large")
        return self.entry.content

    @property
    def text(self) -> str:
        return self.value.decode()

    def has_value(self, value: bytes) -> bool:
        """Returns whether the key is present with this value, which may be a large one."""
        from .encoding import digest

        if self.entry is None or self.verdict != "present" or len(value) != self.entry.size:
            return False
        return value == self.entry.content or digest("value", value).hex() == self.entry.reference
