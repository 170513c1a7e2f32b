"""Declare the hooks that fill the home page (« Accueil »).

Each contributed function runs alone in the database thread, and again when a table that it read changes. It receives
the application and the current time in the association's zone. It calls queries, through ``app.store.query``:
a service would import all that its actions need.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterable
from datetime import date, datetime, time
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook
from secretariat.core.structs import Struct
from secretariat.core.tones import OptionalTone, Tone

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.core.routes import Route
    from secretariat.core.workstation_settings import Settings


class Urgency(enum.StrEnum):
    """The groups of the to-do list, in display order."""

    URGENT = "urgent"
    TODAY = "today"
    UPCOMING = "upcoming"


class TodoItem(Struct, frozen=True, kw_only=True):
    """A dashboard to-do item; ``verb`` labels the button that opens ``route``."""

    key: str
    urgency: Urgency
    icon: str
    tone: Tone
    title: str
    detail: str = ""
    when: str = ""
    is_late: bool = False
    verb: str
    route: Route


class FirstStep(Struct, frozen=True, kw_only=True):
    """A line of a new association's checklist; ``verb`` labels the button that opens ``route``."""

    key: str
    icon: str
    title: str
    verb: str
    route: Route
    is_done: bool


class UpcomingDate(Struct, frozen=True, kw_only=True):
    """An upcoming meeting or event; ``tone`` is the colour of its marker."""

    on: date
    starts: time | None
    title: str
    detail: str
    tone: Tone
    route: Route


class TrendChart(Struct, frozen=True, kw_only=True):
    """A line through values, oldest first. Screen readers say ``description``."""

    values: tuple[int, ...]
    description: str


class MonthChart(Struct, frozen=True, kw_only=True):
    """Describe one bar for each month of a year, of which ``past_count`` are over."""

    values: tuple[int, ...]
    labels: tuple[str, ...]
    past_count: int
    description: str


class ChartShare(Struct, frozen=True, kw_only=True):
    """A segment of a bar; ``token`` names its colour. It is in the legend if it has a ``text``."""

    value: float
    token: str
    text: str = ""


class ShareChart(Struct, frozen=True, kw_only=True):
    """A bar cut into shares of ``total`` (by default their sum), with a tick at ``mark``."""

    shares: tuple[ChartShare, ...] = ()
    total: float | None = None
    mark: float | None = None
    description: str


class KeyFigure(Struct, frozen=True, kw_only=True):
    """The texts and the chart of a figure's card, which opens ``route``. ``tone`` colours the sentence."""

    title: str
    figure: str
    sentence: str
    tone: OptionalTone = ""
    chart: TrendChart | MonthChart | ShareChart
    route: Route
    todos: tuple[TodoItem, ...] = ()  # the items of its source's ``todo_source``


class KeyFigureSource(Struct, frozen=True):
    """A figure's card, under a unique key. ``needs_organisations`` hides it from a club.

    ``todo_source`` is an entry of ``TODO_ITEMS`` that needs the same reading as the figure. The page does not call it,
    and shows the figure's ``todos`` in its place.
    """

    key: str
    load: Callable[[Application, datetime], KeyFigure]
    needs_organisations: bool = False
    todo_source: TodoSource | None = None


TodoSource = Callable[["Application", datetime], Iterable[TodoItem]]
DateSource = Callable[["Application", datetime], Iterable[UpcomingDate]]

# A worker thread imports the ``dashboard`` modules, so they must not use Qt.
TODO_ITEMS: Hook[TodoSource] = Hook("dashboard")
"""List what the user has to do. Items are sorted by urgency, late ones first, then by the ``order`` of their source."""

FIRST_STEPS: Hook[Callable[[Application, Settings], FirstStep]] = Hook()
"""Add a line to the checklist. The function receives this computer's settings in place of the time."""

UPCOMING_DATES: Hook[DateSource] = Hook("dashboard")
"""List dates after today, in any order; the page shows the nearest."""

KEY_FIGURES: Hook[KeyFigureSource] = Hook()
"""Add a card to the key figures. The page lays out the cards before any ``dashboard`` module is imported."""
