"""Create, edit, number and remove resolutions before their vote, and switch one to a secret ballot (AG-26)."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import query_method
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.models.live_meeting import LiveMeetingNote
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Election, NamedVote, OnlineBox, Resolution, VoteCount
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_part, load_statutes_for_subject
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_meeting_statutes, load_resolutions
from secretariat.features.meetings.rules.agenda_subjects import SPECIAL_RULE_SUBJECTS, AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import is_office_election_title
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot, MeetingState
from secretariat.features.meetings.rules.vote_enums import (
    ADVANCE_CHANNELS,
    ElectionKind,
    ResolutionState,
    VoteProcedure,
)
from secretariat.features.meetings.rules.voted_subjects import guess_voted_subject
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.queries.imported_ballots import has_imported_ballots
from secretariat.features.meetings.voting.queries.resolutions import (
    build_majority_rule,
    find_recusal,
    get_resolution_rule,
    load_ballot_marks,
    load_count_records,
    load_named_votes,
    load_recusal_rows,
    load_resolution_rows,
    resolve_part,
)
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule, serialize_fraction
from secretariat.features.meetings.voting.service.service_base import (
    VoteStateError,
    VotingNotAllowedError,
    VotingServiceBase,
)
from secretariat.features.meetings.voting.service.vote_reset import IMPORTED_OPENLY_MESSAGE
from secretariat.features.meetings.voting.subject_questions import ask_for_voted_subject

_RENUMBERABLE_STATES = frozenset({ResolutionState.PENDING, ResolutionState.WITHDRAWN})
_PARTS = tuple(AssemblyPart)
_VOTING_STARTED_MESSAGE = N_(
    "Voting has started, so resolutions cannot be renumbered. Choose “Do not put it to the vote” instead."
)


class VotingStartedError(UserError):
    """Raised when resolutions can no longer be removed or renumbered because voting has begun."""


class VoteSkipReasonRequiredError(UserError):
    """Raised when a vote is skipped without the reason that the minutes must give."""


class ResolutionSetupActions(VotingServiceBase):
    """Prepare resolutions before they are voted on.

    Every change raises ``MeetingEndedError`` once the meeting is over, and ``VoteStateError`` if the vote has gone too
    far for that change.
    """

    resolutions = query_method(load_resolution_rows)

    def load_default_majority_rules(self, meeting_id: int) -> dict[AssemblyPart, MajorityRule]:
        """Load the statutes' majority rule for new resolutions, for each part of a meeting."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            parts = _PARTS if meeting.kind is MeetingKind.MIXED else (resolve_part(meeting, AssemblyPart.ORDINARY),)
            return {part: build_majority_rule(load_statutes_for_part(unit.session, meeting, part)) for part in parts}

    def load_item_majorities(
        self, meeting_id: int, part: AssemblyPart, item_id: int | None = None
    ) -> dict[AgendaSubject, MajorityRule]:
        """Load the majority that an agenda item needs under each subject. One that was set by hand applies to all."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            rules = {
                subject: build_majority_rule(load_statutes_for_subject(unit.session, meeting, part, subject))
                for subject in (AgendaSubject.OTHER, *SPECIAL_RULE_SUBJECTS)
            }
            rules = dict.fromkeys(AgendaSubject, rules[AgendaSubject.OTHER]) | rules

            resolution = None if item_id is None else find_item_resolution(unit, item_id)
            if resolution is not None and resolution.item is not None:
                stored = get_resolution_rule(resolution)
                has_own_subject = resolution.subject is not resolution.item.subject
                statutes = load_statutes_for_subject(unit.session, meeting, resolution.part, resolution.subject)
                if has_own_subject or stored != build_majority_rule(statutes) or resolution.is_recorded_live:
                    return dict.fromkeys(AgendaSubject, stored)
            return rules

    def create_resolutions_from_agenda(self, meeting_id: int) -> tuple[int, ...]:
        """Create a resolution for each voted agenda item that has no resolution or election; return the ids.

        Rules come from the statutes. In a mixed assembly the extraordinary part follows the extraordinary rules, and
        numbering continues across both parts (AG-33).
        """
        with self._store.write() as unit:
            meeting = self._lock_meeting(unit, meeting_id)
            unit.label(N_("Resolutions of “{title}” prepared from the agenda"), title=meeting.title)

            existing = load_resolutions(unit.session, meeting_id)
            covered = {record.agenda_item_id for record in existing}
            election_items = select(Election.agenda_item_id).where(Election.meeting_id == meeting_id)
            covered |= set(unit.session.scalars(election_items))
            items = [
                item
                for item in load_agenda_records(unit.session, meeting_id)
                if item.ballot is not Ballot.NONE
                and item.id not in covered
                and not is_office_election_title(item.title)
            ]

            created = []
            for item in items:
                part = resolve_part(meeting, item.part)
                resolution = _build_resolution(unit, meeting, part, item, item.title)
                resolution.has_item_text = True
                created.append(resolution)

            ranks: dict[int | None, int] = {
                item.id: rank for rank, item in enumerate(load_agenda_records(unit.session, meeting_id))
            }
            resolutions = [*existing, *created]
            if all(record.state in _RENUMBERABLE_STATES for record in existing):
                resolutions.sort(key=lambda record: ranks.get(record.agenda_item_id, len(ranks)))
            _renumber(unit, resolutions)
            return tuple(unit.add(record).id for record in created)

    def save_resolution(self, command: SaveResolution) -> int:
        """Add a resolution at the end of its part, or update a pending one, and return its id.

        One added after the convocations were sent, on no announced item, is marked as late (AG-10).
        """
        message = N_("Resolution “{title}” changed") if command.resolution_id else N_("Resolution “{title}” added")
        title = collapse_spaces(command.title)
        with self._store.write(message, title=title) as unit:
            item = None if command.agenda_item_id is None else unit.get(MeetingAgendaItem, command.agenda_item_id)
            if command.resolution_id is not None:
                meeting, resolution = self._lock_resolution(unit, command.resolution_id, ResolutionState.PENDING)
                unit.edit(Resolution, resolution.id, command.version)
                resolutions = load_resolutions(unit.session, meeting.id)
            else:
                meeting = self._lock_meeting(unit, command.meeting_id)
                resolutions = load_resolutions(unit.session, meeting.id)
                resolution = _build_resolution(unit, meeting, resolve_part(meeting, command.part), item, title)
                resolutions.append(resolution)

            former_text = resolution.text
            resolution.title = title
            resolution.agenda_item_id = command.agenda_item_id
            _write_text(unit, meeting, resolution, command.text.strip())
            resolution.explanation = command.explanation.strip()
            part = resolve_part(meeting, command.part)
            if resolution.part is not part:
                resolution.part = part
            if command.rule is not None:
                set_majority_rule(resolution, command.rule)
            if command.method is not None:
                change_vote_procedure(unit, meeting, resolution, command.method)

            _renumber(unit, resolutions)
            settle_vote_subject(unit, meeting, unit.add(resolution), former_text)
            return resolution.id

    def amend(self, resolution_id: int, text: str, proposed_by: str = "") -> None:
        """Amend a resolution's text before its vote opens; during the meeting the original is kept too.

        Raises ``VoteStateError`` if the text is empty.
        """
        with self._store.write() as unit:
            meeting, resolution = self._lock_resolution(unit, resolution_id, ResolutionState.PENDING)
            unit.label(N_("Resolution “{title}” changed"), title=resolution.title)
            if not text.strip():
                raise VoteStateError(N_("Enter the text that was put to the vote."))

            former_text = resolution.text
            _write_text(unit, meeting, resolution, text.strip())
            settle_vote_subject(unit, meeting, resolution, former_text)
            if resolution.presented_text:
                resolution.amended_by = collapse_spaces(proposed_by) or resolution.amended_by
            else:
                resolution.amended_by = ""

    def set_method(self, resolution_id: int, method: VoteProcedure, version: int | None = None) -> None:
        """Change the procedure (show of hands, roll call, secret ballot…) of a pending or open vote.

        Raises the errors of ``check_vote_procedure``.
        """
        with self._store.write() as unit:
            states = (ResolutionState.PENDING, ResolutionState.OPEN)
            meeting, resolution = self._lock_resolution(unit, resolution_id, *states, version=version)
            unit.label(N_("Voting method of resolution {number} changed"), number=resolution.number)
            change_vote_procedure(unit, meeting, resolution, method)

    def mark_not_put_to_vote(self, resolution_id: int, reason: str) -> None:
        """Record that a resolution's vote was skipped or abandoned, with the mandatory reason.

        Raises ``VoteSkipReasonRequiredError`` without a reason.
        """
        with self._store.write() as unit:
            states = (ResolutionState.PENDING, ResolutionState.OPEN)
            meeting, resolution = self._lock_resolution(unit, resolution_id, *states)
            unit.label(N_("Resolution {number} not put to the vote"), number=resolution.number)
            if not reason.strip():
                raise VoteSkipReasonRequiredError(
                    N_("Enter why the resolution is not put to the vote. The reason will appear in the minutes.")
                )

            resolution.state = ResolutionState.NOT_PUT
            _switch_slate_to_approval(unit, resolution)

            # The minutes describe the situation at that time, such as a lost quorum.
            live_meeting = live_meeting_queries.load_live_meeting_record(unit.session, meeting.id)
            is_in_live_meeting = (
                live_meeting is not None and live_meeting.opened_at is not None and live_meeting.closed_at is None
            )
            resolution.closed_at = unit.now if is_in_live_meeting else None
            resolution.explanation = reason.strip()


def delete_placeholder_resolutions(unit: WriteUnit, meeting_id: int, item_id: int) -> None:
    """Delete an agenda item's unedited and unvoted resolutions, because an election replaces them."""
    item = unit.get(MeetingAgendaItem, item_id)
    for record in load_resolutions(unit.session, meeting_id):
        is_pending_on_item = (
            record.agenda_item_id == item_id and record.state is ResolutionState.PENDING and not record.election_id
        )
        if is_pending_on_item and record.text in ("", item.details) and not _has_votes(unit, record.id):
            delete_resolution(unit, record)


