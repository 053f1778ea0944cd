"""Files with valid signatures over false content, which altering a file cannot produce."""

from typing import Any

import pytest
from nacl.signing import SigningKey

from murmur import InvalidProof, VerifiedProof, verify_proof
from murmur._proof.encoding import digest, identity
from test_proof_files import armour

AUTHORITY, ISSUER, SIGNER, WRITER, STRANGER = (SigningKey(bytes([n]) * 32) for n in range(5))
HOUR = 3_600_000
NOW = 100 * HOUR


def public(key: SigningKey) -> bytes:
    return bytes(key.verify_key)


def sized(content: bytes) -> bytes:
    return len(content).to_bytes(2) + content


def sign(by: SigningKey, use: str, content: bytes) -> bytes:
    return by.sign(digest(use, content)).signature


OWNER = identity(public(WRITER))
KEY = b"\0\1" + OWNER + b"balance"


def verified(
    key: bytes = KEY,
    entry_key: bytes | None = None,
    kind_and_scope: int = 8,
    expired: int = 0,
    sealer: SigningKey = WRITER,
    hidden: bool = False,
    as_another: bool = False,
    holder: SigningKey = SIGNER,
    issuer: SigningKey = ISSUER,
    authority: SigningKey = AUTHORITY,
    until: int = NOW + HOUR,
    lifetime: int = HOUR,
    millis: int = NOW,
    count: int = 1,
) -> VerifiedProof:
    """Makes and verifies a proof of the only entry of a state, whose value is empty."""
    entry_key = entry_key or key
    body = (1).to_bytes(8) + OWNER[:8] + bytes([kind_and_scope, 0, len(entry_key), 0, 0]) + entry_key
    entry = b"" if hidden else b"\x60" + body + public(sealer) + sign(sealer, "entry", body)
    position, content = (int.from_bytes(digest("key", key)) % 2**255).to_bytes(32), digest("entry", body)
    path = b"\5" + bytes(10) + content + position if as_another else b"\6" + bytes(10) + content
    root = digest("swarm root", digest("trie leaf", position + content))

    delegation = b"\1" + public(ISSUER) + sized(b"ops") + until.to_bytes(8) + lifetime.to_bytes(8)
    passport = b"\2" + delegation + sign(authority, "delegation", delegation) + b"\1" + public(STRANGER)
    passport += public(holder) + sized(b"ada") + (NOW - HOUR).to_bytes(8) + (NOW + HOUR).to_bytes(8)
    statement = public(SIGNER) + sized(passport + sign(issuer, "passport", passport)) + millis.to_bytes(8) + root

    header = b"\1" + sized(b"bank") + sized(key) + bytes([expired])
    statement += sized(path) + sign(SIGNER, "signed root", header + sized(entry[-96:-64]) + statement)
    file = armour(header + sized(entry) + bytes([count]) + statement * count)
    return verify_proof(file, authority=armour(public(AUTHORITY), "AUTHORITY PUBLIC KEY"), signers=1)


def test_the_honest_file_verifies() -> None:
    assert (verified().value, verified().signers[0].name) == (b"", "ada")


@pytest.mark.parametrize(
    ("lie", "reason"),
    [
        ({"entry_key": b"other"}, "another key or scope"),
        ({"kind_and_scope": 4}, "another key or scope"),
        ({"kind_and_scope": 10, "expired": 1}, "only a value can expire"),
        ({"sealer": STRANGER}, "seal is not valid"),
        ({"key": b"\0\1" + OWNER[:8] + bytes(8) + b"balance"}, "its key's writers"),
        ({"key": b"\0\2\2" + bytes(31) + b"\1balance"}, "its key's writers"),
        ({"hidden": True}, "does not show"),
        ({"hidden": True, "as_another": True}, "does not lead to the key"),
        ({"holder": STRANGER}, "no passport of its own"),
        ({"issuer": STRANGER}, "from this authority"),
        ({"authority": STRANGER}, "from this authority"),
        ({"until": NOW + HOUR - 1}, "from this authority"),
        ({"lifetime": HOUR - 1}, "from this authority"),
        ({"millis": NOW + HOUR}, "passport was not valid"),
        ({"millis": NOW - HOUR - 1}, "passport was not valid"),
        ({"count": 2}, "repeat"),
    ],
)
def test_a_signed_lie_is_refused(lie: dict[str, Any], reason: str) -> None:
    with pytest.raises(InvalidProof, match=reason):
        verified(**lie)
