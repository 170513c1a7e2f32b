"""Find all rows that belong to or mention given people, for export and erasure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import date
from functools import cached_property
from typing import Any

from sqlalchemy import Column, Select, Table, or_, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.journal_reading import Values, iter_former_values, load_deleted_rows, load_tables_with_deletions
from secretariat.db.model_base import Record
from secretariat.db.personal_data import Attribute, ErasurePolicy, LegalRetention, PersonalDataSpec, get_mapped_column
from secretariat.features.association.models import Association
from secretariat.features.events.models import Registration
from secretariat.features.mail.models import Message, MessageFile
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import OnlineVote
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES, MinutesState
from secretariat.features.members.models import Contact, Party, PartyAddress
from secretariat.features.members.rules.email_owners import email_contains_name, is_personal_email
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.features.members.rules.field_definitions import CONTACT_FACTS
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.rules.name_parsing import split_full_name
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
IDENTIFYING_SPECS = tuple(
    spec for spec in PERSONAL_DATA_SPECS if spec.kind is PartyAddress or any(fact.is_identifier for fact in spec.facts)
)
"""The tables that hold the names, addresses and numbers to search for in all the others."""

_ROWS_PER_FETCH = 1_000


def get_data_spec(kind: type[Record]) -> PersonalDataSpec:
    """Return the personal data declaration of a model's table."""
    return SPECS_BY_TABLE[kind.__tablename__]


