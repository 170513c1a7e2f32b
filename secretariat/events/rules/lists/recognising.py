"""Whom a line of a list names: by address, by name and organisation, by name, by colleagues; else it is asked."""

from __future__ import annotations

import enum
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from secretariat.base.i18n import N_, Labelled
from secretariat.base.text import word_runs, words
from secretariat.events.rules.lists.known import Directory, Firm, Person, is_near, may_be_one_firm
from secretariat.events.rules.lists.lines import ListLine, tidy_name
from secretariat.members.rules.names import is_of_person

MOST_CHOICES = 9
"""Each has a key."""


class By(Labelled):
    """What told who somebody is, or why it is asked."""

    TICKET = "ticket", N_("Ticket")
    EMAIL = "email", N_("E-mail")
    NAME_AND_FIRM = "name_and_firm", N_("Name, firm")
    NAME = "name", N_("Name")
    COLLEAGUES = "colleagues", N_("Their colleagues")
    NEW_CONTACT = "new_contact", N_("New contact")
    GUEST = "guest", N_("Guest")
    CHOSEN = "chosen", N_("Your choice")
    NAMESAKES = "namesakes", N_("Namesakes")
    NEAR = "near", N_("Nearby name")
    OTHER_FIRM = "other_firm", N_("Another firm")
    PAYER = "payer", N_("Who ordered")


class Sort(enum.Enum):
    """A person of the directory, one who joins it as a contact, or anybody else. Of a name that comes twice: the
    ``SAME`` person, or an ``OTHER`` one."""

    KNOWN = enum.auto()
    NEW_CONTACT = enum.auto()
    GUEST = enum.auto()
    SAME = enum.auto()
    OTHER = enum.auto()


class Who(NamedTuple):
    """Somebody whom a line may name; ``emails`` are those that the directory holds for them."""

    sort: Sort
    name: str
    person_id: int | None = None
    organisation_id: int | None = None
    organisation_name: str = ""
    function: str = ""
    emails: tuple[str, ...] = ()
    is_feminine: bool = False

    @property
    def key(self) -> str:
        """What an answer names them by."""
        return f"{self.sort.name}:{self.person_id}:{self.organisation_id}"


class Recognised(NamedTuple):
    """A line and all whom it may name; the first of them is meant when it ``is_sure``."""

    line: ListLine
    by: By
    choices: tuple[Who, ...]
    is_sure: bool = True


def recognise(lines: Sequence[ListLine], directory: Directory) -> list[Recognised]:
    """Whom each line names. Colleagues are those of one order, or of one pasted text."""
    found = [_recognise(line, directory) for line in lines]
    firms: defaultdict[str | None, set[int | None]] = defaultdict(set)
    for each in found:
        if each.is_sure and each.choices[0].organisation_id is not None:
            firms[_party(each.line)].add(each.choices[0].organisation_id)
    for at, each in enumerate(found):
        together = firms[_party(each.line)] if each.by is By.NAMESAKES and _party(each.line) is not None else ()
        if len(among := [who for who in each.choices if who.person_id and who.organisation_id in together]) == 1:
            found[at] = Recognised(each.line, By.COLLEAGUES, tuple(dict.fromkeys((*among, *each.choices))))
    return found


def _party(line: ListLine) -> str | None:
    """Those who came in together."""
    return line.reference or (None if line.number else "")


