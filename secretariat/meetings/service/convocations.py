"""Convocations: what they are made from, the register of what was sent (AG-9), and the day on which all have left."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime
from mimetypes import guess_type
from typing import TYPE_CHECKING

from sqlalchemy import bindparam, select

from secretariat.association import reads as association_reads
from secretariat.association.actions import reading
from secretariat.association.rules import ASSEMBLIES, MeetingKind
from secretariat.base.errors import Refusal, StaleRecord
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_, _
from secretariat.base.paths import safe_file_name
from secretariat.mailing.reads import Leaving, already
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rows import File, addressee, had_already
from secretariat.mailing.rules import MessageState, Moot
from secretariat.mailing.service.annexes import membership_card
from secretariat.mailing.service.written import WritingActions
from secretariat.meetings import reads
from secretariat.meetings.phrases import gaps_text
from secretariat.meetings.phrases.wordings import CANCELLATION
from secretariat.meetings.reads.convened import recipient_count
from secretariat.meetings.reads.convocations import (
    CONVOCATION,
    convocations,
    issued_rows,
    waiting_records,
)
from secretariat.meetings.reads.recipients import leaving, recipients
from secretariat.meetings.reads.ruling import rules_to_keep
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rows import ConvocationDraft
from secretariat.meetings.rules import ENDINGS, LOCKED_MINUTES, MeetingState, Reason, sending_limit
from secretariat.meetings.service.base import MeetingsPart, refuse_ended
from secretariat.members.rows import Reader
from secretariat.store.attachments import content_of
from secretariat.store.journal import made_at
from secretariat.store.units import ReadUnit, WriteUnit

if TYPE_CHECKING:
    from secretariat.meetings.printing.cancelling import CancellationLetters
    from secretariat.meetings.printing.convening import ConvocationLetters

_TEXTS = (CONVOCATION, "proxy")


class ConvocationIncomplete(Refusal):
    """Something that every convocation must say is missing (AG-6)."""


class ConvocationChanged(StaleRecord):
    """The meeting or its agenda changed after the convocations were prepared."""

    def __init__(self) -> None:
        super().__init__(
            N_(
                "The meeting or its agenda changed while the convocations were being made:"
                " nothing was recorded. Make them again."
            )
        )


class ConvocationActions(MeetingsPart, WritingActions):
    """Actions on the convocations of a meeting."""

    register = reading(issued_rows)

    def recipient_count(self, meeting_id: int) -> int:
        """How many a meeting has still to convene: members, or who sits in the body, whose convocation has not left."""
        with self._store.read() as unit:
            return recipient_count(unit.session, unit.get(Meeting, meeting_id))

    def convocation_draft(self, meeting_id: int, *, with_candidates: bool = False) -> ConvocationDraft:
        """Who is convened, entitled to what, and at which address, frozen at this moment."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            sheet = self._sheet(unit, meeting_id)
            roll = self._roll(unit, meeting)
            association = association_reads.association_sheet(unit.session)
            # What is made now leaves today at the earliest, whenever others were convened.
            sending = sending_limit(sheet.held_on, sheet.statutes, association.territory, sheet.today)
            return ConvocationDraft(
                meeting=replace(sheet, sending=sending),
                association=association,
                logo=association_reads.logo(unit.session),
                signatories=association_reads.signatories(unit.session),
                quorum=roll.quorum,
                reference_on=roll.reference_on,
                recipients=recipients(unit.session, meeting, roll, today=sheet.today, with_candidates=with_candidates),
                failed_on=reads.failed_on(unit.session, meeting),
                leaving=leaving(unit.session, meeting),
                extraordinary=(
                    association_reads.statutes_on(unit.session, MeetingKind.EXTRAORDINARY, meeting.held_on)
                    if meeting.kind is MeetingKind.MIXED
                    else None
                ),
                wordings={each: association_reads.wording(unit.session, each) for each in _TEXTS},
                issued_on=sheet.today,
                actor=self._store.person,
                stamp=reads.stamp_of(sheet),
                mark=self._mark(unit.session),
                elections=self._elections(unit.session, meeting_id),
            )

    def convocation_letters(
        self, meeting_id: int, *, is_erratum: bool = False, with_candidates: bool = True
    ) -> ConvocationLetters | CancellationLetters:
        """The convocation of a meeting, or a corrected one, for the desk, with all that goes with it.

        Of a meeting that is cancelled nothing is written but that it is.
        """
        from secretariat.meetings.printing.convening import convocation_letters

        with self._store.read() as unit:
            if (meeting := unit.get(Meeting, meeting_id)).state is MeetingState.CANCELLED:
                return self._cancellation_letters(unit, meeting)
        draft = self.convocation_draft(meeting_id, with_candidates=with_candidates)
        with self._store.read() as unit:
            subject = association_reads.subject(unit.session, CONVOCATION)
            documents = {
                each.id: File(
                    name=safe_file_name(each.file_name or each.title),
                    content=content_of(unit.session, each.digest),
                    media_type=guess_type(each.file_name)[0] or "application/octet-stream",
                )
                for each in draft.meeting.documents
                if each.digest
            }
        made = convocation_letters(draft, subject, documents, is_erratum=is_erratum, now=self._store.clock.now())
        if draft.meeting.kind not in ASSEMBLIES:
            return made
        card = membership_card(self._store, draft.association, draft.meeting.held_on)
        return replace(made, enclosures=(*made.enclosures, card))

    def _cancellation_letters(self, unit: ReadUnit, meeting: Meeting) -> CancellationLetters:
        from secretariat.meetings.printing.cancelling import CancellationLetters

        session, sheet = unit.session, self._sheet(unit, meeting.id)
        rows = recipients(session, meeting, self._roll(unit, meeting), today=sheet.today, with_candidates=True)
        convened = [row for row in rows if row.sent_on is not None] or [row for row in rows if not row.is_candidate]
        readers = [made_from(Reader, row, party_id=row.id) for row in convened]
        about = (Meeting.__tablename__, meeting.id)
        had = already(session, CANCELLATION.name, *about, sheet.today)
        return CancellationLetters(
            **self._frame(unit, CANCELLATION, readers, is_paper=False),
            title=_(CANCELLATION.label),
            subtitle=sheet.title,
            about_table=about[0],
            about_id=about[1],
            sheet=sheet,
            addressees=tuple(addressee(each, aside=had_already(had, each)) for each in readers),
        )


