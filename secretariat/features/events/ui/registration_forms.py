"""Show the form that edits a registration."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.core import locale_formatting
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.core.text_normalization import name_key
from secretariat.features.events.commands.tickets import (
    EditRegistration,
    RenameReason,
)
from secretariat.features.events.rows.events import EventDetail, RegistrationRow
from secretariat.features.events.rules.form_answers import find_form_answer, list_form_questions
from secretariat.features.events.rules.participant_import.directory_index import KnownEmployers
from secretariat.features.events.rules.tickets import YES, ZERO, TicketChoice, is_affirmative_answer
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget

_LONGEST_LABEL = 40
_OPTION_PREFIX = "option_"  # the key of a question's field is this, then the question's position
_FRAME_HEIGHT = 190
_LINE_HEIGHT = 66


class _RegistrationForm:
    """Edit a registration; the price follows the ticket type and options until the user types one."""

    def __init__(
        self, detail: EventDetail, row: RegistrationRow, today: Callable[[], date], employers: KnownEmployers | None
    ) -> None:
        self._row = row
        self._prices = detail.prices
        self._answers = dict(row.options)
        self._is_price_typed = False
        self._questions = list_form_questions(
            detail.ticket_choices, (dict(registration.options) for registration in detail.registrations)
        )
        self.values: dict[str, Any] = {
            "name": row.name,
            "email": row.email,
            "note": row.note,
            "ticket_type": row.ticket_type,
            "price": row.price,
            "registered_on": min(row.registered_at.date(), detail.row.starts_on),
        }

        self.form = FormWidget()
        self._add_person_fields(employers)
        self._add_options(detail)
        self._add_price_fields(detail)
        self.form.add("registered_on", _("Registration date"), DateEdit(DateTense.PAST, today=today), 6)
        self.form.changed.connect(self._on_field_changed)

    def _add_person_fields(self, employers: KnownEmployers | None) -> None:
        form = self.form
        form.add_text("name", _("Name"), span=6, required=True)
        if employers is not None:
            names = (firm.name for firm in employers.index.firms_by_id.values())
            check = partial(self._describe_employer, employers)
            form.add_text("organisation_name", _("Organisation"), span=6, suggestions=names, check=check)
            self.values["organisation_name"] = self._row.organisation_name

        if self._row.person_id is not None:
            reasons = (
                (None, _("To choose")),
                (RenameReason.MISSPELT, _("It was misspelt: correct their record too")),
                (RenameReason.REPLACED, _("Somebody else comes in their place")),
            )
            form.add("renaming", _("Why does the name change?"), ComboField(reasons)).hide()

        form.add_text("email", _("E-mail"), span=6)
        form.add_text("note", _("Notes"), span=6)

    def _add_price_fields(self, detail: EventDetail) -> None:
        # The registration's ticket type is offered even if the event no longer has it.
        row = self._row
        ticket_types = {row.ticket_type: row.ticket_type} if row.ticket_type else {}
        ticket_types |= {
            ticket_type.name: _format_with_price(ticket_type, detail) for ticket_type in self._prices.ticket_types
        }
        if ticket_types:
            self.form.add(
                "ticket_type", _("Ticket type"), ComboField([("", _("Member or guest")), *ticket_types.items()]), 6
            )

        price = PriceEdit(currency=get_currency(detail.currency))
        price.set_taxation(detail.taxation)
        price.setPlaceholderText(_("Member or guest price, as applicable"))
        paid = _("paid {amount}", amount=locale_formatting.format_money(row.paid, detail.currency)) if row.paid else ""
        self.form.add("price", _("Price"), price, 6, help=paid)

    def _describe_employer(self, employers: KnownEmployers, name: str) -> tuple[str, str]:
        """Return the (state, message) that says which organisation the name will be linked to on saving."""
        firm = employers.index.find_firm(name)
        if name == self._row.organisation_name:  # an unchanged name keeps its link
            firm_id = self._row.organisation_id
            firm = None if firm_id is None else employers.index.firms_by_id.get(firm_id)

        if firm is None:
            return "warning", _("Not recognised as a member.")
        if firm.id not in employers.member_ids:
            return "warning", _("{name} is not a member on the day of the event.", name=firm.name)
        return "ok", _("Member recognised: {name}", name=firm.name)

    def _add_options(self, detail: EventDetail) -> None:
        priced = {option.name: option for option in self._prices.options if option.price}
        for index, question in enumerate(self._questions):
            answer = find_form_answer(question, self._answers)
            key = f"{_OPTION_PREFIX}{index}"
            if question in priced:
                text = _format_with_price(priced[question], detail).replace("&", "&&")
                self.form.add(key, _("Option"), QCheckBox(text), 6).control.setAccessibleName(question)
            else:
                title = question if len(question) < _LONGEST_LABEL else f"{question[:_LONGEST_LABEL]}…"
                self.form.add(key, title, QLineEdit(), 6).setToolTip(question)
            self.values[key] = is_affirmative_answer(answer) if question in priced else answer

    def _collect_answers(self, values: Mapping[str, Any]) -> dict[str, str]:
        answers = {}
        for index, question in enumerate(self._questions):
            answer = values[f"{_OPTION_PREFIX}{index}"]
            if isinstance(answer, bool):
                answer = _get_checkbox_answer(answer, find_form_answer(question, self._answers))
            answers[self._find_stored_spelling(question)] = answer
        return answers

    def _find_stored_spelling(self, question: str) -> str:
        """Return a question as the registration's own answers spell it."""
        return next((stored for stored in self._answers if name_key(stored) == name_key(question)), question)

    def _on_field_changed(self, key: str) -> None:
        values = self.form.values()
        if "renaming" in values:
            self.form.fields["renaming"].setVisible(values["name"] != self._row.name)
        if "organisation_name" in values:
            self.form.validate("organisation_name")

        if key == "price":
            self._is_price_typed = True
        if self._is_price_typed:
            return

        price = None
        base_price = self._find_base_price(values)
        if base_price is not None:
            price = max(ZERO, base_price + self._prices.compute_options_price(self._collect_answers(values)))
        set_control_value(self.form.fields["price"].control, price)

    def _find_base_price(self, values: Mapping[str, Any]) -> Decimal | None:
        """Return the price without options; None if it is the member or guest price, which saving will tell."""
        row = self._row
        prices = self._prices
        if values.get("ticket_type", "") != row.ticket_type:
            ticket_type = prices.find_ticket_type(values["ticket_type"])
            return ticket_type.price if ticket_type else None

        base_price = row.price - prices.compute_options_price(self._answers)
        is_renamed = name_key(values["name"]) != name_key(row.name)
        is_other_person = is_renamed and values.get("renaming") != RenameReason.MISSPELT
        is_other_firm = values.get("organisation_name", row.organisation_name) != row.organisation_name
        is_standard_price = not row.ticket_type and base_price in (prices.member, prices.guest)
        if (is_other_person or is_other_firm) and is_standard_price and prices.member != prices.guest:
            return None
        return base_price

    def build_command(self, values: dict[str, Any]) -> EditRegistration:
        """Build the command that edits the registration from the form's values."""
        arguments = {key: value for key, value in values.items() if not key.startswith(_OPTION_PREFIX)}
        arguments.setdefault("organisation_name", self._row.organisation_name)
        arguments["renaming"] = RenameReason(arguments["renaming"]) if arguments.get("renaming") else None
        return EditRegistration(
            registration_id=self._row.id, version=self._row.version, options=self._collect_answers(values), **arguments
        )

    def begin(self, dialog: FormDialog) -> None:
        """Open the dialog with the focus on the name, which is corrected most often."""
        dialog.begin(self.values)
        self._is_price_typed = self.form.value("price") != self._row.price
        self._on_field_changed("")
        self.form.focus("name")


