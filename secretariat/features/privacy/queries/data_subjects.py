"""List every person in the database once, with the end of their retention period (GDPR-4).

A person groups a record, the records merged into it, guest registrations and deleted records. Rows with the same name
are one person if the e-mail address matches or nothing distinguishes them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, Reason
from secretariat.core.text_normalization import NamesakeGroups, has_same_words, normalize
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
from secretariat.features.members.queries.members import resolve_merged_party_id, select_current_memberships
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
_COMING = EXPECTED | {RegistrationState.WAITING}


@dataclass(slots=True, kw_only=True)
class _PersonAccumulator:
    """Accumulate the data of one person while rows are collected."""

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
    last_dates: dict[RetentionCategory, date] = field(default_factory=dict)
    active_role: str = ""
    obstacles: list[Reason] = field(default_factory=list)
    is_officer: bool = False
    reprieve: RetentionExtension | None = None

    def add_past_role(self, category: RetentionCategory, until: date | None) -> None:
        self.last_dates[category] = max(self.last_dates.get(category, date.min), until or date.min)

    def add_active_role(self, role: str, obstacle: str = "", **values: str) -> None:
        self.active_role = self.active_role or role
        if obstacle:
            self.obstacles.append((obstacle, {"name": self.name, **values}))


def load_data_subjects(session: Session, today: date) -> tuple[DataSubjectRow, ...]:
    """Load persons, sole traders, guests and deleted records by name, except anonymised ones."""
    return _DataSubjectLoader(session, today).load_rows()


def load_organisation_subject(session: Session, party_id: int) -> DataSubjectRow | None:
    """Load an organisation or anonymised party as a subject that can be exported but not erased.

    Returns None if the party does not exist.
    """
    party = session.get(Party, party_id)
    if party is None:
        return None
    absorbed = session.scalars(select(PartyMerge.absorbed_id).where(PartyMerge.kept_id == party_id))
    message = N_("“{name}” is an organisation. Only its contacts can be anonymised, one at a time.")
    if session.scalar(select(Erasure.id).where(Erasure.party_id == party_id)):
        message = N_("“{name}” is anonymous already.")
    return DataSubjectRow(
        id=party.id,
        name=party.name,
        sort_key=party.sort_key,
        email=party.email,
        party_ids=frozenset((party.id, *absorbed)),
        obstacle=(message, {"name": party.name}),
    )


class _DataSubjectLoader:
    def __init__(self, session: Session, today: date) -> None:
        self._session = session
        self._today = today
        self._zone = ZoneInfo(load_time_zone(session))
        self._by_party: dict[int, _PersonAccumulator] = {}
        self._by_name = NamesakeGroups[_PersonAccumulator]()
        self._by_email: dict[str, list[_PersonAccumulator]] = {}
        self._firms: dict[int, str] = {}
        erased = session.execute(select(Erasure.party_id, func.max(Erasure.erased_on)).group_by(Erasure.party_id))
        self._erased = {party_id: on for party_id, on in erased if party_id}

    def load_rows(self) -> tuple[DataSubjectRow, ...]:
        self._collect_parties()
        self._collect_memberships()
        self._collect_relatives()
        self._collect_mandates()
        self._collect_registrations()
        self._collect_external_people()
        self._collect_deleted()
        self._collect_activity()
        self._collect_extensions()
        persons = [person for namesakes in self._by_name for person in namesakes]
        undated = [
            person for person in persons if not person.active_role and set(person.last_dates.values()) <= {date.min}
        ]
        creation_times = load_insertion_times(self._session, Party.__tablename__, [person.id for person in undated])
        for person in undated:  # no known date: count from the creation of the record
            person.add_past_role(
                next(iter(person.last_dates), RetentionCategory.CONTACT),
                self._to_local_date(creation_times[person.id]) if person.id in creation_times else self._today,
            )
        years = load_retention_years(self._session)
        person_rows = (*(_build_row(person, years) for person in persons), *self._iter_expired_invoice_subjects())
        return tuple(sorted(person_rows, key=lambda person: (person.sort_key, person.id)))

    def _iter_person_rows(self, query: Any) -> Iterator[tuple[_PersonAccumulator, Any]]:
        """Yield (person, row) for each result row whose first column is a known person's party id."""
        return ((self._by_party[row[0]], row) for row in self._session.execute(query) if row[0] in self._by_party)

    def _to_local_date(self, value: Any) -> date:
        return value if type(value) is date else value.astimezone(self._zone).date()

    def _collect_parties(self) -> None:
        survivors = {row.absorbed_id: row.kept_id for row in self._session.scalars(select(PartyMerge))}
        query = select(Party.id, Party.kind, Party.legal_form, Party.name, Party.sort_key, Party.email)
        for row in self._session.execute(query):
            self._firms[row.id] = row.name
            is_person = row.kind is PartyKind.PERSON or is_sole_trader(row.legal_form)
            if is_person and row.id not in survivors and row.id not in self._erased:
                person = _PersonAccumulator(id=row.id, name=row.name, sort_key=row.sort_key, party_ids={row.id})
                self._add_email(person, row.email)
                self._by_party[row.id] = person
                self._by_name[row.name].append(person)
        for absorbed_id, kept_id in survivors.items():
            if kept_id in self._by_party:
                self._by_party[absorbed_id] = self._by_party[kept_id]
                self._by_party[kept_id].party_ids.add(absorbed_id)

    def _collect_memberships(self) -> None:
        model = Membership
        query = select_current_memberships(
            model.party_id, model.number, model.state, model.joined_on, model.left_on, model.state_since
        )
        periods = {row.party_id: row for row in self._session.execute(query)}
        for party_id in periods.keys() & self._by_party.keys():
            person = self._by_party[party_id]
            row = periods[party_id]
            person.number = row.number
            if row.state in ENDED or row.state is State.PROSPECT:
                person.add_past_role(
                    RetentionCategory.MEMBER if row.state in ENDED else RetentionCategory.PROSPECT,
                    row.left_on or row.state_since,
                )
            else:
                person.add_active_role(
                    N_("Member"), N_("{name} is still a member or a candidate: record the departure first.")
                )
        contacts = select(Contact.person_id, Contact.organisation_id, Contact.email, Contact.since, Contact.until)
        posts = list(self._iter_person_rows(contacts.order_by(Contact.id)))
        current_addresses = {
            (person.id, row.email.casefold()) for person, row in posts if (row.until or date.max) >= self._today
        }
        for person, row in posts:
            firm = periods.get(row.organisation_id)
            name = self._firms[row.organisation_id]
            self._add_email(person, row.email)
            person.organisation = person.organisation if person.active_role else name
            if row.until is not None and row.until < self._today:
                person.add_past_role(RetentionCategory.CONTACT, row.until)
                # a member's own address, also used at work
                is_own = person.number and person.emails[:1] == [row.email.casefold()]
                if not is_own and (person.id, row.email.casefold()) not in current_addresses:
                    person.left_emails.add(row.email.casefold())
            elif firm is None or firm.state is State.PROSPECT:
                person.add_past_role(
                    RetentionCategory.PROSPECT, max(filter(None, (row.since, firm and firm.state_since)), default=None)
                )
            elif firm.state in ENDED:
                person.add_past_role(RetentionCategory.CONTACT, firm.left_on or firm.state_since)
            else:
                person.add_active_role(N_("Contact"), STILL_A_CONTACT, firm=name)

    def _collect_relatives(self) -> None:
        """Keep a guardian or a housemate as long as the member for whose sake they are known."""
        query = select_current_memberships(Membership.party_id, Membership.state, Membership.left_on)
        ends = {
            row.party_id: row.left_on or self._today if row.state in ENDED else None
            for row in self._session.execute(query)
        }
        wards = select(Guardianship.guardian_id, Party.id, Party.name, Party.born_on).join(
            Party, Party.id == Guardianship.minor_id
        )
        for guardian, child in self._iter_person_rows(wards):
            adult_on = years_after(child.born_on, AGE_OF_MAJORITY) if child.born_on else None
            ended_on = min(filter(None, (adult_on, ends.get(child.id))), default=date.max)
            if ended_on > self._today:
                message = N_("{name} is still the legal guardian of {child}. Name another guardian first.")
                guardian.add_active_role(N_("Legal guardian"), message, child=child.name)
            elif not guardian.number:
                guardian.add_past_role(RetentionCategory.CONTACT, ended_on)
        household_ids = load_household_ids(self._session)
        last_days: dict[int, date] = {}
        for party_id in household_ids.keys() & ends.keys():
            home = household_ids[party_id]
            last_days[home] = max(last_days.get(home, date.min), ends[party_id] or date.max)
        for party_id in household_ids.keys() & self._by_party.keys() - ends.keys():
            if (last_day := last_days.get(household_ids[party_id])) == date.max:
                self._by_party[party_id].add_active_role(N_("Lives with a member"))
            else:
                self._by_party[party_id].add_past_role(RetentionCategory.CONTACT, last_day)

    def _collect_mandates(self) -> None:
        mandates = {row.id: row for row in load_mandate_rows(self._session, self._today)}
        query = select(Mandate.person_id, Mandate.id, Committee.kind, Committee.name)
        for person, row in self._iter_person_rows(query.join(Committee, Committee.id == Mandate.body_id)):
            person.is_officer = person.is_officer or row.kind in _GOVERNING_KINDS
            last = mandates[row.id].last_on
            if last is None or last > self._today or mandates[row.id].is_in_office_after(self._today):
                message = N_("{name} is still a member of “{body}”. End this mandate first.")
                person.add_active_role(N_("Holds a mandate"), message, body=row.name)
            else:
                person.add_past_role(RetentionCategory.CONTACT, last)

    def _collect_registrations(self) -> None:
        """Collect the guests, and each known person's last event without walking through years of registrations."""
        model = Registration
        is_named = Registration.folded_name != ""  # anonymised registrations have no name
        last_events = select(model.person_id, func.max(Event.ends_at)).join(Event, Event.id == model.event_id)
        # The retention of a person with an active role has not begun, whatever events they attended.
        for ids in chunk_ids([party_id for party_id, known in self._by_party.items() if not known.active_role]):
            of_chunk = last_events.where(is_named, model.person_id.in_(ids)).group_by(model.person_id)
            for known, (_id, ends_at) in self._iter_person_rows(of_chunk):
                self._record_activity(known, self._to_local_date(ends_at), RetentionCategory.GUEST)
        guests = self._session.execute(select(model.event_id, model.name).where(model.person_id.is_(None)))
        with_companions = {event_id for event_id, name in guests if parse_companion_host(name)}
        is_coming = Event.ends_at >= datetime.combine(self._today, time.min, self._zone)
        read_in_full = select(Event.id).where(is_coming | Event.id.in_(with_companions)).correlate(None)
        query = (
            select(
                model.id,
                model.person_id,
                model.name,
                model.email,
                model.organisation_name,
                model.state,
                model.event_id,
                Event.ends_at,
                Event.title,
            )
            .join(Event, Event.id == model.event_id)
            .where(is_named, model.person_id.is_(None) | model.event_id.in_(read_in_full))
            .order_by(model.email == "", model.id)
        )
        by_event_and_name: dict[tuple[int, str], _PersonAccumulator] = {}
        for row in sorted(
            self._session.execute(query), key=lambda registration: bool(parse_companion_host(registration.name))
        ):
            person = self._by_party.get(row.person_id)
            day = self._to_local_date(row.ends_at)
            # a registration named only after the guest's host belongs to that host
            if row.person_id is None:
                host = parse_companion_host(row.name)
                person = by_event_and_name.get((row.event_id, host)) or self._get_or_create(
                    -2 * row.id, host or row.name, row.email
                )
                person.registration_ids.add(row.id)
                person.organisation = person.organisation or row.organisation_name
            if person is None:
                continue
            by_event_and_name[row.event_id, row.name] = person
            self._record_activity(person, day, RetentionCategory.GUEST)
            if day >= self._today and row.state in _COMING:
                message = N_("{name} is registered for “{title}”. Cancel the registration first.")
                person.add_active_role(N_("Upcoming registration"), message, title=row.title)

    def _collect_external_people(self) -> None:
        sources = EXTERNAL_PEOPLE.all()
        for index, list_people in enumerate(sources):
            for row in list_people(self._session):
                person = self._get_or_create(_EXTERNAL_ID_BASE - len(sources) * row.row_id - index, row.name, row.email)
                person.other_rows.add((row.table, row.row_id))
                person.organisation = person.organisation or row.organisation
                category = RetentionCategory.DELETED if row.is_deleted else RetentionCategory.OUTSIDER
                self._record_activity(person, self._to_local_date(row.last_active), category)

    def _collect_deleted(self) -> None:
        for party_id, (row, deleted_at) in load_deleted_rows(self._session, Party.__table__).items():  # type: ignore[arg-type]
            is_person = row["kind"] == PartyKind.PERSON or is_sole_trader(row.get("legal_form", ""))
            if is_person and row["folded_name"]:
                person = self._get_or_create(-2 * party_id - 1, row["name"], row["email"])
                person.party_ids.add(party_id)
                self._record_activity(person, self._to_local_date(deleted_at), RetentionCategory.DELETED)
        for row_id, (row, deleted_at) in load_deleted_rows(self._session, Registration.__table__).items():  # type: ignore[arg-type]
            if row["person_id"] is None and row["folded_name"]:
                person = self._get_or_create(
                    -2 * row_id, parse_companion_host(row["name"]) or row["name"], row["email"]
                )
                person.registration_ids.add(row_id)
                self._record_activity(person, self._to_local_date(deleted_at), RetentionCategory.DELETED)

    def _collect_activity(self) -> None:
        """Restart retention at the latest activity; a debt or newsletter consent suspends it."""
        for spec in PERSONAL_DATA_SPECS:
            if spec.active_on is None:
                continue
            for party_column in spec.whose:
                query = select(party_column, func.max(spec.active_on)).group_by(party_column)
                for person, row in self._iter_person_rows(query):
                    self._record_activity(person, self._to_local_date(row[1]), RetentionCategory.CONTACT)
        subscribers = select(Consent.party_id).where(
            Consent.purpose == Purpose.NEWSLETTER, Consent.withdrawn_on.is_(None)
        )
        for person, _row in self._iter_person_rows(subscribers):
            person.add_active_role(N_("Receives the newsletter"))
        active = select(Membership.party_id).where(Membership.state == State.ACTIVE)
        is_claimed = Due.due_on > years_after(self._today, -DEBT_YEARS)
        for due in load_unpaid_dues(
            self._session, self._today, is_claimed, Due.party_id.not_in(active.correlate(None))
        ):
            if (debtor := self._by_party.get(due.party_id)) is not None:
                message = N_("{name} still owes the dues {reference}. Record the payment or cancel them first.")
                debtor.add_active_role(N_("Owes dues"), message, reference=due.reference)
        is_recent = Receivable.due_on > years_after(self._today, -DEBT_YEARS)
        others = BalanceSql(Receivable, LATEST, Receivable.kind == ReceivableKind.OTHER, is_recent)
        unsettled = others.select(Receivable.party_id, Receivable.reference).where(others.balance != 0)
        for person, row in self._iter_person_rows(unsettled):
            message = N_("{reference} is not settled with {name}. Record its payment or cancel it first.")
            person.add_active_role(N_("Payment outstanding"), message, reference=row.reference)

    def _collect_extensions(self) -> None:
        for row in self._session.scalars(select(RetentionExtension).order_by(RetentionExtension.until)):
            person = (
                self._find_person(row.name, row.email) if row.party_id is None else self._by_party.get(row.party_id)
            )
            if person is not None:
                person.reprieve = row

    def _iter_expired_invoice_subjects(self) -> Iterable[DataSubjectRow]:
        """Yield anonymised people still named on invoices whose legal retention has since ended."""
        last_invoices: dict[int, Invoice] = {}
        if self._erased:
            invoices = select(Invoice).where(Invoice.party_id.in_(select(Erasure.party_id))).order_by(Invoice.issued_on)
            last_invoices = {invoice.party_id: invoice for invoice in self._session.scalars(invoices)}
        for party_id, last in last_invoices.items():
            name = last.particulars["name"]
            until = years_after(last.issued_on, VOUCHER_YEARS)
            if self._erased[party_id] <= until < self._today:
                yield DataSubjectRow(
                    id=party_id,
                    name=name,
                    sort_key=normalize(name),
                    party_ids=frozenset({party_id}),
                    tie=RetentionCategory.MEMBER,
                    since=last.issued_on,
                    until=until,
                    is_officer=self._firms[party_id] == name,
                )

    def _record_activity(self, person: _PersonAccumulator, day: date, default: RetentionCategory) -> None:
        """Extend each of a person's categories to this date, or add ``default`` if there is none."""
        categories: list[RetentionCategory] = [
            category for category in person.last_dates if category is not RetentionCategory.DELETED
        ]
        if default is not RetentionCategory.DELETED or not (categories or person.active_role):
            for category in categories or [default]:
                person.add_past_role(category, day)

    def _get_or_create(self, key: int, name: str, email: str) -> _PersonAccumulator:
        """Return the person with this name and e-mail address, creating one if needed."""
        person = self._find_person(name, email.casefold())
        if person is None:
            parts = split_full_name(name)
            person = _PersonAccumulator(id=key, name=name, sort_key=normalize(f"{parts.last_name} {parts.first_name}"))
            self._by_name[name].append(person)
        self._add_email(person, email)
        return person

    def _find_person(self, name: str, email: str) -> _PersonAccumulator | None:
        """Find a person by name, else by e-mail address and the same name words in another order."""
        alike = (person for person in self._by_email.get(email, ()) if has_same_words(name, person.name))
        return _pick_namesake(self._by_name[name] or self._list_turned_namesakes(name), email) or next(alike, None)

    def _list_turned_namesakes(self, name: str) -> list[_PersonAccumulator]:
        """Return the people with the same first name and the same two family names in the other order."""
        first, *family_names = name.split() or [""]
        family_names = family_names if len(family_names) != 1 else family_names[0].split("-")
        turned = self._by_name[" ".join((first, *reversed(family_names)))] if len(family_names) == 2 else []
        return [person for person in turned if normalize(person.name).startswith(normalize(first))]

    def _add_email(self, person: _PersonAccumulator, address: str) -> None:
        if (email := address.casefold()) and email not in person.emails:
            person.emails.append(email)
            self._by_email.setdefault(email, []).append(person)


