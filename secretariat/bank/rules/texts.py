"""What the words of a line tell: numbers of calls, names of members, and what kind of money it is."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from decimal import Decimal
from itertools import accumulate, pairwise, takewhile
from typing import NamedTuple

from secretariat.bank.rules import COMMON
from secretariat.bank.rules.kinds import Heading
from secretariat.bank.rules.known import Member, Movement
from secretariat.base.text import fold, is_named_in, sort_name, words
from secretariat.dues.rules import PaymentMethod

WHOLE, CUT, PERSON, PARTLY = 86, 84, 82, 60
"""What a name is worth, as a score: all of it, what a bank leaves of it, somebody of the member, half of it."""

_LEFT_BY_BANKS = 16  # letters of a long name
_NAMESAKES = 40  # a word that more names have finds none of them
_NUMBER = re.compile(r"(cot|fac|rem)[a-z]*\W*(?:no?\W*)?(20\d\d)\W*(\d{3,6})(?!\d)")
_MONTHS_TEXT = "janvier fevrier mars avril mai juin juillet aout septembre octobre novembre decembre"
_MONTHS = frozenset(_MONTHS_TEXT.split())
_IDLE_TEXT = "adhesion annuelle au aux cb chq cot cotis cotisation d de des du en et fac l la le les m mme motif n ref"
_IDLE = COMMON | frozenset(_IDLE_TEXT.split())
_OF_BANKS = COMMON | {"cb", "chq", "de", "impaye", "rem"}
_RECEIVED = (
    (Heading.GRANT, re.compile(r"\bsubv")),
    (Heading.GIFT, re.compile(r"\b(?:dons?|donations?|mecenat)\b")),
    (Heading.EVENT, re.compile(r"\b(?:billet|repas|diner|dejeuner|soiree|gala\b|formation|stand\b|inscription)")),
)
_SPENT = ((Heading.FEES, re.compile(r"(?<!note de )\b(?:frais|commissions?|agios|cotis\w* carte)\b")),)
_PURPOSE = re.compile(r"\W*(?:cotis|adhesion|(?:cot|motif|ref|20\d\d)\b)")
_DUES = re.compile(r"\b(?:cot\b|coti|adh)")
_NOT_DUES = re.compile(r"dons?|donations?|mecen\w+|sponso\w*|parrainages?|partenariats?|formations?|stages?")
_CAMPAIGN_TYPE = re.compile(r"\(type : (.+?)(?: \+ don(?: (\d+,\d\d))?)?\)$")
_CAMPAIGN_HEADINGS = (
    (None, re.compile(r"adh|membership")),
    (Heading.GIFT, re.compile(r"\bdon|crowdfunding|financement participatif")),
    (Heading.EVENT, re.compile(r"billet|even")),
)
BOUNCED = re.compile(r"\b(?:impaye|rejet|sans provision|retourne)")
REFUNDED = re.compile(r"\b(?:rembours|rembt|rbt|trop percu)")
BILLED = re.compile(r"\b(?:fact|devis|commande|sponsor|partenariat)")
DEBITED = re.compile(r"\b(?:prlv|prelevement)\b")
CHEQUES = re.compile(r"\b(?:chq|cheques?|remise|bordereau)\b")
JOINED = re.compile(r"\b(?:adhe|cotis|licence|membre|membership)")
TICKET = re.compile(r"\bbillet (\S+)$")
PAID_OUT = re.compile(r"\b(?:hello ?asso|stripe|lemon ?way)")
_MEANS = (
    (PaymentMethod.TRANSFER, re.compile(r"\bvir(?:t|ement)?\b")),
    (PaymentMethod.CHEQUE, re.compile(r"\b(?:chq|cheques?)\b")),
    (PaymentMethod.CARD, re.compile(r"\b(?:cb|cartes?|tpe)\b")),
    (PaymentMethod.CASH, re.compile(r"\b(?:esp|especes?|numeraire|versement|vrst)\b")),
    (PaymentMethod.CHEQUE, CHEQUES),
)


def means_in(text: str) -> PaymentMethod:
    """How money moved, as far as the text of its line tells."""
    folded = fold(text)
    return next((means for means, sign in _MEANS if sign.search(folded)), PaymentMethod.UNKNOWN)


def numbers(folded: str) -> list[str]:
    """The numbers of calls, invoices and slips in a text, however they are spaced: « cot20270042 »."""
    return ["".join(found) for found in _NUMBER.findall(folded)]


def halves(text: str) -> tuple[str, str]:
    """The words of all banks with which a text begins, and the rest; a text without both is its first half."""
    told = text.split()
    at = next((at for at, word in enumerate(told) if fold(word) not in _OF_BANKS), 0) or len(told)
    return " ".join(told[:at]), " ".join(told[at:])


def payer_in(line: Movement) -> str:
    """Who paid, as far as the line tells: « CASSIN SA » of « VIR SEPA RECU CASSIN SA COTISATIONS 2027 »."""
    told = (halves(line.text)[1] or line.text).split()
    name = takewhile(lambda word: not _PURPOSE.match(fold(word)), told)
    return line.payer or " ".join(name) or line.text


def are_same_words(one: str, other: str) -> bool:
    """Whether two texts may tell of one movement: they share a word that not every payer writes, or have none."""
    first, second = (
        {word for word in words(fold(text)) if len(word) > 2 and not _is_usual(word)} | set(numbers(fold(text)))
        for text in (one, other)
    )
    return not first or not second or not first.isdisjoint(second)


def _is_usual(word: str) -> bool:
    return word in _IDLE or word in _MONTHS or word in ("sas", "sarl") or bool(_PURPOSE.match(word))


def mark(text: str) -> str:
    """An IBAN or an e-mail as it is compared."""
    return text.replace(" ", "").casefold()


class Said:
    """The words of one line, read once.

    ``key`` is the same for the same text of another month, and empty where it holds the words of all banks only.
    """

    def __init__(self, line: Movement) -> None:
        self.line = line
        payer, text = fold(line.payer), fold(line.text)
        self.folded = text if payer in text else f"{payer} {text}"
        self.words = words(self.folded)
        self.numbers = numbers(f"{self.folded} {fold(line.reference)}")
        self.marks = [mark(each) for each in (line.iban, line.email) if each]
        kept = [word for word in self.words if word.isalpha() and word not in _MONTHS]
        self.key = "" if _IDLE.issuperset(kept) else " ".join(kept)
        self.payer_key = " ".join(word for word in (words(payer) or kept) if word not in _IDLE)
        hints = _RECEIVED if line.amount > 0 else _SPENT
        self.hint = next(((heading, found[0]) for heading, sign in hints if (found := sign.search(self.folded))), None)
        campaign = _CAMPAIGN_TYPE.search(line.text) if line.is_online else None
        self.campaign_type = campaign[1] if campaign else ""
        self.extra_gift = Decimal(campaign[2].replace(",", ".") if campaign and campaign[2] else 0)

    @property
    def campaign_heading(self) -> Heading | None:
        """Return the heading for the HelloAsso campaign type; None for a membership or a line without a type."""
        if not self.campaign_type:
            return None
        folded = fold(self.campaign_type)
        return next((heading for heading, pattern in _CAMPAIGN_HEADINGS if pattern.search(folded)), Heading.OTHER)

    def is_gift_only(self, naming: Naming | None) -> bool:
        """Tell whether the line mentions a gift, but neither dues nor the number of a call."""
        if self.hint is None or self.hint[0] is not Heading.GIFT or self.campaign_type:
            return False
        return self.has_other_purpose(naming) and not (self.numbers or _DUES.search(self.folded))

    def has_other_purpose(self, naming: Naming | None) -> bool:
        """Tell whether the line mentions a gift, sponsoring or training outside the name of the member."""
        name_indexes = naming.places if naming else frozenset()
        return any(_NOT_DUES.fullmatch(word) for index, word in enumerate(self.words) if index not in name_indexes)

    def names(self, payer: str) -> bool:
        """Whether all the words that tell who a payer is are in the line."""
        return is_named_in(sort_name(payer), self.folded, _IDLE)


class Naming(NamedTuple):
    """How well a line names a member, by which ``name``, and with which of its words, by their places."""

    worth: int
    name: str
    places: frozenset[int]


class _Name(NamedTuple):
    party_id: int
    written: str
    telling: tuple[str, ...]
    bare: str
    worth: int


class Names:
    """Finds members in a line by the words of their names, in a time that does not grow with their number."""

    def __init__(self, members: Iterable[Member]) -> None:
        by_word: defaultdict[str, list[_Name]] = defaultdict(list)
        for member in members:
            own = ((name, WHOLE) for name in (member.name, member.short_name) if name)
            for written, worth in (*own, *((name, PERSON) for name in member.people)):
                parts = words(sort_name(written))
                if telling := tuple(word for word in parts if word not in _IDLE):
                    name = _Name(member.id, written, telling, "".join(parts), worth)
                    for word in {*telling, name.bare, *map("".join, pairwise(parts))}:
                        by_word[word].append(name)
        self._by_word = {word: names for word, names in by_word.items() if len(names) <= _NAMESAKES}

    def found(self, said: Said) -> dict[int, Naming]:
        """By member. « ORME CONSEIL » does not name Orme too, nor half of any other name."""
        sought = (*said.words, *map("".join, pairwise(said.words)))
        names = dict.fromkeys(name for word in sought for name in self._by_word.get(word, ()))
        best: dict[int, Naming] = {}
        for party_id, naming in _namings(names, said.words):
            if party_id not in best or naming.worth > best[party_id].worth:
                best[party_id] = naming
        sure = [each.places for each in best.values() if each.worth > PARTLY]
        return {
            party_id: each
            for party_id, each in best.items()
            if not any(each.places < other or (each.worth <= PARTLY and each.places & other) for other in sure)
        }


def _namings(names: Iterable[_Name], told: tuple[str, ...]) -> Iterator[tuple[int, Naming]]:
    bare, starts = "".join(told), [0, *accumulate(map(len, told))]
    ends = {start: at for at, start in enumerate(starts)}
    places = {word: at for at, word in enumerate(told)}
    for name in names:
        begins = bare.rfind(name.bare[:_LEFT_BY_BANKS])
        if begins in ends:
            fits = [at for start, at in ends.items() if start > begins and name.bare.startswith(bare[begins:start])]
            length = starts[fits[-1]] - begins if fits else 0
            if length == len(name.bare) or length >= _LEFT_BY_BANKS:
                worth = name.worth if length == len(name.bare) else min(name.worth, CUT)
                yield name.party_id, Naming(worth, name.written, frozenset(range(ends[begins], fits[-1])))
                continue
        there = [word for word in name.telling if word in places]
        is_all = len(there) == len(name.telling)
        is_much = 2 * sum(map(len, there)) >= sum(map(len, name.telling))
        if is_all or (name.worth == WHOLE and (is_much or name.telling[0] in places)):  # or called by its first word
            worth = name.worth if is_all else PARTLY
            yield name.party_id, Naming(worth, name.written, frozenset(places[word] for word in there))
