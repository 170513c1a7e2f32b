"""What a list of members says of dues: which of its columns speak of them, and what each line says was paid.

« Cotisation 2026 », « Payé », « Montant réglé » and « Date de règlement » are read together, year by year.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import partial

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.money import Currency, parse_amount
from secretariat.base.text import fold
from secretariat.dues.rows import CampaignRow
from secretariat.dues.rules import ZERO, PaymentMethod
from secretariat.dues.transfer.years import DAYS, YEARS, span, with_years, year_of, years_of
from secretariat.interchange.layout import folded_words
from secretariat.interchange.tables import Table
from secretariat.members.transfer.cells import day_first, has_month_first
from secretariat.members.transfer.content import SAMPLE
from secretariat.members.transfer.fields import KEPT_AS_EXTRA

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
    total ttc type xpf cfp fcfp
"""
_PERIOD = frozenset(("annee", "exercice", "saison"))
_YES_TEXT = """
    1 a_jour acquitte acquittee fait o ok oui paid paye payee payes regle reglee solde true valide vrai x y yes ✓ ✔
"""
_NO_TEXT = """
    - 0 a_payer a_regler a_relancer annule annulee echoue en_attente en_retard faux false impaye impayee n no non
    non_paye non_payee non_regle non_reglee pas_paye refuse refusee rejete rembourse remboursee
"""
_RECEIVED, _ASKED, _LEFT, _PLAIN, _YES, _NO = (
    frozenset(text.split()) for text in (_RECEIVED_TEXT, _ASKED_TEXT, _LEFT_TEXT, _PLAIN_TEXT, _YES_TEXT, _NO_TEXT)
)
_PRICES = frozenset(("montant", "tarif"))
_METHODS = {
    "carte": PaymentMethod.CARD,
    "carte bancaire": PaymentMethod.CARD,
    "cb": PaymentMethod.CARD,
    "helloasso": PaymentMethod.CARD,
    "en ligne": PaymentMethod.CARD,
    "paypal": PaymentMethod.CARD,
    "cheque": PaymentMethod.CHEQUE,
    "chq": PaymentMethod.CHEQUE,
    "ch": PaymentMethod.CHEQUE,
    "especes": PaymentMethod.CASH,
    "espece": PaymentMethod.CASH,
    "esp": PaymentMethod.CASH,
    "liquide": PaymentMethod.CASH,
    "virement": PaymentMethod.TRANSFER,
    "vir": PaymentMethod.TRANSFER,
    "virement bancaire": PaymentMethod.TRANSFER,
    "prelevement": PaymentMethod.DEBIT,
    "prlv": PaymentMethod.DEBIT,
}
_YES_OR_NO = re.compile(r"\b(?:oui|o) ?/ ?(?:non|n)\b", re.IGNORECASE)
_HOW = frozenset(("mode", "moyen", "par", "type"))
_HOW_AND_WHEN = re.compile(r"(\D+?)\.?,? (?:le |du )?(\d\d?[/.]\d\d?(?:[/.]\d{2,4})?)")
_CHEQUE = re.compile(r"(?:ch[eè]que|chq|ch)\.? ?(?:n ?[°o] ?)?(\d{5,8})", re.IGNORECASE)
_LONGEST_AMOUNT = 5  # figures: more are the number of a cheque
_DAY_AND_MONTH = re.compile(r"\d\d?/\d\d?")
_SUBJECTS = ("objet", "libelle", "motif", "designation")
_RANK = re.compile(r"\d(?:er|e|eme|nd)?")
_NUMBERED = frozenset(("de", "du", "montant", "n", "no", "num", "numero"))
_LESS = frozenset(("promo", "reduction"))
_BORN = re.compile(r"\bnee?s? ")
_ELSE = frozenset(("don", "dons", "option", "repas", "tombola"))
_OWED = re.compile(r"impaye|\b(?:non|pas|pas encore) (?:paye|regle)|\ba (?:payer|regler)|rejete|\bdoit\b|paiera")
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
    parts: frozenset[tuple[date, str, Decimal]] = frozenset()
    """When and by which cheque which part of the money came, where several lines were added up."""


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
    is_means: bool = False
    """Whether it tells how money came, which proves that it did only where no other column does."""
    has_zeros: bool = False
    """Whether it writes that nothing is left: an empty cell does not say so."""


