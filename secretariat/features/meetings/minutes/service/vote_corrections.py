"""Correct, from the minutes, the text and result of a resolution and the term that an election gives."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from fractions import Fraction

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.meetings.minutes.commands import CorrectVote, WriteResolution
from secretariat.features.meetings.minutes.mutations import lock_unsigned_meeting, replace_awaited_reference
from secretariat.features.meetings.minutes.service.proceedings_corrections import build_outside_meeting_error
from secretariat.features.meetings.minutes.service.service_base import MinutesServiceBase
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_subject
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, ResolutionState
from secretariat.features.meetings.voting.mandate_sync import reapply_elections, set_term
from secretariat.features.meetings.voting.queries.resolutions import (
    build_majority_rule,
    find_unanimity_shortfall,
    get_resolution_rule,
    load_counts,
    load_named_votes,
)
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.features.meetings.voting.service import vote_recalculation
from secretariat.features.meetings.voting.service.resolution_counts import replace_counts
from secretariat.features.meetings.voting.service.resolution_records import (
    add_resolution,
    find_item_resolution,
    set_majority_rule,
)
from secretariat.features.meetings.voting.service.service_base import InvalidVoteTimeError, VoteStateError
from secretariat.features.meetings.voting.service.slate_votes import apply_slate_result
from secretariat.features.meetings.voting.service.vote_recalculation import (
    WINNERS_DIFFER_MESSAGE,
    ResultWouldChangeError,
    apply_stated_outcome,
    compute_vote_figures_at,
    save_corrected_result,
)
from secretariat.features.meetings.voting.service.vote_subject import settle_vote_subject

_STATES_WITHOUT_CORRECTION = (MeetingState.OPEN, MeetingState.QUORUM_FAILED, MeetingState.CANCELLED)
_DECIDED = (ResolutionState.ADOPTED, ResolutionState.REJECTED)


class VoteCorrectionActions(MinutesServiceBase):
    """Correct votes from the minutes. Methods raise ``MinutesLockedError`` once the minutes are finished."""

    def write_resolution(self, command: WriteResolution) -> None:
        """Complete or correct a resolution's text, voted or not, without changing its figures.

        Raises ``StaleRecordError`` if a colleague changed the values in ``command.over``.
        """
        with self._store.write() as unit:
            resolution = unit.get(Resolution, command.resolution_id)
            meeting = lock_unsigned_meeting(unit, resolution.meeting_id)
            unit.label(N_("Text of resolution {number} recorded"), number=resolution.number)
            check_value_unchanged(command.over, (resolution.text, resolution.presented_text, resolution.amended_by))

            former_text = resolution.text
            resolution.text = command.text.strip()
            if settle_vote_subject(unit, meeting, resolution, former_text):
                unit.notices.extend(vote_recalculation.decide_typed_up_vote_again(unit, meeting, resolution))

            resolution.presented_text = command.presented_text.strip()
            resolution.amended_by = collapse_spaces(command.amended_by) if resolution.presented_text else ""
            self._touch_minutes(unit, meeting)

    def correct_vote(self, command: CorrectVote) -> int:
        """Add a forgotten vote, or correct a vote's counts or time, and return the resolution's id.

        The vote is decided by its rule with the voters of that time. Raises ``VoteStateError`` for a roll call, or for
        a slate never voted on; ``ResultWouldChangeError`` if a slate's result would change; another ``UserError`` for
        a wrong time, too many votes or an unsettled tie.
        """
        with self._store.write() as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            _check_vote_time(unit, meeting, command, self._today(unit))
            resolution = _get_or_add_resolution(unit, meeting, command)
            former_text = resolution.text
            if command.text is not None:
                resolution.text = command.text.strip()
            settle_vote_subject(unit, meeting, resolution, former_text)

            if command.stated is not None:
                _save_stated_vote(unit, meeting, resolution, command, command.stated)
                key = build_entry_key(MinutesEntryKind.VOTE, resolution.id)
                replace_awaited_reference(unit, meeting, resolution.agenda_item_id, key)
                self._touch_minutes(unit, meeting, key, command.spot)
                return resolution.id

            stored = VoteFigures.from_json(resolution.figures) if resolution.figures else None
            named = load_named_votes(unit.session, resolution.id).values()
            is_roll_call = any(vote.counted_as not in ADVANCE_CHANNELS for vote in named)
            if is_roll_call or (stored is None and resolution.election_id):
                raise VoteStateError(
                    N_("The figures of this vote cannot be edited here. Write the correction below it.")
                )

            replace_counts(unit, resolution.id, command.counts, keep=ADVANCE_CHANNELS)
            figures = compute_vote_figures_at(unit, meeting, resolution, command.at, command.casting)
            if not figures.tally.total:
                raise VoteStateError(N_("Enter the number of votes for and against."))
            save_corrected_result(unit, resolution, figures)
            resolution.opened_at = min(resolution.opened_at or command.at, command.at)
            self._touch_minutes(unit, meeting, build_entry_key(MinutesEntryKind.VOTE, resolution.id), command.spot)
            return resolution.id

    def set_mandate_end(self, election_id: int, ends_on: date) -> None:
        """Set the date on which the mandates of an election's winners end."""
        with self._store.write() as unit:
            election = unit.get(Election, election_id)
            meeting = lock_unsigned_meeting(unit, election.meeting_id)
            unit.label(N_("End of the mandates of “{title}” recorded"), title=election.title)
            with reapply_elections(unit, meeting.held_on):
                set_term(unit, election, ends_on)
            self._touch_minutes(unit, meeting)


