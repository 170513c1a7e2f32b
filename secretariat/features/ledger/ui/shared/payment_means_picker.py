"""Let the user choose a means of payment: a usual one, or one that the association names, such as Pass'Sport."""

from __future__ import annotations

from collections.abc import Iterable

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, pgettext
from secretariat.features.ledger.commands import SaveAccount
from secretariat.features.ledger.rows.book import AccountRow
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod
from secretariat.ui.actions import submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import button, column, fill_layout, row
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.validated_form_grid import FormWidget


class PaymentMeansPicker(QWidget):
    """Choose a means of payment. A command takes ``method=value()`` and ``account_id=account_id()``.

    A named means is ``PaymentMethod.VOUCHER`` with the account that bears its name.
    """

    value_changed = Signal(object)

    def __init__(self, context: UiContext, *, stretch: bool = True) -> None:
        super().__init__()
        self._context = context
        self._account_id: int | None = None

        self.methods = SegmentedControl(
            [
                (PaymentMethod.TRANSFER, pgettext("means", "Transfer")),
                (PaymentMethod.CHEQUE, pgettext("means", "Cheque")),
                (PaymentMethod.CARD, pgettext("means", "Card")),
                (PaymentMethod.DEBIT, pgettext("means", "Debit")),
                (PaymentMethod.CASH, pgettext("means", "Cash")),
                (PaymentMethod.VOUCHER, pgettext("means", "Other")),
            ],
            name=pgettext("payment", "Method"),
            stretch=stretch,
        )
        self.methods.setProperty("tight", True)

        self.named = ComboField()
        self.named.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.named.setAccessibleName(_("Other means of payment"))
        self.add_button = button(_("Add a means of payment…"), "link", on=self.ask_new_means)

        self._named_row = QWidget()
        self._named_row.setLayout(row((self.named, 1), self.add_button))
        self.setLayout(column(self.methods, self._named_row, spacing=4))
        self.named.hide()
        self._named_row.hide()

        self._query = LiveQuery(self._named_row, context, lambda app: app.ledger.accounts(), self._show_accounts)
        self.methods.chosen.connect(self._on_method_chosen)
        self.named.activated.connect(self._on_named_chosen)

    def value(self) -> PaymentMethod:
        return PaymentMethod(self.methods.current())

    def set_value(self, method: str | None) -> None:
        """Select a payment method; None is ignored."""
        if method is not None:
            self.methods.choose(method)

    def account_id(self) -> int | None:
        """Return the account of the named means; None for a usual means, or until one is chosen."""
        return self._account_id if self.value() is PaymentMethod.VOUCHER else None

    def set_account_id(self, account_id: int | None) -> None:
        """Select a named means, even before the list is loaded."""
        self._account_id = account_id
        self.named.set_value(account_id)

    def ask_new_means(self) -> None:
        dialog = NewPaymentMeansDialog(self, self._context)
        dialog.added.connect(self.set_account_id)
        dialog.open()

    def _show_accounts(self, accounts: Iterable[AccountRow]) -> None:
        options: list[tuple[int | None, str]] = [
            (account.id, account.name)
            for account in accounts
            if account.kind is AccountKind.VOUCHERS and (not account.is_closed or account.id == self._account_id)
        ]
        if len(options) == 1:
            self._account_id, _name = options[0]
        elif options:
            options.insert(0, (None, _("To choose")))
        self.named.set_options(options)
        self.named.set_value(self._account_id)
        self.named.setVisible(bool(options))

    def _on_method_chosen(self) -> None:
        self._named_row.setVisible(self.value() is PaymentMethod.VOUCHER)
        self.value_changed.emit(self.value())

    def _on_named_chosen(self) -> None:
        self._account_id = self.named.value()
        self.value_changed.emit(self.value())


class NewPaymentMeansDialog(ModalDialog):
    """Ask for the name of a means of payment and add it; ``added`` carries the id of its account."""

    added = Signal(object)

    def __init__(self, parent: QWidget, context: UiContext) -> None:
        super().__init__(parent, _("New means of payment"), size=QSize(480, 240))
        self._context = context
        self.name = QLineEdit()
        self.form = FormWidget()
        self.form.add("name", _("Name"), self.name, help=_("For example: Pass’Sport, holiday vouchers."))
        self.form.submitted.connect(self.submit)
        fill_layout(self.body, self.form, None)
        self.add_form_buttons(_("Add"), on=self.submit)
        self.name.setFocus()

    def submit(self) -> None:
        command = build_command_from_form(
            self.form,
            lambda values: SaveAccount(name=values["name"], kind=AccountKind.VOUCHERS),
            on_refused=self._show_error,
        )
        if command is not None:
            save = self._context.opened.ledger.save_account
            submit_form_command(
                self._context, self.form, command, save, on_done=self._finish, on_refused=self._show_error, owner=self
            )

    def _finish(self, account_id: int) -> None:
        self.added.emit(account_id)
        self.accept()

    def _show_error(self, error: UserError) -> None:
        if not show_field_errors(self.form, error):
            self.form.fields["name"].set_state("error", str(error))
