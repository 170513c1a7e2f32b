"""Events, notes and tasks, payments, what was sent, and the documents that are kept."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime
from functools import cache, partial
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.association.records import StatuteText
from secretariat.base.formats import date_text, long_date, money
from secretariat.base.i18n import _
from secretariat.directory.places import (
    InJournal,
    MyTasks,
    OneEvent,
    OneMailing,
    OneMeeting,
    OneMember,
    OnePayment,
    Place,
    WeeklyLetter,
    YourStatutes,
)
from secretariat.dues.phrases import METHODS
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Payment
from secretariat.events.reads.places import place_rows
from secretariat.events.records import Event, NamedKind, Registration
from secretariat.events.rows.places import sums
from secretariat.mailing.records import Mailing
from secretariat.meetings.records import Annex, MeetingDocument
from secretariat.meetings.register.records import SignedPaper
from secretariat.meetings.register.rules import SealKind
from secretariat.members.reads import present_memberships
from secretariat.members.records import Membership, Party
from secretariat.members.rules.extra import extra_text, extra_title
from secretariat.newsletter.records import Tender
from secretariat.notes.records import Note, PartyFile, Task
from secretariat.search.reads.meetings import held
from secretariat.search.reads.people import joined
from secretariat.search.rows import Filed, Passage, Source
from secretariat.search.rules import Group
from secretariat.store.attachments import attachment_text


def events(session: Session, _now: datetime, _today: date) -> Iterator[Passage]:
    """Each event with its place and what it announces."""
    query = select(
        Event.id,
        Event.title,
        Event.starts_at,
        Event.time_zone,
        Event.place,
        Event.city,
        Event.host,
        Event.description,
        Event.kind,
        NamedKind.name,
    )
    rows = session.execute(query.outerjoin(NamedKind, NamedKind.id == Event.kind_id))
    for id_, title, starts_at, zone, place, city, host, description, kind, own_kind in rows:
        day = starts_at.astimezone(ZoneInfo(zone)).date()
        detail = joined(long_date(day), place)
        yield Passage(
            Group.OCCASIONS,
            OneEvent(id_),
            Source(title, detail),
            title,
            description,
            detail,
            day,
            facts=joined(place, city, host, own_kind),
            about=joined(_("Event"), _(kind.label)),
        )


def _noted(place: Place, of: str, sort: str, text: str, day: date | None = None, who: str = "") -> Passage:
    source = Source(of or sort, joined(sort if of else "", long_date(day) if day else "", who))
    detail = joined(of, who or sort)
    return Passage(Group.NOTES, place, source, text=text.strip(), detail=detail, day=day, about=f"{of} {sort} {who}")


def notes(session: Session, _now: datetime, _today: date) -> Iterator[Passage]:
    """Notes and tasks, what a record holds beside its usual fields, and remarks on a registration."""
    zone = ZoneInfo(time_zone(session))
    said = select(Note.id, Note.party_id, Party.name, Note.kind, Note.at, Note.author, Note.subject, Note.text)
    for id_, party_id, name, kind, at, author, subject, text in session.execute(
        said.join(Party, Party.id == Note.party_id)
    ):
        place = InJournal(party_id, note_id=id_)
        yield _noted(place, name, _(kind.label), f"{subject}\n{text}", at.astimezone(zone).date(), author)
    tasks = select(Task.party_id, Party.name, Task.text, Task.due_on, Task.done_at)
    for of_id, name, text, due_on, done_at in session.execute(tasks.outerjoin(Party, Party.id == Task.party_id)):
        sort = _("Task done") if done_at else _("To do")
        yield _noted(OneMember(of_id) if of_id else MyTasks(), name or "", sort, text, due_on)
    kept = select(Party.id, Party.name, Party.notes, Party.extra).where(
        (Party.notes != "") | (Party.extra != {}), Party.id.in_(present_memberships(Membership.party_id))
    )
    for party_id, name, text, extra in session.execute(kept):
        fields = (_("{name}: {value}", name=extra_title(key), value=extra_text(value)) for key, value in extra.items())
        yield _noted(OneMember(party_id), name, _("On the record"), "\n".join((text, *fields)))
    remarks = select(Event.id, Event.title, Event.starts_at, Registration.name, Registration.note, Registration.id)
    for id_, title, at, name, text, whose in session.execute(
        remarks.join(Event, Event.id == Registration.event_id).where(Registration.note != "")
    ):
        yield _noted(OneEvent(id_, whose), title, _("Registration"), text, at.astimezone(zone).date(), name)


def payments(session: Session, _now: datetime, _today: date) -> Iterator[Passage]:
    """Each payment by its amount and its numbers; the name of who paid only tells them apart."""
    query = select(
        Payment.id,
        Party.name,
        Payment.payer,
        Payment.number,
        Payment.paid_on,
        Payment.amount,
        Payment.method,
        Payment.cheque_number,
        Payment.reference,
        Payment.note,
        Payment.cancelled_on,
    ).outerjoin(Party, Party.id == Payment.party_id)
    sum_of, sort = cache(partial(money, currency=currency_of(session))), _("Payment")
    rows, means = session.execute(query), {method: _(label) for method, label in METHODS.items()}
    for id_, name, payer, number, day, amount, method, cheque, reference, note, cancelled_on in rows:
        how = f"{means[method]} {cheque}".strip()
        detail = joined(name or payer, how, _("cancelled") if cancelled_on else "")
        place, source = OnePayment(id_), Source(name or payer, joined(sort, number))
        yield Passage(
            Group.PAYMENTS,
            place,
            source,
            sum_of(amount),
            joined(reference, note),
            detail,
            day,
            codes=(number, cheque) if cheque else (number,),
            about=f"{sort} {detail}",
        )


def paid_places(session: Session, _now: datetime, _today: date) -> Iterator[Passage]:
    """The same of what was paid for places, or given back."""
    sum_of, sort = cache(partial(money, currency=currency_of(session))), _("Payment")
    for paid, places in sums(place_rows(session)):
        first, names = places[0], ", ".join(each.name for each in places)
        payer, amount = first.organisation_name or names, sum_of(abs(paid.amount))
        detail = joined(payer, _(METHODS[paid.method]), first.title)
        yield Passage(
            Group.PAYMENTS,
            OneEvent(first.event_id),
            Source(payer, joined(first.title, names)),
            amount if paid.amount > 0 else _("{amount} refunded", amount=amount),
            detail=detail,
            day=paid.on,
            about=f"{sort} {detail} {names}",
        )


def mailings(session: Session, _now: datetime, _today: date) -> Iterator[Passage]:
    """What was written to members, by its title, and the calls for tenders of the letter."""
    sort = _("Calls for tenders")
    for title, until in session.execute(select(Tender.title, Tender.answer_by)):
        yield Passage(Group.DOCUMENTS, WeeklyLetter(), Source(sort), text=title, detail=sort, day=until, about=sort)
    zone, sort = ZoneInfo(time_zone(session)), _("Mailings")
    for id_, title, at in session.execute(select(Mailing.id, Mailing.title, Mailing.created_at)):
        day = at.astimezone(zone).date()
        yield Passage(Group.DOCUMENTS, OneMailing(id_), Source(sort, long_date(day)), text=title, detail=sort, day=day)


def files(session: Session) -> Iterator[tuple[Filed, str, Place, str, date]]:
    """Each document that people chose to keep: its title, the place and the name of what it belongs to, its day."""
    known, zone = held(session), ZoneInfo(time_zone(session))
    for kind in (MeetingDocument, Annex):
        query = select(kind.meeting_id, kind.title, kind.file_name, kind.digest).where(kind.digest.is_not(None))
        for meeting_id, title, name, digest in session.execute(query):
            meeting = known[meeting_id]
            yield Filed(digest or "", name), title, OneMeeting(meeting_id), meeting.source.title, meeting.day
    errata = select(SignedPaper.meeting_id, SignedPaper.pdf_digest, SignedPaper.signed_on)
    for meeting_id, digest, day in session.execute(errata.where(SignedPaper.kind == SealKind.ERRATUM)):
        title = _("Erratum of {date}", date=date_text(day))
        yield Filed(digest, f"{title}.pdf"), title, OneMeeting(meeting_id), known[meeting_id].source.title, day
    kept = select(PartyFile, Party.name).join(Party, Party.id == PartyFile.party_id)
    for file, owner in session.execute(kept):
        place = InJournal(file.party_id, file_id=file.id)
        yield Filed(file.digest, file.name), file.name, place, owner, file.added_at.astimezone(zone).date()
    statutes = select(StatuteText.digest, StatuteText.file_name, StatuteText.effective_on)
    for digest, name, day in session.execute(statutes):
        yield Filed(digest, name), _("Statutes"), YourStatutes(), name, day


def texts_kept(session: Session) -> dict[str, list[str]]:
    """The pages of the documents that were read, by digest."""
    return dict(session.execute(select(attachment_text.c.digest, attachment_text.c.pages)).all())


def documents(session: Session, texts: Mapping[str, Sequence[str]]) -> Iterator[Passage]:
    """Each document by its title, and each page of those whose text is known."""
    for file, title, place, owner, day in files(session):
        pages = texts.get(file.digest)
        is_mute = pages is not None and not any(pages)
        mute = _("text cannot be read (picture)") if pages else _("text cannot be read")
        source = Source(title, joined(owner, long_date(day)))
        yield Passage(
            Group.DOCUMENTS,
            place,
            source,
            title,
            detail=joined(owner, mute if is_mute else ""),
            day=day,
            facts=file.name,
            about=owner,
            after=pages[0] if pages else "",
            file=file,
        )
        for number, text in enumerate(pages or (), 1):
            page = _("page {number}", number=number) if len(pages or ()) > 1 else ""
            if text:
                yield Passage(
                    Group.DOCUMENTS,
                    place,
                    source,
                    text=text,
                    detail=joined(title, page),
                    day=day,
                    about=f"{title} {owner}",
                    heading=page,
                    file=file._replace(page=number),
                )
