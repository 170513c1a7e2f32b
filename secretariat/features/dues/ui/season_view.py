"""Show the dues of an association of persons: each member's rate and payments for one season."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property, partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_day_month, format_short_money
from secretariat.core.roles import Permission
from secretariat.core.routes import DuesRoute, MemberRoute, MembersRoute, NewPaymentRoute, Route
from secretariat.features.dues.routes import (
    CampaignYearRoute,
    DuesScalesRoute,
    LateDuesRoute,
    MemberDuesRoute,
    NewCampaignRoute,
    SendDuesCallRoute,
    SendDuesCertificatesRoute,
    SendRemindersRoute,
)
from secretariat.features.dues.rows.season_list import SeasonList, SeasonMemberRow
from secretariat.features.dues.ui.due_and_payment_columns import DuesColumnContext, format_nonzero_amount
from secretariat.features.dues.ui.due_and_payment_side_forms import (
    build_adjust_due_form,
    build_due_actions,
    get_single_row,
    submit_due_command,
)
from secretariat.features.dues.ui.payment_entry_panel import PaymentPanelController
from secretariat.features.dues.ui.rates_view import open_new_season_dialog
from secretariat.features.dues.ui.shared.hookspecs import DUE_MENUS, DueMenuAction, DuesView
from secretariat.features.dues.ui.shared.mark_paid_dialog import ask_and_mark_paid
from secretariat.features.finance.rules import ZERO
from secretariat.features.members.commands import BulkChange
from secretariat.features.members.rules import State
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.side_panel_form import ListWithSidePanel, SideForm
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import add_page, button, column, icon_button, label, make_stack, row
from secretariat.ui.widgets.card_figure import CardFigure
from secretariat.ui.widgets.layout_containers import CardPanel, EmptyState
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column

UNPAID, NOT_RENEWED = "unpaid", "not_renewed"


def _get_status(member: SeasonMemberRow) -> tuple[str, str, str]:
    """Return the (text, tone, symbol) of a member's status badge."""
    if member.owed:
        return (_("Paid in part"), "warn", "part") if member.has_paid else (_("Not paid"), "bad", "act")
    if member.is_free:
        return pgettext("rate", "Free"), "neutral", "none"
    if member.has_paid:
        return pgettext("season", "Paid"), "ok", "done"
    return (_("No rate"), "warn", "act") if member.lacks_rate else (_("Nothing to pay"), "neutral", "none")


def _build_columns(context: DuesColumnContext) -> tuple[TableColumn, ...]:
    def build_amount_column(key: str, title: str) -> TableColumn:
        return TableColumn(
            key=key,
            title=lambda: title,
            text=lambda member: format_nonzero_amount(getattr(member, key), context.currency),
            value=lambda member: getattr(member, key),
            width=112,
            kind="amount",
        )

    def format_remarks(member: SeasonMemberRow) -> str:
        remarks = [_("With {names}", names=format_list(member.shared_with))] if member.shared_with else []
        if member.has_left:
            remarks.append(_("Has left the association"))
        if member.owed_earlier:
            amount = format_short_money(member.owed_earlier, context.currency)
            remarks.append(_("Includes {amount} from earlier seasons", amount=amount))
        if member.owed and member.due is not None and member.due.kept_until is not None:
            day = format_short_day_month(member.due.kept_until, context.today)
            remarks.append(_("Cheque for {day}", day=day))
        if member.credit:
            remarks.append(_("Credit of {amount}", amount=format_short_money(member.credit, context.currency)))
        if member.owed and member.due is not None and member.due.reminded_on is not None:
            remarks.append(_("Reminder · {day}", day=format_short_day_month(member.due.reminded_on, context.today)))
        return " · ".join(remarks)

    return (
        checkbox_column(),
        TableColumn(
            key="name",
            title=lambda: _("Member"),
            sort=lambda member: member.sort_key,
            kind="strong",
            width=200,
            min_width=150,
            stretch=1,
        ),
        TableColumn(key="rate", title=lambda: _("Rate"), width=130, min_width=80, stretch=1),
        build_amount_column("paid", pgettext("season", "Paid")),
        build_amount_column("balance", _("Still to pay")),
        TableColumn(
            key="state",
            title=lambda: pgettext("dues", "State"),
            text=lambda member: _get_status(member)[0],
            tone=lambda member: _get_status(member)[1],
            sign=lambda member: _get_status(member)[2],
            width=140,
            kind="pill",
        ),
        TableColumn(
            key="remarks",
            title=lambda: _("Remarks"),
            text=format_remarks,
            tip=format_remarks,
            width=200,
            min_width=90,
            stretch=2,
            kind="muted",
        ),
    )


