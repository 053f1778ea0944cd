"""Tools for questions that the voters decide."""

import contextlib
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Annotated

from pydantic import Field
from typing_extensions import TypedDict

from .. import AsyncClient, NotFound, Question
from .results import Limit, Listing, listing

QuestionId = Annotated[
    str, Field(pattern="^[0-9a-fA-F]{1,64}$", description="The question's id, or enough of its first digits.")
]


class QuestionState(TypedDict):
    id: str
    text: str
    status: str
    weights: dict[str, int]
    decision: str | None
    your_vote: str | None
    deadline: str | None


class Questions(Listing[QuestionState]): ...


@dataclass
class VotingTools:
    client: AsyncClient

    async def list_questions(self, limit: Limit = 20) -> Questions:
        """List the questions that are open for votes, and then the latest results.

        The keys of `weights` are the choices, and its values the weight of the votes for each.
        """
        return listing(map(_state, await self.client.questions.list()), limit, "`get_question` reads any by its id.")

    async def get_question(
        self,
        id: QuestionId,
        wait_seconds: Annotated[float, Field(ge=0, le=50, description="How long to wait for the result.")] = 0,
    ) -> QuestionState:
        """Show a question. Its status is `open`, `decided` (see `decision`), `no-quorum` or `cancelled`.

        Only `decided` is an agreement. It is final, and the same at every agent.
        """
        if wait_seconds:
            with contextlib.suppress(TimeoutError):
                return _state(await self.client.questions.result(id, wait_seconds))
        question = await self.client.questions.get(id)
        if question is None:
            raise NotFound(f"this agent knows no question whose id starts with {id}", "not-found")
        return _state(question)

    async def propose_question(
        self,
        text: Annotated[str, Field(min_length=1, description="What the voters are to decide.")],
        choices: Annotated[
            list[str] | None, Field(min_length=2, max_length=15, description="Default: accept, reject and abstain.")
        ] = None,
        open_seconds: Annotated[int, Field(ge=1, description="The time that voters have to answer.")] = 600,
    ) -> QuestionState:
        """Put a question to the swarm's voters. A choice wins with more than two thirds of their weight.

        This casts no vote. Wait for the result with `get_question`.
        """
        return _state(await self.client.questions.ask(text, choices, until=open_seconds))

    async def vote(
        self, id: QuestionId, choice: Annotated[str, Field(description="One of the question's choices.")]
    ) -> QuestionState:
        """Cast your agent's vote on an open question. It is signed and cannot be changed. Only voters can vote.

        If `your_vote` is null afterwards, the question had closed without your vote.
        """
        return _state(await self.client.questions.answer(id, choice))


def _state(question: Question) -> QuestionState:
    end = question.end_millis
    return {
        "id": question.id,
        "text": question.text,
        "status": question.status,
        "weights": question.choices,
        "decision": question.choice,
        "your_vote": question.answer,
        "deadline": None if end is None else datetime.fromtimestamp(end // 1000, UTC).isoformat(),
    }
