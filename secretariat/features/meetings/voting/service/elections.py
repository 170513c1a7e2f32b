"""Prepare, record, correct and delete an election, and keep the mandates in step with it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.committees.mutations import add_person_by_name, resolve_committee
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    PRESIDENCY,
    PROTOCOL_ORDER,
    CommitteeKind,
    MandateFunction,
    find_feminine_title,
)
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Candidate, CandidateVotes, Election, OnlineBox
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_meeting_statutes
from secretariat.features.meetings.queries.online_voters import load_online_boxes
from secretariat.features.meetings.queries.vote_order import get_vote_key
from secretariat.features.meetings.rules.agenda_titles import find_election_item
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.candidate_names import settle_candidate_name
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from secretariat.features.meetings.voting.errors import VoteStateError
from secretariat.features.meetings.voting.mandate_sync import reapply_elections, set_term, take_back_seat
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.election_choices import guess_elected_kind
from secretariat.features.meetings.voting.queries.elections import BOARD_SEATS_KEY, SHARING_KEY
from secretariat.features.meetings.voting.queries.eligibility import load_active_join_dates
from secretariat.features.meetings.voting.queries.sitting_members import load_sitting_members
from secretariat.features.meetings.voting.queries.typed_elections import load_election_command, load_standing_candidates
from secretariat.features.meetings.voting.rules.election_winners import keeps_seat
from secretariat.features.meetings.voting.seat_checks import check_no_conflicts
from secretariat.features.meetings.voting.service.election_counts import ElectionCount, count_election, save_rounds
from secretariat.features.meetings.voting.service.online_boxes import delete_online_boxes
from secretariat.features.meetings.voting.service.resolution_records import (
    delete_placeholder_resolutions,
)
from secretariat.features.meetings.voting.vote_positions import place_vote, release_vote
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.rules.members import Gender, infer_gender

OVERRULED_KEY = "keeps_named"  # of ``Election.stated``: the user kept winners that the scores contradict


def record_election(unit: WriteUnit, meeting: Meeting, command: RecordElection) -> tuple[Election, ElectionCount]:
    """Store an election and apply it to the mandates. The caller has locked the meeting.

    Raises ``InconsistentCountsError`` for impossible figures, and another ``UserError`` if the committee, the seats or
    the offices are not allowed.
    """
    if command.election_id is not None:
        unit.load(Election, command.election_id, command.version)

    with reapply_elections(unit, meeting.held_on):
        election = _save_election(unit, meeting, command)
        place_vote(unit.session, election, command.position)
        if command.election_id is None and election.agenda_item_id is not None:
            delete_placeholder_resolutions(unit, election.agenda_item_id)  # Only now: the position counted them.
        _delete_replaced_blanks(unit, election)

        records = _save_candidates(unit, election, command)
        count = _count(unit, meeting, election, records, command)
        _set_winners(unit, records, count.won_in)
        _save_offices(unit, meeting, election, records, command)
        set_term(unit, election, command.ends_on, ends_at_next_assembly=command.ends_at_next_assembly)

        if command.is_held:
            election.seats = command.seats or len(count.won_in)
            election.leaving_ids = sorted(command.leaving_ids)
            election.staying_ids = sorted(command.staying_ids)
            election.stated = (election.stated or {}) | {
                BOARD_SEATS_KEY: {str(person_id): stays for person_id, stays in command.board_seats.items()},
                SHARING_KEY: sorted(command.sharing_ids),
            }
            check_no_conflicts(unit, meeting, election)
        election.is_closed = command.is_held

    unit.touch(election)
    return election, count


def add_blank_election(unit: WriteUnit, meeting: Meeting, item: MeetingAgendaItem) -> Election:
    """Add the election that an agenda item announces, for its result to be entered. Its dialog asks for the body."""
    committee_id = meeting.committee_id if meeting.kind is MeetingKind.COMMISSION else None
    committee = resolve_committee(unit, committee_id or guess_elected_kind(unit.session, meeting, item.id, item.title))
    election = Election(
        meeting_id=meeting.id,
        agenda_item_id=item.id,
        committee_id=committee.id,
        title=item.title,
        seats=0,
        tie_break=load_meeting_statutes(unit.session, meeting).tie_break,
        is_secret=False,
    )
    return unit.add(election)


def _delete_replaced_blanks(unit: WriteUnit, election: Election) -> None:
    """Delete the blank election of an agenda item, now that another one is entered for that item."""
    for other in load_records_by(unit.session, Election.meeting_id, election.meeting_id):
        is_replaced_blank = other is not election and other.is_blank and other.agenda_item_id == election.agenda_item_id
        if is_replaced_blank and not election_queries.load_candidates(unit.session, other.id):
            release_vote(unit.session, other.meeting_id, get_vote_key(other))
            unit.delete(other)


def decide_election_again(unit: WriteUnit, meeting: Meeting, election: Election) -> list[str]:
    """Apply the current voters and online ballots to a counted election; return a notice if its winners change.

    Impossible figures are left to the checks of the minutes.
    """
    # The rounds that an earlier version counted may have had withdrawals and draws, which cannot be played again.
    if not election.is_closed or election.stated is None or election.stated.get(OVERRULED_KEY):
        return []
    command = load_election_command(unit.session, election)
    if not (command.has_list_counts or command.is_scored):
        return []

    records = load_standing_candidates(unit.session, election.id)
    answers = {key: value for key, value in election.stated.items() if key in (BOARD_SEATS_KEY, SHARING_KEY)}
    won_in = count_election(unit, meeting, election, records, command).won_in
    election.stated = election.stated | answers  # A count writes ``stated`` anew.

    if won_in.keys() == {record.id for record in records if keeps_seat(record)}:
        _set_winners(unit, records, won_in)
        return []

    with reapply_elections(unit, meeting.held_on):
        _set_winners(unit, records, won_in)

    names = format_list([record.name for record in records if record.id in won_in])
    if not names:
        return [_("“{title}” now elects nobody.", title=election.title)]
    return [_("“{title}” now elects {names}.", title=election.title, names=names)]


def delete_election(unit: WriteUnit, meeting: Meeting, election: Election) -> None:
    """Delete an election, and give the seats and offices back to their former holders."""
    release_vote(unit.session, meeting.id, get_vote_key(election))
    delete_online_boxes(unit, load_records_by(unit.session, OnlineBox.election_id, election.id))
    save_rounds(unit, election, {}, {})

    with reapply_elections(unit, meeting.held_on):
        for candidate in election_queries.load_candidates(unit.session, election.id):
            take_back_seat(unit, candidate)
            unit.delete(candidate)
        unit.delete(election)


def _save_election(unit: WriteUnit, meeting: Meeting, command: RecordElection) -> Election:
    committee = resolve_committee(unit, command.committee_id)
    if meeting.kind is MeetingKind.COMMISSION and committee.kind in GOVERNING_KINDS:
        raise UserError(N_("Officers are elected by the assembly, the board or the executive committee."))

    if command.election_id is None:
        election = _build_election(unit, meeting, committee, command)
    else:
        election = unit.get(Election, command.election_id)
        _check_same_ballot(unit, election, command)
        if election.is_blank:
            election.is_secret = _is_planned_secret(unit, meeting, election.agenda_item_id, command)
        if command.is_off_agenda or command.agenda_item_id is not None:
            election.agenda_item_id = command.agenda_item_id
        if election.committee_id != committee.id:
            for candidate in election_queries.load_candidates(unit.session, election.id):
                take_back_seat(unit, candidate)

    election.committee_id = committee.id
    election.seats = command.seats or sum(candidate.is_elected for candidate in command.candidates)
    election.kind = _choose_kind(election, command)
    election.is_by_board = command.is_by_board and meeting.kind in ASSEMBLIES
    election.is_accepted = command.is_accepted
    election.lot = command.lot
    election.attendance_totals = asdict(command.totals) if command.totals else None
    if command.stated.method is not None:
        election.is_secret = bool(command.stated.is_secret)
    return unit.add(election)


def _choose_kind(election: Election, command: RecordElection) -> ElectionKind:
    """Return the kind of ballot that was chosen, unless the figures are those of another."""
    kind = command.kind or election.kind
    if any(candidate.against or candidate.abstentions for candidate in command.candidates):
        return ElectionKind.APPROVAL
    return ElectionKind.SEVERAL if kind is ElectionKind.TOGETHER and command.is_scored else kind


def _check_same_ballot(unit: WriteUnit, election: Election, command: RecordElection) -> None:
    """Refuse to change the question that was answered online."""
    if not load_online_boxes(unit.session, get_vote_key(election)):
        return
    is_list_vote = election.kind is ElectionKind.TOGETHER
    has_other_figures = command.is_scored if is_list_vote else command.has_list_counts
    if has_other_figures or _choose_kind(election, command) is not election.kind:
        raise VoteStateError(N_("Online votes were imported for this ballot. Remove them before changing its kind."))


def _build_election(unit: WriteUnit, meeting: Meeting, committee: Committee, command: RecordElection) -> Election:
    statutes = load_meeting_statutes(unit.session, meeting)
    item_id = command.agenda_item_id
    title = _("Election of officers") if committee.kind is CommitteeKind.BUREAU else committee.name
    elections = load_records_by(unit.session, Election.meeting_id, meeting.id)
    taken_ids = {election.agenda_item_id for election in elections if not election.is_blank}
    if item_id is None and not command.is_off_agenda and committee.kind in GOVERNING_KINDS:
        titles = {item.id: item.title for item in load_agenda_records(unit.session, meeting.id)}
        item_id = find_election_item(titles, taken_ids, elects_bureau=committee.kind is CommitteeKind.BUREAU)

    has_own_item = committee.kind is CommitteeKind.BUREAU and item_id not in taken_ids
    if item_id is not None and (has_own_item or command.agenda_item_id):
        title = unit.get(MeetingAgendaItem, item_id).title

    return Election(
        meeting_id=meeting.id,
        agenda_item_id=item_id,
        title=title,
        kind=ElectionKind.APPROVAL if statutes.candidates_approved else ElectionKind.SEVERAL,
        tie_break=statutes.tie_break,
        is_secret=_is_planned_secret(unit, meeting, item_id, command),
    )


def _is_planned_secret(unit: WriteUnit, meeting: Meeting, item_id: int | None, command: RecordElection) -> bool:
    if command.is_held:
        return False  # Afterwards, only the user knows how they voted.
    is_item_secret = item_id is not None and unit.get(MeetingAgendaItem, item_id).ballot is Ballot.SECRET
    return is_item_secret or load_meeting_statutes(unit.session, meeting).elections_are_secret


def _save_candidates(unit: WriteUnit, election: Election, command: RecordElection) -> list[Candidate]:
    """Make the election's candidates those of the command, and return their records in the same order."""
    former = election_queries.load_candidates(unit.session, election.id)
    records = []
    for position, typed in enumerate(command.candidates):
        person = _get_or_add_person(unit, typed, election)
        record = next((row for row in former if row.person_id == person.id), None)
        record = record or Candidate(election_id=election.id, person_id=person.id)
        if record.organisation_id != typed.organisation_id:
            take_back_seat(unit, record)

        _set_person(unit, record, person, typed)
        record.withdrawn_at = None
        record.list_name = collapse_spaces(typed.list_name)
        record.position = position if record.list_name else 0
        records.append(unit.add(record))

    has_online_votes = bool(load_online_boxes(unit.session, get_vote_key(election)))
    for record in former:
        if record in records:
            continue
        take_back_seat(unit, record)
        for score in load_records_by(unit.session, CandidateVotes.candidate_id, record.id):
            unit.delete(score)
        if has_online_votes:  # The boxes count votes under this id, which must not go to somebody else.
            record.withdrawn_at = record.withdrawn_at or unit.now
        else:
            unit.delete(record)
    return records


