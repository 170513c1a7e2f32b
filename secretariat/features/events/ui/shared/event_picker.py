"""Ask which event a ticket file is for, when it was not opened from an event's panel."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_long_date
from secretariat.core.routes import EventRoute, NewEventRoute
from secretariat.features.events.rows.events import EventRow
from secretariat.features.events.ui.participant_import.dialog import ParticipantImportDialog
from secretariat.features.events.ui.shared import event_text
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


def ask_which_event(window: QWidget, context: UiContext, source: Path) -> None:
    """Read a file of tickets, then ask which event it is for."""

    def ask(events: Sequence[EventRow]) -> None:
        if events:
            WhichEventDialog(window, context, source, events).open()
            return
        message = _("“{file}” contains tickets. Create the event first, then drop the file on it.", file=source.name)
        context.notify(
            message, kind="warning", action=_("New event"), on_action=partial(context.go_to, NewEventRoute())
        )

    act(context, partial(context.opened.tickets.guess_events_for_file, source), on_done=ask, owner=window)


class WhichEventDialog(ModalDialog):
    """List the events that a ticket file may be for, likeliest first."""

    def __init__(self, window: QWidget, context: UiContext, source: Path, events: Sequence[EventRow]) -> None:
        message = _(
            "“{file}” contains tickets. These people will be registered for the event, without becoming members.",
            file=source.name,
        )
        super().__init__(window, _("For which event?"), message, size=QSize(680, 460))

        self._window = window
        self._context = context
        self._source = source

        model = RowTableModel(
            (
                TableColumn(key="title", title=lambda: _("Event"), kind="strong", width=260, min_width=140, stretch=1),
                TableColumn(
                    key="day",
                    title=lambda: _("Date"),
                    text=lambda row: format_long_date(row.starts_on),
                    kind="muted",
                    sort=lambda row: row.starts_at,
                    width=210,
                ),
                TableColumn(
                    key="taken",
                    title=lambda: _("Places"),
                    text=event_text.format_registered_count,
                    kind="number",
                    width=80,
                ),
            )
        )
        model.replace(events)

        self.list = RowTableView(model, name=_("Events"))
        self.list.setSelectionMode(RowTableView.SelectionMode.SingleSelection)
        self.list.select_id(events[0].id)
        self.list.activated_row.connect(lambda _row: self._start_import())
        self.body.addWidget(wrap_in_card(self.list), 1)
        self.add_form_buttons(_("Continue"), icon="right", on=self._start_import)
        self.list.setFocus()

    def _start_import(self) -> None:
        if (event := self.list.current_row()) is not None and self.isVisible():
            self.accept()
            self._context.go_to(EventRoute(event.id))
            ParticipantImportDialog(self._window, self._context, event.id, self._source).begin()
