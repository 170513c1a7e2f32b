"""What a change means for the votes that were prepared for a point, and for those that came in a file."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from sqlalchemy import select

from secretariat.base.i18n import _
from secretariat.meetings.proxies.reads import held_proxies
from secretariat.meetings.proxies.records import Proxy
from secretariat.meetings.records import AgendaItem
from secretariat.meetings.rules import Ballot
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.reads.elections import round_records
from secretariat.meetings.voting.reads.online import carried_in, has_ballots
from secretariat.meetings.voting.records import Candidate, Election, OnlineBox, Resolution
from secretariat.meetings.voting.rules.words import ResolutionState, VoteMethod
from secretariat.members.records import Party
from secretariat.store.units import WriteUnit

_FOLLOWING = {AgendaItem.title.key: Resolution.title.key, AgendaItem.details.key: Resolution.text.key}


def votes_entailed(unit: WriteUnit) -> Iterator[str]:
    """What follows a point or does not, and the votes of a file that were cast on something else."""
    yield from _of_items(unit)
    yield from _of_questions(unit)
    yield from _of_pouvoirs(unit)
    _of_secrecy(unit)


def _of_items(unit: WriteUnit) -> Iterator[str]:
    """A resolution that said what its point said goes on doing so; one with words of its own is told."""
    for item_id, (before, after) in unit.changed(AgendaItem, *_FOLLOWING).items():
        for election in _to_hold(unit, item_id) if "title" in before else ():
            if election.title == before["title"]:
                election.title = after["title"]
            elif election.title != after["title"]:
                yield _("The election “{title}” keeps its title: change it too.", title=election.title)
        for resolution in _waiting(unit, item_id) if before else ():
            told = {theirs: (before[ours], after[ours]) for ours, theirs in _FOLLOWING.items() if ours in after}
            same = {name: new for name, (old, new) in told.items() if getattr(resolution, name) == old}
            for name, new in same.items():
                setattr(resolution, name, new)
            has_words = len(same) < len(told) or resolution.text not in ("", unit.get(AgendaItem, item_id).details)
            if has_words and resolution.election_id is None:
                yield _(
                    "Resolution {number} has its own words, which are those put to the vote: change it too.",
                    number=resolution.number,
                )
    for item_id, (before, after) in unit.changed(AgendaItem, AgendaItem.ballot.key).items():
        for election in _to_hold(unit, item_id) if before and after["ballot"] == Ballot.NONE else ():
            yield _("The election “{title}” is still to be held: remove it too.", title=election.title)
        for resolution in _waiting(unit, item_id) if before else ():
            if after["ballot"] == Ballot.NONE:
                yield _("Resolution {number} is still to be voted: remove it too.", number=resolution.number)
            elif after["ballot"] != Ballot.SECRET and resolution.method is VoteMethod.SECRET:
                resolution.method = VoteMethod.SHOW_OF_HANDS
        for title in _make_secret(unit, item_id) if before and after["ballot"] == Ballot.SECRET else ():
            yield _("The vote “{title}” does not become secret: votes were cast in it openly.", title=title)
    unit.session.flush()


def _make_secret(unit: WriteUnit, item_id: int) -> Iterator[str]:
    """Make the votes of a point secret; the titles of those in which choices may be known."""
    session = unit.session
    for each in _waiting(unit, item_id):
        if each.method is VoteMethod.SECRET:
            continue
        if reads.named_votes(session, each.id) or has_ballots(session, OnlineBox.resolution_id, each.id):
            yield each.title
            continue
        each.method = VoteMethod.SECRET
        if each.election_id is not None:
            unit.get(Election, each.election_id).is_secret = True
    for election in _to_hold(unit, item_id):
        if election.is_secret or reads.resolution_of_election(session, election.id) is not None:
            continue
        if round_records(session, election.id) or has_ballots(session, OnlineBox.election_id, election.id):
            yield election.title
        else:
            election.is_secret = True


def _of_questions(unit: WriteUnit) -> Iterator[str]:
    """A text that changes, or somebody who stands, after a file was taken in."""
    for id_, (before, after) in unit.changed(Resolution, Resolution.text.key).items():
        is_other = before.get("text") and before["text"].split() != after["text"].split()
        if is_other and has_ballots(unit.session, OnlineBox.resolution_id, id_):
            resolution = unit.get(Resolution, id_)
            if resolution.state is ResolutionState.PENDING:
                yield _(
                    "Resolution {number} holds votes cast on its former text: before the vote opens, the chair"
                    " decides whether they still count.",
                    number=resolution.number,
                )
    for before, after in unit.changed(Candidate, Candidate.election_id.key).values():
        if not before and has_ballots(unit.session, OnlineBox.election_id, after["election_id"]):
            yield _("Votes were cast in advance in this election before {name} stood.", name=after["name"])


def _of_pouvoirs(unit: WriteUnit) -> Iterator[str]:
    """A pouvoir that falls after its holder voted with it, in a vote that is not decided."""
    written = (unit.get(Proxy, id_) for id_ in unit.changed(Proxy, Proxy.giver_id.key, Proxy.withdrawn_at.key))
    touched = {(each.meeting_id, each.giver_id) for each in written}
    touched |= {(each.before["meeting_id"], each.before["giver_id"]) for each in unit.deleted(Proxy)}
    for meeting_id in sorted({meeting_id for meeting_id, _giver in touched}):
        is_waiting = Resolution.state.in_((ResolutionState.PENDING, ResolutionState.OPEN))
        resolutions = select(Resolution.id).where(Resolution.meeting_id == meeting_id, is_waiting)
        elections = select(Election).where(Election.meeting_id == meeting_id)
        to_hold = [each.id for each in unit.session.scalars(elections) if not each.is_closed]
        query = select(OnlineBox).where(OnlineBox.resolution_id.in_(resolutions) | OnlineBox.election_id.in_(to_hold))
        for giver, holder in carried_in(unit.session.scalars(query)).items():
            if (meeting_id, giver) in touched and held_proxies(unit.session, meeting_id).get(giver) != holder:
                yield _(
                    "The votes of {name} were cast by proxy in a file: take that file in again with “Replace”, or"
                    " the chair decides before the vote whether they still count.",
                    name=unit.get(Party, giver).name,
                )


def _of_secrecy(unit: WriteUnit) -> None:
    """A vote that becomes secret leaves no choice behind in a file that was taken in openly, then taken back."""
    changed: list[tuple[type[Resolution | Election], str, object]] = [
        (Resolution, Resolution.method.key, VoteMethod.SECRET),
        (Election, Election.is_secret.key, True),
    ]
    for kind, column, secret in changed if unit.kind == "do" else ():
        for id_, (before, after) in unit.changed(kind, column).items():
            if before and after[column] == secret:
                from secretariat.meetings.voting.entailed.forgetting import forget_files  # every action comes here

                forget_files(unit, OnlineBox.resolution_id if kind is Resolution else OnlineBox.election_id, id_)


def _waiting(unit: WriteUnit, item_id: int) -> Sequence[Resolution]:
    is_pending = Resolution.state == ResolutionState.PENDING
    return unit.session.scalars(select(Resolution).where(Resolution.agenda_item_id == item_id, is_pending)).all()


def _to_hold(unit: WriteUnit, item_id: int) -> list[Election]:
    elections = unit.session.scalars(select(Election).where(Election.agenda_item_id == item_id))
    return [each for each in elections if not each.is_closed]
