"""Import pasted text or a file as registrations: read it, review each line, then save all at once."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from functools import partial
from hashlib import sha256
from itertools import islice
from pathlib import Path
from typing import Any

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QGuiApplication, QKeySequence, QShortcut, QTextCursor
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.roles import Permission
from secretariat.features.events.commands.tickets import ImportParticipants, ParticipantFile
from secretariat.features.events.letter_templates import REGISTRATION
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.events.rows.participant_import import ParticipantImportDetail, ParticipantImportResult
from secretariat.features.events.rules.participant_import.columns import IDENTIFYING_COLUMNS
from secretariat.features.events.rules.participant_import.fields import PARTICIPANT_FIELDS, ParticipantColumn
from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
from secretariat.features.events.rules.participant_import.layout import ParticipantLayout
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportAnswers,
    ParticipantImportStep,
)
from secretariat.features.events.rules.participant_import.text_parser import parse_pasted_cells
from secretariat.features.events.text import format_import_losses, format_import_totals, format_import_warnings
from secretariat.features.events.ui import checkin_messages
from secretariat.features.events.ui.participant_import.frame import ALL, FILTERS, NEW, ParticipantImportFrame
from secretariat.features.events.ui.participant_import.preview import (
    rank_step_urgency,
)
from secretariat.importing.ui.column_review import ColumnReview
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import (
    add_page,
    label,
)
from secretariat.ui.widgets.layout_containers import Panel

_ROWS_SAMPLED = 20
_MAX_COLUMNS = 120
_TYPING_MS = 120
_TICKED_INDIVIDUALLY = frozenset({ParticipantImportAction.WITHDRAW, ParticipantImportAction.WITHDRAWN})


# The pages of the dialog.
_REVIEW_PAGE = 0
_COLUMNS_PAGE = 1


class ParticipantImportDialog(ParticipantImportFrame):
    """Review a participant import. Only the main button saves; Escape keeps the edits as a draft."""

    def __init__(self, parent: QWidget, context: UiContext, event_id: int, source: Path | str) -> None:
        super().__init__(parent, context.today, is_of_file=isinstance(source, Path))
        self._context = context
        self._source = source
        self._command = ImportParticipants(
            event_id=event_id, records_payments=context.opened.store.role.allows(Permission.MONEY)
        )
        self._previewed_command: ImportParticipants | None = None
        self._ranks: dict[str, int] = {}
        self._job: Job | None = None
        self.column_mapping: ColumnReview | None = None
        self._pasted_headers: tuple[str, ...] | None = None
        self._accepted_losses: list[str] = []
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
        self.figures.answered.connect(lambda position, key: self._answer_columns({position: key}))
        self.payments.changed.connect(self._request_preview)
        self.accepts_losses.clicked.connect(self._on_losses_accepted)
        self.other_payments.clicked.connect(self._on_other_payments)
        self.chips.chosen.connect(self._filter)
        self.columns.clicked.connect(self.show_columns)
        self.encoding.activated.connect(lambda _index: self._read_file(self.encoding.value()))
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

        draft = self._context.drafts.get(self._draft) or {}
        if draft.get("of") == self._digest and not self.is_of_file:
            self._restore_answers(draft)
            source = draft["text"]

        if isinstance(source, Path):
            self._read_file()
        else:
            self.pasted.edit.setPlainText(source)
            self.pasted.edit.moveCursor(QTextCursor.MoveOperation.End)
            self.pasted.edit.setFocus()
            self._request_preview()

        self.pasted.edit.textChanged.connect(self._typing_timer.start)
        return self

    def _read_file(self, encoding: str | None = None) -> None:
        assert isinstance(self._source, Path)
        read = partial(self._context.opened.tickets.read_participant_file, self._source, encoding=encoding)
        self._job = act(
            self._context, read, on_done=self._on_file_read, on_refused=self._show_error, lane="files", owner=self
        )
        self._job.ended.connect(self._on_job_ended)

    def _restore_answers(self, draft: dict[str, Any]) -> None:
        values = {(position, text): key for position, text, key in draft.get("values", ())}
        answers = ParticipantImportAnswers(**draft["answers"])
        self._command = replace(self._command, answers=answers, values=values, columns=dict(draft.get("columns", ())))

    def _on_file_read(self, file: ParticipantFile) -> None:
        self.encoding.show_encoding(file.table.encoding)
        self._command = replace(self._command, file=file)
        self._digest = sha256(repr(file.table.rows).encode(errors="replace")).hexdigest()
        draft = self._context.drafts.get(self._draft) or {}
        if draft.get("of") == self._digest:
            self._restore_answers(draft)
            self.pasted.edit.setPlainText(draft["text"])
        self._request_preview()

    def _request_preview(self) -> None:
        self._typing_timer.stop()
        command = replace(self._command, text=self.pasted.edit.toPlainText(), payments=self.payments.answers())
        cells = parse_pasted_cells(command.text)
        self.has_pasted_cells = cells is not None
        if cells is not None and not self.is_of_file:
            if self._pasted_headers not in (None, cells.headers):  # the answers were about other columns
                command = replace(command, columns={}, values={})
            self._pasted_headers = cells.headers

        self._command = command
        self.busy.setVisible(self.is_of_file and self.detail is None)
        self.live.set_query(
            lambda app: app.tickets.preview_import(command),
            self._show_detail,
            on_refused=self._show_error,
        )

    def _on_job_ended(self) -> None:
        self._job = None
        if self._command.file is None:
            self.busy.hide()
        self._update_buttons()

    def _show_error(self, error: UserError) -> None:
        self._previewed_command = None
        self.busy.hide()
        self.show_problem(str(error))
        self._update_buttons()

    def _show_detail(self, detail: ParticipantImportDetail) -> None:
        understood = detail.understood
        command = understood.command
        previous = self._previewed_command
        is_opening = self.detail is None
        has_other_lines = previous is None or _get_reading(previous) != _get_reading(command)
        is_first = is_opening or (self.is_of_file and has_other_lines)

        self.detail = detail
        self.plan = understood.plan
        self._command = self._previewed_command = command
        self.table.currency = detail.currency
        self.busy.hide()

        self.figures.show_columns(understood.figures, detail.currency)
        self.questions.set_questions(understood.questions, command.values)
        self.payments.show_questions(detail.payment_questions, detail.currency)
        self.totals.setText(format_import_totals(detail))
        self.totals.setVisible(bool(format_import_totals(detail)))
        self._show_warnings(detail)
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
            if has_choices and self.figures.is_complete and self.questions.is_complete and self.payments.isHidden():
                self._prefers_list = True  # the only open questions are in the list
                self.update_layout()
            is_answering = self._questions_row.isAncestorOf(self.focusWidget() or self)
            self._select_next_question(takes_focus=(self.is_of_file or has_choices) and not is_answering)
            if not is_answering and not self._is_on_columns and not self.figures.focus_problem():
                self.questions.focus_problem()
            if self.cards.isAncestorOf(focused := self.focusWidget() or self):
                self._questions_row.ensureWidgetVisible(focused)
        if understood.layout and understood.layout.needs_review and not self._is_on_columns:
            self.show_columns()

    def _show_warnings(self, detail: ParticipantImportDetail) -> None:
        """Show the refusal, or else what to check. Sums and places are left out only once the user has agreed."""
        plan = self.plan
        losses = format_import_losses(plan, detail.currency)
        drops_something = plan.drops_payments or bool(plan.nameless_places)
        self.accepts_losses.setVisible(drops_something and bool(plan.ticked))
        self.accepts_losses.setChecked(losses == self._accepted_losses)
        are_other_payments = self._command.answers.are_other_payments
        self.other_payments.setVisible(are_other_payments or any(step.line.repeats_payment for step in plan.steps))
        self.other_payments.setChecked(are_other_payments)

        warnings = []
        if not self._command.records_payments and any(step.money for step in plan.steps):
            name = self._context.opened.users.find_administrator()
            warnings.append(
                _("Your role cannot record payments. {name} can import this file again to add them.", name=name)
            )
        layout = detail.understood.layout
        if layout and layout.has_known_headers:
            warnings += layout.table.warnings
        warnings += (format_import_warnings(detail), *losses)

        if refusal := detail.understood.refusal:
            self.show_problem(str(refusal))
        else:
            self.show_problem(" ".join(filter(None, warnings)), "warn")

    # Showing

    def _show_plan(self) -> None:
        assert self.detail is not None
        assert self._previewed_command is not None
        steps = sorted(self.plan.steps, key=lambda step: self._ranks.get(step.id, -1))  # unranked lines come first
        self.table.rows_model().replace(steps)
        self.chips.set_counts({key: sum(map(step_filter.keeps, steps)) for key, step_filter in FILTERS.items()})
        self.pasted.show_steps(steps, self._previewed_command.text)
        if (capacity := self.detail.event.capacity) is not None:
            waiting = self.plan.count(ParticipantImportAction.WAIT)
            self.capacity_card.show_places(self.detail.before.places, self.detail.after.places, waiting, capacity)
        self.update_empty_state()
        self._update_buttons()
        self._show_current()

    def _update_buttons(self) -> None:
        self.update_footer()
        is_refused = self._previewed_command is None or self.detail is None or bool(self.detail.understood.refusal)
        is_ready = bool(self.plan.ticked) and not is_refused and self.is_answered
        self.record.setEnabled(self._is_on_columns or is_ready)
        self.columns.setEnabled(self._layout is not None)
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
        if step is None or not self.choices.isVisible() or not 0 < number <= len(self.choices.cards):
            return

        self._apply_answers(self._command.answers.with_choice(step, number))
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
            self._show_warnings(self.detail)
            self._show_plan()
            self._request_preview()  # the lines follow at once, and the totals after the rehearsal

    def _on_other_payments(self, is_ticked: bool) -> None:
        self._apply_answers(replace(self._command.answers, are_other_payments=is_ticked))

    def _on_losses_accepted(self, is_ticked: bool) -> None:
        assert self.detail is not None
        self._accepted_losses = format_import_losses(self.plan, self.detail.currency) if is_ticked else []
        self._update_buttons()

    def _answer_columns(self, columns: Mapping[int, str]) -> None:
        self._command = replace(self._command, columns={**self._command.columns, **columns})
        self._request_preview()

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

    @property
    def _layout(self) -> ParticipantLayout | None:
        return self.detail.understood.layout if self.detail else None

    def show_columns(self) -> None:
        """Show the page on which the user gives a field to each column of the file, or else of the pasted cells."""
        layout = self._layout
        if layout is None:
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

        rows = [table_row.cells for table_row in islice(layout.table.rows, _ROWS_SAMPLED)]
        self.column_mapping.set_table(layout.table.headers[:_MAX_COLUMNS], rows, fields, layout.matches[:_MAX_COLUMNS])

        self.pages.setCurrentIndex(_COLUMNS_PAGE)
        self.column_mapping.take_focus()
        self._update_buttons()

    def _apply_column_roles(self) -> None:
        assert self.column_mapping is not None
        assert self._layout is not None
        keys = (*self.column_mapping.keys(), *self._layout.roles[_MAX_COLUMNS:])
        if IDENTIFYING_COLUMNS.isdisjoint(keys):
            self.show_problem(_("Choose the column that contains the names or e-mail addresses."))
            return

        self._previewed_command = None
        self.pages.setCurrentIndex(_REVIEW_PAGE)
        self._update_buttons()
        self._answer_columns(self._layout.list_answers(keys))

    # Recording

    def submit(self) -> None:
        """Run the main button: confirm the columns, or import once the preview is up to date."""
        if self._is_on_columns:
            self._apply_column_roles()
        elif problem := self.payments.focus_problem():
            self.show_problem(problem)
        elif self._typing_timer.isActive():
            self._request_preview()
            self.live.call_when_loaded(self._run_import)
        elif self._job is None:
            self.live.call_when_loaded(self._run_import)

    def _run_import(self) -> None:
        is_ready = self.record.isEnabled()  # see ``_update_buttons``
        if self._job is not None or not is_ready:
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

        if self.detail is not None and (losses := format_import_losses(result.plan, self.detail.currency)):
            context.notify(" ".join(losses), kind="warning", undo=True)
        if promoted:
            message = checkin_messages.build_promotion_message(result.promoted)
            context.notify(
                f"{message.text} · {message.detail}",
                kind="warning",
                action="" if wants_confirmation else pgettext("mail", "Write"),
                on_action=partial(context.go_to, build_route(promoted)),
            )

    def _on_rejected(self) -> None:
        is_reading_file = self.is_of_file and self._command.file is None
        if self._job is not None and is_reading_file:
            self._job.cancel()
        text = self.pasted.edit.toPlainText()
        answers = self._command.answers
        values = [(position, cell, answer) for (position, cell), answer in self._command.values.items()]
        columns = list(self._command.columns.items())
        if answers != ParticipantImportAnswers() or values or columns or self.pasted.edit.document().isModified():
            draft = {"of": self._digest, "text": text, "answers": asdict(answers), "values": values, "columns": columns}
            self._context.drafts.save(self._draft, draft)


def _get_reading(command: ImportParticipants) -> tuple[object, ...]:
    """Return the parts of a command that decide which lines the list has."""
    return command.file, command.text, command.columns, command.values
