"""Show one meeting: its header and steps, above the cards of its agenda, documents and rules."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date

from PySide6.QtCore import Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import (
    QBoxLayout,
    QFrame,
    QStackedWidget,
    QWidget,
)

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.dues.routes import RenewalsRoute
from secretariat.features.meetings.planning.rows import AgendaSuggestion, MeetingPlan
from secretariat.features.meetings.routes import MeetingStep
from secretariat.features.meetings.rows import MeetingDetail, RollDetail
from secretariat.features.meetings.rules.electoral_roll import find_guardian_note, is_too_young_to_vote
from secretariat.features.meetings.rules.states import (
    HELD_MEETING_STATES,
    MeetingState,
    MinutesKind,
    MinutesState,
)
from secretariat.features.meetings.ui import meeting_labels
from secretariat.features.meetings.ui.agenda_card import AgendaCard
from secretariat.features.meetings.ui.deadlines_card import MeetingDeadlinesCard
from secretariat.features.meetings.ui.detail_heading import DetailHeading
from secretariat.features.meetings.ui.documents_card import DocumentsCard
from secretariat.features.meetings.ui.meeting_labels import format_truncated_names
from secretariat.features.meetings.ui.meeting_steps import build_meeting_steps
from secretariat.features.meetings.ui.quorum_card import MeetingQuorumCard
from secretariat.features.meetings.ui.statute_checks_card import StatuteChecksCard
from secretariat.features.members.routes import TickMembersRoute
from secretariat.ui.permissions import restrict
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
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.progress_stepper import ProgressStepper
from secretariat.ui.widgets.result_strip import ResultStrip

RIGHT_WIDTH = 352
SIDE_WIDTH = 440
_STACKED_BELOW_WIDTH = 820
_UNLIMITED_WIDTH = 16_777_215  # Qt's QWIDGETSIZE_MAX


def _is_coming(detail: MeetingDetail) -> bool:
    return detail.state in (MeetingState.DRAFT, MeetingState.CONVENED) and not detail.is_past


def _format_minutes_button(detail: MeetingDetail) -> str:
    if detail.minutes_kind is MinutesKind.SHORT:
        return _("Open the notes")
    return _("Read the minutes") if detail.minutes_state is MinutesState.SEALED else _("Write the minutes")


def _find_next_step(detail: MeetingDetail) -> tuple[MeetingStep, str]:
    """Return the next step of a meeting that is not cancelled, and the text of its button."""
    if detail.held_on <= detail.today or detail.state in HELD_MEETING_STATES:
        is_door_open = detail.kind in ASSEMBLIES and detail.held_on == detail.today and not detail.is_past
        if is_door_open and not detail.has_attendance:
            return MeetingStep.ATTEND, _("Sign in")
        return MeetingStep.MINUTES, _format_minutes_button(detail)

    # While convocations remain to be sent.
    if detail.sending_id:
        return MeetingStep.CONVENE, _("Track sending")
    if detail.sending_progress is not None:
        text = _("Finish the mailing") if detail.sending_progress.to_note else _("View the mailing")
        return MeetingStep.CONVENE, text
    if detail.state is MeetingState.DRAFT:
        return MeetingStep.CONVENE, _("Announce the new date") if detail.postponements else _("Convene")
    if detail.unconvened:
        count = len(detail.unconvened)
        return MeetingStep.CONVENE, ngettext("Convene {count} member", "Convene {count} members", count)

    # Once everybody is convened.
    if detail.is_informal:
        return MeetingStep.MINUTES, _format_minutes_button(detail)
    if detail.shows_proxies:
        return MeetingStep.PROXIES, _("Proxies")
    return MeetingStep.ATTEND, _("Sign in")


class MeetingView(QFrame):
    """Show one meeting, and emit a signal for each action that the user requests."""

    documents_requested = Signal(QWidget)
    more_requested = Signal(QWidget)
    step_requested = Signal(str)
    member_requested = Signal(int)
    earlier_statutes_requested = Signal()
    restore_requested = Signal()

    def __init__(self, parent: QWidget | None = None, *, is_club: bool = False) -> None:
        super().__init__(parent)
        self.setProperty("panel", "window")
        self._is_club = is_club
        self._is_folded = is_club
        self.detail: MeetingDetail | None = None
        self.can_quote_minutes = True
        self.roll: RollDetail | None = None
        self.plan: MeetingPlan | None = None
        self._main_step = MeetingStep.CONVENE

        self.pill = Pill()
        self.documents_button = button(
            _("Documents"), icon="file", on=lambda: self.documents_requested.emit(self.documents_button)
        )
        self.main = button(_("Convene"), "primary", icon="send", on=lambda: self.step_requested.emit(self._main_step))
        self.more = icon_button(
            "more", _("Other actions"), on=lambda: self.more_requested.emit(self.more), kind="secondary"
        )
        self.header = DetailHeading(self.more, self.documents_button, self.main, pill=self.pill)

        self.rail = ProgressStepper()
        self.rail.chosen.connect(self.step_requested)
        head = Panel("surface", margins=(20, 12, 20, 12), spacing=14)
        head.add(self.header, self.rail)

        self.agenda = AgendaCard()
        self.documents = DocumentsCard()
        self.planning = MeetingDeadlinesCard()
        self.rules = StatuteChecksCard()
        self.quorum = MeetingQuorumCard()

        left = Panel("window", margins=(0,), spacing=12)
        self._build_advice_strips()
        left.add(self.cancellation)
        left.add(self.later_statutes, self.statutes_offer, self.renewal_warning, self.guardian_warning)
        self.show_advice(False, {})
        left.add(self.agenda, self.documents, self.planning, None)

        self.summary_panel = Panel("window", margins=(0,), spacing=12)
        self.unfold_button = button(_("Show the voters and deadlines"), "link", compact=True, on=self._unfold)
        self.summary_panel.add(self.rules, self.quorum, row(self.unfold_button, None), None)

        body = Panel("window", margins=(20, 12, 20, 16), spacing=0)
        self._columns = QBoxLayout(QBoxLayout.Direction.LeftToRight)
        set_layout_spacing(self._columns, spacing=16)
        fill_layout(self._columns, (left, 1), self.summary_panel)
        body.add(self._columns)

        self.side = QStackedWidget()
        self.side.setFixedWidth(SIDE_WIDTH)
        self._edge = divider_line(vertical=True)
        self._scroller = ScrollColumn(body)
        self.setLayout(
            column(head, divider_line(), (row((self._scroller, 1), self._edge, self.side, spacing=0), 1), spacing=0)
        )
        self.summary_panel.setFixedWidth(RIGHT_WIDTH)
        self.show_side(None)

    def _build_advice_strips(self) -> None:
        self.cancellation = ResultStrip("info", _("This meeting is cancelled"))
        self.restore_button = button(
            _("Restore the meeting"), on=self.restore_requested.emit, needs=Permission.SECRETARIAT
        )
        self.cancellation.add_action(self.restore_button)
        self.cancellation.hide()

        self.statutes_offer = ResultStrip("info")
        self.guardian_warning = ResultStrip("warn")
        self.statutes_offer.add_action(button(_("Your statutes…"), on=self.rules.statutes_requested.emit))
        self._minor_id: int | None = None  # the first minor whose guardian is missing
        self.guardian_warning.add_action(button(_("Open the record"), on=self._open_minor_record))

        self.later_statutes = ResultStrip("warn")
        self.later_statutes.add_action(
            button(_("Apply the statutes"), on=self.earlier_statutes_requested.emit, needs=Permission.SECRETARIAT)
        )
        self.show_later_statutes(None)

        self.renewal_warning = ResultStrip("warn")
        self.departures_button = button(_("Record departures…"))
        self.renewal_warning.add_action(self.departures_button)
        self.show_unrenewed(())

    def _open_minor_record(self) -> None:
        if self._minor_id is not None:
            self.member_requested.emit(self._minor_id)

    def show_meeting(
        self,
        detail: MeetingDetail,
        roll: RollDetail,
        plan: MeetingPlan | None = None,
        suggestions: tuple[AgendaSuggestion, ...] = (),
    ) -> None:
        """Show or refresh a meeting with its roll, deadlines and agenda suggestions."""
        self.detail = detail
        self.roll = roll
        self.plan = plan
        self._update_header()
        spec = meeting_labels.build_meeting_state_pill(detail)
        self.pill.set_state(spec.text, spec.tone, spec.sign)
        self.rail.set_steps(build_meeting_steps(detail, is_club=self._is_club))
        self.cancellation.setVisible(detail.state is MeetingState.CANCELLED)

        self.agenda.show_detail(detail)
        is_coming = _is_coming(detail)
        self.agenda.show_suggestions(suggestions if is_coming and detail.first_meeting_id is None else ())
        self.documents.show_documents(detail.documents)

        has_children = any(find_guardian_note(row.reasons) or is_too_young_to_vote(row.reasons) for row in roll.entries)
        self.rules.show_detail(detail, plan if is_coming else None, has_children=has_children)
        self.quorum.roll.setVisible(detail.kind in ASSEMBLIES)
        self._show_optional_cards()
        self.summary_panel.setVisible(self.side.isHidden() and not detail.is_informal)
        self._update_main_button(detail)

    def _show_optional_cards(self) -> None:
        """Show the deadlines and the quorum. A club's assembly folds them, except a quorum that must be reached."""
        if self.detail is None or self.roll is None:
            return
        is_folded = self._is_folded and self.detail.kind in ASSEMBLIES
        has_deadlines = _is_coming(self.detail) and self.plan is not None and len(self.plan.deadlines) > 1
        needs_quorum = self.roll.quorum.threshold is not None
        self.planning.show_plan(self.plan if has_deadlines and not is_folded else None)
        self.quorum.setVisible(self.detail.shows_quorum and (needs_quorum or not is_folded))
        self.unfold_button.setVisible(is_folded and (has_deadlines or not needs_quorum))

    def _unfold(self) -> None:
        self._is_folded = False
        self._show_optional_cards()

    def show_later_statutes(self, first_on: date | None) -> None:
        """Offer to apply the statutes that the meeting ignores, given their date; None hides the offer."""
        if first_on == SINCE_ALWAYS:
            self.later_statutes.set_result(
                "warn",
                _("Your statutes are not applied to this meeting"),
                _("The meeting was convened before you entered them."),
            )
        elif first_on is not None:
            self.later_statutes.set_result(
                "warn",
                _("Your statutes are not applied to this meeting"),
                _(
                    "Your statutes are recorded as starting on {day}. Were they already in force on the date of "
                    "this meeting?",
                    day=format_date(first_on),
                ),
            )
        self.later_statutes.setVisible(first_on is not None)

    def show_advice(self, offers_statutes: bool, minors_without_guardian: Mapping[int, str]) -> None:
        """Offer to enter the statutes, and name the minors (by party id) whose guardian is missing."""
        self.statutes_offer.set_result(
            "info",
            _("What do your statutes say?") if offers_statutes else "",
            _(
                "You may convene without entering them. All members then vote, with no quorum and no limit on proxies,"
                " and 15 days’ notice is advised."
            ),
        )
        self.statutes_offer.setVisible(offers_statutes)

        names = list(minors_without_guardian.values())
        self._minor_id = next(iter(minors_without_guardian), None)
        title = ngettext("{count} minor has no legal guardian", "{count} minors have no legal guardian", len(names))
        if names:
            advice = _("Enter the legal guardian before convening: {names}.", names=format_truncated_names(names))
        else:
            advice = ""
        self.guardian_warning.set_result("warn", title if names else "", advice)
        self.guardian_warning.setVisible(bool(names))

    def show_unrenewed(self, names: Sequence[str], unlisted_ids: tuple[int, ...] = ()) -> None:
        """Name the members who have not renewed, so that those who have left are not convened.

        ``unlisted_ids`` are their ids in an association without prices, whose page of dues lists nobody.
        """
        self.departures_route: Route = TickMembersRoute(party_ids=unlisted_ids) if unlisted_ids else RenewalsRoute()
        if not names:
            self.renewal_warning.set_result("warn", "")
            return
        title = ngettext("{count} member has not renewed", "{count} members have not renewed", len(names))
        advice = ngettext(
            "{names} will be convened, unless you record a departure.",
            "{names} will be convened, unless you record their departure.",
            len(names),
            names=format_truncated_names(names),
        )
        self.renewal_warning.set_result("warn", title, advice)

    def _update_main_button(self, detail: MeetingDetail) -> None:
        """Set the primary button to the meeting's next step."""
        if detail.state is MeetingState.CANCELLED:
            self._main_step = MeetingStep.CONVENE
            self.main.setText(_("Notify the recipients"))
            was_announced = detail.convened_on is not None or detail.issued_count > 0 or bool(detail.postponements)
            self.main.setVisible(was_announced and not detail.is_past)
            return

        second = self.plan.second if self.plan is not None else None
        if second is not None and second.meeting_id is None:
            self._main_step = MeetingStep.SECOND
            self.main.setText(_("Call a second meeting"))
            self.main.show()
            return

        self._main_step, text = _find_next_step(detail)
        self.main.setText(text)
        is_first_sending = self._main_step is MeetingStep.CONVENE and not (detail.sending_id or detail.to_send_count)
        is_change = is_first_sending or self._main_step is MeetingStep.SECOND
        restrict(Permission.SECRETARIAT if is_change else None, self.main)
        self.main.show()

    def show_side(self, widget: QWidget | None) -> None:
        """Show an editor on the right in place of the rules and quorum cards. None restores the cards."""
        if widget is not None:
            if self.side.indexOf(widget) < 0:
                self.side.addWidget(widget)
            self.side.setCurrentWidget(widget)

        self.side.setVisible(widget is not None)
        self._edge.setVisible(widget is not None)
        self.summary_panel.setVisible(widget is None and not (self.detail is not None and self.detail.is_informal))
        self._update_side_layout()

    @property
    def _is_narrow(self) -> bool:
        return self.width() < _STACKED_BELOW_WIDTH

    def _update_header(self) -> None:
        detail = self.detail
        if detail is not None:
            title = meeting_labels.format_short_title(detail) if self._is_narrow else detail.title
            self.header.set_texts(title, meeting_labels.format_date_and_venue(detail, is_short=self._is_narrow))

            count = str(len(detail.documents)) if detail.documents else ""
            full_label = "  ".join(filter(None, (_("Documents"), count)))
            self.documents_button.setText(count if self._is_narrow else full_label)  # leave space for the title
            self.documents_button.setAccessibleName(full_label)
            self.documents_button.setToolTip(full_label)

    def _update_side_layout(self) -> None:
        """Let the editor replace the overview in a narrow window, and place it alongside in a wide one."""
        has_side = not self.side.isHidden()
        self._scroller.setVisible(not (has_side and self._is_narrow))
        self.side.setMaximumWidth(_UNLIMITED_WIDTH if self._is_narrow else SIDE_WIDTH)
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
            self.summary_panel.setMinimumWidth(0 if is_narrow else RIGHT_WIDTH)
            self.summary_panel.setMaximumWidth(_UNLIMITED_WIDTH if is_narrow else RIGHT_WIDTH)
