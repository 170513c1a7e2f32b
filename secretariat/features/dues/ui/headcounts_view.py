"""Show the « Effectifs » screen: enter or import members' headcounts and correct their dues in one step."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QCheckBox, QMenu, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_day_month, format_money, format_short_money
from secretariat.core.name_matching import NameChoice
from secretariat.core.roles import Permission
from secretariat.core.routes import DuesRoute, MemberRoute
from secretariat.core.tones import Tone
from secretariat.features.dues.commands import AdjustDuesToHeadcounts, RecordHeadcounts
from secretariat.features.dues.routes import (
    MemberDuesRoute,
    NewCampaignRoute,
    RequestHeadcountsRoute,
    SendDuesCorrectionsRoute,
)
from secretariat.features.dues.rows.headcounts import DueHeadcountRow, HeadcountAnswers, HeadcountDetail
from secretariat.features.dues.rules.headcount_corrections import (
    IN_ANOTHER_BRACKET,
    INDIVIDUALLY_CORRECTABLE,
    HeadcountOutcome,
    is_suspicious_headcount,
)
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.text.dues_phrases import format_signed_money
from secretariat.features.dues.text.income_forecast import format_members_count
from secretariat.features.dues.ui.payment_columns import DuesColumnContext
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.ui.shared.field_widgets import build_headcount_edit
from secretariat.features.members.ui.shared.member_choices import build_payer_picker, describe_payer
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.indicator_painting import BarPart
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.side_panel_form import COMPACT_HEIGHT, ListWithSidePanel
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    KeyCap,
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_to_command import build_command_from_form
from secretariat.ui.widgets.layout_containers import CardPanel, EmptyState, SidePanel, SidePanelSection
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.importing.proposal import ColumnProposal


class _OutcomeStyle(NamedTuple):
    tone: Tone
    sign: str


class _CorrectionStep(NamedTuple):
    icon: str
    tone: Tone
    title: str
    detail: str


_OUTCOME_STYLES = {
    HeadcountOutcome.UNKNOWN: _OutcomeStyle("bad", "act"),
    HeadcountOutcome.AMEND: _OutcomeStyle("info", "wait"),
    HeadcountOutcome.COMPLEMENT: _OutcomeStyle("warn", "part"),
    HeadcountOutcome.CREDIT: _OutcomeStyle("warn", "part"),
    HeadcountOutcome.INVOICED: _OutcomeStyle("plum", "act"),
    HeadcountOutcome.BY_HAND: _OutcomeStyle("plum", "act"),
    HeadcountOutcome.CORRECTED: _OutcomeStyle("ok", "done"),
    HeadcountOutcome.SAME: _OutcomeStyle("ok", "done"),
}
_DEFAULT_STYLE = _OutcomeStyle("neutral", "none")


def format_headcount_effect(row: DueHeadcountRow | None, currency: str) -> str:
    """Format the effect of a headcount on a due, such as « 300,00 € de plus : 600,00 € ».

    Without a row, the text states that the headcount will be used for the next call.
    """
    if row is None or row.outcome is HeadcountOutcome.NEXT_CALL:
        return _("Will be used for the next dues")
    if not row.change:
        return _(HeadcountOutcome.SAME.label)
    values = {"amount": format_money(abs(row.change), currency), "price": format_money(row.price, currency)}
    return _("{amount} more: {price}", **values) if row.change > 0 else _("{amount} less: {price}", **values)


def build_headcount_columns(context: DuesColumnContext) -> tuple[TableColumn, ...]:
    """Build the columns of the headcounts table."""

    def format_brackets(row: DueHeadcountRow) -> str:
        return " → ".join(map(format_bracket, dict.fromkeys((row.former_bracket, row.bracket))))

    def format_count(count: int | None) -> str:
        return "" if count is None else str(count)

    return (
        TableColumn(
            key="name",
            title=lambda: _("Member"),
            sort=lambda row: row.sort_key,
            kind="strong",
            width=184,
            min_width=130,
            stretch=1,
        ),
        TableColumn(key="number", title=lambda: _("No."), width=64, kind="muted", is_hidden=True),
        TableColumn(
            key="known",
            title=lambda: pgettext("headcount", "Known"),
            text=lambda row: format_count(row.known),
            value=lambda row: row.known,
            width=92,
            kind="number",
            tone=lambda _row: "text2",
        ),
        TableColumn(
            key="declared",
            title=lambda: pgettext("headcount", "Declared"),
            text=lambda row: format_count(row.declared),
            value=lambda row: row.declared,
            width=76,
            kind="number",
        ),
        TableColumn(
            key="bracket",
            title=lambda: _("Bracket"),
            text=format_brackets,
            sort=lambda row: row.full_amount,
            width=136,
            kind="muted",
        ),
        TableColumn(
            key="price",
            title=lambda: pgettext("one year", "Dues"),
            value=lambda row: row.price,
            width=100,
            text=lambda row: "" if row.price is None else format_short_money(row.price, context.currency),
            kind="amount",
        ),
        TableColumn(
            key="change",
            title=lambda: _("Difference"),
            value=lambda row: row.change,
            width=108,
            kind="amount",
            text=lambda row: format_signed_money(row.change, context.currency) if row.change else "",
        ),
        TableColumn(
            key="outcome",
            title=lambda: _("Effect on dues"),
            text=lambda row: _(row.outcome.label),
            width=150,
            kind="pill",
            tone=lambda row: _OUTCOME_STYLES.get(row.outcome, _DEFAULT_STYLE).tone,
            sign=lambda row: _OUTCOME_STYLES.get(row.outcome, _DEFAULT_STYLE).sign,
            sort=lambda row: list(HeadcountOutcome).index(row.outcome),
        ),
    )


_SIDE_WIDTH = 210


class HeadcountEntryForm(CardPanel):
    """Enter a member's headcount; ``recognised`` carries the imported line that was resolved, if any."""

    recognised = Signal(object)

    def __init__(self, context: UiContext) -> None:
        super().__init__(margins=(16, 10, 16, 8))
        self._context = context
        self._detail: HeadcountDetail | None = None
        self._rows: dict[int, DueHeadcountRow] = {}
        self._imported_line: DueHeadcountRow | None = None
        self._to_confirm: RecordHeadcounts | None = None
        self.member = build_payer_picker()
        self.count = build_headcount_edit()
        self.form = FormWidget()

        self.form.add(
            "party_id",
            _("Member"),
            self.member,
            8,
            missing=_("Choose the member who answered."),
            check=self._get_member_hint,
            help=_("Type a name, then Enter"),
        )
        self.form.add(
            "count",
            _("Employees declared"),
            self.count,
            4,
            check=self._get_count_hint,
            missing=_("Enter a whole number of employees, for example 38."),
        )

        self.note = button(_("Save the headcount"), "primary", icon="check", on=self.submit)
        self.effect_label = label("", "small", wrap=True)
        side = wrap_layout(
            column(label(" ", "field"), row(self.note, KeyCap("Return"), None), self.effect_label, None, spacing=4)
        )
        side.setFixedWidth(_SIDE_WIDTH)
        self.add(row((self.form, 1), side, spacing=12))

        self.member.installEventFilter(self)
        self.member.value_changed.connect(self._on_member_changed)
        self.count.value_changed.connect(self._update_hints)
        self.form.submitted.connect(self.submit)
        self._members = LiveQuery(
            self, context, lambda app: tuple(map(describe_payer, app.dues.payers())), self.member.set_choices
        )

    def show_detail(self, detail: HeadcountDetail) -> None:
        """Use newly loaded headcounts for the feedback under the fields."""
        self._detail = detail
        self._rows = {entry.id: entry for entry in detail.rows}
        self._update_hints()

    @needs(Permission.COMMON)
    def begin_entry(self, chosen: DueHeadcountRow) -> None:
        """Start entering a member's headcount, or choosing the member for an unmatched imported line."""
        self.count.set_value(chosen.declared)
        if chosen.basis is None:
            self._imported_line = chosen
            self.member.set_value(None)
            self.form.focus("party_id")
            self.member.insert(chosen.name.partition(" · ")[0])  # an invalid headcount may follow the name
            self.member.selectAll()
        else:
            self._imported_line = None
            self.member.add_choice(NameChoice(chosen.id, chosen.name, number=chosen.number))
            self.member.set_value(chosen.id)
            self.form.focus("count")
        self._update_hints()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Swallow Enter in an empty form, so that the next name is not typed into the number field."""
        is_enter = isinstance(event, QKeyEvent) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        return is_enter and not self.member.text() and not self.count.text()

    def _get_member_row(self) -> DueHeadcountRow | None:
        return self._rows.get(self.member.known_value() or 0)

    def _get_previous_count(self) -> int | None:
        entry = self._get_member_row()
        if entry is None:
            return None
        if entry.declared is None:
            return entry.known
        return entry.declared

    def _get_member_hint(self, _party_id: int) -> tuple[str, str]:
        if (count := self._get_previous_count()) is None:
            if self._get_member_row():
                return "help", _("No headcount is known yet")
            return "help", _("This year’s dues do not depend on its headcount")
        return "ok", ngettext("{count} employee so far", "{count} employees so far", count)

    def _get_count_hint(self, count: int) -> tuple[str, str] | None:
        entry = self._get_member_row()
        previous = self._get_previous_count()
        if entry is None or self._detail is None:
            return None

        if previous is not None and self._to_confirm is not None and self._to_confirm.counts == {entry.id: count}:
            return "warning", ngettext(
                "The headcount would go from {count} to {typed}. Check this number.",
                "The headcount would go from {count} to {typed}. Check this number.",
                previous,
                typed=count,
            )
        return "ok", _("Bracket {bracket}", bracket=format_bracket(self._detail.apply_headcount(entry, count).bracket))

    def _on_member_changed(self, party_id: int | None) -> None:
        """Move to the number field once a member is chosen, including from the suggestions."""
        if party_id is not None and self.member.hasFocus():
            self.form.focus("count")
        self._update_hints()

    def _update_hints(self, _value: object = None) -> None:
        """Update the hints; errors appear only when a field loses focus."""
        entry = self._get_member_row()
        count = self.count.value()

        for key, field in self.form.fields.items():
            if self.form.value(key) is None:
                field.set_state("")
            else:
                self.form.validate(key)

        effect = ""
        if self._detail is not None and count is not None and self.member.known_value() is not None:
            effect = format_headcount_effect(
                self._detail.apply_headcount(entry, count) if entry else None, self._detail.currency
            )
        self.effect_label.setText(effect)

    def submit(self) -> None:
        """Record the headcount in the background and clear the form for the next one.

        A suspicious value must be submitted twice.
        """
        if not self.member.text() and not self.count.text():
            self.form.focus("party_id")
            return

        command = build_command_from_form(
            self.form,
            lambda values: RecordHeadcounts(counts={values["party_id"]: values["count"]}),
            on_refused=lambda error: self.form.set_error("count", str(error)),
        )
        if command is None:
            return

        entered = self.form.values()
        previous = self._get_previous_count()
        line = self._imported_line
        if previous is not None and is_suspicious_headcount(previous, entered["count"]) and command != self._to_confirm:
            self._to_confirm = command
            self.form.validate("count")
            self.form.focus("count")
            return

        self._to_confirm = self._imported_line = None
        self.form.set_values(dict.fromkeys(entered))
        self.form.focus("party_id")
        self._update_hints()

        def on_error(error: UserError) -> None:
            if not self.member.text():
                self.form.set_values(entered)
                self._imported_line = line
            self._context.notify(str(error), kind="refused")

        app = self._context.opened
        act(
            self._context,
            lambda _progress: app.dues.record_headcounts(command),
            on_refused=on_error,
            owner=self,
            on_done=lambda _done: self.recognised.emit(line),
        )


_PANEL_WIDTH = 364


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
        super().__init__(_PANEL_WIDTH)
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


_SPREADSHEET_PATTERNS = "*.csv *.tsv *.txt *.xlsx *.xls *.ods"
_MARGINS = (12, 10, 16, 10)


class HeadcountsView(QWidget):
    """Show the headcounts of the latest campaign."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._headcounts: HeadcountDetail | None = None
        self._unmatched: tuple[DueHeadcountRow, ...] = ()
        self.column_context = DuesColumnContext()

        self.entry = HeadcountEntryForm(context)
        self.panel = DuesAdjustmentPreviewPanel(has_invoices="invoices" in context.features)
        self.list = FilteredListCard(
            build_headcount_columns(self.column_context),
            (
                ("all", pgettext("debts", "All"), bool),
                ("unknown", _(HeadcountOutcome.UNKNOWN.label), lambda entry: entry.outcome is HeadcountOutcome.UNKNOWN),
                ("moved", _("Change bracket"), lambda entry: entry.outcome in IN_ANOTHER_BRACKET),
                ("same", _("Same bracket"), lambda entry: entry.outcome is HeadcountOutcome.SAME),
                ("silent", _("No answer"), lambda entry: entry.outcome is HeadcountOutcome.SILENT),
            ),
            hint=_("Member"),
            name=_("Headcounts"),
            nothing=_("Nobody matches this filter"),
        )

        self._empty = EmptyState("people", "")
        self._split = ListWithSidePanel(self._make_card(), self.entry, self.list, empty=self._empty, record=self.panel)
        self.setLayout(column(self._split, spacing=0))

        self._connect()
        self.list.select_filter("all")
        restrict(Permission.COMMON, self.entry)
        self.live = LiveQuery(self, context, lambda app: app.dues.headcount_detail(), self._show_detail)

    def _make_card(self) -> CardPanel:
        go = self._context.go_to
        self.card = CardPanel(margins=_MARGINS, spacing=8)
        self.title = ElidedLabel("", "title")
        self.detail = ElidedLabel("", "small")
        self.back = icon_button("back", _("Back to the campaign"), on=lambda: go(DuesRoute()), key="Esc")
        self.import_button = button(_("Import answers"), icon="upload", on=self.import_answers)
        self.request_button = button(
            pgettext("headcounts", "Ask"), icon="send", on=lambda: go(RequestHeadcountsRoute()), needs=Permission.MONEY
        )
        self.review = button("", on=self._open_review_panel)

        self.bar = StackBar(thickness=8)
        self.legend = Legend()
        heading = column(self.title, self.detail, spacing=2)
        self.card.add(
            row(self.back, (heading, 1), self.import_button, self.request_button, self.review), self.bar, self.legend
        )
        return self.card

    def _connect(self) -> None:
        table = self.list.table
        table.activated_row.connect(self.entry.begin_entry)
        table.edit_requested.connect(self.entry.begin_entry)
        table.remove_requested.connect(lambda rows: self._remove_unmatched(*rows))
        table.menu_requested.connect(lambda position, rows: self.build_row_menu(rows).popup(position))
        table.notes = lambda rows: self.list.build_print_notes(*self._format_totals(rows))
        self.list.shown_changed.connect(
            lambda: self.list.footer.set_texts(*self._format_totals(self.list.model.shown_rows()))
        )

        self.entry.recognised.connect(self._remove_unmatched)
        self.panel.correct_requested.connect(
            lambda: self.correct_calls(self._headcounts.to_correct if self._headcounts else ())
        )
        self.panel.letters_requested.connect(lambda: self._context.go_to(SendDuesCorrectionsRoute()))
        self.panel.closed.connect(self.on_escape)
        self._split.layout_changed.connect(self._update_panel_visibility)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Hide the details, bar, legend and footer in a short window."""
        super().resizeEvent(event)
        is_low = self.height() < COMPACT_HEIGHT  # leave the space to the list; the chips and panel show the totals
        for widget in (self.detail, self.bar, self.legend, self.list.footer):
            widget.setVisible(not is_low)
        set_prop(self.card, panel="window" if is_low else "card")
        margins = (0, 0, 0, 0) if is_low else _MARGINS
        self.card.content.setContentsMargins(*margins)
        self._split.set_compact(is_low)

    def _open_review_panel(self) -> None:
        """Open the correction panel and focus it, since it covers its button."""
        self._split.show_panel(_PANEL_WIDTH)
        first_control = self.panel.with_letter if self.panel.correct.isEnabled() else self.panel.close_button
        first_control.setFocus()

    def _update_panel_visibility(self) -> None:
        """Show the panel, or a button to open it if it would cover the list."""
        is_narrow = self._split.is_narrow
        detail = self._headcounts
        self.panel.close_button.setVisible(is_narrow)
        self.review.setVisible(is_narrow)
        self._update_title()
        if is_narrow or detail is None or not detail.rows:
            self._split.hide_panel()
        else:
            self._split.show_panel(_PANEL_WIDTH)

    def _update_title(self) -> None:
        if (detail := self._headcounts) is not None and detail.campaign is not None:
            short = _("Headcounts {year}", year=detail.campaign.label)
            full = _("Headcounts on {day}", day=format_date(detail.counted_on))
            self.title.setText(short if self._split.is_narrow else full)

    # Reading

    def _show_detail(self, detail: HeadcountDetail) -> None:
        was_empty = self._headcounts is None or not self._headcounts.rows
        self._headcounts = detail
        self.column_context.currency = detail.currency
        self._split.set_empty(not detail.rows)
        if detail.campaign is None or not detail.rows:
            self._show_empty_state(detail)
            return

        self._update_title()
        self.list.table.set_title(_("Headcounts on {day}", day=format_date(detail.counted_on)))
        self.entry.show_detail(detail)
        self.panel.show_detail(detail)
        self.review.setText(f"{format_correct_calls_label(len(detail.to_correct))}…")
        self._show_rows()
        if was_empty:
            self._update_panel_visibility()

    def _show_empty_state(self, detail: HeadcountDetail) -> None:
        go = self._context.go_to
        import_button = button(_("Import headcounts"), icon="upload", on=self.import_answers)

        if detail.campaign is None:
            self._empty.set_texts(
                _("No dues requested yet"),
                _("The dues request asks for the headcounts. If you already have them in a spreadsheet, import it."),
            )
            request_button = button(
                _("Request the dues"), "primary", icon="send", on=lambda: go(NewCampaignRoute()), needs=Permission.MONEY
            )
            self._empty.set_actions([request_button, import_button])
        else:
            self._empty.set_texts(_("No due of {year} depends on a headcount", year=detail.campaign.label))
            self._empty.set_actions([button(_("See the campaign"), on=lambda: go(DuesRoute())), import_button])

    def _show_rows(self) -> None:
        detail = self._headcounts
        if detail is None or detail.campaign is None:
            return

        total = len(detail.rows)
        moved = sum(entry.outcome in IN_ANOTHER_BRACKET for entry in detail.rows)
        silent = sum(entry.outcome is HeadcountOutcome.SILENT for entry in detail.rows)
        self.detail.setText(self._format_subtitle(detail.campaign.called_on, total, silent))
        self._show_bar(total, moved, silent)
        self.request_button.setText(ngettext("Ask this member again", "Ask the {count} members again", silent))
        self.request_button.setVisible(bool(silent))

        if not self._unmatched and self.list.chips.current() == "unknown":
            self.list.select_filter("all")
        ranked = sorted(detail.rows, key=lambda entry: entry.outcome not in IN_ANOTHER_BRACKET)
        self.list.set_rows((*self._unmatched, *ranked))
        self.list.hide_unused_filters(("unknown",))

    def _format_subtitle(self, called_on: date, total: int, silent: int) -> str:
        if self._unmatched:
            return ngettext(
                "{count} name was not recognised. Open its line to choose the member.",
                "{count} names were not recognised. Open each line to choose the member.",
                len(self._unmatched),
            )
        if silent == total:
            return _("Enter the headcounts as the answers arrive")
        return ngettext(
            "Request of {day}: {count} answer of {total}",
            "Request of {day}: {count} answers of {total}",
            total - silent,
            total=total,
            day=format_day_month(called_on),
        )

    def _show_bar(self, total: int, moved: int, silent: int) -> None:
        """Show how many of the members change bracket, stay in theirs, or have not answered."""
        same = total - moved - silent
        parts = (
            BarPart(
                value=moved,
                token="info_fill",
                text=ngettext("{count} changes bracket", "{count} change bracket", moved),
            ),
            BarPart(
                value=same,
                token="ok_fill",
                text=ngettext("{count} in the same bracket", "{count} in the same bracket", same),
            ),
            BarPart(value=silent, token="neutral_fill", text=_("{count} without an answer", count=silent)),
        )

        self.bar.set_parts(
            [part for part in parts if part.value and silent < total],
            total=total,
            sentence=", ".join(part.text for part in parts),
        )
        self.legend.set_parts(parts)

    def _format_totals(self, rows: Sequence[DueHeadcountRow]) -> tuple[str, ...]:
        change = sum((entry.change for entry in rows), ZERO)
        if not change:
            return (format_members_count(len(rows)),)
        change_text = _("dues {amount}", amount=format_signed_money(change, self.column_context.currency))
        return format_members_count(len(rows)), change_text

    # User actions

    @needs(Permission.MONEY)
    def correct_calls(self, rows: Sequence[DueHeadcountRow]) -> None:
        """Apply the displayed corrections to these dues, then open the notification letter if ticked."""
        app = self._context.opened
        command = AdjustDuesToHeadcounts(changes={entry.due_id: entry.change for entry in rows})
        should_notify = self.panel.with_letter.isChecked() and any(command.changes.values())

        def on_done(_nothing: None) -> None:
            self._update_panel_visibility()
            self.new_record()
            if should_notify:
                self._context.go_to(SendDuesCorrectionsRoute())

        act(self._context, lambda _progress: app.dues.correct_calls(command), on_done=on_done, owner=self)

    @needs(Permission.COMMON)
    def import_answers(self) -> None:
        """Import headcounts from a spreadsheet chosen by the user; unmatched lines are listed first."""
        app = self._context.opened
        kinds = ((_("Tables"), _SPREADSHEET_PATTERNS), (_("All files"), "*"))
        if (source := self._context.ask_open(self, _("Import answers"), kinds)) is not None:
            act(
                self._context,
                partial(app.dues.propose_headcount_columns, source),
                lane="files",
                title=_("Import answers"),
                on_done=partial(self._review_columns, source),
                owner=self,
            )

    def _review_columns(self, source: Path, proposal: ColumnProposal) -> None:
        from secretariat.importing.ui.column_dialog import ColumnReviewDialog

        read = partial(self._context.opened.dues.read_headcount_file, source, None)
        ColumnReviewDialog(self, self._context, source.name, proposal, read, self._record_answers).open()

    def _record_answers(self, answers: HeadcountAnswers) -> None:
        def show(_nothing: None = None) -> None:
            self._unmatched = answers.unknown
            self._show_rows()
            self.list.select_filter("unknown" if answers.unknown else "all")
            if answers.warnings:
                self._context.notify(answers.format_report(), kind="warning", undo=bool(answers.counts))

        app = self._context.opened
        command = RecordHeadcounts(counts=answers.counts)
        act(self._context, lambda _progress: app.dues.record_headcounts(command), on_done=show, owner=self)

    @needs(Permission.MONEY)
    def _remove_unmatched(self, *lines: DueHeadcountRow | None) -> None:
        """Remove imported lines that have been matched or dismissed."""
        if any(entry in self._unmatched for entry in lines):
            self._unmatched = tuple(entry for entry in self._unmatched if entry not in lines)
            self._show_rows()

    def build_row_menu(self, rows: Sequence[DueHeadcountRow]) -> QMenu:
        """Build the context menu for the selected headcount rows."""
        menu = PlainMenu(self)
        first = rows[0]
        if len(rows) == 1:
            menu.addAction(_("Record a headcount…"), partial(self.entry.begin_entry, first))
        if correctable := [entry for entry in rows if entry.outcome in INDIVIDUALLY_CORRECTABLE]:
            menu.addAction(format_correct_calls_label(len(correctable)), partial(self.correct_calls, correctable))
        if any(entry in self._unmatched for entry in rows):
            menu.addAction(_("Ignore this line (not a member)"), partial(self._remove_unmatched, *rows))
        if len(rows) == 1 and first.basis is not None:
            menu.addAction(_("See its due"), partial(self._context.go_to, MemberDuesRoute(first.id)))
            menu.addAction(_("Open the member"), partial(self._context.go_to, MemberRoute(first.id)))
        return menu

    def new_record(self) -> None:
        """Focus the member field to enter the next headcount (Ctrl+N)."""
        self.entry.form.focus("party_id")

    def on_escape(self) -> None:
        """Close the panel covering the list, else clear the search, else return to the campaign."""
        if self._split.is_narrow and self._split.is_panel_shown:
            self.review.setFocus()
            self._split.hide_panel()
        elif self.list.search.text():
            self.list.search.clear()
        else:
            self._context.go_to(DuesRoute())

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self.card, self.entry, self.list, self._split.side]
