"""Show the one list of transactions, with its filters and the ticks against a statement."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from pathlib import Path
from typing import NamedTuple

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.core.roles import Permission
from secretariat.features.accounts_tab.text import (
    TransactionFilterTexts,
    describe_transaction_filter,
    format_listing_totals,
)
from secretariat.features.accounts_tab.transaction_routes import AccountListRoute, ReceivablesRoute
from secretariat.features.accounts_tab.transaction_rows import BookLine, BookListing
from secretariat.features.accounts_tab.ui.book_form import FormSetting, ask_new_category
from secretariat.features.accounts_tab.ui.book_list import BookHost, BookList
from secretariat.features.accounts_tab.ui.refund_form import RefundForm
from secretariat.features.accounts_tab.ui.transaction_form import TransactionForm
from secretariat.features.accounts_tab.ui.transfer_form import TransferForm
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.dues.routes import BouncedPaymentRoute, PaymentRoute, SendReceiptsRoute, SlipPaymentsRoute
from secretariat.features.dues.ui.shared.payment_dialog import IncomeOptions, open_payment_form
from secretariat.features.dues.ui.shared.payment_edit_dialog import open_payment_edit_dialog
from secretariat.features.ledger.commands import SaveTransaction
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import (
    BookRowKind,
    ReceivableFilter,
    ReceivableRow,
    TransactionFilter,
    TransactionRow,
)
from secretariat.features.ledger.rules.kinds import (
    EDITABLE_KINDS,
    AccountingBasis,
    AccountKind,
    CategoryKind,
    PaymentMethod,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.ledger.rules.periods import AccountingPeriod, list_years_since
from secretariat.features.ledger.rules.result_parts import ResultPart
from secretariat.ui.actions import act
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.menus import MenuItem, build_grouped_menu
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import checkbox_column

# The fields of the filter that removing a chip resets. The chip "other" stands for all the remaining fields.
_CLEARED_BY_CHIP: dict[str, dict[str, None]] = {
    "year": {"first_on": None, "last_on": None},
    "by_account": {"account_id": None},
    "by_category": {"category_id": None, "category_kind": None},
}
_MAX_CHIP_LENGTH = 48


class _TransferNames(NamedTuple):
    """Hold the default label of a transfer, and a shorter name with its amount."""

    label: str
    with_amount: str


class _PendingTick(NamedTuple):
    """Hold a tick that is being saved, with the row as it was when the user clicked."""

    row: TransactionRow
    is_ticked: bool


class TransactionsList(BookList[BookLine]):
    title = N_("Transactions")
    has_ticks = True

    def __init__(self, host: BookHost) -> None:
        self._ticks: dict[int, _PendingTick] = {}  # by transaction id
        super().__init__(host)
        self._filter_title = ""
        self._is_started = False
        self._listing = BookListing(lines=(), cleared_balance=None)
        self.last_date: date | None = None

        names = {"year": _("All years"), "by_account": _("Account"), "by_category": _("Category"), "other": _("Filter")}
        for key, name in names.items():
            chip = self.list.chips.add_field(key, name)
            chip.clicked.connect(partial(self._open_filter_menu, key))
            chip.removed.connect(partial(self._remove_filter, key))
        self.list.chips.show_field("other", False)

        table = self.list.table
        assert isinstance(table, CheckableTableView)
        table.ticked.connect(self._tick)
        table.notes = self._build_print_notes

        self._years = FinancialYears.from_month(self.context.year_start_month)  # until the book is loaded
        self.filter = self._build_usual_filter()

    def _build_print_notes(self, rows: Sequence[BookLine]) -> tuple[str, ...]:
        texts = self._describe_filter()
        return self.list.build_print_notes(
            texts.period, texts.account, texts.category, texts.other, self.format_footer(rows)
        )

    # Filters

    def get_year(self, day: date) -> AccountingPeriod:
        return AccountingPeriod.from_year(self._years.find(day))

    def _build_usual_filter(self) -> TransactionFilter:
        year = self.get_year(self.context.today())
        return TransactionFilter(first_on=year.first_on, last_on=year.last_on)

    def show_route(self, route: TransactionsRoute) -> None:
        """Show the filter of a route, or the current year if it has none."""
        self.list.clear_filters()
        self.set_filter(
            self._build_usual_filter() if route.filter == TransactionFilter() else route.filter, route.title
        )

    def show_book(self) -> None:
        was_usual = self.filter == self._build_usual_filter()
        self._years = self.host.book.financial_years
        if was_usual and self.filter != self._build_usual_filter():
            self.set_filter(self._build_usual_filter())
        elif not self._is_started:
            self.set_filter(self.filter)
        elif not self.live.is_loading:
            self._show_listing(self._listing)

    def set_filter(self, chosen: TransactionFilter, title: str = "") -> None:
        """Show the transactions that match; ``title`` names the part of the filter that has no chip of its own."""
        self.filter = chosen
        self._filter_title = title
        self._ticks = {}
        self._is_started = True
        self.live.set_query(lambda _app: self.service.listing(chosen), self._show_listing)

    def narrow(self, **fields: object) -> None:
        """Change some fields of the filter, which then no longer stands for a special figure of the report."""
        chosen = replace(self.filter, figure=None, **fields)  # type: ignore[arg-type]
        basis = chosen.basis if chosen.is_report_figure else AccountingBasis.CASH
        self.set_filter(replace(chosen, basis=basis), self._filter_title)

    def _remove_filter(self, key: str) -> None:
        if key in _CLEARED_BY_CHIP:
            self.narrow(**_CLEARED_BY_CHIP[key])
        else:
            of_chips = TransactionFilter(
                first_on=self.filter.first_on,
                last_on=self.filter.last_on,
                account_id=self.filter.account_id,
                category_id=self.filter.category_id,
                category_kind=self.filter.category_kind,
            )
            self.set_filter(of_chips)

    def _open_filter_menu(self, key: str) -> None:
        def build_item(text: str, **fields: object) -> MenuItem:
            return text, partial(self.narrow, **fields), True

        book = self.host.book
        groups = list[list[MenuItem]]()

        if key == "year":
            today = self.context.today()
            years = list_years_since(self._years, book.first_on or today, today)
            groups = [[build_item(self._format_year(year), **year._asdict()) for year in years]]
        elif key == "by_account":
            groups = [[build_item(account.name, account_id=account.id) for account in book.accounts]]
        elif key == "by_category":
            for kind in CategoryKind:
                rows = (row for row in book.categories if row.kind is kind and not row.is_hidden)
                groups.append([build_item(row.name, category_id=row.id, category_kind=None) for row in rows])

        everything = (_("Show everything"), partial(self._remove_filter, key), True)
        self.list.chips.chip(key).open_menu(build_grouped_menu(self, [everything], *groups))

    def _format_year(self, year: AccountingPeriod) -> str:
        return self._years.find(year.first_on).title

    def _describe_filter(self) -> TransactionFilterTexts:
        return describe_transaction_filter(self.filter, self.host.book, self._years, self._filter_title)

    def _show_listing(self, listing: BookListing) -> None:
        self._listing = listing

        # A tick is no longer pending once its row has changed or shows it.
        for line in listing.lines:
            tick = self._ticks.get(line.id)
            row = line.transaction
            if tick and (tick.row != row or tick.is_ticked == row.is_cleared):
                del self._ticks[line.id]

        texts = self._describe_filter()
        by_chip = {
            "year": texts.period,
            "by_account": texts.account,
            "by_category": texts.category,
            "other": texts.other,
        }
        for key, text in by_chip.items():
            shortened = text if len(text) <= _MAX_CHIP_LENGTH else f"{text[: _MAX_CHIP_LENGTH - 1]}…"
            self.list.chips.chip(key).set_value(shortened)
        self.list.chips.show_field("other", bool(texts.other))
        self.show_rows(listing.lines)

    def list_filters(self) -> list[tuple[str, str, Callable[[BookLine], bool]]]:
        return [
            (
                "unticked",
                _("Not cleared"),
                lambda line: line.transaction.is_on_statement and not line.transaction.is_cleared,
            )
        ]

    def get_all_label(self) -> str:
        return pgettext("transactions", "All")

    # Content

    def add_columns(self, columns: Columns[BookLine]) -> None:
        columns.add_date("date", _("Date"), lambda line: line.transaction.booked_on, width=112)
        columns.add_name("label", pgettext("book", "Label"), self._format_label, width=240, min_width=120)
        columns.add_text("category", _("Category"), self._format_category, width=170, min_width=90, stretch=1)
        columns.add_text("account", _("Account"), _format_accounts, width=140, min_width=136, stretch=1)
        self.add_amount_column(columns, "income", pgettext("transaction", "Income"), lambda line: line.income or None)
        self.add_amount_column(columns, "expense", pgettext("book", "Expense"), lambda line: line.expense or None)
        ticks = replace(checkbox_column(self._get_tick), title=lambda: pgettext("statement", "Cleared"), width=72)
        columns.append(replace(ticks, tip=lambda _line: _("Seen on the statement")))

    def _name_transfer(self, row: TransactionRow) -> _TransferNames:
        kinds: dict[int | None, AccountKind] = {account.id: account.kind for account in self.host.book.accounts}
        source_id, target_id = row.transfer_account_ids
        source = kinds.get(source_id)
        target = kinds.get(target_id)

        amount = self.format_amount(abs(row.amount))
        if source is AccountKind.CHEQUES:
            return _TransferNames(_("Cheque deposit"), pgettext("cheques", "Deposit of {amount}", amount=amount))
        if source is AccountKind.CASH and target is not AccountKind.CASH:
            return _TransferNames(_("Cash deposit"), pgettext("cash", "Deposit of {amount}", amount=amount))
        if target is AccountKind.CASH and source is not AccountKind.CASH:
            return _TransferNames(_("Cash withdrawal"), _("Withdrawal of {amount}", amount=amount))
        return _TransferNames(_("Transfer between your accounts"), _("Transfer of {amount}", amount=amount))

    def _format_label(self, line: BookLine) -> str:
        row = line.transaction
        text = row.description if row.name in row.description else join_details(row.description, row.name)
        if not text:
            text = self._name_transfer(row).label if row.is_transfer else row.destinations
        return join_details(text, pgettext("payment", "Bounced")) if row.is_bounced else text

    def _format_category(self, line: BookLine) -> str:
        row = line.transaction
        return self._name_transfer(row).with_amount if row.is_transfer else row.destinations

    def format_footer(self, rows: Sequence[BookLine]) -> str:
        return format_listing_totals(rows, self._listing, self.filter, self.host.book.currency)

    def summarize(self, row: BookLine) -> RecordSummary:
        transaction = row.transaction
        is_waiver = transaction.kind is TransactionKind.WAIVER
        # A waiver moves no money, so its amount is read from its split.
        amount = self.format_amount(abs(transaction.splits[0].amount if is_waiver else transaction.amount))
        subtitles = [format_short_date(transaction.booked_on), amount, transaction.number]
        if transaction.is_bounced:
            subtitles.append(pgettext("payment", "Bounced"))
        if not transaction.is_transaction:
            return RecordSummary(transaction.description, subtitles, {_("Category"): transaction.destinations})

        parts = {split.part for split in transaction.splits}
        part_names = {part: name for part, name in self.host.choices.parts if part in parts}
        grant_ids = {transaction.grant_id, *(split.grant_id for split in transaction.splits)}
        sections = {
            _("Received from") if transaction.amount > 0 or is_waiver else _("Paid to"): transaction.name,
            _("Account"): _format_accounts(row),
            _("Category"): "" if transaction.is_transfer else self._format_splits(transaction),
            _("Class"): "\n".join(name for part, name in part_names.items() if part.activity_id),
            _("Event"): "\n".join(name for part, name in part_names.items() if part.event_id),
            _("Grant"): "\n".join(name for grant_id, name in self.host.choices.grants if grant_id in grant_ids),
            _("Cheque number"): transaction.cheque_number,
            _("Supporting document"): transaction.receipt_name,
            _("Note"): transaction.note,
        }
        return RecordSummary(transaction.description or self._format_category(row), subtitles, sections)

    def _format_splits(self, transaction: TransactionRow) -> str:
        """Format one line for each split; an amount is positive if it goes the same way as the transaction."""
        lines = []
        for split in transaction.splits:
            reference = split.reference if split.category_id else ""
            amount = split.amount * (-1 if transaction.amount < 0 else 1)
            lines.append(join_details(split.destination, reference, self.format_amount(amount)))
        return "\n".join(lines)

    # Actions

    def list_actions(self, row: BookLine) -> list[MenuItem]:
        transaction = row.transaction
        if transaction.row_kind is BookRowKind.AMOUNT_OWED:
            return [(_("See the amount owed"), partial(self.edit, row), True)]
        if transaction.row_kind is BookRowKind.OPENING_BALANCE:
            return [(_("See the accounts"), partial(self.edit, row), True)]

        actions: list[MenuItem] = []
        if _is_edited_as_payment(transaction):
            actions.append((_("Edit the payment…"), partial(self._edit_payment, transaction), self.permission))
        if _is_edited_here(transaction):
            actions.append(self.get_edit_action(row))
        elif not _can_only_be_deleted(transaction):
            actions.append((_("See the payment"), partial(self.edit, row), True))

        actions += self.list_receipt_actions(transaction)
        if transaction.refundable_splits:
            actions.append((_("Record a refund…"), partial(self.start_refund, transaction), self.permission))

        if transaction.kind is TransactionKind.PAYMENT and not transaction.is_cancelled:
            actions += self._list_payment_actions(transaction)

        for split in transaction.splits:
            if split.receivable_kind is ReceivableKind.OTHER and split.receivable_id is not None:
                see = partial(self._show_receivable, split.receivable_id, split.reference)
                actions.append((_("See {reference}", reference=split.reference), see, True))

        if _can_only_be_deleted(transaction) or (transaction.kind in EDITABLE_KINDS and not transaction.is_cancelled):
            actions.append(self.get_delete_action(row))
        return actions

    def _list_payment_actions(self, payment: TransactionRow) -> list[MenuItem]:
        go_to = self.context.go_to
        text = _("The cheque bounced…") if payment.method is PaymentMethod.CHEQUE else _("The payment was rejected…")
        actions: list[MenuItem] = [(text, partial(go_to, BouncedPaymentRoute(payment.id)), self.permission)]
        if payment.party_id is not None:
            actions.append((_("Send a receipt…"), partial(go_to, SendReceiptsRoute((payment.id,))), self.permission))
        return actions

    @needs(Permission.MONEY)
    def start_refund(self, original: TransactionRow) -> None:
        def show_form(setting: FormSetting) -> None:
            form = RefundForm(setting, original)
            title = _("Refund received") if original.amount < 0 else _("Refund paid")
            hint = join_details(original.description, format_short_date(original.booked_on))
            self.open_form(form, title, form.build_command, self.context.opened.ledger.record_refund, hint=hint)

        self.host.prepare_form(show_form)

    def _edit_payment(self, payment: TransactionRow) -> None:
        open_payment_edit_dialog(self, payment.id)

    def _show_receivable(self, receivable_id: int, reference: str) -> None:
        self.context.go_to(ReceivablesRoute(ReceivableFilter(is_open=False, ids=(receivable_id,)), reference))

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        self.host.start_transaction(CategoryKind.EXPENSE)

    def edit(self, row: BookLine | None) -> None:
        if row is None:
            return

        edited = row.transaction
        if edited.row_kind is BookRowKind.AMOUNT_OWED:
            receivable_id = edited.splits[0].receivable_id
            assert receivable_id is not None
            self._show_receivable(receivable_id, edited.number)
        elif edited.row_kind is BookRowKind.OPENING_BALANCE:
            self.context.go_to(AccountListRoute())
        elif edited.kind is TransactionKind.DEPOSIT:
            self.context.go_to(SlipPaymentsRoute(number=edited.number))
        elif _can_only_be_deleted(edited):
            self.context.notify(_("To correct this transaction, delete it and enter it again."), kind="refused")
        elif not _is_edited_here(edited):
            self.context.go_to(PaymentRoute(edited.payment_id or edited.id))
        else:
            kind = CategoryKind.INCOME if edited.amount > 0 else CategoryKind.EXPENSE
            is_transfer = edited.is_transfer and len(edited.splits) == 1
            self.host.prepare_form(lambda setting: self.show_form(setting, None if is_transfer else kind, edited))

    def show_form(
        self,
        setting: FormSetting,
        kind: CategoryKind | None,
        edited: TransactionRow | None = None,
        settled: ReceivableRow | None = None,
        beside: BookList[ReceivableRow] | None = None,
    ) -> TransactionForm | TransferForm:
        """Open the form of an income, an expense or a transfer beside this list, or beside another."""
        form = TransferForm(setting, edited) if kind is None else TransactionForm(setting, kind, edited, settled)
        titles = {
            CategoryKind.INCOME: pgettext("transaction", "Income"),
            CategoryKind.EXPENSE: pgettext("book", "Expense"),
            None: _("Transfer between your accounts"),
        }

        # The form is read in the GUI thread, and the file outside it.
        receipt: Path | None = None

        def build_command() -> SaveTransaction:
            nonlocal receipt
            receipt = form.receipt_path if isinstance(form, TransactionForm) else None
            return form.build_command()

        def save(command: SaveTransaction) -> tuple[int, SaveTransaction]:
            return self.service.save(command, receipt), command

        def on_saved(saved: tuple[int, SaveTransaction]) -> None:
            transaction_id, command = saved
            self._show_saved(transaction_id, command)
            if kind is CategoryKind.EXPENSE and edited is None and settled is None:
                self.host.prepare_form(
                    self._start_next_expense, replace(setting.defaults, account_id=command.account_id)
                )

        (beside or self).pane.edit_beside(form, titles[kind], build_command, save, then=on_saved)
        return form

    def _start_next_expense(self, setting: FormSetting) -> None:
        """Open an empty form on the same account, since several receipts are usually entered in a row."""
        if self.isVisible() and self.pane.form() is None:
            self.show_form(setting, CategoryKind.EXPENSE)

    def record_income(self, setting: FormSetting) -> None:
        """Open the payment form for other income, with the setting's default values."""
        defaults = setting.defaults
        open_payment_form(
            self,
            self.context,
            is_income=True,
            party_ids=[defaults.party_id] if defaults.party_id else [],
            category=defaults.category_id,
            part=defaults.part or ResultPart(event_id=defaults.event_id),
            account_id=defaults.account_id,
            paid_on=self.last_date,
            then=self._show_new,
            options=IncomeOptions(
                parts=setting.choices.parts,
                ask_new_category=partial(ask_new_category, setting.page, CategoryKind.INCOME),
                split=self._split_income,
            ),
        )

    def _split_income(self, transaction_id: int) -> None:
        """Open an income that was just recorded, on a line for a second category."""
        ledger = self.context.opened.ledger

        def show(rows: Sequence[TransactionRow], setting: FormSetting) -> None:
            if not rows:
                return
            form = self.show_form(setting, CategoryKind.INCOME, rows[0])
            if isinstance(form, TransactionForm):
                form.add_split()

        act(
            self.context,
            lambda _progress: ledger.transactions(TransactionFilter(ids=(transaction_id,))),
            on_done=lambda rows: self.live.call_when_loaded(lambda: self.host.prepare_form(partial(show, rows))),
            owner=self,
        )

    def _show_saved(self, transaction_id: int, command: SaveTransaction) -> None:
        if command.id is None:
            self._show_new(transaction_id, command.paid_on)
        else:
            self._show_transaction(transaction_id, command.paid_on)

    def _show_new(self, transaction_id: int, paid_on: date) -> None:
        self.last_date = paid_on  # the next one is probably on the same statement
        self._show_transaction(transaction_id, paid_on)

    def _show_transaction(self, transaction_id: int, paid_on: date) -> None:
        if not (self.filter.first_on or date.min) <= paid_on <= (self.filter.last_on or date.max):
            self.narrow(**self.get_year(paid_on)._asdict())
        if self.isVisible():
            self.live.call_when_loaded(lambda: self.list.table.select_id(transaction_id))

    def delete(self, app: Application, row: BookLine) -> None:
        if not row.transaction.is_transaction:
            raise UserError(N_("This line is not a transaction. Open it to change it."))
        app.ledger.delete_transactions([row.id])

    def _get_tick(self, line: BookLine) -> bool | None:
        """Return a line's tick, or None if no statement can show it, like a cheque in hand."""
        if line.id in self._ticks:
            return self._ticks[line.id].is_ticked

        row = line.transaction
        is_of_account = row.is_transaction and self._listing.cleared_balance is not None
        has_box = row.is_cleared or row.is_on_statement or row.slip_number or is_of_account
        return row.is_cleared if has_box else None

    def is_ticked(self, row: BookLine) -> bool:
        """Count a line without a box as ticked, so that Ctrl+A can untick the others."""
        return self._get_tick(row) is not False

    def _tick(self, lines: Sequence[BookLine], is_ticked: bool) -> None:
        """Save ticks, and show them at once so that the user can go down a statement without waiting."""
        rows = [line.transaction for line in lines if self._get_tick(line) not in (None, is_ticked)]
        if not rows or not self.context.check_permission(self.permission):
            return

        if len(rows) > 1:
            question = _("Tick {count} lines?") if is_ticked else _("Untick {count} lines?")
            if not self.context.ask(self, question.format(count=len(rows)), verb=_("Continue"), is_final=False):
                return

        self._ticks |= {row.id: _PendingTick(row, is_ticked) for row in rows}
        ids = [row.id for row in rows]
        account_id = self.filter.account_id
        ledger = self.context.opened.ledger
        act(
            self.context,
            lambda _progress: ledger.set_cleared(ids, is_ticked, account_id),
            on_refused=self._forget_ticks,
            owner=self,
            is_quiet=len(rows) == 1,
        )

    def _forget_ticks(self, error: UserError) -> None:
        self._ticks = {}
        self.list.table.viewport().update()
        self.context.notify(str(error), kind="refused")


def _is_edited_here(row: TransactionRow) -> bool:
    """Return whether the form of this page can correct a transaction; dues and credits have their own."""
    of_dues = any(split.receivable_kind in (ReceivableKind.DUE, ReceivableKind.CREDIT) for split in row.splits)
    return row.kind in EDITABLE_KINDS and not row.is_cancelled and not (of_dues and row.number)


def _is_edited_as_payment(row: TransactionRow) -> bool:
    """Return whether a payment needs its own form: this page's changes neither dues nor a deposit slip."""
    is_payment = row.kind is TransactionKind.PAYMENT and not row.is_cancelled
    return is_payment and (bool(row.slip_number) or not _is_edited_here(row))


def _can_only_be_deleted(row: TransactionRow) -> bool:
    return row.kind is TransactionKind.WAIVER or row.is_income_refund


def _format_accounts(line: BookLine) -> str:
    row = line.transaction
    if row.kind is TransactionKind.WAIVER:
        return _("Expenses waived")
    if not row.is_transfer:
        return _("Slip {number}", number=row.slip_number) if row.slip_number else row.account
    if row.amount > 0:
        return f"{row.destinations} → {row.account}"
    return f"{row.account} → {row.destinations}"