def _pick_namesake(namesakes: list[_PersonAccumulator], email: str) -> _PersonAccumulator | None:
    """Return the namesake with this address, else the only one unless their addresses differ."""
    for person in namesakes:
        is_known_by_name_only = not person.emails and not is_party_id(person.id)
        if email in person.emails or (not email and is_known_by_name_only):
            return person
    return namesakes[0] if len(namesakes) == 1 and not (email and namesakes[0].emails) else None


def _build_row(person: _PersonAccumulator, years: dict[RetentionCategory, int]) -> DataSubjectRow:
    ends = {
        category: years_after(since, years[category])
        for category, since in person.last_dates.items()
        if since != date.min
    }
    category = None if person.active_role else max(ends, key=ends.__getitem__)
    until = ends[category] if category else None
    reprieve = person.reprieve
    is_reprieved = until is not None and reprieve is not None and reprieve.until > until
    email = min(person.emails, key=person.left_emails.__contains__, default="")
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
        is_still=person.active_role,
        tie=category,
        since=person.last_dates[category] if category else None,
        until=reprieve.until if is_reprieved and reprieve else until,
        reprieve=reprieve.reason if is_reprieved and reprieve else None,
        obstacle=next(iter(person.obstacles), None),
        other_obstacles=tuple(person.obstacles[1:]),
        is_officer=person.is_officer,
        other_rows=frozenset(person.other_rows),
    )


def load_subjects_by_id(session: Session, person_ids: Collection[int], today: date) -> dict[int, DataSubjectRow]:
    """Map ids to people or organisations, following merges. Raises ``NotFoundError``."""
    all_subjects = {subject.id: subject for subject in load_data_subjects(session, today)}
    subjects = {}
    for requested_id in person_ids:
        key = resolve_merged_party_id(session, requested_id) if is_party_id(requested_id) else requested_id
        if (person := all_subjects.get(key) or load_organisation_subject(session, key)) is None:
            raise NotFoundError(N_("This person is no longer in the file."))
        subjects[requested_id] = person
    return subjects


def load_selected_subjects(session: Session, person_ids: Collection[int], today: date) -> list[DataSubjectRow]:
    """Load the distinct people with these ids. Raises ``UserError`` if no id is given."""
    if not person_ids:
        raise UserError(N_("Choose at least one person."))
    return list({subject.id: subject for subject in load_subjects_by_id(session, person_ids, today).values()}.values())
