"""Decode a text file, and repair the accents that another program broke."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import N_
from secretariat.formats.table_types import UnreadableFileError

USUAL_ENCODINGS = ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp1252")
LIST_ENCODINGS = (*USUAL_ENCODINGS, "mac-roman", "cp850")
"""Excel also saves lists as « CSV (Macintosh) » and « CSV (DOS) », which banks do not."""

# How UTF-8's first bytes look in cp1252 and Mac Roman. ftfy takes a third of a second per megabyte, even of sound text.
_BROKEN_ACCENT_SIGNS = ("Ã", "Â", "Å", "â€", "â‚", "ï»", "√", "‚Ä")


def decode_text(
    data: bytes, encoding: str | None = None, candidates: Sequence[str] = LIST_ENCODINGS
) -> tuple[str, str]:
    """Return (text without byte order marks, codec name); unless given, the codec is one of ``candidates``.

    Raises ``UnreadableFileError`` for a file that is not text, or not in that encoding.
    """
    import chardet

    if not encoding:
        detection = chardet.detect(data, max_bytes=len(data) or 1, include_encodings=candidates, compat_names=False)
        encoding = detection["encoding"]
    if encoding is None:
        raise UnreadableFileError(N_("This file holds unreadable characters: it is damaged. Save or export it again."))

    try:
        return data.decode(encoding).replace("\ufeff", ""), encoding
    except LookupError:
        raise UnreadableFileError(
            N_("The encoding “{encoding}” is unknown: choose UTF-8, CP1252, MacRoman, CP850 or UTF-16."),
            encoding=encoding,
        ) from None
    except UnicodeError as error:
        raise UnreadableFileError(
            N_(
                "Line {line} contains characters that are not {encoding}. Save the file again as “CSV UTF-8”, or "
                "choose another encoding."
            ),
            line=data.count(b"\n", 0, getattr(error, "start", 0)) + 1,
            encoding=encoding.upper(),
        ) from None


def may_have_broken_accents(text: str) -> bool:
    return any(sign in text for sign in _BROKEN_ACCENT_SIGNS)


def fix_broken_accents(text: str) -> str:
    """Repair UTF-8 that was read in another encoding and saved again: « Ã© » becomes « é »."""
    if not may_have_broken_accents(text):
        return text

    from ftfy import fix_encoding

    lines = (fix_encoding(line) if may_have_broken_accents(line) else line for line in text.split("\n"))
    return "\n".join(lines).replace("\ufeff", "")
