"""Show the « Banque » screen: accept certain matches in bulk, then match the other lines one by one."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path
from typing import TypeVar

from PySide6.QtGui import QDragEnterEvent, QDropEvent, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.core.errors import DuplicatePaymentError, UserError, ValidationError
from secretariat.core.file_names import ASSOCIATION_SUFFIX
from secretariat.core.i18n import _, pgettext
from secretariat.core.roles import Permission
from secretariat.core.routes import BankLinesRoute, ImportStatementRoute, MembersImportRoute, Route
from secretariat.core.text_normalization import normalize
from secretariat.core.tones import OptionalTone
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rows import (
    BankAccountDetail,
    BankImportResult,
    BankOverview,
    ReconciliationLineRow,
    StatementRow,
)
from secretariat.features.bank.rules.line_text_parsing import MEMBERSHIP_PATTERN
from secretariat.features.bank.rules.proposals import BankLineShare
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text.checks import describe_balance_check
from secretariat.features.bank.text.matches import format_accepted_lines, format_late_booking, format_match_confirmation
from secretariat.features.bank.ui.account_pane import AccountPane, format_statement_title
from secretariat.features.bank.ui.auto_matches import CertainMatchesPane
from secretariat.features.bank.ui.import_panel import BankImportPanel
from secretariat.features.bank.ui.key_hints import ENTER_KEYS
from secretariat.features.bank.ui.line_match_pane import LineMatchPane
from secretariat.features.bank.ui.statement_line_columns import CERTAIN_ID, BankListEntry, build_bank_list_entries
from secretariat.features.closing.routes import AccountingRoute
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.duplicate_payment_question import confirm_duplicate_payment
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    label,
    make_stack,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import Panel, make_centred_panel
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.subtabs import SubTabs

T = TypeVar("T")

_NARROW_WIDTH = 1180
_LEFT_PANE_WIDTH = 520


def _is_focus_on_tabs() -> bool:
    focus = QApplication.focusWidget()
    return focus is not None and any(isinstance(widget, SubTabs) for widget in (focus, focus.parent()))


def _filter_membership_lines(rows: Sequence[ReconciliationLineRow]) -> list[ReconciliationLineRow]:
    return [match_row for match_row in rows if MEMBERSHIP_PATTERN.search(normalize(match_row.line.text))]


class BankView(Page):
    """Show an account's lines beside either the certain matches or the selected line."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.context = context
        self.detail = BankOverview(accounts=())
        self._account: BankAccountDetail | None = None
        self._excluded_ids: set[int] = set()  # the lines that were unticked when the others were accepted
        self._imported_account = ""  # the account that a file was just imported to
        self._has_new_lines = False  # that file added lines
        self._is_busy = False  # from the start of an action until its result is shown
        self._has_action_ended = False
        self._is_narrow = False
        self._is_listing = False  # the narrow layout shows the account's lines, not the right pane
        self._is_entered = False  # do not steal the focus while arrow keys move across the tabs

        self.account_pane = AccountPane(self._handle_key, is_read_only=not context.can_write(Permission.MONEY))
        self.certain = CertainMatchesPane()
        self.line = LineMatchPane(context)
        self.import_panel = BankImportPanel(context)
        self._empty_page = self._build_empty_page()
        self._work = self._build_work_page()
        self._stack = make_stack(Panel(), self._empty_page, self._work, self.import_panel)

        self.import_button = button(
            pgettext("verb", "Import"),
            icon="upload",
            on=self.import_panel.choose_file,
            tip="Ctrl+N",
            needs=Permission.MONEY,
        )
        self.header = PageHeader(_("Bank"), export=self.export_rows)
        self.header.add_main_action(self.import_button)
        self.header.set_actions_shown(False)
        self.setLayout(column(self.header, (self._stack, 1), spacing=0))

        self._stack.currentChanged.connect(self._update_header)
        self.setAcceptDrops(True)
        self._input_guard = make_debounce_timer(self, 0, lambda: None)
        self._connect()
        self.live = LiveQuery(self, context, lambda app: app.service(BankService).detail(), self._show)
        self._payers = LiveQuery(self.line, context, lambda app: app.dues.payers(), self.line.set_payers)

    def _build_empty_page(self) -> QWidget:
        import_button = button(pgettext("verb", "Import"), "primary", icon="upload", on=self.import_panel.choose_file)
        about = _(
            "Download it from your bank’s website (CSV, OFX, CFONB or CAMT). HelloAsso payment exports are "
            "accepted too."
        )
        self.sample = button(_("Try with a sample statement"), on=self.import_panel.import_sample)
        by_hand = button(_("Choose the columns…"), "quiet", on=self.import_panel.choose_file_and_columns)

        self.empty = EmptyState(
            "bank", _("Drop your bank statement here"), about, [import_button, self.sample, by_hand]
        )
        self.sample.hide()
        return make_centred_panel(self.empty)

    def _build_work_page(self) -> QWidget:
        """Build the two panes, under the bar of chips that only the narrow layout shows."""
        self.next_button = button(_("Accountant’s file"), on=self._go_to_next_step)
        self.done = EmptyState("checkcircle", "", "", [self.next_button], tone="ok", has_help=False)
        self._done_page = make_centred_panel(self.done, "window")
        self._right = make_stack(self._done_page, self.certain, self.line)

        self.chips = ChipBar()
        self._summary = label("", "small", wrap=True)
        self.chips.add_state("certain", pgettext("bank lines", "Recognised"))
        self.chips.add_state("open", _("To decide"))
        self.chips.add_state("all", _("Statement"))
        self._bar = Panel("window", margins=(16, 8))
        self._bar_row = row(self.chips, (self._summary, 1))
        self._bar.add(self._bar_row)

        self._separator = divider_line(vertical=True)
        panes = row(self.account_pane, self._separator, (self._right, 1), spacing=0)
        return wrap_layout(column(self._bar, (panes, 1), spacing=0))

    def _connect(self) -> None:
        bank = self.context.opened.service(BankService)
        left = self.account_pane
        left.table.current_changed.connect(lambda _entry: self._show_selection())
        left.table.clicked.connect(lambda _index: self._leave_list())
        left.columns_requested.connect(self.import_panel.choose_file_and_columns)
        left.members_requested.connect(self._add_members)
        left.outstanding_requested.connect(self._show_outstanding)
        left.removal_requested.connect(self._remove_statement)
        left.account_selected.connect(self._choose_account)
        left.balance_entered.connect(
            lambda id_, amount: self._run_action(lambda: bank.set_balance(id_, amount), _("Statement balance saved"))
        )

        self.certain.accepted.connect(self._accept)
        self.certain.ticks_changed.connect(self._fill_table)
        self.line.match_requested.connect(self._on_match_requested)
        self.line.step_requested.connect(left.table.step)
        self.line.editing_finished.connect(self.take_focus)
        self.line.unmatch_requested.connect(
            lambda match_row: self._run_action(lambda: bank.unmatch(match_row.id), _("Bank line unmatched"))
        )
        self.line.forget_requested.connect(
            lambda match_row: self._run_action(
                lambda: bank.forget(match_row.id), _("Payer or text no longer remembered")
            )
        )

        self.chips.chosen.connect(self._on_chip_chosen)
        self._right.currentChanged.connect(lambda _index: self._update_layout())
        self.import_panel.question_shown.connect(lambda: self._stack.setCurrentWidget(self.import_panel))
        self.import_panel.ended.connect(self._show_main_page)
        self.import_panel.imported.connect(self._on_imported)

    # Display

    def _show(self, detail: BankOverview) -> None:
        is_new_account = self._account is None or bool(self._imported_account)
        was_busy = self._is_busy
        has_new_lines = self._has_new_lines
        if self._has_action_ended:
            self._is_busy = False

        self.detail = detail
        self.import_panel.accounts = [account for account in detail.importable if not account.is_online]
        self.line.set_choices(detail.choices)
        self._account = self._find_account_to_show()
        self._imported_account = ""

        had_focus = self.isAncestorOf(QApplication.focusWidget() or self.window())
        if self._stack.currentWidget() is not self.import_panel:
            self._show_main_page()
        self.sample.setVisible(detail.is_demonstration)
        if self._account is None:
            return

        previous_entry = self.account_pane.table.current_row()
        self._fill_table(from_start=is_new_account)
        if was_busy and not self._is_busy:
            # Keys pressed by now were meant for the previous line.
            self._input_guard.start(QApplication.doubleClickInterval())

        is_starting = is_new_account and (self._is_entered or has_new_lines or not _is_focus_on_tabs())
        has_moved_on = had_focus and (was_busy or previous_entry != self.account_pane.table.current_row())
        if is_starting or (has_moved_on and self.line.split_card is None):
            self.take_focus()

        if has_new_lines and is_new_account and _filter_membership_lines(self._account.unknown_payer_lines):
            self._has_new_lines = False
            self._add_members()

    def _find_account_to_show(self) -> BankAccountDetail | None:
        """Return the account just imported to, else the one shown so far, else the first with lines to match."""
        name = self._imported_account or (self._account.account.name if self._account else "")
        return min(
            self.detail.accounts,
            key=lambda account: (account.account.name != name, not account.waiting_count),
            default=None,
        )

    def _update_header(self) -> None:
        self.header.set_actions_shown(self._stack.currentWidget() is self._work)

    def _show_main_page(self) -> None:
        self._stack.setCurrentWidget(self._work if self.detail.accounts else self._empty_page)

    def _fill_table(self, *, from_start: bool = False) -> None:
        """Refill the table; if the selected line was just matched, select the next unmatched one."""
        account = self._account
        table = self.account_pane.table
        assert account is not None
        previous: BankListEntry | None = None if from_start else table.current_row()
        previous_ids = {entry.id for entry in self._get_pending_entries()}

        table.blockSignals(True)
        self.account_pane.show_detail(account, self.detail.accounts)
        can_list = "accounts_tab" in self.context.features and not account.waiting_count
        self.account_pane.outstanding_button.setVisible(can_list and bool(self._list_outstanding_ids()))

        certain = [
            match_row
            for match_row in account.unmatched
            if match_row.is_certain and match_row.id not in self._excluded_ids
        ]
        self.account_pane.model.replace(build_bank_list_entries(account, certain, self.certain.unticked))
        self.certain.show_rows(certain)

        entry_id = self._find_id_to_select(previous, previous_ids)
        if entry_id is None or not table.select_id(entry_id):
            table.selectionModel().clear()
        table.blockSignals(False)
        self._show_selection()

    def _find_id_to_select(self, previous: BankListEntry | None, previous_pending_ids: set[int]) -> int | None:
        """Return the entry to select in the refilled table, given the one that was selected and those then pending."""
        pending = self._get_pending_entries()
        first_pending_id = pending[0].id if pending else None
        if previous is None:
            return first_pending_id

        # The selection stays where it is, unless exactly one line has become pending again.
        listed = pending if previous.id in previous_pending_ids else self.account_pane.model.rows
        if any(entry.id == previous.id for entry in listed):
            reopened_ids = [entry.id for entry in pending if entry.id not in previous_pending_ids]
            is_on_summary = previous.id == CERTAIN_ID == first_pending_id
            if len(reopened_ids) == 1 and not is_on_summary and self.line.split_card is None:
                return reopened_ids[0]
            return previous.id

        # The selected line has been matched: go on to the next one by date.
        if previous.day:
            for entry in pending:
                if entry.day and (entry.day, entry.id) > (previous.day, previous.id):
                    return entry.id
        return first_pending_id

    def _get_pending_entries(self) -> list[BankListEntry]:
        return [entry for entry in self.account_pane.model.rows if entry.is_pending]

    def _show_selection(self) -> None:
        """Update the right pane and the summary bar for the selected row."""
        account = self._account
        entry = self.account_pane.table.current_row()
        if account is None:
            return

        line_ids = [pending.id for pending in self._get_pending_entries() if not pending.is_summary]
        tone, message = describe_balance_check(account)
        self._summary.setText(message if tone == "warn" else format_statement_title(account))
        theme.set_prop(self._summary, tone=tone if tone == "warn" else "")
        self._update_chips(account, entry, len(line_ids))

        if entry is None:
            self._show_no_selection(account, tone, message)
        elif entry.row is None:
            self._right.setCurrentWidget(self.certain)
        else:
            title = entry.state.text
            if entry.id in line_ids:
                title = _("Line {rank} of {count}", rank=line_ids.index(entry.id) + 1, count=len(line_ids))
            self.line.show_row(entry.row, title)
            self._right.setCurrentWidget(self.line)

    def _update_chips(self, account: BankAccountDetail, entry: BankListEntry | None, open_count: int) -> None:
        self.chips.set_counts({"certain": len(account.unmatched) - open_count, "open": open_count})
        self.chips.chip("certain").setVisible(bool(self.certain.model.rows))

        if self._is_listing:
            key = "all"
        elif entry and entry.is_summary:
            key = "certain"
        else:
            key = "open"
        self.chips.chip(key).setChecked(True)

    def _show_no_selection(self, account: BankAccountDetail, tone: OptionalTone, balance_message: str) -> None:
        if account.unmatched:
            title = _("Choose a line")
        elif self.detail.waiting_count:
            title = _("Another account has lines to match.")
        else:
            title = _("All lines are matched.")

        self.done.set_texts(title, balance_message)
        self.done.tile.set_picture("alert" if tone == "warn" else "checkcircle", tone or "neutral")
        self.next_button.setText(
            _("See these lines") if self._find_other_pending_accounts() else _("Accountant’s file")
        )
        self._right.setCurrentWidget(self._done_page)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Switch between the narrow and wide layouts."""
        super().resizeEvent(event)
        self._is_narrow = self.width() < _NARROW_WIDTH
        self.certain.set_narrow(self._is_narrow, self._bar_row)
        self.line.set_narrow(self._is_narrow)
        self._update_layout()

    def _update_layout(self) -> None:
        """Use a single column when narrow, with chips to select its content."""
        if not self._is_narrow:
            self._is_listing = False

        self._bar.setVisible(self._is_narrow)
        self._separator.setVisible(not self._is_narrow)
        self.account_pane.setMinimumWidth(0 if self._is_narrow else _LEFT_PANE_WIDTH)
        self.account_pane.setMaximumWidth(self.width() if self._is_narrow else _LEFT_PANE_WIDTH)
        self.account_pane.setVisible(self._is_listing or not self._is_narrow)
        self._right.setVisible(not self._is_listing)
        self.certain.accept_box.setVisible(self._right.currentWidget() is self.certain and not self._is_listing)

    def _on_chip_chosen(self, key: str) -> None:
        self._is_listing = key == "all"
        self._update_layout()
        matching = [entry for entry in self._get_pending_entries() if entry.is_summary == (key == "certain")]
        if matching and not self._is_listing:
            self.account_pane.table.select_id(matching[0].id)
        self._show_selection()
        self.take_focus()

    def _leave_list(self) -> None:
        if self._is_listing:
            self._is_listing = False
            self._update_layout()
            self._show_selection()
            self.take_focus()

    def _choose_account(self, account_id: int) -> None:
        self._account = next(account for account in self.detail.accounts if account.account.id == account_id)
        self._fill_table(from_start=True)
        self.take_focus()

    def _find_other_pending_accounts(self) -> list[int]:
        """Return the ids of accounts with unmatched lines; empty while the current account has some."""
        is_done = self._account is not None and not self._account.unmatched
        return [account.account.id for account in self.detail.accounts if is_done and account.waiting_count]

    def _list_outstanding_ids(self) -> tuple[int, ...]:
        if self._account is None or (reconciliation := self._account.reconciliation) is None:
            return ()
        return tuple({item.id for item in (*reconciliation.outstanding, *reconciliation.overdue)})

    def _show_outstanding(self) -> None:
        chosen = TransactionFilter(ids=self._list_outstanding_ids())
        self.context.go_to(TransactionsRoute(chosen, _("Not on the statement")))

    def _go_to_next_step(self) -> None:
        if others := self._find_other_pending_accounts():
            self._choose_account(others[0])
        else:
            self.context.go_to(AccountingRoute())

    def _on_imported(self, result: BankImportResult) -> None:
        self._imported_account = result.statements[0].account
        self._has_new_lines = bool(result.added_count)
        self.live.reload()

    # User actions

    @needs(Permission.MONEY)
    def _add_members(self) -> None:
        """Open the member import for unknown HelloAsso payers, so that their lines can match dues."""
        assert self._account is not None
        rows = self._account.unknown_payer_lines
        payers = tuple(match_row.line.email for match_row in _filter_membership_lines(rows) or rows)
        self.context.go_to(MembersImportRoute(self.import_panel.files.get(self._account.account.name), payers))

    @needs(Permission.MONEY)
    def _remove_statement(self, statement: StatementRow) -> None:
        message = _("Bank statement “{file}” removed", file=statement.file_name)
        self._run_action(lambda: self.context.opened.service(BankService).remove_statement(statement.id), message)

    def _handle_key(self, event: QKeyEvent) -> bool:
        is_enter = event.key() in ENTER_KEYS
        if self._is_listing:
            if is_enter:
                self._leave_list()
            return is_enter
        if self._right.currentWidget() is self.line:
            return self.line.handle_key(event)
        if is_enter and not event.isAutoRepeat() and self._right.currentWidget() is self.certain:
            self.certain.accept.click()
        return is_enter

    @needs(Permission.MONEY)
    def _accept(self, rows: Sequence[ReconciliationLineRow]) -> None:
        bank = self.context.opened.service(BankService)
        commands = [MatchLine(line_id=match_row.id, shares=match_row.proposals[0].shares) for match_row in rows]
        self._excluded_ids |= self.certain.unticked

        def on_done(left_out: Mapping[int, str]) -> None:
            message = format_accepted_lines(rows, left_out, rows[0].currency)
            if left_out:
                self._excluded_ids.update(left_out)
                self.context.notify(message, undo=len(left_out) < len(rows), kind="warning")
            else:
                self._announce(message)

        self._start_action(lambda: bank.match_certain(commands), on_done)

    @needs(Permission.MONEY)
    def _on_match_requested(self, match_row: ReconciliationLineRow, shares: tuple[BankLineShare, ...]) -> None:
        bank = self.context.opened.service(BankService)
        message = format_match_confirmation(match_row.line, shares, match_row.currency) if shares else ""
        message += format_late_booking([(match_row, shares)])

        def match(*, is_another: bool = False) -> None:
            bank.match([MatchLine(line_id=match_row.id, shares=shares, is_another=is_another)])

        self._start_action(match, lambda _result: self._announce(message), partial(match, is_another=True))

    @needs(Permission.MONEY)
    def _run_action(self, work: Callable[[], object], message: str) -> None:
        self._start_action(work, lambda _result: self._announce(message))

    def _announce(self, message: str) -> None:
        if not self.context.notices.has_side_effect_notice:
            self.context.notify(message, undo=True)

    def _start_action(
        self, work: Callable[[], T], on_done: Callable[[T], None], insist: Callable[[], T] | None = None
    ) -> None:
        """Run an action, unless one is running or its result has only just appeared.

        ``insist`` is run if ``work`` finds its money already recorded, and the user says that it is other money.
        """
        if self._is_busy or self._input_guard.isActive():
            return
        self._is_busy = True
        self._has_action_ended = False

        refusals: list[UserError] = []

        def on_ended() -> None:
            error = refusals[0] if refusals else None
            if insist and isinstance(error, DuplicatePaymentError):
                if confirm_duplicate_payment(self.context, self, error):
                    self._is_busy = False
                    self._start_action(insist, on_done)
                    return
            elif isinstance(error, ValidationError) and self._right.currentWidget() is self.line:
                self.line.show_error(error)
            elif error:
                self.context.notify(str(error), kind="refused")

            self._has_action_ended = True
            self.live.reload()

        job = act(self.context, lambda _progress: work(), on_done=on_done, on_refused=refusals.append, owner=self)
        job.ended.connect(on_ended)

    # Called by the window

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Accept dropped files as statements, even HelloAsso exports that are also member lists."""
        if any(
            url.isLocalFile() and not url.fileName().endswith(ASSOCIATION_SUFFIX) for url in event.mimeData().urls()
        ):
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        """Import each dropped file as a bank statement."""
        for url in event.mimeData().urls():
            self.import_panel.import_file(Path(url.toLocalFile()))

    def activate(self) -> None:
        self.take_focus()

    def go_to(self, route: Route) -> None:
        """Import the statement that the route carries or asks for, if any."""
        if isinstance(route, ImportStatementRoute):
            self.import_panel.choose_file()
        elif isinstance(route, BankLinesRoute) and route.file is not None:
            self.import_panel.import_file(route.file)

    def get_import_handler(self) -> Callable[[], object]:
        return self.import_panel.choose_file

    def take_focus(self) -> None:
        """Focus the table or pane where the work continues."""
        current_pane = self._right.currentWidget()
        self._is_entered = True
        if self._stack.currentWidget() is not self._work:
            return

        if current_pane is self.certain and not self._is_listing:
            self.certain.table.setFocus()
        elif not self.account_pane.isHidden():
            self.account_pane.table.setFocus()
        elif current_pane is self.line:
            self.line.setFocus()
        else:
            self.next_button.setFocus()

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        """Start importing another statement (Ctrl+N)."""
        self.import_button.click()

    def on_escape(self) -> None:
        """Close any import question and discard the manual input for the selected line."""
        self._show_main_page()
        self.line.on_escape()

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self.header, self._bar, self.account_pane, self._right] if self._work.isVisible() else [self._stack]
