"""Show the lists of journalists and of articles (Courrier › Presse)."""

from __future__ import annotations

from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.routes import Route
from secretariat.features.press.routes import CONTACTS_PART, COVERAGE_PART, PressRoute, WriteToPressRoute
from secretariat.features.press.ui.contact_list import PressContactList
from secretariat.features.press.ui.coverage_list import PressCoverageList
from secretariat.ui.context import UiContext
from secretariat.ui.kit.list_group_page import ListGroupPage
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.widgets.basic_controls import button, set_shown


class PressPage(ListGroupPage):
    """The two lists, under a header from which to write to the contacts that are listed."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self.contacts = PressContactList(context, lambda: self.coverage.rows)
        self.coverage: PressCoverageList = PressCoverageList(context, self.contacts)
        lists: dict[str, ListPage[Any]] = {CONTACTS_PART: self.contacts, COVERAGE_PART: self.coverage}
        super().__init__(context, _("Press"), lists, parent)

        self.write_button = button(_("Write to the press"), icon="mail", on=self._write, needs=self.permission)
        self.header.add_actions(self.write_button)
        self.contacts.loaded.connect(self._update_write_button)
        self._update_write_button()

    def _write(self) -> None:
        """Open the composer with the contacts that the filter and the search leave in the list."""
        shown = self.contacts.list.model.shown_rows()
        if not shown:
            self.context.notify(_("The list of contacts is empty. Change the filter or the search."), kind="refused")
            return

        is_filtered = len(shown) < len(self.contacts.rows)
        self.context.go_to(WriteToPressRoute(tuple(sorted(row.id for row in shown)) if is_filtered else ()))

    def _update_write_button(self) -> None:
        set_shown(self.write_button, bool(self.contacts.rows))

    def go_to(self, route: Route) -> None:
        """Show the list that the route names."""
        if isinstance(route, PressRoute):
            self.choice.choose(route.part)
            self.current_list.live.call_when_loaded(self.activate)
