"""Define the table columns of press releases, contacts and mentions."""

from __future__ import annotations

from collections.abc import Callable
from operator import attrgetter
from typing import Any

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NOTHING, format_phone, format_short_date
from secretariat.features.press.rows import PressContactRow, ReleaseRow
from secretariat.features.press.text import format_quote_warning
from secretariat.ui.badge_and_gauge_painting import PillSpec
from secretariat.ui.widgets.table_column import TableColumn


def build_release_pill(row: ReleaseRow) -> PillSpec:
    """Build the pill showing a release's delivery status, according to the outbox."""
    if row.waiting:
        return PillSpec(
            text=ngettext("{count} still to leave", "{count} still to leave", row.waiting), tone="info", sign="part"
        )
    if row.sent:
        return PillSpec(text=_("Sent to {count}", count=row.sent), tone="ok", sign="done")
    if format_quote_warning(row):
        return PillSpec(text=_("Quotation to approve"), tone="warn", sign="act")
    return PillSpec(text=_("Not sent yet"), sign="wait")


def build_press_contact_pill(row: PressContactRow) -> PillSpec:
    """Build the pill showing whether a contact receives press releases."""
    if row.refused_on is not None:
        return PillSpec(text=_("Wants none"), sign="none")
    if not row.email:
        return PillSpec(text=_("No e-mail"), tone="bad", sign="act")
    if row.is_stale:
        return PillSpec(text=_("Silent for 3 years"), tone="warn", sign="part")
    return PillSpec(text=_("Under embargo too") if row.accepts_embargo else _("Gets them"), tone="ok", sign="done")


def _build_state_column(title: Callable[[], str], pill: Callable[[Any], PillSpec]) -> TableColumn:
    return TableColumn(
        key="state",
        title=title,
        kind="pill",
        text=lambda row: pill(row).text,
        width=176,
        is_brief=True,
        tone=lambda row: pill(row).tone,
        sign=lambda row: pill(row).sign,
    )


def _build_date_column(key: str) -> TableColumn:
    return TableColumn(
        key=key,
        title=lambda: _("Date"),
        text=lambda row: format_short_date(getattr(row, key)),
        width=108,
        value=attrgetter(key),
    )


def _build_title_column() -> TableColumn:
    return TableColumn(
        key="title", title=lambda: _("Title"), kind="strong", width=260, min_width=160, stretch=4, is_brief=True
    )


def build_release_columns() -> tuple[TableColumn, ...]:
    return (
        _build_date_column("dated_on"),
        _build_title_column(),
        _build_state_column(lambda: _("State"), build_release_pill),
        TableColumn(
            key="coverage",
            title=lambda: _("Press mentions"),
            kind="number",
            width=100,
            value=attrgetter("coverage"),
            text=lambda row: str(row.coverage or NOTHING),
        ),
    )


def build_press_contact_columns() -> tuple[TableColumn, ...]:
    return (
        TableColumn(
            key="medium", title=lambda: _("Medium or partner"), kind="strong", width=180, stretch=2, is_brief=True
        ),
        TableColumn(key="name", title=lambda: _("Name"), width=140, stretch=1, is_brief=True),
        TableColumn(key="area", title=lambda: _("Area covered"), width=140, stretch=1),
        TableColumn(key="subjects", title=lambda: _("Subjects followed"), kind="muted", width=160, stretch=2),
        _build_state_column(lambda: _("Press releases"), build_press_contact_pill),
        TableColumn(key="email", title=lambda: _("E-mail"), width=220, is_hidden=True),
        TableColumn(
            key="phone",
            title=lambda: _("Phone"),
            text=lambda row: row.phone and format_phone(row.phone),
            is_hidden=True,
        ),
        TableColumn(key="rhythm", title=lambda: _("Rhythm and closing"), width=200, is_hidden=True),
        TableColumn(
            key="last_on",
            title=lambda: _("Last exchange"),
            text=lambda row: format_short_date(row.last_on),
            width=130,
            value=attrgetter("last_on"),
            is_hidden=True,
        ),
    )


def build_coverage_columns() -> tuple[TableColumn, ...]:
    """Build the columns of the table of press mentions."""
    return (
        _build_date_column("published_on"),
        TableColumn(key="medium", title=lambda: _("Medium"), width=170, stretch=1, is_brief=True),
        _build_title_column(),
        TableColumn(key="author", title=lambda: _("Written by"), kind="muted", width=130, stretch=1),
        TableColumn(key="dispatch", title=lambda: _("Dispatch taken up"), kind="muted", width=140),
        TableColumn(key="link", title=lambda: _("Link"), width=240, is_hidden=True),
        TableColumn(key="note", title=lambda: _("In one sentence"), width=240, is_hidden=True),
        TableColumn(key="release", title=lambda: _("Press release"), width=240, is_hidden=True),
    )
