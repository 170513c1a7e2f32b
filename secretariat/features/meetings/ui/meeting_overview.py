"""Show the overview of one meeting: title, progress steps, agenda, documents, statute checks and quorum."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QStackedWidget, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import MeetingStep
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.planning.rows import AgendaSuggestion, MeetingPlan
from secretariat.features.meetings.rows import MeetingDetail, RollDetail
from secretariat.features.meetings.rules import LOCKED_MINUTES, MeetingState
from secretariat.features.meetings.ui import labels_and_status_pills
from secretariat.features.meetings.ui.agenda_list_card import AgendaCard
from secretariat.features.meetings.ui.documents_checks_deadlines_cards import (
    DocumentsCard,
    MeetingDeadlinesCard,
    StatuteChecksCard,
)
from secretariat.features.meetings.ui.quorum_card import MeetingQuorumCard
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    column,
    divider_line,
    fill_layout,
    icon_button,
    row,
    set_layout_spacing,
)
from secretariat.ui.widgets.layout_containers import PageHeader, Panel, ScrollColumn
from secretariat.ui.widgets.stepper_and_timeline import ProgressStepper

RIGHT_WIDTH = 352
SIDE_WIDTH = 440
_STACKED_BELOW = 820


class MeetingView(QFrame):
    """Show one meeting, and emit a signal for each action that the user requests."""

    main_requested = Signal(str)
    documents_requested = Signal(QWidget)
    more_requested = Signal(QWidget)
    step_requested = Signal(str)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self.detail: MeetingDetail | None = None
        self.roll: RollDetail | None = None
        self.plan: MeetingPlan | None = None
        self._main_step = MeetingStep.CONVENE
        self.pill = Pill()
        self.documents_button = button(
            _("Documents"), icon="file", on=lambda: self.documents_requested.emit(self.documents_button)
        )
        self.main = button(_("Convene"), "primary", icon="send", on=lambda: self.main_requested.emit(self._main_step))
        self.more = icon_button(
            "more", _("Other actions"), on=lambda: self.more_requested.emit(self.more), kind="secondary"
        )
        self.header = PageHeader("", "", self.more, self.documents_button, self.main)
        self.header.beside.insertWidget(1, self.pill)
        self.rail = ProgressStepper()
        self.rail.chosen.connect(self.step_requested)
        head = Panel("surface", margins=(20, 12, 20, 12), spacing=14)
        head.add(self.header, self.rail)
        self.agenda, self.documents = AgendaCard(), DocumentsCard()
        self.planning = MeetingDeadlinesCard()
        self.rules, self.quorum = StatuteChecksCard(), MeetingQuorumCard()
        left = Panel("window", margins=(0,), spacing=12)
        left.add(self.agenda, self.documents, self.planning, None)
        self.summary_panel = Panel("window", margins=(0,), spacing=12)
        self.summary_panel.add(self.rules, self.quorum, None)
        self.right = self.summary_panel
        body = Panel("window", margins=(20, 12, 20, 16), spacing=0)
        self._columns = QBoxLayout(QBoxLayout.Direction.LeftToRight)
        set_layout_spacing(self._columns, spacing=16)
        fill_layout(self._columns, (left, 1), self.right)
        body.add(self._columns)
        self.side = QStackedWidget()
        self.side.setFixedWidth(SIDE_WIDTH)
        self._edge = divider_line(vertical=True)
        self._scroller = ScrollColumn(body)
        self.setLayout(
            column(head, divider_line(), (row((self._scroller, 1), self._edge, self.side, spacing=0), 1), spacing=0)
        )
        self.right.setFixedWidth(RIGHT_WIDTH)
        self.show_side(None)

    def show_meeting(
        self,
        detail: MeetingDetail,
        roll: RollDetail,
        plan: MeetingPlan | None = None,
        suggestions: tuple[AgendaSuggestion, ...] = (),
    ) -> None:
        """Show or refresh a meeting with its roll, deadlines and agenda suggestions."""
        self.detail, self.roll, self.plan = detail, roll, plan
        self._update_header()
        spec = labels_and_status_pills.build_meeting_state_pill(detail)
        self.pill.set_state(spec.text, spec.tone, spec.sign)
        self.rail.set_steps(labels_and_status_pills.build_meeting_steps(detail))
        self.agenda.show_detail(detail)
        is_coming = detail.state in (MeetingState.DRAFT, MeetingState.CONVENED) and detail.held_on >= detail.today
        self.agenda.show_suggestions(suggestions if is_coming and detail.first_meeting_id is None else ())
        self.documents.show_documents(detail.documents)
        self.planning.show_plan(plan if is_coming else None)
        self.rules.show_detail(detail, plan if is_coming else None)
        self.quorum.show_roll(detail, roll)
        self.quorum.roll.setVisible(detail.kind in ASSEMBLIES)
        self._update_main_button(detail)

    def _update_main_button(self, detail: MeetingDetail) -> None:
        """Set the primary button to the meeting's next step."""
        if detail.state is MeetingState.CANCELLED:
            self._main_step = MeetingStep.CONVENE
            self.main.setText(_("Tell those who were convened"))
            was_announced = detail.convened_on is not None or detail.issued_count > 0
            self.main.setVisible(was_announced and detail.held_on >= detail.today)
            return
        second = self.plan.second if self.plan is not None else None
        if second is not None and second.meeting_id is None:
            self._main_step = MeetingStep.SECOND
            self.main.setText(_("Call a second meeting"))
            self.main.show()
            return
        if detail.state is MeetingState.OPEN:
            self._main_step = MeetingStep.SITTING
            self.main.setText(_("Resume the sitting"))
            self.main.show()
            return
        is_held = detail.held_on < detail.today or detail.state in (MeetingState.CLOSED, MeetingState.QUORUM_FAILED)
        if is_held:
            is_written = detail.minutes_state in LOCKED_MINUTES
            self._main_step, text = MeetingStep.MINUTES, _("Read the minutes") if is_written else _("Write the minutes")
        elif detail.held_on == detail.today:
            self._main_step, text = MeetingStep.SITTING, _("Open the sitting")
        elif detail.sending_id:
            self._main_step, text = MeetingStep.CONVENE, _("Follow the sending")
        elif detail.sending_progress is not None:
            text = _("Note the sending") if detail.sending_progress.to_note else _("See the sending")
            self._main_step = MeetingStep.REGISTER
        elif detail.state is MeetingState.DRAFT:
            self._main_step, text = MeetingStep.CONVENE, _("Convene")
        elif detail.unconvened:
            count = len(detail.unconvened)
            self._main_step, text = (
                MeetingStep.CONVENE,
                ngettext("Convene {count} member", "Convene {count} members", count),
            )
        elif detail.statutes.proxies_allowed:
            self._main_step, text = MeetingStep.PROXIES, _("Proxies")
        else:
            self._main_step, text = MeetingStep.ATTEND, _("Sign in")
        self.main.setText(text)
        self.main.show()

    def show_side(self, widget: QWidget | None) -> None:
        """Show an editor on the right in place of the rules and quorum cards. None restores the cards."""
        if widget is not None:
            if self.side.indexOf(widget) < 0:
                self.side.addWidget(widget)
            self.side.setCurrentWidget(widget)
        self.side.setVisible(widget is not None)
        self._edge.setVisible(widget is not None)
        self.right.setVisible(widget is None)
        self._update_side_layout()

    @property
    def _is_narrow(self) -> bool:
        return self.width() < _STACKED_BELOW

    def _update_header(self) -> None:
        detail = self.detail
        if detail is not None:
            title = labels_and_status_pills.format_short_title(detail) if self._is_narrow else detail.title
            self.header.set_texts(
                title, labels_and_status_pills.format_date_and_venue(detail, is_short=self._is_narrow)
            )
            count = str(len(detail.documents) or "")
            full_label = "  ".join(filter(None, (_("Documents"), count)))
            self.documents_button.setText(count if self._is_narrow else full_label)  # leave space for the title
            self.documents_button.setAccessibleName(full_label)
            self.documents_button.setToolTip(full_label)

    def _update_side_layout(self) -> None:
        """Let the editor replace the overview in a narrow window, and place it alongside in a wide one."""
        has_side = not self.side.isHidden()
        self._scroller.setVisible(not (has_side and self._is_narrow))
        self.side.setMaximumWidth(16_777_215 if self._is_narrow else SIDE_WIDTH)
        self.side.setMinimumWidth(0 if self._is_narrow else SIDE_WIDTH)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adapt the header and cards to the width, stacking the columns when narrow."""
        super().resizeEvent(event)
        self.documents.set_narrow(self._is_narrow)
        is_narrow = self._is_narrow
        self._update_header()
        self._update_side_layout()
        wanted = QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight
        if self._columns.direction() != wanted:
            self._columns.setDirection(wanted)
            self.right.setMinimumWidth(0 if is_narrow else RIGHT_WIDTH)
            self.right.setMaximumWidth(16_777_215 if is_narrow else RIGHT_WIDTH)
