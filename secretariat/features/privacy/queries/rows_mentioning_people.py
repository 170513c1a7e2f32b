"""Find all rows that belong to or mention given people, for export and erasure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import date
from functools import cached_property
from typing import Any

from sqlalchemy import Column, Table, or_, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.journal_reading import Values, iter_former_values, load_deleted_rows
from secretariat.db.model_base import Record
from secretariat.db.personal_data import Attribute, ErasurePolicy, LegalRetention, PersonalDataSpec, get_mapped_column
from secretariat.features.association.models import Association
from secretariat.features.events.models import Registration
from secretariat.features.mail.models import Message, MessageFile
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import OnlineVote
from secretariat.features.meetings.rules.states import MeetingState, MinutesState
from secretariat.features.members.models import Contact, Party, PartyAddress
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.features.members.rules.field_definitions import CONTACT_DETAIL, list_fields_tagged
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.rules.name_parsing import email_contains_name, is_personal_email, split_full_name
from secretariat.features.privacy.rows import DataSubjectRow
from secretariat.features.privacy.rules.data_rights import VOUCHER_YEARS, years_after
from secretariat.features.privacy.rules.personal_traces import (
    PersonalDataTrace,
    TraceKind,
    TraceMatcher,
    collect_strings,
    compute_trace_key,
    iter_address_traces,
    iter_name_traces,
    iter_value_traces,
)
from secretariat.features.tasks.models import Note, PartyFile, Task
from secretariat.features.tasks.rules.email_signature_phones import is_mobile
from secretariat.hookspecs.people import PERSONAL_DATA

PERSONAL_DATA_SPECS = tuple(spec for specs in PERSONAL_DATA.all() for spec in specs)
SPECS_BY_TABLE = {spec.name: spec for spec in PERSONAL_DATA_SPECS}


def get_data_spec(kind: type[Record]) -> PersonalDataSpec:
    """Return the personal data declaration of a model's table."""
    return SPECS_BY_TABLE[kind.__tablename__]


_HELD = (MeetingState.OPEN, MeetingState.QUORUM_FAILED, MeetingState.CLOSED)
_IDENTIFYING_SPECS = tuple(
    spec for spec in PERSONAL_DATA_SPECS if spec.kind is PartyAddress or any(fact.is_identifier for fact in spec.facts)
)


