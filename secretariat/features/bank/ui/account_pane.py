"""Show the left pane of the bank screen: latest statement, account lines and balance check."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QAbstractItemView

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_day_month,
    format_month_year,
    format_short_date,
    join_details,
)
from secretariat.core.roles import Permission
from secretariat.core.tones import OptionalTone
from secretariat.features.bank.rows import BankAccountDetail, BankReconciliation, StatementRow
from secretariat.features.bank.text.amounts import format_bank_amount, get_input_currency
from secretariat.features.bank.text.checks import describe_balance_check
from secretariat.features.bank.ui.statement_line_columns import build_bank_line_columns
from secretariat.ui import theme
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.value_edits import MoneyEdit

_MAX_NAMED_ITEMS = 5
_MAX_MONTH_DAYS = 31
_STATUS_ICONS = {"ok": ("check", "ok_fill"), "warn": ("alert", "warn_fill"), "": ("minus", "text2")}


def format_statement_title(detail: BankAccountDetail) -> str:
    """Return the title of an account's latest statement, e.g. « Relevé de mai 2027 », or the account name."""
    last = detail.statement
    if last is None or detail.account.is_online:
        return detail.account.name
    if (last.last_on - last.first_on).days > _MAX_MONTH_DAYS:
        return _("Statement until {day}", day=format_short_date(last.last_on))
    return _("Statement of {month}", month=format_month_year(last.last_on))


class _BankLineTable(RowTableView):
    """Offer key presses to a handler before using them to search or navigate."""

    handle_key: Callable[[QKeyEvent], bool]

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if not self.handle_key(event):
            super().keyPressEvent(event)


class AccountPane(Panel):
    """Show a bank account's latest statement, lines and balance.

    ``account_selected`` carries an account id, ``balance_entered`` a statement id and its closing balance, and
    ``removal_requested`` a statement row.
    """

    removal_requested = Signal(object)
    columns_requested = Signal()
    members_requested = Signal()
    outstanding_requested = Signal()
    account_selected = Signal(int)
    balance_entered = Signal(int, object)

    def __init__(self, handle_key: Callable[[QKeyEvent], bool], *, is_read_only: bool) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self._is_read_only = is_read_only
        self._shown_accounts = list[tuple[int, str]]()
        self._statement: StatementRow | None = None
        self._statements: Sequence[StatementRow] = ()

        self.title = ElidedLabel("", "sub")
        self._subtitle = ElidedLabel("", "small")
        self.files = button(
            _("Files"), "link", on=self._show_files, needs=Permission.MONEY, tip=_("Remove a file imported by mistake")
        )
        self.files_menu = PlainMenu(self)
        self.add_members_button = button(
            _("Add the members who ordered"),
            "link",
            icon="plus",
            on=self.members_requested.emit,
            needs=Permission.MONEY,
        )

        self._accounts_layout = column()
        self._figures = column(spacing=2)
        self.outstanding_button = button(
            _("See the transactions"), "link", on=self.outstanding_requested.emit, compact=True
        )

        self.model = RowTableModel(
            build_bank_line_columns(), group=lambda entry: (entry.group, entry.heading), parent=self
        )
        self.table = _BankLineTable(self.model, row_height=44, name=_("Bank lines"))
        self.table.handle_key = handle_key
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.table.horizontalHeader().hide()

        self._status_icon = ThemedIcon("check", "ok_fill")
        self.status_label = label("", "small", wrap=True)
        self.balance = with_accessible_name(MoneyEdit(), _("Balance at the end of the statement"), width=130)
        self.balance.setPlaceholderText(_("Balance to enter"))
        self.balance.returnPressed.connect(self._on_balance_entered)

        head = row((column(self.title, self._subtitle, spacing=0), 1), self.files)
        foot = row(
            (self._status_icon, Qt.AlignmentFlag.AlignVCenter),
            (self.status_label, 1),
            self.outstanding_button,
            self.balance,
            spacing=6,
        )
        below = wrap_layout(column(self._figures, foot, spacing=6, margins=(16, 10)))
        below.setProperty("is_needed", True)  # notices must not cover the balance
        above = column(head, self._accounts_layout, row(self.add_members_button, None), margins=(16, 12))
        self.add(above, divider_line(), (self.table, 1), divider_line(), below)

    def show_detail(self, detail: BankAccountDetail, all_accounts: Sequence[BankAccountDetail]) -> None:
        """Show one account, with a selector for all accounts. The parent view fills the table."""
        last = detail.statement
        self._statement = last
        self.title.setText(format_statement_title(detail))

        subtitle = ""
        if last is not None:
            subtitle = ngettext(
                "{count} line, from {first} to {last}",
                "{count} lines, from {first} to {last}",
                last.line_count,
                first=format_short_date(last.first_on),
                last=format_short_date(last.last_on),
            )
            if detail.account.line_count != last.line_count:
                subtitle += " · " + _("{count} in all", count=detail.account.line_count)
        self._subtitle.setText(subtitle)

        self._show_accounts(detail, all_accounts)
        self._statements = detail.statements
        self.files.setVisible(bool(detail.statements))
        self.add_members_button.setVisible(bool(detail.unknown_payer_lines))

        clear_layout(self._figures)
        for title, figure in _build_summary_figures(detail):
            self._figures.addWidget(wrap_layout(row((ElidedLabel(title, "small"), 1), label(figure, "strong"))))
        show_added_widgets(self._figures)
        self._show_status(*describe_balance_check(detail))

        self.balance.set_currency(get_input_currency(detail.currency))
        needs_balance = (
            last is not None and last.closing is None and not (detail.account.is_online or self._is_read_only)
        )
        self.balance.setVisible(needs_balance)
        if not needs_balance:
            self.balance.clear()

    def _show_status(self, tone: OptionalTone, text: str) -> None:
        self._status_icon.set_picture(*_STATUS_ICONS[tone])
        self.status_label.setText(text)
        theme.set_prop(self.status_label, tone=tone)

    def _show_files(self) -> None:
        self.files_menu.clear()
        for statement in reversed(self._statements):
            text = _(
                "Remove “{file}”, from {first} to {last}",
                file=statement.file_name,
                first=format_short_date(statement.first_on),
                last=format_short_date(statement.last_on),
            )
            self.files_menu.addAction(text, partial(self.removal_requested.emit, statement), needs=Permission.MONEY)
        self.files_menu.addSeparator()
        self.files_menu.addAction(
            _("Import a file and choose its columns…"), self.columns_requested.emit, needs=Permission.MONEY
        )
        self.files_menu.popup(self.files.mapToGlobal(self.files.rect().bottomLeft()))

    def _show_accounts(self, detail: BankAccountDetail, all_accounts: Sequence[BankAccountDetail]) -> None:
        names = [(other.account.id, other.account.name) for other in all_accounts] if len(all_accounts) > 1 else []
        if names != self._shown_accounts:
            self._shown_accounts = names
            self.chips = ChipBar(wraps=True)
            clear_layout(self._accounts_layout)
            for id_, name in names:
                self.chips.add_state(str(id_), name)
            self.chips.chosen.connect(lambda key: self.account_selected.emit(int(key)))
            self._accounts_layout.addWidget(self.chips)
            self.chips.setVisible(bool(names))

        if names:
            for other in all_accounts:
                chip = self.chips.chip(str(other.account.id))
                name = other.account.name.replace("&", "&&")
                # The dot sets the count apart from a name that ends in digits.
                chip.setText(f"{name} · {other.waiting_count}" if other.waiting_count else name)
                chip.setChecked(other is detail)

    def _on_balance_entered(self) -> None:
        try:
            if (amount := self.balance.checked_value()) is not None and self._statement is not None:
                self.balance_entered.emit(self._statement.id, amount)
        except UserError as error:
            self._show_status("warn", str(error))


