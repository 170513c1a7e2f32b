"""The campaign's part of the tab: its card, the list of its dues, and the payment beside them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.places import Members, NewPayment, OneMember, Reminding
from secretariat.dues.rows import CampaignSheet, DueRow
from secretariat.dues.rows.invoices import InvoiceBook
from secretariat.dues.rules import Standing
from secretariat.dues.service.payments import PAID
from secretariat.store.changes import Changes
from secretariat.ui.context import UiContext
from secretariat.ui.dues.campaign_tasks import campaign_tasks, is_promised
from secretariat.ui.dues.campaign_year import YearActions
from secretariat.ui.dues.card import CampaignCard
from secretariat.ui.dues.columns import Setting, due_columns, totals
from secretariat.ui.dues.due_menu import carry_out, due_offers
from secretariat.ui.dues.invoices import Offer, invoice_offers
from secretariat.ui.dues.list import ListCard
from secretariat.ui.dues.paying import Paying
from secretariat.ui.dues.payment import WIDTH
from secretariat.ui.dues.side import LOW, ListWithSide, SideForm, adjust_form, cancel_due_form
from secretariat.ui.jobs import Job
from secretariat.ui.live import Live
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import button, column
from secretariat.ui.widgets.panels import EmptyState
from secretariat.ui.widgets.plain import PlainMenu

if TYPE_CHECKING:
    from secretariat.application import Application

_FOLLOW_MS = 80
_FEW = 100


class CampaignView(QWidget):
    """Shows one campaign. ``scale_asked`` when a scale must be made first, ``label_changed`` for the sub-tab."""

    scale_asked = Signal()
    label_changed = Signal(str)

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._sheet: CampaignSheet | None = None
        self.setting = Setting()
        self.card = CampaignCard()
        self.list = ListCard(
            due_columns(self.setting),
            (
                ("all", pgettext("dues", "All"), lambda row: not row.is_cancelled),
                ("open", pgettext("dues", "To collect"), lambda row: row.balance > 0),
                ("late", pgettext("dues", "Late"), lambda row: row.standing is Standing.LATE),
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
        self._paying = Paying(context, self)
        self.payment = self._paying.panel
        self.year = YearActions(context, self)
        self._follow = pause(self, _FOLLOW_MS, self._follow_current)
        self._following: Job | None = None
        self.live = Live(self, context)
        self.live.shorter = self._after_payment
        self._invoices: InvoiceBook | None = None
        self._book = Live(self, context, lambda app: app.dues.invoices(), partial(setattr, self, "_invoices"))
        self._tally = Live(self, context, lambda app: app.dues.headcount_tally(), self.card.show_headcounts)
        self._tally.is_known = lambda changes: "payment" in changes.tables and changes.tables.keys() <= PAID
        self._build()
        self._connect()
        self._ask(None)

    def _build(self) -> None:
        self._empty = EmptyState("euro", "")
        self._split = ListWithSide(self.card, self.list, empty=self._empty, record=self.payment)
        self.setLayout(column(self._split, spacing=0))
        self.list.choose("all")

    def _connect(self) -> None:
        table, card = self.list.table, self.card
        table.current_changed.connect(lambda _row: self._follow.start())
        self._split.follow(table, lambda: self._split.form() is not None)
        table.activated_row.connect(lambda row: self._enter(row.party_id))
        table.edit_asked.connect(lambda row: self._open(adjust_form(row, self.setting.currency, self._context.drafts)))
        table.remove_asked.connect(self._cancel_rows)
        table.menu_asked.connect(self._show_menu)
        table.notes = lambda rows: self.list.notes(*totals(rows, self.setting.currency))
        self.list.shown_changed.connect(self._say_totals)
        self.payment.closed.connect(self._close_panel)
        self.year.scale_asked.connect(self.scale_asked)
        self.year.called.connect(lambda: self._ask(None))
        card.call_missing_asked.connect(self.year.call_missing)
        card.next_asked.connect(self.year.call_year)
        card.close_asked.connect(self.year.close_year)
        card.sent_asked.connect(self.year.mark_sent)
        card.year_chosen.connect(self.show_year)
        card.write_asked.connect(self._context.go_to)
        card.invoice_offers = lambda: self._invoice_offers(self.list.model.shown_rows())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.card.set_compact(self.height() < LOW)

    # Reading

    def _ask(self, year: int | None) -> None:
        """Show the campaign of a year, of the latest one unless told."""
        self._year = year
        self.live.ask(lambda app: app.dues.campaign_sheet(year), self._show)

    def _after_payment(self, changes: Changes) -> Callable[[Application], CampaignSheet] | None:
        """Where nothing but a few dues were paid, the others are not read again."""
        sheet, dues = self._sheet, changes.tables.get("due", frozenset())
        if sheet is None or not 0 < len(dues) <= _FEW or changes.tables.keys() - PAID:
            return None
        return lambda app: app.dues.campaign_after(sheet, dues)

    def _show(self, sheet: CampaignSheet) -> None:
        is_first = self._sheet is None
        self._sheet = self.year.sheet = sheet
        self.setting.currency, self.setting.today = sheet.currency, sheet.on
        self.payment.set_today(sheet.on)
        campaign = sheet.campaign
        if campaign is None:
            self._say_empty(sheet)
            self._split.set_empty(True)
            self.label_changed.emit(_("Campaign"))
            return
        self.label_changed.emit(_("Campaign {year}", year=campaign.label))
        self.list.table.setAccessibleName(_("Dues {year}", year=campaign.label))
        self._split.set_empty(False)
        self.card.show_sheet(sheet)
        self.list.set_rows(sheet.rows)
        self.list.hide_unused(("promised", "disputed", "cancelled"))
        self.payment.set_tasks(
            campaign_tasks(sheet, call=self.year.call_missing, choose=self.list.choose, show_late=self.show_late)
        )
        if is_first:
            if not self._split.is_narrow:
                self._split.show_panel(WIDTH)
            self._choose_first()
        else:
            self._paying.refresh()

    def _choose_first(self) -> None:
        """The first due that is still owed is the one a treasurer looks at."""
        found = next((row for row in self.list.model.shown_rows() if row.balance > 0), None)
        if found is not None:
            self.list.table.select_id(found.id)

    def _say_empty(self, sheet: CampaignSheet) -> None:
        if not sheet.has_members:
            self._empty.set_texts(
                _("No member yet"), _("Dues are called from active members: add or import them first.")
            )
            go = button(_("Go to the members"), "primary", icon="people", on=lambda: self._context.go_to(Members()))
        elif not sheet.has_scale:
            self._empty.set_texts(
                _("No scale yet"), _("The scale says what each category pays. Make it, then call the dues.")
            )
            go = button(_("Make the scale"), "primary", icon="plus", on=self.scale_asked.emit)
        else:
            self._empty.set_texts(
                _("No dues called yet"),
                _("You first see who would be called and for how much; one key undoes the whole."),
            )
            go = button(_("Call the dues"), "primary", icon="send", on=self.year.call_year)
        self._empty.set_actions([go])

    def show_year(self, year: int | None) -> None:
        """Show the campaign of another year; without one, the latest."""
        if year != self._year:
            self._sheet = self.year.sheet = None
            self._ask(year)

    def show_late(self, year: int | None = None) -> None:
        """What is late of a year; of the latest one that has something late, unless told."""
        sheet = self._sheet
        if sheet is None or sheet.campaign is None:
            return
        wanted = year or next((late.year for late in sheet.late), sheet.campaign.year)
        self.list.choose("late")
        if wanted != sheet.campaign.year:
            self.show_year(wanted)

    # The list and the panel

    def show_record(self, party_id: int) -> None:
        """Show the due of a member in the campaign, with its payment."""
        row = next((row for row in self.list.model.rows if row.party_id == party_id), None)
        if row is not None:
            self.list.clear_filters()
            self.list.table.select_id(row.id)
        self._split.show_record()
        self._following = self._paying.read(party_id)

    def new_record(self) -> None:
        """Type a payment, of the chosen member if there is one."""
        row, was_shown = self.list.table.current_row(), self._split.is_panel_shown
        if row is None:
            self._context.go_to(NewPayment())
            return
        self._split.show_record()
        is_behind = self._follow.isActive() or self._following in self._context.runner.jobs()  # at the member before
        if was_shown and not is_behind:
            self.payment.begin_entry()
        else:
            self._enter(row.party_id)

    def type_payment(self, party_id: int) -> None:
        """Type a payment of a member, called or not."""
        row = next((row for row in self.list.model.rows if row.party_id == party_id), None)
        if row is not None:
            self.list.clear_filters()
            self.list.table.select_id(row.id)
        self._enter(party_id)

    def edit_record(self) -> None:
        """Change what the chosen due owes."""
        row = self.list.table.row_in_hand()
        if row is not None:
            self._open(adjust_form(row, self.setting.currency, self._context.drafts))

    def step_back(self) -> bool:
        """Échap: leave a short form, empty the search and the filter, then close the panel."""
        if self._split.form() is not None:
            self._split.show_record()
        elif self.list.search.text():
            self.list.search.clear()
        elif self._split.is_panel_shown:
            self._close_panel()
        else:
            return False
        return True

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self.card, self.list, self._split.side]

    def _follow_current(self) -> None:
        row = self.list.table.current_row()
        if row is None or not self._split.is_panel_shown:
            return
        if self._split.form() is not None:
            self._split.show_record()
        self._following = self._paying.read(row.party_id)

    def _enter(self, party_id: int) -> None:
        self._split.show_record()
        self._follow.stop()
        self._paying.begin(party_id)

    def _close_panel(self) -> None:
        self.payment.keep_draft()
        self._split.hide_panel()
        self.list.table.setFocus()

    def _open(self, form: SideForm) -> None:
        if self._follow.isActive():  # later, it would take the place of the form
            self._follow.stop()
            self._follow_current()
        self._split.open_form(form)
        form.closed.connect(self._leave_form)
        form.recorded.connect(partial(carry_out, self._context, form))

    def _leave_form(self) -> None:
        self._split.show_record()
        self.list.table.setFocus()

    def _show_menu(self, place: QPoint, rows: tuple[DueRow, ...]) -> None:
        menu = self.row_menu(rows)
        menu.popup(place)

    def row_menu(self, rows: tuple[DueRow, ...]) -> QMenu:
        """What may be done with the chosen dues."""
        menu = PlainMenu(self)
        row = rows[0] if rows else None
        if row is None:
            return menu
        show = partial(self._context.go_to, OneMember(row.party_id))
        offers: list[Offer] = [(_("Open the member"), show)]
        if not row.is_cancelled:
            offers = [
                (_("Record a payment"), lambda: self._enter(row.party_id)),
                *due_offers(row, self.setting.currency, self.setting.today, self._context, self._open),
                *offers,
            ]
            if row.standing is Standing.LATE:
                late = tuple({each.party_id: None for each in rows if each.standing is Standing.LATE})
                offers.insert(-1, (pgettext("dues", "Remind"), lambda: self._context.go_to(Reminding(late))))
        offers[-1:-1] = self._invoice_offers(rows)
        for text, call in offers:
            menu.addAction(text).triggered.connect(lambda _checked=False, call=call: call())
        return menu

    def _invoice_offers(self, rows: Sequence[DueRow]) -> list[Offer]:
        book = self._invoices
        return invoice_offers(self, rows, book, self._context, self._open) if book is not None else []

    def _cancel_rows(self, rows: object) -> None:
        chosen = [row for row in rows if not row.is_cancelled] if isinstance(rows, (tuple, list)) else []
        if chosen:
            self._open(cancel_due_form(chosen[0], self._context.drafts))

    def _say_totals(self) -> None:
        table = self.list.table
        rows = table.selected_rows()
        if len(rows) < 2:
            rows, total = self.list.model.shown_rows(), self.list.left_out_of()
            said = (
                ngettext("{count} due of {total}", "{count} dues of {total}", len(rows), total=total)
                if total
                else ngettext("{count} due", "{count} dues", len(rows))
            )
        else:
            said = ngettext("{count} due selected", "{count} dues selected", len(rows))
        self.list.footer.say(said, *totals(rows, self.setting.currency))
