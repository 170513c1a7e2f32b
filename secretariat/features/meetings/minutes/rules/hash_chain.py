"""Compute, verify and print the hash chains of signed and sealed minutes, and find the articles that they amend."""

from __future__ import annotations

import enum
import hashlib
import json
import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, date, datetime, timedelta
from itertools import dropwhile
from typing import Any, NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, Reason, _, get_choice_labels
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize
from secretariat.features.meetings.minutes.rules.version_content import (
    FORMAT_WITHOUT_SIGNATURE,
    matches_sealed,
    parse_version_content,
)
from secretariat.features.meetings.rules.states import MinutesKind

# The earliest and latest time zones, and UTC between them, give every date that one moment can have.
_UTC_OFFSET_HOURS = (-12, 0, 14)


KIND_LABELS = get_choice_labels(MinutesKind)


class UpgradeFault(enum.StrEnum):
    """The difference that the upgrade found when it last compared an earlier seal with the tables."""

    TEXT = "text"
    RECORDS = "records"


_TEXT_CHANGED = N_("{paper}: the text of the minutes was changed.")
_ANNEX_CHANGED = N_("{paper}: an annex was changed or deleted.")
_RECORDS_CHANGED = N_("{paper}: the meeting’s records were changed.")
_UPGRADE_MESSAGES = {UpgradeFault.TEXT: _TEXT_CHANGED, UpgradeFault.RECORDS: _RECORDS_CHANGED}


def to_canonical_json(content: Mapping[str, Any]) -> str:
    """Serialise to JSON deterministically: sorted keys, no spaces, no ASCII escapes."""
    return json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":"))


def compute_chain_fingerprint(previous: str, content: str) -> str:
    """Return the SHA-256 of the previous fingerprint and the content, as 64 hexadecimal digits."""
    return hashlib.sha256(f"{previous}\n{content}".encode()).hexdigest()


def format_fingerprint(fingerprint: str) -> str:
    """Split a fingerprint into groups of eight digits for reading aloud."""
    return " ".join(fingerprint[start : start + 8] for start in range(0, len(fingerprint), 8))


class ChainLink(Struct, frozen=True, kw_only=True):
    """Hold the stored and the current values of one signed or sealed document, for verification.

    ``number`` is the minute book number, None if it has no seal. ``meeting`` is a label for messages. ``stated``
    holds the columns that must match the content. ``pdf_found`` is the current digest of the PDF, empty if it is
    missing. ``record`` is the meeting's present record; it is None for an erratum, a replaced version and one that is
    being corrected. ``is_marked`` is true if the meeting's minutes are marked as finished.
    """

    number: int | None
    kind: MinutesKind
    meeting: str
    content: str
    previous: str
    fingerprint: str
    pdf_digest: str
    pdf_found: str
    stated: Mapping[str, Any]
    is_marked: bool
    record: Mapping[str, Any] | None = None
    has_annexes: bool = True
    has_pictures: bool = True
    sealed_at: datetime | None = None
    upgrade_fault: UpgradeFault | None = None

    @property
    def name(self) -> str:
        """Return the label of the document in verification messages."""
        if self.number:
            return _("Entry no. {number} of the minute book ({meeting})", number=self.number, meeting=self.meeting)
        if self.kind is MinutesKind.ERRATUM:
            return _("The erratum ({meeting})", meeting=self.meeting)
        return _("The signed record ({meeting})", meeting=self.meeting)


class BrokenLink(Struct, frozen=True, kw_only=True):
    """Describe the first inconsistency in a chain; ``number`` is None for an unsealed document."""

    number: int | None
    reason: Reason

    def __str__(self) -> str:
        message, values = self.reason
        return _(message, **values)


