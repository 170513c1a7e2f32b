"""Show in the inspector what another feature has about a member."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.routes import Route
from secretariat.features.members_tab.ui.inspector_entries import connect_click_once
from secretariat.hookspecs.members_tab import MemberRecordSection
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import (
    column,
    divider_line,
)
from secretariat.ui.widgets.inspector_items import EntryList, ListEntry
from secretariat.ui.widgets.inspector_panel import SidePanelSection


class FeatureSection(QWidget):
    """Show the entries that another feature has about a member, if any."""

    def __init__(self, record: QWidget, context: UiContext, section: MemberRecordSection) -> None:
        super().__init__()
        self._context = context
        self._load = section.load
        self.party_id: int | None = None
        self._routes: Sequence[Route] = ()
        self.entries = EntryList()
        body = SidePanelSection(_(section.title))
        body.add(self.entries)
        self.setLayout(column(divider_line(), body, spacing=0))
        self._live = LiveQuery(record, context)  # owned by the record, because this widget is hidden while empty
        self.hide()

    def show_party(self, party_id: int) -> None:
        if party_id != self.party_id:
            self.party_id = party_id
            self.entries.set_entries(())
            self._live.set_query(lambda app: self._load(app, party_id), self._show_entries)

    def _show_entries(self, entries: Sequence[tuple[ListEntry, Route]]) -> None:
        self._routes = [route for _entry, route in entries]
        self.entries.set_entries([entry for entry, _route in entries])
        for index, line in enumerate(self.entries.lines()):
            connect_click_once(line, partial(self._open, index))
        self.setVisible(bool(entries))

    def _open(self, index: int) -> None:
        self._context.go_to(self._routes[index])
