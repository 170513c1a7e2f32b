"""Summarise a payment batch: control total, amount to deposit, waiting cheques and recent deposit slips."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from decimal import Decimal
from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_money,
    format_short_day_month,
    join_details,
)
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.core.tones import OptionalTone
from secretariat.features.dues.rows.deposits import (
    DepositSlipRow,
    HeldCheque,
    PaymentBatchDetail,
    PaymentBatchLine,
    UndepositedCheques,
)
from secretariat.features.dues.rules.control_total import ControlTotalStatus, compare_control_total
from secretariat.features.dues.text.payment_phrases import format_held_cheque
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui import theme
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.design_tokens import ButtonKind
from secretariat.ui.icons import set_icon
from secretariat.ui.kit.side_panel_form import SIDE_PANEL_WIDTH
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    KeyCap,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.inspector_panel import SidePanel, SidePanelSection
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.value_edits import MoneyEdit

_MAX_HELD_CHEQUES = 5
_STATE_TONES: dict[str, OptionalTone] = {"ok": "ok", "warning": "warn", "error": "bad"}


def sum_batch_lines(lines: Sequence[PaymentBatchLine]) -> Decimal:
    return sum((line.amount for line in lines), ZERO)


def get_control_total_hint(
    total: Decimal | None, lines: Sequence[PaymentBatchLine], pending: Decimal | None, currency_code: str
) -> tuple[str, str]:
    """Return the (state, text) hint that compares a payment batch with its control total."""
    if total is None:
        return "", ""

    left = total - sum_batch_lines(lines)
    gap = format_money(abs(left), currency_code)
    match compare_control_total(total, [line.amount for line in lines], pending):
        case ControlTotalStatus.RIGHT:
            return "ok", _("The total matches")
        case ControlTotalStatus.RIGHT_NEXT:
            return "ok", _("The total will match with this payment")
        case ControlTotalStatus.TWICE:
            names = [line.name for line in lines if line.amount == -left]
            name = max(reversed(names), key=names.count)  # the most frequent, or else the latest
            if len(names) > 1 and names.count(name) == 1:  # several payers have this amount, each of them once
                return "warning", _(
                    "{amount} too much. Was a payment entered twice, or left out of your total?", amount=gap
                )
            return "warning", _("{amount} too much. Was {name} entered twice?", amount=gap, name=name)
        case ControlTotalStatus.SWAPPED:
            return "warning", _("Difference of {amount}. Two digits may be swapped.", amount=gap)
        case ControlTotalStatus.GAP:
            return "warning", _("Difference of {amount}", amount=gap)
    return "", ""


class PaymentBatchSummary(QObject):
    """Show the same batch totals in a ``panel`` for wide windows and a ``bar`` for narrow ones."""

    changed = Signal()
    entered = Signal()
    print_requested = Signal()
    add_waiting_requested = Signal()
    more_requested = Signal()
    reprint_requested = Signal(object)
    undo_requested = Signal(object)
    payment_requested = Signal(str)
    edit_requested = Signal(int)

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self._currency_code = "EUR"
        self._listed: object = None  # what the lists of held cheques and of slips were last built from
        self._batch: PaymentBatchDetail | None = None
        self.gap = ZERO  # between the control total and the entered payments

        self.control_total_edit = MoneyEdit()
        self._bar_total_edit = with_accessible_name(MoneyEdit(), _("Control total (optional)"), width=120)
        self._bar_total_edit.setPlaceholderText(_("Your total"))
        self._panel_progress = StackBar(thickness=8)
        self._bar_progress = StackBar(thickness=8)
        self._panel_print_button = self._build_print_button()
        self._bar_print_button = self._build_print_button()
        self.print_buttons = (self._panel_print_button, self._bar_print_button)

        self.panel = self._build_panel()
        self.bar = self._build_bar()

        for edit, other in (
            (self.control_total_edit, self._bar_total_edit),
            (self._bar_total_edit, self.control_total_edit),
        ):
            edit.textChanged.connect(other.setText)
            edit.textEdited.connect(self.changed)
            edit.returnPressed.connect(self.entered)

    def _build_print_button(self) -> QPushButton:
        return button(_("Print the slip"), icon="printer", on=self.print_requested.emit, needs=Permission.MONEY)

    def _build_panel(self) -> SidePanel:
        panel = SidePanel(SIDE_PANEL_WIDTH)
        self._title = label("", "sub")
        self.number_label = label("", "small")
        panel.set_head(4, self._title, None, self.number_label, 4, can_close=False)
        panel.head.setContentsMargins(12, 12, 12, 8)

        top = self._build_control_total_section()
        self._deposit_section = self._build_deposit_section()
        self._waiting_section = self._build_waiting_section()
        self._latest = SidePanelSection(_("Latest slips"))
        self._deposit_slips = column(spacing=4)
        self._latest.add(self._deposit_slips)
        self.held_section = SidePanelSection(_("Deferred cheques"))
        self._held_list = column(spacing=6)
        self.held_section.add(self._held_list)

        # Each section is shown or hidden together with the line above it.
        self._parts = {
            section: wrap_layout(column(divider_line(), section, spacing=0))
            for section in (self._deposit_section, self._waiting_section, self.held_section, self._latest)
        }
        panel.body.add(top, *self._parts.values(), None)

        self._key = KeyCap("Ctrl+P")
        panel.set_foot(self._panel_print_button, self._key, None)
        panel.setFixedWidth(theme.current().px(SIDE_PANEL_WIDTH))
        return panel

    def _build_control_total_section(self) -> Panel:
        self.field = FieldRow(_("Control total (optional)"), self.control_total_edit)
        self.entered_label = label("", "strong")
        self.remaining_label = label("", "strong")
        self._remaining_title = label("", "muted")

        section = Panel("surface", margins=(16, 4, 16, 12), spacing=10)
        section.add(
            self.field,
            self._panel_progress,
            row(label(pgettext("pile", "Total entered"), "muted"), None, self.entered_label),
            row(self._remaining_title, None, self.remaining_label),
        )
        return section

    def _build_deposit_section(self) -> SidePanelSection:
        self.to_bank = label("", "fig")
        self.count_label = label("", "medium")
        self.held_label = label(wrap=True)
        self._held_total = label()
        self._held_row = wrap_layout(row(ThemedIcon("clock", "info"), (self.held_label, 1), self._held_total))
        self.checks_label = label("", "small", wrap=True)

        section = SidePanelSection()
        section.add(
            label(_("To deposit"), "small"),
            row(self.to_bank, None, self.count_label),
            self._held_row,
            self.checks_label,
        )
        return section

    def _build_waiting_section(self) -> SidePanelSection:
        self.waiting_label = label("", "medium", wrap=True)
        self._waiting_total = label("", "small")
        self.add_waiting_button = button(
            _("Join"), compact=True, on=self.add_waiting_requested.emit, needs=Permission.MONEY
        )

        section = SidePanelSection()
        section.add(
            row(
                IconTile("cheque", "warn", 32),
                (column(self.waiting_label, self._waiting_total, spacing=0), 1),
                self.add_waiting_button,
            )
        )
        return section

    def _build_bar(self) -> QWidget:
        self._bar_entered = label("", "strong")
        self._bar_status = ElidedLabel("", "small")
        self._bar_add_button = button("", icon="cheque", on=self.add_waiting_requested.emit, needs=Permission.MONEY)
        self.more = icon_button("more", _("Other actions"), on=self.more_requested.emit, kind="secondary")

        bar = Panel("surface", margins=(0,), spacing=0)
        figures = column(row(self._bar_entered, (self._bar_status, 1)), self._bar_progress, spacing=2)
        bar.add(
            divider_line(),
            row(
                self._bar_total_edit,
                (figures, 1),
                self._bar_add_button,
                self.more,
                self._bar_print_button,
                margins=(16, 8),
            ),
        )
        return bar

    def control_total(self) -> Decimal | None:
        """Return the control total that the user entered, or None."""
        return self.control_total_edit.value()

    def clear_control_total(self) -> None:
        self.control_total_edit.clear()
        self._bar_total_edit.clear()

    def show_batch(
        self,
        batch: PaymentBatchDetail,
        lines: Sequence[PaymentBatchLine],
        counted: Sequence[PaymentBatchLine],
        pending: Decimal | None,
        *,
        is_cheques: bool,
    ) -> None:
        """Show the totals of a payment batch and compare them with the control total.

        Args:
            counted: The lines that the control total covers.
            pending: Amount of the payment being typed, if any.
        """
        code = batch.currency
        if code != self._currency_code:
            self._currency_code = code
            self.control_total_edit.set_currency(get_currency(code))
            self._bar_total_edit.set_currency(get_currency(code))
        self._batch = batch
        self._title.setText(_("Cheque deposit") if is_cheques else _("Payments entered"))
        self.number_label.setText(batch.number if is_cheques else "")

        total = self.control_total()
        state, text = get_control_total_hint(total, counted, pending, code)
        if total is None and self.control_total_edit.text().strip():
            state = "error"
            text = _("Type an amount, for example {example}.", example=get_currency(code).example)
        if len(counted) < len(lines):
            text = _("The total matches, without the cheques entered earlier")

        entered = sum_batch_lines(counted)
        self._show_control_total(total, entered, state, text)
        self._show_deposit(batch, lines)
        self._show_checks(lines)
        self._show_other_cheques(batch, is_cheques=is_cheques)
        self._update_print_buttons(lines, is_cheques=is_cheques, is_done=total == entered and pending is None)
        self._update_lists(batch)

    def _show_control_total(self, total: Decimal | None, entered: Decimal, state: str, hint: str) -> None:
        """Show in the panel and in the bar how the entered payments compare with the control total."""
        code = self._currency_code
        left = None if total is None else total - entered
        self.gap = abs(left or ZERO)

        self.field.set_state(state, hint)
        self.entered_label.setText(format_money(entered, code))
        if left is None:
            self._remaining_title.setText("")
            self.remaining_label.setText("")
        else:
            self._remaining_title.setText(_("Left to enter") if left >= 0 else _("Too much"))
            self.remaining_label.setText(format_money(abs(left), code))

        self._bar_entered.setText(_("Entered: {amount}", amount=format_money(entered, code)))
        left_text = _("{amount} left", amount=format_money(left, code)) if left else ""
        self._bar_status.setText(hint or left_text)
        theme.set_prop(self._bar_status, tone=_STATE_TONES.get(state, ""))

        for progress in (self._panel_progress, self._bar_progress):
            part = BarPart(value=float(entered), token="warn_fill" if state == "warning" else "ok_fill", text="")
            progress.set_parts(
                [part] if entered else [], total=float(max(total or 1, entered)), sentence=self._bar_entered.text()
            )
            progress.setVisible(total is not None)

    def _show_deposit(self, batch: PaymentBatchDetail, lines: Sequence[PaymentBatchLine]) -> None:
        """Show the totals of the batch's cheques to deposit, and of its held ones."""
        to_deposit = [payment for payment in lines if not payment.kept_until]
        self.to_bank.setText(format_money(sum_batch_lines(to_deposit), batch.currency))
        self.count_label.setText(ngettext("{count} cheque", "{count} cheques", len(to_deposit)))

        held = [payment for payment in lines if payment.kept_until]
        first = min((payment.kept_until for payment in held if payment.kept_until), default=batch.on)
        self.held_label.setText(
            ngettext(
                "{count} deferred to {day}",
                "{count} deferred, the first to {day}",
                len(held),
                day=format_short_day_month(first, batch.on),
            )
        )
        self._held_total.setText(format_money(sum_batch_lines(held), batch.currency))
        self._held_row.setVisible(bool(held))

    def _show_checks(self, lines: Sequence[PaymentBatchLine]) -> None:
        """Warn of repeated or missing cheque numbers."""
        numbers = Counter(payment.cheque_number for payment in lines if payment.cheque_number)
        warnings = [
            _("Several cheques have the number {number}", number=number) for number in numbers if numbers[number] > 1
        ]
        if unnumbered := sum(not payment.cheque_number for payment in lines):
            warnings.append(
                ngettext(
                    "{count} cheque has no number (F2 to edit)",
                    "{count} cheques have no number (F2 to edit)",
                    unnumbered,
                )
            )

        self.checks_label.setText("\n".join(warnings) or _("No duplicate cheque"))
        theme.set_prop(self.checks_label, tone="warn" if warnings else "ok")
        self.checks_label.setVisible(bool(warnings) or len(lines) > 1)

    def _show_other_cheques(self, batch: PaymentBatchDetail, *, is_cheques: bool) -> None:
        """Show the cheques that wait outside the batch, and hide the sections that have nothing to show."""
        waiting = batch.waiting
        self.waiting_label.setText(_format_waiting_cheques(waiting, batch))
        self._waiting_total.setText(_("{amount}, not banked yet", amount=format_money(waiting.total, batch.currency)))
        self._bar_add_button.setText(ngettext("Add {count} cheque", "Add {count} cheques", len(waiting.ids)))
        self._bar_add_button.setToolTip(self.waiting_label.text())
        self._bar_add_button.setVisible(is_cheques and bool(waiting.ids))

        self._parts[self._deposit_section].setVisible(is_cheques)
        self._parts[self._waiting_section].setVisible(is_cheques and bool(waiting.ids))
        self._parts[self.held_section].setVisible(is_cheques and bool(waiting.kept))
        self._parts[self._latest].setVisible(is_cheques and bool(batch.deposit_slips))

    def _update_print_buttons(self, lines: Sequence[PaymentBatchLine], *, is_cheques: bool, is_done: bool) -> None:
        can_deposit = any(not payment.kept_until for payment in lines)
        kind: ButtonKind = "primary" if is_done and can_deposit else "secondary"

        self._key.setVisible(is_cheques)
        for print_button in self.print_buttons:
            print_button.setVisible(is_cheques)
            print_button.setEnabled(can_deposit)
            if print_button.property("kind") != kind:
                theme.set_prop(print_button, kind=kind)
                set_icon(print_button, "printer")

    def _update_lists(self, batch: PaymentBatchDetail) -> None:
        """Rebuild the lists of held cheques and of recent slips, if they have changed."""
        held = batch.waiting.kept
        if (batch.deposit_slips, held, batch.on) == self._listed:
            return
        self._listed = (batch.deposit_slips, held, batch.on)

        clear_layout(self._held_list)
        for cheque in held[:_MAX_HELD_CHEQUES]:
            self._held_list.addWidget(self._build_held_cheque_line(cheque, batch))
        if more := len(held[_MAX_HELD_CHEQUES:]):
            self._held_list.addWidget(label(_("And {count} more in “Payments”.", count=more), "small"))

        clear_layout(self._deposit_slips)
        for deposit_slip in batch.deposit_slips:
            self._deposit_slips.addWidget(self._build_deposit_slip_line(deposit_slip, batch))

    def _build_deposit_slip_line(self, deposit_slip: DepositSlipRow, batch: PaymentBatchDetail) -> QWidget:
        text = join_details(
            format_short_day_month(deposit_slip.deposited_on, batch.on),
            ngettext("{count} cheque", "{count} cheques", deposit_slip.cheque_count),
            format_money(deposit_slip.total, batch.currency),
        )
        reprint = icon_button(
            "printer",
            format_reprint_label(deposit_slip),
            on=partial(self.reprint_requested.emit, deposit_slip),
            needs=Permission.MONEY,
        )
        see = icon_button(
            "search", _format_cheques_label(deposit_slip), on=partial(self.payment_requested.emit, deposit_slip.number)
        )

        title = row(label(deposit_slip.number, "medium"), None, spacing=8)
        layout = row((column(title, ElidedLabel(text, "small"), spacing=0), 1), see, reprint, spacing=2)

        if deposit_slip.is_matched:
            credited = label(pgettext("slip", "Credited"), "small")
            title.insertWidget(1, credited)
            theme.set_prop(credited, tone="ok")
        else:
            layout.addWidget(
                icon_button(
                    "undo",
                    format_undo_deposit_label(deposit_slip),
                    on=partial(self.undo_requested.emit, deposit_slip),
                    needs=Permission.MONEY,
                )
            )
        return wrap_layout(layout)

    def _build_held_cheque_line(self, cheque: HeldCheque, batch: PaymentBatchDetail) -> QWidget:
        detail = label(format_held_cheque(cheque, batch.on, batch.currency), "small", wrap=True)
        theme.set_prop(detail, tone="warn" if cheque.spare or cheque.until <= batch.on else "")
        see = button(_("See"), "link", on=partial(self.payment_requested.emit, cheque.number))
        edit = icon_button(
            "edit",
            _("Edit the payment of {name}", name=cheque.name),
            on=partial(self.edit_requested.emit, cheque.id),
            needs=Permission.MONEY,
        )
        texts = column(ElidedLabel(cheque.name, "medium"), detail, spacing=0)
        return wrap_layout(row((texts, 1), with_accessible_name(see, f"{see.text()}, {cheque.name}"), edit))

    def fill_menu(self, menu: PlainMenu) -> None:
        """Add to a menu the held cheques and deposit slip actions that do not fit in the bar."""
        if (batch := self._batch) is None:
            return

        menu.addSeparator()
        cheques = menu.add_group(_("Cheques kept"))
        for cheque in batch.waiting.kept[:_MAX_HELD_CHEQUES]:
            text = f"{cheque.name} · {format_held_cheque(cheque, batch.on, batch.currency)}"
            cheques.addAction(text, partial(self.payment_requested.emit, cheque.number))

        slips = menu.add_group(_("Deposit slips"))
        for deposit_slip in batch.deposit_slips:
            slips.addSeparator()
            slips.addAction(
                format_reprint_label(deposit_slip),
                partial(self.reprint_requested.emit, deposit_slip),
                needs=Permission.MONEY,
            )
            if not deposit_slip.is_matched:
                slips.addAction(
                    format_undo_deposit_label(deposit_slip),
                    partial(self.undo_requested.emit, deposit_slip),
                    needs=Permission.MONEY,
                )


def _format_cheques_label(deposit_slip: DepositSlipRow) -> str:
    return _("See or edit the cheques of {number}", number=deposit_slip.number)


def format_reprint_label(deposit_slip: DepositSlipRow) -> str:
    return _("Print {number} again", number=deposit_slip.number)


def format_undo_deposit_label(deposit_slip: DepositSlipRow) -> str:
    return _("Cancel slip {number}", number=deposit_slip.number)


def _format_waiting_cheques(waiting: UndepositedCheques, batch: PaymentBatchDetail) -> str:
    day = format_short_day_month(waiting.since or batch.on, batch.on)
    return ngettext(
        "{count} cheque pending since {day}", "{count} cheques pending since {day}", len(waiting.ids), day=day
    )
