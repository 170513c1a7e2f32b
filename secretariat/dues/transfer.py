"""What a list of members says of dues: which of its columns speak of them, and what each line says was paid.

« Cotisation 2026 », « Payé », « Montant réglé » and « Date de règlement » are read together, year by year.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.money import Currency, parse_amount
from secretariat.base.text import fold
from secretariat.dues.rows import CampaignRow
from secretariat.dues.rules import ZERO, PaymentMethod
from secretariat.interchange.layout import folded_words
from secretariat.interchange.tables import Table
from secretariat.members.transfer.cells import day_first, has_month_first
from secretariat.members.transfer.content import SAMPLE
from secretariat.members.transfer.fields import KEPT_AS_EXTRA
from secretariat.members.transfer.words import is_of_debtors

# Words of money received, then those of dues: an amount below them is what is paid, or only what is asked.
_RECEIVED_TEXT = """
    acquitte acquittee encaisse encaissee encaissement paid paiement paiements paye payee payees payes payment regle
    reglee regles reglement reglements verse versee versement versements
"""
_ASKED_TEXT = "adhesion adhesions cotis cotisant cotisation cotisations dues montant tarif"
_LEFT_TEXT = "impaye impayee impayes restant reste solde"
# Any other word says that the money is another, or is only asked for: « Repas payé », « Cotisation à régler », « Don ».
_PLAIN_TEXT = """
    a adherent adherents annee annuelle annuelles asso association au d date dates de dernier derniere des du e effectue
    en est etat eur euro euros exercice f j jour l la le membre mode moyen o oui par recu recue saison statut status
    total type xpf cfp fcfp
"""
_PERIOD = frozenset(("annee", "exercice", "saison"))
_YES_TEXT = "1 a_jour acquitte acquittee fait o ok oui paid paye payee payes regle reglee true valide vrai x y yes ✓ ✔"
_NO_TEXT = """
    - 0 a_payer a_regler a_relancer annule annulee echoue en_attente en_retard faux false impaye impayee n no non
    non_paye non_payee non_regle non_reglee pas_paye refuse refusee rejete rembourse remboursee
