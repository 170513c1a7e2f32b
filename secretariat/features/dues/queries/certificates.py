"""Load what the certificates of a season state: each member's lines, payments and departure."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.balance_sql import is_due_active, select_payments_of_dues
from secretariat.features.dues.queries.due_balances import load_due_rows
from secretariat.features.dues.queries.family_reductions import load_family_reductions
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.payments import (
    is_undated_by_list,
    load_attested_payment_rows,
    load_replaced_payments,
)
from secretariat.features.dues.queries.share_names import load_named_shares
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import RefundRow
from secretariat.features.dues.rows.shares import CertifiedPayment, DuesCertificate, NamedShare
from secretariat.features.ledger.models import Payment, Reversal, Split, Transaction
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.refunds import load_refund_origins
from secretariat.features.ledger.rules.kinds import ZERO, PaymentReversal
from secretariat.features.members.models import Party
from secretariat.features.members.queries.dues_options import load_supplement_ids
from secretariat.features.members.queries.family_directory import FamilyDirectory
from secretariat.features.members.queries.season_members import load_season_members
from secretariat.features.members.rules.members import PartyKind


def load_certificates(
    session: Session, year: int, on: date, party_ids: Collection[int] = ()
) -> dict[int, DuesCertificate]:
    """Load by party id the certificates of the given members, or of all for whom something was handed over.

    ``year`` is the season's starting year.
    """
    campaign_ids = select(Campaign.id).where(Campaign.year == year).correlate(None)
    condition = Due.campaign_id.in_(campaign_ids) & is_due_active(on)
    if party_ids:
        condition &= is_due_of(party_ids)
    dues = {due.id: due for due in load_due_rows(session, on, condition)}
    payments = _load_payments(session, dues, condition, on)
    certified = [due for due in dues.values() if party_ids or any(part.amount for part in payments.get(due.id, ()))]

    shares = load_named_shares(session, certified)
    members = load_season_members(session, year, party_ids or None)
    family_reductions = load_family_reductions(session, year)
    supplement_ids = load_supplement_ids(session)
    certificates = {}
    for due in certified:
        for party_id in due.party_ids:
            if (member := members.get(party_id)) is None:
                continue
            leaves_early = member.left_on is not None and member.left_on <= due.ends_on
            certificates[party_id] = DuesCertificate(
                due=due,
                shares=tuple(_mark_if_stopped(share, party_id, member.activity_ids) for share in shares[due.id]),
                payments=tuple(payments.get(due.id, ())),
                left_on=member.left_on if leaves_early else None,
                is_archived=member.is_archived and on <= due.ends_on,
                has_family_reduction=not family_reductions.keys().isdisjoint(due.party_ids),
                supplement_ids=supplement_ids,
            )
    return certificates


def _mark_if_stopped(share: NamedShare, party_id: int, taken_ids: Collection[int]) -> NamedShare:
    """Mark a line whose activity the member no longer takes, since a certificate names the whole season."""
    if share.party_id != party_id or share.activity_id is None or share.activity_id in taken_ids:
        return share
    return replace(share, label=_("{activity} (part of the season)", activity=share.label))


def _load_payments(
    session: Session, dues: Mapping[int, DueRow], condition: ColumnElement[bool], on: date
) -> dict[int, list[CertifiedPayment]]:
    """Load by due id what was paid or handed over, oldest first, for the dues that match the condition."""
    is_for_dues = Split.receivable_id.in_(select(Due.id).where(condition).correlate(None))
    refunds = _load_refunds(session, set(session.scalars(select_payments_of_dues(condition))), dues)
    amounts = dict.fromkeys(refunds, ZERO)
    for part in load_allocations(session, is_for_dues):
        assert part.receivable_id is not None
        amounts[part.payment_id, part.receivable_id] = part.amount
    rows = {row.id: row for row in load_attested_payment_rows(session, {payment_id for payment_id, _due_id in amounts})}

    payment_ids = select(Payment.id).where(Payment.id.in_(select_payments_of_dues(condition)))
    undated_ids = set(session.scalars(payment_ids.where(is_undated_by_list())))
    undated_ids |= {id_ for id_, original in load_replaced_payments(session).items() if original.id in undated_ids}

    of_organisations = payment_ids.join(Party, Party.id == Payment.party_id).where(Party.kind == PartyKind.ORGANISATION)
    organisation_payment_ids = set(session.scalars(of_organisations))

    families = FamilyDirectory(session, on)
    by_due = defaultdict(list)
    for payment_id, due_id in sorted(amounts, key=lambda ids: (rows[ids[0]].paid_on, ids)):
        payment = rows[payment_id]

        # A payment is filed under a member even if a relative made it, so her name does not say who paid.
        names_payer = not payment.member_number or payment.id in organisation_payment_ids
        is_third_party = names_payer and payment.party_id != dues[due_id].party_id
        # A guardian's name is only the default, so it is not certified either.
        typed_name = payment.payer_name if payment.guardian_id is None else ""

        payer = typed_name or (payment.name if is_third_party else "")
        is_from_other_home = families.live_apart(payment.party_id, dues[due_id].party_ids)
        certified = CertifiedPayment(
            payment=payment,
            amount=amounts[payment_id, due_id],
            refunds=tuple(refunds.get((payment_id, due_id), ())),
            payer="" if is_from_other_home else payer,
            is_from_other_home=is_from_other_home,
            paid_on=None if payment.id in undated_ids else payment.paid_on,
        )
        by_due[due_id].append(certified)
    return {due_id: _limit_held_cheques(parts, dues[due_id].balance) for due_id, parts in by_due.items()}


def _load_refunds(
    session: Session, payment_ids: Collection[int], due_ids: Collection[int]
) -> dict[tuple[int, int], list[RefundRow]]:
    """Load by (payment id, due id) what some payments put on some dues and was then paid back, oldest first."""
    amounts = defaultdict[tuple[int, int | None], Decimal](Decimal)  # by (id of the refund, debt id)
    for origin in load_refund_origins(session, payment_ids):
        amounts[origin.refund_id, origin.freed_by.receivable_id] += origin.amount

    # A payment that is refunded as a whole goes back by its reversal.
    refunded = select(Payment.id).where(Payment.id.in_(payment_ids), Payment.ending == PaymentReversal.REFUNDED)
    reversals = select(Reversal.id).where(Reversal.payment_id.in_(refunded))
    splits = select(Split.transaction_id, Split.receivable_id, Split.amount).where(Split.transaction_id.in_(reversals))
    for reversal_id, debt_id, amount in session.execute(splits):
        amounts[reversal_id, debt_id] -= amount

    refunds = defaultdict(list)
    for (refund_id, due_id), amount in amounts.items():
        if due_id is not None and due_id in due_ids:
            refund = session.get_one(Transaction, refund_id)
            assert refund.payment_id is not None
            row = RefundRow(id=refund.id, refunded_on=refund.paid_on, amount=amount, method=refund.method)
            refunds[refund.payment_id, due_id].append(row)
    return refunds


def _limit_held_cheques(parts: Iterable[CertifiedPayment], balance: Decimal) -> list[CertifiedPayment]:
    """Count held cheques only up to a due's balance: another payment may have taken their place."""
    counted = []
    for part in parts:
        if part.payment.kept_until is None:
            counted.append(part)
        elif balance > 0:
            counted.append(replace(part, amount=min(part.amount, balance)))
            balance -= part.amount
    return counted