def _may_renumber(resolution: Resolution) -> bool:
    """Return whether a resolution's number was never announced with a result."""
    return resolution.state in _RENUMBERABLE_STATES or resolution.stated is not None


def add_resolution(unit: WriteUnit, meeting: Meeting, item_id: int | None, title: str) -> Resolution:
    """Add a resolution with the statutes' rule, numbered in agenda order unless later ones were voted."""
    items = load_agenda_records(unit.session, meeting.id)
    item = next((record for record in items if record.id == item_id), None)
    existing = load_resolutions(unit.session, meeting.id)
    part = resolve_part(meeting, item.part if item is not None else AssemblyPart.ORDINARY)
    resolution = _build_resolution(unit, meeting, part, item, title)
    resolution.has_item_text = item is not None and all(record.agenda_item_id != item_id for record in existing)

    # The amendments of one item all need the same majority, even if it was set by hand.
    if item is not None and item.subject in SPECIAL_RULE_SUBJECTS:
        first = find_item_resolution(unit, item.id)
        if first is not None:
            set_majority_rule(resolution, get_resolution_rule(first))

    # It goes before the last resolutions if they belong to a later item, or to none, and may be renumbered.
    resolution.number = max((record.number for record in existing), default=0) + 1
    if item is not None:
        later_item_ids = {None, *(record.id for record in items[items.index(item) + 1 :])}
        for record in reversed(existing):
            if not _may_renumber(record) or record.agenda_item_id not in later_item_ids:
                break
            resolution.number = record.number
            record.number += 1
    return unit.add(resolution)


