"""Show the header of the minutes editor: the meeting, the four workflow states and the next action."""

from __future__ import annotations

from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtGui import QFontMetrics

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_day_month
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.minute_book.rows import ApprovalRow, ApprovingMeeting
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules import LOCKED_MINUTES, MinutesState
from secretariat.features.meetings.ui.labels_and_status_pills import format_short_title
from secretariat.features.meetings.ui.minutes.signing import MinutesWorkflow
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import Pill, button, column, icon_button, label, row, set_shown
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.stepper_and_timeline import ProgressStep, ProgressStepper, StepState

_STEP_WIDTH, _STEP_PADDING = 136, 42


def format_approving_meeting(meeting: MeetingDetail, later: ApprovingMeeting | None) -> str:
    """Name the later meeting that approves the minutes, e.g. « l’AG 2028 » or « la prochaine réunion »."""
    if meeting.kind in ASSEMBLIES:
        if later is not None and later.held_on.year == meeting.held_on.year:
            return _("the general assembly of {date}", date=format_short_day_month(later.held_on))
        return _("the {year} general assembly", year=later.held_on.year) if later else _("the next general assembly")
    return (
        _("the meeting of {date}", date=format_short_day_month(later.held_on, meeting.today))
        if later
        else _("the next meeting")
    )


def build_minutes_steps(meeting: MeetingDetail, approval: ApprovalRow) -> tuple[ProgressStep, ...]:
    """Build the progress steps of minutes: draft, signed, approved (if the statutes require it) and sealed."""
    is_locked, today = approval.state in LOCKED_MINUTES, meeting.today
    next_step = approval.next_step if is_locked else MinutesState.DRAFT

    def build_step(state: MinutesState, name: str, detail: str, is_done: bool) -> ProgressStep:
        step_state: StepState = "done" if is_done else "current" if state is next_step else "later"
        return ProgressStep(key=state, name=name, detail=detail, state=step_state)

    held = _("meeting held on {date}", date=format_short_day_month(meeting.held_on))
    steps = [build_step(MinutesState.DRAFT, _("Draft"), held, is_locked)]
    if is_locked:
        signed = _("on {date}", date=format_short_day_month(approval.signed_on, today)) if approval.signed_on else ""
        steps.append(build_step(MinutesState.SIGNED, pgettext("minutes", "Signed"), signed, True))
    else:
        steps.append(build_step(MinutesState.SIGNED, pgettext("minutes", "Sign"), _("2 signatures"), False))
    if approval.approved_on is not None:
        approved = _("on {date}", date=format_short_day_month(approval.approved_on, today))
        steps.append(build_step(MinutesState.APPROVED, pgettext("minutes", "Approved"), approved, True))
    elif approval.asks_approval and not approval.seals:
        later = approval.approving
        when = (
            _("at {meeting}", meeting=format_approving_meeting(meeting, later))
            if meeting.kind in ASSEMBLIES
            else (_("on {date}", date=format_short_day_month(later.held_on, today)) if later else _("afterwards"))
        )
        steps.append(build_step(MinutesState.APPROVED, pgettext("minutes", "Approve"), when, False))
    if approval.seals:
        number = _("no. {number}", number=approval.seals[0].number)
        steps.append(build_step(MinutesState.SEALED, pgettext("minutes", "Sealed"), number, True))
    else:
        steps.append(build_step(MinutesState.SEALED, _("Seal"), _("in the minute book"), False))
    return tuple(steps)


