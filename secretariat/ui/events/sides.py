"""The right of the Événements tab: one event beside the month, or its form."""

from __future__ import annotations

from datetime import date
from functools import cached_property

from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.base.errors import Refusal
from secretariat.events.commands import CreateEvent, EditEvent
from secretariat.events.rows import EventSheet, Promoted
from secretariat.ui.context import UiContext
from secretariat.ui.events import editor as editor_module
from secretariat.ui.events import panel as panel_module
from secretariat.ui.events.editor import EventEditor
from secretariat.ui.events.entries import YearAgenda, heading
from secretariat.ui.events.month import MonthView
from secretariat.ui.events.panel import EventPanel
from secretariat.ui.events.views import EventViews
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import stacked
from secretariat.ui.widgets.split import PanelSplit


class EventSides(Page):
    """The month or the list, and what stands beside it; the page says what they show."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self._app = context.opened
        self._loaded: YearAgenda | None = None
        self._chosen: int | None = None
        self._asked: int | None = None
        self._is_entering = False
        self._sought: int | None = None
        self.month = MonthView(self.context.today())
        self.views = EventViews(self.month, lambda entry: heading(entry, self._today))
        self.panel = EventPanel(context)
        self._live_sheet = Live(self, context)
        self._right = stacked(self.panel)
        self._split = PanelSplit(self.views, self._right)

    @property
    def _today(self) -> date:
        return self._loaded.defaults.today if self._loaded is not None else self.context.today()

    def _find(self, event_id: int) -> None:
        """Show one event in its month."""
        self._asked = event_id
        self._choose(event_id)

    def _choose(self, event_id: int) -> None:
        self._chosen = event_id
        self.month.set_chosen(f"event:{event_id}")
        self._read_sheet(event_id)

    def _read_sheet(self, event_id: int) -> None:
        self._live_sheet.ask(lambda app: app.events.sheet(event_id), self._show_sheet, on_refused=self._sheet_gone)

    def _show_sheet(self, sheet: EventSheet) -> None:
        if sheet.row.id != self._chosen:
            return
        self.panel.set_sheet(sheet)
        if self._right.isHidden() or self._right.currentWidget() is self.panel:
            self._show_right(self.panel)
        if self._asked == sheet.row.id:
            self.month.set_day(sheet.row.starts_on)
            self._asked = None
        if self._is_entering:
            self._is_entering = False
            self.panel.door.enter(self._sought)
            self._sought = None

    def _sheet_gone(self, _refusal: Refusal) -> None:
        self._close_panel()

    def _show_right(self, which: QWidget) -> None:
        # Only the page shown decides how narrow the panel may be.
        (self._right.currentWidget() or which).setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        which.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self._right.setCurrentWidget(which)
        self.views.spare_columns(which is not self.panel)
        self._split.show_panel(panel_module.WIDTH if which is self.panel else editor_module.WIDTH)

    def _close_panel(self) -> None:
        self._chosen = None
        self._live_sheet.forget()
        self.month.set_chosen("")
        self._split.hide_panel()
        self.views.focus_target.setFocus()

    # The editor

    @cached_property
    def editor(self) -> EventEditor:
        """The form of an event, built when it is first needed."""
        made = EventEditor(self.context)
        made.closed.connect(self._leave_editor)
        made.recorded.connect(self._record)
        self._right.addWidget(made)
        return made

    def _create_on(self, day: date, body_id: int | None = None) -> None:
        if self._loaded is not None:
            self.editor.open_new(self._loaded, day, body_id)
            self._show_right(self.editor)
            self.editor.form.focus("title")

    def _leave_editor(self) -> None:
        if self._chosen is not None and self.panel.sheet is not None:
            self._show_right(self.panel)
        else:
            self.views.spare_columns(False)
            self._split.hide_panel()
        self.views.focus_target.setFocus()

    def _record(self, command: CreateEvent | EditEvent) -> None:
        app = self._app

        def write(command: CreateEvent | EditEvent) -> tuple[int, tuple[Promoted, ...]]:
            if isinstance(command, CreateEvent):
                return app.events.create_event(command), ()
            return command.event_id, app.events.edit_event(command)

        self.editor.carry_out(self.context, command, write, self._recorded)

    def _recorded(self, found: tuple[int, tuple[Promoted, ...]]) -> None:
        event_id, promoted = found
        self._find(event_id)
        self.editor.close_recorded()
        self.panel.door.desk.say_promoted(promoted)
