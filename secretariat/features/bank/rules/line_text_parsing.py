"""Extract references, the payer's name and the purpose from the text of bank lines."""

from __future__ import annotations

import re
from collections.abc import Container, Sequence
from decimal import Decimal
from itertools import takewhile
from typing import NamedTuple

from secretariat.core.name_comparison import is_named_in
from secretariat.core.text_normalization import normalize, sort_name, split_words
from secretariat.features.bank.rules.matching_types import BankMovement, Counterpart
from secretariat.features.dues.rules.payment_season import find_named_season
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.formats.statements.order_texts import parse_campaign_type, parse_ticket_number

# The groups are the prefix, the year and the number. A damaged reference also has the numbers that follow it.
_REFERENCE = re.compile(r"(cot|fac|rem|\b[a-z]{3}(?=-20\d\d-))[a-z]*\W*(?:no?\W*)?(20\d\d)\W*(\d{3,6})(?!\d)")
_DAMAGED_REFERENCE = re.compile(
    r"(cot|fac)[a-z]*\W*(?:no?\W*)?(2 ?0 ?\d ?\d)\W*(\d(?: ?\d){2,3})(?!\d)((?:\W+(?:et\W+)?0\d{2,3}(?!\d))*)"
)
_MONTHS_TEXT = "janvier fevrier mars avril mai juin juillet aout septembre octobre novembre decembre"
_MONTHS = frozenset(_MONTHS_TEXT.split())
_COMMON_TEXT = """
    achat avis bancaire carte cheque cheques commission compte emis facture faveur frais inst instantane numero
    operation paiement par prelevement prlv recu reference remise retrait sepa transfer transfert versement vir virement
    virements votre
"""
COMMON_BANK_WORDS = frozenset(_COMMON_TEXT.split())
"""Generic words that all banks use in transaction texts."""
_STOP_WORDS_TEXT = (
    "adhesion annuelle au aux cb chq cot cotis cotisation d de des du en et fac l la le les m mme motif n ref"
)
STOP_WORDS = COMMON_BANK_WORDS | frozenset(_STOP_WORDS_TEXT.split())
_BANK_PREFIX_WORDS = COMMON_BANK_WORDS | {"cb", "chq", "de", "impaye", "rem"}
_INCOME_HINTS = (
    (CategoryKey.GRANTS, re.compile(r"subv\w*")),
    (CategoryKey.GIFTS, re.compile(r"dons?|donations?|mecen\w+")),
    (CategoryKey.SPONSORING, re.compile(r"sponso\w*|parrainages?|partenariats?")),
    (CategoryKey.SERVICES, re.compile(r"formations?|stages?")),
    (CategoryKey.EVENTS, re.compile(r"(?:billet|repas|diner|dejeuner|soiree|inscription)\w*|gala|stand")),
    (CategoryKey.INTEREST, re.compile(r"interets")),
)
_EXPENSE_HINTS = (
    (CategoryKey.RENT, re.compile(r"loyers?")),
    (CategoryKey.INSURANCE, re.compile(r"assurances?")),
    (CategoryKey.SOCIAL_CHARGES, re.compile(r"urssaf")),
)
# A bank starts the text with its fee. Further on, « frais » is the payer's word, as in « VIR ROY REMB FRAIS GALA ».
_BANK_FEE = re.compile(
    r"^[\W\d]*(?:frais|commissions?)\b|\bagios\b|\b(?:frais|commissions?) bancaires?\b"
    r"|\bcotis\w* (?:mensuelle )?(?:carte|compte|offre|forfait)\b|\btenue (?:de )?compte\b"
)
_DUES_YEAR = re.compile(
    r"\b(?:cotis\w*|adhesions?|saison)\W+(?:annuelle\W+)?(?P<year>20\d\d)\b(?P<end_year>\W(?:20)?\d\d\b)?"
)
_PURPOSE = re.compile(r"\W*(?:cotis|adhesion|(?:cot|motif|ref|20\d\d)\b)")
_DUES = re.compile(r"\b(?:cot\b|coti|adh)")
_CAMPAIGN_CATEGORIES = (
    (CategoryKey.DUES, re.compile(r"adh|membership")),
    (CategoryKey.GIFTS, re.compile(r"\bdon|crowdfunding|financement participatif")),
    (CategoryKey.EVENTS, re.compile(r"billet|even")),
    (CategoryKey.SALES, re.compile(r"boutique|shop|vente")),
)
CHEQUE_PATTERN = re.compile(r"\b(?:chq|cheques?|remise|bordereau)\b")
PAYOUT_PATTERN = re.compile(r"\b(?:hello ?asso|stripe|lemon ?way)")
CASH_PATTERN = re.compile(r"\b(?:esp|especes?|numeraire|retrait|dab)\b|^(?:versement|vrst)\b")
SAVINGS_PATTERN = re.compile(r"\b(?:livret|epargne)\b")
BOUNCE_PATTERN = re.compile(r"\b(?:impaye|rejet|sans provision|retourne)")
REFUND_PATTERN = re.compile(r"\b(?:rembours|rembt|rbt|trop percu)")
INVOICE_PATTERN = re.compile(r"\b(?:fact|devis|commande|sponsor|partenariat)")
DIRECT_DEBIT_PATTERN = re.compile(r"\b(?:prlv|prelevement)\b")
MEMBERSHIP_PATTERN = re.compile(r"\b(?:adhe|cotis|licence|membre|membership)")
_TRANSFER_OR_DEBIT = re.compile(r"\b(?:vir|virt|virements?|prlv|prelevement)\b")


