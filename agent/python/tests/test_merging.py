from murmur import Client, Delete, Put, Snapshot
from support import TIMEOUT, eventually, first


def test_a_counter_sums_the_additions_of_all_agents(clients: list[Client], name: str) -> None:
    with clients[0].counter(name).watch() as watch:
        assert watch.next(TIMEOUT) == 0
        for client in clients:
            client.counter(name).add(2**53 + 1)
        first(watch, lambda value: value == 5 * (2**53 + 1))
    assert clients[0].counter(name).get() == 5 * (2**53 + 1)


def test_an_addition_with_an_id_counts_once(client: Client, name: str) -> None:
    assert [client.counter(name).add(-3, id="job") for _ in range(2)] == [-3, -3]


def test_extremes_keep_the_best_offer(client: Client, name: str) -> None:
    highest, lowest = client.maximum(name + "max"), client.minimum(name + "min")
    assert highest.get() is None
    with highest.watch() as watch:
        assert [highest.offer(number) for number in (5, 9, 7)] == [5, 9, 9]
        first(watch, lambda value: value == 9)
    assert [lowest.offer(number) for number in (5, 0, 7)] == [5, 0, 0]
    assert lowest.get() == 0


def test_a_set_is_watched_from_its_elements_on(clients: list[Client], name: str) -> None:
    here, there = clients[0].set(name), clients[-1].set(name)
    here.add("a")
    with here.watch() as watch:
        assert watch.next(TIMEOUT) == Snapshot(["a"])
        there.add("b")
        first(watch, lambda change: change == Put("b"))
        eventually(lambda: there.contains("a"))
        there.remove("a")
        first(watch, lambda change: change == Delete("a"))
    here.remove("a")
    assert not here.contains("a")


def test_a_map_is_watched_from_its_fields_on(client: Client, name: str) -> None:
    colours = client.map(name)
    with colours.watch() as watch:
        assert watch.next(TIMEOUT) == Snapshot([])
        colours.put("sky", "blue")
        (field,) = colours.list()
        assert (field.text, watch.next(TIMEOUT)) == ("blue", Put(field))
        colours.remove("sky")
        first(watch, lambda change: change == Delete("sky"))
    assert colours.get("sky") is None