def convocations_taken(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """The outbox takes a mailing: convocations are refused to a meeting that is over or is not as their text says.

    Raises ``MeetingEnded``, :class:`ConvocationIncomplete` and :class:`ConvocationChanged`.
    """
    if mailing.kind != CONVOCATION or mailing.about_id is None:
        return
    meeting = unit.get(Meeting, mailing.about_id)
    refuse_ended(meeting)
    sheet = reads.meeting_sheet(unit.session, meeting, mailing.created_at.date())
    if sheet.gaps:
        raise ConvocationIncomplete(
            N_("The convocation lacks {what}. Complete it, then try again."), what=GapText(sheet.gaps)
        )
    if reads.stamp_of(sheet) != stamp:
        raise ConvocationChanged


_MEETING = Meeting.__table__.c
_COURSE = select(_MEETING.state, _MEETING.held_on).where(_MEETING.id == bindparam("id"))


def convocation_is_moot(it: Leaving) -> bool:
    """Whether it convenes to a meeting that is over, or says of one that takes place that it is off."""
    if (meeting := it.session.connection().execute(_COURSE, {"id": it.mailing.about_id}).first()) is None:
        return False
    if it.mailing.kind == CANCELLATION.name:
        return meeting.state is not MeetingState.CANCELLED
    return meeting.state in ENDINGS or meeting.held_on < it.at.date()


def hold_convocations(unit: WriteUnit, meeting: Meeting, states: Collection[MessageState]) -> None:
    """The meeting is off, or another one than they say: the convocations in these states do not leave."""
    here = convocations(meeting.id, Message).where(Message.state.in_(states)).with_for_update(of=Message)
    for message in unit.session.scalars(here).all():
        message.state, message.state_at, message.reply = MessageState.WITHDRAWN, unit.now, Moot.MEETING


def convocations_left(unit: WriteUnit, mailing: Mailing) -> None:
    """Messages of a mailing left: its meeting is convened once nobody waits for his convocation, on the last day.

    Nothing is refused here: a server took them already.
    """
    if mailing.kind != CONVOCATION or (meeting := unit.session.get(Meeting, mailing.about_id)) is None:
        return
    unit.session.flush()
    is_open = meeting.state is MeetingState.DRAFT and meeting.minutes_state not in LOCKED_MINUTES
    if is_open and not waiting_records(unit.session, meeting.id):
        left = unit.session.execute(convocations(meeting.id, Mailing.created_at, Message.sent_on)).all()
        if left:  # all may have been held back
            convene(unit, meeting, max(row.sent_on for row in left), made=min(row.created_at for row in left))


def convene(unit: WriteUnit, meeting: Meeting, on: date, *, made: datetime) -> None:
    """The meeting keeps its own rules; what joined the agenda after its convocations were ``made`` is late (AG-10)."""
    items = reads.agenda_records(unit.session, meeting.id)
    written = made_at(unit.session, AgendaItem.__tablename__, [item.id for item in items])
    for item in items:
        if item.id in written and written[item.id] > made:
            item.is_late = True
    meeting.statutes = rules_to_keep(unit.session, meeting)
    meeting.state, meeting.convened_on = MeetingState.CONVENED, on


class GapText:
    """What is missing, put into words when the sentence is shown."""

    def __init__(self, gaps: tuple[Reason, ...]) -> None:
        self._gaps = gaps

    def __str__(self) -> str:
        return gaps_text(self._gaps)

    def __format__(self, spec: str) -> str:
        return format(str(self), spec)
