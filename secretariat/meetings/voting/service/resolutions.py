"""Resolutions before their vote: made from the agenda, written, put in order, withdrawn."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from sqlalchemy import select

from secretariat.association.actions import reading
from secretariat.association.rules import MeetingKind
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.text import squeeze
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rules import Ballot, MeetingState, Part
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.sitting import reads as sitting_reads
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.commands import SaveResolution
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.reads.online import has_ballots
from secretariat.meetings.voting.records import Election, NamedVote, OnlineBox, Resolution, VoteCount
from secretariat.meetings.voting.rules.electorate import ADVANCE
from secretariat.meetings.voting.rules.majority import MajorityRule, fraction_text
from secretariat.meetings.voting.rules.words import ElectionKind, ResolutionState, VoteMethod
from secretariat.meetings.voting.service.base import NotInStatutes, VotingPart, WrongStep
from secretariat.meetings.voting.service.wiping import TAKEN_OPENLY, ask
from secretariat.store.units import WriteUnit

_BEFORE = (ResolutionState.PENDING,)
_STILL = frozenset({ResolutionState.PENDING, ResolutionState.WITHDRAWN})
_PARTS = tuple(Part)


class AlreadyVoted(Refusal):
    """Something was voted: the numbers of the resolutions no longer change."""


class ReasonNeeded(Refusal):
    """The minutes need to say why."""


class ResolutionActions(VotingPart):
    """Actions on resolutions before they are voted."""

    resolutions = reading(reads.resolution_rows)

    def proposed_rules(self, meeting_id: int) -> dict[Part, MajorityRule]:
        """The rule that the statutes give a new resolution, for each part that the meeting has."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            parts = _PARTS if meeting.kind is MeetingKind.MIXED else (_part(meeting, Part.ORDINARY),)
            return {part: reads.majority_rule(reads.statutes_of_part(unit.session, meeting, part)) for part in parts}

    def make_resolutions(self, meeting_id: int) -> tuple[int, ...]:
        """One resolution for each agenda item to be voted that has none and no election; the ids of the new ones.

        The rule is that of the meeting's statutes; in a mixed assembly the extraordinary part follows those of
        extraordinary meetings, and the numbers run on from one part to the other (AG-33).
        """
        with self._store.write("") as unit:
            meeting = self._locked(unit, meeting_id)
            unit.label(N_("Resolutions of “{title}” prepared from the agenda"), title=meeting.title)
            known = reads.resolution_records(unit.session, meeting_id)
            covered = {each.agenda_item_id for each in known}
            held = select(Election.agenda_item_id).where(Election.meeting_id == meeting_id)
            covered |= set(unit.session.scalars(held))
            items = [
                item
                for item in meeting_reads.agenda_records(unit.session, meeting_id)
                if item.ballot is not Ballot.NONE and item.id not in covered
            ]
            made = []
            for item in items:
                part = _part(meeting, item.part)
                resolution = _new(unit, meeting, part, item, item.title)
                resolution.text = item.details
                made.append(resolution)
            order = {item.id: rank for rank, item in enumerate(meeting_reads.agenda_records(unit.session, meeting_id))}
            if any(each.state not in _STILL for each in known):
                _number([*known, *made])
            else:
                _number(sorted([*known, *made], key=lambda each: order.get(each.agenda_item_id or 0, len(order))))
            return tuple(unit.add(each).id for each in made)

    def save_resolution(self, command: SaveResolution) -> int:
        """Add a resolution at the end of its part, or change one that was not voted yet; its id.

        One added once the convocations had left, on no item that they announced, is marked as late (AG-10).
        """
        message = N_("Resolution “{title}” changed") if command.resolution_id else N_("Resolution “{title}” added")
        title = squeeze(command.title)
        with self._store.write(message, title=title) as unit:
            item = None if command.agenda_item_id is None else unit.get(AgendaItem, command.agenda_item_id)
            if command.resolution_id is not None:
                meeting, resolution = self._resolution(unit, command.resolution_id, *_BEFORE)
                unit.edit(Resolution, resolution.id, command.version)
                others = reads.resolution_records(unit.session, meeting.id)
            else:
                meeting = self._locked(unit, command.meeting_id)
                others = reads.resolution_records(unit.session, meeting.id)
                resolution = _new(unit, meeting, _part(meeting, command.part), item, title)
                others.append(resolution)
            if meeting.state is MeetingState.OPEN and command.resolution_id is not None:
                # What is changed in the sitting is an amendment: the minutes tell both texts.
                _keep_presented(resolution, command.text)
            resolution.title, resolution.text = title, command.text.strip()
            resolution.agenda_item_id = command.agenda_item_id
            resolution.explanation = command.explanation.strip()
            if command.resolution_id is not None and resolution.part is not _part(meeting, command.part):
                resolution.part = _part(meeting, command.part)
            if command.rule is not None:
                set_rule(resolution, command.rule)
            if command.question is not None:
                ask(unit, resolution, command.question)
            if command.method is not None:
                change_method(unit, meeting, resolution, command.method)
            _number(others)
            return unit.add(resolution).id

    def amend(self, resolution_id: int, text: str, proposed_by: str = "") -> None:
        """Change, in the sitting, a text whose vote is not open yet; the one first presented is kept beside it."""
        with self._store.write("") as unit:
            meeting, resolution = self._resolution(unit, resolution_id, *_BEFORE)
            unit.label(N_("Resolution “{title}” changed"), title=resolution.title)
            if not text.strip():
                raise WrongStep(N_("Write the text that was put to the vote."))
            if meeting.state is MeetingState.OPEN:
                _keep_presented(resolution, text)
            resolution.text = text.strip()
            resolution.amended_by = (squeeze(proposed_by) or resolution.amended_by) if resolution.presented_text else ""

    def set_method(self, resolution_id: int, method: VoteMethod, version: int | None = None) -> None:
        """Vote another way, before or while the vote is open: a secret ballot that somebody asks for, a roll call."""
        with self._store.write("") as unit:
            states = (ResolutionState.PENDING, ResolutionState.OPEN)
            meeting, resolution = self._resolution(unit, resolution_id, *states, version=version)
            unit.label(N_("Way of voting on resolution {number} changed"), number=resolution.number)
            change_method(unit, meeting, resolution, method)

    def not_put(self, resolution_id: int, reason: str, version: int | None = None) -> None:
        """Record that a resolution was not put to the vote, or its vote broken off, and why (the quorum was lost…)."""
        with self._store.write("") as unit:
            states = (ResolutionState.PENDING, ResolutionState.OPEN)
            meeting, resolution = self._resolution(unit, resolution_id, *states, version=version)
            unit.label(N_("Resolution {number} not put to the vote"), number=resolution.number)
            if not reason.strip():
                raise ReasonNeeded(N_("Say why the resolution is not put to the vote: the minutes give the reason."))
            resolution.state = ResolutionState.NOT_PUT
            _part_list(unit, resolution)
            # The minutes tell what was true at that minute of the sitting: that the quorum was lost, say.
            sitting = sitting_reads.sitting_record(unit.session, meeting.id)
            is_in_sitting = sitting is not None and sitting.opened_at is not None and sitting.closed_at is None
            resolution.closed_at = unit.now if is_in_sitting else None
            resolution.explanation = reason.strip()


