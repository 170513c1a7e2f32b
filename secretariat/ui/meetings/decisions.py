"""Decisions followed up until they are done: those late first, of every meeting or of one (CA-7)."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QPoint
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QStackedWidget, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.places import OneMeeting
from secretariat.meetings.decisions.commands import SaveDecision
from secretariat.meetings.decisions.rows import DecisionRow
from secretariat.meetings.decisions.rules import DecisionState
from secretariat.meetings.rows import MeetingSheet
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.meetings.decision_columns import (
    LoadedDecisions,
    carrying_menu,
    decision_columns,
    decision_key,
    load_decisions,
)
from secretariat.ui.meetings.decision_editors import DecisionEditor, EndDecision, OutcomeEditor
from secretariat.ui.meetings.part import MeetingPart
from secretariat.ui.shown_list import list_of, print_shown
from secretariat.ui.widgets.basics import button, fill, named, row, stacked
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.fields import ComboField, SearchField
from secretariat.ui.widgets.panels import EmptyState, Panel, centred, framed
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

OPEN, LATE, ALL = "open", "late", "all"
_SIDE_WIDTH = 420
_ROOMY, _WIDE, _LARGE = 700, 900, 1180


class DecisionsView(MeetingPart):
    """Chips for open, late and all; a body or one meeting, a search; editors open at the right."""

    sought: int | None = None
    """The decision that a search found: it is chosen as soon as it is shown."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context, self._app = context, context.opened
        self._loaded: LoadedDecisions | None = None
        self._meeting: tuple[int, str] | None = None
        self._then: Callable[[], None] | None = None  # what to do once the decisions were read
        self.carry = button(_("On the next agenda…"), icon="calendar", on=self._ask_agenda)
        self.add = button(_("New decision"), "primary", icon="plus", on=self.new_decision)
        self.print_button = button(_("Print…"), icon="printer", on=self.print_list)
        super().__init__(_("Decisions"), self.carry, self.print_button, self.add, parent=parent)
        self._live = Live(self, context)
        self._build_list()
        self.editor, self.outcome = DecisionEditor(context.drafts), OutcomeEditor(context.drafts)
        self._side = QStackedWidget()
        for each in (self.editor, self.outcome):
            self._side.addWidget(each)
            each.closed.connect(self._close_side)
        self._side_card = framed(self._side)
        self._side_card.hide()
        self.start = button(_("Begin"), icon="play", on=self._start)
        self.done = button(_("Done…"), icon="check", on=lambda: self._end(is_done=True))
        self.drop = button(_("Drop…"), icon="x", on=lambda: self._end(is_done=False))
        self.reopen = button(_("Take up again"), icon="undo", on=self._reopen)
        self._steps = Panel("window", margins=(0,), spacing=0)
        self._steps.add(row(self.start, self.done, self.drop, self.reopen, None))
        fill(self.body, self._filters, (row((self._list, 1), self._side_card, spacing=16), 1), self._steps)
        self._connect()
        self._follow(None)

    def _build_list(self) -> None:
        self.chips = ChipBar()
        self.chips.add_state(OPEN, pgettext("decisions", "Open"), 0, checked=True)
        self.chips.add_state(LATE, _("Late"), 0)
        self.chips.add_state(ALL, pgettext("decisions", "All"), 0)
        self.of_meeting = self.chips.add_field("meeting", _("Meeting"))
        self.choice = named(ComboField([(None, _("All bodies"))]), _("Body"), least=190)
        self.search = SearchField(_("Decision, person…"), widths=(190, 216))
        self.model = RowsModel(decision_columns(), search=decision_key)
        self.table = RowsView(self.model, row_height=46, name=_("Decisions"))
        self.empty = EmptyState("checkcircle", _("No decision here"), "")
        self._stack = stacked(self.table, centred(self.empty))
        self._list = framed(self._stack)
        self._filters = Panel("window", margins=(0,), spacing=8)
        self._filters.add(row(self.chips, None), row(self.choice, self.search, None))
        self.chips.chosen.connect(lambda _key: self._show_lines())
        self.of_meeting.removed.connect(lambda: self.show_meeting(None))
        self.of_meeting.clicked.connect(lambda: self.show_meeting(None))
        self.choice.currentIndexChanged.connect(lambda _at: self._show_lines())
        self.search.serve(self.table)
        self.table.current_changed.connect(self._follow)

    def _connect(self) -> None:
        self.table.activated_row.connect(self._open)
        self.table.edit_asked.connect(self._open)
        self.table.remove_asked.connect(self._remove)
        self.table.menu_asked.connect(self._menu)
        self.editor.meeting_chosen.connect(self._read_resolutions)
        self.editor.recorded.connect(self._save)
        self.outcome.recorded.connect(self._save_end)

    # What the page asks

    def show_meeting(self, sheet: MeetingSheet | None) -> None:
        """Show the decisions of one meeting, or of all."""
        self._meeting = (sheet.id, sheet.reference) if sheet is not None else None
        if sheet is not None:
            self.choice.set_value(None)
            self.chips.chip(ALL).setChecked(True)
        self.load()

    def load(self) -> None:
        """Read the decisions again."""
        self._live.ask(load_decisions, self._show)

    def show_late(self) -> None:
        """Show what is late, whatever the meeting."""
        self.chips.chip(LATE).setChecked(True)
        self.show_meeting(None)

    def print_list(self) -> None:
        """Show the decisions of the screen on paper, to print or to keep."""
        print_shown(self._context, self, list_of(self.table))

    def new_decision(self) -> None:
        """Write a decision down; of the meeting shown, else of the last one held."""
        self._open(None)

    def follow_resolution(self, sheet: MeetingSheet) -> None:
        """Write down what a resolution of a meeting asks to be done."""
        self._then = self.new_decision
        self.show_meeting(sheet)

    def close_editor(self) -> bool:
        """Close what is open at the right; false when nothing is."""
        if self._side_card.isHidden():
            return False
        editor = self._side.currentWidget()
        assert isinstance(editor, Editor)
        editor.close_keeping()
        return True

    # What is shown

    def _show(self, loaded: LoadedDecisions) -> None:
        self._loaded = loaded
        chosen = self.choice.value()
        self.choice.blockSignals(True)
        self.choice.set_options([(None, _("All bodies")), *((body.id, body.name) for body in loaded.bodies)])
        self.choice.set_value(chosen)
        self.choice.blockSignals(False)
        self._show_lines()
        if self.sought is not None and self.table.select_id(self.sought):
            self.sought = None
        then, self._then = self._then, None
        if then is not None:
            then()

    def _show_lines(self) -> None:
        if self._loaded is None:
            return
        body_id = self.choice.value()
        meeting_id = self._meeting[0] if self._meeting is not None else None
        found = [
            each
            for each in self._loaded.decisions
            if body_id in (None, each.body_id) and meeting_id in (None, each.meeting_id)
        ]
        parts = {
            OPEN: [each for each in found if each.is_open],
            LATE: [each for each in found if each.is_late],
            ALL: found,
        }
        self.chips.set_counts({key: len(rows) for key, rows in parts.items()})
        self.of_meeting.set_value(self._meeting[1] if self._meeting is not None else "")
        self.chips.show_field("meeting", self._meeting is not None)
        rows = parts[self.chips.current()]
        self.model.replace(rows)
        if rows and self.table.current_row() is None:
            self.table.select_id(rows[0].id)
        self.table.setAccessibleName(self._said_title())
        self._stack.setCurrentIndex(0 if rows else 1)
        self._lay_out()
        self.print_button.setEnabled(bool(rows))
        if not rows:
            self._explain_empty()
        late = len(parts[LATE])
        self.header.set_texts(
            _("Decisions"),
            ngettext("{count} decision is late", "{count} decisions are late", late) if late else _("None is late"),
        )
        self._follow(self.table.current_row())

    def _explain_empty(self) -> None:
        assert self._loaded is not None
        if self._loaded.decisions and (self.chips.current() != ALL or self._meeting or self.choice.value()):
            self.empty.set_texts(_("No decision here"), _("Change the filter to see the others."))
        else:
            self.empty.set_texts(
                _("No decision yet"), _("Write down what was decided: who carries it out, and until when.")
            )
        self.empty.set_actions([button(_("New decision"), on=self.new_decision)])

    def _said_title(self) -> str:
        """What the printed list is: « Décisions en retard — Conseil d’administration »."""
        parts = {OPEN: _("Open decisions"), LATE: _("Late decisions"), ALL: _("Decisions")}
        of = self._meeting[1] if self._meeting else self.choice.currentText() if self.choice.value() else ""
        return " — ".join(filter(None, (parts[self.chips.current()], of)))

    # Steps offered

    def _follow(self, decision: DecisionRow | None) -> None:
        """Offer the steps that the current decision may take."""
        state = decision.state if decision is not None else None
        is_open = decision is not None and decision.is_open
        self.start.setEnabled(state is DecisionState.TO_DO)
        self.done.setEnabled(is_open)
        self.drop.setEnabled(is_open)
        self.reopen.setEnabled(decision is not None and not is_open)

    # Editing

    def _open(self, decision: DecisionRow | None) -> None:
        loaded = self._loaded
        if loaded is None:
            return
        if not loaded.meetings:
            self._context.notify(_("Create the meeting first: a decision belongs to one."), kind="refused")
            return
        held = next((each.id for each in loaded.meetings if each.held_on <= loaded.today), None)
        self._open_side(self.editor)
        self.editor.open_decision(
            decision,
            meetings=loaded.meetings,
            bodies=loaded.bodies,
            people=loaded.people,
            meeting_id=self._meeting[0] if self._meeting is not None else held,
            today=loaded.today,
        )

    def _read_resolutions(self, meeting_id: int) -> None:
        act(
            self._context,
            lambda _p: self._app.voting.resolutions(meeting_id),
            on_done=lambda rows: self._offer(meeting_id, rows),
            owner=self,
        )

    def _offer(self, meeting_id: int, rows: Any) -> None:
        if self.editor.meeting.value() == meeting_id:
            self.editor.set_resolutions(rows)

    def _save(self, command: SaveDecision) -> None:
        self.editor.carry_out(self._context, command, self._app.decisions.save_decision)

    def _save_end(self, end: EndDecision) -> None:
        decision, service = end.decision, self._app.decisions
        step = service.close if end.is_done else service.drop
        self.outcome.carry_out(
            self._context, end, lambda _end: step(decision.id, end.outcome, end.on, decision.version)
        )

    # Steps

    def _start(self) -> None:
        decision = self.table.row_in_hand()
        if decision is not None:
            self._do(partial(self._app.decisions.start, decision.id, decision.version))

    def _end(self, *, is_done: bool) -> None:
        decision = self.table.row_in_hand()
        if decision is not None and self._loaded is not None:
            self._open_side(self.outcome)
            self.outcome.open_end(decision, is_done=is_done, today=self._loaded.today)

    def _reopen(self) -> None:
        decision = self.table.row_in_hand()
        if decision is not None:
            self._do(partial(self._app.decisions.reopen, decision.id, decision.version))

    def _remove(self, rows: Sequence[DecisionRow]) -> None:
        for each in rows:
            self._do(partial(self._app.decisions.remove, each.id, each.version))

    def _menu(self, place: QPoint, rows: Sequence[DecisionRow]) -> None:
        if not rows:
            return
        decision = rows[0]
        menu = PlainMenu(self)
        menu.addAction(_("Edit"), lambda: self._open(decision))
        for each in (self.start, self.done, self.drop, self.reopen):
            menu.addAction(each.text(), each.click).setEnabled(each.isEnabled())
        menu.addSeparator()
        menu.addAction(_("Show the meeting"), lambda: self._context.go_to(OneMeeting(decision.meeting_id)))
        menu.addAction(_("Remove (typed by mistake)"), lambda: self._remove(rows))
        menu.popup(place)

    def _do(self, work: Callable[[], Any], on_refused: Callable[[Refusal], Any] | None = None) -> None:
        act(self._context, lambda _progress: work(), on_refused=on_refused, owner=self)

    # The next agenda

    def _ask_agenda(self) -> None:
        menu = self.carrying()
        if menu is None:
            self._context.notify(
                _("No meeting to come has open decisions of its body to follow up: create the meeting first."),
                kind="refused",
            )
            return
        menu.popup(self.carry.mapToGlobal(self.carry.rect().bottomLeft()))

    def carrying(self) -> QMenu | None:
        """The meetings to come whose agenda may begin with the open decisions of their body; None when none may."""
        return carrying_menu(self, self._loaded, self.choice.value(), self._carry) if self._loaded else None

    def _carry(self, meeting_id: int) -> None:
        self._do(partial(self._app.decisions.add_carried_over, meeting_id))

    # Room

    def _open_side(self, editor: Editor) -> None:
        self._side.setCurrentWidget(editor)
        self._side_card.show()
        self._lay_out()

    def _close_side(self) -> None:
        self._side_card.hide()
        self._lay_out()
        self.table.setFocus()

    def _lay_out(self) -> None:
        """An editor stands beside the list, or covers it where there is no room for both."""
        is_wide, has_side = self.width() >= _WIDE, not self._side_card.isHidden()
        for part in (self._list, self._filters):
            part.setVisible(is_wide or not has_side)
        self._steps.setVisible((is_wide or not has_side) and self._stack.currentIndex() == 0)
        self._side_card.setMinimumWidth(_SIDE_WIDTH if is_wide else 0)
        self._side_card.setMaximumWidth(_SIDE_WIDTH if is_wide else 16_777_215)
        room = self.width() - (_SIDE_WIDTH if has_side else 0)
        for key, least in (("body", _WIDE), ("horizon", _LARGE), ("reference", _ROOMY)):
            self.table.layout_of_columns.set_shown(key, room >= least)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()
