"""The agenda and the documents of a meeting."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy.orm import Session

from secretariat.association.actions import reading
from secretariat.association.rules import MeetingKind
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.text import squeeze
from secretariat.meetings import reads
from secretariat.meetings.commands import SaveAgendaItem, SaveDocument
from secretariat.meetings.reads.ruling import statutes_of_part
from secretariat.meetings.records import AgendaItem, Meeting, MeetingDocument
from secretariat.meetings.rules import Ballot, DocumentState, MeetingState, Part
from secretariat.meetings.rules.subjects import Subject, subject_of
from secretariat.meetings.service.base import MeetingsPart, refuse_ended
from secretariat.meetings.service.sealing import refuse_signed
from secretariat.store.attachments import content_of, keep
from secretariat.store.units import WriteUnit

_CLOSING = (Subject.FORMALITIES, Subject.QUESTIONS)


class SameAgenda(Refusal):
    """A second meeting has the agenda of the first: that is why it decides without a quorum (AG-11)."""


class NotForThisAssembly(Refusal):
    """The statutes keep a subject for the extraordinary assembly."""


class AgendaActions(MeetingsPart):
    """Actions on the items and documents of a meeting."""

    document_content = reading(content_of)

    def save_agenda_item(self, command: SaveAgendaItem) -> int:
        """Add or change an item; its id. One added after the convocations had left is marked as such (AG-10)."""
        title = squeeze(command.title)
        message = N_("Agenda item “{title}” changed") if command.item_id else N_("Agenda item “{title}” added")
        with self._store.write(message, title=title) as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            refuse_ended(meeting)
            if command.item_id is not None:
                item = unit.get(AgendaItem, command.item_id)
                if title != item.title:
                    refuse_other_agenda(meeting)
                subject = command.subject or item.subject
                kept = {"part": command.part or item.part, "about": item.about if subject is item.subject else ""}
                unit.save(AgendaItem, item.id, command, subject=subject, position=item.position, **kept)
                number_items(reads.agenda_records(unit.session, meeting.id))
                _refuse_reserved(unit.session, meeting, item)
                return item.id
            refuse_other_agenda(meeting)
            items = reads.agenda_records(unit.session, meeting.id)
            item = AgendaItem(**AgendaItem.told_by(command))
            item.part, item.is_late = command.part or Part.ORDINARY, meeting.state is not MeetingState.DRAFT
            item.subject = command.subject or subject_of(title)
            place = _usual_place(items, item) if command.position is None else max(0, command.position - 1)
            number_items([*items[:place], item, *items[place:]])
            _refuse_reserved(unit.session, meeting, unit.add(item))
            return item.id

    def move_agenda_item(self, item_id: int, position: int, version: int | None = None) -> None:
        """Put an item at another place (from 1)."""
        with self._store.write("") as unit:
            item = unit.load(AgendaItem, item_id, version)
            unit.label(N_("Agenda item “{title}” moved"), title=item.title)
            refuse_ended(unit.get(Meeting, item.meeting_id))
            others = [each for each in reads.agenda_records(unit.session, item.meeting_id) if each.id != item_id]
            place = max(0, min(position - 1, len(others)))
            number_items([*others[:place], item, *others[place:]])

    def remove_agenda_item(self, item_id: int, version: int | None = None) -> None:
        """Take an item off the agenda, with the votes that were prepared for it. Raises ``AlreadyVoted``."""
        with self._store.write("") as unit:
            item = unit.load(AgendaItem, item_id, version)
            unit.label(N_("Agenda item “{title}” removed"), title=item.title)
            meeting = unit.get(Meeting, item.meeting_id)
            refuse_ended(meeting)
            refuse_other_agenda(meeting)
            others = [each for each in reads.agenda_records(unit.session, item.meeting_id) if each.id != item_id]
            self._drop_votes(unit, item.meeting_id, item_id)
            unit.delete(item)
            number_items(others)

    def save_document(self, command: SaveDocument) -> int:
        """Announce a document, attach or replace its file (25 MB at most); its id."""
        title = squeeze(command.title)
        message = N_("Document “{title}” expected") if command.content is None else N_("Document “{title}” attached")
        with self._store.write(message, title=title) as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            refuse_signed(meeting)
            if command.document_id is None:
                rank = len(reads.document_records(unit.session, meeting.id)) + 1
                document = MeetingDocument(meeting_id=meeting.id, position=rank, title=title)
            else:
                document = unit.edit(MeetingDocument, command.document_id, command.version)
                document.title = title
            if command.content is not None:
                document.digest = keep(
                    unit.session, command.content, file_name=command.file_name, media_type=command.media_type
                )
                document.file_name, document.state = command.file_name, DocumentState.ATTACHED
            return unit.add(document).id

    def remove_document(self, document_id: int, version: int | None = None) -> None:
        """Take a document off the list; an attached file stays in the association's file."""
        with self._store.write("") as unit:
            document = unit.load(MeetingDocument, document_id, version)
            unit.label(N_("Document “{title}” removed"), title=document.title)
            refuse_signed(unit.get(Meeting, document.meeting_id))
            unit.delete(document)


def add_item(unit: WriteUnit, meeting: Meeting, item: AgendaItem) -> None:
    """Put an item that another action brings on the agenda of a meeting to come, at its usual place."""
    items = reads.agenda_records(unit.session, meeting.id)
    item.meeting_id, item.part, item.subject = meeting.id, Part.ORDINARY, Subject.OTHER
    item.is_late, place = meeting.state is not MeetingState.DRAFT, _usual_place(items, item)
    number_items([*items[:place], item, *items[place:]])
    unit.add(item)


def _usual_place(items: Sequence[AgendaItem], new: AgendaItem) -> int:
    """The end of its part, but before the powers for formalities and any other business, which close an agenda."""
    closing = _CLOSING[_CLOSING.index(new.subject) + 1 :] if new.subject in _CLOSING else _CLOSING
    place = len(items)
    while place and (items[place - 1].subject in closing or _comes_later(items[place - 1], new)):
        place -= 1
    return place


def _comes_later(item: AgendaItem, new: AgendaItem) -> bool:
    return item.part is Part.EXTRAORDINARY and new.part is Part.ORDINARY


def number_items(items: Sequence[AgendaItem]) -> list[AgendaItem]:
    """Number the items from 1 in the order given, the parts of a mixed assembly one after the other (AG-33)."""
    ordered = sorted(items, key=lambda item: item.part is Part.EXTRAORDINARY)
    for position, item in enumerate(ordered, start=1):
        if item.position != position:
            item.position = position
    return ordered


def refuse_other_agenda(meeting: Meeting) -> None:
    """Raise :class:`SameAgenda` for a meeting that was called on the agenda of another one."""
    if meeting.first_meeting_id is not None:
        raise SameAgenda(
            N_("“{title}” is held on the agenda of the first meeting, which does not change."), title=meeting.title
        )


def _refuse_reserved(session: Session, meeting: Meeting, item: AgendaItem) -> None:
    if meeting.kind is not MeetingKind.ORDINARY or item.ballot is Ballot.NONE:
        return
    rules = statutes_of_part(session, meeting, item.part, item.id)
    if {Subject.STATUTES: rules.statutes_reserved, Subject.DISSOLUTION: rules.dissolution_reserved}.get(item.subject):
        raise NotForThisAssembly(
            N_("Your statutes keep this vote for an extraordinary assembly: call one, or choose another subject.")
        )
