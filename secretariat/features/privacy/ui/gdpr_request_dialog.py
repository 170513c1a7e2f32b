"""Record a GDPR request and its answer in a dialog."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.core import locale_formatting
from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _, get_choice_labels
from secretariat.core.identifier_validation import check_email
from secretariat.core.text_normalization import is_same_name
from secretariat.features.privacy.commands import SaveDataRequest
from secretariat.features.privacy.rows import DataRequestRow, DataSubjectRow
from secretariat.features.privacy.rules import DataSubjectRight, compute_answer_deadline
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import EnumField
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator


class RequesterField(QLineEdit):
    """Enter a known person, with completion, or any other name, since anybody may ask."""

    def __init__(self, people: Sequence[DataSubjectRow]) -> None:
        super().__init__()
        self._people = {format_requester(person): person for person in people}
        self.setCompleter(make_completer(list(self._people), self))

    def find_matches(self) -> list[DataSubjectRow]:
        """Return the people whose label or full name equals the typed text."""
        text = self.text().strip()
        chosen = self._people.get(text)
        return [chosen] if chosen else [person for person in self._people.values() if is_same_name(text, person.name)]

    def check(self, _text: object) -> tuple[str, str] | None:
        """Return the (level, message) hint that shows which person was recognised."""
        matches = self.find_matches()
        if len(matches) > 1:
            return "error", _("Several people answer to “{text}”: choose one in the list.", text=self.text().strip())
        if matches:
            return "ok", " · ".join(filter(None, (matches[0].standing, matches[0].organisation, matches[0].email)))
        return "warning", _("The file knows nobody of this name: the request is noted all the same.")


def format_requester(person: DataSubjectRow) -> str:
    """Format a name with the e-mail or organisation that distinguishes it from namesakes."""
    return " — ".join(filter(None, (person.name, person.email or person.organisation)))


def open_data_request_dialog(
    page: Any,
    people: Sequence[DataSubjectRow],
    *,
    person: DataSubjectRow | None = None,
    row: DataRequestRow | None = None,
) -> FormDialog:
    """Open a dialog to add a GDPR request by ``person`` or one of ``people``, or to edit ``row``."""
    context = page.context
    form = FormWidget()
    privacy, requester_field = context.opened.privacy, RequesterField(people)

    def build_deadline_hint(day: Any) -> tuple[str, str] | None:
        last = compute_answer_deadline(day, is_extended=row is not None and form.value("is_extended")) if day else None
        return ("ok", _("To answer by {date}", date=locale_formatting.format_date(last))) if last else None

    if row is None:
        form.add("name", _("Who asks"), requester_field, 6, required=True, check=requester_field.check)
    form.add(
        "kind", _("Request"), EnumField(DataSubjectRight, get_choice_labels(DataSubjectRight)), 6 if row is None else 7
    )
    received = DateEdit(DateTense.PAST, today=context.today)
    form.add("received_on", _("Received on"), received, 5, required=True, check=build_deadline_hint)
    form.add(
        "email",
        _("Answer at"),
        QLineEdit(),
        7 if row is None else 5,
        check=make_field_validator(check_email),
        help=_("If not at the address that is known"),
    )
    form.add(
        "identity",
        _("How the identity was checked"),
        QLineEdit(),
        12 if row is None else 7,
        help=_("For example: wrote from the usual address, showed a card"),
    )
    if row is not None:
        form.add("answered_on", _("Answered on"), DateEdit(DateTense.PAST, today=context.today), 5)
        form.add("answer", _("Answer given"), QLineEdit(), 7)
        form.add("is_extended", _("More time"), QCheckBox(_("Was told that the answer takes two more months")))
        form.changed.connect(lambda key: key == "is_extended" and form.validate("received_on"))

    def build_command(values: dict[str, Any]) -> SaveDataRequest:
        if row is not None:
            return SaveDataRequest(id=row.id, version=row.version, person_id=row.person_id, name=row.name, **values)
        requester = next(iter(requester_field.find_matches()), None)
        if requester is not None:  # a person without a record is later matched by name and e-mail
            values = values | {
                "name": requester.name,
                "email": values["email"] or (requester.email if requester.id < 0 else ""),
            }
        return SaveDataRequest(person_id=requester.id if requester else None, **values)

    dialog = FormDialog(
        page,
        form,
        title=_("New request") if row is None else _("Request of {name}", name=row.name),
        verb=_("Note the request") if row is None else _("Save"),
        make=build_command,
        send=privacy.save_request,
        size=QSize(720, 400 if row is None else 500),
        draft_name=f"data-request:{row.id}" if row else f"data-request:new:{person.id if person else ''}",
    )
    if row is not None:

        def remove() -> None:
            act(
                context,
                lambda _progress: privacy.remove_request(row.id),
                on_done=dialog.finish,
                on_refused=dialog.show_error,
                owner=dialog,
            )

        dialog.footer.insertWidget(0, button(_("Noted by mistake"), "quiet", icon="trash", on=remove))
    defaults = {"name": format_requester(person) if person else "", "received_on": context.today()}
    dialog.begin({key: getattr(row, key) for key in form.fields} if row is not None else defaults)
    form.validate("received_on")
    return dialog
