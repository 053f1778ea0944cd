"""One function for each feature. Each fails unless the feature covers the whole tree."""

import json
from pathlib import Path

from measure.system import request, write
from support import run, until
from tree_swarm import FOUNDERS, VOTERS, Agent, Swarm, equal, names, whole


def ends(swarm: Swarm) -> tuple[Agent, Agent]:
    """Returns two agents of different groups."""
    near, far = swarm[FOUNDERS[0]], swarm[FOUNDERS[1]]
    assert far not in swarm.peers(near), "the two ends share a group"
    return near, far


def databases(swarm: Swarm) -> list[str]:
    return names(agent for agent in swarm.agents if agent.role == "db")


def members(swarm: Swarm) -> None:
    near, far = ends(swarm)
    equal(
        names(swarm.agents), sorted(m["name"] for m in whole(json.loads(near.murmur("members", "--json")))["members"])
    )
    equal([far.gossip], [member["address"] for member in whole(near.get(f"members?name={far.name}"))["members"]])


def members_by_tag(swarm: Swarm) -> None:
    swarm.everywhere(
        lambda agent: sorted(m["name"] for m in whole(agent.get("members?where=role=db"))["members"]), databases(swarm)
    )


def services(swarm: Swarm) -> None:
    near, far = ends(swarm)
    swarm.everywhere(Agent.providers, names(swarm.agents))
    far.murmur("service", "register", "late", "--port", "81")
    swarm.everywhere(lambda agent: agent.providers("late"), [far.name])
    assert far.name in near.murmur("service", "find", "late")
    far.call("DELETE", "services/late")
    swarm.everywhere(lambda agent: agent.providers("late"), [])


def services_by_tag(swarm: Swarm) -> None:
    swarm.everywhere(lambda agent: agent.providers("web?where=role=db"), databases(swarm))


def service_watch(swarm: Swarm) -> None:
    near, far = ends(swarm)
    with near.watch("services/watched/watch") as expect:
        expect('"instances":[]')
        far.call("PUT", "services/watched", '{"port": 82}')
        expect(f'"{far.name}"')
        far.call("DELETE", "services/watched")
        expect('"instances":[]')


def dns_for_services(swarm: Swarm) -> None:
    near, _ = ends(swarm)
    equal(sorted(agent.service_address for agent in swarm.agents), sorted(near.dig("web.service.murmur")))
    equal(len(swarm.agents), len(near.dig("_web._tcp.service.murmur", "SRV")))


def dns_for_members(swarm: Swarm) -> None:
    near, far = ends(swarm)
    for label in far.name, far.get("version")["agent"]:
        equal(["127.0.0.1"], near.dig(f"{label}.member.murmur"))


def prometheus_targets(swarm: Swarm) -> None:
    labels = [target["labels"] for target in ends(swarm)[0].get("targets?service=web")]
    equal(
        {agent.name: agent.role for agent in swarm.agents},
        {label["__meta_murmur_agent"]: label["__meta_murmur_tag_role"] for label in labels},
    )


def prometheus_metrics(swarm: Swarm) -> None:
    (target,) = until(lambda: ends(swarm)[0].get("targets"), 20)
    equal([swarm[VOTERS[-1]].metrics], target["targets"])
    assert "murmur_" in request(f"http://{target['targets'][0]}/metrics")[1]


def events_by_tag_and_their_handlers(swarm: Swarm) -> None:
    near, _ = ends(swarm)
    near.murmur("event", "deploy", "to-databases", "--where", "role=db")
    near.call("POST", "events/deploy", "to-all")
    swarm.everywhere(lambda agent: agent.handled("event").count("to-all"), 1)
    swarm.everywhere(lambda agent: agent.handled("event").count("to-databases") - (agent.role == "db"), 0)


def queries_and_their_handlers(swarm: Swarm) -> None:
    near, _ = ends(swarm)
    query = whole(near.call("POST", "queries/who?within=20s"))
    equal(len(swarm.agents), query["asked"])
    equal({a.name: a.name for a in swarm.agents}, {r["agent"]: r["answer"].strip() for r in query["answers"]})
    assert near.murmur("query", "who", "--where", "role=db", "--within", "20s").endswith("4 of 4 agents responded")


def choose(swarm: Swarm) -> None:
    def choice(agent: Agent, parameters: str) -> list[str]:
        return sorted(chosen["name"] for chosen in whole(agent.get(f"choose?{parameters}"))["agents"])

    near, _ = ends(swarm)
    swarm.everywhere(lambda agent: choice(agent, "task=backup"), choice(near, "task=backup"))
    equal(databases(swarm), choice(near, "count=5&by=load&where=role=db"))


