"""The page of a club or a commission: who is in it and who comes, when it meets, what it decided."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.formats import short_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.bodies.rows import BodyRow
from secretariat.bodies.rules import GROUPS, JOINING_LABELS
from secretariat.directory.places import MeetingStep, NewEvent, OneEvent, OneMeeting
from secretariat.events.rules import EventStatus
from secretariat.meetings.decisions.rows import DecisionRow
from secretariat.ui.context import UiContext
from secretariat.ui.events.entries import AgendaEntry, event_entry, meeting_entry
from secretariat.ui.live import Live
from secretariat.ui.meetings.decision_columns import decision_columns
from secretariat.ui.shown_list import ShownList, list_of
from secretariat.ui.widgets.basics import boxed, button, column, named, row, stacked
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import EmptyState, centred, framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

if TYPE_CHECKING:
    from secretariat.application import Application

PEOPLE, DATES, DECISIONS = "people", "dates", "decisions"
_YEAR = timedelta(days=365)


@dataclass(frozen=True, slots=True, kw_only=True)
class Person:
    """Somebody who is in the group (``mandate_id``), or who only came: to ``count`` of its events of twelve months."""

    id: object
    mandate_id: int | None
    name: str
    organisation: str
    title: str
    count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """What is shown of ``body``, one of ``groups``; ``held_count`` of its events were held within twelve months."""

    groups: tuple[BodyRow, ...]
    body: BodyRow | None = None
    people: tuple[Person, ...] = ()
    dates: tuple[AgendaEntry, ...] = ()
    decisions: tuple[DecisionRow, ...] = ()
    held_count: int = 0
    now: datetime


def read_group(app: Application, body_id: int | None) -> Group:
    """A club or a commission; the first one where that of ``body_id`` is none."""
    now, groups = app.clock.now(), tuple(each for each in app.bodies.bodies() if each.kind in GROUPS)
    body = next((each for each in groups if each.id == body_id), next(iter(groups), None))
    if body is None:
        return Group(groups=groups, now=now)
    events = app.events.rows_of_body(body.id)
    held = [each.id for each in events if each.status is EventStatus.HELD and each.starts_at > now - _YEAR]
    comers = {each.person_id or each.name: each for each in app.events.comers(held)}
    people = [
        Person(
            id=seat.id,
            mandate_id=seat.id,
            name=seat.person,
            organisation=seat.organisation,
            title=seat.title,
            count=came.count if (came := comers.pop(seat.person_id, None)) else 0,
        )
        for seat in app.bodies.mandates(body.id)
        if seat.is_sitting
    ]
    people += [
        Person(
            id=f"came:{key}",
            mandate_id=None,
            name=each.name,
            organisation=each.organisation_name,
            title="",
            count=each.count,
        )
        for key, each in comers.items()
    ]
    meetings = (meeting_entry(each, str(app.zone)) for each in app.meetings.meetings() if each.body_id == body.id)
    dates = sorted((*map(event_entry, events), *meetings), key=lambda each: abs(each.starts_at - now))
    return Group(
        groups=groups,
        body=body,
        people=tuple(people),
        dates=tuple(dates),
        held_count=len(held),
        now=now,
        decisions=app.decisions.decisions(body_id=body.id),
    )


class GroupPage(QWidget):
    """Signals ask for an editor, with the id of the body or of the mandate; ``body_asked`` with none for a new body."""

    person_asked = Signal(int)
    mandate_asked = Signal(int)
    body_asked = Signal(object)

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._group = Group(groups=(), now=context.opened.clock.now())
        self._live = Live(self, context, partial(read_group, body_id=None), self._show)
        self.choice = named(ComboField(), _("Club or commission"), least=200)
        self.about = ElidedLabel("", "small")
        self.edit = button(_("Edit the body"), "link", on=lambda: self.body_asked.emit(self.choice.value()))
        self.parts = ChipBar()
        for key, text in (
            (PEOPLE, pgettext("group", "People")),
            (DATES, pgettext("events", "Gatherings")),
            (DECISIONS, _("Decisions")),
        ):
            self.parts.add_state(key, text)
        self.add = button("", icon="plus", compact=True, on=self._add)
        self.tables = {
            PEOPLE: RowsView(RowsModel(self._people_columns(), group=_standing), row_height=46, name=_("People")),
            DATES: RowsView(RowsModel(_date_columns(), group=self._time), row_height=46, name=_("Dates")),
            DECISIONS: RowsView(RowsModel(_decision_columns()), row_height=46, name=_("Decisions")),
        }
        self._empty = EmptyState("people", "")
        self._stack = stacked(*self.tables.values(), centred(self._empty))
        self._head = boxed(column(row(self.choice, (self.about, 1), self.edit), row(self.parts, None, self.add)))
        self.setLayout(column(self._head, (framed(self._stack), 1)))
        self.choice.activated.connect(lambda _at: self.choose(self.choice.value()))
        self.parts.chosen.connect(self._show_part)
        for signal in (self.tables[PEOPLE].activated_row, self.tables[PEOPLE].edit_asked):
            signal.connect(self._open_person)
        self.tables[DATES].activated_row.connect(self._open_date)
        self.tables[DECISIONS].activated_row.connect(self._open_decision)

    def choose(self, body_id: int | None) -> None:
        """Show another club or commission; without any, the one that is shown stays."""
        if body_id is not None:
            self._live.ask(partial(read_group, body_id=body_id), self._show)

    def shown_list(self) -> ShownList:
        """The table that is chosen, under the name of the club."""
        shown = list_of(self.tables[self.parts.current()])
        return replace(shown, title=f"{self._group.body.name} · {shown.title}") if self._group.body else shown

    def _show(self, group: Group) -> None:
        self._group, body = group, group.body
        self._head.setVisible(body is not None)
        self.choice.set_options([(each.id, each.name) for each in group.groups])
        for key, rows in ((PEOPLE, group.people), (DATES, group.dates), (DECISIONS, group.decisions)):
            self.tables[key].rows_model().replace(rows)
            self.parts.set_counts({key: len(rows)})
        if body is not None:
            self.choice.set_value(body.id)
            self.parts.set_counts({PEOPLE: sum(each.mandate_id is not None for each in group.people)})
            coming = next((each for each in group.dates if each.ends_at > group.now and not each.is_cancelled), None)
            when = _("next on {date}", date=short_date(coming.starts_at.date())) if coming else _("no date ahead")
            self.about.setText(f"{when.capitalize()} · {_(JOINING_LABELS[body.is_by_admission])}")
        self._show_part()

    def _show_part(self, _key: str = "") -> None:
        key = self.parts.current()
        self.add.setText(_("Add somebody") if key == PEOPLE else _("New event"))
        self.add.setVisible(key != DECISIONS)
        self.add.setEnabled(not self._context.opened.store.is_read_only)
        empty = {
            PEOPLE: (_("Nobody sits here yet"), _("Who comes to its events is shown here too.")),
            DATES: (_("No event yet"), _("An event belongs here once “Club or commission” says so in its form.")),
            DECISIONS: (_("No decision yet"), _("What its meetings decide is followed here.")),
        }[key]
        if self._group.body is None:
            empty = _("No club or commission yet"), _("Create one with “New body”.")
        self._empty.set_texts(*empty)
        table = self.tables[key]
        self._stack.setCurrentIndex(self._stack.indexOf(table) if table.rows_model().rows else len(self.tables))

    def _add(self) -> None:
        if self.parts.current() == PEOPLE:
            self.person_asked.emit(self.choice.value())
        else:
            self._context.go_to(NewEvent(self.choice.value()))

    def _open_person(self, person: Person) -> None:
        if person.mandate_id is not None:
            self.mandate_asked.emit(person.mandate_id)

    def _open_date(self, entry: AgendaEntry) -> None:
        self._context.go_to((OneEvent if entry.is_event else OneMeeting)(entry.record_id))

    def _open_decision(self, decision: DecisionRow) -> None:
        self._context.go_to(OneMeeting(decision.meeting_id, MeetingStep.DECISIONS, decision.id))

    def _time(self, entry: AgendaEntry) -> tuple[int, str]:
        return (0, _("To come")) if entry.ends_at > self._group.now else (1, pgettext("events", "Past"))

    def _people_columns(self) -> tuple[Column, ...]:
        def came(person: Person) -> str:
            held = self._group.held_count
            return ngettext("{count} of {held}", "{count} of {held}", person.count, held=held) if held else ""

        return (
            Column(
                key="name",
                title=lambda: _("Person"),
                kind="two_lines",
                width=220,
                min_width=140,
                stretch=2,
                second=lambda person: person.organisation,
            ),
            Column(key="title", title=lambda: pgettext("mandate", "Function"), width=150, stretch=1),
            Column(
                key="count",
                title=lambda: _("Came in 12 months"),
                kind="number",
                width=160,
                text=came,
                value=lambda person: person.count,
            ),
        )


def _standing(person: Person) -> tuple[int, str]:
    return (0, _("In the group")) if person.mandate_id is not None else (1, _("Came without being in it"))


def _date_columns() -> tuple[Column, ...]:
    return (
        Column(
            key="day",
            title=lambda: _("Date"),
            text=lambda entry: short_date(entry.starts_at.date()),
            width=112,
            value=lambda entry: entry.starts_at.date(),
        ),
        Column(
            key="title",
            title=lambda: pgettext("event", "Gathering"),
            kind="two_lines",
            width=220,
            min_width=120,
            stretch=1,
            second=lambda entry: " · ".join(filter(None, (entry.hour, entry.place))),
        ),
        Column(
            key="present",
            title=lambda: pgettext("events", "Present"),
            kind="number",
            width=84,
            value=lambda entry: int(entry.present) if entry.present else None,
        ),
        Column(
            key="state",
            title=lambda: _("State"),
            kind="pill",
            width=130,
            text=lambda entry: entry.state.text,
            tone=lambda entry: entry.state.tone,
            sign=lambda entry: entry.state.sign,
        ),
    )


def _decision_columns() -> list[Column]:
    """Those of all decisions, without what is the same for all of one body or takes too much room here."""
    return [each for each in decision_columns() if each.kind != "muted" and each.key != "body"]
