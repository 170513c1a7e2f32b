"""Parse participants from a table: HelloAsso or Eventbrite export, form answers or spreadsheet."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, time
from decimal import Decimal
from itertools import combinations
from typing import NamedTuple

from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import join_details
from secretariat.core.money import Currency, check_amount
from secretariat.core.name_comparison import is_same_name
from secretariat.core.text_normalization import collapse_spaces, name_key, split_words
from secretariat.core.total_row_detection import is_likely_total
from secretariat.features.events.rules.participant_import.count_values import (
    COMPANION_CHOICES,
    PLACE_CHOICES,
    read_count,
)
from secretariat.features.events.rules.participant_import.deciding_values import (
    ANSWER_CHOICES,
    PARTICIPATION_CHOICES,
    Participation,
    build_flag_choices,
    is_paid_status,
    is_waiting_list,
)
from secretariat.features.events.rules.participant_import.fields import ParticipantColumn
from secretariat.features.events.rules.participant_import.participant_line import (
    TICKET_RANK_SEPARATOR,
    ParticipantLine,
    TicketOrderState,
    clean_participant_name,
    format_companion_name,
    is_summary_label,
    parse_email_or_note,
)
from secretariat.features.events.rules.participant_import.payment_values import METHODS_BY_WORD, PAID, PAYMENT_CHOICES
from secretariat.features.events.rules.participant_import.ticket_lines import (
    ORDER_MARK,
    apply_refund_lines,
    disambiguate_lines,
)
from secretariat.features.events.rules.tickets import ZERO, EventPrices
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.rules.name_parsing import detect_name_order, split_full_name
from secretariat.formats.cell_readers import detect_decimal_mark
from secretariat.formats.list_limits import check_name_lengths
from secretariat.formats.statements.cell_parsing import (
    DAY_FIRST,
    detect_date_order,
    parse_amount_cell,
    parse_date_cell,
)
from secretariat.formats.table_types import ParsedTable, Row
from secretariat.importing.values import ValueAnswers, ValueQuestion, list_value_questions, read_choice

MAX_PARTICIPANT_LINES = 20_000
_MAX_CELL_LENGTH = 200
_FIRST_YEAR = 1971  # spreadsheets write an earlier date for an empty one
_UNNAMED = "inforequested"  # what Eventbrite writes for the name of somebody whom the buyer did not name
_PAY_LATER = frozenset(("attente", "pending", "unpaid", "door", "invoice", "payer", "regler"))  # as a means of payment
_TIME = re.compile(
    r"[ T](?P<hour>[01]?\d|2[0-3])[:h](?P<minute>[0-5]\d)(?::(?P<second>[0-5]\d))? ?(?P<half>[ap]m)?", re.IGNORECASE
)
_ANSWER_COLUMNS = (ParticipantColumn.ATTENDS, ParticipantColumn.STATUS)
_FLAG_COLUMNS = (ParticipantColumn.REFUNDED, ParticipantColumn.CANCELLED, ParticipantColumn.WAITING)
_CHOICES_BY_COLUMN = {
    **{role: build_flag_choices(Participation(role.value)) for role in _FLAG_COLUMNS},
    ParticipantColumn.ATTENDS: ANSWER_CHOICES,
    ParticipantColumn.STATUS: PARTICIPATION_CHOICES,
    ParticipantColumn.PAID: PAYMENT_CHOICES,
    ParticipantColumn.QUANTITY: PLACE_CHOICES,
    ParticipantColumn.COMPANIONS: COMPANION_CHOICES,
}
_ORDER_STATES = {
    Participation.UNANSWERED: TicketOrderState.UNANSWERED,
    Participation.DECLINED: TicketOrderState.DECLINED,
    Participation.CANCELLED: TicketOrderState.CANCELLED,
    Participation.REFUNDED: TicketOrderState.REFUNDED,
}


class InvalidParticipantListError(UserError):
    """Raised for a table that cannot be read as a list of participants."""


class ParticipantTableContext(NamedTuple):
    """Hold the event's title and prices, the time in its zone, and the user's answers about unknown values."""

    title: str
    prices: EventPrices
    currency: Currency
    now: datetime
    answers: ValueAnswers


def parse_participant_table(
    table: ParsedTable, roles: Sequence[ParticipantColumn], context: ParticipantTableContext
) -> tuple[list[ParticipantLine], list[ValueQuestion]]:
    """Return one participant line per ticket, and the questions about unknown values, answered or not.

    ``roles`` gives the role of each column. Raises ``InvalidParticipantListError`` for more than
    ``MAX_PARTICIPANT_LINES`` rows or an unreadable amount.
    """
    if len(table.rows) > MAX_PARTICIPANT_LINES:
        raise InvalidParticipantListError(
            N_("This list has more than {count} lines. Check that it is for a single event."),
            count=MAX_PARTICIPANT_LINES,
        )

    reader = _ParticipantTableReader(table, roles, context)
    titles = {reader.get_cell(row, ParticipantColumn.EVENT) for row in table.rows} - {""}
    event_titles = {"", *_find_closest_titles(context.title, titles)}

    lines: list[ParticipantLine] = []
    event_rows = []
    for row in table.rows:
        if reader.is_footer(row):
            continue
        if reader.get_cell(row, ParticipantColumn.EVENT) in event_titles:
            event_rows.append(row)
            lines += reader.parse_row(row)
        else:
            lines += (replace(line, order=TicketOrderState.ELSEWHERE) for line in reader.parse_row(row))
    return disambiguate_lines(apply_refund_lines(lines)), reader.list_questions(event_rows)


class _ParticipantTableReader:
    """Read the rows of a table as participant lines. Rows are parsed in order, since companions follow their host."""

    def __init__(
        self, table: ParsedTable, roles: Sequence[ParticipantColumn], context: ParticipantTableContext
    ) -> None:
        self._headers = table.headers
        self._currency = context.currency
        self._now = context.now
        self._answers = context.answers
        prices = context.prices
        self._prices = {prices.member, prices.guest, *(ticket_type.price for ticket_type in prices.ticket_types)}

        # Of several columns with the same role, the first is read.
        self._index_by_role = {role: index for index, role in reversed(list(enumerate(roles)))}
        self._question_columns = [index for index, role in enumerate(roles) if role is ParticipantColumn.QUESTION]
        name_roles = (ParticipantColumn.NAME, ParticipantColumn.LAST_NAME, ParticipantColumn.FIRST_NAME)
        check_name_lengths(table, (index for index, role in enumerate(roles) if role in name_roles))
        self._fee_columns = [index for index, role in enumerate(roles) if role is ParticipantColumn.FEES]
        self._counts_places = ParticipantColumn.QUANTITY in roles or ParticipantColumn.COMPANIONS in roles

        # The column « Montant Déjeuner » holds the price of the option « Déjeuner ».
        question_indexes = {split_words(table.headers[index]): index for index in self._question_columns}
        self._question_by_price_column = {
            index: question_indexes.get(split_words(table.headers[index])[1:], index)
            for index, role in enumerate(roles)
            if role is ParticipantColumn.OPTION_AMOUNT
        }

        def collect_cells(*wanted_roles: ParticipantColumn) -> list[str]:
            cells = (self.get_cell(row, role) for role in wanted_roles for row in table.rows)
            return [cell for cell in cells if cell]

        # What can only be told from whole columns.
        self._decimal_mark = detect_decimal_mark(collect_cells(ParticipantColumn.AMOUNT, ParticipantColumn.PAID))
        self._date_order = detect_date_order(collect_cells(ParticipantColumn.DAY), is_french=True) or DAY_FIRST
        self._has_orders = ParticipantColumn.ORDER in self._index_by_role
        self._answer_columns = [role for role in _ANSWER_COLUMNS if collect_cells(role)]
        self._has_attendance = any(Participation.CAME in self._read_meanings(row) for row in table.rows)
        name_index = self._index_by_role.get(ParticipantColumn.NAME)
        self._name_order = detect_name_order(
            collect_cells(ParticipantColumn.NAME, ParticipantColumn.LAST_NAME),
            "" if name_index is None else table.headers[name_index],
        )
        self._rows_per_order = Counter(collect_cells(ParticipantColumn.ORDER))

        # What earlier rows have shown: the first name in each order, and the number of companions of each person.
        self._buyers: dict[str, str] = {}
        self._companions: Counter[str] = Counter()

    def get_cell(self, row: Row, role: ParticipantColumn) -> str:
        """Return the cleaned text of the row's cell for a role; empty if no column has that role."""
        if role not in self._index_by_role:
            return ""
        return collapse_spaces(row.cells[self._index_by_role[role]])[:_MAX_CELL_LENGTH]

    def is_footer(self, row: Row) -> bool:
        """Return whether a row holds totals rather than a participant."""
        cells = (
            self.get_cell(row, role)
            for role in (ParticipantColumn.NAME, ParticipantColumn.FIRST_NAME, ParticipantColumn.LAST_NAME)
        )
        name = " ".join(cell for cell in cells if any(map(str.isalpha, cell)))

        row_text = " ".join(row.cells)
        has_amount = any(self.get_cell(row, role) for role in (ParticipantColumn.AMOUNT, ParticipantColumn.PAID))
        return "@" not in row_text and (is_summary_label(name or row_text) or (has_amount and is_likely_total(name)))

    def list_questions(self, rows: Sequence[Row]) -> list[ValueQuestion]:
        """Return a question for each value of these rows that decides something and is not understood."""
        cells_by_role: defaultdict[ParticipantColumn, list[str]] = defaultdict(list)
        for row in rows:
            for role, cell in self._get_deciding_cells(row).items():
                cells_by_role[role].append(cell)

        questions = []
        for role, cells in cells_by_role.items():
            index = self._index_by_role[role]
            questions += list_value_questions(index, self._headers[index], cells, _CHOICES_BY_COLUMN[role])
        return questions

    def _get_deciding_cells(self, row: Row) -> dict[ParticipantColumn, str]:
        """Return the cells of a row that are read as a choice, which numbers and amounts are not.

        An empty answer is one of them when other rows have an answer.
        """
        cells = {role: cell for role in _CHOICES_BY_COLUMN if (cell := self.get_cell(row, role))}
        if self._answer_columns and cells.keys().isdisjoint(_ANSWER_COLUMNS):
            cells[self._answer_columns[0]] = ""

        for role in (ParticipantColumn.QUANTITY, ParticipantColumn.COMPANIONS):
            if read_count(cells.get(role, "")) is not None:
                del cells[role]
        if self._read_cents(cells.get(ParticipantColumn.PAID, "")) is not None:
            cells.pop(ParticipantColumn.PAID, None)
        return cells

    def _read_choices(self, row: Row) -> dict[ParticipantColumn, str | None]:
        """Return the choice key of each deciding cell of a row; None for a value that has to be asked about."""
        return {role: self._read_choice(role, cell) for role, cell in self._get_deciding_cells(row).items()}

    def _read_choice(self, role: ParticipantColumn, cell: str) -> str | None:
        choices = _CHOICES_BY_COLUMN[role]
        key = read_choice(self._index_by_role[role], cell, choices, self._answers)
        # An answer may date from before the user gave the column another field.
        return key if any(choice.key == key for choice in choices) else None

    def _read_meanings(self, row: Row) -> set[Participation]:
        choices = self._read_choices(row)
        meanings = {Participation(key) for role in _ANSWER_COLUMNS if (key := choices.get(role))}
        meanings |= {Participation(role.value) for role in _FLAG_COLUMNS if choices.get(role) == role.value}
        if is_waiting_list(self.get_cell(row, ParticipantColumn.TARIFF)):
            meanings.add(Participation.WAITING)

        # In a form, « présent » is a promise; as the status of a ticket, it is a fact.
        if self._has_orders and name_key(self.get_cell(row, ParticipantColumn.STATUS)).startswith("present"):
            meanings.add(Participation.CAME)
        return meanings

    def parse_row(self, row: Row) -> Iterator[ParticipantLine]:
        """Yield the participant of a row, then a companion for each extra ticket."""
        line = self._parse_line(row)
        if name_key(line.name) in (_UNNAMED, _UNNAMED * 2):  # in one name column, or in both
            line = self._build_companion(line, self._buyers.get(line.reference, line.reference))
        self._buyers.setdefault(line.reference, line.name)
        if not self._has_orders:  # a second answer names the same companions as the first
            self._companions.pop(line.name, None)

        count = max(1, self._count_places(row))
        share = line.amount
        if line.amount is not None and ParticipantColumn.AMOUNT not in self._index_by_role:
            # The amount paid covers all the tickets. The first one takes what rounding leaves over.
            smallest_unit = Decimal(1).scaleb(-self._currency.decimals)
            share = (line.amount / count).quantize(smallest_unit, "ROUND_DOWN")
            line = replace(line, amount=line.amount - share * (count - 1))
        yield line

        for rank in range(1, count):
            ticket = f"{line.ticket}{TICKET_RANK_SEPARATOR}{rank}" if line.ticket else ""
            extra_line = replace(line, id=f"{line.id}+{rank}", ticket=ticket, amount=share, extras={}, discount=ZERO)
            yield replace(self._build_companion(extra_line, line.name), options={})

    def _count_places(self, row: Row) -> int:
        # If each ticket of an order has its own row, the quantity is that of the whole order.
        is_listed = (
            ParticipantColumn.TICKET in self._index_by_role
            and self._rows_per_order[self.get_cell(row, ParticipantColumn.ORDER)] > 1
        )
        if is_listed:
            return 1

        places = self._read_count(row, ParticipantColumn.QUANTITY)
        if places is not None:
            return places
        return 1 + (self._read_count(row, ParticipantColumn.COMPANIONS) or 0)

    def _read_count(self, row: Row, role: ParticipantColumn) -> int | None:
        cell = self.get_cell(row, role)
        if not cell or read_count(cell) is not None:
            return read_count(cell)
        return read_count(self._read_choices(row)[role] or "")

    def _subtract_fees(self, row: Row, paid: Decimal) -> Decimal:
        """Subtract the site's fees if that leaves one of the event's prices, or else a round amount.

        This is a guess, because exports do not state who bore the fees.
        """
        fees = [self._parse_amount(row, index) or ZERO for index in self._fee_columns]
        # The buyer may have borne no fee, two of them, or one.
        deductions = [ZERO, *(first + second for first, second in combinations(fees, 2)), *fees]
        nets = [paid - deduction for deduction in deductions if deduction < paid]

        for net in nets:
            if net / max(1, self._count_places(row)) in self._prices:
                return net
        return next((net for net in nets if net % 1 == 0), paid)

    def _build_companion(self, line: ParticipantLine, name: str) -> ParticipantLine:
        self._companions[name] += 1
        placeholder_name = format_companion_name(name, self._companions[name])
        return replace(
            line, name=placeholder_name, last_name="", member_number="", is_companion=True, is_payers_email=True
        )

    def _parse_line(self, row: Row) -> ParticipantLine:
        def cell(role: ParticipantColumn) -> str:
            return self.get_cell(row, role)

        payer = f"{cell(ParticipantColumn.PAYER_FIRST_NAME)} {cell(ParticipantColumn.PAYER_LAST_NAME)}".strip()
        name, last_name = self._read_name(row, payer)
        own_email = cell(ParticipantColumn.EMAIL) if name_key(cell(ParticipantColumn.EMAIL)) != _UNNAMED else ""
        email, unusable = parse_email_or_note(own_email or cell(ParticipantColumn.PAYER_EMAIL))

        amount = self._read_price(row)
        is_refund = self._is_refund(row)
        method, is_online = self._read_payment_method(row)

        choices = self._read_choices(row)
        meanings = self._read_meanings(row)
        meaning = max(meanings, key=list(Participation).index, default=Participation.COMING)
        if None in choices.values():
            order = TicketOrderState.UNCLEAR
        elif is_refund:
            order = TicketOrderState.REFUNDED
        elif not (meanings or self._has_orders or self._count_places(row)):  # an answer of « 0 places »
            order = TicketOrderState.DECLINED
        else:
            order = _ORDER_STATES.get(meaning, TicketOrderState.STANDS)

        is_marked_paid = self._is_marked_paid(row, choices)
        is_disputed = Participation.DISPUTED in meanings
        is_owed = is_disputed or Participation.UNPAID in meanings

        return ParticipantLine(
            id=str(row.line),
            number=row.line,
            name=name,
            last_name=last_name,
            email=email,
            organisation=cell(ParticipantColumn.ORGANISATION),
            payer_email=cell(ParticipantColumn.PAYER_EMAIL) or email,
            payer_name=payer,
            member_number=cell(ParticipantColumn.MEMBER_NUMBER),
            counts_places=self._counts_places,
            is_payers_email=not own_email and bool(payer) and not is_same_name(payer, name),
            note=self._read_note(row, unusable, is_disputed=is_disputed),
            ticket=self._read_ticket(row),
            reference=cell(ParticipantColumn.ORDER),
            ordered_at=self._parse_time(cell(ParticipantColumn.DAY)),
            status=join_details(*map(cell, _ANSWER_COLUMNS)),
            ticket_type=cell(ParticipantColumn.TARIFF),
            amount=amount,
            is_final_price=self._has_orders and self._is_final_price(row),
            order=order,
            is_waiting=meaning is Participation.WAITING,
            is_given_back=is_refund,
            extras=self._read_extras(row, is_refund=is_refund),
            discount=self._parse_amount(row, self._index_by_role.get(ParticipantColumn.DISCOUNT)) or ZERO,
            is_paid=amount is not None and not is_owed and (is_marked_paid or self._has_payment(row)),
            is_settled=amount is None and is_marked_paid,
            method=method,
            is_online=is_online,
            options=self._read_options(row),
            came=Participation.CAME in meanings if self._has_attendance else None,
        )

    def _is_marked_paid(self, row: Row, choices: Mapping[ParticipantColumn, str | None]) -> bool:
        """Return whether the column of payments says so or, if it is empty, the answer or the status."""
        if self.get_cell(row, ParticipantColumn.PAID):
            return choices.get(ParticipantColumn.PAID) == PAID.key
        return any(is_paid_status(self.get_cell(row, role)) for role in _ANSWER_COLUMNS)

    def _read_options(self, row: Row) -> dict[str, str]:
        """Return the row's answers to the questions of the form, by question."""
        return {
            self._get_question(index): collapse_spaces(row.cells[index])[:_MAX_CELL_LENGTH]
            for index in self._question_columns
            if row.cells[index]
        }

    def _read_ticket(self, row: Row) -> str:
        """Return the ticket number, else the order number followed by ``ORDER_MARK``."""
        if ticket := self.get_cell(row, ParticipantColumn.TICKET):
            return ticket
        order = self.get_cell(row, ParticipantColumn.ORDER)
        return order + ORDER_MARK if order else ""

    def _read_note(self, row: Row, unusable_email: str, *, is_disputed: bool) -> str:
        """Return the row's note, with an unusable e-mail and a partial or disputed status."""
        parts = [self.get_cell(row, ParticipantColumn.NOTE), unusable_email]
        status = self.get_cell(row, ParticipantColumn.STATUS)
        if is_disputed or any(word.startswith(("partiel", "partial")) for word in split_words(status)):
            parts.append(status)
        return join_details(*parts)

    def _parse_time(self, cell: str) -> datetime | None:
        """Return the time of an answer or an order; a day without a year, such as « 16.12 », is the last such day."""
        try:
            day = parse_date_cell(cell, self._date_order) or parse_date(cell, DateTense.PAST, self._now.date())
        except UserError:
            return None
        if day.year < _FIRST_YEAR:
            return None
        return datetime.combine(day, _parse_time_of_day(cell), self._now.tzinfo)

    def _is_final_price(self, row: Row) -> bool:
        """Return whether the row gives only what was paid, or has a promo code without its amount."""
        if self.get_cell(row, ParticipantColumn.DISCOUNT):
            return False
        return bool(
            self.get_cell(row, ParticipantColumn.PROMO_CODE) or not self.get_cell(row, ParticipantColumn.AMOUNT)
        )

    def _read_name(self, row: Row, payer: str) -> tuple[str, str]:
        """Return the full name and the last name of the attendee, or of the payer if the row names no attendee."""
        first = self.get_cell(row, ParticipantColumn.FIRST_NAME)
        last = self.get_cell(row, ParticipantColumn.LAST_NAME)
        if not (first and last):
            full_name = self.get_cell(row, ParticipantColumn.NAME) or last or first
            parts = split_full_name(full_name, self._name_order) if full_name else split_full_name(payer)
            first = parts.first_name
            last = parts.last_name
        name = clean_participant_name(f"{first} {last}") if any(map(str.isalpha, first + last)) else ""
        return name, clean_participant_name(last)

    def _read_price(self, row: Row) -> Decimal | None:
        """Return the amount of a row, else what was paid less the buyer's fees, else ``None``."""
        price = self._parse_amount(row, self._index_by_role.get(ParticipantColumn.AMOUNT))
        # In a hand-made list, the « Payé » column may hold « oui » instead of an amount.
        if price is None and self._read_cents(self.get_cell(row, ParticipantColumn.PAID)) is not None:
            paid = self._parse_amount(row, self._index_by_role.get(ParticipantColumn.PAID))
            return None if paid is None else self._subtract_fees(row, paid)
        return price

    def _is_refund(self, row: Row) -> bool:
        return any(
            self._has_minus(row, self._index_by_role[column])
            for column in (ParticipantColumn.AMOUNT, ParticipantColumn.PAID)
            if column in self._index_by_role
        )

    def _read_payment_method(self, row: Row) -> tuple[PaymentMethod, bool]:
        """Return the payment method, and whether the payment was made online."""
        text = f"{self.get_cell(row, ParticipantColumn.METHOD)} {self.get_cell(row, ParticipantColumn.PAID)}"
        method = next((METHODS_BY_WORD[word] for word in split_words(text) if word in METHODS_BY_WORD), None)
        status = self.get_cell(row, ParticipantColumn.STATUS)
        is_offline = "hors" in split_words(status)  # « Hors ligne »
        is_online = self._has_orders and method in (None, PaymentMethod.CARD) and not is_offline
        if method is None:
            method = PaymentMethod.CARD if is_online else PaymentMethod.UNKNOWN
        return method, is_online

    def _has_payment(self, row: Row) -> bool:
        """Return whether a row gives an amount paid, or is the order of a ticketing site that is not to pay later."""
        if not _PAY_LATER.isdisjoint(split_words(self.get_cell(row, ParticipantColumn.METHOD))):
            return False
        paid_text = self.get_cell(row, ParticipantColumn.PAID)
        if not paid_text:
            return self._has_orders
        cents = self._read_cents(paid_text)
        return bool(cents) or (cents == 0 and not self.get_cell(row, ParticipantColumn.AMOUNT))

    def _read_extras(self, row: Row, *, is_refund: bool) -> dict[str, Decimal]:
        """Return the prices of the paid options by title; on a refund they are all positive."""
        extras = {}
        for price_index, title_index in self._question_by_price_column.items():
            if price := self._parse_amount(row, price_index):
                is_negative = self._has_minus(row, price_index) and not is_refund
                extras[self._get_question(title_index)] = -price if is_negative else price
        return extras

    def _get_question(self, index: int) -> str:
        return collapse_spaces(self._headers[index]).removeprefix("Champ additionnel:").strip()[:_MAX_CELL_LENGTH]

    def _has_minus(self, row: Row, index: int) -> bool:
        return bool(row.cells[index]) and (parse_amount_cell(row.cells[index], self._decimal_mark) or 0) < 0

    def _read_cents(self, cell: str) -> int | None:
        """Return the amount in a cell in hundredths; None if the cell is empty or holds something else."""
        return 0 if split_words(cell) in (("gratuit",), ("free",)) else parse_amount_cell(cell, self._decimal_mark)

    def _parse_amount(self, row: Row, index: int | None) -> Decimal | None:
        """Return the amount in a cell without its sign. Raises ``InvalidParticipantListError`` if it is not one."""
        if index is None or not row.cells[index]:
            return None

        cell = row.cells[index]
        cents = self._read_cents(cell) if split_words(cell) else 0
        try:
            if cents is not None:
                return check_amount(abs(Decimal(cents).scaleb(-2)), self._currency)
        except UserError:
            pass
        raise InvalidParticipantListError(
            N_("Line {line}: “{text}” in the column “{column}” is not an amount. Correct it, or ignore this column."),
            line=row.line,
            text=cell[:40],
            column=self._headers[index],
        )


def _parse_time_of_day(cell: str) -> time:
    """Return the time that follows the date in a cell, or midnight."""
    match = _TIME.search(cell)
    if match is None:
        return time()

    hour = int(match["hour"])
    if match["half"]:
        hour %= 12
        if match["half"].lower() == "pm":
            hour += 12
    return time(hour, int(match["minute"]), int(match["second"] or 0))


def _find_closest_titles(title: str, titles: set[str]) -> set[str]:
    """Return the event titles of the file that share the most words with ``title``."""
    shared = {name: len(set(split_words(name)) & set(split_words(title))) for name in titles}
    return {name for name, count in shared.items() if count == max(shared.values())}
