"""Show the campaign sub-tab: summary card, list of dues and payment panel."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_money, format_percent
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute, MembersRoute, NewPaymentRoute, Route
from secretariat.db.change_feed import Changes
from secretariat.features.dues.routes import (
    HeadcountsRoute,
    SendDuesCallRoute,
    SendDuesCertificatesRoute,
    SendFormalNoticeRoute,
    SendRemindersRoute,
)
from secretariat.features.dues.rows import CampaignDetail, CampaignRow, DueRow
from secretariat.features.dues.rows.scales_and_headcounts import HeadcountTally
from secretariat.features.dues.rules import DuesStatus
from secretariat.features.dues.service.payments import PAYMENT_TABLES
from secretariat.features.dues.ui.campaign_actions import CampaignController
from secretariat.features.dues.ui.due_and_payment_columns import DuesColumnContext, build_due_columns, format_due_totals
from secretariat.features.dues.ui.due_and_payment_side_forms import (
    build_adjust_due_form,
    build_cancel_due_form,
    build_due_actions,
    get_single_row,
    submit_due_command,
)
from secretariat.features.dues.ui.payment_entry_panel import PaymentPanelController, TreasurerTask
from secretariat.features.dues.ui.shared.hookspecs import DUE_MENUS, DueMenuAction, DuesView
from secretariat.features.dues.ui.shared.mark_paid_dialog import ask_and_mark_paid
from secretariat.ui.background_jobs import Job
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.side_panel_form import COMPACT_HEIGHT, SIDE_PANEL_WIDTH, ListWithSidePanel, SideForm
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import Pill, button, column, icon_button, label, row
from secretariat.ui.widgets.card_figure import CardFigure
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.layout_containers import CardPanel, EmptyState

if TYPE_CHECKING:
    from secretariat.application import Application

_FULL_LAYOUT_WIDTH = 940


class CampaignCard(CardPanel):
    """Show the summary of a campaign and emit signals for its actions."""

    call_missing_requested = Signal()
    export_requested = Signal()
    print_requested = Signal()
    next_year_requested = Signal()
    close_requested = Signal()
    mark_sent_requested = Signal()
    route_requested = Signal(object)
    year_chosen = Signal(int)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 12, 16, 13), spacing=8, parent=parent)
        self._campaign_detail: CampaignDetail | None = None
        self._letters_route: Route | None = None
        self._tally, self._has_headcounts = HeadcountTally(), False
        self.extra_actions: Callable[[], Sequence[tuple[str, Callable[[], object]]]] = tuple
        """Callback returning the menu actions of other features for the listed dues."""
        self.title = label("", "title")
        self.pill = Pill()
        self.years = icon_button("down", _("Another year"), on=self._show_years, compact=True)
        self.detail = label("", "small")
        self.missing = button("", icon="people", on=self.call_missing_requested.emit, needs=Permission.MONEY)
        self.headcounts = button("", "link", on=lambda: self.route_requested.emit(HeadcountsRoute()), compact=True)
        self.write = button(
            pgettext("dues", "Remind"),
            icon="mail",
            on=lambda: self.route_requested.emit(self._letters_route),
            needs=Permission.MONEY,
        )
        self.export = button(_("Export"), icon="download", on=self.export_requested.emit)
        self.more = icon_button("more", _("Other actions"), on=self._show_more, kind="secondary")
        head = row(self.title, 4, self.pill, self.years, self.headcounts, None, spacing=6)
        heading = column(head, self.detail, spacing=2)
        self.add(row(heading, None, self.missing, self.write, self.export, self.more, spacing=8))
        self.bar = StackBar(thickness=12)
        self.add(self.bar)
        self._called = CardFigure(pgettext("dues", "Requested"), "neutral_fill")
        self._collected = CardFigure(pgettext("dues", "Received"), "ok_fill")
        self._to_come = CardFigure(pgettext("dues", "To come"), "info_fill")
        self._late = CardFigure(pgettext("dues", "Late"), "bad_fill")
        self.add(row((self._called, 1), (self._collected, 1), (self._to_come, 1), (self._late, 1), spacing=16))

    def show_detail(self, detail: CampaignDetail) -> None:
        """Show a campaign's title, totals and buttons; ``detail.campaign`` must not be None."""
        campaign = detail.campaign
        assert campaign is not None
        self._campaign_detail = detail
        self.title.setText(_("Campaign {year}", year=campaign.label))
        if campaign.is_open:
            self.pill.set_state(pgettext("campaign", "Open"), "info", "wait")
        else:
            self.pill.set_state(pgettext("campaign", "Closed"), "neutral", "done")
        self.years.setVisible(len(detail.campaigns) > 1 or _can_call_next_year(detail))
        self.detail.setText(_format_subtitle(campaign, detail.figures.called.count))
        count = detail.uncalled_count
        self.missing.setVisible(bool(count))
        self.missing.setText(ngettext("Request {count} more due", "Request {count} more dues", count))
        self.show_headcounts(self._tally)
        self._letters_route = _get_next_letters_route(detail)
        self.write.setVisible(self._letters_route is not None)
        is_call = isinstance(self._letters_route, SendDuesCallRoute)
        self.write.setText(_("Send the requests") if is_call else pgettext("dues", "Remind"))
        self._show_figures(detail)

    def show_headcounts(self, tally: HeadcountTally) -> None:
        """Update the link to the headcounts screen, which is shown only for the latest campaign."""
        self._tally, detail = tally, self._campaign_detail
        is_latest = detail is not None and detail.campaign in detail.campaigns[:1]
        self.headcounts.setText(_format_headcounts_link(tally))
        self._has_headcounts = is_latest and bool(tally.asked_count)
        has_space = self.missing.isHidden() or self.width() >= _FULL_LAYOUT_WIDTH  # otherwise only in the menu
        self.headcounts.setVisible(self._has_headcounts and has_space)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Refresh the headcount summary for the new width."""
        super().resizeEvent(event)
        self.show_headcounts(self._tally)

    def _show_figures(self, detail: CampaignDetail) -> None:
        figures = detail.figures
        called, collected = figures.called, figures.collected

        def format_amount(amount: object) -> str:
            return format_money(amount, detail.currency)  # type: ignore[arg-type]

        self._called.show_amount(
            format_amount(called.amount), ngettext("{count} request", "{count} requests", called.count)
        )
        paid = ngettext("{count} member", "{count} members", collected.count)
        self._collected.show_amount(format_amount(collected.amount), f"{format_percent(figures.share)} · {paid}")
        waiting = ngettext("{count} due not yet late", "{count} dues not yet late", figures.to_come.count)
        self._to_come.show_amount(format_amount(figures.to_come.amount), waiting)
        late = ngettext("{count} member", "{count} members", figures.late.count)
        self._late.show_amount(format_amount(figures.late.amount), late, tone="bad" if figures.late.count else "")
        parts = [
            BarPart(value=float(collected.amount), token="ok_fill", text=pgettext("dues", "Received")),
            BarPart(value=float(figures.to_come.amount), token="info_fill", text=pgettext("dues", "To come")),
            BarPart(value=float(figures.late.amount), token="bad_fill", text=pgettext("dues", "Late")),
        ]
        sentence = _(
            "Of {called} requested: {collected} received, {to_come} to come, {late} late.",
            called=format_amount(called.amount),
            collected=format_amount(collected.amount),
            to_come=format_amount(figures.to_come.amount),
            late=format_amount(figures.late.amount),
        )
        self.bar.set_parts([part for part in parts if part.value], sentence=sentence)

    def set_compact(self, is_compact: bool) -> None:
        """Move counts and dates to tooltips, to leave space for the list in a short window."""
        self.detail.setVisible(not is_compact)
        self.title.setToolTip(self.detail.text() if is_compact else "")
        for figure in (self._called, self._collected, self._to_come, self._late):
            figure.set_compact(is_compact)

    def _show_years(self) -> None:
        self.build_years_menu().popup(self.years.mapToGlobal(self.years.rect().bottomLeft()))

    def build_years_menu(self) -> QMenu:
        """Build the menu of campaigns, followed by the action that calls the next year."""
        menu, detail = PlainMenu(self), self._campaign_detail
        for campaign in detail.campaigns if detail is not None else ():
            action = menu.addAction(_("Campaign {year}", year=campaign.label))
            action.triggered.connect(lambda _checked=False, year=campaign.year: self.year_chosen.emit(year))
        if detail is not None and _can_call_next_year(detail):
            menu.addSeparator()
            menu.addAction(_("Request next year’s dues"), self.next_year_requested.emit, needs=Permission.MONEY)
        return menu

    def build_more_menu(self) -> QMenu:
        """Build the menu of secondary actions available for the campaign."""
        menu = PlainMenu(self)
        detail = self._campaign_detail
        campaign = detail.campaign if detail is not None else None
        if detail is not None and campaign in detail.campaigns[:1] and _can_call_next_year(detail):
            menu.addAction(_("Request next year’s dues"), self.next_year_requested.emit, needs=Permission.MONEY)
        menu.addAction(_("Print the list"), self.print_requested.emit)
        if self._has_headcounts:
            menu.addAction(self.headcounts.text(), lambda: self.route_requested.emit(HeadcountsRoute()))
        if campaign is not None:
            menu.addSeparator()
            for text, route in (
                (_("Send the requests"), SendDuesCallRoute(campaign.year)),
                (_("Remind late dues"), SendRemindersRoute()),
                (_("Give formal notice to pay"), SendFormalNoticeRoute()),
                (_("Certificates of membership and payment"), SendDuesCertificatesRoute(campaign.year)),
            ):
                menu.addAction(text, partial(self.route_requested.emit, route))
            for text, call in self.extra_actions():
                menu.addAction(text, call)
        if campaign is not None and campaign.is_open:
            menu.addSeparator()
            if campaign.sent_on is None:
                menu.addAction(_("Mark the requests as sent"), self.mark_sent_requested.emit, needs=Permission.MONEY)
            menu.addAction(_("Close the year…"), self.close_requested.emit, needs=Permission.MONEY)
        return menu

    def _show_more(self) -> None:
        self.build_more_menu().popup(self.more.mapToGlobal(self.more.rect().bottomLeft()))


def _can_call_next_year(detail: CampaignDetail) -> bool:
    """Return whether the latest campaign's year has begun."""
    return any(latest.starts_on <= detail.on for latest in detail.campaigns[:1])


