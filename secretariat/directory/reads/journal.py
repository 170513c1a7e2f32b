"""The journal of a record: what each feature keeps of a member, as lines in the order of time. Nothing is copied."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime, time
from itertools import groupby
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.formats import file_size, full_day_month, money, short_date, time_text
from secretariat.base.i18n import _
from secretariat.base.text import squeeze
from secretariat.bodies.records import Body, Mandate
from secretariat.bodies.rules.titles import printed_title
from secretariat.directory.places import (
    Bodies,
    DuesOf,
    Invoicing,
    MeetingStep,
    OneEvent,
    OneMeeting,
    OnePayment,
    Separating,
)
from secretariat.directory.rows import NOTES_OF_RECORD, JournalLine, MemberSheet, Occasion, Topic
from secretariat.dues.phrases import METHODS
from secretariat.dues.reads.collecting import payments_for
from secretariat.dues.records import Invoice
from secretariat.events.reads.places import places_of
from secretariat.events.rows.places import sums
from secretariat.mailing.rules import TO_REDO
from secretariat.meetings.decisions.records import Decision
from secretariat.meetings.records import Meeting
from secretariat.members.records import Party, PartyMerge
from secretariat.notes import reads as notes
from secretariat.notes.rows import FileRow, NoteRow
from secretariat.notes.rules import LOOKS, NoteKind
from secretariat.store.journal import made_at

_DETAIL = 240  # letters: no line is wider


def journal_of(
    session: Session, sheet: MemberSheet, on: date, zone: ZoneInfo, currency: str
) -> tuple[JournalLine, ...]:
    """All that happened to the member of a sheet until a day, the latest first, what has no date last."""
    party_id = sheet.detail.id
    lines = (
        *_noted(notes.notes_of(session, party_id), notes.files_of(session, party_id), zone),
        *_done(session, party_id, zone),
        *_written(sheet, zone),
        *_payments(session, party_id, currency),
        *_places(session, party_id, currency),
        *_invoices(session, party_id, currency),
        *_dues(sheet, currency),
        *_attended(sheet, on, zone),
        *_mandates(session, party_id),
        *_decisions(session, sheet, on),
        *_merges(session, party_id, zone),
        *_changes(sheet, zone),
    )
    past = (line for line in lines if line.on is None or line.on <= on)
    return tuple(sorted(past, key=lambda line: (line.on or date.min, line.hour or time.min), reverse=True))


def _joined(*parts: object) -> str:
    return " · ".join(str(part) for part in parts if part)


def _first_name(author: str) -> str:
    return author.partition(" ")[0]


def _when(at: datetime, zone: ZoneInfo) -> tuple[date, time]:
    local = at.astimezone(zone)
    return local.date(), local.time()


def _noted(found: Sequence[NoteRow], files: Sequence[FileRow], zone: ZoneInfo) -> Iterator[JournalLine]:
    """An e-mail is followed by its attachments; the first of its files is the message itself."""
    of_note: dict[int | None, list[FileRow]] = {}
    for file in files:
        of_note.setdefault(file.note_id, []).append(file)
    for note in found:
        (icon, tone), own = LOOKS[note.kind], of_note.pop(note.id, [])
        title, said = _told(note)
        promise = note.promised_on and _("Promised for {day}", day=short_date(note.promised_on))
        yield JournalLine(
            f"note:{note.id}",
            Topic.EXCHANGES,
            icon,
            tone,
            title,
            _joined(said, promise, _first_name(note.author)),
            *_when(note.at, zone),
            text=note.text,
            note=note,
            files=tuple(own),
        )
        yield from (_file(file, note.at, _("Attached to “{subject}”", subject=title), zone) for file in own[1:])
    for file in (each for left in of_note.values() for each in left[::-1]):
        yield _file(file, file.added_at, _first_name(file.author), zone)


def _told(note: NoteRow) -> tuple[str, str]:
    """The title of a note, and what is said below it."""
    said, name = squeeze(note.text[:_DETAIL]), note.person
    match note.kind:
        case NoteKind.CALL:
            return _("Call with {name}", name=name) if name else _(note.kind.label), said
        case NoteKind.APPOINTMENT:
            return _("Appointment with {name}", name=name) if name else _(note.kind.label), said
        case NoteKind.EMAIL:
            return note.subject or _(note.kind.label), _joined(name and _("E-mail from {name}", name=name), said)
    first, _end, rest = note.text[:_DETAIL].partition("\n")
    return first.strip(), _joined(squeeze(rest) or _(note.kind.label), name)


def _file(file: FileRow, at: datetime, origin: str, zone: ZoneInfo) -> JournalLine:
    detail = _joined(file_size(file.size), origin)
    return JournalLine(
        f"file:{file.id}", Topic.FILES, "file", "neutral", file.name, detail, *_when(at, zone), files=(file,)
    )


def _done(session: Session, party_id: int, zone: ZoneInfo) -> Iterator[JournalLine]:
    for task in notes.tasks(session, party_id, done=True):
        assert task.done_at is not None
        yield JournalLine(
            f"task:{task.id}",
            None,
            "check",
            "ok",
            task.text,
            _joined(_("Task done"), _first_name(task.assignee)),
            *_when(task.done_at, zone),
            task=task,
        )


def _written(sheet: MemberSheet, zone: ZoneInfo) -> Iterator[JournalLine]:
    """The notes of the record itself, which lists brought, and what the association wrote."""
    if text := sheet.detail.notes.strip():
        yield JournalLine(
            NOTES_OF_RECORD,
            Topic.EXCHANGES,
            "note",
            "neutral",
            _("Notes of the record"),
            squeeze(text[:_DETAIL]),
            text=text,
        )
    for message in sheet.written:
        day, hour = _when(message.state_at, zone)
        when = (day, hour) if message.sent_on in (None, day) else (message.sent_on, None)
        yield JournalLine(
            f"message:{message.id}",
            Topic.EXCHANGES,
            "mail",
            "bad" if message.state in TO_REDO else "accent",
            message.title,
            "",
            *when,
            text=message.subject,
            message=message,
        )


def _payments(session: Session, party_id: int, currency: str) -> Iterator[JournalLine]:
    for each in payments_for(session, party_id):
        amount, place = money(each.amount, currency), OnePayment(each.id)
        title = _("Cheque of {amount} kept") if each.kept_until else _("Payment of {amount} received")
        payer = each.party_id != party_id and _("paid by {name}", name=each.name)
        fate = each.cancelled_on and _(
            "Cancelled on {day}: {reason}", day=short_date(each.cancelled_on), reason=each.cancel_reason
        )
        for rank, refund in enumerate(each.refunds):
            said = _("{amount} refunded", amount=money(refund.amount, currency))
            yield JournalLine(
                f"refund:{each.id}:{rank}",
                Topic.MONEY,
                "euro",
                "ok",
                said,
                each.number,
                refund.refunded_on,
                place=place,
            )
        yield JournalLine(
            f"payment:{each.id}",
            Topic.MONEY,
            "euro",
            "bad" if fate else "ok",
            title.format(amount=amount),
            _joined(fate, _(METHODS[each.method]), payer, each.allocated_to, each.number),
            each.paid_on,
            text=_joined(each.cheque_number, each.reference, each.note),
            place=place,
        )


def _places(session: Session, party_id: int, currency: str) -> Iterator[JournalLine]:
    for paid, places in sums(places_of(session, party_id)):
        title = _("Payment of {amount} received") if paid.amount > 0 else _("{amount} refunded")
        yield JournalLine(
            f"place:{places[0].id}:{paid.on}:{paid.method}:{paid.amount}",
            Topic.MONEY,
            "euro",
            "ok",
            title.format(amount=money(abs(paid.amount), currency)),
            _joined(_(METHODS[paid.method]), places[0].title, ", ".join(each.name for each in places)),
            paid.on,
            place=OneEvent(places[0].event_id),
        )


def _invoices(session: Session, party_id: int, currency: str) -> Iterator[JournalLine]:
    for each in session.scalars(select(Invoice).where(Invoice.party_id == party_id).order_by(Invoice.id.desc())):
        title = _("Credit note {number}") if each.cancels_id else _("Invoice {number}")
        yield JournalLine(
            f"invoice:{each.id}",
            Topic.MONEY,
            "euro",
            "ok",
            title.format(number=each.number),
            _joined(money(each.net + each.tax, currency), each.reason),
            each.issued_on,
            place=Invoicing((each.id,)),
        )


def _dues(sheet: MemberSheet, currency: str) -> Iterator[JournalLine]:
    for due in sheet.dues:
        left = due.balance > 0 and _("{amount} left", amount=money(due.balance, currency))
        changes = (_joined(money(line.amount, currency), line.reason) for line in due.lines)
        state = _joined(_("cancelled"), due.reason) if due.is_cancelled else left
        yield JournalLine(
            f"due:{due.id}",
            Topic.MONEY,
            "euro",
            "ok",
            _("Call of the dues of {year}", year=due.label),
            _joined(money(due.called, currency), state, due.reference, *changes),
            due.called_on,
            place=DuesOf(due.party_id),
        )


def _attended(sheet: MemberSheet, on: date, zone: ZoneInfo) -> Iterator[JournalLine]:
    """An event that is still to come stands at the day of the registration."""
    for each in sheet.attended:
        person, key = each.person != sheet.detail.name and each.person, f"{each.occasion}:{each.id}:{each.person}"
        if each.occasion is Occasion.MEETING:
            place = OneMeeting(each.id, MeetingStep.MINUTES if each.has_minutes else MeetingStep.PREPARE)
            yield JournalLine(
                key,
                Topic.GATHERINGS,
                "meeting",
                "plum",
                each.title,
                _joined(person, each.presence),
                each.held_on,
                place=place,
            )
            continue
        arrived = _when(each.arrived_at, zone)[1] if each.arrived_at else None
        when, said = (each.held_on, arrived), arrived and _("checked in at {time}", time=time_text(arrived))
        if each.held_on > on and each.registered_at is not None:
            when, said = _when(each.registered_at, zone), _("for {day}", day=full_day_month(each.held_on))
        yield JournalLine(
            key,
            Topic.GATHERINGS,
            "calendar",
            "info",
            each.title,
            _joined(person, each.presence, said),
            *when,
            place=OneEvent(each.id),
        )


def _mandates(session: Session, party_id: int) -> Iterator[JournalLine]:
    query = select(Mandate, Body, Party.name, Party.civility).join(Body, Body.id == Mandate.body_id)
    query = query.join(Party, Party.id == Mandate.person_id).order_by(Mandate.id.desc())
    held = (Mandate.organisation_id == party_id) | (Mandate.person_id == party_id)
    for each, body, name, civility in session.execute(query.where(held)):
        detail = _joined(body.name, printed_title(each.function, each.title, civility, body.kind))
        yield JournalLine(
            f"mandate:{each.id}",
            Topic.GATHERINGS,
            "meeting",
            "plum",
            _("Mandate of {name} begins", name=name),
            detail,
            each.starts_on,
            place=Bodies(),
        )
        if each.ended_on is not None:
            yield JournalLine(
                f"ended:{each.id}",
                Topic.GATHERINGS,
                "meeting",
                "plum",
                _("Mandate of {name} ends", name=name),
                _joined(detail, each.end_reason),
                each.ended_on,
                place=Bodies(),
            )


def _decisions(session: Session, sheet: MemberSheet, on: date) -> Iterator[JournalLine]:
    """What a meeting gave the member to do, or one of its people while there."""
    people = {each.person_id: each for each in sheet.detail.contacts}
    query = select(Decision, Meeting.title, Meeting.held_on).join(Meeting, Meeting.id == Decision.meeting_id)
    for each, title, held_on in session.execute(query.where(Decision.person_id.in_([sheet.detail.id, *people]))):
        if each.person_id not in people or people[each.person_id].is_present(held_on):
            yield JournalLine(
                f"decision:{each.id}",
                Topic.GATHERINGS,
                "meeting",
                "plum",
                squeeze(each.text[:_DETAIL]),
                _joined(_("Decision {reference}", reference=each.reference), each.responsible, title),
                min(held_on, on),
                text=each.text,
                place=OneMeeting(each.meeting_id, MeetingStep.DECISIONS, each.id),
            )


def _merges(session: Session, party_id: int, zone: ZoneInfo) -> Iterator[JournalLine]:
    query = select(PartyMerge, Party.name).join(Party, Party.id == PartyMerge.absorbed_id)
    query = query.where(PartyMerge.kept_id == party_id, PartyMerge.within_id.is_(None))
    for each, name in session.execute(query).all():
        at = made_at(session, PartyMerge.__tablename__, [each.id]).get(each.id)
        yield JournalLine(
            f"merge:{each.id}",
            None,
            "link",
            "neutral",
            _("Merged with “{name}”", name=name),
            _("Separate…"),
            each.merged_on,
            _when(at, zone)[1] if at else None,
            place=Separating(each.id),
        )


def _changes(sheet: MemberSheet, zone: ZoneInfo) -> Iterator[JournalLine]:
    """One line a day for the fields that were changed; the making of the record and other acts have their own."""
    for each in sheet.history:
        if each.is_creation or not (each.details or each.is_merge):
            title, origin = (_("Record created"), each.label) if each.is_creation else (each.label, "")
            yield JournalLine(
                f"act:{each.entry_id}",
                None,
                "edit",
                "neutral",
                title,
                _joined(origin, _first_name(each.actor)),
                *_when(each.at, zone),
                text="\n".join(each.details or (each.label,)),
            )
    changed = (each for each in sheet.history if each.details and not each.is_creation)
    for day, group in groupby(changed, key=lambda each: _when(each.at, zone)[0]):
        entries = list(group)
        said = [line for each in entries[::-1] for line in each.details]
        authors = ", ".join(dict.fromkeys(_first_name(each.actor) for each in entries if each.actor))
        yield JournalLine(
            f"changes:{day}",
            None,
            "edit",
            "neutral",
            entries[0].label if len(entries) == 1 else _("Record changed"),
            _joined(*said, authors)[:_DETAIL],
            *_when(entries[0].at, zone),
            text="\n".join(said),
        )