def find_first_broken_link(
    seals: Sequence[ChainLink], issued_count: int, signed: Sequence[ChainLink]
) -> BrokenLink | None:
    """Verify the chain of seals, then that of signatures, and return the first failure or None.

    ``issued_count`` is the number of minute book numbers allocated.
    """
    for expected in range(1, max(issued_count, len(seals)) + 1):
        if expected > len(seals) or seals[expected - 1].number != expected:
            missing = N_("Entry no. {number} is missing from the minute book.")
            return BrokenLink(number=expected, reason=(missing, {"number": expected}))

    return (
        _find_chain_break(seals)
        or _find_chain_break(signed)
        or _find_broken_quote((*seals, *signed))
        or _find_unsigned_seal(seals, signed)
        or _find_duplicate_minutes((*filter(holds_its_version, seals), *signed))
    )


def _find_chain_break(chain: Iterable[ChainLink]) -> BrokenLink | None:
    previous = ""
    previous_pdf = ""
    for link in chain:
        if (message := _find_flaw(link, previous, previous_pdf)) is not None:
            return BrokenLink(number=link.number, reason=(message, {"paper": link.name}))
        previous = link.fingerprint
        previous_pdf = link.pdf_digest
    return None


def _find_broken_quote(links: Sequence[ChainLink]) -> BrokenLink | None:
    """Find a link whose quoted fingerprints and PDF digests no longer match the other chain."""
    digest_by_fingerprint = {link.fingerprint: link.pdf_digest for link in links}
    for link in links:
        quotes = json.loads(link.content).get("quotes", {})
        if not quotes.items() <= digest_by_fingerprint.items():
            message = N_("{paper} refers to a document that was changed or deleted.")
            return BrokenLink(number=link.number, reason=(message, {"paper": link.name}))
    return None


class _DocumentKey(NamedTuple):
    """Identify a document in both chains."""

    meeting_id: int
    kind: MinutesKind
    pdf_digest: str


def _get_document_key(link: ChainLink) -> _DocumentKey:
    return _DocumentKey(link.stated["meeting_id"], link.kind, link.pdf_digest)


def holds_its_version(seal: ChainLink) -> bool:
    """Return whether a seal is intact and of the first format, which had no signed documents."""
    is_intact = compute_chain_fingerprint(seal.previous, seal.content) == seal.fingerprint
    return is_intact and json.loads(seal.content)["format"] == FORMAT_WITHOUT_SIGNATURE


def _find_unsigned_seal(seals: Sequence[ChainLink], signed: Sequence[ChainLink]) -> BrokenLink | None:
    """Find a seal without a signed document. Those of the first format need none, and all precede the others."""
    signed_keys = {_get_document_key(link) for link in signed}
    for link in dropwhile(holds_its_version, seals):
        if _get_document_key(link) not in signed_keys:
            message = N_("{paper}: the archived PDF is not the one that was signed.")
            return BrokenLink(number=link.number, reason=(message, {"paper": link.name}))
    return None


def _find_duplicate_minutes(documents: Sequence[ChainLink]) -> BrokenLink | None:
    """Find a meeting with two first versions of its minutes. Notes were corrected before versions had a number."""
    meeting_ids = set()
    for link in documents:
        if link.kind is MinutesKind.ERRATUM:
            continue
        meeting_id = link.stated["meeting_id"]
        version = json.loads(link.content).get("version", 1 if link.kind is MinutesKind.MINUTES else None)
        if meeting_id in meeting_ids and version == 1:
            message = N_("{paper}: this meeting already has other minutes.")
            return BrokenLink(number=link.number, reason=(message, {"paper": link.name}))
        meeting_ids.add(meeting_id)
    return None