def give_way(unit: WriteUnit, meeting_id: int, item_id: int) -> None:
    """An election takes the place of the vote that was made of its item; what was written or voted there stays."""
    item = unit.get(AgendaItem, item_id)
    for each in reads.resolution_records(unit.session, meeting_id):
        is_made = each.agenda_item_id == item_id and each.state is ResolutionState.PENDING and not each.election_id
        if is_made and each.text in ("", item.details) and not _has_votes(unit, each.id):
            drop_resolution(unit, each)


def add_resolution(unit: WriteUnit, meeting: Meeting, item_id: int | None, title: str) -> Resolution:
    """A resolution under the rule of the statutes, numbered where its item stands unless later ones were voted."""
    items = meeting_reads.agenda_records(unit.session, meeting.id)
    item = next((each for each in items if each.id == item_id), None)
    later = {None, *(each.id for each in items[items.index(item) + 1 :])} if item is not None else set()
    known = reads.resolution_records(unit.session, meeting.id)
    made = _new(unit, meeting, _part(meeting, item.part if item is not None else Part.ORDINARY), item, title)
    after = list(takewhile(lambda each: each.state in _STILL and each.agenda_item_id in later, reversed(known)))
    made.number = after[-1].number if after else max((each.number for each in known), default=0) + 1
    for each in after:
        each.number += 1
    return unit.add(made)


def drop_resolution(unit: WriteUnit, resolution: Resolution) -> None:
    """Remove a resolution that something else replaces; later ones move up, unless one of them was voted."""
    known = reads.resolution_records(unit.session, resolution.meeting_id)
    after = [other for other in known if other.number > resolution.number]
    if all(other.state in _STILL for other in after):
        for other in after:
            other.number -= 1
    _delete(unit, resolution)


def _part_list(unit: WriteUnit, resolution: Resolution) -> None:
    """Candidates who are not voted on together after all are voted on one by one."""
    if resolution.election_id is not None:
        unit.get(Election, resolution.election_id).kind = ElectionKind.APPROVAL


def drop_votes(unit: WriteUnit, meeting_id: int, item_id: int | None) -> None:
    """Remove the resolutions and elections of an item, or of a whole meeting. Raises :class:`AlreadyVoted`."""
    known = reads.resolution_records(unit.session, meeting_id)
    going = [each for each in known if item_id in (None, each.agenda_item_id)]
    held = unit.session.scalars(select(Election).where(Election.meeting_id == meeting_id))
    elections = [each for each in held if item_id in (None, each.agenda_item_id)]
    is_begun = any(election_reads.round_records(unit.session, each.id) for each in elections)
    if is_begun or any(_has_votes(unit, each.id) for each in going):
        raise AlreadyVoted(_KEPT)
    if going:
        _refuse_once_voted(known)
    for resolution in going:
        _delete(unit, resolution)
    _number([each for each in known if each not in going])
    for election in elections:
        for row in (*election_reads.candidate_records(unit.session, election.id), election):
            unit.delete(row)


