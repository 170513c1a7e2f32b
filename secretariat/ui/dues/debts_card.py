"""The card of « À encaisser »: how many owe how much, split by what is to be done about it."""

from __future__ import annotations

from PySide6.QtCore import Signal

from secretariat.base.formats import date_text, day_month, money
from secretariat.base.i18n import _, ngettext
from secretariat.directory.places import GivingNotice, Reminding
from secretariat.dues.rows.debts import Course, DebtsSheet
from secretariat.dues.rules import ZERO
from secretariat.ui.draw import BarPart
from secretariat.ui.dues.card import CardFigure
from secretariat.ui.widgets.basics import button, column, label, row, set_shown
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card


class DebtsCard(Card):
    """``write_asked`` gives the place where letters are written, ``why_asked`` asks for those who get none."""

    write_asked = Signal(object)
    why_asked = Signal()
    payment_asked = Signal()

    def __init__(self) -> None:
        super().__init__(margins=(16, 12, 16, 13), spacing=8)
        self._is_compact, self._left_out = False, 0
        self.title, self.detail = label("", "title"), ElidedLabel("", "small")
        self.why = button("", "link", on=self.why_asked.emit)
        self.pay = button(_("Type payments"), icon="euro", on=self.payment_asked.emit)
        self.notice = button("", icon="sign", on=lambda: self.write_asked.emit(GivingNotice()))
        self.remind = button("", "primary", icon="send", on=lambda: self.write_asked.emit(Reminding()))
        self.bar = StackBar(thickness=12)
        self._parts = {
            Course.TO_REMIND: BarPart(value=1, token="bad_fill", text=_("To remind")),
            Course.LEFT_OUT: BarPart(value=1, token="warn_fill", text=_("Left out of reminders")),
            Course.TO_COME: BarPart(value=1, token="info_fill", text=_("Not due yet")),
        }
        self.figures = {course: CardFigure(part.text, part.token) for course, part in self._parts.items()}
        self.add(
            row((column(self.title, self.detail, spacing=2), 1), self.why, self.pay, self.notice, self.remind),
            self.bar,
            row(*((each, 1) for each in self.figures.values()), spacing=16),
        )

    def show_sheet(self, sheet: DebtsSheet) -> None:
        """Show what is owed; somebody must owe."""
        code, rows = sheet.currency, sheet.rows
        owed, late = (money(sum((getattr(row, key) for row in rows), ZERO), code) for key in ("owed", "late"))
        self.title.setText(ngettext("{count} member owes {owed}", "{count} members owe {owed}", len(rows), owed=owed))
        oldest = min((row.since for row in rows if row.late), default=None)
        said = _("{late} of it late · the oldest since {day}", late=late, day=date_text(oldest or sheet.on))
        self.detail.setText(said if oldest else _("Nothing is late"))
        figures = {course: sheet.figure(course) for course in Course}
        reminders, notices = (len(sheet.to_write(is_notice=each)) for each in (False, True))
        self._left_out = figures[Course.LEFT_OUT].count
        self.remind.setText(_("Remind {count}", count=reminders) if reminders else _("Nobody to remind"))
        self.remind.setEnabled(bool(reminders))
        next_on = None if reminders else sheet.next_on
        self.remind.setToolTip(_("Next reminder from {day}", day=day_month(next_on, sheet.on)) if next_on else "")
        self.notice.setText(_("Give notice to {count}", count=notices))
        set_shown(self.notice, bool(notices))
        self.why.setText(ngettext("{count} left out: why?", "{count} left out: why?", self._left_out))
        for course, figure in figures.items():
            count = ngettext("{count} member", "{count} members", figure.count)
            if course is Course.TO_COME:  # some of those who are late have dues to come too
                dues = sum(due.balance > due.overdue for row in rows for due in row.dues)
                count = ngettext("{count} due", "{count} dues", dues)
            elif course is Course.TO_REMIND and notices and reminders:
                count = _("{reminders} to remind, {notices} to give notice to", reminders=reminders, notices=notices)
            tone = "bad" if course is Course.TO_REMIND and figure.count else ""
            self.figures[course].say(money(figure.amount, code), count, tone=tone)
        parts = [
            BarPart(value=float(figure.amount), token=self._parts[course].token, text=self._parts[course].text)
            for course, figure in figures.items()
            if figure.amount
        ]
        self.bar.set_parts(parts, sentence=", ".join(each.accessibleName() for each in self.figures.values()))
        self.set_compact(self._is_compact)

    def set_compact(self, is_compact: bool) -> None:
        """On a low window the list has the room: the figures go to the tooltip of the bar."""
        self._is_compact = is_compact
        for each in (self.detail, *self.figures.values()):
            each.setVisible(not is_compact)
        set_shown(self.why, bool(self._left_out) and not is_compact)
        self.bar.setToolTip("\n".join(each.accessibleName() for each in self.figures.values()))
