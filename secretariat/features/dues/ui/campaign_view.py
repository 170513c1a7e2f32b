"""Show the campaign sub-tab: summary card, list of dues and payment panel."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.routes import MemberRoute, MembersRoute, NewPaymentRoute, SendRemindersRoute
from secretariat.db.change_feed import Changes
from secretariat.features.dues.rows import CampaignDetail, DueRow
from secretariat.features.dues.rules import DuesStatus
from secretariat.features.dues.service.payments import PAYMENT_TABLES
from secretariat.features.dues.ui.campaign_controller import CampaignController
from secretariat.features.dues.ui.campaign_summary_card import CampaignCard
from secretariat.features.dues.ui.due_and_payment_columns import DuesColumnContext, build_due_columns, format_due_totals
from secretariat.features.dues.ui.due_and_payment_side_forms import build_adjust_due_form, build_cancel_due_form
from secretariat.features.dues.ui.due_menu import build_due_actions, submit_due_command
from secretariat.features.dues.ui.payment_controller import PaymentPanelController
from secretariat.features.dues.ui.shared.hookspecs import DUE_MENUS, DueMenuAction, DuesView
from secretariat.features.dues.ui.treasurer_todo_list import build_campaign_tasks, is_promised
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.side_panel_form import COMPACT_HEIGHT, SIDE_PANEL_WIDTH, ListWithSidePanel, SideForm
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, column
from secretariat.ui.widgets.layout_containers import EmptyState

if TYPE_CHECKING:
    from secretariat.application import Application

_SELECTION_DELAY_MS = 80
_MAX_PARTIAL_RELOAD = 100


class CampaignView(QWidget):
    """Show one dues campaign.

    Emits ``scale_requested`` if a scale must be created first.
    """

    scale_requested = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._detail: CampaignDetail | None = None
        self.column_context = DuesColumnContext()
        self.card = CampaignCard()
        self.list = FilteredListCard(
            build_due_columns(self.column_context, has_invoices="invoices" in context.features),
            (
                ("all", pgettext("dues", "All"), lambda row: not row.is_cancelled),
                ("open", pgettext("dues", "To collect"), lambda row: row.balance > 0),
                ("late", pgettext("dues", "Late"), lambda row: row.standing is DuesStatus.LATE),
                ("partly", pgettext("dues", "Partly paid"), lambda row: row.balance > 0 and row.paid > 0),
                ("paid", pgettext("dues", "Paid by members"), lambda row: not row.is_cancelled and row.balance <= 0),
                ("promised", pgettext("dues", "Promised"), is_promised),
                ("disputed", pgettext("dues", "Disputed"), lambda row: row.balance > 0 and row.is_disputed),
                ("cancelled", pgettext("dues", "Cancelled ones"), lambda row: row.is_cancelled),
            ),
            hint=_("Member or reference"),
            name=_("Dues"),
            nothing=_("No due in this state"),
        )
        self._payment_controller = PaymentPanelController(context, self)
        self.payment = self._payment_controller.panel
        self.year_actions = CampaignController(context, self)
        self._selection_timer = make_debounce_timer(self, _SELECTION_DELAY_MS, self._on_selection_settled)
        self._draft_job: Job | None = None
        self.live = LiveQuery(self, context)
        self.live.find_incremental_query = self._get_partial_reload
        self._extra_menus = [
            build(DuesView(self, context, self._show_form)) for build in DUE_MENUS.enabled(context.features)
        ]
        self._headcounts_query = LiveQuery(
            self, context, lambda app: app.dues.headcount_tally(), self.card.show_headcounts
        )
        self._headcounts_query.is_already_shown = lambda changes: (
            "payment" in changes.tables and changes.tables.keys() <= PAYMENT_TABLES
        )
        self._build()
        self._connect()
        self._load_campaign(None)

    def _build(self) -> None:
        self._empty = EmptyState("euro", "")
        self._split = ListWithSidePanel(self.card, self.list, empty=self._empty, record=self.payment)
        self.setLayout(column(self._split, spacing=0))
        self.list.select_filter("all")

    def _connect(self) -> None:
        table, card = self.list.table, self.card
        table.current_changed.connect(lambda _row: self._selection_timer.start())
        self._split.track_selection(table, lambda: self._split.form() is not None)
        table.activated_row.connect(lambda row: self._begin_payment(row.party_id))
        table.edit_requested.connect(
            lambda row: self._open_form(build_adjust_due_form(row, self.column_context.currency, self._context.drafts))
        )
        table.remove_requested.connect(self._cancel_rows)
        table.menu_requested.connect(self._show_menu)
        table.notes = lambda rows: self.list.build_print_notes(*format_due_totals(rows, self.column_context.currency))
        self.list.shown_changed.connect(self._update_totals)
        self.payment.closed.connect(self._close_panel)
        self.year_actions.scale_requested.connect(self.scale_requested)
        self.year_actions.called.connect(lambda: self._load_campaign(None))
        card.call_missing_requested.connect(self.year_actions.call_missing)
        card.next_year_requested.connect(self.year_actions.call_year)
        card.close_requested.connect(self.year_actions.close_year)
        card.mark_sent_requested.connect(self.year_actions.mark_sent)
        card.year_chosen.connect(self.show_year)
        card.route_requested.connect(self._context.go_to)
        card.extra_actions = lambda: self._build_extra_actions(self.list.model.shown_rows())

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Make the summary card compact in a short window."""
        super().resizeEvent(event)
        self.card.set_compact(self.height() < COMPACT_HEIGHT)

    # Reading

    def _load_campaign(self, year: int | None) -> None:
        """Load and show the campaign of a year, or the latest for None."""
        self._year = year
        self.live.set_query(lambda app: app.dues.campaign_detail(year), self._show_detail)

    def _get_partial_reload(self, changes: Changes) -> Callable[[Application], CampaignDetail] | None:
        """Return a query that reloads only the dues just paid, or None if a full reload is needed."""
        detail, dues = self._detail, changes.tables.get("due", frozenset())
        if detail is None or not 0 < len(dues) <= _MAX_PARTIAL_RELOAD or changes.tables.keys() - PAYMENT_TABLES:
            return None
        return lambda app: app.dues.refresh_campaign_detail(detail, dues)

    def _show_detail(self, detail: CampaignDetail) -> None:
        is_first = self._detail is None
        self._detail = self.year_actions.detail = detail
        self.column_context.currency, self.column_context.today = detail.currency, detail.on
        self.payment.set_today(detail.on)
        campaign = detail.campaign
        if campaign is None:
            self._show_empty_state(detail)
            self._split.set_empty(True)
            return
        self.list.table.setAccessibleName(_("Dues {year}", year=campaign.label))
        self._split.set_empty(False)
        self.card.show_detail(detail)
        self.list.set_rows(detail.rows)
        self.list.hide_unused_filters(("promised", "disputed", "cancelled"))
        self.payment.set_tasks(
            build_campaign_tasks(
                detail, call=self.year_actions.call_missing, choose=self.list.select_filter, show_late=self.show_late
            )
        )
        if is_first:
            if not self._split.is_narrow:
                self._split.show_panel(SIDE_PANEL_WIDTH)
            self._select_first_unpaid()
        else:
            self._payment_controller.refresh()

    def _select_first_unpaid(self) -> None:
        unpaid = next((row for row in self.list.model.shown_rows() if row.balance > 0), None)
        if unpaid is not None:
            self.list.table.select_id(unpaid.id)

    def _show_empty_state(self, detail: CampaignDetail) -> None:
        if not detail.has_members:
            self._empty.set_texts(
                _("No member yet"), _("Dues are called from active members: add or import them first.")
            )
            action_button = button(
                _("Go to the members"), "primary", icon="people", on=lambda: self._context.go_to(MembersRoute())
            )
        elif not detail.has_scale:
            self._empty.set_texts(
                _("No scale yet"), _("The scale says what each category pays. Make it, then call the dues.")
            )
            action_button = button(_("Make the scale"), "primary", icon="plus", on=self.scale_requested.emit)
        else:
            self._empty.set_texts(
                _("No dues called yet"),
                _("You first see who would be called and for how much; one key undoes the whole."),
            )
            action_button = button(_("Call the dues"), "primary", icon="send", on=self.year_actions.call_year)
        self._empty.set_actions([action_button])

    def show_year(self, year: int | None) -> None:
        """Show the campaign of another year; without one, the latest."""
        if year != self._year:
            self._detail = self.year_actions.detail = None
            self._load_campaign(year)

    def show_late(self, year: int | None = None) -> None:
        """Show the overdue dues of a year, by default the latest year that has any."""
        detail = self._detail
        if detail is None or detail.campaign is None:
            return
        target_year = year or next((late.year for late in detail.late), detail.campaign.year)
        self.list.select_filter("late")
        if target_year != detail.campaign.year:
            self.show_year(target_year)

    # The list and the panel

    def show_record(self, party_id: int) -> None:
        """Select a member's due in the campaign and show its payment panel."""
        row = next((row for row in self.list.model.rows if row.party_id == party_id), None)
        if row is not None:
            self.list.clear_filters()
            self.list.table.select_id(row.id)
        self._split.show_record()
        self._draft_job = self._payment_controller.load_member(party_id)

    def new_record(self) -> None:
        """Start entering a payment for the selected member, or open batch entry if none is selected."""
        row, was_shown = self.list.table.current_row(), self._split.is_panel_shown
        if row is None:
            self._context.go_to(NewPaymentRoute())
            return
        self._split.show_record()
        # panel is out of date
        is_behind = self._selection_timer.isActive() or self._draft_job in self._context.runner.jobs()
        if was_shown and not is_behind:
            self.payment.begin_entry()
        else:
            self._begin_payment(row.party_id)

    def enter_payment(self, party_id: int) -> None:
        """Start entering a payment for a member, whether or not it has a due in this campaign."""
        row = next((row for row in self.list.model.rows if row.party_id == party_id), None)
        if row is not None:
            self.list.clear_filters()
            self.list.table.select_id(row.id)
        self._begin_payment(party_id)

    def edit_record(self) -> None:
        """Open the form that changes the amount of the selected due."""
        row = self.list.table.select_action_row()
        if row is not None:
            self._open_form(build_adjust_due_form(row, self.column_context.currency, self._context.drafts))

    def on_escape(self) -> bool:
        """Close the side form, else clear the search, else close the panel; return whether Escape was used."""
        if self._split.form() is not None:
            self._split.show_record()
        elif self.list.search.text():
            self.list.search.clear()
        elif self._split.is_panel_shown:
            self._close_panel()
        else:
            return False
        return True

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self.card, self.list, self._split.side]

    def _on_selection_settled(self) -> None:
        row = self.list.table.current_row()
        if row is None or not self._split.is_panel_shown:
            return
        if self._split.form() is not None:
            self._split.show_record()
        self._draft_job = self._payment_controller.load_member(row.party_id)

    def _begin_payment(self, party_id: int) -> None:
        self._split.show_record()
        self._selection_timer.stop()
        self._payment_controller.begin_entry(party_id)

    def _close_panel(self) -> None:
        self.payment.keep_draft()
        self._split.hide_panel()
        self.list.table.setFocus()

    def _open_form(self, form: SideForm) -> None:
        self._show_form(form)
        form.recorded.connect(partial(submit_due_command, self._context, form))

    def _show_form(self, form: SideForm) -> None:
        if self._selection_timer.isActive():  # if it fired later, the timer would replace the form
            self._selection_timer.stop()
            self._on_selection_settled()
        self._split.open_form(form)
        form.closed.connect(self._leave_form)

    def _leave_form(self) -> None:
        self._split.show_record()
        self.list.table.setFocus()

    def _show_menu(self, position: QPoint, rows: tuple[DueRow, ...]) -> None:
        menu = self.build_row_menu(rows)
        menu.popup(position)

    def build_row_menu(self, rows: tuple[DueRow, ...]) -> QMenu:
        """Build the context menu for the selected dues."""
        menu = PlainMenu(self)
        row = rows[0] if rows else None
        if row is None:
            return menu
        show = partial(self._context.go_to, MemberRoute(row.party_id))
        actions: list[DueMenuAction] = [(_("Open the member"), show)]
        if not row.is_cancelled:
            actions = [
                (_("Record a payment"), lambda: self._begin_payment(row.party_id)),
                *build_due_actions(
                    row, self.column_context.currency, self.column_context.today, self._context, self._open_form
                ),
                *actions,
            ]
            if row.standing is DuesStatus.LATE:
                late = tuple({due.party_id: None for due in rows if due.standing is DuesStatus.LATE})
                actions.insert(-1, (pgettext("dues", "Remind"), lambda: self._context.go_to(SendRemindersRoute(late))))
        actions[-1:-1] = self._build_extra_actions(rows)
        for text, call in actions:
            menu.addAction(text).triggered.connect(lambda _checked=False, call=call: call())
        return menu

    def _build_extra_actions(self, rows: Sequence[DueRow]) -> list[DueMenuAction]:
        return [action for build_actions in self._extra_menus for action in build_actions(rows)]

    def _cancel_rows(self, rows: object) -> None:
        chosen = [row for row in rows if not row.is_cancelled] if isinstance(rows, (tuple, list)) else []
        if chosen:
            self._open_form(build_cancel_due_form(chosen[0], self._context.drafts))

    def _update_totals(self) -> None:
        table = self.list.table
        rows = table.selected_rows()
        if len(rows) < 2:
            rows, total = self.list.model.shown_rows(), self.list.get_total_if_filtered()
            count_text = (
                ngettext("{count} due of {total}", "{count} dues of {total}", len(rows), total=total)
                if total
                else ngettext("{count} due", "{count} dues", len(rows))
            )
        else:
            count_text = ngettext("{count} due selected", "{count} dues selected", len(rows))
        self.list.footer.set_texts(count_text, *format_due_totals(rows, self.column_context.currency))
