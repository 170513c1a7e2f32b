"""What is typed into the minutes: kept at each pause, and joined with what another seat typed meanwhile."""

from __future__ import annotations

import mimetypes

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import N_
from secretariat.base.text import squeeze
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.records import Annex, Meeting, Minutes
from secretariat.meetings.rules import MinutesState
from secretariat.meetings.service.base import MeetingsPart
from secretariat.meetings.service.sealing import refuse_signed
from secretariat.meetings.sitting.service.base import locked
from secretariat.meetings.writing import reads
from secretariat.meetings.writing.commands import AddAnnex, TellConvocation
from secretariat.meetings.writing.rules.entries import (
    Spot,
    Told,
    has_references,
    key_of,
    placed,
    reference,
    taken_over,
    woven,
)
from secretariat.meetings.writing.rules.joining import Joined, joined, paragraphs, text_of
from secretariat.meetings.writing.rules.minutes import follows_facts, minutes_entries
from secretariat.meetings.writing.rules.opening import convocation_sentence
from secretariat.store.attachments import keep
from secretariat.store.units import WriteUnit


class AnnexedAlready(Refusal):
    """A file is annexed once."""


class TextActions(MeetingsPart):
    """Actions on the text and its annexes; each raises ``MinutesLocked`` once it is signed."""

    def keep_text(self, meeting_id: int, before: str, text: str) -> Joined:
        """Keep what became of the text ``before``; what is kept now, with all that another seat wrote since."""
        with self._store.write("") as unit:
            meeting = draft_of(unit, meeting_id)
            unit.label(N_("Minutes of “{title}” saved"), title=meeting.title)
            minutes = minutes_of(unit, meeting)
            both = joined(before, text, minutes.body)
            if both.text != minutes.body:
                minutes.body, minutes.saved_at = both.text, unit.now
            unit.go_on_typing()
            return both

    def begin_minutes(self, meeting_id: int) -> None:
        """Let the text follow what is recorded: of an older draft, what does not repeat a fact stays."""
        with self._store.write("") as unit:
            meeting = draft_of(unit, meeting_id)
            unit.label(N_("Minutes of “{title}” written from what is recorded"), title=meeting.title)
            minutes = minutes_of(unit, meeting)
            if not has_references(minutes.body):
                facts = reads.meeting_facts(unit.session, meeting, now=unit.now, today=self._today(unit))
                minutes.body, minutes.saved_at = taken_over(minutes.body, minutes_entries(facts)), unit.now

    def tell_convocation(self, command: TellConvocation) -> None:
        """Write below the opening when and how a meeting was convened; raises ``Invalid`` for a day after it."""
        with self._store.write("") as unit:
            meeting = draft_of(unit, command.meeting_id)
            unit.label(N_("Minutes of “{title}” saved"), title=meeting.title)
            if command.sent_on > meeting.held_on:
                raise Invalid({"sent_on": Refusal(N_("A meeting is convened before it is held: give an earlier day."))})
            minutes = minutes_of(unit, meeting)
            facts = reads.meeting_facts(unit.session, meeting, now=unit.now, today=self._today(unit))
            is_woven, opening = follows_facts(facts, minutes.body), reference(Told.OPENING.value)
            parts = paragraphs(woven(minutes.body, minutes_entries(facts)) if is_woven else minutes.body)
            at = parts.index(opening) + 1 if opening in parts else 1
            day = None if is_woven and command.sent_on == facts.convened_on else command.sent_on
            parts.insert(at, convocation_sentence(day, command.channel))
            minutes.body, minutes.saved_at = text_of(parts), unit.now

    def add_annex(self, command: AddAnnex) -> int:
        """Keep a file with the minutes, as their last annex; its id."""
        with self._store.write(N_("Annex “{title}” added"), title=squeeze(command.title)) as unit:
            meeting = draft_of(unit, command.meeting_id)
            media_type = mimetypes.guess_type(command.file_name)[0] or "application/octet-stream"
            digest = keep(unit.session, command.content, file_name=command.file_name, media_type=media_type)
            if same := [each for each in reads.annexes(unit.session, meeting.id) if each.digest == digest]:
                raise AnnexedAlready(N_("This file is annex {number} already."), number=same[0].number)
            annex = Annex(
                meeting_id=meeting.id, title=squeeze(command.title), file_name=command.file_name, digest=digest
            )
            self._told(unit, meeting, key_of(Told.ANNEX, unit.add(annex).id), command.spot)
            return annex.id

    def rename_annex(self, annex_id: int, title: str) -> None:
        """Give an annex another title; an empty one is its file's name."""
        with self._store.write("") as unit:
            annex = unit.get(Annex, annex_id)
            meeting = draft_of(unit, annex.meeting_id)
            annex.title = squeeze(title) or annex.file_name
            unit.label(N_("Annex “{title}” renamed"), title=annex.title)
            self._told(unit, meeting)

    def remove_annex(self, annex_id: int) -> None:
        """Take an annex away; those behind it move up."""
        with self._store.write("") as unit:
            annex = unit.get(Annex, annex_id)
            meeting = draft_of(unit, annex.meeting_id)
            unit.label(N_("Annex “{title}” removed"), title=annex.title)
            unit.delete(annex)
            self._told(unit, meeting)

    def _told(self, unit: WriteUnit, meeting: Meeting, key: str = "", spot: Spot | None = None) -> None:
        """Last in each correction: it is one of the minutes, in whose text a new fact takes its place."""
        minutes = minutes_of(unit, meeting)
        if spot is not None:
            facts = reads.meeting_facts(unit.session, meeting, now=unit.now, today=self._today(unit))
            if follows_facts(facts, minutes.body):
                minutes.body = placed(minutes.body, minutes_entries(facts), key, spot)
        unit.touch(minutes)


def draft_of(unit: WriteUnit, meeting_id: int) -> Meeting:
    """A meeting whose minutes are not signed, held against other seats until the action is kept."""
    meeting = locked(unit, meeting_id)
    refuse_signed(meeting)
    return meeting


def minutes_of(unit: WriteUnit, meeting: Meeting) -> Minutes:
    """The record of the minutes, made if nothing was kept so far."""
    if meeting.minutes_state is MinutesState.NONE:
        meeting.minutes_state = MinutesState.DRAFT
    found = meeting_reads.minutes_record(unit.session, meeting.id)
    return found or unit.add(Minutes(meeting_id=meeting.id, body="", chaired_by="", secretary="", saved_at=unit.now))
