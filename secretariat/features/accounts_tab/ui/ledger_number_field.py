"""Add the accountant's number to the form of an account or a category."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtWidgets import QLineEdit

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import button, wrap_layout
from secretariat.ui.widgets.basic_controls import row as build_row
from secretariat.ui.widgets.validated_form_grid import FormWidget


def add_ledger_number(form: FormWidget, number: str) -> Callable[[], str]:
    """Add the number that the accountant uses, behind a link.

    Returns a function that reads the number, or gives an empty text if it is unchanged.
    """
    read = form.add_text("ledger_number", _("Number in the accountant’s file"), number)
    field = form.fields["ledger_number"]

    def reveal() -> None:
        field.show()
        more.hide()

    more = button(_("More options"), "link", on=reveal)
    form.add_widget(wrap_layout(build_row(more, None)))
    field.hide()
    form.get_control("ledger_number", QLineEdit).textChanged.connect(reveal)  # a draft was restored
    return lambda: "" if read() == number else read()