def _has_votes(unit: WriteUnit, resolution_id: int) -> bool:
    session = unit.session
    return bool(reads.named_votes(session, resolution_id) or reads.ballot_marks(session, resolution_id=resolution_id))


def _delete(unit: WriteUnit, resolution: Resolution) -> None:
    for recusal in reads.recusal_rows(unit.session, resolution.id):
        found = reads.recusal_record(unit.session, resolution.id, recusal.party_id)
        if found is not None:
            unit.delete(found)
    for count in reads.count_records(unit.session, resolution.id):
        unit.delete(count)
    unit.delete(resolution)


_KEPT = N_("A vote was opened: the resolutions keep their numbers. Choose “Do not put it to the vote” instead.")


def _part(meeting: Meeting, part: Part) -> Part:
    """Only a mixed assembly has two parts."""
    if meeting.kind is MeetingKind.EXTRAORDINARY:
        return Part.EXTRAORDINARY
    return part if meeting.kind is MeetingKind.MIXED else Part.ORDINARY


def _new(unit: WriteUnit, meeting: Meeting, part: Part, item: AgendaItem | None, title: str) -> Resolution:
    is_sent = meeting.state is not MeetingState.DRAFT
    resolution = Resolution(
        meeting_id=meeting.id,
        agenda_item_id=item.id if item is not None else None,
        number=0,
        part=part,
        title=title,
        method=VoteMethod.SECRET if item is not None and item.ballot is Ballot.SECRET else VoteMethod.SHOW_OF_HANDS,
        is_late=item.is_late if item is not None else is_sent,
        state=ResolutionState.PENDING,
        explanation="",
    )
    statutes = reads.statutes_of_part(unit.session, meeting, part, resolution.agenda_item_id)
    if statutes.statutes_vote_secret and item is not None and item.subject is Subject.STATUTES:
        resolution.method = VoteMethod.SECRET
    set_rule(resolution, reads.majority_rule(statutes))
    return resolution


def set_rule(resolution: Resolution, rule: MajorityRule) -> None:
    """Have a resolution decided by a rule."""
    resolution.base, resolution.fraction = rule.base, fraction_text(rule.fraction)
    resolution.is_strict, resolution.has_casting_vote = rule.is_strict, rule.has_casting_vote
    resolution.article = rule.article


def change_method(unit: WriteUnit, meeting: Meeting, resolution: Resolution, method: VoteMethod) -> None:
    """Vote another way, from nothing: hands that were counted are no ballots. What was cast in advance stays."""
    refuse_method(unit, meeting, resolution, method)
    if method is not resolution.method:
        counts, named = reads.count_records(unit.session, resolution.id), reads.named_votes(unit.session, resolution.id)
        cast: list[VoteCount | NamedVote] = [*counts, *named.values()]
        for each in cast:
            if each.counted_as not in ADVANCE:
                unit.delete(each)
    resolution.method = method
    if resolution.election_id is not None:
        unit.get(Election, resolution.election_id).is_secret = method is VoteMethod.SECRET


def refuse_method(unit: WriteUnit, meeting: Meeting, resolution: Resolution, method: VoteMethod) -> None:
    """Electronic votes are for the statutes to allow (AG-29), and no names stand beside a secret vote."""
    statutes = meeting_reads.statutes_of(unit.session, meeting)
    allowed = statutes.electronic_vote_allowed and not statutes.advance_for_elections_only
    if method is VoteMethod.ELECTRONIC and resolution.method is not method and not allowed:
        raise NotInStatutes(N_("The statutes do not provide for electronic voting: choose another way."))
    if method is VoteMethod.ROLL_CALL and reads.stage_of(resolution).boxes:
        raise WrongStep(N_("A roll call is answered for or against: count the hands or the ballots of each proposal."))
    if method is not VoteMethod.SECRET or resolution.id is None:
        return
    if reads.named_votes(unit.session, resolution.id):
        raise WrongStep(N_("Votes by name are recorded: take them back before the vote becomes secret."))
    if resolution.method is not method and has_ballots(unit.session, OnlineBox.resolution_id, resolution.id):
        raise WrongStep(TAKEN_OPENLY)


def _refuse_once_voted(known: Sequence[Resolution]) -> None:
    if any(each.state not in _STILL for each in known):
        raise AlreadyVoted(_KEPT)


def _keep_presented(resolution: Resolution, text: str) -> None:
    presented = resolution.presented_text or resolution.text
    resolution.presented_text = "" if presented.split() == text.split() else presented


def _number(resolutions: Sequence[Resolution]) -> None:
    """Number on from the ordinary part to the extraordinary one (AG-33); what was voted keeps its number."""
    if any(each.state not in _STILL for each in resolutions):
        free = max((each.number for each in resolutions), default=0)
        for each in resolutions:
            if not each.number:
                free += 1
                each.number = free
        return
    ordered = sorted(resolutions, key=lambda each: _PARTS.index(each.part))
    for number, each in enumerate(ordered, start=1):
        if each.number != number:
            each.number = number