class MinutesHeader(Panel):
    """Show the title, progress and main buttons of the minutes. The view adds its own buttons to ``tools``.

    ``left`` fires when the user goes back; ``missing_requested`` asks to show the first missing item.
    """

    left = Signal()
    missing_requested = Signal()

    def __init__(self, context: UiContext, workflow: MinutesWorkflow) -> None:
        super().__init__("surface", margins=(16, 8, 24, 8))
        self._context = context
        self._detail: MeetingDetail | None = None
        self._approval: ApprovalRow | None = None
        self._is_narrow = False
        self.workflow = workflow
        self.workflow.missing_requested.connect(self.missing_requested)
        self._live = LiveQuery(self, context)
        self.back = icon_button("back", _("Back to the meeting"), on=self.left.emit, key="Esc", kind="secondary")
        self.title, self.subtitle, self.pill = label(_("Minutes"), "title"), ElidedLabel("", "small"), Pill()
        self.rail = ProgressStepper()
        self.rail.chosen.connect(self._on_step_clicked)
        self.tools = row()
        self.pdf = button(_("PDF"), icon="file", on=self.workflow.show_pdf)
        self.word = button(_("Word"), on=self.workflow.export_word)
        self.review = button(
            _("Send for review"), icon="send", on=self.workflow.send_for_review, tip=_("Send for review")
        )
        self.review.setAccessibleName(_("Send for review"))
        self.sign = button(
            _("Have signed"), "primary", icon="sign", on=partial(self.workflow.advance_to, MinutesState.SIGNED)
        )
        self.seal = button(
            _("Seal…"), "primary", icon="lock", on=partial(self.workflow.advance_to, MinutesState.SEALED)
        )
        titles = column(row(self.title, self.pill, None, spacing=10), self.subtitle, spacing=0)
        actions = row(None, self.tools, self.review, self.pdf, self.word, self.sign, self.seal)
        self.add(row(self.back, (titles, 1), self.rail, (actions, 1), spacing=12))
        self._lay_out()

    def open_meeting(self, meeting: MeetingDetail) -> None:
        """Show or refresh the header for the minutes of a meeting."""
        is_other, self._detail = self._detail is None or self._detail.id != meeting.id, meeting
        self.subtitle.setText(f"{format_short_title(meeting)} · {meeting.reference}")
        if is_other:
            self._approval = None
            self._live.set_query(lambda app: app.minute_book.approval(meeting.id), self._show)
        self._lay_out()

    def set_narrow(self, is_narrow: bool) -> None:
        """Replace the progress steps with a pill of the current state when the view is narrow."""
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            self._lay_out()

    def _show(self, approval: ApprovalRow) -> None:
        self._approval = approval
        self._lay_out()

    def _lay_out(self) -> None:
        meeting, approval = self._detail, self._approval
        state = approval.state if approval else meeting.minutes_state if meeting else MinutesState.DRAFT
        is_locked, next_step = state in LOCKED_MINUTES, approval.next_step if approval else None
        steps = build_minutes_steps(meeting, approval) if meeting and approval else ()
        self.rail.set_steps(steps)
        small = QFontMetrics(theme.current().font("small"))
        widest = max((small.horizontalAdvance(rail_step.detail) for rail_step in steps), default=0)
        self.rail.setFixedWidth(max(_STEP_WIDTH, widest + _STEP_PADDING) * len(steps))
        set_shown(self.rail, not self._is_narrow)
        set_shown(self.subtitle, not self._is_narrow)
        state_text = capitalise_first(_(state.label)) if is_locked else _("Draft")
        self.pill.set_state(
            state_text if self._is_narrow else "", "ok" if is_locked else "info", "done" if is_locked else ""
        )
        self.pdf.setText(_("Signed PDF") if is_locked else _("PDF"))
        for export_button in (self.pdf, self.word):
            set_shown(export_button, is_locked or not self._is_narrow)
        self.review.setText("" if self._is_narrow else _("Send for review"))
        set_shown(self.review, not is_locked)
        for action_button, step in ((self.sign, MinutesState.SIGNED), (self.seal, MinutesState.SEALED)):
            set_shown(action_button, next_step is step)

    def _on_step_clicked(self, key: str) -> None:
        """Start the clicked step if it is the next one; else show the signed PDF or explain the order of steps."""
        if (approval := self._approval) is None:
            return
        if key == approval.next_step:
            self.workflow.advance_to(MinutesState(key))
        elif key == MinutesState.SIGNED and approval.state in LOCKED_MINUTES:
            self.workflow.show_pdf()
        elif key in (MinutesState.APPROVED, MinutesState.SEALED) and approval.state is not MinutesState.SEALED:
            self._context.notify(
                _("Minutes are signed, approved by the next meeting, then sealed.")
                if approval.asks_approval
                else _("Minutes are signed, then sealed.")
            )
