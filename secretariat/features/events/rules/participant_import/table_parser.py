"""Parse participants from a table: HelloAsso or Eventbrite export, form answers or spreadsheet."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, time
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import join_details
from secretariat.core.money import Currency, check_amount
from secretariat.core.name_comparison import NamesakeGroups, is_same_name
from secretariat.core.text_normalization import collapse_spaces, name_key, split_words
from secretariat.features.events.rules.participant_import.count_values import (
    COMPANION_CHOICES,
    PLACE_CHOICES,
    find_count,
    split_companions,
)
from secretariat.features.events.rules.participant_import.deciding_values import (
    ANSWER_CHOICES,
    PARTICIPATION_CHOICES,
    Participation,
    build_flag_choices,
    is_paid_status,
    is_waiting_list,
)
from secretariat.features.events.rules.participant_import.fields import COUNT_COLUMNS, ParticipantColumn
from secretariat.features.events.rules.participant_import.figure_titles import are_ticks
from secretariat.features.events.rules.participant_import.layout import ParticipantLayout
from secretariat.features.events.rules.participant_import.participant_line import (
    TICKET_RANK_SEPARATOR,
    ListedSum,
    ParticipantLine,
    TicketOrderState,
    clean_participant_name,
    format_companion_name,
    parse_email_or_note,
)
from secretariat.features.events.rules.participant_import.payment_values import (
    BALANCE_CHOICES,
    PAID,
    PAYMENT_CHOICES,
    find_methods,
    find_titled_method,
)
from secretariat.features.events.rules.participant_import.place_columns import is_group_title
from secretariat.features.events.rules.participant_import.row_shares import split_amount
from secretariat.features.events.rules.participant_import.ticket_lines import (
    ORDER_MARK,
    apply_refund_lines,
    disambiguate_lines,
)
from secretariat.features.events.rules.tickets import ZERO, EventPrices, ParticipantPriceCategory
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.rules.name_parsing import detect_name_order, split_full_name
from secretariat.formats.cell_readers import detect_decimal_mark, read_amount, read_date
from secretariat.formats.statements.cell_parsing import DAY_FIRST, detect_date_order
from secretariat.formats.table_types import Row
from secretariat.importing.cells import is_yes_no
from secretariat.importing.values import ValueAnswers, ValueQuestion, list_value_questions, read_choice

_MAX_CELL_LENGTH = 200
_FIRST_YEAR = 1971  # spreadsheets write an earlier date for an empty one
_UNNAMED = "inforequested"  # what Eventbrite writes for the name of somebody whom the buyer did not name
_PAY_LATER = frozenset(("attente", "pending", "unpaid", "door", "invoice", "payer", "regler"))  # as a means of payment
_TIME = re.compile(
    r"[ T](?P<hour>[01]?\d|2[0-3])[:h](?P<minute>[0-5]\d)(?::(?P<second>[0-5]\d))? ?(?P<half>[ap]m)?", re.IGNORECASE
)
_ANSWER_COLUMNS = (ParticipantColumn.ATTENDS, ParticipantColumn.STATUS)
_PRICE_COLUMNS = (ParticipantColumn.AMOUNT, ParticipantColumn.TOTAL, ParticipantColumn.PAID)
_DATE_COLUMNS = (ParticipantColumn.DAY, ParticipantColumn.PAID_ON)
_FLAG_COLUMNS = (ParticipantColumn.REFUNDED, ParticipantColumn.CANCELLED, ParticipantColumn.WAITING)
_CHOICES_BY_COLUMN = {
    **{role: build_flag_choices(Participation(role.value)) for role in _FLAG_COLUMNS},
    ParticipantColumn.ATTENDS: ANSWER_CHOICES,
    ParticipantColumn.STATUS: PARTICIPATION_CHOICES,
    ParticipantColumn.PAID: PAYMENT_CHOICES,
    ParticipantColumn.PAID_ON: PAYMENT_CHOICES,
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


class _ListedPlace(NamedTuple):
    ticket_type: str
    unpriced_column: int | None = None


def parse_participant_table(
    layout: ParticipantLayout, context: ParticipantTableContext
) -> tuple[list[ParticipantLine], list[ValueQuestion]]:
    """Return one participant line per place, and the questions about unknown values, answered or not.

    Raises ``InvalidParticipantListError`` for an unreadable amount.
    """
    reader = _ParticipantTableReader(layout, context)
    titles = {reader.get_cell(row, ParticipantColumn.EVENT) for row in layout.rows} - {""}
    event_titles = {"", *_find_closest_titles(context.title, titles)}

    lines: list[ParticipantLine] = []
    event_rows = []
    for row in layout.rows:
        if reader.get_cell(row, ParticipantColumn.EVENT) in event_titles:
            event_rows.append(row)
            lines += reader.parse_row(row)
        else:
            lines += (replace(line, order=TicketOrderState.ELSEWHERE) for line in reader.parse_row(row))
    return disambiguate_lines(apply_refund_lines(lines)), reader.list_questions(event_rows)


class _ParticipantTableReader:
    """Read the rows of a table as participant lines. Rows are parsed in order, since companions follow their host."""

    def __init__(self, layout: ParticipantLayout, context: ParticipantTableContext) -> None:
        self._headers = headers = layout.table.headers
        self._roles = roles = layout.roles
        self._currency = context.currency
        self._now = context.now
        self._answers = context.answers

        # The columns of one sum or count are added up. Of several others with the same role, the first is read.
        self._indexes: defaultdict[ParticipantColumn, list[int]] = defaultdict(list)
        for index, role in enumerate(roles):
            self._indexes[role].append(index)
        self._deciding_indexes = [index for index, role in enumerate(roles) if role in _CHOICES_BY_COLUMN]
        self._paid_amount_indexes = [
            index
            for index in self._indexes[ParticipantColumn.PAID]
            if not are_ticks(row.cells[index] for row in layout.rows)
        ]
        self._titled_methods = {
            index: find_titled_method(headers[index]) for index in self._indexes[ParticipantColumn.PAID]
        }
        self._ticket_types = layout.ticket_types

        # The person named takes the first place, which is not a child's if the row has another.
        def rank_count(index: int) -> tuple[bool, bool, Decimal]:
            name = layout.ticket_types.get(index)
            return name is None, bool(name), -context.prices.get_base_price(ParticipantPriceCategory.GUEST, name or "")

        self._count_indexes = [index for role in COUNT_COLUMNS for index in sorted(self._indexes[role], key=rank_count)]
        self._unpriced_indexes = {
            index
            for index in self._count_indexes
            if index not in layout.ticket_types
            if len(self._count_indexes) > 1 or is_group_title(headers[index], context.prices)
        }

        # The column « Montant Déjeuner » holds the price of the option « Déjeuner ».
        question_indexes = {split_words(headers[index]): index for index in self._indexes[ParticipantColumn.QUESTION]}
        self._question_by_price_column = {
            index: question_indexes.get(split_words(headers[index])[1:], index)
            for index in self._indexes[ParticipantColumn.OPTION_AMOUNT]
        }

        def collect_cells(*wanted_roles: ParticipantColumn) -> list[str]:
            indexes = [index for role in wanted_roles for index in self._indexes[role]]
            return [cell for index in indexes for row in layout.rows if (cell := _read_cell(row, index))]

        # What can only be told from whole columns.
        self._decimal_mark = detect_decimal_mark(collect_cells(*_PRICE_COLUMNS))
        date_order = detect_date_order(collect_cells(*_DATE_COLUMNS), is_french=True) or DAY_FIRST
        self._is_month_first = date_order != DAY_FIRST
        paid_cells = (row.cells[index] for index in self._paid_amount_indexes for row in layout.rows)
        self._has_paid_amounts = any(map(self._find_amount, paid_cells))
        self._has_orders = ParticipantColumn.ORDER in roles
        self._answer_indexes = [self._indexes[role][0] for role in _ANSWER_COLUMNS if collect_cells(role)]
        self._has_attendance = any(
            Participation.CAME in self._read_meanings(row, self._read_choices(row)) for row in layout.rows
        )
        self._name_order = detect_name_order(
            collect_cells(ParticipantColumn.NAME, ParticipantColumn.LAST_NAME),
            next((headers[index] for index in self._indexes[ParticipantColumn.NAME]), ""),
        )
        self._rows_by_name = NamesakeGroups[Row]()
        if ParticipantColumn.COMPANIONS in roles:
            for row in layout.rows:
                self._rows_by_name[self._read_name(row, "")[0]].append(row)
        self._rows_per_order = Counter(collect_cells(ParticipantColumn.ORDER))

        # What earlier rows have shown: the first name in each order, and the number of companions of each person.
        self._buyers: dict[str, str] = {}
        self._companions: Counter[str] = Counter()

    def get_cell(self, row: Row, role: ParticipantColumn) -> str:
        """Return the cleaned text of the row's cell for a role; empty if no column has that role."""
        indexes = self._indexes[role]
        return _read_cell(row, indexes[0]) if indexes else ""

    def list_questions(self, rows: Sequence[Row]) -> list[ValueQuestion]:
        """Return a question for each value of these rows that decides something and is not understood."""
        cells_by_index: defaultdict[int, list[str]] = defaultdict(list)
        for row in rows:
            for index, cell in self._get_deciding_cells(row).items():
                cells_by_index[index].append(cell)

        questions = []
        for index, cells in sorted(cells_by_index.items()):
            questions += list_value_questions(
                index, self._headers[index], cells, _CHOICES_BY_COLUMN.get(self._roles[index], BALANCE_CHOICES)
            )
        return questions

    def _get_deciding_cells(self, row: Row) -> dict[int, str]:
        """Return by column the cells of a row that are read as a choice, which numbers and amounts are not.

        An empty answer is one of them when other rows have an answer.
        """
        # In a list that gives what each has paid, a date without its amount may be that of a promise.
        paid_cells = (row.cells[index] for index in self._indexes[ParticipantColumn.PAID])
        lacks_amount = self._has_paid_amounts and not any(paid_cells)

        cells = {}
        for index in self._deciding_indexes:
            cell = _read_cell(row, index)
            is_count = index in self._count_indexes and (cell == "-" or find_count(cell) is not None)
            is_amount = index in self._paid_amount_indexes and self._find_amount(cell) is not None
            is_named = self._roles[index] is ParticipantColumn.COMPANIONS and bool(split_companions(cell))
            is_day = self._roles[index] is ParticipantColumn.PAID_ON and self._find_payment_day(cell) is not None
            if cell and not (is_count or is_amount or is_named or (is_day and not lacks_amount)):
                cells[index] = cell

        # An empty balance may be nothing left, or nothing paid.
        if ParticipantColumn.PAID not in self._roles:
            cells |= {index: "" for index in self._indexes[ParticipantColumn.BALANCE] if not row.cells[index]}
        if self._answer_indexes and cells.keys().isdisjoint(self._answer_indexes):
            cells[self._answer_indexes[0]] = ""
        return cells

    def _read_choices(self, row: Row) -> dict[int, str | None]:
        """Return the choice key of each deciding cell of a row; None for a value that has to be asked about."""
        keys = {}
        for index, cell in self._get_deciding_cells(row).items():
            choices = _CHOICES_BY_COLUMN.get(self._roles[index], BALANCE_CHOICES)
            key = read_choice(index, cell, choices, self._answers)
            # An answer may date from before the user gave the column another field.
            keys[index] = key if any(choice.key == key for choice in choices) else None
        return keys

    def _read_meanings(self, row: Row, choices: Mapping[int, str | None]) -> set[Participation]:
        meanings = set()
        for index, key in choices.items():
            role = self._roles[index]
            if key and (role in _ANSWER_COLUMNS or (role in _FLAG_COLUMNS and key == role.value)):
                meanings.add(Participation(key))
        if is_waiting_list(self.get_cell(row, ParticipantColumn.TARIFF)):
            meanings.add(Participation.WAITING)

        # In a form, « présent » is a promise; as the status of a ticket, it is a fact.
        if self._has_orders and name_key(self.get_cell(row, ParticipantColumn.STATUS)).startswith("present"):
            meanings.add(Participation.CAME)
        return meanings

    def parse_row(self, row: Row) -> Iterator[ParticipantLine]:
        """Yield the participant of a row, then a companion for each extra place."""
        choices = self._read_choices(row)
        places = self._list_places(row, choices)
        line = self._parse_line(row, choices, places)
        if name_key(line.name) in (_UNNAMED, _UNNAMED * 2):  # in one name column, or in both
            line = self._build_companion(line, self._buyers.get(line.reference, line.reference))
        self._buyers.setdefault(line.reference, line.name)
        if not self._has_orders:  # a second answer names the same companions as the first
            self._companions.pop(line.name or line.email, None)

        if len(places) < 2 or (line.is_given_back and not line.ticket):
            yield line
            return

        amounts = [line.amount] * len(places)
        if line.amount is not None and not self.get_cell(row, ParticipantColumn.AMOUNT):  # it covers all the tickets
            amounts = [*split_amount(line.amount, [ZERO] * len(places), self._currency.decimals)]
        yield replace(line, amount=amounts[0])

        shared = replace(line, total=None, received=None, balance=None, extras={}, options={}, discount=ZERO)
        names = iter(self._list_companion_names(row, choices))
        for rank in range(1, len(places)):
            ticket = f"{line.ticket}{TICKET_RANK_SEPARATOR}{rank}" if line.ticket else ""
            place = replace(
                shared,
                id=f"{line.id}+{rank}",
                ticket=ticket,
                amount=amounts[rank],
                ticket_type=places[rank].ticket_type,
                unpriced_column=places[rank].unpriced_column,
            )
            place = replace(place, note=join_details(next(names, ""), line.note))
            yield self._build_companion(place, line.name or line.email) if line.name or line.email else place

    def _list_places(self, row: Row, choices: Mapping[int, str | None]) -> list[_ListedPlace]:
        """Return the places of a row, first that of the person named."""
        own_type = self.get_cell(row, ParticipantColumn.TARIFF)
        # If each ticket of an order has its own row, the quantity is that of the whole order.
        order_size = self._rows_per_order[self.get_cell(row, ParticipantColumn.ORDER)]
        if ParticipantColumn.TICKET in self._roles and order_size > 1:
            return [_ListedPlace(own_type)]

        places = []
        is_counted = False
        for index in self._count_indexes:
            count = find_count(choices.get(index) or _read_cell(row, index))
            if count is None and self._roles[index] is ParticipantColumn.COMPANIONS:
                count = len(self._find_companions(_read_cell(row, index)))
            if count is not None:
                unpriced_column = index if index in self._unpriced_indexes else None
                places += [_ListedPlace(self._ticket_types.get(index) or own_type, unpriced_column)] * count
                is_counted = is_counted or self._roles[index] is ParticipantColumn.QUANTITY
        return places if is_counted else [_ListedPlace(own_type), *places]

    def _find_companions(self, cell: str) -> list[str]:
        """Return the people named in a cell who have no row of their own."""
        return [name for name in split_companions(cell) if not self._rows_by_name[name]]

    def _list_companion_names(self, row: Row, choices: Mapping[int, str | None]) -> list[str]:
        """Return what a row calls each of its companions.

        These go into the notes. The places keep their host's name, by which a later list finds them and their money,
        even if it names somebody else.
        """
        names = []
        for index in self._indexes[ParticipantColumn.COMPANIONS]:
            cell = _read_cell(row, index)
            names += self._find_companions(cell)
            if not is_yes_no(cell):
                names += [cell] * int(choices.get(index) or 0)
        return names

    def _build_companion(self, line: ParticipantLine, name: str) -> ParticipantLine:
        self._companions[name] += 1
        placeholder_name = format_companion_name(name, self._companions[name])
        return replace(
            line, name=placeholder_name, last_name="", member_number="", is_companion=True, is_payers_email=True
        )

    def _parse_line(
        self, row: Row, choices: Mapping[int, str | None], places: Sequence[_ListedPlace]
    ) -> ParticipantLine:
        def cell(role: ParticipantColumn) -> str:
            return self.get_cell(row, role)

        payer = f"{cell(ParticipantColumn.PAYER_FIRST_NAME)} {cell(ParticipantColumn.PAYER_LAST_NAME)}".strip()
        name, last_name = self._read_name(row, payer)
        own_email = cell(ParticipantColumn.EMAIL) if name_key(cell(ParticipantColumn.EMAIL)) != _UNNAMED else ""
        email, unusable = parse_email_or_note(own_email or cell(ParticipantColumn.PAYER_EMAIL))

        is_refund = any((self._add_up(row, role) or 0) < 0 for role in _PRICE_COLUMNS)
        method, is_online = self._read_payment_method(row)

        meanings = self._read_meanings(row, choices)
        meaning = max(meanings, key=list(Participation).index, default=Participation.COMING)
        if None in choices.values():
            order = TicketOrderState.UNCLEAR
        elif is_refund:
            order = TicketOrderState.REFUNDED
        elif not (meanings or self._has_orders or places):  # an answer of « 0 places »
            order = TicketOrderState.DECLINED
        else:
            order = _ORDER_STATES.get(meaning, TicketOrderState.STANDS)

        line = ParticipantLine(
            row=row.line,
            id=str(row.line),
            number=row.line,
            name=name,
            last_name=last_name,
            email=email,
            organisation=cell(ParticipantColumn.ORGANISATION),
            payer_email=cell(ParticipantColumn.PAYER_EMAIL) or email,
            payer_name=payer,
            member_number=cell(ParticipantColumn.MEMBER_NUMBER),
            counts_places=bool(self._count_indexes),
            is_payers_email=not own_email and bool(payer) and not is_same_name(payer, name),
            note=self._read_note(row, unusable, is_disputed=Participation.DISPUTED in meanings),
            ticket=self._read_ticket(row),
            reference=cell(ParticipantColumn.ORDER),
            ordered_at=self._parse_time(cell(ParticipantColumn.DAY)),
            status=join_details(*map(cell, _ANSWER_COLUMNS)),
            ticket_type=places[0].ticket_type if places else cell(ParticipantColumn.TARIFF),
            unpriced_column=places[0].unpriced_column if places else None,
            is_final_price=self._has_orders and self._is_final_price(row),
            order=order,
            is_waiting=meaning is Participation.WAITING,
            is_given_back=is_refund,
            extras=self._read_extras(row, is_refund=is_refund),
            discount=abs(self._add_up(row, ParticipantColumn.DISCOUNT) or ZERO),
            method=method,
            is_online=is_online,
            paid_on=None if is_online else self._read_payment_day(row),
            options=self._read_options(row),
            came=Participation.CAME in meanings if self._has_attendance else None,
        )
        return self._add_money(line, row, choices, meanings, len(places))

    def _add_money(
        self,
        line: ParticipantLine,
        row: Row,
        choices: Mapping[int, str | None],
        meanings: set[Participation],
        place_count: int,
    ) -> ParticipantLine:
        """Return a line with the price and the payment of its row."""
        mark = self._read_payment_mark(row, choices)
        is_deferred = not _PAY_LATER.isdisjoint(split_words(self.get_cell(row, ParticipantColumn.METHOD)))
        is_owed = not meanings.isdisjoint((Participation.DISPUTED, Participation.UNPAID))
        is_paid_order = self._has_orders and mark is None and not is_deferred
        is_paid = not is_owed and (bool(mark) or is_paid_order)

        price, total, paid = (self._add_up(row, role) for role in _PRICE_COLUMNS)
        if paid is not None and paid > 0:  # the association does not receive the site's fees
            paid = max(ZERO, paid - abs(self._add_up(row, ParticipantColumn.FEES) or ZERO))

        if line.is_given_back:
            return replace(line, amount=abs(min(price or ZERO, ZERO) or paid or total or ZERO))
        if self._has_orders and paid is not None:
            if price is None and total is None:
                return replace(line, amount=paid, is_paid=is_paid)
            # Each ticket of an online order may repeat what was paid for all of them.
            is_covered = line.is_online and price is not None and paid >= price * place_count
            paid = paid if is_paid and not is_covered else None

        balance = None
        if paid is None and self.get_cell(row, ParticipantColumn.BALANCE):
            balance = self._add_up(row, ParticipantColumn.BALANCE) or ZERO
        elif paid is None and is_paid:
            paid = total

        is_paid_in_full = is_paid and paid is None and balance is None
        return replace(
            line,
            amount=price,
            total=total,
            received=paid,
            row_payments=() if line.is_online else self._list_payments(row, paid),
            balance=balance,
            is_paid=is_paid_in_full and price is not None,
            is_settled=is_paid_in_full and price is None and bool(mark),
        )

    def _list_payments(self, row: Row, paid: Decimal | None) -> tuple[ListedSum, ...]:
        """Return a payment for each column of amounts received, if several of them make up what a row ``paid``."""
        amounts = {index: self._find_amount(row.cells[index]) or ZERO for index in self._paid_amount_indexes}
        amounts = {index: amount for index, amount in amounts.items() if amount > 0}
        if len(amounts) < 2 or sum(amounts.values()) != paid:
            return ()

        named = find_methods(self.get_cell(row, ParticipantColumn.METHOD))
        default = named.pop() if len(named) == 1 else PaymentMethod.UNKNOWN
        return tuple(ListedSum(amount, self._titled_methods[index] or default) for index, amount in amounts.items())

    def _read_payment_mark(self, row: Row, choices: Mapping[int, str | None]) -> bool | None:
        """Return whether a row says in words that it is paid, or that it is not; None if it says neither."""
        roles = (ParticipantColumn.PAID, ParticipantColumn.PAID_ON, ParticipantColumn.BALANCE)
        if keys := [key for index, key in choices.items() if self._roles[index] in roles]:
            return PAID.key in keys
        if self._read_payment_day(row):
            return True
        return any(is_paid_status(self.get_cell(row, role)) for role in _ANSWER_COLUMNS) or None

    def _read_payment_day(self, row: Row) -> date | None:
        """Return the latest of a row's payment dates."""
        days = (self._find_payment_day(row.cells[index]) for index in self._indexes[ParticipantColumn.PAID_ON])
        return max(filter(None, days), default=None)

    def _find_payment_day(self, cell: str) -> date | None:
        """Return the date in a cell, unless it is still to come."""
        paid_at = self._parse_time(cell)
        return paid_at.date() if paid_at and paid_at.date() <= self._now.date() else None

    def _read_options(self, row: Row) -> dict[str, str]:
        """Return the row's answers to the questions of the form, by question."""
        return {
            self._get_question(index): _read_cell(row, index)
            for index in self._indexes[ParticipantColumn.QUESTION]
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
            day = read_date(cell, self._now.date(), is_month_first=self._is_month_first)
        except UserError:
            return None
        if day is None or day.year < _FIRST_YEAR:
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

    def _read_payment_method(self, row: Row) -> tuple[PaymentMethod, bool]:
        """Return the payment method, and whether the payment was made online."""
        texts = [self.get_cell(row, ParticipantColumn.METHOD)]
        titled = set()
        for index in self._indexes[ParticipantColumn.PAID]:
            if not self._find_amount(row.cells[index]):
                texts.append(row.cells[index])
            elif means := self._titled_methods[index]:  # a list may have a column of amounts for each means
                titled.add(means)
        texts += (row.cells[index] for index in self._indexes[ParticipantColumn.PAID_ON])
        methods = titled | find_methods(" ".join(texts))
        method = methods.pop() if len(methods) == 1 else None

        status = self.get_cell(row, ParticipantColumn.STATUS)
        is_offline = len(titled) > 1 or "hors" in split_words(status)  # « Hors ligne »
        is_online = self._has_orders and method in (None, PaymentMethod.CARD) and not is_offline
        if method is None:
            method = PaymentMethod.CARD if is_online else PaymentMethod.UNKNOWN
        return method, is_online

    def _read_extras(self, row: Row, *, is_refund: bool) -> dict[str, Decimal]:
        """Return the prices of the paid options by title; on a refund they are all positive."""
        extras = {}
        for price_index, title_index in self._question_by_price_column.items():
            if price := self._parse_amount(row, price_index):
                extras[self._get_question(title_index)] = abs(price) if is_refund else price
        return extras

    def _get_question(self, index: int) -> str:
        return collapse_spaces(self._headers[index]).removeprefix("Champ additionnel:").strip()[:_MAX_CELL_LENGTH]

    def _add_up(self, row: Row, role: ParticipantColumn) -> Decimal | None:
        """Return the sum of a row's amounts for a role; None if there are none. Words about paying are not amounts."""
        indexes = self._indexes[role]
        if role is ParticipantColumn.PAID:
            indexes = [index for index in self._paid_amount_indexes if self._find_amount(row.cells[index]) is not None]
        amounts = [amount for index in indexes if (amount := self._parse_amount(row, index)) is not None]
        return sum(amounts, ZERO) if amounts else None

    def _read_amount(self, cell: str) -> Decimal | None:
        return ZERO if cell.lower() in ("gratuit", "free") else read_amount(cell, self._decimal_mark)

    def _find_amount(self, cell: str) -> Decimal | None:
        try:
            return self._read_amount(cell)
        except UserError:
            return None

    def _parse_amount(self, row: Row, index: int) -> Decimal | None:
        """Return the amount in a cell, or None if it is empty. Raises ``InvalidParticipantListError``."""
        try:
            amount = self._read_amount(row.cells[index])
            return amount and check_amount(amount, self._currency)
        except UserError:
            raise InvalidParticipantListError(
                N_(
                    "Line {line}: “{text}” in the column “{column}” is not an amount. Correct it, or ignore this "
                    "column."
                ),
                line=row.line,
                text=row.cells[index][:40],
                column=self._headers[index],
            ) from None


def _read_cell(row: Row, index: int) -> str:
    return collapse_spaces(row.cells[index])[:_MAX_CELL_LENGTH]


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