def delete_resolution(unit: WriteUnit, resolution: Resolution) -> None:
    """Delete a resolution and renumber the later ones, unless one of them was voted on."""
    existing = load_resolutions(unit.session, resolution.meeting_id)
    after = [other for other in existing if other.number > resolution.number]
    if all(map(_may_renumber, after)):
        for other in after:
            other.number -= 1
    _delete(unit, resolution)


def _switch_slate_to_approval(unit: WriteUnit, resolution: Resolution) -> None:
    """Make a slate's election a vote on each candidate, after the slate vote was abandoned."""
    if resolution.election_id is not None:
        unit.get(Election, resolution.election_id).kind = ElectionKind.APPROVAL


def delete_votes(unit: WriteUnit, meeting_id: int, item_id: int | None) -> None:
    """Delete the resolutions and elections of an agenda item or, for None, of the whole meeting.

    Raises ``VotingStartedError`` if voting has begun.
    """
    existing = load_resolutions(unit.session, meeting_id)
    to_delete = [record for record in existing if item_id in (None, record.agenda_item_id)]
    meeting_elections = unit.session.scalars(select(Election).where(Election.meeting_id == meeting_id))
    elections = [record for record in meeting_elections if item_id in (None, record.agenda_item_id)]

    is_begun = any(election_queries.load_rounds(unit.session, record.id) for record in elections)
    if is_begun or any(_has_votes(unit, record.id) for record in to_delete):
        raise VotingStartedError(_VOTING_STARTED_MESSAGE)
    if to_delete:
        _check_none_voted(existing)

    for resolution in to_delete:
        _delete(unit, resolution)
    _renumber(unit, [record for record in existing if record not in to_delete])
    for election in elections:
        for row in (*election_queries.load_candidates(unit.session, election.id), election):
            unit.delete(row)


