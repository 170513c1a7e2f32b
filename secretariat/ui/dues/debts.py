"""« À encaisser »: who owes what over all years, and what to do about each today."""

from __future__ import annotations

from functools import cached_property, partial

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.places import Dues, DuesCall, GivingNotice, NewPayment, OneMember, Reminding
from secretariat.dues.rows.debts import Course, DebtRow, DebtsSheet
from secretariat.dues.rows.invoices import InvoiceBook
from secretariat.dues.rules.reminders import Level
from secretariat.ui.context import UiContext
from secretariat.ui.dues.columns import Setting
from secretariat.ui.dues.debt_words import debt_columns, debt_totals
from secretariat.ui.dues.debtor import DebtorSheet
from secretariat.ui.dues.debts_card import DebtsCard
from secretariat.ui.dues.due_menu import carry_out, due_offers
from secretariat.ui.dues.invoices import invoice_offers
from secretariat.ui.dues.list import ListCard
from secretariat.ui.dues.paying import Paying
from secretariat.ui.dues.payment import WIDTH
from secretariat.ui.dues.side import LOW, ListWithSide, SideForm, cancel_due_form, exchange_form, follow_form
from secretariat.ui.live import Live
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import add_page, button, column, stacked
from secretariat.ui.widgets.panels import EmptyState
from secretariat.ui.widgets.plain import PlainMenu

_DETAIL = "Alt+Return"
_FOLLOW_MS = 80


