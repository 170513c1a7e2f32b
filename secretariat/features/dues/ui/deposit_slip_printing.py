"""Preview and print a cheque deposit slip."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.ui.context import UiContext


def print_deposit_slip(context: UiContext, owner: QWidget, slip_id: int, number: str) -> None:
    """Preview both copies of a cheque deposit slip, for printing or saving."""
    from secretariat.ui.pdf_output import preview_print

    app = context.opened
    title = _("Cheque deposit slip {number}", number=number)
    preview_print(
        context,
        owner,
        lambda target, _progress: app.dues.write_deposit_slip(slip_id, target, app.association.logo()),
        title=title,
        file_name=f"{number}.pdf",
        progress_title=title,
    )
