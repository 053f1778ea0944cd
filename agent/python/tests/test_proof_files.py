"""The verifier, on the vectors that the Java verifier also passes. PROOF_ALTERATIONS sets the property's inputs."""

import base64
import contextlib
import json
import os
import random
import subprocess
import sys
import zlib
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from murmur import InvalidProof, MurmurError, Signer, VerifiedProof, verify_proof
from murmur.proofs import File
from support import CHECKOUT

Vector = dict[str, Any]

RESOURCES = CHECKOUT / "agent/sidecar/src/test/resources"
VECTORS: list[Vector] = json.loads((RESOURCES / "io/murmur/sidecar/trust/proof/vectors.json").read_bytes())
VALID = [vector for vector in VECTORS if "report" in vector]
USUAL = next(vector for vector in VALID if "authority" in vector)


def verify(vector: Vector, file: File, **changes: Any) -> VerifiedProof:
    names = ("authority", "revocations", "identities", "root", "signers", "swarm", "key")
    conditions: Vector = {name: vector.get(name) for name in names}
    max_age = vector["maxAgeMillis"] / 1000 if "maxAgeMillis" in vector else None
    conditions.update(max_age=max_age, now=vector["nowMillis"] / 1000, **changes)
    return verify_proof(file, **conditions)


def content_of(file: str) -> bytes:
    return base64.b64decode(file.split("-----")[2] + "==")[:-4]


def armour(content: bytes, title: str = "PROOF") -> str:
    letters = base64.b64encode(content + zlib.crc32(content).to_bytes(4)).decode().rstrip("=")
    return f"-----BEGIN MURMUR {title}-----\n{letters}\n-----END MURMUR {title}-----\n"


@pytest.mark.parametrize("vector", VALID, ids=lambda vector: vector["name"])
def test_a_valid_vector_gives_its_report(vector: Vector) -> None:
    proof, report = verify(vector, vector["file"]), vector["report"]
    prefix = {0: b"", 1: b"\0\1"}.get(len(proof.writers), bytes([0, 2, len(proof.writers)]))
    key = prefix + bytes.fromhex("".join(proof.writers)) + proof.key.encode(errors="surrogateescape")
    assert key == base64.b64decode(report["keyBase64"])
    assert (proof.verdict, proof.swarm) == (report["verdict"], report.get("swarm"))
    signers = [Signer(s["identity"], s.get("name"), s["signedMillis"], s["root"]) for s in report["signers"]]
    assert list(proof.signers) == signers
    issuers = [tuple(s["issuerIds"]) if "issuerIds" in s else None for s in report["signers"]]
    assert [each.issuer_ids for each in proof.signers] == issuers
    assert proof.revocations_millis == report.get("revocationsMillis")
    assert proof.revocations_partial == report.get("revocationsPartial", False)
    entry, content = proof.entry, report.get("content")
    assert (entry is None) == (content is None)
    if entry:
        assert (entry.writer, entry.reference) == (report.get("writer"), content.get("reference"))
        assert (entry.version, entry.owner) == (content["version"], content["owner"])
        value = content["value"].encode() if "value" in content else base64.b64decode(content.get("valueBase64", ""))
        assert (entry.content or b"", entry.size) == (value, content.get("referenceBytes", len(value)))
        assert proof.has_value(value) == (proof.verdict == "present" and not entry.reference)
    if proof.verdict != "present":
        with pytest.raises(MurmurError, match=f"it is {proof.verdict}"):
            _ = proof.value


@pytest.mark.parametrize("vector", [v for v in VECTORS if "report" not in v], ids=lambda vector: vector["name"])
def test_an_invalid_vector_is_refused_in_one_line(vector: Vector) -> None:
    with pytest.raises(InvalidProof, match=r"\A.+\Z"):
        verify(vector, vector["file"])


def altered(content: bytes, donor: bytes, rng: random.Random) -> bytes:
    start, length = rng.randrange(len(content)), rng.choice([1, 1, 2, 8, 32, 64, rng.randrange(1, 600)])
    removed, inserted = rng.choice(
        [
            (1, bytes([content[start] ^ 1 << rng.randrange(8)])),
            (1, bytes([(content[start] + rng.choice([-1, 1])) % 256])),
            (length, rng.choice([rng.randbytes(length), bytes(length), b"\xff" * length])),
            (length, donor[start : start + length]),
            (0, content[start : start + length]),
            (rng.choice([length, len(content)]), b""),
        ]
    )
    return content[:start] + inserted + content[start + removed :]


