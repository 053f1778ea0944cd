"""The file of a proof, and its statements."""

from itertools import pairwise

from . import File
from .encoding import Reader, digest, identity, is_signed, require, unarmour
from .entries import INLINE, REFERENCE, TOMBSTONE, CheckedEntry, split_key, swarm_root
from .passports import Passport
from .report import ProvenEntry, Signer, Verdict, VerifiedProof

_YEAR_10000_MILLIS = 253_402_300_800_000


class Statement:
    def __init__(self, fields: Reader, claim: bytes) -> None:
        start = fields.offset
        self.public_key = fields.take(32)
        self.identity = identity(self.public_key)
        passport = fields.sized(0, 600)
        self.passport = Passport(passport) if passport else None
        self.millis = fields.number(8, 0, _YEAR_10000_MILLIS - 1)
        self.root = fields.take(32)
        self.subject = digest("signed root", claim + fields.since(start))
        self.path, self.signature = fields.sized(), fields.take(64)


class ProofFile:
    """A file whose paths and signatures are valid. Anybody can make one: `Trust` decides whose statements count."""

    def __init__(self, file: File) -> None:
        content, *more = unarmour(file, "PROOF", "the file")
        require(not more, "the file contains more than one murmur proof: give each its own file")
        fields = Reader(content, "the proof")
        number = fields.number(1)
        require(number == 1, f"the proof has format {number}, which this release cannot read")
        self._swarm, self._key, self._expired = fields.text(255), fields.sized(1, 512), fields.number(1, 0, 1)
        header, encoded = fields.since(0), fields.sized()
        self._entry = entry = CheckedEntry(encoded, self._key) if encoded else None
        fields.check(not self._expired or (entry and entry.kind != TOMBSTONE), "only a value can expire")
        writer = entry.public_key if entry else b""
        claim = header + len(writer).to_bytes(2) + writer
        self.statements = [Statement(fields, claim) for _ in range(fields.number(1, 1, 16))]
        fields.end()
        is_sorted = all(one.public_key < other.public_key for one, other in pairwise(self.statements))
        fields.check(is_sorted, "its signers repeat, or are out of order")
        for each in self.statements:
            signer = each.identity.hex()
            require(swarm_root(each.path, self._key, entry) == each.root, f"the path of {signer} leads to another root")
            require(is_signed(each.public_key, each.subject, each.signature), f"the signature of {signer} is not valid")

    def report(self, signers: tuple[Signer, ...], revocations_millis: int | None, partial: bool) -> VerifiedProof:
        """Only signers vouch for the swarm's name and the expiry."""
        verdict: Verdict = "absent"
        proven = None
        if entry := self._entry:
            verdict = "deleted" if entry.kind == TOMBSTONE else "expired" if self._expired and signers else "present"
            proven = ProvenEntry(
                content=entry.value if entry.kind == INLINE else None,
                reference=entry.value.hex() if entry.kind == REFERENCE else None,
                size=entry.size,
                version=f"{entry.version >> 16}.{entry.version & 0xFFFF}",
                owner=entry.owner.hex(),
                written_millis=entry.version >> 16,
                writer=entry.writer.hex() or None,
            )
        writers, name = split_key(self._key)
        key, swarm = name.decode(errors="surrogateescape"), self._swarm if signers else None
        owners = tuple(writer.hex() for writer in writers)
        return VerifiedProof(verdict, key, owners, proven, swarm, signers, revocations_millis, partial)