def is_cheque_line(folded: str) -> bool:
    """Return whether normalised text names a cheque before any other means. The bank's own words come first."""
    cheque = CHEQUE_PATTERN.search(folded)
    return cheque is not None and not _TRANSFER_OR_DEBIT.search(folded, 0, cheque.start())


def extract_references(folded: str) -> list[str]:
    """Extract due, invoice and deposit slip references from normalised text, in the form ``cot20270042``."""
    return [
        prefix + year + number for prefix, year, number in _REFERENCE.findall(folded) if not _is_season(year, number)
    ]


def _is_season(year: str, number: str) -> bool:
    """Return whether what looks like a reference is a season, as in « COTISATION 2026-2027 »."""
    return int(number) == int(year) + 1


def extract_damaged_references(folded: str) -> list[str]:
    """Extract the references that lack a zero, were cut by the bank, or follow another one without their prefix."""
    references = []
    for prefix, year, first, others in _DAMAGED_REFERENCE.findall(folded):
        digits = year.replace(" ", "")
        for number in (first.replace(" ", ""), *re.findall(r"\d+", others)):
            if not _is_season(digits, number):
                references.append(f"{prefix}{digits}{int(number):04d}")
    return references


def split_bank_prefix(text: str) -> tuple[str, str]:
    """Split a bank line's text into ``(generic bank prefix, rest)``; ``(text, "")`` if either is missing."""
    tokens = text.split()
    prefix = list(takewhile(lambda word: normalize(word) in _BANK_PREFIX_WORDS, tokens)) or tokens
    return " ".join(prefix), " ".join(tokens[len(prefix) :])


def extract_payer_name(line: BankMovement) -> str:
    """Extract the payer's name from a bank line.

    For example, « VIR SEPA RECU CASSIN SA COTISATIONS 2027 » gives « CASSIN SA ».
    """
    _prefix, rest = split_bank_prefix(line.text)
    tokens = (rest or line.text).split()
    name = takewhile(lambda word: not _PURPOSE.match(normalize(word)), tokens)
    return line.payer or " ".join(name) or line.text


def are_line_texts_compatible(first_text: str, second_text: str) -> bool:
    """Return whether two texts may describe the same transaction.

    That is so if they share a distinctive word, or if either has none.
    """
    first = _extract_distinctive_words(first_text)
    second = _extract_distinctive_words(second_text)
    return not first or not second or not first.isdisjoint(second)


def _extract_distinctive_words(text: str) -> set[str]:
    folded = normalize(text)
    words = {word for word in split_words(folded) if len(word) > 2 and not _is_generic_word(word)}
    return words | set(extract_references(folded))


def _is_generic_word(word: str) -> bool:
    return word in STOP_WORDS or word in _MONTHS or word in ("sas", "sarl") or bool(_PURPOSE.match(word))


def find_named_counterpart(offered: Sequence[Counterpart], text: str, amount: Decimal) -> Counterpart | None:
    """Return the category or account of this name, else the only one of the amount's side that has such words.

    For example, « Loyer » finds « Loyers et salles ».
    """
    words = split_words(normalize(text))
    same_side = []
    other_side = []
    for item in offered:
        # A category of income is on the other side for money spent. An account has no side: ``is_income`` is None.
        is_other_side = item.is_income is (amount < 0)
        if is_other_side:
            other_side.append(item)
        else:
            same_side.append(item)

    for item in (*same_side, *other_side):
        if split_words(normalize(item.name)) == words:
            return item

    similar = [item for item in same_side if words and _has_words(item.name, words)]
    return similar[0] if len(similar) == 1 else None


def _has_words(name: str, words: Sequence[str]) -> bool:
    """Return whether a name has each of the words, or its plural."""
    parts = split_words(normalize(name))
    return all(word in parts or f"{word}s" in parts for word in words)


