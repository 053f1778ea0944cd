"""The frames of `murmur-calls/1`, without any I/O."""

import struct
from collections.abc import Sequence
from typing import NamedTuple

CALL, CANCEL, RESPONSE, FAILURE, READY, PART, CREDIT, STREAM, MOVE = 1, 2, 3, 4, 5, 6, 7, 8, 10
# A sender stops once its parts without credit cost a window. Each costs this much besides its length.
WINDOW, PART_COST = 16_384, 64

_HEAD = struct.Struct(">IBQB")


class Frame(NamedTuple):
    kind: int
    id: int
    texts: list[str]
    body: bytes


def encode(kind: int, id: int, texts: Sequence[bytes] = (), body: bytes = b"") -> bytes:
    prefixed = b""
    for text in texts:
        prefixed += len(text).to_bytes(2) + text
    return _HEAD.pack(_HEAD.size - 4 + len(prefixed) + len(body), kind, id, len(texts)) + prefixed + body


class FrameParser:
    def __init__(self) -> None:
        self._rest: list[bytes] = []
        self._missing = 0

    def feed(self, chunk: bytes) -> list[Frame]:
        self._rest.append(chunk)
        self._missing -= len(chunk)
        if self._missing > 0:
            return []  # a long frame is joined only once
        data, start, frames = b"".join(self._rest), 0, []
        while (end := start + _HEAD.size) <= len(data):
            at, (length, kind, id, count) = end, _HEAD.unpack_from(data, start)
            if (end := start + 4 + length) > len(data):
                break
            texts = []
            for _ in range(count):
                text = at + 2
                at = text + (data[at] << 8 | data[at + 1])
                texts.append(data[text:at].decode())
            frames.append(Frame(kind, id, texts, data[at:end]))
            start = end
        self._rest, self._missing = [data[start:]] if start < len(data) else [], end - len(data)
        return frames
