"""Detect the dues columns of an imported member list and parse the payments on each line.

« Cotisation 2026 », « Payé », « Montant réglé » and « Date de règlement » are read together, year by year.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from functools import partial

from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.money import Currency, parse_amount
from secretariat.core.text_normalization import NO_WORDS, YES_WORDS, normalize
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.ledger.rules.means_names import find_common_means
from secretariat.features.member_import.amount_cells import parse_written_amounts, sum_cell
from secretariat.features.members.fields.cell_parsers import has_month_first, swap_month_and_day
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.cells import DITTO_MARKS, SAMPLE_ROW_COUNT
from secretariat.importing.values import ValueAnswers, ValueChoice, check_answer, read_choice

YEAR_PATTERN = re.compile(r"\b(?P<start>20\d\d)(?:\s*[-/–]\s*(?:20)?(?P<end>\d\d)\b)?")
_SEASON = re.compile(r"\b(?P<start>[12]\d) ?[-/–] ?(?P<end>[12]\d)\b")
_MAX_DUES_AGE = 3  # years
_MAX_PAYMENT_AGE = 10  # years
_SHORT_YEAR = re.compile(r"(?<=[^\W\d]{3}[ .])([23]\d)$")
DATE_PATTERN = re.compile(
    r"\d\d?[/.]\d\d?[/.]\d{2,4}|\d{4}-\d\d-\d\d"
    r"|(?:janv|f[ée]v|mars|avr|mai|juin|juil|ao[ûu]t|sept|oct|nov|d[ée]c)\S* \d{4}",
    re.IGNORECASE,
)


def get_year_span(campaign: MembershipPeriod) -> tuple[int, int]:
    """Return a campaign's start year and two-digit end year, such as (2025, 26)."""
    return campaign.starts_on.year, campaign.ends_on.year % 100


def _find_year_text(*texts: str) -> str:
    """Return, as it is written, the first year or season in some texts; empty if there is none."""
    for text in texts:
        if match := YEAR_PATTERN.search(text):
            return match.group()
    return ""


def _find_title_year(table: ParsedTable, *, allow_short_years: bool) -> str:
    """Return the year in the title of a list or of its sheet, as in « Adhérents 2025 »; empty if there is none."""
    titles = [DATE_PATTERN.sub("", text) for text in (table.title, table.sheet)]
    if allow_short_years:
        titles = [expand_short_years(title) for title in titles]
    return _find_year_text(*titles)


def parse_year_cell(cell: str) -> str | None:
    """Return the year or season if the cell contains nothing else; otherwise None."""
    expanded = expand_short_years(cell) if _SEASON.fullmatch(cell) else cell
    return expanded if YEAR_PATTERN.fullmatch(expanded) else None


def _holds_birth_years(header: str, cells: Sequence[str], running_year: int) -> bool:
    """Return whether a column « Année » has years too old and too varied to be those of the dues."""
    if normalize(header) != "annee":
        return False
    years = {int(cell) for cell in cells if re.fullmatch(r"(?:19|20)\d\d", cell)}
    ages = [running_year - year for year in years]
    return len(ages) > 1 and min(ages) > 1 and max(ages) > _MAX_DUES_AGE


def _repeats_names(lines: Sequence[Sequence[str]], keys: Sequence[str]) -> bool:
    """Return whether most people have several lines, as in a history of the dues."""
    names = {tuple(cell for key, cell in zip(keys, cells, strict=True) if key.endswith("name")) for cells in lines}
    return len(names) * 3 <= len(lines) * 2


def expand_short_years(text: str) -> str:
    """Expand two-digit years: « Cotis 25 » becomes « Cotis 2025 », « 25/26 » becomes « 2025/26 »."""
    if YEAR_PATTERN.search(text) or DATE_PATTERN.search(text):
        return text
    season = _SEASON.search(text)
    if season and int(season["end"]) == int(season["start"]) + 1:
        return f"{text[: season.start()]}20{text[season.start() :]}"
    return _SHORT_YEAR.sub(r"20\1", text)


def infer_column_years(headers: Sequence[str]) -> list[str]:
    """Return the year of each dues column: the one in its header, or else that of the previous column.

    With headers « Payé », « Cotisation 2025 », « Payé », « Cotisation 2026 », the next column is used instead. A plain
    « Cotisation » after « Cotisation 2025 » belongs to another year.
    """
    header_years = [_find_year_text(header) for header in headers]
    plain = [split_header_words(YEAR_PATTERN.sub("", header)) for header in headers]
    year_follows = bool(header_years) and not header_years[0] and bool(header_years[-1])
    indexes = reversed(range(len(header_years))) if year_follows else range(len(header_years))

    years = []
    year = "" if year_follows else next(filter(None, header_years), "")
    last_title = None
    for index in indexes:
        if header_years[index]:
            year = header_years[index]
            last_title = plain[index]
        elif plain[index] == last_title:
            year = ""
        years.append(year)
    return years[::-1] if year_follows else years


