"""Plan the payments and partial refunds that the lines of a participant list bring."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.participant_import.match_types import ParticipantCandidate
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportStep,
    PlannedRegistration,
)
from secretariat.features.events.rules.tickets import ZERO
from secretariat.features.ledger.rules.kinds import PaymentMethod


class RowPayment(NamedTuple):
    """One payment, with the steps of the places that share it."""

    payer: ParticipantCandidate
    steps: Sequence[ParticipantImportStep]


def group_payments(paying: Iterable[ParticipantImportStep], steps: Iterable[ParticipantImportStep]) -> list[RowPayment]:
    """Return the payments of the ``paying`` ones of a plan's steps. The money of a row is one, from its person."""
    hosts = {step.line.row: step.participant for step in steps if not step.line.is_companion}
    groups: defaultdict[int | str, list[ParticipantImportStep]] = defaultdict(list)
    for step in paying:
        groups[step.line.row if _is_share_of_row(step) else step.id].append(step)

    payments = []
    for group in groups.values():
        first = group[0]
        assert first.registration is not None
        host = hosts.get(first.line.row) if first.line.is_companion and _is_share_of_row(first) else None
        payments.append(RowPayment(host or first.registration.participant, group))
    return payments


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
