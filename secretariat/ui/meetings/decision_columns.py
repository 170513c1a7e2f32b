"""Decisions as their view reads and shows them: what, by whom, until when, and on which next agenda (CA-7)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from functools import partial

from PySide6.QtWidgets import QMenu, QWidget

from secretariat.application import Application
from secretariat.base.formats import short_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.text import search_key
from secretariat.bodies.rows import BodyRow, PersonChoice
from secretariat.meetings.decisions.rows import DecisionRow
from secretariat.meetings.decisions.rules import HORIZON_LABELS, STATE_LABELS, DecisionState
from secretariat.meetings.rows import MeetingRow
from secretariat.meetings.rules import MeetingState
from secretariat.objectives.rows import ActionRow
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.plain import PlainMenu


@dataclass(frozen=True, slots=True, kw_only=True)
class LoadedDecisions:
    """Every decision, and what an editor of one may choose from."""

    decisions: tuple[DecisionRow, ...]
    meetings: tuple[MeetingRow, ...]
    bodies: tuple[BodyRow, ...]
    people: tuple[PersonChoice, ...]
    today: date


def load_decisions(app: Application) -> LoadedDecisions:
    """Read them; the meetings from the latest."""
    today = app.clock.today(app.association.sheet().time_zone)
    meetings = sorted(app.meetings.meetings(), key=lambda each: (each.held_on, each.starts), reverse=True)
    return LoadedDecisions(
        decisions=app.decisions.decisions(),
        meetings=tuple(meetings),
        bodies=app.bodies.bodies(today),
        people=app.bodies.person_choices(),
        today=today,
    )


_IN_PREPARATION = (MeetingState.DRAFT, MeetingState.CONVENED)


def carrying_menu(
    parent: QWidget, loaded: LoadedDecisions, body_id: int | None, on_chosen: Callable[[int], None]
) -> QMenu | None:
    """One line for each meeting to come with something to follow up, the nearest first; None without any."""
    menu = PlainMenu(parent)
    for meeting, count in _followed_up(loaded, body_id):
        text = ngettext(
            "{date} · {title}: {count} decision",
            "{date} · {title}: {count} decisions",
            count,
            date=short_date(meeting.held_on),
            title=meeting.title,
        )
        menu.addAction(text, partial(on_chosen, meeting.id))
    return None if menu.isEmpty() else menu


def _followed_up(loaded: LoadedDecisions, body_id: int | None) -> list[tuple[MeetingRow, int]]:
    found = []
    for meeting in reversed(loaded.meetings):
        if meeting.is_past or meeting.state not in _IN_PREPARATION or body_id not in (None, meeting.body_id):
            continue
        count = sum(
            each.is_open
            and each.body_id == meeting.body_id
            and each.meeting_id != meeting.id
            and each.held_on <= meeting.held_on
            for each in loaded.decisions
        )
        if count:
            found.append((meeting, count))
    return found


_LOOKS = {
    DecisionState.TO_DO: ("neutral", "wait"),
    DecisionState.IN_PROGRESS: ("info", "part"),
    DecisionState.DONE: ("ok", "done"),
    DecisionState.DROPPED: ("neutral", "none"),
}


def decision_key(row: DecisionRow) -> str:
    """What a decision is found by."""
    return search_key(row.reference, row.text, row.responsible, row.body, row.meeting, row.outcome)


# A file holds the whole text.
_TEXT = (Column(key="text", title=lambda: _("Decision")),)


def decision_columns() -> tuple[Column, ...]:
    return (
        Column(key="reference", title=lambda: _("Reference"), width=148, kind="muted"),
        Column(
            key="text",
            title=lambda: _("Decision"),
            text=_first_line,
            kind="two_lines",
            width=260,
            stretch=3,
            written=_TEXT,
            second=_second_line,
            tip=lambda row: row.text,
        ),
        Column(key="body", title=lambda: _("Body"), width=150, stretch=1),
        Column(
            key="responsible",
            title=lambda: _("In charge"),
            text=lambda row: row.responsible or "—",
            width=140,
            stretch=1,
        ),
        Column(
            key="due",
            title=lambda: pgettext("decision", "Due"),
            text=_due,
            width=108,
            value=lambda row: row.due_on,
            tone=lambda row: "bad" if row.is_late else "text",
        ),
        Column(
            key="horizon",
            title=lambda: pgettext("decision", "Horizon"),
            text=lambda row: _(HORIZON_LABELS[row.horizon]),
            width=116,
            kind="muted",
            sort=lambda row: list(HORIZON_LABELS).index(row.horizon),
        ),
        Column(
            key="state",
            title=lambda: _("State"),
            text=lambda row: state_look(row)[0],
            kind="pill",
            width=118,
            tone=lambda row: state_look(row)[1],
            sign=lambda row: state_look(row)[2],
        ),
    )


def _first_line(row: DecisionRow) -> str:
    return row.text.split("\n")[0]


def _second_line(row: DecisionRow) -> str:
    """What came of it and when, or the meeting that decided."""
    if row.closed_on is not None:
        day = short_date(row.closed_on)
        said = _("Done on {date}", date=day) if row.state is DecisionState.DONE else _("Dropped on {date}", date=day)
        return f"{said} · {row.outcome}".replace("\n", " ") if row.outcome else said
    return _("{meeting} of {date}", meeting=row.meeting, date=short_date(row.held_on))


def _due(row: DecisionRow) -> str:
    return short_date(row.due_on) if row.due_on is not None else "—"


def state_look(row: DecisionRow | ActionRow) -> tuple[str, str, str]:
    """The words, the tone and the sign of its pill."""
    if row.is_late:
        return _("Late"), "bad", "act"
    return _(STATE_LABELS[row.state]), *_LOOKS[row.state]
