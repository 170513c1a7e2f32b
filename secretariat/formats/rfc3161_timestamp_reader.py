"""Read the RFC 3161 time stamps that earlier versions requested, so that they still verify a minute book.

The signature is not checked here: ``openssl ts -verify`` does that, with the certificate of the authority.
"""

from __future__ import annotations

_SHA256 = bytes.fromhex("0609608648016503040201")
_TST_INFO = bytes.fromhex("2a864886f70d0109100104")


def read_stamp(data: bytes) -> str | None:
    """Return the SHA-256 digest of a time stamp response (RFC 3161, 2.4.2) in hexadecimal; None for other data."""
    try:
        ((_tag, answer),) = _parse_der(data)
        _status, (_tag, token) = _parse_der(answer)
        signed = _parse_der(_parse_der(_parse_der(token)[1][1])[0][1])
        (_tag, kind), (_tag, wrapped) = _parse_der(signed[2][1])
        _version, _policy, (_tag, imprint), *_rest = _parse_der(_parse_der(_parse_der(wrapped)[0][1])[0][1])
        (_tag, algorithm), (_tag, digest) = _parse_der(imprint)
    except (ValueError, IndexError):
        return None
    if kind != _TST_INFO or not algorithm.startswith(_SHA256):
        return None
    return digest.hex()


def _parse_der(data: bytes) -> list[tuple[int, bytes]]:
    """Return the consecutive (tag, value) pairs of DER data. Raises ``ValueError`` or ``IndexError``."""
    fields = []
    offset = 0
    while offset < len(data):
        tag = data[offset]
        size = data[offset + 1]
        offset = offset + 2
        if size & 0x80:
            size_end = offset + (size & 0x7F)
            size = int.from_bytes(data[offset:size_end])
            offset = size_end
        if offset + size > len(data):
            raise ValueError("cut short")
        fields.append((tag, data[offset : offset + size]))
        offset += size
    return fields
