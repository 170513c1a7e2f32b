"""Show the centre of the live meeting: the opening, the current vote or item, or the closing."""

from __future__ import annotations

from functools import cached_property

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.features.meetings.ui.live_meeting.agenda_points import AgendaPoint
from secretariat.features.meetings.ui.live_meeting.closed_card import MeetingClosedCard
from secretariat.features.meetings.ui.live_meeting.discussion_card import DiscussionCard
from secretariat.features.meetings.ui.live_meeting.election_view import ElectionView
from secretariat.features.meetings.ui.live_meeting.meeting_data import LiveMeetingData
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.new_resolution_editor import NewResolutionEditor
from secretariat.features.meetings.ui.live_meeting.opening_card import OpeningCard
from secretariat.features.meetings.ui.live_meeting.recusal_panel import RecusalPanel
from secretariat.features.meetings.ui.live_meeting.secret_ballot import SecretBallotRequestPanel
from secretariat.features.meetings.ui.live_meeting.vote_view import VoteView
from secretariat.features.meetings.ui.live_meeting.vote_warning_strips import DisputedBallotsStrip, NoCandidatesStrip
from secretariat.features.meetings.ui.live_meeting.voting_method_popup import VotingMethodPopup
from secretariat.features.meetings.voting.rows import ResolutionRow
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import add_page, column, wrap_layout
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

_MAX_UNPINNED_CANDIDATES = 5  # With more, the result no longer fits a small screen.