# Header words for money received, then for dues that may only have been requested.
_RECEIVED_TEXT = """
    acquitte acquittee encaisse encaissee encaissement paid paiement paiements paye payee payees payes payment regle
    reglee regles reglement reglements verse versee versement versements
"""
_DUES_TEXT = "adhesion adhesions cotis cotisant cotisation cotisations dues montant somme tarif"
_BALANCE_TEXT = "impaye impayee impayes restant reste solde"
# Any other header word rules the column out: « Repas payé », « Cotisation à régler », « Don ».
_NEUTRAL_TEXT = """
    a adherent adherents annee annuelle annuelles asso association au d date dates de dernier derniere des du e effectue
    en est etat eur euro euros exercice f j jour l la le membre mode moyen o oui par recu recue saison statut status
    total ttc type xpf cfp fcfp
"""
_PERIOD = frozenset(("annee", "exercice", "saison"))
_YES_TEXT = "a_jour acquitte acquittee fait ok paid paye payee payes regle reglee solde valide ✓ ✔"
_NO_TEXT = """
    - a_payer a_regler a_relancer annule annulee echoue en_attente en_retard impaye impayee non_paye non_payee
    non_regle non_reglee pas_encore pas_encore_paye pas_encore_regle pas_paye
    refuse refusee rejete rembourse remboursee
"""
_RECEIVED = frozenset(_RECEIVED_TEXT.split())
_DUES = frozenset(_DUES_TEXT.split())
_BALANCE = frozenset(_BALANCE_TEXT.split())
_NEUTRAL = frozenset(_NEUTRAL_TEXT.split())
_PAYMENT_HEADER_WORDS = _RECEIVED | _DUES | _NEUTRAL
_BALANCE_HEADER_WORDS = _PAYMENT_HEADER_WORDS | _BALANCE | {"non", "payer", "regler"}
_YES = YES_WORDS.union(_YES_TEXT.split())
_NO = NO_WORDS.union(_NO_TEXT.split())
_NOT_YET = NO_WORDS | {"non paye", "non regle", "en attente"}
_PAYMENT_REMARK_TEXT = """
    acompte ancv asso bancaire bon bons caf coupon coupons culture en famille hello le ligne par pass passport passsport
    sport vacances
"""
_PAYMENT_REMARKS = frozenset(_PAYMENT_REMARK_TEXT.split())
_PRICES = frozenset(("montant", "somme", "tarif"))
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
    "virt": PaymentMethod.TRANSFER,
    "vrt": PaymentMethod.TRANSFER,
    "vir": PaymentMethod.TRANSFER,
    "virement bancaire": PaymentMethod.TRANSFER,
    "prelevement": PaymentMethod.DEBIT,
    "prlv": PaymentMethod.DEBIT,
}
_YES_OR_NO = re.compile(r"\b(?:oui|o) ?/ ?(?:non|n)\b", re.IGNORECASE)
_METHOD_HEADERS = frozenset(("mode", "moyen", "par", "type"))
_METHOD_AND_DATE = re.compile(r"(?P<method>\D+?)\.?,? (?:le |du )?(?P<day>\d\d?[/.]\d\d?(?:[/.]\d{2,4})?)")
_CHEQUE = re.compile(r"(?:ch[eè]que|chq|ch)\.? ?(?:n ?[°o] ?)?(?P<number>\d{5,8})", re.IGNORECASE)
_MAX_AMOUNT_DIGITS = 5  # a longer number is a cheque number
_DAY_AND_MONTH = re.compile(r"\d\d?/\d\d?")
_SUBJECTS = ("objet", "libelle", "motif", "designation")
_ORDINAL = re.compile(r"\d(?:er|e|eme|nd)?")
_NUMBERED = frozenset(("de", "du", "montant", "n", "no", "num", "numero"))
_DISCOUNT = frozenset(("promo", "reduction"))
_BORN = re.compile(r"\bnee?s? ")
_NOT_DUES = frozenset(("don", "dons", "option", "repas", "tombola"))
_OWED = re.compile(r"impaye|\b(?:non|pas|pas encore) (?:paye|regle)|\ba (?:payer|regler)|rejete|\bdoit\b|paiera")
_RETURNED = re.compile(r"rejet|rembourse|annule|refuse|echoue|impaye|sans provision")
_MONTH = re.compile(r"[^\W\d_]{3,}\.? 20\d\d")
_THOUSANDS = re.compile(r"(?<=\d)\.(?=\d{3}(?!\d))")  # no money has three decimals
_AMOUNT_AND_TEXT = re.compile(
    r"(?P<before>\D*?)(?P<amount>\d{1,4}(?:[.,]\d\d?)?) ?(?:€|euros?)?(?P<after>\D*?)"
    r"(?: (?:le |du )?(?P<day>\d\d?/[\d/]+))?"
)
_AMOUNT_REMARK = re.compile(r"[ ,(]*\b(?:acompte\b\)?|(?:reste|sur|dont) \d.*)", re.IGNORECASE)  # « 20 (reste 20) »
_PAID_BY_ANOTHER = re.compile(r"(?:avec|voir|cf)\b")
EARLY_RENEWAL = timedelta(days=122)  # clubs take the next season's dues from the spring on
_NAMED_EARLY_RENEWAL = timedelta(days=184)
_ZEROS = re.compile(r"(?<=[.,]\d\d)00+$")  # « 30.00000000 », as databases write it
_EXEMPT = re.compile(r"(?:exoner|exempt|dispens|gratuit|offert|waived)[a-z]*(?:\(e\))?(?: de cotisation| ?\(\D*\))?")
_PAID = "paid"
_UNPAID = "unpaid"
_NOTHING_OWED = "exempt"
PAYMENT_CHOICES = (
    ValueChoice(_PAID, N_("Paid in full")),
    ValueChoice(_UNPAID, N_("Not paid")),
    ValueChoice(_NOTHING_OWED, N_("Nothing to pay")),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ParsedDuesEntry:
    """Hold the payment that one imported line reports for a season; no ``amount`` means paid in full.

    ``columns`` are the source columns. ``year`` is the season's starting year, or 0 if no campaign matches. ``unclear``
    is a cell that could not be parsed; the dues then count as unpaid, unless it was only the date.
    """

    columns: tuple[int, ...]
    year: int
    is_paid: bool
    is_exempt: bool = False
    unknown_columns: tuple[int, ...] = ()
    """Columns whose cell says neither paid nor unpaid, whether or not the user has explained it."""
    unclear: str = ""
    amount: Decimal | None = None
    paid_on: date | None = None
    method: PaymentMethod = PaymentMethod.UNKNOWN
    cheque_number: str = ""
    is_in_voucher_column: bool = False
    other_means: str = ""
    """The cell that gives a means other than the usual ones, such as « Pass’Sport »."""
    part: int | None = None
    """The rank of this payment on its line, in a list that can give several."""
    says_paid: bool | None = None
    """The yes or no that is written under a title such as « Payé »; None if there is neither."""
    returned: str = ""
    """The cell that says that the money went back, such as « rejeté »."""
    planned_on: date | None = None
    """When the money was, or is, to be cashed; the first day of the month if the list gives only that."""
    is_held: bool = False
    """Whether it is a cheque to deposit from ``planned_on``."""

    @property
    def received_on(self) -> date | None:
        """Return the date to record, exact or not; None if the list gives none."""
        return self.paid_on if self.is_held else self.paid_on or self.planned_on


@dataclass(frozen=True, slots=True, kw_only=True)
class DuesColumn:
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


_ColumnValues = Sequence[tuple[DuesColumn, object]]
"""The values parsed from one line, with their columns; ``None`` stands for a cell that was not understood."""


class _ChequeNumber(str):
    __slots__ = ()


class _OtherMeans(str):
    __slots__ = ()


class DuesColumns:
    """Detect and parse the dues columns of an imported list, grouped by the year in their headers."""

    def __init__(
        self,
        table: ParsedTable,
        keys: Sequence[str],
        campaigns: Sequence[MembershipPeriod],
        currency: Currency,
        today: date,
        club_year: MembershipPeriod | None = None,
        named_year: MembershipPeriod | None = None,
        paid_columns: Collection[int] = (),
    ) -> None:
        """Detect the columns.

        Args:
            campaigns: The years that can take payments, the likeliest first.
            club_year: The running year of an association of persons, whose list is about it unless it says otherwise.
            named_year: The season that the user named. It outranks the title of the list, not a column's own year.
            paid_columns: The positions that are known to hold money received, whatever their title.
        """
        self._campaigns = campaigns
        self._currency = currency
        self._today = today
        self._club_year = club_year
        self._named_year = named_year
        self._title_year = ""
        if named_year is None:
            self._title_year = _find_title_year(table, allow_short_years=club_year is not None)
        self._is_order_list = "ordered_on" in keys

        lines = [row.cells for row in table.rows[:SAMPLE_ROW_COUNT]]
        extra_indexes = [index for index, key in enumerate(keys) if key in (KEPT_AS_EXTRA, "ordered_on")]
        self._has_month_first = has_month_first(cells[index] for cells in lines for index in extra_indexes)

        columns = self._detect_columns(table.headers, keys, lines, paid_columns)
        self._named_years = {_find_year_text(header) for header, _column in columns} - {""}
        self.groups = self._group_by_year(columns, lines)
        """Columns by the year as written (« 2026 », « 2025-2026 »), or by an empty string."""

        self.ambiguous: list[int] = []
        """Positions of the amounts that may be asked or paid, and are therefore not read."""
        for year, group in list(self.groups.items()):
            if self.find_year(year) and self._is_ambiguous(group, lines, paid_columns):
                del self.groups[year]
                self.ambiguous += [column.index for column in group if column.shows_payment]

        self.telling = [index for group in self.groups.values() for index in _list_payment_indicators(group)]
        """Positions of the columns that indicate a payment."""

        self._subject = _find_subject_column(table.headers, lines)
        self._rates = [index for index, header in enumerate(table.headers) if normalize(header) in ("tarif", "formule")]
        self._remarks = [index for index, key in enumerate(keys) if key == "notes" and club_year is None]

    def _detect_columns(
        self, headers: Sequence[str], keys: Sequence[str], lines: Sequence[Sequence[str]], paid_columns: Collection[int]
    ) -> list[tuple[str, DuesColumn]]:
        """Return the columns about dues from left to right, each with its header."""
        club_year = self._club_year
        columns: list[tuple[str, DuesColumn]] = []
        previous_index = None
        for index, header in enumerate(map(expand_short_years, headers)):
            cells = [line[index] for line in lines if line[index] and line[index] not in DITTO_MARKS]
            if club_year and _holds_birth_years(header, cells, club_year.year) and not _repeats_names(lines, keys):
                continue

            column = self._detect_column(index, header, keys[index], cells)
            if index in paid_columns and not (column and column.shows_payment):
                column = self._detect_column(index, "Payé", keys[index], cells)
            if column is None and cells and columns and keys[index] == KEPT_AS_EXTRA:
                column = self._detect_detail_column(index, header, cells, is_next=previous_index == index - 1)

            if column is not None:
                columns.append((header, column))
                previous_index = index
        return columns

    def _group_by_year(
        self, columns: Sequence[tuple[str, DuesColumn]], lines: Sequence[Sequence[str]]
    ) -> dict[str, list[DuesColumn]]:
        """Group the columns by their year as written, without the years for which none shows a payment."""
        years = self._favour_club_year(columns, infer_column_years([header for header, _column in columns]))
        columns_by_year: dict[str, list[DuesColumn]] = {}
        for year, (_header, column) in zip(years, columns, strict=True):
            columns_by_year.setdefault(year, []).append(column)

        groups = {}
        for year, group in columns_by_year.items():
            if any(column.shows_payment for column in group):
                groups[year] = _promote_amounts_with_gaps(group, lines) if self._club_year else group
        return groups

    def _is_ambiguous(
        self, group: Sequence[DuesColumn], lines: Sequence[Sequence[str]], paid_columns: Collection[int]
    ) -> bool:
        """Return whether a year's columns give mostly bare amounts, with no date, means or word of payment."""
        if self._is_order_list:
            return False
        if any(column.is_proof or column.is_balance or column.index in paid_columns for column in group):
            return False

        amount_count = 0
        sign_count = 0
        for column in group:
            for cells in lines:
                value = column.read(cells[column.index]) if cells[column.index] else None
                if isinstance(value, Decimal):
                    amount_count += 1
                elif value and not _is_year(value):
                    sign_count += 1
        return sign_count * 2 < amount_count

    def _favour_club_year(self, columns: Sequence[tuple[str, DuesColumn]], years: list[str]) -> list[str]:
        """Return the year of each column, moving « Mode » or « Payé » from last year's column to the running year."""
        if self._club_year is None or not self._named_years:
            return years

        running = self._club_year.year
        running_text = next((text for text in years if text and self._resolve_year(text, None) == running), "")
        headers = [normalize(header) for header, _column in columns]
        unnamed = {
            header: column
            for header, (_header, column) in zip(headers, columns, strict=True)
            if not YEAR_PATTERN.search(header) and headers.count(header) == 1
        }

        if not running_text:
            is_titled = bool(self._title_year) and self._resolve_year(self._title_year, None) == running
            has_amounts = any({"montant", "cotisation"} & set(split_header_words(header)) for header in unnamed)
            has_named_proof = any(column.is_proof for header, column in columns if YEAR_PATTERN.search(header))
            shows_payment = any(column.shows_payment and not column.is_method for column in unnamed.values())
            if not (shows_payment and (is_titled or has_amounts or has_named_proof)):
                return years
        return [running_text if header in unnamed else year for header, year in zip(headers, years, strict=True)]

    def list_known_year_columns(self) -> frozenset[int]:
        """Return the positions of the columns about a year that can take payments."""
        groups = (group for year, group in self.groups.items() if self._resolve_year(year or self._title_year, None))
        return frozenset(column.index for group in groups for column in group)

    def find_year(self, header: str) -> int:
        """Return the starting year of the season that a column is about; 0 if it cannot take payments."""
        return self._resolve_year(header if YEAR_PATTERN.search(header) else self._title_year, None)

    def read_amount(self, cell: str) -> Decimal | None:
        """Return the amount in a cell, or None if it holds anything else."""
        if cell == "0":
            return ZERO
        value = self._parse_flag_or_amount(cell) if cell else None
        return value if isinstance(value, Decimal) else None

    def read_price(self, cells: Sequence[str]) -> Decimal | None:
        """Return the amount asked on a line, if another column tells whether it was paid."""
        for year, group in self.groups.items():
            if self._resolve_year(year or self._title_year, None) and any(column.is_proof for column in group):
                return _read_first_price(group, cells)
        return None

    def parse_line(self, cells: Sequence[str], answers: ValueAnswers) -> Iterator[ParsedDuesEntry]:
        """Yield the dues payment or exemption that one imported line reports for each year.

        Raises ``UserError`` if one of the ``answers`` is not among ``PAYMENT_CHOICES``.
        """
        for header_year, columns in self.groups.items():
            filled = [column for column in columns if cells[column.index]]
            exempt = [column.index for column in filled if is_exemption(cells[column.index])]
            unknown = [column.index for column in filled if not exempt and self._is_unknown(column, cells)]
            choices = {index: read_choice(index, cells[index], PAYMENT_CHOICES, answers) for index in unknown}
            for choice in choices.values():
                check_answer(choice, PAYMENT_CHOICES)

            exempt += [index for index in unknown if choices[index] == _NOTHING_OWED]
            if exempt:
                year = self._resolve_year(header_year or self._title_year, None)
                entry = ParsedDuesEntry(columns=tuple(exempt), year=year, is_paid=False, is_exempt=True)
                yield replace(entry, unknown_columns=tuple(unknown))
                continue

            explained = []
            for column in columns:
                if choices.get(column.index):
                    explained.append(replace(column, read=partial(_return_value, choices[column.index] == _PAID)))
                else:
                    explained.append(column)
            payment = self._read_year(cells, header_year, explained)
            if payment is not None:
                yield replace(payment, unknown_columns=tuple(unknown)) if unknown else payment

    def parse_order(self, day: str, method: str, rate: str, amount: Decimal) -> ParsedDuesEntry | None:
        """Return the payment of an online order from its cells; None if the date or the method is not understood."""
        paid_on = self.parse_payment_date(day)
        parsed = _parse_method_cell(method)
        if paid_on is None or not isinstance(parsed, PaymentMethod) or parsed is PaymentMethod.UNKNOWN:
            return None
        if parsed is PaymentMethod.DEBIT:  # the site collects direct debits too
            parsed = PaymentMethod.CARD

        names_year = _mentions_dues(rate) and YEAR_PATTERN.search(rate) and not _BORN.search(normalize(rate))
        year = self._resolve_year(rate if names_year else self._title_year, paid_on)
        return ParsedDuesEntry(columns=(), year=year, is_paid=True, amount=amount, paid_on=paid_on, method=parsed)

    def _is_unknown(self, column: DuesColumn, cells: Sequence[str]) -> bool:
        """Return whether a cell that should say « paid » or « not paid » says something else, such as « à voir »."""
        cell = cells[column.index]
        if column.read != self._parse_payment_cell or not column.shows_payment or column.read(cell) is not None:
            return False
        text = normalize(cell)  # none of the three answers fits an amount with a remark
        return not (_OWED.search(text) or _PAID_BY_ANOTHER.match(text) or any(map(str.isdecimal, text)))

    def _read_year(
        self, cells: Sequence[str], header_year: str, columns: Sequence[DuesColumn]
    ) -> ParsedDuesEntry | None:
        """Read the payment of one line from the columns of one year; return ``None`` if they hold nothing."""
        proofs = _select_proof_columns(columns)
        parsed = [(column, column.read(cells[column.index])) for column in columns if cells[column.index]]
        year, doubts = self._find_year_and_doubts(cells, parsed, header_year, proofs)
        parsed = [(column, value) for column, value in parsed if not column.is_discount]
        unreadable = self._find_unreadable_columns(parsed)
        unclear = doubts + [cells[column.index] for column in unreadable]

        parsed = _flatten_values(parsed)
        evidence = _select_evidence(parsed, proofs)
        if not evidence and not unclear:
            return None
        if not _has_proof(evidence, proofs):
            unclear += [cells[column.index] for column, _value in evidence if column.is_method]

        amount = _compute_paid_amount(parsed, evidence, proofs)

        # « exonéré » or « 15 (étudiant) » beside « oui »: something was paid, nobody knows how much.
        is_amount_unknown = amount is None and bool(unclear) and self._has_unreadable_price(parsed)
        if amount:
            evidence = _accept_partial_payment(cells, evidence, proofs, amount)
        is_denied = bool(doubts) or is_amount_unknown or self._is_contradicted(evidence, unreadable)
        is_paid = _claims_payment(cells, columns, evidence, proofs) and not is_denied and (amount is None or amount > 0)
        entry = self._build_payment(evidence, year, amount, unclear, is_paid=is_paid)

        statuses = [value for column, value in parsed if column.shows_payment and not column.is_part]
        flags = [value for value in statuses if isinstance(value, bool)]
        texts = [cells[column.index] for column, value in parsed if not value]
        returned = next((text for text in texts if _RETURNED.search(normalize(text))), "")
        return replace(entry, says_paid=all(flags) if flags else None, returned=returned)

    def _find_unreadable_columns(self, parsed: _ColumnValues) -> list[DuesColumn]:
        """Return the payment and date columns whose cell was not understood."""
        return [
            column
            for column, value in parsed
            if value is None and (column.shows_payment or column.read == self.parse_date_cell)
        ]

    def _has_unreadable_price(self, parsed: _ColumnValues) -> bool:
        """Return whether a column of amounts asked has a cell that was not understood."""
        return any(
            value is None for column, value in parsed if not column.is_proof and column.read == self._parse_payment_cell
        )

    def _is_contradicted(self, evidence: _ColumnValues, unreadable: Sequence[DuesColumn]) -> bool:
        """Return whether a cell says « non », or a proof of payment other than a date was not understood."""
        has_unreadable_proof = any(column.is_proof and column.read != self.parse_date_cell for column in unreadable)
        return has_unreadable_proof or any(value is False for _column, value in evidence)

    def _build_payment(
        self,
        evidence: _ColumnValues,
        default_year: str,
        amount: Decimal | None,
        unclear: Sequence[str],
        *,
        is_paid: bool,
    ) -> ParsedDuesEntry:
        """Build the result for one year, with the first date, year, method and cheque number in ``evidence``."""
        values = [value for _column, value in evidence]
        paid_on = next((value for value in values if isinstance(value, date)), None)
        year = next((value for value in values if _is_year(value)), default_year)
        return ParsedDuesEntry(
            columns=() if unclear else tuple(column.index for column, _value in evidence),
            unclear=unclear[0] if unclear else "",
            year=self._resolve_year(str(year) or self._title_year, paid_on),
            is_paid=is_paid,
            amount=amount,
            paid_on=paid_on,
            method=next((value for value in values if isinstance(value, PaymentMethod)), PaymentMethod.UNKNOWN),
            cheque_number=next((str(value) for value in values if isinstance(value, _ChequeNumber)), ""),
            other_means=next((str(value) for value in values if isinstance(value, _OtherMeans)), ""),
        )

    def _find_year_and_doubts(
        self,
        cells: Sequence[str],
        parsed: Sequence[tuple[DuesColumn, object]],
        year: str,
        proofs: Sequence[DuesColumn],
    ) -> tuple[str, list[str]]:
        """Return the year named on a line, and the texts suggesting that it is not a dues payment."""
        subject = cells[self._subject] if self._subject is not None else ""
        doubts = [subject] if subject and not _mentions_dues(subject) else []

        rates = [cells[index] for index in self._rates]
        doubts += [
            rate for rate in rates if _NOT_DUES.intersection(split_header_words(rate)) and not _mentions_dues(rate)
        ]

        if not any(isinstance(value, Decimal) for column, value in parsed if column in proofs):
            # Nobody knows whether a price is the one before a reduction or after it.
            doubts += [
                _("reduction: {amount}", amount=cells[column.index])
                for column, discount in parsed
                if column.is_discount and discount
            ]

        if not proofs:  # an amount alone may only be the amount requested
            doubts += [cells[index] for index in self._remarks if _OWED.search(normalize(cells[index]))]

        texts = [subject, *filter(_mentions_dues, rates)]
        named_year = _find_year_text(*(text for text in texts if not _BORN.search(normalize(text))))
        return named_year or year, doubts

    def _resolve_year(self, year_text: str, paid_on: date | None) -> int:
        """Return the campaign year from the text, else the payment date, else today; 0 if none matches."""
        campaigns = self._campaigns
        club = self._club_year

        if match := YEAR_PATTERN.search(year_text):
            first = int(match["start"])
            last = int(match["end"] or 0)
            if last:
                return next((campaign.year for campaign in campaigns if get_year_span(campaign) == (first, last)), 0)
            year = next((campaign.year for campaign in campaigns if campaign.year == first), 0)
            if not year and club is not None and first == club.ends_on.year:
                # Federations name a season after the year in which it ends.
                return 0 if any(text.startswith(str(club.year)) for text in self._named_years) else club.year
            return year

        named = self._named_year
        if named is not None and (paid_on is None or paid_on >= named.starts_on - _NAMED_EARLY_RENEWAL):
            return named.year
        if club is not None and (paid_on is None or paid_on >= club.starts_on - EARLY_RENEWAL):
            return club.year

        if paid_on:
            return next(
                (campaign.year for campaign in campaigns if campaign.starts_on <= paid_on <= campaign.ends_on), 0
            )
        return next((campaign.year for campaign in campaigns if campaign.starts_on <= self._today), 0)

    def _detect_column(self, index: int, header: str, key: str, cells: Sequence[str]) -> DuesColumn | None:
        """Classify a column from its header and sample cells; None if it is not about dues."""
        if not cells or key not in (KEPT_AS_EXTRA, "ordered_on"):
            return None
        if key == "ordered_on":
            return DuesColumn(index=index, read=self.parse_payment_date)

        header_words = split_header_words(_YES_OR_NO.sub("", header))
        words = {word for word in header_words if not (word.isdecimal() or _ORDINAL.fullmatch(word))}
        is_denied = "non" in words and bool(words & _RECEIVED)
        if (words & _BALANCE or is_denied) and words <= _BALANCE_HEADER_WORDS:
            parse_balance = partial(self._parse_balance_cell, is_settled="solde" in words)
            return DuesColumn(
                index=index, read=parse_balance, is_balance=True, has_zeros=not all(map(parse_balance, cells))
            )

        # « 1er chèque », « Espèces », « N° chèque »
        means = words - _NUMBERED
        method = _METHODS.get(means.pop().removesuffix("s")) if len(means) == 1 else None
        if method:
            parse_cell = partial(self._parse_under_method_header, method)
            return DuesColumn(index=index, read=parse_cell, is_proof=True, is_part=True, is_method=True)

        if not words <= _PAYMENT_HEADER_WORDS or header_words[-1:] == ("du",):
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
        names_dues_received = words & _DUES and words & {"recu", "recue"}
        is_received = bool(words & _RECEIVED or {"a", "jour"} <= words or names_dues_received)
        is_of_dues = bool(words & (_DUES - _PRICES) or YEAR_PATTERN.fullmatch(header.strip()))
        if not (is_received or is_of_dues or words & (_PRICES | _PERIOD)):
            return None

        if is_received and words & (_METHOD_HEADERS - {"par"}) and any(map(_parse_method, cells)):
            return DuesColumn(index=index, read=_parse_method_cell, is_proof=True, is_method=True)
        if is_received and "date" in words:
            return DuesColumn(
                index=index,
                read=self.parse_date_cell,
                is_proof=True,
                shows_payment=any(map(self.parse_date_cell, cells)),
            )

        cells = [cell for cell in cells if not is_exemption(cell)] or ["0"]
        for parser in (parse_year_cell, _parse_method, self.parse_date_cell, self._parse_flag_or_amount):
            values = [value for cell in cells if (value := parser(cell)) is not None]
            if len(values) * 2 > len(cells):
                has_flags = any(self._parse_flag_or_amount(cell) is not None for cell in cells)
                if has_flags and self._club_year and parser in (_parse_method, self.parse_date_cell):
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
        if parser is _parse_method:
            shows_payment = is_about_payment and self._club_year is not None  # « Payé : chèque »
            return DuesColumn(
                index=index, read=_parse_method_cell, is_proof=True, is_method=True, shows_payment=shows_payment
            )
        if parser == self.parse_date_cell:
            return DuesColumn(index=index, read=parser, is_proof=True, shows_payment=True) if is_about_payment else None

        is_yes_or_no = sum(isinstance(value, bool) for value in values) * 2 > len(values)
        is_instalment = is_received and has_rank
        return DuesColumn(
            index=index,
            read=self._parse_instalment_cell if is_instalment else self._parse_payment_cell,
            is_proof=is_received or is_yes_or_no,
            shows_payment=is_about_payment or self._is_order_list,
            is_part=is_instalment,
        )

    def _classify_mixed_column(
        self, index: int, words: set[str], cells: Sequence[str], *, is_received: bool, is_of_dues: bool
    ) -> DuesColumn | None:
        """Classify a column in which no kind of value fills more than half of the cells."""
        value_types = (type(self._parse_payment_cell(cell)) for cell in cells)
        if is_of_dues and not is_received and any(kind in (Decimal, tuple) for kind in value_types):
            # There are a few amounts among remarks.
            return DuesColumn(index=index, read=self._parse_payment_cell, shows_payment=True)
        if not is_received or words & _METHOD_HEADERS:
            return None

        # In a payment status column each cell decides, and unrecognised words prove nothing.
        shows_payment = any(self._parse_payment_cell(cell) for cell in cells)
        return DuesColumn(index=index, read=self._parse_payment_cell, is_proof=True, shows_payment=shows_payment)

    def _detect_detail_column(
        self, index: int, header: str, cells: Sequence[str], *, is_next: bool
    ) -> DuesColumn | None:
        """Classify a column such as « Mode », « Date » or « Réduction » that follows a dues column."""
        words = set(split_header_words(header))
        if words & _DISCOUNT and words <= _DISCOUNT | _PRICES | _NEUTRAL | {"code"}:
            if any(map(self._parse_flag_or_amount, cells)):
                return DuesColumn(index=index, read=self._parse_flag_or_amount, is_discount=True)
            return None

        if words & _METHOD_HEADERS and words <= _NEUTRAL | _RECEIVED and any(map(_parse_method, cells)):
            return DuesColumn(index=index, read=_parse_method_cell, is_proof=True, is_method=True)

        if "acompte" in words and words <= _NEUTRAL | _PRICES | {"acompte"} and "date" not in words:
            return DuesColumn(
                index=index,
                read=self._parse_instalment_cell,
                is_proof=True,
                shows_payment=True,
                is_part=True,
                is_method=True,
            )

        return DuesColumn(index=index, read=self.parse_date_cell) if is_next and words in ({"date"}, {"le"}) else None

    def parse_date_cell(self, cell: str) -> date | None:
        """Parse a cell of a date column; « 12/09 » means the most recent such date."""
        return self.parse_payment_date(cell, is_whole=not _DAY_AND_MONTH.fullmatch(cell))

    def _parse_payment_cell(self, cell: str) -> object:
        """Parse a flag, amount, date or method, or a pair of them as in « chq 12/02 » or « payé le 12/02 »."""
        value = self._parse_flag_or_amount(cell)
        if value is not None:
            return value

        if match := _METHOD_AND_DATE.fullmatch(cell):
            method_or_flag = _parse_method(match["method"]) or self._parse_flag_or_amount(match["method"]) is True
            if method_or_flag:
                day = self.parse_payment_date(match["day"], is_whole=False)
                return (method_or_flag, day) if day else None

        other = self.parse_payment_date(cell) or _parse_method(cell) or _parse_flag_and_method(cell)
        if other is None and self._club_year is not None:
            return self.parse_date_cell(cell) or self._parse_amount_and_method(cell)
        return other

    def _parse_amount_and_method(self, cell: str) -> object:
        """Parse « 20 + 20 », or an amount with how and when it was paid: « 40 € chq », « payé 40 le 12/09 »."""
        parts = parse_written_amounts(cell)
        if len(parts) > 1 and all(is_payment_remark(part.words) for part in parts):
            return sum_cell(cell)

        match = _AMOUNT_AND_TEXT.fullmatch(_AMOUNT_REMARK.sub("", cell))
        if match is None:
            return None
        words = split_header_words(f"{match['before']} {match['after']}")
        text = " ".join(word for word in words if word not in ("en", "par", "le") and word not in _YES)
        amount = self._parse_flag_or_amount(match["amount"])
        method = _parse_method(text)
        if not isinstance(amount, Decimal) or (text and not method):
            return None

        day = self.parse_date_cell(match["day"]) if match["day"] else None
        return tuple(value for value in (amount, method, day) if value)

    def _parse_instalment_cell(self, cell: str) -> object:
        """Parse an instalment; a dash or « non » counts as zero."""
        value = self._parse_payment_cell(cell)
        return ZERO if value is False else value

    def _parse_under_method_header(self, method: PaymentMethod, cell: str) -> object:
        """Parse an amount, tick or cheque number in a column titled with a payment method."""
        if cell.isdecimal() and len(cell) > _MAX_AMOUNT_DIGITS:
            return method, _ChequeNumber(cell if method is PaymentMethod.CHEQUE else "")
        value = self._parse_flag_or_amount(cell)
        if value in (False, ZERO):
            return ZERO
        if isinstance(value, Decimal):
            return (method, value)
        return method

    def _parse_balance_cell(self, cell: str, *, is_settled: bool) -> Decimal | bool:
        """Parse the amount left to pay; True if it is unknown, zero for « Soldé : oui »."""
        value = self._parse_flag_or_amount(cell)
        if value is None:
            return True
        return ZERO if is_settled and value is True else value

    def parse_payment_date(self, cell: str, *, is_whole: bool = True) -> date | None:
        """Parse a date of the last ten years, or return None; « mars 2026 » means 1 March."""
        try:
            if _MONTH.fullmatch(cell):
                text = f"1 {cell}"
            elif self._has_month_first:
                text = swap_month_and_day(cell)
            else:
                text = cell
            day = parse_date(text, DateTense.PAST, self._today, require_year=is_whole)
        except UserError:
            return None
        return day if day > self._today.replace(year=self._today.year - _MAX_PAYMENT_AGE, day=1) else None

    def _parse_flag_or_amount(self, cell: str) -> Decimal | bool | None:
        word = normalize(cell).replace(" ", "_")
        if word in _YES or word in _NO:
            return word in _YES
        try:
            amount = parse_amount(_THOUSANDS.sub("", _ZEROS.sub("", cell)), self._currency)
        except UserError:
            return None
        return amount if amount >= 0 else None


def read_answered_status(index: int, cell: str, year: int, answers: ValueAnswers) -> ParsedDuesEntry:
    """Return what the user says that a cell means for the season that starts in ``year``; unpaid until then.

    Raises ``UserError`` for an unknown answer.
    """
    choice = read_choice(index, cell, PAYMENT_CHOICES, answers)
    check_answer(choice, PAYMENT_CHOICES)
    return ParsedDuesEntry(
        columns=(index,),
        year=year,
        is_paid=choice == _PAID,
        is_exempt=choice == _NOTHING_OWED,
        unknown_columns=(index,),
    )


def is_exemption(cell: str) -> bool:
    """Return whether a cell says that nothing is owed, as « offert » does."""
    return bool(_EXEMPT.fullmatch(normalize(cell)))


def is_payment_remark(words: str) -> bool:
    """Return whether the normalized words beside an amount only say how it was paid, unlike « doit » or « rejeté »."""
    neutral = _YES | _RECEIVED | _PAYMENT_REMARKS
    return all(word in neutral or word.removesuffix("s") in _METHODS for word in words.split())


def describe_means(entry: ParsedDuesEntry, text: str, *, is_means: bool = False) -> ParsedDuesEntry:
    """Give a payment the means that a text names, unless it has one. With ``is_means``, any name is taken."""
    if not text or entry.other_means or entry.method is not PaymentMethod.UNKNOWN:
        return entry

    value = _parse_method_cell(re.sub(r"(?<=[a-z])\d$", "", text))
    if isinstance(value, tuple):
        method, cheque_number = value
        return replace(entry, method=method, cheque_number=str(cheque_number))
    if isinstance(value, PaymentMethod):
        return replace(entry, method=value)
    if value and (is_means or find_common_means(text)):
        return replace(entry, other_means=text)
    return entry


def _return_value(value: object, _cell: str) -> object:
    return value


def _is_year(value: object) -> bool:
    """Return whether a parsed value is a year. Only a plain string is: a cheque number is a subclass of ``str``."""
    return type(value) is str


def _list_payment_indicators(group: Sequence[DuesColumn]) -> list[int]:
    """Return the positions of a year's columns that show a payment; those of methods only if there is no other."""
    showing = [column for column in group if column.shows_payment]
    preferred = [column for column in showing if not column.is_method]
    return [column.index for column in preferred or showing]


def _find_subject_column(headers: Sequence[str], lines: Sequence[Sequence[str]]) -> int | None:
    """Return the column that gives the purpose of each line of a cash journal (dues, a meal, a gift), or None."""
    for index, header in enumerate(headers):
        if normalize(header) in _SUBJECTS and any(_mentions_dues(cells[index]) for cells in lines):
            return index
    return None


def _read_first_price(group: Sequence[DuesColumn], cells: Sequence[str]) -> Decimal | None:
    """Return the first amount of a line that is neither a proof of payment, a balance nor a discount."""
    for column in group:
        if column.is_proof or column.is_balance or column.is_discount or not cells[column.index]:
            continue
        value = column.read(cells[column.index])
        if isinstance(value, Decimal):
            return value
    return None


def _promote_amounts_with_gaps(group: list[DuesColumn], lines: Sequence[Sequence[str]]) -> list[DuesColumn]:
    """Read « Cotisation » as money received if it is left blank for those who have not paid, as a price is not."""
    amounts = [column for column in group if column.shows_payment and not column.is_proof]
    proofs = [column for column in group if column.is_proof]
    if len(amounts) != 1 or not proofs or any(column.is_part or column.is_balance for column in group):
        return group
    (amount_column,) = amounts

    member_lines = [cells for cells in lines if sum(map(bool, cells)) > 2]
    for column in proofs:
        if not column.is_method and _has_flag_or_amount(column, member_lines):
            return group

    unproven = [cells[amount_column.index] for cells in member_lines if not any(cells[proof.index] for proof in proofs)]
    blank_count = sum(not (cell and amount_column.read(cell)) for cell in unproven)
    if not blank_count or blank_count * 2 < len(unproven):
        return group
    return [replace(column, is_proof=True) if column is amount_column else column for column in group]


def _has_flag_or_amount(column: DuesColumn, lines: Sequence[Sequence[str]]) -> bool:
    return any(isinstance(column.read(cells[column.index]), bool | Decimal) for cells in lines if cells[column.index])


def _select_proof_columns(columns: Sequence[DuesColumn]) -> list[DuesColumn]:
    """Return the columns in which a filled cell proves a payment."""
    proofs = [column for column in columns if column.is_proof]
    # How somebody pays proves nothing where another column says whether, when or how much.
    return [column for column in proofs if not column.is_method] or proofs


def _flatten_values(parsed: _ColumnValues) -> list[tuple[DuesColumn, object]]:
    """Return one entry per value: a cell such as « chq 12/02 » holds both a method and a date."""
    entries: list[tuple[DuesColumn, object]] = []
    for column, value in parsed:
        if type(value) is tuple:
            entries.extend((column, part) for part in value)
        else:
            entries.append((column, value))
    return entries


def _select_evidence(parsed: _ColumnValues, proofs: Sequence[DuesColumn]) -> _ColumnValues:
    """Return the values that describe the payment.

    Leaves out unreadable cells, balances, and amounts under a payment method when another column is the proof.
    """
    return [
        (column, value)
        for column, value in parsed
        if value is not None and not column.is_balance and (column in proofs or not _is_method_amount(column, value))
    ]


def _accept_partial_payment(
    cells: Sequence[str], evidence: _ColumnValues, proofs: Sequence[DuesColumn], amount: Decimal
) -> _ColumnValues:
    """Return the evidence with zero for « Payé : non » beside an amount received, where it means « not in full »."""
    denials = [column for column, value in evidence if value is False and normalize(cells[column.index]) in _NOT_YET]
    if denials and any(column in proofs and column.shows_payment and value == amount for column, value in evidence):
        return [(column, ZERO if column in denials else value) for column, value in evidence]
    return evidence


def _has_proof(evidence: _ColumnValues, proofs: Sequence[DuesColumn]) -> bool:
    return any(column in proofs for column, _value in evidence)


def _claims_payment(
    cells: Sequence[str], columns: Sequence[DuesColumn], evidence: _ColumnValues, proofs: Sequence[DuesColumn]
) -> bool:
    """Return whether a line fills the cells that a payment needs; another cell may still contradict them."""
    if proofs:
        return _has_proof(evidence, proofs)
    # Where other lines write a balance of zero, an empty balance does not mean that all was paid.
    has_balances = all(cells[column.index] for column in columns if column.has_zeros)
    return has_balances and any(column.shows_payment for column, _value in evidence)


def _compute_paid_amount(
    parsed: _ColumnValues, evidence: _ColumnValues, proofs: Sequence[DuesColumn]
) -> Decimal | None:
    """Return the amount paid, or ``None`` if the line gives no amount.

    Takes the sum of the instalments, else the largest amount received, else the amount asked less the balance.
    """
    amounts = [(column, value) for column, value in evidence if isinstance(value, Decimal)]
    instalments = [value for column, value in amounts if column.is_part]
    received = [sum(instalments, ZERO)] if instalments else [value for column, value in amounts if column in proofs]
    amount = max(received or [value for _column, value in amounts], default=None)

    prices = [value for column, value in amounts if not column.is_proof]
    if amount and prices and all(column.is_method for column in proofs):
        amount = min(amount, max(prices))  # the cheque paid a gift or a shirt too
    return amount if received else _deduct_balance(amount, parsed)


def _deduct_balance(price: Decimal | None, parsed: _ColumnValues) -> Decimal | None:
    """Subtract the balance still owed, if any, from a price; the result is zero if either figure is unknown."""
    balances = [value for column, value in parsed if column.is_balance and value not in (False, ZERO)]
    if not balances:
        return price
    return price - balances[0] if price is not None and isinstance(balances[0], Decimal) else ZERO


def _is_method_amount(column: DuesColumn, value: object) -> bool:
    return column.is_method and isinstance(value, Decimal)


def _parse_method_cell(cell: str) -> object:
    """Parse free text in a payment method column, such as « 3 chèques »; False if it means unpaid."""
    if normalize(cell).replace(" ", "_") in _NO or _OWED.search(normalize(cell)):
        return False
    if _PAID_BY_ANOTHER.match(normalize(cell)):
        return None

    words = split_header_words(cell)
    methods = {method for word in words if (method := _METHODS.get(word.removesuffix("s")))}
    is_plain = len(methods) == 1 and not {"vacances", "sport", "pass", "jeune"}.intersection(words)
    return _parse_method(cell) or (methods.pop() if is_plain else _OtherMeans(cell))


def _parse_flag_and_method(cell: str) -> tuple[bool, object] | None:
    """Parse text such as « payé par chèque » or « oui (espèces) » into (True, method)."""
    first, *others = split_header_words(cell) or ("",)
    method = _parse_method(" ".join(word for word in others if word not in ("en", "par")))
    return (True, method) if first in _YES and isinstance(method, PaymentMethod) else None


def _mentions_dues(subject: str) -> bool:
    return bool(((_DUES - _PRICES) | {"renouvellement"}).intersection(split_header_words(subject)))


def _parse_method(cell: str) -> PaymentMethod | tuple[PaymentMethod, _ChequeNumber] | None:
    if numbered := _CHEQUE.fullmatch(cell):
        return PaymentMethod.CHEQUE, _ChequeNumber(numbered["number"])
    return _METHODS.get(normalize(cell)) or _METHODS.get(normalize(cell).removesuffix("s"))
