"""Read from a version's journal what was typed in an action, worded so that it can be copied into a form again."""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import UTC, date, datetime, time
from decimal import Decimal
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import Column, Table

from secretariat.core import locale_formatting as formatting
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.registry import Hook
from secretariat.db.change_journal import from_journal_value, unpack_row_values
from secretariat.db.column_types import Cents, EnumType, Json
from secretariat.db.former_names import build_table_subquery, get_current_table_name, rename_journal_values
from secretariat.db.model_base import DEFAULT_NAME, DERIVED, FREE_FIELDS, TYPED_UNSIGNED, Base, Record, has_mark

COLUMN_TITLES: Hook[Mapping[str, str]] = Hook("column_titles")
"""Give the untranslated titles that a feature declares for typed columns, by ``table.column``."""

_CHANGES = (
    "SELECT table_name, first_id, last_id, operation, before, after FROM journal_change"
    " WHERE entry_id = ? AND operation != 'delete' ORDER BY id"
)
_ERASED_NUMBERS = (
    "SELECT DISTINCT m.number FROM journal_change c JOIN erasure e ON e.id BETWEEN c.first_id AND c.last_id"
    " JOIN membership m ON m.party_id = e.party_id"
    " WHERE c.entry_id = ? AND c.table_name = 'erasure' AND m.number != '' ORDER BY m.number"
)
_MAX_ROWS = 60  # a larger action is an import or a bulk change, which nobody types again row by row
_FREE_FIELD_LABELS = {
    "sponsor": N_("Sponsor"),
    "second_email": N_("Second e-mail"),
}
# Only these columns are shown, with those of ``COLUMN_TITLES``: the others hold keys, digests and computed values.
_COLUMNS_BY_LABEL = {
    N_("Name"): "name party_id counterparty candidate_id receivable_id expense_id",
    N_("First name"): "first_name",
    N_("Last name"): "last_name",
    N_("Short name"): "short_name",
    N_("Mr/Ms"): "civility",
    N_("Legal form"): "legal_form",
    N_("Date of birth"): "born_on",
    N_("E-mail"): "email",
    N_("Phone"): "phone",
    N_("Mobile"): "mobile",
    N_("Website"): "website",
    N_("Address"): "attention building street locality address",
    N_("Postcode"): "postcode",
    N_("Town"): "city",
    N_("SIRET"): "siret",
    N_("RIDET"): "ridet",
    N_("RNA"): "rna",
    N_("APE code"): "ape",
    N_("IBAN"): "iban",
    N_("BIC"): "bic",
    N_("Account holder"): "account_holder",
    N_("Enrolment or payment link"): "enrolment_url",
    N_("Headcount"): "count from_headcount to_headcount",
    N_("Person"): "person_id person signer",
    N_("Organisation"): "organisation_id organisation_name organisation parent_id",
    N_("Child"): "minor_id",
    N_("Legal guardian"): "guardian_id",
    N_("Position"): "function charter_signature.capacity",
    N_("Role"): "role",
    N_("Category"): "category_id finance_category_id",
    N_("College"): "college_id",
    N_("Domain"): "domain_id",
    N_("Activity"): "activity_id",
    N_("Account"): "account_id",
    N_("Event"): "event_id",
    N_("Meeting"): "meeting_id",
    N_("Body"): "committee_id",
    N_("Funder"): "funder_id",
    N_("Title"): "title call_title",
    N_("Subject"): "subject",
    N_("Text"): "text body description details summary statement lead quote explanation progress tagline answer advice",
    N_("Task"): "task",
    N_("Note"): "note notes comment",
    N_("Reason"): "reason reasons cancel_reason discount_reason end_reason",
    N_("Sum"): "amount asked opening_balance",
    N_("Budget"): "budget",
    N_("Price"): "price member_price",
    N_("Guest price"): "guest_price",
    N_("Discount"): "discount_amount",
    N_("Percentage"): "percent discount_percent",
    N_("Payer"): "payer",
    N_("Bank"): "bank",
    N_("Cheque"): "cheque_number",
    N_("Reference"): "reference order_reference",
    N_("Year"): "year enrolment_url_year",
    N_("Date"): "paid_on held_on given_on dated_on signed_on received_on counted_on published_on done_on at",
    N_("Due date"): "due_on promised_on deposit_from answer_by",
    N_("Start"): "starts starts_at starts_on since joined_on effective_on founded_on",
    N_("End"): "ends ends_at ends_on until left_on ended_on planned_end_on",
    N_("Place"): "place room",
    N_("Link"): "link video_link",
    N_("Number of places"): "capacity seats",
    N_("Person in charge"): "assignee responsible presenter",
    N_("Chaired by"): "chaired_by",
    N_("Secretary"): "secretary",
    N_("Given by"): "giver_id",
    N_("Held by"): "holder_id",
    N_("Presence"): "presence",
    N_("Vote"): "choice",
    N_("Votes"): "votes",
    N_("Votes for"): "for_count",
    N_("Votes against"): "against_count against",
    N_("Abstentions"): "abstention_count",
    N_("Blank ballots"): "blank_count",
    N_("Spoilt ballots"): "null_count",
    N_("Duration in minutes"): "minutes",
    N_("Media outlet"): "medium",
    N_("File"): "file_name receipt_name",
    N_("State"): "state",
}
_LABELS = {name: label for label, names in _COLUMNS_BY_LABEL.items() for name in names.split()}