def _format_subtitle(campaign: CampaignRow, count: int) -> str:
    """Format the campaign's dates and the number of calls sent."""
    parts = [
        _("Requested on {day}", day=format_date(campaign.called_on)),
        _("due on {due_on}", due_on=format_date(campaign.due_on)),
    ]
    if campaign.sent_on is not None:
        parts.append(ngettext("{count} call sent", "{count} calls sent", count))
    if campaign.closed_on is not None:
        parts.append(_("closed on {day}", day=format_date(campaign.closed_on)))
    return " · ".join(parts)


def _format_headcounts_link(tally: HeadcountTally) -> str:
    """Format the link text, such as « Effectifs · 12 à corriger »."""
    if tally.to_correct.count:
        return _("Headcounts · {count} to correct", count=tally.to_correct.count)
    if tally.silent_count:
        return _("Headcounts · {count} without an answer", count=tally.silent_count)
    return _("Headcounts")


def _get_next_letters_route(detail: CampaignDetail) -> Route | None:
    """Return the route to the calls until they are sent or past due, then to any reminders."""
    campaign = detail.campaign
    if campaign is not None and campaign.is_open and campaign.sent_on is None and detail.on <= campaign.due_on:
        return SendDuesCallRoute(campaign.year)
    return SendRemindersRoute() if detail.late else None


