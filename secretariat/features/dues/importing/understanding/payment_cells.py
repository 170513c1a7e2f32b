"""Parse one cell about a payment: a yes or a no, an amount, a date, a means, or several of them."""

from __future__ import annotations

import re
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.text_normalization import NO_WORDS, YES_WORDS, normalize, split_words
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.ledger.rules.means_names import find_common_means
from secretariat.features.member_import.amount_cells import parse_written_amounts, sum_cell
from secretariat.formats.cell_readers import read_amount, read_date

_MAX_PAYMENT_AGE = 10  # years
_YES_TEXT = "a_jour acquitte acquittee fait ok paid paye payee payes regle reglee solde valide ✓ ✔"
_NO_TEXT = """
    - a_payer a_regler a_relancer annule annulee echoue en_attente en_retard impaye impayee non_paye non_payee
    non_regle non_reglee pas_encore pas_encore_paye pas_encore_regle pas_paye
    refuse refusee rejete rembourse remboursee
"""
_YES = YES_WORDS.union(_YES_TEXT.split())
_NO = NO_WORDS.union(_NO_TEXT.split())
_PAYMENT_REMARK_TEXT = """
    acompte ancv asso bancaire bon bons caf coupon coupons culture du en encaisse encaissee famille hello le ligne
    paiement par pass passport passsport reglement sport vacances verse versee versement
"""
_PAYMENT_REMARKS = _YES.union(_PAYMENT_REMARK_TEXT.split())
_METHOD_WORDS = {
    PaymentMethod.CARD: "carte cb helloasso ligne paypal",
    PaymentMethod.CHEQUE: "cheque chq ch",
    PaymentMethod.CASH: "espece esp liquide",
    PaymentMethod.TRANSFER: "virement virt vrt vir",
    PaymentMethod.DEBIT: "prelevement prlv",
}
_METHODS_BY_WORD = {word: method for method, words in _METHOD_WORDS.items() for word in words.split()}
_VOUCHER_WORDS = frozenset(("vacances", "sport", "pass", "jeune"))
_WORDS_AND_DATE = re.compile(r"(?P<words>\D+?)(?P<day>\d\d?[/.]\d\d?(?:[/.]\d{2,4})?)?\)?")
_CHEQUE = re.compile(r"(?:ch[eè]que|chq|ch)\.? ?(?:n ?[°o] ?)?(?P<number>\d{5,8})|(?P<bare>\d{7})", re.IGNORECASE)
_MONTH = re.compile(r"[^\W\d_]{3,}\.? 20\d\d")
OWED_PATTERN = re.compile(r"impaye|\b(?:non|pas|pas encore) (?:paye|regle)|\ba (?:payer|regler)|rejete|\bdoit\b|paiera")
PAID_BY_ANOTHER_PATTERN = re.compile(r"(?:avec|voir|cf)\b")


class PaymentCell(NamedTuple):
    """Hold the payment details of one cell. ``other_means`` is a voucher like « Pass’Sport »; ``year`` is as typed."""

    says_paid: bool | None = None
    amount: Decimal | None = None
    paid_on: date | None = None
    method: PaymentMethod | None = None
    cheque_number: str = ""
    other_means: str = ""
    year: str = ""