class SeasonView(QWidget):
    """List the members of a season with what they paid; the side panel takes a payment of another amount."""

    export_requested = Signal()
    print_requested = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._season: SeasonList | None = None
        self.column_context = DuesColumnContext()
        self.title = label("", "title")
        self.seasons = icon_button("down", _("Another season"), on=self._show_seasons_menu, compact=True)
        self.received = CardFigure(pgettext("dues", "Received"), "ok_fill")
        self.owed = CardFigure(_("Still to pay"), "bad_fill")
        self.new_season = button(_("New season…"), icon="plus", on=self.start_new_season)
        self.more = icon_button("more", _("Other actions"), on=self._show_more_menu, kind="secondary")
        self.card = CardPanel(margins=(16, 10, 16, 10))
        self.card.add(row(self.title, self.seasons, 32, self.received, 24, self.owed, None, self.new_season, self.more))
        self.list = FilteredListCard(
            _build_columns(self.column_context),
            (
                ("all", pgettext("debts", "All"), bool),
                (NOT_RENEWED, _("Have not renewed"), lambda member: member.has_not_renewed),
                (UNPAID, _("Not paid"), lambda member: member.owed > 0),
            ),
            hint=_("Name or rate"),
            name=_("Dues"),
            nothing=_("Nobody matches this filter"),
            several=True,
        )
        self.remind = button(pgettext("dues", "Remind"), icon="send", on=self.remind_unpaid, compact=True)
        self.has_left = button(_("Record the departure…"), on=self.record_departures)
        self.has_paid = button(_("Has paid"), "primary", icon="check", on=self.mark_selection_paid)
        self._record, self._empty = make_stack(QWidget()), EmptyState("euro", "")
        self._split = ListWithSidePanel(self.card, self.list, empty=self._empty, record=self._record)
        self.setLayout(column(self._split, spacing=0))
        self._extra_menus = [
            build(DuesView(self, context, self._show_form)) for build in DUE_MENUS.enabled(context.features)
        ]
        self.live = LiveQuery(self, context)
        self._build_bar()
        self._connect()
        self.show_year(None)

    def _build_bar(self) -> None:
        bar, chips = self.list.bar, self.list.chips
        self.list.columns.hide()
        self.list.select_filter("all")
        chips.add_widget(self.remind)
        for widget in (self.has_left, self.has_paid):
            bar.addWidget(widget)
        for widget in (self.has_left, self.new_season, self.seasons):
            widget.hide()

    def _connect(self) -> None:
        table = self.list.table
        table.activated_row.connect(lambda _member: self.mark_selection_paid())
        table.edit_requested.connect(lambda _member: self.edit_record())
        table.menu_requested.connect(lambda position, members: self.build_row_menu(members).popup(position))
        table.notes = lambda members: self.list.build_print_notes(*self._format_totals(members))
        self.list.shown_changed.connect(self._update_footer_and_buttons)

    @cached_property
    def payment_controller(self) -> PaymentPanelController:
        """Return the controller of the payment panel, creating it on first use."""
        controller = PaymentPanelController(self._context, self)
        add_page(self._record, controller.panel)
        controller.panel.set_tasks(())
        controller.panel.closed.connect(self._close_panel)
        controller.done.connect(self._close_panel)
        return controller

    # Reading

    def show_year(self, year: int | None) -> None:
        """Show the season that starts in a year, or the current one for None."""
        self.live.set_query(lambda app: app.dues.season_list(year), self._show_season)

    def _show_season(self, season: SeasonList) -> None:
        self._season, currency = season, season.currency
        self.column_context.currency, self.column_context.today = currency, season.on
        self.title.setText(_("Dues {year}", year=season.label))
        self.list.table.setAccessibleName(self.title.text())
        self.seasons.setVisible(len(season.labels) > 1)
        self.new_season.setVisible(season.is_new_season_offered)
        paid_count = sum(member.has_paid and not member.owed for member in season.rows)
        self.received.show_amount(
            format_money(season.received, currency),
            ngettext("{count} member has paid", "{count} members have paid", paid_count),
        )
        unpaid_count = sum(member.owed > 0 for member in season.rows)
        self.owed.show_amount(
            format_money(season.owed, currency), ngettext("{count} member", "{count} members", unpaid_count)
        )
        self.list.set_rows(season.rows)
        self.list.hide_unused_filters((NOT_RENEWED,))
        if is_empty := not (season.rows and season.has_rates) and len(season.labels) < 2:
            self._show_empty_state(season)
        self._split.set_empty(is_empty)
        if self._is_paying:
            self.payment_controller.refresh()

    def _show_empty_state(self, season: SeasonList) -> None:
        route: Route
        if season.has_rates:
            self._empty.set_texts(_("No member yet"), _("Add or import your members to record their dues."))
            text, route = _("Go to the members"), MembersRoute()
        else:
            self._empty.set_texts(_("No rate yet"), _("Enter your rates to see who has paid."))
            text, route = _("Enter the rates"), DuesScalesRoute()
        self._empty.set_actions([button(text, "primary", on=lambda: self._context.go_to(route))])

    def _format_totals(self, members: Sequence[SeasonMemberRow]) -> tuple[str, str]:
        paid, left = (
            format_money(sum((getattr(member, key) for member in members), ZERO), self.column_context.currency)
            for key in ("paid", "balance")
        )
        return _("received {amount}", amount=paid), _("left {amount}", amount=left)

    def _update_footer_and_buttons(self) -> None:
        members = self.list.table.selected_rows()
        if len(members) > 1:
            count = ngettext("{count} member selected", "{count} members selected", len(members))
        else:
            members = self.list.model.shown_rows()
            count = ngettext("{count} member", "{count} members", len(members))
        self.list.footer.set_texts(count, *self._format_totals(members))
        self.remind.setEnabled(any(member.owed for member in self.list.model.rows))
        self.has_left.setVisible(self.list.chips.current() == NOT_RENEWED)

    # User actions

    def go_to(self, route: Route) -> None:
        """Show the season, filter or member that a route names, or start its action."""
        match route:
            case CampaignYearRoute(year):
                self.show_year(year)
            case LateDuesRoute():
                self.show_year(None)
                self.list.search.clear()
                self.list.select_filter(UNPAID)
            case MemberDuesRoute(party_id):
                self.live.call_when_loaded(lambda: self._select_member(party_id))
            case NewPaymentRoute(int(party_id)):
                self.live.call_when_loaded(lambda: self.enter_payment(party_id))
            case NewCampaignRoute():
                self.start_new_season()
            case DuesRoute():
                self.show_year(None)

    def _select_member(self, party_id: int) -> None:
        if not self.list.table.select_id(party_id):
            self.list.clear_filters()
            self.list.table.select_id(party_id)

    def _get_selection(self, missing: str) -> Sequence[SeasonMemberRow]:
        """Return the selected members, or the only one listed. Without any, show the message ``missing``."""
        shown = self.list.model.shown_rows()
        members = self.list.table.selected_rows() or (shown if len(shown) == 1 else ())
        if not members:
            self._context.notify(missing, kind="refused")
        return members

    @needs(Permission.MONEY)
    def mark_selection_paid(self) -> None:
        """Ask how and when the selected members paid what they owe."""
        if members := self._get_selection(_("Select the members who have paid first.")):
            ask_and_mark_paid(self, self._context, [member.id for member in members])

    @needs(Permission.MONEY)
    def remind_unpaid(self) -> None:
        """Write to the ticked members who have not paid, or else to all who have not."""
        table = self.list.table
        ticked = () if table.is_selection_unticked() else table.selected_rows()
        self._remind(ticked if any(member.owed for member in ticked) else self.list.model.rows)

    @needs(Permission.MONEY)
    def _remind(self, members: Sequence[SeasonMemberRow]) -> None:
        self._context.go_to(SendRemindersRoute(tuple(member.id for member in members if member.owed)))

    @needs(Permission.COMMON)
    def record_departures(self) -> None:
        """Ask for confirmation, then end the membership of the selected members who did not renew."""
        members = self._get_selection(_("Select the members who have left first."))
        season, service = self._season, self._context.opened.members
        party_ids = tuple(member.id for member in members if member.has_not_renewed)
        if season is None or not party_ids:
            return
        title = ngettext(
            "Record the departure of {name}?",
            "Record the departure of {count} members?",
            len(party_ids),
            name=next(member.name for member in members if member.has_not_renewed),
        )
        text = ngettext(
            "This member will owe nothing for {year}. The record is kept.",
            "These members will owe nothing for {year}. Their records are kept.",
            len(party_ids),
            year=season.label,
        )
        if self._context.ask(self, title, text, verb=_("Record the departure"), is_final=False):
            command = BulkChange(party_ids=party_ids, state=State.RESIGNED, since=season.on)
            act(self._context, lambda _progress: service.bulk_change(command), owner=self)

    @needs(Permission.MONEY)
    def start_new_season(self) -> None:
        """Open the dialog that prepares the next season."""
        open_new_season_dialog(self, self._context)

    @needs(Permission.MONEY)
    def enter_payment(self, party_id: int) -> None:
        """Open the full payment form for a member."""
        self._select_member(party_id)
        panel = self.payment_controller.panel
        panel.set_today(self.column_context.today)
        self._record.setCurrentWidget(panel)
        self._split.show_record()
        self.payment_controller.begin_entry(party_id)

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        """Open the payment form for the selected member, or batch entry if none is selected."""
        member = self.list.table.current_row()
        if member is None:
            self._context.go_to(NewPaymentRoute())
        else:
            self.enter_payment(member.id)

    @needs(Permission.MONEY)
    def edit_record(self) -> None:
        """Open the form that changes the amount owed by the selected member."""
        member = get_single_row(self.list.table, self._context)
        if member is not None and member.due is not None:
            self._open_form(build_adjust_due_form(member.due, self.column_context.currency, self._context.drafts))

    # The side panel

    @property
    def _is_paying(self) -> bool:
        return self._split.is_panel_shown and self._record.currentIndex() > 0

    @needs(Permission.MONEY)
    def _open_form(self, form: SideForm) -> None:
        self._show_form(form)
        form.recorded.connect(partial(submit_due_command, self._context, form))

    def _show_form(self, form: SideForm) -> None:
        self._split.open_form(form)
        form.closed.connect(self._close_panel)

    def _close_panel(self) -> None:
        if self._is_paying:
            self.payment_controller.panel.keep_draft()
        self.list.table.setFocus()
        self._split.leave_form()
        self._split.hide_panel()

    def on_escape(self) -> None:
        """Close the side panel, or else clear the search."""
        if self._split.is_panel_shown:
            self._close_panel()
        else:
            self.list.search.clear()

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self.card, self.list, self._split.side]

    # Menus

    def _build_menu(self, actions: Sequence[DueMenuAction]) -> QMenu:
        menu = PlainMenu(self)
        for text, call in actions:
            menu.addAction(text, call)
        return menu

    def build_row_menu(self, members: Sequence[SeasonMemberRow]) -> QMenu:
        """Build the context menu of the selected members."""
        first, is_single, context = members[0], len(members) == 1, self.column_context
        actions: list[DueMenuAction] = []
        if is_owed := any(member.owed for member in members):
            actions.append((_("Has paid…"), self.mark_selection_paid))
        if is_single:
            actions.append((_("Record another amount…"), partial(self.enter_payment, first.id)))
        if is_owed:
            actions.append((pgettext("dues", "Remind"), partial(self._remind, members)))
        if any(member.has_not_renewed for member in members):
            actions.append((_("Record the departure…"), self.record_departures))
        if is_single and first.due is not None:
            actions += build_due_actions(first.due, context.currency, context.today, self._context, self._open_form)
        dues = list({member.due.id: member.due for member in members if member.due is not None}.values())
        actions += (action for build_actions in self._extra_menus if dues for action in build_actions(dues))
        if is_single:
            actions.append((_("Open the member"), partial(self._context.go_to, MemberRoute(first.id))))
        return self._build_menu(actions)

    def build_more_menu(self) -> QMenu:
        """Build the menu of the season's less frequent actions."""
        actions: list[DueMenuAction] = [
            (_("Print the list"), self.print_requested.emit),
            (_("Export"), self.export_requested.emit),
        ]
        if self._season is not None:
            go, year = self._context.go_to, self._season.year
            actions += [
                (_("Send a dues request…"), partial(go, SendDuesCallRoute(year))),
                (_("Certificates of membership and payment"), partial(go, SendDuesCertificatesRoute(year))),
            ]
        actions.append((_("New season…"), self.start_new_season))
        return self._build_menu(actions)

    def _show_more_menu(self) -> None:
        self.build_more_menu().popup(self.more.mapToGlobal(self.more.rect().bottomLeft()))

    def _show_seasons_menu(self) -> None:
        labels = self._season.labels if self._season is not None else {}
        menu = self._build_menu([(text, partial(self.show_year, year)) for year, text in labels.items()])
        menu.popup(self.seasons.mapToGlobal(self.seasons.rect().bottomLeft()))
