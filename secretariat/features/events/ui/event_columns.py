"""Define the columns of the event table."""

from __future__ import annotations

from secretariat.core.i18n import _, pgettext
from secretariat.features.events.ui.shared import event_text
from secretariat.ui.widgets.table_column import TableColumn

# Export columns: some cells of the screen are split in two for a spreadsheet.
_DATE = (
    TableColumn(key="date", title=lambda: _("Date"), text=lambda row: "", value=lambda row: row.starts_at.date()),
    TableColumn(key="hour", title=lambda: _("Time")),
)
_KIND = (TableColumn(key="group", title=lambda: pgettext("event", "Kind"), text=lambda row: row.kind),)
_REGISTERED = (
    TableColumn(
        key="registered",
        title=lambda: pgettext("events", "Registered"),
        text=lambda row: "",
        value=lambda row: row.registered_count,
    ),
    TableColumn(key="places", title=lambda: _("Places"), text=lambda row: "", value=lambda row: row.capacity),
)


def build_event_columns(*, has_families: bool = True) -> tuple[TableColumn, ...]:
    """Build the columns of the event table: date, title, venue, family or else kind, counts and state."""
    return (
        TableColumn(
            key="date",
            title=lambda: _("Date"),
            text=lambda row: event_text.format_short_schedule(row.starts_at, row.ends_at),
            sort=lambda row: row.starts_at,
            export_columns=_DATE,
            width=150,
        ),
        TableColumn(
            key="title",
            title=lambda: _("Event"),
            second=lambda row: row.second,
            kind="two_lines",
            width=260,
            min_width=140,
            stretch=3,
            tip=lambda row: row.sentence,
        ),
        TableColumn(
            key="place",
            title=lambda: _("Place"),
            kind="muted",
            width=144,
            min_width=80,
            stretch=1,
        ),
        TableColumn(
            key="group",
            title=lambda: pgettext("event", "Kind"),
            text=lambda row: event_text.format_group_label(row.group) if has_families else row.kind,
            export_columns=_KIND,
            kind="pill",
            tone=lambda row: row.tone,
            width=112 if has_families else 200,
        ),
        TableColumn(
            key="registered",
            title=lambda: pgettext("events", "Registered"),
            value=lambda row: row.registered_count,
            export_columns=_REGISTERED,
            is_hidden=not has_families,
            kind="number",
            width=80,
        ),
        TableColumn(
            key="present",
            title=lambda: pgettext("events", "Present"),
            value=lambda row: int(row.present) if row.present else None,
            kind="number",
            width=80,
        ),
        TableColumn(
            key="state",
            title=lambda: pgettext("event", "State"),
            text=lambda row: row.state.text,
            kind="pill",
            tone=lambda row: row.state.tone,
            sign=lambda row: row.state.sign,
            width=124,
        ),
    )
