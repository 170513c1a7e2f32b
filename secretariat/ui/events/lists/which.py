"""« Pour quel événement ? »: asked of a file of tickets that comes from anywhere but the panel of its event."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.base.formats import long_date
from secretariat.base.i18n import _
from secretariat.directory.places import NewEvent, OneEvent
from secretariat.events.rows import EventRow
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.events import words
from secretariat.ui.events.lists.dialog import ListDialog
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView


def ask_which_event(window: QWidget, context: UiContext, source: Path) -> None:
    """Read a file of tickets, then ask which event it is for."""

    def ask(events: Sequence[EventRow]) -> None:
        if events:
            WhichEventDialog(window, context, source, events).open()
            return
        said = _("“{file}” holds tickets: create their event first, then drop the file on it.", file=source.name)
        context.notify(said, kind="warning", action=_("New event"), on_action=partial(context.go_to, NewEvent()))

    act(context, partial(context.opened.tickets.events_for, source), on_done=ask, owner=window)


class WhichEventDialog(SheetDialog):
    """The events that a file may be for, the likeliest first."""

    def __init__(self, window: QWidget, context: UiContext, source: Path, events: Sequence[EventRow]) -> None:
        said = _("“{file}” holds tickets: its people are registered, and none becomes a member.", file=source.name)
        super().__init__(window, _("For which event?"), said, size=QSize(680, 460))
        self._window, self._context, self._source = window, context, source
        model = RowsModel(
            (
                Column(key="title", title=lambda: _("Event"), kind="strong", width=260, min_width=140, stretch=1),
                Column(
                    key="day",
                    title=lambda: _("Date"),
                    text=lambda row: long_date(row.starts_on),
                    kind="muted",
                    sort=lambda row: row.starts_at,
                    width=210,
                ),
                Column(key="taken", title=lambda: _("Places"), text=words.registered_text, kind="number", width=80),
            )
        )
        model.replace(events)
        self.list = RowsView(model, name=_("Events"))
        self.list.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        self.list.select_id(events[0].id)
        self.list.activated_row.connect(lambda _row: self._go_on())
        self.body.addWidget(framed(self.list), 1)
        self.add_button(_("Cancel"), on=self.reject)
        self.add_button(_("Continue"), "primary", icon="right", on=self._go_on)
        self.list.setFocus()

    def _go_on(self) -> None:
        if (event := self.list.current_row()) is not None and self.isVisible():
            self.accept()
            self._context.go_to(OneEvent(event.id))
            ListDialog(self._window, self._context, event.id, self._source).begin()
