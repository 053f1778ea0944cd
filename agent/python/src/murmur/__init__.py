"""A client for the Murmur swarm agent: `Client` blocks, and `AsyncClient` is the same for asyncio."""

from ._async.aggregates import AsyncAggregates
from ._async.application import AsyncApplication
from ._async.calls import AsyncCalls
from ._async.client import AsyncClient
from ._async.discovery import AsyncMembers, AsyncServices, AsyncTags
from ._async.entries import AsyncEntries
from ._async.events import AsyncEvents, AsyncQueries
from ._async.ledger import AsyncLedger
from ._async.locks import AsyncLock, AsyncLocks
from ._async.merging import AsyncCounter, AsyncExtreme, AsyncMap, AsyncSet
from ._async.pages import AsyncPages
from ._async.voting import AsyncQuestions
from ._async.watch import AsyncWatch
from ._blocking.aggregates import Aggregates
from ._blocking.application import Application
from ._blocking.calls import Calls
from ._blocking.client import Client
from ._blocking.discovery import Members, Services, Tags
from ._blocking.entries import Entries
from ._blocking.events import Events, Queries
from ._blocking.ledger import Ledger
from ._blocking.locks import Lock, Locks
from ._blocking.merging import Counter, Extreme, Map, Set
from ._blocking.pages import Pages
from ._blocking.voting import Questions
from ._blocking.watch import Watch
from ._worker import AsyncWorker, Worker
from .calls import Call, CallPart, CallResponse
from .errors import (
    CalleeBusy,
    CalleeTooOld,
    CalleeUnreachable,
    CallFailed,
    CallTimeout,
    Conflict,
    DeclineCall,
    Denied,
    InvalidProof,
    LockHeld,
    LockLost,
    MurmurError,
    NoInstance,
    NotFound,
    OutcomeUnknown,
    PartialAnswer,
    TooFewCopies,
    TransactionRefused,
    Unavailable,
    UnknownAgent,
)
from .messages import Event, Gap, Query, QueryResult, Question, Reply
from .proofs import AskedAgent, ProvenEntry, SignedProof, Signer, VerifiedProof, verify_proof
from .state import Change, Delete, Entry, Field, Holder, LedgerKey, LockState, Put, Snapshot
from .swarm import (
    Access,
    Aggregate,
    Candidate,
    Chosen,
    Coverage,
    Health,
    Instance,
    Leader,
    Member,
    Nearest,
    Service,
    Version,
)
from .writes import Batch, Fence, Transaction

__all__ = [
    "Access",
    "Aggregate",
    "Aggregates",
    "Application",
    "AskedAgent",
    "AsyncAggregates",
    "AsyncApplication",
    "AsyncCalls",
    "AsyncClient",
    "AsyncCounter",
    "AsyncEntries",
    "AsyncEvents",
    "AsyncExtreme",
    "AsyncLedger",
    "AsyncLock",
    "AsyncLocks",
    "AsyncMap",
    "AsyncMembers",
    "AsyncPages",
    "AsyncQueries",
    "AsyncQuestions",
    "AsyncServices",
    "AsyncSet",
    "AsyncTags",
    "AsyncWatch",
    "AsyncWorker",
    "Batch",
    "Call",
    "CallFailed",
    "DeclineCall",
    "CallPart",
    "CallResponse",
    "CallTimeout",
    "CalleeBusy",
    "CalleeTooOld",
    "CalleeUnreachable",
    "Calls",
    "Candidate",
    "Change",
    "Chosen",
    "Client",
    "Conflict",
    "Counter",
    "Coverage",
    "Delete",
    "Denied",
    "Entries",
    "Entry",
    "Event",
    "Events",
    "Extreme",
    "Fence",
    "Field",
    "Gap",
    "Health",
    "Holder",
    "Instance",
    "InvalidProof",
    "Leader",
    "Ledger",
    "LedgerKey",
    "Lock",
    "LockHeld",
    "LockLost",
    "LockState",
    "Locks",
    "Map",
    "Member",
    "Members",
    "MurmurError",
    "Nearest",
    "NoInstance",
    "NotFound",
    "OutcomeUnknown",
    "Pages",
    "PartialAnswer",
    "ProvenEntry",
    "Put",
    "Queries",
    "Query",
    "QueryResult",
    "Question",
    "Questions",
    "Reply",
    "Service",
    "Services",
    "Set",
    "SignedProof",
    "Signer",
    "Snapshot",
    "Tags",
    "TooFewCopies",
    "Transaction",
    "TransactionRefused",
    "Unavailable",
    "UnknownAgent",
    "VerifiedProof",
    "Version",
    "Watch",
    "Worker",
    "verify_proof",
]
