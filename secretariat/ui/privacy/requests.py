"""The register of requests: who asked what, the last day to answer, and what was answered."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from PySide6.QtCore import Qt

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.base.text import is_same_name
from secretariat.privacy.phrases import request_state
from secretariat.privacy.rows import PersonRow, RequestRow
from secretariat.ui.context import UiContext
from secretariat.ui.privacy.request_form import open_request
from secretariat.ui.privacy.section import DataSection, take_what_is_left
from secretariat.ui.widgets.basics import button, label
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

if TYPE_CHECKING:
    from secretariat.application import Application


class RequestsSection(DataSection):
    """``wanted`` is the request to stand on once the list is read."""

    def __init__(self, context: UiContext, window: Any) -> None:
        super().__init__(
            context,
            window,
            _("Requests received"),
            _(
                "Anybody may ask for a copy of their data, or to have them corrected or erased. You have one month to "
                "answer: the first page reminds you."
            ),
        )
        self.wanted: int | None = None
        self._people: tuple[PersonRow, ...] | None = None
        self.model = RowsModel(self._columns())
        self.view = RowsView(self.model, row_height=46, lead=12, name=_("Requests received"))
        take_what_is_left(self.view)
        self.view.activated_row.connect(lambda _row: self._show_person())
        self.view.edit_asked.connect(lambda _row: self._edit())
        self.empty = label(_("No request was noted yet."), "small")
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.body.add((self.view, 1), (self.empty, 1))
        self.add = button(_("Note a request…"), icon="plus", on=self.new_request)
        self.head.addWidget(self.recording(self.add))
        self.edit = button(_("Note the answer…"), icon="edit", on=self._edit)
        self.treat = button(_("See all that is held"), "primary", on=self._show_person)
        self.foot = self.add_foot(None, self.recording(self.edit), self.treat)
        self._show_rows(())

    def load(self) -> None:
        self.read(_read, self._show)

    def take_focus(self) -> None:
        (self.view if self.model.rows or self.is_read_only else self.add).setFocus(Qt.FocusReason.OtherFocusReason)

    def new_request(self) -> None:
        """Open the form, once it is known who may be meant."""
        self._live.when_shown(lambda: open_request(self, self._people or ()))

    def _columns(self) -> tuple[Column, ...]:
        today = self.context.today
        return (
            Column(
                key="name",
                title=lambda: _("Who asks"),
                kind="two_lines",
                width=240,
                min_width=190,
                stretch=4,
                second=lambda row: " · ".join(filter(None, (_(row.kind.label), row.answer))),
            ),
            Column(
                key="received_on",
                title=lambda: _("Came on"),
                value=lambda row: row.received_on,
                width=110,
                text=lambda row: formats.short_date(row.received_on),
                min_width=100,
            ),
            Column(
                key="state",
                title=lambda: _("State"),
                kind="pill",
                width=230,
                min_width=220,
                text=lambda row: request_state(row, today()),
                sort=lambda row: (bool(row.answered_on), row.due_on),
                tone=lambda row: "ok" if row.answered_on else "bad" if row.due_on < today() else "warn",
                sign=lambda row: "done" if row.answered_on else "act" if row.due_on < today() else "wait",
            ),
        )

    def _show(self, found: tuple[tuple[RequestRow, ...], tuple[PersonRow, ...]]) -> None:
        is_first, (rows, self._people) = self._people is None, found
        new = [each.id for each in rows if each.id not in {known.id for known in self.model.rows}]
        self._show_rows(rows)
        if rows and (new or self.view.current_row() is None):
            self.view.select_id(self.wanted if self.wanted in new else next(iter(new), rows[0].id))
        if is_first and self.add.hasFocus():
            self.take_focus()

    def _show_rows(self, rows: tuple[RequestRow, ...]) -> None:
        self.model.replace(rows)
        for part in (self.view, self.foot):
            part.setVisible(bool(rows))
        self.empty.setVisible(not rows)

    def _edit(self) -> None:
        if (row := self.view.row_in_hand()) is not None and not self.is_read_only:
            open_request(self, (), row=row).form.focus("answered_on")

    def _show_person(self) -> None:
        if (row := self.view.row_in_hand()) is None:
            return
        same = [each for each in self._people or () if is_same_name(row.name, each.name)]
        same = [each for each in same if each.email == row.email.casefold()] or same
        if (person_id := row.person_id or (same[0].id if len(same) == 1 else None)) is not None:
            self.dialog.show_person(person_id)
        elif same:
            self.say(_("Several people bear this name: look for the right one under “One person”."))
        else:
            self.say(_("The file holds no record and no registration of this name: tell them, then note the answer."))


def _read(app: Application) -> tuple[tuple[RequestRow, ...], tuple[PersonRow, ...]]:
    return app.privacy.requests(), app.privacy.people()
