"""Show the summary card of « À encaisser »: debtors and amounts by collection status."""

from __future__ import annotations

from PySide6.QtCore import Signal

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_money, format_short_day_month
from secretariat.core.routes import SendFormalNoticeRoute, SendRemindersRoute
from secretariat.features.dues.rows.debt_collection import CollectionStatus, DebtsDetail
from secretariat.features.dues.rules import ZERO
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.widgets.basic_controls import button, column, label, row, set_shown
from secretariat.ui.widgets.card_figure import CardFigure
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel


class DebtsCard(CardPanel):
    """Summarise all debts.

    ``write_requested`` carries the route of the letters to write; ``left_out_requested`` asks to list the debtors who
    get none.
    """

    write_requested = Signal(object)
    left_out_requested = Signal()
    payment_requested = Signal()

    def __init__(self) -> None:
        super().__init__(margins=(16, 12, 16, 13), spacing=8)
        self._is_compact, self._left_out = False, 0
        self.title, self.detail = label("", "title"), ElidedLabel("", "small")
        self.left_out_link = button("", "link", on=self.left_out_requested.emit)
        self.pay = button(_("Type payments"), icon="euro", on=self.payment_requested.emit)
        self.notice = button("", icon="sign", on=lambda: self.write_requested.emit(SendFormalNoticeRoute()))
        self.remind = button("", "primary", icon="send", on=lambda: self.write_requested.emit(SendRemindersRoute()))
        self.bar = StackBar(thickness=12)
        self._parts = {
            CollectionStatus.TO_REMIND: BarPart(value=1, token="bad_fill", text=_("To remind")),
            CollectionStatus.LEFT_OUT: BarPart(value=1, token="warn_fill", text=_("Left out of reminders")),
            CollectionStatus.TO_COME: BarPart(value=1, token="info_fill", text=_("Not due yet")),
        }
        self.figures = {status: CardFigure(part.text, part.token) for status, part in self._parts.items()}
        self.add(
            row(
                (column(self.title, self.detail, spacing=2), 1), self.left_out_link, self.pay, self.notice, self.remind
            ),
            self.bar,
            row(*((widget, 1) for widget in self.figures.values()), spacing=16),
        )

    def show_detail(self, detail: DebtsDetail) -> None:
        """Show the debt totals and reminder buttons; there must be at least one debtor."""
        code, rows = detail.currency, detail.rows
        owed, late = (format_money(sum((getattr(row, key) for row in rows), ZERO), code) for key in ("owed", "late"))
        self.title.setText(ngettext("{count} member owes {owed}", "{count} members owe {owed}", len(rows), owed=owed))
        oldest = min((row.since for row in rows if row.late), default=None)
        subtitle = _("{late} of it late · the oldest since {day}", late=late, day=format_date(oldest or detail.on))
        self.detail.setText(subtitle if oldest else _("Nothing is late"))
        figures = {status: detail.compute_total(status) for status in CollectionStatus}
        reminders, notices = (len(detail.list_debtors_to_remind(is_notice=is_notice)) for is_notice in (False, True))
        self._left_out = figures[CollectionStatus.LEFT_OUT].count
        self.remind.setText(_("Remind {count}", count=reminders) if reminders else _("Nobody to remind"))
        self.remind.setEnabled(bool(reminders))
        next_on = None if reminders else detail.next_on
        self.remind.setToolTip(
            _("Next reminder from {day}", day=format_short_day_month(next_on, detail.on)) if next_on else ""
        )
        self.notice.setText(_("Give notice to {count}", count=notices))
        set_shown(self.notice, bool(notices))
        self.left_out_link.setText(ngettext("{count} left out: why?", "{count} left out: why?", self._left_out))
        for status, figure in figures.items():
            count = ngettext("{count} member", "{count} members", figure.count)
            if status is CollectionStatus.TO_COME:  # overdue members may also have upcoming dues
                dues = sum(due.balance > due.overdue for row in rows for due in row.dues)
                count = ngettext("{count} due", "{count} dues", dues)
            elif status is CollectionStatus.TO_REMIND and notices and reminders:
                count = _("{reminders} to remind, {notices} to give notice to", reminders=reminders, notices=notices)
            tone = "bad" if status is CollectionStatus.TO_REMIND and figure.count else ""
            self.figures[status].show_amount(format_money(figure.amount, code), count, tone=tone)
        parts = [
            BarPart(value=float(figure.amount), token=self._parts[status].token, text=self._parts[status].text)
            for status, figure in figures.items()
            if figure.amount
        ]
        self.bar.set_parts(parts, sentence=", ".join(widget.accessibleName() for widget in self.figures.values()))
        self.set_compact(self._is_compact)

    def set_compact(self, is_compact: bool) -> None:
        """Move the figures to the bar's tooltip, to leave space for the list in a short window."""
        self._is_compact = is_compact
        for widget in (self.detail, *self.figures.values()):
            widget.setVisible(not is_compact)
        set_shown(self.left_out_link, bool(self._left_out) and not is_compact)
        self.bar.setToolTip("\n".join(widget.accessibleName() for widget in self.figures.values()))
