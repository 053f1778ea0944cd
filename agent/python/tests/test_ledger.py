import pytest

from murmur import Client, Conflict, Delete, Put, Snapshot, Transaction, TransactionRefused
from relay import Relay
from support import TIMEOUT, eventually


def test_a_write_is_visible_at_every_agent_at_once(clients: list[Client], name: str) -> None:
    written = clients[0].ledger.put(name, "red", if_version=0)
    assert [client.ledger.get(name) for client in clients] == [written] * len(clients)
    with pytest.raises(Conflict):
        clients[1].ledger.put(name, "blue", if_version=0)
    assert clients[1].ledger.delete(name, if_version=written.version)
    assert not clients[2].ledger.delete(name)
    assert clients[0].ledger.get(name) is None


def test_a_transaction_applies_all_steps_or_none(client: Client, name: str) -> None:
    payment = Transaction().add(f"{name}/ada", -30).expect_absent(f"{name}/paid").put(f"{name}/paid", "yes")
    assert client.ledger.commit(payment)[0].text == "-30"
    with pytest.raises(TransactionRefused) as refusal:
        client.ledger.commit(payment)
    assert (refusal.value.step, refusal.value.key) == (1, f"{name}/paid")
    assert client.ledger.add(f"{name}/ada", 5) == -25
    read = client.ledger.commit(Transaction().expect_value(f"{name}/paid", "yes").get(f"{name}/none"))
    assert read[1].version == 0


def test_a_snapshot_hides_writes_between_its_pages(client: Client, name: str) -> None:
    keys = [f"{name}/{number:04}" for number in range(1100)]
    for start in range(0, len(keys), 100):
        transaction = Transaction()
        for key in keys[start : start + 100]:
            transaction.put(key, "old")
        client.ledger.commit(transaction)
    listed = iter(client.ledger.list(name, snapshot=True))
    seen = [next(listed)]
    client.ledger.put(keys[-1], "new")
    assert [(key.key, key.text) for key in (*seen, *listed)] == [(key, "old") for key in keys]


def test_a_watch_resumes_without_loss_or_repetition(client: Client, relayed: Client, relay: Relay, name: str) -> None:
    old = client.ledger.put(name, "1")
    with relayed.ledger.watch(name) as watch:
        before = client.ledger.put(name, "2")
        assert [watch.next(TIMEOUT) for _ in range(2)] == [Snapshot([old]), Put(before)]
        relay.cut()
        eventually(lambda: not watch.connected)
        during = client.ledger.put(name, "3")
        client.ledger.delete(name)
        relay.mend()
        assert [watch.next(TIMEOUT) for _ in range(2)] == [Put(during), Delete(name)]
