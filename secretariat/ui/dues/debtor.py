"""One member who owes, beside the list: what for, what comes next and why, what was paid and written."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from PySide6.QtCore import Signal

from secretariat.application import Application
from secretariat.base.formats import date_text, day_month, money, phone, short_date
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.base.text import squeeze
from secretariat.directory.places import BankLines, Mail
from secretariat.dues.phrases import METHODS
from secretariat.dues.rows import DueRow, PaymentRow
from secretariat.dues.rows.debts import DebtRow
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.instalments import overdue
from secretariat.dues.rules.reminders import Hold, Level
from secretariat.dues.rules.scales import bracket_text
from secretariat.mailing.rows import MessageRow
from secretariat.notes.rows import NoteRow
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dues.columns import Setting, payment_fate
from secretariat.ui.dues.debt_words import level_text
from secretariat.ui.dues.payment import WIDTH
from secretariat.ui.live import Live
from secretariat.ui.mailing.words import what_became
from secretariat.ui.widgets.basics import Avatar, KeyCap, Picture, boxed, button, clear, column, icon_button, label, row
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Inspector, Panel, Section
from secretariat.ui.widgets.steps import Happening, Timeline

_TOLD, _LETTERS = 10, 200  # of the notes, in a tooltip
_History = tuple[Sequence[PaymentRow], Sequence[MessageRow], Sequence[NoteRow]]
_WAYS = {
    Hold.AT_BANK: (N_("See the lines of the bank"), BankLines()),
    Hold.UNSENT: (N_("Finish the mailing"), Mail()),
}
"""Where what holds a letter back is seen to."""


class DebtorSheet(Inspector):
    """Shows one row, and asks the view for what may be done about it."""

    pay_asked = Signal()
    remind_asked = Signal()
    exchange_asked = Signal()
    more_asked = Signal()
    cancel_asked = Signal()

    def __init__(self, context: UiContext, setting: Setting) -> None:
        super().__init__(WIDTH, can_enlarge=False)
        self._context, self._setting, self.party_id = context, setting, 0
        self._avatar = Avatar(size=40, square=True)
        self.name, self._about = ElidedLabel("", "title"), ElidedLabel("", "small")
        self.amount, self._since = label("", "fig"), label("", "small", wrap=True)
        self.pay = button(_("Collect"), "primary", icon="euro", on=self.pay_asked.emit)
        self.remind = button("", icon="send", on=self.remind_asked.emit)
        self.more = icon_button("more", _("Other actions"), on=self.more_asked.emit, kind="secondary")
        top = Panel("surface", margins=(16, 2, 16, 12), spacing=10)
        top.add(
            row(self._avatar, (column(self.name, self._about, spacing=0), 1), spacing=12),
            column(self.amount, self._since, spacing=0),
            row(self.pay, KeyCap("Return"), None, self.remind, self.more, spacing=6),
        )
        self._dues, self._facts, self.history = column(spacing=6), column(spacing=6), Timeline()
        self.panel.add_section(top, rule=False)
        link = "" if context.opened.store.is_read_only else _("Note an exchange")
        follow = Section(_("Follow-up"), link=link, on_link=self.exchange_asked.emit, icon="plus")
        for section, content in (
            (Section(_("Dues owed")), self._dues),
            (follow, self._facts),
            (Section(_("Payments and letters")), self.history),
        ):
            section.add(content)
            self.panel.add_section(section)
        self.panel.body.add(None)
        self._live = Live(self, context)

    def show_row(self, debt: DebtRow) -> None:
        """Say one member; its history follows once it is read."""
        code = self._setting.currency
        self._avatar.set_name(debt.name)
        self.name.setText(debt.name)
        last = debt.dues[-1]
        size = ngettext("{count} employee", "{count} employees", last.headcount) if last.headcount else last.category
        self._about.setText(" · ".join((_("No. {number}", number=debt.number), size)))
        self.amount.setText(money(debt.owed, code))
        theme.set_prop(self.amount, tone="bad" if debt.late else "")
        said = _("late since {day}") if debt.late == debt.owed else _("{late} of it late since {day}")
        after = debt.since + timedelta(days=1)
        first = debt.late or sum((overdue(due.instalments, due.balance, due.due_on, after) for due in debt.dues), ZERO)
        if not debt.late:
            said = _("to be paid by {day}") if first == debt.owed else _("{late} of it to be paid by {day}")
        self._since.setText(said.format(day=date_text(debt.since), late=money(first, code)))
        self.remind.setText(_("Give notice") if debt.level is Level.NOTICE else pgettext("dues", "Remind"))
        self.remind.setVisible(bool(debt.late))
        clear(self._dues)
        for due in reversed(debt.dues):
            head = row(
                label(due.label, "strong"),
                label(due.reference, "small"),
                None,
                label(money(due.balance, code), "strong"),
            )
            self._dues.addWidget(boxed(column(head, label(_due_detail(due, code), "small", wrap=True), spacing=0)))
        clear(self._facts)
        for icon, text in _facts(debt, self._setting.today):
            picture = Picture(icon, "warn_fill" if icon == "alert" else "text2")
            self._facts.addWidget(boxed(row(picture, (label(text, wrap=True), 1), spacing=8)))
        if debt.credit and self.pay.isEnabled():
            dues, said = self._context.opened.dues, _("Use its credit of {amount}", amount=money(debt.credit, code))
            use = button(said, "link", on=lambda: act(self._context, lambda _p: dues.use_credit(debt.id), owner=self))
            self._facts.addWidget(boxed(row(use, None)))
        if debt.held is not None and debt.held.hold in _WAYS:
            said, place = _WAYS[debt.held.hold]
            see = button(_(said), "link", on=lambda: self._context.go_to(place))
            self._facts.addWidget(boxed(row(see, None)))
        left_on = debt.held.day if debt.held is not None and debt.held.hold is Hold.LEFT else None
        if left_on is not None and left_on < last.starts_on and self.pay.isEnabled():
            drop = button(_("Cancel the dues of {year}…", year=last.label), "link", on=self.cancel_asked.emit)
            self._facts.addWidget(boxed(row(drop, None)))
        if debt.id != self.party_id:
            self.party_id = debt.id
            self.history.set_items(())
            self._live.ask(lambda app: _history(app, debt.id), self._show_history)

    def _show_history(self, found: _History) -> None:
        today, code, local = self._setting.today, self._setting.currency, self._context.local
        lines = [
            (
                local(each.at).date(),
                each.subject or squeeze(each.text),
                _("Promised for {day}", day=day_month(each.promised_on, today)) if each.promised_on else _("Exchange"),
                "warn",
            )
            for each in found[2]
        ]
        lines += [
            (
                each.paid_on,
                f"{_(METHODS[each.method])} · {money(each.amount, code)}",
                " · ".join(payment_fate(each, code) or filter(None, (each.number, each.allocated_to))),
                "ok" if each.is_received else "neutral",
            )
            for each in found[0]
        ]
        lines += [
            (each.sent_on or local(each.state_at).date(), each.title, what_became(each, local, today), "info")
            for each in found[1]
        ]
        self.history.set_items(
            [
                Happening(when=day_month(day, today), title=title, detail=detail, tone=tone)
                for day, title, detail, tone in sorted(lines, key=lambda line: line[0], reverse=True)
            ]
        )
        said = lines[: min(len(found[2]), _TOLD)]
        self.history.setToolTip("\n".join(f"{short_date(day)} · {text[:_LETTERS]}" for day, text, *_rest in said))


def _history(app: Application, party_id: int) -> _History:
    letters = [each for each in app.outbox.to_party(party_id) if each.is_about_money]
    return app.dues.payments_for(party_id), letters, app.notes.notes_of(party_id)


def _due_detail(due: DueRow, code: str) -> str:
    """« 300,00 € reçus sur 900,00 € · 3 versements, le prochain le 05/07/2027 »."""
    day, count = short_date(due.due_on), len(due.instalments)
    said = [_("{paid} received of {called}", paid=money(due.paid, code), called=money(due.called, code))]
    parts = ngettext("{count} instalment, by {day}", "{count} instalments, the next by {day}", count, day=day)
    bracket = [_("Bracket {bracket}", bracket=bracket_text(due.bracket))] if due.bracket else []
    return " · ".join((*(said if due.paid else bracket), parts if count else _("due on {due_on}", due_on=day)))


def _facts(debt: DebtRow, today: date) -> list[tuple[str, str]]:
    """A promise that was not kept, why a letter is or is not written today, and to whom."""
    facts = []
    promised = max((due.promised_on for due in debt.dues if due.promised_on), default=None)
    if promised is not None and promised < today:
        facts.append(("alert", _("Promised for {day}, and still owed", day=day_month(promised, today))))
    if debt.bounced_on is not None:
        facts.append(("alert", _("A payment came back unpaid on {day}", day=day_month(debt.bounced_on, today))))
    if debt.held is not None:
        facts.append(("pause", _("No letter today: {reason}", reason=debt.held.text)))
    elif debt.late:
        days = (today - (debt.reminded[-1] if debt.reminded else debt.since)).days
        said = _("{letter}: {count} days after the last reminder")
        said = said if debt.reminded else _("{letter}: {count} days late")
        facts.append(("send", said.format(letter=level_text(debt.level), count=days)))
    if whom := " · ".join(filter(None, (debt.person, debt.email, debt.phone and phone(debt.phone)))):
        facts.append(("user", whom))
    return facts