def entries_and_watches(swarm: Swarm) -> None:
    near, far = ends(swarm)
    with far.watch("watch?prefix=greeting") as expect:
        expect("ready")
        near.murmur("put", "greeting", "hello")
        expect("hello")
    swarm.everywhere(lambda agent: agent.value("greeting"), "hello")


def ttl(swarm: Swarm) -> None:
    ends(swarm)[0].call("PUT", "entries/session?ttl=4s", "on")
    swarm.everywhere(lambda agent: agent.value("session"), "on", 4)
    swarm.everywhere(lambda agent: agent.value("session"), None, 6)


def large_values(swarm: Swarm) -> None:
    for size in 20_000, 200_000:
        ends(swarm)[0].call("PUT", "entries/large", "x" * size)
        swarm.everywhere(lambda agent: agent.value("large"), "x" * size)


def batch(swarm: Swarm) -> None:
    changes = [{"key": f"batch/{number}", "value": "1"} for number in range(50)]
    ends(swarm)[0].call("POST", "entries", json.dumps({"changes": changes}))
    swarm.everywhere(lambda agent: len(agent.get("entries?prefix=batch/")["entries"]), 50)


def copies(swarm: Swarm) -> None:
    ends(swarm)[0].call("PUT", f"entries/copied?copies={len(swarm.agents)}&within=20s", "yes")
    swarm.everywhere(lambda agent: agent.value("copied"), "yes", 0)


def keys_with_writers(swarm: Swarm) -> None:
    near, far = ends(swarm)
    near.call("PUT", f"entries/plan?writers=self,{far.name}", "first")
    far.call("PUT", f"entries/plan?writers=self,{near.name}&copies={len(swarm.agents)}&within=20s", "second")
    path = f"plan?writers={near.name},{far.name}"
    swarm.everywhere(lambda agent: agent.value(path), "second")
    equal(403, request(f"http://{swarm[1].api}/v1/entries/{path}", "PUT", "third")[0])


def convergence(swarm: Swarm) -> None:
    answer = whole(ends(swarm)[1].get("convergence/greeting"))
    equal((1, len(swarm.agents)), (answer["share"], answer["coverage"]["agents"]))


def proofs(swarm: Swarm) -> None:
    near, far = ends(swarm)
    until(lambda: equal(1, len({a.get("proofs/greeting?under=swarm")["root"] for a in (near, far)})), 20)
    far.murmur("proof", "greeting", "--under", "swarm", "--verify")


def count(swarm: Swarm) -> None:
    swarm.everywhere(lambda agent: [agent.get("count")[field] for field in ("live", "partial")], [16, False])


def count_by_key_during_writes(swarm: Swarm) -> None:
    near, far = ends(swarm)
    for number in range(5):
        far.call("PUT", "entries/noise", str(number))
        equal(len(swarm.agents), whole(near.get("count/copied"))["holders"])


def list_of_keys(swarm: Swarm) -> None:
    equal(names(swarm.agents), sorted(agent["name"] for agent in whole(ends(swarm)[0].get("keys"))["agents"]))


def change_of_key(swarm: Swarm) -> None:
    near, far = ends(swarm)
    new = near.call("POST", "keys")["key"]
    far.murmur("keys", "use", new)
    for old in {key for agent in near.get("keys")["agents"] for key in agent["keys"]} - {new}:
        near.call("DELETE", f"keys/{old}")
    swarm.everywhere(lambda agent: agent.key_file.read_text().split(), near.key_file.read_text().split())
    assert swarm.key not in near.key_file.read_text()


def reload(swarm: Swarm) -> None:
    near, far = ends(swarm)
    write(far.config_file, far.config_file.read_text().replace('"tags": {', '"tags": {"rack": "7", '))
    assert "agent.tags" in far.murmur("reload")
    until(lambda: equal([far.name], near.providers("web?where=rack=7")), 20)


def doctor_and_health(swarm: Swarm) -> None:
    diagnosis = ends(swarm)[0].murmur("doctor")
    assert "swarm of 16" in diagnosis, diagnosis
    swarm.everywhere(lambda agent: agent.get("health")["troubles"], [])


def input_of_patterns(swarm: Swarm) -> None:
    """A pattern needs 20 agents, so this checks only that one agent receives every opinion."""
    near, _ = ends(swarm)
    for agent in swarm.agents:
        agent.call("PUT", "entries/opinion?writers=self", "yes")
    swarm.everywhere(lambda agent: near.value(f"opinion?writers={agent.name}"), "yes")
    equal([], near.get("patterns")["patterns"])


