"""Define the read-only data about signed minutes and the minute book."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.core.structs import Struct
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import DeclarationDeadline
from secretariat.features.meetings.minutes.rules.hash_chain import BrokenLink, format_fingerprint_citation
from secretariat.features.meetings.rules.states import MeetingState, MinutesKind, MinutesState

UNNAMED_ARTICLE = ""
"""Stands for the amended article when a resolution amends the statutes without naming one."""


class SealRow(Struct, frozen=True, kw_only=True):
    """Describe a minute book entry. Fingerprints and digests are 64 hexadecimal digits.

    ``printed`` is the fingerprint in the footer of its last page, or that of the seal if it has no signed document.
    """

    id: int
    number: int
    kind: MinutesKind
    meeting_id: int
    reference: str
    title: str
    held_on: date
    sealed_at: datetime
    previous: str
    fingerprint: str
    printed: str
    pdf_digest: str


class SignedDocumentRow(Struct, frozen=True, kw_only=True):
    """Describe a version of finished minutes, with the name and fingerprint printed on the pages.

    ``number`` is the minute book number, None if it has no seal. ``errata`` correct this version.
    """

    kind: MinutesKind
    reference: str
    name: str
    signed_on: date
    fingerprint: str
    pdf_digest: str
    number: int | None
    version_number: int
    errata: tuple[SignedDocumentRow, ...] = ()

    @property
    def citation(self) -> str:
        """Return the line, with name and fingerprint, by which other documents cite this one."""
        return format_fingerprint_citation(self.name, self.fingerprint)

    @property
    def is_correction(self) -> bool:
        """Return whether this version replaces an earlier one."""
        return self.version_number > 1


def format_version_line(earlier: Sequence[SignedDocumentRow], dated: date) -> str:
    """Format the line under the title of corrected minutes; empty for a first version."""
    if not earlier:
        return ""

    if earlier[-1].signed_on == dated:
        return _(
            "Version {number} of {date}, replacing version {earlier}",
            number=len(earlier) + 1,
            date=format_date(dated),
            earlier=len(earlier),
        )
    return _(
        "Version {number} of {date}, replacing the version of {earlier}",
        number=len(earlier) + 1,
        date=format_date(dated),
        earlier=format_date(earlier[-1].signed_on),
    )


class ApprovingMeeting(Struct, frozen=True, kw_only=True):
    """Describe the meeting that approves minutes; ``position`` is that of the approving agenda item."""

    id: int
    kind: MeetingKind
    title: str
    held_on: date
    state: MeetingState
    position: int | None


class ApprovalRow(Struct, frozen=True, kw_only=True):
    """Hold the status of a meeting's minutes with its dates; ``documents`` holds all versions."""

    meeting_id: int
    state: MinutesState
    asks_approval: bool
    approved_on: date | None
    approving: ApprovingMeeting | None
    documents: tuple[SignedDocumentRow, ...]


class PostMeetingTasks(Struct, frozen=True, kw_only=True):
    """Describe the tasks left once the minutes of a meeting are signed.

    ``deadline`` is that of the declaration (AG-38), None if there is nothing to declare. ``amending`` holds the texts
    of the resolutions and decisions that amend the statutes. ``articles`` holds the amended articles whose rules are
    outdated, or only ``UNNAMED_ARTICLE`` if the resolutions name none.
    """

    has_other_officers: bool
    moves_head_office: bool
    amending: tuple[str, ...]
    articles: tuple[str, ...]
    deadline: DeclarationDeadline | None
    earlier_change_days: tuple[date, ...]  # of the other changes of officers that the declaration covers
    declared_on: date | None
    reader_count: int
    sent_count: int  # confirmed by a user or a server
    to_send_count: int  # prepared, and waiting in the outbox
    waiting_mailing_id: int | None
    offers_extract: bool
    mandate_count: int
    lacks_offices: bool  # some of the elected have no office, and a main office is vacant


class OfficerRecord(Struct, frozen=True, kw_only=True):
    """An officer, with the member on whose record her details are typed: herself or her organisation."""

    name: str
    person_id: int
    member_id: int


class FilingPack(Struct, frozen=True, kw_only=True):
    """Hold the ``(name, content)`` files for the prefecture and the bank, and notes on missing items."""

    name: str
    files: tuple[tuple[str, bytes], ...]
    missing: tuple[str, ...]
    has_statutes: bool = False
    records_to_complete: tuple[OfficerRecord, ...] = ()


class EvidenceCheck(Struct, frozen=True, kw_only=True):
    """Hold the result of comparing the file with a document, a typed fingerprint or the local log."""

    agrees: bool
    text: str
    is_workstation: bool = False


class MinuteBookVerification(Struct, frozen=True, kw_only=True):
    """Hold the result of verifying ``count`` documents; ``broken`` is None if the chains are intact."""

    count: int
    broken: BrokenLink | None
    evidence_checks: tuple[EvidenceCheck, ...]
    in_correction: tuple[str, ...] = ()  # references of the meetings whose records were not compared

    @property
    def faults(self) -> tuple[str, ...]:
        """Return one sentence for each inconsistency found."""
        faults = [str(self.broken)] if self.broken else []
        faults += [check.text for check in self.evidence_checks if not check.agrees]
        return tuple(faults)

    @property
    def has_external_evidence(self) -> bool:
        """Return whether a document or a typed fingerprint was compared, not only the local log."""
        return any(not check.is_workstation for check in self.evidence_checks)

    @property
    def verdict(self) -> str:
        """Return the first fault, or a sentence stating that the file is internally consistent."""
        if self.faults:
            return self.faults[0]

        verdict = ngettext(
            "No problem found in the minute book: {count} document verified.",
            "No problem found in the minute book: {count} documents verified.",
            self.count,
        )
        if self.in_correction:
            verdict += " " + _(
                "A correction is under way for {references}, so only the archived versions were verified.",
                references=format_list(self.in_correction),
            )
        return verdict

    @property
    def advice(self) -> str:
        """Return an explanation of how much the verification proves, or of how to react to a fault."""
        if self.broken is not None:
            return _("Do not change this file or its backups. Compare with the printed minute book.")
        if self.faults:
            return _(
                "Check the fingerprint and where the document comes from. If both are right, minutes were altered or "
                "this file is an old backup: keep the document, this file and its backups unchanged."
            )
        if self.has_external_evidence:
            return _("Minutes finished before this document are unchanged. This comparison does not check later ones.")
        return _(
            "This check cannot detect a file that was forged entirely. To be sure, compare with minutes kept by a "
            "member."
        )
