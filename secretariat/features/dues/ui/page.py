"""Show the dues sub-tabs of « Cotisations »: debts, the season's list, payments and scales.

An association of persons has no sub-tab of debts, and plain rates instead of the scales.
"""

from __future__ import annotations

from functools import cached_property
from typing import TypeVar

from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.core.roles import Permission
from secretariat.core.routes import NewPaymentRoute, PaymentsRoute, Route
from secretariat.features.dues.routes import (
    BouncedPaymentRoute,
    CollectReceivableRoute,
    DuesScalesRoute,
    LateDuesRoute,
    NewDepositSlipRoute,
    PaymentRoute,
    SlipPaymentsRoute,
    StrandedAdvanceRoute,
)
from secretariat.features.dues.ui.debts_view import DebtsView
from secretariat.features.dues.ui.payment_batch import PaymentBatchView
from secretariat.features.dues.ui.payments_view import PaymentsView
from secretariat.features.dues.ui.rates_view import RatesView
from secretariat.features.dues.ui.scale_editor import ScaleView
from secretariat.features.dues.ui.season_view import SeasonView
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.dues.ui.shared.payment_edit_dialog import open_payment_edit_dialog
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import add_page, column
from secretariat.ui.widgets.search_field import SearchField

_ListView = DebtsView | SeasonView | PaymentsView
_SubView = _ListView | ScaleView | RatesView | PaymentBatchView
_ViewT = TypeVar("_ViewT", DebtsView, SeasonView, PaymentsView, ScaleView)


