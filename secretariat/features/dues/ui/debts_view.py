"""Show the « À encaisser » sub-tab: debtors of all years and the next step for each."""

from __future__ import annotations

from functools import cached_property, partial

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.routes import (
    DuesRoute,
    MemberRoute,
    NewCampaignRoute,
    NewPaymentRoute,
    SendFormalNoticeRoute,
    SendRemindersRoute,
)
from secretariat.features.dues.rows.debt_collection import CollectionStatus, DebtRow, DebtsDetail
from secretariat.features.dues.rules.reminder_schedule import ReminderLevel
from secretariat.features.dues.ui.debt_columns import build_debt_columns, format_debt_totals
from secretariat.features.dues.ui.debtor_inspector import DebtorInspector
from secretariat.features.dues.ui.debts_summary_card import DebtsCard
from secretariat.features.dues.ui.due_and_payment_columns import DuesColumnContext
from secretariat.features.dues.ui.due_and_payment_side_forms import (
    build_cancel_due_form,
    build_debtor_note_form,
    build_follow_up_form,
)
from secretariat.features.dues.ui.due_menu import build_due_actions, submit_due_command
from secretariat.features.dues.ui.payment_controller import PaymentPanelController
from secretariat.features.dues.ui.shared.hookspecs import DUE_MENUS, DuesView
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.side_panel_form import COMPACT_HEIGHT, SIDE_PANEL_WIDTH, ListWithSidePanel, SideForm
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import add_page, button, column, make_stack
from secretariat.ui.widgets.layout_containers import EmptyState

_DETAIL_SHORTCUT = "Alt+Return"
_SELECTION_DELAY_MS = 80


