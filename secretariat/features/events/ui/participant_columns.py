"""Define the columns of the participant table, and the order of its rows."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import NamedTuple

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.tones import ForegroundColour
from secretariat.features.events.rows.events import RegistrationRow, last_name_sort_key
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.ui.shared import event_text
from secretariat.ui.widgets.table_column import TableColumn


class _StateIcon(NamedTuple):
    name: str
    colour: ForegroundColour


_EXPECTED_ICON = _StateIcon("clock", "text2")
_STATE_ICONS = {
    RegistrationState.PRESENT: _StateIcon("checkcircle", "ok"),
    RegistrationState.EXCUSED: _StateIcon("minus", "text2"),
    RegistrationState.ABSENT: _StateIcon("minus", "text2"),
    RegistrationState.CANCELLED: _StateIcon("euro", "warn"),
    RegistrationState.WAITING: _StateIcon("pause", "warn"),
}


_NON_SIGNING_STATES = (RegistrationState.WAITING, RegistrationState.EXCUSED, RegistrationState.CANCELLED)
_ORDER = {
    RegistrationState.PRESENT: 0,
    RegistrationState.REGISTERED: 1,
    RegistrationState.CONFIRMED: 1,
    RegistrationState.WAITING: 2,
    RegistrationState.EXCUSED: 3,
    RegistrationState.ABSENT: 4,
    RegistrationState.CANCELLED: 5,
}


def build_participant_columns(
    is_over: Callable[[], bool], second_line: Callable[[RegistrationRow], str]
) -> tuple[TableColumn, ...]:
    """Build the columns of the participant table: icon, name, and arrival time or state.

    Args:
        is_over: Callable that returns whether the event has ended.
        second_line: Callable that returns the text below the name of a row.
    """
    return (
        TableColumn(
            key="sign",
            title=lambda: "",
            text=lambda row: "",
            kind="icon_text",
            sign=lambda row: _STATE_ICONS.get(row.state, _EXPECTED_ICON).name,
            tone=lambda row: _STATE_ICONS.get(row.state, _EXPECTED_ICON).colour,
            width=40,
            is_sortable=False,
        ),
        TableColumn(
            key="name",
            title=lambda: _("Name"),
            second=second_line,
            tip=lambda row: _format_tooltip(row, second_line(row)),
            kind="two_lines",
            width=200,
            min_width=100,
            stretch=1,
        ),
        TableColumn(
            key="state",
            title=lambda: _("State"),
            text=lambda row: event_text.format_registration_state(row, is_over()),
            kind="muted",
            align="right",
            width=84,
        ),
    )


def build_wide_participant_columns(
    is_over: Callable[[], bool], second_line: Callable[[RegistrationRow], str]
) -> tuple[TableColumn, ...]:
    """Build the columns of the participant table when it has the whole page, with one line for each person."""
    sign, name, state = build_participant_columns(is_over, second_line)
    return (
        sign,
        replace(name, kind="text", second=None, sort=last_name_sort_key, min_width=160),
        TableColumn(
            key="details", title=lambda: _("Registration"), text=second_line, width=280, min_width=160, stretch=2
        ),
        TableColumn(
            key="answers",
            title=lambda: _("Options and notes"),
            text=_format_answers,
            tip=_format_answers,
            kind="muted",
            min_width=120,
            stretch=2,
        ),
        replace(state, align="left"),
    )


def build_payment_column(settle: Callable[[RegistrationRow], object]) -> TableColumn:
    """Build the column whose button reads « A payé » for a debt, and « Rembourser » for an overpayment."""
    return TableColumn(
        key="payment",
        title=lambda: "",
        text=_format_payment_button,
        kind="button",
        on_click=settle,
        width=104,
        min_width=104,
        is_sortable=False,
    )


def _format_payment_button(row: RegistrationRow) -> str:
    if row.uncovered < 0:
        return pgettext("verb", "Refund")
    return _("Has paid") if row.uncovered else ""


def _format_tooltip(row: RegistrationRow, second_line: str) -> str:
    answers = [event_text.format_question_with_answer(option) for option in row.options]
    return "\n".join((row.name, second_line, *answers, row.note)).strip()


def _format_answers(row: RegistrationRow) -> str:
    return join_details(row.ticket_type, *map(event_text.format_question_with_answer, row.options), row.note)


def sort_participants(rows: tuple[RegistrationRow, ...], *, is_over: bool = False) -> list[RegistrationRow]:
    """Sort registrations: present (latest first), expected, waiting, excused, absent.

    Cancelled ones are omitted unless a refund is due. If ``is_over``, the order is that of the attendance sheet, so
    that ticking a person does not move the row.
    """

    def sort_key(row: RegistrationRow) -> tuple[int, float, str]:
        """Return the row's group, then its time within that group, then its name."""
        order = _ORDER[row.state]
        if is_over:
            # All those who are on the attendance sheet share the first group.
            group = order if row.state in _NON_SIGNING_STATES else 0
            return group, 0.0, "\0".join(last_name_sort_key(row))
        if row.arrived_at is not None:
            return order, -row.arrived_at.timestamp(), row.search_key
        if row.state is RegistrationState.WAITING:
            return order, row.registered_at.timestamp(), row.search_key
        return order, 0.0, row.search_key

    return sorted((row for row in rows if row.state is not RegistrationState.CANCELLED or row.left), key=sort_key)
