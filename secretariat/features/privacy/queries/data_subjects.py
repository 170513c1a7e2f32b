"""List every person in the database once, with the end of their retention period (GDPR-4).

A person groups a record, the records merged into it, guest registrations and deleted records. Rows with the same name
are one person if the e-mail address matches or nothing distinguishes them.

A person without a record gets a negative id, which the command line shows and accepts. The ``_compute_…_id`` functions
keep these ids distinct.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

import msgspec
from sqlalchemy import Row, Select, func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, Reason
from secretariat.core.name_comparison import NamesakeGroups, has_same_words
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize
from secretariat.db.change_journal import load_insertion_times
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.journal_reading import load_deleted_rows
from secretariat.features.association.queries import load_time_zone
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.due_balances import load_unpaid_dues
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import EXPECTED, RegistrationState
from secretariat.features.events.rules.participant_import.participant_line import parse_companion_host
from secretariat.features.ledger.models import Invoice, Receivable
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import LATEST, ReceivableKind
from secretariat.features.members.models import Consent, Contact, Erasure, Guardianship, Membership, Party, PartyMerge
from secretariat.features.members.queries.households import load_household_ids
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rules.age import AGE_OF_MAJORITY
from secretariat.features.members.rules.members import ENDED, PartyKind, Purpose, State, is_sole_trader
from secretariat.features.members.rules.name_parsing import split_full_name
from secretariat.features.privacy.models import RetentionExtension
from secretariat.features.privacy.queries.data_requests import load_retention_years
from secretariat.features.privacy.queries.rows_mentioning_people import PERSONAL_DATA_SPECS
from secretariat.features.privacy.rows import STILL_A_CONTACT, DataSubjectRow, is_party_id
from secretariat.features.privacy.rules.data_rights import DEBT_YEARS, VOUCHER_YEARS, RetentionCategory, years_after
from secretariat.hookspecs.people import EXTERNAL_PEOPLE

_GOVERNING_KINDS = (CommitteeKind.BOARD, CommitteeKind.BUREAU)
_EXTERNAL_ID_BASE = -(2**30)  # below the ids of guests and deleted records
_UPCOMING_STATES = EXPECTED | {RegistrationState.WAITING}
_IS_NAMED = Registration.folded_name != ""  # anonymised registrations have no name
_UNKNOWN_END = date.min  # of a role that is over; any known date wins over it
_NOT_ENDED = date.max

_ResultRow = Row[*tuple[Any, ...]]


class _PersonAccumulator(Struct, kw_only=True):
    """Accumulate the data of one person while rows are collected."""

    id: int
    name: str
    sort_key: str
    emails: list[str] = msgspec.field(default_factory=list)
    left_emails: set[str] = msgspec.field(default_factory=set)
    number: str = ""
    organisation: str = ""
    party_ids: set[int] = msgspec.field(default_factory=set)
    registration_ids: set[int] = msgspec.field(default_factory=set)
    other_rows: set[tuple[str, int]] = msgspec.field(default_factory=set)
    last_dates: dict[RetentionCategory, date] = msgspec.field(default_factory=dict)
    active_role: str = ""
    obstacles: list[Reason] = msgspec.field(default_factory=list)
    is_officer: bool = False
    extension: RetentionExtension | None = None

    def add_past_role(self, category: RetentionCategory, until: date | None) -> None:
        """Record that a role ended on ``until`` (None if unknown), unless a later end is known."""
        self.last_dates[category] = max(self.last_dates.get(category, _UNKNOWN_END), until or _UNKNOWN_END)

    def add_active_role(self, role: str, obstacle: str = "", **values: str) -> None:
        """Record a role that the person still has; ``obstacle`` is the message that forbids erasure."""
        self.active_role = self.active_role or role
        if obstacle:
            self.obstacles.append((obstacle, {"name": self.name, **values}))


def load_data_subjects(session: Session, today: date) -> tuple[DataSubjectRow, ...]:
    """Load persons, sole traders, guests and deleted records by name, except anonymised ones."""
    return _DataSubjectLoader(session, today).load_rows()


class _DataSubjectLoader:
    """Collect people and their roles from one source after another, merging the rows that are the same person."""

    def __init__(self, session: Session, today: date) -> None:
        self._session = session
        self._today = today
        self._zone = ZoneInfo(load_time_zone(session))
        self._by_party: dict[int, _PersonAccumulator] = {}
        self._by_name = NamesakeGroups[_PersonAccumulator]()
        self._by_email: dict[str, list[_PersonAccumulator]] = {}
        self._party_names: dict[int, str] = {}
        erased = session.execute(select(Erasure.party_id, func.max(Erasure.erased_on)).group_by(Erasure.party_id))
        self._erasure_dates = {party_id: on for party_id, on in erased if party_id}

    def load_rows(self) -> tuple[DataSubjectRow, ...]:
        self._collect_parties()
        memberships = self._load_memberships()
        self._collect_members(memberships)
        self._collect_contacts(memberships)
        self._collect_relatives()
        self._collect_mandates()
        self._collect_last_events()
        self._collect_registrations()
        self._collect_external_people()
        self._collect_deleted()
        self._collect_activity()
        self._collect_subscribers()
        self._collect_debtors()
        self._collect_extensions()

        people = [person for namesakes in self._by_name for person in namesakes]
        self._fill_missing_dates(people)

        years = load_retention_years(self._session)
        rows = [_build_row(person, years) for person in people]
        rows += self._iter_expired_invoice_subjects()
        return tuple(sorted(rows, key=lambda row: (row.sort_key, row.id)))

    def _fill_missing_dates(self, people: list[_PersonAccumulator]) -> None:
        """Start the retention of the people without a known date at the creation of their record, else today."""
        undated = [
            person for person in people if not person.active_role and set(person.last_dates.values()) <= {_UNKNOWN_END}
        ]
        creation_times = load_insertion_times(self._session, Party.__tablename__, [person.id for person in undated])

        for person in undated:
            category = next(iter(person.last_dates), RetentionCategory.CONTACT)
            since = self._to_local_date(creation_times[person.id]) if person.id in creation_times else self._today
            person.add_past_role(category, since)

    def _iter_person_rows(self, query: Select[*tuple[Any, ...]]) -> Iterator[tuple[_PersonAccumulator, _ResultRow]]:
        """Yield (person, row) for each result row whose first column is a known person's party id."""
        for row in self._session.execute(query):
            party_id = row[0]
            if party_id in self._by_party:
                yield self._by_party[party_id], row

    def _to_local_date(self, value: date | datetime) -> date:
        return value.astimezone(self._zone).date() if isinstance(value, datetime) else value

    def _collect_parties(self) -> None:
        survivors = {row.absorbed_id: row.kept_id for row in self._session.scalars(select(PartyMerge))}
        query = select(Party.id, Party.kind, Party.legal_form, Party.name, Party.sort_key, Party.email)
        for row in self._session.execute(query):
            self._party_names[row.id] = row.name
            is_person = row.kind is PartyKind.PERSON or is_sole_trader(row.legal_form)
            if is_person and row.id not in survivors and row.id not in self._erasure_dates:
                person = _PersonAccumulator(id=row.id, name=row.name, sort_key=row.sort_key, party_ids={row.id})
                self._add_email(person, row.email)
                self._by_party[row.id] = person
                self._by_name[row.name].append(person)

        for absorbed_id, kept_id in survivors.items():
            if kept_id in self._by_party:
                self._by_party[absorbed_id] = self._by_party[kept_id]
                self._by_party[kept_id].party_ids.add(absorbed_id)

    def _load_memberships(self) -> dict[int, _ResultRow]:
        """Load the current membership of each party, by party id."""
        query = select_current_memberships(
            Membership.party_id,
            Membership.number,
            Membership.state,
            Membership.joined_on,
            Membership.left_on,
            Membership.state_since,
        )
        return {row.party_id: row for row in self._session.execute(query)}

    def _collect_members(self, memberships: dict[int, _ResultRow]) -> None:
        for party_id in memberships.keys() & self._by_party.keys():
            person = self._by_party[party_id]
            membership = memberships[party_id]
            person.number = membership.number

            if membership.state in ENDED:
                person.add_past_role(RetentionCategory.MEMBER, membership.left_on or membership.state_since)
            elif membership.state is State.PROSPECT:
                person.add_past_role(RetentionCategory.PROSPECT, membership.left_on or membership.state_since)
            elif membership.state is State.WAITING:
                person.add_past_role(RetentionCategory.OUTSIDER, membership.state_since)
            else:
                message = N_("{name} is still a member or a candidate: record the departure first.")
                person.add_active_role(N_("Member"), message)

    def _collect_contacts(self, memberships: dict[int, _ResultRow]) -> None:
        """Give each contact the role that follows from the end of the job, else from the organisation's membership."""
        query = select(Contact.person_id, Contact.organisation_id, Contact.email, Contact.since, Contact.until)
        contacts = list(self._iter_person_rows(query.order_by(Contact.id)))
        current_addresses = {
            (person.id, row.email.casefold()) for person, row in contacts if (row.until or _NOT_ENDED) >= self._today
        }

        for person, row in contacts:
            membership = memberships.get(row.organisation_id)
            organisation_name = self._party_names[row.organisation_id]
            self._add_email(person, row.email)
            if not person.active_role:
                person.organisation = organisation_name

            if row.until is not None and row.until < self._today:
                person.add_past_role(RetentionCategory.CONTACT, row.until)
                # A member may have used their own address at work.
                email = row.email.casefold()
                is_own_address = person.number and person.emails[:1] == [email]
                if not is_own_address and (person.id, email) not in current_addresses:
                    person.left_emails.add(email)
            elif membership is None:
                person.add_past_role(RetentionCategory.PROSPECT, row.since)
            elif membership.state is State.PROSPECT:
                known_dates = [day for day in (row.since, membership.state_since) if day]
                person.add_past_role(RetentionCategory.PROSPECT, max(known_dates, default=None))
            elif membership.state in ENDED:
                person.add_past_role(RetentionCategory.CONTACT, membership.left_on or membership.state_since)
            else:
                person.add_active_role(N_("Contact"), STILL_A_CONTACT, firm=organisation_name)

    def _collect_relatives(self) -> None:
        """Keep a guardian or a housemate as long as the member for whose sake they are known."""
        query = select_current_memberships(Membership.party_id, Membership.state, Membership.left_on)
        membership_ends = {
            row.party_id: (row.left_on or self._today) if row.state in ENDED else _NOT_ENDED
            for row in self._session.execute(query)
        }
        self._collect_guardians(membership_ends)
        self._collect_housemates(membership_ends)

    def _collect_guardians(self, membership_ends: dict[int, date]) -> None:
        query = select(Guardianship.guardian_id, Party.id, Party.name, Party.born_on)
        for guardian, child in self._iter_person_rows(query.join(Party, Party.id == Guardianship.minor_id)):
            adult_on = years_after(child.born_on, AGE_OF_MAJORITY) if child.born_on else date.max
            ended_on = min(adult_on, membership_ends.get(child.id, _NOT_ENDED))
            if ended_on > self._today:
                message = N_("{name} is still the legal guardian of {child}. Name another guardian first.")
                guardian.add_active_role(N_("Legal guardian"), message, child=child.name)
            elif not guardian.number:
                guardian.add_past_role(RetentionCategory.CONTACT, ended_on)

    def _collect_housemates(self, membership_ends: dict[int, date]) -> None:
        household_ids = load_household_ids(self._session)
        last_days: dict[int, date] = {}  # the end of the last membership of each household
        for party_id in household_ids.keys() & membership_ends.keys():
            household_id = household_ids[party_id]
            last_days[household_id] = max(last_days.get(household_id, date.min), membership_ends[party_id])

        non_member_ids = self._by_party.keys() - membership_ends.keys()
        for party_id in household_ids.keys() & non_member_ids:
            last_day = last_days.get(household_ids[party_id])
            if last_day == _NOT_ENDED:
                self._by_party[party_id].add_active_role(N_("Lives with a member"))
            else:
                self._by_party[party_id].add_past_role(RetentionCategory.CONTACT, last_day)

    def _collect_mandates(self) -> None:
        mandates = {row.id: row for row in load_mandate_rows(self._session, self._today)}
        query = select(Mandate.person_id, Mandate.id, Committee.kind, Committee.name)
        for person, row in self._iter_person_rows(query.join(Committee, Committee.id == Mandate.committee_id)):
            person.is_officer = person.is_officer or row.kind in _GOVERNING_KINDS

            last = mandates[row.id].last_on
            if last is None or last > self._today or mandates[row.id].is_in_office_after(self._today):
                message = N_("{name} is still a member of “{body}”. End this mandate first.")
                person.add_active_role(N_("Holds a mandate"), message, body=row.name)
            else:
                person.add_past_role(RetentionCategory.CONTACT, last)

    def _collect_last_events(self) -> None:
        """Record each known person's last event, without walking through years of registrations."""
        last_events = select(Registration.person_id, func.max(Event.ends_at))
        last_events = last_events.join(Event, Event.id == Registration.event_id)

        # The retention of a person with an active role has not begun, whatever events they attended.
        inactive_ids = [party_id for party_id, person in self._by_party.items() if not person.active_role]
        for ids in chunk_ids(inactive_ids):
            query = last_events.where(_IS_NAMED, Registration.person_id.in_(ids)).group_by(Registration.person_id)
            for person, (_id, ends_at) in self._iter_person_rows(query):
                self._record_activity(person, self._to_local_date(ends_at), RetentionCategory.GUEST)

    def _collect_registrations(self) -> None:
        """Collect the guests, and the registrations for events that are still to come."""
        # Companions come last, so that their host is already known.
        registrations = sorted(self._load_registrations(), key=lambda row: bool(parse_companion_host(row.name)))
        by_event_and_name: dict[tuple[int, str], _PersonAccumulator] = {}

        for row in registrations:
            person = self._by_party.get(row.person_id)
            if row.person_id is None:
                # A registration named only after the guest's host belongs to that host.
                host = parse_companion_host(row.name)
                person = by_event_and_name.get((row.event_id, host))
                if person is None:
                    person = self._get_or_create(_compute_guest_id(row.id), host or row.name, row.email)
                person.registration_ids.add(row.id)
                person.organisation = person.organisation or row.organisation_name
            if person is None:
                continue

            by_event_and_name[row.event_id, row.name] = person
            day = self._to_local_date(row.ends_at)
            self._record_activity(person, day, RetentionCategory.GUEST)
            if day >= self._today and row.state in _UPCOMING_STATES:
                message = N_("{name} is registered for “{title}”. Cancel the registration first.")
                person.add_active_role(N_("Upcoming registration"), message, title=row.title)

    def _load_registrations(self) -> Iterable[_ResultRow]:
        """Load the guests' registrations, and all those of the events that are to come or that have companions."""
        guests = select(Registration.event_id, Registration.name).where(Registration.person_id.is_(None))
        with_companions = {event_id for event_id, name in self._session.execute(guests) if parse_companion_host(name)}
        is_coming = Event.ends_at >= datetime.combine(self._today, time.min, self._zone)
        read_in_full = select(Event.id).where(is_coming | Event.id.in_(with_companions)).correlate(None)

        return self._session.execute(
            select(
                Registration.id,
                Registration.person_id,
                Registration.name,
                Registration.email,
                Registration.organisation_name,
                Registration.state,
                Registration.event_id,
                Event.ends_at,
                Event.title,
            )
            .join(Event, Event.id == Registration.event_id)
            .where(_IS_NAMED, Registration.person_id.is_(None) | Registration.event_id.in_(read_in_full))
            .order_by(Registration.email == "", Registration.id)
        )

    def _collect_external_people(self) -> None:
        sources = EXTERNAL_PEOPLE.all()
        for index, list_people in enumerate(sources):
            for row in list_people(self._session):
                person = self._get_or_create(_compute_external_id(row.row_id, index, len(sources)), row.name, row.email)
                person.other_rows.add((row.table, row.row_id))
                person.organisation = person.organisation or row.organisation
                category = RetentionCategory.DELETED if row.is_deleted else RetentionCategory.OUTSIDER
                self._record_activity(person, self._to_local_date(row.last_active), category)

    def _collect_deleted(self) -> None:
        """Collect the deleted records and guest registrations that the journal still holds under a name."""
        deleted_parties = load_deleted_rows(self._session, Party.__table__)  # type: ignore[arg-type]
        for party_id, (row, deleted_at) in deleted_parties.items():
            is_person = row["kind"] == PartyKind.PERSON or is_sole_trader(row.get("legal_form", ""))
            if is_person and row["folded_name"]:
                person = self._get_or_create(_compute_deleted_party_id(party_id), row["name"], row["email"])
                person.party_ids.add(party_id)
                self._record_activity(person, self._to_local_date(deleted_at), RetentionCategory.DELETED)

        deleted_registrations = load_deleted_rows(self._session, Registration.__table__)  # type: ignore[arg-type]
        for row_id, (row, deleted_at) in deleted_registrations.items():
            if row["person_id"] is None and row["folded_name"]:
                name = parse_companion_host(row["name"]) or row["name"]
                person = self._get_or_create(_compute_guest_id(row_id), name, row["email"])
                person.registration_ids.add(row_id)
                self._record_activity(person, self._to_local_date(deleted_at), RetentionCategory.DELETED)

    def _collect_activity(self) -> None:
        """Restart retention at the latest activity that any table declares."""
        for spec in PERSONAL_DATA_SPECS:
            if spec.active_on is None:
                continue
            for party_column in spec.whose:
                query = select(party_column, func.max(spec.active_on)).group_by(party_column)
                for person, (_id, last_active) in self._iter_person_rows(query):
                    self._record_activity(person, self._to_local_date(last_active), RetentionCategory.CONTACT)

    def _collect_subscribers(self) -> None:
        """Suspend the retention of those who consent to the newsletter."""
        query = select(Consent.party_id).where(Consent.purpose == Purpose.NEWSLETTER, Consent.withdrawn_on.is_(None))
        for person, _row in self._iter_person_rows(query):
            person.add_active_role(N_("Receives the newsletter"))

    def _collect_debtors(self) -> None:
        """Suspend the retention of those with an unsettled amount that can still be claimed."""
        limitation_day = years_after(self._today, -DEBT_YEARS)
        active_ids = select(Membership.party_id).where(Membership.state == State.ACTIVE).correlate(None)
        dues = load_unpaid_dues(
            self._session, self._today, Due.due_on > limitation_day, Due.party_id.not_in(active_ids)
        )
        for due in dues:
            if (debtor := self._by_party.get(due.party_id)) is not None:
                message = N_("{name} still owes the dues {reference}. Record the payment or cancel them first.")
                debtor.add_active_role(N_("Owes dues"), message, reference=due.reference)

        others = BalanceSql(
            Receivable, LATEST, Receivable.kind == ReceivableKind.OTHER, Receivable.due_on > limitation_day
        )
        unsettled = others.select(Receivable.party_id, Receivable.reference).where(others.balance != 0)
        for person, row in self._iter_person_rows(unsettled):
            message = N_("{reference} is not settled with {name}. Record its payment or cancel it first.")
            person.add_active_role(N_("Payment outstanding"), message, reference=row.reference)

    def _collect_extensions(self) -> None:
        for row in self._session.scalars(select(RetentionExtension).order_by(RetentionExtension.until)):
            if row.party_id is None:
                person = self._find_person(row.name, row.email)
            else:
                person = self._by_party.get(row.party_id)
            if person is not None:
                person.extension = row

    def _iter_expired_invoice_subjects(self) -> Iterable[DataSubjectRow]:
        """Yield anonymised people still named on invoices whose legal retention has since ended."""
        last_invoices: dict[int, Invoice] = {}
        if self._erasure_dates:
            invoices = select(Invoice).where(Invoice.party_id.in_(select(Erasure.party_id))).order_by(Invoice.issued_on)
            last_invoices = {invoice.party_id: invoice for invoice in self._session.scalars(invoices)}

        for party_id, last in last_invoices.items():
            name = last.particulars["name"]
            until = years_after(last.issued_on, VOUCHER_YEARS)
            if self._erasure_dates[party_id] <= until < self._today:
                yield DataSubjectRow(
                    id=party_id,
                    name=name,
                    sort_key=normalize(name),
                    party_ids=frozenset({party_id}),
                    relationship=RetentionCategory.MEMBER,
                    since=last.issued_on,
                    until=until,
                    is_officer=self._party_names[party_id] == name,  # only an officer's record keeps its name
                )

    def _record_activity(self, person: _PersonAccumulator, day: date, default: RetentionCategory) -> None:
        """Extend each of a person's categories to this date, or add ``default`` if there is none."""
        categories: list[RetentionCategory] = [
            category for category in person.last_dates if category is not RetentionCategory.DELETED
        ]
        if default is RetentionCategory.DELETED and (categories or person.active_role):
            return
        for category in categories or [default]:
            person.add_past_role(category, day)

    def _get_or_create(self, new_id: int, name: str, email: str) -> _PersonAccumulator:
        """Return the person with this name and e-mail address, creating one with the id ``new_id`` if needed."""
        person = self._find_person(name, email.casefold())
        if person is None:
            parts = split_full_name(name)
            sort_key = normalize(f"{parts.last_name} {parts.first_name}")
            person = _PersonAccumulator(id=new_id, name=name, sort_key=sort_key)
            self._by_name[name].append(person)
        self._add_email(person, email)
        return person

    def _find_person(self, name: str, email: str) -> _PersonAccumulator | None:
        """Find a person by name, else by e-mail address and the same name words in another order."""
        namesakes = self._by_name[name] or self._list_swapped_namesakes(name)
        if (namesake := _pick_namesake(namesakes, email)) is not None:
            return namesake
        return next((person for person in self._by_email.get(email, ()) if has_same_words(name, person.name)), None)

    def _list_swapped_namesakes(self, name: str) -> list[_PersonAccumulator]:
        """Return the people with the same first name and the same two family names in the other order."""
        first_name, *family_names = name.split() or [""]
        if len(family_names) == 1:
            family_names = family_names[0].split("-")
        if len(family_names) != 2:
            return []

        namesakes = self._by_name[" ".join((first_name, *reversed(family_names)))]
        return [person for person in namesakes if normalize(person.name).startswith(normalize(first_name))]

    def _add_email(self, person: _PersonAccumulator, address: str) -> None:
        email = address.casefold()
        if email and email not in person.emails:
            person.emails.append(email)
            self._by_email.setdefault(email, []).append(person)


