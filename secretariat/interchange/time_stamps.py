"""Read the RFC 3161 time stamps that earlier versions requested, so that they still verify a register.

The signature is not checked here: ``openssl ts -verify`` does that, with the certificate of the authority.
"""

from __future__ import annotations

_SHA256 = bytes.fromhex("0609608648016503040201")
_TST_INFO = bytes.fromhex("2a864886f70d0109100104")


def read_stamp(data: bytes) -> str | None:
    """Return the SHA-256 digest of a time stamp response (RFC 3161, 2.4.2) in hexadecimal; None for other data."""
    try:
        ((_tag, answer),) = _fields(data)
        _status, (_tag, token) = _fields(answer)
        signed = _fields(_fields(_fields(token)[1][1])[0][1])
        (_tag, kind), (_tag, wrapped) = _fields(signed[2][1])
        _version, _policy, (_tag, imprint), *_rest = _fields(_fields(_fields(wrapped)[0][1])[0][1])
        (_tag, algorithm), (_tag, digest) = _fields(imprint)
    except (ValueError, IndexError):
        return None
    if kind != _TST_INFO or not algorithm.startswith(_SHA256):
        return None
    return digest.hex()


def _fields(data: bytes) -> list[tuple[int, bytes]]:
    """The tags and values that follow each other in DER. Raises ``ValueError`` and ``IndexError``."""
    found, at = [], 0
    while at < len(data):
        tag, size, at = data[at], data[at + 1], at + 2
        if size & 0x80:
            size, at = int.from_bytes(data[at : at + (size & 0x7F)]), at + (size & 0x7F)
        if at + size > len(data):
            raise ValueError("cut short")
        found.append((tag, data[at : at + size]))
        at += size
    return found
