"""Recognise the format of a bank statement from its first bytes."""

from __future__ import annotations

import re

_CFONB = re.compile(rb"\s*0[147][0-9A-Z]{5}[\x20-\x7e]{4}\d{5}(?:[A-Z]{3}|   )[\d ][\x20-\x7e]", re.ASCII)
_CAMT = re.compile(rb"camt\.05[2-4]\.|<(?:\w+:)?BkToCstmr")
_QIF = re.compile(rb"!(?:type|account|option)\b", re.IGNORECASE)


def detect_statement_format(data: bytes) -> str:
    """Return ``ofx``, ``cfonb``, ``camt`` or ``qif``; empty for anything else, such as a table."""
    start = data[:4_000].replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xff\xfe \t\r\n")
    if start[:9].upper() == b"OFXHEADER" or b"<OFX>" in start.upper():
        return "ofx"
    if _QIF.match(start):
        return "qif"
    if start.startswith(b"<"):
        return "camt" if _CAMT.search(start) else ""
    return "cfonb" if _CFONB.match(start) else ""
