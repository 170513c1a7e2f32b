"""Prepare convocations, log their sending (AG-9) and mark meetings as convened."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime
from typing import TYPE_CHECKING

from sqlalchemy import bindparam, select

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.file_names import guess_media_type, safe_file_name
from secretariat.core.i18n import N_, Reason, _, document_language
from secretariat.db.attachments import load_attachment_content
from secretariat.db.change_journal import load_insertion_times
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries import PendingMessage, load_previous_messages
from secretariat.features.mail.rows import MailAttachment, build_addressee, find_already_sent_reason
from secretariat.features.mail.rules.message_states import MessageState, StaleReason
from secretariat.features.mail.service.common_letter_data import LetterServiceBase, build_card_enclosure
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.queries.applicable_statutes import build_statutes_snapshot
from secretariat.features.meetings.queries.convocation_recipients import (
    load_convocation_recipients,
    load_departing_members,
)
from secretariat.features.meetings.queries.convocation_send_log import (
    CONVOCATION,
    load_unsent_convocations,
    select_all_convocations,
    select_current_convocations,
)
from secretariat.features.meetings.queries.meeting_detail import compute_convocation_digest, load_meeting_detail
from secretariat.features.meetings.queries.meetings import (
    find_failed_quorum_date,
    load_agenda_records,
    load_postponement_records,
)
from secretariat.features.meetings.queries.members_to_convene import count_remaining_recipients
from secretariat.features.meetings.rows import ConvocationDraft
from secretariat.features.meetings.rules.convocation import compute_convocation_deadline
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES, LOCKED_MINUTES, MeetingState
from secretariat.features.meetings.service_base import MeetingsServiceBase, check_meeting_editable
from secretariat.features.meetings.text.letter_templates import CANCELLATION, PROXY, get_convocation_template
from secretariat.features.meetings.text.meeting_phrases import format_convocation_gaps
from secretariat.features.members.rows import MemberAddressee

if TYPE_CHECKING:
    from secretariat.features.meetings.documents.cancellation_letters import CancellationLetters
    from secretariat.features.meetings.documents.convocation_letters import ConvocationLetters


class ConvocationIncompleteError(UserError):
    """The convocation lacks mandatory information (AG-6)."""


class ConvocationChangedError(StaleRecordError):
    """The meeting or its agenda changed after the convocations were prepared."""

    def __init__(self) -> None:
        super().__init__(
            N_(
                "The convocations were not saved, because the meeting changed while they were being prepared. Create "
                "them again."
            )
        )


class ConvocationActions(MeetingsServiceBase, LetterServiceBase):
    """Prepare the convocations of a meeting."""

    def recipient_count(self, meeting_id: int) -> int:
        """Return the number of members who have not yet been sent a convocation for a meeting."""
        with self._store.read() as unit:
            return count_remaining_recipients(unit.session, unit.get(Meeting, meeting_id))

    def convocation_draft(self, meeting_id: int, *, with_candidates: bool = False) -> ConvocationDraft:
        """Load the data for a meeting's convocations: recipients, voting rights, addresses and templates."""
        from secretariat.features.meetings.voting.queries.elections import load_announced_elections

        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            detail = self._load_detail(unit, meeting_id)
            roll = self._load_roll(unit, meeting)
            association = association_queries.load_association_detail(unit.session)

            # These letters are sent today at the earliest, even if others were sent before.
            sending = compute_convocation_deadline(detail.held_on, detail.statutes, association.territory, detail.today)
            extraordinary = None
            if meeting.kind is MeetingKind.MIXED:
                extraordinary = association_queries.load_statutes_on(
                    unit.session, MeetingKind.EXTRAORDINARY, meeting.held_on
                )

            return ConvocationDraft(
                meeting=replace(detail, sending=sending),
                association=association,
                logo=association_queries.load_logo(unit.session),
                signatories=association_queries.load_signatories(unit.session),
                quorum=roll.quorum,
                reference_on=roll.reference_on,
                recipients=load_convocation_recipients(
                    unit.session, meeting, roll, today=detail.today, with_candidates=with_candidates
                ),
                failed_on=find_failed_quorum_date(unit.session, meeting),
                departing=load_departing_members(unit.session, meeting),
                extraordinary=extraordinary,
                templates={
                    template.name: association_queries.load_template_body(unit.session, template.name)
                    for template in (get_convocation_template(is_informal=detail.is_informal), PROXY)
                },
                issued_on=detail.today,
                actor=self._store.person,
                stamp=compute_convocation_digest(detail),
                elections=load_announced_elections(unit.session, meeting_id),
            )

    @document_language()
    def convocation_letters(
        self, meeting_id: int, *, is_erratum: bool = False, with_candidates: bool = True
    ) -> ConvocationLetters | CancellationLetters:
        """Build the convocation mailing of a meeting, or a corrected one, with its enclosures.

        For a cancelled meeting, returns the cancellation letters instead.
        """
        from secretariat.features.meetings.documents.convocation_letters import build_convocation_letters

        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            if meeting.state is MeetingState.CANCELLED:
                return self._build_cancellation_letters(unit, meeting)

        draft = self.convocation_draft(meeting_id, with_candidates=with_candidates)
        if draft.meeting.postponements and not draft.meeting.issued_count:
            is_erratum = False  # The first letter to give the new date is the one from which notice runs.

        template = get_convocation_template(is_informal=draft.meeting.is_informal)
        with self._store.read() as unit:
            subject = association_queries.load_template_subject(unit.session, template.name)
            documents = {
                document.id: MailAttachment(
                    name=safe_file_name(document.file_name or document.title),
                    content=load_attachment_content(unit.session, document.digest),
                    media_type=guess_media_type(document.file_name),
                )
                for document in draft.meeting.documents
                if document.digest
            }

        letters = build_convocation_letters(
            draft, subject, documents, is_erratum=is_erratum, now=self._store.clock.now()
        )

        if draft.meeting.kind not in ASSEMBLIES:
            return letters
        card = build_card_enclosure(self._store, draft.association, draft.meeting.held_on)
        return replace(letters, enclosures=(*letters.enclosures, card))

    def _build_cancellation_letters(self, unit: ReadUnit, meeting: Meeting) -> CancellationLetters:
        from secretariat.features.meetings.documents.cancellation_letters import CancellationLetters

        session = unit.session
        detail = self._load_detail(unit, meeting.id)
        rows = load_convocation_recipients(
            session, meeting, self._load_roll(unit, meeting), today=detail.today, with_candidates=True
        )

        # Those who were convened for a former date get the letter too.
        sent_query = select_all_convocations(meeting.id, Message.party_id).where(Message.sent_on.is_not(None))
        reached_ids = set(session.scalars(sent_query))
        convened = [row for row in rows if row.id in reached_ids] or [row for row in rows if not row.is_candidate]
        readers = [copy_fields(MemberAddressee, row, party_id=row.id) for row in convened]

        sent_messages = load_previous_messages(
            session, CANCELLATION.name, Meeting.__tablename__, meeting.id, detail.today
        )
        return CancellationLetters(
            **self._load_letter_fields(unit, CANCELLATION, readers, attach_letter=False),
            title=_(CANCELLATION.label),
            subtitle=detail.title,
            about_table=Meeting.__tablename__,
            about_id=meeting.id,
            detail=detail,
            addressees=tuple(
                build_addressee(reader, exclusion_reason=find_already_sent_reason(sent_messages, reader))
                for reader in readers
            ),
        )


