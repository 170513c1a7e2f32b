"""What the change of a point means for the votes that were prepared for it."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.base.i18n import _
from secretariat.meetings.records import AgendaItem
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.store.units import WriteUnit

_FOLLOWING = {AgendaItem.title.key: Resolution.title.key, AgendaItem.details.key: Resolution.text.key}


def votes_entailed(unit: WriteUnit) -> Iterator[str]:
    """A resolution that said what its point said goes on doing so; one with words of its own is told."""
    for item_id, (before, after) in unit.changed(AgendaItem, *_FOLLOWING).items():
        waiting = (Resolution.agenda_item_id == item_id) & (Resolution.state == ResolutionState.PENDING)
        for resolution in unit.session.scalars(select(Resolution).where(waiting)).all() if before else ():
            told = {theirs: (before[ours], after[ours]) for ours, theirs in _FOLLOWING.items() if ours in after}
            same = {name: new for name, (old, new) in told.items() if getattr(resolution, name) == old}
            for name, new in same.items():
                setattr(resolution, name, new)
            if len(same) < len(told):
                yield _(
                    "Resolution {number} has its own words, which are those put to the vote: change it too.",
                    number=resolution.number,
                )
        unit.session.flush()
