"""Parse one cell about a payment: a yes or a no, an amount, a date, a means, or several of them."""

from __future__ import annotations

import re
from datetime import date
from decimal import Decimal
from typing import TypeAlias

from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.money import Currency, parse_amount
from secretariat.core.text_normalization import NO_WORDS, YES_WORDS, normalize
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.member_import.amount_cells import parse_written_amounts, sum_cell
from secretariat.features.members.fields.month_first_dates import swap_month_and_day
from secretariat.formats.header_detection import split_header_words

_MAX_PAYMENT_AGE = 10  # years
# The words for money received, in a header or beside an amount.
_RECEIVED_TEXT = """
    acquitte acquittee encaisse encaissee encaissement paid paiement paiements paye payee payees payes payment regle
    reglee regles reglement reglements verse versee versement versements
"""
RECEIVED_WORDS = frozenset(_RECEIVED_TEXT.split())
_YES_TEXT = "a_jour acquitte acquittee fait ok paid paye payee payes regle reglee solde valide ✓ ✔"
_NO_TEXT = """
    - a_payer a_regler a_relancer annule annulee echoue en_attente en_retard impaye impayee non_paye non_payee
    non_regle non_reglee pas_encore pas_encore_paye pas_encore_regle pas_paye
    refuse refusee rejete rembourse remboursee
"""
_YES = YES_WORDS.union(_YES_TEXT.split())
_NO = NO_WORDS.union(_NO_TEXT.split())
_PAYMENT_REMARK_TEXT = """
    acompte ancv asso bancaire bon bons caf coupon coupons culture en famille hello le ligne par pass passport passsport
    sport vacances
"""
_PAYMENT_REMARKS = frozenset(_PAYMENT_REMARK_TEXT.split())
METHODS_BY_NAME = {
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
    "virt": PaymentMethod.TRANSFER,
    "vrt": PaymentMethod.TRANSFER,
    "vir": PaymentMethod.TRANSFER,
    "virement bancaire": PaymentMethod.TRANSFER,
    "prelevement": PaymentMethod.DEBIT,
    "prlv": PaymentMethod.DEBIT,
}
_METHOD_AND_DATE = re.compile(r"(?P<method>\D+?)\.?,? (?:le |du )?(?P<day>\d\d?[/.]\d\d?(?:[/.]\d{2,4})?)")
_CHEQUE = re.compile(r"(?:ch[eè]que|chq|ch)\.? ?(?:n ?[°o] ?)?(?P<number>\d{5,8})", re.IGNORECASE)
_MAX_AMOUNT_DIGITS = 5  # a longer number is a cheque number
_DAY_AND_MONTH = re.compile(r"\d\d?/\d\d?")
OWED_PATTERN = re.compile(r"impaye|\b(?:non|pas|pas encore) (?:paye|regle)|\ba (?:payer|regler)|rejete|\bdoit\b|paiera")
_MONTH = re.compile(r"[^\W\d_]{3,}\.? 20\d\d")
_THOUSANDS = re.compile(r"(?<=\d)\.(?=\d{3}(?!\d))")  # no money has three decimals
_AMOUNT_AND_TEXT = re.compile(
    r"(?P<before>\D*?)(?P<amount>\d{1,4}(?:[.,]\d\d?)?) ?(?:€|euros?)?(?P<after>\D*?)"
    r"(?: (?:le |du )?(?P<day>\d\d?/[\d/]+))?"
)
_MINUS_SIGNS = ("-", "−", "–")
_AMOUNT_REMARK = re.compile(r"[ ,(]*\b(?:acompte\b\)?|(?:reste|sur|dont) \d.*)", re.IGNORECASE)  # « 20 (reste 20) »
PAID_BY_ANOTHER_PATTERN = re.compile(r"(?:avec|voir|cf)\b")
_ZEROS = re.compile(r"(?<=[.,]\d\d)00+$")  # « 30.00000000 », as databases write it
_EXEMPT = re.compile(r"(?:exoner|exempt|dispens|gratuit|offert|waived)[a-z]*(?:\(e\))?(?: de cotisation| ?\(\D*\))?")


