"""Figures over the values that all agents report."""

from collections.abc import Sequence
from decimal import Decimal

from .._wire import Document, escape, query
from ..errors import PartialAnswer, Unavailable
from ..swarm import Aggregate
from .connection import AsyncConnection
from .watch import AsyncFeed, AsyncWatch


class AsyncAggregates:
    """Each agent reports a value under a name, and the aggregate of that name summarises them."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def define(self, name: str, shape: str = "plain", *, publish: bool = False) -> None:
        """Defines an aggregate. The shapes are `plain`, `top:K`, `histogram`, `distinct` and `text`."""
        await self._connection.send("PUT", _target(name) + query(**{"with": shape}, publish=publish), "idempotent")

    async def delete(self, name: str) -> None:
        await self._connection.find(_target(name), "DELETE")

    async def list(self) -> dict[str, str]:
        """Returns the shape of each aggregate, by name."""
        return {d["name"]: d["shape"] for d in (await self._connection.get("aggregates"))["aggregates"]}

    async def get(
        self, name: str, *, quantiles: Sequence[float] = (), fresh: bool = False, partial: bool = False
    ) -> Aggregate:
        """Returns the figures. With `fresh`, the agent gathers them even if they are published.

        Raises `PartialAnswer` if they still cover only a part of the swarm after `timeout`, unless `partial` is set.
        """
        target = _target(name) + query(quantiles=_fractions(quantiles), fresh=fresh, partial=partial)
        try:
            return Aggregate._read(await self._connection.get(target))
        except Unavailable as error:
            if error.kind == "partial":
                raise PartialAnswer(str(error), error.kind, error.status) from None
            raise

    def watch(
        self, name: str, *, quantiles: Sequence[float] = (), partial: bool = False
    ) -> AsyncWatch[Aggregate | None]:
        """Delivers the current figures and each change, or `None` when the aggregate is deleted.

        Figures that cover only a part of the swarm are skipped, unless `partial` is set.
        """
        target = _target(name) + "/watch" + query(quantiles=_fractions(quantiles), partial=partial)
        return AsyncWatch(self._connection, AsyncFeed(target, "aggregate", _figures))

    async def report(self, name: str, value: float | str) -> None:
        """Reports this agent's number, to six decimal places, or its text for the shape `text`."""
        body = value if isinstance(value, str) else f"{Decimal(value):.6f}"
        target = _target(name) + "/value" + query(text=isinstance(value, str))
        await self._connection.send("PUT", target, "idempotent", body.encode())

    async def withdraw(self, name: str) -> None:
        await self._connection.send("DELETE", _target(name) + "/value", "idempotent")


def _target(name: str) -> str:
    return f"aggregates/{escape(name)}"


def _fractions(quantiles: Sequence[float]) -> str | None:
    return ",".join(map(str, quantiles)) or None


def _figures(document: Document) -> Aggregate | None:
    return Aggregate._read(document) if "figures" in document else None