class CurrentItemPane(QStackedWidget):
    """Show one view at a time, with temporary prompts above the vote."""

    resolution_submitted = Signal(object)
    editor_closed = Signal()

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.opening = OpeningCard()
        self.closed = MeetingClosedCard()
        self.discussion = DiscussionCard()
        self.vote = VoteView()
        self.election = ElectionView()
        self.recusal = RecusalPanel()
        self.secrecy = SecretBallotRequestPanel()
        self.prompts = (self.recusal, self.secrecy)
        self.no_candidates = NoCandidatesStrip()
        self.doubt = DisputedBallotsStrip()

        self._columns: dict[QWidget, ScrollColumn] = {}
        self._pages: dict[QWidget, QWidget] = {}
        self._holders: dict[QWidget, Panel] = {}
        self._is_compact = False
        self._point_key = ""

        for view in (self.opening, self.vote, self.election, self.discussion, self.closed):
            holder = Panel("window", margins=(24, 16, 24, 12), spacing=12)
            self._holders[view] = holder
            if view is self.vote:
                holder.add(*self.prompts, self.no_candidates)
            holder.add(view, None)
            self._columns[view] = ScrollColumn(holder)
            self._pages[view] = self._columns[view]
            if isinstance(view, (OpeningCard, VoteView, ElectionView)):
                self._pages[view] = wrap_layout(column((self._columns[view], 1), view.strip_slot.foot, spacing=0))
            add_page(self, self._pages[view])
        self._holders[self.vote].content.insertWidget(0, self.doubt)

        self.popups: list[VotingMethodPopup] = []
        self._drafts = drafts
        self._resolution_id: int | None = None  # the resolution that the prompts are about

    @cached_property
    def resolution_editor(self) -> NewResolutionEditor:
        """Return the form for a new resolution, built on first use."""
        editor = NewResolutionEditor(self._drafts)
        editor.setMinimumWidth(1)  # The editor must not raise the window's minimum width.
        editor.recorded.connect(self.resolution_submitted)
        editor.closed.connect(self.editor_closed)
        self.addWidget(editor)
        return editor

    @property
    def is_editing(self) -> bool:
        """Return whether a resolution is being edited."""
        return isinstance(self.currentWidget(), FormPanel)

    def show_view(self, view: QWidget) -> None:
        """Switch the centre pane to the given view."""
        if self.currentWidget() is not self._pages[view]:
            self.setCurrentWidget(self._pages[view])

    def is_showing(self, view: QWidget) -> bool:
        return self.currentWidget() is self._pages[view]

    def set_compact(self, *, is_narrow: bool, is_low: bool) -> None:
        """Adapt the layout to a narrow or low window."""
        self._is_compact = is_narrow or is_low
        self.vote.set_compact(self._is_compact)
        self.election.set_compact(is_narrow)
        margins = (24, 8, 24, 4) if is_low else (24, 16, 24, 12)
        for holder in self._holders.values():
            holder.content.setContentsMargins(*margins)
        self._pin_result_strips()

    def _pin_result_strips(self) -> None:
        """Keep the result strips visible, so that Enter never proclaims a result out of sight."""
        lines = len(self.election.candidates.lines)
        self.vote.strip_slot.pin(self._is_compact)
        self.opening.strip_slot.pin(self._is_compact)
        self.election.strip_slot.pin(self._is_compact or lines > _MAX_UNPINNED_CANDIDATES)

    def act(self) -> bool:
        """Trigger the default (Enter) action of the current view; return whether there was one."""
        if self.is_editing:
            return True
        if self.doubt.act():
            return True
        if self.is_showing(self.vote) and not self.secrecy.isHidden():
            self.secrecy.act()
            return True
        if self.is_showing(self.vote) and not self.no_candidates.isHidden():
            self.no_candidates.enter.click()
            return True
        for view in (self.opening, self.vote, self.election, self.discussion, self.closed):
            if self.is_showing(view):
                view.act()
                return True
        return False

    def close_prompt(self) -> bool:
        """Close the open editor, popup or prompt; return False if none is open."""
        editor = self.currentWidget()
        if isinstance(editor, FormPanel):
            editor.close_keeping()
            return True
        prompts: list[VotingMethodPopup | RecusalPanel | SecretBallotRequestPanel] = [*self.popups, *self.prompts]
        for prompt in prompts:
            if not prompt.isHidden():
                prompt.leave()
                return True
        return False

    def show_data(
        self, data: LiveMeetingData, live: LiveMeetingState, point: AgendaPoint | None, following: str
    ) -> None:
        """Show freshly loaded meeting data; ``following`` names the next point."""
        for view in (self.vote, self.election):
            view.voters.codes = live.detail.codes
        self.no_candidates.show_point(point)
        self.vote.enter_key.setVisible(self.no_candidates.isHidden())
        self.vote.card.point_number = point.number if point is not None else None

        holder = self._holders[self.vote if data.vote is not None else self.election]
        if self.doubt.parentWidget() is not holder:
            holder.content.insertWidget(0, self.doubt)
        self.doubt.show_doubt(data.doubt)

        if data.vote is not None:
            is_done = data.vote.resolution.closed_at is not None or data.vote.has_ended
            snapshot = live.detail.snapshot(data.vote.at) if is_done else live.snapshot
            self.vote.show_detail(
                data.vote,
                snapshot,
                count=len(data.resolutions),
                following=following,
                is_paused=live.is_paused,
                statutes=live.detail.statutes,
                allows_import=live.can_import_votes,
                slate=point.slate if point is not None else None,
            )
            self._update_prompts(data.vote.resolution)

        if point is not None and point.election is not None:
            self.election.show_election(
                point.election,
                live,
                is_paused=live.is_paused,
                following=following,
                preview=data.preview,
                voters=data.round_voters,
                has_item=point.item is not None,
            )
        elif point is not None and point.resolution is None:
            self.discussion.show_point(point, following=following)

        self._pin_result_strips()
        self.select_view(live, point)

        if data.current_key != self._point_key:  # Show a new point from the top.
            self._point_key = data.current_key
            for scroll_area in self._columns.values():
                scroll_area.verticalScrollBar().setValue(0)

    def select_view(self, live: LiveMeetingState, point: AgendaPoint | None, *, closes_editor: bool = False) -> None:
        """Switch to the view for a point and the state of the meeting. An open editor stays by default."""
        if self.is_editing and live.is_open and not closes_editor:
            return
        if live.detail.closed_at is not None and (point is None or not (point.is_done or point.is_running)):
            self.closed.show_live(live)
            self.show_view(self.closed)
        elif not live.is_open and live.detail.closed_at is None:
            self.show_view(self.opening)
        elif point is None:
            self.discussion.show_end()
            self.show_view(self.discussion)
        elif point.resolution is not None:
            self.show_view(self.vote)
        else:
            self.show_view(self.election if point.election is not None else self.discussion)

    def _update_prompts(self, resolution: ResolutionRow) -> None:
        self.recusal.show_resolution(resolution)
        if resolution.id != self._resolution_id:
            self._resolution_id = resolution.id
            for prompt in self.prompts:
                prompt.hide()
