"""List and edit the requests that people make about their data."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from typing import TYPE_CHECKING, Any, NamedTuple

from PySide6.QtCore import QSize, Qt

from secretariat.core import locale_formatting
from secretariat.core.date_parsing import DateTense
from secretariat.core.email_validation import check_email
from secretariat.core.i18n import _, get_choice_labels
from secretariat.core.locale_formatting import join_details
from secretariat.core.name_comparison import is_same_name
from secretariat.core.name_matching import NameChoice
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.core.tones import Tone
from secretariat.features.privacy.commands import SaveDataRequest
from secretariat.features.privacy.routes import DataRequestsRoute, PersonalDataRoute
from secretariat.features.privacy.rows import DataRequestRow, DataSubjectRow
from secretariat.features.privacy.rules.data_rights import DataSubjectRight, compute_answer_deadline
from secretariat.features.privacy.text import format_request_state
from secretariat.features.privacy.ui.section_base import PrivacySection, fill_remaining_height
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, label
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import EnumField
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator

if TYPE_CHECKING:
    from secretariat.application import Application


def _describe_requester(person: DataSubjectRow | str) -> tuple[str, str]:
    """Return the hint that shows which person was recognised. Any other name is valid, since anybody may ask."""
    if isinstance(person, str):
        return "warning", _("No record has this name. The request will be recorded anyway.")
    return "ok", join_details(person.standing, person.organisation, person.email)


def format_requester(person: DataSubjectRow) -> str:
    """Format a name with the e-mail or organisation that distinguishes it from namesakes."""
    return " — ".join(filter(None, (person.name, person.email or person.organisation)))


def _add_request_fields(
    form: FormWidget, requester_field: NamePicker, today: Callable[[], date], *, is_new: bool
) -> None:
    def build_deadline_hint(day: Any) -> tuple[str, str] | None:
        if not day:
            return None
        deadline = compute_answer_deadline(day, is_extended=not is_new and form.value("is_extended"))
        return "ok", _("Answer by {date}", date=locale_formatting.format_date(deadline))

    def refresh_deadline_hint(changed_key: str) -> None:
        if changed_key == "is_extended":
            form.validate("received_on")

    if is_new:
        form.add("name", _("Requester"), requester_field, 6, required=True, check=_describe_requester)
    form.add("kind", _("Request"), EnumField(DataSubjectRight, get_choice_labels(DataSubjectRight)), 6 if is_new else 7)
    received = DateEdit(DateTense.PAST, today=today)
    form.add("received_on", _("Received on"), received, 5, required=True, check=build_deadline_hint)

    form.add_text(
        "email",
        _("Reply e-mail"),
        span=7 if is_new else 5,
        check=make_field_validator(check_email),
        help=_("If different from the one on the record"),
    )
    form.add_text(
        "identity",
        _("Identity check"),
        span=12 if is_new else 7,
        help=_("For example: usual e-mail address, identity card"),
    )

    if not is_new:
        form.add_date("answered_on", _("Answered on"), tense=DateTense.PAST, span=5)
        form.add_text("answer", _("Answer given"), span=7)
        form.add_checkbox("is_extended", _("Extension"), text=_("The person was told of a two-month extension"))
        form.changed.connect(refresh_deadline_hint)


def open_data_request_dialog(
    page: Any,
    people: Sequence[DataSubjectRow],
    *,
    person: DataSubjectRow | None = None,
    row: DataRequestRow | None = None,
) -> FormDialog:
    """Open a dialog to add a GDPR request by ``person`` or one of ``people``, or to edit ``row``."""
    context = page.context
    form = FormWidget(context)
    privacy = context.opened.privacy
    choices = (NameChoice(known, known.name, format_requester(known), known.number) for known in people)
    requester_field = NamePicker(choices, Outsiders.AS_TYPED)
    _add_request_fields(form, requester_field, context.today, is_new=row is None)

    def build_command(values: dict[str, Any]) -> SaveDataRequest:
        if row is not None:
            return SaveDataRequest(id=row.id, version=row.version, person_id=row.person_id, name=row.name, **values)

        requester = requester_field.known_value()
        if requester is None:
            return SaveDataRequest(person_id=None, **values)

        values = values | {"name": requester.name}
        if not requester.has_record and not values["email"]:
            values["email"] = requester.email  # a person without a record is later matched by name and e-mail
        return SaveDataRequest(person_id=requester.id, **values)

    if row:
        draft_name = f"data-request:{row.id}"
    else:
        draft_name = f"data-request:new:{person.id if person else ''}"
    dialog = FormDialog(
        page,
        form,
        title=_("New request") if row is None else _("Request of {name}", name=row.name),
        verb=_("Record the request") if row is None else _("Save"),
        make=build_command,
        send=privacy.save_request,
        size=QSize(720, 400 if row is None else 500),
        draft_name=draft_name,
    )

    if row is None:
        requester = next((known for known in people if person and known.id == person.id), None)
        dialog.begin({"name": requester, "received_on": context.today()})
    else:
        _add_delete_button(context, dialog, row.id)
        dialog.begin({key: getattr(row, key) for key in form.fields})
    form.validate("received_on")
    return dialog


def _add_delete_button(context: UiContext, dialog: FormDialog, request_id: int) -> None:
    privacy = context.opened.privacy

    def remove() -> None:
        act(
            context,
            lambda _progress: privacy.remove_request(request_id),
            on_done=dialog.finish,
            on_refused=dialog.show_error,
            owner=dialog,
        )

    dialog.footer.insertWidget(0, button(_("Delete the request"), "quiet", icon="trash", on=remove))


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
        namesakes = [person for person in namesakes if person.email == row.email.casefold()] or namesakes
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