def _get_checkbox_answer(is_checked: bool, former_answer: str) -> str:
    """Return the answer to store for an option's check box; an unchanged box keeps the former wording."""
    if is_checked == is_affirmative_answer(former_answer):
        return former_answer
    return _(YES) if is_checked else ""


def open_registration_form(
    page: Page, detail: EventDetail, row: RegistrationRow, employers: KnownEmployers | None
) -> None:
    """Open the form that edits a registration. Without ``employers``, it has no field for the organisation."""
    editor = _RegistrationForm(detail, row, page.context.today, employers)
    dialog = FormDialog(
        page,
        editor.form,
        title=_("Registration of {name}", name=row.name),
        subtitle=detail.row.title,
        verb=_("Save"),
        make=editor.build_command,
        send=page.context.opened.tickets.edit_registration,
        size=compute_dialog_size(editor.form, fields_per_row=2),
        draft_name=f"registration:{row.id}",
    )
    editor.begin(dialog)


def compute_dialog_size(form: FormWidget, fields_per_row: int) -> QSize:
    """Return a size that fits all the rows of a form, plus one."""
    return QSize(680, _FRAME_HEIGHT + _LINE_HEIGHT * (len(form.fields) // fields_per_row + 1))


def _format_with_price(ticket_choice: TicketChoice, detail: EventDetail) -> str:
    return f"{ticket_choice.name} · {locale_formatting.format_money(ticket_choice.price, detail.currency)}"
