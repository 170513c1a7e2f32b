"""Prepare the mailings of minutes: the finished text to the members, or a draft to be read over."""

from __future__ import annotations

from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, document_language
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.mail.addressees import build_addressee, find_already_sent_reason
from secretariat.features.mail.rows import Enclosure, MailAttachment
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.meetings.minutes.book_rows import SignedDocumentRow
from secretariat.features.meetings.minutes.documents.letters import MinutesLetters
from secretariat.features.meetings.minutes.documents.minutes import format_minutes_name
from secretariat.features.meetings.minutes.queries.recipients import load_minutes_recipients, load_sent_minutes
from secretariat.features.meetings.minutes.queries.seals import find_current_version, load_latest_citation
from secretariat.features.meetings.minutes.service.files import MinutesPrintingActions
from secretariat.features.meetings.minutes.service.state_checks import check_minutes_finished
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.meetings import load_minutes_kind
from secretariat.features.meetings.rows import RecipientRow
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.features.meetings.text.letter_templates import (
    MINUTES,
    MINUTES_REVIEW,
    SHORT_MINUTES,
    SHORT_MINUTES_DRAFT,
)
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import Channel


class MinutesMailingActions(MinutesPrintingActions, LetterServiceBase):
    """Build the letters that carry minutes."""

    @document_language()
    def build_minutes_letters(self, meeting_id: int) -> MinutesLetters:
        """Build the mailing of finished minutes and their annexes to the convened members.

        Recipients who already had the latest version are excluded. Raises ``MinutesNotFinishedError`` for a draft.
        """
        with self._store.read() as unit:
            session = unit.session
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            check_minutes_finished(meeting)

            detail = self._load_detail(unit, meeting_id)
            version = find_current_version(session, meeting)
            rows = load_minutes_recipients(session, meeting, today)
            recipients = [_build_recipient(row, meeting) for row in rows]
            sent_messages = load_sent_minutes(session, meeting, today)

            files = {
                f"document-{rank}": labelled_file
                for rank, labelled_file in enumerate(self._load_signed_files(unit, meeting))
            }
            enclosures = [Enclosure(key=key, label=label, is_personal=False) for key, (label, _file) in files.items()]
            marks = _list_citations(version, load_latest_citation(session))

            kind = load_minutes_kind(session, meeting)
            template = SHORT_MINUTES if kind is MinutesKind.SHORT else MINUTES
            return MinutesLetters(
                **self._load_letter_fields(unit, template, recipients, attach_letter=False, annexes=enclosures),
                title=_("Send the notes") if kind is MinutesKind.SHORT else _("Send the minutes"),
                outbox_title=format_minutes_name(kind, detail.reference),
                subtitle=detail.title,
                about_table=Meeting.__tablename__,
                about_id=meeting_id,
                stamp=version.fingerprint if version else "",
                addressees=tuple(
                    build_addressee(
                        recipient, exclusion_reason=row.departure or find_already_sent_reason(sent_messages, recipient)
                    )
                    for row, recipient in zip(rows, recipients, strict=True)
                ),
                detail=detail,
                marks=marks,
                documents={key: file for key, (_label, file) in files.items()},
            )

    @document_language()
    def build_review_letters(self, meeting_id: int) -> MinutesLetters:
        """Build the mailing of draft minutes to be read over. Those of an assembly go to the board, if it is known."""
        with self._store.read() as unit:
            session = unit.session
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            detail = self._load_detail(unit, meeting_id)

            rows = load_minutes_recipients(session, meeting, today)
            if meeting.kind in ASSEMBLIES:
                board_ids = _load_board_party_ids(session, today)
                rows = tuple(row for row in rows if row.id in board_ids) or rows
            recipients = [_build_recipient(row, meeting) for row in rows]

            template = MINUTES_REVIEW
            name = _("Draft minutes {reference}", reference=detail.reference)
            if load_minutes_kind(session, meeting) is MinutesKind.SHORT:
                template = SHORT_MINUTES_DRAFT
                name = format_minutes_name(MinutesKind.SHORT, detail.reference)
            content = self._load_minutes_pdf(unit, meeting)
            file = MailAttachment(name=safe_file_name(f"{name}.pdf"), content=content, media_type="application/pdf")
            enclosure = Enclosure(key="document-0", label=name, is_personal=False)

            return MinutesLetters(
                **self._load_letter_fields(unit, template, recipients, attach_letter=False, annexes=[enclosure]),
                title=_("Send for review"),
                outbox_title=name,
                subtitle=detail.title,
                about_table=Meeting.__tablename__,
                about_id=meeting_id,
                addressees=tuple(map(build_addressee, recipients)),
                detail=detail,
                marks=(),
                documents={enclosure.key: file},
            )


def _build_recipient(row: RecipientRow, meeting: Meeting) -> MemberAddressee:
    """Address a member. Those of a committee get its minutes by e-mail whenever they have an address."""
    channel = Channel.EMAIL if row.email and meeting.kind not in ASSEMBLIES else row.channel
    return copy_fields(MemberAddressee, row, party_id=row.id, channel=channel, defaulted=("contact_id", "refusal"))


def _list_citations(version: SignedDocumentRow | None, latest_citation: str) -> tuple[str, ...]:
    """List the lines that cite the mailed version and the book's latest fingerprint."""
    if version is None:
        return ()
    citations = (version.citation, *(erratum.citation for erratum in version.errata), latest_citation)
    return tuple(dict.fromkeys(citations))


def _load_board_party_ids(session: Session, today: date) -> set[int | None]:
    """Load the ids of the people who sit on the board or the bureau, and of the organisations that they represent."""
    party_ids: set[int | None] = set()
    for mandate in load_mandate_rows(session, today):
        if mandate.is_sitting and mandate.committee_kind in (CommitteeKind.BOARD, CommitteeKind.BUREAU):
            party_ids.update((mandate.person_id, mandate.organisation_id))
    return party_ids
