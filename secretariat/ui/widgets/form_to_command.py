"""Validate a form, build a command from its values, and show errors on its fields."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent

from secretariat.core.errors import UserError, ValidationError

if TYPE_CHECKING:
    from secretariat.ui.widgets.validated_form_grid import FormWidget


def build_command_from_form(
    form: FormWidget,
    make: Callable[[dict[str, Any]], Any],
    *,
    on_refused: Callable[[UserError], object],
    on_invalid: Callable[[], object] = lambda: None,
) -> Any:
    """Validate a form and return ``make(values)``, or None on failure.

    An invalid field calls ``on_invalid`` and gets the focus. A ``UserError`` from ``make`` goes to ``on_refused``.
    """
    form.validate_all()
    form.flag_draft_conflicts()
    if invalid := form.invalid_keys():
        on_invalid()
        form.focus(invalid[0])
        return None

    try:
        return make(form.values())
    except UserError as error:
        on_refused(error)
        return None


def show_field_errors(form: FormWidget, user_error: UserError) -> bool:
    """Show a ``ValidationError`` next to the fields that it names; return whether any was shown."""
    if not isinstance(user_error, ValidationError):
        return False

    is_any_shown = False
    for key, error in user_error.errors.items():
        if form.set_error(key, str(error)):
            is_any_shown = True
    return is_any_shown


def is_submit_key(event: QKeyEvent) -> bool:
    """Return whether a key press is Ctrl+Enter, which submits a form from anywhere."""
    control = event.modifiers() & Qt.KeyboardModifier.ControlModifier
    return event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and bool(control) and not event.isAutoRepeat()
