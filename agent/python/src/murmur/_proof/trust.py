"""What a verifier trusts, and so which statements count."""

import re
from collections.abc import Iterable

from . import File
from .encoding import require, unarmour
from .file import Statement
from .report import Signer
from .revocations import read_lists

_AHEAD_MILLIS_MAX = 60_000


def from_hex(texts: str | Iterable[str], digits: int, what: str) -> set[bytes]:
    texts = [texts] if isinstance(texts, str) else list(texts)
    for text in texts:
        if not re.fullmatch(f"[0-9a-fA-F]{{{digits}}}", text):
            raise ValueError(f"{what} must have {digits} hexadecimal digits, not {text!r}")
    return set(map(bytes.fromhex, texts))


class Trust:
    def __init__(
        self,
        authority: File | None,
        revocations: File | None,
        identities: str | Iterable[str] | None,
        max_age: float | None,
        now: float,
    ) -> None:
        self._authorities = [] if authority is None else unarmour(authority, "AUTHORITY PUBLIC KEY", "authority")
        require(all(len(key) == 32 for key in self._authorities), "authority is malformed: a key must have 32 bytes")
        self._lists = [] if revocations is None else read_lists(revocations, self._authorities)
        self.revocations_millis = max((each.synced_millis for each in self._lists), default=None)
        self.revocations_partial = any(each.partial for each in self._lists)
        self._identities = None if identities is None else from_hex(identities, 32, "an identity")
        self._max_age = max_age
        self._now_millis = round(now * 1000)

    def signers(self, statements: list[Statement], required: int | None) -> tuple[Signer, ...]:
        required = required or max(1, len(self._identities or ()))
        signers, reasons = [], ""
        for each in statements:
            if reason := self._objection(each):
                reasons += f"; {each.identity.hex()} {reason}"
            else:
                passport = each.passport if self._authorities else None
                name, issuers = (passport.name, passport.issuer_ids) if passport else (None, None)
                signers.append(Signer(each.identity.hex(), name, each.millis, each.root.hex(), issuers))
        require(len(signers) >= required, f"too few trusted signers: {len(signers)} of {required}{reasons}")
        return tuple(signers)

    def _objection(self, statement: Statement) -> str | None:
        if self._identities is not None and statement.identity not in self._identities:
            return "is not among the trusted identities"
        if self._authorities:
            passport = statement.passport
            if passport is None or passport.public_key != statement.public_key:
                return "has no passport of its own"
            if not any(map(passport.chains_to, self._authorities)):
                return "has no passport from this authority (after a rotation, use the old key)"
            if not passport.start <= statement.millis < passport.end:
                cause = "not begun" if statement.millis < passport.start else "expired"
                return f"signed while its passport was not valid: it had {cause}"
            listed = (key for each in self._lists for key in each.authorities)
            if self._lists and not any(map(passport.chains_to, listed)):
                return "has a passport from an authority whose list of revocations is missing"
            for each in self._lists:
                if reason := each.objection(passport):
                    return reason
        if self._max_age is not None:
            age = self._now_millis - statement.millis
            if age / 1000 > self._max_age:
                return f"signed {age / 1000:.0f} s ago"
            if -age > _AHEAD_MILLIS_MAX:
                return f"signed {-age / 1000:.0f} s in the future"
        return None
