"""Plan the payments and partial refunds that the lines of a participant list bring."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.participant_import.match_types import ParticipantCandidate
from secretariat.features.events.rules.participant_import.participant_line import ListedSum
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportStep,
    PlannedRegistration,
)
from secretariat.features.events.rules.tickets import ZERO, TicketPaymentEntry
from secretariat.features.ledger.rules.kinds import PaymentMethod


class RowPayment(NamedTuple):
    """One payment, with what it brings to the place of each step. ``row_steps`` are all that its row pays."""

    payer: ParticipantCandidate
    method: PaymentMethod
    shares: Sequence[tuple[ParticipantImportStep, Decimal]]
    row_steps: Sequence[ParticipantImportStep]


def group_payments(paying: Iterable[ParticipantImportStep], steps: Sequence[ParticipantImportStep]) -> list[RowPayment]:
    """Return the payments of the ``paying`` ones of a plan's steps. Each sum of a row is one, from its person."""
    hosts = {step.line.row: step.participant for step in steps if not step.line.is_companion}
    recorded: defaultdict[int, list[TicketPaymentEntry]] = defaultdict(list)
    for step in steps:
        recorded[step.line.row] += step.before.by_hand if step.before else ()
    groups: defaultdict[int | str, list[ParticipantImportStep]] = defaultdict(list)
    for step in paying:
        groups[step.line.row if _is_share_of_row(step) else step.id].append(step)

    payments: list[RowPayment] = []
    for group in groups.values():
        first = group[0]
        line = first.line
        assert first.registration is not None
        host = hosts.get(line.row) if line.is_companion and _is_share_of_row(first) else None
        payer = host or first.registration.participant
        if len(line.row_payments) > 1 and _is_share_of_row(first):
            money = sum((step.money for step in group), ZERO)
            payments += _fill_places(payer, _find_new_sums(line.row_payments, recorded[line.row], money), group)
        else:
            payments.append(RowPayment(payer, line.method, [(step, step.money) for step in group], group))
    return payments


def _find_new_sums(
    listed: Sequence[ListedSum], recorded: Sequence[TicketPaymentEntry], money: Decimal
) -> list[ListedSum]:
    """Return the payments of a row that make up its new ``money``, given those that its places have received."""
    by_method: defaultdict[PaymentMethod, Decimal] = defaultdict(Decimal)
    for payment in recorded:
        by_method[payment.method] += max(ZERO, payment.amount)

    amounts = []
    for amount, method in listed:
        known = min(amount, by_method[method])
        by_method[method] -= known
        amounts.append(amount - known)
    if sum(amounts) < money:  # what is recorded is that of another row
        amounts = [amount for amount, _method in listed]

    # The rest was recorded with another means, or is for a place that is left out. A cheque is the last to be cut.
    excess = sum(amounts) - money
    ranks = [
        (amount != excess, part.method is PaymentMethod.CHEQUE) for amount, part in zip(amounts, listed, strict=True)
    ]
    for index in sorted(range(len(listed)), key=ranks.__getitem__):
        cut = min(excess, amounts[index])
        amounts[index] -= cut
        excess -= cut
    return [ListedSum(amount, part.method) for amount, part in zip(amounts, listed, strict=True) if amount]


def _fill_places(
    payer: ParticipantCandidate, sums: Sequence[ListedSum], steps: Sequence[ParticipantImportStep]
) -> Iterator[RowPayment]:
    """Yield a payment for each sum, which goes to the places in their order."""
    unfilled = [step.money for step in steps]
    for amount, method in sums:
        shares = []
        for index, step in enumerate(steps):
            if share := min(amount, unfilled[index]):
                shares.append((step, share))
                unfilled[index] -= share
                amount -= share
        yield RowPayment(payer, method, shares, steps)


def _is_share_of_row(step: ParticipantImportStep) -> bool:
    """Return whether a step brings new money that is not online, and that a later list can find from its place."""
    line = step.line
    is_own_ticket = step.registration is not None and line.ticket in ("", step.registration.ticket)
    return bool(line.row) and step.money > 0 and is_own_ticket and not (line.is_online or step.replaced_payment)


def add_payment(
    step: ParticipantImportStep, registration: PlannedRegistration, listed_earlier: Decimal = ZERO
) -> ParticipantImportStep:
    """Return the step with the line's payment that is not recorded yet, counted once per ticket.

    A manual payment with the same amount and method is taken as the same payment if both together would exceed the
    price. ``listed_earlier`` is what earlier lines without a ticket say was paid for the place.
    """
    line = step.line
    listed_amount = registration.price if line.is_settled else line.paid
    if line.ticket:
        money = ZERO if line.ticket in registration.by_ticket else listed_amount
    else:
        money = max(ZERO, listed_earlier + listed_amount - registration.paid_before_refunds)
        # The means of an imported payment may have been corrected since, and the same list must not add it again.
        is_another = registration.is_paid_by_other_means(line) and not registration.is_imported
        if not money and is_another and listed_amount <= registration.left:
            money = listed_amount
    if not money or line.repeats_payment or line.awaits_payer:
        return replace(step, registration=registration)

    step = replace(step, sold_for=money)
    by_ticket = registration.by_ticket
    if line.ticket:
        by_ticket = {**by_ticket, line.ticket: money}
    already_banked = min(money, registration.at_bank) if line.is_online else ZERO
    after = replace(
        registration,
        paid=registration.paid + money - already_banked,
        at_bank=registration.at_bank - already_banked,
        by_ticket=by_ticket,
    )

    if line.ticket and after.paid > registration.price:
        for payment in registration.by_hand:
            is_same_method = payment.method == line.method or PaymentMethod.UNKNOWN in (payment.method, line.method)
            if payment.amount == money and is_same_method:
                others = tuple(other for other in registration.by_hand if other is not payment)
                return replace(
                    step,
                    registration=replace(after, paid=after.paid - money, by_hand=others),
                    money=money,
                    replaced_payment=payment,
                )
    return replace(step, registration=after, money=money - already_banked)


def plan_partial_refund(
    step: ParticipantImportStep, registration: PlannedRegistration, refund: Decimal
) -> ParticipantImportStep:
    """Return a step that keeps the registration and deducts the refund from its price.

    An overpayment that was to be refunded anyway is not deducted.
    """
    ticket = step.line.ticket
    if registration.state is RegistrationState.CANCELLED:
        overpaid = registration.paid
    else:
        overpaid = max(ZERO, registration.paid - registration.price)

    after = replace(
        registration,
        paid=registration.paid - refund,
        price=registration.price - max(ZERO, refund - overpaid),
        by_ticket={**registration.by_ticket, ticket: registration.by_ticket[ticket] - refund},
    )

    return replace(
        step,
        action=ParticipantImportAction.UPDATE if refund else ParticipantImportAction.ALREADY,
        registration=after,
        before=registration,
        money=-refund,
    )
