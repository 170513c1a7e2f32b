"""Preview the corrections of dues that the declared headcounts call for."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QCheckBox

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.features.dues.rows.headcounts import DueHeadcountRow, HeadcountDetail
from secretariat.features.dues.rules.headcount_corrections import (
    HeadcountOutcome,
)
from secretariat.features.dues.text.dues_phrases import format_signed_money
from secretariat.features.ledger.rules.kinds import ZERO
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
from secretariat.ui.widgets.inspector_panel import SidePanel, SidePanelSection

if TYPE_CHECKING:
    pass

CORRECTION_PANEL_WIDTH = 364


class _CorrectionStep(NamedTuple):
    icon: str
    tone: Tone
    title: str
    detail: str


def format_correct_calls_label(count: int) -> str:
    """Format the label of the button that corrects calls, such as « Corriger les 12 appels »."""
    return ngettext("Correct the due", "Correct the {count} dues", count) if count else _("No dues to correct")


class DuesAdjustmentPreviewPanel(SidePanel):
    """Summarise the pending corrections of dues.

    Emits ``correct_requested`` to apply them all, and ``letters_requested`` to notify corrected members.
    """

    correct_requested = Signal()
    letters_requested = Signal()

    def __init__(self, *, has_invoices: bool) -> None:
        super().__init__(CORRECTION_PANEL_WIDTH)
        self._has_invoices = has_invoices

        self.title = label("", "sub")
        self.figure = label("", "hero")
        self.shares = label("", "small", wrap=True)
        self.close_button = icon_button("x", _("Close the panel"), on=self.closed.emit, key="Esc")
        self.set_head(4, self.title, None, self.close_button, can_close=False)
        self.head.setContentsMargins(12, 12, 12, 0)

        self._called = label("", "muted")
        self.before = label("", "muted")
        self.after = label("", "strong")
        self._steps_title = label(_("What will be done"), "strong")
        self._steps = column()
        self.with_letter = QCheckBox()
        self.with_letter.setChecked(True)
        self.letters = button(_("Write"), icon="mail", on=self.letters_requested.emit, needs=Permission.MONEY)

        top = SidePanelSection()
        sums = SidePanelSection()
        steps = SidePanelSection()
        top.add(self.figure, self.shares)
        self._after = wrap_layout(row(label(_("After correction")), None, self.after))
        sums.add(row(self._called, None, self.before), self._after)
        steps.add(self._steps_title, self._steps, 4, self.with_letter, row(self.letters, None))
        for section in (top, sums, steps):
            self.add_section(section)
        self.body.add(None)

        self.correct = button(
            format_correct_calls_label(0),
            "primary",
            icon="check",
            on=self.correct_requested.emit,
            needs=Permission.MONEY,
        )
        self.set_foot(self.correct, None)
        for keys in ("Ctrl+Return", "Ctrl+Enter"):
            within = Qt.ShortcutContext.WidgetWithChildrenShortcut
            QShortcut(QKeySequence(keys), self, autoRepeat=False, context=within).activated.connect(self.correct.click)

    def show_detail(self, headcounts: HeadcountDetail) -> None:
        """Show the totals and kinds of the pending corrections; there must be a campaign."""
        assert headcounts.campaign is not None
        season_label = headcounts.campaign.label
        code = headcounts.currency
        count = len(headcounts.to_correct)
        change = sum((entry.change for entry in headcounts.to_correct), ZERO)

        self.title.setText(_format_panel_title(headcounts))
        self.figure.setText(format_signed_money(change, code))
        self.figure.setVisible(bool(count))
        if headcounts.is_open:
            self.shares.setText(_describe_changes(headcounts.to_correct))
        else:
            self.shares.setText(
                _("The year {year} is over. The headcounts will be used for the next dues.", year=season_label)
            )

        self._called.setText(_("Requested for {year}", year=season_label))
        self.before.setText(format_money(headcounts.called, code))
        self.after.setText(format_money(headcounts.called + change, code))
        self._show_steps(headcounts)

        letter = ngettext("Prepare a letter to the member", "Prepare a letter to the {count} members", count)
        self.with_letter.setText(letter)
        for widget in (self._after, self.with_letter):
            widget.setVisible(bool(count))

        corrected_count = sum(entry.outcome is HeadcountOutcome.CORRECTED for entry in headcounts.rows)
        self.letters.setText(ngettext("Notify the member", "Notify the {count} members", corrected_count))
        self.letters.setVisible(bool(corrected_count) and not count)
        self.correct.setText(format_correct_calls_label(count))
        self.correct.setEnabled(bool(count))

    def _show_steps(self, headcounts: HeadcountDetail) -> None:
        clear_layout(self._steps)
        for step in _iter_steps(headcounts.rows, headcounts.currency, self._has_invoices):
            texts = column(label(step.title, "medium", wrap=True), label(step.detail, "small", wrap=True), spacing=1)
            self._steps.addWidget(wrap_layout(row(IconTile(step.icon, step.tone, 32), (texts, 1), spacing=10)))
        show_added_widgets(self._steps)
        self._steps_title.setVisible(bool(self._steps.count()))


def _format_panel_title(headcounts: HeadcountDetail) -> str:
    count = len(headcounts.to_correct)
    if not count:
        return format_correct_calls_label(0)
    if count != sum(bool(entry.change) for entry in headcounts.rows):  # the list also counts corrected calls
        return ngettext("{count} due to correct", "{count} dues to correct", count)
    return ngettext("{count} changes bracket", "{count} change bracket", count)


def _describe_changes(to_correct: Sequence[DueHeadcountRow]) -> str:
    """Say how many members will pay more, and how many less."""
    if not to_correct:
        return _("Dues that change bracket will appear here.")

    parts = []
    if raised_count := sum(entry.change > 0 for entry in to_correct):
        parts.append(ngettext("{count} will pay more", "{count} will pay more", raised_count))
    if lowered_count := sum(entry.change < 0 for entry in to_correct):
        parts.append(ngettext("{count} will pay less", "{count} will pay less", lowered_count))
    return ", ".join(parts)


def _iter_steps(rows: Sequence[DueHeadcountRow], currency: str, has_invoices: bool) -> Iterator[_CorrectionStep]:
    """Yield a step for each kind of correction or exclusion among the rows."""

    def with_outcome(outcome: HeadcountOutcome) -> list[DueHeadcountRow]:
        return [entry for entry in rows if entry.outcome is outcome]

    if count := len(with_outcome(HeadcountOutcome.AMEND)):
        title = ngettext("{count} due not paid yet", "{count} dues not paid yet", count)
        yield _CorrectionStep("edit", "info", title, _("Amount corrected, same reference"))

    if paid := with_outcome(HeadcountOutcome.COMPLEMENT):
        amount = format_money(sum((entry.change for entry in paid), ZERO), currency)
        title = ngettext("{count} already paid, fully or partly", "{count} already paid, fully or partly", len(paid))
        detail = _("Extra to pay, with at least 30 days' notice: {amount} in all", amount=amount)
        yield _CorrectionStep("plus", "warn", title, detail)

    if overpaid := with_outcome(HeadcountOutcome.CREDIT):
        excess = sum((entry.basis.paid - (entry.price or ZERO) for entry in overpaid if entry.basis), ZERO)
        title = ngettext("{count} has paid too much", "{count} have paid too much", len(overpaid))
        detail = _("{amount} kept as credit for the next dues", amount=format_money(excess, currency))
        yield _CorrectionStep("minus", "warn", title, detail)

    if count := len(with_outcome(HeadcountOutcome.INVOICED)):
        title = ngettext(
            "{count} invoiced due will not be corrected", "{count} invoiced dues will not be corrected", count
        )
        if has_invoices:
            remedy = _("First cancel the invoice with a credit note (right-click the due)")
        else:
            remedy = _("To cancel an invoice, switch on “Invoices” in Settings › Features")
        yield _CorrectionStep("file", "plum", title, remedy)

    if count := len(with_outcome(HeadcountOutcome.BY_HAND)):
        title = ngettext(
            "{count} due changed by hand will not be corrected",
            "{count} dues changed by hand will not be corrected",
            count,
        )
        yield _CorrectionStep(
            "note", "plum", title, _("To correct it anyway, right-click and choose “Correct the due”")
        )