class PersonalDataScan:
    """Scan the database for some people's data; results are keyed by table, then row id.

    ``owners`` gives the person id of each owned row, deleted ones included; ``rows`` and ``deleted_rows`` give their
    values; ``mentions`` are the other rows that mention one of the people.
    With ``keeping_names``, used for erasure, the names of former officers are not searched for, and ``related_people``
    gives the people whose organisation a note, task or file is about. ``firm_details`` are the (organisation name,
    value) pairs of the phones and e-mails that may be theirs but stand on their organisation's record; they are
    searched for only ``with_firm_details``.
    """

    def __init__(
        self,
        session: Session,
        people: Sequence[DataSubjectRow],
        today: date,
        progress: Progress | None = None,
        *,
        keeping_names: bool = False,
        with_firm_details: bool = False,
    ) -> None:
        self.session = session
        self.people = people
        self.today = today
        self.owners: defaultdict[str, dict[int, int]] = defaultdict(dict)
        self.rows: defaultdict[str, dict[int, Values]] = defaultdict(dict)
        self.deleted_rows: defaultdict[str, dict[int, Values]] = defaultdict(dict)
        self.mentions: defaultdict[str, dict[int, Values]] = defaultdict(dict)
        self.related_people: defaultdict[str, dict[int, set[int]]] = defaultdict(dict)
        self.traces = TraceMatcher()
        self.ids_keeping_name = frozenset(person.id for person in people if keeping_names and person.is_officer)
        self._deleted: dict[str, dict[int, Values]] = {}
        self.owners[Party.__tablename__] = {id_: person.id for person in people for id_ in person.party_ids}
        self.owners[Registration.__tablename__] = {
            id_: person.id for person in people for id_ in person.registration_ids
        }
        for person in people:
            for table, row_id in person.other_rows:
                self.owners[table][row_id] = person.id
        self.relatives_message_ids = self._claim_family_messages()
        for spec in _IDENTIFYING_SPECS:
            self._find_owned_rows(spec)
        self.firm_details: list[tuple[str, str]] = []
        self._with_firm_details = with_firm_details
        self._gather_traces()
        if keeping_names:
            self._find_related_people()
        for done, spec in enumerate(PERSONAL_DATA_SPECS):
            (progress or Progress()).update(done, len(PERSONAL_DATA_SPECS), _("Looking through the file"))
            if spec.has_owners and spec not in _IDENTIFYING_SPECS:
                self._find_owned_rows(spec)
            if spec.text_columns and spec.kind is not MessageFile:
                self._search_table(spec)

    def is_retained_by_law(self, spec: PersonalDataSpec, row: Values) -> bool:
        """Return whether the law requires keeping a row unchanged."""
        if spec.law is LegalRetention.MEETING:
            return row["id"] in self.meeting_ids_by_row[spec.name]
        return spec.law is not None and self._is_recent(spec, row)

    def is_file_retained(self, spec: PersonalDataSpec, row: Values) -> bool:
        """Return whether the law requires keeping a row's file, even if the row itself may be anonymised."""
        if spec.kind is OnlineVote:  # the totals and the list of voters are the record, not the tool's export
            return False
        return self._is_recent(spec, row) if spec.dated is not None else self.is_retained_by_law(spec, row)

    def _is_recent(self, spec: PersonalDataSpec, row: Values) -> bool:
        return spec.dated is None or years_after(row[spec.dated.key], VOUCHER_YEARS) >= self.today

    @cached_property
    def meeting_ids_by_row(self) -> dict[str, dict[int, int]]:
        """Return {table: {row id: meeting id}} for the rows of meetings that were held."""
        is_held = Meeting.state.in_(_HELD) | (Meeting.minutes_state != MinutesState.NONE)
        by_table = {
            Meeting.__tablename__: {id_: id_ for id_ in self.session.scalars(select(Meeting.id).where(is_held))}
        }
        for spec in (
            candidate
            for candidate in PERSONAL_DATA_SPECS
            if candidate.law is LegalRetention.MEETING and candidate.kind is not Meeting
        ):
            links = [column for column in spec.table.columns if _get_target_table(column) in by_table]
            by_table[spec.name] = {}
            for row_id, *linked_ids in self.session.execute(select(spec.table.c.id, *links)):
                meetings = (
                    by_table[_get_target_table(link)].get(id_) for link, id_ in zip(links, linked_ids, strict=True)
                )
                if meeting_id := next(filter(None, meetings), None):
                    by_table[spec.name][row_id] = meeting_id
        return by_table

    def get_affected_rows(self, spec: PersonalDataSpec) -> dict[int, Values]:
        """Return, by id, the rows of a table that belong to or mention the people."""
        return self.rows[spec.name] | self.mentions[spec.name]

    def _claim_family_messages(self) -> set[int]:
        """Count as the people's own the mail recorded for a relative that greets or names them; return its ids."""
        parties = self.owners[Party.__tablename__]
        message_ids = set()
        query = select(Message.id, Message.party_id, Message.relative_ids).where(Message.relative_ids.is_not(None))
        for message_id, party_id, relative_ids in self.session.execute(query):
            if party_id not in parties and (named_ids := parties.keys() & (relative_ids or ())):
                self.owners[Message.__tablename__][message_id] = parties[min(named_ids)]
                message_ids.add(message_id)
        return message_ids

    def _load_deleted_rows(self, spec: PersonalDataSpec) -> dict[int, Values]:
        if spec.name not in self._deleted:
            gone = load_deleted_rows(self.session, spec.table)
            self._deleted[spec.name] = {id_: row for id_, (row, _at) in gone.items()}
        return self._deleted[spec.name]

    def _find_owned_rows(self, spec: PersonalDataSpec) -> None:
        table = spec.table
        owners = self.owners[spec.name]
        for attribute in spec.whose:
            column = get_mapped_column(attribute)
            if column.table is not table:
                owned_rows = self.rows[column.table.name] | self.deleted_rows[column.table.name]
                owners |= {row[column.name]: self.owners[column.table.name][id_] for id_, row in owned_rows.items()}
                continue
            target_owners = self.owners[_get_linked_table(attribute)]
            for chunk in chunk_ids(target_owners):
                linked_rows = self.session.execute(select(table.c.id, column).where(column.in_(chunk)))
                owners |= {row_id: target_owners[link] for row_id, link in linked_rows}
            deleted = self._load_deleted_rows(spec).items() if target_owners else ()
            owners |= {
                id_: target_owners[row[column.name]] for id_, row in deleted if row.get(column.name) in target_owners
            }
        self.rows[spec.name] = load_rows_by_column(self.session, table, owners)
        if missing := owners.keys() - self.rows[spec.name].keys():
            self.deleted_rows[spec.name] = {
                id_: row for id_, row in self._load_deleted_rows(spec).items() if id_ in missing
            }

    def _gather_traces(self) -> None:
        """Collect the people's current and former identifiers, then exclude those shared by others."""
        parties = self.rows[Party.__tablename__]
        for person in self.people:
            # only the invoices still hold this name
            if person.id in parties and parties[person.id]["name"] != person.name:
                self._add_traces(person.id, iter_name_traces(person.name))
        for spec in _IDENTIFYING_SPECS:
            owners = self.owners[spec.name]
            rows = self.rows[spec.name] | self.deleted_rows[spec.name]
            rows = {id_: row for id_, row in rows.items() if row.get("folded_name") != ""}  # not anonymous yet
            for row_id, row in rows.items():
                self._add_traces(owners[row_id], _iter_traces(spec, row))
            for row_id, before, _at in reversed(list(iter_former_values(self.session, spec.table, rows))):
                rows[row_id] = {**rows[row_id], **before}
                self._add_traces(owners[row_id], _iter_traces(spec, rows[row_id]))
        lent = self._find_lent_addresses()
        claimed = self._claim_firm_details()
        for spec in _IDENTIFYING_SPECS:
            seen = set()
            for row in map(dict, self.session.execute(_select_identifiers(spec)).mappings()):
                if spec.kind is Registration and row["email"].casefold() in lent:
                    row["email"] = ""
                if spec.kind is Party:
                    row |= dict.fromkeys(claimed.get(row["id"], ()), "")
                if row.pop("id") not in self.owners[spec.name] and (row_key := tuple(row.values())) not in seen:
                    seen.add(row_key)
                    self._exclude_shared_traces(spec, row)
        for association in self.session.scalars(select(Association)):
            values = (association.email, association.phone, association.iban)
            self.traces.mark_shared(trace for value in values for trace in iter_value_traces(value))
            self.traces.mark_shared(iter_address_traces(association.street, association.postcode, association.city))
            self.traces.mark_shared(
                iter([PersonalDataTrace(compute_trace_key(association.name), TraceKind.NAME, association.name)])
            )

    def _claim_firm_details(self) -> dict[int, list[str]]:
        """Fill ``firm_details``, and return the columns that count as the people's own, by organisation id."""
        table = get_data_spec(Contact).table
        claimed = defaultdict(list)
        links = self.rows[table.name] | self.deleted_rows[table.name]
        people = {row["organisation_id"]: self.owners[table.name][id_] for id_, row in links.items()}
        names = {person.id: split_full_name(person.name) for person in self.people}
        details = select(Contact.id, Contact.email, Contact.phone, Party.email, Party.mobile)
        details = details.join(Party, Party.id == Contact.person_id)
        for firm_id, firm in load_rows_by_column(self.session, get_data_spec(Party).table, people).items():
            if firm_id in self.owners[Party.__tablename__]:
                continue
            colleagues = self.session.execute(details.where(Contact.organisation_id == firm_id))
            of_colleagues = {value for id_, *values in colleagues if id_ not in links for value in values}
            name = names[people[firm_id]]
            for column in list_fields_tagged(CONTACT_DETAIL):
                value = firm[column]
                if column != "email":
                    may_be_theirs = column == "mobile" or is_mobile(value) or self.traces.has_candidate(value)
                elif self._has_personal_address(firm):
                    continue  # erased without asking
                else:
                    may_be_theirs = self.traces.has_candidate(value) or is_personal_email(
                        value, name.first_name, name.last_name
                    )
                if value and may_be_theirs and value not in of_colleagues:
                    self.firm_details.append((firm["name"], value))
                    if self._with_firm_details:
                        self.traces.add(people[firm_id], iter_value_traces(value))
                        claimed[firm_id].append(column)
        return claimed

    def _has_personal_address(self, firm: Values) -> bool:
        """Return whether an organisation's e-mail is made of one of the people's names, as « anne.dupont@ » is."""
        return self.traces.has_candidate(firm["email"].partition("@")[0]) and not self.traces.has_candidate(
            firm["name"]
        )

    def _find_lent_addresses(self) -> set[str]:
        """Return the people's e-mail addresses that group bookings may have given to others.

        A shared address belongs to the person whose name it contains, else to the record that has it, else to the first
        registration.
        """

        def addresses(*kinds: type[Record]) -> set[str]:
            return {row["email"].casefold() for kind in kinds for row in self.rows[kind.__tablename__].values()} - {""}

        record_addresses = addresses(Party, Contact)
        registrations = defaultdict(list)
        own_addresses = record_addresses | addresses(Registration)
        query = _select_identifiers(get_data_spec(Registration))
        for row in self.session.execute(query.order_by(Registration.id)):
            if row.email.casefold() in own_addresses:
                registrations[row.email.casefold()].append(row)
        own = self.owners[Registration.__tablename__]
        lent = set()
        for address, rows in registrations.items():
            bearers = [row for row in rows if email_contains_name(address, split_full_name(row.name).last_name)]
            if (bearers or rows)[0].id in own or (address in record_addresses and not bearers):
                lent.add(address)
        return lent

    def _find_related_people(self) -> None:
        firms = defaultdict(set)
        contacts = Contact.__tablename__
        for id_, row in (self.rows[contacts] | self.deleted_rows[contacts]).items():
            firms[row["organisation_id"]].add(self.owners[contacts][id_])
        for id_, row in load_rows_by_column(self.session, get_data_spec(Party).table, firms).items():
            if self.traces.has_candidate(row["name"]):  # « Vasseneix » may be short for « Vasseneix & Fils »
                del firms[id_]
        if not firms:
            return
        for spec in map(get_data_spec, (Note, Task, PartyFile)):
            rows = self._load_deleted_rows(spec) | load_rows_by_column(self.session, spec.table, firms, "party_id")
            of_firms = {id_: firms.get(row["party_id"]) for id_, row in rows.items()}
            self.related_people[spec.name] = {id_: keys for id_, keys in of_firms.items() if keys}

    def _add_traces(self, key: int, traces: Iterator[PersonalDataTrace]) -> None:
        self.traces.add(
            key, (trace for trace in traces if trace.form is TraceKind.VALUE or key not in self.ids_keeping_name)
        )

    def _exclude_shared_traces(self, spec: PersonalDataSpec, row: dict[str, Any]) -> None:
        if not self.traces.has_candidate(" / ".join(collect_strings(list(row.values())))):
            return
        if row.get("kind") == PartyKind.ORGANISATION:
            row["email"] = "" if self._has_personal_address(row) else row["email"]
            self.traces.mark_shared(
                iter([PersonalDataTrace(compute_trace_key(row["name"]), TraceKind.NAME, row.pop("name"))])
            )
        self.traces.mark_shared(_iter_traces(spec, row))

    def _search_table(self, spec: PersonalDataSpec) -> None:
        table = spec.table
        owners = self.owners[spec.name]
        identifying_columns = [attribute.key for attribute in spec.known_by]
        matching_ids = set()
        query = select(table.c.id, *(table.c[name] for name in spec.text_columns))
        for row_id, *texts in self.session.execute(query).yield_per(1_000):
            if row_id not in owners and contains_trace(
                self.traces, texts, self.related_people[spec.name].get(row_id, ())
            ):
                matching_ids.add(row_id)
        for row_id, row in load_rows_by_column(self.session, table, matching_ids).items():
            key = self._find_owner(row, identifying_columns)
            (self.mentions if key is None else self.rows)[spec.name][row_id] = row
            if key is not None:
                owners[row_id] = key
        if not identifying_columns:
            return
        for row_id, row in self._load_deleted_rows(spec).items():
            if row_id not in owners and (key := self._find_owner(row, identifying_columns)) is not None:
                owners[row_id] = key
                self.deleted_rows[spec.name][row_id] = row

    def _find_owner(self, row: Values, columns: Sequence[str]) -> int | None:
        return next(
            (hit.key for hit in self.traces.find_matches(_join_texts([row.get(name) for name in columns]))), None
        )