_ColumnValues = Sequence[tuple[_Column, object]]
"""The values parsed from one line, with their columns; ``None`` stands for a cell that was not understood."""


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
        for at, header in enumerate(map(with_years, table.headers)):
            cells = [each[at] for each in lines if each[at]]
            column = self._column(at, header, keys[at], cells)
            if column is None and cells and columns and keys[at] == KEPT_AS_EXTRA:
                column = self._beside(at, header, cells, is_next=columns[-1][1].at == at - 1)
            columns += [(header, column)] if column else []
        for year, (_header, column) in zip(years_of([header for header, _column in columns]), columns, strict=True):
            self.groups.setdefault(year, []).append(column)
        self.groups = {year: found for year, found in self.groups.items() if any(each.tells for each in found)}
        self.titles = [table.headers[each.at] for found in self.groups.values() for each in found if each.tells]
        """The headers of those that say that something was paid."""
        subjects = (at for at, header in enumerate(table.headers) if fold(header) in _SUBJECTS)
        # What each line of a journal was paid for: dues, a meal, a gift.
        self._subject = next((at for at in subjects if any(_is_of_dues(cells[at]) for cells in lines)), None)
        self._rates = [at for at, header in enumerate(table.headers) if fold(header) in ("tarif", "formule")]
        self._remarks = [at for at, key in enumerate(keys) if key == "notes"]
        titled = (YEARS.search(DAYS.sub("", text)) for text in (table.title, table.sheet))
        self._titled = next((found[0] for found in titled if found), "")  # « Adhérents 2025 » above the list

    def read(self, cells: Sequence[str]) -> Iterator[Said]:
        """What one line says of each year."""
        for header_year, columns in self.groups.items():
            if (payment := self._read_year(cells, header_year, columns)) is not None:
                yield payment

    def _read_year(self, cells: Sequence[str], header_year: str, columns: Sequence[_Column]) -> Said | None:
        """Read the payment of one line from the columns of one year; return ``None`` if they hold nothing."""
        proofs = _select_proof_columns(columns)
        parsed = [(column, column.read(cells[column.at])) for column in columns if cells[column.at]]
        year, doubts = self._doubts(cells, parsed, header_year, proofs)
        parsed = [(column, value) for column, value in parsed if not column.is_less]
        unreadable = self._find_unreadable_columns(parsed)
        unclear = doubts + [cells[column.at] for column in unreadable]
        parsed = _flatten_values(parsed)
        evidence = _select_evidence(parsed, proofs)
        if not evidence and not unclear:
            return None
        if not _has_proof(evidence, proofs):
            unclear += [cells[column.at] for column, _value in evidence if column.is_means]
        amount = _compute_paid_amount(parsed, evidence, proofs)
        # « exonéré » or « 15 (étudiant) » beside « oui »: something was paid, nobody knows how much.
        is_amount_unknown = amount is None and bool(unclear) and self._has_unreadable_price(parsed)
        is_denied = bool(doubts) or is_amount_unknown or self._is_contradicted(evidence, unreadable)
        is_paid = _claims_payment(cells, columns, evidence, proofs) and not is_denied and (amount is None or amount > 0)
        return self._build_payment(evidence, year, amount, unclear, is_paid=is_paid)

    def _find_unreadable_columns(self, parsed: _ColumnValues) -> list[_Column]:
        """Return the payment and date columns whose cell was not understood."""
        return [column for column, value in parsed if value is None and (column.tells or column.read == self._when)]

    def _has_unreadable_price(self, parsed: _ColumnValues) -> bool:
        """Return whether a column of amounts asked has a cell that was not understood."""
        return None in (value for column, value in parsed if not column.is_proof and column.read == self._paid_or_when)

    def _is_contradicted(self, evidence: _ColumnValues, unreadable: Sequence[_Column]) -> bool:
        """Return whether a cell says « non », or a proof of payment other than a date was not understood."""
        has_unreadable_proof = any(column.is_proof and column.read != self._when for column in unreadable)
        return has_unreadable_proof or any(value is False for _column, value in evidence)

    def _build_payment(
        self,
        evidence: _ColumnValues,
        default_year: str,
        amount: Decimal | None,
        unclear: Sequence[str],
        *,
        is_paid: bool,
    ) -> Said:
        """Build the result for one year, with the first date, year, method and cheque number in ``evidence``."""
        values = [value for _column, value in evidence]
        paid_on = next((value for value in values if isinstance(value, date)), None)
        # Only a plain string is a year: a cheque number is a subclass of str.
        year = next((value for value in values if type(value) is str), default_year)
        return Said(
            columns=() if unclear else tuple(column.at for column, _value in evidence),
            unclear=unclear[0] if unclear else "",
            year=self._year(str(year) or self._titled, paid_on),
            is_paid=is_paid,
            amount=amount,
            paid_on=paid_on,
            method=next((value for value in values if isinstance(value, PaymentMethod)), PaymentMethod.UNKNOWN),
            cheque_number=next((str(value) for value in values if isinstance(value, _Cheque)), ""),
        )

    def _doubts(
        self, cells: Sequence[str], read: Sequence[tuple[_Column, object]], year: str, proofs: Sequence[_Column]
    ) -> tuple[str, list[str]]:
        """The year that a line says its money is for, and what on it says that this is no payment of dues."""
        subject = cells[self._subject] if self._subject is not None else ""
        found = [subject] if subject and not _is_of_dues(subject) else []
        rates = [cells[at] for at in self._rates]
        found += [rate for rate in rates if _ELSE.intersection(folded_words(rate)) and not _is_of_dues(rate)]
        if not any(isinstance(value, Decimal) for column, value in read if column in proofs):
            # Nobody knows whether a price is the one before a reduction or after it.
            found += [_("reduction: {amount}", amount=cells[each.at]) for each, less in read if each.is_less and less]
        if not proofs:  # an amount alone may be what is asked
            found += [cells[at] for at in self._remarks if _OWED.search(fold(cells[at]))]
        named = (YEARS.search(text) for text in (subject, *filter(_is_of_dues, rates)) if not _BORN.search(fold(text)))
        return next((each[0] for each in named if each), year), found

    def _year(self, written: str, paid_on: date | None) -> int:
        """The year that was called and is meant: as it is written, else that of the payment, else the running one."""
        campaigns = self._campaigns
        if named := YEARS.search(written):
            first, last = int(named[1]), int(named[2] or 0)
            if last:
                return next((each.year for each in campaigns if span(each) == (first, last)), 0)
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
        header_words = folded_words(_YES_OR_NO.sub("", header))
        words = {word for word in header_words if not (word.isdecimal() or _RANK.fullmatch(word))}
        is_denied = "non" in words and bool(words & _RECEIVED)
        if (words & _LEFT or is_denied) and words <= _LEFT | _RECEIVED | _ASKED | _PLAIN | {"non", "payer", "regler"}:
            left = partial(self._left, is_settled="solde" in words)
            return _Column(at=at, read=left, is_left=True, has_zeros=not all(map(left, cells)))
        if len(means := words - _NUMBERED) == 1 and (method := _METHODS.get(means.pop().removesuffix("s"))):
            under = partial(self._under, method)  # « 1er chèque », « Espèces », « N° chèque »
            return _Column(at=at, read=under, is_proof=True, is_part=True, is_means=True)
        if not words <= _RECEIVED | _ASKED | _PLAIN or header_words[-1:] == ("du",):
            return None
        return self._classify_payment_column(at, header, words, cells, has_rank=any(map(_RANK.fullmatch, header_words)))

    def _classify_payment_column(
        self, index: int, header: str, words: set[str], cells: Sequence[str], *, has_rank: bool
    ) -> _Column | None:
        """Classify a column whose header may be about dues: by the header if that is enough, else by the cells.

        Args:
            words: The normalized words of the header, without numbers.
            cells: A sample of the filled cells.
            has_rank: Whether the header numbers an instalment, as in « 2e versement ».
        """
        has_come = words & _ASKED and words & {"recu", "recue"}
        is_received = bool(words & _RECEIVED or {"a", "jour"} <= words or has_come)
        is_of_dues = bool(words & _ASKED - _PRICES or YEARS.fullmatch(header.strip()))
        if not (is_received or is_of_dues or words & (_PRICES | _PERIOD)):
            return None
        if is_received and words & _HOW - {"par"} and any(map(_method_of, cells)):
            return _Column(at=index, read=_means, is_proof=True, is_means=True)
        if is_received and "date" in words:
            return _Column(at=index, read=self._when, is_proof=True, tells=any(map(self._when, cells)))
        for parser in (year_of, _method_of, self._when, self._paid):
            values = [value for cell in cells if (value := parser(cell)) is not None]
            if len(values) * 2 > len(cells):
                return self._classify_uniform_column(
                    index, parser, values, is_received=is_received, is_of_dues=is_of_dues, has_rank=has_rank
                )
        return self._classify_mixed_column(index, words, cells, is_received=is_received, is_of_dues=is_of_dues)

    def _classify_uniform_column(
        self,
        index: int,
        parser: Callable[[str], object],
        values: Sequence[object],
        *,
        is_received: bool,
        is_of_dues: bool,
        has_rank: bool,
    ) -> _Column | None:
        """Classify a column that mostly holds one kind of value: years, methods, dates, or amounts and yes/no.

        Args:
            parser: The function that understood most cells, and returned ``values``.
            is_received: Whether the header is about money received, as « Payé » is.
            is_of_dues: Whether the header names dues or a year.
            has_rank: Whether the header numbers an instalment.
        """
        is_about_payment = is_received or is_of_dues
        if parser is year_of:
            return _Column(at=index, read=parser, is_proof=is_about_payment, tells=is_about_payment)
        if parser is _method_of:
            return _Column(at=index, read=_means, is_proof=True, is_means=True)
        if parser == self._when:
            return _Column(at=index, read=parser, is_proof=True, tells=True) if is_about_payment else None
        is_yes_or_no = sum(isinstance(value, bool) for value in values) * 2 > len(values)
        is_instalment = is_received and has_rank
        return _Column(
            at=index,
            read=self._part if is_instalment else self._paid_or_when,
            is_proof=is_received or is_yes_or_no,
            tells=is_about_payment or self._is_of_orders,
            is_part=is_instalment,
        )

    def _classify_mixed_column(
        self, index: int, words: set[str], cells: Sequence[str], *, is_received: bool, is_of_dues: bool
    ) -> _Column | None:
        """Classify a column in which no kind of value fills more than half of the cells."""
        if is_of_dues and not is_received and any(type(self._paid_or_when(cell)) in (Decimal, tuple) for cell in cells):
            return _Column(at=index, read=self._paid_or_when, tells=True)  # a few amounts among remarks
        if not is_received or words & _HOW:
            return None
        # Where it is said how a payment stands, each cell decides, and words that are not understood prove nothing.
        tells = any(self._paid_or_when(cell) for cell in cells)
        return _Column(at=index, read=self._paid_or_when, is_proof=True, tells=tells)

    def _beside(self, at: int, header: str, cells: Sequence[str], *, is_next: bool) -> _Column | None:
        """« Mode », « Date » or « Réduction » behind a column of dues: they say more of a payment."""
        words = set(folded_words(header))
        if words & _LESS and words <= _LESS | _PRICES | _PLAIN | {"code"}:
            return _Column(at=at, read=self._paid, is_less=True) if any(map(self._paid, cells)) else None
        if words & _HOW and words <= _PLAIN | _RECEIVED and any(map(_method_of, cells)):
            return _Column(at=at, read=_means, is_proof=True, is_means=True)
        if "acompte" in words and words <= _PLAIN | _PRICES | {"acompte"} and "date" not in words:
            return _Column(at=at, read=self._part, is_proof=True, tells=True, is_part=True, is_means=True)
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
        return self._day(cell) or _method_of(cell) or _paid_how(cell) if found is None else found

    def _part(self, cell: str) -> object:
        """One of several instalments: a dash is one that did not come."""
        return ZERO if (found := self._paid_or_when(cell)) is False else found

    def _under(self, method: PaymentMethod, cell: str) -> object:
        """Under the title of a means of payment stands how much came by it, a tick, or the number of a cheque."""
        if cell.isdecimal() and len(cell) > _LONGEST_AMOUNT:
            return method, _Cheque(cell if method is PaymentMethod.CHEQUE else "")
        found = self._paid(cell)
        return ZERO if found in (False, ZERO) else (method, found) if isinstance(found, Decimal) else method

    def _left(self, cell: str, *, is_settled: bool) -> Decimal | bool:
        """What remains to be paid; true when something does and nobody knows how much. « Soldé : oui » leaves none."""
        found = self._paid(cell)
        return ZERO if is_settled and found is True else found is None or found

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


