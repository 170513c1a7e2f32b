"""Lay out the participant import dialog and adapt it to the available space."""

from __future__ import annotations

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QCheckBox, QProgressBar, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext
from secretariat.features.events.commands.tickets_and_participant_import import ParticipantFile
from secretariat.features.events.rows.participant_import import ParticipantImportDetail
from secretariat.features.events.rules import EventState
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportPlan,
    ParticipantImportStep,
)
from secretariat.features.events.ui.participant_import.highlighted_pasted_text import PastedPane
from secretariat.features.events.ui.participant_import.match_candidates_pane import ParticipantCandidatesPane
from secretariat.features.events.ui.participant_import.preview_table import EventCapacityCard, ParticipantPreviewTable
from secretariat.ui import theme
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    divider_line,
    fill_layout,
    make_stack,
    row,
    set_layout_spacing,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, make_centred_panel, wrap_in_card
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip

ALL, NEW = "all", "new"
FILTERS = {
    NEW: (
        N_("What is new"),
        lambda step: (
            step.action
            in (
                ParticipantImportAction.CHOOSE,
                ParticipantImportAction.UPDATE,
                ParticipantImportAction.WITHDRAW,
                *ADDING_ACTIONS,
            )
        ),
    ),
    ALL: (N_("Everybody"), lambda _step: True),
    "done": (N_("To record"), lambda step: step.is_ticked),
    "asked": (N_("To choose"), lambda step: step.action is ParticipantImportAction.CHOOSE),
    "idle": (
        N_("Left as they are"),
        lambda step: not step.is_ticked and step.action is not ParticipantImportAction.CHOOSE,
    ),
}
_FILE_SIZE, _TEXT_SIZE = QSize(1224, 720), QSize(1224, 580)
_NARROW, _LOW = 1040, 560
_TEXT_WIDTH, _NARROW_TEXT_WIDTH = 352, 256
_CANDIDATES_WIDTHS = 392, 320, 264  # normal; narrow window or text pane shown; both


