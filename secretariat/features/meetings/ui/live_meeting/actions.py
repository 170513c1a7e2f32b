"""Run the actions of a live meeting other than its votes, from check-in to closing, in the background."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.db.idempotency import get_current_operation
from secretariat.features.meetings.live_meeting.commands import (
    CorrectRoll,
    MeetingCheckIn,
    MeetingCheckOut,
    OpenLiveMeeting,
    TakeNote,
)
from secretariat.features.meetings.live_meeting.rows import MeetingCheckInResult
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.text.meeting_phrases import format_vote_count, join_clauses
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.action_runner import run_action, run_then_focus
from secretariat.features.meetings.ui.live_meeting.agenda_points import END_POINT_KEY, build_resolution_key
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.view import LiveMeetingView
from secretariat.features.meetings.ui.live_meeting.vote_prompts import (
    ask_reason_to_go_on,
)
from secretariat.features.meetings.ui.meeting_labels import format_truncated_names
from secretariat.features.meetings.voting.commands import (
    SaveResolution,
)
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.ui.actions import act


class LiveMeetingActions:
    """Run the actions of the live meeting window; errors appear inline or in the notice bar."""

    def __init__(self, page: LiveMeetingView) -> None:
        self._page = page
        self._context = page.context
        self._app = page.app
        self.arrival_operations: set[str] = set()  # The check-in panel shows these results itself.

    # Check-in

    def check_in(self, party_id: int, mode: ParticipationMode, card: str = "", card_note: str = "") -> None:
        """Record an arrival, then show the votes held and any proxy or advance vote notice."""
        page = self._page
        service = self._app.live_meeting
        command = MeetingCheckIn(meeting_id=page.meeting_id, party_id=party_id, mode=mode, card=card)
        name = page.live.name(party_id) if page.live is not None else ""
        page.presence.check_in.show_status("neutral", name, _("checking in…"))

        def on_done(result: MeetingCheckInResult) -> None:
            live = page.live
            if live is not None and live.detail.meeting.id == command.meeting_id:
                self._show_arrival(live, result, card_note)

        def on_error(error: UserError) -> None:
            page.presence.check_in.show_status("warn", str(error))

        def work(_progress: object) -> MeetingCheckInResult:
            self.arrival_operations.add(get_current_operation().number)
            return service.check_in(command)

        act(self._context, work, on_done=on_done, on_refused=on_error, owner=page)

    def _show_arrival(self, live: LiveMeetingState, result: MeetingCheckInResult, card_note: str) -> None:
        page = self._page
        before = live.snapshot
        live.apply_check_in(result)
        page.on_checked_in()
        if result.has_children:
            page.load()

        proxy_count = len(live.snapshot.givers_of(result.party_id))
        detail = _(
            "{time}, {votes}",
            time=live.format_time(result.at),
            votes=captions.format_votes_held(live.snapshot, result.party_id, proxy_count),
        )
        if consequence := captions.format_arrival_proxy_notice(before, live.snapshot, result.party_id):
            detail = f"{detail}. {consequence}"
        advance_warning = captions.format_arrival_advance_warning(live, result.party_id, page.points)

        page.presence.check_in.show_status(
            "warn" if advance_warning else "ok",
            result.person or result.name,
            join_clauses((detail, advance_warning, card_note)),
            undo_entry_id=page.last_entry_id,
        )

    def check_in_all(self, arrivals: list[MeetingCheckIn]) -> None:
        meeting_id = self._page.meeting_id
        self._page.presence.check_in.begin_arrival()
        run_action(self._page, lambda: self._app.live_meeting.check_in_all(meeting_id, arrivals))

    def correct_roll(self, party_id: int, reason: str, votes: int) -> None:
        """Give a member the right to vote at check-in, and check them in if needed."""
        page = self._page
        service = self._app.live_meeting
        panel = page.presence.check_in
        live = page.live
        assert live is not None
        correction = CorrectRoll(
            meeting_id=page.meeting_id, party_id=party_id, may_vote=True, reason=reason, votes=votes
        )
        arrival = MeetingCheckIn(meeting_id=page.meeting_id, party_id=party_id, mode=panel.chosen_mode)
        name = live.name(party_id)
        is_present = live.is_present(party_id)

        def work(_progress: object) -> None:
            service.correct_roll(correction)
            if not is_present:
                service.check_in(arrival)

        def on_done(_none: object) -> None:
            panel.begin_arrival()
            panel.show_status(
                "ok",
                name,
                _("{votes}; {reason}", votes=format_vote_count(votes), reason=reason),
                undo_entry_id=page.last_entry_id,
            )

        act(
            self._context,
            work,
            on_done=on_done,
            on_refused=lambda error: panel.show_status("warn", str(error)),
            owner=page,
        )

    def add_newcomers(self) -> None:
        """Add to the roll the members who joined after it was frozen."""
        page = self._page
        panel = self._page.presence.check_in

        def on_done(names: tuple[str, ...]) -> None:
            panel.begin_arrival()
            panel.show_status(
                "ok", format_truncated_names(names), _("added to the roll"), undo_entry_id=page.last_entry_id
            )

        act(
            self._context,
            lambda _progress: self._app.live_meeting.add_newcomers(page.meeting_id),
            on_done=on_done,
            on_refused=lambda error: panel.show_status("warn", str(error)),
            owner=page,
        )

    def check_out(self, party_id: int, holder_id: int | None) -> None:
        """Record a departure, leaving a proxy to `holder_id` if given."""
        page = self._page
        panel = page.presence.check_in

        def on_done(_movement: int) -> None:
            live = page.live
            name = live.name(party_id) if live is not None else ""
            holder = live.name(holder_id) if live is not None and holder_id is not None else ""
            panel.show_status("ok", name, captions.format_departure(holder), undo_entry_id=page.last_entry_id)
            panel.end_departure()

        def work(_progress: object) -> int:
            command = MeetingCheckOut(meeting_id=page.meeting_id, party_id=party_id, holder_id=holder_id)
            return self._app.live_meeting.check_out(command)

        act(
            self._context,
            work,
            on_done=on_done,
            on_refused=lambda error: panel.show_status("warn", str(error)),
            owner=page,
        )

    def remove_arrival(self, party_id: int) -> None:
        """Delete an arrival that was recorded by mistake."""
        run_action(self._page, partial(self._app.live_meeting.remove_arrival, self._page.meeting_id, party_id))

    def undo(self, entry_id: int) -> None:
        """Undo the journal entry of the last check-in action, and no other."""
        self._page.presence.check_in.show_status("ok", "")
        run_action(self._page, lambda: self._app.undo(entry_id))

    # Opening and closing

    def open_meeting(self, command: OpenLiveMeeting) -> None:
        """Open the meeting, creating a resolution for each item to vote that has none."""
        run_action(self._page, lambda: self._open(command), then=self._on_opened)

    def open_anyway(self, command: OpenLiveMeeting) -> None:
        """Ask why the meeting opens although its quorum is missing or in doubt, then open it."""
        dialog = ask_reason_to_go_on(
            self._context,
            self._page,
            command.meeting_id,
            _("Open anyway"),
            _("A member could dispute the decisions."),
            lambda reason: self._open(replace(command, reason=reason)),
        )
        dialog.accepted.connect(lambda: self._on_opened(None))

    def vote_anyway(self) -> None:
        """Ask why votes go on without a quorum, then allow them."""
        page = self._page
        page.flush_counts()
        allow = partial(self._app.live_meeting.vote_without_quorum, page.meeting_id)
        caution = _("A member could dispute the decisions.")
        dialog = ask_reason_to_go_on(self._context, page, page.meeting_id, _("Vote anyway"), caution, allow)
        dialog.finished.connect(lambda _result: page.take_focus())

    def _open(self, command: OpenLiveMeeting) -> None:
        self._app.voting.create_resolutions_from_agenda(command.meeting_id)
        self._app.live_meeting.open_meeting(command)

    def _on_opened(self, _result: object) -> None:
        self._page.live = None
        self._page.current_key = ""
        self._page.focus_at_next_load()
        self._page.load()

    def record_quorum_failure(self, command: OpenLiveMeeting) -> None:
        """Open the meeting and close it for lack of a quorum, after confirmation."""
        self._page.agenda.notes.submit_pending()
        self._confirm_quorum_failure(command)

    def _has_quorum_failed(self) -> bool:
        """Return whether the quorum is missing and none of the planned votes was held."""
        live = self._page.live
        points = self._page.points
        votes = [point for point in points if point.has_vote]
        if live is None or not votes or live.snapshot.quorum.allows_voting:
            return False
        return not any(
            (point.resolution is not None and point.resolution.figures is not None)
            or (point.election is not None and point.election.round_rows)
            for point in votes
        )

    def _confirm_quorum_failure(self, opening: OpenLiveMeeting | None = None) -> None:
        service = self._app.live_meeting
        meeting_id = self._page.meeting_id

        def work() -> None:
            if opening is None:
                service.close_meeting(meeting_id, without_quorum=True)
            else:
                service.record_quorum_failure(opening)

        is_confirmed = self._context.ask(
            self._page,
            _("Close the meeting for lack of quorum?"),
            _("The meeting will close without any vote. You will need to convene a second meeting."),
            verb=_("Close for lack of quorum"),
            safe=_("Back"),
            is_final=True,
        )
        if is_confirmed:
            run_then_focus(self._page, work)

    def change_officers(self, command: OpenLiveMeeting) -> None:
        run_action(
            self._page,
            lambda: self._app.live_meeting.change_officers(command),
            then=lambda _none: self._page.show_point(),
        )

    def pause_or_resume(self) -> None:
        live = self._page.live
        service = self._app.live_meeting
        meeting_id = self._page.meeting_id
        if live is not None and live.is_open:
            run_action(self._page, lambda: service.resume(meeting_id) if live.is_paused else service.pause(meeting_id))

    def close(self, *, always_confirm: bool = False) -> None:
        """Close the meeting, asking first if votes remain; offer to record a failed quorum instead."""
        page = self._page
        if page.live is None or not page.live.is_open:
            return

        page.agenda.notes.submit_pending()
        if self._has_quorum_failed():
            self._confirm_quorum_failure()
            return

        warnings = self._list_closing_warnings()
        if always_confirm and not warnings:  # Enter steps through the items and is easily pressed once too often.
            warnings.append(_("No vote will be possible afterwards."))

        if warnings:
            is_confirmed = self._context.ask(
                page,
                _("Close the meeting?"),
                " ".join(warnings),
                verb=_("Close the meeting"),
                safe=_("Back"),
                is_final=True,
            )
            if not is_confirmed:
                return

        meeting_id = page.meeting_id
        page.current_key = END_POINT_KEY
        run_action(
            self._page,
            lambda: self._app.live_meeting.close_meeting(meeting_id),
            then=lambda _none: self.go_to_minutes(),
        )

    def _list_closing_warnings(self) -> list[str]:
        """Name the votes that were not held, and the elections that would leave seats vacant."""
        votes = [point for point in self._page.points if point.has_vote]
        running_elections = [point.election for point in votes if point.election is not None and point.is_running]
        unvoted = [point.title for point in votes if not point.is_done and point.election not in running_elections]
        unfinished = [election.title for election in running_elections if election.needs_next]

        warnings = []
        if unvoted:
            warnings.append(_("Not voted yet: {titles}.", titles=", ".join(unvoted)))
        if unfinished:
            warnings.append(
                _("There will be no further round, so seats will stay vacant: {titles}.", titles=", ".join(unfinished))
            )
        return warnings

    def go_to_second_convocation(self) -> None:
        self._context.go_to(MeetingRoute(self._page.meeting_id, MeetingStep.SECOND))

    def go_to_minutes(self) -> None:
        self._context.go_to(MeetingRoute(self._page.meeting_id, MeetingStep.MINUTES))

    def take_note(self, text: str) -> None:
        """Save a note on the current agenda item, restoring the typed text if it is refused."""
        page = self._page
        point = self._page.current_point()
        command = TakeNote(
            meeting_id=page.meeting_id, text=text, agenda_item_id=point.item_id if point is not None else None
        )

        def on_error(error: UserError) -> None:
            page.agenda.notes.set_pending_text(text)
            self._context.notify(str(error), kind="refused")

        act(self._context, lambda _progress: self._app.live_meeting.take_note(command), on_refused=on_error, owner=page)

    def begin_resolution(self) -> None:
        """Open the form for a new resolution, linked to the current item if it has no pending vote."""
        page = self._page
        live = page.live
        if live is None or not live.is_open or page.centre.is_editing:
            return

        page.vote.flush_autosave()
        meeting = live.detail.meeting
        voting = self._app.voting
        point = page.current_point()
        item_id = None
        if point is not None and (point.is_done or point.is_discussion):
            item_id = point.item_id

        def show(rules: dict[AssemblyPart, MajorityRule]) -> None:
            page.centre.setCurrentWidget(page.centre.resolution_editor)
            page.centre.resolution_editor.open_for(meeting, rules, item_id)

        run_action(self._page, lambda: voting.load_default_majority_rules(meeting.id), then=show)

    def add_resolution(self, command: SaveResolution) -> None:
        """Save a new resolution and select it, unless a vote is running."""
        page = self._page
        editor = self._page.centre.resolution_editor

        def on_added(resolution_id: int) -> None:
            editor.close_after_save()
            if not any(point.is_running for point in page.points):
                page.choose_point(build_resolution_key(resolution_id))

        editor.execute_command(self._context, command, self._app.voting.save_resolution, on_added)
