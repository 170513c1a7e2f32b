"""A year of bank lines whose truth is known, written as members and their banks write them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from itertools import count, product
from random import Random

from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.known import Deposit, Known, Lesson, Member, Movement, Owed, Paid
from secretariat.bank.rules.matching import propose
from secretariat.bank.rules.proposals import Proposal, Share, classed
from secretariat.base.text import fold

YEAR = 2027
_STEMS = [
    "".join(each)
    for each in product(
        ("Ar", "Bel", "Cé", "Dor", "Éli", "Fal", "Gen", "Hor", "Iri", "Jon", "Kel", "Lum", "Mar", "Nov", "Or", "Pha"),
        ("a", "bo", "ci", "de", "li", "mo", "na", "ri", "ta", "vo"),
        ("lis", "ne", "x", "via", "tec", "re", "m", "sol"),
    )
]
_TRADES = (
    "",
    "Data",
    "Conseil",
    "Logiciels",
    "Ingénierie",
    "Santé",
    "Robotique",
    "Télécom",
    "Studio",
    "& Fils",
    "SAS",
    "Systèmes d’Information Géographique",
    "Études et Réalisations Industrielles",
)
_FIRST_NAMES = ("Agathe", "Karim", "Léa", "Hugo", "Inès", "Marc", "Sophie", "Paul", "Yasmine", "Thomas")
_AMOUNTS = (300, 300, 300, 600, 600, 900, 1200)
_MONTHLY = (
    ("PRLV SEPA SCI DES ATELIERS LOYER", -820, Heading.OTHER),
    ("FRAIS DE TENUE DE COMPTE", -13, Heading.FEES),
    ("PRLV SEPA HEBERGEUR CLAIR FACT", -48, Heading.OTHER),
)
_CUT = 27
_POSTED = timedelta(days=3)  # until the statement of a month is imported


@dataclass(frozen=True)
class Truth:
    """A line and what it is; ``habit`` names what its writer did."""

    line: Movement
    shares: tuple[Share, ...]
    habit: str

    @property
    def is_about_members(self) -> bool:
        return self.shares[0].kind is not MatchKind.CLASSED

    def is_told_by(self, proposal: Proposal) -> bool:
        return {each[:7] for each in proposal.shares} == {each[:7] for each in self.shares}


class Year:
    """Members, their dues and their lines. The bank of every other seed gives neither payers nor their IBAN."""

    def __init__(self, seed: int, members: int = 184, lines: int = 400) -> None:
        self._random, self._is_rich, self._ids = Random(seed), seed % 2 == 0, count(1)
        self.members, self.dues = list[Member](), list[Owed]()
        self.typed, self.slips, self.lessons, self.truths = list[Paid](), list[Deposit](), list[Lesson](), list[Truth]()
        self._theirs: dict[int, list[Owed]] = {}
        self._cheques: list[tuple[date, Member, Owed]] = []
        groups = self._found(members)
        for payer, group in groups:
            self._pay_for(payer, group)
        grouped = {member.id for _payer, group in groups for member in group}
        for member in self.members:
            if member.id not in grouped:
                self._pay(member)
        self._deposit()
        self._others(lines)

    def known(self) -> Known:
        """What the file knows before the first line."""
        return Known(members=self.members, dues=self.dues, payments=self.typed, slips=self.slips, lessons=self.lessons)

    def played(self) -> Iterator[tuple[Truth, tuple[Proposal, ...]]]:
        """Each line with what is proposed when its month's statement arrives; the months before are explained."""
        dues, lessons = {due.id: due for due in self.dues}, list(self.lessons)
        payments, slips = {each.id: each for each in self.typed}, {each.id: each for each in self.slips}
        for month in range(1, 13):
            truths = [each for each in self.truths if each.line.booked_on.month == month]
            typed = [each for each in payments.values() if (each.paid_on - _POSTED).month <= month]
            paid = {due_id for each in typed if each.number for due_id in each.due_ids}
            owed = [due._replace(left=Decimal(0)) if due.id in paid else due for due in dues.values()]
            known = Known(members=self.members, dues=owed, payments=typed, slips=[*slips.values()], lessons=lessons)
            found = propose([each.line for each in truths], known)
            for truth in truths:
                yield truth, found[truth.line.id]
                line, first = truth.line, truth.shares[0]
                parties = tuple(each.party_id for each in truth.shares if each.party_id)
                for share in truth.shares:
                    if share.due_id:
                        dues[share.due_id] = dues[share.due_id]._replace(left=dues[share.due_id].left - share.amount)
                if parties:
                    made = Paid(line.id, "", "", line.booked_on, line.amount, parties, is_awaited=False)
                    payments[line.id] = made._replace(is_spare=not first.due_id)
                if first.payment_id in payments:
                    back = payments.pop(first.payment_id)
                    payments |= {back.id: back._replace(is_awaited=False)} if first.kind is MatchKind.PAYMENT else {}
                slips.pop(first.slip_id or 0, None)
                lessons.append(Lesson(line, parties, first.heading))

    def _found(self, members: int) -> list[tuple[Member, list[Member]]]:
        """The members, called in the order of their names; who pays for which group."""
        random = self._random
        stems = random.sample(_STEMS, min(members, len(_STEMS)))
        names = [f"{stems[at % len(stems)]} {_TRADES[(at + at // len(stems)) % len(_TRADES)]}" for at in range(members)]
        for at in range(0, members - 1, 50):  # two companies of one name
            names[at + 1] = names[at]
        for name in sorted(names):
            person = f"{random.choice(_FIRST_NAMES)} {random.choice(_STEMS)}ier"
            self.members.append(Member(next(self._ids), name.strip(), people=(person,)))
        groups, chosen = [], iter(random.sample(range(members), members))
        for _group in range(members // 30):
            places = [next(chosen) for _each in range(random.choice((2, 3)))]
            holding = Member(next(self._ids), f"{random.choice(_STEMS)}or Participations")
            payer = self.members[places[0]] if random.random() < 0.5 else holding
            for at in places if random.random() < 0.5 else ():  # not every file knows of the group
                self.members[at] = self.members[at]._replace(parent_id=None if self.members[at] is payer else payer.id)
            groups.append((payer, [self.members[at] for at in places]))
        for rank, member in enumerate(self.members, 1):
            amount, is_behind = Decimal(random.choice(_AMOUNTS)), random.random() < 0.08
            both = [
                Owed(next(self._ids), member.id, f"COT-{year}-{rank:04d}", year, date(year, 1, 4), left)
                for year, left in ((YEAR - 1, amount * is_behind), (YEAR, amount))
            ]
            self.dues += both
            self._theirs[member.id] = [due for due in both if due.left]
        return groups

    def _day(self) -> date:
        return date(YEAR, 1, 10) + timedelta(days=int(self._random.triangular(0, 260, 30)))

    def _line(self, day: date, amount: Decimal, payer: Member | None, words: str) -> Movement:
        name = fold(payer.name).upper()[:_CUT] if payer else ""
        text = f"{self._random.choice(('VIR SEPA RECU', 'VIR INST', 'VIREMENT DE'))} {name} {words}" if payer else words
        told = (name, f"FR76{payer.id:023d}") if payer and self._is_rich else ("", "")
        return Movement(next(self._ids), day, amount, text.strip(), *told)

    def _add(self, habit: str, day: date, payer: Member | None, words: str, *shares: Share) -> Movement:
        line = self._line(day, sum((each.amount for each in shares), Decimal(0)), payer, words)
        self.truths.append(Truth(line, shares, habit))
        return line

    def _remember(self, payer: Member, group: list[Member]) -> None:
        if self._random.random() < 0.6:
            line = self._line(date(YEAR - 1, 3, 1), Decimal(300), payer, "COTISATION")
            self.lessons.append(Lesson(line, tuple(each.id for each in group)))

    def _words(self, due: Owed) -> tuple[str, str]:
        """What is written of a call, and the name of that habit."""
        rank, draw = int(due.reference[-4:]), self._random.random()
        if draw < 0.45:
            return due.reference.replace("-", self._random.choice(("-", "-", " ", ""))), "reference"
        if draw < 0.53:
            return f"COT-{due.year}-{max(rank + self._random.choice((-10, -1, 1, 10)), 1):04d}", "wrong reference"
        if draw < 0.58 and len(self._theirs[due.party_id]) == 1:
            return f"COT-{due.year - 1}-{rank:04d}", "last year's reference"
        return self._random.choice((f"COTISATION {due.year}", "ADHESION", "")), "no reference"

    def _pay_for(self, payer: Member, group: list[Member]) -> None:
        self._remember(payer, group)
        dues = [self._theirs[member.id][-1] for member in group]
        if self._random.random() < 0.5:
            words = self._random.choice(("FILIALES", " ".join(due.reference for due in dues)))
            self._add("group at once", self._day(), payer, words, *map(_all_of, dues))
            return
        for member, due in zip(group, dues, strict=True):
            words = self._random.choice((due.reference, f"COTISATION {YEAR} {fold(member.name).upper()[:_CUT]}"))
            self._add("group one by one", self._day(), payer, words, _all_of(due))

    def _pay(self, member: Member) -> None:
        random, day, dues = self._random, self._day(), self._theirs[member.id]
        self._remember(member, [member])
        due, draw, later = dues[0], random.random(), day + timedelta(days=random.randint(10, 60))
        words, habit = self._words(due)
        if len(dues) > 1 and draw < 0.5:
            self._add("two years at once", day, member, words, *map(_all_of, dues))
        elif len(dues) > 1:
            self._add(habit, day, member, words, _all_of(due))
            self._add("second year", later, member, self._words(dues[1])[0], _all_of(dues[1]))
        elif draw < 0.12:
            self._cheques.append((day, member, due))
        elif draw < 0.18:
            for each in (day, later):
                self._add("halves", each, member, words, _all_of(due)._replace(amount=due.left / 2))
        elif draw < 0.22:
            person = Member(next(self._ids), f"M {' '.join(reversed(member.people[0].split()))}")
            self._add("own account", day, person, words, _all_of(due))
        elif draw < 0.25:
            self._add("stranger", day, Member(next(self._ids), "Fiduciaire du Val"), words, _all_of(due))
        elif draw < 0.28:
            self._add("with a meal", day, member, "ADHESION+REPAS", _all_of(due), classed(Decimal(48), Heading.EVENT))
        elif draw < 0.34:
            paid = self._type(day + timedelta(days=random.randint(-3, 3)), member, due)
            self._add("typed before", day, member, words, Share(MatchKind.PAYMENT, due.left, payment_id=paid.id))
        else:
            self._add(habit, day, member, words, _all_of(due))
            if draw > 0.97:
                again = self._add("twice", later, member, words, Share(MatchKind.PAYMENT, due.left, member.id))
                back = Share(MatchKind.REFUND, -due.left, payment_id=again.id)
                self._add("refund", later + timedelta(days=25), member, "REMBOURSEMENT", back)

    def _type(self, day: date, member: Member, due: Owed, cheque: str = "") -> Paid:
        id_ = next(self._ids)
        self.typed.append(
            Paid(
                id_, f"PAI-{id_}", member.name, day, due.left, (member.id,), (due.id,), cheque, bool(cheque), not cheque
            )
        )
        return self.typed[-1]

    def _deposit(self) -> None:
        """Cheques go to the bank by threes; one in fifteen comes back."""
        random, cheques = self._random, sorted(self._cheques)
        for at in range(0, len(cheques), 3):
            paid = [self._type(*each, str(random.randint(10**6, 10**7))) for each in cheques[at : at + 3]]
            day, total, rank = paid[-1].paid_on, sum((each.amount for each in paid), Decimal(0)), at // 3 + 1
            self.slips.append(Deposit(next(self._ids), f"REM-{YEAR}-{rank:03d}", day, total, len(paid)))
            words = random.choice((f"REM CHQ {random.randint(1000, 9999)}", f"REMISE CHEQUES BORDEREAU {rank}"))
            self._add(
                "slip", day + timedelta(days=2), None, words, Share(MatchKind.SLIP, total, slip_id=self.slips[-1].id)
            )
            if random.random() < 0.2:
                back = Share(MatchKind.BOUNCE, -paid[0].amount, payment_id=paid[0].id)
                self._add("bounce", day + timedelta(days=9), None, f"CHQ IMPAYE {paid[0].cheque_number}", back)

    def _others(self, lines: int) -> None:
        """What is no dues; some of it comes from members, and is just as much."""
        random = self._random
        for month, (words, amount, heading) in product(range(1, 13), _MONTHLY):
            self._add("monthly", date(YEAR, month, 5), None, f"{words} {month:02d}", classed(Decimal(amount), heading))
        while len(self.truths) < lines:
            member, draw = random.choice(self.members), random.random()
            if draw < 0.45:
                words, amount, heading = random.choice(
                    (
                        ("REPAS AG", 48, Heading.EVENT),
                        ("", 48, Heading.EVENT),
                        ("STAND SALON", 300, Heading.EVENT),
                        ("DON", 300, Heading.GIFT),
                        ("FACTURE 118", 600, Heading.OTHER),
                    )
                )
                self._add("no dues", self._day(), member, words, classed(Decimal(amount), heading))
            elif draw < 0.5:
                grant = classed(Decimal(random.randint(1, 9) * 1000), Heading.GRANT)
                self._add("grant", self._day(), None, "VIR REGION ARVENNE SUBV", grant)
            else:
                spent = classed(
                    -Decimal(random.randint(500, 40_000)) / 100, random.choice((Heading.OTHER, Heading.EVENT))
                )
                self._add("purchase", self._day(), None, f"CB {random.choice(_STEMS[:30]).upper()}MARCHE", spent)


def _all_of(due: Owed) -> Share:
    return Share(MatchKind.PAYMENT, due.left, due.party_id, due.id)


def judged(seeds: Iterable[int]) -> Counter[str]:
    """Count the ``lines`` about members, those matched ``right``, and all lines that are certain but ``wrong``."""
    found: Counter[str] = Counter()
    for seed in seeds:
        year = Year(seed)
        for truth, proposals in year.played():
            is_right = bool(proposals) and truth.is_told_by(proposals[0])
            is_certain = bool(proposals) and proposals[0].is_certain
            found["wrong"] += is_certain and not is_right
            if truth.is_about_members:
                found.update(lines=1, right=is_right)
    return found
