"""Above the minutes: which they are, their four states, and the next step."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import Signal
from PySide6.QtGui import QFontMetrics

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.formats import day_month
from secretariat.base.i18n import _, pgettext
from secretariat.meetings.phrases import capitalised
from secretariat.meetings.register.rows import ApprovalRow, LaterMeeting
from secretariat.meetings.rows import MeetingSheet
from secretariat.meetings.rules import LOCKED_MINUTES, MinutesState
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.meetings.minutes_course import MinutesCourse
from secretariat.ui.meetings.words import short_title
from secretariat.ui.widgets.basics import Pill, button, column, icon_button, label, row, set_shown
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.steps import Step, StepsRail, StepState

if TYPE_CHECKING:
    from secretariat.ui.meetings.minutes import MinutesView

_STEP_WIDTH, _BESIDE_DETAIL = 136, 42


def later_name(sheet: MeetingSheet, later: LaterMeeting | None) -> str:
    """« l’AG 2028 », « la réunion du 14 sept. », « la prochaine réunion »."""
    if sheet.kind in ASSEMBLIES:
        if later is not None and later.held_on.year == sheet.held_on.year:
            return _("the GM of {date}", date=day_month(later.held_on))
        return _("the {year} GM", year=later.held_on.year) if later else _("the next GM")
    return _("the meeting of {date}", date=day_month(later.held_on, sheet.today)) if later else _("the next meeting")


def steps_of(sheet: MeetingSheet, approval: ApprovalRow) -> tuple[Step, ...]:
    """Draft, signed, approved where the statutes ask for it, sealed."""
    is_locked, today = approval.state in LOCKED_MINUTES, sheet.today
    following = approval.next_step if is_locked else MinutesState.DRAFT

    def step(state: MinutesState, name: str, detail: str, is_done: bool) -> Step:
        where: StepState = "done" if is_done else "current" if state is following else "later"
        return Step(key=state, name=name, detail=detail, state=where)

    held = _("sitting of {date}", date=day_month(sheet.held_on))
    steps = [step(MinutesState.DRAFT, _("Draft"), held, is_locked)]
    if is_locked:
        signed = _("on {date}", date=day_month(approval.signed_on, today)) if approval.signed_on else ""
        steps.append(step(MinutesState.SIGNED, pgettext("minutes", "Signed"), signed, True))
    else:
        steps.append(step(MinutesState.SIGNED, pgettext("minutes", "Sign"), _("2 signatures"), False))
    if approval.approved_on is not None:
        approved = _("on {date}", date=day_month(approval.approved_on, today))
        steps.append(step(MinutesState.APPROVED, pgettext("minutes", "Approved"), approved, True))
    elif approval.asks_approval and not approval.seals:
        later = approval.approving
        when = (
            _("at {meeting}", meeting=later_name(sheet, later))
            if sheet.kind in ASSEMBLIES
            else (_("on {date}", date=day_month(later.held_on, today)) if later else _("afterwards"))
        )
        steps.append(step(MinutesState.APPROVED, pgettext("minutes", "Approve"), when, False))
    if approval.seals:
        number = _("no. {number}", number=approval.seals[0].number)
        steps.append(step(MinutesState.SEALED, pgettext("minutes", "Sealed"), number, True))
    else:
        steps.append(step(MinutesState.SEALED, _("Seal"), _("in the register"), False))
    return tuple(steps)


class MinutesHeader(Panel):
    """``left`` when the user goes back, ``missing_asked`` for the first thing that is missing.

    The view puts buttons of its own into ``tools``.
    """

    left = Signal()
    missing_asked = Signal()

    def __init__(self, context: UiContext, view: MinutesView) -> None:
        super().__init__("surface", margins=(16, 8, 24, 8))
        self._context, self._view = context, view
        self._sheet: MeetingSheet | None = None
        self._approval: ApprovalRow | None = None
        self._is_narrow = False
        self.course = MinutesCourse(context, view)
        self.course.missing_asked.connect(self.missing_asked)
        self._live = Live(self, context)
        self.back = icon_button("back", _("Back to the meeting"), on=self.left.emit, key="Esc", kind="secondary")
        self.title, self.subtitle, self.pill = label(_("Minutes"), "title"), ElidedLabel("", "small"), Pill()
        self.rail = StepsRail()
        self.rail.chosen.connect(self._choose)
        self.tools = row()
        self.pdf = button(_("PDF"), icon="file", on=self.course.show_pdf)
        self.sign = button(_("Have signed"), "primary", icon="sign", on=lambda: self.course.go(MinutesState.SIGNED))
        self.seal = button(_("Seal…"), "primary", icon="lock", on=lambda: self.course.go(MinutesState.SEALED))
        named = column(row(self.title, self.pill, None, spacing=10), self.subtitle, spacing=0)
        actions = row(None, self.tools, self.pdf, self.sign, self.seal)
        self.add(row(self.back, (named, 1), self.rail, (actions, 1), spacing=12))
        self._lay_out()

    def open_meeting(self, sheet: MeetingSheet) -> None:
        """Show the minutes of a meeting, or what became of the same one."""
        is_other, self._sheet = self._sheet is None or self._sheet.id != sheet.id, sheet
        self.subtitle.setText(f"{short_title(sheet)} · {sheet.reference}")
        if is_other:
            self._approval = None
            self._live.ask(lambda app: app.register.approval(sheet.id), self._show)
        self._lay_out()

    def set_narrow(self, is_narrow: bool) -> None:
        """Without room for the four states, a pill says the present one."""
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            self._lay_out()

    def _show(self, approval: ApprovalRow) -> None:
        self._approval = approval
        self._lay_out()

    def _lay_out(self) -> None:
        sheet, approval = self._sheet, self._approval
        state = approval.state if approval else sheet.minutes_state if sheet else MinutesState.DRAFT
        is_locked, following = state in LOCKED_MINUTES, approval.next_step if approval else None
        steps = steps_of(sheet, approval) if sheet and approval else ()
        self.rail.set_steps(steps)
        small = QFontMetrics(theme.current().font("small"))
        widest = max((small.horizontalAdvance(each.detail) for each in steps), default=0)
        self.rail.setFixedWidth(max(_STEP_WIDTH, widest + _BESIDE_DETAIL) * len(steps))
        set_shown(self.rail, not self._is_narrow)
        set_shown(self.subtitle, not self._is_narrow)
        said = capitalised(_(state.label)) if is_locked else _("Draft")
        self.pill.set_state(said if self._is_narrow else "", "ok" if is_locked else "info", "done" if is_locked else "")
        self.pdf.setText(_("Signed PDF") if is_locked else _("PDF"))
        set_shown(self.pdf, is_locked or not self._is_narrow)
        for each, step in ((self.sign, MinutesState.SIGNED), (self.seal, MinutesState.SEALED)):
            set_shown(each, following is step)
            each.setEnabled(not self._context.opened.store.is_read_only)

    def _choose(self, key: str) -> None:
        """The next state is asked for; any other says when it comes."""
        if (approval := self._approval) is None:
            return
        if key == approval.next_step and not self._context.opened.store.is_read_only:
            self.course.go(MinutesState(key))
        elif key == MinutesState.SIGNED and approval.state in LOCKED_MINUTES:
            self.course.show_pdf()
        elif key in (MinutesState.APPROVED, MinutesState.SEALED) and approval.state is not MinutesState.SEALED:
            self._context.notify(
                _("Minutes are signed, approved by the next meeting, then sealed.")
                if approval.asks_approval
                else _("Minutes are signed, then sealed.")
            )
