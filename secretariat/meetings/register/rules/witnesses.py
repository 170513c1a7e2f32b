"""Fingerprints outside the file: how papers print them, and how they are found again in a text (decision 050).

A paper bears its own fingerprint in one piece, and quotes that of another in groups of eight.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date

from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.meetings.register.rules import SealKind, grouped

SHORTEST = 16
"""Digits of a typed fingerprint: to make another content with the same first sixteen takes 2⁶⁴ tries."""

_PRINTED = re.compile(
    r"SHA.?256[\s:]*(?P<own>[0-9a-f]{64})(?![0-9a-f])|(?<![0-9a-z])(?P<quoted>[0-9a-f]{8}(?:[\s>]+[0-9a-f]{8}){7})\b"
)
_TYPED = re.compile(rf"[0-9a-f]{{{SHORTEST},64}}")


class NoFingerprint(Refusal):
    """What was typed, or the paper that was chosen, holds no fingerprint."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Borne:
    """A fingerprint that something outside the file bears, or its first digits.

    ``page`` is the text of the page whose own fingerprint it is, ``pdf_digest`` that of the PDF which a seat saw with
    it, and ``about`` what the seat called it.
    """

    fingerprint: str
    page: str = ""
    pdf_digest: str = ""
    about: str = ""


def signed_name(kind: SealKind, reference: str, signed_on: date) -> str:
    """« Procès-verbal 2027-AGO-01, signé le 24/06/2027 »."""
    if kind is SealKind.MINUTES:
        return _("Minutes {reference}, signed on {date}", reference=reference, date=short_date(signed_on))
    return _("Erratum to {reference}, signed on {date}", reference=reference, date=short_date(signed_on))


def sealed_name(number: int) -> str:
    """« Registre des procès-verbaux, n° 3 »."""
    return _("Register of minutes, no. {number}", number=number)


def own_mark(name: str, fingerprint: str) -> str:
    """What each page of a signed paper says at its foot."""
    return f"{name} · SHA-256 {fingerprint}"


def quoted_mark(name: str, fingerprint: str) -> str:
    """How another paper names it."""
    return f"{name} · SHA-256 {grouped(fingerprint)}"


def borne_by(page: str) -> list[Borne]:
    """The fingerprints in the text of one page or of one e-mail, which may be quoted in an answer."""
    return [
        Borne(fingerprint=found["own"], page=page) if found["own"] else Borne(fingerprint=_digits(found["quoted"]))
        for found in _PRINTED.finditer(page)
    ]


def typed(text: str) -> Borne:
    """A fingerprint as it was typed or pasted, whole or its beginning. Raises :class:`NoFingerprint`."""
    digits = _digits(re.split(r"sha.?256[\s:]*", text.lower())[-1])
    if not _TYPED.fullmatch(digits):
        raise NoFingerprint(
            N_("Type at least the first {count} signs that follow “SHA-256”: digits, and letters from a to f."),
            count=SHORTEST,
        )
    return Borne(fingerprint=digits)


def same_words(one: str, other: str) -> bool:
    """Whether two pages say the same, however their spaces were read."""
    return "".join(one.split()) == "".join(other.split())


def _digits(text: str) -> str:
    return re.sub(r"[\s>]", "", text)
