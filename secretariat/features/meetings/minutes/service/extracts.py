"""Produce certified extracts of minutes (AG-35)."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from secretariat.core.i18n import N_, _, document_language
from secretariat.core.progress import Progress
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import query_method
from secretariat.features.association.letterhead_data import build_paper_signatories
from secretariat.features.association.rows import SignerRow
from secretariat.features.association.signers import load_signers, select_signers
from secretariat.features.meetings.minutes.book_rows import SignedDocumentRow
from secretariat.features.meetings.minutes.documents.certified_extract import ExtractPassage, build_certified_extract
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes
from secretariat.features.meetings.minutes.queries.quoted_text import can_quote_minutes, load_quoted_text
from secretariat.features.meetings.minutes.queries.seals import find_current_version
from secretariat.features.meetings.minutes.rules.signing_line import format_signing_line
from secretariat.features.meetings.minutes.service.printing import NoSuchResolutionError
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.pdf.minutes import MinutesContent, write_minutes
from secretariat.features.meetings.queries.meetings import load_minutes_kind
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.features.meetings.service_base import MeetingsServiceBase
from secretariat.pdf.atomic_file_output import Target


class MinutesExtractActions(MeetingsServiceBase):
    """Quote some of the votes of a meeting in a certified extract."""

    can_quote = query_method(can_quote_minutes)

    @document_language()
    def extract_choices(self, meeting_id: int) -> QuotableMinutes:
        """Return the minutes that an extract quotes, with the votes and decisions to choose from."""
        with self._store.read() as unit:
            return self._load_quoted_text(unit, unit.get(Meeting, meeting_id))

    @document_language()
    def print_extract(
        self,
        meeting_id: int,
        numbers: Sequence[int],
        target: Target,
        *,
        with_elections: bool = False,
        decisions: Collection[str] = (),
        paragraphs: Sequence[ExtractPassage] = (),
        name: str = "",
        quality: str = "",
        progress: Progress | None = None,
    ) -> int:
        """Write a certified extract with the chosen resolutions, decisions and paragraphs; return the page count.

        ``name`` and ``quality`` identify the certifier, by default those who sign the letters today.
        Raises ``NoSuchResolutionError`` if a resolution is unknown or nothing is chosen, and
        ``MinutesNotQuotableError`` if the minutes offer no extract.
        """
        certifier = SignerRow(name=name, title=quality) if name else None
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            document = self._build_extract(
                unit, meeting, numbers, decisions, paragraphs, with_elections=with_elections, certifier=certifier
            )

        if document is None:
            raise NoSuchResolutionError(N_("Choose at least one resolution for the extract."))
        return write_minutes(target, document, progress=progress)

    def _build_extract(
        self,
        unit: ReadUnit,
        meeting: Meeting,
        numbers: Sequence[int],
        decisions: Collection[str],
        paragraphs: Sequence[ExtractPassage] = (),
        *,
        with_elections: bool = True,
        certifier: SignerRow | None = None,
    ) -> MinutesContent | None:
        """Build the extract that ``print_extract`` describes; None if it would quote nothing."""
        today = self._today(unit)
        minutes = self._load_quoted_text(unit, meeting)
        if unknown := set(numbers).difference(vote.number for vote in minutes.votes):
            raise NoSuchResolutionError(N_("This meeting has no resolution no. {number}."), number=min(unknown))
        votes = minutes.select_votes(numbers, with_elections=with_elections)
        quoted_decisions = [text for text in minutes.decisions if text in decisions]
        # The minutes may have changed since the paragraphs were chosen.
        paragraphs = [paragraph for paragraph in paragraphs if paragraph.text in minutes.document.body]
        if not (votes or quoted_decisions or paragraphs):
            return None

        signers = (certifier,) if certifier else select_signers(load_signers(unit.session, today))
        # A copy is certified by hand.
        signatories = tuple(replace(row, image=None) for row in build_paper_signatories(signers))

        city = association_queries.load_association_detail(unit.session).city
        version = find_current_version(unit.session, meeting)
        kind = version.kind if version else load_minutes_kind(unit.session, meeting)
        return build_certified_extract(
            minutes,
            votes,
            kind=kind,
            decisions=quoted_decisions,
            paragraphs=paragraphs,
            source_note=_format_source_note(version, kind),
            signing_line=format_signing_line(city, today),
            signatories=signatories,
        )

    def _load_quoted_text(self, unit: ReadUnit, meeting: Meeting) -> QuotableMinutes:
        return load_quoted_text(unit.session, meeting, self._today(unit))


def _format_source_note(version: SignedDocumentRow | None, kind: MinutesKind) -> str:
    """Return the line by which an extract cites its source minutes."""
    if version is None and kind is MinutesKind.SHORT:
        return _("This extract comes from notes that are not finished yet.")
    if version is None:
        return _("This extract comes from minutes that are not finished yet.")
    if version.is_correction:
        return _("{title} (version {number})", title=version.name, number=version.version_number)
    return version.name