def normalize_payer_identifier(text: str) -> str:
    """Normalise an IBAN or an e-mail address for comparison."""
    return text.replace(" ", "").casefold()


class CategoryHint(NamedTuple):
    """Hold the category that a bank line suggests, with the word that suggests it."""

    category: CategoryKey
    word: str


class ParsedBankLine:
    """Hold the words, references and hints parsed from one bank line.

    ``key`` identifies the text regardless of month and numbers; it is empty if the text has only generic words.
    """

    def __init__(self, line: BankMovement) -> None:
        self.line = line
        payer = normalize(line.payer)
        text = normalize(line.text)
        self.folded = text if payer in text else f"{payer} {text}"
        self.words = split_words(self.folded)

        quoting = f"{self.folded} {normalize(line.reference)}"
        self.references = extract_references(quoting)
        self.damaged_references = extract_damaged_references(quoting)
        self.identifiers = [
            normalize_payer_identifier(identifier) for identifier in (line.iban, line.email) if identifier
        ]

        key_words = [word for word in self.words if word.isalpha() and word not in _MONTHS]
        self.key = "" if STOP_WORDS.issuperset(key_words) else " ".join(key_words)
        self.payer_key = " ".join(word for word in (split_words(payer) or key_words) if word not in STOP_WORDS)

        self.hint = self.find_hint()
        self.campaign_type, self.extra_gift = parse_campaign_type(line.text if line.is_online else "")
        self.ticket = parse_ticket_number(line.text) if line.is_online else ""

    def find_hint(self, name_indexes: Container[int] = ()) -> CategoryHint | None:
        """Return the category that a word of the line suggests, with that word; words of names are skipped."""
        if self.line.amount < 0 and (match := _BANK_FEE.search(normalize(self.line.text))):
            return CategoryHint(CategoryKey.BANK_FEES, match.group())
        if self.line.amount <= 0 and "note de frais" in self.folded:
            return None

        words = [word for index, word in enumerate(self.words) if index not in name_indexes]
        hints = _INCOME_HINTS if self.line.amount > 0 else _EXPENSE_HINTS
        for category, pattern in hints:
            for word in words:
                if pattern.fullmatch(word):
                    return CategoryHint(category, word)
        return None

    @property
    def stated_purpose(self) -> CategoryKey | None:
        """Return what a website's file says that a payment is for, or None."""
        if not self.campaign_type:
            return CategoryKey.EVENTS if self.ticket else None
        folded = normalize(self.campaign_type)
        return next((key for key, pattern in _CAMPAIGN_CATEGORIES if pattern.search(folded)), CategoryKey.OTHER_INCOME)

    @property
    def may_be_deposit(self) -> bool:
        """Return whether the line may be a deposit of cheques: it says so, or names no other means."""
        if self.line.amount <= 0 or self.line.is_online:
            return False
        other_means = (_TRANSFER_OR_DEBIT, CASH_PATTERN, PAYOUT_PATTERN)
        return is_cheque_line(self.folded) or not any(pattern.search(self.folded) for pattern in other_means)

    @property
    def has_other_purpose(self) -> bool:
        """Return whether a word of the line names something else than dues; a club's « inscription » may be either."""
        return self.hint is not None and not self.campaign_type and not self.hint.word.startswith("inscription")

    @property
    def excludes_dues(self) -> bool:
        """Return whether the line names another purpose, and neither dues nor a reference."""
        return self.has_other_purpose and not (self.references or _DUES.search(self.folded))

    @property
    def dues_year(self) -> int | None:
        """Return the year, or the first year of the season, that follows a word such as « cotisation »."""
        match = _DUES_YEAR.search(self.folded)
        return int(match["year"]) if match else find_named_season(self.folded)

    @property
    def is_stated_gift(self) -> bool:
        """Return whether a website received this money on a form for gifts. Crowdfunding may sell rewards."""
        return self.line.amount > 0 and normalize(self.campaign_type).startswith("don")

    def names_season(self, year: int, label: str) -> bool:
        """Return whether the payer names, beyond doubt, the season that starts in ``year``."""
        if label in ("", str(year)):
            return self.dues_year is not None and str(year) in self.words
        return find_named_season(self.folded) == year

    def names_other_season(self, year: int, label: str) -> bool:
        """Return whether the payer names another season than the one that starts in ``year``.

        « 2027 » alone may mean 2026-2027.
        """
        if find_named_season(self.folded) is not None:
            return not self.names_season(year, label)
        match = _DUES_YEAR.search(self.folded)
        if match is None or str(year) in self.words:
            return False
        return bool(match["end_year"]) or match["year"] not in label

    def mentions(self, payer: str) -> bool:
        """Return whether the line contains all the distinctive words of a payer's name."""
        return is_named_in(sort_name(payer), self.folded, STOP_WORDS)