class DebtsView(QWidget):
    """The card, the list, and beside it one debtor or its payment."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context, self._is_first = context, True
        self.setting = Setting()
        self.card = DebtsCard()
        chips = {
            Course.TO_REMIND: _("To remind"),
            Course.LEFT_OUT: pgettext("debts", "Left out"),
            Course.TO_COME: pgettext("dues", "To come"),
        }
        self.list = ListCard(
            debt_columns(self.setting),
            (
                ("all", pgettext("debts", "All"), bool),
                *((each, word, lambda row, each=each: row.course is each) for each, word in chips.items()),
            ),
            hint=_("Member or reference"),
            name=pgettext("dues", "To collect"),
            nothing=_("Nobody here"),
        )
        self.sheet = DebtorSheet(context, self.setting)
        for each in (self.card.pay, self.sheet.pay):
            each.setEnabled(not context.opened.store.is_read_only)
        self._record, self._empty = stacked(self.sheet), EmptyState("euro", "")
        self._split = ListWithSide(self.card, self.list, empty=self._empty, record=self._record)
        self.setLayout(column(self._split, spacing=0))
        self._follow = pause(self, _FOLLOW_MS, self._follow_current)
        self.live = Live(self, context)
        self._invoices: InvoiceBook | None = None
        Live(self, context, lambda app: app.dues.invoices(), partial(setattr, self, "_invoices"))
        self._connect()
        self.list.choose("all")
        self.live.ask(lambda app: app.dues.debts_sheet(), self._show, on_refused=self._say_unread)

    def _connect(self) -> None:
        table, sheet = self.list.table, self.sheet
        table.current_changed.connect(lambda _row: self._follow.start())
        self._split.follow(table, lambda: self._record.currentWidget() is self.sheet)
        table.clicked.connect(lambda _index: self._show_debtor())
        look = QShortcut(QKeySequence(_DETAIL), table)
        look.setContext(Qt.ShortcutContext.WidgetShortcut)
        look.activated.connect(self._show_debtor)
        table.activated_row.connect(lambda _row: self.collect())
        table.edit_asked.connect(lambda _row: self.edit_record())
        table.menu_asked.connect(lambda place, rows: self.row_menu(rows[0]).popup(place))
        table.notes = lambda rows: self.list.notes(*debt_totals(rows, self.setting.currency))
        self.list.shown_changed.connect(self._say_totals)
        self.list.shown_changed.connect(self._say_debtor)
        self.card.write_asked.connect(self._context.go_to)
        self.card.why_asked.connect(lambda: self.list.choose(Course.LEFT_OUT))
        self.card.payment_asked.connect(lambda: self._context.go_to(NewPayment()))
        sheet.previous_asked.connect(partial(table.step, -1))
        sheet.next_asked.connect(partial(table.step, 1))
        sheet.closed.connect(self.step_back)
        sheet.pay_asked.connect(self.collect)
        sheet.remind_asked.connect(self._remind)
        sheet.exchange_asked.connect(self._note_exchange)
        sheet.more_asked.connect(self._show_more)
        sheet.cancel_asked.connect(self._cancel_last)

    @cached_property
    def paying(self) -> Paying:
        """Built when a payment is first typed."""
        made = Paying(self._context, self)
        add_page(self._record, made.panel)
        made.panel.set_tasks(())
        made.panel.closed.connect(self._back_to_list)
        made.done.connect(self._back_to_list)
        return made

    @property
    def _is_paying(self) -> bool:
        return self._record.currentWidget() is not self.sheet

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.card.set_compact(self.height() < LOW)

    # Reading

    def _show(self, sheet: DebtsSheet) -> None:
        self.setting.currency, self.setting.today = sheet.currency, sheet.on
        self.list.set_rows(sheet.rows)
        self._split.set_empty(not sheet.rows)
        if not sheet.rows:
            self._say_empty(sheet)
            return
        self.card.show_sheet(sheet)
        if self._is_first:
            self._is_first = False
            self.list.table.select_id(sheet.rows[0].id)
            if not self._split.is_narrow:
                self._split.show_panel(WIDTH)
        if self._is_paying:
            self.paying.refresh()
        self._say_debtor()

    def _say_empty(self, sheet: DebtsSheet) -> None:
        go = self._context.go_to
        if sheet.label:
            said = ngettext(
                "{count} due of {count} for {year}, and nothing is owed of another year.",
                "{count} dues of {count} for {year}, and nothing is owed of another year.",
                sheet.settled_count,
                year=sheet.label,
            )
            self._empty.set_texts(_("Everything is paid"), said)
            typing = button(_("Type payments"), icon="euro", on=lambda: go(NewPayment()))
            typing.setEnabled(self.sheet.pay.isEnabled())
            self._empty.set_actions([button(_("See the campaign"), on=lambda: go(Dues())), typing])
        else:
            self._empty.set_texts(_("No dues called yet"))
            self._empty.set_actions([button(_("Call the dues"), "primary", icon="send", on=lambda: go(DuesCall()))])

    def _say_unread(self, refusal: Refusal) -> None:
        """Figures that may be old are not left in sight."""
        self._empty.set_texts(_("The dues could not be read"), str(refusal))
        self._empty.set_actions([button(_("Try again"), "primary", icon="refresh", on=self.live.again)])
        self._split.set_empty(True)

    def _say_totals(self) -> None:
        rows = self.list.model.shown_rows()
        count = ngettext("{count} member", "{count} members", len(rows))
        self.list.footer.say(count, *debt_totals(rows, self.setting.currency))

    # The panel

    def _say_debtor(self) -> None:
        row = self.list.table.current_row() if self.list.model.shown_count() else None
        self.sheet.set_position(self.list.table.currentIndex().row() + 1 if row else 0, self.list.model.shown_count())
        if row is not None:
            self.sheet.show_row(row)

    def _follow_current(self) -> None:
        """What is typed goes on as long as its member stays the chosen one; its draft is kept afterwards."""
        row = self.list.table.current_row()
        if row is not None and row.id != self.sheet.party_id and self.list.table.hasFocus():
            self._leave_typing()
        self._say_debtor()

    def _leave_typing(self) -> None:
        if self._is_paying:
            self.paying.panel.keep_draft()
        self._split.leave_form()
        self._record.setCurrentWidget(self.sheet)

    def _show_debtor(self) -> None:
        if not self._split.is_panel_shown:
            self._leave_typing()
            self._split.show_record()

    def _back_to_list(self) -> None:
        self._leave_typing()
        if self._split.is_narrow:
            self._split.hide_panel()
        self.list.table.setFocus()

    def _open(self, form: SideForm) -> None:
        self._follow.stop()
        self._say_debtor()
        self._split.open_form(form)
        form.closed.connect(self._back_to_list)
        form.recorded.connect(partial(carry_out, self._context, form))

    # What is asked

    def collect(self) -> None:
        """Type the payment of the chosen member, then come back to the list."""
        if (row := self.list.table.row_in_hand()) is not None and self.sheet.pay.isEnabled():
            self._follow.stop()
            self._say_debtor()
            self.paying.panel.set_today(self.setting.today)
            self._record.setCurrentWidget(self.paying.panel)
            self._split.show_record()
            self.paying.begin(row.id)

    def new_record(self) -> None:
        """Ctrl+N: payments in a row. That of the chosen member is Entrée."""
        self._context.go_to(NewPayment())

    def edit_record(self) -> None:
        """Note a promise or a dispute: on the due that has one, else on the oldest of those that are late."""
        if (row := self.list.table.row_in_hand()) is not None:
            dues = [each for each in row.dues if each.overdue] or row.dues
            due = next((each for each in dues if each.is_disputed or each.promised_on or each.debited_on), dues[0])
            self._open(follow_form(due, self.setting.today, self._context.drafts))

    def _note_exchange(self) -> None:
        if (row := self.list.table.row_in_hand()) is not None:
            self._open(exchange_form(row, self.setting.today, self._context.drafts))

    def _cancel_last(self) -> None:
        if (row := self.list.table.row_in_hand()) is not None:
            self._open(cancel_due_form(row.dues[-1], self._context.drafts))

    def _remind(self) -> None:
        if (row := self.list.table.row_in_hand()) is not None:
            self._context.go_to((GivingNotice if row.level is Level.NOTICE else Reminding)((row.id,)))

    def _show_more(self) -> None:
        if (row := self.list.table.row_in_hand()) is not None:
            self.row_menu(row).popup(self.sheet.more.mapToGlobal(QPoint(0, self.sheet.more.height())))

    def row_menu(self, row: DebtRow) -> QMenu:
        """What may be done about a member; with several dues, each has its own verbs."""
        menu = PlainMenu(self)
        if not self._split.is_panel_shown:
            keys = QKeySequence(_DETAIL).toString(QKeySequence.SequenceFormat.NativeText)
            menu.addAction(_("See the detail") + f"\t{keys}", self._show_debtor)
        menu.addAction(_("Record a payment"), self.collect).setEnabled(self.sheet.pay.isEnabled())
        menu.addAction(_("Note an exchange"), self._note_exchange).setEnabled(self.sheet.pay.isEnabled())
        if row.late:
            menu.addAction(_("Give notice") if row.level is Level.NOTICE else pgettext("dues", "Remind"), self._remind)
        for due in reversed(row.dues):
            own = menu if len(row.dues) == 1 else menu.addMenu(f"{due.label} · {due.reference}")
            offers = due_offers(due, self.setting.currency, self.setting.today, self._context, self._open)
            if self._invoices is not None and self.sheet.pay.isEnabled():
                offers += invoice_offers(self, [due], self._invoices, self._context, self._open)
            for text, call in offers:
                own.addAction(text).triggered.connect(lambda _checked=False, call=call: call())
        menu.addAction(_("Open the member"), partial(self._context.go_to, OneMember(row.id)))
        return menu

    def step_back(self) -> None:
        """Échap: leave what is typed, empty the search, then close the panel."""
        if self._split.is_panel_shown and (self._is_paying or self._split.form() is not None):
            self._back_to_list()
        elif self.list.search.text():
            self.list.search.clear()
        else:
            self._split.hide_panel()
            self.list.table.setFocus()

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self.card, self.list, self._split.side]