"""
_RECEIVED, _ASKED, _LEFT, _PLAIN, _YES, _NO = (
    frozenset(text.split()) for text in (_RECEIVED_TEXT, _ASKED_TEXT, _LEFT_TEXT, _PLAIN_TEXT, _YES_TEXT, _NO_TEXT)
)
_PRICES = frozenset(("montant", "tarif"))
_METHODS = {
    "carte": PaymentMethod.CARD, "carte bancaire": PaymentMethod.CARD, "cb": PaymentMethod.CARD,
    "helloasso": PaymentMethod.CARD, "en ligne": PaymentMethod.CARD, "paypal": PaymentMethod.CARD,
    "cheque": PaymentMethod.CHEQUE, "chq": PaymentMethod.CHEQUE, "ch": PaymentMethod.CHEQUE,
    "especes": PaymentMethod.CASH, "espece": PaymentMethod.CASH, "esp": PaymentMethod.CASH,
    "liquide": PaymentMethod.CASH, "virement": PaymentMethod.TRANSFER, "vir": PaymentMethod.TRANSFER,
    "virement bancaire": PaymentMethod.TRANSFER, "prelevement": PaymentMethod.DEBIT, "prlv": PaymentMethod.DEBIT,
}  # fmt: skip
_YEARS = re.compile(r"\b(20\d\d)(?:\s*[-/–]\s*(?:20)?(\d\d)\b)?")
_SEASON = re.compile(r"\b([12]\d) ?[-/–] ?([12]\d)\b")
_SHORT_YEAR = re.compile(r"(?<=[^\W\d]{3}[ .])([23]\d)$")
_DAYS = re.compile(
    r"\d\d?[/.]\d\d?[/.]\d{2,4}|\d{4}-\d\d-\d\d"
    r"|(?:janv|f[ée]v|mars|avr|mai|juin|juil|ao[ûu]t|sept|oct|nov|d[ée]c)\S* \d{4}",
    re.IGNORECASE,
)
_YES_OR_NO = re.compile(r"\b(?:oui|o) ?/ ?(?:non|n)\b", re.IGNORECASE)
_HOW = frozenset(("mode", "moyen", "par", "type"))
_HOW_AND_WHEN = re.compile(r"(\D+?)\.?,? (?:le |du )?(\d\d?[/.]\d\d?(?:[/.]\d{2,4})?)")
_CHEQUE = re.compile(r"(?:ch[eè]que|chq|ch)\.? ?(?:n ?[°o] ?)?(\d{5,8})", re.IGNORECASE)
_DAY_AND_MONTH = re.compile(r"\d\d?/\d\d")
_SUBJECTS = ("objet", "libelle", "motif", "designation")
_RANK = re.compile(r"\d(?:er|e|eme|nd)?|montant")
_LESS = frozenset(("promo", "reduction", "remise"))
_MONTH = re.compile(r"[^\W\d_]{3,}\.? 20\d\d")
_THOUSANDS = re.compile(r"(?<=\d)\.(?=\d{3}(?!\d))")  # no money has three decimals
_ZEROS = re.compile(r"(?<=[.,]\d\d)00+$")  # « 30.00000000 », as databases write it


@dataclass(frozen=True, slots=True, kw_only=True)
class Said:
    """What a line says of the dues of a year: whether they were paid, and all of them when there is no ``amount``.

    ``columns`` are those that say it; ``year`` is 0 when no dues were called then; ``unclear`` is a cell that was
    not understood: nothing is paid then, unless it only stands for the day.
    """

    columns: tuple[int, ...]
    year: int
    is_paid: bool
    unclear: str = ""
    amount: Decimal | None = None
    paid_on: date | None = None
    method: PaymentMethod = PaymentMethod.UNKNOWN
    cheque_number: str = ""
    parts: frozenset[tuple[date, Decimal]] = frozenset()
    """When which part of the money came, where several lines were added up."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Column:
    """``read`` gives a day, a method, a year, an amount or yes and no; ``is_proof``: what is empty was not paid.

    A column ``tells`` when it says by itself that something was paid; how, or what a thing costs, does not. ``is_left``
    is what remains to be paid, ``is_part`` one of several instalments, ``is_less`` a reduction.
    """

    at: int
    read: Callable[[str], object]
    is_proof: bool = False
    tells: bool = False
    is_left: bool = False
    is_part: bool = False
    is_less: bool = False
    has_zeros: bool = False
    """Whether it writes that nothing is left: an empty cell does not say so."""


class _Cheque(str):
    """The number of a cheque."""

    __slots__ = ()


