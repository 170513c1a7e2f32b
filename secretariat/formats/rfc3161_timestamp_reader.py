"""Read the RFC 3161 time stamps that earlier versions requested, so that they still verify a minute book.

The signature is not checked here: ``openssl ts -verify`` does that, with the certificate of the authority.
"""

from __future__ import annotations

_SHA256 = bytes.fromhex("0609608648016503040201")
_TST_INFO = bytes.fromhex("2a864886f70d0109100104")


def read_stamp(data: bytes) -> str | None:
    """Return the SHA-256 digest of a time stamp response (RFC 3161, 2.4.2) in hexadecimal; None for other data."""
    try:
        (response,) = _parse_der(data)
        _status, token = _parse_der(response)
        _token_type, explicit_content, *_rest = _parse_der(token)
        signed_data, *_rest = _parse_der(explicit_content)

        _version, _digest_algorithms, content_info, *_rest = _parse_der(signed_data)
        kind, explicit_octets = _parse_der(content_info)
        octets, *_rest = _parse_der(explicit_octets)
        stamp_info, *_rest = _parse_der(octets)

        _version, _policy, imprint, *_rest = _parse_der(stamp_info)
        algorithm, digest = _parse_der(imprint)
    except (ValueError, IndexError):
        return None
    if kind != _TST_INFO or not algorithm.startswith(_SHA256):
        return None
    return digest.hex()


def _parse_der(data: bytes) -> list[bytes]:
    """Return the consecutive values of DER data, without their tags. Raises ``ValueError`` or ``IndexError``."""
    fields = []
    offset = 0
    while offset < len(data):
        size = data[offset + 1]  # after the tag
        offset += 2
        if size & 0x80:  # the long form: the other bits count the bytes of the size
            size_end = offset + (size & 0x7F)
            size = int.from_bytes(data[offset:size_end])
            offset = size_end
        if offset + size > len(data):
            raise ValueError("cut short")
        fields.append(data[offset : offset + size])
        offset += size
    return fields
