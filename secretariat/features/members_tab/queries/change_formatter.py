"""Put into words a journal change to a member's fields or child rows."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from datetime import date
from functools import cache
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import NOTHING, format_short_date
from secretariat.db.change_journal import (
    from_journal_value,
)
from secretariat.db.column_types import EnumType
from secretariat.db.model_base import Record
from secretariat.features.association.queries import load_currency, load_member_kind, load_year_starting_in
from secretariat.features.members.fields.importable_fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.models import (
    SIZE_MODELS,
    Activity,
    CompetenceDomain,
    MemberActivity,
    MemberDiscount,
    Membership,
    Party,
    PartyAddress,
    PartyDomain,
)
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.extra_fields import format_extra_value, get_extra_title
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS
from secretariat.features.members.rules.members import AddressKind, get_category_title
from secretariat.features.members.text import format_discount

_HIDDEN_VALUES = frozenset({"iban", "notes"})

_COLUMNS = {column.name: column for kind in (Membership, Party) for column in kind.__table__.columns}

_ADDRESS_TITLES = {AddressKind.POSTAL: N_("Postal address"), AddressKind.BILLING: N_("Billing address")}


class MemberChangeFormatter:
    """Format changes for display: ids as names, enum values as labels, dates in French format.

    Only ``describe_child_row`` needs a ``party_id``.
    """

    def __init__(self, session: Session, party_id: int | None) -> None:
        self._party_id = party_id
        self._category_title = cache(lambda: get_category_title(load_member_kind(session)))
        self._name_in = cache(lambda table, id_: session.scalar(select(table.c.name).where(table.c.id == id_)))
        self._currency = cache(lambda: load_currency(session))
        self._season = cache(lambda year: load_year_starting_in(session, year))

        domains = select(CompetenceDomain.id, CompetenceDomain.name)
        self._domains = {row.id: row.name for row in session.execute(domains)}
        addresses = select(PartyAddress.id, PartyAddress.kind).where(PartyAddress.party_id == party_id)
        self._addresses: dict[int, AddressKind] = {row.id: row.kind for row in session.execute(addresses)}
        self._sizes: dict[type, Sequence[Any]] = {
            model: session.scalars(select(model).filter_by(party_id=party_id).order_by(model.counted_on.desc())).all()
            for model in SIZE_MODELS.values()
        }
        self._child_ids: dict[type, Container[int]] = {
            **{model: {size.id for size in sizes} for model, sizes in self._sizes.items()},
            PartyAddress: self._addresses,
        }

    def describe_fields(self, old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[str]:
        """Yield a text for each changed field. Computed columns (sort key, version) have no label and are skipped."""
        for name, value in new.items():
            if name == KEPT_AS_EXTRA:
                yield from _describe_custom_fields(old.get(name) or {}, value or {})
                continue

            field = BY_KEY.get(name.removesuffix("_id"))
            if field is None:
                continue
            if name in _HIDDEN_VALUES:
                yield _("{field} changed", field=field.label)
            else:
                yield _format_change(
                    self._category_title() if name == "category_id" else field.label,
                    self._format_column_value(name, old.get(name)),
                    self._format_column_value(name, value),
                )

    def describe_child_row(
        self, kind: type[Record], row_id: int, old: Mapping[str, Any], new: Mapping[str, Any]
    ) -> Iterator[str]:
        """Yield the text for a change to one of the party's addresses, domains, activities, discounts or sizes."""
        values = new or old
        if not self._belongs_to_party(kind, row_id, values):
            return

        if kind is PartyDomain:
            yield _format_change(BY_KEY["domains"].label, self._get_domain_name(old), self._get_domain_name(new))
        elif kind is MemberActivity:
            name = self._name_in(Activity.__table__, values["activity_id"]) or NOTHING
            yield _("{name}: {value}", name=_("Activity added") if new else _("Activity removed"), value=name)
        elif kind is MemberDiscount:
            title = _("Discount added") if new else _("Discount removed")
            yield _("{name}: {value}", name=title, value=self._format_discount(values))
        elif kind in self._sizes:
            former_count = old.get("count") if old else self._find_former_size(kind, row_id, new["counted_on"])
            before = _format_value("count", former_count)
            yield _format_change(BY_KEY[kind.__tablename__].label, before, _format_value("count", new.get("count")))
        else:
            title = _ADDRESS_TITLES[AddressKind(values.get("kind") or self._addresses[row_id])]
            yield _format_change(_(title), _format_address(old), _format_address(new))

    def _belongs_to_party(self, kind: type[Record], row_id: int, values: Mapping[str, Any]) -> bool:
        """Return whether a child row is the party's. A change that does not name the owner is judged by its row."""
        owner_id = values.get("party_id")
        if owner_id is None:
            return row_id in self._child_ids.get(kind, ())
        return bool(owner_id == self._party_id)

    def _get_domain_name(self, values: Mapping[str, Any]) -> str:
        if "domain_id" not in values:
            return NOTHING
        name: str = self._domains.get(values["domain_id"], NOTHING)
        return name

    def _find_former_size(self, kind: type[Record], row_id: int, counted_on: str) -> int | None:
        """Return the count that a new row follows, among those entered before it; each date has its own row."""
        for size in self._sizes[kind]:
            if size.id < row_id and size.counted_on < date.fromisoformat(counted_on):
                return size.count
        return None

    def _format_discount(self, values: Mapping[str, Any]) -> str:
        amount = from_journal_value(MemberDiscount.__table__.c.amount, values["amount"])
        discount = Discount(percent=values["percent"], amount=amount, reason=values["reason"], year=values["year"])
        return format_discount(discount, self._currency(), self._season(discount.year) if discount.year else None)

    def _format_column_value(self, name: str, value: Any) -> str:
        column = _COLUMNS[name]
        if value and isinstance(column.type, EnumType):
            return format_field_value(name, column.type.enum_class(value))
        for key in column.foreign_keys:
            value = self._name_in(key.column.table, value) or value
        return _format_value(name, value)


def _describe_custom_fields(before: Mapping[str, Any], after: Mapping[str, Any]) -> Iterator[str]:
    removed_names = [name for name in before if name not in after]
    for name in (*after, *removed_names):
        if before.get(name) != after.get(name):
            yield _format_change(
                get_extra_title(name), format_extra_value(before.get(name)), format_extra_value(after.get(name))
            )


def _format_address(values: Mapping[str, Any]) -> str:
    return ", ".join(str(values[part]) for part in ADDRESS_FACTS if values.get(part)) or NOTHING


def _format_change(title: str, before: str, after: str) -> str:
    return _("{field}: {before} → {after}", field=title, before=before, after=after)


def _format_value(name: str, value: Any) -> str:
    if value is None or value == "":
        return NOTHING
    return format_short_date(date.fromisoformat(value)) if name.endswith("_on") else str(value)