class PersonalDataScan:
    """Scan the database for some people's data; results are keyed by table, then row id.

    Args:
        keeping_names: Set for an erasure, which does not search for the names of former officers.
        with_firm_details: Whether to search for the ``firm_details`` too.

    Attributes:
        owners: The person id of each owned row, deleted ones included.
        rows: The values of the owned rows; ``deleted_rows`` holds those that only the journal still has.
        mentions: The other rows that mention one of the people.
        related_people: The people whose organisation a note, task or file is about; filled only if ``keeping_names``.
        firm_details: The (organisation name, value) of the phones and e-mails that may be the people's, but stand on
            their organisation's record.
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
        self.ids_keeping_name = frozenset(person.id for person in people if keeping_names and person.is_officer)
        self.with_firm_details = with_firm_details

        self.owners: defaultdict[str, dict[int, int]] = defaultdict(dict)
        self.rows: defaultdict[str, dict[int, Values]] = defaultdict(dict)
        self.deleted_rows: defaultdict[str, dict[int, Values]] = defaultdict(dict)
        self.mentions: defaultdict[str, dict[int, Values]] = defaultdict(dict)
        self.related_people: defaultdict[str, dict[int, set[int]]] = defaultdict(dict)
        self.firm_details: list[tuple[str, str]] = []
        self.traces = TraceMatcher()
        self._all_deleted_rows: dict[str, dict[int, Values]] = {}
        self._tables_with_deletions = load_tables_with_deletions(session)

        # The identifying tables come first, because they give the traces to search for in the others.
        self._claim_known_rows()
        self.relatives_message_ids = self._claim_family_messages()
        for spec in IDENTIFYING_SPECS:
            self._find_owned_rows(spec)
        self._gather_traces()
        self._exclude_traces_of_others()
        self._exclude_traces_of_association()

        if keeping_names:
            self._find_related_people()
        self._scan_tables(progress or Progress())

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
        is_held = Meeting.state.in_(HELD_MEETING_STATES) | (Meeting.minutes_state != MinutesState.NONE)
        held_ids = self.session.scalars(select(Meeting.id).where(is_held))
        by_table = {Meeting.__tablename__: {id_: id_ for id_ in held_ids}}

        # A row belongs to the meeting of the first row that it refers to in a table already visited.
        for spec in PERSONAL_DATA_SPECS:
            if spec.law is not LegalRetention.MEETING or spec.kind is Meeting:
                continue
            links = [column for column in spec.table.columns if _get_target_table(column) in by_table]
            by_table[spec.name] = {}
            for row_id, *linked_ids in self.session.execute(select(spec.table.c.id, *links)):
                for link, linked_id in zip(links, linked_ids, strict=True):
                    if meeting_id := by_table[_get_target_table(link)].get(linked_id):
                        by_table[spec.name][row_id] = meeting_id
                        break
        return by_table

    def get_affected_rows(self, spec: PersonalDataSpec) -> dict[int, Values]:
        """Return, by id, the rows of a table that belong to or mention the people."""
        return self.rows[spec.name] | self.mentions[spec.name]

    def _claim_known_rows(self) -> None:
        """Record the owner of the rows that the people's ``DataSubjectRow`` lists."""
        for person in self.people:
            self.owners[Party.__tablename__] |= dict.fromkeys(person.party_ids, person.id)
            self.owners[Registration.__tablename__] |= dict.fromkeys(person.registration_ids, person.id)
            for table, row_id in person.other_rows:
                self.owners[table][row_id] = person.id

    def _scan_tables(self, progress: Progress) -> None:
        for done, spec in enumerate(PERSONAL_DATA_SPECS):
            progress.update(done, len(PERSONAL_DATA_SPECS), _("Looking through the file"))
            if spec.has_owners and spec not in IDENTIFYING_SPECS:
                self._find_owned_rows(spec)
            if spec.text_columns and spec.kind is not MessageFile:
                self._search_table(spec)

    def _claim_family_messages(self) -> set[int]:
        """Count as the people's own the mail recorded for a relative that greets or names them; return its ids."""
        parties = self.owners[Party.__tablename__]
        message_ids = set()
        query = select(Message.id, Message.party_id, Message.relative_ids).where(Message.relative_ids.is_not(None))
        for message_id, party_id, relative_ids in self.session.execute(query):
            named_ids = parties.keys() & (relative_ids or ())
            if named_ids and party_id not in parties:
                self.owners[Message.__tablename__][message_id] = parties[min(named_ids)]
                message_ids.add(message_id)
        return message_ids

    def _load_deleted_rows(self, spec: PersonalDataSpec) -> dict[int, Values]:
        """Return all the deleted rows of a table, whoever owns them, reading the journal only once."""
        if spec.name not in self._all_deleted_rows:
            deleted = load_deleted_rows(self.session, spec.table) if spec.name in self._tables_with_deletions else {}
            self._all_deleted_rows[spec.name] = {id_: row for id_, (row, _deleted_at) in deleted.items()}
        return self._all_deleted_rows[spec.name]

    def _get_owned_rows(self, table_name: str) -> dict[int, Values]:
        """Return the people's rows of a table, deleted ones included."""
        return self.rows[table_name] | self.deleted_rows[table_name]

    def _find_owned_rows(self, spec: PersonalDataSpec) -> None:
        """Fill ``owners``, ``rows`` and ``deleted_rows`` for a table, by following its ``whose`` links."""
        owners = self.owners[spec.name]
        for attribute in spec.whose:
            column = get_mapped_column(attribute)
            if column.table is spec.table:
                self._claim_referring_rows(spec, column, self.owners[_get_linked_table(attribute)])
            else:
                # The link is in another table: the people own what their rows there refer to.
                for id_, row in self._get_owned_rows(column.table.name).items():
                    owners[row[column.name]] = self.owners[column.table.name][id_]

        self.rows[spec.name] = load_rows_by_column(self.session, spec.table, owners)
        if missing_ids := owners.keys() - self.rows[spec.name].keys():
            self.deleted_rows[spec.name] = {
                id_: row for id_, row in self._load_deleted_rows(spec).items() if id_ in missing_ids
            }

    def _claim_referring_rows(self, spec: PersonalDataSpec, column: Column[Any], target_owners: dict[int, int]) -> None:
        """Give each row, current or deleted, the owner of the row to which its ``column`` refers."""
        if not target_owners:
            return

        owners = self.owners[spec.name]
        for chunk in chunk_ids(target_owners):
            linked_rows = self.session.execute(select(spec.table.c.id, column).where(column.in_(chunk)))
            owners |= {row_id: target_owners[link] for row_id, link in linked_rows}

        deleted_links = {id_: row.get(column.name) for id_, row in self._load_deleted_rows(spec).items()}
        owners |= {id_: target_owners[link] for id_, link in deleted_links.items() if link in target_owners}

    def _gather_traces(self) -> None:
        """Collect the people's current and former identifiers."""
        parties = self.rows[Party.__tablename__]
        for person in self.people:
            # The record may be anonymous already, while the invoices still hold the name.
            if person.id in parties and parties[person.id]["name"] != person.name:
                self._add_traces(person.id, iter_name_traces(person.name))

        for spec in IDENTIFYING_SPECS:
            owners = self.owners[spec.name]
            rows = {id_: row for id_, row in self._get_owned_rows(spec.name).items() if not _is_anonymised(row)}
            for row_id, row in rows.items():
                self._add_traces(owners[row_id], _iter_traces(spec, row))

            # Undoing the updates, newest first, gives each former state of a row.
            for row_id, before, _changed_at in reversed(list(iter_former_values(self.session, spec.table, rows))):
                rows[row_id] = {**rows[row_id], **before}
                self._add_traces(owners[row_id], _iter_traces(spec, rows[row_id]))

    def _exclude_traces_of_others(self) -> None:
        """Mark as shared the traces that other people's rows have too, apart from details that are the people's."""
        lent_addresses = self._find_lent_addresses()
        claimed_columns = self._claim_firm_details()

        for spec in IDENTIFYING_SPECS:
            seen = set()
            for row in map(dict, self.session.execute(_select_identifiers(spec)).mappings()):
                row_id = row.pop("id")
                if row_id in self.owners[spec.name]:
                    continue

                if spec.kind is Registration and row["email"].casefold() in lent_addresses:
                    row["email"] = ""
                if spec.kind is Party:
                    row |= dict.fromkeys(claimed_columns.get(row_id, ()), "")

                values = tuple(row.values())
                if values not in seen:
                    seen.add(values)
                    self._exclude_shared_traces(spec, row)

    def _exclude_traces_of_association(self) -> None:
        for association in self.session.scalars(select(Association)):
            for value in (association.email, association.phone, association.iban):
                self.traces.mark_shared(iter_value_traces(value))
            self.traces.mark_shared(iter_address_traces(association.street, association.postcode, association.city))
            self.traces.mark_shared([_build_organisation_trace(association.name)])

    def _claim_firm_details(self) -> dict[int, list[str]]:
        """Fill ``firm_details``, and return the columns that count as the people's own, by organisation id."""
        contacts = self._get_owned_rows(Contact.__tablename__)
        contact_owners = self.owners[Contact.__tablename__]
        person_id_by_firm = {row["organisation_id"]: contact_owners[id_] for id_, row in contacts.items()}
        names = {person.id: person.name for person in self.people}

        claimed_columns = defaultdict(list)
        for firm_id, firm in load_rows_by_column(self.session, get_data_spec(Party).table, person_id_by_firm).items():
            if firm_id in self.owners[Party.__tablename__]:
                continue

            colleagues_details = self._load_colleagues_details(firm_id, contacts.keys())
            person_id = person_id_by_firm[firm_id]
            for column in CONTACT_FACTS:
                value = firm[column]
                if self._may_be_personal(firm, column, names[person_id]) and value and value not in colleagues_details:
                    self.firm_details.append((firm["name"], value))
                    if self.with_firm_details:
                        self.traces.add(person_id, iter_value_traces(value))
                        claimed_columns[firm_id].append(column)
        return claimed_columns

    def _load_colleagues_details(self, firm_id: int, own_contact_ids: Collection[int]) -> set[str]:
        """Load the e-mails and phones of an organisation's other contacts."""
        query = select(Contact.id, Contact.email, Contact.phone, Party.email, Party.mobile)
        query = query.join(Party, Party.id == Contact.person_id).where(Contact.organisation_id == firm_id)

        details = set()
        for contact_id, *values in self.session.execute(query):
            if contact_id not in own_contact_ids:
                details.update(values)
        return details

    def _may_be_personal(self, firm: Values, column: str, person_name: str) -> bool:
        """Return whether to ask the user if an organisation's phone or e-mail is that of its contact."""
        value = firm[column]
        if column != "email":
            return column == "mobile" or is_mobile(value) or self.traces.has_candidate(value)
        if self._has_personal_address(firm):
            return False  # it is erased without asking

        name = split_full_name(person_name)
        return self.traces.has_candidate(value) or is_personal_email(value, name.first_name, name.last_name)

    def _has_personal_address(self, firm: Values) -> bool:
        """Return whether an organisation's e-mail is made of one of the people's names, as « anne.dupont@ » is."""
        mailbox, _at_sign, _domain = firm["email"].partition("@")
        return self.traces.has_candidate(mailbox) and not self.traces.has_candidate(firm["name"])

    def _find_lent_addresses(self) -> set[str]:
        """Return the people's e-mail addresses that group bookings may have given to others.

        A shared address belongs to the person whose name it contains, else to the record that has it, else to the first
        registration.
        """
        record_addresses = self._get_addresses(Party) | self._get_addresses(Contact)
        own_addresses = record_addresses | self._get_addresses(Registration)

        registrations = defaultdict(list)
        query = _select_identifiers(get_data_spec(Registration))
        for row in self.session.execute(query.order_by(Registration.id)):
            if row.email.casefold() in own_addresses:
                registrations[row.email.casefold()].append(row)

        own_ids = self.owners[Registration.__tablename__]
        lent_addresses = set()
        for address, rows in registrations.items():
            named_rows = [row for row in rows if email_contains_name(address, split_full_name(row.name).last_name)]
            if named_rows:
                is_own = named_rows[0].id in own_ids
            else:
                is_own = address in record_addresses or rows[0].id in own_ids
            if is_own:
                lent_addresses.add(address)
        return lent_addresses

    def _get_addresses(self, kind: type[Record]) -> set[str]:
        return {row["email"].casefold() for row in self.rows[kind.__tablename__].values() if row["email"]}

    def _find_related_people(self) -> None:
        """Fill ``related_people`` from the organisations of which the people are or were contacts."""
        people_by_firm = defaultdict(set)
        for id_, row in self._get_owned_rows(Contact.__tablename__).items():
            people_by_firm[row["organisation_id"]].add(self.owners[Contact.__tablename__][id_])
        for id_, row in load_rows_by_column(self.session, get_data_spec(Party).table, people_by_firm).items():
            if self.traces.has_candidate(row["name"]):  # « Vasseneix » may be short for « Vasseneix & Fils »
                del people_by_firm[id_]
        if not people_by_firm:
            return

        for spec in map(get_data_spec, (Note, Task, PartyFile)):
            deleted_rows = self._load_deleted_rows(spec)
            rows = deleted_rows | load_rows_by_column(self.session, spec.table, people_by_firm, "party_id")
            self.related_people[spec.name] = {
                id_: people_by_firm[row["party_id"]] for id_, row in rows.items() if row["party_id"] in people_by_firm
            }

    def _add_traces(self, person_id: int, traces: Iterable[PersonalDataTrace]) -> None:
        if person_id in self.ids_keeping_name:
            traces = [trace for trace in traces if trace.kind is TraceKind.VALUE]
        self.traces.add(person_id, traces)

    def _exclude_shared_traces(self, spec: PersonalDataSpec, row: dict[str, Any]) -> None:
        if not self.traces.has_candidate(" / ".join(collect_strings(list(row.values())))):
            return

        if row.get("kind") == PartyKind.ORGANISATION:
            if self._has_personal_address(row):
                row["email"] = ""
            # The name is taken out of the row, where it would be split like a person's.
            self.traces.mark_shared([_build_organisation_trace(row.pop("name"))])
        self.traces.mark_shared(_iter_traces(spec, row))

    def _search_table(self, spec: PersonalDataSpec) -> None:
        """Find the rows whose texts mention the people; a mention in a ``known_by`` column makes the row theirs."""
        owners = self.owners[spec.name]
        related_people = self.related_people[spec.name]
        matching_ids = set()
        query = select(spec.table.c.id, *(spec.table.c[name] for name in spec.text_columns))
        for row_id, *texts in self.session.execute(query).yield_per(_ROWS_PER_FETCH):
            if row_id not in owners and contains_trace(self.traces, texts, related_people.get(row_id, ())):
                matching_ids.add(row_id)

        for row_id, row in load_rows_by_column(self.session, spec.table, matching_ids).items():
            owner_id = self._find_owner(spec, row)
            if owner_id is None:
                self.mentions[spec.name][row_id] = row
            else:
                owners[row_id] = owner_id
                self.rows[spec.name][row_id] = row

        if not spec.known_by:
            return
        for row_id, row in self._load_deleted_rows(spec).items():
            if row_id not in owners and (owner_id := self._find_owner(spec, row)) is not None:
                owners[row_id] = owner_id
                self.deleted_rows[spec.name][row_id] = row

    def _find_owner(self, spec: PersonalDataSpec, row: Values) -> int | None:
        """Return the id of the first person whom a row's ``known_by`` columns mention, or None."""
        matches = self.traces.find_matches(_join_texts([row.get(attribute.key) for attribute in spec.known_by]))
        return matches[0].person_id if matches else None


