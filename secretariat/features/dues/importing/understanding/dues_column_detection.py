"""Tell from their headers and cells which columns of a list are about dues, and how to read each."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Sequence
from decimal import Decimal
from functools import partial

from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.understanding.column_years import (
    YEAR_PATTERN,
    expand_short_years,
    holds_birth_years,
    parse_year_cell,
)
from secretariat.features.dues.importing.understanding.payment_cells import (
    METHODS_BY_NAME,
    RECEIVED_WORDS,
    PaymentCellParser,
    is_exemption,
    parse_method,
    parse_method_cell,
)
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.money_titles import TitleHint, find_title_hint, is_payment_status_column
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.formats.header_detection import split_header_words
from secretariat.importing.cells import DITTO_MARKS

# Header words for dues that may only have been requested, then for what is left to pay.
_DUES_TEXT = "adhesion adhesions cotis cotisant cotisation cotisations dues montant somme tarif"
_BALANCE_TEXT = "impaye impayee impayes restant reste solde"
# Any other header word rules the column out: « Repas payé », « Cotisation à régler », « Don ».
_NEUTRAL_TEXT = """
    a adherent adherents annee annuelle annuelles asso association au d date dates de dernier derniere des du e effectue
    en est etat eur euro euros exercice f j jour l la le membre mode moyen o oui par recu recue saison statut status
    total ttc type xpf cfp fcfp
