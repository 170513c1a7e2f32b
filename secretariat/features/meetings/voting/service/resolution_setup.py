"""Define the user's actions on a resolution before its result: its text, its procedure, and not voting on it."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, ngettext
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import query_method
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.models.live_meeting import LiveMeetingNote
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.queries.applicable_statutes import load_statutes_for_part, load_statutes_for_subject
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_resolutions
from secretariat.features.meetings.rules.agenda_subjects import SPECIAL_RULE_SUBJECTS, AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import is_office_election_title
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot
from secretariat.features.meetings.rules.vote_enums import (
    UNDECIDED_RESOLUTION_STATES,
    ElectionKind,
    ResolutionState,
    VoteProcedure,
)
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.queries.resolutions import (
    build_majority_rule,
    get_resolution_rule,
    load_resolution_rows,
    resolve_part,
)
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.service.resolution_records import (
    build_resolution,
    find_item_resolution,
    has_voting_begun,
    renumber_resolutions,
    set_majority_rule,
    write_resolution_text,
)
from secretariat.features.meetings.voting.service.service_base import (
    VoteStateError,
    VotingNotAllowedError,
    VotingServiceBase,
)
from secretariat.features.meetings.voting.service.vote_procedure import change_vote_procedure
from secretariat.features.meetings.voting.service.vote_subject import settle_vote_subject

_PARTS = tuple(AssemblyPart)


class VoteSkipReasonRequiredError(UserError):
    """Raised when a vote is skipped without the reason that the minutes must give."""


class TooFewRequestersError(UserError):
    """Raised when fewer voters request a secret ballot than the statutes require."""


class TooManyRequestersError(UserError):
    """Raised when more voters request a secret ballot than take part in the vote."""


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
                resolution = build_resolution(unit, meeting, part, item, item.title)
                resolution.has_item_text = True
                created.append(resolution)

            ranks: dict[int | None, int] = {
                item.id: rank for rank, item in enumerate(load_agenda_records(unit.session, meeting_id))
            }
            resolutions = [*existing, *created]
            if not has_voting_begun(existing):
                resolutions.sort(key=lambda record: ranks.get(record.agenda_item_id, len(ranks)))
            renumber_resolutions(unit, resolutions)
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
                resolution = build_resolution(unit, meeting, resolve_part(meeting, command.part), item, title)
                resolutions.append(resolution)

            former_text = resolution.text
            resolution.title = title
            resolution.agenda_item_id = command.agenda_item_id
            write_resolution_text(unit, meeting, resolution, command.text.strip())
            resolution.explanation = command.explanation.strip()
            part = resolve_part(meeting, command.part)
            if resolution.part is not part:
                resolution.part = part
            if command.rule is not None:
                set_majority_rule(resolution, command.rule)
            if command.method is not None:
                change_vote_procedure(unit, meeting, resolution, command.method)

            renumber_resolutions(unit, resolutions)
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
            write_resolution_text(unit, meeting, resolution, text.strip())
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
            meeting, resolution = self._lock_resolution(
                unit, resolution_id, *UNDECIDED_RESOLUTION_STATES, version=version
            )
            unit.label(N_("Voting method of resolution {number} changed"), number=resolution.number)
            change_vote_procedure(unit, meeting, resolution, method)

    def mark_not_put_to_vote(self, resolution_id: int, reason: str) -> None:
        """Record that a resolution's vote was skipped or abandoned, with the mandatory reason.

        Raises ``VoteSkipReasonRequiredError`` without a reason.
        """
        with self._store.write() as unit:
            meeting, resolution = self._lock_resolution(unit, resolution_id, *UNDECIDED_RESOLUTION_STATES)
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


def _switch_slate_to_approval(unit: WriteUnit, resolution: Resolution) -> None:
    """Make a slate's election a vote on each candidate, after the slate vote was abandoned."""
    if resolution.election_id is not None:
        unit.get(Election, resolution.election_id).kind = ElectionKind.APPROVAL


class SecretBallotRequestActions(VotingServiceBase):
    """Handle requests for a secret ballot."""

    def request_secret_ballot(self, resolution_id: int, requester_count: int, version: int | None = None) -> None:
        """Make a vote secret at the request of some voters, and add a note for the minutes.

        Raises ``VotingNotAllowedError`` if the statutes give no such right, ``TooFewRequestersError`` or
        ``TooManyRequestersError``.
        """
        with self._store.write() as unit:
            meeting, resolution = self._lock_resolution(
                unit, resolution_id, *UNDECIDED_RESOLUTION_STATES, version=version
            )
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
