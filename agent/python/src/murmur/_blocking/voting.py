# Generated from _async/voting.py by tools/generate.py. Do not edit.
"""Questions that the voters decide."""

from collections.abc import Sequence

from .._clock import Deadline, backoff
from .._wire import ServerEvent, duration, escape, read_document, to_json
from ..errors import Conflict, NotFound, Unavailable
from ..messages import Question
from .connection import Connection
from .runtime import sleep
from .watch import Feed, Watch

# More than the results that an agent retains.
_REMEMBERED_RESULTS = 4096


class Questions:
    """Byzantine fault tolerant votes. Every agent receives the same result.

    A question takes a moment to reach other agents, so `answer` and `result` retry an unknown id until the timeout.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def ask(self, text: str, choices: Sequence[str] | None = None, *, until: float = 600) -> Question:
        """Opens a question for `until` seconds. The default choices are `accept`, `reject` and `abstain`."""
        body = to_json(text=text, choices=choices and [*choices], until=duration(until))
        return Question._read(self._connection.call("POST", "questions", "once", body))

    def answer(self, id: str, choice: str) -> Question:
        """Casts the agent's vote, which is final. Repeating it is harmless, and another choice raises `Conflict`.

        A vote may come too late, as a quorum is enough. The returned question is then closed, and has no `answer`.
        """
        body = to_json(choice=choice)
        try:
            return self._once_known("PUT", f"questions/{escape(id)}/answer", body)
        except Conflict as error:
            question = self.get(id) if error.kind in ("answered", "closed") else None
            if question is None or question.answer not in (choice, None):
                raise
            return question

    def get(self, id: str) -> Question | None:
        document = self._connection.find(f"questions/{escape(id)}")
        return None if document is None else Question._read(document)

    def result(self, id: str, timeout: float | None = None) -> Question:
        """Waits until the question is closed. Raises `TimeoutError` if it is still open after `timeout` seconds."""
        wait, target = Deadline(timeout), f"questions/{escape(id)}"
        question = self._once_known("GET", target)
        while question.is_open:
            if wait.passed:
                raise TimeoutError(f"the question {id} is still open after {timeout} s")
            try:
                question = self._once_known("GET", target, wait=wait)
            except Unavailable:
                if wait.passed:
                    raise
                sleep(wait.left(0.2))
        return question

    def cancel(self, id: str) -> Question:
        """Proposes to cancel a question that this agent asked. The voters may still decide it."""
        return Question._read(self._connection.call("DELETE", f"questions/{escape(id)}", "once"))

    def certificate(self, id: str) -> str:
        """Returns the proof of a result, as the text of a file for `murmur verify`."""
        return str((self._connection.get(f"decisions/{escape(id)}/certificate"))["certificate"])

    def list(self) -> Sequence[Question]:
        """Returns the open questions, and then the most recent results."""
        return [Question._read(question) for question in (self._connection.get("questions"))["questions"]]

    def watch(self) -> Watch[Question]:
        """Delivers the open questions, and then each new question and each result. Open ones repeat on a reconnect."""
        return Watch(self._connection, _QuestionFeed(self))

    def _once_known(self, method: str, target: str, body: bytes = b"", wait: Deadline | None = None) -> Question:
        arrival, pauses = Deadline(self._connection.timeout), backoff()
        while True:
            try:
                response = self._connection.send(method, target, "idempotent" if body else "none", body, wait=wait)
                return Question._read(read_document(response))
            except NotFound as error:
                if error.kind != "not-found" or arrival.passed or (wait and wait.passed):
                    raise
            sleep(next(pauses))


class _QuestionFeed(Feed[Question]):
    """A new stream names only open questions, so this fetches the results that came while it was disconnected."""

    def __init__(self, questions: Questions) -> None:
        super().__init__("questions-watch", "question", Question._read, sends_ready=True)
        self._questions = questions
        self._results: dict[str, None] = {}
        self._open: set[str] = set()
        self._unconfirmed: set[str] = set()
        self._prepared = False

    def prepare(self) -> Sequence[Question]:
        if not self._prepared:
            self._results = {question.id: None for question in self._questions.list() if not question.is_open}
            self._prepared = True
        self._unconfirmed = set(self._open)
        return ()

    def handle(self, event: ServerEvent) -> Sequence[Question]:
        questions = self._missed() if event.name == "ready" else super().handle(event)
        return [question for question in questions if self._is_news(question)]

    def _missed(self) -> Sequence[Question]:
        results = {question.id: question for question in self._questions.list() if not question.is_open}
        for id in self._unconfirmed - results.keys():
            if question := self._questions.get(id):
                results[id] = question
            else:
                self._open.discard(id)
        return [*results.values()]

    def _is_news(self, question: Question) -> bool:
        self._unconfirmed.discard(question.id)
        if question.id in self._results:
            return False
        if question.is_open:
            self._open.add(question.id)
        else:
            self._open.discard(question.id)
            self._results[question.id] = None
            if len(self._results) > _REMEMBERED_RESULTS:
                del self._results[next(iter(self._results))]
        return True