def _recognise(line: ListLine, directory: Directory) -> Recognised:
    at_address = directory.at(line.email)
    firm = directory.firm(line.organisation)
    if not line.name:
        return _by_address_alone(line, directory)
    if line.is_companion:
        return Recognised(line, By.GUEST, _strangers(line, firm)[-1:])
    namesakes = directory.named(line.name)
    strangers = _strangers(line, firm or (None if line.organisation else directory.firm_at(line.own_email)))

    def told(by: By, meant: Sequence[Person], *, is_sure: bool = True) -> Recognised:
        known = list(dict.fromkeys(map(_known, (*meant, *namesakes))))[: MOST_CHOICES - len(strangers)]
        is_sure = is_sure and len({each.id for each in meant}) == 1
        return Recognised(line, by if is_sure or by in _DOUBTS else By.NAMESAKES, (*known, *strangers), is_sure)

    def of_firm(people: Sequence[Person]) -> list[Person]:
        if firm is not None:
            return [each for each in people if each.organisation_id == firm.id]
        employed = (each for each in people if line.organisation and each.organisation_name)
        return [each for each in employed if may_be_one_firm(line.organisation, each.organisation_name)]

    if own := [each for each in at_address if each in namesakes]:
        return told(By.EMAIL, of_firm([each for each in namesakes if each.id == own[0].id]) or own)
    if own := [each for each in at_address if line.own_email and _may_be(line.name, each.name)]:
        return told(By.EMAIL, own) if words(line.name)[0] in words(own[0].name) else told(By.NEAR, own, is_sure=False)
    if same := of_firm(namesakes):
        return told(By.NAME_AND_FIRM, same)
    ordering = {each.organisation_id for each in at_address} - {None}
    if free := [each for each in namesakes if not line.organisation or each.organisation_id is None]:
        colleagues = [each for each in free if each.organisation_id in ordering]
        return told(By.COLLEAGUES, colleagues) if colleagues and len(free) > 1 else told(By.NAME, free)
    if namesakes:
        return told(By.OTHER_FIRM, namesakes, is_sure=False)
    if not line.organisation and (itself := directory.firm(line.name)):  # a stand is taken under the firm's own name
        return Recognised(line, By.NAME, (Who(Sort.KNOWN, itself.name, None, itself.id, emails=(itself.email,)),))
    near = directory.nearly_named(line.name)
    if near := of_firm(near) if line.organisation else near:
        return told(By.NEAR, near, is_sure=False)
    if len(strangers) == 1 and len(ordering) == 1 and not line.organisation:
        payer = next(each for each in at_address if each.organisation_id is not None)
        theirs = _strangers(line, Firm(payer.organisation_id or 0, payer.organisation_name))
        return Recognised(line, By.PAYER, (theirs[0], *strangers), is_sure=False)
    return Recognised(line, By.NEW_CONTACT if len(strangers) > 1 else By.GUEST, strangers)


_DOUBTS = frozenset({By.NEAR, By.OTHER_FIRM})


def _by_address_alone(line: ListLine, directory: Directory) -> Recognised:
    spelt = " ".join(words(line.email.partition("@")[0]))
    name = tidy_name(spelt) if is_of_person(spelt) else line.email
    guest = Who(Sort.GUEST, name, organisation_name=line.organisation)
    if people := directory.at(line.email):
        is_sure = len({each.id for each in people}) == 1
        choices = (*map(_known, people[: MOST_CHOICES - 1]), guest)
        return Recognised(line, By.EMAIL if is_sure else By.NAMESAKES, choices, is_sure)
    firm = directory.firm_at(line.email)
    if firm is not None and firm.email.lower() == line.email.lower():
        return Recognised(line, By.EMAIL, (Who(Sort.KNOWN, firm.name, None, firm.id, emails=(firm.email,)), guest))
    if people := directory.named(name):
        return Recognised(line, By.NEAR, (*map(_known, people[: MOST_CHOICES - 1]), guest), is_sure=False)
    guest = guest._replace(organisation_id=firm.id, organisation_name=firm.name) if firm else guest
    return Recognised(line, By.GUEST, (guest,))


def _strangers(line: ListLine, firm: Firm | None) -> tuple[Who, ...]:
    """What somebody is whom the directory does not hold: a new contact of a firm that it knows, or a guest."""
    if firm is None:
        return (Who(Sort.GUEST, line.name, organisation_name=line.organisation),)
    guest = Who(Sort.GUEST, line.name, None, firm.id, firm.name)
    return (guest._replace(sort=Sort.NEW_CONTACT), guest) if " " in line.name else (guest,)


def _known(person: Person) -> Who:
    return Who(Sort.KNOWN, person.name, person.id, *person[2:])


def _may_be(typed: str, name: str) -> bool:
    """Whether a name may be that of who holds its address: a slip, a half of it, or another family name."""
    return is_near(typed, name) or not set(word_runs(words(typed))).isdisjoint(word_runs(words(name)))