class ChequeNumberCell(str):
    """Mark a parsed text as a cheque number."""

    __slots__ = ()


class OtherMeansCell(str):
    """Mark a parsed text as a means other than the usual ones, such as « Pass’Sport »."""

    __slots__ = ()


PaymentCellValue: TypeAlias = (
    bool  # paid or not paid
    | Decimal  # the amount
    | date  # the day of the payment
    | PaymentMethod
    | ChequeNumberCell
    | OtherMeansCell
    | tuple["PaymentCellValue", ...]  # several of these in one cell
    | None  # not understood
)


class PaymentCellParser:
    """Parse payment cells with a list's currency and date order.

    Only a club's list may have an amount and a payment method in the same cell.
    """

    def __init__(self, currency: Currency, today: date, *, has_month_first: bool, is_club: bool) -> None:
        self._currency = currency
        self._today = today
        self._has_month_first = has_month_first
        self._is_club = is_club

    def parse_date_cell(self, cell: str) -> date | None:
        """Parse a payment date that may lack its year: « 12/09 » means the most recent such date."""
        return self.parse_payment_date(cell, require_year=not _DAY_AND_MONTH.fullmatch(cell))

    def parse_payment_cell(self, cell: str) -> PaymentCellValue:
        """Parse a flag, amount, date or method, or a pair of them as in « chq 12/02 » or « payé le 12/02 »."""
        value = self.parse_flag_or_amount(cell)
        if value is not None:
            return value

        if match := _METHOD_AND_DATE.fullmatch(cell):
            method_or_flag = parse_method(match["method"]) or self.parse_flag_or_amount(match["method"]) is True
            if method_or_flag:
                day = self.parse_payment_date(match["day"], require_year=False)
                return (method_or_flag, day) if day else None

        date_or_method = self.parse_payment_date(cell) or parse_method(cell) or _parse_flag_and_method(cell)
        if date_or_method is None and self._is_club:
            return self.parse_date_cell(cell) or self._parse_amount_and_method(cell)
        return date_or_method

    def _parse_amount_and_method(self, cell: str) -> PaymentCellValue:
        """Parse « 20 + 20 », or an amount with how and when it was paid: « 40 € chq », « payé 40 le 12/09 »."""
        parts = parse_written_amounts(cell)
        if len(parts) > 1 and all(is_payment_remark(part.words) for part in parts):
            return sum_cell(cell)

        match = _AMOUNT_AND_TEXT.fullmatch(_AMOUNT_REMARK.sub("", cell))
        if match is None or match["before"].strip() in _MINUS_SIGNS:  # « -20 » is money that went back
            return None
        words = split_header_words(f"{match['before']} {match['after']}")
        text = " ".join(word for word in words if word not in ("en", "par", "le") and word not in _YES)
        amount = self.parse_flag_or_amount(match["amount"])
        method = parse_method(text)
        if not isinstance(amount, Decimal) or (text and not method):
            return None

        day = self.parse_date_cell(match["day"]) if match["day"] else None
        return tuple(value for value in (amount, method, day) if value)

    def parse_instalment_cell(self, cell: str) -> PaymentCellValue:
        """Parse an instalment; a dash or « non » counts as zero."""
        value = self.parse_payment_cell(cell)
        return ZERO if value is False else value

    def parse_under_method_header(self, method: PaymentMethod, cell: str) -> PaymentCellValue:
        """Parse an amount, tick or cheque number in a column titled with a payment method."""
        if cell.isdecimal() and len(cell) > _MAX_AMOUNT_DIGITS:
            return method, ChequeNumberCell(cell if method is PaymentMethod.CHEQUE else "")
        value = self.parse_flag_or_amount(cell)
        if value in (False, ZERO):
            return ZERO
        if isinstance(value, Decimal):
            return (method, value)
        return method

    def parse_cheque_number_cell(self, cell: str) -> PaymentCellValue:
        """Parse a cell under « N° chèque », where even a short number is not an amount."""
        if cell.isdecimal() and cell.strip("0"):
            return PaymentMethod.CHEQUE, ChequeNumberCell(cell)
        return self.parse_under_method_header(PaymentMethod.CHEQUE, cell)

    def parse_balance_cell(self, cell: str, *, is_settled: bool) -> Decimal | bool:
        """Parse the amount left to pay; True if it is unknown, zero for « Soldé : oui »."""
        value = self.parse_flag_or_amount(cell)
        if value is None:
            return True
        return ZERO if is_settled and value is True else value

    def parse_payment_date(self, cell: str, *, require_year: bool = True) -> date | None:
        """Parse a date of the last ten years, or return None; « mars 2026 » means 1 March."""
        try:
            if _MONTH.fullmatch(cell):
                text = f"1 {cell}"
            elif self._has_month_first:
                text = swap_month_and_day(cell)
            else:
                text = cell
            day = parse_date(text, DateTense.PAST, self._today, require_year=require_year)
        except UserError:
            return None
        return day if day > self._today.replace(year=self._today.year - _MAX_PAYMENT_AGE, day=1) else None

    def parse_flag_or_amount(self, cell: str) -> Decimal | bool | None:
        """Parse a yes, a no or an amount that is not negative; None for anything else."""
        word = normalize(cell).replace(" ", "_")
        if word in _YES or word in _NO:
            return word in _YES
        try:
            amount = parse_amount(_THOUSANDS.sub("", _ZEROS.sub("", cell)), self._currency)
        except UserError:
            return None
        return amount if amount >= 0 else None