def is_promised(row: DueRow) -> bool:
    """Return whether a due is unpaid and has a promised payment date."""
    return row.promised_on is not None and row.balance > 0


def build_campaign_tasks(
    campaign_detail: CampaignDetail,
    *,
    call: Callable[[], None],
    choose: Callable[[str], None],
    show_late: Callable[[int], None],
) -> list[TreasurerTask]:
    """Build the treasurer's to-do list for a dues campaign.

    Args:
        call: Opens the dialog that calls the missing members.
        choose: Selects a list filter by key.
        show_late: Shows the overdue dues of a year.
    """
    tasks: list[TreasurerTask] = []
    if campaign_detail.uncalled_count:
        count = campaign_detail.uncalled_count
        tasks.append(
            TreasurerTask(
                icon="people",
                tone="info",
                title=ngettext("{count} due to request", "{count} dues to request", count),
                detail=_("New members or incomplete records"),
                verb=pgettext("task", "Request"),
                call=call,
            )
        )
    labels = {campaign.year: campaign.label for campaign in campaign_detail.campaigns}
    for late in campaign_detail.late:
        count = late.figure.count
        detail = _("{amount} to ask for", amount=format_money(late.figure.amount, campaign_detail.currency))
        tasks.append(
            TreasurerTask(
                icon="alert",
                tone="bad",
                title=ngettext("{count} due is late", "{count} dues are late", count),
                detail=f"{labels.get(late.year, late.year)} · {detail}",
                verb=pgettext("task", "See"),
                call=partial(show_late, late.year),
            )
        )
    missed = [
        row
        for row in campaign_detail.rows
        if row.promised_on and row.promised_on < campaign_detail.on and is_promised(row)
    ]
    if missed:
        tasks.append(
            TreasurerTask(
                icon="clock",
                tone="plum",
                title=ngettext("{count} promise not kept", "{count} promises not kept", len(missed)),
                detail=_format_names(missed),
                verb=pgettext("task", "See"),
                call=lambda: choose("promised"),
            )
        )
    disputed = [row for row in campaign_detail.rows if row.is_disputed and row.balance > 0]
    if disputed:
        tasks.append(
            TreasurerTask(
                icon="note",
                tone="warn",
                title=ngettext("{count} due is disputed", "{count} dues are disputed", len(disputed)),
                detail=_format_names(disputed),
                verb=pgettext("task", "See"),
                call=lambda: choose("disputed"),
            )
        )
    return tasks


