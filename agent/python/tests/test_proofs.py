"""Proofs from real agents."""

import re
from pathlib import Path

import pytest

import murmur
from conftest import Swarm
from murmur import AsyncClient, Client, InvalidProof, verify_proof
from support import CHECKOUT, TIMEOUT


def test_a_proof_follows_its_key_through_a_write_and_a_deletion(client: Client, swarm: Swarm, name: str) -> None:
    key = f"{name}/ä b?"

    def verified() -> murmur.VerifiedProof:
        file = client.entries.proof(key, signers=5, within=TIMEOUT).file
        return verify_proof(file, authority=Path(swarm.authority), signers=5, max_age=600, key=key)

    assert verified().verdict == "absent"
    written, proof = client.entries.put(key, "100"), verified()
    assert proof.entry and proof.text == "100"
    assert (proof.entry.version, proof.entry.written_millis) == (written.version, written.written_millis)
    assert {signer.name for signer in proof.signers} == set(swarm.names)
    client.entries.put(key, b"x" * 100_000)
    assert verified().has_value(b"x" * 100_000) and not verified().has_value(b"y" * 100_000)
    client.entries.delete(key)
    assert verified().verdict == "deleted"


def test_each_entry_under_a_shared_seal_verifies(client: Client, swarm: Swarm, name: str) -> None:
    batch = murmur.Batch()
    for number in range(21):
        batch.put(f"{name}/{number}", str(number))
    for entry in client.entries.commit(batch):
        file = client.entries.proof(entry.key, signers=2, within=TIMEOUT).file
        assert verify_proof(file, authority=Path(swarm.authority), signers=1, key=entry.key).text == entry.text


@pytest.mark.anyio
async def test_an_owned_key_does_not_pass_for_the_ordinary_one(aclient: AsyncClient, swarm: Swarm, name: str) -> None:
    owned, authority = aclient.entries.scoped(writers="self"), Path(swarm.authority)
    written = await owned.put(name, "fine")
    proof = await owned.proof(name, signed_by=swarm.names[3:], within=TIMEOUT)
    assert {signer.name for signer in proof.signers} == set(swarm.names[3:])
    assert verify_proof(proof.file, authority=authority, signers=1, key=name, writers=written.writers).text == "fine"
    with pytest.raises(InvalidProof, match="with the writers"):
        verify_proof(proof.file, authority=authority, signers=1, key=name)


def test_a_missing_signer_is_named(client: Client, name: str) -> None:
    with pytest.raises(murmur.Unavailable, match="nobody") as raised:
        client.entries.proof(name, signed_by="nobody", within=0.3)
    assert raised.value.kind == "signers"
    with pytest.raises(ValueError, match="scope swarm"):
        client.entries.scoped("group").proof(name)


def test_the_guides_program_prints_what_it_states(
    swarm: Swarm, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    guide = (CHECKOUT / "docs/guides/proofs.md").read_text(encoding="utf-8")
    (program,) = re.findall(r"^```python\n(.*?)^```", guide, re.MULTILINE | re.DOTALL)
    monkeypatch.setenv("MURMUR_API", swarm.apis[0])
    monkeypatch.chdir(tmp_path)
    Path("authority.pub").symlink_to(swarm.authority)
    exec(program, {})
    assert capsys.readouterr().out.splitlines() == re.findall(r"print\(.*  # (.*)", program)