def is_exemption(cell: str) -> bool:
    """Return whether a cell says that nothing is owed, as « offert » does."""
    return bool(_EXEMPT.fullmatch(normalize(cell)))


def is_payment_remark(words: str) -> bool:
    """Return whether the normalized words beside an amount only say how it was paid, unlike « doit » or « rejeté »."""
    neutral = _YES | RECEIVED_WORDS | _PAYMENT_REMARKS
    return all(word in neutral or word.removesuffix("s") in METHODS_BY_NAME for word in words.split())


def parse_method(cell: str) -> PaymentMethod | tuple[PaymentMethod, ChequeNumberCell] | None:
    """Parse a cell that holds only a method, or a cheque and its number; None for anything else."""
    if numbered := _CHEQUE.fullmatch(cell):
        return PaymentMethod.CHEQUE, ChequeNumberCell(numbered["number"])
    return METHODS_BY_NAME.get(normalize(cell)) or METHODS_BY_NAME.get(normalize(cell).removesuffix("s"))


def parse_method_cell(
    cell: str,
) -> PaymentMethod | tuple[PaymentMethod, ChequeNumberCell] | OtherMeansCell | bool | None:
    """Parse free text in a payment method column, such as « 3 chèques »; False if it means unpaid."""
    if normalize(cell).replace(" ", "_") in _NO or OWED_PATTERN.search(normalize(cell)):
        return False
    if PAID_BY_ANOTHER_PATTERN.match(normalize(cell)):
        return None

    words = split_header_words(cell)
    methods = {method for word in words if (method := METHODS_BY_NAME.get(word.removesuffix("s")))}
    names_one_usual_method = len(methods) == 1 and not {"vacances", "sport", "pass", "jeune"}.intersection(words)
    return parse_method(cell) or (methods.pop() if names_one_usual_method else OtherMeansCell(cell))


def _parse_flag_and_method(cell: str) -> tuple[bool, PaymentMethod] | None:
    """Parse text such as « payé par chèque » or « oui (espèces) » into (True, method)."""
    first, *others = split_header_words(cell) or ("",)
    method = parse_method(" ".join(word for word in others if word not in ("en", "par")))
    return (True, method) if first in _YES and isinstance(method, PaymentMethod) else None
