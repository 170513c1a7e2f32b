"""Add, edit or delete a request that a person makes about their data."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import QSize

from secretariat.core import locale_formatting
from secretariat.core.date_parsing import DateTense
from secretariat.core.email_validation import check_email
from secretariat.core.i18n import _, get_choice_labels
from secretariat.core.locale_formatting import join_details
from secretariat.core.name_matching import NameChoice
from secretariat.features.privacy.commands import SaveDataRequest
from secretariat.features.privacy.rows import DataRequestRow, DataSubjectRow
from secretariat.features.privacy.rules.data_rights import DataSubjectRight, compute_answer_deadline
from secretariat.features.privacy.ui.section_base import PrivacySection
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.combo_field import EnumField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.name_picker import NamePicker, Outsiders
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator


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
    def build_deadline_hint(day: date | None) -> tuple[str, str] | None:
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
    page: PrivacySection,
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

    if row is None:
        draft_name = f"data-request:new:{person.id if person else ''}"
    else:
        draft_name = f"data-request:{row.id}"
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
