"""Ask whether a payment that looks like a duplicate is another one."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtWidgets import QWidget

from secretariat.core.errors import DuplicatePaymentError
from secretariat.core.i18n import _

if TYPE_CHECKING:
    from secretariat.ui.context import UiContext


def confirm_duplicate_payment(context: UiContext, parent: QWidget, error: DuplicatePaymentError) -> bool:
    """Ask the user whether to record a payment that looks like a duplicate."""
    return context.ask(parent, _("Is this another payment?"), str(error), verb=_("Record it anyway"))
