"""The lines of the search, whatever they come from: an answer of the index, or an action."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from secretariat.base.formats import day_month
from secretariat.base.i18n import _
from secretariat.directory.places import OneEvent, OneMember, Place
from secretariat.search.rows import Answer, Answers
from secretariat.search.rules import Fit, Group, Standing, rank_of
from secretariat.search.rules.excerpts import Marked, marked
from secretariat.search.rules.questions import Question
from secretariat.ui.search.actions import Offer

_ICONS = {
    Group.PHONES: "phone",
    Group.PEOPLE: "user",
    Group.DECISIONS: "checkcircle",
    Group.MINUTES: "file",
    Group.OCCASIONS: "meeting",
    Group.NOTES: "note",
    Group.PAYMENTS: "euro",
    Group.DOCUMENTS: "folder",
    Group.WORKS: "star",
}


@dataclass(frozen=True)
class Hit:
    """One line that can be chosen."""

    found: Answer | Offer
    question: Question
    fit: Fit

    @property
    def answer(self) -> Answer | None:
        return self.found if isinstance(self.found, Answer) else None

    @property
    def place(self) -> Place | None:
        """Where it leads; nowhere for an entry of the menus."""
        return self.found.place

    @property
    def member(self) -> OneMember | None:
        """The record of somebody who may be calling."""
        is_somebody = self.answer is not None and self.answer.passage.group is Group.PEOPLE
        return place if is_somebody and isinstance(place := self.place, OneMember) else None

    @property
    def identity(self) -> object:
        """What stays the same of a line from one answer to the next."""
        found = self.found
        return (found.group, found.passage) if isinstance(found, Answer) else found.title

    @cached_property
    def title(self) -> Marked:
        return self.found.line if isinstance(self.found, Answer) else marked(self.found.title, self.question)

    @cached_property
    def detail(self) -> Marked:
        return self.found.detail if isinstance(self.found, Answer) else Marked(self.found.detail)

    @property
    def icon(self) -> str:
        found = self.found
        if isinstance(found, Offer):
            return found.icon
        if found.group is Group.PEOPLE and self.member is not None and self.member.person_id is None:
            return "building"
        is_event = found.group is Group.OCCASIONS and isinstance(found.passage.place, OneEvent)
        return "calendar" if is_event else _ICONS[found.group]

    @property
    def is_greyed(self) -> bool:
        return self.answer is not None and self.answer.passage.standing is Standing.PUT_AWAY

    def aside(self, today: date) -> str:
        """What stands at the right of the line."""
        answer, near = self.answer, _("near in meaning") if self.fit is Fit.NEAR else ""
        if answer is not None and answer.group is Group.PHONES:
            return answer.called[1]
        day = answer.passage.day if answer is not None and answer.group is not Group.OCCASIONS else None
        return " · ".join(filter(None, (near, day_month(day, today) if day else "")))


@dataclass(frozen=True, slots=True)
class Part:
    """Lines under one heading; ``count`` is how many its ``group`` has in all."""

    heading: str
    hits: tuple[Hit, ...]
    group: Group | None = None
    count: int = 0


def parts_of(found: Answers, offers: Sequence[tuple[Offer, Fit]], most: int) -> list[Part]:
    """The groups of the index in their order, and the actions at their place among them."""
    parts = [
        Part(
            _(one.group.label), tuple(Hit(each, each.question, each.fit) for each in one.answers), one.group, one.count
        )
        for one in found.sections
    ]
    if offers:
        hits = tuple(Hit(offer, found.question, fit) for offer, fit in offers[:most])
        rank = rank_of(Group.ACTIONS, min(hit.fit for hit in hits))
        at = sum(rank_of(each.group, each.answers[0].fit) < rank for each in found.sections)
        parts.insert(at, Part(_(Group.ACTIONS.label), hits, Group.ACTIONS, len(offers)))
    return parts
