"""Show the register of GDPR requests with their deadlines and answers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import Qt

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.routes import DataRequestsRoute, PersonalDataRoute, Route
from secretariat.core.text_normalization import is_same_name
from secretariat.features.privacy.rows import DataRequestRow, DataSubjectRow
from secretariat.features.privacy.text import format_request_state
from secretariat.features.privacy.ui.gdpr_request_dialog import open_data_request_dialog
from secretariat.features.privacy.ui.section_base import PrivacySection, fill_remaining_height
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import button, label
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

if TYPE_CHECKING:
    from secretariat.application import Application


class GdprRequestsSection(PrivacySection):
    """List GDPR requests; ``wanted`` is the id to select once the list is loaded."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Requests received"),
            _(
                "Anybody may ask for a copy of their data, or to have them corrected or erased. You have one month to "
                "answer: the first page reminds you."
            ),
        )
        self.wanted: int | None = None
        self._people: tuple[DataSubjectRow, ...] | None = None
        self.model = RowTableModel(self._build_columns())
        self.view = RowTableView(self.model, row_height=46, lead=12, name=_("Requests received"))
        fill_remaining_height(self.view)
        self.view.activated_row.connect(lambda _row: self._show_person())
        self.view.edit_requested.connect(lambda _row: self._edit())
        self.empty = label(_("No request was noted yet."), "small")
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.body.add((self.view, 1), (self.empty, 1))
        self.add = button(_("Note a request…"), icon="plus", on=self.new_request)
        self.head.addWidget(self.hide_if_read_only(self.add))
        self.edit = button(_("Note the answer…"), icon="edit", on=self._edit)
        self.show_data_button = button(_("See all that is held"), "primary", on=self._show_person)
        self.foot = self.add_footer(None, self.hide_if_read_only(self.edit), self.show_data_button)
        self._show_rows(())

    def load(self) -> None:
        self.run_query(_load_data, self._show_data)

    def go_to(self, route: Route) -> None:
        if isinstance(route, DataRequestsRoute):
            self.wanted = route.request_id
        super().go_to(route)

    def take_focus(self) -> None:
        (self.view if self.model.rows or self.is_read_only else self.add).setFocus(Qt.FocusReason.OtherFocusReason)

    def new_request(self) -> None:
        """Open the dialog for a new request once the list of people is loaded."""
        self._live.call_when_loaded(lambda: open_data_request_dialog(self, self._people or ()))

    def _build_columns(self) -> tuple[TableColumn, ...]:
        today = self.context.today
        return (
            TableColumn(
                key="name",
                title=lambda: _("Who asks"),
                kind="two_lines",
                width=240,
                min_width=190,
                stretch=4,
                second=lambda row: " · ".join(filter(None, (_(row.kind.label), row.answer))),
            ),
            TableColumn(
                key="received_on",
                title=lambda: _("Came on"),
                value=lambda row: row.received_on,
                width=110,
                text=lambda row: locale_formatting.format_short_date(row.received_on),
                min_width=100,
            ),
            TableColumn(
                key="state",
                title=lambda: _("State"),
                kind="pill",
                width=230,
                min_width=220,
                text=lambda row: format_request_state(row, today()),
                sort=lambda row: (bool(row.answered_on), row.due_on),
                tone=lambda row: "ok" if row.answered_on else "bad" if row.due_on < today() else "warn",
                sign=lambda row: "done" if row.answered_on else "act" if row.due_on < today() else "wait",
            ),
        )

    def _show_data(self, data: tuple[tuple[DataRequestRow, ...], tuple[DataSubjectRow, ...]]) -> None:
        is_first, (rows, self._people) = self._people is None, data
        new_ids = [request.id for request in rows if request.id not in {listed.id for listed in self.model.rows}]
        self._show_rows(rows)
        if rows and (new_ids or self.view.current_row() is None):
            self.view.select_id(self.wanted if self.wanted in new_ids else next(iter(new_ids), rows[0].id))
        if is_first and self.add.hasFocus():
            self.take_focus()

    def _show_rows(self, rows: tuple[DataRequestRow, ...]) -> None:
        self.model.replace(rows)
        for part in (self.view, self.foot):
            part.setVisible(bool(rows))
        self.empty.setVisible(not rows)

    def _edit(self) -> None:
        if (row := self.view.select_action_row()) is not None and not self.is_read_only:
            open_data_request_dialog(self, (), row=row).form.focus("answered_on")

    def _show_person(self) -> None:
        if (row := self.view.select_action_row()) is None:
            return
        namesakes = [person for person in self._people or () if is_same_name(row.name, person.name)]
        namesakes = [person for person in namesakes if person.email == row.email.casefold()] or namesakes
        if (person_id := row.person_id or (namesakes[0].id if len(namesakes) == 1 else None)) is not None:
            self.context.go_to(PersonalDataRoute(person_id))
        elif namesakes:
            self.show_hint(_("Several people bear this name: look for the right one under “One person”."))
        else:
            self.show_hint(
                _("The file holds no record and no registration of this name: tell them, then note the answer.")
            )


def _load_data(app: Application) -> tuple[tuple[DataRequestRow, ...], tuple[DataSubjectRow, ...]]:
    return app.privacy.requests(), app.privacy.people()
