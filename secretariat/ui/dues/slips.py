"""A slip on paper."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.ui.context import UiContext


def print_slip(context: UiContext, owner: QWidget, slip_id: int, number: str) -> None:
    """Show its two copies, to print or to keep."""
    from secretariat.ui.printing import preview_print

    app, title = context.opened, _("Cheque deposit slip {number}", number=number)
    preview_print(
        context,
        owner,
        lambda target, _progress: app.dues.write_slip(slip_id, target, app.association.logo()),
        title=title,
        file_name=f"{number}.pdf",
        waiting=title,
    )
