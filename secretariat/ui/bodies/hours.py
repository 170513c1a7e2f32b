"""Time given without pay: the entries of a year, and what each member gave."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from PySide6.QtCore import QPoint, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.formats import duration, number, short_date
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.bodies.commands import SaveHours
from secretariat.bodies.phrases import figures_text, given_to, rates_remark
from secretariat.bodies.rows import BodyRow, HoursRow, HoursSum, HoursYear, Occasion, PersonChoice
from secretariat.bodies.rules.terms import minutes_of
from secretariat.bodies.rules.worth import days_of
from secretariat.events.rows import EventRow
from secretariat.ui.bodies.hours_actions import Proposal, papers_menu
from secretariat.ui.bodies.person_field import PersonField
from secretariat.ui.context import UiContext
from secretariat.ui.drafts import Drafts
from secretariat.ui.widgets.basics import button, column, icon_button, label, named, row
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

_YEARS, _WITH_MEMBER = 6, 1000


@dataclass(frozen=True, slots=True, kw_only=True)
class _Sum:
    id: int
    row: HoursSum


def _time() -> str:
    return pgettext("hours", "Time")


def _columns() -> tuple[Column, ...]:
    return (
        Column(
            key="given_on",
            title=lambda: _("Day"),
            text=lambda each: short_date(each.given_on),
            width=112,
            sort=lambda each: each.given_on,
        ),
        Column(
            key="person",
            title=lambda: _("Person"),
            width=140,
            stretch=1,
            tip=lambda each: f"{each.person}\n{each.organisation}".strip(),
        ),
        Column(key="organisation", title=lambda: _("Member"), kind="muted", width=130, stretch=1),
        Column(key="to", title=lambda: _("Given to"), text=given_to, width=160, stretch=2),
        Column(
            key="minutes",
            title=_time,
            text=lambda each: duration(each.minutes),
            width=80,
            sort=lambda each: each.minutes,
        ),
    )


def _sum_columns() -> tuple[Column, ...]:
    return (
        Column(
            key="name",
            title=lambda: _("Member"),
            text=lambda each: each.row.name,
            width=140,
            stretch=1,
            sort=lambda each: each.row.sort_key,
        ),
        Column(
            key="minutes",
            title=_time,
            text=lambda each: duration(each.row.minutes),
            width=90,
            sort=lambda each: each.row.minutes,
        ),
        Column(
            key="days",
            title=lambda: _("Days given"),
            kind="number",
            width=72,
            text=lambda each: number(days_of(each.row.minutes)),
            value=lambda each: days_of(each.row.minutes),
        ),
    )


class HoursPage(QWidget):
    """The entries at the left, the sums by member at the right; ``tools``, ``total`` and ``figures`` are for the head
    of the page that holds it."""

    year_chosen = Signal(int)
    entry_asked = Signal(object)
    removal_asked = Signal(object)
    rate_asked = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._found: HoursYear | None = None
        self.proposal, self.figures = Proposal(context), label("", "small", wrap=True)
        self.rate = button(_("Hourly rate"), on=self.rate_asked.emit)
        self.papers = icon_button("printer", _("Papers of the hours"), kind="secondary", on=self._offer_papers)
        self.year = named(ComboField(), _("Year"))
        self.year.activated.connect(lambda _at: self.year_chosen.emit(self.year.value()))
        self.total = ""
        self.add = button(_("Record hours"), "primary", icon="plus", on=lambda: self.entry_asked.emit(None))
        self.model, self.sums = RowsModel(_columns()), RowsModel(_sum_columns())
        self.table = RowsView(self.model, row_height=32, name=_("Hours given"))
        self.sum_table = RowsView(self.sums, row_height=32, name=_("Hours by member"))
        self.sum_table.setMinimumWidth(330)
        both = row(spacing=16)
        self._sums_card = Card(margins=(1,), spacing=0)
        for table, card, stretch in (
            (self.table, Card(margins=(1,), spacing=0), 3),
            (self.sum_table, self._sums_card, 1),
        ):
            card.add(table)
            both.addWidget(card, stretch)
        self.tools = (self.year, self.rate, self.papers, self.add)
        self.setLayout(column(self.proposal, (both, 1), spacing=10))
        self.table.menu_asked.connect(lambda place, entries: self._offer(place, entries[0]) if entries else None)
        self.table.activated_row.connect(self.entry_asked.emit)
        self.table.edit_asked.connect(self.entry_asked.emit)
        self.table.remove_asked.connect(self.removal_asked.emit)

    def _offer_papers(self) -> None:
        self._offer(self.papers.mapToGlobal(self.papers.rect().bottomLeft()), self.table.current_row())

    def _offer(self, place: QPoint, entry: HoursRow | None) -> None:
        if self._found is not None:
            papers_menu(self._context, self, self._found.year, entry).popup(place)

    def make_room(self, is_needed: bool) -> None:
        """The sums give way to an editor beside the entries."""
        self._sums_card.setVisible(not is_needed)

    def set_wide(self, is_wide: bool) -> None:
        """In a narrow window what the time was given to and the days give way."""
        self.table.layout_of_columns.set_shown("to", is_wide)
        self.sum_table.layout_of_columns.set_shown("days", is_wide)
        self.sum_table.setMinimumWidth(330 if is_wide else 230)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.table.layout_of_columns.set_shown("organisation", self.width() >= _WITH_MEMBER)

    def show_hours(self, found: HoursYear, this_year: int, occasions: Sequence[Occasion]) -> None:
        """Show a year, and what its presences propose."""
        self.year.set_options([(each, str(each)) for each in range(this_year, this_year - _YEARS, -1)])
        self.year.set_value(found.year)
        self._found, entries = found, found.entries
        self.model.replace(list(entries))
        self.sums.replace([_Sum(id=each.party_id, row=each) for each in found.sums])
        self.proposal.show_occasions(found.year, occasions)
        said = " ".join(filter(None, (figures_text(found) and figures_text(found) + ".", rates_remark(found))))
        self.figures.setText(said)
        minutes = sum(each.minutes for each in entries)
        self.total = ngettext(
            "{time} given, {count} entry", "{time} given, {count} entries", len(entries), time=duration(minutes)
        )


class HoursEditor(Editor):
    """Gives a ``SaveHours``."""

    def __init__(self, drafts: Drafts, parent: QWidget | None = None) -> None:
        self._entry: HoursRow | None = None
        self._today = date.today()
        self._events: dict[int, EventRow] = {}
        self.person, self.body_field, self.event_field = (
            PersonField(),
            ComboField([(None, "—")]),
            ComboField([(None, "—")]),
        )
        form = Form()
        form.add("person", _("Person"), self.person, required=True, check=self.person.check)
        self.day = DateEdit(Tense.PAST, today=lambda: self._today)
        form.add("given_on", _("Day"), self.day, 6, required=True)
        form.add("minutes", _time(), DurationEdit(), 6, required=True, help=_("2 h 30, 1,5 or 45 min"))
        form.add("body_id", _("Body"), self.body_field)
        form.add("event_id", _("Event"), self.event_field)
        form.add("task", _("Task"), QLineEdit(), help=_("Preparing the assembly, hosting a stand…"))
        super().__init__(form, self._command, title=_("Record hours"), verb=_("Record"), drafts=drafts, parent=parent)
        self.event_field.activated.connect(self._take_day)

    def open_hours(
        self,
        bodies: Sequence[BodyRow],
        events: Sequence[EventRow],
        people: Sequence[PersonChoice],
        *,
        entry: HoursRow | None,
        today: date,
    ) -> None:
        """The form of an entry, or of a new one; the events as they are to be offered."""
        self._entry, self._today = entry, today
        self._events = {each.id: each for each in events}
        offered = [(each.id, f"{short_date(each.starts_at)} · {each.title}") for each in events]
        if entry is not None and entry.event_id is not None and entry.event_id not in self._events:
            offered.append((entry.event_id, entry.event))
        self.event_field.set_options([(None, "—"), *offered])
        self.body_field.set_options([(None, "—"), *((body.id, body.name) for body in bodies)])
        values = dict.fromkeys(self.form.fields) | {"given_on": today}
        if entry is not None:
            chosen = PersonChoice(
                person_id=entry.person_id,
                name=entry.person,
                organisation_id=entry.organisation_id,
                organisation=entry.organisation,
                search_key="",
            )
            people = [*people, chosen]
            values = {key: getattr(entry, key) for key in self.form.fields} | {"person": chosen}
        self.person.set_choices(people)
        name = f"hours:{entry.id}" if entry else "hours:new"
        self.begin(values, title=_("Edit the hours") if entry else _("Record hours"), draft_name=name)

    def _take_day(self, _at: int) -> None:
        """Time is given on the day of the event, unless another day was typed."""
        event = self._events.get(self.event_field.value() or 0)
        if event is not None and self._entry is None and self.day.value() == self._today:
            self.day.set_value(event.starts_at.date())

    def _command(self, values: dict[str, Any]) -> SaveHours:
        person: PersonChoice | None = values.pop("person")
        return SaveHours(
            **values,
            person_id=person.person_id if person else None,
            organisation_id=person.organisation_id if person else None,
            hours_id=self._entry.id if self._entry else None,
            version=self._entry.version if self._entry else None,
        )


class DurationEdit(QLineEdit):
    """A duration typed as people say it; the value is in minutes."""

    def checked_value(self) -> int | None:
        """The minutes. Raises ``Refusal``."""
        if not self.text().strip():
            return None
        found = minutes_of(self.text())
        if found is None:
            raise Refusal(N_("Type a duration, for example 2 h 30 or 1,5."))
        return found

    def value(self) -> int | None:
        return minutes_of(self.text())

    def set_value(self, value: Any) -> None:
        self.setText(duration(value) if isinstance(value, int) else "")
