"""Show how a payment is split among open dues, and offer to keep any excess as credit."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QLabel, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.features.dues.rows import OpenDue, PaymentDraft
from secretariat.features.dues.rules import ZERO, PaymentSplit, split_payment
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import Pill, clear_layout, column, label, row
from secretariat.ui.widgets.layout_containers import Panel


class _AllocationLine(QWidget):
    """Show one due with its part of the payment and its remaining balance."""

    ticked = Signal()

    def __init__(self, due: OpenDue, *, can_untick: bool, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.due = due
        self.box = QCheckBox(self)
        self.box.setChecked(True)
        self.box.setVisible(can_untick)
        self.box.setAccessibleName(_("Pay {reference}", reference=due.reference))
        self.box.toggled.connect(lambda _on: self.ticked.emit())
        self.part = label("", "strong")
        self.rest = label("", "strong")
        self.setLayout(
            row(
                self.box,
                Pill(due.reference, small=True),
                label(due.label, "small"),
                None,
                self.part,
                4,
                self.rest,
                spacing=6,
            )
        )

    def show_allocation(self, part: Decimal, currency: str) -> None:
        """Show the amount allocated to the due and the remaining balance."""
        rest = self.due.charge.balance - part
        self.part.setText(format_money(part, currency) if part else "—")
        self.rest.setText(format_money(rest, currency))
        set_prop(self.rest, tone="" if rest else "ok")


class AllocationCard(Panel):
    """Show a member's open dues, oldest first; unticked dues receive no part of the payment."""

    changed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("soft", margins=(12, 6, 12, 6), spacing=4, parent=parent)
        self._draft: PaymentDraft | None = None
        self._amount: Decimal | None = None
        self._lines: list[_AllocationLine] = []
        self._balance_header: QLabel = label(_("Left after"), "small")
        self.add(row(label(_("Allocated to"), "small"), None, self._balance_header))
        self._box = column(spacing=0)
        self.add(self._box)
        self.hint_label = label("", "small", wrap=True)
        self.add(self.hint_label)
        self.keep_credit_box = QCheckBox()
        self.keep_credit_box.toggled.connect(lambda _on: self.changed.emit())
        self.add(self.keep_credit_box)
        self.keep_credit_box.hide()

    def set_draft(self, draft: PaymentDraft | None) -> None:
        """Show a member's open dues, or hide the card for None; unticked dues stay unticked."""
        unticked = {line.due.charge.id for line in self._lines if not line.box.isChecked()}
        self._draft = draft
        clear_layout(self._box)
        self.setVisible(draft is not None)
        if draft is None:
            self._lines, self._amount = [], None
            return
        self._lines = [_AllocationLine(due, can_untick=len(draft.dues) > 1) for due in draft.dues]
        for line in self._lines:
            line.box.setChecked(line.due.charge.id not in unticked)
            line.ticked.connect(self._update_split)
            self._box.addWidget(line)
        hint = "" if draft.dues else _("Nothing is owed: what is paid can be kept as credit.")
        if draft.credit:
            hint = " ".join((hint, _("Credit: {amount}.", amount=format_money(draft.credit, draft.currency)))).strip()
        self.hint_label.setText(hint)
        self.hint_label.setVisible(bool(hint))
        self._balance_header.setVisible(bool(draft.dues))
        self.keep_credit_box.setChecked(False)
        self.set_amount(self._amount)

    def set_amount(self, amount: Decimal | None) -> None:
        """Set the payment amount and recompute its split among the dues."""
        self._amount = amount
        self._update_split()

    def compute_split(self) -> PaymentSplit:
        """Split the payment amount among the ticked dues, oldest first."""
        charges = [line.due.charge for line in self._lines if line.box.isChecked()]
        return split_payment(self._amount or ZERO, charges)

    def get_manual_allocation(self) -> Mapping[int, Decimal] | None:
        """Return the amounts by due id if a due was unticked, or None for the default allocation."""
        return None if all(line.box.isChecked() for line in self._lines) else self.compute_split().parts

    @property
    def excess(self) -> Decimal:
        """Return the part of the payment that exceeds the ticked dues."""
        return self.compute_split().rest

    def _update_split(self) -> None:
        if self._draft is None:
            return
        split = self.compute_split()
        for line in self._lines:
            line.show_allocation(split.parts.get(line.due.charge.id, ZERO), self._draft.currency)
        self.keep_credit_box.setVisible(split.rest > 0)
        self.keep_credit_box.setText(_("Keep {rest} as credit", rest=format_money(split.rest, self._draft.currency)))
        self.changed.emit()
