"""Lay out the dialog that imports participants, and fit it to the window."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import NamedTuple

from PySide6.QtCore import QSize
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QCheckBox, QProgressBar, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.tones import Tone
from secretariat.features.events.commands.tickets import ParticipantFile
from secretariat.features.events.rows.participant_import import ParticipantImportDetail
from secretariat.features.events.rules.events import EventState
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportPlan,
    ParticipantImportStep,
)
from secretariat.features.events.ui.participant_import.candidates_pane import ParticipantCandidatesPane
from secretariat.features.events.ui.participant_import.capacity_card import EventCapacityCard
from secretariat.features.events.ui.participant_import.pasted_pane import PastedPane
from secretariat.features.events.ui.participant_import.preview import ParticipantPreviewTable
from secretariat.importing.ui.encoding_field import EncodingField
from secretariat.importing.ui.figure_card import FigureCard
from secretariat.importing.ui.payment_questions import PaymentQuestionsCard
from secretariat.importing.ui.value_questions import ValueQuestionList
from secretariat.ui import theme
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    fill_layout,
    make_stack,
    row,
    set_layout_spacing,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn, make_centred_panel, wrap_in_card
from secretariat.ui.widgets.result_strip import ResultStrip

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

_QUESTIONS_SHARE = 0.3  # of the dialog's height, above which the questions would squeeze the list

_MIN_QUESTIONS_HEIGHT = 112

_MIN_LIST_HEIGHT = 100  # less than its empty state would keep, even unseen

_MIN_PROBLEM_HEIGHT = 34  # Qt would keep room for its text wrapped at the narrowest

_MIN_ENCODING_WIDTH = 110

_TEXT_WIDTH = 352

_NARROW_TEXT_WIDTH = 256

_CANDIDATES_WIDTH = 392

_REDUCED_CANDIDATES_WIDTH = 320  # in a narrow dialog, or beside the pasted text

_MIN_CANDIDATES_WIDTH = 264  # in a narrow dialog and beside the pasted text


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

    help_page = "importer-inscrits"

    def __init__(self, parent: QWidget, today: Callable[[], date], *, is_of_file: bool) -> None:
        super().__init__(parent, _("Register people"), size=_FILE_SIZE if is_of_file else _TEXT_SIZE)
        self.is_of_file = is_of_file
        self.has_pasted_cells = False
        self._prefers_list = False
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
        self.encoding = EncodingField()
        self.encoding.setMinimumWidth(theme.current().px(_MIN_ENCODING_WIDTH))
        self._bar = wrap_layout(row(self.chips, None, self.encoding, self.columns, self.more))

        self.problem = ResultStrip("bad")
        self.problem.setMinimumHeight(theme.current().px(_MIN_PROBLEM_HEIGHT))
        self.empty = EmptyState("people", "", has_help=False)
        self._table_card = wrap_in_card(self.table)
        self._empty_panel = make_centred_panel(self.empty)
        self._lines = make_stack(self._table_card, self._empty_panel)
        self._lines.setMinimumHeight(theme.current().px(_MIN_LIST_HEIGHT))
        self._middle = Panel("surface", margins=(26 if is_of_file else 16, 12, 16, 14), spacing=10)

        self.questions = ValueQuestionList(scrolls=False)
        self.figures = FigureCard(scrolls=False)
        self.payments = PaymentQuestionsCard(today)
        self.totals = ElidedLabel("", "strong")
        self._middle.add(self._bar, (self._lines, 1), self.totals, self.capacity_card)
        self._text_edge = divider_line(vertical=True)
        self._choices_edge = divider_line(vertical=True)
        panes = row(self.pasted, self._text_edge, (self._middle, 1), self._choices_edge, self.choices, spacing=0)
        self.cards = Panel("surface", margins=(26, 8, 26, 8), spacing=8)
        self.cards.add(self.figures, self.questions, self.payments, None)
        self._questions_row = ScrollColumn(self.cards)
        self.pages = make_stack(wrap_layout(column((self._questions_row, 100), (wrap_layout(panes), 1), spacing=0)))

        set_layout_spacing(self.body, spacing=0)
        self.accepts_losses = QCheckBox(_("Import the rest anyway"))
        self.other_payments = QCheckBox(_("These are other payments: import them"))
        self.accepts_losses.hide()
        self.other_payments.hide()
        answers = row(self.accepts_losses, self.other_payments, None, spacing=16)
        self._problem = wrap_layout(column(self.problem, answers, margins=(26, 12, 26, 0)))
        fill_layout(self.body, divider_line(), self.busy, self._problem, (self.pages, 1))

        self._build_footer()
        self.pages.currentChanged.connect(self.update_layout)
        self.show_problem("")
        self.update_layout()

    def _build_footer(self) -> None:
        self.confirm = QCheckBox(_("Send a confirmation"))
        self.confirm.setChecked(self.is_of_file)
        self.footer_hint = ElidedLabel("", "small")
        self.footer.takeAt(0)
        self.switch = button(_("See the list"), on=self._switch_view)
        fill_layout(self.footer, self.confirm, (self.footer_hint, 1), self.switch)
        self.record = self.add_form_buttons("")

    def show_problem(self, text: str, tone: Tone = "bad") -> None:
        """Show an error or warning above the list; an empty text hides it."""
        self.problem.set_result(tone, text)
        self.problem.setVisible(bool(text))
        self._problem.setVisible(bool(text) or not self.other_payments.isHidden())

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
        has_lines = bool(self.table.rows_model().shown_count())
        self._lines.setCurrentWidget(self._table_card if has_lines else self._empty_panel)

    @property
    def is_answered(self) -> bool:
        """Return whether no question keeps the list from being imported."""
        are_losses_accepted = self.accepts_losses.isHidden() or self.accepts_losses.isChecked()
        return self.figures.is_complete and self.questions.is_complete and are_losses_accepted

    def update_footer(self) -> None:
        """Label the main button with the import's effect, and state next to it which lines are skipped."""
        plan = self.plan
        is_over = self.detail is not None and self.detail.context.is_over
        added = plan.count(*ADDING_ACTIONS)
        undecided = plan.count(ParticipantImportAction.CHOOSE)
        staying = sum(step.action is ParticipantImportAction.WITHDRAW and not step.is_ticked for step in plan.steps)
        repriced = sum(step.awaits_tick and step.questions_price for step in plan.steps)

        if not added:
            verb = _("Update the list") if plan.ticked else _("Register people")
        elif plan.count(ParticipantImportAction.PRESENT) == added:
            verb = ngettext("Mark {count} person as present", "Mark {count} people as present", added)
        else:
            verb = ngettext("Register {count} person", "Register {count} people", added)
        self.record.setText(verb)
        self.confirm.setVisible(not is_over)

        hint = "" if is_over else _("you can review it before it is sent")
        if not self.is_answered:
            hint = _("First answer the questions")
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
        elif repriced:
            hint = ngettext(
                "{count} price differs in this list: tick its line to change it",
                "{count} prices differ in this list: tick their lines to change them",
                repriced,
            )
        elif plan.steps and not plan.ticked:
            hint = _("Tick at least one line")
        self.footer_hint.setText(hint)
        needs_attention = undecided or staying or repriced or not self.is_answered
        theme.set_prop(self.footer_hint, tone="warn" if needs_attention else "")

    def current_step(self) -> ParticipantImportStep | None:
        """Return the imported line that is current in the preview table, if any."""
        step: ParticipantImportStep | None = self.table.current_row()
        return step

    def update_layout(self) -> None:
        """Show or hide panes and columns to fit the dialog.

        Columns are dropped rather than the pasted text, which often identifies the right namesake.
        """
        px = theme.current().px
        is_narrow = self.width() < px(_NARROW_BELOW)
        is_short = self.height() < px(_SHORT_BELOW)
        shows_list = self._share_height()
        shows_choices = shows_list and (self.is_of_file or self._is_choosing_participant())
        shows_text = not self.is_of_file

        for part in (self.pasted, self._text_edge):
            part.setVisible(shows_text)
        for part in (self._choices_edge, self.choices):
            part.setVisible(shows_choices)
        self.pasted.setFixedWidth(px(_NARROW_TEXT_WIDTH if is_narrow else _TEXT_WIDTH))
        self.choices.setFixedWidth(px(_get_candidates_width(is_narrow=is_narrow, shows_text=shows_text)))

        self._lines.setVisible(shows_list)
        self._bar.setVisible(shows_list and (self.is_of_file or self.has_pasted_cells))
        self.chips.setVisible(self.is_of_file)
        self.more.setVisible(self.is_of_file and not is_narrow)
        self.columns.setText("" if is_narrow else _("Columns"))
        with_accessible_name(self.columns, _("Columns")).setToolTip(_("What does each column contain?"))

        is_limited = self.detail is not None and self.detail.event.capacity is not None
        self.capacity_card.setVisible(is_limited and not is_short and self.is_of_file and shows_list)
        self._update_optional_columns(
            is_narrow=is_narrow, shows_both_panes=shows_text and shows_choices, shows_choices=shows_choices
        )

    def _share_height(self) -> bool:
        """Show short questions above the list, and long ones in turn with it. Return whether the list shows.

        Beside a pasted text, which must stay within reach, long questions scroll instead.
        """
        has_questions = not all(card.isHidden() for card in (self.figures, self.questions, self.payments))
        needed = self.cards.sizeHint().height()
        room = int(self.height() * _QUESTIONS_SHARE)
        takes_turns = self.is_of_file and has_questions and needed > room
        shows_list = self._prefers_list or not takes_turns

        self._questions_row.setVisible(has_questions and not (takes_turns and shows_list))
        self._questions_row.setMinimumHeight(min(needed, theme.current().px(_MIN_QUESTIONS_HEIGHT)))
        self._questions_row.setMaximumHeight(min(needed, room) if shows_list else self.maximumHeight())
        self.switch.setVisible(takes_turns and self.pages.currentIndex() == 0)
        self.switch.setText(_("See the questions") if shows_list else _("See the list"))
        return shows_list

    def _switch_view(self) -> None:
        self._prefers_list = not self._prefers_list
        self.update_layout()
        if self._prefers_list:
            self.table.setFocus()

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