def load_rows_by_column(session: Session, table: Table, ids: Any, column: str = "id") -> dict[int, Values]:
    """Load the rows of a table whose ``column`` is one of ``ids``, as dicts keyed by row id."""
    results = (session.execute(select(table).where(table.c[column].in_(chunk))).mappings() for chunk in chunk_ids(ids))
    return {row["id"]: dict(row) for rows in results for row in rows}


def contains_trace(traces: TraceMatcher, value: Any, related: Collection[int] = ()) -> bool:
    """Return whether any text in a nested value contains an identifier of one of the people."""
    return bool(traces.find_matches(_join_texts(value), related=related))


def _join_texts(value: Any) -> str:
    return "\n    /    \n".join(collect_strings(value))  # wide separator, so that no match spans two texts


def _get_target_table(column: Column[Any]) -> str:
    return next((key.column.table.name for key in column.foreign_keys if key.column.table is not column.table), "")


def _get_linked_table(attribute: Attribute) -> str:
    return Contact.__tablename__ if attribute is Message.contact_id else _get_target_table(get_mapped_column(attribute))


def _select_identifiers(spec: PersonalDataSpec) -> Any:
    """Build a SELECT of the columns that ``_iter_traces`` reads."""
    columns = [fact.attribute for fact in spec.facts if fact.is_identifier]
    kind: Any = spec.kind
    if kind in (Party, PartyAddress):
        columns += [kind.street, kind.postcode, kind.city]
    query = select(kind.id, *columns, *((Party.kind, Party.first_name, Party.last_name) if kind is Party else ()))
    return query.where(or_(*(column != "" for column in columns)))


def _iter_traces(spec: PersonalDataSpec, row: Values) -> Iterator[PersonalDataTrace]:
    for name, fact in spec.column_specs.items():
        if fact.is_identifier and row.get(name):
            is_name = fact.policy is ErasurePolicy.NAMED
            parts = (row.get("first_name", ""), row.get("last_name", ""))
            yield from iter_name_traces(row[name], *parts) if is_name else iter_value_traces(row[name])
    if spec.kind is Party:
        yield from iter_value_traces(str((row.get("extra") or {}).get(SECOND_EMAIL.name) or ""))
    if spec.kind in (Party, PartyAddress):
        yield from iter_address_traces(row["street"], row["postcode"], row["city"])


def find_row_label(session: Session, table: Table, row: Values) -> str:
    """Return a label for a row: its title, else its parent row's label, else its own name."""
    for column in (candidate for candidate in table.columns if candidate.foreign_keys and not candidate.nullable):
        owner = next(iter(column.foreign_keys)).column.table
        parent = load_rows_by_column(session, owner, [row[column.name]]).get(row[column.name])
        if parent and not row.get("title") and (label := find_row_label(session, owner, parent)):
            return label
    return str(row.get("title") or row.get("name") or row.get("file_name") or "")
