"""List the requests that people make about their data."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, NamedTuple

from PySide6.QtCore import Qt

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.name_comparison import is_same_name
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.core.tones import Tone
from secretariat.features.privacy.routes import DataRequestsRoute, PersonalDataRoute
from secretariat.features.privacy.rows import DataRequestRow, DataSubjectRow
from secretariat.features.privacy.text import format_request_state
from secretariat.features.privacy.ui.data_request_dialog import open_data_request_dialog
from secretariat.features.privacy.ui.section_base import PrivacySection, fill_remaining_height
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, label
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

if TYPE_CHECKING:
    from secretariat.application import Application


class GdprRequestsSection(PrivacySection):
    """List GDPR requests, and select the one that a route names once the list is loaded."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Requests received"),
            _(
                "Anyone may ask for a copy of their data, or to have it corrected or erased. You have one month to "
                "answer. The home page shows a reminder."
            ),
        )
        self._requested_id: int | None = None
        self._people: tuple[DataSubjectRow, ...] | None = None

        self.model = RowTableModel(self._build_columns())
        self.view = RowTableView(self.model, row_height=46, lead=12, name=_("Requests received"))
        fill_remaining_height(self.view)
        self.view.activated_row.connect(lambda _row: self._show_person())
        self.view.edit_requested.connect(lambda _row: self._edit())

        self.empty = label(_("No requests yet."), "small")
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.body.add((self.view, 1), (self.empty, 1))

        self.add = button(_("Add a request…"), icon="plus", on=self.new_request)
        self.head.addWidget(self.add)
        self.edit = button(_("Record the answer…"), icon="edit", on=self._edit)
        self.show_data_button = button(_("View the data"), "primary", on=self._show_person)
        self.foot = self.add_footer(None, self.edit, self.show_data_button)
        self._show_rows(())

    def load(self) -> None:
        self.run_query(_load_data, self._show_data)

    def go_to(self, route: Route) -> None:
        if isinstance(route, DataRequestsRoute):
            self._requested_id = route.request_id
        super().go_to(route)

    def take_focus(self) -> None:
        target = self.add if self.add.isEnabled() and not self.model.rows else self.view
        target.setFocus(Qt.FocusReason.OtherFocusReason)

    @needs(Permission.SECRETARIAT)
    def new_request(self) -> None:
        """Open the dialog for a new request once the list of people is loaded."""
        self._live.call_when_loaded(lambda: open_data_request_dialog(self, self._people or ()))

    def _build_columns(self) -> tuple[TableColumn, ...]:
        today = self.context.today
        return (
            TableColumn(
                key="name",
                title=lambda: _("Requester"),
                kind="two_lines",
                width=240,
                min_width=170,
                stretch=4,
                second=lambda row: join_details(_(row.kind.label), row.answer),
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
                width=280,
                min_width=270,
                text=lambda row: format_request_state(row, today()),
                sort=lambda row: (bool(row.answered_on), row.due_on),
                tone=lambda row: _get_pill_style(row, today()).tone,
                sign=lambda row: _get_pill_style(row, today()).sign,
            ),
        )

    def _show_data(self, data: tuple[tuple[DataRequestRow, ...], tuple[DataSubjectRow, ...]]) -> None:
        is_first_load = self._people is None
        rows, self._people = data
        listed_ids = {request.id for request in self.model.rows}
        new_ids = [request.id for request in rows if request.id not in listed_ids]
        self._show_rows(rows)

        if new_ids:
            self.view.select_id(self._requested_id if self._requested_id in new_ids else new_ids[0])
        elif rows and self.view.current_row() is None:
            self.view.select_id(rows[0].id)
        if is_first_load and self.add.hasFocus():
            self.take_focus()

    def _show_rows(self, rows: tuple[DataRequestRow, ...]) -> None:
        self.model.replace(rows)
        for part in (self.view, self.foot):
            part.setVisible(bool(rows))
        self.empty.setVisible(not rows)

    @needs(Permission.SECRETARIAT)
    def _edit(self) -> None:
        if (row := self.view.select_action_row()) is not None:
            open_data_request_dialog(self, (), row=row).form.focus("answered_on")

    def _show_person(self) -> None:
        if (row := self.view.select_action_row()) is None:
            return
        if row.person_id:
            self.context.go_to(PersonalDataRoute(row.person_id))
            return

        namesakes = [person for person in self._people or () if is_same_name(row.name, person.name)]
        if with_same_email := [person for person in namesakes if person.email == row.email.casefold()]:
            namesakes = with_same_email

        if len(namesakes) == 1:
            self.context.go_to(PersonalDataRoute(namesakes[0].id))
        elif namesakes:
            self.show_hint(_("Several people have this name. Choose the right one under “By person”."))
        else:
            self.show_hint(_("No record or registration has this name. Tell the requester, then record your answer."))


def _load_data(app: Application) -> tuple[tuple[DataRequestRow, ...], tuple[DataSubjectRow, ...]]:
    return app.privacy.requests(), app.privacy.people()


class _PillStyle(NamedTuple):
    tone: Tone
    sign: str


def _get_pill_style(request: DataRequestRow, today: date) -> _PillStyle:
    """Return the tone and the sign that show a request's state."""
    if request.answered_on:
        return _PillStyle("ok", "done")
    if request.due_on < today:
        return _PillStyle("bad", "act")
    return _PillStyle("warn", "wait")
