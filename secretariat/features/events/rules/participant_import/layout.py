"""Decide what each column of a participant list is, from its title and the user's answers."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.core.total_row_detection import is_likely_total
from secretariat.features.events.rules.participant_import.columns import (
    IDENTIFYING_COLUMNS,
    ParticipantColumns,
    detect_participant_columns,
)
from secretariat.features.events.rules.participant_import.count_values import find_count
from secretariat.features.events.rules.participant_import.deciding_values import is_paid_status
from secretariat.features.events.rules.participant_import.fields import COUNT_COLUMNS, ParticipantColumn
from secretariat.features.events.rules.participant_import.figure_titles import (
    are_labels,
    are_ticks,
    find_figure,
    find_titled_roles,
    has_sums,
    is_means_column,
    is_price_title,
)
from secretariat.features.events.rules.participant_import.participant_line import is_summary_label
from secretariat.features.events.rules.participant_import.place_columns import (
    PRICE_SEPARATOR,
    build_count_key,
    find_answered_prices,
    find_titled_prices,
    is_group_title,
    iter_count_meanings,
)
from secretariat.features.events.rules.tickets import ZERO, EventPrices
from secretariat.formats.cell_readers import detect_decimal_mark
from secretariat.formats.list_limits import check_name_lengths
from secretariat.formats.table_types import ParsedTable, Row, get_column_title
from secretariat.importing.fields import ColumnMatch
from secretariat.importing.figure_columns import NOT_IMPORTED, FigureColumn, FigureMeaning

ColumnAnswers = Mapping[int, str]
"""What the user says that columns are, by position: the value of a ``ParticipantColumn``, or ``NOT_IMPORTED.key``.

