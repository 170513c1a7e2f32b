"""Track the decisions of one meeting or of all meetings until they are done, late ones first (CA-7)."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QPoint, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QPlainTextEdit, QStackedWidget, QWidget

from secretariat.application import Application
from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.core.text_normalization import search_key
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow
from secretariat.features.committees.ui.shared.person_field import CommitteePersonField
from secretariat.features.meetings.decisions.commands import SaveDecision
from secretariat.features.meetings.decisions.rows import DecisionRow
from secretariat.features.meetings.decisions.rules import HORIZON_LABELS, DecisionHorizon, DecisionState
from secretariat.features.meetings.routes import DecisionsRoute, MeetingRoute
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow
from secretariat.features.meetings.rules import MeetingState
from secretariat.features.meetings.ui.shared.decision_columns import build_decision_columns
from secretariat.features.meetings.voting.rows import ResolutionRow
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.list_export import ExportableList, build_exportable_list, preview_list_print
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, fill_layout, make_stack, row, with_accessible_name
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, EnumField, SearchField
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, make_centred_panel, wrap_in_card
from secretariat.ui.widgets.record_editor import RecordEditor
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.validated_form_grid import FormWidget


class ResponsibleField(CommitteePersonField):
    """Accept a known person or any free-text name."""

    def set_value(self, value: object) -> None:
        """Set the person in charge, accepting a plain string as free text."""
        if isinstance(value, str):
            self.setText(value)
        else:
            super().set_value(value)


class DecisionEditor(RecordEditor):
    """Edit a decision and emit a ``SaveDecision``.

    ``meeting_chosen`` requests the resolutions of the selected meeting.
    """

    meeting_chosen = Signal(int)

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._decision: DecisionRow | None = None
        self._today = date.today()
        self._resolutions: dict[int, ResolutionRow] = {}
        self._selected_resolution_id: int | None = None
        self._people: Sequence[CommitteePersonChoice] = ()
        self.meeting = ComboField()
        self.resolution = ComboField([(None, "—")])
        self.text = QPlainTextEdit()
        self.responsible = ResponsibleField()
        self.body = ComboField([(None, "")])
        form = FormWidget()
        form.add("meeting_id", _("Meeting"), self.meeting, required=True)
        form.add("resolution_id", _("Resolution"), self.resolution)
        form.add("text", _("Decision"), self.text, required=True)
        form.add("responsible", _("Person in charge"), self.responsible)
        form.add("due_on", pgettext("decision", "Due"), DateEdit(DateTense.COMING, today=lambda: self._today), 6)
        form.add("horizon", pgettext("decision", "Time frame"), EnumField(DecisionHorizon, HORIZON_LABELS), 6)
        form.add("body_id", _("Followed up by"), self.body)
        super().__init__(
            form, self._build_command, title=_("New decision"), verb=_("Save"), drafts=drafts, parent=parent
        )
        self.meeting.activated.connect(self._request_resolutions)
        self.resolution.activated.connect(self._on_resolution_selected)

    def open_decision(
        self,
        decision: DecisionRow | None,
        *,
        meetings: Sequence[MeetingRow],
        committees: Sequence[CommitteeRow],
        people: Sequence[CommitteePersonChoice],
        meeting_id: int | None,
        today: date,
    ) -> None:
        """Fill the form with a decision, or start a new one for ``meeting_id`` if ``decision`` is None."""
        self._decision, self._people, self._today = decision, people, today
        self.meeting.set_options(
            [(meeting.id, f"{format_short_date(meeting.held_on)} · {meeting.title}") for meeting in meetings]
        )
        self.meeting.setEnabled(decision is None)
        names = {body.id: body.name for body in committees}
        if decision is not None and decision.body_id is not None:
            names[decision.body_id] = decision.body
        self.body.set_options([(None, _("The committee that met")), *names.items()])
        self.responsible.set_choices(people)
        meeting_id = meeting_id or (meetings[0].id if meetings else None)
        values = dict.fromkeys(self.form.fields) | {"meeting_id": meeting_id, "horizon": DecisionHorizon.SHORT}
        if decision is not None:
            values = {key: getattr(decision, key) for key in self.form.fields}
            values |= {"responsible": self._find_responsible(decision), "resolution_id": None}  # resolutions load later
        self._selected_resolution_id = decision.resolution_id if decision is not None else None
        self.set_resolutions(())
        name = f"decision:{decision.id}" if decision else f"decision:new:{values['meeting_id']}"
        title = _("Edit the decision") if decision else _("New decision")
        self.begin(values, title=title, subtitle=decision.reference if decision else " ", draft_name=name)
        self._request_resolutions()
        if decision is None:
            self.text.setFocus()

    def set_resolutions(self, resolutions: Sequence[ResolutionRow]) -> None:
        """Fill the resolution drop-down with the resolutions of the selected meeting."""
        self._resolutions = {resolution.id: resolution for resolution in resolutions}
        self.resolution.set_options(
            [
                (None, _("None (decided without a vote)")),
                *(
                    (resolution.id, _("No. {number}: {title}", number=resolution.number, title=resolution.title))
                    for resolution in resolutions
                ),
            ]
        )
        self.resolution.set_value(
            self._selected_resolution_id if self._selected_resolution_id in self._resolutions else None
        )
        self.form.fields["resolution_id"].setVisible(bool(resolutions))

    def _find_responsible(self, decision: DecisionRow) -> CommitteePersonChoice | str:
        matches = (person for person in self._people if person.person_id == decision.person_id)
        return next(matches, decision.responsible)

    def _request_resolutions(self, _index: int = 0) -> None:
        meeting_id = self.meeting.value()
        if meeting_id is not None:
            self.meeting_chosen.emit(meeting_id)

    def _on_resolution_selected(self, _index: int = 0) -> None:
        """Copy the text of the selected resolution into the decision field if that field is empty."""
        self._selected_resolution_id = self.resolution.value()
        resolution = self._resolutions.get(self._selected_resolution_id or 0)
        if resolution is not None and not self.text.toPlainText().strip():
            self.text.setPlainText(resolution.text or resolution.title)

    def _build_command(self, values: dict[str, Any]) -> SaveDecision:
        person: CommitteePersonChoice | None = values.pop("responsible")
        decision = self._decision
        if decision is not None and not self._resolutions:
            values["resolution_id"] = decision.resolution_id  # the resolutions are not loaded yet
        return SaveDecision(
            **values,
            person_id=person.person_id if person else None,
            responsible="" if person else self.responsible.text().strip(),
            decision_id=decision.id if decision else None,
            version=decision.version if decision else None,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class EndDecision:
    """Hold the result of the outcome form: done or dropped, the date and a comment."""

    decision: DecisionRow
    is_done: bool
    outcome: str
    on: date | None


class OutcomeEditor(RecordEditor):
    """Ask for the outcome of a decision, or the reason to drop it, and emit an :class:`EndDecision`."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._decision: DecisionRow | None = None
        self._today = date.today()
        self._is_done = True
        form = FormWidget()
        self.outcome = QPlainTextEdit()
        form.add("on", _("Day"), DateEdit(DateTense.PAST, today=lambda: self._today), 6, required=True)
        self.outcome_field = form.add("outcome", _("What was achieved"), self.outcome)
        super().__init__(form, self._build_command, title=_("Done"), verb=_("Save"), drafts=drafts, parent=parent)

    def open_outcome(self, decision: DecisionRow, *, is_done: bool, today: date) -> None:
        """Prepare the form to mark a decision as done or, if ``is_done`` is false, as dropped."""
        self._decision, self._is_done, self._today = decision, is_done, today
        self.outcome_field.title.setText(_("What was achieved") if is_done else _("Reason for dropping it"))
        self.begin(
            {"on": today, "outcome": ""},
            title=_("Decision done") if is_done else _("Decision dropped"),
            subtitle=decision.reference,
            draft_name=f"decision-end:{decision.id}",
        )
        self.outcome.setFocus()

    def _build_command(self, values: dict[str, Any]) -> EndDecision:
        assert self._decision is not None
        return EndDecision(decision=self._decision, is_done=self._is_done, outcome=values["outcome"], on=values["on"])


