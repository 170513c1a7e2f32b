"""The columns of the list of events and of the people of one event."""

from __future__ import annotations

from typing import Any

from secretariat.base.i18n import _, pgettext
from secretariat.events.rows import RegistrationRow
from secretariat.events.rows.order import family_first
from secretariat.events.rules import RegistrationState
from secretariat.ui.events import words
from secretariat.ui.events.entries import AgendaEntry
from secretariat.ui.widgets.columns import Column

_SIGNS = {
    RegistrationState.PRESENT: ("checkcircle", "ok"),
    RegistrationState.EXCUSED: ("minus", "text2"),
    RegistrationState.ABSENT: ("minus", "text2"),
    RegistrationState.CANCELLED: ("euro", "warn"),
    RegistrationState.WAITING: ("pause", "warn"),
}


def _registered(row: AgendaEntry) -> int | None:
    count = row.registered.partition(" / ")[0]
    return int(count) if count.isdigit() else None


def _places(row: AgendaEntry) -> int | None:
    places = row.registered.partition(" / ")[2]
    return int(places) if places else None


# What stands in one cell on the screen, and in two where a spreadsheet counts.
_DATE = (
    Column(key="date", title=lambda: _("Date"), text=lambda row: "", value=lambda row: row.starts_at.date()),
    Column(key="hour", title=lambda: _("Hour")),
)
_KIND = (Column(key="group", title=lambda: pgettext("event", "Kind"), text=lambda row: row.kind),)
_REGISTERED = (
    Column(key="registered", title=lambda: pgettext("events", "Registered"), text=lambda row: "", value=_registered),
    Column(key="places", title=lambda: _("Places"), text=lambda row: "", value=_places),
)


def event_columns() -> tuple[Column, ...]:
    """Date, event, place, kind, people, state."""
    return (
        Column(
            key="date",
            title=lambda: _("Date"),
            text=lambda row: words.when_short(row.starts_at, row.ends_at),
            sort=lambda row: row.starts_at,
            written=_DATE,
            width=150,
        ),
        Column(
            key="title",
            title=lambda: _("Event"),
            second=lambda row: row.second,
            kind="two_lines",
            width=260,
            min_width=140,
            stretch=3,
            tip=lambda row: row.sentence,
        ),
        Column(
            key="place",
            title=lambda: _("Place"),
            kind="muted",
            width=144,
            min_width=80,
            stretch=1,
        ),
        Column(
            key="group",
            title=lambda: pgettext("event", "Kind"),
            text=lambda row: words.group_word(row.group),
            written=_KIND,
            kind="pill",
            tone=lambda row: row.tone,
            width=112,
        ),
        Column(
            key="registered",
            title=lambda: pgettext("events", "Registered"),
            value=_registered,
            written=_REGISTERED,
            kind="number",
            width=80,
        ),
        Column(
            key="present",
            title=lambda: pgettext("events", "Present"),
            value=lambda row: int(row.present) if row.present else None,
            kind="number",
            width=80,
        ),
        Column(
            key="state",
            title=lambda: pgettext("event", "State"),
            text=lambda row: row.state.text,
            kind="pill",
            tone=lambda row: row.state.tone,
            sign=lambda row: row.state.sign,
            width=124,
        ),
    )


def people_columns(is_over: Any, second: Any) -> tuple[Column, ...]:
    """A sign, the person with the organisation and the price, the hour or the state; ``is_over()`` tells that the event
    has ended, ``second(row)`` what stands below the name."""
    return (
        Column(
            key="sign",
            title=lambda: "",
            text=lambda row: "",
            kind="icon_text",
            sign=lambda row: _SIGNS.get(row.state, ("clock", "text2"))[0],
            tone=lambda row: _SIGNS.get(row.state, ("clock", "text2"))[1],
            width=40,
            is_sortable=False,
        ),
        Column(
            key="name",
            title=lambda: _("Name"),
            second=second,
            tip=lambda row: "\n".join((row.name, second(row), *map(words.answer_text, row.options), row.note)).strip(),
            kind="two_lines",
            width=200,
            min_width=100,
            stretch=1,
        ),
        Column(
            key="state",
            title=lambda: _("State"),
            text=lambda row: words.registration_word(row, is_over()),
            kind="muted",
            align="right",
            width=84,
        ),
    )


_NOT_ON_THE_SHEET = (RegistrationState.WAITING, RegistrationState.EXCUSED, RegistrationState.CANCELLED)
_ORDER = {
    RegistrationState.PRESENT: 0,
    RegistrationState.REGISTERED: 1,
    RegistrationState.CONFIRMED: 1,
    RegistrationState.WAITING: 2,
    RegistrationState.EXCUSED: 3,
    RegistrationState.ABSENT: 4,
    RegistrationState.CANCELLED: 5,
}


def people_in_order(rows: tuple[RegistrationRow, ...], *, is_over: bool = False) -> list[RegistrationRow]:
    """Those present, the last one first; then expected, waiting in order, excused, absent; who withdrew is left
    out, unless money is still to be given back.

    Once it ``is_over`` they stand as on the sheet that they signed, and nobody moves for being ticked.
    """

    def place(row: RegistrationRow) -> tuple[int, float, str]:
        order = _ORDER[row.state]
        if is_over:
            return order * (row.state in _NOT_ON_THE_SHEET), 0.0, "\0".join(family_first(row))
        if row.arrived_at is not None:
            return order, -row.arrived_at.timestamp(), row.search_key
        if row.state is RegistrationState.WAITING:
            return order, row.registered_at.timestamp(), row.search_key
        return order, 0.0, row.search_key

    return sorted((row for row in rows if row.state is not RegistrationState.CANCELLED or row.left), key=place)