def _build_summary_figures(detail: BankAccountDetail) -> list[tuple[str, str]]:
    """Return ``(label, amount)`` pairs: the reconciliation, or the totals of an online account."""
    if (totals := detail.online_totals) is not None:
        amounts = [(_("Opening balance"), totals.opening)] if totals.opening else []
        amounts += [
            (_("Received, less refunds and fees"), totals.received),
            (_("Paid out to the bank"), totals.paid_out),
            (_("Balance in your accounts"), totals.balance),
        ]
        return [(title, format_bank_amount(amount, detail.currency)) for title, amount in amounts]
    if detail.reconciliation is None:
        return []
    # The lines to match need the room, and most of the outstanding transactions are among them.
    name_count = 0 if detail.waiting_count else _MAX_NAMED_ITEMS
    return _build_reconciliation_figures(detail.reconciliation, detail.currency, name_count)


def _build_reconciliation_figures(
    reconciliation: BankReconciliation, currency: str, name_count: int
) -> list[tuple[str, str]]:
    def format_term(amount: Decimal) -> str:
        return ("+" if amount > 0 else "") + format_bank_amount(amount, currency)

    day = format_day_month(reconciliation.on)
    stated = reconciliation.statement_balance
    figures = [
        (_("Statement balance on {day}", day=day), "—" if stated is None else format_bank_amount(stated, currency))
    ]

    for item in reconciliation.outstanding[:name_count]:
        name = item.name or (_("Money in") if item.amount > 0 else _("Expense"))
        figures.append((join_details(format_short_date(item.booked_on), name), format_term(item.amount)))
    if others := reconciliation.outstanding[name_count:]:
        title = ngettext("{count} transaction not yet matched", "{count} transactions not yet matched", len(others))
        figures.append((title, format_term(sum((item.amount for item in others), Decimal(0)))))
    if reconciliation.waiting_total:
        figures.append((_("Statement lines to match"), format_term(-reconciliation.waiting_total)))
    if reconciliation.difference:
        figures.append((_("Difference"), format_term(reconciliation.difference)))

    figures.append(
        (_("Balance in your accounts on {day}", day=day), format_bank_amount(reconciliation.book_balance, currency))
    )
    return figures
