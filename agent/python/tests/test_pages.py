"""Lists that start after a key, and are paged at the agent."""

import contextlib
from collections.abc import Callable, Iterable

import pytest

from murmur import Client
from relay import Relay
from support import eventually

KEYS = ["b", "b/1", "d", "d é", "f"]


@pytest.mark.parametrize("kind", ["entries", "owned", "ledger", "locks", "set", "map"])
def test_a_list_has_the_keys_after_any_key_in_pages_of_any_size(client: Client, name: str, kind: str) -> None:
    entries, held = client.entries.scoped(writers="self" if kind == "owned" else ()), contextlib.ExitStack()
    ledger, locks, elements, fields = client.ledger, client.locks, client.set(name), client.map(name)
    kinds: dict[str, tuple[Callable[[str], object], Callable[..., Iterable[str]]]] = {
        "entries": (lambda key: entries.put(key, ""), lambda **page: (each.key for each in entries.list(name, **page))),
        "ledger": (lambda key: ledger.put(key, ""), lambda **page: (each.key for each in ledger.list(name, **page))),
        "locks": (
            lambda key: held.enter_context(client.lock(key)),
            lambda **page: (each.name for each in locks.list(name, **page)),
        ),
        "set": (elements.add, elements.list),
        "map": (lambda key: fields.put(key, ""), lambda **page: (each.key for each in fields.list(**page))),
    }
    add, read = kinds["entries" if kind == "owned" else kind]
    keys = [name + key for key in KEYS]
    with held:
        for count, key in enumerate(keys, 1):
            add(key)
            for after in ["a", name, name + "c", *keys, "z"] if count in (1, len(keys)) else ():
                for size in 1, 3:
                    assert list(read(after=after, page_size=size)) == [each for each in keys[:count] if each > after]


def test_the_agent_skips_the_earlier_entries(client: Client, relayed: Client, relay: Relay, name: str) -> None:
    for number in range(10):
        client.entries.put(f"{name}/{number}", "")
    assert next(iter(relayed.entries.list(name, after=f"{name}/7", page_size=1))).key == f"{name}/8"
    assert relay.count(b"GET") == 2


def test_members_and_services_start_after_an_id_or_a_name(client: Client, name: str) -> None:
    ids = [member.id for member in client.members.list()]
    assert [member.id for member in client.members.list(after=ids[1], page_size=2)] == ids[2:]
    with client.application() as application:
        for suffix in "ab":
            application.register(name + suffix, 80)
        eventually(lambda: sum(each.name.startswith(name) for each in client.services.list()) == 2)
        assert next(iter(client.services.list(after=name + "a", page_size=1))).name == name + "b"