def _select_proof_columns(columns: Sequence[_Column]) -> list[_Column]:
    """Return the columns in which a filled cell proves a payment."""
    proofs = [column for column in columns if column.is_proof]
    # How somebody pays proves nothing where another column says whether, when or how much.
    return [column for column in proofs if not column.is_means] or proofs


def _flatten_values(parsed: _ColumnValues) -> list[tuple[_Column, object]]:
    """Return one entry per value: a cell such as « chq 12/02 » holds both a method and a date."""
    return [(column, part) for column, value in parsed for part in (value if type(value) is tuple else (value,))]


def _select_evidence(parsed: _ColumnValues, proofs: Sequence[_Column]) -> _ColumnValues:
    """Return the values that describe the payment.

    Leaves out unreadable cells, balances, and amounts under a payment method when another column is the proof.
    """
    return [
        (column, value)
        for column, value in parsed
        if value is not None and not column.is_left and (column in proofs or not _is_sum(column, value))
    ]


def _has_proof(evidence: _ColumnValues, proofs: Sequence[_Column]) -> bool:
    return any(column in proofs for column, _value in evidence)


def _claims_payment(
    cells: Sequence[str], columns: Sequence[_Column], evidence: _ColumnValues, proofs: Sequence[_Column]
) -> bool:
    """Return whether a line fills the cells that a payment needs; another cell may still contradict them."""
    if proofs:
        return _has_proof(evidence, proofs)
    # Where other lines write a balance of zero, an empty balance does not mean that all was paid.
    has_balances = all(cells[column.at] for column in columns if column.has_zeros)
    return has_balances and any(column.tells for column, _value in evidence)


