"""Everything that is held on one person, as it is read and as it is stored (GDPR-3)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime, time
from decimal import Decimal
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import Column, Table
from sqlalchemy.orm import Session

from secretariat.association.reads import association_sheet
from secretariat.base import formats
from secretariat.base.i18n import Labelled, _
from secretariat.dues.phrases import METHODS
from secretariat.dues.rules import PaymentMethod
from secretariat.members.records import Consent, Party, PartyAddress
from secretariat.members.rows import ConsentRow
from secretariat.members.rules import Purpose
from secretariat.members.rules.extra import extra_text, extra_title
from secretariat.members.rules.facts import PARTY_FACTS
from secretariat.privacy.reads.declared import HOLDINGS, holding_of
from secretariat.privacy.reads.finding import Finding, rows_of
from secretariat.privacy.reads.gone import Values, former_values
from secretariat.privacy.reads.holdings import Fact, Holding, column_of
from secretariat.privacy.rows import Dossier, Part, PersonRow
from secretariat.privacy.rules.traces import texts_in
from secretariat.store.journal import plain, restore

_PURPOSES = {each.value: each.label for each in Purpose}
_OF_THE_PROGRAM = (Party.version.key, Party.sort_key.key, Party.folded_name.key)


def dossier(session: Session, person: PersonRow, today: date, facts: Mapping[str, tuple[str, Any]]) -> Dossier:
    """``facts`` gives, for each field of a record, its title and what writes its value."""
    found = Finding(session, (person,), today)
    reading = _Reading(found, facts)
    parts = (
        reading.record(),
        *(reading.part(each) for each in HOLDINGS if each.facts and each.title and each.kind is not Party),
        reading.former(),
        reading.mentions(),
    )
    consents = found.rows[Consent.__tablename__].values()
    return Dossier(
        person=person,
        on=today,
        parts=tuple(each for each in parts if each.rows),
        consents=tuple(ConsentRow(**{name: row[name] for name in ConsentRow.__annotations__}) for row in consents),
    )


class _Reading:
    """Values as people read them: what a link names by its name, words by their labels."""

    def __init__(self, found: Finding, facts: Mapping[str, tuple[str, Any]]) -> None:
        self._found, self._session, self._facts = found, found.session, facts
        self._person = found.people[0]
        association = association_sheet(found.session)
        self._zone, self._currency = ZoneInfo(association.time_zone), association.currency
        self._named: dict[tuple[str, int], Values] = {}

    def record(self) -> Part:
        """Field by field; a record that was absorbed or deleted adds what it said otherwise."""
        holding = holding_of(Party)
        rows = self._own(holding)
        rows.sort(key=lambda row: row["id"] != self._person.id)
        lines = dict.fromkeys(line for row in rows for line in self._fields(row))
        if not rows:
            lines = dict.fromkeys(self._fields({"name": self._person.name, "email": self._person.email}))
        return Part(
            key=holding.name, title=_("Identity"), titles=(_("Field"), _("Value")), rows=tuple(lines), data=_data(rows)
        )

    def part(self, holding: Holding) -> Part:
        """His rows, and those that name him beside; a column that would say nothing is left out."""
        rows = self._own(holding)
        for link in holding.beside:
            rows += rows_of(self._session, holding.table, self._person.party_ids, link.key).values()
        rows = list({row["id"]: row for row in rows}.values())
        labels = list(dict.fromkeys(each.label for each in holding.facts if each.label))
        cells = [[self._cell(holding, row, label) for label in labels] for row in rows]
        shown = [at for at in range(len(labels)) if any(line[at] not in ("", self._person.name) for line in cells)]
        return Part(
            key=holding.name,
            title=_(holding.title),
            titles=tuple(_(labels[at]) for at in shown),
            rows=tuple(tuple(line[at] for at in shown) for line in cells),
            data=_data(rows),
        )

    def former(self) -> Part:
        """What his record and his ties said before they were corrected: the history holds it."""
        lines = []
        for holding in (each for each in HOLDINGS if each.kind is PartyAddress or any(f.tells for f in each.facts)):
            for _id, before, at in former_values(self._session, holding.table, self._found.rows[holding.name]):
                told = {name: value for name, value in before.items() if name in holding.texts}
                lines += [(at, *line) for line in self._fields(told)]
        lines.sort(key=lambda line: line[0])
        return Part(
            key="former_values",
            title=_("Former values, in the history"),
            titles=(_("Field"), _("Value"), _("Until")),
            rows=tuple((title, value, self._day(at)) for at, title, value in lines),
            data=tuple({"field": title, "value": value, "until": plain(at)} for at, title, value in lines),
        )

    def mentions(self) -> Part:
        """The words around his name in what is somebody else's, or nobody's."""
        lines: dict[tuple[str, str], None] = {}
        for holding in (each for each in HOLDINGS if each.title):
            for row in self._found.mentions[holding.name].values():
                texts = texts_in([row[name] for name in holding.texts if name not in _OF_THE_PROGRAM])
                said = max(map(self._found.traces.excerpt, texts), key=len, default="")
                where = " · ".join(filter(None, (_(holding.title), called(self._session, holding.table, row))))
                lines |= {(where, said): None} if said else {}
        return Part(
            key="mentions",
            title=_("Named elsewhere"),
            titles=(_("Where"), _("Text")),
            rows=tuple(lines),
            data=tuple({"where": where, "text": said} for where, said in lines),
        )

    def _own(self, holding: Holding) -> list[Values]:
        """Those that are there; for who was deleted, those that the history holds."""
        rows = list(self._found.rows[holding.name].values())
        if self._person.id < 0 or holding.kind is Party:
            columns, empty = holding.table.c, dict.fromkeys(holding.table.c.keys())
            for row in self._found.gone[holding.name].values():
                rows.append(empty | {name: restore(columns[name], row[name]) for name in row if name in columns})
        return sorted(rows, key=lambda row: row["id"])

    def _fields(self, row: Values) -> Iterator[tuple[str, str]]:
        for name in (each for each in (*PARTY_FACTS, *row) if row.get(each) and each != Party.kind.key):
            if name == Party.extra.key:
                yield from ((extra_title(title), extra_text(value)) for title, value in row[name].items())
            elif name in self._facts:
                title, write = self._facts[name]
                yield title, write(row[name])
            row = {**row, name: None}

    def _cell(self, holding: Holding, row: Values, label: str) -> str:
        return ", ".join(filter(None, (self._said(holding, row, f) for f in holding.facts if f.label == label)))

    def _said(self, holding: Holding, row: Values, fact: Fact) -> str:
        column = fact.column
        value = self._reached(holding.table, row, column)
        if value is not None and (key := next(iter(column.foreign_keys), None)) is not None:
            named = self._row(key.column.table, value)
            return str(named.get("name", named.get("title", "")))
        if column is column_of(Consent.purpose):
            return _(_PURPOSES.get(value, value))
        if isinstance(value, datetime):
            return formats.time_text(value.astimezone(self._zone).time()) if fact.label == "Hour" else self._day(value)
        if value and column.name.endswith("phone"):
            return formats.phone(value)
        return self._written(value)

    def _written(self, value: Any) -> str:
        match value:
            case None:
                return ""
            case Labelled():
                return _(value.label)
            case PaymentMethod():
                return _(METHODS[value])
            case Decimal():
                return formats.money(value, self._currency) if value else ""
            case date():
                return formats.short_date(value)
            case time():
                return formats.time_text(value)
            case dict():
                return ", ".join(_("{title}: {state}", title=key, state=each) for key, each in value.items())
        return str(value)

    def _day(self, at: datetime) -> str:
        return formats.short_date(at.astimezone(self._zone).date())

    def _reached(self, table: Table, row: Values, column: Column[Any], steps: int = 2) -> Any:
        """The value of a column, in a row or in the nearest one that it leads to."""
        if column.table is table or not steps:
            return row.get(column.name) if column.table is table else None
        keys = sorted(table.foreign_keys, key=lambda key: (key.column.table is not column.table, key.parent.name))
        for key in (each for each in keys if row.get(each.parent.name) and each.column.table is not table):
            named = self._row(key.column.table, row[key.parent.name])
            if (value := self._reached(key.column.table, named, column, steps - 1)) is not None:
                return value
        return None

    def _row(self, table: Table, row_id: int) -> Values:
        if (table.name, row_id) not in self._named:
            self._named[table.name, row_id] = rows_of(self._session, table, [row_id]).get(row_id, {})
        return self._named[table.name, row_id]


def called(session: Session, table: Table, row: Values) -> str:
    """What a row is known by: the title or the name of what it belongs to, else its own."""
    for column in (each for each in table.columns if each.foreign_keys and not each.nullable):
        owner = next(iter(column.foreign_keys)).column.table
        named = rows_of(session, owner, [row[column.name]]).get(row[column.name])
        if named and not row.get("title") and (found := called(session, owner, named)):
            return found
    return str(row.get("title") or row.get("name") or row.get("file_name") or "")


def _data(rows: Sequence[Values]) -> tuple[dict[str, Any], ...]:
    return tuple({name: plain(value) for name, value in row.items() if name not in _OF_THE_PROGRAM} for row in rows)