def _get_or_add_resolution(unit: WriteUnit, meeting: Meeting, command: CorrectVote) -> Resolution:
    if command.resolution_id is not None:
        return unit.get(Resolution, command.resolution_id)

    title = collapse_spaces(command.title)
    if title or command.agenda_item_id is None:
        return add_resolution(unit, meeting, command.agenda_item_id, title)
    # A screen that has not reloaded yet may still ask for a vote that was just saved.
    item = unit.get(MeetingAgendaItem, command.agenda_item_id)
    return find_item_resolution(unit, item.id) or add_resolution(unit, meeting, item.id, item.title)


def _save_stated_vote(
    unit: WriteUnit, meeting: Meeting, resolution: Resolution, command: CorrectVote, stated: StatedResult
) -> None:
    """Store a result typed up afterwards. A missing quorum is left to the checks of the minutes."""
    if resolution.figures is not None and resolution.stated is None:
        raise VoteStateError(N_("The outcome of resolution {number} is already recorded."), number=resolution.number)

    was_decided = resolution.state in _DECIDED
    tally = sum((count.tally for count in command.counts), VoteTally())
    outcome = command.outcome or (ResolutionState.ADOPTED if stated.is_unanimous else None)
    _check_stated_outcome(stated, outcome, tally)
    if resolution.election_id is not None and was_decided and outcome not in (None, resolution.state):
        raise ResultWouldChangeError(WINNERS_DIFFER_MESSAGE)

    replace_counts(unit, resolution.id, command.counts, keep=ADVANCE_CHANNELS)
    if command.majority is not None:
        _set_majority_share(unit, meeting, resolution, *command.majority)
    if vote_recalculation.confirm_excess_votes(unit, meeting, resolution, tally, command.at):
        stated = replace(stated, exceeds_attendance=True)

    resolution.stated = stated.to_json()
    resolution.title = collapse_spaces(command.title) or resolution.title
    resolution.method = stated.method or resolution.method

    if any(count.tally.total for count in load_counts(unit.session, resolution.id)):
        figures = compute_vote_figures_at(unit, meeting, resolution, command.at, command.casting)
        resolution.opened_at = command.at
        save_corrected_result(unit, resolution, apply_stated_outcome(figures, stated, outcome))
    elif outcome is None:
        raise VoteStateError(N_("Type the votes, tick “Unanimously”, or choose the result."))
    else:
        shortfall = find_unanimity_shortfall(unit.session, meeting, resolution, command.at)
        if outcome is ResolutionState.ADOPTED and shortfall is not None:
            message, values = shortfall
            raise VoteStateError(message, **values)
        unit.label(N_("Result of “{title}” recorded"), title=resolution.title)
        resolution.state = outcome
        resolution.figures = None
        resolution.opened_at = None
        resolution.closed_at = None

    if not was_decided and resolution.state in _DECIDED:
        apply_slate_result(unit, meeting, resolution)


def _check_stated_outcome(stated: StatedResult, outcome: ResolutionState | None, tally: VoteTally) -> None:
    """Reject figures that contradict the outcome or the unanimity that the user stated."""
    if outcome is not None and outcome not in _DECIDED and (tally.total or stated.is_unanimous):
        raise VoteStateError(
            N_("A vote that did not take place cannot have figures. Clear the boxes, or change the result.")
        )

    dissenting_count = tally.for_count if outcome is ResolutionState.REJECTED else tally.against_count
    if stated.is_unanimous and dissenting_count:
        raise VoteStateError(N_("These figures are not unanimous. Correct them, or untick “Unanimously”."))


def _set_majority_share(
    unit: WriteUnit, meeting: Meeting, resolution: Resolution, fraction: Fraction, is_strict: bool
) -> None:
    """Set the share of votes that a resolution needs. The statutes' article is cited only for their own rule."""
    statutory = build_majority_rule(
        load_statutes_for_subject(unit.session, meeting, resolution.part, resolution.subject)
    )
    rule = replace(get_resolution_rule(resolution), fraction=fraction, is_strict=is_strict, article=statutory.article)
    if rule != statutory:
        rule = replace(rule, article="")
    set_majority_rule(resolution, rule)


def _check_vote_time(unit: WriteUnit, meeting: Meeting, command: CorrectVote, today: date) -> None:
    if meeting.state in _STATES_WITHOUT_CORRECTION:
        raise VoteStateError(N_("Cannot add a vote: the meeting has not taken place, was cancelled or had no quorum."))

    live_meeting = live_meeting_queries.load_live_meeting_record(unit.session, meeting.id)
    if live_meeting is not None and live_meeting.opened_at is not None and live_meeting.closed_at is not None:
        if not live_meeting.opened_at <= command.at <= live_meeting.closed_at:
            raise build_outside_meeting_error(meeting, live_meeting.opened_at, live_meeting.closed_at)
    elif meeting.held_on > today or (command.stated is None and command.at > unit.now):
        raise InvalidVoteTimeError(N_("“{title}” has not taken place yet. Change its date first."), title=meeting.title)