def _find_flaw(link: ChainLink, previous: str, previous_pdf: str) -> str | None:
    """Return the untranslated message for the first flaw of a link, given the fingerprint and PDF digest before it."""
    if link.previous != previous:
        return N_("{paper} is no longer linked to the previous entry.")
    if compute_chain_fingerprint(link.previous, link.content) != link.fingerprint:
        return N_("{paper}: the content no longer matches its fingerprint.")

    content = json.loads(link.content)
    if content["previous_pdf"] != previous_pdf:
        return N_("{paper}: the PDF of the previous entry was replaced.")
    has_its_date = link.sealed_at is None or _is_local_date(content.get("sealed_on", ""), link.sealed_at)
    if not has_its_date or any(content.get(name) != value for name, value in link.stated.items()):
        return N_("{paper}: its number, title or date was changed.")

    if not link.pdf_found:
        return N_("{paper}: the archived PDF is missing.")
    if link.pdf_found != link.pdf_digest or link.pdf_found != content.get("pdf", link.pdf_found):
        return N_("{paper}: the archived PDF was changed.")
    if not link.has_annexes:
        return _ANNEX_CHANGED
    if not link.has_pictures:
        return N_("{paper}: a picture was changed or deleted.")

    if link.record is None:
        return None
    if not link.is_marked:
        return N_("{paper}: the meeting is no longer marked as signed or sealed.")
    if link.upgrade_fault is not None:
        return _UPGRADE_MESSAGES[link.upgrade_fault]
    if "number" in content and not holds_its_version(link):
        return None  # A later seal leaves the record to the document that it quotes.
    return _find_record_change(parse_version_content(link.content).record, link.record)


def _find_record_change(sealed: Mapping[str, Any], current: Mapping[str, Any]) -> str | None:
    """Return the untranslated message for the first part of a meeting's record that differs from its seal."""
    changed = {part for part in sealed if not matches_sealed(sealed[part], current[part])}
    if "minutes" in changed:
        return _TEXT_CHANGED
    if "annexes" in changed:
        return _ANNEX_CHANGED
    return _RECORDS_CHANGED if changed else None


def _is_local_date(iso_date: str, moment: datetime) -> bool:
    """Return whether a moment falls on a date in some time zone: the association may have changed its own since."""
    utc = moment.astimezone(UTC)
    return iso_date in [(utc + timedelta(hours=offset)).date().isoformat() for offset in _UTC_OFFSET_HOURS]


_NUMBER = r"\d+(?:[.-]\d+)*(?:er\b)?(?: (?:bis|ter)\b)?"
_ARTICLES = re.compile(
    rf"\bart(?:icles?|\.)? ?(?P<numbers>{_NUMBER}(?:(?: ?, ?| et | and ){_NUMBER})*)(?P<following>.{{0,24}})"
)
_OF_ANOTHER_TEXT = re.compile(r" (de la loi|du decret|du code|du reglement|of the (law|decree|code|internal))")


def parse_article_numbers(text: str) -> tuple[str, ...]:
    """Extract the statute article numbers cited in a text, ignoring those of laws and internal rules.

    Example: « les articles 9 et 12 bis » gives « 9 » and « 12 bis ».
    """
    normalized = " ".join(normalize(text).split())
    numbers = list[str]()
    offset = 0
    while (match := _ARTICLES.search(normalized, offset)) is not None:
        if not _OF_ANOTHER_TEXT.match(match["following"]):
            numbers += ["1" if number == "1er" else number for number in re.findall(_NUMBER, match["numbers"])]
        offset = match.end("numbers")
    return tuple(dict.fromkeys(numbers))


MIN_FINGERPRINT_DIGITS = 16
"""Minimum length of a typed fingerprint: forging 16 matching digits takes 2⁶⁴ attempts."""

_PRINTED = re.compile(
    # The first versions wrote « SHA-256 ».
    r"(?:\bcode|SHA.?256)[\s:]*(?P<own>[0-9a-f]{64}|[0-9a-f]{4}(?:\s[0-9a-f]{4}){3})(?![0-9a-f])"
    r"|(?<![0-9a-z])(?P<quoted>[0-9a-f]{8}(?:[\s>]+[0-9a-f]{8}){7})\b"
)
_TYPED = re.compile(rf"[0-9a-f]{{{MIN_FINGERPRINT_DIGITS},64}}")


