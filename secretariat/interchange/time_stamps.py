"""Time stamps (RFC 3161): an authority signs that it was shown a digest at an instant.

Its signature is not checked here: ``openssl ts -verify`` does that, with the certificate of the authority.
"""

from __future__ import annotations

import secrets
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime

from secretariat.base.apart import Perished, ask
from secretariat.base.errors import EnvironmentFault, Refusal
from secretariat.base.i18n import N_

_BOOLEAN, _INTEGER, _OCTETS, _SEQUENCE = 0x01, 0x02, 0x04, 0x30
_SHA256 = bytes.fromhex("0609608648016503040201")
_TST_INFO = bytes.fromhex("2a864886f70d0109100104")
_LARGEST, _WAIT_S = 1 << 20, 20


@dataclass(frozen=True, slots=True, kw_only=True)
class Stamp:
    """What an answer says: the SHA-256 ``digest`` in 64 digits, the instant, and the number of the question."""

    digest: str
    at: datetime
    nonce: int | None


def ask_stamp(address: str, digest: str) -> tuple[bytes, datetime]:
    """Ask the authority at an address to stamp a digest, and nothing else; its answer as it came, and its instant.

    Raises ``Refusal`` for an address that is none, ``EnvironmentFault`` when no stamp of this digest comes back.
    """
    from http.client import HTTPException
    from urllib.request import Request, urlopen

    if not address.lower().startswith(("http://", "https://")):
        raise Refusal(N_("The address of a time stamping service begins with http:// or https://."))
    nonce = secrets.randbits(62) | 1 << 62
    try:
        request = Request(address, _question(digest, nonce), {"Content-Type": "application/timestamp-query"})
        with urlopen(request, timeout=_WAIT_S) as answer:
            data = answer.read(_LARGEST)
        told = list(ask(f"{__name__}:told", data))
    except (OSError, ValueError, HTTPException, Perished):
        told = []
    if [each[:2] for each in told] != [[digest, nonce]]:
        raise EnvironmentFault(
            N_("No time stamp came from {address}: check the address, or try again later."), address=address
        )
    return data, datetime.fromisoformat(told[0][2])


def told(data: bytes) -> Iterator[tuple[str, int | None, str]]:
    """In the process apart: what an answer says, if it is a stamp."""
    if (stamp := read_stamp(data)) is not None:
        yield stamp.digest, stamp.nonce, stamp.at.isoformat()


def read_stamp(data: bytes) -> Stamp | None:
    """The stamp in the answer of an authority (RFC 3161, 2.4.2); None for a refusal, and for anything else."""
    try:
        ((_tag, answer),) = _fields(data)
        _status, (_tag, token) = _fields(answer)
        signed = _fields(_fields(_fields(token)[1][1])[0][1])
        (_tag, kind), (_tag, wrapped) = _fields(signed[2][1])
        _version, _policy, (_tag, imprint), _serial, (_tag, at), *more = _fields(_fields(_fields(wrapped)[0][1])[0][1])
        (_tag, algorithm), (_tag, digest) = _fields(imprint)
        instant = datetime.strptime(f"{at[:14].decode()}+0000", "%Y%m%d%H%M%S%z").astimezone(UTC)
    except (ValueError, IndexError):
        return None
    if kind != _TST_INFO or not algorithm.startswith(_SHA256):
        return None
    nonce = next((int.from_bytes(value) for tag, value in more if tag == _INTEGER), None)
    return Stamp(digest=digest.hex(), at=instant, nonce=nonce)


def _question(digest: str, nonce: int) -> bytes:
    imprint = _field(_SEQUENCE, _field(_SEQUENCE, _SHA256 + b"\x05\x00") + _field(_OCTETS, bytes.fromhex(digest)))
    version, with_certificate = _field(_INTEGER, b"\x01"), _field(_BOOLEAN, b"\xff")
    return _field(_SEQUENCE, version + imprint + _field(_INTEGER, nonce.to_bytes(8)) + with_certificate)


def _field(tag: int, value: bytes) -> bytes:
    """In DER, of less than 128 bytes."""
    return bytes((tag, len(value))) + value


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
