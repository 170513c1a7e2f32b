"""Reduce the plan of a participant import to what is saved: persons, places and payments."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.events.rules.participant_import.match_types import (
    ParticipantCandidate,
    ParticipantCandidateKind,
)
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportContext,
    ParticipantImportPlan,
    ParticipantImportStep,
    PlannedRegistration,
    RegistrationKey,
)
from secretariat.features.events.rules.participant_import.planned_payments import RowPayment, group_payments
from secretariat.features.events.rules.tickets import TicketPaymentEntry
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.rules.name_parsing import split_full_name


class ListedContact(Struct, frozen=True, kw_only=True):
    """A person to add to the contacts of an organisation, who holds the place ``place_key``."""

    place_key: RegistrationKey
    organisation_id: int
    first_name: str
    last_name: str
    email: str


class ListedTicketPayment(Struct, frozen=True, kw_only=True):
    """Money received for a place, or refunded if negative. ``reference`` is that of its order.

    Attributes:
        other_shares: What the same payment brings to the other places of its row, on top of ``amount``.
        payer: Who paid, if not the holder of the place.
        is_dated: False for a refund that the list does not date. ``paid_on`` is then the day of its sale.
        sold_for: The amount of a new ticket, even if a statement has brought its money.
        typed_payment: The payment entered by hand that is this money.
        ends_ticket: The order's status says that the whole ticket is refunded, and no refund is recorded yet.
    """

    place_key: RegistrationKey
    name: str
    amount: Decimal
    other_shares: Sequence[tuple[RegistrationKey, Decimal]]
    payer: ParticipantCandidate | None
    paid_on: date
    is_dated: bool
    method: PaymentMethod
    is_online: bool
    ticket: str
    reference: str
    sold_for: Decimal
    typed_payment: TicketPaymentEntry | None
    ends_ticket: bool


class PlainParticipantLines(Struct, frozen=True, kw_only=True):
    """What an import saves. Each place is as the last step about it leaves it.

    ``valid_references`` are the orders that the list shows as standing, new or not.
    """

    contacts: list[ListedContact]
    places: list[PlannedRegistration]
    payments: list[ListedTicketPayment]
    valid_references: set[str]


def list_plain_lines(context: ParticipantImportContext, plan: ParticipantImportPlan) -> PlainParticipantLines:
    """Return the persons, places and payments of the ticked steps."""
    contacts = []
    places = {}
    for step in plan.ticked:
        place = step.registration
        assert place is not None
        places[place.key] = place
        if step.action in ADDING_ACTIONS and place.participant.kind is ParticipantCandidateKind.NEW_CONTACT:
            contacts.append(_build_contact(step, place))

    paying = (step for step in plan.ticked if step.money or step.sold_for)
    payments = [_build_payment(context, payment) for payment in group_payments(paying, plan.steps)]
    references = {step.line.reference for step in plan.steps if step.line.is_active}
    return PlainParticipantLines(
        contacts=contacts, places=list(places.values()), payments=payments, valid_references=references
    )


def _build_contact(step: ParticipantImportStep, place: PlannedRegistration) -> ListedContact:
    line = step.line
    if line.is_from_table:  # its columns identify the last name
        first_name = line.name.removesuffix(line.last_name).strip()
        last_name = line.last_name
    else:
        name = split_full_name(line.name)
        first_name = name.first_name
        last_name = name.last_name

    firm_id = place.participant.organisation_id
    assert firm_id is not None  # a new contact is only proposed for a known organisation
    return ListedContact(
        place_key=place.key, organisation_id=firm_id, first_name=first_name, last_name=last_name, email=line.own_email
    )


def _build_payment(context: ParticipantImportContext, payment: RowPayment) -> ListedTicketPayment:
    (step, amount), *others = payment.shares
    place = step.registration
    assert place is not None
    line = step.line
    day = context.get_payment_date(line) if step.money >= 0 else context.get_order_date(line)
    is_dated = step.money >= 0 or place.get_refund_day(line) is not None
    if not is_dated:
        day = place.first_paid_on or line.ordered_on or day

    return ListedTicketPayment(
        place_key=place.key,
        name=step.name,
        amount=amount,
        other_shares=[(other.registration.key, share) for other, share in others if other.registration],
        payer=None if payment.payer == place.participant else payment.payer,
        paid_on=day,
        is_dated=is_dated,
        method=payment.method,
        is_online=line.is_online,
        ticket=line.ticket,
        reference=line.reference,
        sold_for=step.sold_for,
        typed_payment=step.replaced_payment,
        ends_ticket=step.money < 0 and not line.is_given_back and not place.refunds,
    )
