"""Settle the lines of a table among themselves: offset the refunds, and tell the tickets apart."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from secretariat.core.name_comparison import is_named_in
from secretariat.core.text_normalization import name_key
from secretariat.features.events.rules.participant_import.participant_line import (
    TICKET_RANK_SEPARATOR,
    ParticipantLine,
    TicketOrderState,
)
from secretariat.features.events.rules.tickets import ZERO

ORDER_MARK = "/"
"""Ends the ticket of a line that has only an order number, until the participant's name is added to it."""


def apply_refund_lines(lines: Sequence[ParticipantLine]) -> list[ParticipantLine]:
    """Offset each negative line against its sale, as a full or partial refund."""
    lines_by_index = dict(enumerate(lines))
    sale_indexes: defaultdict[tuple[str, str], list[int]] = defaultdict(list)
    for index, line in lines_by_index.items():
        if line.is_active and line.paid:
            sale_indexes[line.ticket, name_key(line.name)].append(index)

    net_paid_by_sale: dict[int, Decimal] = {}
    sale_by_partial_refund: dict[int, int] = {}
    refunded_rows = set()
    for index, refund in enumerate(lines):
        if not (refund.is_given_back and refund.order is TicketOrderState.REFUNDED):
            continue
        open_sales = sale_indexes[refund.ticket, name_key(refund.name)]
        if not open_sales:
            continue

        del lines_by_index[index]
        sale_index = open_sales[-1]
        sale = lines_by_index[sale_index]
        net_paid_by_sale[sale_index] = net_paid_by_sale.get(sale_index, sale.paid) - refund.amount_with_options
        if net_paid_by_sale[sale_index] <= ZERO:
            open_sales.pop()
            lines_by_index[sale_index] = replace(sale, order=TicketOrderState.REFUNDED)
            if not sale.ticket:
                refunded_rows.add(sale.row)
        elif sale.ticket:
            sale_by_partial_refund[index] = sale_index
        else:  # without a ticket number, only the net amount can be recorded
            lines_by_index[sale_index] = _deduct(sale, refund.amount_with_options)

    # A partial refund stays a line, at the end, unless later ones have refunded the rest of its sale.
    for index, sale_index in sale_by_partial_refund.items():
        if net_paid_by_sale[sale_index] > ZERO:
            lines_by_index[index] = replace(lines[index], kept=net_paid_by_sale[sale_index])
    return [
        replace(line, order=TicketOrderState.REFUNDED) if line.row in refunded_rows else line
        for line in lines_by_index.values()
    ]


def _deduct(sale: ParticipantLine, refund: Decimal) -> ParticipantLine:
    return replace(
        sale,
        discount=sale.discount + refund,
        total=sale.total and max(ZERO, sale.total - refund),
        received=sale.received and sale.received - refund,
    )


def disambiguate_lines(lines: Sequence[ParticipantLine]) -> list[ParticipantLine]:
    """Make ticket numbers unique, and mark addresses shared by several people as the buyer's."""
    names_by_email: defaultdict[str, set[str]] = defaultdict(set)
    names_by_ticket: defaultdict[str, set[str]] = defaultdict(set)
    for line in lines:
        if not line.is_payers_email:
            names_by_email[line.email.lower()].add(name_key(line.name))
        names_by_ticket[line.ticket].add(name_key(line.name))

    place_counts: Counter[str] = Counter()
    unique_lines = []
    for line in lines:
        ticket = line.ticket
        is_numbered = not line.ticket.endswith(ORDER_MARK)
        if ticket and (not is_numbered or len(names_by_ticket[ticket]) > 1):
            ticket = ticket.removesuffix(ORDER_MARK) + ORDER_MARK + name_key(line.name)
        if not line.kept:  # a partial refund is not another place
            place_counts[ticket] += 1
        if not is_numbered and place_counts[ticket] > 1:  # one order, the same name on two places
            ticket += f"{TICKET_RANK_SEPARATOR}{place_counts[ticket] - 1}"

        is_shared = len(names_by_email[line.email.lower()]) > 1 and not _email_contains_name(line)
        unique_lines.append(replace(line, ticket=ticket, is_payers_email=line.is_payers_email or is_shared))
    return unique_lines


def _email_contains_name(line: ParticipantLine) -> bool:
    return is_named_in(line.name, line.email.partition("@")[0])
