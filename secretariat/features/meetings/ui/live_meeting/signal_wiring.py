"""Connect the signals of the live meeting window."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.features.meetings.voting.rules.enums import VotingMethod
from secretariat.ui.widgets.file_drop_filter import FileDropFilter

if TYPE_CHECKING:
    from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage


def connect_page_signals(page: LiveMeetingPage) -> None:
    """Connect the panels of the live meeting page to each other and to its actions."""
    actions = page.meeting_actions
    page.context.feed.changed.connect(page.on_changes)
    page.header.leave_requested.connect(page.leave)
    page.header.screen_requested.connect(page.show_screen)
    page.header.pause_requested.connect(actions.pause_or_resume)
    page.header.close_requested.connect(actions.close)
    page.header.agenda_requested.connect(page.toggle_agenda)
    page.header.officers_requested.connect(page.show_officers)
    page.presence.check_in.check_in_requested.connect(actions.check_in)
    page.presence.check_in.check_out_requested.connect(actions.check_out)
    page.presence.check_in.arrival.field.escaped.connect(page.on_escape)
    page.presence.check_in.correction.vote_granted.connect(actions.correct_roll)
    page.presence.check_in.newcomers_requested.connect(actions.add_newcomers)
    page.presence.check_in.undo_requested.connect(actions.undo)
    page.presence.check_in.opening_requested.connect(page.opening.act)
    page.opening.open_requested.connect(actions.open_meeting)
    page.opening.quorum_failure_requested.connect(actions.record_quorum_failure)
    page.opening.officers_submitted.connect(actions.change_officers)
    page.opening.advance_import_requested.connect(actions.import_online_votes)
    page.opening.arrivals_requested.connect(actions.check_in_all)
    page.opening.back_requested.connect(page.show_point)
    page.closed.minutes_requested.connect(actions.go_to_minutes)
    page.closed.second_meeting_requested.connect(actions.go_to_second_convocation)
    page.agenda.chosen.connect(page.choose_point)
    page.agenda.notes.submitted.connect(actions.take_note)
    page.agenda.notes.field.textChanged.connect(page.keep_draft)
    page.agenda.notes.editing_finished.connect(page.end_note)
    page.agenda.add_requested.connect(actions.begin_resolution)
    page.centre.resolution_submitted.connect(actions.add_resolution)
    page.centre.editor_closed.connect(page.show_point)
    page.discussion.next_requested.connect(page.go_next)
    page.discussion.close_requested.connect(lambda: actions.close(always_confirm=True))
    page.recusal.submitted.connect(actions.recuse)
    page.recusal.removal_requested.connect(actions.unrecuse)
    page.recusal.closed.connect(page.take_focus)
    if page.vote_tool is not None:
        FileDropFilter(page, actions.import_online_votes, lambda: True, page.vote_tool.file_extensions)
    page.centre.doubt.settled.connect(actions.settle_doubt)
    page.centre.secrecy.submitted.connect(actions.request_secret_ballot)
    page.centre.secrecy.closed.connect(page.take_focus)
    vote = page.vote
    page.name_detector.spelled.connect(page.presence.check_in.begin_with)
    vote.proclaim_requested.connect(page.name_detector.end)
    vote.counting.connect(page.name_detector.note_count_typed)
    vote.secret_requested.connect(page.centre.secrecy.begin)
    vote.open_requested.connect(actions.open_vote)
    vote.counts_typed.connect(actions.record_counts)
    vote.proclaim_requested.connect(actions.proclaim)
    vote.next_requested.connect(page.go_next)
    vote.skip_requested.connect(actions.skip_resolution)
    vote.method_requested.connect(actions.set_method)
    vote.recuse_requested.connect(lambda _id: page.recusal.begin())
    vote.import_requested.connect(lambda _id: actions.import_online_votes())
    vote.card.amend_requested.connect(actions.amend)
    vote.roll_call_answered.connect(actions.record_roll_call_vote)
    vote.marked.connect(actions.mark_voted)
    actions.connect_election(page.election)
    page.election.next_requested.connect(page.go_next)
    method_actions = page.method_actions
    for part in (vote.card, page.election):
        part.voting_method_pressed.connect(method_actions.show_methods)
        part.print_requested.connect(method_actions.print_ballots)
    vote.card.split_slate_requested.connect(lambda: method_actions.choose(VotingMethod.EACH))
    vote.versions.final_vote_requested.connect(method_actions.set_final_vote)
    vote.tie_break_requested.connect(method_actions.settle_tie)
    page.election.slate_vote_requested.connect(lambda: method_actions.choose(VotingMethod.WHOLE_LIST))
    page.election.import_requested.connect(actions.import_online_votes)
    for signal in (
        page.election.candidates_requested,
        vote.card.candidates_requested,
        page.centre.no_candidates.candidates_requested,
    ):
        signal.connect(method_actions.edit_candidates)
