"""Bodies: the board page of today, the page of a club, all mandates of any day, the hours given."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.application import Application
from secretariat.association.rules import ASSEMBLIES
from secretariat.base.dates import Tense
from secretariat.base.i18n import _, ngettext
from secretariat.base.text import search_key
from secretariat.bodies.commands import EndMandate, RecordDeclaration
from secretariat.bodies.rows import BodyRow, DeclarationRow, HoursRow, HoursYear, MandateRow, Occasion, PersonChoice
from secretariat.bodies.rules import BodyKind
from secretariat.bodies.service import BodiesService
from secretariat.directory.places import Bodies, OneGroup
from secretariat.events.rows import EventRow
from secretariat.events.rules import EventState
from secretariat.meetings.rules import MeetingState
from secretariat.ui.act import act
from secretariat.ui.bodies.board import BoardData, BoardPage
from secretariat.ui.bodies.columns import mandate_columns
from secretariat.ui.bodies.editors import BodyEditor, MandateEditor
from secretariat.ui.bodies.group import GroupPage
from secretariat.ui.bodies.hours import HoursEditor, HoursPage
from secretariat.ui.bodies.hours_actions import RateEditor
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.meetings.part import MeetingPart
from secretariat.ui.printing import preview_print
from secretariat.ui.shown_list import ShownList, list_of
from secretariat.ui.widgets.basics import button, fill, label, named, row, spaced, stacked
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.fields import ComboField, SearchField
from secretariat.ui.widgets.panels import EmptyState, Panel, centred, framed
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView


@dataclass(frozen=True, slots=True, kw_only=True)
class LoadedBodies:
    """Today's board page, the mandates as of ``on``, and the hours of ``year`` with what they may be given to."""

    bodies: tuple[BodyRow, ...]
    mandates: tuple[MandateRow, ...]
    people: tuple[PersonChoice, ...]
    board: BoardData
    hours: HoursYear
    occasions: tuple[Occasion, ...]
    events: tuple[EventRow, ...]
    year: int
    on: date
    today: date


def load_bodies(app: Application, year: int | None, on: date | None) -> LoadedBodies:
    """Read them; this year and today where none is given. The events are those of the year and of the one before."""
    today = app.clock.today(app.association.sheet().time_zone)
    year, on = year or today.year, on or today
    coming = [
        each.held_on
        for each in app.meetings.meetings()
        if each.kind in ASSEMBLIES and each.held_on >= today and each.state is not MeetingState.CANCELLED
    ]
    events = app.events.rows(date(year - 1, 1, 1), date(year, 12, 31))
    return LoadedBodies(
        bodies=app.bodies.bodies(today),
        mandates=app.bodies.mandates(on=on),
        people=app.bodies.person_choices(),
        board=BoardData(
            today=today,
            sheets=app.bodies.board(today, min(coming, default=None)),
            declarations=app.bodies.declarations(today),
            absences=app.meetings.absences(today),
        ),
        hours=app.bodies.hours_year(year),
        occasions=app.presence_hours.occasions(year),
        events=tuple(each for each in reversed(events) if each.state is not EventState.CANCELLED),
        year=year,
        on=on,
        today=today,
    )


_WIDE = 900
BOARD, GROUP, MANDATES, HOURS = "board", "group", "mandates", "hours"


def _end_mandate(service: BodiesService, command: EndMandate, _progress: object) -> None:
    service.end_mandate(command)


