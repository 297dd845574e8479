"""Attachments that are large enough to test the containers' memory limits."""

import random
import struct
import zlib
from pathlib import Path

VOICE = Path("crates/media/tests/recordings/chromium.webm").read_bytes()


def video(megabytes: int) -> bytes:
    return b"\0\0\0\x10ftypmp42\0\0\0\0" + random.randbytes(megabytes * 1_000_000)


def photo(width: int, height: int) -> bytes:
    """A striped RGB PNG."""
    chunks = (
        b"IHDR" + struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0),
        b"IDAT" + zlib.compress((b"\0" + random.randbytes(width * 3)) * height),
        b"IEND",
    )
    framed = (struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk)) for chunk in chunks)
    return b"\x89PNG\r\n\x1a\n" + b"".join(framed)
