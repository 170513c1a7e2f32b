"""Load the data of the decisions view, and build its table columns and carry-over menu (CA-7)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from functools import partial

from PySide6.QtWidgets import QMenu, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import search_key
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow
from secretariat.features.meetings.decisions.rows import DecisionRow
from secretariat.features.meetings.decisions.rules import HORIZON_LABELS, STATE_LABELS, DecisionState
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.rules import MeetingState
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.table_column import TableColumn


@dataclass(frozen=True, slots=True, kw_only=True)
class LoadedDecisions:
    """Hold all decisions and the choices offered by the decision editor."""

    decisions: tuple[DecisionRow, ...]
    meetings: tuple[MeetingRow, ...]
    committees: tuple[CommitteeRow, ...]
    people: tuple[CommitteePersonChoice, ...]
    today: date


def load_decisions(app: Application) -> LoadedDecisions:
    """Load all decisions, with the meetings (latest first), committees and people that the editor offers."""
    today = app.clock.today(app.association.detail().time_zone)
    meetings = sorted(app.meetings.meetings(), key=lambda meeting: (meeting.held_on, meeting.starts), reverse=True)
    return LoadedDecisions(
        decisions=app.decisions.decisions(),
        meetings=tuple(meetings),
        committees=app.committees.committees_in_use(),
        people=app.committees.person_choices(),
        today=today,
    )


_IN_PREPARATION = (MeetingState.DRAFT, MeetingState.CONVENED)


def build_carry_over_menu(
    parent: QWidget, loaded: LoadedDecisions, body_id: int | None, on_chosen: Callable[[int], None]
) -> QMenu | None:
    """Build a menu of the upcoming meetings that have open decisions to follow up, nearest first.

    Return None if there is no such meeting. ``on_chosen`` receives the meeting id.
    """
    menu = PlainMenu(parent)
    for meeting, count in _count_open_decisions_by_meeting(loaded, body_id):
        text = ngettext(
            "{date} · {title}: {count} decision",
            "{date} · {title}: {count} decisions",
            count,
            date=format_short_date(meeting.held_on),
            title=meeting.title,
        )
        menu.addAction(text, partial(on_chosen, meeting.id))
    return None if menu.isEmpty() else menu


def _count_open_decisions_by_meeting(loaded: LoadedDecisions, body_id: int | None) -> list[tuple[MeetingRow, int]]:
    counts = []
    for meeting in reversed(loaded.meetings):
        if meeting.is_past or meeting.state not in _IN_PREPARATION or body_id not in (None, meeting.body_id):
            continue
        count = sum(
            decision.is_open
            and decision.body_id == meeting.body_id
            and decision.meeting_id != meeting.id
            and decision.held_on <= meeting.held_on
            for decision in loaded.decisions
        )
        if count:
            counts.append((meeting, count))
    return counts


_STATE_STYLES = {
    DecisionState.TO_DO: ("neutral", "wait"),
    DecisionState.IN_PROGRESS: ("info", "part"),
    DecisionState.DONE: ("ok", "done"),
    DecisionState.DROPPED: ("neutral", "none"),
}


def build_decision_search_key(row: DecisionRow) -> str:
    """Return the normalized text that a search matches a decision against."""
    return search_key(row.reference, row.text, row.responsible, row.body, row.meeting, row.outcome)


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
            title=lambda: pgettext("decision", "Horizon"),
            text=lambda row: _(HORIZON_LABELS[row.horizon]),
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
