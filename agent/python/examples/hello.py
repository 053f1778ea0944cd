"""Shares state, takes a lock and votes. Start the swarm with `murmur dev`."""

import murmur

with murmur.Client() as swarm:
    swarm.entries.put("greeting", "hello")  # gossip takes it to every agent
    print("entries:", [entry.text for entry in swarm.entries.list("greeting")])

    with swarm.lock("deploy") as lock:  # one holder in the whole swarm
        print("lock: held with fencing token", lock.token)

    question = swarm.questions.ask("ship it?")
    for agent in swarm.services.instances("murmur-api"):  # each agent has one vote
        with murmur.Client(f"{agent.address}:{agent.port}") as voter:
            voter.questions.answer(question.id, "accept")
    print("decision:", swarm.questions.result(question.id).choice)
