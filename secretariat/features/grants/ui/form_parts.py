"""Build the fields, checks and buttons that the forms of a grant share."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtWidgets import QLineEdit

from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import name_key
from secretariat.features.grants.rows import GrantsOverview
from secretariat.features.ledger.ui.shared.pickers import AccountComboBox
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.validated_form_grid import FieldCheck

PERCENT_ERROR = N_("Type a whole percentage, from 1 to 100.")


def build_name_completion_field(existing_names: Sequence[str], name: str) -> QLineEdit:
    """Build a text field that autocompletes existing names. Tab accepts a sole match."""
    field = QLineEdit()
    field.setCompleter(make_completer(existing_names, field, name, is_closed=True))
    return field


def build_new_name_check(existing_names: Sequence[str], message: str) -> FieldCheck:
    """Build a field check that flags an unknown name, because a typo would create a duplicate."""
    names = {name_key(name): name for name in existing_names}

    def check(typed: str) -> tuple[str, str] | None:
        if not names or name_key(typed) in names:
            return None
        if near := next((name for key, name in names.items() if name_key(typed) in key), None):
            return "warning", _("{new}. Did you mean “{name}”?", new=message, name=near)
        return "help", message

    return check


def add_remove_button(page: Page, dialog: FormDialog, text: str, remove: Callable[[], object]) -> None:
    """Add a button at the left of a form's footer that calls ``remove`` and closes the form."""

    def run_removal() -> None:
        act(
            page.context,
            lambda _progress: remove(),
            on_done=dialog.finish,
            on_refused=dialog.show_error,
            owner=dialog,
        )

    dialog.footer.insertWidget(0, button(text, "danger", icon="trash", on=run_removal))


def build_grant_account_field(overview: GrantsOverview, account_id: int | None = None) -> AccountComboBox:
    """Build the field that chooses one of the association's accounts."""
    field = AccountComboBox([])
    field.set_accounts(overview.accounts, account_id)
    return field