def _compute_paid_amount(parsed: _ColumnValues, evidence: _ColumnValues, proofs: Sequence[_Column]) -> Decimal | None:
    """Return the amount paid, or ``None`` if the line gives no amount.

    Takes the sum of the instalments, else the largest amount received, else the amount asked less the balance.
    """
    amounts = [(column, value) for column, value in evidence if isinstance(value, Decimal)]
    instalments = [value for column, value in amounts if column.is_part]
    received = [sum(instalments, ZERO)] if instalments else [value for column, value in amounts if column in proofs]
    amount = max(received or [value for _column, value in amounts], default=None)
    prices = [value for column, value in amounts if not column.is_proof]
    if amount and prices and all(column.is_means for column in proofs):
        amount = min(amount, max(prices))  # the cheque paid a gift or a shirt too
    return amount if received else _deduct_balance(amount, parsed)


def _deduct_balance(price: Decimal | None, parsed: _ColumnValues) -> Decimal | None:
    """Subtract the balance still owed, if any, from a price; the result is zero if either figure is unknown."""
    balances = [value for column, value in parsed if column.is_left and value not in (False, ZERO)]
    if not balances:
        return price
    return price - balances[0] if price is not None and isinstance(balances[0], Decimal) else ZERO


def _is_sum(column: _Column, value: object) -> bool:
    return column.is_means and isinstance(value, Decimal)


