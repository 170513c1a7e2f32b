"""Provide the last import step: preview the effect of each line and resolve doubtful ones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import dataclass, replace
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import QEvent, QObject, QSize, Qt, Signal
from PySide6.QtGui import QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QPushButton, QSizePolicy, QVBoxLayout, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, join_details
from secretariat.core.tones import Tone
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
from secretariat.features.member_import.ui.column_questions import ImportColumnQuestions
from secretariat.features.member_import.ui.import_questions import (
    ImportDepositQuestions,
    ImportDuesPrompt,
    ImportProposalList,
    ImportRateQuestions,
    ImportSeasonQuestions,
)
from secretariat.features.member_import.ui.owing_question import ImportOwingQuestion
from secretariat.importing.ui.column_review import ValueQuestionList
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.design_tokens import LabelRole
from secretariat.ui.dialogs.base import SHORT_WINDOW_HEIGHT
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    KeyCap,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn, wrap_in_card
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

ALL = "all"
_NON_MEMBER_CHIP = "nobody"  # lines that are headings, totals, gifts, refunds or further contacts
_MAX_EVIDENCE = 4
_MAX_NAMES = 8
_NARROW_WIDTH = 900

# Shares of the step's height above which the questions can be folded away, and above which they hide the list.
_FOLDABLE_SHARE = 0.25
_MAX_QUESTIONS_SHARE = 0.45

_KEYS = (("1", "&"), ("2", "é"), ("3", '"'))  # on a French keyboard, digits need the Shift key


class _PillStyle(NamedTuple):
    tone: Tone
    sign: str


_PILL_STYLES = {
    LineStatus.NEW: _PillStyle("ok", "done"),
    LineStatus.CHANGED: _PillStyle("info", "part"),
    LineStatus.UNCHANGED: _PillStyle("neutral", "none"),
    LineStatus.DOUBTFUL: _PillStyle("warn", "act"),
    LineStatus.REFUSED: _PillStyle("bad", "act"),
}


class ImportLineOption(NamedTuple):
    """Describe one way to handle a line. ``evidence`` lists ``(is_same, text)`` comparisons with a duplicate."""

    choice: MemberImportAction
    title: str
    detail: str = ""
    evidence: Sequence[tuple[bool, str]] = ()


def iter_line_options(line: ImportLine) -> Iterator[ImportLineOption]:
    """Yield the ways to handle an imported line, likeliest first. Keys 1, 2 and 3 follow this order."""
    duplicate = line.duplicate
    skip = ImportLineOption(MemberImportAction.SKIP, _("Skip this line"))
    somebody_else = ImportLineOption(MemberImportAction.CREATE, _("Somebody else"), _("A new record will be created"))

    if duplicate is not None and duplicate.party_id is not None:
        number = _("No. {number}", number=duplicate.number) if duplicate.number else ""
        differences = [(is_same, text) for is_same, text in duplicate.evidence if not is_same]
        likenesses = [(is_same, text) for is_same, text in duplicate.evidence if is_same]
        evidence = (differences + likenesses)[:_MAX_EVIDENCE]
        yield ImportLineOption(
            MemberImportAction.MERGE, duplicate.name, join_details(number, duplicate.place), evidence
        )
        yield somebody_else
        yield skip
    elif duplicate is not None:
        yield skip
        yield somebody_else
    elif line.may_be_member:
        yield ImportLineOption(MemberImportAction.CREATE, _("It is a member"), _("A new record will be created"))
    elif line.is_held:
        yield ImportLineOption(MemberImportAction.CREATE, _("Keep the current record"))
        yield ImportLineOption(MemberImportAction.MERGE, _("Use the values from the file"))
        yield skip
    elif line.is_written or line.choice is MemberImportAction.SKIP:
        yield ImportLineOption(MemberImportAction.CREATE, _("Import this line"))
        yield skip


class ImportOptionCard(QPushButton):
    """Show one option for an imported line as a button, with its shortcut key."""

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("kind", "card")
        self.setCheckable(True)
        self.setAutoDefault(False)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._content = column(spacing=4, margins=(12, 8, 12, 8))
        self.setLayout(self._content)

    def show_option(self, option: ImportLineOption, key: int, *, is_member: bool) -> None:
        """Show an option and its key number, with an avatar if it stands for an existing member."""
        clear_layout(self._content)

        lines: tuple[tuple[str, LabelRole], ...] = ((option.title, "strong"), (option.detail, "small"))
        labels = [ElidedLabel(text, role) for text, role in lines if text]
        initials = [Avatar(option.title, 32, square=True)] if is_member else []
        parts = [wrap_layout(row(*initials, (column(*labels, spacing=0), 1), KeyCap(str(key)), spacing=10))]
        for is_same, text in option.evidence:
            sign = ThemedIcon("check", "ok", 14) if is_same else ThemedIcon("alert", "warn", 14)
            parts.append(wrap_layout(row(sign, (ElidedLabel(text, "small"), 1))))

        for part in parts:
            part.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            self._content.addWidget(part)
            part.show()

        self.setAccessibleName(f"{key} · {option.title}")
        self.setAccessibleDescription(", ".join((option.detail, *(text for _is_same, text in option.evidence))))
        self.updateGeometry()

    def sizeHint(self) -> QSize:
        return self._content.sizeHint()  # Qt measures a button by its text, and this one has none

    def minimumSizeHint(self) -> QSize:
        return QSize(0, self.sizeHint().height())

    def nextCheckState(self) -> None:
        """Do not toggle on click: the checked state is set from the line's choice."""


