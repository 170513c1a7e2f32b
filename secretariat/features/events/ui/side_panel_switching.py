"""Manage the side panel of the events page, which shows one event or its form."""

from __future__ import annotations

from datetime import date
from functools import cached_property

from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.core.errors import UserError
from secretariat.features.events.commands import CreateEvent, EditEvent
from secretariat.features.events.rows import EventDetail, PromotedParticipant
from secretariat.features.events.ui import detail_panel as panel_module
from secretariat.features.events.ui import editor as editor_module
from secretariat.features.events.ui.calendar_entries import YearCalendar, get_entry_heading
from secretariat.features.events.ui.detail_panel import EventPanel
from secretariat.features.events.ui.editor import EventEditor
from secretariat.features.events.ui.month_or_list_view import EventViewSwitcher
from secretariat.features.events.ui.month_view import MonthView
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import make_stack
from secretariat.ui.widgets.list_panel_splitter import ListPanelSplitter


class EventsPageBase(Page):
    """Hold the month, the list and the side panel; the subclass supplies their content."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self._app = context.opened
        self._loaded: YearCalendar | None = None
        self._selected_event_id: int | None = None
        self._event_to_reveal: int | None = None
        self._should_focus_check_in = False
        self._registration_to_focus: int | None = None
        self.month = MonthView(self.context.today())
        self.views = EventViewSwitcher(self.month, lambda entry: get_entry_heading(entry, self._today))
        self.panel = EventPanel(context)
        self._detail_query = LiveQuery(self, context)
        self._right = make_stack(self.panel)
        self._split = ListPanelSplitter(self.views, self._right)

    @property
    def _today(self) -> date:
        return self._loaded.defaults.today if self._loaded is not None else self.context.today()

    def _reveal_event(self, event_id: int) -> None:
        """Show one event in its month."""
        self._event_to_reveal = event_id
        self._choose(event_id)

    def _choose(self, event_id: int) -> None:
        self._selected_event_id = event_id
        self.month.set_chosen(f"event:{event_id}")
        self._load_detail(event_id)

    def _load_detail(self, event_id: int) -> None:
        self._detail_query.set_query(
            lambda app: app.events.detail(event_id), self._show_detail, on_refused=self._on_event_gone
        )

    def _show_detail(self, detail: EventDetail) -> None:
        if detail.row.id != self._selected_event_id:
            return
        self.panel.set_detail(detail)
        if self._right.isHidden() or self._right.currentWidget() is self.panel:
            self._show_right(self.panel)
        if self._event_to_reveal == detail.row.id:
            self.month.set_day(detail.row.starts_on)
            self._event_to_reveal = None
        if self._should_focus_check_in:
            self._should_focus_check_in = False
            self.panel.check_in.focus_registration(self._registration_to_focus)
            self._registration_to_focus = None

    def _on_event_gone(self, _error: UserError) -> None:
        self._close_panel()

    def _show_right(self, widget: QWidget) -> None:
        # Only the page shown decides how narrow the panel may be.
        (self._right.currentWidget() or widget).setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        widget.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self._right.setCurrentWidget(widget)
        self.views.set_compact_columns(widget is not self.panel)
        self._split.show_panel(panel_module.WIDTH if widget is self.panel else editor_module.WIDTH)

    def _close_panel(self) -> None:
        self._selected_event_id = None
        self._detail_query.clear()
        self.month.set_chosen("")
        self._split.hide_panel()
        self.views.focus_target.setFocus()

    # The editor

    @cached_property
    def editor(self) -> EventEditor:
        """Return the event editor, creating it on first use."""
        editor = EventEditor(self.context)
        editor.closed.connect(self._leave_editor)
        editor.recorded.connect(self._save_event)
        self._right.addWidget(editor)
        return editor

    def _create_on(self, day: date, body_id: int | None = None) -> None:
        if self._loaded is not None:
            self.editor.open_new(self._loaded, day, body_id)
            self._show_right(self.editor)
            self.editor.form.focus("title")

    def _leave_editor(self) -> None:
        if self._selected_event_id is not None and self.panel.detail is not None:
            self._show_right(self.panel)
        else:
            self.views.set_compact_columns(False)
            self._split.hide_panel()
        self.views.focus_target.setFocus()

    def _save_event(self, command: CreateEvent | EditEvent) -> None:
        app = self._app

        def write(command: CreateEvent | EditEvent) -> tuple[int, tuple[PromotedParticipant, ...]]:
            if isinstance(command, CreateEvent):
                return app.events.create_event(command), ()
            return command.event_id, app.events.edit_event(command)

        self.editor.execute_command(self.context, command, write, self._on_event_saved)

    def _on_event_saved(self, result: tuple[int, tuple[PromotedParticipant, ...]]) -> None:
        event_id, promoted = result
        self._reveal_event(event_id)
        self.editor.close_after_save()
        self.panel.check_in.controller.show_promoted(promoted)
