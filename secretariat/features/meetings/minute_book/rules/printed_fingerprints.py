"""Format fingerprints for printing and parse them back from text (decision 050).

A document prints its own fingerprint unbroken and cites others in groups of eight digits.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.meetings.minute_book.rules import SealKind, format_fingerprint

MIN_FINGERPRINT_DIGITS = 16
"""Minimum length of a typed fingerprint: forging 16 matching digits takes 2⁶⁴ attempts."""

_PRINTED = re.compile(
    r"SHA.?256[\s:]*(?P<own>[0-9a-f]{64})(?![0-9a-f])|(?<![0-9a-z])(?P<quoted>[0-9a-f]{8}(?:[\s>]+[0-9a-f]{8}){7})\b"
)
_TYPED = re.compile(rf"[0-9a-f]{{{MIN_FINGERPRINT_DIGITS},64}}")


class NoFingerprintError(UserError):
    """The typed text or the chosen document contains no fingerprint."""


@dataclass(frozen=True, slots=True, kw_only=True)
class FingerprintEvidence:
    """Hold a fingerprint, or its first digits, found outside the association file.

    ``page`` is the page text if this is the document's own fingerprint. ``pdf_digest`` and the label ``about`` come
    from the workstation's log.
    """

    fingerprint: str
    page: str = ""
    pdf_digest: str = ""
    about: str = ""


def format_signed_name(kind: SealKind, reference: str, signed_on: date) -> str:
    """Name signed minutes or an erratum, e.g. « Procès-verbal 2027-AGO-01, signé le 24/06/2027 »."""
    if kind is SealKind.MINUTES:
        return _("Minutes {reference}, signed on {date}", reference=reference, date=format_short_date(signed_on))
    return _("Erratum to {reference}, signed on {date}", reference=reference, date=format_short_date(signed_on))


def format_sealed_name(number: int) -> str:
    """Name a minute book entry, e.g. « Registre des procès-verbaux, n° 3 »."""
    return _("Register of minutes, no. {number}", number=number)


def format_fingerprint_footer(name: str, fingerprint: str) -> str:
    """Format the footer printed on each page of a signed document."""
    return f"{name} · SHA-256 {fingerprint}"


def format_fingerprint_citation(name: str, fingerprint: str) -> str:
    """Format the line by which another document cites a signed one."""
    return f"{name} · SHA-256 {format_fingerprint(fingerprint)}"


def extract_fingerprints(page: str) -> list[FingerprintEvidence]:
    """Find the fingerprints in the text of a page or e-mail, including quoted replies."""
    return [
        FingerprintEvidence(fingerprint=match["own"], page=page)
        if match["own"]
        else FingerprintEvidence(fingerprint=_strip_separators(match["quoted"]))
        for match in _PRINTED.finditer(page)
    ]


def parse_typed_fingerprint(text: str) -> FingerprintEvidence:
    """Parse a whole or partial fingerprint entered by the user. Raises ``NoFingerprintError``."""
    digits = _strip_separators(re.split(r"sha.?256[\s:]*", text.lower())[-1])
    if not _TYPED.fullmatch(digits):
        raise NoFingerprintError(
            N_("Type at least the first {count} signs that follow “SHA-256”: digits, and letters from a to f."),
            count=MIN_FINGERPRINT_DIGITS,
        )
    return FingerprintEvidence(fingerprint=digits)


def equal_ignoring_whitespace(first: str, second: str) -> bool:
    return "".join(first.split()) == "".join(second.split())


def _strip_separators(text: str) -> str:
    return re.sub(r"[\s>]", "", text)