def _has_votes(unit: WriteUnit, resolution_id: int) -> bool:
    session = unit.session
    return bool(load_named_votes(session, resolution_id) or load_ballot_marks(session, resolution_id=resolution_id))


def _delete(unit: WriteUnit, resolution: Resolution) -> None:
    for recusal in load_recusal_rows(unit.session, resolution.id):
        stored_recusal = find_recusal(unit.session, resolution.id, recusal.party_id)
        if stored_recusal is not None:
            unit.delete(stored_recusal)
    for count in load_count_records(unit.session, resolution.id):
        unit.delete(count)
    unit.delete(resolution)


def _build_resolution(
    unit: WriteUnit, meeting: Meeting, part: AssemblyPart, item: MeetingAgendaItem | None, title: str
) -> Resolution:
    is_sent = meeting.state is not MeetingState.DRAFT
    if item is not None and item.ballot is Ballot.SECRET:
        method = VoteProcedure.SECRET
    else:
        method = VoteProcedure.SHOW_OF_HANDS
    resolution = Resolution(
        meeting_id=meeting.id,
        agenda_item_id=item.id if item is not None else None,
        number=0,
        part=part,
        title=title,
        own_text="",
        method=method,
        is_late=item.is_late if item is not None else is_sent,
        state=ResolutionState.PENDING,
        explanation="",
    )

    statutes = load_statutes_for_part(unit.session, meeting, part, resolution.agenda_item_id)
    if statutes.statutes_vote_secret and item is not None and item.subject is AgendaSubject.STATUTES:
        resolution.method = VoteProcedure.SECRET
    set_majority_rule(resolution, build_majority_rule(statutes))
    return resolution


def settle_vote_subject(unit: WriteUnit, meeting: Meeting, resolution: Resolution, former_text: str) -> bool:
    """Ask whether a vote takes the subject that its text suggests, and return whether its majority changed.

    The other votes of its agenda item keep their subject. An answer stands until the text suggests something else.
    """
    unit.session.flush()
    unit.session.expire(resolution, ["item"])
    former = resolution.subject
    suggested = guess_voted_subject(f"{resolution.title}. {resolution.text}", meeting.kind)
    if suggested is former:
        return False

    formerly_suggested = guess_voted_subject(f"{resolution.title}. {former_text}", meeting.kind)
    if resolution.own_subject is not None and suggested is formerly_suggested:
        return False
    if resolution.has_item_text and resolution.item is not None and suggested is resolution.item.declined_subject:
        return False
    follows_item = resolution.own_subject in (None, AgendaSubject.OTHER)
    if follows_item and (suggested is AgendaSubject.OTHER or former in SPECIAL_RULE_SUBJECTS):
        return False

    if ask_for_voted_subject(former, suggested) is former:
        resolution.own_subject = resolution.own_subject or AgendaSubject.OTHER
        return False
    resolution.own_subject = suggested

    former_rule = build_majority_rule(load_statutes_for_subject(unit.session, meeting, resolution.part, former))
    rule = build_majority_rule(load_statutes_for_subject(unit.session, meeting, resolution.part, resolution.subject))
    if rule in (former_rule, get_resolution_rule(resolution)):
        return False
    if resolution.is_recorded_live or get_resolution_rule(resolution) != former_rule:
        unit.notices.append(
            _("The majority of resolution {number} was not changed. Check it.", number=resolution.number)
        )
        return False
    set_majority_rule(resolution, rule)
    return True


