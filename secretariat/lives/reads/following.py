"""All that follows a merge, in sentences, before it is made."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime
from typing import Any

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.formats import enumeration, money, short_date
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.text import bare
from secretariat.bodies.records import HoursGiven, Mandate
from secretariat.dues.reads import dues_where, invoice_rows
from secretariat.dues.reads.ledger import LATEST
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Due, Invoice, Payment
from secretariat.dues.rules import ZERO
from secretariat.events.records import Event, Registration
from secretariat.events.rules import EXPECTED, RegistrationState
from secretariat.lives.reads import card_of, shared_people
from secretariat.lives.reads.fates import fates
from secretariat.lives.reads.meetings import TO_COME, is_held, under_way
from secretariat.lives.reads.points import points
from secretariat.lives.rows import Call, Comparison, Consequence, Double
from secretariat.lives.rules import UnderWay
from secretariat.mailing.records import Message
from secretariat.meetings.proxies.records import Proxy
from secretariat.meetings.reads.convened import convened_ids
from secretariat.meetings.records import Attendance, Meeting, Roll, RollLine
from secretariat.members.records import Contact, Headcount
from secretariat.members.rows import ContactRow, MemberDetail
from secretariat.members.rules import PartyKind, Role
from secretariat.members.rules.facts import ANSWERS, REGISTER, telling
from secretariat.notes.records import Note, PartyFile, Task
from secretariat.store.base import Record

_Shared = Sequence[tuple[ContactRow, ContactRow]]


def comparison(session: Session, kept: MemberDetail, absorbed: MemberDetail, on: date, now: datetime) -> Comparison:
    """Two records side by side, on a day and at an instant."""
    differing, same = points(session, kept, absorbed)
    shared, ids = shared_people(session, kept, absorbed, on), (kept.id, absorbed.id)
    telling_points = (*telling(REGISTER), "born_on")
    against = [each.title for each in differing if each.key in telling_points and each.kept.text and each.absorbed.text]
    return Comparison(
        kept=card_of(kept),
        absorbed=card_of(absorbed),
        is_person=kept.kind is PartyKind.PERSON,
        can_swap=bool(kept.memberships) == bool(absorbed.memberships),
        signs=tuple(each.title for each in same if each.key in (*telling_points, *telling(ANSWERS))),
        doubt=_("They differ by this: {fields}. Are they really one?", fields=enumeration(against)) if against else "",
        obstacle=str(obstacle(session, (*ids, *(each.person_id for both in shared for each in both))) or ""),
        points=differing,
        same=same,
        doubles=doubles(session, *ids),
        currency=currency_of(session).code,
        consequences=(
            *_assemblies(session, ids, on),
            *_contacts(kept, absorbed, shared, on),
            *_money(session, ids),
            *_events(session, ids, shared, now),
            *_others(session, absorbed.id),
            *_held(session, absorbed.id),
            *_ways_back(kept, absorbed),
        ),
    )


def obstacle(session: Session, party_ids: Sequence[int]) -> UnderWay | None:
    """Why none of these records is merged or separated now; nothing when they can be."""
    if (meeting := under_way(session, party_ids)) is None:
        return None
    return UnderWay(N_("“{title}” is under way: wait until its sitting is closed."), title=meeting.title)


def doubles(session: Session, kept_id: int, absorbed_id: int) -> tuple[Double, ...]:
    """The years for which both were called.

    The kept record's call is proposed; of two equal amounts, the only one that is invoiced, which spares a credit note.
    """
    dues = dues_where(session, LATEST, Due.party_id.in_((kept_id, absorbed_id)), Due.cancelled_on.is_(None))
    invoices = {row.due_id: row.number for row in invoice_rows(session, due_ids=[due.id for due in dues]) if row.stands}
    ours, theirs = ({due.year: due for due in dues if due.party_id == id_} for id_ in (kept_id, absorbed_id))
    found = []
    for year in sorted(ours.keys() & theirs.keys(), reverse=True):
        one, other = (
            Call(id=due.id, reference=due.reference, amount=due.called, paid=due.paid, invoice=invoices.get(due.id, ""))
            for due in (ours[year], theirs[year])
        )
        staying = other if other.invoice and not one.invoice and other.amount == one.amount else one
        found.append(Double(year=ours[year].label, calls=(one, other), staying=staying.id))
    return tuple(found)


def counted(kind: type[Record], count: int) -> tuple[str, str] | None:
    """A pictogram and the words for so many rows of a table; nothing for none, or for those that nobody counts."""
    said = {
        Contact: ("people", ngettext("{count} contact", "{count} contacts", count)),
        Headcount: ("people", ngettext("{count} headcount", "{count} headcounts", count)),
        Due: ("euro", ngettext("{count} due", "{count} dues", count)),
        Payment: ("euro", ngettext("{count} payment", "{count} payments", count)),
        Invoice: ("euro", ngettext("{count} invoice", "{count} invoices", count)),
        Registration: ("calendar", ngettext("{count} registration", "{count} registrations", count)),
        Mandate: ("usercheck", ngettext("{count} mandate", "{count} mandates", count)),
        HoursGiven: ("clock", ngettext("{count} line of hours given", "{count} lines of hours given", count)),
        Proxy: ("vote", ngettext("{count} proxy", "{count} proxies", count)),
        Message: ("mail", ngettext("{count} message", "{count} messages", count)),
        Note: ("note", ngettext("{count} note", "{count} notes", count)),
        Task: ("check", ngettext("{count} task", "{count} tasks", count)),
        PartyFile: ("file", ngettext("{count} file", "{count} files", count)),
    }
    return said.get(kind) if count else None


def names(kind: type[Record], *party_ids: int) -> Any:
    """Whether a row of a table names one of these parties, in any of its columns."""
    columns = (each for each in fates() if each.table is kind.__table__ and not each.name.startswith("membership"))
    return or_(*(each.in_(party_ids) for each in columns))


def _said(*counts: tuple[type[Record], int]) -> str:
    return ", ".join(found[1] for kind, count in counts if (found := counted(kind, count)))


def _assemblies(session: Session, ids: tuple[int, int], on: date) -> Iterator[Consequence]:
    coming = select(Meeting).where(Meeting.kind.in_(ASSEMBLIES), Meeting.state.in_(TO_COME), Meeting.held_on >= on)
    for meeting in session.scalars(coming.order_by(Meeting.held_on)):
        if convened_ids(session, meeting) >= {*ids}:
            is_frozen = session.scalar(select(Roll.id).where(Roll.meeting_id == meeting.id)) is not None
            yield Consequence(
                icon="vote",
                title=_("One convocation and one vote: {title}", title=meeting.title),
                detail=_("instead of two; the electoral roll is corrected") if is_frozen else _("instead of two"),
            )


def _contacts(kept: MemberDetail, absorbed: MemberDetail, shared: _Shared, on: date) -> Iterator[Consequence]:
    twice = {other.id for _one, other in shared}
    present = [each for each in (*kept.contacts, *absorbed.contacts) if each.is_present(on)]
    if not (people := [each for each in present if each.id not in twice]):
        return
    details = []
    if shared:
        who = enumeration([one.name for one, _other in shared])
        details.append(ngettext("{names} was in both records", "{names} were in both records", len(shared), names=who))
    heads = [each for each in present if Role.REPRESENTATIVE in each.roles]
    if len(heads) > 1 and not any({heads[0].id, heads[-1].id} == {one.id, other.id} for one, other in shared):
        details.append(
            _("{name} remains representative, {other} becomes alternate", name=heads[0].name, other=heads[-1].name)
        )
    yield Consequence(
        icon="people",
        title=_said((Contact, len(people))),
        detail=" · ".join(details),
        rows=tuple(each.name for each in people),
    )


def _money(session: Session, ids: tuple[int, int]) -> Iterator[Consequence]:
    currency = currency_of(session)
    dues = dues_where(session, LATEST, Due.party_id.in_(ids), Due.cancelled_on.is_(None))
    theirs = select(Payment).where(Payment.party_id.in_(ids), Payment.cancelled_on.is_(None))
    payments = session.scalars(theirs.order_by(Payment.paid_on, Payment.id)).all()
    if not dues and not payments:
        return
    received = money(sum((each.amount for each in payments), ZERO), currency)
    yield Consequence(
        icon="euro",
        title=_said((Due, len({due.year for due in dues})), (Payment, len(payments))),
        detail=_("{amount} received since {year}", amount=received, year=payments[0].paid_on.year) if payments else "",
        rows=(
            *(f"{due.reference} · {money(due.called, currency)}" for due in dues),
            *(f"{each.number} · {short_date(each.paid_on)} · {money(each.amount, currency)}" for each in payments),
        ),
    )


def _events(session: Session, ids: tuple[int, int], shared: _Shared, now: datetime) -> Iterator[Consequence]:
    query = select(Registration, Event).join(Event, Event.id == Registration.event_id)
    query = query.where(names(Registration, *ids), Registration.state != RegistrationState.CANCELLED)
    same = {other.person_id: one.person_id for one, other in shared} | {ids[1]: ids[0]}
    found = session.execute(query.order_by(Event.starts_at.desc(), Registration.id)).all()
    once: dict[tuple[int, object], Any] = {}
    for row in sorted(found, key=lambda row: row[0].state is not RegistrationState.PRESENT):
        person_id = row[0].person_id
        once.setdefault((row[1].id, same.get(person_id or 0, person_id) or row[0].folded_name), row)
    came = [row for row in once.values() if row[0].state is RegistrationState.PRESENT]
    coming = [row for row in once.values() if row[0].state in EXPECTED and row[1].starts_at > now]
    parts = (
        ngettext("{count} attendance", "{count} attendances", len(came)) if came else "",
        ngettext("{count} registration to come", "{count} registrations to come", len(coming)) if coming else "",
    )
    if twice := len(found) - len(once):
        detail = ngettext("{count} was there twice: it counts once", "{count} were there twice: they count once", twice)
    else:
        detail = _("none is there twice")
    if came or coming:
        yield Consequence(
            icon="calendar",
            title=", ".join(filter(None, parts)),
            detail=detail,
            rows=tuple(f"{event.title} · {each.name}" for each, event in (*coming, *came)),
        )


def _others(session: Session, absorbed_id: int) -> Iterator[Consequence]:
    def count(kind: type[Record], *which: Any) -> tuple[type[Record], int]:
        return kind, session.scalar(select(func.count(kind.id)).where(names(kind, absorbed_id), *which)) or 0

    coming = Proxy.meeting_id.in_(select(Meeting.id).where(Meeting.state.in_(TO_COME)))
    kinds = (Note, Task, PartyFile, Message, HoursGiven)
    if said := _said(count(Mandate), count(Proxy, coming), *map(count, kinds)):
        yield Consequence(icon="folder", title=said, detail=_("from the absorbed record"))


def _held(session: Session, absorbed_id: int) -> Iterator[Consequence]:
    rolls = select(Roll.meeting_id).join(RollLine, RollLine.roll_id == Roll.id).where(RollLine.party_id == absorbed_id)
    came = select(Attendance.meeting_id).where(Attendance.party_id == absorbed_id)
    query = select(Meeting).where(Meeting.id.in_(rolls) | Meeting.id.in_(came)).order_by(Meeting.held_on.desc())
    if held := [each.title for each in session.scalars(query) if is_held(session, each)]:
        title = ngettext(
            "{count} meeting that was held stays as it is",
            "{count} meetings that were held stay as they are",
            len(held),
        )
        yield Consequence(icon="lock", title=title, detail=_("minutes quote the name of their day"), rows=tuple(held))


def _ways_back(kept: MemberDetail, absorbed: MemberDetail) -> Iterator[Consequence]:
    number = absorbed.membership.number if absorbed.membership else ""
    if number and bare(kept.name) != bare(absorbed.name):
        title, detail = _("The former name and no. {number}", number=number), _("still lead to this record")
    elif number:
        title, detail = _("No. {number}", number=number), _("still leads to this record")
    else:
        return
    yield Consequence(icon="search", title=title, detail=detail)
