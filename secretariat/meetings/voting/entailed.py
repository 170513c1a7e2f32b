"""What the change of a point means for the votes that were prepared for it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from sqlalchemy import select

from secretariat.base.i18n import _
from secretariat.meetings.records import AgendaItem
from secretariat.meetings.rules import Ballot
from secretariat.meetings.voting.records import Election, Resolution
from secretariat.meetings.voting.rules.words import ResolutionState, VoteMethod
from secretariat.store.units import WriteUnit

_FOLLOWING = {AgendaItem.title.key: Resolution.title.key, AgendaItem.details.key: Resolution.text.key}


def votes_entailed(unit: WriteUnit) -> Iterator[str]:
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
            elif after["ballot"] == Ballot.SECRET:
                resolution.method = VoteMethod.SECRET
            elif resolution.method is VoteMethod.SECRET:
                resolution.method = VoteMethod.SHOW_OF_HANDS
    unit.session.flush()


def _waiting(unit: WriteUnit, item_id: int) -> Sequence[Resolution]:
    is_pending = Resolution.state == ResolutionState.PENDING
    return unit.session.scalars(select(Resolution).where(Resolution.agenda_item_id == item_id, is_pending)).all()


def _to_hold(unit: WriteUnit, item_id: int) -> list[Election]:
    elections = unit.session.scalars(select(Election).where(Election.agenda_item_id == item_id))
    return [each for each in elections if not each.is_closed]