class NoFingerprintError(UserError):
    """The typed text or the chosen document contains no fingerprint."""


class FingerprintEvidence(Struct, frozen=True, kw_only=True):
    """Hold a fingerprint, or its first digits, found outside the association file.

    If this is the document's own fingerprint, ``page`` is the text of its page, which follows ``earlier_pages``.
    ``pdf_digest`` and the label ``about`` come from the workstation's log.
    """

    fingerprint: str
    page: str = ""
    earlier_pages: tuple[str, ...] = ()
    pdf_digest: str = ""
    about: str = ""


def format_signed_name(kind: MinutesKind, reference: str, signed_on: date) -> str:
    """Name finished minutes, e.g. « Procès-verbal 2027-AGO-01, terminé le 24/06/2027 »."""
    if kind is MinutesKind.MINUTES:
        return _("Minutes {reference}, finished on {date}", reference=reference, date=format_short_date(signed_on))
    if kind is MinutesKind.ERRATUM:
        return _("Erratum to {reference}, signed on {date}", reference=reference, date=format_short_date(signed_on))
    return _("Notes {reference}, finished on {date}", reference=reference, date=format_short_date(signed_on))


def format_sealed_name(number: int) -> str:
    """Name a minute book entry, e.g. « Registre des procès-verbaux, n° 3 »."""
    return _("Register of minutes, no. {number}", number=number)


def format_fingerprint_footer(name: str, fingerprint: str) -> str:
    """Format the footer of the last page of finished minutes, with the first 16 digits of their fingerprint."""
    digits = " ".join(re.findall("....", fingerprint[:MIN_FINGERPRINT_DIGITS]))
    # The word before the digits is not translated, so that a document is recognised in any language.
    return _("{name} · To verify this document: {code}", name=name, code=f"code {digits}")


def format_fingerprint_citation(name: str, fingerprint: str) -> str:
    """Format the line by which another document cites a signed one."""
    return _("{name} · To verify this document: {code}", name=name, code=f"code {format_fingerprint(fingerprint)}")


def extract_fingerprints(page: str) -> list[FingerprintEvidence]:
    """Find the fingerprints in the text of a page or e-mail, including quoted replies."""
    evidence = []
    for match in _PRINTED.finditer(page):
        if match["own"]:
            evidence.append(FingerprintEvidence(fingerprint=_strip_separators(match["own"]), page=page))
        else:
            evidence.append(FingerprintEvidence(fingerprint=_strip_separators(match["quoted"])))
    return evidence


def parse_typed_fingerprint(text: str) -> FingerprintEvidence:
    """Parse a whole or partial fingerprint entered by the user.

    Raises ``NoFingerprintError`` unless the text ends with enough hexadecimal digits.
    """
    digits = _strip_separators(re.split(r"(?:code|sha.?256)[\s:]*", text.lower())[-1])
    if not _TYPED.fullmatch(digits):
        raise NoFingerprintError(
            N_("Enter at least the first {count} characters of the code on the last page (digits and letters a to f)."),
            count=MIN_FINGERPRINT_DIGITS,
        )
    return FingerprintEvidence(fingerprint=digits)


def matches_archived_pages(evidence: FingerprintEvidence, archived: Sequence[str]) -> bool:
    """Return whether the pages of a document, up to its fingerprint, have the same text as the archived pages.

    The first versions printed the fingerprint on every page, so each of their pages is compared alone.
    """
    expected = ["".join(page.split()) for page in archived]
    compact_pages = ["".join(page.split()) for page in (*evidence.earlier_pages, evidence.page)]
    if all(evidence.fingerprint in page for page in expected):
        return compact_pages[-1] in expected
    return compact_pages[-len(expected) :] == expected


def _strip_separators(text: str) -> str:
    return re.sub(r"[\s>]", "", text)