def _is_anonymised(row: Values) -> bool:
    """Return whether a row's folded name was emptied. It is False in a table without that column."""
    return row.get("folded_name") == ""


def load_rows_by_column(session: Session, table: Table, ids: Collection[int], column: str = "id") -> dict[int, Values]:
    """Load the rows of a table whose ``column`` is one of ``ids``, as dicts keyed by row id."""
    rows: dict[int, Values] = {}
    for chunk in chunk_ids(ids):
        for row in session.execute(select(table).where(table.c[column].in_(chunk))).mappings():
            rows[row["id"]] = dict(row)
    return rows


def contains_trace(traces: TraceMatcher, value: Any, related: Collection[int] = ()) -> bool:
    """Return whether any text in a nested value contains an identifier of one of the people."""
    return bool(traces.find_matches(_join_texts(value), related=related))


def _join_texts(value: Any) -> str:
    return "\n    /    \n".join(collect_strings(value))  # wide separator, so that no match spans two texts


def _get_target_table(column: Column[Any]) -> str:
    """Return the name of the other table to which a column refers, or an empty string."""
    return next((key.column.table.name for key in column.foreign_keys if key.column.table is not column.table), "")


def _get_linked_table(attribute: Attribute) -> str:
    return Contact.__tablename__ if attribute is Message.contact_id else _get_target_table(get_mapped_column(attribute))


