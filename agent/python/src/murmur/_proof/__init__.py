"""Verifies signed proofs, as docs/internals/protocol/proofs.md specifies. It needs the extra `proofs`."""

import os
from typing import TypeAlias

File: TypeAlias = str | bytes | os.PathLike[str]
"""The content of a file, or its `pathlib.Path`. A `str` is never a file's name."""