def _get_or_add_person(unit: WriteUnit, typed: StatedCandidate, election: Election) -> Party:
    """Return a candidate's record. Somebody new who stands for an organisation becomes its contact, without a role."""
    if not isinstance(typed.person, str):
        return unit.get(Party, typed.person)

    person = add_person_by_name(unit, typed.person)
    if typed.organisation_id is not None:
        position = len(load_records_by(unit.session, Contact.organisation_id, typed.organisation_id))
        since = min(unit.get(Meeting, election.meeting_id).held_on, unit.now.date())
        unit.add(Contact(organisation_id=typed.organisation_id, person_id=person.id, position=position, since=since))
    return person


def _set_person(unit: WriteUnit, record: Candidate, person: Party, typed: StatedCandidate) -> None:
    record.person_id = person.id
    member_id = typed.organisation_id or person.id
    meeting = unit.get(Meeting, unit.get(Election, record.election_id).meeting_id)
    record.name = settle_candidate_name(unit, meeting, person)
    record.born_on = record.born_on or person.born_on

    record.joined_on = load_active_join_dates(unit.session, [member_id], meeting.held_on).get(member_id)
    record.organisation_id = typed.organisation_id
    record.organisation = unit.get(Party, typed.organisation_id).name if typed.organisation_id else ""


