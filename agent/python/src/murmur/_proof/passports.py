"""Passports, which an authority signs itself or through an issuer."""

from .encoding import Reader, agent_id, digest, is_signed

_BACKDATED_MILLIS = 3_600_000


class Delegation:
    def __init__(self, fields: Reader) -> None:
        start = fields.offset
        fields.number(1, 1, 1)
        self.issuer = fields.take(32)
        fields.text(128)  # the principal
        self.end, self.lifetime = fields.number(8, 1), fields.number(8, 1)
        self.subject, self.signature = digest("delegation", fields.since(start)), fields.take(64)


class Passport:
    def __init__(self, encoded: bytes) -> None:
        fields = Reader(encoded, "a passport")
        self._delegation = Delegation(fields) if fields.number(1, 1, 2) == 2 else None
        self.issuer_ids: tuple[str, ...] = ()
        if self._delegation:
            former = [fields.take(32) for _ in range(fields.number(1, 0, 5))]
            self.issuer_ids = tuple(map(agent_id, [self._delegation.issuer, *former]))
            self.public_key, self.name = fields.take(32), fields.text(64)
        else:
            self.public_key, _serial, self.name = fields.take(32), fields.take(8), fields.text(64)
            _principal, _weight = fields.text(128), fields.number(4, 0, 2**31 - 1)
        self.start = fields.number(8)
        self.end = fields.number(8, self.start + 1)
        self._subject, self._signature = digest("passport", fields.since(0)), fields.take(64)
        fields.end()

    def chains_to(self, authority: bytes) -> bool:
        delegation = self._delegation
        if delegation is None:
            return is_signed(authority, self._subject, self._signature)
        return (
            self.end <= delegation.end
            and self.end - self.start - _BACKDATED_MILLIS <= delegation.lifetime
            and is_signed(authority, delegation.subject, delegation.signature)
            and is_signed(delegation.issuer, self._subject, self._signature)
        )