class ImportLinePanel(Panel):
    """Show an imported line's errors, options, warnings and field values."""

    chosen = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(4, 0, 4, 0), spacing=8, parent=parent)
        self.name = label("", "sub", wrap=True)
        self.subtitle = label("", "small", wrap=True)
        self.reason = ResultStrip("bad")

        self.cards = [ImportOptionCard() for _choice in MemberImportAction]
        self.choices: list[MemberImportAction] = []
        for index, card in enumerate(self.cards):
            card.clicked.connect(lambda _checked=False, index=index: self.chosen.emit(self.choices[index]))

        self._texts = Panel("soft", margins=(14, 10, 14, 12), spacing=8)
        self._list = self._texts.content
        for heading in (self.name, self.subtitle):
            heading.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        self.add(self.name, self.subtitle, self.reason, *self.cards, self._texts, None)
        self.show_line(None)

    def card(self, choice: MemberImportAction) -> ImportOptionCard | None:
        """Return the card of a choice, or None if the current line does not offer that choice."""
        return self.cards[self.choices.index(choice)] if choice in self.choices else None

    def show_line(self, line: ImportLine | None) -> None:
        """Show an imported line, or a placeholder for None."""
        clear_layout(self._list)
        if line is None:
            self._show_heading(_("Choose a line"), "")
            self.reason.set_result("bad", "")
            self._show_options(None)
            self._texts.setVisible(False)
            return

        name = line.name or _("Line {line}", line=line.line)
        title = _("Who is {name}?", name=name) if line.needs_choice else name
        self._show_heading(title, line.place if line.duplicate is None else " ".join(line.reasons))
        reasons = " ".join(line.reasons) if line.status is LineStatus.REFUSED else ""
        self.reason.set_result("neutral" if line.handling else "bad", reasons)
        self._show_options(line)

        for text in line.warnings:
            self._add_detail(_("Detail") if line.handling else _("To check"), text)
        differences = line.compare() if line.needs_choice else line.differences
        for difference in differences:
            before = _("before: {value}", value=difference.before) if difference.before else ""
            self._add_detail(difference.label, difference.after or "—", before)
        self._texts.setVisible(self._list.count() > 0)

    def _show_heading(self, title: str, subtitle: str) -> None:
        self.name.setText(title)
        self.subtitle.setText(subtitle)
        self.subtitle.setVisible(bool(subtitle))

    def _show_options(self, line: ImportLine | None) -> None:
        options = list(iter_line_options(line)) if line is not None else []
        self.choices = [item.choice for item in options]
        for key, (card, option) in enumerate(zip(self.cards, options, strict=False), start=1):
            assert line is not None
            card.show_option(
                option, key, is_member=option.choice is MemberImportAction.MERGE and line.duplicate is not None
            )
            card.setChecked(line.choice is option.choice and not line.needs_choice and not line.may_be_member)
        for index, card in enumerate(self.cards):
            card.setVisible(index < len(options))

    def _add_detail(self, title: str, text: str, below: str = "") -> None:
        texts: tuple[tuple[str, LabelRole], ...] = ((title, "caption"), (text, ""), (below, "small"))
        labels = [label(content, role, wrap=True) for content, role in texts if content]
        self._list.addWidget(wrap_layout(column(*labels, spacing=2)))


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportReviewRow:
    """Wrap an imported line as a table row whose id is the line's key."""

    id: int
    line: ImportLine


