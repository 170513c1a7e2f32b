"""Show the « Effectifs » screen: enter or import members' headcounts and correct their dues in one step."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_day_month
from secretariat.core.roles import Permission
from secretariat.core.routes import DuesRoute, MemberRoute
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
)
from secretariat.features.dues.text.dues_phrases import format_signed_money
from secretariat.features.dues.text.income_forecast import format_members_count
from secretariat.features.dues.ui.column_context import DuesColumnContext
from secretariat.features.dues.ui.headcount_columns import build_headcount_columns
from secretariat.features.dues.ui.headcount_correction_panel import (
    CORRECTION_PANEL_WIDTH,
    DuesAdjustmentPreviewPanel,
    format_correct_calls_label,
)
from secretariat.features.dues.ui.headcount_entry_form import HeadcountEntryForm
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.actions import act
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.context import UiContext
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.side_panel_form import COMPACT_HEIGHT, ListWithSidePanel
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    icon_button,
    row,
)
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import CardPanel

if TYPE_CHECKING:
    from secretariat.importing.proposal import ColumnProposal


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
        self._split.show_panel(CORRECTION_PANEL_WIDTH)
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
            self._split.show_panel(CORRECTION_PANEL_WIDTH)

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

    @needs(Permission.COMMON)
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
        if len(rows) == 1 and not first.is_unmatched:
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