def set_majority_rule(resolution: Resolution, rule: MajorityRule) -> None:
    """Copy a majority rule into a resolution's columns."""
    resolution.base = rule.base
    resolution.fraction = serialize_fraction(rule.fraction)
    resolution.is_strict = rule.is_strict
    resolution.has_casting_vote = rule.has_casting_vote
    resolution.article = rule.article


def change_vote_procedure(unit: WriteUnit, meeting: Meeting, resolution: Resolution, method: VoteProcedure) -> None:
    """Change a resolution's voting procedure, discarding all its counts except advance votes.

    Raises the errors of ``check_vote_procedure``.
    """
    check_vote_procedure(unit, meeting, resolution, method)
    if method is not resolution.method:
        counts = load_count_records(unit.session, resolution.id)
        named = load_named_votes(unit.session, resolution.id)
        cast: list[VoteCount | NamedVote] = [*counts, *named.values()]
        for record in cast:
            if record.counted_as not in ADVANCE_CHANNELS:
                unit.delete(record)
    resolution.method = method
    if resolution.election_id is not None:
        unit.get(Election, resolution.election_id).is_secret = method is VoteProcedure.SECRET


def check_vote_procedure(unit: WriteUnit, meeting: Meeting, resolution: Resolution, method: VoteProcedure) -> None:
    """Raise ``UserError`` if a resolution cannot use a voting procedure.

    Electronic voting must be allowed by the statutes (AG-29), and a vote with known choices cannot become secret.
    """
    statutes = load_meeting_statutes(unit.session, meeting)
    allowed = statutes.electronic_vote_allowed and not statutes.advance_for_elections_only
    if method is VoteProcedure.ELECTRONIC and resolution.method is not method and not allowed:
        raise VotingNotAllowedError(N_("The statutes do not allow electronic voting. Choose another procedure."))

    if method is not VoteProcedure.SECRET or resolution.id is None:
        return
    if load_named_votes(unit.session, resolution.id):
        raise VoteStateError(N_("Named votes are already recorded. Undo them before switching to a secret ballot."))
    if resolution.method is not method and has_imported_ballots(unit.session, OnlineBox.resolution_id, resolution.id):
        raise VoteStateError(IMPORTED_OPENLY_MESSAGE)


def _check_none_voted(existing: Sequence[Resolution]) -> None:
    if any(record.state not in _RENUMBERABLE_STATES for record in existing):
        raise VotingStartedError(_VOTING_STARTED_MESSAGE)


def find_item_resolution(unit: ReadUnit, item_id: int) -> Resolution | None:
    """Find the first resolution of an agenda item, which is the one that the item's text announces."""
    resolutions: list[Resolution] = load_records_by(unit.session, Resolution.agenda_item_id, item_id)
    return next((resolution for resolution in resolutions if resolution.election_id is None), None)


