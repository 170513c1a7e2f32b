"""The Cotisations tab: who owes, the campaign, the payments, the scale, the file for the accountant."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from typing import TypeVar

from PySide6.QtCore import QEvent, QKeyCombination, QSignalBlocker, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.base.formats import number
from secretariat.base.i18n import _, pgettext
from secretariat.directory.places import (
    Accountant,
    BankLines,
    Dues,
    DuesCall,
    DuesOf,
    Headcounts,
    LateDues,
    MissingCall,
    NewPayment,
    NewSlip,
    NewSubsidy,
    OnePayment,
    Payments,
    Place,
    Scales,
    Subsidies,
    YearOfDues,
)
from secretariat.subsidies.rules import NEAR_DAYS
from secretariat.ui.bank.view import BankView
from secretariat.ui.books.view import AccountsView
from secretariat.ui.context import UiContext
from secretariat.ui.dues.campaign import CampaignView
from secretariat.ui.dues.debts import DebtsView
from secretariat.ui.dues.headcounts import HeadcountsView
from secretariat.ui.dues.payments import PaymentsView
from secretariat.ui.dues.pile import PileView
from secretariat.ui.dues.scale import ScaleView
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.subsidies.view import SubsidiesView
from secretariat.ui.widgets.basics import add_page, column
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.subtabs import SubTabs

_Part = (
    DebtsView
    | CampaignView
    | PaymentsView
    | BankView
    | SubsidiesView
    | ScaleView
    | PileView
    | AccountsView
    | HeadcountsView
)
V = TypeVar("V", DebtsView, CampaignView, PaymentsView, ScaleView)
_IMPORT = QKeyCombination(Qt.KeyboardModifier.ControlModifier, Qt.Key.Key_I)


class DuesPage(Page):
    """The page the main window shows; each part is built when it is first looked at, and kept."""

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
        self._within = ""  # what stands in the place of the chosen part: the pile, the headcounts
        self.tabs.chosen.connect(lambda _key: self._show_part())
        self.tabs.pointed.connect(self._enter_part)
        self._stack.setCurrentWidget(self._current())
        Live(self, context, lambda app: (*app.dues.owing(), len(app.bank.waiting_days())), self._name_parts).come_last()
        Live(self, context, lambda app: len(app.subsidies.deadlines(NEAR_DAYS)), self._name_subsidies).come_last()

    @cached_property
    def debts(self) -> DebtsView:
        """Who owes, of every year."""
        return self._added("debts", DebtsView(self.context))

    @property
    def help_heading(self) -> str:
        """A word of the heading under which the help tells of the part that is shown."""
        words = {"bank": _("Bank"), "accountant": _("Accountant"), "debts": pgettext("dues", "To collect")}
        return (words | {"subsidies": _("Subsidies")}).get(self.tabs.current(), "")

    def _show_part(self, within: str = "") -> None:
        self._within = within
        self._stack.setCurrentWidget(self._current())
        self._show_tabs()

    def _show_tabs(self) -> None:
        view = self._stack.currentWidget()
        self.tabs.setHidden(isinstance(view, SubsidiesView) and view.is_alone)

    def _enter_part(self) -> None:
        """Arrows go on from tab to tab; after a click, one is in the part."""
        view = self._current()
        (view.list.table if isinstance(view, (CampaignView, PaymentsView)) else view).setFocus()
        self.activate()

    def _name_parts(self, found: tuple[int, str, int]) -> None:
        """Each tab says what waits behind it, whichever is shown."""
        owing, year, waiting = found
        for key, said, count in (("debts", pgettext("dues", "To collect"), owing), ("bank", _("Bank"), waiting)):
            self.tabs.set_text(key, f"{said} · {number(count)}" if count else said)
        if year and not self.__dict__.keys() & {"campaign", "headcounts"}:
            self.tabs.set_text("campaign", _("Campaign {year}", year=year))

    def _name_subsidies(self, count: int) -> None:
        self.tabs.set_text("subsidies", " · ".join((_("Subsidies"), number(count))) if count else _("Subsidies"))

    @cached_property
    def subsidies(self) -> SubsidiesView:
        """What funders are asked for, and owed."""
        made = SubsidiesView(self.context)
        made.arranged.connect(self._show_tabs)
        add_page(self._stack, made)
        return made

    @cached_property
    def campaign(self) -> CampaignView:
        """The dues of a year, and the payment of one of them."""
        made = CampaignView(self.context)
        made.scale_asked.connect(lambda: self.tabs.choose("scale"))
        made.label_changed.connect(lambda text: self.tabs.set_text("campaign", text))
        made.card.export_asked.connect(self.export_rows)
        made.card.print_asked.connect(self.print_rows)
        return self._added("campaign", made)

    @cached_property
    def headcounts(self) -> HeadcountsView:
        """The answers to the latest campaign."""
        made = HeadcountsView(self.context)
        made.label_changed.connect(lambda text: self.tabs.set_text("campaign", text))
        add_page(self._stack, made)
        return made

    @cached_property
    def payments(self) -> PaymentsView:
        """Every payment."""
        made = PaymentsView(self.context)
        made.record_asked.connect(lambda: self.go_to(NewPayment()))
        made.export_asked.connect(self.export_rows)
        made.print_asked.connect(self.print_rows)
        return self._added("payments", made)

    @cached_property
    def pile(self) -> PileView:
        """Where payments are typed in a row."""
        made = PileView(self.context)
        made.closed.connect(self._leave_pile)
        made.payment_asked.connect(self._leave_pile)
        add_page(self._stack, made)
        return made

    def _type_pile(self, *, is_joining: bool) -> None:
        with QSignalBlocker(self.tabs):  # the list of all payments is not read on the way
            self.tabs.choose("payments")
        self._show_part("pile")
        self.pile.row.begin_today()
        self.pile.new_record()
        if is_joining:
            self.pile.live.when_shown(self.pile.join)

    def _leave_pile(self, sought: str = "") -> None:
        self._show_part()
        self.payments.show_all()
        self.payments.list.search.setText(sought)
        self.payments.list.table.setFocus()

    @cached_property
    def bank(self) -> BankView:
        """The statements, and what their lines are."""
        made = BankView(self.context)
        add_page(self._stack, made)
        return made

    @cached_property
    def scale(self) -> ScaleView:
        """What each category pays."""
        return self._added("scale", ScaleView(self.context))

    @cached_property
    def accountant(self) -> AccountsView:
        """The file of a period, and the lock."""
        made = AccountsView(self.context)
        add_page(self._stack, made)
        return made

    def _added(self, key: str, view: V) -> V:
        add_page(self._stack, view)
        settings = self.context.settings
        kept = settings.ui.get("dues", {}).get(key) if settings is not None else None
        if isinstance(kept, dict) and not isinstance(view, ScaleView):
            view.list.table.restore_columns_state(kept)
        return view

    # What the window asks

    def activate(self) -> None:
        if self.tabs.current() == "debts":
            self.debts.list.table.setFocus()
        elif self.tabs.current() == "bank":
            self.bank.take_focus()
        elif self.tabs.current() == "accountant":
            self.accountant.period.setFocus()
        elif self.tabs.current() == "subsidies":
            self.subsidies.activate()
        elif self._within:
            self.new_record()

    def search_field(self) -> SearchField | None:
        """The search of the list shown."""
        view = self._current()
        return None if isinstance(view, (ScaleView, PileView, AccountsView, BankView)) else view.list.search

    def new_record(self) -> None:
        """A new scale on the scale's part, elsewhere a payment."""
        view = self._current()
        if isinstance(view, PaymentsView):
            self.go_to(NewPayment())
        else:
            view.new_record()

    def edit_record(self) -> None:
        """Change the chosen due, whose the chosen payment is, or what is known of the chosen debt."""
        if isinstance(view := self._current(), (DebtsView, CampaignView, PileView, SubsidiesView)):
            view.edit_record()
        elif isinstance(view, PaymentsView):
            view.assign_current()

    def repeat_record(self) -> None:
        """A subsidy for the year that follows; elsewhere the season."""
        if isinstance(view := self._current(), SubsidiesView):
            view.repeat_record()
        else:
            super().repeat_record()

    def export_rows(self) -> None:
        """The list shown; on the accountant's part, the file."""
        if isinstance(view := self._current(), AccountsView):
            view.export_rows()
        else:
            super().export_rows()

    def event(self, event: QEvent) -> bool:
        """Where a part imports something of its own, Ctrl+I is that, and not the members."""
        if isinstance(event, QKeyEvent) and event.keyCombination() == _IMPORT and (bring := self._importing()):
            event.accept()
            if event.type() == QEvent.Type.KeyPress and not event.isAutoRepeat():
                bring()
            return True
        return super().event(event)

    def _importing(self) -> Callable[[], None] | None:
        view = self._current()
        if self.context.opened.store.is_read_only:
            return None
        if isinstance(view, SubsidiesView):
            return view.import_expenses
        if isinstance(view, BankView):
            return view.bringing.choose
        return view.import_answers if isinstance(view, HeadcountsView) else None

    def print_rows(self) -> None:
        """Of a pile of cheques, its slip; of a scale, its page for the assembly."""
        if self._within == "pile" and self.pile.is_cheques:
            self.pile.print_slip()
        elif isinstance(view := self._current(), ScaleView):
            view.print_page()
        else:
            super().print_rows()

    def go_to(self, place: Place) -> None:
        if place in (NewPayment(), NewSlip()):
            self._type_pile(is_joining=place == NewSlip())
            return
        self.tabs.choose(self._part_of(place))
        self._show_part("headcounts" if place == Headcounts() else "")
        match place:
            case Headcounts():
                self.headcounts.live.when_shown(self.headcounts.new_record)
            case Accountant():
                self.activate()
            case NewSubsidy():
                self.subsidies.live.when_shown(self.subsidies.new_record)
            case Subsidies(int(subsidy_id)):
                self.subsidies.show_subsidy(subsidy_id)
            case Subsidies():
                self.subsidies.live.when_shown(self.subsidies.activate)
            case YearOfDues(year):
                self.campaign.show_year(year)
            case OnePayment(int(shown_id)):
                self._leave_pile()
                self.payments.list.clear_filters()
                self.payments.live.when_shown(lambda: self.payments.list.table.select_id(shown_id))
            case Payments(payment_id):
                self._leave_pile()
                if payment_id is not None:
                    self.payments.live.when_shown(lambda: self.payments.correct(payment_id))
            case LateDues():
                self.debts.list.clear_filters()
                self.debts.live.when_shown(self.debts.list.table.setFocus)
            case BankLines(file) if file is not None:
                self.bank.bringing.take(file)
            case DuesOf(party_id):
                self.campaign.live.when_shown(lambda: self.campaign.show_record(party_id))
            case NewPayment(int(payer_id)):
                self.campaign.live.when_shown(lambda: self.campaign.type_payment(payer_id))
            case DuesCall():
                self.campaign.year.call_year()
            case MissingCall():
                self.campaign.show_year(None)
                self.campaign.live.when_shown(self.campaign.year.call_missing)
            case Dues() if place == Dues():
                self.campaign.show_year(None)

    def _part_of(self, place: Place) -> str:
        match place:
            case LateDues():
                return "debts"
            case Payments():
                return "payments"
            case BankLines():
                return "bank"
            case Subsidies():
                return "subsidies"
            case Scales():
                return "scale"
            case Accountant():
                return "accountant"
        return "campaign"

    def save_state(self) -> None:
        """Keep the columns of the lists for the next start."""
        settings = self.context.settings
        if settings is not None:
            built = {key: getattr(self, key) for key in ("debts", "campaign", "payments") if key in self.__dict__}
            columns = {key: view.list.table.columns_state() for key, view in built.items()}
            settings.ui["dues"] = {**settings.ui.get("dues", {}), **columns}

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [*([] if self.tabs.isHidden() else [self.tabs]), *self._current().areas()]

    def step_back(self) -> None:
        """Échap."""
        self._current().step_back()

    def _current(self) -> _Part:
        if self._within:
            return self.pile if self._within == "pile" else self.headcounts
        view: _Part = getattr(self, self.tabs.current())
        return view
