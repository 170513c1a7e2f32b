"""Beside the headcounts: what correcting the calls would change, and how it is done to each."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QCheckBox

from secretariat.base.formats import money
from secretariat.base.i18n import _, ngettext
from secretariat.dues.phrases import signed_money
from secretariat.dues.rows.headcounts import HeadcountRow, HeadcountSheet
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.headcounts import Outcome
from secretariat.ui.widgets.basics import Tile, boxed, button, clear, column, icon_button, label, row, show_added
from secretariat.ui.widgets.panels import Section, SidePanel

WIDTH = 364


def correcting(count: int) -> str:
    """« Corriger les 12 appels »."""
    return ngettext("Correct the call", "Correct the {count} calls", count) if count else _("No call to correct")


class CorrectionPanel(SidePanel):
    """``correct_asked`` for all the calls that it counts, ``letters_asked`` to tell those that were corrected."""

    correct_asked = Signal()
    letters_asked = Signal()

    def __init__(self) -> None:
        super().__init__(WIDTH)
        self.title, self.figure, self.shares = label("", "sub"), label("", "hero"), label("", "small", wrap=True)
        self.shut = icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc")
        self.set_head(4, self.title, None, self.shut, can_close=False)
        self.head.setContentsMargins(12, 12, 12, 0)
        self._called, self.before, self.after = label("", "muted"), label("", "muted"), label("", "strong")
        self._done, self._steps = label(_("What will be done"), "strong"), column()
        self.with_letter = QCheckBox()
        self.with_letter.setChecked(True)
        self.letters = button(_("Write"), icon="mail", on=self.letters_asked.emit)
        top, sums, steps = Section(), Section(), Section()
        top.add(self.figure, self.shares)
        self._after = boxed(row(label(_("After correction")), None, self.after))
        sums.add(row(self._called, None, self.before), self._after)
        steps.add(self._done, self._steps, 4, self.with_letter, row(self.letters, None))
        for each in (top, sums, steps):
            self.add_section(each)
        self.body.add(None)
        self.correct = button(correcting(0), "primary", icon="check", on=self.correct_asked.emit)
        self.set_foot(self.correct, None)
        for keys in ("Ctrl+Return", "Ctrl+Enter"):
            within = Qt.ShortcutContext.WidgetWithChildrenShortcut
            QShortcut(QKeySequence(keys), self, autoRepeat=False, context=within).activated.connect(self.correct.click)

    def show_sheet(self, sheet: HeadcountSheet, *, is_read_only: bool) -> None:
        """Show a sheet that has a campaign."""
        assert sheet.campaign is not None
        rows, code = sheet.to_correct, sheet.currency
        count, change = len(rows), sum((each.change for each in rows), ZERO)
        more, fewer = sum(each.change > 0 for each in rows), sum(each.change < 0 for each in rows)
        title = ngettext("{count} changes bracket", "{count} change bracket", count)
        if count != sum(bool(each.change) for each in sheet.rows):  # the list counts those corrected too
            title = ngettext("{count} call to correct", "{count} calls to correct", count)
        self.title.setText(title if count else correcting(0))
        self.figure.setText(signed_money(change, code))
        self.figure.setVisible(bool(count))
        shares = (
            ngettext("{count} will pay more", "{count} will pay more", more) if more else "",
            ngettext("{count} will pay less", "{count} will pay less", fewer) if fewer else "",
        )
        over = _("The year {year} is over: headcounts will serve for the next call.", year=sheet.campaign.label)
        none = _("A call is offered here as soon as a headcount takes it to another bracket.")
        self.shares.setText((", ".join(filter(None, shares)) if count else none) if sheet.is_open else over)
        self._called.setText(_("Called for {year}", year=sheet.campaign.label))
        self.before.setText(money(sheet.called, code))
        self.after.setText(money(sheet.called + change, code))
        clear(self._steps)
        for icon, tone, title, detail in _steps(sheet.rows, code):
            said = column(label(title, "medium", wrap=True), label(detail, "small", wrap=True), spacing=1)
            self._steps.addWidget(boxed(row(Tile(icon, tone, 32), (said, 1), spacing=10)))
        show_added(self._steps)
        self._done.setVisible(bool(self._steps.count()))
        letter = ngettext("Prepare the letter that says so", "Prepare the letter to the {count}", count)
        self.with_letter.setText(letter)
        for each in (self._after, self.with_letter):
            each.setVisible(bool(count))
        told = sum(each.outcome is Outcome.CORRECTED for each in sheet.rows)
        self.letters.setText(ngettext("Write to the one corrected", "Write to the {count} corrected", told))
        self.letters.setVisible(bool(told) and not count)
        self.correct.setText(correcting(count))
        self.correct.setEnabled(bool(count) and not is_read_only)


def _steps(rows: Sequence[HeadcountRow], currency: str) -> Iterator[tuple[str, str, str, str]]:
    """The pictogram, the tone, the title and the detail of each way in which calls are corrected, or are not."""

    def of(outcome: Outcome) -> list[HeadcountRow]:
        return [each for each in rows if each.outcome is outcome]

    if count := len(of(Outcome.AMEND)):
        title = ngettext("{count} call not paid yet", "{count} calls not paid yet", count)
        yield "edit", "info", title, _("Amount corrected, same reference")
    if paid := of(Outcome.COMPLEMENT):
        amount = money(sum((each.change for each in paid), ZERO), currency)
        title = ngettext("{count} paid already, if only in part", "{count} paid already, if only in part", len(paid))
        yield "plus", "warn", title, _("A complement, with 30 days at least to pay it: {amount} in all", amount=amount)
    if over := of(Outcome.CREDIT):
        excess = sum((each.basis.paid - (each.price or ZERO) for each in over if each.basis), ZERO)
        title = ngettext("{count} has paid too much", "{count} have paid too much", len(over))
        yield "minus", "warn", title, _("{amount} kept as credit, for the next call", amount=money(excess, currency))
    if count := len(of(Outcome.INVOICED)):
        title = ngettext("{count} invoiced is left out", "{count} invoiced are left out", count)
        yield "file", "plum", title, _("First cancel the invoice by a credit note, in the campaign")
    if count := len(of(Outcome.BY_HAND)):
        title = ngettext("{count} changed by hand is left out", "{count} changed by hand are left out", count)
        yield "note", "plum", title, _("If it is to change all the same: right click, “Correct the call”")