def _count(
    unit: WriteUnit, meeting: Meeting, election: Election, records: list[Candidate], command: RecordElection
) -> ElectionCount:
    """Store the figures and return who won. Ask if the scores contradict the winners that were named."""
    if not command.is_held:
        save_rounds(unit, election, {}, {})
        election.stated = None
        election.for_count = None
        election.against_count = None
        election.abstention_count = None
        election.leaving_ids = None
        election.staying_ids = None
        return ElectionCount(named={}, won_in={})

    count = count_election(unit, meeting, election, records, command)
    if count.problems:
        raise count.problems[0]

    if command.has_list_counts and not count.won_in:
        unit.notices.append(_("The list does not have the required majority: nobody is elected."))

    contradicts = command.is_scored and len(count.named) <= election.seats and count.won_in.keys() != count.named.keys()
    if contradicts and _keeps_named_winners(command, [record.name for record in records if record.id in count.won_in]):
        count.won_in = count.named
        election.stated = {**(election.stated or {}), OVERRULED_KEY: True}
        for round_ in election_queries.load_rounds(unit.session, election.id):
            round_.figures = None
    return count


def _set_winners(unit: WriteUnit, records: Sequence[Candidate], won_in: Mapping[int, int]) -> None:
    for record in records:
        record.elected_in = won_in.get(record.id)
        if record.elected_in is None:
            take_back_seat(unit, record)


