"""Lists of the agents and issuers that an authority no longer trusts."""

from . import File
from .encoding import Reader, agent_id, digest, is_signed, require, unarmour
from .passports import Delegation, Passport

_FILE_BYTES_MAX = 16 << 20
_PARTIAL = 2  # a format with the same fields
_RETIRED = 1
_TITLE = "REVOCATION LIST"


class _Revocation:
    def __init__(self, encoded: bytes) -> None:
        fields = Reader(encoded, "a revocation")
        self.agent = agent_id(fields.take(32)) if fields.number(1, 1, 2) == 1 else fields.take(8).hex()
        self.start, _made = fields.number(8), fields.number(8)
        fields.number(8, self.start + 1)  # until when agents keep it
        self.subject, self.signature = digest("revocation", fields.since(0)), fields.take(64)
        fields.end()


class RevocationList:
    def __init__(self, encoded: bytes, trusted: list[bytes]) -> None:
        fields = Reader(encoded, "revocations")
        self.partial = fields.number(1, 1, _PARTIAL) == _PARTIAL
        self.synced_millis = fields.number(8)
        self.authorities = {fields.take(32) for _ in range(fields.number(1))}
        revocations = [_Revocation(fields.sized()) for _ in range(fields.number(4))]
        retirements = [Delegation(fields) for _ in range(fields.number(4))]
        self._enrolled = {fields.take(8).hex() for _ in range(fields.number(4))}
        fields.end()
        self._starts = {each.agent: each.start for each in revocations}
        self._retired = [agent_id(each.issuer) for each in retirements]
        fields.check(len(self._starts) == len(revocations) and all(each.end == _RETIRED for each in retirements))
        signed: list[_Revocation | Delegation] = [*revocations, *retirements]
        require(
            not self.authorities.isdisjoint(trusted)
            and all(any(is_signed(key, each.subject, each.signature) for key in trusted) for each in signed),
            "revocations is from another swarm or authority. After `murmur ca rotate`, give authority both keys",
        )

    def objection(self, passport: Passport) -> str | None:
        """Ignores the times that the holder or an issuer has signed, because a thief can sign any."""
        holder = agent_id(passport.public_key)
        if holder in self._starts and (passport.issuer_ids or passport.start <= self._starts[holder]):
            return "is revoked"
        for issuer in passport.issuer_ids:
            if issuer in self._starts:
                return f"has its passport from the revoked issuer {issuer}"
        for issuer in self._retired:
            if issuer == holder:
                return "is a retired issuer"
            if issuer in passport.issuer_ids and holder not in self._enrolled:
                return f"has its passport from the retired issuer {issuer}, and no enrolment from before the retirement"
        return None


def read_lists(file: File, trusted: list[bytes]) -> list[RevocationList]:
    blocks = unarmour(file, _TITLE, "revocations", _FILE_BYTES_MAX, "Whom a swarm", f"END MURMUR {_TITLE}")
    return [RevocationList(each, trusted) for each in blocks]