The answer for a column of places may go on with ``PRICE_SEPARATOR`` and a ticket type.
"""

_REOPENED = "?"  # in place of an answer, for a column of figures that is to be asked about

_MONEY_MEANINGS = (
    FigureMeaning(ParticipantColumn.PAID.value, N_("Amount received")),
    *(
        FigureMeaning(role.value, role.label)
        for role in map(ParticipantColumn, ("total", "amount", "balance", "option_amount", "discount", "fees"))
    ),
)
_FIGURE_ROLES = frozenset((*COUNT_COLUMNS, *(ParticipantColumn(meaning.key) for meaning in _MONEY_MEANINGS)))
# These take a title such as « Participants » or « Tarif » even above numbers.
_TEXT_ROLES = frozenset(
    (
        ParticipantColumn.NOTHING,
        ParticipantColumn.QUESTION,
        ParticipantColumn.TARIFF,
        ParticipantColumn.NAME,
        ParticipantColumn.METHOD,
        ParticipantColumn.PROMO_CODE,
    )
)
_PAYMENT_ROLES = frozenset(
    (ParticipantColumn.PAID, ParticipantColumn.PAID_ON, ParticipantColumn.BALANCE, ParticipantColumn.ORDER)
)
_NAME_ROLES = (ParticipantColumn.NAME, ParticipantColumn.FIRST_NAME, ParticipantColumn.LAST_NAME)


class ParticipantLayout(Struct, frozen=True, kw_only=True):
    """A table with the role of each column.

    Attributes:
        rows: The rows of the table, without its totals.
        roles: A column of figures that waits for an answer has ``NOTHING``.
        ticket_types: That of each column of places whose price is known, by position; empty for the usual price.
        doubtful: The positions of the other columns that decide something and that the user should check.
        has_known_headers: Titles, or the user, have said which columns identify the people.
    """

    table: ParsedTable
    rows: Sequence[Row]
    roles: tuple[ParticipantColumn, ...]
    ticket_types: Mapping[int, str]
    figures: tuple[FigureColumn, ...]
    doubtful: tuple[int, ...]
    has_known_headers: bool

    @property
    def needs_review(self) -> bool:
        return bool(self.doubtful) or not self.has_known_headers

    @property
    def matches(self) -> list[ColumnMatch]:
        return [ColumnMatch(role.value, is_sure=index not in self.doubtful) for index, role in enumerate(self.roles)]

    def list_answers(self, keys: Sequence[str]) -> dict[int, str]:
        """Return what the user has said by confirming these field keys for the first columns.

        A column of figures that she leaves as it is keeps waiting. One whose field she gives to another column is
        asked about, since it would be dropped without her saying so.
        """
        confirmed = set(self.doubtful)
        if not self.has_known_headers:
            confirmed |= {index for index, key in enumerate(keys) if key in IDENTIFYING_COLUMNS}
        answers = {index: key for index, key in enumerate(keys) if key != self.roles[index] or index in confirmed}

        given = set(answers.values()) - {""}
        for column in self.figures:
            if answers.get(column.position) == "" and self.roles[column.position] in given:
                answers[column.position] = _REOPENED
        return answers


def read_layout(table: ParsedTable, answers: ColumnAnswers, prices: EventPrices) -> ParticipantLayout:
    """Give each column its role. A column of sums or counts has none unless its title or the user makes it sure."""
    detected = detect_participant_columns(table)
    chosen = {position: _read_role(key) for position, key in answers.items() if key != _REOPENED}
    roles = dict(enumerate(detected.roles)) | chosen
    name_positions = [position for position, role in roles.items() if role in _NAME_ROLES]
    check_name_lengths(table, name_positions)
    rows = _remove_totals(table.rows, name_positions)

    cells = {position: [row.cells[position] for row in rows if row.cells[position]] for position in roles}
    positions = [
        position
        for position, role in roles.items()
        if _holds_figures(table.headers[position], cells[position], role, is_first=not position)
    ]
    sure = _find_sure_roles(table, detected, chosen, positions, cells, prices)
    sure = {position: role for position, role in sure.items() if answers.get(position) != _REOPENED}

    counted = {position: table.headers[position] for position, role in sure.items() if role in COUNT_COLUMNS}
    ticket_types = find_titled_prices(counted, prices) | find_answered_prices(answers, prices)
    do_rows_name_price = len(counted) == 1 and ParticipantColumn.TARIFF in sure.values()
    if prices.ticket_types and not do_rows_name_price:
        for position in (counted.keys() & positions) - ticket_types.keys():
            del sure[position]

    return ParticipantLayout(
        table=table,
        rows=rows,
        roles=tuple(sure.get(position, ParticipantColumn.NOTHING) for position in roles),
        ticket_types=ticket_types,
        figures=tuple(
            _describe_figures(
                table, position, cells[position], sure.get(position), ticket_types.get(position, ""), prices
            )
            for position in positions
        ),
        doubtful=tuple(position for position in detected.doubtful if position not in (*chosen, *positions)),
        has_known_headers=detected.has_known_headers or not IDENTIFYING_COLUMNS.isdisjoint(chosen.values()),
    )


def _read_role(answer: str) -> ParticipantColumn:
    key, _separator, _ticket_type = answer.partition(PRICE_SEPARATOR)
    return ParticipantColumn.NOTHING if key == NOT_IMPORTED.key else ParticipantColumn(key)


def _remove_totals(rows: Sequence[Row], name_positions: Sequence[int]) -> list[Row]:
    """Return the rows that are neither labelled as totals nor a last row of sums without any text."""

    def is_labelled(row: Row) -> bool:
        name = " ".join(row.cells[position] for position in name_positions if _has_letters(row.cells[position]))
        text = " ".join(row.cells)
        if "@" in text:
            return False
        return is_summary_label(name or text) or (is_likely_total(name) and any(map(find_figure, row.cells)))

    kept = [row for row in rows if not is_labelled(row)]
    if len(kept) > 1 and not _has_letters("".join(kept[-1].cells)):
        *people, last = kept
        for position, figure in enumerate(map(find_figure, last.cells)):
            if figure and figure == sum(find_figure(row.cells[position]) or 0 for row in people):
                return people
    return kept


def _has_letters(text: str) -> bool:
    return any(map(str.isalpha, text))


def _holds_figures(header: str, cells: Sequence[str], role: ParticipantColumn, *, is_first: bool) -> bool:
    if role in (ParticipantColumn.DAY, ParticipantColumn.PAID_ON):  # « Inscrits » is read as « Inscrit le »
        return bool(cells) and all(find_count(cell) is not None for cell in cells)
    if role not in _FIGURE_ROLES | _TEXT_ROLES or (role is ParticipantColumn.PAID and are_ticks(cells)):
        return False
    if role in (ParticipantColumn.NOTHING, ParticipantColumn.QUESTION) and has_sums(header, cells):
        return True

    decimal_mark = detect_decimal_mark(dict.fromkeys(cells))
    figures = {cell: find_figure(cell, decimal_mark) for cell in set(cells)}
    if not any(figures.values()) and not (ZERO in figures.values() and find_titled_roles({0: header}, EventPrices())):
        return False
    if role in _FIGURE_ROLES:
        return True

    text_count = sum(figures[cell] is None and _has_letters(cell) for cell in cells)
    return text_count * 2 <= len(cells) and not are_labels(header, cells, is_first=is_first)


def _find_sure_roles(
    table: ParsedTable,
    detected: ParticipantColumns,
    chosen: Mapping[int, ParticipantColumn],
    positions: Collection[int],
    cells: Mapping[int, Sequence[str]],
    prices: EventPrices,
) -> dict[int, ParticipantColumn]:
    """Return the role of each column that is not to be asked about; ``positions`` are the columns of figures."""
    headers = {position: table.headers[position] for position in positions}
    sure = {
        position: role
        for position, role in enumerate(detected.roles)
        if position not in positions or position in detected.sure_figures
    }

    # A second column with the same role may repeat or include the first.
    taken = {
        role
        for position, role in sure.items()
        if position in positions
        and not (role is ParticipantColumn.QUANTITY and is_group_title(headers[position], prices))
    }
    sure |= {position: role for position, role in find_titled_roles(headers, prices).items() if role not in taken}
    sure |= chosen

    roles = set(sure.values())
    if ParticipantColumn.QUANTITY in roles:  # the number of places may include the companions or not
        for position, role in list(sure.items()):
            if role is ParticipantColumn.COMPANIONS and position in positions and position not in chosen:
                del sure[position]
            elif role is ParticipantColumn.COMPANIONS and position not in chosen:
                sure[position] = ParticipantColumn.QUESTION

    statuses = (cell for position, role in sure.items() if role is ParticipantColumn.STATUS for cell in cells[position])
    says_who_paid = bool(roles & _PAYMENT_ROLES) or any(map(is_paid_status, statuses))
    left = [position for position in positions if position not in sure]
    has_counts = len(left) > 1 or not roles.isdisjoint(COUNT_COLUMNS)

    priced = [
        position for position in left if is_price_title(headers[position], cells[position], has_counts=has_counts)
    ]
    if says_who_paid and len(priced) == 1 and roles.isdisjoint({ParticipantColumn.AMOUNT, ParticipantColumn.TOTAL}):
        if ParticipantColumn.ORDER not in roles:
            sure[priced[0]] = ParticipantColumn.TOTAL
        elif not has_counts:
            sure[priced[0]] = ParticipantColumn.AMOUNT

    # These come last, since a « Montant » beside them may be their sum and not the price.
    means = [position for position in positions if is_means_column(headers[position], cells[position], prices)]
    if not any(sure.get(position) is ParticipantColumn.PAID for position in positions if position not in means):
        sure = dict.fromkeys(means, ParticipantColumn.PAID) | sure
    return sure


def _describe_figures(
    table: ParsedTable,
    position: int,
    cells: Sequence[str],
    role: ParticipantColumn | None,
    ticket_type: str,
    prices: EventPrices,
) -> FigureColumn:
    decimal_mark = detect_decimal_mark(cells)
    is_count = all(find_count(cell) is not None or find_figure(cell) is None for cell in set(cells))
    question = ParticipantColumn.QUESTION
    meaning = "" if role is None else role.value or NOT_IMPORTED.key
    if role in COUNT_COLUMNS:
        meaning = build_count_key(role, ticket_type, prices)
    return FigureColumn(
        position=position,
        header=get_column_title(table, position),
        total=sum((find_figure(cell, decimal_mark) or ZERO for cell in cells), ZERO),
        meanings=(
            *iter_count_meanings(prices),
            *_MONEY_MEANINGS,
            FigureMeaning(question.value, question.label, is_count=is_count),
        ),
        meaning=meaning,
        is_count=is_count,
    )
