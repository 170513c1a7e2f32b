"""Preview, beside the headcounts list, how the new headcounts would change the dues already requested."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QCheckBox

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money
from secretariat.features.dues.rows.declared_headcounts import DueHeadcountRow, HeadcountDetail
from secretariat.features.dues.rules import ZERO
from secretariat.features.dues.rules.headcount_corrections import HeadcountOutcome
from secretariat.features.dues.text import format_signed_money
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import SidePanel, SidePanelSection

WIDTH = 364


def format_correct_calls_label(count: int) -> str:
    """Format the label of the button that corrects calls, such as « Corriger les 12 appels »."""
    return ngettext("Correct the call", "Correct the {count} calls", count) if count else _("No call to correct")


class DuesAdjustmentPreviewPanel(SidePanel):
    """Summarise the pending corrections of dues.

    Emits ``correct_requested`` to apply them all, and ``letters_requested`` to notify corrected members.
    """

    correct_requested = Signal()
    letters_requested = Signal()

    def __init__(self, *, has_invoices: bool) -> None:
        super().__init__(WIDTH)
        self._has_invoices = has_invoices
        self.title, self.figure, self.shares = label("", "sub"), label("", "hero"), label("", "small", wrap=True)
        self.close_button = icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc")
        self.set_head(4, self.title, None, self.close_button, can_close=False)
        self.head.setContentsMargins(12, 12, 12, 0)
        self._called, self.before, self.after = label("", "muted"), label("", "muted"), label("", "strong")
        self._steps_title, self._steps = label(_("What will be done"), "strong"), column()
        self.with_letter = QCheckBox()
        self.with_letter.setChecked(True)
        self.letters = button(_("Write"), icon="mail", on=self.letters_requested.emit)
        top, sums, steps = SidePanelSection(), SidePanelSection(), SidePanelSection()
        top.add(self.figure, self.shares)
        self._after = wrap_layout(row(label(_("After correction")), None, self.after))
        sums.add(row(self._called, None, self.before), self._after)
        steps.add(self._steps_title, self._steps, 4, self.with_letter, row(self.letters, None))
        for section in (top, sums, steps):
            self.add_section(section)
        self.body.add(None)
        self.correct = button(format_correct_calls_label(0), "primary", icon="check", on=self.correct_requested.emit)
        self.set_foot(self.correct, None)
        for keys in ("Ctrl+Return", "Ctrl+Enter"):
            within = Qt.ShortcutContext.WidgetWithChildrenShortcut
            QShortcut(QKeySequence(keys), self, autoRepeat=False, context=within).activated.connect(self.correct.click)

    def show_detail(self, headcounts: HeadcountDetail, *, is_read_only: bool) -> None:
        """Show the totals and kinds of the pending corrections; there must be a campaign."""
        assert headcounts.campaign is not None
        rows, code = headcounts.to_correct, headcounts.currency
        count, change = len(rows), sum((entry.change for entry in rows), ZERO)
        more, fewer = sum(entry.change > 0 for entry in rows), sum(entry.change < 0 for entry in rows)
        title = ngettext("{count} changes bracket", "{count} change bracket", count)
        if count != sum(bool(entry.change) for entry in headcounts.rows):  # the list also counts corrected calls
            title = ngettext("{count} call to correct", "{count} calls to correct", count)
        self.title.setText(title if count else format_correct_calls_label(0))
        self.figure.setText(format_signed_money(change, code))
        self.figure.setVisible(bool(count))
        shares = (
            ngettext("{count} will pay more", "{count} will pay more", more) if more else "",
            ngettext("{count} will pay less", "{count} will pay less", fewer) if fewer else "",
        )
        over = _("The year {year} is over: headcounts will serve for the next call.", year=headcounts.campaign.label)
        none = _("A call is offered here as soon as a headcount takes it to another bracket.")
        self.shares.setText((", ".join(filter(None, shares)) if count else none) if headcounts.is_open else over)
        self._called.setText(_("Called for {year}", year=headcounts.campaign.label))
        self.before.setText(format_money(headcounts.called, code))
        self.after.setText(format_money(headcounts.called + change, code))
        clear_layout(self._steps)
        for icon, tone, title, detail in _iter_steps(headcounts.rows, code, self._has_invoices):
            texts = column(label(title, "medium", wrap=True), label(detail, "small", wrap=True), spacing=1)
            self._steps.addWidget(wrap_layout(row(IconTile(icon, tone, 32), (texts, 1), spacing=10)))
        show_added_widgets(self._steps)
        self._steps_title.setVisible(bool(self._steps.count()))
        letter = ngettext("Prepare the letter that says so", "Prepare the letter to the {count}", count)
        self.with_letter.setText(letter)
        for widget in (self._after, self.with_letter):
            widget.setVisible(bool(count))
        corrected_count = sum(entry.outcome is HeadcountOutcome.CORRECTED for entry in headcounts.rows)
        self.letters.setText(ngettext("Write to the one corrected", "Write to the {count} corrected", corrected_count))
        self.letters.setVisible(bool(corrected_count) and not count)
        self.correct.setText(format_correct_calls_label(count))
        self.correct.setEnabled(bool(count) and not is_read_only)


def _iter_steps(
    rows: Sequence[DueHeadcountRow], currency: str, has_invoices: bool
) -> Iterator[tuple[str, str, str, str]]:
    """Yield (icon, tone, title, detail) for each kind of correction or exclusion among the rows."""

    def with_outcome(outcome: HeadcountOutcome) -> list[DueHeadcountRow]:
        return [entry for entry in rows if entry.outcome is outcome]

    if count := len(with_outcome(HeadcountOutcome.AMEND)):
        title = ngettext("{count} call not paid yet", "{count} calls not paid yet", count)
        yield "edit", "info", title, _("Amount corrected, same reference")
    if paid := with_outcome(HeadcountOutcome.COMPLEMENT):
        amount = format_money(sum((entry.change for entry in paid), ZERO), currency)
        title = ngettext("{count} paid already, if only in part", "{count} paid already, if only in part", len(paid))
        yield "plus", "warn", title, _("A complement, with 30 days at least to pay it: {amount} in all", amount=amount)
    if over := with_outcome(HeadcountOutcome.CREDIT):
        excess = sum((entry.basis.paid - (entry.price or ZERO) for entry in over if entry.basis), ZERO)
        title = ngettext("{count} has paid too much", "{count} have paid too much", len(over))
        yield (
            "minus",
            "warn",
            title,
            _("{amount} kept as credit, for the next call", amount=format_money(excess, currency)),
        )
    if count := len(with_outcome(HeadcountOutcome.INVOICED)):
        title = ngettext("{count} invoiced is left out", "{count} invoiced are left out", count)
        remedy = (
            _("First cancel the invoice by a credit note, in the campaign")
            if has_invoices
            else _("To cancel an invoice, switch on “Invoices” in Settings › Features")
        )
        yield "file", "plum", title, remedy
    if count := len(with_outcome(HeadcountOutcome.BY_HAND)):
        title = ngettext("{count} changed by hand is left out", "{count} changed by hand are left out", count)
        yield "note", "plum", title, _("If it is to change all the same: right click, “Correct the call”")