class ParticipantImportFrame(ModalDialog):
    """Show the participant table, with the pasted text on the left or the file's data on the right."""

    def __init__(self, parent: QWidget, *, is_of_file: bool) -> None:
        super().__init__(parent, _("Register people"), size=_FILE_SIZE if is_of_file else _TEXT_SIZE)
        self.is_of_file = is_of_file
        self.detail: ParticipantImportDetail | None = None
        self.plan = ParticipantImportPlan()
        self.pasted, self.table, self.choices, self.capacity_card = (
            PastedPane(),
            ParticipantPreviewTable(),
            ParticipantCandidatesPane(),
            EventCapacityCard(),
        )
        self.busy = with_accessible_name(QProgressBar(), _("Reading the list"))
        self.busy.setRange(0, 0)
        self.busy.setTextVisible(False)
        self.busy.setFixedHeight(3)
        self.chips = ChipBar()
        for key, (title, _keeps) in FILTERS.items():
            self.chips.add_state(key, _(title), checked=key == ALL)
        self.columns = button(_("Columns"), "link", icon="columns", compact=True)
        self.more = button(_("Paste more lines"), "link", icon="plus", compact=True, tip="Ctrl+V")
        self._bar = wrap_layout(row(self.chips, None, self.columns, self.more))
        self.problem = ResultStrip("bad")
        self.empty = EmptyState("people", "")
        self._lines = make_stack(wrap_in_card(self.table), make_centred_panel(self.empty))
        self._middle = Panel("surface", margins=(26 if is_of_file else 16, 12, 16, 14), spacing=10)
        self._middle.add(self._bar, (self._lines, 1), self.capacity_card)
        self._edges = divider_line(vertical=True), divider_line(vertical=True)
        panes = row(self.pasted, self._edges[0], (self._middle, 1), self._edges[1], self.choices, spacing=0)
        self.pages = make_stack(wrap_layout(panes))
        set_layout_spacing(self.body, spacing=0)
        self._problem = wrap_layout(row(self.problem, margins=(26, 12, 26, 0)))
        fill_layout(self.body, divider_line(), self.busy, self._problem, (self.pages, 1))
        self._build_footer()
        self.show_problem("")
        self.update_layout()

    def _build_footer(self) -> None:
        self.confirm = QCheckBox(_("Write the confirmation to them"))
        self.confirm.setChecked(self.is_of_file)
        self.footer_hint = ElidedLabel("", "small")
        self.footer.takeAt(0)
        fill_layout(self.footer, self.confirm, (self.footer_hint, 1))
        self.add_button(_("Cancel"), on=self.reject)
        self.record = self.add_button("", "primary", icon="check")
        self.footer.addWidget(KeyCap("Ctrl+Return"), 0, Qt.AlignmentFlag.AlignVCenter)

    def show_problem(self, text: str, tone: str = "bad") -> None:
        """Show an error or warning above the list; an empty text hides it."""
        self.problem.set_result(tone, text)
        self._problem.setVisible(bool(text))

    def show_event_heading(self, detail: ParticipantImportDetail, file: ParticipantFile | None) -> None:
        """Set the dialog's title and subtitle from the event and the imported file."""
        event, prices = detail.event, detail.context.prices
        title = _("Who was at “{title}”") if detail.context.is_over else _("Register for “{title}”")
        self.title.setText(title.format(title=event.title))
        parts = [
            f"{locale_formatting.format_long_date(event.starts_on)}, "
            f"{locale_formatting.format_time(event.starts_at.time())}"
        ]
        if file is not None:
            count = len(file.table.rows)
            parts += [
                event.place,
                ngettext("{count} line read in “{file}”", "{count} lines read in “{file}”", count, file=file.name),
            ]
        else:
            taken = ngettext("{count} person registered", "{count} people registered", event.counts.registered)
            places = ngettext("{count} place", "{count} places", event.capacity) if event.capacity else ""
            parts += ["" if prices.member or prices.guest else _("free of charge"), taken, places]
        if file is not None and not (prices.member or prices.guest):
            parts.append(_("free of charge"))
        parts.append(_("registrations closed") if event.state is EventState.CLOSED else "")
        self.set_subtitle(" · ".join(filter(None, parts)))

    def update_empty_state(self) -> None:
        """Replace the table with an explanation when it has no visible line."""
        since = self.plan.unchanged_since
        if not self.plan.steps:
            nobody = _("Nobody in this file") if self.is_of_file else _("Nobody in this text")
            self.empty.set_texts(nobody, _("One name a line is enough"))
        elif since is not None and self.chips.current() == NEW:
            self.empty.set_texts(_("Nothing new since {day}", day=locale_formatting.format_day_month(since)))
        else:
            self.empty.set_texts(_("No line here"))
        self._lines.setCurrentIndex(0 if self.table.rows_model().shown_count() else 1)

    def update_footer(self) -> None:
        """Label the main button with the import's effect, and state next to it which lines are skipped."""
        plan, is_over = self.plan, self.detail is not None and self.detail.context.is_over
        added, undecided = plan.count(*ADDING_ACTIONS), plan.count(ParticipantImportAction.CHOOSE)
        staying = sum(step.action is ParticipantImportAction.WITHDRAW and not step.is_ticked for step in plan.steps)
        if not added:
            verb = _("Bring the list up to date") if plan.ticked else _("Register people")
        elif plan.count(ParticipantImportAction.PRESENT) == added:
            verb = ngettext("Note {count} person as present", "Note {count} people as present", added)
        else:
            verb = ngettext("Register {count} person", "Register {count} people", added)
        self.record.setText(verb)
        self.confirm.setVisible(not is_over)
        hint = "" if is_over else _("you read it before it is sent")
        if undecided:
            hint = ngettext(
                "{count} line to choose will be left out", "{count} lines to choose will be left out", undecided
            )
        elif staying:
            hint = ngettext(
                "{count} person who gave up stays registered unless ticked",
                "{count} people who gave up stay registered unless ticked",
                staying,
            )
        elif plan.steps and not plan.ticked:
            hint = _("Nothing is ticked: there is nothing to record")
        self.footer_hint.setText(hint)
        theme.set_prop(self.footer_hint, tone="warn" if undecided or staying else "")

    def current_step(self) -> ParticipantImportStep | None:
        """Return the imported line that is current in the preview table, if any."""
        step: ParticipantImportStep | None = self.table.current_row()
        return step

    def update_layout(self) -> None:
        """Show or hide panes and columns to fit the dialog.

        Columns are dropped rather than the pasted text, which often identifies the right namesake.
        """
        px, step, context = theme.current().px, self.current_step(), self.detail.context if self.detail else None
        is_narrow, is_low = self.width() < px(_NARROW), self.height() < px(_LOW)
        has_choices = step is not None and len(step.choices) > 1
        is_open = has_choices and step is not None and (step.participant is None or self.table.hasFocus())
        shows_choices, shows_text = self.is_of_file or is_open, not self.is_of_file
        for part in (self.pasted, self._edges[0]):
            part.setVisible(shows_text)
        for part in (self._edges[1], self.choices):
            part.setVisible(shows_choices)
        self.pasted.setFixedWidth(px(_NARROW_TEXT_WIDTH if is_narrow else _TEXT_WIDTH))
        self.choices.setFixedWidth(px(_CANDIDATES_WIDTHS[is_narrow + shows_text]))
        self._bar.setVisible(self.is_of_file)
        self.more.setVisible(not is_narrow)
        self.columns.setText("" if is_narrow else _("Columns"))
        with_accessible_name(self.columns, _("Columns")).setToolTip(_("What does each column hold?"))
        is_limited = context is not None and context.capacity is not None
        self.capacity_card.setVisible(
            is_limited and not is_low and (self.is_of_file or bool(self.plan.count(ParticipantImportAction.WAIT)))
        )
        has_money = any(
            planned.line.amount or (planned.registration and planned.registration.price) for planned in self.plan.steps
        )
        is_roomy = not is_narrow and not (shows_text and shows_choices)
        shows_price = has_money and (is_roomy or not shows_choices)
        self.table.set_optional_columns(
            shows_reason=not is_narrow or not (shows_choices or has_money),
            shows_price=shows_price,
            is_tight=is_narrow and shows_text and shows_choices,
        )

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adapt the layout to the new size."""
        super().resizeEvent(event)
        self.update_layout()
