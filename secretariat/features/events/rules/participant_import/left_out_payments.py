"""Compare what a participant list says was paid with what the places will have received."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.text_normalization import name_key
from secretariat.features.events.rules.participant_import.participant_line import ParticipantLine, TicketOrderState
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportContext,
    ParticipantImportStep,
)
from secretariat.importing.left_out import LeftOutAmount


def iter_left_out(context: ParticipantImportContext, steps: Sequence[ParticipantImportStep]) -> Iterator[LeftOutAmount]:
    """Yield the payments of the list that no place has once the ticked steps are applied.

    A ticket accounts for one line. Lines without a ticket share what their person's place has received.
    """
    registrations = {registration.key: registration for registration in context.registrations}
    registrations |= {
        step.registration.key: step.registration for step in steps if step.is_ticked and step.registration
    }
    tickets = {ticket for registration in registrations.values() for ticket in registration.by_ticket}
    received: dict[str, Decimal] = defaultdict(Decimal)  # by name key
    for registration in registrations.values():
        received[name_key(registration.participant.name)] += registration.paid_before_refunds
    paid_names = {name for name, amount in received.items() if amount > 0}

    refunded = {step.line.ticket for step in steps if step.line.order is TicketOrderState.REFUNDED}
    for step in sorted(steps, key=lambda step: step.before is None and not step.is_ticked):
        line = step.line
        is_refunded = line.order is TicketOrderState.REFUNDED or (line.ticket and line.ticket in refunded)
        if not (line.paid or line.is_settled) or is_refunded or step.action is ParticipantImportAction.ERASED:
            continue

        name = name_key(step.name)
        amount: Decimal | None = line.paid
        if line.ticket in tickets:
            tickets.remove(line.ticket)
            continue
        if line.is_settled:
            amount = step.registration.price if step.registration else None
            if name in paid_names and not line.repeats_payment:
                continue
        elif not (line.ticket or _is_other_money(step)):
            covered = min(line.paid, max(received[name], Decimal(0)))
            received[name] -= covered
            amount = line.paid - covered

        if amount != 0:
            yield LeftOutAmount(line.number, step.name, amount, _find_shared_reason(line))


def is_no_payment(step: ParticipantImportStep) -> bool:
    """Return whether a step's amount is surely no further money: an online order that failed, or a repeated ticket."""
    is_repeat = step.action is ParticipantImportAction.TWICE and bool(step.line.ticket)
    return is_repeat or (step.line.is_online and step.line.order is TicketOrderState.CANCELLED)


def _is_other_money(step: ParticipantImportStep) -> bool:
    """Return whether a step records nothing, although what its place has received came by other means."""
    return not step.money and step.before is not None and step.before.is_paid_by_other_means(step.line)


def _find_shared_reason(line: ParticipantLine) -> str:
    if line.repeats_payment:
        return _("Some payments seem to be recorded already.")
    if line.order is TicketOrderState.ELSEWHERE:
        return _("Some lines are for another event.")
    if line.order is TicketOrderState.CANCELLED:
        return _("Cancelled or unpaid orders are not recorded.")
    return ""