"""
_PERIOD_WORDS = frozenset(("annee", "exercice", "saison"))
_DUES_WORDS = frozenset(_DUES_TEXT.split())
_BALANCE_WORDS = frozenset(_BALANCE_TEXT.split())
_NEUTRAL_WORDS = frozenset(_NEUTRAL_TEXT.split())
_PAYMENT_HEADER_WORDS = RECEIVED_WORDS | _DUES_WORDS | _NEUTRAL_WORDS
_BALANCE_HEADER_WORDS = _PAYMENT_HEADER_WORDS | _BALANCE_WORDS | {"non", "payer", "regler"}
_PRICE_WORDS = frozenset(("montant", "somme", "tarif"))
_YES_OR_NO = re.compile(r"\b(?:oui|o) ?/ ?(?:non|n)\b", re.IGNORECASE)
_METHOD_HEADERS = frozenset(("mode", "moyen", "par", "type"))
_ORDINAL = re.compile(r"\d(?:er|e|eme|nd)?")
_NUMBERED = frozenset(("de", "du", "montant", "n", "no", "num", "numero"))
_DISCOUNT = frozenset(("promo", "reduction"))


class DuesColumn(Struct, frozen=True, kw_only=True):
    """Describe how to interpret one dues column.

    ``read`` parses a cell into a date, method, year, amount or boolean. With ``is_proof``, an empty cell means unpaid.
    ``shows_payment`` means that the column alone indicates a payment, unlike a method or a price. ``is_balance`` marks
    the amount left to pay, ``is_part`` an instalment, ``is_discount`` a reduction.
    """

    index: int
    read: Callable[[str], object]
    is_proof: bool = False
    shows_payment: bool = False
    is_balance: bool = False
    is_part: bool = False
    is_discount: bool = False
    is_method: bool = False
    """Whether the column gives the payment method, which proves payment only if no other column does."""
    has_zeros: bool = False
    """Whether zero balances are written out, so that an empty cell does not mean settled."""


class PaymentColumnDetector:
    """Classify the columns of one list. ``club_year`` is the running year of an association of persons."""

    def __init__(self, parser: PaymentCellParser, club_year: MembershipPeriod | None, *, is_order_list: bool) -> None:
        self._parser = parser
        self._club_year = club_year
        self._is_order_list = is_order_list

    def detect(
        self, headers: Sequence[str], keys: Sequence[str], lines: Sequence[Sequence[str]], paid_columns: Collection[int]
    ) -> list[tuple[str, DuesColumn]]:
        """Return the columns about dues from left to right, each with its header."""
        club_year = self._club_year
        columns: list[tuple[str, DuesColumn]] = []
        previous_index = None
        for index, header in enumerate(map(expand_short_years, headers)):
            cells = [line[index] for line in lines if line[index] and line[index] not in DITTO_MARKS]
            if club_year and holds_birth_years(header, cells, club_year.year) and not _repeats_names(lines, keys):
                continue

            column = self._detect_column(index, header, keys[index], cells)
            says_paid = index in paid_columns or is_payment_status_column(header, cells)
            if says_paid and not (column and column.shows_payment):
                column = self._detect_column(index, "Payé", keys[index], cells)
            if column is None and cells and columns and keys[index] == KEPT_AS_EXTRA:
                column = self._detect_detail_column(index, header, cells, is_next=previous_index == index - 1)

            if column is not None:
                columns.append((header, column))
                previous_index = index
        return columns

    def _detect_column(self, index: int, header: str, key: str, cells: Sequence[str]) -> DuesColumn | None:
        """Classify a column from its header and sample cells; None if it is not about dues."""
        if not cells or key not in (KEPT_AS_EXTRA, "ordered_on"):
            return None
        if key == "ordered_on":
            return DuesColumn(index=index, read=self._parser.parse_payment_date)

        header_words = split_header_words(_YES_OR_NO.sub("", header))
        words = {word for word in header_words if not (word.isdecimal() or _ORDINAL.fullmatch(word))}
        is_denied = "non" in words and bool(words & RECEIVED_WORDS)
        if (words & _BALANCE_WORDS or is_denied) and words <= _BALANCE_HEADER_WORDS:
            parse_balance = partial(self._parser.parse_balance_cell, is_settled="solde" in words)
            return DuesColumn(
                index=index, read=parse_balance, is_balance=True, has_zeros=not all(map(parse_balance, cells))
            )

        # « 1er chèque », « Espèces », « N° chèque »
        means = list(words - _NUMBERED)
        method = METHODS_BY_NAME.get(means[0].removesuffix("s")) if len(means) == 1 else None
        if method:
            parse_cell: Callable[[str], object] = partial(self._parser.parse_under_method_header, method)
            if method is PaymentMethod.CHEQUE and find_title_hint(header) is TitleHint.NOT_MONEY:
                parse_cell = self._parser.parse_cheque_number_cell
            return DuesColumn(index=index, read=parse_cell, is_proof=True, is_part=True, is_method=True)

        is_amount_due = header_words[-1:] == ("du",)  # « Montant dû »
        if not words <= _PAYMENT_HEADER_WORDS or is_amount_due:
            return None
        has_rank = any(map(_ORDINAL.fullmatch, header_words))
        return self._classify_payment_column(index, header, words, cells, has_rank=has_rank)

    def _classify_payment_column(
        self, index: int, header: str, words: set[str], cells: Sequence[str], *, has_rank: bool
    ) -> DuesColumn | None:
        """Classify a column whose header may be about dues: by the header if that is enough, else by the cells.

        Args:
            words: The normalized words of the header, without numbers.
            cells: A sample of the filled cells.
            has_rank: Whether the header numbers an instalment, as in « 2e versement ».
        """
        names_dues_received = words & _DUES_WORDS and words & {"recu", "recue"}
        is_received = bool(words & RECEIVED_WORDS or {"a", "jour"} <= words or names_dues_received)
        is_of_dues = bool(words & (_DUES_WORDS - _PRICE_WORDS) or YEAR_PATTERN.fullmatch(header.strip()))
        if not (is_received or is_of_dues or words & (_PRICE_WORDS | _PERIOD_WORDS)):
            return None

        if is_received and words & (_METHOD_HEADERS - {"par"}) and any(map(parse_method, cells)):
            return DuesColumn(index=index, read=parse_method_cell, is_proof=True, is_method=True)
        if is_received and "date" in words:
            return DuesColumn(
                index=index,
                read=self._parser.parse_date_cell,
                is_proof=True,
                shows_payment=any(map(self._parser.parse_date_cell, cells)),
            )

        cells = [cell for cell in cells if not is_exemption(cell)] or ["0"]
        for parser in (parse_year_cell, parse_method, self._parser.parse_date_cell, self._parser.parse_flag_or_amount):
            values = [value for cell in cells if (value := parser(cell)) is not None]
            if len(values) * 2 > len(cells):
                has_flags = any(self._parser.parse_flag_or_amount(cell) is not None for cell in cells)
                if has_flags and self._club_year and parser in (parse_method, self._parser.parse_date_cell):
                    break  # « oui » or « 40 » among dates or methods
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
    ) -> DuesColumn | None:
        """Classify a column that mostly holds one kind of value: years, methods, dates, or amounts and yes/no.

        Args:
            parser: The function that understood most cells, and returned ``values``.
            is_received: Whether the header is about money received, as « Payé » is.
            is_of_dues: Whether the header names dues or a year.
            has_rank: Whether the header numbers an instalment.
        """
        is_about_payment = is_received or is_of_dues
        if parser is parse_year_cell:
            return DuesColumn(index=index, read=parser, is_proof=is_about_payment, shows_payment=is_about_payment)
        if parser is parse_method:
            shows_payment = is_about_payment and self._club_year is not None  # « Payé : chèque »
            return DuesColumn(
                index=index, read=parse_method_cell, is_proof=True, is_method=True, shows_payment=shows_payment
            )
        if parser == self._parser.parse_date_cell:
            return DuesColumn(index=index, read=parser, is_proof=True, shows_payment=True) if is_about_payment else None

        is_yes_or_no = sum(isinstance(value, bool) for value in values) * 2 > len(values)
        is_instalment = is_received and has_rank
        return DuesColumn(
            index=index,
            read=self._parser.parse_instalment_cell if is_instalment else self._parser.parse_payment_cell,
            is_proof=is_received or is_yes_or_no,
            shows_payment=is_about_payment or self._is_order_list,
            is_part=is_instalment,
        )

    def _classify_mixed_column(
        self, index: int, words: set[str], cells: Sequence[str], *, is_received: bool, is_of_dues: bool
    ) -> DuesColumn | None:
        """Classify a column in which no kind of value fills more than half of the cells."""
        value_types = (type(self._parser.parse_payment_cell(cell)) for cell in cells)
        if is_of_dues and not is_received and any(kind in (Decimal, tuple) for kind in value_types):
            # There are a few amounts among remarks.
            return DuesColumn(index=index, read=self._parser.parse_payment_cell, shows_payment=True)
        if not is_received or words & _METHOD_HEADERS:
            return None

        # In a payment status column each cell decides, and unrecognised words prove nothing.
        shows_payment = any(self._parser.parse_payment_cell(cell) for cell in cells)
        return DuesColumn(index=index, read=self._parser.parse_payment_cell, is_proof=True, shows_payment=shows_payment)

    def _detect_detail_column(
        self, index: int, header: str, cells: Sequence[str], *, is_next: bool
    ) -> DuesColumn | None:
        """Classify a column such as « Mode », « Date » or « Réduction » that follows a dues column."""
        words = set(split_header_words(header))
        if words & _DISCOUNT and words <= _DISCOUNT | _PRICE_WORDS | _NEUTRAL_WORDS | {"code"}:
            if any(map(self._parser.parse_flag_or_amount, cells)):
                return DuesColumn(index=index, read=self._parser.parse_flag_or_amount, is_discount=True)
            return None

        if words & _METHOD_HEADERS and words <= _NEUTRAL_WORDS | RECEIVED_WORDS and any(map(parse_method, cells)):
            return DuesColumn(index=index, read=parse_method_cell, is_proof=True, is_method=True)

        if "acompte" in words and words <= _NEUTRAL_WORDS | _PRICE_WORDS | {"acompte"} and "date" not in words:
            return DuesColumn(
                index=index,
                read=self._parser.parse_instalment_cell,
                is_proof=True,
                shows_payment=True,
                is_part=True,
                is_method=True,
            )

        if is_next and words in ({"date"}, {"le"}):
            return DuesColumn(index=index, read=self._parser.parse_date_cell)
        return None


def _repeats_names(lines: Sequence[Sequence[str]], keys: Sequence[str]) -> bool:
    """Return whether most people have several lines, as in a history of the dues."""
    names = {tuple(cell for key, cell in zip(keys, cells, strict=True) if key.endswith("name")) for cells in lines}
    return len(names) * 3 <= len(lines) * 2


def mentions_dues(subject: str) -> bool:
    """Return whether a text names dues or a renewal; « montant » or « tarif » alone does not."""
    return bool(((_DUES_WORDS - _PRICE_WORDS) | {"renouvellement"}).intersection(split_header_words(subject)))