class DuesColumns:
    """The columns of a list that speak of dues, by the year that their titles name."""

    def __init__(
        self, table: Table, keys: Sequence[str], campaigns: Sequence[CampaignRow], currency: Currency, today: date
    ) -> None:
        self._campaigns, self._currency, self._today = campaigns, currency, today
        self._is_of_orders = "ordered_on" in keys
        self.groups: dict[str, list[_Column]] = {}
        """By the year that is written, « 2026 » or « 2025-2026 », or an empty text."""
        lines = [row.cells for row in table.rows[:SAMPLE]]
        kept = (cells[at] for cells in lines for at, key in enumerate(keys) if key in (KEPT_AS_EXTRA, "ordered_on"))
        self._has_month_first = has_month_first(kept)
        columns: list[tuple[str, _Column]] = []
        for at, header in enumerate(map(_with_years, table.headers)):
            cells = [each[at] for each in lines if each[at]]
            column = self._column(at, header, keys[at], cells)
            if column is None and cells and columns and keys[at] == KEPT_AS_EXTRA:
                column = self._beside(at, header, cells, is_next=columns[-1][1].at == at - 1)
            columns += [(header, column)] if column else []
        for year, (_header, column) in zip(_years_of([header for header, _column in columns]), columns, strict=True):
            self.groups.setdefault(year, []).append(column)
        self.groups = {year: found for year, found in self.groups.items() if any(each.tells for each in found)}
        self.titles = [table.headers[each.at] for found in self.groups.values() for each in found if each.tells]
        """The headers of those that say that something was paid."""
        subjects = (at for at, header in enumerate(table.headers) if fold(header) in _SUBJECTS)
        # What each line of a journal was paid for: dues, a meal, a gift.
        self._subject = next((at for at in subjects if any(_is_of_dues(cells[at]) for cells in lines)), None)
        self._rates = [at for at, header in enumerate(table.headers) if fold(header) in ("tarif", "formule")
                       and any(_is_of_dues(cells[at]) for cells in lines)]  # fmt: skip
        self._remarks = [at for at, key in enumerate(keys) if key == "notes"]
        titled = (_YEARS.search(_DAYS.sub("", text)) for text in (table.title, table.sheet))
        self._titled = next((found[0] for found in titled if found), "")  # « Adhérents 2025 » above the list

    def read(self, cells: Sequence[str]) -> Iterator[Said]:
        """What one line says of each year."""
        for titled, columns in self.groups.items():
            read = [(column, column.read(cells[column.at])) for column in columns if cells[column.at]]
            # Nobody knows whether an amount is the one before a reduction or after it.
            less = [_("reduction: {amount}", amount=cells[each.at]) for each, value in read if each.is_less and value]
            subject = cells[self._subject] if self._subject is not None else ""
            less += [subject] if subject and not _is_of_dues(subject) else []
            named_in = (subject, *(cells[at] for at in self._rates))
            year = next((found[0] for text in named_in if (found := _YEARS.search(text))), titled)
            if not any(column.is_proof for column in columns):  # an amount alone may be what is asked
                less += [cells[at] for at in self._remarks if is_of_debtors(cells[at])]
            read = [(column, value) for column, value in read if not column.is_less]
            unread = [column for column, value in read if value is None and (column.tells or column.read == self._when)]
            unclear = less + [cells[column.at] for column in unread]
            read = [(column, each) for column, value in read for each in (value if type(value) is tuple else (value,))]
            told = [(column, value) for column, value in read if value is not None and not column.is_left]
            if not told and not unclear:
                continue
            values = [value for _column, value in told]
            # How somebody usually pays proves nothing where another column says whether, or when.
            proofs = [column for column in columns if column.is_proof]
            proofs = [column for column in proofs if column.read is not _method_of] or proofs
            proven = [value for column, value in told if column in proofs]
            parts = [value for column, value in told if column.is_part and isinstance(value, Decimal)]
            received = [sum(parts, ZERO)] if parts else [value for value in proven if isinstance(value, Decimal)]
            amount = max(received or (value for value in values if isinstance(value, Decimal)), default=None)
            days = [value for value in values if isinstance(value, date)]
            is_said = bool(proven) if proofs else any(column.tells for column, _value in told)
            is_said &= bool(proven) or all(cells[column.at] for column in columns if column.has_zeros)
            left = [value for column, value in read if column.is_left and value not in (False, ZERO)]
            if left and not received:
                amount = amount - left[0] if amount is not None and isinstance(left[0], Decimal) else ZERO
            # « exonéré » or « 15 (étudiant) » beside « oui »: something was paid, nobody knows how much.
            prices = (value for column, value in read if not column.is_proof and column.read == self._paid_or_when)
            is_open = amount is None and None in prices
            is_doubted = bool(less) or any(column.is_proof and column.read != self._when for column in unread)
            is_denied = (is_open and bool(unclear)) or is_doubted or any(value is False for value in values)
            named = next((value for value in values if type(value) is str), year)
            yield Said(
                columns=tuple(column.at for column, _value in told if not unclear),
                unclear=unclear[0] if unclear else "",
                year=self._year(str(named) or self._titled, days[0] if days else None),
                is_paid=is_said and not is_denied and (amount is None or amount > 0),
                amount=amount,
                paid_on=days[0] if days else None,
                method=next((value for value in values if isinstance(value, PaymentMethod)), PaymentMethod.UNKNOWN),
                cheque_number=next((str(value) for value in values if isinstance(value, _Cheque)), ""),
            )

    def _year(self, written: str, paid_on: date | None) -> int:
        """The year that was called and is meant: as it is written, else that of the payment, else the running one."""
        campaigns = self._campaigns
        if named := _YEARS.search(written):
            first, last = int(named[1]), int(named[2] or 0)
            if last:
                return next((each.year for each in campaigns if _span(each) == (first, last)), 0)
            return next((each.year for each in campaigns if each.year == first), 0)
        if paid_on:
            return next((each.year for each in campaigns if each.starts_on <= paid_on <= each.ends_on), 0)
        return next((each.year for each in campaigns if each.starts_on <= self._today), 0)

    def _column(self, at: int, header: str, key: str, cells: Sequence[str]) -> _Column | None:
        """How a column speaks of dues, when it does."""
        if not cells or key not in (KEPT_AS_EXTRA, "ordered_on"):
            return None
        if key == "ordered_on":
            return _Column(at=at, read=self._day)
        said = folded_words(_YES_OR_NO.sub("", header))
        words = {word for word in said if not word.isdecimal()}
        is_denied = "non" in words and bool(words & _RECEIVED)
        if (words & _LEFT or is_denied) and words <= _LEFT | _RECEIVED | _ASKED | _PLAIN | {"non", "payer", "regler"}:
            return _Column(at=at, read=self._left, is_left=True, has_zeros=not all(map(self._left, cells)))
        means = [word for word in said if not _RANK.fullmatch(word)]  # « 1er chèque », « Espèces »
        if len(means) == 1 and _method_of(means[0]) and all(type(self._paid(cell)) is Decimal for cell in cells):
            return _Column(at=at, read=self._paid, is_proof=True, tells=True, is_part=True)
        if not words <= _RECEIVED | _ASKED | _PLAIN or said[-1:] == ("du",):
            return None
        has_come = words & _ASKED and words & {"recu", "recue"}
        is_received = bool(words & _RECEIVED or {"a", "jour"} <= words or has_come)
        is_of_dues = bool(words & _ASKED - _PRICES or _YEARS.fullmatch(header.strip()))
        if not (is_received or is_of_dues or words & (_PRICES | _PERIOD)):
            return None
        for read in (_year_of, _method_of, self._when, self._paid):
            read_ones = [value for cell in cells if (value := read(cell)) is not None]
            if len(read_ones) * 2 <= len(cells):
                continue
            if read is _year_of:
                return _Column(at=at, read=read, is_proof=is_received or is_of_dues, tells=is_received or is_of_dues)
            if read == self._when and not (is_received or is_of_dues):
                return None
            is_flag = sum(isinstance(value, bool) for value in read_ones) * 2 > len(read_ones)
            is_proof = is_received or is_flag or read != self._paid
            tells = read is not _method_of and (is_received or is_of_dues or self._is_of_orders)
            is_part = read == self._paid and is_received and any(len(word) == 1 and word.isdecimal() for word in said)
            reader = self._paid_or_when if read == self._paid else read
            return _Column(at=at, read=reader, is_proof=is_proof, tells=tells, is_part=is_part)
        if is_of_dues and not is_received and any(type(self._paid_or_when(cell)) in (Decimal, tuple) for cell in cells):
            return _Column(at=at, read=self._paid_or_when, tells=True)  # a few amounts among remarks
        if not is_received or words & _HOW:
            return None
        # Where it is said how a payment stands, each cell decides, and words that are not understood prove nothing.
        tells = any(self._paid_or_when(cell) for cell in cells)
        return _Column(at=at, read=self._paid_or_when, is_proof=True, tells=tells)

    def _beside(self, at: int, header: str, cells: Sequence[str], *, is_next: bool) -> _Column | None:
        """« Mode », « Date » or « Remise » behind a column of dues: they say more of a payment, and prove none."""
        words = set(folded_words(header))
        if words & _LESS and words <= _LESS | _PRICES | _PLAIN | {"code"}:
            return _Column(at=at, read=self._paid, is_less=True) if any(map(self._paid, cells)) else None
        if words & _HOW and words <= _PLAIN | _RECEIVED and any(map(_method_of, cells)):
            return _Column(at=at, read=_method_of)
        return _Column(at=at, read=self._when) if is_next and words in ({"date"}, {"le"}) else None

    def _when(self, cell: str) -> date | None:
        """In a column of days, « 12/09 » is the last one."""
        return self._day(cell, is_whole=not _DAY_AND_MONTH.fullmatch(cell))

    def _paid_or_when(self, cell: str) -> object:
        """« oui », « 200 », « 12/02/2026 », « virement », or two of them for « chq 12/02 » and « payé le 12/02 »."""
        found = self._paid(cell)
        both = _HOW_AND_WHEN.fullmatch(cell) if found is None else None
        if both and (how := _method_of(both[1]) or self._paid(both[1]) is True):
            day = self._day(both[2], is_whole=False)
            return day and (how, day)
        return self._day(cell) or _method_of(cell) if found is None else found

    def _left(self, cell: str) -> Decimal | bool:
        """What remains to be paid; true when something does and nobody knows how much."""
        found = self._paid(cell)
        return True if found is None else found

    def _day(self, cell: str, *, is_whole: bool = True) -> date | None:
        """The day on which a payment came; « mars 2026 » is the first of March."""
        try:
            text = f"1 {cell}" if _MONTH.fullmatch(cell) else day_first(cell) if self._has_month_first else cell
            day = parse_date(text, Tense.PAST, self._today, is_whole=is_whole)
        except Refusal:
            return None
        return day if day > self._today.replace(year=self._today.year - 10, day=1) else None

    def _paid(self, cell: str) -> Decimal | bool | None:
        word = fold(cell).replace(" ", "_")
        if word in _YES or word in _NO:
            return word in _YES
        try:
            amount = parse_amount(_THOUSANDS.sub("", _ZEROS.sub("", cell)), self._currency)
        except Refusal:
            return None
        return amount if amount >= 0 else None


