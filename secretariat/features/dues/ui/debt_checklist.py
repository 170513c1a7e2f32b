"""Let the user tick the seasons, places and housemates' dues that a payment is for."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.features.dues.rows.payments import OpenDue, PaymentDraft
from secretariat.features.dues.rules.settlement import PaymentSplit
from secretariat.features.dues.ui.payment_entry import TickedDebts
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    clear_layout,
    column,
    label,
    row,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel


class _AllocationLine(QWidget):
    """Show one due with its part of the payment and its remaining balance."""

    ticked = Signal()

    def __init__(self, due: OpenDue, *, can_untick: bool, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.due = due
        self.box = QCheckBox(self)
        self.box.setVisible(can_untick or not due.is_proposed)
        name = f"{due.label} · {due.housemate}" if due.housemate else due.label
        self.box.setAccessibleName(_("Pay {reference}", reference=name))
        self.setToolTip(due.reference)
        self.box.toggled.connect(lambda _on: self.ticked.emit())

        self.part_label = label("", "strong")
        self.rest_label = label("", "strong")
        self.setLayout(row(self.box, (ElidedLabel(name, "small"), 1), self.part_label, 4, self.rest_label, spacing=6))

    def show_allocation(self, part: Decimal, balance: Decimal, currency: str) -> None:
        """Show the amount allocated to the due and the remaining balance."""
        rest = balance - part
        self.part_label.setText(format_money(part, currency) if part else "—")
        is_owed = part > 0 or self.due.charge.is_stored  # a season to renew is no debt until it is paid for
        self.rest_label.setText(format_money(rest, currency) if is_owed else "")
        set_prop(self.rest_label, tone="" if rest else "ok")


def _build_hint(draft: PaymentDraft, member_dues: Sequence[OpenDue]) -> str:
    """Say that a member owes nothing, has credit, or would renew for others too; empty if none of these."""
    sentences = []
    if not member_dues and not draft.others:
        sentences.append(_("This member owes nothing."))
    if draft.credit:
        sentences.append(_("Credit: {amount}.", amount=format_money(draft.credit, draft.currency)))

    names = {id_: name for due in member_dues for id_, name in due.enrollees.items() if id_ != draft.party_id}
    if names:
        sentences.append(_("Renewing also enrols {names}.", names=format_list(list(names.values()))))
    return " ".join(sentences)


class DebtChecklist(Panel):
    """Show a payer's open dues, oldest first, then places and sales; unticked ones get no part of the payment."""

    ticked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("soft", margins=(12, 6, 12, 6), spacing=4, parent=parent)
        self._draft: PaymentDraft | None = None
        self._lines: list[_AllocationLine] = []
        self._pending_choices: dict[int, bool] = {}

        self._balance_header = label(_("Balance after"), "small")
        self.add(row(label(_("Allocated to"), "small"), None, self._balance_header))
        self._box = column(spacing=0)
        self.add(self._box)
        self.hint_label = label("", "small", wrap=True)
        self.add(self.hint_label)
        self.hide()

    def set_draft(self, draft: PaymentDraft | None) -> None:
        """Show a member's open dues, or hide the card for None; what the user ticked or unticked stays so."""
        is_same_payer = self._draft is not None and draft is not None and self._draft.party_id == draft.party_id
        choices = self.get_choices() if is_same_payer else self._pending_choices
        self._pending_choices = {}
        self._draft = draft

        clear_layout(self._box)
        if draft is None:
            self._lines = []
            return

        member_dues = [due for due in draft.dues if not due.housemate]
        housemates = sorted((due for due in draft.dues if due.housemate), key=lambda due: due.charge.year)
        debts = (*member_dues, *draft.others, *housemates)
        self._lines = [_AllocationLine(due, can_untick=len(debts) > 1) for due in debts]
        for line in self._lines:
            line.box.setChecked(choices.get(line.due.charge.id, line.due.is_proposed))
            line.ticked.connect(self.ticked)
            self._box.addWidget(line)

        hint = _build_hint(draft, member_dues)
        self.hint_label.setText(hint)
        self.hint_label.setVisible(bool(hint))
        self._balance_header.setVisible(bool(debts))

    def get_choices(self) -> dict[int, bool]:
        """Return the ticks that the user changed, by debt id."""
        changed = (line for line in self._lines if line.box.isChecked() != line.due.is_proposed)
        return self._pending_choices | {line.due.charge.id: line.box.isChecked() for line in changed}

    def set_choices(self, choices: dict[int, bool]) -> None:
        """Tick or untick debts, now or once they are loaded."""
        if self._draft is None:
            self._pending_choices = choices
        for line in self._lines:
            line.box.setChecked(choices.get(line.due.charge.id, line.due.is_proposed))

    def _list_ticked(self) -> list[OpenDue]:
        """List the ticked dues.

        Each season to renew was loaded with the member's whole credit deducted. Only the first ticked can use that
        credit, so it is added back to the following ones.
        """
        dues = []
        used_credit = ZERO
        for due in (line.due for line in self._lines if line.box.isChecked()):
            added_back = ZERO
            if due.charge.is_expected and not due.housemate:
                added_back = min(used_credit, due.charge.paid)
                used_credit += due.charge.paid - added_back
            charge = replace(due.charge, paid=due.charge.paid - added_back)
            dues.append(replace(due, charge=charge, expected=due.expected + added_back))
        return dues

    def value(self) -> TickedDebts | None:
        """Return what is ticked, or None if no debts are listed."""
        if self._draft is None:
            return None
        dues = self._list_ticked()
        # A season that leaves the credit to another is paid last, even if the amount is exactly its own.
        first_ids = tuple(line.due.charge.id for line in self._lines if line.due in dues and not line.due.housemate)
        return TickedDebts(dues=tuple(dues), first_ids=first_ids, owed=self._draft.owed)

    def show_split(self, split: PaymentSplit) -> None:
        """Show what each debt receives, and what is then left to pay on it."""
        if self._draft is None:
            return
        ticked = {due.charge.id: due.charge for due in self._list_ticked()}
        for line in self._lines:
            charge = ticked.get(line.due.charge.id, line.due.charge)
            line.show_allocation(split.parts.get(charge.id, ZERO), charge.balance, self._draft.currency)
