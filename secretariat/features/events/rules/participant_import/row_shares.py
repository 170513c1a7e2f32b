"""Share the total and the payment of one row of a list among its places."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from decimal import ROUND_DOWN, Decimal
from typing import NamedTuple

from secretariat.features.events.rules.participant_import.participant_line import ListedSum, ParticipantLine
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportContext,
    PlannedRegistration,
    RegistrationKey,
)
from secretariat.features.events.rules.tickets import ZERO, ParticipantPriceCategory


class RowPlace(NamedTuple):
    """A place of a row, with the registration that it already has."""

    line: ParticipantLine
    category: ParticipantPriceCategory
    known: PlannedRegistration | None


def split_amount(amount: Decimal, weights: Sequence[Decimal], decimals: int) -> list[Decimal]:
    """Split an amount by weights, or equally if they are all zero. The first part takes what rounding leaves."""
    if not any(weights):
        weights = [Decimal(1)] * len(weights)
    unit = Decimal(1).scaleb(-decimals)
    whole = sum(weights)
    others = [(amount * weight / whole).quantize(unit, ROUND_DOWN) for weight in weights[1:]]
    return [amount - sum(others), *others]


def share_row(
    context: ParticipantImportContext,
    places: Sequence[RowPlace],
    former: Sequence[PlannedRegistration],
    unclaimed: dict[RegistrationKey, Decimal],
) -> list[ParticipantLine]:
    """Return the lines of a row, of which the first holds the row's amounts, each with its own share.

    Args:
        former: The person's companions whom the row no longer counts, and who may hold part of its payment.
        unclaimed: What each registration has received that no earlier row accounts for. It is lowered in place.
    """
    places = _keep_ticket_types(places)
    host = places[0].line
    rates = [context.compute_price(replace(line, total=None), category)[0] for line, category, _known in places]

    total = host.total
    if total is None and not any(rates) and not any(place.known for place in places):
        total = host.received  # the event has no price, so the payment gives it

    lines = [place.line for place in places]
    if total is None:
        prices = [place.known.price if place.known else rate for place, rate in zip(places, rates, strict=True)]
    else:
        prices = _share_total(context, total, places, rates)
        lines = [replace(line, total=price) for line, price in zip(lines, prices, strict=True)]

    received = host.received if host.balance is None else max(ZERO, sum(prices) - host.balance)
    if received is None:
        return lines
    shares = [received]
    if len(places) > 1 or former:
        shares = _share_payment(received, prices, places, former, unclaimed)
    payments = host.row_payments or (ListedSum(received, host.method),)
    return [replace(line, received=share, row_payments=payments) for line, share in zip(lines, shares, strict=True)]


def _keep_ticket_types(places: Sequence[RowPlace]) -> Sequence[RowPlace]:
    """Give the new places the ticket types that the registered ones do not have, since companions have no names."""
    listed = Counter(place.line.ticket_type for place in places)
    held = Counter(place.known.ticket_type for place in places if place.known)
    if not held or not held <= listed:
        return places

    left = (listed - held).elements()
    names = [place.known.ticket_type if place.known else next(left) for place in places]
    return [
        place._replace(line=replace(place.line, ticket_type=name)) for place, name in zip(places, names, strict=True)
    ]


def _share_total(
    context: ParticipantImportContext, total: Decimal, places: Sequence[RowPlace], rates: Sequence[Decimal]
) -> list[Decimal]:
    """Return the price of each place. Registered places keep theirs if the total allows."""
    rest = total - sum(place.known.price for place in places if place.known)
    new = [index for index, place in enumerate(places) if not place.known]
    if rest < 0 or (rest and not new):
        return _fit_rates(context, total, [place.line for place in places], rates)

    new_prices = iter(_fit_rates(context, rest, [places[index].line for index in new], [rates[index] for index in new]))
    return [place.known.price if place.known else next(new_prices) for place in places]


def _fit_rates(
    context: ParticipantImportContext, total: Decimal, lines: Sequence[ParticipantLine], rates: Sequence[Decimal]
) -> list[Decimal]:
    """Return prices that come to a total.

    If only one kind of place has no known price, it takes what the others leave. Otherwise all are in proportion to
    their rates.
    """
    prices = context.prices
    has_usual_price = bool(prices.member or prices.guest)
    unpriced = [
        index
        for index, line in enumerate(lines)
        if not prices.find_ticket_type(line.ticket_type) and (line.unpriced_column is not None or not has_usual_price)
    ]
    rest = total - sum(rate for index, rate in enumerate(rates) if index not in unpriced)
    if rest < 0 or len({lines[index].unpriced_column for index in unpriced}) != 1:
        return split_amount(total, rates, context.decimals)

    weights = [rates[index] if has_usual_price else ZERO for index in unpriced]
    shares = dict(zip(unpriced, split_amount(rest, weights, context.decimals), strict=True))
    return [shares.get(index, rate) for index, rate in enumerate(rates)]


def _share_payment(
    received: Decimal,
    prices: Sequence[Decimal],
    places: Sequence[RowPlace],
    former: Sequence[PlannedRegistration],
    unclaimed: dict[RegistrationKey, Decimal],
) -> list[Decimal]:
    """Return what each place is paid: first what it has received, then up to its price. The first takes any excess."""
    shares = []
    for known in (*(place.known for place in places), *former):
        share = ZERO
        if known is not None:
            share = min(received, unclaimed[known.key])
            unclaimed[known.key] -= share
        shares.append(share)
        received -= share

    for index, price in enumerate(prices):
        more = min(received, max(ZERO, price - shares[index]))
        shares[index] += more
        received -= more
    shares[0] += received
    return shares[: len(places)]
