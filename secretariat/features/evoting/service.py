"""Export the list of voters, and import the votes cast online or by post (AG-31)."""

from __future__ import annotations

from pathlib import Path

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.db.server_limits import wait_for_other_imports
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.evoting.commands import ImportOnlineVotes
from secretariat.features.evoting.former_totals import forget_former_totals
from secretariat.features.evoting.queries import load_online_voting, load_voter_table
from secretariat.features.evoting.rules.counting import BallotBox, FileCount, enter_totals
from secretariat.features.evoting.rules.file_reading import VoteTable
from secretariat.features.evoting.rules.polls import OnlineVoting, Poll
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import OnlineBox, OnlineVote
from secretariat.features.meetings.queries.meetings import load_meeting_statutes
from secretariat.features.meetings.queries.online_voters import load_online_boxes
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.rules.vote_keys import split_vote_key
from secretariat.features.meetings.service.frozen_roll import ensure_frozen_roll
from secretariat.features.meetings.service_base import check_minutes_not_signed, lock_meeting
from secretariat.features.meetings.voting.rules.electorate import get_allowed_advance_channels
from secretariat.features.meetings.voting.service.decisions import decide_votes_again
from secretariat.features.meetings.voting.service.online_boxes import delete_online_boxes
from secretariat.formats.table_writer import write_table


class EvotingService(BaseService):
    """Export the voters of a meeting, and import their votes."""

    def online_voting(self, meeting_id: int) -> OnlineVoting:
        with self._store.read() as unit:
            return load_online_voting(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    @document_language()
    def write_voters(self, meeting_id: int, target: Path) -> int:
        """Write the list of voters for a voting site, and return the number of lines."""
        with self._store.read() as unit:
            rows = load_voter_table(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

        headers = (_("Number"), _("Name"), _("First name"), _("Last name"), _("E-mail"), _("College"), _("Votes"))
        write_table(target, (*headers, _("Proxies held")), rows, title=_("Electors"))
        return len(rows)

    def import_votes(self, command: ImportOnlineVotes) -> FileCount:
        """Store a file's voters and totals in place of those imported for the same votes, and freeze the roll.

        Raises ``UserError`` if the meeting cannot have such votes, or if something in the file is still unclear.
        """
        with self._store.write(N_("Online votes imported")) as unit:
            wait_for_other_imports(unit.session.connection())
            meeting = lock_meeting(unit, command.meeting_id)
            _check_may_import(unit, meeting, command.channel)
            ensure_frozen_roll(unit, meeting, self._today(unit))

            voting = load_online_voting(unit.session, meeting, self._today(unit))
            table = VoteTable(voting, command.table, command.keys)
            count = FileCount(voting, table.iter_lines(command.values), table.polls, command.channel)
            if not count.boxes:
                raise UserError(N_("This file has no votes to count."))
            if count.needs_totals:
                _enter_typed_totals(count, command)

            _save_boxes(unit, command, count)
            for box in count.boxes:
                _announce_new_count(unit, box.poll)
            decide_votes_again(unit, meeting)
            for box in count.boxes:
                forget_former_totals(unit, box.poll.vote_key)
            return count

    def remove_votes(self, meeting_id: int, vote_key: str, number: int = 1) -> None:
        """Remove what was imported for a vote or a round."""
        with self._store.write(N_("Online votes removed")) as unit:
            meeting = lock_meeting(unit, meeting_id)
            check_minutes_not_signed(meeting)
            delete_online_boxes(unit, load_online_boxes(unit.session, vote_key, number))
            decide_votes_again(unit, meeting)


def _check_may_import(unit: WriteUnit, meeting: Meeting, channel: VoteChannel) -> None:
    check_minutes_not_signed(meeting)
    if meeting.state in (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED):
        raise UserError(N_("“{title}” was cancelled or had no quorum. No vote can be imported."), title=meeting.title)
    if meeting.totals is not None:  # Totals cannot tell who also voted online.
        raise UserError(N_("To import votes, first tick the names on the attendance list instead of typing totals."))

    if channel in get_allowed_advance_channels(load_meeting_statutes(unit.session, meeting)):
        return
    if channel is VoteChannel.POSTAL:
        raise UserError(N_("These votes cannot be imported because the statutes do not allow postal voting."))
    raise UserError(N_("These votes cannot be imported because the statutes do not allow electronic voting."))


def _enter_typed_totals(count: FileCount, command: ImportOnlineVotes) -> None:
    """Keep the boxes for which totals were typed: the list of those who voted does not concern the others."""
    count.boxes = [box for box in count.boxes if box.poll.key in command.totals]
    if not count.boxes:
        raise UserError(N_("This file only says who voted. Type the totals, or choose the columns of the answers."))
    for box in count.boxes:
        enter_totals(box, command.totals[box.poll.key])


def _announce_new_count(unit: WriteUnit, poll: Poll) -> None:
    """Say that a vote already held is counted again. Raises ``UserError`` if it has no figures to add to."""
    if not poll.has_result:
        return
    if not poll.has_figures:
        message = N_("The result of “{title}” has no figures. Type the votes of the room, then import this file.")
        raise UserError(message, title=poll.title)
    unit.notices.append(
        _("“{title}” is counted again. Check that the room’s figures leave out the online voters.", title=poll.name)
    )


def _save_boxes(unit: WriteUnit, command: ImportOnlineVotes, count: FileCount) -> None:
    file = OnlineVote(meeting_id=command.meeting_id, counted_as=command.channel, file_name=command.file_name)
    unit.add(file)

    for box in count.boxes:
        earlier = load_online_boxes(unit.session, box.poll.vote_key, box.poll.number)
        replaced = [row for row in earlier if unit.get(OnlineVote, row.online_vote_id).counted_as is command.channel]
        if replaced:
            unit.notices.append(_("The votes imported earlier for “{title}” are replaced.", title=box.poll.name))
        delete_online_boxes(unit, replaced)
        unit.add(_build_record(file, box))


def _build_record(file: OnlineVote, box: BallotBox) -> OnlineBox:
    # Voters and answers are sorted, because the order of the file would reveal who chose what.
    resolution_id, election_id = split_vote_key(box.poll.vote_key)
    return OnlineBox(
        online_vote_id=file.id,
        resolution_id=resolution_id,
        election_id=election_id,
        number=box.poll.number,
        counts={college: dict(sorted(counts.items())) for college, counts in sorted(box.counts.items())},
        voters=[[party_id, voter.votes, voter.caster_id] for party_id, voter in sorted(box.voters.items())],
    )
