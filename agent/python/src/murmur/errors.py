"""The errors of the client. All derive from `MurmurError`."""


class MurmurError(Exception):
    """A failed request.

    `kind` is the problem's kind in the HTTP API, such as `no-ledger`, or one of the client's own, such as
    `unreachable`. `status` is the HTTP status, or 0 without a response.
    """

    may_have_run = False
    """After `calls.call`: whether a worker may have started the call."""

    retry_after = 0.0
    """The seconds for which the agent has asked not to repeat the request."""

    def __init__(self, message: str, kind: str = "", status: int = 0) -> None:
        super().__init__(message)
        self.kind = kind
        self.status = status


class Unavailable(MurmurError):
    """The agent could not serve the request before the timeout. Nothing was changed, so it is safe to retry."""


class OutcomeUnknown(MurmurError):
    """The write may have been applied, or may still be. Read the state before you repeat it."""

    may_have_run = True


class TooFewCopies(MurmurError):
    """Too few agents confirmed the write in time. It stays in effect, and keeps spreading."""


class Conflict(MurmurError):
    """A condition did not hold, or the request contradicts the current state. Nothing was changed."""


class TransactionRefused(Conflict):
    """A step of a transaction failed, so none was applied. `step` is its index, and `key` its key."""

    def __init__(self, message: str, step: int = 0, key: str = "") -> None:
        super().__init__(message, "refused", 200)
        self.step = step
        self.key = key


class NotFound(MurmurError):
    """What the request names does not exist, or the agent does not run that feature."""


class Denied(MurmurError):
    """The token is missing or unknown, or the caller may not do this."""


class LockHeld(MurmurError):
    """Others held the lock until the wait ended."""


class LockLost(MurmurError):
    """The lock is no longer held, and another program may have it."""


class PartialAnswer(MurmurError):
    """A list or an aggregate would lack a part of the swarm. Pass `partial=True` to accept that."""


class InvalidProof(MurmurError):
    """The file is no valid proof, or does not meet the verifier's conditions."""

    def __init__(self, message: str) -> None:
        super().__init__(message, "invalid-proof")


class UnknownAgent(NotFound):
    """No live agent has the name or id that the call is for."""


class NoInstance(Unavailable):
    """No worker serves the call, or none meets its conditions."""


class CalleeBusy(Unavailable):
    """The workers have as many calls as they take. With `wait=True`, a call waits for a place."""


class CalleeUnreachable(Unavailable):
    """The callee's agent did not respond, and the call did not start."""


class CalleeTooOld(MurmurError):
    """Never raised. It remains for programs that catch it."""


class CallFailed(MurmurError):
    """The call ran, and its worker reported an error. A worker that raises it fails its call with just this message."""

    may_have_run = True


class DeclineCall(Exception):
    """A worker raises it for a call with which it has done nothing. The call may then go to another worker."""


class CallTimeout(OutcomeUnknown):
    """The call's deadline passed, and it is cancelled."""
