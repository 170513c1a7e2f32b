"""Load the sentences by which minutes state the result of an election."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, document_language, ngettext
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.db.statement_cache import load_records_by
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.board_rules import Seat, SeatOutcome
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.mandates import find_committee_by_kind, load_mandate_rows
from secretariat.features.committees.rules import (
    PROTOCOL_ORDER,
    CommitteeKind,
    MandateFunction,
    format_offices_title,
    neutralise_title,
)
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election
from secretariat.features.meetings.offices.text import (
    ListCounts,
    NamedWinner,
    describe_list_vote,
    format_election_statement,
    format_rejected_list,
    format_winner,
    needs_neutral_office,
)
from secretariat.features.meetings.queries.person_names import load_stored_names
from secretariat.features.meetings.rules.committee_names import (
    format_committee,
    format_elected_to,
    is_feminine_committee,
)
from secretariat.features.meetings.text.name_formatting import build_formatted_name, prefix_with_of
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.rules.election_winners import keeps_seat
from secretariat.features.meetings.voting.rules.list_vote import ListVote
from secretariat.features.members.models import Party


@document_language()
def load_election_statements(session: Session, meeting_id: int) -> dict[int, str]:
    """State in plain text each election of a meeting that was entered as a result, by id."""
    return {
        election.id: _load_result_text(session, election)
        for election in load_records_by(session, Election.meeting_id, meeting_id)
        if election.stated is not None
    }


def _load_result_text(session: Session, election: Election) -> str:
    """State a whole result in one paragraph, or in several if the winners are listed."""
    statement = load_statement(session, election)
    details = " ".join((*_load_figures(session, election), load_remarks(session, election))).strip()
    separator = "\n\n" if "\n" in statement else " "
    return separator.join(filter(None, (statement, details, load_departures(session, election))))


def _load_figures(session: Session, election: Election) -> Iterator[str]:
    """State the scores and the end date, which the minutes lay out by themselves."""
    candidates = election_queries.load_candidates(session, election.id)
    for round_ in election_queries.load_round_rows(session, election.id):
        if scores := [f"{row.name} ({round_.votes[row.id]})" for row in candidates if row.id in round_.votes]:
            yield _(
                "{label}: {names}.",
                label=_("Votes") if round_.number == 1 else _("Second round"),
                names=format_list(scores),
            )

    winner_count = sum(keeps_seat(candidate) for candidate in candidates)
    if election.mandate_ends_on and winner_count:
        until = format_date(election.mandate_ends_on)
        yield ngettext("The mandate ends on {date}.", "The mandates end on {date}.", winner_count, date=until)


@document_language()
def load_statement(session: Session, election: Election) -> str:
    """State who elects whom, and by what vote: « Le bureau élit Mme Allain comme présidente, à l’unanimité. »"""
    rejected_ids = ListVote.from_json(election.stated).rejected_ids
    named = _load_winners(session, election, rejected_ids)
    if not named:
        return ""

    committee = session.get_one(Committee, election.committee_id)
    # Offices already imply the bureau.
    is_implied = committee.kind is CommitteeKind.BUREAU and all(row.offices or row.title for row, _text in named)
    elected_to = "" if is_implied else format_elected_to(committee.kind, committee.name)

    meeting = session.get_one(Meeting, election.meeting_id)
    kind = MeetingKind.BOARD if election.is_by_board else meeting.kind
    voting = session.get(Committee, meeting.committee_id)
    if election.is_by_board:
        voting = find_committee_by_kind(session, CommitteeKind.BOARD)
    voting_name = voting.name if voting else ""
    voters = format_committee(kind, voting_name)

    counts = ListCounts(election.for_count, election.against_count, election.abstention_count)
    if rejected_ids:
        return format_rejected_list(voters, elected_to, [text for _row, text in named], counts)
    return format_election_statement(
        voters=voters,
        is_feminine=is_feminine_committee(kind, voting_name),
        elected_to=elected_to,
        reelected=[NamedWinner(text, bool(row.offices or row.title)) for row, text in named if row.is_reelected],
        elected=[NamedWinner(text, bool(row.offices or row.title)) for row, text in named if not row.is_reelected],
        counts=counts,
        is_unanimous=bool(election.stated and election.stated["is_unanimous"]),
    )


def load_remarks(session: Session, election: Election) -> str:
    """State what was entered beside the vote: offices after a count of ballots, acceptance and term."""
    if election.leaving_ids is None:
        return ""

    winners = _load_winners(session, election)
    sentences = list(describe_list_vote(ListVote.from_json(election.stated)))
    officers = [text for row, text in winners if row.offices or row.title]
    if officers and election.stated is None:
        sentences.append(_("The offices are given to {names}.", names=format_list(officers)))
    if winners and election.is_accepted and election.stated is not None:
        sentences.append(
            ngettext("The person elected accepts the office.", "The people elected accept their offices.", len(winners))
        )
    if winners and election.ends_at_next_assembly:
        sentences.append(
            ngettext(
                "The mandate runs until the next assembly.", "The mandates run until the next assembly.", len(winners)
            )
        )
    return " ".join(sentences)


def load_departures(session: Session, election: Election) -> str:
    """State who leaves at an election, who only leaves the bureau, and who only an office; empty if nobody does."""
    outcomes = election_queries.load_seat_outcomes(election)
    board_member_ids = {
        row.person_id for row in outcomes if row.former.seat & Seat.BUREAU and row.line.seat is Seat.BOARD
    }
    leaving_ids = election_queries.load_leaving_ids(session, election) | board_member_ids
    if leaving_ids and session.get_one(Committee, election.committee_id).kind is CommitteeKind.BUREAU:
        day = session.get_one(Meeting, election.meeting_id).held_on
        for mandate in load_mandate_rows(session, day):
            if mandate.committee_kind is CommitteeKind.BOARD and mandate.is_in_office_after(day):
                board_member_ids.add(mandate.person_id)

    titles = _load_lost_titles(session, outcomes)
    sentences = []
    if names := _load_names(session, election, leaving_ids - board_member_ids, titles):
        sentences.append(
            ngettext("{names} leaves office.", "{names} leave office.", len(names), names=format_list(names))
        )
    if names := _load_names(session, election, leaving_ids & board_member_ids, titles):
        sentences.append(
            ngettext(
                "{names} leaves the executive committee.",
                "{names} leave the executive committee.",
                len(names),
                names=format_list(names),
            )
        )
    for person_id, title in titles.items():
        if person_id not in leaving_ids:
            (name,) = _load_names(session, election, {person_id}, {})
            sentences.append(_("{name} leaves the office {of_office}.", name=name, of_office=prefix_with_of(title)))
    return " ".join(sentences)


def _load_lost_titles(session: Session, outcomes: Iterable[SeatOutcome]) -> dict[int, str]:
    """Load by person id the offices that an election takes away, such as « trésorière »."""
    titles = {}
    for outcome in outcomes:
        if offices := [office for office in outcome.lost_offices if office is not MandateFunction.MEMBER]:
            civility = session.get_one(Party, outcome.person_id).civility
            titles[outcome.person_id] = neutralise_title(format_offices_title(offices, civility), civility).lower()
    return titles


def _load_names(session: Session, election: Election, person_ids: set[int], titles: Mapping[int, str]) -> list[str]:
    names = load_stored_names(session, election.meeting_id, person_ids)
    texts = []
    for person in session.scalars(select(Party).where(Party.id.in_(person_ids)).order_by(Party.sort_key)):
        name = build_formatted_name(names.get(person.id, person.name), person.civility).text
        texts.append(f"{name} ({titles[person.id]})" if person.id in titles else name)
    return texts


def _load_winners(
    session: Session, election: Election, rejected_ids: tuple[int, ...] = ()
) -> list[tuple[Candidate, str]]:
    """Load the winners, or a rejected list, by rank and family name, each with the words for person and office."""
    candidates = election_queries.load_candidates(session, election.id)
    winners = [row for row in candidates if keeps_seat(row) or row.id in rejected_ids]
    winners.sort(key=lambda row: PROTOCOL_ORDER[row.offices[0] if row.offices else MandateFunction.MEMBER])

    # One election words all its offices the same way.
    civilities = {row.id: session.get_one(Party, row.person_id).civility for row in winners}
    is_neutral = any(needs_neutral_office(civilities[row.id], row.offices, row.title) for row in winners)

    names = load_stored_names(session, election.meeting_id)
    named = []
    for row in winners:
        name = names.get(row.person_id or 0, row.name)
        civility = civilities[row.id]
        text = format_winner(name, civility, row.organisation, row.offices, row.title, is_neutral=is_neutral)
        named.append((row, text))
    return named
