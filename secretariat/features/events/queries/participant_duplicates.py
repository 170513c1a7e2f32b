"""Ask the ledger whether the payments of a participant list repeat money that was recorded for something else."""

from __future__ import annotations

from dataclasses import replace

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.online_orders import load_paid_references
from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAnswers,
    ParticipantImportContext,
)
from secretariat.features.events.rules.participant_import.planned_payments import RowPayment, group_payments
from secretariat.features.ledger.duplicates import NewMoney, find_duplicates
from secretariat.features.ledger.models import Receivable, Split, Transaction
from secretariat.features.ledger.queries.conditions import is_held, select_splits
from secretariat.features.ledger.rules.kinds import ReceivableKind


def flag_repeated_payments(
    session: Session, context: ParticipantImportContext, answers: ParticipantImportAnswers
) -> ParticipantImportContext:
    """Return the context in which the lines whose new payment may be a recorded one are marked."""
    if answers.are_other_payments or not any(match.line.paid or match.line.is_settled for match in context.lines):
        return context

    # The money of an order that a list of payments has named is taken from that list.
    paid_references = load_paid_references(session)
    steps = plan_participant_import(context, answers).steps
    paying = [
        step
        for step in steps
        if step.money > 0 and step.replaced_payment is None and step.line.reference not in paid_references
    ]

    # The plan has compared the payments of this event's places, except the held cheques. Those of other places and
    # orders are other money.
    of_places = select_splits(Transaction.id).join(Receivable, Receivable.id == Split.receivable_id)
    excluded_ids = set(session.scalars(of_places.where(Receivable.kind == ReceivableKind.TICKET, ~is_held())))
    excluded_ids.update(filter(None, session.scalars(select(OrderItem.payment_id))))

    payments = group_payments(paying, steps)
    entries = [_build_money(context, payment) for payment in payments]
    duplicates = find_duplicates(session, entries, excluded_ids=excluded_ids)
    repeated = [payment for payment, duplicate in zip(payments, duplicates, strict=True) if duplicate]
    line_ids = {step.id for payment in repeated for step in payment.row_steps}
    lines = [
        match._replace(line=replace(match.line, repeats_payment=True)) if match.line.id in line_ids else match
        for match in context.lines
    ]
    return replace(context, lines=lines)


def _build_money(context: ParticipantImportContext, payment: RowPayment) -> NewMoney:
    participant = payment.payer
    line = payment.row_steps[0].line
    transaction = Transaction(
        party_id=participant.organisation_id or participant.person_id,
        payer=participant.name,
        paid_on=context.get_payment_date(line),
        amount=sum(share for _step, share in payment.shares),
        method=payment.method,
    )
    return NewMoney(transaction)