def _is_of_dues(subject: str) -> bool:
    return bool((_ASKED - _PRICES).intersection(folded_words(subject)))


def _span(campaign: CampaignRow) -> tuple[int, int]:
    """« 2025-26 »."""
    return campaign.starts_on.year, campaign.ends_on.year % 100


def _year_of(cell: str) -> str | None:
    whole = _with_years(cell) if _SEASON.fullmatch(cell) else cell
    return whole if _YEARS.fullmatch(whole) else None


def _with_years(text: str) -> str:
    """« Cotis 2025 » for « Cotis 25 », « 2025/26 » for « 25/26 »."""
    if _YEARS.search(text) or _DAYS.search(text):
        return text
    season = _SEASON.search(text)
    if season and int(season[2]) == int(season[1]) + 1:
        return f"{text[: season.start()]}20{text[season.start() :]}"
    return _SHORT_YEAR.sub(r"20\1", text)


def _years_of(headers: Sequence[str]) -> list[str]:
    """The year that each column of dues speaks of: its own, else that of the one before it.

    In « Payé | Cotisation 2025 | Payé | Cotisation 2026 » it is the one behind; « Cotisation » behind
    « Cotisation 2025 » is of another year.
    """
    named = [found[0] if (found := _YEARS.search(header)) else "" for header in headers]
    plain = [folded_words(_YEARS.sub("", header)) for header in headers]
    is_behind = bool(named) and not named[0] and bool(named[-1])
    years, year, titled = [], "" if is_behind else next(filter(None, named), ""), None
    for at in reversed(range(len(named))) if is_behind else range(len(named)):
        if named[at]:
            year, titled = named[at], plain[at]
        elif plain[at] == titled:
            year = ""
        years.append(year)
    return years[::-1] if is_behind else years


def _method_of(cell: str) -> PaymentMethod | tuple[PaymentMethod, _Cheque] | None:
    if numbered := _CHEQUE.fullmatch(cell):
        return PaymentMethod.CHEQUE, _Cheque(numbered[1])
    return _METHODS.get(fold(cell)) or _METHODS.get(fold(cell).removesuffix("s"))
