"""Import pasted text or a file as registrations: read it, review each line, then save all at once."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from functools import partial
from hashlib import sha256
from itertools import islice
from pathlib import Path
from typing import Any, NamedTuple

from PySide6.QtCore import QEvent, QObject, QSize
from PySide6.QtGui import QGuiApplication, QKeySequence, QResizeEvent, QShortcut, QTextCursor
from PySide6.QtWidgets import QCheckBox, QProgressBar, QWidget

from secretariat.core import locale_formatting
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.features.events.commands.tickets import ImportParticipants, ParticipantFile
from secretariat.features.events.letter_templates import REGISTRATION
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.events.rows.participant_import import ParticipantImportDetail, ParticipantImportResult
from secretariat.features.events.rules.events import EventState
from secretariat.features.events.rules.participant_import.columns import IDENTIFYING_COLUMNS, detect_participant_columns
from secretariat.features.events.rules.participant_import.fields import PARTICIPANT_FIELDS, ParticipantColumn
from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportAnswers,
    ParticipantImportPlan,
    ParticipantImportStep,
)
from secretariat.features.events.rules.participant_import.text_parser import parse_pasted_cells
from secretariat.features.events.text import format_import_warnings
from secretariat.features.events.ui.participant_import.preview import (
    EventCapacityCard,
    ParticipantCandidatesPane,
    ParticipantPreviewTable,
    PastedPane,
    rank_step_urgency,
)
from secretariat.features.events.ui.shared import checkin_messages
from secretariat.formats.table_types import ParsedTable
from secretariat.importing.fields import ColumnMatch
from secretariat.importing.ui.column_review import ColumnReview
from secretariat.importing.ui.value_questions import ValueQuestionList
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import (
    add_page,
    button,
    column,
    divider_line,
    fill_layout,
    label,
    make_stack,
    row,
    set_layout_spacing,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, make_centred_panel, wrap_in_card
from secretariat.ui.widgets.notice_bar import ResultStrip

_ROWS_SAMPLED = 20
_MAX_COLUMNS = 120
_TYPING_MS = 120
_TICKED_INDIVIDUALLY = frozenset({ParticipantImportAction.WITHDRAW, ParticipantImportAction.WITHDRAWN})
_NEW_ACTIONS = ADDING_ACTIONS | {
    ParticipantImportAction.CHOOSE,
    ParticipantImportAction.UNCLEAR,
    ParticipantImportAction.UPDATE,
    ParticipantImportAction.WITHDRAW,
}

_FILE_SIZE = QSize(1224, 720)
_TEXT_SIZE = QSize(1224, 580)
_NARROW_BELOW = 1040
_SHORT_BELOW = 560
_TEXT_WIDTH = 352
_NARROW_TEXT_WIDTH = 256
_CANDIDATES_WIDTH = 392
_REDUCED_CANDIDATES_WIDTH = 320  # in a narrow dialog, or beside the pasted text
_MIN_CANDIDATES_WIDTH = 264  # in a narrow dialog and beside the pasted text

_REVIEW_PAGE = 0
_COLUMNS_PAGE = 1


class _StepFilter(NamedTuple):
    title: str
    keeps: Callable[[ParticipantImportStep], bool]


ALL = "all"
NEW = "new"
FILTERS = {
    NEW: _StepFilter(N_("What is new"), lambda step: step.action in _NEW_ACTIONS),
    ALL: _StepFilter(N_("Everybody"), lambda _step: True),
    "done": _StepFilter(N_("To record"), lambda step: step.is_ticked),
    "asked": _StepFilter(N_("To choose"), lambda step: step.action is ParticipantImportAction.CHOOSE),
    "idle": _StepFilter(
        N_("Ignored"), lambda step: not step.is_ticked and step.action is not ParticipantImportAction.CHOOSE
    ),
}


class ParticipantImportFrame(ModalDialog):
    """Show the participant table, with the pasted text on the left or the file's data on the right."""

    help_page = "inscriptions"

    def __init__(self, parent: QWidget, *, is_of_file: bool) -> None:
        super().__init__(parent, _("Register people"), size=_FILE_SIZE if is_of_file else _TEXT_SIZE)
        self.is_of_file = is_of_file
        self.has_pasted_cells = False
        self.detail: ParticipantImportDetail | None = None
        self.plan = ParticipantImportPlan()

        self.pasted = PastedPane()
        self.table = ParticipantPreviewTable()
        self.choices = ParticipantCandidatesPane()
        self.capacity_card = EventCapacityCard()

        self.busy = with_accessible_name(QProgressBar(), _("Reading the list"))
        self.busy.setRange(0, 0)
        self.busy.setTextVisible(False)
        self.busy.setFixedHeight(3)

        self.chips = ChipBar()
        for key, step_filter in FILTERS.items():
            self.chips.add_state(key, _(step_filter.title), checked=key == ALL)
        self.columns = button(_("Columns"), "link", icon="columns", compact=True)
        self.more = button(_("Paste more lines"), "link", icon="plus", compact=True, tip="Ctrl+V")
        self._bar = wrap_layout(row(self.chips, None, self.columns, self.more))

        self.problem = ResultStrip("bad")
        self.empty = EmptyState("people", "", has_help=False)
        self._lines = make_stack(wrap_in_card(self.table), make_centred_panel(self.empty))
        self._middle = Panel("surface", margins=(26 if is_of_file else 16, 12, 16, 14), spacing=10)

        self.questions = ValueQuestionList()
        self._middle.add(self._bar, (self._lines, 1), self.capacity_card)
        self._text_edge = divider_line(vertical=True)
        self._choices_edge = divider_line(vertical=True)
        panes = row(self.pasted, self._text_edge, (self._middle, 1), self._choices_edge, self.choices, spacing=0)
        self._questions_row = wrap_layout(row(self.questions, margins=(26, 8, 26, 8)))
        self._questions_row.hide()
        self.pages = make_stack(wrap_layout(column(self._questions_row, (wrap_layout(panes), 1), spacing=0)))

        set_layout_spacing(self.body, spacing=0)
        self._problem = wrap_layout(row(self.problem, margins=(26, 12, 26, 0)))
        fill_layout(self.body, divider_line(), self.busy, self._problem, (self.pages, 1))

        self._build_footer()
        self.show_problem("")
        self.update_layout()

    def _build_footer(self) -> None:
        self.confirm = QCheckBox(_("Send a confirmation"))
        self.confirm.setChecked(self.is_of_file)
        self.footer_hint = ElidedLabel("", "small")
        self.footer.takeAt(0)
        fill_layout(self.footer, self.confirm, (self.footer_hint, 1))
        self.record = self.add_form_buttons("")

    def show_problem(self, text: str, tone: Tone = "bad") -> None:
        """Show an error or warning above the list; an empty text hides it."""
        self.problem.set_result(tone, text)
        self._problem.setVisible(bool(text))

    def show_event_heading(self, detail: ParticipantImportDetail, file: ParticipantFile | None) -> None:
        """Set the dialog's title and subtitle from the event and the imported file."""
        event = detail.event
        prices = detail.context.prices
        title = _("Attendees of “{title}”") if detail.context.is_over else _("Register for “{title}”")
        self.title.setText(title.format(title=event.title))

        day = locale_formatting.format_long_date(event.starts_on)
        parts = [f"{day}, {locale_formatting.format_time(event.starts_at.time())}"]
        free_text = "" if prices.member or prices.guest else _("free of charge")
        if file is not None:
            count = len(file.table.rows)
            read = ngettext("{count} line read in “{file}”", "{count} lines read in “{file}”", count, file=file.name)
            parts += [event.place, read, free_text]
        else:
            taken = ngettext("{count} person registered", "{count} people registered", event.counts.registered)
            places = ngettext("{count} place", "{count} places", event.capacity) if event.capacity else ""
            parts += [free_text, taken, places]
        if event.state is EventState.CLOSED:
            parts.append(_("registrations closed"))
        self.set_subtitle(join_details(*parts))

    def update_empty_state(self) -> None:
        """Replace the table with an explanation when it has no visible line."""
        since = self.plan.unchanged_since
        if not self.plan.steps:
            nobody = _("Nobody in this file") if self.is_of_file else _("Nobody in this text")
            self.empty.set_texts(nobody, _("Write one name per line"))
        elif since is not None and self.chips.current() == NEW:
            self.empty.set_texts(_("Nothing new since {day}", day=locale_formatting.format_day_month(since)))
        else:
            self.empty.set_texts(_("No lines for this filter"))
        self._lines.setCurrentIndex(0 if self.table.rows_model().shown_count() else 1)

    def update_footer(self) -> None:
        """Label the main button with the import's effect, and state next to it which lines are skipped."""
        plan = self.plan
        is_over = self.detail is not None and self.detail.context.is_over
        added = plan.count(*ADDING_ACTIONS)
        undecided = plan.count(ParticipantImportAction.CHOOSE)
        staying = sum(step.action is ParticipantImportAction.WITHDRAW and not step.is_ticked for step in plan.steps)

        if not added:
            verb = _("Update the list") if plan.ticked else _("Register people")
        elif plan.count(ParticipantImportAction.PRESENT) == added:
            verb = ngettext("Mark {count} person as present", "Mark {count} people as present", added)
        else:
            verb = ngettext("Register {count} person", "Register {count} people", added)
        self.record.setText(verb)
        self.confirm.setVisible(not is_over)

        hint = "" if is_over else _("you can review it before it is sent")
        if not self.questions.is_complete:
            hint = _("First answer the questions above the list")
        elif undecided:
            hint = ngettext(
                "{count} line that needs a choice will be left out",
                "{count} lines that need a choice will be left out",
                undecided,
            )
        elif staying:
            hint = ngettext(
                "{count} person has withdrawn: tick them to unregister them",
                "{count} people have withdrawn: tick them to unregister them",
                staying,
            )
        elif plan.steps and not plan.ticked:
            hint = _("Tick at least one line")
        self.footer_hint.setText(hint)
        theme.set_prop(self.footer_hint, tone="warn" if undecided or staying or not self.questions.is_complete else "")

    def current_step(self) -> ParticipantImportStep | None:
        """Return the imported line that is current in the preview table, if any."""
        step: ParticipantImportStep | None = self.table.current_row()
        return step

    def update_layout(self) -> None:
        """Show or hide panes and columns to fit the dialog.

        Columns are dropped rather than the pasted text, which often identifies the right namesake.
        """
        px = theme.current().px
        context = self.detail.context if self.detail else None
        is_narrow = self.width() < px(_NARROW_BELOW)
        is_short = self.height() < px(_SHORT_BELOW)
        shows_choices = self.is_of_file or self._is_choosing_participant()
        shows_text = not self.is_of_file

        for part in (self.pasted, self._text_edge):
            part.setVisible(shows_text)
        for part in (self._choices_edge, self.choices):
            part.setVisible(shows_choices)
        self.pasted.setFixedWidth(px(_NARROW_TEXT_WIDTH if is_narrow else _TEXT_WIDTH))
        self.choices.setFixedWidth(px(_get_candidates_width(is_narrow=is_narrow, shows_text=shows_text)))

        self._bar.setVisible(self.is_of_file or self.has_pasted_cells)
        self.chips.setVisible(self.is_of_file)
        self.more.setVisible(self.is_of_file and not is_narrow)
        self.columns.setText("" if is_narrow else _("Columns"))
        with_accessible_name(self.columns, _("Columns")).setToolTip(_("What does each column contain?"))

        is_limited = context is not None and context.capacity is not None
        has_waiting = self.plan.count(ParticipantImportAction.WAIT) > 0
        self.capacity_card.setVisible(is_limited and not is_short and (self.is_of_file or has_waiting))
        self._update_optional_columns(
            is_narrow=is_narrow, shows_both_panes=shows_text and shows_choices, shows_choices=shows_choices
        )

    def _is_choosing_participant(self) -> bool:
        """Return whether the current line has several candidates, and is undecided or has the focus."""
        step = self.current_step()
        if step is None or len(step.choices) <= 1:
            return False
        return step.participant is None or self.table.hasFocus()

    def _has_amounts(self) -> bool:
        return any(step.line.amount or (step.registration and step.registration.price) for step in self.plan.steps)

    def _update_optional_columns(self, *, is_narrow: bool, shows_both_panes: bool, shows_choices: bool) -> None:
        """Show the reason, price and answer columns that fit beside the visible panes."""
        has_money = self._has_amounts()
        is_tight = is_narrow and shows_both_panes
        is_roomy = not is_narrow and not shows_both_panes
        shows_price = has_money and (is_roomy or not shows_choices)
        # The status of a ticket is nearly always the same, and is shown beside the list.
        has_answers = any(planned.line.status and not planned.line.ticket for planned in self.plan.steps)
        shows_answer = has_answers and not is_tight
        has_room_for_reason = not is_narrow or not (shows_choices or has_money)
        self.table.set_optional_columns(
            shows_reason=has_room_for_reason and not (shows_answer and (shows_price or not is_roomy)),
            shows_price=shows_price and not (shows_answer and is_narrow),
            shows_answer=shows_answer,
            is_tight=is_tight,
        )

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adapt the layout to the new size."""
        super().resizeEvent(event)
        self.update_layout()


def _get_candidates_width(*, is_narrow: bool, shows_text: bool) -> int:
    if is_narrow and shows_text:
        return _MIN_CANDIDATES_WIDTH
    if is_narrow or shows_text:
        return _REDUCED_CANDIDATES_WIDTH
    return _CANDIDATES_WIDTH


class ParticipantImportDialog(ParticipantImportFrame):
    """Review a participant import. Only the main button saves; Escape keeps the edits as a draft."""

    def __init__(self, parent: QWidget, context: UiContext, event_id: int, source: Path | str) -> None:
        super().__init__(parent, is_of_file=isinstance(source, Path))
        self._context = context
        self._source = source
        self._command = ImportParticipants(
            event_id=event_id, records_payments=context.opened.store.role.allows(Permission.MONEY)
        )
        self._previewed_command: ImportParticipants | None = None
        self._ranks: dict[str, int] = {}
        self._job: Job | None = None
        self.column_mapping: ColumnReview | None = None
        self._hidden_roles: tuple[ParticipantColumn, ...] = ()
        self._mapped_table: ParsedTable | None = None
        self._draft = f"people:{event_id}"
        # A draft is restored only for the same source, which this digest identifies.
        self._digest = sha256(str(source).encode(errors="replace")).hexdigest()

        self.live = LiveQuery(self, context)
        self._typing_timer = make_debounce_timer(self, _TYPING_MS, self._request_preview)
        self._connect()
        self._update_buttons()

    def _connect(self) -> None:
        self.table.current_changed.connect(lambda _step: self._show_current())
        self.table.digit_typed.connect(self.choose)
        self.table.activated_row.connect(self._on_row_activated)
        self.table.ticked.connect(self._on_ticked)
        self.choices.chosen.connect(self.choose)
        self.questions.answers_changed.connect(self._on_value_answered)
        self.chips.chosen.connect(self._filter)
        self.columns.clicked.connect(self.show_columns)
        self.more.clicked.connect(self.paste_more)
        self.record.clicked.connect(self.submit)
        self.rejected.connect(self._on_rejected)
        for watched in (self.table, self.pasted.edit):
            watched.installEventFilter(self)
        for keys, call in (("Ctrl+Return", self.submit), ("Ctrl+Enter", self.submit), ("Ctrl+V", self.paste_more)):
            QShortcut(QKeySequence(keys), self, autoRepeat=False).activated.connect(call)

    # Reading

    def begin(self) -> ParticipantImportDialog:
        """Open the dialog, read the file or text, and restore any matching draft."""
        self.open()
        source = self._source
        tickets = self._context.opened.tickets

        draft = self._context.drafts.get(self._draft) or {}
        if draft.get("of") == self._digest and not self.is_of_file:
            self._restore_answers(draft)
            source = draft["text"]

        if isinstance(source, Path):
            read = partial(tickets.read_participant_file, source)
            self._job = act(
                self._context, read, on_done=self._on_file_read, on_refused=self._show_error, lane="files", owner=self
            )
            self._job.ended.connect(self._on_job_ended)
        else:
            self.pasted.edit.setPlainText(source)
            self.pasted.edit.moveCursor(QTextCursor.MoveOperation.End)
            self.pasted.edit.setFocus()
            self._request_preview()
            cells = parse_pasted_cells(source)
            if cells and detect_participant_columns(cells).doubtful:
                self.show_columns()

        self.pasted.edit.textChanged.connect(self._typing_timer.start)
        return self

    def _restore_answers(self, draft: dict[str, Any]) -> None:
        values = {(position, text): key for position, text, key in draft.get("values", ())}
        self._command = replace(self._command, answers=ParticipantImportAnswers(**draft["answers"]), values=values)

    def _on_file_read(self, file: ParticipantFile) -> None:
        self._command = replace(self._command, file=file)
        self._digest = sha256(repr(file.table.rows).encode(errors="replace")).hexdigest()
        draft = self._context.drafts.get(self._draft) or {}
        if draft.get("of") == self._digest:
            self._restore_answers(draft)
            self.pasted.edit.setPlainText(draft["text"])
        if file.has_known_headers and not file.doubtful:
            self._request_preview()
        else:
            self.show_columns()

    def _request_preview(self) -> None:
        self._typing_timer.stop()
        command = self._command = replace(self._command, text=self.pasted.edit.toPlainText())
        self.has_pasted_cells = parse_pasted_cells(command.text) is not None
        self.busy.setVisible(self.is_of_file)
        self.live.set_query(
            lambda app: app.tickets.preview_import(command),
            partial(self._show_detail, command),
            on_refused=self._show_error,
        )

    def _on_job_ended(self) -> None:
        self._job = None
        if self._command.file is None or self._is_on_columns:
            self.busy.hide()
        self._update_buttons()

    def _show_error(self, error: UserError) -> None:
        self._previewed_command = None
        self.busy.hide()
        self.show_problem(str(error))
        self._update_buttons()

    def _show_detail(self, command: ImportParticipants, detail: ParticipantImportDetail) -> None:
        is_first = self.detail is None or (self.is_of_file and command is not self._previewed_command)
        self.detail = detail
        self._previewed_command = command
        self.table.currency = detail.currency
        self.busy.hide()

        self.questions.set_questions(detail.context.questions, command.values)
        self._questions_row.setVisible(bool(detail.context.questions))
        self.plan = plan_participant_import(detail.context, self._command.answers)
        self._show_warnings(command, detail)
        self.show_event_heading(detail, command.file)

        # Pasted lines keep the order of the text. Those of a file are ranked once, so that answering moves no row.
        if not self.is_of_file:
            self._ranks = {match.line.id: index for index, match in enumerate(detail.context.lines)}
        elif is_first:
            self._ranks = {step.id: index for index, step in enumerate(sorted(self.plan.steps, key=rank_step_urgency))}
            is_reimport = any(step.before and step.before.is_imported for step in self.plan.steps)
            self.chips.chip(NEW).setVisible(is_reimport)
            self.chips.choose(NEW if is_reimport else ALL)
        self._show_plan()

        if is_first:
            has_choices = bool(self.plan.count(ParticipantImportAction.CHOOSE))
            is_answering = self.questions.isAncestorOf(self.focusWidget() or self)
            self._select_next_question(takes_focus=(self.is_of_file or has_choices) and not is_answering)
            if not is_answering and not self._is_on_columns:
                self.questions.focus_problem()

    def _show_warnings(self, command: ImportParticipants, detail: ParticipantImportDetail) -> None:
        warnings = []
        if not command.records_payments and any(step.money for step in self.plan.steps):
            name = self._context.opened.users.find_administrator()
            warnings.append(
                _("Your role cannot record payments. {name} can import this file again to add them.", name=name)
            )
        if command.file and command.file.has_known_headers:
            warnings += command.file.table.warnings
        warnings.append(format_import_warnings(detail))
        self.show_problem(" ".join(filter(None, warnings)), "warn")

    # Showing

    def _show_plan(self) -> None:
        assert self.detail is not None
        assert self._previewed_command is not None
        steps = sorted(self.plan.steps, key=lambda step: self._ranks.get(step.id, -1))
        self.table.rows_model().replace(steps)
        self.chips.set_counts({key: sum(map(step_filter.keeps, steps)) for key, step_filter in FILTERS.items()})
        self.pasted.show_steps(steps, self._previewed_command.text)
        if self.detail.context.capacity is not None:
            self.capacity_card.show_plan(self.plan, self.detail.context.capacity)
        self.update_empty_state()
        self._update_buttons()
        self._show_current()

    def _update_buttons(self) -> None:
        self.update_footer()
        is_ready = bool(self.plan.ticked) and self._previewed_command is not None and self.questions.is_complete
        self.record.setEnabled(self._is_on_columns or is_ready)
        self.columns.setEnabled(self._command.file is not None or self.has_pasted_cells)
        if self._is_on_columns:
            self.record.setText(_("Continue"))
            self.footer_hint.setText("")

    def _show_current(self) -> None:
        if self.detail is not None:
            self.choices.show_step(self.current_step(), self.detail)
        self.update_layout()
        self.pasted.show_line(self.current_step())

    def _filter(self, key: str) -> None:
        self.table.rows_model().set_filter("deed", FILTERS[key].keeps)
        self.update_empty_state()
        self._select_next_question(takes_focus=False)

    def _select_next_question(self, *, takes_focus: bool) -> None:
        """Select the first line that needs a choice, else the current line, else the first."""
        visible_steps = self.table.shown_rows()
        step = next((shown for shown in visible_steps if shown.action is ParticipantImportAction.CHOOSE), None)
        if step is None:
            step = self.current_step() or next(iter(visible_steps), None)

        if step is not None:
            self.table.select_id(step.id)
            if takes_focus:
                self.table.setFocus()
        self._show_current()

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        """Update the layout when a watched widget gains the focus."""
        if event.type() == QEvent.Type.FocusIn:
            self.update_layout()
        return False

    # Answering

    def choose(self, number: int) -> None:
        """Pick candidate ``number`` (from 1) for the current line, then go to the next open question."""
        step = self.current_step()
        answers = self._command.answers
        if step is None or not self.choices.isVisible() or not 0 < number <= len(self.choices.cards):
            return

        choice = {step.id: step.choices[number - 1].key}
        if step.is_twice:
            self._apply_answers(replace(answers, twice={**answers.twice, **choice}))
        else:
            self._apply_answers(replace(answers, chosen={**answers.chosen, **choice}))
        if step.action is ParticipantImportAction.CHOOSE:
            self._select_next_question(takes_focus=True)

    def _on_row_activated(self, step: ParticipantImportStep) -> None:
        if step.action is ParticipantImportAction.CHOOSE:
            self.choose(1)

    def _on_ticked(self, steps: Sequence[ParticipantImportStep], is_ticked: bool) -> None:
        """Tick or untick steps. Ticking several skips withdrawals, which must be ticked one by one."""
        tickable = [step for step in steps if step.can_tick]
        if is_ticked and len(steps) > 1:
            tickable = [step for step in tickable if step.action not in _TICKED_INDIVIDUALLY]
        ticks = {step.id: is_ticked for step in tickable}
        self._apply_answers(replace(self._command.answers, ticked={**self._command.answers.ticked, **ticks}))

    def _apply_answers(self, answers: ParticipantImportAnswers) -> None:
        if self.detail is not None and self._previewed_command is not None:
            self._command = replace(self._command, answers=answers)
            self.plan = plan_participant_import(self.detail.context, answers)
            self._show_plan()

    def _on_value_answered(self) -> None:
        self._command = replace(self._command, values=self.questions.answers())
        self._request_preview()

    def paste_more(self) -> None:
        """Append the clipboard's lines to the pasted text."""
        if more := QGuiApplication.clipboard().text().strip():
            self.pasted.edit.appendPlainText(more)
        else:
            self.show_problem(_("Nothing to paste: copy the names first."), "warn")

    @property
    def _is_on_columns(self) -> bool:
        return self.pages.currentIndex() == _COLUMNS_PAGE

    def show_columns(self) -> None:
        """Show the page on which the user gives a field to each column of the file, or else of the pasted cells."""
        if file := self._command.file:
            table = file.table
            roles = file.roles
            doubtful = file.doubtful
        elif cells := parse_pasted_cells(self.pasted.edit.toPlainText()):
            table = cells
            roles, _has_headers, doubtful = detect_participant_columns(cells)
            roles = self._command.pasted_roles.get(cells.headers, roles)
        else:
            return

        if self.column_mapping is None:
            self.column_mapping = ColumnReview()
            self.column_mapping.mapping_changed.connect(lambda: self.show_problem(""))
            page = Panel("surface", margins=(26, 12, 26, 12), spacing=6)
            page.add(label(_("What does each column contain?"), "sub"), (self.column_mapping, 1))
            add_page(self.pages, page)

        fields = PARTICIPANT_FIELDS
        if not self._context.member_kind.has_organisations:
            club = N_("Club or association")
            fields = tuple(
                replace(field, title=club) if field.key == ParticipantColumn.ORGANISATION else field for field in fields
            )

        self._mapped_table = table
        self._hidden_roles = roles[_MAX_COLUMNS:]
        matches = [ColumnMatch(role.value, is_sure=index not in doubtful) for index, role in enumerate(roles)]
        rows = [table_row.cells for table_row in islice(table.rows, _ROWS_SAMPLED)]
        self.column_mapping.set_table(table.headers[:_MAX_COLUMNS], rows, fields, matches[:_MAX_COLUMNS])

        self.pages.setCurrentIndex(_COLUMNS_PAGE)
        self.column_mapping.take_focus()
        self._update_buttons()

    def _apply_column_roles(self) -> None:
        assert self.column_mapping is not None
        assert self._mapped_table is not None
        roles = (*map(ParticipantColumn, self.column_mapping.keys()), *self._hidden_roles)
        if IDENTIFYING_COLUMNS.isdisjoint(roles):
            self.show_problem(_("Choose the column that contains the names or e-mail addresses."))
            return

        if file := self._command.file:
            self._command = replace(self._command, file=replace(file, roles=roles, doubtful=()))
        else:
            self._command = replace(self._command, pasted_roles={self._mapped_table.headers: roles})

        self._previewed_command = None
        self.pages.setCurrentIndex(_REVIEW_PAGE)
        self._update_buttons()
        self._request_preview()

    # Recording

    def submit(self) -> None:
        """Run the main button: confirm the columns, or import once the preview is up to date."""
        if self._is_on_columns:
            self._apply_column_roles()
        elif self._typing_timer.isActive():
            self._request_preview()
            self.live.call_when_loaded(self._run_import)
        elif self._job is None:
            self.live.call_when_loaded(self._run_import)

    def _run_import(self) -> None:
        if self._job is not None or not self.record.isEnabled():
            return
        tickets = self._context.opened.tickets
        command = self._command
        self.live.clear()
        self._job = act(
            self._context,
            lambda _progress: tickets.import_participants(command),
            on_done=self._on_imported,
            on_refused=self._show_error,
            owner=self,
        )
        self._job.ended.connect(self._on_job_ended)

    def _on_imported(self, result: ParticipantImportResult) -> None:
        context = self._context
        wants_confirmation = self.confirm.isVisible() and self.confirm.isChecked()
        context.drafts.discard(self._draft)
        self.accept()

        build_route = partial(WriteToParticipantsRoute, self._command.event_id, REGISTRATION.name)
        promoted = tuple(person.registration_id for person in result.promoted)
        if wants_confirmation and (result.added_ids or promoted):
            context.go_to(build_route((*result.added_ids, *promoted)))

        if promoted:
            message = checkin_messages.build_promotion_message(result.promoted)
            context.notify(
                f"{message.text} · {message.detail}",
                kind="warning",
                action="" if wants_confirmation else pgettext("mail", "Write"),
                on_action=partial(context.go_to, build_route(promoted)),
            )

    def _on_rejected(self) -> None:
        if self._job is not None and self._command.file is None and self.is_of_file:
            self._job.cancel()
        text = self.pasted.edit.toPlainText()
        answers = self._command.answers
        values = [(*key, answer) for key, answer in self._command.values.items()]
        if answers != ParticipantImportAnswers() or values or self.pasted.edit.document().isModified():
            draft = {"of": self._digest, "text": text, "answers": asdict(answers), "values": values}
            self._context.drafts.save(self._draft, draft)
