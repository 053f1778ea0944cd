"""Armour, binary fields, hashes and signatures."""

import base64
import binascii
import os
import re
import zlib

from blake3 import blake3
from nacl.exceptions import BadSignatureError
from nacl.signing import VerifyKey

from ..errors import InvalidProof
from . import File

FILE_BYTES_MAX = 1 << 20


def require(condition: object, otherwise: str) -> None:
    if not condition:
        raise InvalidProof(otherwise)


def digest(use: str, content: bytes) -> bytes:
    return blake3(content, derive_key_context=f"murmur 2026 v1 {use}").digest()


def identity(public_key: bytes) -> bytes:
    return digest("identity", public_key)[:16]


def agent_id(public_key: bytes) -> str:
    return identity(public_key)[:8].hex()


def is_signed(public_key: bytes, subject: bytes, signature: bytes) -> bool:
    try:
        VerifyKey(public_key).verify(subject, signature)
    except BadSignatureError:
        return False
    return True


def unarmour(file: File, title: str, what: str, bytes_max: int = FILE_BYTES_MAX, *marks: str) -> list[bytes]:
    """Returns the content of each block with this title, of which there is at least one.

    Each block has one of each of the `marks`. A further one shows that a block has lost its first line.
    """
    hint = ""
    if isinstance(file, os.PathLike):
        with open(file, "rb") as stream:
            file = stream.read(bytes_max + 1)
    elif isinstance(file, str):
        hint = "" if "\n" in file else ": pass its content, or its name as a pathlib.Path"
        file = file[: bytes_max + 1].encode(errors="replace")
    require(len(file) <= bytes_max, f"{what} is larger than {bytes_max >> 20} MiB")
    text = file.decode("latin-1").replace("\0", "")  # which also reads UTF-16
    require(not re.match("[^!-~]*{", text), f"{what} is JSON: pass its field `file`, or use `murmur verify`")
    _, *blocks = text.split(f"-----BEGIN MURMUR {title}-----")
    if not blocks:
        if other := re.search("-----BEGIN MURMUR ([A-Z ]{1,40})-----", text):
            raise InvalidProof(f"{what} contains a murmur {other[1].lower()}, not a murmur {title.lower()}")
        raise InvalidProof(f"{what} contains no murmur {title.lower()}{hint}")
    require(all(text.count(mark) <= len(blocks) for mark in marks), f"{what} is damaged: a part of it is missing")
    contents = []
    for block in blocks:
        lines, end, _ = block.partition(f"-----END MURMUR {title}-----")
        require(end, f"{what} is truncated: its last lines are missing")
        letters = re.sub("[^!-~]|>", "", lines)
        try:
            decoded = base64.b64decode(letters + "=" * (-len(letters) % 4), validate=True)
        except binascii.Error:
            decoded = b""
        content, checksum = decoded[:-4], decoded[-4:]
        require(zlib.crc32(content).to_bytes(4) == checksum, f"{what} is damaged: a character is missing or changed")
        contents.append(content)
    return contents


class Reader:
    """Reads the fields of a structure, and refuses any encoding but the canonical one."""

    def __init__(self, content: bytes, what: str) -> None:
        self._content = content
        self._what = what
        self.offset = 0

    def check(self, condition: object, otherwise: str = "a field is out of range") -> None:
        if not condition:
            raise InvalidProof(f"{self._what} is malformed: {otherwise}")

    def since(self, start: int) -> bytes:
        return self._content[start : self.offset]

    def take(self, length: int) -> bytes:
        self.offset += length
        self.check(self.offset <= len(self._content), "bytes are missing")
        return self.since(self.offset - length)

    def number(self, length: int, least: int = 0, most: int = 2**63 - 1) -> int:
        number = int.from_bytes(self.take(length))
        self.check(least <= number <= most)
        return number

    def sized(self, least: int = 0, most: int = 0xFFFF) -> bytes:
        return self.take(self.number(2, least, most))

    def text(self, most: int) -> str:
        text = self.sized(0, most).decode(errors="replace")
        self.check("\ufffd" not in text, "a name is not UTF-8")
        return text

    def end(self) -> None:
        self.check(self.offset == len(self._content), "bytes follow its end")
