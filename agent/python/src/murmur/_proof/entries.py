"""Entries, their seals, and their paths to a swarm root."""

from .encoding import Reader, digest, identity, is_signed, require

INLINE, REFERENCE, TOMBSTONE = range(3)
_VALUE_BYTES = {INLINE: (0, 16_384), REFERENCE: (40, 40), TOMBSTONE: (0, 0)}
_SWARM_SCOPE = 2
_EMPTY_END, _OTHER_END, _OWN_END = 4, 5, 6
_NO_HASH = bytes(32)


def split_key(key: bytes) -> tuple[list[bytes], bytes]:
    """Returns the writers that a key names, if it is owned, and its name."""
    if key[:2] == b"\0\1" and key[18:]:
        return [key[2:18]], key[18:]
    if key[:2] == b"\0\2" and key[2:] and 2 <= key[2] <= 16:
        end = 3 + 16 * key[2]
        writers = [key[start : start + 16] for start in range(3, end, 16)]
        if key[end:] and writers == sorted(set(writers)):
            return writers, key[end:]
    return [], key


class CheckedEntry:
    """An entry of scope `swarm` under `key`, with a valid seal or none, from an agent that may write it."""

    def __init__(self, encoded: bytes, key: bytes) -> None:
        fields = Reader(encoded, "the entry")
        seal_bytes = fields.number(1, 0, 225)
        self.version = fields.number(8, 1)
        self.owner = fields.take(8)
        scope, self.kind = divmod(fields.number(1), 4)
        fields.check(self.kind in _VALUE_BYTES)
        key_bytes, value_bytes = fields.number(2), fields.number(2, *_VALUE_BYTES[self.kind])
        require(fields.take(key_bytes) == key and scope == _SWARM_SCOPE, "the entry has another key or scope")
        self.value = fields.take(32 if self.kind == REFERENCE else value_bytes)
        self.size = fields.number(8, 1) if self.kind == REFERENCE else value_bytes
        self.content_hash = digest("entry", fields.since(1))
        seal = fields.take(seal_bytes)
        fields.end()
        self.public_key = seal[:32]
        self.writer = identity(self.public_key) if seal else b""
        if seal:
            is_valid = _seals(seal, self.content_hash) and self.writer.startswith(self.owner)
            require(is_valid, "the entry's seal is not valid")
        writers, name = split_key(key)
        # As for an absent key, the signers vouch that it was the authority that deleted an owned one.
        is_deletion = bool(seal) and self.kind == TOMBSTONE and not name.startswith(b"murmur/")
        if writers and not is_deletion:
            may_write = any(writer.startswith(self.writer or self.owner) for writer in writers)
            require(may_write, "the entry is not from one of its key's writers")


def _seals(seal: bytes, subject: bytes) -> bool:
    fields = Reader(seal, "the entry's seal")
    public_key, signature = fields.take(32), fields.take(64)
    if len(seal) > fields.offset:
        leaf, last = divmod(fields.number(1), 16)
        fields.check(last + 1 in (2, 4, 8, 16) and leaf <= last)
        for level in range(last.bit_length()):
            subject = _parent("seals", subject, fields.take(32), leaf >> level & 1)
    fields.end()
    return is_signed(public_key, subject, signature)


def swarm_root(path: bytes, key: bytes, entry: CheckedEntry | None) -> bytes:
    """Returns the root that a path leads to, if it shows this entry at the key's position, or nothing for `None`."""
    position = int.from_bytes(digest("key", key)) & ~(1 << 255)
    fields = Reader(path, "a path")
    end = fields.number(1, _EMPTY_END, _OWN_END)
    fields.number(8, 0, 0)  # the watermark
    depth = fields.number(2, 0, 255)
    bitmap, unused = divmod(int.from_bytes(fields.take((depth + 7) // 8)), 1 << (-depth % 8))
    fields.check(not unused and (bitmap & 1 or not depth))
    siblings = [fields.take(32) for _ in range(bitmap.bit_count())]
    fields.check(_NO_HASH not in siblings)
    content_hash = b"" if end == _EMPTY_END else fields.take(32)
    found = int.from_bytes(fields.take(32)) if end == _OTHER_END else position
    fields.end()

    # The first bit of a position selects the swarm half, and is no step.
    steps = position >> (255 - depth)
    if end == _OTHER_END:
        require(found != position and found >> (255 - depth) == steps, "a path does not lead to the key")
    shown = content_hash if end == _OWN_END else None
    require(shown == (entry.content_hash if entry else None), "a path does not show what the file claims")
    node = _NO_HASH if end == _EMPTY_END else digest("trie leaf", found.to_bytes(32) + content_hash)
    for level in range(depth):
        node = _parent("trie node", node, siblings.pop() if bitmap >> level & 1 else _NO_HASH, steps >> level & 1)
    return digest("swarm root", node)


def _parent(use: str, node: bytes, sibling: bytes, is_right: int) -> bytes:
    return digest(use, sibling + node if is_right else node + sibling)