class PaymentCellParser:
    """A parser of the payment cells of one list. A date without a year is after neither today nor ``season_end``."""

    def __init__(self, today: date, season_end: date | None, *, has_month_first: bool) -> None:
        self._today = today
        self._season_end = season_end
        self._has_month_first = has_month_first

    def parse_payment_cell(self, cell: str, *, holds_amounts: bool) -> PaymentCell | None:
        """Parse a cell that says whether or how much somebody paid; None if it is not understood.

        In a column that ``holds_amounts``, « 1/2 » is no date.
        """
        word = normalize(cell).replace(" ", "_")
        if word in _YES or word in _NO:
            return PaymentCell(says_paid=word in _YES)
        if _CHEQUE.fullmatch(cell) and not (holds_amounts and cell.isdecimal()):
            return parse_means(cell)
        if (amount := parse_amount_cell(cell)) is not None:
            return PaymentCell(amount=amount)
        if day := self.parse_date_cell(cell, require_year=holds_amounts):
            return PaymentCell(paid_on=day)
        return self._parse_written_amounts(cell) or self._parse_words(cell)

    def _parse_written_amounts(self, cell: str) -> PaymentCell | None:
        """Parse « 20 + 20 », or an amount with how and when it was paid: « 40 € chq », « payé 40 le 12/09 »."""
        parts = parse_written_amounts(cell)
        if not parts or not all(part.amount >= 0 and is_payment_remark(part.words) for part in parts):
            return None
        if len(parts) > 1:
            return PaymentCell(amount=sum_cell(cell))

        (part,) = parts
        paid_on = self.parse_date_cell(part.day)
        return parse_means(part.words)._replace(amount=part.amount, paid_on=paid_on, cheque_number=part.cheque_number)

    def _parse_words(self, cell: str) -> PaymentCell | None:
        """Parse a payment without an amount: « chq 12/02 », « payé le 12/02 », « oui (espèces) »."""
        match = _WORDS_AND_DATE.fullmatch(cell)
        words = split_words(match["words"]) if match else ()
        if match is None or "acompte" in words or "?" in cell or not is_payment_remark(" ".join(words)):
            return None

        means = parse_means(match["words"])
        says_paid = not _YES.isdisjoint(words)
        paid_on = self.parse_date_cell(match["day"] or "")
        if not (says_paid or any(means)) or (match["day"] and paid_on is None):
            return None
        return means._replace(says_paid=says_paid or None, paid_on=paid_on)

    def parse_date_cell(self, cell: str, *, require_year: bool = False) -> date | None:
        """Parse a date of the last ten years, or return None; « mars 2026 » means 1 March."""
        try:
            day = read_date(
                f"1 {cell}" if _MONTH.fullmatch(cell) else cell,
                self._today,
                season_end=self._season_end,
                is_month_first=self._has_month_first,
                require_year=require_year,
            )
        except UserError:
            return None
        return day if day and day.year >= self._today.year - _MAX_PAYMENT_AGE else None


def parse_amount_cell(cell: str) -> Decimal | None:
    """Return the amount of a cell that holds nothing else; None for a negative one, or for anything else."""
    try:
        amount = read_amount(cell)
    except UserError:
        return None
    return amount if amount is not None and amount >= 0 else None


def is_payment_remark(words: str) -> bool:
    """Return whether the normalized words beside an amount only say how it was paid, unlike « doit » or « rejeté »."""
    return all(word in _PAYMENT_REMARKS or word.removesuffix("s") in _METHODS_BY_WORD for word in words.split())


def parse_means(text: str, *, is_means: bool = False) -> PaymentCell:
    """Parse the means of payment that a text such as « 3 chèques » names. With ``is_means``, any name is taken."""
    plain = normalize(text)
    if plain.replace(" ", "_") in _NO or OWED_PATTERN.search(plain):
        return PaymentCell(says_paid=False)
    if PAID_BY_ANOTHER_PATTERN.match(plain):
        return PaymentCell()
    if cheque := _CHEQUE.fullmatch(text):
        return PaymentCell(method=PaymentMethod.CHEQUE, cheque_number=cheque["number"] or cheque["bare"])

    words = re.findall("[a-z]+", plain.replace("hello asso", "helloasso"))
    methods = {method for word in words if (method := _METHODS_BY_WORD.get(word.removesuffix("s")))}
    if len(methods) == 1 and _VOUCHER_WORDS.isdisjoint(words):
        return PaymentCell(method=methods.pop())
    return PaymentCell(other_means=text if is_means or find_common_means(text) else "")