class DebtsView(QWidget):
    """Show the debts summary and list, with a debtor's details or payment form beside it."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context, self._is_first = context, True
        self.column_context = DuesColumnContext()
        self.card = DebtsCard()
        chips = {
            CollectionStatus.TO_REMIND: _("To remind"),
            CollectionStatus.LEFT_OUT: pgettext("debts", "Left out"),
            CollectionStatus.TO_COME: pgettext("dues", "To come"),
        }
        self.list = FilteredListCard(
            build_debt_columns(self.column_context),
            (
                ("all", pgettext("debts", "All"), bool),
                *(
                    (status, title, lambda row, status=status: row.collection_status is status)
                    for status, title in chips.items()
                ),
            ),
            hint=_("Member or reference"),
            name=pgettext("dues", "To collect"),
            nothing=_("Nobody here"),
        )
        self.inspector = DebtorInspector(context, self.column_context)
        for pay_button in (self.card.pay, self.inspector.pay):
            pay_button.setEnabled(not context.opened.store.is_read_only)
        self._record, self._empty = make_stack(self.inspector), EmptyState("euro", "")
        self._split = ListWithSidePanel(self.card, self.list, empty=self._empty, record=self._record)
        self.setLayout(column(self._split, spacing=0))
        self._selection_timer = make_debounce_timer(self, _SELECTION_DELAY_MS, self._on_selection_settled)
        self.live = LiveQuery(self, context)
        self._extra_menus = [
            build(DuesView(self, context, self._show_form)) for build in DUE_MENUS.enabled(context.features)
        ]
        self._connect()
        self.list.select_filter("all")
        self.live.set_query(lambda app: app.dues.debts_detail(), self._show_detail, on_refused=self._show_load_error)

    def _connect(self) -> None:
        table, inspector = self.list.table, self.inspector
        table.current_changed.connect(lambda _row: self._selection_timer.start())
        self._split.track_selection(table, lambda: self._record.currentWidget() is self.inspector)
        table.clicked.connect(lambda _index: self._show_debtor())
        shortcut = QShortcut(QKeySequence(_DETAIL_SHORTCUT), table)
        shortcut.setContext(Qt.ShortcutContext.WidgetShortcut)
        shortcut.activated.connect(self._show_debtor)
        table.activated_row.connect(lambda _row: self.enter_payment())
        table.edit_requested.connect(lambda _row: self.edit_record())
        table.menu_requested.connect(lambda position, rows: self.build_row_menu(rows[0]).popup(position))
        table.notes = lambda rows: self.list.build_print_notes(*format_debt_totals(rows, self.column_context.currency))
        self.list.shown_changed.connect(self._update_totals)
        self.list.shown_changed.connect(self._update_inspector)
        self.card.write_requested.connect(self._context.go_to)
        self.card.left_out_requested.connect(lambda: self.list.select_filter(CollectionStatus.LEFT_OUT))
        self.card.payment_requested.connect(lambda: self._context.go_to(NewPaymentRoute()))
        inspector.previous_requested.connect(partial(table.step, -1))
        inspector.next_requested.connect(partial(table.step, 1))
        inspector.closed.connect(self.on_escape)
        inspector.pay_requested.connect(self.enter_payment)
        inspector.remind_requested.connect(self._remind)
        inspector.note_requested.connect(self._open_note_form)
        inspector.more_requested.connect(self._show_more)
        inspector.cancel_requested.connect(self._cancel_latest_due)

    @cached_property
    def payment_controller(self) -> PaymentPanelController:
        """Return the controller of the payment panel, creating it on first use."""
        controller = PaymentPanelController(self._context, self)
        add_page(self._record, controller.panel)
        controller.panel.set_tasks(())
        controller.panel.closed.connect(self._back_to_list)
        controller.done.connect(self._back_to_list)
        return controller

    @property
    def _is_paying(self) -> bool:
        return self._record.currentWidget() is not self.inspector

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Make the summary card compact in a short window."""
        super().resizeEvent(event)
        self.card.set_compact(self.height() < COMPACT_HEIGHT)

    # Reading

    def _show_detail(self, detail: DebtsDetail) -> None:
        self.column_context.currency, self.column_context.today = detail.currency, detail.on
        self.list.set_rows(detail.rows)
        self._split.set_empty(not detail.rows)
        if not detail.rows:
            self._show_empty_state(detail)
            return
        self.card.show_detail(detail)
        if self._is_first:
            self._is_first = False
            self.list.table.select_id(detail.rows[0].id)
            if not self._split.is_narrow:
                self._split.show_panel(SIDE_PANEL_WIDTH)
        if self._is_paying:
            self.payment_controller.refresh()
        self._update_inspector()

    def _show_empty_state(self, detail: DebtsDetail) -> None:
        go = self._context.go_to
        if detail.label:
            message = ngettext(
                "{count} due of {count} for {year}, and nothing is owed of another year.",
                "{count} dues of {count} for {year}, and nothing is owed of another year.",
                detail.settled_count,
                year=detail.label,
            )
            self._empty.set_texts(_("Everything is paid"), message)
            entry_button = button(_("Type payments"), icon="euro", on=lambda: go(NewPaymentRoute()))
            entry_button.setEnabled(self.inspector.pay.isEnabled())
            self._empty.set_actions([button(_("See the campaign"), on=lambda: go(DuesRoute())), entry_button])
        else:
            self._empty.set_texts(_("No dues called yet"))
            self._empty.set_actions(
                [button(_("Call the dues"), "primary", icon="send", on=lambda: go(NewCampaignRoute()))]
            )

    def _show_load_error(self, error: UserError) -> None:
        """Replace the list with the error, so that outdated figures are not left visible."""
        self._empty.set_texts(_("The dues could not be read"), str(error))
        self._empty.set_actions([button(_("Try again"), "primary", icon="refresh", on=self.live.reload)])
        self._split.set_empty(True)

    def _update_totals(self) -> None:
        rows = self.list.model.shown_rows()
        count = ngettext("{count} member", "{count} members", len(rows))
        self.list.footer.set_texts(count, *format_debt_totals(rows, self.column_context.currency))

    # The panel

    def _update_inspector(self) -> None:
        row = self.list.table.current_row() if self.list.model.shown_count() else None
        self.inspector.set_position(
            self.list.table.currentIndex().row() + 1 if row else 0, self.list.model.shown_count()
        )
        if row is not None:
            self.inspector.show_row(row)

    def _on_selection_settled(self) -> None:
        """Show the selected debtor; a payment being entered for another member is saved as a draft."""
        row = self.list.table.current_row()
        if row is not None and row.id != self.inspector.party_id and self.list.table.hasFocus():
            self._leave_entry()
        self._update_inspector()

    def _leave_entry(self) -> None:
        if self._is_paying:
            self.payment_controller.panel.keep_draft()
        self._split.leave_form()
        self._record.setCurrentWidget(self.inspector)

    def _show_debtor(self) -> None:
        if not self._split.is_panel_shown:
            self._leave_entry()
            self._split.show_record()

    def _back_to_list(self) -> None:
        self._leave_entry()
        if self._split.is_narrow:
            self._split.hide_panel()
        self.list.table.setFocus()

    def _open_form(self, form: SideForm) -> None:
        self._show_form(form)
        form.recorded.connect(partial(submit_due_command, self._context, form))

    def _show_form(self, form: SideForm) -> None:
        self._selection_timer.stop()
        self._update_inspector()
        self._split.open_form(form)
        form.closed.connect(self._back_to_list)

    # User actions

    def enter_payment(self) -> None:
        """Open the payment form for the selected debtor; focus then returns to the list."""
        if (row := self.list.table.select_action_row()) is not None and self.inspector.pay.isEnabled():
            self._selection_timer.stop()
            self._update_inspector()
            self.payment_controller.panel.set_today(self.column_context.today)
            self._record.setCurrentWidget(self.payment_controller.panel)
            self._split.show_record()
            self.payment_controller.begin_entry(row.id)

    def new_record(self) -> None:
        """Open batch payment entry (Ctrl+N); Enter opens the selected debtor's payment instead."""
        self._context.go_to(NewPaymentRoute())

    def edit_record(self) -> None:
        """Open the promise or dispute form for the due that has one, or else the oldest overdue due."""
        if (row := self.list.table.select_action_row()) is not None:
            dues = [unpaid for unpaid in row.dues if unpaid.overdue] or row.dues
            due = next(
                (unpaid for unpaid in dues if unpaid.is_disputed or unpaid.promised_on or unpaid.debited_on), dues[0]
            )
            self._open_form(build_follow_up_form(due, self.column_context.today, self._context.drafts))

    def _open_note_form(self) -> None:
        if (row := self.list.table.select_action_row()) is not None:
            self._open_form(build_debtor_note_form(row, self.column_context.today, self._context.drafts))

    def _cancel_latest_due(self) -> None:
        if (row := self.list.table.select_action_row()) is not None:
            self._open_form(build_cancel_due_form(row.dues[-1], self._context.drafts))

    def _remind(self) -> None:
        if (row := self.list.table.select_action_row()) is not None:
            self._context.go_to(
                (SendFormalNoticeRoute if row.level is ReminderLevel.NOTICE else SendRemindersRoute)((row.id,))
            )

    def _show_more(self) -> None:
        if (row := self.list.table.select_action_row()) is not None:
            self.build_row_menu(row).popup(self.inspector.more.mapToGlobal(QPoint(0, self.inspector.more.height())))

    def build_row_menu(self, row: DebtRow) -> QMenu:
        """Build a debtor's context menu, with one submenu per due if there are several."""
        menu = PlainMenu(self)
        if not self._split.is_panel_shown:
            keys = QKeySequence(_DETAIL_SHORTCUT).toString(QKeySequence.SequenceFormat.NativeText)
            menu.addAction(_("See the detail") + f"\t{keys}", self._show_debtor)
        menu.addAction(_("Record a payment"), self.enter_payment).setEnabled(self.inspector.pay.isEnabled())
        menu.addAction(_("Note an exchange"), self._open_note_form).setEnabled(self.inspector.pay.isEnabled())
        if row.late:
            menu.addAction(
                _("Give notice") if row.level is ReminderLevel.NOTICE else pgettext("dues", "Remind"), self._remind
            )
        for due in reversed(row.dues):
            due_menu = menu if len(row.dues) == 1 else menu.addMenu(f"{due.label} · {due.reference}")
            actions = build_due_actions(
                due, self.column_context.currency, self.column_context.today, self._context, self._open_form
            )
            if self.inspector.pay.isEnabled():
                actions += (action for build_actions in self._extra_menus for action in build_actions([due]))
            for text, call in actions:
                due_menu.addAction(text).triggered.connect(lambda _checked=False, call=call: call())
        menu.addAction(_("Open the member"), partial(self._context.go_to, MemberRoute(row.id)))
        return menu

    def on_escape(self) -> None:
        """Leave the open form, else clear the search, else close the panel."""
        if self._split.is_panel_shown and (self._is_paying or self._split.form() is not None):
            self._back_to_list()
        elif self.list.search.text():
            self.list.search.clear()
        else:
            self._split.hide_panel()
            self.list.table.setFocus()

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self.card, self.list, self._split.side]