def _select_identifiers(spec: PersonalDataSpec) -> Select[Any]:
    """Build a SELECT of the columns that ``_iter_traces`` reads."""
    columns = [fact.attribute for fact in spec.facts if fact.is_identifier]
    kind: Any = spec.kind
    if kind in (Party, PartyAddress):
        columns += [kind.street, kind.postcode, kind.city]

    selected = [kind.id, *columns]
    if kind is Party:
        selected += [Party.kind, Party.first_name, Party.last_name]
    return select(*selected).where(or_(*(column != "" for column in columns)))


def _iter_traces(spec: PersonalDataSpec, row: Values) -> Iterator[PersonalDataTrace]:
    for name, fact in spec.column_specs.items():
        if not fact.is_identifier or not row.get(name):
            continue
        if fact.policy is ErasurePolicy.NAMED:
            yield from iter_name_traces(row[name], row.get("first_name", ""), row.get("last_name", ""))
        else:
            yield from iter_value_traces(row[name])

    if spec.kind is Party:
        custom_fields = row.get("extra") or {}
        yield from iter_value_traces(str(custom_fields.get(SECOND_EMAIL.name) or ""))
    if spec.kind in (Party, PartyAddress):
        yield from iter_address_traces(row["street"], row["postcode"], row["city"])


def _build_organisation_trace(name: str) -> PersonalDataTrace:
    return PersonalDataTrace(compute_trace_key(name), TraceKind.NAME, name)


def find_row_label(session: Session, table: Table, row: Values) -> str:
    """Return a label for a row: its title, else its parent row's label, else its own name."""
    parent_links = [column for column in table.columns if column.foreign_keys and not column.nullable]
    for column in parent_links:
        parent_table = next(iter(column.foreign_keys)).column.table
        parent = load_rows_by_column(session, parent_table, [row[column.name]]).get(row[column.name])
        if not parent or row.get("title"):
            continue
        if label := find_row_label(session, parent_table, parent):
            return label

    return str(row.get("title") or row.get("name") or row.get("file_name") or "")
