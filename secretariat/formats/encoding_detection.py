"""Detect a text file's encoding among those that French programs write."""

from __future__ import annotations

import codecs
import re
from itertools import islice

from secretariat.core.i18n import N_
from secretariat.formats.table_types import UnreadableFileError

_BOMS = (
    (codecs.BOM_UTF8, "utf-8-sig"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)
_SAMPLE_SIZE = 65_536
_MAX_CHECKED_RUNS = 10_000  # of non-ASCII bytes

# à â ç è é ê ë î ï ô û ü ù in cp850, each after a letter: in cp1252 these bytes are typographic signs or nothing.
# 0x92 (’), 0x9C (œ) and 0x94 (”) are left out: cp1252 files are full of them.
_CP850_ACCENT = re.compile(
    rb"[A-Za-z][\x81-\x83\x85\x87-\x8c\x93\x96\x97](?=[A-Za-z])|[A-Za-z][\x82\x8a](?![\x80-\xff])"
    rb"|[\s;,\"]\x82(?=[A-Za-z\s])"
)
_CP850_ONLY = re.compile(rb"[\x81\x8d\x8f\x90\x9d]|[A-Za-z]\xf8(?![A-Za-z\x80-\xff])")
_CP1252_ACCENT = re.compile(rb"[A-Za-z][\xc0-\xf7\xf9-\xff]|[\xc0-\xf7\xf9-\xff][A-Za-z]")
_UNDEFINED_IN_CP1252 = (b"\x81", b"\x8d", b"\x8f", b"\x90", b"\x9d")
_UTF8_SEQUENCE = re.compile(rb"[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}")
_NOT_ASCII = re.compile(rb"[\x80-\xff]+")

# Mojibake, UTF-8 that was read as cp1252 and saved again: « Ã© » for « é », « â€™ » for « ’ ».
# Limited to European letters and signs, because valid text (« É : ») also has accents before a no-break space.
_CONTINUATION_CHARS = "".join(
    bytes([code]).decode("cp1252", "replace").replace("\ufffd", chr(code)) for code in range(128, 192)
)
_MOJIBAKE = re.compile(f"[\u00c2-\u00c5][{_CONTINUATION_CHARS}]|\u00e2[\u20ac\u201a\u201e][{_CONTINUATION_CHARS}]")


def fix_mojibake(text: str) -> str:
    """Repair the accents that another program broke by reading UTF-8 as cp1252."""
    return _MOJIBAKE.sub(_redecode, text) if "\u00c3" in text or "\u00e2\u20ac" in text else text


def _redecode(match: re.Match[str]) -> str:
    broken = match.group()
    data = b"".join(bytes([ord(char)]) if ord(char) < 256 else char.encode("cp1252") for char in broken)
    return data.decode("utf-8", "ignore") or broken


def decode_text(data: bytes, encoding: str | None = None) -> tuple[str, str]:
    """Decode a text file and return (text, codec name); the codec is guessed unless given.

    Tries a byte order mark, NUL bytes (UTF-16), strict UTF-8, then cp1252 or cp850 by the position of accents. Byte
    order marks inside concatenated files are removed. Raises ``UnreadableFileError`` with the first bad line.
    """
    chosen = _normalize_codec_name(encoding) if encoding else guess_encoding(data)
    start = 0
    for mark, name in _BOMS:
        if data.startswith(mark) and (chosen == name or name.startswith(chosen) or chosen in ("utf-16", "utf-8")):
            start = len(mark)
            chosen = name
            break

    codec = "utf-8" if chosen == "utf-8-sig" else chosen
    try:
        text = str(memoryview(data)[start:], codec)
    except UnicodeDecodeError as error:
        newline = "\n".encode(codec)
        line = data.count(newline, start, start + error.start) + 1
        raise UnreadableFileError(
            N_(
                "Line {line} contains characters that are not {encoding}. Save the file again as “CSV UTF-8”, or "
                "choose another encoding."
            ),
            line=line,
            encoding=codec.upper(),
        ) from None

    nul = text.find("\0")
    if nul >= 0:
        raise UnreadableFileError(
            N_("Line {line} holds unreadable characters: the file is damaged. Save or export it again."),
            line=text.count("\n", 0, nul) + 1,
        )
    return text.replace("\ufeff", ""), chosen


def guess_encoding(data: bytes) -> str:
    """Return the likeliest codec name for the bytes; never fails, even on undecodable data."""
    for mark, name in _BOMS:
        if data.startswith(mark):
            return name

    sample = data[:_SAMPLE_SIZE]
    if b"\0" in sample:
        pairs = max(len(sample) // 2, 1)
        even = sample[0::2].count(0)
        odd = sample[1::2].count(0)
        # Western text has a NUL in nearly every pair, on one side only; anything else is not text.
        if odd > pairs * 0.6 and even < pairs * 0.2:
            return "utf-16-le"
        if even > pairs * 0.6 and odd < pairs * 0.2:
            return "utf-16-be"

    try:
        data.decode("utf-8")
    except UnicodeDecodeError as error:
        # A sample that starts at the first accent is enough.
        start = max(error.start - 1, 0)
        sample = data[start : start + 4 * _SAMPLE_SIZE]
        if _is_damaged_utf8(data[: error.start + 4 * _SAMPLE_SIZE]):
            return "utf-8"
        undefined = any(byte in data for byte in _UNDEFINED_IN_CP1252)
        return _guess_single_byte(sample, undefined)
    return "utf-8"


def _is_damaged_utf8(data: bytes) -> bool:
    # cp1252 text rarely forms UTF-8 sequences by chance, so three valid ones per invalid one mean UTF-8.
    good = broken = 0
    for run in islice(_NOT_ASCII.finditer(data), _MAX_CHECKED_RUNS):
        rest, count = _UTF8_SEQUENCE.subn(b"", run.group())
        good += count
        if rest:
            broken += 1
    return good >= 3 and good > 3 * broken


def _guess_single_byte(sample: bytes, has_undefined: bool) -> str:
    as_850 = len(_CP850_ACCENT.findall(sample)) + 3 * len(_CP850_ONLY.findall(sample))
    as_1252 = len(_CP1252_ACCENT.findall(sample))
    return "cp850" if as_850 > as_1252 or (has_undefined and as_850) else "cp1252"


def _normalize_codec_name(encoding: str) -> str:
    try:
        name = codecs.lookup(encoding).name
    except LookupError:
        raise UnreadableFileError(
            N_("The encoding “{encoding}” is unknown: choose UTF-8, CP1252, CP850 or UTF-16."), encoding=encoding
        ) from None
    return {"utf-16": "utf-16-le", "latin-1": "cp1252", "iso8859-1": "cp1252"}.get(name, name)