class BodiesView(MeetingPart):
    """Four parts under one choice; editors open at the right."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context, self._app = context, context.opened
        self._loaded: LoadedBodies | None = None
        self._year: int | None = None
        self._is_wide = True
        self.add = button(_("New mandate"), "primary", icon="plus", on=self.new_mandate)
        self.new_body = button(_("New body"), on=lambda: self._open_body(None))
        self.hours = HoursPage(context)
        super().__init__("", self.new_body, self.add, *self.hours.tools, parent=parent)
        self._live = Live(self, context, partial(load_bodies, year=None, on=None), self._show)
        self.parts = Segment(
            [(BOARD, _("Today")), (GROUP, _("Clubs and commissions")), (MANDATES, _("Mandates")), (HOURS, _("Hours"))],
            name=_("Part of the bodies"),
        )
        self.board, self.group = BoardPage(), GroupPage(context)
        self._parts = QStackedWidget()
        for part in (self.board, self.group, self._mandates(), self.hours):
            self._parts.addWidget(part)
        self.mandate_editor, self.body_editor = MandateEditor(context.drafts), BodyEditor(context.drafts)
        self.hours_editor, self.rate_editor = HoursEditor(context.drafts), RateEditor(context)
        self._side = QStackedWidget()
        for editor in (self.mandate_editor, self.body_editor, self.hours_editor, self.rate_editor):
            self._side.addWidget(editor)
            editor.closed.connect(self._close_side)
        side = framed(self._side)
        side.setFixedWidth(420)
        side.hide()
        self._side_card = side
        above = row((self.parts, Qt.AlignmentFlag.AlignLeft), (self.hours.figures, 1), spacing=16)
        fill(self.body, above, (row((self._parts, 1), side, spacing=16), 1))
        self._connect()
        self._show_part()

    def _mandates(self) -> QWidget:
        self.choice = named(ComboField([(None, _("All bodies"))]), _("Body"), least=140)
        self.on = named(
            DateEdit(Tense.EITHER, self._context.today(), today=self._context.today), _("Who sat on"), width=136
        )
        self.search = SearchField(_("Person, organisation…"), widths=(120, 216))
        self.edit_body = button(_("Edit the body"), "link", on=self._edit_chosen_body)
        self.model = RowsModel(
            mandate_columns(lambda: self._loaded.on if self._loaded is not None else self._context.today()),
            search=lambda each: search_key(each.person, each.organisation, each.title, each.body),
            group=lambda each: (not each.is_sitting, each.body),
        )
        self.table = RowsView(self.model, row_height=46, name=_("Mandates"))
        self.empty = EmptyState(
            "people",
            _("Nobody sits here yet"),
            _("Add the first mandate."),
            [button(_("New mandate"), on=self.new_mandate)],
        )
        self._stack = stacked(self.table, centred(self.empty))
        card = framed(self._stack)
        page = Panel("window", margins=(0,), spacing=12)
        page.add(
            row(label(_("Who sat on"), "small"), self.on, 8, self.search, 8, self.choice, self.edit_body, None),
            (card, 1),
        )
        spaced(page.content, spacing=12)
        return page

    def _connect(self) -> None:
        self.parts.chosen.connect(lambda _key: self._show_part())
        self.search.serve(self.table)
        self.choice.currentIndexChanged.connect(lambda _at: self._show_mandates())
        self.on.value_changed.connect(lambda day: self.load() if day is not None else None)
        self.table.activated_row.connect(self._open_mandate)
        self.table.edit_asked.connect(self._open_mandate)
        self.table.remove_asked.connect(self._end)
        self.table.menu_asked.connect(self._menu)
        self.board.ratify_asked.connect(self._ratify)
        self.board.mandate_asked.connect(self._open_by_id)
        self.board.person_asked.connect(partial(self._open_mandate, None))
        self.board.body_asked.connect(self._open_body_by_id)
        self.board.page_asked.connect(self.show_group)
        self.group.person_asked.connect(partial(self._open_mandate, None))
        self.group.mandate_asked.connect(self._open_by_id)
        self.group.body_asked.connect(self._open_body_by_id)
        self.board.list_asked.connect(self._print_officers)
        self.board.declared.connect(self._declare)
        self.hours.year_chosen.connect(self._choose_year)
        self.hours.entry_asked.connect(self._open_hours)
        self.hours.removal_asked.connect(self._remove_hours)
        self.hours.rate_asked.connect(self._open_rate)
        self.body_editor.delete_requested.connect(self._delete_body)
        service = self._app.bodies
        saved: tuple[tuple[Editor, Callable[[Any], Any]], ...] = (
            (self.mandate_editor, service.save_mandate),
            (self.body_editor, service.save_body),
            (self.hours_editor, service.save_hours),
            (self.rate_editor, service.set_hour_rate),
        )
        for editor, save in saved:
            editor.recorded.connect(partial(editor.carry_out, self._context, call=save))

    def load(self) -> None:
        """Read the bodies, mandates and hours again."""
        self._live.ask(partial(load_bodies, year=self._year, on=self.on.value()), self._show)

    def shown_list(self) -> ShownList:
        """The hours, what the page of a club shows, or who sits where."""
        if self.parts.current() == GROUP:
            return self.group.shown_list()
        return list_of(self.hours.table if self.parts.current() == HOURS else self.table)

    def new_mandate(self) -> None:
        """Type a new mandate in the body chosen."""
        self._open_mandate(None, self.group.choice.value() if self.parts.current() == GROUP else None)

    def go_to(self, place: Bodies) -> None:
        """Show the part that a place names; the bodies are shown as they were left, but not at hours or a club."""
        if isinstance(place, OneGroup):
            self.show_group(place.body_id)
        elif place.hours or self.parts.current() in (HOURS, GROUP):
            self.parts.choose(HOURS if place.hours else BOARD)
            if place.hours:
                self.hours.table.setFocus()

    @property
    def shows_hours(self) -> bool:
        return self.parts.current() == HOURS

    def show_group(self, body_id: int | None) -> None:
        """The page of a club or a commission."""
        self.group.choose(body_id)
        self.parts.choose(GROUP)
        self.group.choice.setFocus()

    def _show(self, loaded: LoadedBodies) -> None:
        self._loaded = loaded
        chosen = self.choice.value()
        self.choice.set_options(
            [(None, _("All bodies")), *((body.id, f"{body.name} ({body.sitting_count})") for body in loaded.bodies)]
        )
        self.choice.set_value(chosen)
        self.board.show_board(loaded.board)
        self.hours.show_hours(loaded.hours, loaded.today.year, loaded.occasions)
        self._show_mandates()
        self._show_part()

    def _show_part(self) -> None:
        self._parts.setCurrentIndex((BOARD, GROUP, MANDATES, HOURS).index(self.parts.current()))
        is_hours, of_hours = self.shows_hours, (*self.hours.tools, self.hours.figures)
        for each in (self.new_body, self.add, *of_hours):
            each.setVisible((each in of_hours) == is_hours)
        self.header.title.setText(_("Hours given") if is_hours else _("Bodies and mandates"))
        if self._loaded is not None:
            sitting = len({each.person_id for sheet in self._loaded.board.sheets for each in sheet.seats})
            said = ngettext("{count} person in office", "{count} persons in office", sitting)
            self.header.subtitle.setText(self.hours.total if is_hours else said)

    def _show_mandates(self) -> None:
        if self._loaded is None:
            return
        chosen = self.choice.value()
        rows = [each for each in self._loaded.mandates if chosen in (None, each.body_id)]
        self.model.replace(rows)
        self._stack.setCurrentIndex(0 if rows else 1)
        self.edit_body.setVisible(chosen is not None)

    def _open(self, editor: Editor) -> None:
        self._side.setCurrentWidget(editor)
        self._side_card.show()
        self._lay_out()

    def _lay_out(self) -> None:
        """An editor stands beside the list, or covers it where there is no room for both."""
        is_wide = self.width() >= _WIDE
        self._parts.setVisible(self._side_card.isHidden() or is_wide)
        self.hours.make_room(not self._side_card.isHidden())
        if is_wide != self._is_wide:
            self._is_wide = is_wide
            for key in ("since", "origin"):
                self.table.layout_of_columns.set_shown(key, is_wide)
            self.hours.set_wide(is_wide)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def _open_mandate(self, mandate: MandateRow | None, body_id: int | None = None) -> None:
        if self._loaded is None:
            return
        # Nobody holds a mandate in the assembly: all members sit there.
        bodies = [body for body in self._loaded.bodies if body.kind is not BodyKind.ASSEMBLY]
        if not bodies:
            self._open_body(None)
            return
        self._open(self.mandate_editor)
        self.mandate_editor.open_mandate(
            bodies,
            self._loaded.people,
            mandates=self._loaded.mandates,
            mandate=mandate,
            body_id=body_id or self.choice.value(),
            today=self._loaded.today,
        )

    def _open_by_id(self, mandate_id: int) -> None:
        if self._loaded is not None:
            self._open_mandate(next((each for each in self._loaded.mandates if each.id == mandate_id), None))

    def _open_body(self, body: BodyRow | None) -> None:
        self._open(self.body_editor)
        self.body_editor.open_body(body)

    def _delete_body(self, body: BodyRow) -> None:
        act(
            self._context,
            lambda _progress: self._app.bodies.remove_body(body.id, body.version),
            on_done=lambda _result: self.body_editor.close_recorded(),
            on_refused=self.body_editor.show_refusal,
            owner=self,
        )

    def _open_body_by_id(self, body_id: int) -> None:
        if self._loaded is not None:
            self._open_body(next((body for body in self._loaded.bodies if body.id == body_id), None))

    def _edit_chosen_body(self) -> None:
        self._open_body_by_id(self.choice.value())

    def _open_hours(self, entry: HoursRow | None) -> None:
        if self._loaded is not None:
            self._open(self.hours_editor)
            self.hours_editor.open_hours(
                self._loaded.bodies, self._loaded.events, self._loaded.people, entry=entry, today=self._loaded.today
            )

    def _open_rate(self) -> None:
        if self._loaded is not None:
            self._open(self.rate_editor)
            self.rate_editor.open_rates(self._loaded.hours)

    def _choose_year(self, year: int) -> None:
        self._year = year
        self.load()

    def _do(self, work: Callable[[], Any]) -> None:
        act(self._context, lambda _progress: work(), owner=self)

    def _remove_hours(self, entries: Sequence[HoursRow]) -> None:
        for entry in entries:
            self._do(partial(self._app.bodies.remove_hours, entry.id, entry.version))

    def _ratify(self, mandate_id: int) -> None:
        if self._loaded is not None:
            self._do(partial(self._app.bodies.ratify, mandate_id, self._loaded.today))

    def _declare(self, change: DeclarationRow) -> None:
        if self._loaded is not None:
            command = RecordDeclaration(changed_on=change.changed_on, declared_on=self._loaded.today)
            self._do(partial(self._app.bodies.record_declaration, command))

    def _print_officers(self, changed_on: date) -> None:
        service = self._app.bodies
        preview_print(
            self._context,
            self,
            lambda target, progress: service.print_officers(target, changed_on, progress),
            title=_("Persons in charge of the administration"),
            file_name=_("officers {date}.pdf", date=changed_on.isoformat()),
            waiting=_("Writing the list"),
        )

    def _end(self, mandates: Sequence[MandateRow]) -> None:
        """Suppr ends a running mandate today; it is never erased."""
        today = self._loaded.today if self._loaded is not None else self._context.today()
        for mandate in mandates:
            if mandate.is_sitting:
                command = EndMandate(mandate_id=mandate.id, ended_on=max(today, mandate.starts_on))
                act(self._context, partial(_end_mandate, self._app.bodies, command), owner=self)

    def _menu(self, place: QPoint, mandates: Sequence[MandateRow]) -> None:
        if not mandates:
            return
        mandate = mandates[0]
        menu = PlainMenu(self)
        menu.addAction(_("Edit"), lambda: self._open_mandate(mandate))
        menu.addAction(_("End today"), lambda: self._end(mandates)).setEnabled(mandate.is_sitting)
        menu.addAction(_("All mandates of {name}", name=mandate.person), lambda: self._show_person(mandate.person))
        menu.addAction(
            _("Remove (typed by mistake)"),
            lambda: self._do(partial(self._app.bodies.remove_mandate, mandate.id, mandate.version)),
        )
        menu.popup(place)

    def _show_person(self, name: str) -> None:
        self.choice.set_value(None)
        self.search.setText(name)
        self.model.set_search(name)

    def _close_side(self) -> None:
        self._side_card.hide()
        self._lay_out()
        self.table.setFocus()