def check_convocation_mailing(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """Validate a convocation mailing as it enters the outbox; ``stamp`` is the digest of its draft.

    Raises ``MeetingEndedError``, ``ConvocationIncompleteError`` or ``ConvocationChangedError``.
    """
    if mailing.kind != CONVOCATION or mailing.about_id is None:
        return
    meeting = unit.get(Meeting, mailing.about_id)
    check_meeting_editable(meeting)

    detail = load_meeting_detail(unit.session, meeting, mailing.created_at.date())
    if detail.gaps:
        raise ConvocationIncompleteError(
            N_("The convocation is missing {what}. Add this information, then try again."),
            what=LazyGapsText(detail.gaps),
        )
    if compute_convocation_digest(detail) != stamp:
        raise ConvocationChangedError


_MEETING = Meeting.__table__.c
_STATE_QUERY = select(_MEETING.state, _MEETING.held_on).where(_MEETING.id == bindparam("id"))


def is_convocation_stale(outgoing: PendingMessage) -> bool:
    """Return whether a message convenes to a meeting that is over or moved, or cancels one that is maintained."""
    meeting = outgoing.session.connection().execute(_STATE_QUERY, {"id": outgoing.mailing.about_id}).first()
    if meeting is None:
        return False
    if outgoing.mailing.kind == CANCELLATION.name:
        return meeting.state is not MeetingState.CANCELLED

    for postponement in load_postponement_records(outgoing.session, outgoing.mailing.about_id or 0):
        if outgoing.mailing.id <= (postponement.last_mailing_id or 0):
            return True
    return meeting.state in ENDED_MEETING_STATES or meeting.held_on < outgoing.at.date()


def withdraw_convocations(unit: WriteUnit, meeting: Meeting, states: Collection[MessageState]) -> None:
    """Withdraw the convocations in the given states after a meeting was changed or cancelled."""
    query = (
        select_current_convocations(meeting.id, Message).where(Message.state.in_(states)).with_for_update(of=Message)
    )
    for message in unit.session.scalars(query).all():
        message.state = MessageState.WITHDRAWN
        message.state_at = unit.now
        message.reply = StaleReason.MEETING


def on_convocations_sent(unit: WriteUnit, mailing: Mailing) -> None:
    """Mark a meeting as convened, at the last sending date, once none of its convocations is unsent.

    Never raises a user error, because a mail server has already accepted the messages.
    """
    if mailing.kind != CONVOCATION:
        return
    meeting = unit.session.get(Meeting, mailing.about_id)
    if meeting is None:
        return

    unit.session.flush()
    is_draft = meeting.state is MeetingState.DRAFT and meeting.minutes_state not in LOCKED_MINUTES
    if not is_draft or load_unsent_convocations(unit.session, meeting.id):
        return

    sent = unit.session.execute(select_current_convocations(meeting.id, Mailing.created_at, Message.sent_on)).all()
    if sent:  # All of them may have been withdrawn.
        mark_convened(unit, meeting, max(row.sent_on for row in sent), issued_at=min(row.created_at for row in sent))


def mark_convened(unit: WriteUnit, meeting: Meeting, on: date, *, issued_at: datetime) -> None:
    """Mark a meeting as convened, freeze its statutes and flag items added after ``issued_at`` (AG-10)."""
    if load_postponement_records(unit.session, meeting.id):
        # The convocation to the new date announces everything that was added since the first one.
        for item in load_agenda_records(unit.session, meeting.id):
            item.is_late = False
        for resolution in load_records_by(unit.session, Resolution.meeting_id, meeting.id):
            if resolution.agenda_item_id is not None:
                resolution.is_late = False
    flag_late_items(unit, meeting, issued_at)

    meeting.statutes = build_statutes_snapshot(unit.session, meeting)
    meeting.state = MeetingState.CONVENED
    meeting.convened_on = on


def flag_late_items(unit: WriteUnit, meeting: Meeting, issued_at: datetime) -> None:
    """Flag the agenda items that were added after the convocations were written."""
    items = load_agenda_records(unit.session, meeting.id)
    created_at = load_insertion_times(unit.session, MeetingAgendaItem.__tablename__, [item.id for item in items])
    for item in items:
        if item.id in created_at and created_at[item.id] > issued_at:
            item.is_late = True


class LazyGapsText:
    """Format the information missing from a convocation only when the message is displayed."""

    def __init__(self, gaps: tuple[Reason, ...]) -> None:
        self._gaps = gaps

    def __str__(self) -> str:
        return format_convocation_gaps(self._gaps)

    def __format__(self, spec: str) -> str:
        return format(str(self), spec)
