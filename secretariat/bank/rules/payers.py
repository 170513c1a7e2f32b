"""Whom a line points to: by the number of a call, a payer who is known, a name, or the group of one of these."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date

from secretariat.bank.rules.known import Known, Owed
from secretariat.bank.rules.proposals import CERTAIN, About, Clue
from secretariat.bank.rules.texts import CUT, PARTLY, PERSON, WHOLE, Names, Naming, Said, mark, numbers
from secretariat.base.i18n import N_
from secretariat.base.text import fold

_MARKED, _USUAL, _QUOTED, _RELATED, _MISQUOTED = 88, 84, 82, 66, 72
_CONFIRMED, _PAID_FOR = 3, 7
_MOST = 12  # members that one payer, or one group, stands for
_NAMED = {
    WHOLE: N_("“{name}” is in the text"),
    CUT: N_("“{name}”, cut short by the bank"),
    PERSON: N_("{name} is one of its contacts"),
    PARTLY: N_("looks like “{name}”"),
}


@dataclass(slots=True)
class Lead:
    """What points to one member. A payer ``is_marked`` when known by IBAN or e-mail, not by words only."""

    party_id: int
    quoted: list[Owed] = field(default_factory=list)
    naming: Naming | None = None
    is_marked: bool = False
    paid_on: date | None = None
    is_chosen: bool = False
    relative: str = ""
    score: int = 0

    @property
    def is_payer(self) -> bool:
        """Whether something else than a number, which may be mistyped, says that the money is this member's."""
        is_named = self.naming is not None and self.naming.worth > PARTLY
        return is_named or self.is_marked or self.is_chosen or self.paid_on is not None

    @property
    def clues(self) -> tuple[Clue, ...]:
        found = []
        if self.is_chosen:
            found.append(Clue(About.PAYER, "for", N_("chosen by you")))
        elif self.paid_on is not None:
            found.append(Clue(About.PAYER, "for", N_("paid for it before, on {day}"), {"day": self.paid_on}))
        elif self.is_marked:
            found.append(Clue(About.PAYER, "for", N_("is in the member’s record")))
        elif self.relative:
            found.append(Clue(About.PAYER, "open", N_("of the same group as {name}"), {"name": self.relative}))
        if self.naming is not None:
            worth, name, _places = self.naming
            found.append(Clue(About.NAME, "for" if worth > PARTLY else "open", _NAMED[worth], {"name": name}))
        return tuple(found) or (Clue(About.PAYER, "against", N_("never seen for this member")),)


class Payers:
    """The members, by all that a line may know them by."""

    def __init__(self, known: Known) -> None:
        self.members = {each.id: each for each in known.members}
        self._names = Names(known.members)
        self._numbered = {key: due for due in known.dues for key in numbers(fold(f"{due.reference} {due.invoice}"))}
        self._marked: defaultdict[str, dict[int, date | None]] = defaultdict(dict)
        self._usual: defaultdict[str, dict[int, date | None]] = defaultdict(dict)
        self._groups: defaultdict[int, list[int]] = defaultdict(list)
        for member in known.members:
            self._groups[member.parent_id or member.id].append(member.id)
            for each in filter(None, member.marks):
                self._marked[mark(each)][member.id] = None
        for lesson in known.lessons:
            if lesson.party_ids:
                said, paid = Said(lesson.line), dict.fromkeys(lesson.party_ids, lesson.line.booked_on)
                for each in said.marks:
                    self._marked[each].update(paid)
                if said.payer_key:
                    self._usual[said.payer_key].update(paid)

    def leads(self, said: Said) -> list[Lead]:
        """Those whom a line points to, the most likely first."""
        found: dict[int, Lead] = {}

        def lead(party_id: int) -> Lead:
            return found.setdefault(party_id, Lead(party_id))

        for due in dict.fromkeys(self._numbered[each] for each in said.numbers if each in self._numbered):
            lead(due.party_id).quoted.append(due)
        for party_id, naming in self._names.found(said).items():
            lead(party_id).naming = naming
        marked = [self._marked[each] for each in said.marks if each in self._marked]
        for paid in marked or [self._usual.get(said.payer_key, {})]:
            for party_id, paid_on in paid.items() if len(paid) <= _MOST else ():
                lead(party_id).paid_on, lead(party_id).is_marked = paid_on, bool(marked)
        found = {party_id: each for party_id, each in found.items() if party_id in self.members}
        payers = [each for each in found.values() if each.is_payer]
        for payer in payers:
            member = self.members[payer.party_id]
            group = self._groups[member.parent_id or member.id]
            for party_id in group if len(group) <= _MOST else ():
                if party_id != member.id:
                    lead(party_id).relative = member.name
        named = [each.naming.places for each in payers if each.naming is not None]
        for each in found.values():
            each.score = _score(each, named, has_payer=bool(payers))
        return sorted(found.values(), key=lambda each: (-each.score, each.party_id))[:_MOST]


def _score(lead: Lead, named: list[frozenset[int]], *, has_payer: bool) -> int:
    """The best sign, and a little for each other. Who is named after somebody else is the one that is paid for."""
    is_misquoted = has_payer and not (lead.is_payer or lead.relative)
    signs = [
        _MARKED if lead.is_marked else _USUAL if lead.paid_on else _RELATED if lead.relative else 0,
        lead.naming.worth if lead.naming else 0,
        0 if not lead.quoted else _MISQUOTED if is_misquoted else _QUOTED,
    ]
    score = max(signs) + _CONFIRMED * (sum(map(bool, signs)) - 1)
    if lead.naming and lead.naming.worth > PARTLY and any(max(other) < min(lead.naming.places) for other in named):
        score += _PAID_FOR
    return min(score, CERTAIN - 1)
