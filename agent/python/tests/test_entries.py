import pytest

from murmur import Batch, Client, Conflict, Delete, MurmurError, Put, Snapshot
from relay import Relay
from support import TIMEOUT, eventually

ODD_NAMES = [".", "..", "a/../b", "/a//b/", "%2F 100%", "a+b&c=d?e#f", "ü\u2028😀", "x/watch", "tab\tline\n"]


@pytest.mark.parametrize("key", [*ODD_NAMES, "not UTF-8 \udcff"], ids=ascii)
def test_any_key_and_any_bytes_come_back(client: Client, key: str) -> None:
    value = bytes(range(128, 256))
    assert client.entries.put(key, value).key == key
    entry = client.entries.get(key)
    assert entry and (entry.key, entry.value) == (key, value)
    assert entry in client.entries.list(key.removesuffix("\udcff")).all()
    assert client.entries.delete(key)
    assert client.entries.get(key) is None
    assert not client.entries.delete(key)


@pytest.mark.parametrize("odd", ODD_NAMES, ids=ascii)
def test_any_name_works_in_the_ledger_in_sets_and_in_maps(client: Client, name: str, odd: str) -> None:
    assert client.ledger.put(odd, b"\xff\0") == client.ledger.get(odd)
    client.set(name).add(odd)
    assert client.set(name).list().all() == [odd]
    client.map(name + "/fields/m").put(odd, b"\xff")
    field = client.map(name + "/fields/m").get(odd)
    assert field and (field.key, field.value) == (odd, b"\xff")


def test_a_write_reaches_the_other_agents(clients: list[Client], name: str) -> None:
    clients[0].entries.put(name, "", copies=2)
    assert eventually(lambda: clients[-1].entries.get(name)).text == ""


def test_get_reads_a_large_value_that_a_list_omits(client: Client, name: str) -> None:
    value = bytes(range(256)) * 200
    assert client.entries.put(name, value).value == value
    assert eventually(lambda: client.entries.get(name)).value == value
    (listed,) = client.entries.list(name)
    with pytest.raises(MurmurError, match="read it with get"):
        _ = listed.value


def test_a_failed_condition_changes_nothing(client: Client, name: str) -> None:
    old = client.entries.put(name, "a", if_absent=True)
    new = client.entries.put(name, "b", if_version=old.version)
    with pytest.raises(Conflict):
        client.entries.put(name, "c", if_absent=True)
    with pytest.raises(Conflict):
        client.entries.delete(name, if_version=old.version)
    with pytest.raises(Conflict):
        client.entries.commit(Batch().put(name + "2", "x").put(name, "c", if_version=old.version))
    assert client.entries.list(name).all() == [new]


def test_scopes_and_writers_are_separate_key_spaces(client: Client, name: str) -> None:
    spaces = [client.entries, client.entries.scoped("agent"), client.entries.scoped(writers="self")]
    for number, entries in enumerate(spaces):
        (written,) = entries.commit(Batch().put(name, str(number)))
        assert written == entries.get(name)
    listed = [(entry.key, entry.text) for entries in spaces for entry in entries.list(name)]
    assert listed == [(name, "0"), (name, "1"), (name, "2")]


def test_a_list_fetches_each_page_when_it_is_reached(relayed: Client, relay: Relay, name: str) -> None:
    entries = relayed.entries.scoped("agent")
    keys = [f"{name}/{number:04} +%" for number in range(1100)]
    for start in range(0, len(keys), 100):
        batch = Batch()
        for key in keys[start : start + 100]:
            batch.put(key, "x")
        entries.commit(batch)
    listed = iter(entries.list(name))
    assert next(listed).key == keys[0]
    assert relay.count(b"GET") == 1
    assert [entry.key for entry in listed] == keys[1:]
    assert entries.delete_all(name) == len(keys)


def test_a_watch_delivers_the_state_and_then_each_change(client: Client, name: str) -> None:
    old = client.entries.put(name + "/old", "1")
    with client.entries.watch(name) as watch:
        new = client.entries.put(name + "/new", "a\u2028b\u2029c\x85d\re\n\ndata: f\x0b\x1c")
        client.entries.delete(old.key)
        assert [watch.next(TIMEOUT) for _ in range(3)] == [Snapshot([old]), Put(new), Delete(old.key)]


def test_an_entry_with_a_ttl_expires(client: Client, name: str) -> None:
    assert client.entries.put(name, "x", ttl=1, ephemeral=True).ends_millis
    eventually(lambda: client.entries.get(name) is None)
