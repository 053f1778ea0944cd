# Generated from _async/aggregates.py by tools/generate.py. Do not edit.
"""Figures over the values that all agents report."""

from collections.abc import Sequence
from decimal import Decimal

from .._wire import Document, escape, query
from ..errors import PartialAnswer, Unavailable
from ..swarm import Aggregate
from .connection import Connection
from .watch import Feed, Watch


class Aggregates:
    """Each agent reports a value under a name, and the aggregate of that name summarises them."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def define(self, name: str, shape: str = "plain", *, publish: bool = False) -> None:
        """Defines an aggregate. The shapes are `plain`, `top:K`, `histogram`, `distinct` and `text`."""
        self._connection.send("PUT", _target(name) + query(**{"with": shape}, publish=publish), "idempotent")

    def delete(self, name: str) -> None:
        self._connection.find(_target(name), "DELETE")

    def list(self) -> dict[str, str]:
        """Returns the shape of each aggregate, by name."""
        return {d["name"]: d["shape"] for d in (self._connection.get("aggregates"))["aggregates"]}

    def get(
        self, name: str, *, quantiles: Sequence[float] = (), fresh: bool = False, partial: bool = False
    ) -> Aggregate:
        """Returns the figures. With `fresh`, the agent gathers them even if they are published.

        Raises `PartialAnswer` if they still cover only a part of the swarm after `timeout`, unless `partial` is set.
        """
        target = _target(name) + query(quantiles=_fractions(quantiles), fresh=fresh, partial=partial)
        try:
            return Aggregate._read(self._connection.get(target))
        except Unavailable as error:
            if error.kind == "partial":
                raise PartialAnswer(str(error), error.kind, error.status) from None
            raise

    def watch(self, name: str, *, quantiles: Sequence[float] = (), partial: bool = False) -> Watch[Aggregate | None]:
        """Delivers the current figures and each change, or `None` when the aggregate is deleted.

        Figures that cover only a part of the swarm are skipped, unless `partial` is set.
        """
        target = _target(name) + "/watch" + query(quantiles=_fractions(quantiles), partial=partial)
        return Watch(self._connection, Feed(target, "aggregate", _figures))

    def report(self, name: str, value: float | str) -> None:
        """Reports this agent's number, to six decimal places, or its text for the shape `text`."""
        body = value if isinstance(value, str) else f"{Decimal(value):.6f}"
        target = _target(name) + "/value" + query(text=isinstance(value, str))
        self._connection.send("PUT", target, "idempotent", body.encode())

    def withdraw(self, name: str) -> None:
        self._connection.send("DELETE", _target(name) + "/value", "idempotent")


def _target(name: str) -> str:
    return f"aggregates/{escape(name)}"


def _fractions(quantiles: Sequence[float]) -> str | None:
    return ",".join(map(str, quantiles)) or None


def _figures(document: Document) -> Aggregate | None:
    return Aggregate._read(document) if "figures" in document else None