def _build_columns() -> tuple[TableColumn, ...]:
    return (
        TableColumn(
            key="line",
            title=lambda: _("Line"),
            text=lambda row: str(row.line.line),
            sort=lambda row: row.line.line,
            width=64,
            kind="number",
        ),
        TableColumn(
            key="name",
            title=lambda: _("Name"),
            text=lambda row: row.line.name or "—",
            width=180,
            stretch=1,
        ),
        TableColumn(
            key="status",
            title=lambda: _("What will be done"),
            text=lambda row: format_line_outcome(row.line),
            kind="pill",
            tone=lambda row: _get_pill_style(row.line).tone,
            sign=lambda row: _get_pill_style(row.line).sign,
            width=150,
        ),
        TableColumn(
            key="detail",
            title=lambda: _("Detail"),
            text=lambda row: _format_detail(row.line),
            kind="muted",
            width=220,
            stretch=6,
            tip=lambda row: _format_detail(row.line),
        ),
    )


def _format_detail(line: ImportLine) -> str:
    """Return a line's summary or, for a new member, the warnings and values not shown in other columns."""
    if not line.is_new or line.reasons:
        return line.summary
    values = [
        difference.after for difference in line.differences if difference.after and difference.after not in line.name
    ]
    return " · ".join((*line.warnings, *values))


def _get_chip_key(line: ImportLine) -> str:
    """Return the key of a line's filter chip. Headings and totals do not count as rejected."""
    if line.handling and line.status in (LineStatus.REFUSED, LineStatus.UNCHANGED):
        return _NON_MEMBER_CHIP
    return str(line.status)


def _get_group_heading(row: ImportReviewRow) -> tuple[int, str]:
    """Return the ``(rank, title)`` of a line's group. Lines that need attention rank first."""
    line = row.line
    if line.status is LineStatus.DOUBTFUL:
        return 0, _("To decide")
    if _get_chip_key(line) == LineStatus.REFUSED:
        return 1, _("To correct in your file")
    is_named = line.may_be_member and bool(line.handling)  # a heading in capitals, or a firm with only a name
    if is_named or line.is_held or (line.warnings and not line.handling):
        return 2, _("To check")
    if line.status is LineStatus.CHANGED:
        return 3, _("Changed")
    if _get_chip_key(line) == _NON_MEMBER_CHIP:
        return 6, _("Other lines")
    if line.status is LineStatus.NEW:
        return 4, _("New")
    return 5, _("Nothing to do")


def format_line_outcome(line: ImportLine) -> str:
    """Return the label of what the import will do with a line, given the user's choice."""
    if line.needs_choice:
        return _("To be chosen")
    if line.handling or line.choice is MemberImportAction.SKIP:
        return line.handling or _("Line skipped")
    if line.status is LineStatus.DOUBTFUL:
        return _("To be created") if line.choice is MemberImportAction.CREATE else _("To be merged")
    return {
        LineStatus.NEW: _("To be created"),
        LineStatus.CHANGED: _("To be changed"),
        LineStatus.UNCHANGED: _("No change"),
        LineStatus.REFUSED: _("Line rejected"),
    }[line.status]


