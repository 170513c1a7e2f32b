"""Summarise all debts above the « À encaisser » list, with the buttons that send reminders."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial

from PySide6.QtCore import Signal

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_date,
    format_money,
    format_short_day_month,
)
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.core.tones import OptionalTone
from secretariat.features.dues.routes import (
    SendFormalNoticeRoute,
    SendReceivableRemindersRoute,
    SendRemindersRoute,
)
from secretariat.features.dues.rows.debts import CollectionStatus, DebtsDetail
from secretariat.features.dues.rows.dues import DuesTotal
from secretariat.features.dues.ui.debt_columns import (
    format_debtor_count,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    button,
    label,
    row,
    set_shown,
)
from secretariat.ui.widgets.card_figure import CardFigure
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.page_header import PageHeader


class DebtsCard(CardPanel):
    """Summarise all debts, in the card and in the page's ``header``.

    ``write_requested`` carries the route of the letters to write; ``left_out_requested`` asks to list the debtors who
    get none.
    """

    write_requested = Signal(object)
    left_out_requested = Signal()
    payment_requested = Signal()

    def __init__(self, header: PageHeader) -> None:
        super().__init__(margins=(16, 8, 16, 8), spacing=8)
        self._is_compact = False
        self._left_out_count = 0

        self.title = header.title
        self.detail = label("", "small")
        self.left_out_link = button("", "link", on=self.left_out_requested.emit)
        self.pay = button(_("Enter payments"), icon="euro", on=self.payment_requested.emit, needs=Permission.MONEY)
        self.notice = button(
            "", icon="sign", on=lambda: self.write_requested.emit(SendFormalNoticeRoute()), needs=Permission.MONEY
        )
        self.remind = button("", "primary", icon="send", on=self._remind)
        self._reminders: list[tuple[str, Route]] = []

        self.bar = StackBar(thickness=12)
        self._parts = {
            CollectionStatus.TO_REMIND: BarPart(value=1, token="bad_fill", text=_("To remind")),
            CollectionStatus.LEFT_OUT: BarPart(value=1, token="warn_fill", text=_("Left out of reminders")),
            CollectionStatus.TO_COME: BarPart(value=1, token="info_fill", text=_("Not due yet")),
        }
        self.figures = {status: CardFigure(part.text, part.token) for status, part in self._parts.items()}

        header.add_note(self.detail)
        header.add_actions(self.pay)
        header.add_main_action(self.remind)
        self.add(
            row((self.bar, 1), self.left_out_link, self.notice),
            row(*((widget, 1) for widget in self.figures.values()), spacing=16),
        )

    def show_detail(self, detail: DebtsDetail) -> None:
        """Show the debt totals and reminder buttons; there must be at least one debtor."""
        totals = {status: detail.compute_total(status) for status in CollectionStatus}
        dues_count = len(detail.list_debtors_to_remind(is_notice=False))
        notice_count = len(detail.list_debtors_to_remind(is_notice=True))
        others_count = len(detail.list_others_to_remind())

        self._show_title(detail)
        self._show_remind_button(detail, dues_count, others_count)
        self.notice.setText(_("Formal notice ({count})", count=notice_count))
        set_shown(self.notice, bool(notice_count))
        self._left_out_count = totals[CollectionStatus.LEFT_OUT].count
        self.left_out_link.setText(ngettext("{count} left out: why?", "{count} left out: why?", self._left_out_count))

        self._show_figures(detail, totals, dues_count + others_count, notice_count)
        self.set_compact(self._is_compact)

    def _show_title(self, detail: DebtsDetail) -> None:
        rows = detail.all_rows
        owed = format_money(sum((row.owed for row in rows), ZERO), detail.currency)
        if detail.others:
            self.title.setText(_("{amount} to collect", amount=owed))
        else:
            self.title.setText(
                ngettext("{count} member owes {owed}", "{count} members owe {owed}", len(rows), owed=owed)
            )

        oldest = min((row.since for row in rows if row.late), default=None)
        if oldest is None:
            self.detail.setText(_("Nothing is late"))
        else:
            late = format_money(sum((row.late for row in rows), ZERO), detail.currency)
            self.detail.setText(_("{late} of it late · the oldest since {day}", late=late, day=format_date(oldest)))

    def _show_remind_button(self, detail: DebtsDetail, dues_count: int, others_count: int) -> None:
        self._reminders = []
        if dues_count:
            self._reminders.append((_("For dues ({count})", count=dues_count), SendRemindersRoute()))
        if others_count:
            text = _("For places and sales ({count})", count=others_count)
            self._reminders.append((text, SendReceivableRemindersRoute()))

        count = dues_count + others_count
        self.remind.setText(_("Remind ({count})", count=count) if count else _("Nobody to remind"))
        self.remind.setEnabled(bool(count))
        next_on = None if count else detail.next_on
        self.remind.setToolTip(
            _("Next reminder from {day}", day=format_short_day_month(next_on, detail.on)) if next_on else ""
        )

    def _show_figures(
        self, detail: DebtsDetail, totals: Mapping[CollectionStatus, DuesTotal], reminders: int, notices: int
    ) -> None:
        for status, total in totals.items():
            count = format_debtor_count(total.count, are_members=not detail.others)
            if status is CollectionStatus.TO_COME and not detail.others:  # overdue members may also have upcoming dues
                dues = sum(due.balance > due.overdue for row in detail.all_rows for due in row.dues)
                count = ngettext("{count} due", "{count} dues", dues)
            elif status is CollectionStatus.TO_REMIND and notices and reminders:
                count = _("{reminders} to remind, {notices} to give notice to", reminders=reminders, notices=notices)
            tone: OptionalTone = "bad" if status is CollectionStatus.TO_REMIND and total.count else ""
            self.figures[status].show_amount(format_money(total.amount, detail.currency), count, tone=tone)

        parts = [
            BarPart(value=float(total.amount), token=self._parts[status].token, text=self._parts[status].text)
            for status, total in totals.items()
            if total.amount
        ]
        self.bar.set_parts(parts, sentence=", ".join(widget.accessibleName() for widget in self.figures.values()))

    @needs(Permission.MONEY)
    def _remind(self) -> None:
        """Open today's reminders, asking which ones if both dues and other amounts are late."""
        if len(self._reminders) == 1:
            ((_text, route),) = self._reminders
            self.write_requested.emit(route)
            return

        menu = PlainMenu(self)
        for text, route in self._reminders:
            menu.addAction(text, partial(self.write_requested.emit, route))
        menu.popup(self.remind.mapToGlobal(self.remind.rect().bottomLeft()))

    def set_compact(self, is_compact: bool) -> None:
        """Move the figures to the bar's tooltip, to leave space for the list in a short window."""
        self._is_compact = is_compact
        for widget in (self.detail, *self.figures.values()):
            widget.setVisible(not is_compact)
        set_shown(self.left_out_link, bool(self._left_out_count) and not is_compact)
        self.bar.setToolTip("\n".join(widget.accessibleName() for widget in self.figures.values()))
