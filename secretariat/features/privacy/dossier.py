"""Collect all the data held on a person, as readable sections (GDPR-3)."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, datetime, time
from decimal import Decimal
from functools import partial
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import Column, Table, select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.i18n import TextChoices, _
from secretariat.core.locale_formatting import join_details
from secretariat.db.attachments import attachment
from secretariat.db.change_journal import from_journal_value, to_journal_value
from secretariat.db.journal_reading import Values, iter_former_values
from secretariat.db.personal_data import PersonalColumnSpec, PersonalDataSpec, get_mapped_column
from secretariat.features.association.queries import load_association_detail
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.models import Mandate
from secretariat.features.dues.text.payment_phrases import PAYMENT_METHOD_LABELS
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.models import Consent, MemberPhoto, Party
from secretariat.features.members.queries.households import load_housemates
from secretariat.features.members.rows import ConsentRow
from secretariat.features.members.rules.consents import format_consent_answer
from secretariat.features.members.rules.extra_fields import format_extra_value, get_extra_title
from secretariat.features.members.rules.field_definitions import PARTY_FACTS
from secretariat.features.members.rules.members import Purpose
from secretariat.features.privacy.queries.rows_mentioning_people import (
    IDENTIFYING_SPECS,
    PERSONAL_DATA_SPECS,
    PersonalDataScan,
    find_row_label,
    get_data_spec,
    load_rows_by_column,
)
from secretariat.features.privacy.rows import DataSubjectRow, DossierSection, PersonalDataDossier
from secretariat.features.privacy.rules.personal_traces import collect_strings

_PURPOSE_LABELS = {purpose.value: purpose.label for purpose in Purpose}

_INTERNAL_COLUMNS = (Party.version.key, Party.sort_key.key, Party.folded_name.key)


def load_dossier(session: Session, person: DataSubjectRow, today: date) -> PersonalDataDossier:
    """Collect all data held on a person, labelling and formatting fields as member exports do."""
    field_formats = {name: (field.label, partial(format_field_value, name)) for name, field in BY_KEY.items()}
    scan = PersonalDataScan(session, (person,), today)
    builder = _DossierBuilder(scan, field_formats | {Party.name.key: (_("Name"), str)})

    sections = [builder.build_identity_section(), builder.build_photo_section(), builder.build_household_section()]
    for spec in PERSONAL_DATA_SPECS:
        if spec.facts and spec.title and spec.kind not in (Party, MemberPhoto):
            sections.append(builder.build_table_section(spec))
    sections += [builder.build_former_values_section(), builder.build_mentions_section()]

    consents = scan.rows[Consent.__tablename__].values()
    return PersonalDataDossier(
        person=person,
        on=today,
        parts=tuple(section for section in sections if section.rows),
        consents=tuple(ConsentRow(**{name: row[name] for name in ConsentRow.__annotations__}) for row in consents),
    )


class _FormerValue(NamedTuple):
    """Hold a formatted value that a field had until it was changed."""

    title: str
    value: str
    until: datetime


class _DossierBuilder:
    """Build readable sections, showing foreign keys as names and enums as labels.

    ``field_formats`` maps each party field to its (title, formatter).
    """

    def __init__(self, scan: PersonalDataScan, field_formats: Mapping[str, tuple[str, Callable[[Any], str]]]) -> None:
        self._scan = scan
        self._session = scan.session
        self._field_formats = field_formats
        (self._person,) = scan.people
        association = load_association_detail(scan.session)
        self._zone = ZoneInfo(association.time_zone)
        self._currency = association.currency
        self._row_cache: dict[tuple[str, int], Values] = {}

    def build_identity_section(self) -> DossierSection:
        """List the party's fields, with differing values from merged or deleted records."""
        spec = get_data_spec(Party)
        rows = self._get_owned_rows(spec)
        rows.sort(key=lambda row: row["id"] != self._person.id)  # the current record first

        records = rows or [{"name": self._person.name, "email": self._person.email}]
        lines = dict.fromkeys(line for record in records for line in self._format_fields(record))
        return DossierSection(
            key=spec.name,
            title=_("Identity"),
            titles=(_("Field"), _("Value")),
            rows=tuple(lines),
            data=_serialize_rows(rows),
        )

    def build_photo_section(self) -> DossierSection:
        """List the person's photographs, with the replaced or removed ones that the history still holds."""
        spec = get_data_spec(MemberPhoto)
        rows = self._get_owned_rows(spec)

        digests = [row["digest"] for row in rows]
        contents = select(attachment.c.digest, attachment.c.content).where(attachment.c.digest.in_(digests))
        photos = dict(self._session.execute(contents).all())
        rows = [row for row in rows if row["digest"] in photos]

        return DossierSection(
            key=spec.name,
            title=_(spec.title),
            titles=(_("Day"),),
            rows=tuple((self._format_value(row["added_on"]),) for row in rows),
            data=_serialize_rows([{**row, "jpeg_base64": b64encode(photos[row["digest"]]).decode()} for row in rows]),
            photos=tuple(map(bytes, photos.values())),
        )

    def build_household_section(self) -> DossierSection:
        """Name the other persons of the household."""
        names = [row.name for row in load_housemates(self._session, self._person.id, self._scan.today)]
        return DossierSection(
            key="household",
            title=_("Household"),
            titles=(_("Name"),),
            rows=tuple((name,) for name in names),
            data=tuple({"name": name} for name in names),
        )

    def build_table_section(self, spec: PersonalDataSpec) -> DossierSection:
        """List a table's rows that belong or are linked to the person, without uninformative columns."""
        rows = self._get_owned_rows(spec)
        for link in spec.beside:
            rows += load_rows_by_column(self._session, spec.table, self._person.party_ids, link.key).values()
        rows = list({row["id"]: row for row in rows}.values())

        labels = list(dict.fromkeys(fact.label for fact in spec.facts if fact.label))
        cells = [[self._format_cell(spec, row, label) for label in labels] for row in rows]

        visible_columns = [
            index for index in range(len(labels)) if any(line[index] not in ("", self._person.name) for line in cells)
        ]

        return DossierSection(
            key=spec.name,
            title=_(spec.title),
            titles=tuple(_(labels[index]) for index in visible_columns),
            rows=tuple(tuple(line[index] for index in visible_columns) for line in cells),
            data=_serialize_rows(rows),
        )

    def build_former_values_section(self) -> DossierSection:
        """List the earlier values of the person's data that the journal still holds."""
        former_values = []
        for spec in IDENTIFYING_SPECS:
            for _id, before, changed_at in iter_former_values(self._session, spec.table, self._scan.rows[spec.name]):
                text_values = {name: value for name, value in before.items() if name in spec.text_columns}
                for title, value in self._format_fields(text_values):
                    former_values.append(_FormerValue(title, value, until=changed_at))
        former_values.sort(key=lambda former: former.until)

        return DossierSection(
            key="former_values",
            title=_("Former values, in the history"),
            titles=(_("Field"), _("Value"), _("Until")),
            rows=tuple((former.title, former.value, self._format_date(former.until)) for former in former_values),
            data=tuple(
                {"field": former.title, "value": former.value, "until": to_journal_value(former.until)}
                for former in former_values
            ),
        )

    def build_mentions_section(self) -> DossierSection:
        """List excerpts that mention the person in rows that are not the person's own."""
        lines = []
        for spec in PERSONAL_DATA_SPECS:
            if not spec.title:
                continue
            for row in self._scan.mentions[spec.name].values():
                texts = collect_strings([row[name] for name in spec.text_columns if name not in _INTERNAL_COLUMNS])
                excerpt = max(map(self._scan.traces.excerpt, texts), key=len, default="")
                where = join_details(_(spec.title), find_row_label(self._session, spec.table, row))
                if excerpt:
                    lines.append((where, excerpt))

        distinct_lines = tuple(dict.fromkeys(lines))
        return DossierSection(
            key="mentions",
            title=_("Other texts that mention this name"),
            titles=(_("Where"), _("Text")),
            rows=distinct_lines,
            data=tuple({"where": where, "text": excerpt} for where, excerpt in distinct_lines),
        )

    def _get_owned_rows(self, spec: PersonalDataSpec) -> list[Values]:
        """Return the person's rows, including those in the journal for a deleted person."""
        rows = list(self._scan.rows[spec.name].values())
        if not self._person.has_record or spec.kind in (Party, MemberPhoto):
            columns = spec.table.c
            empty_row = dict.fromkeys(columns.keys())
            for row in self._scan.deleted_rows[spec.name].values():
                values = {name: from_journal_value(columns[name], row[name]) for name in row if name in columns}
                rows.append(empty_row | values)
        return sorted(rows, key=lambda row: row["id"])

    def _format_fields(self, row: Values) -> Iterator[tuple[str, str]]:
        """Yield the (title, formatted value) of each filled party field, those of ``PARTY_FACTS`` first."""
        for name in dict.fromkeys((*PARTY_FACTS, *row)):
            if not row.get(name) or name == Party.kind.key:
                continue
            if name == Party.extra.key:
                for title, value in row[name].items():
                    yield get_extra_title(title), format_extra_value(value)
            elif name in self._field_formats:
                title, format_value = self._field_formats[name]
                yield title, format_value(row[name])

    def _format_cell(self, spec: PersonalDataSpec, row: Values, label: str) -> str:
        """Join the values of the columns that share a label."""
        texts = [self._format_column(spec, row, fact) for fact in spec.facts if fact.label == label]
        return ", ".join(filter(None, texts))

    def _format_column(self, spec: PersonalDataSpec, row: Values, fact: PersonalColumnSpec) -> str:
        column = fact.column
        value = self._resolve_column(spec.table, row, column)
        foreign_key = next(iter(column.foreign_keys), None)
        if value is not None and foreign_key is not None:
            target = self._load_row(foreign_key.column.table, value)
            return str(target.get("name", target.get("title", "")))

        if column is get_mapped_column(Consent.purpose):
            return _(_PURPOSE_LABELS.get(value, value))
        if column is get_mapped_column(Consent.given_on):
            return format_consent_answer(value, row["withdrawn_on"], row["is_undated"])
        if column is get_mapped_column(Mandate.starts_on) and value == SINCE_ALWAYS:
            return ""

        if isinstance(value, datetime):
            return self._format_date(value)
        if value and column.name.endswith("phone"):
            return locale_formatting.format_phone(value)
        return self._format_value(value)

    def _format_value(self, value: object) -> str:
        match value:
            case None:
                return ""
            case TextChoices():
                return _(value.label)
            case PaymentMethod():
                return _(PAYMENT_METHOD_LABELS[value])
            case Decimal():
                return locale_formatting.format_money(value, self._currency) if value else ""
            case date():
                return locale_formatting.format_short_date(value)
            case time():
                return locale_formatting.format_time(value)
            case dict():
                return ", ".join(_("{title}: {state}", title=key, state=item) for key, item in value.items())
        return str(value)

    def _format_date(self, timestamp: datetime) -> str:
        return locale_formatting.format_short_date(timestamp.astimezone(self._zone).date())

    def _resolve_column(self, table: Table, row: Values, column: Column[Any], steps: int = 2) -> Any:
        """Return a column's value from the row, or from a row up to ``steps`` foreign keys away."""
        if column.table is table:
            return row.get(column.name)
        if not steps:
            return None

        # The keys that lead straight to the column's table are tried first.
        keys = sorted(table.foreign_keys, key=lambda key: (key.column.table is not column.table, key.parent.name))
        for key in keys:
            if not row.get(key.parent.name) or key.column.table is table:
                continue
            target = self._load_row(key.column.table, row[key.parent.name])
            value = self._resolve_column(key.column.table, target, column, steps - 1)
            if value is not None:
                return value
        return None

    def _load_row(self, table: Table, row_id: int) -> Values:
        if (table.name, row_id) not in self._row_cache:
            self._row_cache[table.name, row_id] = load_rows_by_column(self._session, table, [row_id]).get(row_id, {})
        return self._row_cache[table.name, row_id]


def _serialize_rows(rows: Sequence[Values]) -> tuple[dict[str, Any], ...]:
    """Return rows as JSON values, under the names of their columns."""
    return tuple(
        {name: to_journal_value(value) for name, value in row.items() if name not in _INTERNAL_COLUMNS} for row in rows
    )
