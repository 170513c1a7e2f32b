"""Which part of the window of a sitting asks for what."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.meetings.voting.rules.words import Way
from secretariat.ui.online.drops import VoteDrops

if TYPE_CHECKING:
    from secretariat.ui.sitting.page import SittingPage


def connect(page: SittingPage) -> None:
    """Connect the parts of the window with each other and with what is recorded."""
    actions = page.actions_of
    page.context.feed.changed.connect(page.hear)
    page.header.left.connect(page.leave)
    page.header.screen_asked.connect(page.show_screen)
    page.header.pause_asked.connect(actions.pause_or_resume)
    page.header.close_asked.connect(actions.close)
    page.header.agenda_asked.connect(page.toggle_agenda)
    page.header.officers_asked.connect(page.show_officers)
    page.presence.door.arrives.connect(actions.check_in)
    page.presence.door.leaves.connect(actions.check_out)
    page.presence.door.arrival.field.left_out.connect(page.step_back)
    page.presence.door.correction.given.connect(actions.correct_roll)
    page.presence.door.newcomers_asked.connect(actions.add_newcomers)
    page.presence.door.undo_asked.connect(actions.undo)
    page.presence.door.opening_asked.connect(page.opening.act)
    page.opening.open_asked.connect(actions.open_sitting)
    page.opening.failed_asked.connect(actions.record_failure)
    page.opening.officers_given.connect(actions.change_officers)
    page.opening.advance_asked.connect(actions.take_online)
    page.opening.arrivals_asked.connect(actions.check_in_all)
    page.opening.left.connect(page.show_point)
    page.closed.left.connect(actions.write_minutes)
    page.closed.second_asked.connect(actions.convene_again)
    page.agenda.chosen.connect(page.choose_point)
    page.agenda.notes.kept.connect(actions.take_note)
    page.agenda.notes.field.textChanged.connect(page.keep_draft)
    page.agenda.notes.left.connect(page.end_note)
    page.agenda.add_asked.connect(actions.begin_resolution)
    page.centre.written.connect(actions.add_resolution)
    page.centre.writing_left.connect(page.show_point)
    page.talk.next_asked.connect(page.go_next)
    page.talk.close_asked.connect(lambda: actions.close(asks=True))
    page.recusal.given.connect(actions.recuse)
    page.recusal.taken_back.connect(actions.unrecuse)
    page.recusal.left.connect(page.take_focus)
    VoteDrops(page, actions.take_online)
    page.centre.doubt.settled.connect(actions.settle_doubt)
    page.centre.secrecy.given.connect(actions.ask_secret)
    page.centre.secrecy.left.connect(page.take_focus)
    vote = page.vote
    page.spelling.spelled.connect(page.presence.door.begin_with)
    vote.proclaim_asked.connect(page.spelling.end)
    vote.counting.connect(page.spelling.count)
    vote.secret_asked.connect(page.centre.secrecy.begin)
    vote.open_asked.connect(actions.open_vote)
    vote.counts_typed.connect(actions.record_counts)
    vote.proclaim_asked.connect(actions.proclaim)
    vote.next_asked.connect(page.go_next)
    vote.not_put_asked.connect(actions.not_put)
    vote.method_asked.connect(actions.set_method)
    vote.recuse_asked.connect(lambda _id: page.recusal.begin())
    vote.import_asked.connect(lambda _id: actions.take_online())
    vote.card.amend_asked.connect(actions.amend)
    vote.named.connect(actions.name_vote)
    vote.marked.connect(actions.mark_vote)
    actions.connect_election(page.election)
    page.election.next_asked.connect(page.go_next)
    ways = page.ways
    for part in (vote.card, page.election):
        part.way_pressed.connect(ways.offer)
        part.print_asked.connect(ways.print_ballots)
    vote.card.parting_asked.connect(lambda: ways.choose(Way.EACH))
    vote.versions.final_asked.connect(ways.ask_final)
    vote.tie_asked.connect(ways.settle_tie)
    page.election.whole_asked.connect(lambda: ways.choose(Way.WHOLE_LIST))
    page.election.import_asked.connect(actions.take_online)
    for asked in (page.election.candidates_asked, vote.card.candidates_asked, page.centre.nobody_stands.asked):
        asked.connect(ways.edit_candidates)