def _get_pill_style(line: ImportLine) -> _PillStyle:
    if line.status is LineStatus.DOUBTFUL and not line.needs_choice:
        chosen = {
            MemberImportAction.CREATE: LineStatus.NEW,
            MemberImportAction.MERGE: LineStatus.CHANGED,
            MemberImportAction.SKIP: LineStatus.UNCHANGED,
        }
        return _PILL_STYLES[chosen[line.choice]]

    is_skipped = line.handling or (line.choice is MemberImportAction.SKIP and line.status is not LineStatus.DOUBTFUL)
    if line.warnings and line.is_written and not is_skipped:
        return _PillStyle("warn", "part")
    return _PILL_STYLES[LineStatus.UNCHANGED if is_skipped else line.status]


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
        self.chips.add_state(_NON_MEMBER_CHIP, _("Other lines"), 0)

        self.model = RowTableModel(_build_columns(), group=_get_group_heading, parent=self)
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
        self.columns = ImportColumnQuestions()
        self.rates = ImportRateQuestions()
        self.proposals = ImportProposalList()
        self.season = ImportSeasonQuestions()
        self.season.changed.connect(self.answers_changed)
        self.deposits = ImportDepositQuestions()
        self.deposits.changed.connect(self.answers_changed)
        self.values = ValueQuestionList(scrolls=False)
        self.values.answers_changed.connect(self.answers_changed)
        self.rates.changed.connect(self.answers_changed)
        self.proposals.changed.connect(self.answers_changed)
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
        self._panels = (
            self.sheets,
            self.columns,
            self.season,
            self.values,
            self.rates,
            self.deposits,
            self.question,
            self.proposals,
            self.owing,
        )
        self._questions = wrap_layout(column(*self._panels, spacing=8))
        page = Panel("surface", margins=(0,), spacing=8)
        page.add(self._questions, None)
        self._questions_column = page.content
        self._questions_area = ScrollColumn(page)
        self._prefers_list = False

        self.totals = label("", "sub", wrap=True)
        self.total_warning = label("", "strong", tone="warn", wrap=True)
        self.totals_detail = label("", "small", wrap=True)
        self.switch = button(_("See the list"), on=self._switch_view)
        totals = row((column(self.totals, self.total_warning, self.totals_detail, spacing=0), 1), self.switch)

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
        has_questions = not all(panel.isHidden() for panel in self._panels)
        needed = self._questions.sizeHint().height()
        if self._questions.hasHeightForWidth():
            needed = self._questions.heightForWidth(self.width())
        takes_turns = has_questions and needed > self.height() * _MAX_QUESTIONS_SHARE
        shows_list = self._prefers_list or not takes_turns
        can_fold = has_questions and needed > self.height() * _FOLDABLE_SHARE
        shows_questions = has_questions and not (can_fold and self._prefers_list)

        self._questions_area.setMinimumHeight(0 if takes_turns else needed)
        self._questions_area.setMaximumHeight(self.maximumHeight() if takes_turns else needed)
        self._questions_area.setVisible(shows_questions)
        self._lines.setVisible(shows_list)
        self.switch.setVisible(can_fold)
        self.switch.setText(self._format_list_button() if shows_questions else _("See the questions"))

        if not shows_list:
            self._move_notes(self._questions_column, 1)
        elif self._is_window_short:
            self._move_notes(self._side_column, -1)
        elif shows_questions:
            self._move_notes(self._side_column, 0)
        else:
            self._move_notes(self._left, 1)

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
        for panel in (self.columns, self.season, self.values, self.rates, self.question, self.owing):
            if problem := panel.focus_problem():
                self._prefers_list = False
                self._share_height()
                panel.focus_problem()  # it may have been hidden behind the list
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
        self.values.set_questions(report.value_questions)
        self.proposals.show_proposals(report.proposals)
        self.columns.show_questions(report)
        self.season.show_questions(report.season)
        self.deposits.show_questions(report.season.deposit_questions)
        self.rates.show_questions(report, source)

        notes = list(report.notes)
        if new_fields := _format_new_fields(report):
            notes.append(new_fields)
        self.notes.set_result("info", notes[0] if notes else "", " ".join(notes[1:]))
        self.owing.show_question(report, source.currency)

        self.totals.setText(format_import_totals(report))
        self.total_warning.setText(report.total_warning)
        self.total_warning.setVisible(bool(report.total_warning))
        self.totals_detail.setText(format_totals_detail(report))
        self.totals_detail.setVisible(bool(self.totals_detail.text()))
        self._share_height()

        counts = Counter(map(_get_chip_key, report.lines))
        kinds = (*map(str, LineStatus), _NON_MEMBER_CHIP)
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
            proposals=self.proposals.answers(),
            accepts_all=self.proposals.accepts_all,
            paid_on=self.question.paid_on.value(),
            values=self.values.answers(),
            activities=self.rates.answers(of_activities=True),
            year=self.season.year,
            owing=self.owing.answer(),
            full_prices=self.deposits.answers(),
            has_lasting_discounts=self.season.discounts.answer.value(),
            changes_protected_dues=self.season.protected.answer.value(),
        )

    def forget_answers(self) -> None:
        """Forget the answers about the previous file."""
        self.values.set_questions(())
        self.rates.forget()
        self.season.forget()
        self.deposits.show_questions(())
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
        self.model.set_filter("status", None if key == ALL else lambda row: _get_chip_key(row.line) == key)

    def _show_line(self, row: ImportReviewRow | None) -> None:
        self.panel.show_line(row.line if row is not None else None)

    def _choose(self, choice: MemberImportAction) -> None:
        row = self.view.current_row()
        if row is None or (row.line.choice is choice and not row.line.needs_choice and not row.line.may_be_member):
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
        current = self.view.current_row()
        changed = ImportReviewRow(id=line.key, line=line)
        self.model.replace([changed if review_row.id == changed.id else review_row for review_row in self.model.rows])
        if current is not None:
            self.view.select_id(current.id)
            if current.id == changed.id:
                self.panel.show_line(line)
