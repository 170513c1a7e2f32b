"""Everybody whom the file knows, each once, with the day until which he is kept (GDPR-4).

A person is a record, with the records that it absorbed, the places that he took as a guest and his deleted records:
the same name is the same person where the e-mail address is the same, or where nothing tells two apart.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.base.i18n import N_, Reason
from secretariat.base.text import Namesakes, fold, has_same_words
from secretariat.bodies.records import Body, HoursGiven, Mandate
from secretariat.bodies.rules import BodyKind, last_day
from secretariat.dues.reads.debts import debts
from secretariat.dues.records import Due, Invoice, Payment
from secretariat.events.records import Event, Registration
from secretariat.events.rules import EXPECTED, RegistrationState
from secretariat.events.rules.lists.lines import host_of
from secretariat.members.reads import present_memberships
from secretariat.members.records import Consent, Contact, Membership, Party, PartyMerge
from secretariat.members.rules import ENDED, PartyKind, Purpose, State, is_sole_trader
from secretariat.members.rules.names import split_full_name
from secretariat.notes.records import Note
from secretariat.pledges.records import Signature
from secretariat.press.reads import last_exchanges
from secretariat.press.records import PressContact
from secretariat.privacy.reads import years_kept
from secretariat.privacy.reads.gone import gone_rows
from secretariat.privacy.records import Erasure, Reprieve
from secretariat.privacy.rows import PersonRow
from secretariat.privacy.rules import DEBT_YEARS, VOUCHER_YEARS, Tie, years_after
from secretariat.store.journal import made_at

_IN_CHARGE = (BodyKind.BOARD, BodyKind.BUREAU)
_OUTSIDERS = -(2**30)  # their ids lie below those of guests and deleted records
_COMING = EXPECTED | {RegistrationState.WAITING}


@dataclass(slots=True, kw_only=True)
class _Known:
    """A person while his rows are gathered."""

    id: int
    name: str
    sort_key: str
    emails: list[str] = field(default_factory=list)
    left_emails: set[str] = field(default_factory=set)
    number: str = ""
    organisation: str = ""
    party_ids: set[int] = field(default_factory=set)
    registration_ids: set[int] = field(default_factory=set)
    other_rows: set[tuple[str, int]] = field(default_factory=set)
    ties: dict[Tie, date] = field(default_factory=dict)
    is_still: str = ""
    obstacles: list[Reason] = field(default_factory=list)
    is_officer: bool = False
    reprieve: Reprieve | None = None

    def was(self, tie: Tie, until: date | None) -> None:
        self.ties[tie] = max(self.ties.get(tie, date.min), until or date.min)

    def still(self, what: str, obstacle: str = "", **values: str) -> None:
        self.is_still = self.is_still or what
        if obstacle:
            self.obstacles.append((obstacle, {"name": self.name, **values}))


def people(session: Session, today: date) -> tuple[PersonRow, ...]:
    """Persons, sole traders, guests and deleted records, by name; nobody who is anonymous."""
    return _People(session, today).rows()


def organisation(session: Session, party_id: int) -> PersonRow | None:
    """Any other record as somebody who may ask what is held, and is never made anonymous."""
    party = session.get(Party, party_id)
    if party is None:
        return None
    absorbed = session.scalars(select(PartyMerge.absorbed_id).where(PartyMerge.kept_id == party_id))
    said = N_("“{name}” is an organisation: only its contacts can be made anonymous, each by himself.")
    if session.scalar(select(Erasure.id).where(Erasure.party_id == party_id)):
        said = N_("“{name}” is anonymous already.")
    return PersonRow(
        id=party.id,
        name=party.name,
        sort_key=party.sort_key,
        email=party.email,
        party_ids=frozenset((party.id, *absorbed)),
        obstacle=(said, {"name": party.name}),
    )


class _People:
    def __init__(self, session: Session, today: date) -> None:
        self._session, self._today, self._zone = session, today, ZoneInfo(time_zone(session))
        self._by_party: dict[int, _Known] = {}
        self._by_name = Namesakes[_Known]()
        self._by_email: dict[str, list[_Known]] = {}
        self._firms: dict[int, str] = {}
        erased = session.execute(select(Erasure.party_id, func.max(Erasure.erased_on)).group_by(Erasure.party_id))
        self._erased = {party_id: on for party_id, on in erased if party_id}

    def rows(self) -> tuple[PersonRow, ...]:
        self._records()
        self._memberships()
        self._mandates()
        self._places()
        self._outsiders()
        self._deleted()
        self._dealings()
        self._reprieves()
        known = [each for same in self._by_name for each in same]
        undated = [each for each in known if not each.is_still and set(each.ties.values()) <= {date.min}]
        made = made_at(self._session, Party.__tablename__, [each.id for each in undated])
        for each in undated:  # nothing tells since when: it is not before the record was made
            each.was(next(iter(each.ties), Tie.CONTACT), self._day(made[each.id]) if each.id in made else self._today)
        years = years_kept(self._session)
        found = (*(_row(each, years) for each in known), *self._vouchers())
        return tuple(sorted(found, key=lambda each: (each.sort_key, each.id)))

    def _of(self, query: Any) -> Iterator[tuple[_Known, Any]]:
        """The rows whose first column names one of the people."""
        return ((self._by_party[row[0]], row) for row in self._session.execute(query) if row[0] in self._by_party)

    def _day(self, value: Any) -> date:
        return value if type(value) is date else value.astimezone(self._zone).date()

    def _records(self) -> None:
        kept = {row.absorbed_id: row.kept_id for row in self._session.scalars(select(PartyMerge))}
        query = select(Party.id, Party.kind, Party.legal_form, Party.name, Party.sort_key, Party.email)
        for row in self._session.execute(query):
            self._firms[row.id] = row.name
            is_person = row.kind is PartyKind.PERSON or is_sole_trader(row.legal_form)
            if is_person and row.id not in kept and row.id not in self._erased:
                known = _Known(id=row.id, name=row.name, sort_key=row.sort_key, party_ids={row.id})
                self._add_email(known, row.email)
                self._by_party[row.id] = known
                self._by_name[row.name].append(known)
        for absorbed_id, kept_id in kept.items():
            if kept_id in self._by_party:
                self._by_party[absorbed_id] = self._by_party[kept_id]
                self._by_party[kept_id].party_ids.add(absorbed_id)

    def _memberships(self) -> None:
        one = Membership
        query = present_memberships(one.party_id, one.number, one.state, one.joined_on, one.left_on, one.state_since)
        periods = {row.party_id: row for row in self._session.execute(query)}
        for party_id in periods.keys() & self._by_party.keys():
            known, row = self._by_party[party_id], periods[party_id]
            known.number = row.number
            if row.state in ENDED or row.state is State.PROSPECT:
                known.was(Tie.MEMBER if row.state in ENDED else Tie.PROSPECT, row.left_on or row.state_since)
            else:
                known.still(N_("Member"), N_("{name} is still a member or a candidate: record the departure first."))
        contacts = select(Contact.person_id, Contact.organisation_id, Contact.email, Contact.since, Contact.until)
        posts = list(self._of(contacts.order_by(Contact.id)))
        held = {(known.id, row.email.casefold()) for known, row in posts if (row.until or date.max) >= self._today}
        for known, row in posts:
            firm, name = periods.get(row.organisation_id), self._firms[row.organisation_id]
            self._add_email(known, row.email)
            known.organisation = known.organisation if known.is_still else name
            if row.until is not None and row.until < self._today:
                known.was(Tie.CONTACT, row.until)
                is_own = known.number and known.emails[:1] == [row.email.casefold()]  # a member's, who lent it
                if not is_own and (known.id, row.email.casefold()) not in held:
                    known.left_emails.add(row.email.casefold())
            elif firm is None or firm.state is State.PROSPECT:
                known.was(Tie.PROSPECT, max(filter(None, (row.since, firm and firm.state_since)), default=None))
            elif firm.state in ENDED:
                known.was(Tie.CONTACT, firm.left_on or firm.state_since)
            else:
                said = N_("{name} is still a contact of {firm}: remove this contact from its record first.")
                known.still(N_("Contact"), said, firm=name)

    def _mandates(self) -> None:
        query = select(Mandate.person_id, Mandate.planned_end_on, Mandate.ended_on, Body.kind, Body.name)
        for known, row in self._of(query.join(Body, Body.id == Mandate.body_id)):
            known.is_officer = known.is_officer or row.kind in _IN_CHARGE
            if (last := last_day(row.planned_end_on, row.ended_on)) is None or last > self._today:
                said = N_("{name} still sits in “{body}”: end this mandate first.")
                known.still(N_("Sits in a body"), said, body=row.name)
            else:
                known.was(Tie.CONTACT, last)

    def _places(self) -> None:
        place = Registration
        query = (
            select(
                place.id,
                place.person_id,
                place.name,
                place.email,
                place.organisation_name,
                place.state,
                place.event_id,
                Event.ends_at,
                Event.title,
            )
            .join(Event, Event.id == place.event_id)
            .where(place.folded_name != "")  # an anonymous one
            .order_by(place.email == "", place.id)
        )
        met: dict[tuple[int, str], _Known] = {}
        for row in sorted(self._session.execute(query), key=lambda each: bool(host_of(each.name))):
            known, day = self._by_party.get(row.person_id), self._day(row.ends_at)
            if row.person_id is None:  # a place that bears only the name of who brought somebody is hers
                host = host_of(row.name)
                known = met.get((row.event_id, host)) or self._same(-2 * row.id, host or row.name, row.email)
                known.registration_ids.add(row.id)
                known.organisation = known.organisation or row.organisation_name
            if known is None:
                continue
            met[row.event_id, row.name] = known
            self._met(known, day, Tie.GUEST)
            if day >= self._today and row.state in _COMING:
                said = N_("{name} is expected at “{title}”: cancel this registration first.")
                known.still(N_("Expected at an event"), said, title=row.title)

    def _outsiders(self) -> None:
        """Journalists and partners, and the persons who signed a text without having a record."""
        last = last_exchanges(self._session)
        for contact in self._session.scalars(select(PressContact).where(PressContact.name != "")):
            known = self._outsider(PressContact, contact.id, contact.name, contact.email)
            known.organisation = known.organisation or contact.medium
            self._met(known, last[contact.id], Tie.OUTSIDER)
        for row_id, (row, at) in gone_rows(self._session, PressContact.__table__).items():  # type: ignore[arg-type]
            if row["name"] and row["medium"]:  # an anonymous one has none
                self._met(self._outsider(PressContact, row_id, row["name"], row["email"]), self._day(at), Tie.DELETED)
        for each in self._session.scalars(select(Signature).where(Signature.party_id.is_(None), Signature.is_person)):
            known = self._outsider(Signature, each.id, each.name, each.email)
            self._met(known, each.withdrawn_on or each.signed_on, Tie.OUTSIDER)

    def _outsider(self, kind: type[PressContact | Signature], row_id: int, name: str, email: str) -> _Known:
        known = self._same(_OUTSIDERS - 2 * row_id - (kind is Signature), name, email)
        known.other_rows.add((kind.__tablename__, row_id))
        return known

    def _deleted(self) -> None:
        for party_id, (row, at) in gone_rows(self._session, Party.__table__).items():  # type: ignore[arg-type]
            is_person = row["kind"] == PartyKind.PERSON or is_sole_trader(row.get("legal_form", ""))
            if is_person and row["folded_name"]:
                known = self._same(-2 * party_id - 1, row["name"], row["email"])
                known.party_ids.add(party_id)
                self._met(known, self._day(at), Tie.DELETED)
        for row_id, (row, at) in gone_rows(self._session, Registration.__table__).items():  # type: ignore[arg-type]
            if row["person_id"] is None and row["folded_name"]:
                known = self._same(-2 * row_id, host_of(row["name"]) or row["name"], row["email"])
                known.registration_ids.add(row_id)
                self._met(known, self._day(at), Tie.DELETED)

    def _dealings(self) -> None:
        """What happened later starts the clock again; a debt and a wish for the letter stop it."""
        for who, when in (
            (Note.party_id, Note.at),
            (Note.person_id, Note.at),
            (Payment.party_id, Payment.paid_on),
            (HoursGiven.person_id, HoursGiven.given_on),
        ):
            for known, row in self._of(select(who, func.max(when)).group_by(who)):
                self._met(known, self._day(row[1]), Tie.CONTACT)
        wanted = select(Consent.party_id).where(Consent.purpose == Purpose.NEWSLETTER, Consent.withdrawn_on.is_(None))
        for known, _row in self._of(wanted):
            known.still(N_("Asked for the letter"))
        active = select(Membership.party_id).where(Membership.state == State.ACTIVE)
        is_claimed = Due.due_on > years_after(self._today, -DEBT_YEARS)
        for due in debts(self._session, self._today, is_claimed, Due.party_id.not_in(active.correlate(None))):
            if (debtor := self._by_party.get(due.party_id)) is not None:
                said = N_("{name} still owes the dues {reference}: record their payment, or cancel them, first.")
                debtor.still(N_("Owes dues"), said, reference=due.reference)

    def _reprieves(self) -> None:
        for row in self._session.scalars(select(Reprieve).order_by(Reprieve.until)):
            known = self._found(row.name, row.email) if row.party_id is None else self._by_party.get(row.party_id)
            if known is not None:
                known.reprieve = row

    def _vouchers(self) -> Iterable[PersonRow]:
        """Who is anonymous but on invoices, which may go once the last has had its years."""
        found: dict[int, Invoice] = {}
        if self._erased:
            invoices = select(Invoice).where(Invoice.party_id.in_(select(Erasure.party_id))).order_by(Invoice.issued_on)
            found = {each.party_id: each for each in self._session.scalars(invoices)}
        for party_id, last in found.items():
            name, until = last.particulars["name"], years_after(last.issued_on, VOUCHER_YEARS)
            if self._erased[party_id] <= until < self._today:
                yield PersonRow(
                    id=party_id,
                    name=name,
                    sort_key=fold(name),
                    party_ids=frozenset({party_id}),
                    tie=Tie.MEMBER,
                    since=last.issued_on,
                    until=until,
                    is_officer=self._firms[party_id] == name,
                )

    def _met(self, known: _Known, day: date, first: Tie) -> None:
        """Each of his ties lasted until this day; who has none has this one."""
        ties: list[Tie] = [tie for tie in known.ties if tie is not Tie.DELETED]
        if first is not Tie.DELETED or not (ties or known.is_still):
            for tie in ties or [first]:
                known.was(tie, day)

    def _same(self, key: int, name: str, email: str) -> _Known:
        """Who bears this name and address, or a new person."""
        known = self._found(name, email.casefold())
        if known is None:
            parts = split_full_name(name)
            known = _Known(id=key, name=name, sort_key=fold(f"{parts.last_name} {parts.first_name}"))
            self._by_name[name].append(known)
        self._add_email(known, email)
        return known

    def _found(self, name: str, email: str) -> _Known | None:
        """A namesake; else who has this address, and the two halves of a double name the other way round."""
        alike = (each for each in self._by_email.get(email, ()) if has_same_words(name, each.name))
        return _chosen(self._by_name[name], email) or next(alike, None)

    def _add_email(self, known: _Known, written: str) -> None:
        if (email := written.casefold()) and email not in known.emails:
            known.emails.append(email)
            self._by_email.setdefault(email, []).append(known)


def _chosen(same: list[_Known], email: str) -> _Known | None:
    """Of namesakes the one who has this address; else the only one, unless both have an address."""
    found = next((each for each in same if email in each.emails or not (email or each.emails or each.id > 0)), None)
    return found or (same[0] if len(same) == 1 and not (email and same[0].emails) else None)


def _row(known: _Known, years: dict[Tie, int]) -> PersonRow:
    ends = {tie: years_after(since, years[tie]) for tie, since in known.ties.items() if since != date.min}
    tie = None if known.is_still else max(ends, key=ends.__getitem__)
    until, reprieve = ends[tie] if tie else None, known.reprieve
    is_reprieved = until is not None and reprieve is not None and reprieve.until > until
    email = min(known.emails, key=known.left_emails.__contains__, default="")
    return PersonRow(
        id=known.id,
        name=known.name,
        sort_key=known.sort_key,
        email=email,
        number=known.number,
        has_left_email=email in known.left_emails,
        organisation=known.organisation,
        party_ids=frozenset(known.party_ids),
        registration_ids=frozenset(known.registration_ids),
        is_still=known.is_still,
        tie=tie,
        since=known.ties[tie] if tie else None,
        until=reprieve.until if is_reprieved and reprieve else until,
        reprieve=reprieve.reason if is_reprieved and reprieve else None,
        obstacle=next(iter(known.obstacles), None),
        other_obstacles=tuple(known.obstacles[1:]),
        is_officer=known.is_officer,
        other_rows=frozenset(known.other_rows),
    )
