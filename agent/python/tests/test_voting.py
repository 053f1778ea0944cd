import subprocess
from pathlib import Path

import pytest

from conftest import Swarm
from murmur import Client, Conflict, Question
from relay import Relay
from support import TIMEOUT, eventually, first, launcher


def decide(clients: list[Client], question: Question, choice: str) -> Question:
    for voter in clients:
        voter.questions.answer(question.id, choice)
    return clients[0].questions.result(question.id, TIMEOUT)


def test_every_agent_gets_the_result_with_a_certificate(
    swarm: Swarm, clients: list[Client], name: str, tmp_path: Path
) -> None:
    question = clients[0].questions.ask(name, ["blue", "green"])
    assert question.is_open and list(question.choices) == ["blue", "green"]
    decide(clients, question, "green")
    assert {client.questions.result(question.id, TIMEOUT).choice for client in clients} == {"green"}
    (tmp_path / "certificate").write_text(clients[0].questions.certificate(question.id))
    subprocess.run([*launcher(), "verify", tmp_path / "certificate", "--authority", swarm.authority], check=True)


def test_a_vote_is_final_and_survives_a_lost_response(relayed: Client, relay: Relay, name: str) -> None:
    question = relayed.questions.ask(name)
    relay.lose_response(b"PUT")
    assert relayed.questions.answer(question.id, "accept").answer == "accept"
    with pytest.raises(Conflict):
        relayed.questions.answer(question.id, "reject")
    with pytest.raises(TimeoutError):
        relayed.questions.result(question.id, 0.05)
    relayed.questions.cancel(question.id)
    assert relayed.questions.result(question.id, TIMEOUT).status == "cancelled"


def test_a_watch_reports_results_that_it_missed(
    clients: list[Client], relayed: Client, relay: Relay, name: str
) -> None:
    with relayed.questions.watch() as watch:
        seen = clients[0].questions.ask(name)
        assert first(watch, lambda question: question.id == seen.id).is_open
        relay.cut()
        eventually(lambda: not watch.connected)
        unseen = clients[0].questions.ask(name + " again")
        decide(clients, seen, "accept")
        decide(clients, unseen, "reject")
        relay.mend()
        results = [first(watch, lambda question: question.text.startswith(name)) for _ in range(2)]
        assert {result.id: result.choice for result in results} == {seen.id: "accept", unseen.id: "reject"}
