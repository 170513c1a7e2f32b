"""Import pasted text or a file as registrations: read it, review each line, then save all at once."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, replace
from functools import partial
from hashlib import sha256
from pathlib import Path

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QGuiApplication, QKeySequence, QShortcut, QTextCursor
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, pgettext
from secretariat.core.routes import WriteToParticipantsRoute
from secretariat.features.events.commands.tickets_and_participant_import import ImportParticipants, ParticipantFile
from secretariat.features.events.letter_templates import REGISTRATION, format_wrong_event_warning
from secretariat.features.events.rows.participant_import import ParticipantImportDetail, ParticipantImportResult
from secretariat.features.events.rules.participant_import.column_detection import IDENTIFYING_COLUMNS
from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportAnswers,
    ParticipantImportStep,
)
from secretariat.features.events.ui.participant_import.column_mapping import ParticipantColumnsPane
from secretariat.features.events.ui.participant_import.dialog_layout import ALL, FILTERS, NEW, ParticipantImportFrame
from secretariat.features.events.ui.participant_import.preview_table import rank_step_urgency
from secretariat.features.events.ui.shared import checkin_messages
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import add_page

_TYPING_MS = 120


class ParticipantImportDialog(ParticipantImportFrame):
    """Review a participant import. Only the main button saves; Escape keeps the edits as a draft."""

    def __init__(self, parent: QWidget, context: UiContext, event_id: int, source: Path | str) -> None:
        super().__init__(parent, is_of_file=isinstance(source, Path))
        self._context, self._source = context, source
        self._command = ImportParticipants(event_id=event_id)
        self._previewed_command: ImportParticipants | None = None
        self._ranks: dict[str, int] = {}
        self._job: Job | None = None
        self.column_mapping: ParticipantColumnsPane | None = None
        self._draft = f"people:{event_id}"
        self._digest = sha256(str(source).encode(errors="replace")).hexdigest()
        self.live = LiveQuery(self, context)
        self._typing_timer = make_debounce_timer(self, _TYPING_MS, self._request_preview)
        self._connect()
        self._update_buttons()

    def _connect(self) -> None:
        self.table.current_changed.connect(lambda _step: self._show_current())
        self.table.digit_typed.connect(self.choose)
        self.table.activated_row.connect(
            lambda step: self.choose(1) if step.action is ParticipantImportAction.CHOOSE else None
        )
        self.table.ticked.connect(self._on_ticked)
        self.choices.chosen.connect(self.choose)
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
        source, tickets = self._source, self._context.opened.tickets
        draft = self._context.drafts.get(self._draft) or {}
        if draft.get("of") == self._digest and not self.is_of_file:
            self._command = replace(self._command, answers=ParticipantImportAnswers(**draft["answers"]))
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
        self.pasted.edit.textChanged.connect(self._typing_timer.start)
        return self

    def _on_file_read(self, file: ParticipantFile) -> None:
        self._command = replace(self._command, file=file)
        self._digest = sha256(repr(file.table.rows).encode(errors="replace")).hexdigest()
        draft = self._context.drafts.get(self._draft) or {}
        if draft.get("of") == self._digest:
            self._command = replace(self._command, answers=ParticipantImportAnswers(**draft["answers"]))
            self.pasted.edit.setPlainText(draft["text"])
        if file.has_known_headers:
            self._request_preview()
        else:
            self.show_columns()

    def _request_preview(self) -> None:
        self._typing_timer.stop()
        command = self._command = replace(self._command, text=self.pasted.edit.toPlainText())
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
        self.detail, self._previewed_command, self.table.currency = detail, command, detail.currency
        self.busy.hide()
        warnings = list(command.file.table.warnings) if command.file and command.file.has_known_headers else []
        self.show_problem(" ".join(filter(None, (*warnings, format_wrong_event_warning(detail)))), "warn")
        self.show_event_heading(detail, command.file)
        self.plan = plan_participant_import(detail.context, self._command.answers)
        if not self.is_of_file:
            self._ranks = {match.line.id: index for index, match in enumerate(detail.context.lines)}
        elif is_first:
            self._ranks = {step.id: index for index, step in enumerate(sorted(self.plan.steps, key=rank_step_urgency))}
            is_reimport = any(step.before and step.before.is_imported for step in self.plan.steps)
            self.chips.chip(NEW).setVisible(is_reimport)
            self.chips.choose(NEW if is_reimport else ALL)
        self._show_plan()
        if is_first:
            self._select_next_question(
                takes_focus=self.is_of_file or bool(self.plan.count(ParticipantImportAction.CHOOSE))
            )

    # Showing

    def _show_plan(self) -> None:
        assert self.detail is not None
        assert self._previewed_command is not None
        steps = sorted(self.plan.steps, key=lambda step: self._ranks.get(step.id, -1))
        self.table.rows_model().replace(steps)
        self.chips.set_counts({key: sum(map(keeps, steps)) for key, (_title, keeps) in FILTERS.items()})
        self.pasted.show_steps(steps, self._previewed_command.text)
        if self.detail.context.capacity is not None:
            self.capacity_card.show_plan(self.plan, self.detail.context.capacity)
        self.update_empty_state()
        self._update_buttons()
        self._show_current()

    def _update_buttons(self) -> None:
        self.update_footer()
        is_ready = (
            bool(self.plan.ticked)
            and self._previewed_command is not None
            and not self._context.opened.store.is_read_only
        )
        self.record.setEnabled(self._is_on_columns or is_ready)
        self.columns.setEnabled(self._command.file is not None)
        if self._is_on_columns:
            self.record.setText(_("Continue"))
            self.footer_hint.setText("")

    def _show_current(self) -> None:
        if self.detail is not None:
            self.choices.show_step(self.current_step(), self.detail)
        self.update_layout()
        self.pasted.show_line(self.current_step())

    def _filter(self, key: str) -> None:
        self.table.rows_model().set_filter("deed", FILTERS[key][1])
        self.update_empty_state()
        self._select_next_question(takes_focus=False)

    def _select_next_question(self, *, takes_focus: bool) -> None:
        """Select the first line that needs a choice, else the current line, else the first."""
        visible_steps = self.table.shown_rows()
        step = next(
            (visible_step for visible_step in visible_steps if visible_step.action is ParticipantImportAction.CHOOSE),
            self.current_step() or next(iter(visible_steps), None),
        )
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
        step, answers = self.current_step(), self._command.answers
        if step is None or not self.choices.isVisible() or not 0 < number <= len(self.choices.cards):
            return
        choice = {step.id: step.choices[number - 1].key}
        if step.is_twice:
            self._apply_answers(replace(answers, twice={**answers.twice, **choice}))
        else:
            self._apply_answers(replace(answers, chosen={**answers.chosen, **choice}))
        if step.action is ParticipantImportAction.CHOOSE:
            self._select_next_question(takes_focus=True)

    def _on_ticked(self, steps: Sequence[ParticipantImportStep], is_ticked: bool) -> None:
        """Tick or untick steps. Ticking several skips withdrawals, which must be ticked one by one."""
        is_one = len(steps) == 1
        tickable = [step for step in steps if step.can_tick]
        ticks = {
            step.id: is_ticked
            for step in tickable
            if is_one or not is_ticked or step.action not in _TICKED_INDIVIDUALLY
        }
        self._apply_answers(replace(self._command.answers, ticked={**self._command.answers.ticked, **ticks}))

    def _apply_answers(self, answers: ParticipantImportAnswers) -> None:
        if self.detail is not None and self._previewed_command is not None:
            self._command = replace(self._command, answers=answers)
            self.plan = plan_participant_import(self.detail.context, answers)
            self._show_plan()

    def paste_more(self) -> None:
        """Append the clipboard's lines to the pasted text."""
        if more := QGuiApplication.clipboard().text().strip():
            self.pasted.edit.appendPlainText(more)
        else:
            self.show_problem(_("Nothing to paste: copy the names first."), "warn")

    @property
    def _is_on_columns(self) -> bool:
        return self.pages.currentIndex() == 1

    def show_columns(self) -> None:
        """Show the page on which the user assigns a role to each column of the file."""
        if self.column_mapping is None and self._command.file is not None:
            self.column_mapping = ParticipantColumnsPane(self._command.file)
            self.column_mapping.changed.connect(lambda: self.show_problem(""))
            add_page(self.pages, self.column_mapping)
        if self.column_mapping is not None:
            self.pages.setCurrentWidget(self.column_mapping)
            self.column_mapping.combos[0].setFocus()
            self._update_buttons()

    def _apply_column_roles(self) -> None:
        assert self.column_mapping is not None
        assert self._command.file is not None
        if IDENTIFYING_COLUMNS.isdisjoint(roles := self.column_mapping.column_roles()):
            self.show_problem(_("Say which column holds the names, or the e-mails."))
            return
        self._command, self._previewed_command = (
            replace(self._command, file=replace(self._command.file, held=roles)),
            None,
        )
        self.pages.setCurrentIndex(0)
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
        tickets, command = self._context.opened.tickets, self._command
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
        text, answers = self.pasted.edit.toPlainText(), self._command.answers
        if answers != ParticipantImportAnswers() or self.pasted.edit.document().isModified():
            self._context.drafts.save(self._draft, {"of": self._digest, "text": text, "answers": asdict(answers)})


_TICKED_INDIVIDUALLY = frozenset({ParticipantImportAction.WITHDRAW, ParticipantImportAction.WITHDRAWN})
