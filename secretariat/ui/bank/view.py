"""« Banque »: what is certain in one key, the rest one line at a time."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.bank.commands import MatchLine
from secretariat.bank.phrases import accepted_text, done_text
from secretariat.bank.rows import AccountSheet, BankSheet, MatchRow, StatementRow, TakenFile
from secretariat.bank.rules.proposals import Share
from secretariat.bank.rules.texts import JOINED
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import _, pgettext
from secretariat.base.text import fold
from secretariat.directory.places import Accountant, MembersImport
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.bank.account import AccountPane, statement_title, verdict
from secretariat.ui.bank.bringing import Bringing
from secretariat.ui.bank.certain import CertainPane
from secretariat.ui.bank.deciding import LinePane
from secretariat.ui.bank.lines import CERTAIN_ID, Entry, entries
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.opening import SUFFIX
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import boxed, button, column, label, line, row, stacked
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.panels import EmptyState, Panel, centred
from secretariat.ui.widgets.subtabs import SubTabs

_NARROW, _LEFT = 1180, 520


def _is_on_tabs() -> bool:
    focus = QApplication.focusWidget()
    return focus is not None and any(isinstance(each, SubTabs) for each in (focus, focus.parent()))


class BankView(QWidget):
    """The lines of an account, and beside them those that are certain or one line."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context, is_read_only = context, context.opened.store.is_read_only
        self.sheet = BankSheet(accounts=())
        self._account: AccountSheet | None = None
        self._doubted: set[int] = set()  # the lines that were unticked when the others were accepted
        self._wanted = ""  # the account that a file was just imported to
        self._is_busy = self._is_narrow = self._is_listing = self._is_fresh = self._has_come = False
        self._is_entered = False  # arrows that pass over its tab keep the keyboard
        self.left = AccountPane(self._take_key, is_read_only=is_read_only)
        self.certain = CertainPane(is_read_only=is_read_only)
        self.line, self.bringing = LinePane(context), Bringing(context)
        self.further = button(_("File for the accountant"), on=self._go_further)
        self.done = EmptyState("checkcircle", "", "", [self.further], tone="ok")
        self._right = stacked(centred(self.done, "window"), self.certain, self.line)
        bring = button(pgettext("verb", "Import"), "primary", icon="upload", on=self.bringing.choose)
        bring.setEnabled(not is_read_only)
        about = _("Any file that the bank gives (CSV, OFX, CFONB, CAMT), or the payments of HelloAsso.")
        self.sample = button(_("Try with a sample statement"), on=self.bringing.try_sample)
        self.empty = EmptyState("bank", _("Drop the statement of the bank here"), about, [bring, self.sample])
        self.sample.hide()
        self.chips, self._summary = ChipBar(), label("", "small", wrap=True)
        for key, text in (
            ("certain", pgettext("bank lines", "Certain")),
            ("open", _("To decide")),
            ("all", _("Statement")),
        ):
            self.chips.add_state(key, text)
        self._bar = Panel("window", margins=(16, 8))
        self.bring = button(pgettext("verb", "Import"), "link", icon="upload", on=self.bringing.choose, compact=True)
        self.bring.setEnabled(not is_read_only)
        self._bar_row = row(self.chips, (self._summary, 1), self.bring)
        self._bar.add(self._bar_row)
        self._rule = line(vertical=True)
        both = row(self.left, self._rule, (self._right, 1), spacing=0)
        self._work = boxed(column(self._bar, (both, 1), spacing=0))
        self._nothing = centred(self.empty)
        self._stack = stacked(Panel(), self._nothing, self._work, self.bringing)
        self.setLayout(column(self._stack))
        self.setAcceptDrops(not is_read_only)
        self._seen = pause(self, 0, lambda: None)
        self._connect()
        self.live = Live(self, context, lambda app: app.bank.sheet(), self._show)
        self._payers = Live(self.line, context, lambda app: app.dues.payers(), self.line.set_payers)

    def _connect(self) -> None:
        bank, left = self._context.opened.bank, self.left
        left.table.current_changed.connect(lambda _entry: self._follow())
        left.table.clicked.connect(lambda _index: self._leave_list())
        left.import_asked.connect(self.bringing.choose)
        left.members_asked.connect(self._add_members)
        left.removal_asked.connect(self._remove)
        left.chosen.connect(self._choose_account)
        left.balance_typed.connect(
            lambda id_, amount: self._do(lambda: bank.set_balance(id_, amount), _("Balance of the statement typed"))
        )
        self.certain.accepted.connect(self._accept)
        self.certain.ticks_changed.connect(self._fill)
        self.line.decided.connect(self._decide)
        self.line.stepped.connect(left.table.step)
        self.line.left.connect(self.take_focus)
        self.line.reopened.connect(
            lambda each: self._do(lambda: bank.unmatch(each.id), _("Bank line to be decided again"))
        )
        self.line.forgotten.connect(
            lambda each: self._do(lambda: bank.forget(each.id), _("Payer or text no longer remembered"))
        )
        self.chips.chosen.connect(self._choose_part)
        self._right.currentChanged.connect(lambda _index: self._arrange())
        self.bringing.asked.connect(lambda: self._stack.setCurrentWidget(self.bringing))
        self.bringing.ended.connect(self._show_work)
        self.bringing.taken.connect(self._taken)

    # What is shown

    def _show(self, sheet: BankSheet) -> None:
        is_first, was_busy, has_come = self._account is None, self._is_busy, self._has_come
        self.sheet, self._is_busy = sheet, self._is_busy and not self._is_fresh
        self.bringing.accounts = [each.account for each in sheet.accounts if not each.account.is_online]
        name = self._wanted or (self._account.account.name if self._account else "")
        ranked = sorted(sheet.accounts, key=lambda each: (each.account.name != name, not each.waiting_count))
        is_new, self._wanted, self._account = is_first or bool(self._wanted), "", next(iter(ranked), None)
        had_focus = self.isAncestorOf(QApplication.focusWidget() or self.window())
        if self._stack.currentWidget() is not self.bringing:
            self._show_work()
        self.sample.setVisible(sheet.is_demonstration and not self._context.opened.store.is_read_only)
        if self._account is None:
            return
        before = self.left.table.current_row()
        self._fill(from_start=is_new)
        if was_busy and not self._is_busy:
            self._seen.start(QApplication.doubleClickInterval())  # a key before that was meant for the last line
        if (is_new and (self._is_entered or has_come or not _is_on_tabs())) or (
            had_focus and (was_busy or before != self.left.table.current_row()) and self.line.sharing is None
        ):
            self.take_focus()
        if has_come and is_new and any(JOINED.search(fold(each.line.text)) for each in self._account.strangers):
            self._has_come = False
            self._add_members()

    def _show_work(self) -> None:
        self._stack.setCurrentWidget(self._work if self.sheet.accounts else self._nothing)

    def _fill(self, *, from_start: bool = False) -> None:
        """List the lines. Where the one that was looked at is decided, the next one takes its place."""
        account, table = self._account, self.left.table
        assert account is not None
        was: Entry | None = None if from_start else table.current_row()
        had = {each.id for each in self._to_do()}
        table.blockSignals(True)
        self.left.show_sheet(account, self.sheet.accounts)
        certain = [each for each in account.waiting if each.is_certain and each.id not in self._doubted]
        self.left.model.replace(entries(account, certain, self.certain.unticked))
        self.certain.show_rows(certain)
        to_do = self._to_do()
        back = [each for each in to_do if each.id not in had and not (was and was.id == CERTAIN_ID == to_do[0].id)]
        if was is not None and any(each.id == was.id for each in (to_do if was.id in had else self.left.model.rows)):
            chosen = [*(back if len(back) == 1 and self.line.sharing is None else ()), was]
        else:
            later = [each for each in to_do if was and was.day and each.day and (each.day, each.id) > (was.day, was.id)]
            chosen = later or to_do
        if not (chosen and table.select_id(chosen[0].id)):
            table.selectionModel().clear()
        table.blockSignals(False)
        self._follow()

    def _to_do(self) -> list[Entry]:
        return [each for each in self.left.model.rows if each.group[0] <= 1]

    def _follow(self) -> None:
        """Show what the current row stands for."""
        account, entry = self._account, self.left.table.current_row()
        if account is None:
            return
        lines = [each.id for each in self._to_do() if each.row is not None]
        tone, said = verdict(account)
        self._summary.setText(said if tone == "warn" else statement_title(account))
        theme.set_prop(self._summary, tone=tone if tone == "warn" else "")
        self.chips.set_counts({"certain": len(account.waiting) - len(lines), "open": len(lines)})
        self.chips.chip("certain").setVisible(bool(self.certain.model.rows))
        part = "all" if self._is_listing else "certain" if entry and not entry.row else "open"
        self.chips.chip(part).setChecked(True)
        if entry is None:
            done = _("Lines of another account wait.") if self.sheet.waiting_count else _("Every line is explained.")
            title = _("Choose a line") if account.waiting else done
            self.done.set_texts(title, said)
            self.further.setText(_("See these lines") if self._elsewhere() else _("File for the accountant"))
            self._right.setCurrentIndex(0)
        elif entry.row is None:
            self._right.setCurrentWidget(self.certain)
        else:
            title = entry.state[0]
            if entry.id in lines:
                title = _("Line {rank} of {count}", rank=lines.index(entry.id) + 1, count=len(lines))
            self.line.show_row(entry.row, title)
            self._right.setCurrentWidget(self.line)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._is_narrow = self.width() < _NARROW
        self.certain.set_narrow(self._is_narrow, self._bar_row)
        self.line.set_narrow(self._is_narrow)
        self._arrange()

    def _arrange(self) -> None:
        """One column where there is no room for two: chips then choose what it holds."""
        self._is_listing &= self._is_narrow
        self._bar.setVisible(self._is_narrow)
        self._rule.setVisible(not self._is_narrow)
        self.left.setMinimumWidth(0 if self._is_narrow else _LEFT)
        self.left.setMaximumWidth(self.width() if self._is_narrow else _LEFT)
        self.left.setVisible(self._is_listing or not self._is_narrow)
        self._right.setVisible(not self._is_listing)
        self.bring.setVisible(not self._is_listing)  # the list has its own
        self.certain.accepting.setVisible(self._right.currentWidget() is self.certain and not self._is_listing)

    def _choose_part(self, key: str) -> None:
        self._is_listing = key == "all"
        self._arrange()
        found = [each for each in self._to_do() if (each.row is None) == (key == "certain")]
        if found and not self._is_listing:
            self.left.table.select_id(found[0].id)
        self._follow()
        self.take_focus()

    def _leave_list(self) -> None:
        if self._is_listing:
            self._is_listing = False
            self._arrange()
            self._follow()
            self.take_focus()

    def _choose_account(self, account_id: int) -> None:
        self._account = next(each for each in self.sheet.accounts if each.account.id == account_id)
        self._fill(from_start=True)
        self.take_focus()

    def _elsewhere(self) -> list[int]:
        """The accounts whose lines wait, once none of this one does."""
        is_done = self._account is not None and not self._account.waiting
        return [each.account.id for each in self.sheet.accounts if is_done and each.waiting_count]

    def _go_further(self) -> None:
        if others := self._elsewhere():
            self._choose_account(others[0])
        else:
            self._context.go_to(Accountant())

    def _taken(self, taken: TakenFile) -> None:
        self._wanted, self._has_come = taken.statements[0].account, bool(taken.added_count)
        self.live.again()

    # What is asked

    def _add_members(self) -> None:
        """The orders of HelloAsso are a list of members too; once they are in, their lines are proposed as dues."""
        assert self._account is not None
        lines = [each.line for each in self._account.strangers]
        payers = tuple(each.email for each in [each for each in lines if JOINED.search(fold(each.text))] or lines)
        self._context.go_to(MembersImport(self.bringing.files.get(self._account.account.name), payers))

    def _remove(self, statement: StatementRow) -> None:
        said = _("Bank statement “{file}” removed", file=statement.file_name)
        self._do(lambda: self._context.opened.bank.remove_statement(statement.id), said)

    def _take_key(self, event: QKeyEvent) -> bool:
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        if self._is_listing:
            if is_enter:
                self._leave_list()
            return is_enter
        if self._right.currentWidget() is self.line:
            return self.line.take_key(event)
        if is_enter and not event.isAutoRepeat() and self._right.currentWidget() is self.certain:
            self.certain.accept.click()
        return is_enter

    def _accept(self, rows: Sequence[MatchRow]) -> None:
        self._doubted |= self.certain.unticked
        total = sum((each.line.amount for each in rows), Decimal(0))
        self._match(
            [(each, each.proposals[0].shares) for each in rows], accepted_text(len(rows), total, rows[0].currency)
        )

    def _decide(self, decided: MatchRow, shares: tuple[Share, ...]) -> None:
        said = done_text(decided.line, shares, decided.currency) if shares else ""
        self._match([(decided, shares)], said)

    def _match(self, lines: Sequence[tuple[MatchRow, tuple[Share, ...]]], said: str) -> None:
        bank = self._context.opened.bank
        self._do(lambda: bank.match([MatchLine(line_id=each.id, shares=shares) for each, shares in lines]), said)

    def _do(self, work: Callable[[], object], said: str) -> None:
        """One action at a time, and none before what follows from the last one was seen."""
        if self._is_busy or self._seen.isActive():
            return
        self._is_busy, self._is_fresh = True, False

        def read_again() -> None:
            self._is_fresh = True
            self.live.again()

        def refused(refusal: Refusal) -> None:
            if isinstance(refusal, Invalid) and self._right.currentWidget() is self.line:
                self.line.refuse(refusal)
            else:
                self._context.notify(str(refusal), kind="refused")

        def done(_result: object) -> None:
            if not self._context.notices.has_entailed:
                self._context.notify(said, undo=True)

        job = act(self._context, lambda _progress: work(), on_done=done, on_refused=refused, owner=self)
        job.ended.connect(read_again)

    # What the window asks

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Here a file is a statement, whatever else it might be: HelloAsso's also lists members."""
        if any(url.isLocalFile() and not url.fileName().endswith(SUFFIX) for url in event.mimeData().urls()):
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        for url in event.mimeData().urls():
            self.bringing.take(Path(url.toLocalFile()))

    def take_focus(self) -> None:
        """Where one goes on."""
        shown, self._is_entered = self._right.currentWidget(), True
        if self._stack.currentWidget() is not self._work:
            return
        if shown is self.certain and not self._is_listing:
            self.certain.table.setFocus()
        else:
            narrow = self.line if shown is self.line else self.further
            (narrow if self.left.isHidden() else self.left.table).setFocus()

    def new_record(self) -> None:
        """Ctrl+N: another statement."""
        self.left.bring.click()

    def step_back(self) -> None:
        """Échap."""
        self._show_work()
        self.line.step_back()

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self._bar, self.left, self._right] if self._work.isVisible() else [self._stack]