def data_of_the_page(swarm: Swarm) -> None:
    near, _ = ends(swarm)
    equal(200, request(f"http://{near.api}/ui/")[0])
    equal(len(swarm.agents), whole(near.get("swarm"))["coverage"]["agents"])


def decisions(swarm: Swarm) -> None:
    voters = [swarm[number] for number in VOTERS]
    files = [f"{voter.name}/data/{voter.name}" for voter in voters]
    run(swarm.launcher, "ca", "issue", "--voter", *(f"{file}.request" for file in files))
    run(swarm.launcher, "ca", "found", *(f"{file}.passport" for file in files))
    asker = swarm[1]
    asker.murmur("found", "founding.epoch")
    swarm.everywhere(lambda agent: sorted(v.get("name", "") for v in agent.get("voters")["voters"]), names(voters))
    question = json.loads(asker.murmur("propose", "roll out v2", "--until", "10m", "--json"))["id"]
    swarm.everywhere(lambda agent: agent.get(f"questions/{question}")["id"], question)
    for voter in voters[1:]:
        voter.call("PUT", f"questions/{question}/answer", '{"choice": "accept"}')
    asker.murmur("decisions", question, "--wait", "30s", "--out", "v2.certificate")
    assert "accept" in run(swarm.launcher, "verify", Path("v2.certificate"), "--authority", "authority.pub")


def census(swarm: Swarm) -> None:
    asker = swarm[1]
    requests = "\n".join(agent.murmur("census", "request") for agent in swarm.agents)
    run(swarm.launcher, "ca", "roll", "-", stdin=requests)
    config = json.loads(asker.config_file.read_text())
    config["security"]["roll"] = "swarm.roll"
    asker.config_file.write_text(json.dumps(config))
    swarm.restart(asker)
    swarm.settle()
    question = json.loads(asker.murmur("propose", "--census", "roll out v3", "--until", "10m", "--json"))["id"]
    swarm.everywhere(lambda agent: agent.get(f"censuses/{question}")["mayAnswer"], True)
    for agent in swarm.agents[: 2 * len(swarm.agents) // 3 + 1]:
        agent.murmur("vote", question, "accept")
    asker.murmur("decisions", question, "--wait", "30s", "--out", "v3.certificate")
    verify = "verify", "v3.certificate", "--authority", "authority.pub", "--roll", "swarm.roll"
    assert "accept" in run(swarm.launcher, *verify)
    text = Path("v3.certificate").read_text()
    Path("v3.certificate").write_text(text.replace("-----\nA", "-----\nB", 1))
    run(swarm.launcher, *verify, code=1)


def ledger(swarm: Swarm) -> None:
    near, far = ends(swarm)
    until(lambda: near.call("PUT", "ledger/colour", "red"), 30)
    equal("red", far.get("ledger/colour")["value"])
    signers = ",".join(swarm[number].get("version")["identity"] for number in FOUNDERS)
    far.murmur("ledger", "verify", "--signer", signers, stdin=json.dumps(far.get("ledger-proofs/colour")))


def locks(swarm: Swarm) -> None:
    near, far = ends(swarm)
    session = near.call("POST", "sessions?ttl=1m")["session"]
    near.call("PUT", f"locks/job?session={session}")
    far.murmur("lock", "--wait", "0s", "job", "--", "true", code=1)
    near.call("DELETE", f"sessions/{session}")
    far.murmur("lock", "--wait", "20s", "job", "--", "true")


def one_leader_of_the_swarm(swarm: Swarm) -> None:
    top = swarm.top()
    leader = top.get("version")["agent"]
    swarm.everywhere(lambda agent: agent.get("leader?level=top")["leader"]["id"], leader)
    equal(leader, json.loads(swarm[1].murmur("leader", "--top", "--json"))["leader"]["id"])


FEATURES = (
    *(members, members_by_tag, services, services_by_tag, service_watch, dns_for_services, dns_for_members),
    *(prometheus_targets, prometheus_metrics, events_by_tag_and_their_handlers, queries_and_their_handlers, choose),
    *(entries_and_watches, ttl, large_values, batch, copies, keys_with_writers, convergence, proofs),
    *(count, count_by_key_during_writes, list_of_keys, change_of_key, reload, input_of_patterns, data_of_the_page),
    *(decisions, census, ledger, locks, one_leader_of_the_swarm, doctor_and_health),
)