@dataclass(frozen=True, slots=True, kw_only=True)
class LoadedDecisions:
    """Hold all decisions and the choices offered by the decision editor."""

    decisions: tuple[DecisionRow, ...]
    meetings: tuple[MeetingRow, ...]
    committees: tuple[CommitteeRow, ...]
    people: tuple[CommitteePersonChoice, ...]
    today: date


def load_decisions(app: Application) -> LoadedDecisions:
    """Load all decisions, with the meetings (latest first), committees and people that the editor offers."""
    today = app.clock.today(app.association.detail().time_zone)
    meetings = sorted(app.meetings.meetings(), key=lambda meeting: meeting.sort_key, reverse=True)
    return LoadedDecisions(
        decisions=app.decisions.decisions(),
        meetings=tuple(meetings),
        committees=app.committees.committees_in_use(),
        people=app.committees.person_choices(),
        today=today,
    )


_IN_PREPARATION = (MeetingState.DRAFT, MeetingState.CONVENED)


def build_carry_over_menu(
    parent: QWidget, loaded: LoadedDecisions, body_id: int | None, on_chosen: Callable[[int], None]
) -> QMenu | None:
    """Build a menu of the upcoming meetings that have open decisions to follow up, nearest first.

    Return None if there is no such meeting. ``on_chosen`` receives the meeting id.
    """
    menu = PlainMenu(parent)
    for meeting, count in _count_open_decisions_by_meeting(loaded, body_id):
        text = ngettext(
            "{date} · {title}: {count} decision",
            "{date} · {title}: {count} decisions",
            count,
            date=format_short_date(meeting.held_on),
            title=meeting.title,
        )
        menu.addAction(text, partial(on_chosen, meeting.id))
    return None if menu.isEmpty() else menu


