"""All rows of some people, and all other rows that tell them: what papers show and what erasure works on."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import date
from functools import cached_property
from typing import Any

from sqlalchemy import Column, Table, or_, select
from sqlalchemy.orm import Session

from secretariat.association.records import Association
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.events.records import Registration
from secretariat.mailing.records import Message, MessageFile
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState, MinutesState
from secretariat.members.records import Contact, Party, PartyAddress
from secretariat.members.rules import PartyKind
from secretariat.members.rules.names import bears_name, split_full_name
from secretariat.notes.records import Note, PartyFile, Task
from secretariat.privacy.reads.declared import HOLDINGS, holding_of
from secretariat.privacy.reads.gone import Values, chunks, former_values, gone_rows
from secretariat.privacy.reads.holdings import Attribute, Fate, Holding, Law, column_of
from secretariat.privacy.rows import PersonRow
from secretariat.privacy.rules import VOUCHER_YEARS, years_after
from secretariat.privacy.rules.traces import (
    Form,
    Trace,
    Traces,
    key_of,
    name_traces,
    place_traces,
    texts_in,
    value_traces,
)
from secretariat.store.base import Record

_HELD = (MeetingState.OPEN, MeetingState.QUORUM_FAILED, MeetingState.CLOSED)
_TELLING = tuple(each for each in HOLDINGS if each.kind is PartyAddress or any(fact.tells for fact in each.facts))


class Finding:
    """By table and by id: ``owners`` gives the person (his id) of each row that is somebody's, deleted ones too, and
    ``rows`` the values of those that are there; ``mentions`` are the other rows in which one of them is told.

    With ``keeping_names``, as erasing asks, the names of former officers are no traces, and ``near`` gives the people
    of whose firm a note or a task speaks.
    """

    def __init__(
        self,
        session: Session,
        people: Sequence[PersonRow],
        today: date,
        progress: Progress | None = None,
        *,
        keeping_names: bool = False,
    ) -> None:
        self.session, self.people, self.today = session, people, today
        self.owners: defaultdict[str, dict[int, int]] = defaultdict(dict)
        self.rows: defaultdict[str, dict[int, Values]] = defaultdict(dict)
        self.gone: defaultdict[str, dict[int, Values]] = defaultdict(dict)
        self.mentions: defaultdict[str, dict[int, Values]] = defaultdict(dict)
        self.near: defaultdict[str, dict[int, set[int]]] = defaultdict(dict)
        self.traces = Traces()
        self.named = frozenset(each.id for each in people if keeping_names and each.is_officer)
        self._deleted: dict[str, dict[int, Values]] = {}
        self.owners[Party.__tablename__] = {id_: each.id for each in people for id_ in each.party_ids}
        self.owners[Registration.__tablename__] = {id_: each.id for each in people for id_ in each.registration_ids}
        for each in people:
            for table, row_id in each.other_rows:
                self.owners[table][row_id] = each.id
        for holding in _TELLING:
            self._follow_links(holding)
        self._gather_traces()
        if keeping_names:
            self._find_near()
        for done, holding in enumerate(HOLDINGS):
            (progress or Progress()).update(done, len(HOLDINGS), _("Looking through the file"))
            if holding.has_owners and holding not in _TELLING:
                self._follow_links(holding)
            if holding.texts and holding.kind is not MessageFile:
                self._search(holding)

    def is_kept(self, holding: Holding, row: Values) -> bool:
        """Whether the law keeps a row as it is."""
        if holding.law is Law.MEETING:
            return row["id"] in self.meeting_of[holding.name]
        if holding.law is Law.VOUCHER and holding.dated is not None:
            return bool(years_after(row[holding.dated.key], VOUCHER_YEARS) >= self.today)
        return holding.law is not None

    @cached_property
    def meeting_of(self) -> dict[str, dict[int, int]]:
        """By table, the rows of the meetings that were held, each with its meeting."""
        is_held = Meeting.state.in_(_HELD) | (Meeting.minutes_state != MinutesState.NONE)
        found = {Meeting.__tablename__: {id_: id_ for id_ in self.session.scalars(select(Meeting.id).where(is_held))}}
        for holding in (each for each in HOLDINGS if each.law is Law.MEETING and each.kind is not Meeting):
            links = [column for column in holding.table.columns if _target(column) in found]
            found[holding.name] = {}
            for row_id, *named in self.session.execute(select(holding.table.c.id, *links)):
                meetings = (found[_target(link)].get(id_) for link, id_ in zip(links, named, strict=True))
                if meeting_id := next(filter(None, meetings), None):
                    found[holding.name][row_id] = meeting_id
        return found

    def touched(self, holding: Holding) -> dict[int, Values]:
        """The rows of a table that are theirs or tell them."""
        return self.rows[holding.name] | self.mentions[holding.name]

    def _deleted_rows(self, holding: Holding) -> dict[int, Values]:
        if holding.name not in self._deleted:
            gone = gone_rows(self.session, holding.table)
            self._deleted[holding.name] = {id_: row for id_, (row, _at) in gone.items()}
        return self._deleted[holding.name]

    def _follow_links(self, holding: Holding) -> None:
        table, owners = holding.table, self.owners[holding.name]
        for attribute in holding.whose:
            column = column_of(attribute)
            if column.table is not table:
                theirs = self.rows[column.table.name] | self.gone[column.table.name]
                owners |= {row[column.name]: self.owners[column.table.name][id_] for id_, row in theirs.items()}
                continue
            named = self.owners[_named_table(attribute)]
            for some in chunks(named):
                found = self.session.execute(select(table.c.id, column).where(column.in_(some)))
                owners |= {row_id: named[link] for row_id, link in found}
            deleted = self._deleted_rows(holding).items() if named else ()
            owners |= {id_: named[row[column.name]] for id_, row in deleted if row.get(column.name) in named}
        self.rows[holding.name] = rows_of(self.session, table, owners)
        if missing := owners.keys() - self.rows[holding.name].keys():
            self.gone[holding.name] = {id_: row for id_, row in self._deleted_rows(holding).items() if id_ in missing}

    def _gather_traces(self) -> None:
        """What their rows say and said; then what others bear too."""
        there = self.rows[Party.__tablename__]
        for person in self.people:
            if person.id in there and there[person.id]["name"] != person.name:  # only his invoices still tell it
                self._add(person.id, name_traces(person.name))
        for holding in _TELLING:
            owners, rows = self.owners[holding.name], self.rows[holding.name] | self.gone[holding.name]
            rows = {id_: row for id_, row in rows.items() if row.get("folded_name") != ""}  # not anonymous yet
            for row_id, row in rows.items():
                self._add(owners[row_id], _traces(holding, row))
            for row_id, before, _at in reversed(list(former_values(self.session, holding.table, rows))):
                rows[row_id] = {**rows[row_id], **before}
                self._add(owners[row_id], _traces(holding, rows[row_id]))
        lent = self._lent_addresses()
        for holding in _TELLING:
            seen = set()
            for row in map(dict, self.session.execute(_told(holding)).mappings()):
                if holding.kind is Registration and row["email"].casefold() in lent:
                    row["email"] = ""
                if row.pop("id") not in self.owners[holding.name] and (said := tuple(row.values())) not in seen:
                    seen.add(said)
                    self._spare(holding, row)
        for own in self.session.scalars(select(Association)):
            values = (own.email, own.phone, own.iban)
            self.traces.spare(trace for value in values for trace in value_traces(value))
            self.traces.spare(place_traces(own.street, own.postcode, own.city))
            self.traces.spare(iter([Trace(key_of(own.name), Form.NAME, own.name)]))

    def _lent_addresses(self) -> set[str]:
        """Who orders for several gives all places her address: it is that of the person whose name it bears, else of
        the record that has it, else of the first place."""

        def addresses(*kinds: type[Record]) -> set[str]:
            return {row["email"].casefold() for kind in kinds for row in self.rows[kind.__tablename__].values()} - {""}

        of_records, places = addresses(Party, Contact), defaultdict(list)
        theirs, query = of_records | addresses(Registration), _told(holding_of(Registration))
        for row in self.session.execute(query.order_by(Registration.id)):
            if row.email.casefold() in theirs:
                places[row.email.casefold()].append(row)
        own, lent = self.owners[Registration.__tablename__], set()
        for address, rows in places.items():
            bearers = [row for row in rows if bears_name(address, split_full_name(row.name).last_name)]
            if (bearers or rows)[0].id in own or (address in of_records and not bearers):
                lent.add(address)
        return lent

    def _find_near(self) -> None:
        firms, contacts = defaultdict(set), Contact.__tablename__
        for id_, row in (self.rows[contacts] | self.gone[contacts]).items():
            firms[row["organisation_id"]].add(self.owners[contacts][id_])
        for id_, row in rows_of(self.session, holding_of(Party).table, firms).items():
            if self.traces.touches(row["name"]):  # « Vasseneix » may be short for « Vasseneix & Fils »
                del firms[id_]
        for holding in map(holding_of, (Note, Task, PartyFile)) if firms else ():
            rows = self._deleted_rows(holding) | rows_of(self.session, holding.table, firms, "party_id")
            of_firms = {id_: firms.get(row["party_id"]) for id_, row in rows.items()}
            self.near[holding.name] = {id_: keys for id_, keys in of_firms.items() if keys}

    def _add(self, key: int, traces: Iterator[Trace]) -> None:
        self.traces.add(key, (each for each in traces if each.form is Form.VALUE or key not in self.named))

    def _spare(self, holding: Holding, row: dict[str, Any]) -> None:
        if not self.traces.touches(" / ".join(texts_in(list(row.values())))):
            return
        if row.get("kind") == PartyKind.ORGANISATION:
            is_theirs = self.traces.touches(row["email"].partition("@")[0]) and not self.traces.touches(row["name"])
            row["email"] = "" if is_theirs else row["email"]  # « anne.dupont@ » on the record of her firm
            self.traces.spare(iter([Trace(key_of(row["name"]), Form.NAME, row.pop("name"))]))
        self.traces.spare(_traces(holding, row))

    def _search(self, holding: Holding) -> None:
        table, owners, known_by = holding.table, self.owners[holding.name], [each.key for each in holding.known_by]
        told = set()
        query = select(table.c.id, *(table.c[name] for name in holding.texts))
        for row_id, *texts in self.session.execute(query).yield_per(1_000):
            if row_id not in owners and tells(self.traces, texts, self.near[holding.name].get(row_id, ())):
                told.add(row_id)
        for row_id, row in rows_of(self.session, table, told).items():
            key = self._bearer(row, known_by)
            (self.mentions if key is None else self.rows)[holding.name][row_id] = row
            if key is not None:
                owners[row_id] = key
        for row_id, row in self._deleted_rows(holding).items() if known_by else ():
            if row_id not in owners and (key := self._bearer(row, known_by)) is not None:
                owners[row_id], self.gone[holding.name][row_id] = key, row

    def _bearer(self, row: Values, columns: Sequence[str]) -> int | None:
        return next((hit.key for hit in self.traces.hits(_joined([row.get(name) for name in columns]))), None)


def rows_of(session: Session, table: Table, ids: Any, column: str = "id") -> dict[int, Values]:
    """The rows of a table in which a column has one of these values, by id."""
    found = (session.execute(select(table).where(table.c[column].in_(some))).mappings() for some in chunks(ids))
    return {row["id"]: dict(row) for rows in found for row in rows}


def tells(traces: Traces, value: Any, near: Collection[int] = ()) -> bool:
    """Whether any text of a structure tells one of the people."""
    return bool(traces.hits(_joined(value), near=near))


def _joined(value: Any) -> str:
    return "\n    /    \n".join(texts_in(value))  # too far apart for one trace


def _target(column: Column[Any]) -> str:
    return next((key.column.table.name for key in column.foreign_keys if key.column.table is not column.table), "")


def _named_table(attribute: Attribute) -> str:
    return Contact.__tablename__ if attribute is Message.contact_id else _target(column_of(attribute))


def _told(holding: Holding) -> Any:
    """A SELECT of what :func:`_traces` reads."""
    wanted = [fact.attribute for fact in holding.facts if fact.tells]
    kind: Any = holding.kind
    if kind in (Party, PartyAddress):
        wanted += [kind.street, kind.postcode, kind.city]
    query = select(kind.id, *wanted, *((Party.kind, Party.first_name, Party.last_name) if kind is Party else ()))
    return query.where(or_(*(each != "" for each in wanted)))


def _traces(holding: Holding, row: Values) -> Iterator[Trace]:
    for name, fact in holding.fates.items():
        if fact.tells and row.get(name):
            is_name = fact.fate is Fate.NAMED
            parts = (row.get("first_name", ""), row.get("last_name", ""))
            yield from name_traces(row[name], *parts) if is_name else value_traces(row[name])
    if holding.kind in (Party, PartyAddress):
        yield from place_traces(row["street"], row["postcode"], row["city"])