def _format_names(rows: list[DueRow]) -> str:
    return ", ".join(row.name for row in rows[:3]) + ("…" if len(rows) > 3 else "")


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
            nothing=_("No due matches this filter"),
            several=True,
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
        self.has_paid = button(_("Has paid"), icon="check", on=self.mark_selection_paid)
        self.list.bar.insertWidget(self.list.bar.indexOf(self.list.columns), self.has_paid)
        self.list.select_filter("all")

    def _connect(self) -> None:
        table, card = self.list.table, self.card
        table.current_changed.connect(lambda _row: self._selection_timer.start())
        self._split.track_selection(table, lambda: self._split.form() is not None)
        table.activated_row.connect(
            lambda row: (
                self.mark_selection_paid() if len(table.selected_rows()) > 1 else self._begin_payment(row.party_id)
            )
        )
        table.edit_requested.connect(lambda _row: self.edit_record())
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
            self._empty.set_texts(_("No member yet"), _("Add or import your members before requesting dues."))
            action_button = button(
                _("Go to the members"), "primary", icon="people", on=lambda: self._context.go_to(MembersRoute())
            )
        elif not detail.has_scale:
            self._empty.set_texts(_("No scale yet"), _("Enter the rate of each category, then request the dues."))
            action_button = button(_("Create the scale"), "primary", icon="plus", on=self.scale_requested.emit)
        else:
            self._empty.set_texts(
                _("No dues requested yet"),
                _("You will see the amounts before you confirm."),
            )
            action_button = button(_("Request the dues"), "primary", icon="send", on=self.year_actions.call_year)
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

    @needs(Permission.MONEY)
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

    @needs(Permission.MONEY)
    def enter_payment(self, party_id: int) -> None:
        """Start entering a payment for a member, whether or not it has a due in this campaign."""
        row = next((row for row in self.list.model.rows if row.party_id == party_id), None)
        if row is not None:
            self.list.clear_filters()
            self.list.table.select_id(row.id)
        self._begin_payment(party_id)

    @needs(Permission.MONEY)
    def mark_selection_paid(self) -> None:
        """Ask how and when the selected members paid what they owe."""
        if rows := self.list.table.selected_rows():
            ask_and_mark_paid(self, self._context, dict.fromkeys(due.party_id for due in rows))
        else:
            self._context.notify(_("Select the members who have paid first."), kind="refused")

    @needs(Permission.MONEY)
    def edit_record(self) -> None:
        """Open the form that changes the amount of the selected due."""
        row = get_single_row(self.list.table, self._context)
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

    @needs(Permission.MONEY)
    def _begin_payment(self, party_id: int) -> None:
        self._split.show_record()
        self._selection_timer.stop()
        self._payment_controller.begin_entry(party_id)

    def _close_panel(self) -> None:
        self.payment.keep_draft()
        self._split.hide_panel()
        self.list.table.setFocus()

    @needs(Permission.MONEY)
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
        menu, active = self.list.table.create_context_menu(rows), [due for due in rows if not due.is_cancelled]
        actions: list[DueMenuAction] = []
        if active and len(rows) > 1:
            actions += [
                (_("Has paid…"), self.mark_selection_paid),
                (_("Cancel the dues…"), partial(self._cancel_rows, rows)),
            ]
        elif active:
            code, today = self.column_context.currency, self.column_context.today
            actions.append((_("Record a payment"), lambda: self._begin_payment(rows[0].party_id)))
            actions += build_due_actions(rows[0], code, today, self._context, self._open_form)
        if late := tuple({due.party_id: None for due in active if due.standing is DuesStatus.LATE}):
            actions.append((pgettext("dues", "Remind"), lambda: self._context.go_to(SendRemindersRoute(late))))
        actions += self._build_extra_actions(rows) if rows else ()
        if len(rows) == 1:
            actions.append((_("Open the member"), partial(self._context.go_to, MemberRoute(rows[0].party_id))))
        for text, call in actions:
            menu.addAction(text, call)
        return menu

    def _build_extra_actions(self, rows: Sequence[DueRow]) -> list[DueMenuAction]:
        return [action for build_actions in self._extra_menus for action in build_actions(rows)]

    @needs(Permission.MONEY)
    def _cancel_rows(self, rows: object) -> None:
        chosen = [row for row in rows if not row.is_cancelled] if isinstance(rows, (tuple, list)) else []
        if chosen:
            self._open_form(build_cancel_due_form(chosen, self._context.drafts))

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