def _compute_guest_id(registration_id: int) -> int:
    """Return the negative, even id of a person first known from a guest registration."""
    return -2 * registration_id


def _compute_deleted_party_id(party_id: int) -> int:
    """Return the negative, odd id of a person first known from a deleted record."""
    return -2 * party_id - 1


def _compute_external_id(row_id: int, source_index: int, source_count: int) -> int:
    """Return the id of a person first known from a row of one of the ``EXTERNAL_PEOPLE`` sources."""
    return _EXTERNAL_ID_BASE - source_count * row_id - source_index


def _pick_namesake(namesakes: list[_PersonAccumulator], email: str) -> _PersonAccumulator | None:
    """Return the namesake with this address, else the only one unless their addresses differ."""
    for person in namesakes:
        is_known_by_name_only = not person.emails and not is_party_id(person.id)
        if email in person.emails or (not email and is_known_by_name_only):
            return person
    return namesakes[0] if len(namesakes) == 1 and not (email and namesakes[0].emails) else None


def _build_row(person: _PersonAccumulator, years: dict[RetentionCategory, int]) -> DataSubjectRow:
    """Build a person's row, under the category whose retention ends last."""
    ends = {
        category: years_after(since, years[category])
        for category, since in person.last_dates.items()
        if since != _UNKNOWN_END
    }
    category = None if person.active_role else max(ends, key=lambda candidate: ends[candidate])
    until = ends[category] if category else None

    extension_reason = None
    if until is not None and person.extension is not None and person.extension.until > until:
        until = person.extension.until
        extension_reason = person.extension.reason

    # The address of a former job comes last.
    email = min(person.emails, key=lambda address: address in person.left_emails, default="")
    return DataSubjectRow(
        id=person.id,
        name=person.name,
        sort_key=person.sort_key,
        email=email,
        number=person.number,
        has_left_email=email in person.left_emails,
        organisation=person.organisation,
        party_ids=frozenset(person.party_ids),
        registration_ids=frozenset(person.registration_ids),
        active_role=person.active_role,
        relationship=category,
        since=person.last_dates[category] if category else None,
        until=until,
        extension_reason=extension_reason,
        obstacles=tuple(person.obstacles),
        is_officer=person.is_officer,
        other_rows=frozenset(person.other_rows),
    )