class DuesPage(Page):
    """Host the sub-tabs of dues; each view is built on first use and then kept."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self._is_club = not context.member_kind.has_organisations
        self.subtab = "dues" if self._is_club else "debts"
        self._stack = QStackedWidget()
        self.setLayout(column(self._stack))
        self._is_batch_shown = False
        self._built_lists: dict[str, DebtsView | SeasonView | PaymentsView] = {}  # by key in the settings
        self._stack.setCurrentWidget(self._get_current_view())

    @cached_property
    def debts(self) -> DebtsView:
        """Return the view of the debtors of all years."""
        view = DebtsView(self)
        view.export_requested.connect(self.export_rows)
        return self._add_view("debts", view)

    def show_subtab(self, key: str, *, is_batch: bool = False) -> None:
        """Show a sub-tab's own view, or the batch entry in its place."""
        super().show_subtab("dues" if self._is_club and key == "debts" else key)
        self._is_batch_shown = is_batch
        self._stack.setCurrentWidget(self._get_current_view())

    @cached_property
    def season(self) -> SeasonView:
        """Return the list of a season's members and what they paid."""
        return self._add_view("season", SeasonView(self))

    @cached_property
    def rates(self) -> RatesView:
        """Return the editor of the season's rates, for an association of persons."""
        view = RatesView(self.context)
        add_page(self._stack, view)
        return view

    @cached_property
    def payments(self) -> PaymentsView:
        """Return the view that lists all payments."""
        view = PaymentsView(self.context)
        view.record_requested.connect(lambda: self.go_to(NewPaymentRoute()))
        view.edit_requested.connect(self._edit_payment)
        view.export_requested.connect(self.export_rows)
        view.print_requested.connect(self.print_rows)
        return self._add_view("payments", view)

    @cached_property
    def batch(self) -> PaymentBatchView:
        """Return the view for batch entry of payments."""
        view = PaymentBatchView(self.context)
        view.closed.connect(self._leave_batch)
        view.payment_requested.connect(self._leave_batch)
        view.total.edit_requested.connect(self._edit_payment)
        add_page(self._stack, view)
        return view

    def _edit_payment(self, payment_id: int) -> None:
        open_payment_edit_dialog(self, payment_id)

    def _open_batch_entry(self, *, with_waiting_cheques: bool) -> None:
        self.show_subtab("payments", is_batch=True)
        is_season_built = "season" in self._built_lists
        self.batch.row.reset_date(asks_date=is_season_built and self.season.is_ended_season_chosen)
        self.batch.new_record()
        if with_waiting_cheques:
            self.batch.live.call_when_loaded(self.batch.add_waiting_cheques)

    def _leave_batch(self, search_text: str = "") -> None:
        self.show_subtab("payments")
        self.payments.show_all()
        self.payments.list.search.setText(search_text)
        self.payments.list.table.setFocus()

    @cached_property
    def scale(self) -> ScaleView:
        """Return the editor of dues scales."""
        return self._add_view("scale", ScaleView(self.context))

    def _add_view(self, key: str, view: _ViewT) -> _ViewT:
        add_page(self._stack, view)
        if not isinstance(view, ScaleView):
            self._built_lists[key] = view
            settings = self.context.settings
            saved_state = settings.ui.get("dues", {}).get(key) if settings is not None else None
            if isinstance(saved_state, dict):
                view.list.table.restore_columns_state(saved_state)
        return view

    # Commands from the main window

    def activate(self) -> None:
        """Focus the list of the current sub-tab, or start an entry in the batch."""
        view = self._get_current_view()
        if self._is_batch_shown and self.context.can_write(Permission.MONEY):
            self.new_record()
        elif isinstance(view, _ListView):
            view.list.table.setFocus()
        else:
            view.setFocus()

    def search_field(self) -> SearchField | None:
        """Return the search field of the current view, or None if it has none."""
        view = self._get_current_view()
        return view.list.search if isinstance(view, _ListView) else None

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        """Start a new record in the current view: a scale or a payment."""
        view = self._get_current_view()
        if isinstance(view, PaymentsView):
            self.go_to(NewPaymentRoute())
        else:
            view.new_record()

    @needs(Permission.MONEY)
    def edit_record(self) -> None:
        """Edit the selected record of the current view."""
        view = self._get_current_view()
        if isinstance(view, (DebtsView, SeasonView, PaymentBatchView)):
            view.edit_record()
        elif isinstance(view, PaymentsView):
            view.edit_current()

    def print_rows(self) -> None:
        """Print the current list, or the deposit slip of a cheque batch."""
        if self._is_batch_shown and self.batch.is_cheques:
            self.batch.print_deposit_slip()
        else:
            super().print_rows()

    def go_to(self, route: Route) -> None:
        """Open the route's sub-tab, then show the record or start the action that it names."""
        if route in (NewPaymentRoute(), NewDepositSlipRoute()):
            self._open_batch_entry(with_waiting_cheques=route == NewDepositSlipRoute())
        elif isinstance(route, CollectReceivableRoute):
            open_payment_form(self, self.context, receivable_id=route.receivable_id)
        elif self._is_club and not isinstance(route, (PaymentsRoute, DuesScalesRoute)):
            self.show_subtab("dues")
            self.season.go_to(route)
        else:
            self.show_subtab(self._get_tab_key(route))
            self._follow_route(route)

    def _follow_route(self, route: Route) -> None:
        """Show the record or start the action of a route, once its sub-tab is shown."""
        match route:
            case PaymentRoute(int(shown_id)):
                self._leave_batch()
                self.payments.list.clear_filters()
                self.payments.live.call_when_loaded(lambda: self.payments.list.table.select_id(shown_id))
            case StrandedAdvanceRoute(int(advance_id)):
                self._follow_route(PaymentRoute(advance_id))
                dues = self.context.opened.dues
                act(self.context, lambda _progress: dues.settle_stranded_advance(advance_id), owner=self)
            case SlipPaymentsRoute(number=number):
                self._leave_batch(number)
            case BouncedPaymentRoute(int(bounced_id)):
                self._leave_batch()
                self.payments.live.call_when_loaded(
                    lambda: self.payments.offer_cancellation(bounced_id, has_bounced=True)
                )
            case PaymentsRoute(payment_id):
                self._leave_batch()
                if payment_id is not None:
                    self.payments.live.call_when_loaded(lambda: self.payments.offer_cancellation(payment_id))
            case LateDuesRoute():
                self.debts.list.clear_filters()
                self.debts.live.call_when_loaded(self.debts.list.table.setFocus)
            case _ if self.subtab == "dues":
                self.season.go_to(route)

    def _get_tab_key(self, route: Route) -> str:
        match route:
            case LateDuesRoute():
                return "debts"
            case PaymentsRoute():
                return "payments"
            case DuesScalesRoute():
                return "scale"
        return "dues"

    def save_state(self) -> None:
        """Save the column layout of the lists in the settings."""
        settings = self.context.settings
        if settings is not None:
            columns = {key: view.list.table.columns_state() for key, view in self._built_lists.items()}
            settings.ui["dues"] = {**settings.ui.get("dues", {}), **columns}

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return self._get_current_view().focus_areas()

    def on_escape(self) -> None:
        """Pass the Escape key to the current view."""
        self._get_current_view().on_escape()

    def _get_current_view(self) -> _SubView:
        if self._is_batch_shown:
            return self.batch
        match self.subtab:
            case "debts":
                return self.debts
            case "payments":
                return self.payments
            case "scale":
                return self.rates if self._is_club else self.scale
        return self.season
