"""The codec of frames."""

import random

from murmur._frames import CALL, Frame, FrameParser, encode


def test_a_frame_has_the_specified_bytes() -> None:
    assert (
        encode(CALL, 258, [b"ab", b""], b"!").hex(" ")
        == "00 00 00 11 01 00 00 00 00 00 00 01 02 02 00 02 61 62 00 00 21"
    )


def test_each_frame_is_parsed_as_soon_as_it_is_whole_however_the_bytes_are_split() -> None:
    for chance in map(random.Random, range(200)):
        frames, ends, data = [], [], b""
        for _ in range(8):
            texts = ["ü" * chance.choice([0, 1, 200]) for _ in range(chance.randrange(4))]
            frames.append(
                frame := Frame(
                    chance.randrange(256), chance.getrandbits(64), texts, chance.randbytes(chance.choice([0, 1, 900]))
                )
            )
            data += encode(frame.kind, frame.id, [text.encode() for text in texts], frame.body)
            ends.append(len(data))
        parser, parsed, at = FrameParser(), list[Frame](), 0
        while at < len(data):
            parsed += parser.feed(data[at : (at := at + chance.choice([1, 1, 3, 14, 2000]))])
            assert parsed == frames[: sum(end <= at for end in ends)]
