"""Show the form for an event's ticket types and options."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.errors import ValidationError
from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.core.text_normalization import name_key
from secretariat.features.events.commands.tickets import (
    SetTicketTypes,
)
from secretariat.features.events.rows.events import EventDetail
from secretariat.features.events.rules.tickets import (
    ZERO,
    TicketChoice,
)
from secretariat.features.events.ui.registration_forms import compute_dialog_size
from secretariat.features.ledger.ui.shared.price_fields import PriceEdit
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget

_EMPTY_LINES = 3


def open_ticket_types_form(page: Page, detail: EventDetail, late_pay_as_guests: bool) -> None:
    """Open the form of an event's ticket types and options, with empty lines for new ones."""
    form = FormWidget()
    values = dict[str, Any](late=late_pay_as_guests)
    # Keyed by name, so that a draft still finds its line after a colleague adds or removes another.
    lines = {f"of_{name_key(existing.name)}": existing for existing in detail.ticket_choices}
    lines |= {str(index): TicketChoice("") for index in range(_EMPTY_LINES)}

    for line_key, ticket_choice in lines.items():
        name = QLineEdit()
        name.setPlaceholderText(_("Lunch, Student…") if line_key == "0" else "")
        form.add(f"name_{line_key}", _("Name"), name, 4)
        kinds = ComboField([(False, _("Option, added to the price")), (True, _("Ticket type, instead of the price"))])
        form.add(f"is_ticket_type_{line_key}", _("Nature"), kinds, 5)
        price = PriceEdit(currency=get_currency(detail.currency))
        price.set_taxation(detail.taxation)
        form.add(f"price_{line_key}", _("Price"), price, 3)
        values |= {
            f"name_{line_key}": ticket_choice.name,
            f"is_ticket_type_{line_key}": ticket_choice.is_ticket_type,
            f"price_{line_key}": ticket_choice.price or None,
        }

    form.add_checkbox("late", _("For all events"), text=_("Members who are late with their dues pay the guest price"))

    def build_command(typed: dict[str, Any]) -> SetTicketTypes:
        ticket_choices = (
            TicketChoice(
                typed[f"name_{line_key}"], typed[f"price_{line_key}"] or ZERO, typed[f"is_ticket_type_{line_key}"]
            )
            for line_key in lines
        )
        try:
            return SetTicketTypes(
                event_id=detail.row.id,
                ticket_choices=tuple(ticket_choices),
                late_pay_as_guests=typed["late"],
                previous=(detail.ticket_choices, late_pay_as_guests),
            )
        except ValidationError as error:
            # The command names a field by the rank of its line, and the form by its key.
            keys = {}
            for rank, line_key in enumerate(lines):
                keys[f"name_{rank}"] = f"name_{line_key}"
                keys[f"price_{rank}"] = f"price_{line_key}"
            raise ValidationError({keys[key]: field_error for key, field_error in error.errors.items()}) from error

    FormDialog(
        page,
        form,
        title=_("Ticket types and options"),
        verb=_("Save"),
        make=build_command,
        size=compute_dialog_size(form, 3) + QSize(130 if detail.taxation else 0, 0),
        subtitle=_("Add prices other than those for members and guests. Unpaid places follow a change of price."),
        send=page.context.opened.tickets.set_ticket_types,
        draft_name=f"offers:{detail.row.id}",
    ).begin(values)
