"""Tells whose each column is: the member's, a contact's, or somebody else's, whose telephone is not the member's.

A list says it by the words that its headers share (« Nom de l'élève », « Prénom de l'élève »), by the line above them,
or only by naming a second person.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from secretariat.members.rules import PartyKind
from secretariat.members.rules.facts import REGISTER, telling
from secretariat.members.transfer.content import are_people, holds
from secretariat.members.transfer.fields import ADDRESS, BY_KEY, KEPT_AS_EXTRA
from secretariat.members.transfer.judging import BARE, BILLED, ELSE, FIRM, NAME, ROLES, STANDS_IN, UNPROVEN, Claim

Owner = frozenset[str]
_NOBODY: Owner = frozenset()
_KEPT = Claim(KEPT_AS_EXTRA, FIRM)
_BLOCK = 3  # so many fields under the same words are no chance
_WHOLE = ("listed_name", "full_name")
_OF_CONTACT = "contact.1."
_CONTACT_NAMES = (f"{_OF_CONTACT}last_name", f"{_OF_CONTACT}name")
_OF_ADDRESS = frozenset(key for key, each in BY_KEY.items() if each.group is ADDRESS)
_OF_FIRMS = (NAME, "kind", *telling(REGISTER), *(key for key in BY_KEY if BY_KEY[key].form is PartyKind.ORGANISATION))
_OFTEN = 3  # a firm seldom has more contacts in a list


class Owners:
    """The claims of all columns, settled against each other by :meth:`settle`; ``columns`` hold their filled cells."""

    def __init__(self, claims: list[Claim | None], columns: Sequence[Sequence[str]]) -> None:
        self._claims, self._columns = claims, columns

    def settle(self) -> None:
        """Leave to each column a field of the member or of a contact, or none."""
        self._bill()
        self._name_firm()
        self._name_contact()
        people = self._people()
        subject = self._subject(people)
        self._give_out(subject, [owner for owner in people if owner != subject])
        self._tell_names()
        self._keep_club()
        self._tell_contacts()
        self._use_other_address()

    def _places(self, *keys: str, owner: Owner | None = None) -> list[int]:
        return [at for at, each in enumerate(self._claims) if each and each.key in keys and owner in (None, each.owner)]

    def _put(self, at: int, key: str) -> None:
        each = self._claims[at]
        self._claims[at] = Claim(key, each.rank if each else FIRM)

    def _bill(self) -> None:
        """« Ville (facturation) » is of the billing address; who is reached about bills is reached all the same."""
        for at, each in enumerate(self._claims):
            if each and each.owner and each.owner <= BILLED:
                is_billed = BY_KEY[each.key].group is ADDRESS and f"billing.{each.key}" in BY_KEY
                self._claims[at] = Claim(f"billing.{each.key}" if is_billed else each.key, min(each.rank, FIRM + 9))

    def _name_firm(self) -> None:
        """Where only a contact is named, the first words of each line are whom that contact speaks for."""
        if self._places(NAME, "first_name", "last_name", *_WHOLE) or not self._places(*_CONTACT_NAMES):
            return
        at = next((at for at, values in enumerate(self._columns) if values and not self._are_codes(at)), 0)
        values = self._columns[at]
        is_named = len(values) > 1 and holds(NAME, values) and self._are_distinct(at) and not are_people(values)
        if is_named and self._claims[at] is None:
            self._claims[at] = Claim(NAME, FIRM)

    def _are_codes(self, at: int) -> bool:
        return all(any(map(str.isdecimal, value)) for value in self._columns[at])

    def _name_contact(self) -> None:
        """« Prénom » beside « Nom du contact », far from any other name, is the contact's."""
        families = self._places(f"{_OF_CONTACT}last_name")
        for at in self._places("first_name") if not self._places(f"{_OF_CONTACT}first_name") else ():
            mine = [each for each in self._places(NAME, "last_name") if abs(each - at) == 1 and each < at]
            if not mine and any(abs(each - at) == 1 for each in families) and not self._places("last_name"):
                self._put(at, f"{_OF_CONTACT}first_name")

    def _people(self) -> list[Owner]:
        """Those of whom a list has first name and family name, in its order."""
        owners = dict.fromkeys(each.owner for each in self._claims if each and each.key == "first_name")
        return [owner for owner in owners if self._places(NAME, "last_name", owner=owner)]

    def _subject(self, people: Sequence[Owner]) -> Owner:
        """Whom a list is about: the first person that it names, unless that one pays or is to be called."""
        if _NOBODY in people or not self._own(NAME, *_WHOLE):
            found = [owner for owner in people if not owner & (ELSE | ROLES)] or people
            if found:
                is_second = self._places(f"{_OF_CONTACT}first_name")[:1] < self._places("first_name", owner=found[0])
                return _NOBODY if is_second and self._places(f"{_OF_CONTACT}first_name") else found[0]
        if self._own(NAME, "last_name", *_WHOLE):
            return _NOBODY
        # « NomClub »: of the columns that may name somebody, the one with most names in it.
        named = [at for at in self._places(NAME) if not self._owner(at) & ELSE and self._are_distinct(at)]
        return self._owner(named[0]) if named else _NOBODY

    def _own(self, *keys: str) -> list[int]:
        return self._places(*keys, owner=_NOBODY)

    def _owner(self, at: int) -> Owner:
        each = self._claims[at]
        return each.owner if each else _NOBODY

    def _are_distinct(self, at: int) -> bool:
        return len(set(self._columns[at])) * 3 > len(self._columns[at]) * 2

    def _give_out(self, subject: Owner, others: Sequence[Owner]) -> None:
        fields: dict[Owner, set[str]] = defaultdict(set)
        for key, _rank, owner in filter(None, self._claims):
            fields[owner].add(key)
        is_of_firms = bool(self._own(NAME)) and _NOBODY not in others and not self._own("first_name")
        contacts = [owner for owner in others if is_of_firms and owner and not owner & ELSE]
        first = 1 + max((BY_KEY[each.key].number for each in self._claims if each and each.key), default=0)
        if _NOBODY in others:
            self._keep_second(self._own("first_name")[0])
        for at, each in enumerate(self._claims):
            if each is None or not each.owner:
                continue
            key, rank, owner = each
            if owner == subject:
                self._claims[at] = Claim(key, BARE if key == NAME and rank == UNPROVEN else min(rank, FIRM + 5))
            elif owner in contacts:
                theirs = f"contact.{first + contacts.index(owner)}.{'last_name' if key == NAME else key}"
                self._claims[at] = Claim(theirs, FIRM) if theirs in BY_KEY else _KEPT
            elif owner & ELSE or any(other and other <= owner for other in others):
                self._claims[at] = None
            elif owner & ROLES and f"{_OF_CONTACT}{key}" in BY_KEY and rank != UNPROVEN:
                self._claims[at] = Claim(f"{_OF_CONTACT}{key}", max(rank, STANDS_IN))
            elif rank == UNPROVEN and (len(fields[owner]) < _BLOCK or key == "first_name"):
                self._claims[at] = None
            else:
                self._claims[at] = Claim(key, STANDS_IN if rank == UNPROVEN else max(rank, STANDS_IN), owner)

    def _keep_second(self, first_name: int) -> None:
        """From the names of a second person on, what the member has already is that person's."""
        start, had = first_name, {"first_name"}
        for before in ((NAME, "last_name"), ("civility",)):
            start -= start - 1 in self._own(*before)
            had.update(before)
        had.update(each.key for each in self._claims[:start] if each)
        for at, each in enumerate(self._claims[start:], start):
            if each and not each.owner and each.key in had:
                self._claims[at] = _KEPT

    def _tell_names(self) -> None:
        """« Nom » alone is the member's; of two, the one beside « Prénom » is a person's, the other the society's."""
        bare = [at for at, each in enumerate(self._claims) if each == Claim(NAME, BARE)]
        firsts = self._own("first_name")
        if len(firsts) > 1 and len(bare) > 1:
            self._keep_second(firsts[1])
            bare = [at for at in bare if self._claims[at] is not _KEPT]
        if not firsts and not self._places(f"{_OF_CONTACT}last_name"):
            firsts = self._places(f"{_OF_CONTACT}first_name")
        keys = dict.fromkeys(bare[:1], NAME)
        if bare and firsts:
            away = {at: abs(at - firsts[0]) for at in bare}
            # At the same distance, the first is the name to show that Outlook writes, the later one the family name.
            nearest = min(bare, key=lambda at: (away[at], -at))
            keys = {nearest: "last_name"}
            others = [at for at in bare if away[at] > away[nearest] and not self._are_alike(at, nearest)]
            if others and len(self._own(NAME)) == len(bare):
                keys[others[0]] = NAME
        for at in bare:
            self._claims[at] = Claim(keys[at], BARE) if at in keys else None

    def _are_alike(self, at: int, family: int) -> bool:
        """Whether a second « Nom » holds people too: whom to call."""
        return are_people(self._columns[at]) or len({*self._columns[at]} & {*self._columns[family]}) > 1

    def _keep_club(self) -> None:
        """The few clubs that stand beside people with their birthdays, or a number each, are nobody's employers."""
        is_each = self._own("born_on") or any(map(self._are_distinct, self._own("number")))
        is_of_people = is_each and self._own("first_name")
        for at in self._places(NAME) if is_of_people and not self._places("siret") else ():
            if len(self._columns[at]) >= 2 * _OFTEN and len(set(self._columns[at])) * _OFTEN < len(self._columns[at]):
                self._claims[at] = _KEPT

    def _tell_contacts(self) -> None:
        """Only organisations have contacts: the « responsable » who is named alone is the member."""
        theirs = {at: each.key for at, each in enumerate(self._claims) if each and each.key.startswith("contact.")}
        if self._places(*_OF_FIRMS) or not theirs:
            return
        named = self._places(*_CONTACT_NAMES)
        is_member = not self._places("last_name", *_WHOLE)
        for at, key in theirs.items():
            own = "full_name" if key.endswith(".name") else key.removeprefix(_OF_CONTACT)
            if own not in BY_KEY or BY_KEY[own].number or (named and not is_member):
                self._claims[at] = _KEPT
            else:
                self._claims[at] = Claim(own, FIRM if is_member else STANDS_IN)

    def _use_other_address(self) -> None:
        """The only address of a list is the member's, whatever it is called."""
        for kind in ("billing.", "postal."):
            theirs = [(at, each.key) for at, each in enumerate(self._claims) if each and each.key.startswith(kind)]
            parts = {key.removeprefix(kind) for _at, key in theirs} & _OF_ADDRESS
            if not self._places(*parts - {"country"}):
                for at, key in theirs:
                    own = key.removeprefix(kind)
                    self._claims[at] = Claim(own, FIRM) if own in parts else _KEPT
