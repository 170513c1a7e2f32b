"""Show the « Cotisations » tab: debts, campaign, payments, bank, grants, scale and accounting export."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from typing import TypeVar

from PySide6.QtCore import QEvent, QKeyCombination, QSignalBlocker, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_number
from secretariat.core.routes import (
    AccountingRoute,
    BankLinesRoute,
    CallMissingDuesRoute,
    CampaignYearRoute,
    DuesRoute,
    DuesScalesRoute,
    GrantsRoute,
    HeadcountsRoute,
    LateDuesRoute,
    MemberDuesRoute,
    NewCampaignRoute,
    NewDepositSlipRoute,
    NewGrantRoute,
    NewPaymentRoute,
    PaymentRoute,
    PaymentsRoute,
    Route,
)
from secretariat.features.accounting.ui.export_and_lock_page import AccountingExportView
from secretariat.features.bank.service import BankService
from secretariat.features.bank.ui.reconciliation_view import BankView
from secretariat.features.dues.ui.campaign_view import CampaignView
from secretariat.features.dues.ui.debts_view import DebtsView
from secretariat.features.dues.ui.headcounts_view import HeadcountsView
from secretariat.features.dues.ui.payment_batch import PaymentBatchView
from secretariat.features.dues.ui.payments_view import PaymentsView
from secretariat.features.dues.ui.scale_editor import ScaleView
from secretariat.features.grants.rules import NEAR_DAYS
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.ui.view import GrantsView
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import add_page, column
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField
from secretariat.ui.widgets.subtabs import SubTabs

_SubView = (
    DebtsView
    | CampaignView
    | PaymentsView
    | BankView
    | GrantsView
    | ScaleView
    | PaymentBatchView
    | AccountingExportView
    | HeadcountsView
)
V = TypeVar("V", DebtsView, CampaignView, PaymentsView, ScaleView)
_IMPORT_SHORTCUT = QKeyCombination(Qt.KeyboardModifier.ControlModifier, Qt.Key.Key_I)


class DuesPage(Page):
    """Host the sub-tabs of dues; each view is built on first use and then kept."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.tabs = SubTabs(
            [
                ("debts", pgettext("dues", "To collect")),
                ("campaign", _("Campaign")),
                ("payments", _("Payments")),
                ("bank", _("Bank")),
                ("subsidies", _("Subsidies")),
                ("scale", _("Scale")),
                ("accountant", _("Accountant")),
            ]
        )
        self._stack = QStackedWidget()
        self.setLayout(column(self.tabs, (self._stack, 1), spacing=0))
        self._nested_view = ""  # batch entry or headcounts, shown instead of the sub-tab's view
        self.tabs.chosen.connect(lambda _key: self._show_view())
        self.tabs.activated.connect(self._focus_view)
        self._stack.setCurrentWidget(self._get_current_view())
        LiveQuery(
            self,
            context,
            lambda app: (*app.dues.debtor_summary(), len(app.service(BankService).unmatched_dates())),
            self._update_tab_titles,
        ).set_low_priority()
        LiveQuery(
            self, context, lambda app: len(app.service(GrantsService).deadlines(NEAR_DAYS)), self._update_grants_title
        ).set_low_priority()

    @cached_property
    def debts(self) -> DebtsView:
        """Return the view of the debtors of all years."""
        return self._add_view("debts", DebtsView(self.context))

    @property
    def help_heading(self) -> str:
        """Return a keyword of the help section for the current sub-tab; empty if there is none."""
        headings = {"bank": _("Bank"), "accountant": _("Accountant"), "debts": pgettext("dues", "To collect")}
        return (headings | {"subsidies": _("Subsidies")}).get(self.tabs.current(), "")

    def _show_view(self, nested_view: str = "") -> None:
        self._nested_view = nested_view
        self._stack.setCurrentWidget(self._get_current_view())
        self._update_tabs_visibility()

    def _update_tabs_visibility(self) -> None:
        view = self._stack.currentWidget()
        self.tabs.setHidden(isinstance(view, GrantsView) and view.is_alone)

    def _focus_view(self) -> None:
        """Move the focus into the view after a click on its tab; arrow keys stay in the tab bar."""
        view = self._get_current_view()
        (view.list.table if isinstance(view, (CampaignView, PaymentsView)) else view).setFocus()
        self.activate()

    def _update_tab_titles(self, summary: tuple[int, str, int]) -> None:
        """Show the pending counts and the campaign year in the sub-tab titles."""
        debtor_count, year, waiting = summary
        for key, title, count in (
            ("debts", pgettext("dues", "To collect"), debtor_count),
            ("bank", _("Bank"), waiting),
        ):
            self.tabs.set_text(key, f"{title} · {format_number(count)}" if count else title)
        if year and not self.__dict__.keys() & {"campaign", "headcounts"}:
            self.tabs.set_text("campaign", _("Campaign {year}", year=year))

    def _update_grants_title(self, count: int) -> None:
        self.tabs.set_text("subsidies", " · ".join((_("Subsidies"), format_number(count))) if count else _("Subsidies"))

    @cached_property
    def grants(self) -> GrantsView:
        """Return the view of grant applications and their deadlines."""
        view = GrantsView(self.context)
        view.arranged.connect(self._update_tabs_visibility)
        add_page(self._stack, view)
        return view

    @cached_property
    def campaign(self) -> CampaignView:
        """Return the view of one year's dues."""
        view = CampaignView(self.context)
        view.scale_requested.connect(lambda: self.tabs.choose("scale"))
        view.label_changed.connect(lambda text: self.tabs.set_text("campaign", text))
        view.card.export_requested.connect(self.export_rows)
        view.card.print_requested.connect(self.print_rows)
        return self._add_view("campaign", view)

    @cached_property
    def headcounts(self) -> HeadcountsView:
        """Return the view of the headcounts declared for the latest campaign."""
        view = HeadcountsView(self.context)
        view.label_changed.connect(lambda text: self.tabs.set_text("campaign", text))
        add_page(self._stack, view)
        return view

    @cached_property
    def payments(self) -> PaymentsView:
        """Return the view that lists all payments."""
        view = PaymentsView(self.context)
        view.record_requested.connect(lambda: self.go_to(NewPaymentRoute()))
        view.export_requested.connect(self.export_rows)
        view.print_requested.connect(self.print_rows)
        return self._add_view("payments", view)

    @cached_property
    def batch(self) -> PaymentBatchView:
        """Return the view for batch entry of payments."""
        view = PaymentBatchView(self.context)
        view.closed.connect(self._leave_batch)
        view.payment_requested.connect(self._leave_batch)
        add_page(self._stack, view)
        return view

    def _open_batch_entry(self, *, with_waiting_cheques: bool) -> None:
        with QSignalBlocker(self.tabs):  # avoid loading the list of all payments
            self.tabs.choose("payments")
        self._show_view("pile")
        self.batch.row.reset_date()
        self.batch.new_record()
        if with_waiting_cheques:
            self.batch.live.call_when_loaded(self.batch.add_waiting_cheques)

    def _leave_batch(self, search_text: str = "") -> None:
        self._show_view()
        self.payments.show_all()
        self.payments.list.search.setText(search_text)
        self.payments.list.table.setFocus()

    @cached_property
    def bank(self) -> BankView:
        """Return the view of bank statements and their matches."""
        view = BankView(self.context)
        add_page(self._stack, view)
        return view

    @cached_property
    def scale(self) -> ScaleView:
        """Return the editor of dues scales."""
        return self._add_view("scale", ScaleView(self.context))

    @cached_property
    def accountant(self) -> AccountingExportView:
        """Return the view that exports and locks an accounting period."""
        view = AccountingExportView(self.context)
        add_page(self._stack, view)
        return view

    def _add_view(self, key: str, view: V) -> V:
        add_page(self._stack, view)
        settings = self.context.settings
        saved_state = settings.ui.get("dues", {}).get(key) if settings is not None else None
        if isinstance(saved_state, dict) and not isinstance(view, ScaleView):
            view.list.table.restore_columns_state(saved_state)
        return view

    # Commands from the main window

    def activate(self) -> None:
        """Focus the main control of the current sub-tab, or start an entry in a nested view."""
        if self.tabs.current() == "debts":
            self.debts.list.table.setFocus()
        elif self.tabs.current() == "bank":
            self.bank.take_focus()
        elif self.tabs.current() == "accountant":
            self.accountant.period.setFocus()
        elif self.tabs.current() == "subsidies":
            self.grants.activate()
        elif self._nested_view:
            self.new_record()

    def search_field(self) -> SearchField | None:
        """Return the search field of the current view, or None if it has none."""
        view = self._get_current_view()
        return (
            None
            if isinstance(view, (ScaleView, PaymentBatchView, AccountingExportView, BankView))
            else view.list.search
        )

    def new_record(self) -> None:
        """Start a new record in the current view: a scale, grant, headcount or payment."""
        view = self._get_current_view()
        if isinstance(view, PaymentsView):
            self.go_to(NewPaymentRoute())
        else:
            view.new_record()

    def edit_record(self) -> None:
        """Edit the selected record of the current view; for a payment, change its member."""
        if isinstance(view := self._get_current_view(), (DebtsView, CampaignView, PaymentBatchView, GrantsView)):
            view.edit_record()
        elif isinstance(view, PaymentsView):
            view.assign_current()

    def repeat_record(self) -> None:
        """Copy the selected grant to the next year; on other sub-tabs, repeat the season."""
        if isinstance(view := self._get_current_view(), GrantsView):
            view.repeat_record()
        else:
            super().repeat_record()

    def export_rows(self) -> None:
        """Export the current list, or the accounting file on the accountant sub-tab."""
        if isinstance(view := self._get_current_view(), AccountingExportView):
            view.export_rows()
        else:
            super().export_rows()

    def event(self, event: QEvent) -> bool:
        """Route Ctrl+I to the current view's own import, if it has one, instead of the member import."""
        if (
            isinstance(event, QKeyEvent)
            and event.keyCombination() == _IMPORT_SHORTCUT
            and (start_import := self._get_import_handler())
        ):
            event.accept()
            if event.type() == QEvent.Type.KeyPress and not event.isAutoRepeat():
                start_import()
            return True
        return super().event(event)

    def _get_import_handler(self) -> Callable[[], None] | None:
        view = self._get_current_view()
        if self.context.opened.store.is_read_only:
            return None
        if isinstance(view, GrantsView):
            return view.import_expenses
        if isinstance(view, BankView):
            return view.import_panel.choose_file
        return view.import_answers if isinstance(view, HeadcountsView) else None

    def print_rows(self) -> None:
        """Print the current list, the deposit slip of a cheque batch, or the handout of a scale."""
        if self._nested_view == "pile" and self.batch.is_cheques:
            self.batch.print_deposit_slip()
        elif isinstance(view := self._get_current_view(), ScaleView):
            view.print_handout()
        else:
            super().print_rows()

    def go_to(self, route: Route) -> None:
        """Open the route's sub-tab, then show the record or start the action that it names."""
        if route in (NewPaymentRoute(), NewDepositSlipRoute()):
            self._open_batch_entry(with_waiting_cheques=route == NewDepositSlipRoute())
            return
        self.tabs.choose(self._get_tab_key(route))
        self._show_view("headcounts" if route == HeadcountsRoute() else "")
        match route:
            case HeadcountsRoute():
                self.headcounts.live.call_when_loaded(self.headcounts.new_record)
            case AccountingRoute():
                self.activate()
            case NewGrantRoute():
                self.grants.live.call_when_loaded(self.grants.new_record)
            case GrantsRoute(int(subsidy_id)):
                self.grants.show_grant(subsidy_id)
            case GrantsRoute():
                self.grants.live.call_when_loaded(self.grants.activate)
            case CampaignYearRoute(year):
                self.campaign.show_year(year)
            case PaymentRoute(int(shown_id)):
                self._leave_batch()
                self.payments.list.clear_filters()
                self.payments.live.call_when_loaded(lambda: self.payments.list.table.select_id(shown_id))
            case PaymentsRoute(payment_id):
                self._leave_batch()
                if payment_id is not None:
                    self.payments.live.call_when_loaded(lambda: self.payments.offer_cancellation(payment_id))
            case LateDuesRoute():
                self.debts.list.clear_filters()
                self.debts.live.call_when_loaded(self.debts.list.table.setFocus)
            case BankLinesRoute(file) if file is not None:
                self.bank.import_panel.import_file(file)
            case MemberDuesRoute(party_id):
                self.campaign.live.call_when_loaded(lambda: self.campaign.show_record(party_id))
            case NewPaymentRoute(int(payer_id)):
                self.campaign.live.call_when_loaded(lambda: self.campaign.enter_payment(payer_id))
            case NewCampaignRoute():
                self.campaign.year_actions.call_year()
            case CallMissingDuesRoute():
                self.campaign.show_year(None)
                self.campaign.live.call_when_loaded(self.campaign.year_actions.call_missing)
            case DuesRoute() if route == DuesRoute():
                self.campaign.show_year(None)

    def _get_tab_key(self, route: Route) -> str:
        match route:
            case LateDuesRoute():
                return "debts"
            case PaymentsRoute():
                return "payments"
            case BankLinesRoute():
                return "bank"
            case GrantsRoute():
                return "subsidies"
            case DuesScalesRoute():
                return "scale"
            case AccountingRoute():
                return "accountant"
        return "campaign"

    def save_state(self) -> None:
        """Save the column layout of the lists in the settings."""
        settings = self.context.settings
        if settings is not None:
            built = {key: getattr(self, key) for key in ("debts", "campaign", "payments") if key in self.__dict__}
            columns = {key: view.list.table.columns_state() for key, view in built.items()}
            settings.ui["dues"] = {**settings.ui.get("dues", {}), **columns}

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [*([] if self.tabs.isHidden() else [self.tabs]), *self._get_current_view().focus_areas()]

    def on_escape(self) -> None:
        """Pass the Escape key to the current view."""
        self._get_current_view().on_escape()

    def _get_current_view(self) -> _SubView:
        if self._nested_view:
            return self.batch if self._nested_view == "pile" else self.headcounts
        key = self.tabs.current()
        view: _SubView = self.grants if key == "subsidies" else getattr(self, key)
        return view
