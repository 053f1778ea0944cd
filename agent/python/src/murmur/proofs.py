"""Signed proofs of what agents held under a key, which anybody can verify without an agent."""

import time
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Self

from ._proof import File
from ._proof.report import ProvenEntry, Signer, Verdict, VerifiedProof
from ._wire import Document
from .errors import InvalidProof

__all__ = ["AskedAgent", "File", "ProvenEntry", "SignedProof", "Signer", "Verdict", "VerifiedProof", "verify_proof"]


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
        return cls(d["file"], signers, others, tuple(d["warnings"]))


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
    counted = trust.signers(proof.statements, signers) if trusts_signers else ()
    report = proof.report(counted, trust.revocations_millis, trust.revocations_partial)
    if key is not None and (report.key, report.writers) != (key, owners):
        raise InvalidProof(f"the proof is of the key {_named(report.key, report.writers)}, not {_named(key, owners)}")
    if swarm is not None and report.swarm != swarm:
        raise InvalidProof(f"the proof is from the swarm {report.swarm!r}, not {swarm!r}")
    return report


def _named(key: str, writers: tuple[str, ...]) -> str:
    return f"{key!r} with the writers {','.join(writers)}" if writers else repr(key)
