"""Provide the last import step: preview the effect of each line and resolve doubtful ones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping as Dictionary
from dataclasses import replace
from functools import partial

from PySide6.QtCore import QEvent, QObject, Signal
from PySide6.QtGui import QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QVBoxLayout, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.features.member_import.commands import MemberImportSource
from secretariat.features.member_import.rows import (
    STATUS_LABELS,
    ImportAnswers,
    ImportLine,
    ImportReport,
    LineStatus,
    MemberImportAction,
)
from secretariat.features.member_import.text import format_import_totals, format_totals_detail
from secretariat.features.member_import.ui.activity_columns import ImportActivityColumns
from secretariat.features.member_import.ui.deposit_questions import ImportDepositQuestions
from secretariat.features.member_import.ui.dues_prompt import ImportDuesPrompt
from secretariat.features.member_import.ui.form_questions import ImportFormQuestions
from secretariat.features.member_import.ui.line_panel import ImportLinePanel, is_already_chosen
from secretariat.features.member_import.ui.owing_question import ImportOwingQuestion
from secretariat.features.member_import.ui.proposal_list import ImportProposalList
from secretariat.features.member_import.ui.rate_questions import ImportDefaultRate, ImportRateQuestions
from secretariat.features.member_import.ui.review_table import (
    NON_MEMBER_CHIP,
    ImportReviewRow,
    build_review_columns,
    get_chip_key,
    get_group_heading,
)
from secretariat.features.member_import.ui.season_questions import ImportSeasonQuestions
from secretariat.importing.left_out import format_left_out
from secretariat.importing.ui.encoding_field import EncodingField
from secretariat.importing.ui.figure_card import FigureCard
from secretariat.importing.ui.payment_questions import PaymentQuestionsCard
from secretariat.importing.ui.value_questions import ValueQuestionList
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SHORT_WINDOW_HEIGHT
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn, wrap_in_card
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

ALL = "all"
_MAX_NAMES = 8
_NARROW_WIDTH = 900

# Shares of the step's height above which the questions can be folded away, and above which they hide the list.
_FOLDABLE_SHARE = 0.25
_MAX_QUESTIONS_SHARE = 0.45

_KEYS = (("1", "&"), ("2", "é"), ("3", '"'))  # on a French keyboard, digits need the Shift key


def _format_new_fields(report: ImportReport) -> str:
    """Return a note that lists the custom fields to be created, or "" if there are none."""
    titles = report.new_fields
    if not titles:
        return ""

    names = ", ".join(titles[:_MAX_NAMES])
    if len(titles) > _MAX_NAMES:
        names += ", etc"
    return _("New custom fields: {names}.", names=names)


class ImportReviewStep(QWidget):
    """Show the questions about a list, its totals, then its lines with the details of the current one."""

    choices_changed = Signal()
    recheck_requested = Signal()  # a choice requires checking every line again
    dues_answered = Signal(bool)
    answers_changed = Signal()  # about the season, rates or households

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.report: ImportReport | None = None
        self._choices: dict[int, MemberImportAction] = {}

        self.notes = ResultStrip("info")
        self.chips = ChipBar(wraps=True)
        self.chips.add_state(ALL, _("All"), 0, checked=True)
        for status in LineStatus:
            self.chips.add_state(str(status), _(STATUS_LABELS[status]), 0)
        self.chips.add_state(NON_MEMBER_CHIP, _("Other lines"), 0)

        self.model = RowTableModel(build_review_columns(), group=get_group_heading, parent=self)
        self.view = RowTableView(self.model, row_height=32, name=_("Lines of the file"))
        self.panel = ImportLinePanel()
        self._side_column = column(self.panel, spacing=10)
        right = ScrollColumn(wrap_layout(self._side_column))
        right.setMinimumWidth(theme.current().px(260))
        right.setMaximumWidth(theme.current().px(376))

        self.question = ImportDuesPrompt(context)
        self.question.answered.connect(self.dues_answered)
        self.sheets = ResultStrip("info")
        self.sheets_button = button("")
        self.sheets.add_action(self.sheets_button)
        self.figures = FigureCard(scrolls=False)
        self.columns = ImportActivityColumns()
        self.rates = ImportRateQuestions()
        self.default_rate = ImportDefaultRate()
        self.default_rate.changed.connect(self.answers_changed)
        self.proposals = ImportProposalList()
        self.season = ImportSeasonQuestions()
        self.season.changed.connect(self.answers_changed)
        self.deposits = ImportDepositQuestions()
        self.deposits.changed.connect(self.answers_changed)
        self.form_questions = ImportFormQuestions()
        self.form_questions.changed.connect(self.answers_changed)
        self.values = ValueQuestionList(scrolls=False)
        self.values.answers_changed.connect(self.answers_changed)
        self.rates.changed.connect(self.answers_changed)
        self.proposals.changed.connect(self.answers_changed)
        self.payments = PaymentQuestionsCard(context.today)
        self.payments.changed.connect(self.answers_changed)
        self.owing = ImportOwingQuestion()
        self.owing.changed.connect(self.answers_changed)

        self._build_layout(right)
        self.chips.chosen.connect(self._filter)
        self.view.current_changed.connect(self._show_line)
        self.panel.chosen.connect(self._choose)
        self.view.activated_row.connect(self._on_row_activated)

        for card, keys in enumerate(_KEYS):
            for key in keys:
                # no auto-repeat: a held key would decide every line
                shortcut = QShortcut(QKeySequence(key), self, autoRepeat=False)
                shortcut.activated.connect(partial(self._choose_and_advance, card))

    def _build_layout(self, side_panel: QWidget) -> None:
        """Stack the questions, the totals and the list."""
        panels = (
            self.sheets,
            self.season,
            self.figures,
            self.columns,
            self.values,
            self.proposals,
            self.rates,
            self.default_rate,
            self.deposits,
            self.form_questions,
            self.question,
            self.payments,
            self.owing,
        )
        self._questions = wrap_layout(column(*panels, spacing=8))
        page = Panel("surface", margins=(0,), spacing=8)
        page.add(self._questions, None)
        self._questions_column = page.content
        self._questions_area = ScrollColumn(page)
        self._prefers_list = False

        self.totals = label("", "sub", wrap=True)
        self.total_warning = label("", "strong", tone="warn", wrap=True)
        self.totals_detail = label("", "small", wrap=True)
        self.switch = button(_("See the list"), on=self._switch_view)
        self.encoding = EncodingField()
        totals = row(
            (column(self.totals, self.total_warning, self.totals_detail, spacing=0), 1), self.encoding, self.switch
        )

        self._left = column(self.chips, self.notes, (wrap_in_card(self.view), 1), spacing=8)
        self._notes_column = self._left
        self._lines = wrap_layout(row((self._left, 2), divider_line(vertical=True), (side_panel, 1), spacing=14))
        self.setLayout(column((self._questions_area, 1), totals, (self._lines, 1), spacing=8, margins=(0, 8, 0, 0)))
        self._questions.installEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Share the height again when a question appears, grows or goes."""
        if event.type() == QEvent.Type.LayoutRequest:
            self._share_height()
        return False

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Give the list priority in a small window: move the notes beside it and hide optional columns."""
        super().resizeEvent(event)
        self.question.set_compact(self._is_window_short)
        for key in ("line", "detail"):  # the side panel also shows both
            self.view.column_layout.set_shown(key, self.width() >= theme.current().px(_NARROW_WIDTH))
        self._share_height()

    @property
    def _is_window_short(self) -> bool:
        return self.window().height() < theme.current().px(SHORT_WINDOW_HEIGHT)

    def _share_height(self) -> None:
        """Show short questions above the list. Long ones take turns with it, so that neither is squeezed."""
        needed = self._questions.sizeHint().height()
        if self._questions.hasHeightForWidth():
            needed = self._questions.heightForWidth(self.width())
        takes_turns = needed > self.height() * _MAX_QUESTIONS_SHARE
        shows_list = self._prefers_list or not takes_turns
        can_fold = needed > self.height() * _FOLDABLE_SHARE
        shows_questions = not (can_fold and self._prefers_list)

        self._questions_area.setMinimumHeight(0 if takes_turns else needed)
        self._questions_area.setMaximumHeight(self.maximumHeight() if takes_turns else needed)
        self._questions_area.setVisible(shows_questions)
        self._lines.setVisible(shows_list)
        self.switch.setVisible(can_fold)
        self.switch.setText(self._format_list_button() if shows_questions else _("See the questions"))

        if not shows_list:
            self._move_notes(self._questions_column, 1)  # under the questions
        elif self._is_window_short:
            self._move_notes(self._side_column, -1)  # under the line's panel
        elif shows_questions:
            self._move_notes(self._side_column, 0)  # above the line's panel
        else:
            self._move_notes(self._left, 1)  # between the chips and the list

    def _format_list_button(self) -> str:
        if not self._lines.isHidden():
            return _("Enlarge the list")
        if count := self.count_lines_to_check():
            return _("See the list ({count} to check)", count=count)
        return _("See the list")

    def _move_notes(self, target: QVBoxLayout, position: int) -> None:
        if target is self._notes_column:
            return

        was_visible = not self.notes.isHidden()
        self._notes_column.removeWidget(self.notes)
        target.insertWidget(position, self.notes)
        self._notes_column = target
        self.notes.setVisible(was_visible)

    def _switch_view(self) -> None:
        self._prefers_list = not self._prefers_list
        self._share_height()
        if self._prefers_list:
            self.view.setFocus()

    def focus_problem(self) -> str:
        """Show and focus the first unanswered question, and return what to do; empty if all are answered."""
        panels = (
            self.season,
            self.figures,
            self.values,
            self.rates,
            self.default_rate,
            self.deposits,
            self.form_questions,
            self.question,
            self.payments,
            self.owing,
        )
        checks = [(panel, panel.focus_problem) for panel in panels]
        # It comes last because its amounts depend on the other answers.
        checks.append((self.season, self.season.focus_protected_problem))
        for panel, focus_problem in checks:
            if problem := focus_problem():
                self._prefers_list = False
                self._share_height()
                focus_problem()  # it may have been hidden behind the list
                self._questions_area.ensureWidgetVisible(panel.focusWidget() or panel)
                return problem
        return ""

    def show_report(
        self,
        source: MemberImportSource,
        report: ImportReport,
        choices: Dictionary[int, MemberImportAction] | None = None,
        answer: bool | None = None,
        *,
        keeps_place: bool = False,
    ) -> None:
        """Show the import preview, with the lines that need attention first.

        Args:
            choices: Earlier decisions, by ``ImportLine.key``.
            answer: Whether to record the dues payments, or None if not answered yet.
            keeps_place: Stay on the current line and filter.
        """
        before = self.view.current_row()
        self.report = report
        self._choices = dict(choices or {})

        self._show_sheets(source)
        self.question.show_question(report.payments, answer)
        self.payments.show_questions(report.payment_questions, source.currency)
        self.values.set_questions(report.value_questions)
        self.proposals.show_proposals(report.proposals)
        self.figures.show_columns(report.figure_columns, report.currency)
        self.columns.show_questions(report.activity_candidates)
        self.season.show_questions(report)
        self.form_questions.show_questions(report.form_questions)
        self.deposits.show_questions(report.season.deposit_questions)
        self.rates.show_questions(report, source)
        self.default_rate.show_question(report.default_rate_question)

        shared_amounts = [amount for amount in report.left_out if amount.shared_reason]
        notes = [*report.notes, *format_left_out(shared_amounts, report.currency)]
        if new_fields := _format_new_fields(report):
            notes.append(new_fields)
        self.notes.set_result("info", notes[0] if notes else "", " ".join(notes[1:]))
        self.owing.show_question(report, source.currency)

        self.totals.setText(format_import_totals(report))
        own_amounts = [amount for amount in report.left_out if not amount.shared_reason]
        warning = " ".join((*format_left_out(own_amounts, report.currency), report.total_warning)).strip()
        self.total_warning.setText(warning)
        self.total_warning.setVisible(bool(warning))
        self.totals_detail.setText(format_totals_detail(report))
        self.totals_detail.setVisible(bool(self.totals_detail.text()))
        self._share_height()

        counts = Counter(map(get_chip_key, report.lines))
        kinds = (*map(str, LineStatus), NON_MEMBER_CHIP)
        self.chips.set_counts({ALL: len(report.lines), **{kind: counts[kind] for kind in kinds}})
        for kind in kinds:
            self.chips.chip(kind).setVisible(counts[kind] > 0)

        self.model.replace([ImportReviewRow(id=import_line.key, line=import_line) for import_line in report.lines])
        if keeps_place and before is not None and self.view.select_id(before.id):
            self._show_line(self.view.current_row())
            return

        self.chips.choose(ALL)
        if rows := self.model.shown_rows():
            self.view.select_id(rows[0].id)
            if before is not None and before.id == rows[0].id and before.line.summary != rows[0].line.summary:
                self._show_line(rows[0])

    def _show_sheets(self, source: MemberImportSource) -> None:
        if not source.class_sheets:
            self.sheets.set_result("info", "")
            return

        names = format_list(source.class_sheets)
        sheet = source.table.sheet
        if source.sheet_column is None:
            text = _("The sheets {names} have the same columns. Only “{sheet}” is read.", names=names, sheet=sheet)
            self.sheets.set_result("warn", text)
            self.sheets_button.setText(_("Read these sheets together"))
        else:
            self.sheets.set_result("info", _("The sheets {names} are read together.", names=names))
            self.sheets_button.setText(_("Read only “{sheet}”", sheet=sheet.replace("&", "&&")))

    def take_focus(self) -> None:
        """Focus the dues question if it is unanswered, otherwise the list or what hides it."""
        if self.needs_dues_answer:
            self.question.buttons[True].setFocus()
        elif not self._lines.isHidden():
            self.view.setFocus()
        elif not self.focus_problem():
            self.switch.setFocus()

    def count_lines_to_check(self) -> int:
        """Count the lines that are rejected, doubtful or have a warning."""
        lines = self.report.lines if self.report is not None else ()
        return sum(1 for line in lines if not line.handling and (line.reasons or line.warnings))

    @property
    def needs_dues_answer(self) -> bool:
        """Return whether the dues question is shown and still unanswered."""
        return not self.question.isHidden() and self.question.is_open

    def choices(self) -> Dictionary[int, MemberImportAction]:
        """Return the user's decisions, by ``ImportLine.key``."""
        return dict(self._choices)

    def answers(self) -> ImportAnswers:
        """Return the answers about the whole list, with the date of undated payments if it is valid."""
        return ImportAnswers(
            rates=self.rates.answers(),
            default_rate=self.default_rate.choice.answer.value(),
            proposals=self.proposals.answers(),
            paid_on=self.question.paid_on.value(),
            values=self.values.answers(),
            activities=self.rates.answers(of_activities=True),
            year=self.season.answer.year if self.season.answer else None,
            tax=self.season.tax_answer,
            owing=self.owing.answer(),
            payments=self.payments.answers(),
            full_prices=self.deposits.answers(),
            takes_family_discount=self.season.family.answer.value(),
            lowers_dues=self.season.lowered.answer.value(),
            alternatives=self.form_questions.answers(),
            changes_protected_dues=self.season.protected.answer.value(),
        )

    def forget_answers(self) -> None:
        """Forget the answers about the previous file."""
        self.values.set_questions(())
        self.rates.forget()
        self.default_rate.show_question(None)
        self.payments.forget()
        self.season.forget()
        self.deposits.show_questions(())
        self.form_questions.show_questions(())
        self.proposals.forget()
        self.owing.restore(None)
        self._prefers_list = False

    def list_undecided_lines(self) -> list[int]:
        """Return the keys of the doubtful lines without a decision, which will not be imported."""
        return [review_row.id for review_row in self.model.rows if review_row.line.needs_choice]

    def count_members_to_import(self) -> int:
        """Count the members that the import will create or change, given the current decisions."""
        return sum(
            1 for review_row in self.model.rows if review_row.line.is_written and not review_row.line.needs_choice
        )

    def _filter(self, key: str) -> None:
        self.model.set_filter("status", None if key == ALL else lambda row: get_chip_key(row.line) == key)

    def _show_line(self, row: ImportReviewRow | None) -> None:
        self.panel.show_line(row.line if row is not None else None)

    def _choose(self, choice: MemberImportAction) -> None:
        row = self.view.current_row()
        if row is None or is_already_chosen(row.line, choice):
            return

        self._choices[row.id] = choice
        if row.line.may_be_member:  # this may change how the following lines are read
            self.recheck_requested.emit()
            return
        self._replace_line(replace(row.line, choice=choice, compare=tuple, needs_choice=False))
        self.choices_changed.emit()

    def _choose_and_advance(self, card_index: int) -> None:
        """Apply the option at ``card_index`` to the current line and select the next undecided line."""
        if self._lines.isHidden() or self.view.current_row() is None or card_index >= len(self.panel.choices):
            return
        self._choose(self.panel.choices[card_index])

        undecided = (review_row for review_row in self.model.shown_rows() if review_row.line.needs_choice)
        if following := next(undecided, None):
            self.view.select_id(following.id)

    def _on_row_activated(self, row: ImportReviewRow) -> None:
        """Apply the first option to an undecided line. Otherwise focus the pending dues question, if any."""
        if row.line.needs_choice:
            self._choose_and_advance(0)
        else:
            self.take_focus()

    def _replace_line(self, line: ImportLine) -> None:
        selected = self.view.current_row()
        changed = ImportReviewRow(id=line.key, line=line)
        self.model.replace([changed if review_row.id == changed.id else review_row for review_row in self.model.rows])
        if selected is not None:
            self.view.select_id(selected.id)
            if selected.id == changed.id:
                self.panel.show_line(line)
