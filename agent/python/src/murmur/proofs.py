"""Signed proofs of what agents held under a key, which anybody can verify without an agent."""

import os
import time
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Literal, Self, TypeAlias

from ._wire import Document
from .errors import InvalidProof, MurmurError

File: TypeAlias = str | bytes | os.PathLike[str]
"""The content of a file, or its `pathlib.Path`. A `str` is never a file's name."""

Verdict: TypeAlias = Literal["present", "absent", "deleted", "expired"]


@dataclass(frozen=True, slots=True)
class AskedAgent:
    """An agent that was asked to sign. If it is not in the proof, `reason` says why."""

    id: str | None
    name: str
    reason: str | None

    @classmethod
    def _read(cls, d: Document) -> Self:
        return cls(d.get("id"), d["name"], d.get("reason"))


@dataclass(frozen=True, slots=True)
class SignedProof:
    """What an agent has collected, unverified. `file` is the text to save, or to pass to `verify_proof`.

    `warnings` name the signers that an auditor with the authority's key and revocations would not count.
    """

    file: str
    signers: tuple[AskedAgent, ...]
    others: tuple[AskedAgent, ...]
    warnings: tuple[str, ...] = ()

    @classmethod
    def _read(cls, d: Document) -> Self:
        signers, others = (tuple(map(AskedAgent._read, d.get(name, ()))) for name in ("signers", "others"))
        return cls(d["file"], signers, others, tuple(d.get("warnings", ())))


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

    `revocations_millis` is when the newest list of revocations was saved, or None if revocations were not checked.
    """

    verdict: Verdict
    key: str
    writers: tuple[str, ...]
    entry: ProvenEntry | None
    swarm: str | None
    signers: tuple[Signer, ...]
    revocations_millis: int | None = None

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
        from ._proof.encoding import digest

        if self.entry is None or self.verdict != "present" or len(value) != self.entry.size:
            return False
        return value == self.entry.content or digest("value", value).hex() == self.entry.reference


def verify_proof(
    file: File,
    *,
    authority: File | None = None,
    revocations: File | None = None,
    identities: str | Iterable[str] | None = None,
    root: str | None = None,
    signers: int | None = None,
    max_age: float | None = None,
    key: str | None = None,
    writers: str | Iterable[str] | None = None,
    swarm: str | None = None,
    now: float | None = None,
) -> VerifiedProof:
    """Returns what a signed proof shows, or raises `InvalidProof`. It needs the extra `proofs`, and no agent.

    Name what you trust: an `authority.pub`, the `identities` of agents, or a swarm `root`. All that you name applies.
    At least `signers` trusted agents must have signed, at most `max_age` seconds before `now`, a Unix time.
    By default that is all `identities`. An authority alone has no default.
    `revocations` is the file from `murmur revocations --out`. The signers that it excludes do not count.
    `key` and `swarm` are what the proof must be about. An owned key also takes the identities of its `writers`.
    """
    try:
        from ._proof.file import ProofFile
        from ._proof.trust import Trust, from_hex
    except ModuleNotFoundError as error:
        raise ImportError(f"{error.name} is missing: install murmur-client with its extra [proofs]") from None

    trusts_signers = authority is not None or identities is not None
    if not trusts_signers and root is None:
        raise ValueError("anybody can sign a proof, so name what you trust: authority, identities or root")
    if not trusts_signers and (signers not in (None, 1) or max_age is not None or swarm is not None):
        raise ValueError("a root vouches only for the entry: signers, max_age and swarm need authority or identities")
    if signers is None and authority is not None and identities is None:
        raise ValueError("say with signers how many holders of passports must have signed")
    if revocations is not None and authority is None:
        raise ValueError("revocations needs authority, whose key verifies them")
    if signers is not None and not 1 <= signers <= 16:
        raise ValueError(f"signers must be from 1 to 16, not {signers}")
    if max_age is not None and not max_age >= 0:
        raise ValueError(f"max_age must be at least 0 seconds, not {max_age}")
    owners = tuple(sorted(writer.hex() for writer in from_hex(writers or (), 32, "a writer's identity")))
    if writers is not None and (key is None or not owners):
        raise ValueError("writers needs key, and at least one identity")
    roots = None if root is None else from_hex(root, 64, "root")
    trust = Trust(authority, revocations, identities, max_age, time.time() if now is None else now)

    proof = ProofFile(file)
    if roots is not None and roots.isdisjoint(statement.root for statement in proof.statements):
        raise InvalidProof("no path leads to the trusted root")
    report = proof.report(trust.signers(proof.statements, signers) if trusts_signers else (), trust.revocations_millis)
    if key is not None and (report.key, report.writers) != (key, owners):
        raise InvalidProof(f"the proof is of the key {_named(report.key, report.writers)}, not {_named(key, owners)}")
    if swarm is not None and report.swarm != swarm:
        raise InvalidProof(f"the proof is from the swarm {report.swarm!r}, not {swarm!r}")
    return report


def _named(key: str, writers: tuple[str, ...]) -> str:
    return f"{key!r} with the writers {','.join(writers)}" if writers else repr(key)
