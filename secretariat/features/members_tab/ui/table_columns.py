"""Define the columns of the members table: the default ones, then a hidden one per other field."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import lru_cache
from typing import Any

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, pgettext
from secretariat.core.text_normalization import normalize
from secretariat.features.members.fields.export_headers import get_season_headers
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.rules.extra_fields import (
    ExtraField,
    ExtraKind,
    convert_extra_to_cell,
    format_extra_value,
)
from secretariat.features.members.rules.field_definitions import OrganisationField
from secretariat.features.members.rules.members import CHANNEL_LABELS, PARTY_KIND_LABELS, get_category_title
from secretariat.features.members.text import format_discount, format_image_answer
from secretariat.features.members_tab.member_display_status import format_member_payment_status
from secretariat.features.members_tab.rows import OTHER_FIELDS, MemberRow
from secretariat.features.members_tab.ui import cell_values
from secretariat.features.members_tab.ui.page_data import MemberPageSettings
from secretariat.ui.widgets.table_column import TICK_COLUMN_KEY, TableColumn, checkbox_column

# Shown on a wide window unless the user chose otherwise.
WIDE_COLUMNS = ("email", "college")

# A club sees one of these, depending on its rates, unless the user chose otherwise.
RATE_COLUMNS = ("category", "activities")


# « Ville (dépt) » is two columns in a file, so that it can be read back.
_CITY_EXPORT_COLUMNS = (
    TableColumn(key="city", title=lambda: _("Town")),
    TableColumn(key="departement", title=lambda: _("Département")),
)


def build_member_columns(setting: Callable[[], MemberPageSettings]) -> tuple[TableColumn, ...]:
    """Build all columns of the members table.

    ``setting`` returns the current kind of members, currency, year and extra fields.
    """
    columns = _build_general_columns(setting)
    if setting().member_kind.has_persons:
        columns += (
            TableColumn(key="household", title=lambda: _("Household"), kind="muted", width=180, is_hidden=True),
            TableColumn(key="guardian", title=lambda: _("Legal guardian"), kind="muted", width=150, is_hidden=True),
        )
    columns += tuple(_iter_dues_option_columns(setting))
    return columns if setting().member_kind.has_organisations else _adapt_columns_to_persons(columns, setting)


def build_exported_season_columns(season_label: str) -> tuple[TableColumn, ...]:
    """Build the columns that an exported list adds to those on screen."""
    season_header, enrolled_header = get_season_headers()
    return (
        TableColumn(key="season", title=lambda: season_header, text=lambda _row: season_label),
        TableColumn(
            key="enrolled", title=lambda: enrolled_header, text=lambda row: format_extra_value(row.is_enrolled)
        ),
    )


def _iter_dues_option_columns(setting: Callable[[], MemberPageSettings]) -> Iterator[TableColumn]:
    """Yield the hidden columns of activities and discounts, if the association has any."""
    if setting().activities:
        yield TableColumn(
            key="activities",
            title=lambda: _("Activities"),
            text=lambda row: ", ".join((row.renewal_activities if row.is_to_renew else row.activities).values()),
            kind="muted",
            width=160,
            is_hidden=True,
        )

    if setting().has_discounts:
        yield TableColumn(
            key="discount",
            title=lambda: _("Discount"),
            text=lambda row: format_discount(row.discount, setting().currency, setting().season),
            kind="muted",
            width=160,
            is_hidden=True,
        )


def _format_phone(number: str) -> str:
    return locale_formatting.format_phone(number) if number else ""


def _adapt_columns_to_persons(
    columns: Sequence[TableColumn], setting: Callable[[], MemberPageSettings]
) -> tuple[TableColumn, ...]:
    """Show names, phone, e-mail, rate or classes, dues and the first custom field. Drop company fields."""
    general = {column.key: column for column in columns if column.key not in (*OrganisationField, "called")}

    rate = replace(general["category"], title=lambda: get_category_title(setting().member_kind))
    general["category"] = rate
    # A rate that everybody has tells nothing, so the classes take its place.
    choice = general["activities"] if setting().has_one_rate and "activities" in general else rate

    shown = (
        general[TICK_COLUMN_KEY],
        replace(
            general["name"],
            title=lambda: _("Name"),
            text=lambda row: row.last_name or row.name,
            width=128,
            min_width=104,
            max_width=200,
            stretch=1,
        ),
        TableColumn(
            key="first_name",
            title=lambda: _("First name"),
            width=104,
            min_width=88,
            max_width=180,
            stretch=1,
            is_brief=True,
        ),
        replace(general["phone"], text=lambda row: _format_phone(row.phone_or_mobile)),
        replace(general["email"], width=260, min_width=140, max_width=320, stretch=3),
        replace(
            choice,
            width=140,
            min_width=132,  # rates often differ only by their last word
            max_width=240,
            stretch=2,
        ),
        replace(
            general["status"],
            key="dues",
            title=lambda: pgettext("one year", "Dues"),
            text=lambda row: format_member_payment_status(
                row.status, row.balance, setting().currency, row.household_balance, row.renewal
            ),
            sort=lambda row: (row.is_unpaid, row.balance, row.status, row.renewal or 0),
            width=208,
        ),
        *(
            replace(general[_get_extra_column_key(field)], width=96, min_width=80, max_width=220, stretch=1)
            for field in setting().custom_fields[:1]  # more would cut off the e-mail addresses
        ),
    )

    shown_keys = {column.key for column in shown}
    return (
        *(replace(column, is_hidden=False) for column in shown),
        *(replace(column, is_hidden=True, is_brief=False) for key, column in general.items() if key not in shown_keys),
    )


def _build_general_columns(setting: Callable[[], MemberPageSettings]) -> tuple[TableColumn, ...]:
    def format_amount(amount: Decimal) -> str:
        return locale_formatting.format_money(amount, setting().currency) if amount else ""

    return (
        checkbox_column(),
        TableColumn(
            key="number",
            title=lambda: _("No."),
            kind="muted",
            width=58,
            is_brief=True,
            sort=cell_values.member_number_sort_key,
        ),
        TableColumn(
            key="name",
            title=lambda: pgettext("column", "Organisation"),
            kind="strong",
            width=214,
            min_width=150,
            max_width=320,
            stretch=6,
            sort=lambda row: row.sort_key,
            tip=lambda row: row.name,
            is_brief=True,
        ),
        TableColumn(
            key="representative",
            title=lambda: pgettext("column", "Representative"),
            width=138,
            stretch=1,
            min_width=96,
            sort_text=_last_name_sort_key,
        ),
        TableColumn(
            key="email", title=lambda: _("E-mail"), kind="muted", width=230, stretch=2, min_width=120, is_hidden=True
        ),
        TableColumn(
            key="city",
            title=lambda: _("Town (dept)"),
            text=cell_values.format_city,
            kind="muted",
            width=136,
            stretch=1,
            min_width=96,
            sort=lambda row: _normalize_cached(row.city) or None,
            export_columns=_CITY_EXPORT_COLUMNS,
            is_brief=True,
        ),
        TableColumn(
            key="headcount",
            title=lambda: _("Headcount"),
            kind="number",
            width=68,
            text=lambda row: "" if row.headcount is None else locale_formatting.format_number(row.headcount),
            value=lambda row: row.headcount,
        ),
        TableColumn(
            key="turnover",
            title=lambda: _("Turnover"),
            kind="number",
            width=130,
            text=lambda row: "" if row.turnover is None else locale_formatting.format_number(row.turnover),
            value=lambda row: row.turnover,
            is_hidden=True,
        ),
        TableColumn(key="college", title=lambda: _("College"), kind="muted", width=130, is_hidden=True),
        TableColumn(
            key="status",
            title=lambda: _("Status"),
            text=lambda row: cell_values.format_status_cell(row.status),
            kind="pill",
            width=132,
            tone=lambda row: cell_values.STATUS_STYLES[row.status].tone,
            sign=lambda row: cell_values.STATUS_STYLES[row.status].sign,
            is_brief=True,
        ),
        TableColumn(
            key="dues",
            title=lambda: pgettext("column", "Dues {year}", year=setting().season.label),
            kind="icon_text",
            width=170,
            text=lambda row: cell_values.format_dues_cell(row, setting().currency),
            sign=lambda row: cell_values.get_dues_cell_style(row).icon,
            tone=lambda row: cell_values.get_dues_cell_style(row).tone,
            sort=cell_values.dues_sort_key,
        ),
        TableColumn(key="short_name", title=lambda: _("Short name"), width=110, is_hidden=True),
        TableColumn(
            key="kind",
            title=lambda: _("Kind"),
            text=lambda row: _(PARTY_KIND_LABELS[row.kind]),
            kind="muted",
            width=104,
            is_hidden=True,
        ),
        TableColumn(key="legal_form", title=lambda: _("Legal form"), kind="muted", width=104, is_hidden=True),
        TableColumn(
            key="siret",
            title=lambda: "SIRET",
            text=lambda row: locale_formatting.format_siret(row.siret),
            kind="muted",
            value=lambda row: row.siret,
            width=150,
            is_hidden=True,
        ),
        TableColumn(
            key="ridet",
            title=lambda: "RIDET",
            text=lambda row: locale_formatting.format_ridet(row.ridet),
            kind="muted",
            value=lambda row: row.ridet,
            width=120,
            is_hidden=True,
        ),
        TableColumn(
            key="phone",
            title=lambda: _("Phone"),
            text=lambda row: _format_phone(row.parent_phone or row.phone),
            kind="muted",
            width=122,
            is_hidden=True,
        ),
        TableColumn(key="postcode", title=lambda: _("Postcode"), kind="muted", width=92, is_hidden=True),
        TableColumn(
            key="departement",
            title=lambda: setting().territory.area_title,
            kind="muted",
            width=140,
            is_hidden=True,
            text=lambda row: cell_values.format_departement(row.departement) if row.departement else "",
            sort=lambda row: row.departement or None,
        ),
        TableColumn(key="category", title=lambda: _("Category"), kind="muted", width=140, is_hidden=True),
        TableColumn(
            key="domains",
            title=lambda: _("Expertise"),
            text=lambda row: ", ".join(row.domains),
            kind="muted",
            width=200,
            is_hidden=True,
        ),
        TableColumn(
            key="channel",
            title=lambda: _("Contact method"),
            text=lambda row: _(CHANNEL_LABELS[row.channel]),
            kind="muted",
            width=100,
            is_hidden=True,
        ),
        TableColumn(
            key="joined_on",
            title=lambda: _("Joined on"),
            kind="muted",
            width=104,
            is_hidden=True,
            text=lambda row: locale_formatting.format_short_date(row.joined_on) if row.joined_on else "",
            value=lambda row: row.joined_on,
        ),
        TableColumn(
            key="left_on",
            title=lambda: _("Left on"),
            kind="muted",
            width=104,
            is_hidden=True,
            text=lambda row: locale_formatting.format_short_date(row.left_on) if row.left_on else "",
            value=lambda row: row.left_on,
        ),
        TableColumn(
            key="called",
            title=lambda: _("Requested"),
            text=lambda row: format_amount(row.own_called),
            kind="amount",
            width=104,
            is_hidden=True,
            value=lambda row: row.own_called,
        ),
        TableColumn(
            key="paid",
            title=lambda: _("Paid"),
            text=lambda row: format_amount(row.own_paid),
            kind="amount",
            width=104,
            is_hidden=True,
            value=lambda row: row.own_paid,
        ),
        TableColumn(
            key="balance",
            title=lambda: _("Owed"),
            text=lambda row: format_amount(row.own_balance),
            kind="amount",
            width=104,
            is_hidden=True,
            value=lambda row: row.own_balance,
        ),
        TableColumn(
            key="image_rights",
            title=lambda: _("Image rights"),
            text=lambda row: format_image_answer(row.accepts_image),
            kind="muted",
            width=140,
            is_hidden=True,
        ),
        *iter_optional_columns(setting().extra_fields),
    )


def iter_optional_columns(extra_fields: Sequence[ExtraField]) -> Iterator[TableColumn]:
    """Yield a hidden column for each secondary member field, then for each extra field."""
    yield from map(_build_secondary_column, OTHER_FIELDS)
    yield from map(_build_extra_column, extra_fields)


def _build_secondary_column(name: str) -> TableColumn:
    """Build the column of a field of ``OTHER_FIELDS``."""
    return TableColumn(
        key=name,
        title=lambda: BY_KEY[name].label,
        kind="muted",
        width=140,
        is_hidden=True,
        text=lambda row: format_field_value(name, row.get_field(name)),
        value=lambda row: row.get_field(name) or None,
    )


def _get_extra_column_key(field: ExtraField) -> str:
    return f"extra.{field.name}"


def _build_extra_column(field: ExtraField) -> TableColumn:
    """Build the column of an extra field. Text values, which imports may leave, sort after numbers."""

    def value(row: MemberRow) -> Any:
        return row.extra.get(field.name)

    def sort_key(row: MemberRow) -> tuple[float, str] | None:
        raw_value = value(row)
        if raw_value is None:
            return None
        if isinstance(raw_value, int | float):
            return (raw_value, "")
        return (math.inf, normalize(raw_value))

    return TableColumn(
        key=_get_extra_column_key(field),
        title=lambda: field.title,
        width=140,
        is_hidden=True,
        kind="number" if field.kind is ExtraKind.NUMBER else "muted",
        text=lambda row: "" if value(row) is None else format_extra_value(value(row)),
        value=lambda row: convert_extra_to_cell(value(row)),
        sort=sort_key,
    )


@lru_cache(maxsize=65_536)
def _normalize_cached(text: str) -> str:
    """Normalize a town name. Cached because the same towns occur many times."""
    return normalize(text)


def _last_name_sort_key(name: str) -> str | None:
    """Return a key that sorts a full name by its last word, the family name."""
    first, _space, last = name.rpartition(" ")
    return normalize(f"{last} {first}") or None