class TypedValue(NamedTuple):
    """A field's translated label and its text, which is empty if the field was cleared."""

    label: str
    text: str


def read_typed_values(version: sqlite3.Connection, entry_id: int) -> tuple[TypedValue, ...]:
    """Return the values that an entry wrote, row after row, as far as the version's schema can be understood.

    An action on too many rows gives none. An erasure gives the members' numbers, which alone still say who it was.
    """
    with suppress(sqlite3.Error):  # an older schema has no erasures
        if numbers := version.execute(_ERASED_NUMBERS, (entry_id,)).fetchall():
            return tuple(TypedValue(_("Member number"), number) for (number,) in numbers)

    typed: list[TypedValue] = []
    with suppress_and_log("the values of a missing action cannot be read", sqlite3.Error, ValueError, LookupError):
        reader = _ValueReader(version)
        tables_by_value: dict[TypedValue, Table] = {}
        for index, (table, values) in enumerate(reader.iter_rows(entry_id)):
            if index == _MAX_ROWS:
                return ()
            # One form fills several tables, which repeat its name, date and amount.
            for value in dict.fromkeys(values):
                first_table = tables_by_value.setdefault(value, table)
                if first_table is table:
                    typed.append(value)
    return tuple(typed)


class _ValueReader:
    def __init__(self, version: sqlite3.Connection) -> None:
        self._version = version
        self._currency, time_zone = version.execute("SELECT currency, time_zone FROM association").fetchall()[0]
        self._zone = ZoneInfo(time_zone)
        self._titles = {column: title for titles in COLUMN_TITLES.all() for column, title in titles.items()}
        models = [mapper.class_ for mapper in Base.registry.mappers if issubclass(mapper.class_, Record)]
        self._typed_tables = {model.__tablename__ for model in models if not model.__is_derived__}

    def iter_rows(self, entry_id: int) -> Iterator[tuple[Table, list[TypedValue]]]:
        """Yield the values of each row that an entry added or changed."""
        changes = self._version.execute(_CHANGES, (entry_id,)).fetchall()
        for stored_name, first_id, last_id, operation, *packed in changes:
            name = get_current_table_name(stored_name)
            table = Base.metadata.tables.get(name)
            if table is None or name not in self._typed_tables:
                continue
            if operation == "block":  # the journal only has the ids of a bulk insert
                for row_id in range(first_id, last_id + 1):
                    yield table, list(self._iter_values(table, {}, self._read_row(table, row_id)))
                continue

            before, after = (rename_journal_values(name, operation, unpack_row_values(side)) or {} for side in packed)
            values = list(self._iter_values(table, before, after))
            if not values:
                continue
            if operation == "update" and (subject := self._read_name(table, first_id)):
                values.insert(0, TypedValue(_("Changed record"), subject))
            yield table, values

    def _iter_values(self, table: Table, before: dict[str, Any], after: dict[str, Any]) -> Iterator[TypedValue]:
        for column in table.c:
            if column.name not in after or has_mark(column, DERIVED):
                continue

            old = before.get(column.name)
            new = after[column.name]
            label = _LABELS.get(str(column)) or _LABELS.get(column.name) or self._titles.get(str(column))
            if has_mark(column, FREE_FIELDS):
                yield from _iter_free_fields(old or {}, new or {})
            elif label and not isinstance(column.type, Json):
                value = from_journal_value(column, new)
                text = self._format(column, value) if value or old else ""
                was_cleared = old and not new
                if text or was_cleared:
                    yield TypedValue(_(label), text)

    def _format(self, column: Column[Any], value: Any) -> str:
        if value is None or value == "":
            return ""
        if key := next(iter(column.foreign_keys), None):
            return self._read_name(key.column.table, value)
        if column.name.endswith("_id"):
            return ""
        if isinstance(column.type, EnumType):
            return _(getattr(column.type.enum_class(value), "label", ""))
        if column.name in ("phone", "mobile"):
            return formatting.format_phone(value)

        match value:
            case Decimal() if "percent" in column.name:
                return formatting.format_number(value)
            case Decimal():
                amount = abs(value) if has_mark(column, TYPED_UNSIGNED) else value
                return formatting.format_money(amount, self._currency)
            case datetime():
                local = value.replace(tzinfo=value.tzinfo or UTC).astimezone(self._zone)
                return formatting.format_date_and_time(local.date(), local.time())
            case date():
                return formatting.format_short_date(value)
            case time():
                return formatting.format_time(value)
        return str(value)

    def _read_name(self, table: Table, row_id: int) -> str:
        row = self._read_row(table, row_id)
        if name := row.get("name") or row.get("title") or row.get("description"):
            return str(name)
        for column in table.c:
            if has_mark(column, DEFAULT_NAME):
                return self._format(column, row.get(column.name))
        party_id = row.get("person_id") or row.get("party_id")
        return self._read_name(Base.metadata.tables["party"], party_id) if party_id else ""

    def _read_row(self, table: Table, row_id: int) -> dict[str, Any]:
        """Return a row's values as the journal would hold them; empty if it was deleted."""
        source = build_table_subquery(self._version, table.name)
        cursor = self._version.execute(f"SELECT * FROM {source} WHERE id = ?", (row_id,))
        names = [name for name, *_details in cursor.description]
        found = cursor.fetchall()
        row = dict(zip(names, found[0], strict=True)) if found else {}

        for column in table.c:
            if row.get(column.name) is None:
                continue
            if isinstance(column.type, Cents):
                row[column.name] = str(Decimal(row[column.name]).scaleb(-2))
            elif isinstance(column.type, Json):
                row[column.name] = json.loads(row[column.name])
        return row


def _iter_free_fields(before: dict[str, Any], after: dict[str, Any]) -> Iterator[TypedValue]:
    """Yield the changes in the fields that the association has named itself."""
    for name in before | after:
        value = after.get(name)
        if value == before.get(name):
            continue
        if isinstance(value, bool):
            value = pgettext("answer", "Yes") if value else pgettext("answer", "No")
        label = _(_FREE_FIELD_LABELS[name]) if name in _FREE_FIELD_LABELS else name
        yield TypedValue(label, "" if value is None else str(value))