def _means(cell: str) -> object:
    """How a column of means says that something was paid, in whatever words: « 3 chèques », « Pass’Sport »."""
    if fold(cell).replace(" ", "_") in _NO or _OWED.search(fold(cell)):
        return False
    named = {method for word in folded_words(cell) if (method := _METHODS.get(word.removesuffix("s")))}
    is_plain = len(named) == 1 and not {"vacances", "sport"}.intersection(folded_words(cell))
    return _method_of(cell) or (named.pop() if is_plain else PaymentMethod.UNKNOWN)


def _paid_how(cell: str) -> tuple[bool, object] | None:
    """« payé par chèque », « oui (espèces) »."""
    first, *others = folded_words(cell) or ("",)
    method = _method_of(" ".join(word for word in others if word not in ("en", "par")))
    return (True, method) if first in _YES and isinstance(method, PaymentMethod) else None


def _is_of_dues(subject: str) -> bool:
    return bool((_ASKED - _PRICES | {"renouvellement"}).intersection(folded_words(subject)))


def _method_of(cell: str) -> PaymentMethod | tuple[PaymentMethod, _Cheque] | None:
    if numbered := _CHEQUE.fullmatch(cell):
        return PaymentMethod.CHEQUE, _Cheque(numbered[1])
    return _METHODS.get(fold(cell)) or _METHODS.get(fold(cell).removesuffix("s"))
