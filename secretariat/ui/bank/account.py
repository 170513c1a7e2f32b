"""What stands at the left: the latest statement, the lines of its account, and whether the balance is right."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import timedelta
from decimal import Decimal
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QAbstractItemView

from secretariat.bank.phrases import amount_text, finding_text, typed_in
from secretariat.bank.rows import AccountSheet, StatementRow
from secretariat.bank.rules.kinds import Heading
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text, full_day_month, month_year, short_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.ui import theme
from secretariat.ui.bank.lines import entry_columns
from secretariat.ui.widgets.basics import Picture, boxed, button, clear, column, label, line, named, row, show_added
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.widgets.values import MoneyEdit

_SIGNS = {"ok": ("check", "ok_fill"), "warn": ("alert", "warn_fill"), "": ("minus", "text2")}


def statement_title(sheet: AccountSheet) -> str:
    """« Relevé de mai 2027 »."""
    last = sheet.statement
    if last is None or sheet.account.is_online:
        return sheet.account.name
    if (last.last_on - last.first_on).days > 31:
        return _("Statement until {day}", day=short_date(last.last_on))
    return _("Statement of {month}", month=month_year(last.last_on))


def verdict(sheet: AccountSheet) -> tuple[str, str]:
    """The tone and the sentence of the balance, or of what HelloAsso pays out: ``ok`` only for what was checked."""
    last = sheet.statement
    said = list(map(finding_text, sheet.findings[-2:]))
    if last is not None and last.unread_count:
        said.append(
            ngettext(
                "{count} line of “{file}” could not be read: download it once more.",
                "{count} lines of “{file}” could not be read: download it once more.",
                last.unread_count,
                file=last.file_name,
            )
        )
    if said:
        return "warn", " ".join(said)
    if sheet.account.is_online:
        if sheet.paid_out_on is None:
            return "warn", _("Its transfer is on no statement of the bank yet.")
        return "ok", _("Its transfer is on the statement of the bank.")
    if last is None or last.closing is None:
        return "warn", _("The file tells no balance: type it, and what is missing will be told.")
    if not sheet.has_two_balances:
        return "", _("The balance is noted: the next statement will tell whether anything is missing.")
    since = date_text(sheet.statements[0].first_on)
    return "ok", _("Nothing is missing since {day}, and the balance is that of the bank.", day=since)


class _List(RowsView):
    """Keys are offered to the line that is shown before they search or move."""

    take_key: Callable[[QKeyEvent], bool]

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if not self.take_key(event):
            super().keyPressEvent(event)


class AccountPane(Panel):
    """``chosen`` gives the id of another account, ``balance_typed`` the id of a statement and its last balance.

    ``removal_asked`` gives a statement.
    """

    removal_asked = Signal(object)
    import_asked = Signal()
    members_asked = Signal()
    chosen = Signal(int)
    balance_typed = Signal(int, object)

    def __init__(self, take_key: Callable[[QKeyEvent], bool], *, is_read_only: bool) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self._is_read_only, self._names = is_read_only, list[tuple[int, str]]()
        self._statement: StatementRow | None = None
        self._statements: Sequence[StatementRow] = ()
        self.title, self._about = ElidedLabel("", "sub"), ElidedLabel("", "small")
        self.bring = button(
            pgettext("verb", "Import"), icon="upload", on=self.import_asked.emit, tip=_("or drop a file on the window")
        )
        self.bring.setEnabled(not is_read_only)
        self.files = button(_("Files"), "link", on=self._show_files, tip=_("Remove a file imported by mistake"))
        self.files_menu = PlainMenu(self)
        self.newcomers = button(_("Add the members who ordered"), "link", icon="plus", on=self.members_asked.emit)
        self._accounts, self._figures = column(), row(spacing=16)
        self.model = RowsModel(entry_columns(), group=lambda each: each.group, parent=self)
        self.table = _List(self.model, row_height=44, name=_("Lines of the bank"))
        self.table.take_key = take_key
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.table.horizontalHeader().hide()
        self._sign, self.verdict = Picture("check", "ok_fill"), label("", "small", wrap=True)
        self.balance = named(MoneyEdit(), _("Balance at the end of the statement"), width=130)
        self.balance.setPlaceholderText(_("Balance to type"))
        self.balance.returnPressed.connect(self._type_balance)
        head = row((column(self.title, self._about, spacing=0), 1), self.files, self.bring)
        foot = row((self._sign, Qt.AlignmentFlag.AlignVCenter), (self.verdict, 1), self.balance, spacing=6)
        below = boxed(column(self._figures, foot, spacing=6, margins=(16, 10)))
        below.setProperty("is_needed", True)  # no notice covers the balance
        above = column(head, self._accounts, row(self.newcomers, None), margins=(16, 12))
        self.add(above, line(), (self.table, 1), line(), below)

    def show_sheet(self, sheet: AccountSheet, others: Sequence[AccountSheet]) -> None:
        """One account among all; its list is filled by the view."""
        last = self._statement = sheet.statement
        self.title.setText(statement_title(sheet))
        self._about.setText(
            ""
            if last is None
            else ngettext(
                "{count} line, from {first} to {last}",
                "{count} lines, from {first} to {last}",
                last.line_count,
                first=short_date(last.first_on),
                last=short_date(last.last_on),
            )
        )
        if last is not None and sheet.account.line_count != last.line_count:
            self._about.setText(self._about.text() + " · " + _("{count} in all", count=sheet.account.line_count))
        self._show_accounts(sheet, others)
        self._statements = sheet.statements
        self.files.setVisible(bool(sheet.statements) and not self._is_read_only)
        self.newcomers.setVisible(bool(sheet.strangers) and not self._is_read_only)
        clear(self._figures)
        for title, figure in _figures(sheet, last) if last else ():
            self._figures.addWidget(boxed(column(label(title, "small"), label(figure, "strong"), spacing=0)), 1)
        show_added(self._figures)
        self._say(*verdict(sheet))
        self.balance.set_currency(typed_in(sheet.currency))
        is_asked = last is not None and last.closing is None and not (sheet.account.is_online or self._is_read_only)
        self.balance.setVisible(is_asked)
        if not is_asked:
            self.balance.clear()

    def _say(self, tone: str, text: str) -> None:
        self._sign.set_picture(*_SIGNS[tone])
        self.verdict.setText(text)
        theme.set_prop(self.verdict, tone=tone)

    def _show_files(self) -> None:
        self.files_menu.clear()
        for each in reversed(self._statements):
            said = _(
                "Remove “{file}”, from {first} to {last}",
                file=each.file_name,
                first=short_date(each.first_on),
                last=short_date(each.last_on),
            )
            self.files_menu.addAction(said, partial(self.removal_asked.emit, each))
        self.files_menu.popup(self.files.mapToGlobal(self.files.rect().bottomLeft()))

    def _show_accounts(self, sheet: AccountSheet, others: Sequence[AccountSheet]) -> None:
        names = [(each.account.id, each.account.name) for each in others] if len(others) > 1 else []
        if names != self._names:
            self._names, self.chips = names, ChipBar(wraps=True)
            clear(self._accounts)
            for id_, name in names:
                self.chips.add_state(str(id_), name)
            self.chips.chosen.connect(lambda key: self.chosen.emit(int(key)))
            self._accounts.addWidget(self.chips)
            self.chips.setVisible(bool(names))
        for each in others if names else ():
            chip, name = self.chips.chip(str(each.account.id)), each.account.name.replace("&", "&&")
            chip.setText(f"{name} · {each.waiting_count}" if each.waiting_count else name)  # a name may end in figures
            chip.setChecked(each is sheet)

    def _type_balance(self) -> None:
        try:
            if (amount := self.balance.checked_value()) is not None and self._statement is not None:
                self.balance_typed.emit(self._statement.id, amount)
        except Refusal as refusal:
            self._say("warn", str(refusal))


def _figures(sheet: AccountSheet, last: StatementRow) -> list[tuple[str, str]]:
    """From one balance to the next; or from the payments to their transfer."""
    total = amount_text(last.total, sheet.currency)
    if sheet.account.is_online:
        paid = [(_("Paid out on {day}", day=full_day_month(sheet.paid_out_on)), total)] if sheet.paid_out_on else []
        fees, count = sum(sheet.fees, Decimal(0)), last.line_count - len(sheet.fees)
        gross, kept = (amount_text(each, sheet.currency) for each in (last.total - fees, abs(fees)))
        return [(ngettext("{count} payment", "{count} payments", count), gross), (_(Heading.FEES.label), kept), *paid]
    closing_on = last.closing_on or last.last_on
    opening = last.opening
    is_proved = sheet.has_two_balances and not sheet.findings
    if opening is None and last.closing is not None and (closing_on <= last.last_on or is_proved):
        opening = last.closing - last.total
    before, after = (
        (_("Balance of {day}", day=full_day_month(day)), "—" if amount is None else amount_text(amount, sheet.currency))
        for day, amount in ((last.first_on - timedelta(days=1), opening), (closing_on, last.closing))
    )
    counted = ngettext("{count} line", "{count} lines", last.line_count)
    return [before, (counted, f"+{total}" if last.total > 0 else total), after]
