"""Show the list of dues: each member's enrolment and payments for one season."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.roles import Permission
from secretariat.core.routes import DuesRoute, MemberRoute, MembersRoute, NewPaymentRoute, Route
from secretariat.db.change_feed import Changes
from secretariat.features.dues.routes import (
    CallMissingDuesRoute,
    CampaignYearRoute,
    DuesScalesRoute,
    EnrolmentSheetsRoute,
    LateDuesRoute,
    MemberDuesRoute,
    NewCampaignRoute,
    RenewalsRoute,
    RequestHeadcountsRoute,
    SendDuesCallRoute,
    SendDuesCertificatesRoute,
    SendFormalNoticeRoute,
    SendRemindersRoute,
    SendRenewalLettersRoute,
)
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import PaymentScope
from secretariat.features.dues.rows.season_list import SeasonList, SeasonMemberRow
from secretariat.features.dues.rules.season_change import is_ending
from secretariat.features.dues.service.payments import PAYMENT_TABLES
from secretariat.features.dues.ui.campaign_actions import CampaignController
from secretariat.features.dues.ui.column_context import DuesColumnContext
from secretariat.features.dues.ui.new_season_dialog import open_new_season_dialog
from secretariat.features.dues.ui.row_selection import get_single_row
from secretariat.features.dues.ui.season_card import SeasonCard
from secretariat.features.dues.ui.season_columns import (
    EARLIER,
    TO_RENEW,
    UNPAID,
    build_season_columns,
    build_season_filters,
)
from secretariat.features.dues.ui.shared.account_statement_dialog import open_account_statement
from secretariat.features.dues.ui.shared.enrolment_dialog import open_enrolment_dialog, open_renewal_dialog
from secretariat.features.dues.ui.shared.hookspecs import DUE_MENUS, DueMenuAction, DuesView
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.dues.ui.side_forms import (
    build_cancel_due_form,
    build_due_actions,
    submit_due_command,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from secretariat.ui.actions import act
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.side_panel_form import COMPACT_HEIGHT, ListWithSidePanel
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.result_strip import ResultStrip

if TYPE_CHECKING:
    from secretariat.application import Application

_MAX_PARTIAL_RELOAD = 100


class SeasonView(QWidget):
    """List the members of a season with what they were asked and have paid."""

    def __init__(self, page: Page) -> None:
        super().__init__()
        context = page.context
        self._page = page
        self._context = context
        self._has_calls = context.member_kind.has_organisations
        self._season: SeasonList | None = None
        self._year: int | None = None  # the starting year of the season that the user chose
        self._selected_id: int | None = None
        self.column_context = DuesColumnContext()

        self.header = PageHeader(_("Dues"), export=page.export_rows)
        self.card = SeasonCard(self.header, has_calls=self._has_calls)
        self.credit_offer = ResultStrip()
        self.enrol_with_credit = button(_("Use the credit…"), compact=True, on=self._enrol_credit_holders)
        self.credit_offer.add_action(self.enrol_with_credit)
        self._build_list()
        self.year_actions = CampaignController(context, self)

        self._empty = EmptyState("euro", "")
        self._split = ListWithSidePanel(self.card, self.credit_offer, self.list, empty=self._empty, record=QWidget())
        self.setLayout(column(self.header, (self._split, 1), spacing=0))
        self._extra_menus = [
            build(DuesView(self, context, self._show_form)) for build in DUE_MENUS.enabled(context.features)
        ]

        self.live = LiveQuery(self, context)
        self.live.find_incremental_query = self._find_partial_reload

        self._connect_list()
        self._connect_card()
        self._load(None)

    def _build_list(self) -> None:
        has_invoices = "invoices" in self._context.features
        filters = build_season_filters(has_calls=self._has_calls)
        self._rare_filters = [key for key, _label, _predicate in filters if key not in ("all", UNPAID)]
        self.list = FilteredListCard(
            build_season_columns(self.column_context, has_calls=self._has_calls, has_invoices=has_invoices),
            filters,
            hint=_("Member or reference") if self._has_calls else _("Name or rate"),
            name=_("Dues"),
            nothing=_("Nobody matches this filter"),
            several=True,
        )

        self.activity = with_accessible_name(ComboField(), _("Activity"))
        self.activity.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.departure_button = button(_("Record the departure…"), compact=True, on=self.record_departures)
        self.enrol = button(_("Renew"), on=self.enrol_selection)
        self.paid_button = button(
            _("Has paid"), "secondary" if self._has_calls else "primary", icon="check", on=self.mark_selection_paid
        )

        self.list.chips.add_widget(self.departure_button)
        for widget in (self.activity, self.enrol, self.paid_button):
            self.list.bar.insertWidget(self.list.bar.indexOf(self.list.columns), widget)
        for widget in (self.activity, self.enrol, self.departure_button):
            widget.hide()
        self.list.columns.setVisible(self._has_calls)
        self.list.select_filter("all")

    def _connect_list(self) -> None:
        table = self.list.table
        table.current_changed.connect(self._follow_selection)
        table.activated_row.connect(lambda _member: self.mark_selection_paid())
        table.edit_requested.connect(lambda _member: self.edit_record())
        table.remove_requested.connect(self._cancel_dues)
        table.menu_requested.connect(lambda position, members: self.build_row_menu(members).popup(position))
        table.notes = self._build_print_notes
        self.list.shown_changed.connect(self._update_footer)
        self.list.filters_cleared.connect(lambda: self.activity.set_value(None))
        self.activity.currentIndexChanged.connect(self._filter_by_activity)

    def _connect_card(self) -> None:
        card = self.card
        go_to = self._context.go_to
        card.seasons.clicked.connect(lambda: _show_below(card.seasons, self.build_seasons_menu()))
        card.more.clicked.connect(lambda: _show_below(card.more, self.build_more_menu()))
        card.new_season.clicked.connect(lambda: self.start_new_season())
        card.call.clicked.connect(lambda: self._call_year())
        card.missing.clicked.connect(lambda: self.year_actions.call_missing())
        card.send_calls.clicked.connect(lambda: go_to(SendDuesCallRoute(self.season.year)))
        card.ask_headcounts.clicked.connect(lambda: go_to(RequestHeadcountsRoute()))
        card.remind.clicked.connect(lambda: self._remind(self._get_ticked()))
        card.renewal_letter.clicked.connect(lambda: self._invite_to_renew(self._get_ticked()))
        self.year_actions.scale_requested.connect(self._show_rates)
        self.year_actions.called.connect(self.show_year)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Make the card compact in a short window."""
        super().resizeEvent(event)
        self.card.set_compact(self.height() < COMPACT_HEIGHT)

    # Reading

    @property
    def season(self) -> SeasonList:
        """Return the season on screen, which must be loaded."""
        assert self._season is not None
        return self._season

    @property
    def is_ended_season_chosen(self) -> bool:
        """Return whether the user went back to an ended season, whose payments were probably not made today."""
        return self._year is not None and self._season is not None and self._year < self._season.running_year

    def show_year(self, year: int | None) -> None:
        """Show the season that starts in a year; for None, a club's running season or the last call."""
        if year != self._year:
            self._load(year)

    def _load(self, year: int | None) -> None:
        self._year = year
        self.live.set_query(lambda app: app.dues.season_list(year), self._show_season)

    def _find_partial_reload(self, changes: Changes) -> Callable[[Application], SeasonList] | None:
        """Return a query that reloads only the dues just paid, or None if a full reload is needed."""
        season = self._season
        due_ids = changes.tables.get("receivable", frozenset())
        if season is None or changes.tables.keys() - PAYMENT_TABLES:
            return None
        if not 0 < len(due_ids) <= _MAX_PARTIAL_RELOAD:
            return None
        return lambda app: app.dues.refresh_season_list(season, due_ids)

    def _show_season(self, season: SeasonList) -> None:
        is_first = self._season is None
        self._season = season
        self.year_actions.season = season
        self.column_context.currency = season.currency
        self.column_context.today = season.on

        self.card.show_season(season)
        self.list.table.set_title(_("Dues {year}", year=season.label))
        self.list.set_rows(season.rows)
        self._show_relevant_controls(season)

        is_empty = self._is_empty(season)
        self._split.set_empty(is_empty)
        self.header.set_actions_shown(not is_empty)
        if is_empty:
            self._show_empty_state(season)
        elif is_first and self._has_calls:
            self._select_first_debtor()

    def _show_relevant_controls(self, season: SeasonList) -> None:
        """Show the filters, columns and offers that apply to a season, and hide the others."""
        totals = season.totals
        layout = self.list.table.column_layout
        self.list.hide_unused_filters(self._rare_filters)
        if not self._has_calls:  # elsewhere the user chooses the columns
            layout.set_shown("expected", totals.expected.count > 0)
            layout.set_shown("earlier", totals.earlier > 0)
            self.enrol.setVisible(totals.expected.count > 0 or season.year < season.running_year)
        elif season.activity_names:
            layout.set_shown("rate", True)

        if self.activity.value() not in season.activity_names:
            self.activity.set_value(None)
        self.activity.set_options([(None, _("All activities")), *season.activity_names.items()])
        self.activity.setVisible(bool(season.activity_names))

        count = len(season.list_credit_holders())
        offer = ngettext(
            "{count} member to renew holds a credit, which can pay the {year} dues.",
            "{count} members to renew hold a credit, which can pay the {year} dues.",
            count,
            year=season.label,
        )
        self.credit_offer.set_result("info", offer if count else "")

    def _filter_by_activity(self) -> None:
        activity_id = self.activity.value()
        if activity_id is None:
            self.list.model.set_filter("activity", None)
        else:
            self.list.model.set_filter("activity", lambda member: activity_id in member.activity_ids)

    def _select_first_debtor(self) -> None:
        unpaid = next((member for member in self.list.model.shown_rows() if member.balance > 0), None)
        if unpaid is not None:
            self.list.table.select_id(unpaid.id)

    def _is_empty(self, season: SeasonList) -> bool:
        if self._has_calls:
            return not season.has_any_dues
        has_other_seasons = len(season.labels) > 1
        return not (season.rows and season.has_rates) and not has_other_seasons

    def _show_empty_state(self, season: SeasonList) -> None:
        if not season.has_members:
            self._empty.set_texts(_("No member yet"), _("Add or import your members to record their dues."))
            action = button(_("Go to the members"), "primary", on=lambda: self._context.go_to(MembersRoute()))
        elif season.has_rates and self._has_calls:
            self._empty.set_texts(_("No dues requested yet"), _("You will see the amounts before you confirm."))
            action = button(_("Request the dues"), "primary", icon="send", on=self.start_new_season)
        else:
            self._empty.set_texts(_("No rate yet"), _("Enter your rates to see who has paid."))
            action = button(_("Enter the rates"), "primary", on=self._show_rates)
        self._empty.set_actions([action])

    def _show_rates(self) -> None:
        self._page.go_to(DuesScalesRoute())

    def _format_totals(self, members: Sequence[SeasonMemberRow]) -> tuple[str, ...]:
        if (activity_id := self.activity.value()) is not None:
            # The columns hold whole dues, with rates, other activities and relatives: their sums would mislead.
            total = format_money(self.season.activity_totals.get(activity_id, ZERO), self.season.currency)
            name = self.season.activity_names.get(activity_id, "")
            return (_("total requested for {activity}: {amount}", activity=name, amount=total),)

        def format_sum(amounts: Iterable[Decimal]) -> str:
            return format_money(sum(amounts, ZERO), self.column_context.currency)

        return (
            _("requested {amount}", amount=format_sum(member.asked for member in members)),
            _("received {amount}", amount=format_sum(member.paid for member in members)),
            _("left {amount}", amount=format_sum(member.balance for member in members)),
        )

    def _build_print_notes(self, members: Sequence[SeasonMemberRow]) -> tuple[str, ...]:
        notes = self.list.build_print_notes(*self._format_totals(members))
        if self.activity.value() is None:
            return notes
        return _("A filter is active: {name}.", name=self.activity.currentText()), *notes

    def _update_footer(self) -> None:
        members = self.list.table.selected_rows()
        if len(members) > 1:
            count = ngettext("{count} member selected", "{count} members selected", len(members))
        else:
            members = self.list.model.shown_rows()
            count = ngettext("{count} member", "{count} members", len(members))
            if total := self.list.get_total_if_filtered():
                count = ngettext("{count} member of {total}", "{count} members of {total}", len(members), total=total)
        self.list.footer.set_texts(count, *self._format_totals(members))
        self.departure_button.setVisible(self.list.chips.current() == TO_RENEW)

    # Navigation

    def go_to(self, route: Route) -> None:
        """Show the season, filter or member that a route names, or start its action."""
        match route:
            case CampaignYearRoute(year):
                self.show_year(year)
                self.list.clear_filters()
            case LateDuesRoute():
                self.show_year(None)
                self.live.call_when_loaded(self._show_debtors)
            case RenewalsRoute():
                self.live.call_when_loaded(self._show_renewals)
            case MemberDuesRoute(party_id):
                self.live.call_when_loaded(lambda: self._select_member(party_id))
            case NewCampaignRoute():
                self.start_new_season()
            case CallMissingDuesRoute():
                self.show_year(None)
                self.live.call_when_loaded(self.year_actions.call_missing)
            case DuesRoute():
                self.show_year(None)

    def _show_debtors(self) -> None:
        totals = self.season.totals
        self._show_only(EARLIER if totals.earlier and not totals.owed else UNPAID)

    def _show_renewals(self) -> None:
        self._show_only(TO_RENEW)
        if self.season.year != self.season.running_year:
            self.show_year(self.season.running_year)

    def _show_only(self, key: str) -> None:
        self.list.clear_filters()
        self.list.select_filter(key)
        self.list.hide_unused_filters(self._rare_filters)

    def _select_member(self, party_id: int) -> None:
        if not self.list.table.select_id(party_id):
            self.list.clear_filters()
            self.list.table.select_id(party_id)

    # User actions

    def _get_selection(self, missing: str) -> Sequence[SeasonMemberRow]:
        """Return the selected members, or the only one listed. Without any, show the message ``missing``."""
        shown = self.list.model.shown_rows()
        members = self.list.table.selected_rows() or (shown if len(shown) == 1 else ())
        if not members:
            self._context.notify(missing, kind="refused")
        return members

    def _get_ticked(self) -> Sequence[SeasonMemberRow]:
        table = self.list.table
        return () if table.is_selection_unticked() else table.selected_rows()

    @needs(Permission.MONEY)
    def mark_selection_paid(self) -> None:
        """Open the payment form for the selected members."""
        if members := self._get_selection(_("Select the members who have paid first.")):
            self.enter_payment(*(member.id for member in members))

    @needs(Permission.MONEY)
    def _remind(self, members: Sequence[SeasonMemberRow]) -> None:
        """Write to those of the members who are late; without members, to all who are."""
        party_ids = tuple(member.id for member in members if member.can_be_reminded)
        if members and not party_ids:
            self._context.notify(_("Nobody in this selection is late in paying."), kind="refused")
            return

        if not party_ids and not self._has_calls:  # with calls, the schedule of reminders chooses
            party_ids = tuple(member.id for member in self.season.rows if member.can_be_reminded)
        self._context.go_to(SendRemindersRoute(party_ids))

    @needs(Permission.MONEY)
    def _invite_to_renew(self, members: Sequence[SeasonMemberRow]) -> None:
        """Write to those of the members who are to renew; without members, to all who are."""
        if not members:
            self._context.go_to(SendRenewalLettersRoute(self.season.year, ()))
        elif to_renew := self._keep_to_renew(members):
            self._context.go_to(SendRenewalLettersRoute(self.season.year, tuple(member.id for member in to_renew)))

    def _keep_to_renew(self, members: Sequence[SeasonMemberRow]) -> list[SeasonMemberRow]:
        """Return those of the members who are to renew. Without any, say so."""
        to_renew = [member for member in members if member.is_to_renew]
        if not to_renew:
            text = _("Nobody in this selection is to renew.")
            if any(member.has_left for member in members):
                text += " " + _("For a former member who comes back, choose “Readmit…” on the record.")
            self._context.notify(text, kind="refused")
        return to_renew

    @needs(Permission.MONEY)
    def enrol_selection(self) -> None:
        """Offer to enrol the selected members who are to renew, or else the listed ones."""
        if self.season.year < self.season.running_year:
            self._enrol(())  # the list of an ended season has only those who are enrolled
            return

        # The row of somebody who has just been enrolled stays highlighted, which is no choice.
        highlighted = [member for member in self.list.table.selected_rows() if member.is_to_renew or member.has_left]
        if to_renew := self._keep_to_renew(self._get_ticked() or highlighted or self.list.model.shown_rows()):
            self._enrol(to_renew)

    @needs(Permission.MONEY)
    def _enrol_credit_holders(self) -> None:
        self._enrol(self.season.list_credit_holders())

    @needs(Permission.MONEY)
    def _enrol(self, members: Sequence[SeasonMemberRow]) -> None:
        party_ids = [member.id for member in members]
        open_renewal_dialog(self._page, party_ids, self.season.year, self.list.table.clear_ticks)

    @needs(Permission.COMMON)
    def record_departures(self) -> None:
        """Ask for confirmation, then end the membership of the selected members who are to renew."""
        selection = self._get_selection(_("Select the members who have left first."))
        members = [member for member in selection if member.is_to_renew]
        if not members:
            return

        season = self.season
        title = ngettext(
            "Record the departure of {name}?",
            "Record the departure of {count} members?",
            len(members),
            name=members[0].name,
        )
        text = ngettext(
            "This member will not be renewed for {year}. The record is kept.",
            "These members will not be renewed for {year}. Their records are kept.",
            len(members),
            year=season.label,
        )

        # Housemates share a debt, which counts once.
        if debts := {due.id: due.unpaid for member in members for due in member.earlier_dues if due.unpaid}:
            amount = format_money(sum(debts.values(), ZERO), season.currency)
            text += " " + _("{amount} is still owed for earlier seasons.", amount=amount)

        # Those who are not coming back next season stay members until it starts.
        left_on = max(season.on, season.period.starts_on)
        if self._context.ask(self, title, text, verb=_("Record the departure"), is_final=False):
            service = self._context.opened.members
            commands = [ChangeState(party_id=member.id, state=State.RESIGNED, since=left_on) for member in members]
            act(self._context, lambda _progress: service.change_state(*commands), owner=self)

    def _call_year(self) -> None:
        """Open the call of the year shown or, if a list has brought its dues and it is ending, that of the next."""
        season = self.season
        is_done = season.totals.asked > 0 and season.on <= season.period.ends_on
        self.year_actions.call_year(None if is_done and is_ending(season.period.ends_on, season.on) else season.year)

    @needs(Permission.MONEY)
    def start_new_season(self) -> None:
        """Open the dialog that calls a year's dues or, in a club, prepares the next season."""
        if self._has_calls:
            self.year_actions.call_year()
        else:
            open_new_season_dialog(self, self._context)

    @needs(Permission.MONEY)
    def _add_past_season(self) -> None:
        earlier_year = min(self.season.labels) - 1
        open_new_season_dialog(self, self._context, earlier_year)

    @needs(Permission.MONEY)
    def enter_payment(self, *party_ids: int) -> None:
        """Open the payment form for members and the season on screen or, under their filter, the earlier debts."""
        open_payment_form(
            self,
            self._context,
            party_ids=party_ids,
            year=self.season.year,
            is_year_chosen=self._year is not None,
            scope=PaymentScope.EARLIER_SEASONS if self.list.chips.current() == EARLIER else PaymentScope.SEASON,
            on_saved=self.list.table.clear_ticks,
        )

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        """Open the payment form for the selected member, or batch entry if none is selected."""
        member = self.list.table.current_row()
        if member is None:
            self._context.go_to(NewPaymentRoute())
        else:
            self.enter_payment(member.id)

    @needs(Permission.COMMON)
    def edit_record(self) -> None:
        """Open the enrolment of the selected member."""
        if member := get_single_row(self.list.table, self._context):
            self._change_enrolment([member])

    @needs(Permission.MONEY)
    def _cancel_dues(self, members: Sequence[SeasonMemberRow]) -> None:
        if dues := [due for due in _list_dues(members) if not due.is_cancelled]:
            self._open_form(build_cancel_due_form(dues, self._context.today(), self._context.drafts))

    @needs(Permission.MONEY)
    def _remove_enrolments(self, members: Sequence[SeasonMemberRow]) -> None:
        dues = self._context.opened.dues
        due_ids = [due.id for due in _list_dues(members)]
        act(self._context, lambda _progress: dues.remove_cancelled_enrolments(due_ids), owner=self)

    @needs(Permission.MONEY)
    def _set_settled(self, members: Sequence[SeasonMemberRow], *, is_settled: bool) -> None:
        dues = self._context.opened.dues
        due_ids = [due.id for due in _list_dues(members)]
        act(self._context, lambda _progress: dues.set_settled_before_import(due_ids, is_settled=is_settled), owner=self)

    @needs(Permission.COMMON)
    def _change_enrolment(self, members: Sequence[SeasonMemberRow]) -> None:
        party_ids = [member.id for member in members]
        open_enrolment_dialog(self._page, party_ids, self.season.year, is_year_chosen=self._year is not None)

    # The side panel

    @needs(Permission.MONEY)
    def _open_form(self, form: FormPanel) -> None:
        self._show_form(form)
        form.recorded.connect(partial(submit_due_command, self._context, form))

    def _show_form(self, form: FormPanel) -> None:
        self._split.open_form(form)
        form.closed.connect(self._leave_form)
        form.closed.connect(self.list.table.setFocus)

    def _leave_form(self) -> None:
        self._split.leave_form()
        self._split.hide_panel()

    def _follow_selection(self, member: SeasonMemberRow | None) -> None:
        """Close a form that was opened for another member."""
        selected_id = member.id if member else None
        if selected_id != self._selected_id and self._split.form() is not None:
            self._leave_form()
        self._selected_id = selected_id

    def on_escape(self) -> None:
        """Close the side form, else clear the search."""
        if (form := self._split.form()) is not None:
            form.closed.emit()
        elif self.list.search.text():
            self.list.search.clear()

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self.header, self.card, self.list, self._split.side]

    # Menus

    def build_row_menu(self, members: Sequence[SeasonMemberRow]) -> QMenu:
        """Build the context menu of the selected members."""
        menu = self.list.table.create_context_menu(members)
        _fill_menu(menu, self._list_payment_actions(members), self._list_enrolment_actions(members))
        menu.addSeparator()
        _fill_menu(
            menu.add_group(pgettext("menu", "Dues")), self._list_due_actions(members), self._list_extra_actions(members)
        )
        if len(members) == 1:
            menu.addAction(_("Open the member"), partial(self._context.go_to, MemberRoute(members[0].id)))
        return menu

    def _list_payment_actions(self, members: Sequence[SeasonMemberRow]) -> list[DueMenuAction]:
        actions: list[DueMenuAction] = []
        if any(member.owed or member.owed_earlier or member.is_to_renew or member.was_settled for member in members):
            actions.append((_("Has paid…"), self.mark_selection_paid))
        elif len(members) == 1:
            actions.append((_("Record a payment"), self.mark_selection_paid))
        if any(member.was_settled for member in members):
            actions.append((_("Mark as still owed"), partial(self._set_settled, members, is_settled=False)))
        if any(member.can_be_reminded for member in members):
            actions.append((pgettext("dues", "Remind"), partial(self._remind, members)))
        return actions

    def _list_enrolment_actions(self, members: Sequence[SeasonMemberRow]) -> list[DueMenuAction]:
        actions: list[DueMenuAction] = []
        if to_renew := [member for member in members if member.is_to_renew]:
            actions += [
                (_("Renew"), partial(self._enrol, to_renew)),
                (_("Invite to renew"), partial(self._invite_to_renew, to_renew)),
                (_("Record the departure…"), self.record_departures),
            ]
        if members:
            actions.append((_("Change the enrolment…"), partial(self._change_enrolment, members)))
        return actions

    def _list_due_actions(self, members: Sequence[SeasonMemberRow]) -> list[DueMenuAction]:
        actions: list[DueMenuAction] = []
        if cancelled := [member for member in members if member.is_cancelled and not member.has_left]:
            actions.append((_("Request again…"), partial(self._enrol, cancelled)))
            actions.append((_("Remove this enrolment"), partial(self._remove_enrolments, cancelled)))

        dues = [due for due in _list_dues(members) if not due.is_cancelled]
        if dues and len(members) == 1:
            actions += build_due_actions(dues[0], self.season.currency, self.season.on, self._context, self._open_form)
        elif dues:
            actions.append((_("Cancel the dues…"), partial(self._cancel_dues, members)))
        if len(members) == 1:
            show = partial(open_account_statement, self, self._context, members[0].id)
            actions.append((_("Statement of account"), show))
        if any(due.can_be_settled for due in dues):
            settle = partial(self._set_settled, members, is_settled=True)
            actions.append((_("Mark as settled before the import"), settle))
        return actions

    def _list_extra_actions(self, members: Sequence[SeasonMemberRow]) -> list[DueMenuAction]:
        """List what other features can do with the members' dues."""
        dues = _list_dues(members)
        if not dues:
            return []
        return [action for build_actions in self._extra_menus for action in build_actions(dues)]

    def build_seasons_menu(self) -> QMenu:
        labels = self.season.labels
        return _fill_menu(PlainMenu(self), [(text, partial(self.show_year, year)) for year, text in labels.items()])

    def build_more_menu(self) -> QMenu:
        """Build the menu of the season's less frequent actions."""
        output = [(_("Print the list"), self._page.print_rows)]
        if self._season is None:
            return _fill_menu(PlainMenu(self), output)
        extra = self._list_extra_actions(self.list.model.shown_rows())
        menu = PlainMenu(self)
        _fill_menu(menu.add_group(_("Documents")), self._list_letter_actions(), extra)
        return _fill_menu(menu, output, self._list_season_actions())

    def _list_letter_actions(self) -> list[DueMenuAction]:
        year = self.season.year
        routes: list[tuple[str, Route]] = []
        if not self._has_calls:
            routes.append((_("Send a dues request…"), SendDuesCallRoute(year)))
        elif self.season.call is not None:
            routes += [
                (_("Send the requests"), SendDuesCallRoute(year)),
                (_("Remind late dues"), SendRemindersRoute()),
                (_("Give formal notice to pay"), SendFormalNoticeRoute()),
            ]
        ticked_ids = tuple(member.id for member in self._get_ticked())
        routes.append((_("Certificates of membership and payment"), SendDuesCertificatesRoute(year, ticked_ids)))
        routes.append((_("Enrolment sheet…"), EnrolmentSheetsRoute(ticked_ids)))
        return [(text, partial(self._context.go_to, route)) for text, route in routes]

    def _list_season_actions(self) -> list[DueMenuAction]:
        if not self._has_calls:
            return [(_("New season…"), self.start_new_season), (_("Add a past season…"), self._add_past_season)]
        actions: list[DueMenuAction] = []
        call = self.season.call
        if call is None:
            return actions
        is_latest_call = call == self.season.calls[0]
        if is_latest_call and call.starts_on <= self.season.on:
            next_year = call.year + 1
            actions.append((_("Request next year’s dues"), partial(self.year_actions.call_year, next_year)))
        if call.is_open and call.sent_on is None:
            actions.append((_("Mark the requests as sent…"), self.year_actions.mark_sent))
        if call.is_open:
            actions.append((_("Close the year…"), self.year_actions.close_year))
        return actions


def _list_dues(members: Sequence[SeasonMemberRow]) -> list[DueRow]:
    """List the members' dues, a household's only once."""
    return list({member.due.id: member.due for member in members if member.due is not None}.values())


def _fill_menu(menu: PlainMenu, *groups: Sequence[DueMenuAction]) -> QMenu:
    """Add groups of actions to a menu, with a separator between the groups that are not empty."""
    for index, actions in enumerate(filter(None, groups)):
        if index:
            menu.addSeparator()
        for text, call in actions:
            menu.addAction(text, call)
    return menu


def _show_below(anchor: QWidget, menu: QMenu) -> None:
    menu.popup(anchor.mapToGlobal(anchor.rect().bottomLeft()))