def test_an_altered_file_is_refused_or_gives_the_same_report() -> None:
    rng = random.Random(1)
    originals = [(vector, content_of(vector["file"]), verify(vector, vector["file"])) for vector in VALID]
    contents = [content for _, content, _ in originals]
    left = int(os.environ.get("PROOF_ALTERATIONS", 5000))
    while left:
        vector, content, report = rng.choice(originals)
        changed = altered(content, rng.choice(contents), rng)
        if changed not in contents:
            left -= 1
            with contextlib.suppress(InvalidProof):
                assert verify(vector, armour(changed)) == report, f"{vector['name']}: {changed.hex()}"


@pytest.mark.parametrize(
    "saved",
    [
        lambda text: text.replace("\n", "\r\n").encode("utf-8-sig"),
        lambda text: text.encode("utf-16"),
        lambda text: text.encode("utf-16-be"),
        lambda text: text.replace("\n", " ").encode(),
        lambda text: ("Zoë wrote:\n" + text + "Regards").replace("\n", "\n> >\u00a0\t").encode(),
    ],
)
def test_files_verify_as_people_save_and_mail_them(saved: Callable[[str], bytes], tmp_path: Path) -> None:
    path = tmp_path / "balance.proof"
    path.write_bytes(saved(USUAL["file"]))
    assert verify(USUAL, path, authority=saved(USUAL["authority"])) == verify(USUAL, USUAL["file"])


UNUSABLE: dict[str, File] = {
    "contains no murmur proof$": b"",
    "its name as a pathlib.Path": "balance.proof",
    "contains a murmur authority public key, not a murmur proof": USUAL["authority"],
    "is truncated": USUAL["file"][:-100],
    "is damaged": USUAL["file"][:-100] + USUAL["file"][-99:],
    "is larger than 1 MiB": USUAL["file"] + " " * (1 << 20),
    "is JSON": json.dumps({"file": USUAL["file"]}),
    "more than one": USUAL["file"] * 2,
    "has format 2": armour(b"\2"),
    "bytes are missing": armour(content_of(USUAL["file"])[:-1]),
    "bytes follow its end": armour(content_of(USUAL["file"]) + b"\0"),
}


@pytest.mark.parametrize("reason", UNUSABLE)
def test_an_unusable_file_is_refused_with_the_reason(reason: str) -> None:
    with pytest.raises(InvalidProof, match=reason):
        verify(USUAL, UNUSABLE[reason])


def test_revocations_that_are_forged_truncated_or_of_another_authority_are_refused() -> None:
    vector = next(vector for vector in VALID if vector["name"] == "a revoked stranger")
    content = content_of(vector["revocations"])
    forged = content[:-9] + bytes([content[-9] ^ 1]) + content[-8:]
    foreign = content[:10] + bytes(32) + bytes(12)
    for changed, reason in (forged, "or authority"), (foreign, "or authority"), (content[:-8], "missing"):
        with pytest.raises(InvalidProof, match=reason):
            verify(vector, vector["file"], revocations=armour(changed, "REVOCATION LIST"))
    whole = vector["revocations"]
    for rest in whole[:50], whole[150:]:
        with pytest.raises(InvalidProof, match="is damaged"):
            verify(vector, vector["file"], revocations=whole + rest)
    both = vector["authority"] + armour(bytes(32), "AUTHORITY PUBLIC KEY")
    with pytest.raises(InvalidProof, match="list of revocations is missing"):
        verify(vector, vector["file"], authority=both, revocations=armour(foreign, "REVOCATION LIST"))


@pytest.mark.parametrize("empty", [{"identities": []}, {"authority": "", "signers": 1}])
def test_an_empty_condition_trusts_nobody(empty: Vector) -> None:
    with pytest.raises(InvalidProof):
        verify_proof(USUAL["file"], **empty)


@pytest.mark.parametrize(
    "conditions",
    [
        {},
        {"max_age": 60},
        {"authority": USUAL["authority"], "max_age": 60},
        {"identities": [], "key": "balance", "writers": []},
        {"root": ""},
        {"root": "0" * 64, "max_age": 60},
        {"root": "0" * 64, "signers": 2},
        {"root": "0" * 64, "swarm": "bank"},
        {"identities": ["0" * 32], "revocations": ""},
        {"identities": ["0" * 16]},
        {"identities": [], "signers": 0},
        {"identities": [], "max_age": float("nan")},
        {"identities": [], "writers": "0" * 32},
    ],
)
def test_a_condition_that_would_check_nothing_is_an_error(conditions: Vector) -> None:
    with pytest.raises(ValueError):
        verify_proof(USUAL["file"], **conditions)


def test_without_the_extra_the_verifier_says_what_to_install() -> None:
    program = "import sys; sys.modules['blake3'] = sys.modules['nacl'] = None; import murmur; murmur.verify_proof('')"
    printed = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True).stderr
    assert printed.endswith("ImportError: blake3 is missing: install murmur-client with its extra [proofs]\n")
