"""Split a bank line by hand into parts for members or categories (« Répartir autrement »)."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import Currency
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.rules.match_proposal_types import BankLineShare, build_category_share
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.ui.shared.member_search_field import PayerEdit
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    icon_button,
    label,
    make_placeholder_edit,
    row,
    set_shown,
    with_accessible_name,
)
from secretariat.ui.widgets.count_and_money_fields import MoneyEdit
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.tab_key_navigation import set_tab_order


class _ShareEditor(QWidget):
    """Edit one part of a bank line; the amount is entered without a sign."""

    def __init__(self, share: BankLineShare, payers: Sequence[PayerRow], currency: Currency, sign: int) -> None:
        super().__init__()
        self._initial_share, self._sign = share, sign
        options: list[tuple[BankCategory | None, str]] = [(None, _("Payment of dues"))] if sign > 0 else []
        options += (
            (category, _(category.label))
            for category in BankCategory
            if category.allows_amount(Decimal(sign)) or category is share.heading
        )
        self.kind = with_accessible_name(ComboField(options), _("What it is"), width=170)
        self.kind.set_value(share.heading or (None if sign > 0 else BankCategory.OTHER))
        self.member, self.description = (
            with_accessible_name(PayerEdit(), _("Member")),
            make_placeholder_edit(_("In a few words")),
        )
        self.member.set_payers(payers)
        self.member.set_value(share.party_id)
        self.description.setText(share.label)
        self.amount = with_accessible_name(
            MoneyEdit(abs(share.amount) or None, currency=currency), _("Amount"), width=120
        )
        self.remove = icon_button("x", _("Remove this part"))
        self.setLayout(row(self.kind, (self.member, 1), (self.description, 1), self.amount, self.remove))
        self.kind.currentIndexChanged.connect(lambda _index: self._update_visible_fields())
        self._update_visible_fields()

    def _update_visible_fields(self) -> None:
        self.member.setVisible(self.kind.value() is None)
        self.description.setVisible(self.kind.value() is not None)

    def read_share(self) -> BankLineShare | None:
        """Return the entered share, or None without an amount.

        For an invalid field, focuses the field and raises ``UserError``.
        """
        field: QWidget = self.amount
        try:
            if not (amount := self.amount.checked_value()):
                return None
            if (heading := self.kind.value()) is not None:
                registration_id = self._initial_share.registration_id if heading is BankCategory.EVENT else None
                return build_category_share(amount * self._sign, heading, self.description.text())._replace(
                    registration_id=registration_id
                )
            field = self.member
            if (party_id := self.member.checked_value()) is None:
                raise UserError(N_("Choose who pays."))
        except UserError:
            field.setFocus()
            raise
        if party_id == self._initial_share.party_id and amount <= self._initial_share.amount:
            return self._initial_share._replace(amount=amount)
        return BankLineShare(MatchKind.PAYMENT, amount, party_id, name=self.member.text().partition(" · ")[0])


class LineSplitCard(CardPanel):
    """Edit a line's shares, starting from a proposal. ``submitted`` carries them; the service validates them."""

    submitted = Signal(object)
    closed = Signal()

    def __init__(
        self,
        line: ReconciliationLineRow,
        shares: Sequence[BankLineShare],
        payers: Sequence[PayerRow],
        currency: Currency,
    ) -> None:
        super().__init__(_("Share otherwise"), spacing=8)
        self.setProperty("chosen", True)
        self._payers, self._currency = payers, currency
        self._total, self._sign = abs(line.line.amount), 1 if line.line.amount > 0 else -1
        self.parts: list[_ShareEditor] = []
        self._rows, self.rest, self.problem = column(spacing=6), label("", "strong"), ResultStrip("bad")
        self.add_button = button(_("Add a part"), "link", icon="plus", on=self._add_rest)
        self.save = button(_("Match"), "primary", icon="link", on=self._submit)
        self._cancel_button = button(_("Cancel"), on=self.closed.emit)
        self.add(
            self._rows,
            row(self.add_button, None, self.rest),
            self.problem,
            row(self.save, KeyCap("Ctrl+Return"), None, self._cancel_button),
        )
        editable_shares = [share for share in shares if share.party_id or share.heading]
        for share in editable_shares or [BankLineShare(MatchKind.PAYMENT, self._total)]:
            self._add_part(share)

    def take_focus(self) -> None:
        """Focus the first field that needs input."""
        first = self.parts[0]
        (first.member if first.kind.value() is None and first.member.value() is None else first.amount).setFocus()

    def _compute_remainder(self) -> Decimal:
        return self._total - sum((part.amount.value() or 0 for part in self.parts), Decimal(0))

    def _add_part(self, share: BankLineShare) -> None:
        part = _ShareEditor(share, self._payers, self._currency, self._sign)
        self.parts.append(part)
        self._rows.addWidget(part)
        set_shown(part, True)
        part.amount.value_changed.connect(lambda _amount: self._show_remainder())
        part.remove.clicked.connect(lambda: self._remove(part))
        order = [
            field
            for editor in self.parts
            for field in (editor.kind, editor.member, editor.description, editor.amount, editor.remove)
        ]
        set_tab_order(self, (*order, self.add_button, self.save, self._cancel_button))
        self._show_remainder()

    def _add_rest(self) -> None:
        self._add_part(BankLineShare(MatchKind.PAYMENT, max(self._compute_remainder(), Decimal(0))))
        self.parts[-1].kind.setFocus()

    def _remove(self, part: _ShareEditor) -> None:
        self.add_button.setFocus()
        self.parts.remove(part)
        part.hide()
        part.deleteLater()
        self._show_remainder()

    def _show_remainder(self) -> None:
        self.rest.setText(_("Left to share: {amount}", amount=format_money(self._compute_remainder(), self._currency)))
        theme.set_prop(self.rest, tone="warn" if self._compute_remainder() else "ok")
        self.problem.set_result("bad", "")

    def _submit(self) -> None:
        try:
            self.submitted.emit(tuple(filter(None, (part.read_share() for part in self.parts))))
        except UserError as error:
            self.problem.set_result("bad", str(error))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Make Enter move to the next field, add a part for the remainder, or submit if nothing remains."""
        focus = self.focusWidget()
        if event.key() == Qt.Key.Key_Escape:
            self.closed.emit()
        elif is_submit_key(event):
            self.save.click()
        elif event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter) or event.isAutoRepeat():
            return
        elif focus in (self.add_button, self.save, self._cancel_button):
            focus.click()
        elif self.parts and focus is self.parts[-1].amount:
            (self.add_button if self._compute_remainder() > 0 else self.save).click()
        elif later := [after for part, after in zip(self.parts, self.parts[1:], strict=False) if focus is part.amount]:
            later[0].kind.setFocus()
        else:
            self.focusNextChild()