def _keeps_named_winners(command: RecordElection, computed_names: list[str]) -> bool:
    """Ask whether to keep the winners that the user named, although the votes elect ``computed_names``."""
    if command.keeps_named_winners is not None:
        return command.keeps_named_winners
    question = ActionQuestion(
        title=_("Who was elected?"),
        text=_(
            "The votes entered give another result. They elect: {names}.",
            names=format_list(computed_names) or "—",
        ),
        proposed=_("Follow the votes"),
        alternative=_("Keep the result entered"),
    )
    return chooses_alternative(question)


def _save_offices(
    unit: WriteUnit, meeting: Meeting, election: Election, records: list[Candidate], command: RecordElection
) -> None:
    """Store the offices won, and who is re-elected."""
    committee = unit.get(Committee, election.committee_id)
    sitting = {member.person_id: member for member in load_sitting_members(unit.session, committee, meeting.held_on)}

    for record, typed in zip(records, command.candidates, strict=True):
        record.functions = [office.value for office in PROTOCOL_ORDER if office in typed.offices]
        record.title = collapse_spaces(typed.title)
        custom_title = "" if find_feminine_title(record.title) else record.title
        if record.person_id and infer_gender(unit.get(Party, record.person_id).civility) is not Gender.NONE:
            record.title = custom_title  # The civility gives a usual title its gender.
        record.replaces_offices = typed.replaces_offices
        record.is_newcomer = typed.is_newcomer

        member = None if record.person_id is None else sitting.get(record.person_id)
        if member is None:
            record.is_reelected = typed.is_reelected
        else:
            won = set(typed.offices) - {MandateFunction.MEMBER}
            has_same_offices = won <= set(member.offices) and custom_title in ("", member.title)
            record.is_reelected = has_same_offices and not typed.is_newcomer
            # A first election to another office says nothing about the one that she held until then.
            gives_up_office = typed.replaces_offices and bool(set(member.offices) - won - {MandateFunction.MEMBER})
            record.is_newcomer = typed.is_newcomer and has_same_offices and not gives_up_office

    presidents = [record for record in records if keeps_seat(record) and PRESIDENCY.intersection(record.offices)]
    has_new_president = any(MandateFunction.PRESIDENT in row.offices and not row.is_reelected for row in presidents)
    # An association may already have marked the office as shared under that title.
    sitting_count = sum(MandateFunction.PRESIDENT in member.offices for member in sitting.values())
    if has_new_president and len(presidents) > max(sitting_count, 1):
        raise UserError(N_("Several people share the presidency. Choose “Co-president” for each of them."))