def _count_open_decisions_by_meeting(loaded: LoadedDecisions, body_id: int | None) -> list[tuple[MeetingRow, int]]:
    counts = []
    for meeting in reversed(loaded.meetings):
        if meeting.is_past or meeting.state not in _IN_PREPARATION or body_id not in (None, meeting.body_id):
            continue
        count = sum(
            decision.is_open
            and decision.body_id == meeting.body_id
            and decision.meeting_id != meeting.id
            and decision.held_on <= meeting.held_on
            for decision in loaded.decisions
        )
        if count:
            counts.append((meeting, count))
    return counts


def build_decision_search_key(row: DecisionRow) -> str:
    """Return the normalized text that a search matches a decision against."""
    return search_key(row.reference, row.text, row.responsible, row.body, row.meeting, row.outcome)


OPEN, LATE, ALL = "open", "late", "all"
_SIDE_WIDTH = 420
_ROOMY, _WIDE, _LARGE = 700, 900, 1180


class DecisionsView(MeetingSubview):
    """List decisions with filters by state, committee, meeting and text. Editors open on the right."""

    pending_decision_id: int | None = None
    """Id of a decision found by a search, to select as soon as it is listed."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context, self._app = context, context.opened
        self._loaded: LoadedDecisions | None = None
        self._meeting: tuple[int, str] | None = None
        self._after_load: Callable[[], None] | None = None
        self.carry_over_button = button(_("Add to the next agenda…"), icon="calendar", on=self._show_carry_over_menu)
        self.add = button(_("New decision"), "primary", icon="plus", on=self.new_decision)
        self.print_button = button(_("Print…"), icon="printer", on=self.print_list)
        super().__init__(_("Decisions"), self.carry_over_button, self.print_button, self.add, parent=parent)
        self.context = context
        self._live = LiveQuery(self, context, load_decisions, self._on_loaded)
        self._build_list()
        self.editor, self.outcome = DecisionEditor(context.drafts), OutcomeEditor(context.drafts)
        self._side = QStackedWidget()
        for editor in (self.editor, self.outcome):
            self._side.addWidget(editor)
            editor.closed.connect(self._close_side)
        self._side_card = wrap_in_card(self._side)
        self._side_card.hide()
        self.start = button(_("Begin"), icon="play", on=self._start)
        self.done = button(
            _("Done…"), icon="check", on=lambda: self._open_outcome_editor(is_done=True), needs=Permission.SECRETARIAT
        )
        self.drop = button(
            _("Drop…"), icon="x", on=lambda: self._open_outcome_editor(is_done=False), needs=Permission.SECRETARIAT
        )
        self.reopen = button(_("Take up again"), icon="undo", on=self._reopen)
        self._action_bar = Panel("window", margins=(0,), spacing=0)
        self._action_bar.add(row(self.start, self.done, self.drop, self.reopen, None))
        fill_layout(self.body, self._filters, (row((self._list, 1), self._side_card, spacing=16), 1), self._action_bar)
        self._connect_signals()
        self._update_buttons(None)

    def _build_list(self) -> None:
        self.chips = ChipBar()
        self.chips.add_state(OPEN, pgettext("decisions", "Open"), 0, checked=True)
        self.chips.add_state(LATE, _("Late"), 0)
        self.chips.add_state(ALL, pgettext("decisions", "All"), 0)
        self.meeting_chip = self.chips.add_field("meeting", _("Meeting"))
        self.committee_filter = with_accessible_name(ComboField([(None, _("All bodies"))]), _("Body"), min_width=190)
        self.search = SearchField(_("Decision, person…"), widths=(190, 216))
        self.model = RowTableModel(build_decision_columns(), search=build_decision_search_key)
        self.table = RowTableView(self.model, row_height=46, name=_("Decisions"))
        self.empty = EmptyState("checkcircle", _("No decisions found"), "")
        self._stack = make_stack(self.table, make_centred_panel(self.empty))
        self._list = wrap_in_card(self._stack)
        self._filters = Panel("window", margins=(0,), spacing=8)
        self._filters.add(row(self.chips, None), row(self.committee_filter, self.search, None))
        self.chips.chosen.connect(lambda _key: self._apply_filters())
        self.meeting_chip.removed.connect(lambda: self.show_meeting(None))
        self.meeting_chip.clicked.connect(lambda: self.show_meeting(None))
        self.committee_filter.currentIndexChanged.connect(lambda _index: self._apply_filters())
        self.search.connect_table(self.table)
        self.table.current_changed.connect(self._update_buttons)

    def _connect_signals(self) -> None:
        self.table.activated_row.connect(self._open_editor)
        self.table.edit_requested.connect(self._open_editor)
        self.table.remove_requested.connect(self._remove)
        self.table.menu_requested.connect(self._show_context_menu)
        self.editor.meeting_chosen.connect(self._load_resolutions)
        self.editor.recorded.connect(self._save)
        self.outcome.recorded.connect(self._save_outcome)

    # Called by the window

    def go_to(self, route: Route) -> None:
        """Show the decisions of all meetings, or only the late ones."""
        if isinstance(route, DecisionsRoute) and route.only_late:
            self.show_late()

    def activate(self) -> None:
        if self._side_card.isHidden():
            self.table.setFocus()

    def search_field(self) -> SearchField:
        return self.search

    @needs(Permission.SECRETARIAT)
    def new_record(self) -> None:
        self._live.call_when_loaded(self.new_decision)

    def get_exportable_list(self) -> ExportableList:
        return build_exportable_list(self.table)

    def on_escape(self) -> None:
        self.close_editor()

    # Called by the meetings page

    def show_meeting(self, detail: MeetingDetail | None) -> None:
        """Show the decisions of one meeting, or of all meetings if ``detail`` is None."""
        self._meeting = (detail.id, detail.reference) if detail is not None else None
        if detail is not None:
            self.committee_filter.set_value(None)
            self.chips.chip(ALL).setChecked(True)
        self.load()

    def load(self) -> None:
        """Reload the decisions in the background."""
        self._live.set_query(load_decisions, self._on_loaded)

    def show_late(self) -> None:
        """Show the late decisions of all meetings."""
        self.chips.chip(LATE).setChecked(True)
        self.show_meeting(None)

    def print_list(self) -> None:
        """Open a print preview of the listed decisions."""
        preview_list_print(self._context, self, build_exportable_list(self.table))

    @needs(Permission.SECRETARIAT)
    def new_decision(self) -> None:
        """Open the editor for a new decision of the meeting shown, or else of the last meeting held."""
        self._open_editor(None)

    @needs(Permission.SECRETARIAT)
    def start_follow_up(self, detail: MeetingDetail) -> None:
        """Show the decisions of a meeting, then open the editor for a new one to follow up a resolution."""
        self._after_load = self.new_decision
        self.show_meeting(detail)

    def close_editor(self) -> bool:
        """Close the side editor, keeping its draft. Return False if none is open."""
        if self._side_card.isHidden():
            return False
        editor = self._side.currentWidget()
        assert isinstance(editor, RecordEditor)
        editor.close_keeping()
        return True

    # Display

    def _on_loaded(self, loaded: LoadedDecisions) -> None:
        self._loaded = loaded
        chosen = self.committee_filter.value()
        self.committee_filter.blockSignals(True)
        self.committee_filter.set_options(
            [(None, _("All bodies")), *((body.id, body.name) for body in loaded.committees)]
        )
        self.committee_filter.set_value(chosen)
        self.committee_filter.blockSignals(False)
        self._apply_filters()
        if self.pending_decision_id is not None and self.table.select_id(self.pending_decision_id):
            self.pending_decision_id = None
        callback, self._after_load = self._after_load, None
        if callback is not None:
            callback()

    def _apply_filters(self) -> None:
        if self._loaded is None:
            return
        body_id = self.committee_filter.value()
        meeting_id = self._meeting[0] if self._meeting is not None else None
        decisions = [
            decision
            for decision in self._loaded.decisions
            if body_id in (None, decision.body_id) and meeting_id in (None, decision.meeting_id)
        ]
        rows_by_filter = {
            OPEN: [decision for decision in decisions if decision.is_open],
            LATE: [decision for decision in decisions if decision.is_late],
            ALL: decisions,
        }
        self.chips.set_counts({key: len(rows) for key, rows in rows_by_filter.items()})
        self.meeting_chip.set_value(self._meeting[1] if self._meeting is not None else "")
        self.chips.show_field("meeting", self._meeting is not None)
        rows = rows_by_filter[self.chips.current()]
        self.model.replace(rows)
        if rows and self.table.current_row() is None:
            self.table.select_id(rows[0].id)
        self.table.setAccessibleName(self._format_list_title())
        self._stack.setCurrentIndex(0 if rows else 1)
        self._lay_out()
        self.print_button.setEnabled(bool(rows))
        if not rows:
            self._update_empty_state()
        late = len(rows_by_filter[LATE])
        self.header.set_texts(
            _("Decisions"),
            ngettext("{count} decision is overdue", "{count} decisions are overdue", late)
            if late
            else _("No overdue decisions"),
        )
        self._update_buttons(self.table.current_row())

    def _update_empty_state(self) -> None:
        assert self._loaded is not None
        if self._loaded.decisions and (self.chips.current() != ALL or self._meeting or self.committee_filter.value()):
            self.empty.set_texts(_("No decisions found"), _("Change the filter to see the others."))
        else:
            self.empty.set_texts(
                _("No decision yet"), _("Record decisions with a person in charge and a due date to follow them up.")
            )
        self.empty.set_actions([button(_("New decision"), on=self.new_decision)])

    def _format_list_title(self) -> str:
        """Format the title of the printed list, e.g. « Décisions en retard — Conseil d’administration »."""
        titles = {OPEN: _("Open decisions"), LATE: _("Late decisions"), ALL: _("Decisions")}
        scope = (
            self._meeting[1]
            if self._meeting
            else self.committee_filter.currentText()
            if self.committee_filter.value()
            else ""
        )
        return " — ".join(filter(None, (titles[self.chips.current()], scope)))

    # Action buttons

    def _update_buttons(self, decision: DecisionRow | None) -> None:
        """Enable the buttons for the state changes that the current decision allows."""
        state = decision.state if decision is not None else None
        is_open = decision is not None and decision.is_open
        self.start.setEnabled(state is DecisionState.TO_DO)
        self.done.setEnabled(is_open)
        self.drop.setEnabled(is_open)
        self.reopen.setEnabled(decision is not None and not is_open)

    # Editing

    @needs(Permission.SECRETARIAT)
    def _open_editor(self, decision: DecisionRow | None) -> None:
        loaded = self._loaded
        if loaded is None:
            return
        if not loaded.meetings:
            self._context.notify(_("A decision belongs to a meeting. Create the meeting first."), kind="refused")
            return
        last_held_id = next((meeting.id for meeting in loaded.meetings if meeting.held_on <= loaded.today), None)
        self._open_side(self.editor)
        self.editor.open_decision(
            decision,
            meetings=loaded.meetings,
            committees=loaded.committees,
            people=loaded.people,
            meeting_id=self._meeting[0] if self._meeting is not None else last_held_id,
            today=loaded.today,
        )

    def _load_resolutions(self, meeting_id: int) -> None:
        act(
            self._context,
            lambda _p: self._app.voting.resolutions(meeting_id),
            on_done=lambda rows: self._on_resolutions_loaded(meeting_id, rows),
            owner=self,
        )

    def _on_resolutions_loaded(self, meeting_id: int, rows: Any) -> None:
        if self.editor.meeting.value() == meeting_id:
            self.editor.set_resolutions(rows)

    def _save(self, command: SaveDecision) -> None:
        self.editor.execute_command(self._context, command, self._app.decisions.save_decision)

    def _save_outcome(self, end: EndDecision) -> None:
        decision, service = end.decision, self._app.decisions
        step = service.close if end.is_done else service.drop
        self.outcome.execute_command(
            self._context, end, lambda _end: step(decision.id, end.outcome, end.on, decision.version)
        )

    # State changes

    @needs(Permission.SECRETARIAT)
    def _start(self) -> None:
        decision = self.table.select_action_row()
        if decision is not None:
            self._run_action(partial(self._app.decisions.start, decision.id, decision.version))

    @needs(Permission.SECRETARIAT)
    def _open_outcome_editor(self, *, is_done: bool) -> None:
        decision = self.table.select_action_row()
        if decision is not None and self._loaded is not None:
            self._open_side(self.outcome)
            self.outcome.open_outcome(decision, is_done=is_done, today=self._loaded.today)

    @needs(Permission.SECRETARIAT)
    def _reopen(self) -> None:
        decision = self.table.select_action_row()
        if decision is not None:
            self._run_action(partial(self._app.decisions.reopen, decision.id, decision.version))

    @needs(Permission.SECRETARIAT)
    def _remove(self, rows: Sequence[DecisionRow]) -> None:
        for decision in rows:
            self._run_action(partial(self._app.decisions.remove, decision.id, decision.version))

    def _show_context_menu(self, position: QPoint, rows: Sequence[DecisionRow]) -> None:
        if not rows:
            return
        decision = rows[0]
        menu = PlainMenu(self)
        menu.addAction(_("Edit"), lambda: self._open_editor(decision), needs=Permission.SECRETARIAT)
        for action_button in (self.start, self.done, self.drop, self.reopen):
            menu.addAction(action_button.text(), action_button.click).setEnabled(action_button.isEnabled())
        menu.addSeparator()
        menu.addAction(_("Show the meeting"), lambda: self._context.go_to(MeetingRoute(decision.meeting_id)))
        menu.addAction(_("Remove (typed by mistake)"), lambda: self._remove(rows), needs=Permission.SECRETARIAT)
        menu.popup(position)

    def _run_action(self, work: Callable[[], Any], on_refused: Callable[[UserError], Any] | None = None) -> None:
        act(self._context, lambda _progress: work(), on_refused=on_refused, owner=self)

    # Carrying decisions over to the next agenda

    @needs(Permission.SECRETARIAT)
    def _show_carry_over_menu(self) -> None:
        menu = self.build_next_agenda_menu()
        if menu is None:
            self._context.notify(
                _("No upcoming meeting can follow up these decisions. Create the next meeting first."),
                kind="refused",
            )
            return
        menu.popup(self.carry_over_button.mapToGlobal(self.carry_over_button.rect().bottomLeft()))

    def build_next_agenda_menu(self) -> QMenu | None:
        """Build a menu of the upcoming meetings whose agenda can take over their committee's open decisions.

        Return None if there is no such meeting.
        """
        return (
            build_carry_over_menu(self, self._loaded, self.committee_filter.value(), self._carry_over)
            if self._loaded
            else None
        )

    @needs(Permission.SECRETARIAT)
    def _carry_over(self, meeting_id: int) -> None:
        self._run_action(partial(self._app.decisions.add_follow_up_item, meeting_id))

    # Layout

    def _open_side(self, editor: RecordEditor) -> None:
        self._side.setCurrentWidget(editor)
        self._side_card.show()
        self._lay_out()

    def _close_side(self) -> None:
        self._side_card.hide()
        self._lay_out()
        self.table.setFocus()

    def _lay_out(self) -> None:
        """Place the editor beside the list, or in place of it if the view is too narrow for both."""
        is_wide, has_side = self.width() >= _WIDE, not self._side_card.isHidden()
        for part in (self._list, self._filters):
            part.setVisible(is_wide or not has_side)
        self._action_bar.setVisible((is_wide or not has_side) and self._stack.currentIndex() == 0)
        self._side_card.setMinimumWidth(_SIDE_WIDTH if is_wide else 0)
        self._side_card.setMaximumWidth(_SIDE_WIDTH if is_wide else 16_777_215)
        list_width = self.width() - (_SIDE_WIDTH if has_side else 0)
        for key, min_width in (("body", _WIDE), ("horizon", _LARGE), ("reference", _ROOMY)):
            self.table.column_layout.set_shown(key, list_width >= min_width)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()
