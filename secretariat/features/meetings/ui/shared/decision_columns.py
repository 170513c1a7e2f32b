"""Define the columns of a table of decisions."""

from __future__ import annotations

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.meetings.decisions.rows import DecisionRow
from secretariat.features.meetings.decisions.rules import HORIZON_LABELS, STATE_LABELS, DecisionHorizon, DecisionState
from secretariat.ui.widgets.table_column import TableColumn

_STATE_STYLES = {
    DecisionState.TO_DO: ("neutral", "wait"),
    DecisionState.IN_PROGRESS: ("info", "part"),
    DecisionState.DONE: ("ok", "done"),
    DecisionState.DROPPED: ("neutral", "none"),
}


# Exports contain the full text, not only its first line.
_EXPORTED_TEXT_COLUMNS = (TableColumn(key="text", title=lambda: _("Decision")),)


def build_decision_columns() -> tuple[TableColumn, ...]:
    return (
        TableColumn(key="reference", title=lambda: _("Reference"), width=148, kind="muted"),
        TableColumn(
            key="text",
            title=lambda: _("Decision"),
            text=_format_first_line,
            kind="two_lines",
            width=260,
            stretch=3,
            written=_EXPORTED_TEXT_COLUMNS,
            second=_format_second_line,
            tip=lambda row: row.text,
        ),
        TableColumn(key="body", title=lambda: _("Body"), width=150, stretch=1),
        TableColumn(
            key="responsible",
            title=lambda: _("In charge"),
            text=lambda row: row.responsible or "—",
            width=140,
            stretch=1,
        ),
        TableColumn(
            key="due",
            title=lambda: pgettext("decision", "Due"),
            text=_format_due_date,
            width=108,
            value=lambda row: row.due_on,
            tone=lambda row: "bad" if row.is_late else "text",
        ),
        TableColumn(
            key="horizon",
            title=lambda: pgettext("decision", "Time frame"),
            # The short term is the default, which nobody may have entered.
            text=lambda row: "" if row.horizon is DecisionHorizon.SHORT else _(HORIZON_LABELS[row.horizon]),
            width=116,
            kind="muted",
            sort=lambda row: list(HORIZON_LABELS).index(row.horizon),
        ),
        TableColumn(
            key="state",
            title=lambda: _("State"),
            text=lambda row: get_decision_state_style(row)[0],
            kind="pill",
            width=118,
            tone=lambda row: get_decision_state_style(row)[1],
            sign=lambda row: get_decision_state_style(row)[2],
        ),
    )


def _format_first_line(row: DecisionRow) -> str:
    return row.text.split("\n")[0]


def _format_second_line(row: DecisionRow) -> str:
    """Format the closing date and outcome of a closed decision, or the meeting that took an open one."""
    if row.closed_on is not None:
        day = format_short_date(row.closed_on)
        text = _("Done on {date}", date=day) if row.state is DecisionState.DONE else _("Dropped on {date}", date=day)
        return f"{text} · {row.outcome}".replace("\n", " ") if row.outcome else text
    return _("{meeting} of {date}", meeting=row.meeting, date=format_short_date(row.held_on))


def _format_due_date(row: DecisionRow) -> str:
    return format_short_date(row.due_on) if row.due_on is not None else "—"


def get_decision_state_style(row: DecisionRow) -> tuple[str, str, str]:
    """Return ``(label, tone, sign)`` for the state pill of a decision."""
    if row.is_late:
        return _("Late"), "bad", "act"
    return _(STATE_LABELS[row.state]), *_STATE_STYLES[row.state]
