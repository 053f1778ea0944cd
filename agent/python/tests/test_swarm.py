import contextlib

import pytest

from conftest import Swarm
from murmur import Client, Leader, PartialAnswer, Snapshot
from relay import Relay
from support import TIMEOUT, eventually, first


def test_members_are_found_by_their_tags(swarm: Swarm, clients: list[Client], name: str) -> None:
    finder, tagged = clients[0], clients[-1]
    eventually(lambda: {member.name for member in finder.members.list(partial=True)} == set(swarm.names))
    tagged.tags.set(name, "db")
    assert tagged.tags.get()[name] == "db"
    (member,) = eventually(finder.members.list(where={name: "db"}, partial=True).all)
    assert (member.id, member.is_self, member.tags[name]) == (tagged.version().agent, False, "db")
    assert [agent.id for agent in eventually(lambda: finder.choose(3, where=[f"{name}=db"]).agents)] == [member.id]
    tagged.tags.remove(name)
    assert name not in tagged.tags.get()


def test_a_partial_list_raises_unless_it_is_allowed(client: Client) -> None:
    too_long_for_other_groups = [f"tag{number}!={'x' * 100}" for number in range(12)]
    with pytest.raises(PartialAnswer, match="too_large"):
        client.members.list(where=too_long_for_other_groups).all()
    members = client.members.list(where=too_long_for_other_groups, partial=True)
    assert members.all() and members.partial


def test_a_watch_of_members_starts_with_the_group(client: Client) -> None:
    with client.members.watch() as watch:
        snapshot = watch.next(TIMEOUT)
    assert isinstance(snapshot, Snapshot)
    assert [member.name for member in snapshot.items if member.is_self] == [client.version().name]


def test_a_service_is_found_until_it_is_deregistered(clients: list[Client], name: str) -> None:
    host, user = clients[-1].services, clients[0].services
    with host.watch(name) as watch:
        host.register(name, 5432, id="main", tags={"role": "primary"}, ttl=3600)
        host.heartbeat(name, id="main")
        (instance,) = first(watch, lambda nearest: nearest.instances).instances
        assert (instance.id, instance.port, instance.healthy) == ("main", 5432, True)
        eventually(lambda: user.instances(name, where={"role": "primary"}, partial=True).all() == [instance])
        eventually(lambda: user.nearest(name, 1).instances == (instance,))
        eventually(lambda: (name, 1) in [(service.name, service.healthy) for service in user.list(partial=True)])
        host.deregister(name, id="main")
        first(watch, lambda nearest: not nearest.instances)


def test_an_aggregate_covers_the_reports_of_all_agents(clients: list[Client], name: str) -> None:
    aggregates = clients[0].aggregates
    aggregates.define(name, "top:2")
    assert aggregates.list()[name] == "top:2"
    with aggregates.watch(name) as watch:
        for number, client in enumerate(clients):
            client.aggregates.report(name, number + 0.1 + 0.2)
        figures = first(watch, lambda figures: figures and figures.count == 5 and not figures.coverage.partial)
        assert figures and (figures.sum, figures.min, [value for _, value in figures.top]) == (11.5, 0.3, [4.3, 3.3])
        for client in clients:
            client.aggregates.withdraw(name)
        eventually(lambda: aggregates.get(name, fresh=True).count == 0)
        aggregates.delete(name)
        first(watch, lambda figures: figures is None)


def test_one_agent_acts_as_the_leader_of_the_swarm(clients: list[Client]) -> None:
    def acting() -> list[Client]:
        return [client for client in clients if client.leader(top=True).acts]

    eventually(lambda: [client.version().agent for client in acting()] == [clients[0].leader(top=True).id])


def test_a_watch_knows_no_leader_while_it_is_disconnected(relayed: Client, relay: Relay) -> None:
    with relayed.watch_leader() as watch:
        first(watch, lambda leader: leader.id)
        relay.cut()
        first(watch, lambda leader: leader == Leader())
        relay.mend()
        first(watch, lambda leader: leader.id)


@pytest.mark.parametrize("top", [False, True])
def test_a_leader_acts_while_its_lease_is_confirmed_and_not_while_its_agent_hangs(
    clients: list[Client], top: bool
) -> None:
    leader = eventually(lambda: next((client for client in clients if client.leader(top=top).acts), None))
    # With this timeout, the stream's own silence cannot end the test's wait.
    with (
        contextlib.closing(Relay(leader.api)) as relay,
        Client(relay.api, timeout=10 * TIMEOUT) as client,
        client.watch_leader(top=top) as watch,
    ):
        first(watch, lambda leader: leader.acts)
        eventually(lambda: relay.count(b"GET /v1/leader") > 10)
        assert relay.count(b"GET /v1/leader/watch") < 4, "renewals keep the stream open, except under overload"
        relay.freeze()
        first(watch, lambda leader: leader == Leader())