def _write_text(unit: WriteUnit, meeting: Meeting, resolution: Resolution, text: str) -> None:
    """Store the text of a pending resolution, on its agenda item if the convocation must print it."""
    is_new = resolution.id is None
    if meeting.state is MeetingState.OPEN and not is_new:
        # A change during the meeting is an amendment: the minutes give both texts.
        presented = resolution.presented_text or resolution.text
        resolution.presented_text = "" if presented.split() == text.split() else presented

    has_item_text = False
    if resolution.agenda_item_id is not None and resolution.election_id is None:
        item = unit.get(MeetingAgendaItem, resolution.agenda_item_id)
        announces_text = item.ballot is not Ballot.NONE and item.subject is not AgendaSubject.ELECTION
        if announces_text and find_item_resolution(unit, item.id) in (None, resolution):
            if is_new and not text:
                text = item.details
            if meeting.state is not MeetingState.OPEN:
                item.details = text
            has_item_text = text == item.details

    resolution.has_item_text = has_item_text
    resolution.own_text = "" if has_item_text else text


def _renumber(unit: WriteUnit, resolutions: Sequence[Resolution]) -> None:
    """Renumber resolutions, part by part (AG-33). Once voting has begun, number only new ones."""
    if any(record.state not in _RENUMBERABLE_STATES for record in resolutions):
        last_number = max((record.number for record in resolutions), default=0)
        for record in resolutions:
            if not record.number:
                last_number += 1
                record.number = last_number
        return

    with unit.session.no_autoflush:  # The caller may still be editing a resolution.
        items = load_agenda_records(unit.session, resolutions[0].meeting_id) if resolutions else []
    first_part = items[0].part if items else AssemblyPart.ORDINARY
    ordered = sorted(resolutions, key=lambda record: record.part is not first_part)
    for number, record in enumerate(ordered, start=1):
        if record.number != number:
            record.number = number


class TooFewRequestersError(UserError):
    """Raised when fewer voters request a secret ballot than the statutes require."""


class TooManyRequestersError(UserError):
    """Raised when more voters request a secret ballot than take part in the vote."""


class SecretBallotRequestActions(VotingServiceBase):
    """Handle requests for a secret ballot."""

    def request_secret_ballot(self, resolution_id: int, requester_count: int, version: int | None = None) -> None:
        """Make a vote secret at the request of some voters, and add a note for the minutes.

        Raises ``VotingNotAllowedError`` if the statutes give no such right, ``TooFewRequestersError`` or
        ``TooManyRequestersError``.
        """
        with self._store.write() as unit:
            states = (ResolutionState.PENDING, ResolutionState.OPEN)
            meeting, resolution = self._lock_resolution(unit, resolution_id, *states, version=version)
            unit.label(N_("Secret ballot requested for resolution {number}"), number=resolution.number)

            rules = load_statutes_for_subject(unit.session, meeting, resolution.part, resolution.subject)
            attendees = self._load_attendance(unit, meeting, resolution.part, unit.now).present
            needed = rules.compute_secret_ballot_threshold(len(attendees))
            article = rules.articles.get("secret_if_asked_by", "")
            if needed is None:
                raise VotingNotAllowedError(
                    N_(
                        "The statutes do not let voters impose a secret ballot. If everyone agrees, choose it as "
                        "the voting procedure."
                    )
                )
            if requester_count < max(needed, 1):
                raise TooFewRequestersError(
                    N_(
                        "The statutes require at least {needed} voters to impose a secret ballot. Number of "
                        "requests: {count}."
                    ),
                    needed=max(needed, 1),
                    count=requester_count,
                )

            present = len(self._load_resolution_voters(unit, meeting, resolution, unit.now).channels)
            if requester_count > present:
                raise TooManyRequestersError(
                    N_("You entered {count} requests, but only {present} take part in this vote."),
                    count=requester_count,
                    present=present,
                )

            change_vote_procedure(unit, meeting, resolution, VoteProcedure.SECRET)
            unit.add(
                LiveMeetingNote(
                    meeting_id=meeting.id,
                    agenda_item_id=resolution.agenda_item_id,
                    at=unit.now,
                    text=_format_minutes_note(resolution.number, requester_count, article),
                )
            )


def _format_minutes_note(number: int, requester_count: int, article: str) -> str:
    citation = f" ({article})" if article else ""
    return ngettext(
        "One voter asks for a secret ballot on resolution {number}{article}.",
        "{count} voters ask for a secret ballot on resolution {number}{article}.",
        requester_count,
        number=number,
        article=citation,
    )
