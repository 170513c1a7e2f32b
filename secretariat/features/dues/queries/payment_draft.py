"""Load what the payment form starts from: a member's debts, with those to tick."""

from __future__ import annotations

from collections.abc import Collection, Container, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_list
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.due_schedules import load_instalment_plans
from secretariat.features.dues.queries.expected_dues import (
    load_offered_renewals,
    load_payment_season,
)
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.other_debts import build_charge, load_other_debts
from secretariat.features.dues.rows.enrolment_plans import FullPaymentChoices
from secretariat.features.dues.rows.payments import OpenDue, PaymentDraft
from secretariat.features.dues.rules.expected_payments import ScheduledInstalment, compute_expected_amounts
from secretariat.features.dues.rules.payment_season import PaymentSeason
from secretariat.features.dues.rules.settlement import Charge, apply_allocations
from secretariat.features.ledger.models import (
    Receivable,
    Split,
)
from secretariat.features.ledger.queries.allocations import (
    load_credits,
    load_held_amounts,
)
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    ZERO,
)
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.households import load_housemates


def load_payment_draft(
    session: Session,
    party_id: int,
    on: date,
    year: int | None,
    choices: FullPaymentChoices,
    paid_on: date | None = None,
) -> PaymentDraft:
    """Load the initial data of the payment form for a member. Raises ``NotFoundError`` if she no longer exists.

    The dues of the season that starts in ``year``, or else of that of ``paid_on``, are proposed, unless ``choices`` say
    otherwise.
    """
    party = session.get(Party, party_id)
    if party is None:
        raise NotFoundError(N_("This member has been deleted in the meantime."))

    season = load_payment_season(session, on, year, paid_on)
    member_dues = load_open_charges(session, [party_id], with_covered=True).get(party_id, ())
    dues = _load_offered_dues(session, party_id, member_dues, season, choices)
    others = [
        OpenDue(charge=build_charge(debt), reference=debt.reference, label=debt.label)
        for debt in load_other_debts(session, LATEST, Receivable.party_id == party_id)
    ]

    offered = (*dues, *others)
    held = load_held_amounts(
        session, Split.receivable_id.in_([due.charge.id for due in offered if due.charge.is_stored])
    )
    remaining = apply_allocations([due.charge for due in offered], held)

    # The form ticks the proposed dues, and every debt that is not a due.
    proposed_ids = {due.charge.id for due in dues if due.is_proposed}
    ticked = [charge for charge in remaining if charge.id in proposed_ids or not charge.is_due]
    expected = _compute_ticked_amounts(ticked, load_instalment_plans(session, LATEST, is_due_of([party_id])), on)
    amounts = {charge.id: max(charge.balance, ZERO) for charge in remaining if charge not in ticked} | expected

    def add_amounts(due: OpenDue) -> OpenDue:
        return replace(due, held=held.get(due.charge.id, ZERO), expected=amounts.get(due.charge.id, ZERO))

    return PaymentDraft(
        party_id=party_id,
        number=session.scalar(select(func.max(Membership.number)).where(Membership.party_id == party_id)) or "",
        name=party.name,
        dues=tuple(map(add_amounts, dues)),
        credit=sum((credit.amount for credit in load_credits(session, [party_id]).get(party_id, ())), ZERO),
        owed=sum((charge.balance for charge in member_dues), ZERO),
        others=tuple(map(add_amounts, others)),
        expected=sum(expected.values(), ZERO),
        currency=load_currency(session).code,
    )


def _load_offered_dues(
    session: Session, party_id: int, member_dues: Sequence[Charge], season: PaymentSeason, choices: FullPaymentChoices
) -> list[OpenDue]:
    """List a member's open dues, her renewals, then her housemates' debts, without held or expected amounts."""
    housemate_debts: dict[Charge, str] = {}
    if choices.with_housemates:
        housemate_debts = _load_housemate_debts(session, party_id, season.today, member_dues)
    references, season_labels = _load_due_names(session, [charge.id for charge in (*member_dues, *housemate_debts)])

    renewals = load_offered_renewals(session, season, party_id, choices)
    enrollees = {due.charge.id: {member.party_id: member.name for member in due.plan.enrollees} for due in renewals}
    housemates = {charge.id: name for charge, name in housemate_debts.items()}
    for charge_id, names in enrollees.items():
        if party_id not in names:
            housemates[charge_id] = format_list(list(names.values()))

    proposable = [*member_dues, *(due.charge for due in renewals)]
    proposed_ids = _load_proposed_ids(session, proposable, enrollees, season, choices)
    return [
        OpenDue(
            charge=charge,
            reference=references.get(charge.id, ""),
            label=season_labels.get(charge.id, charge.label) or str(charge.year),
            is_proposed=charge.id in proposed_ids,
            enrollees=enrollees.get(charge.id, {}),
            housemate=housemates.get(charge.id, ""),
        )
        for charge in (*proposable, *housemate_debts)
    ]


def _load_housemate_debts(
    session: Session, party_id: int, on: date, member_dues: Container[Charge]
) -> dict[Charge, str]:
    """Load the open dues of a member's housemates, other than ``member_dues``, each with the name of its holder."""
    names = {row.party_id: row.name for row in load_housemates(session, party_id, on)}
    debts = load_open_charges(session, list(names)) if names else {}

    holder_names: dict[Charge, str] = {}
    for holder_id, name in names.items():
        holder_names |= {charge: name for charge in debts.get(holder_id, ()) if charge not in member_dues}
    return holder_names


def _load_due_names(session: Session, due_ids: Collection[int]) -> tuple[dict[int, str], dict[int, str]]:
    """Load by due id the references of some dues, and the labels of their seasons."""
    query = select(Due.id, Due.reference, Campaign.label).join(Campaign).where(Due.id.in_(due_ids))
    rows = session.execute(query).all()
    return {row.id: row.reference for row in rows}, {row.id: row.label for row in rows}


def _load_proposed_ids(
    session: Session,
    charges: Sequence[Charge],
    enrollees: Mapping[int, Collection[int]],
    season: PaymentSeason,
    choices: FullPaymentChoices,
) -> set[int]:
    """Load the ids of the dues that the form ticks. ``enrollees`` gives the party ids of each expected due."""
    proposed_ids = {charge.id for charge in _propose_dues(charges, season, choices)}
    proposed_ids -= {id_ for id_, party_ids in enrollees.items() if choices.left_out_ids.issuperset(party_ids)}

    kept_ids = choices.paid_housemate_ids
    if choices.with_season and kept_ids:
        years = {charge.year for charge in season.select_dues(charges)}
        for kept_dues in load_open_charges(session, kept_ids).values():
            proposed_ids.update(charge.id for charge in kept_dues if charge.year in years)
    return proposed_ids


def _compute_ticked_amounts(
    ticked: Sequence[Charge], instalments: Mapping[int, tuple[ScheduledInstalment, ...]], on: date
) -> dict[int, Decimal]:
    """Return by id what is expected now for the ticked debts."""
    expected = compute_expected_amounts(ticked, instalments, on)

    # A ticked season counts even if it is not payable yet and an older debt is.
    for year in {charge.year for charge in ticked if charge.is_due}:
        of_year = [charge for charge in ticked if charge.is_due and charge.year == year]
        expected |= compute_expected_amounts(of_year, instalments, on)
    return expected


def _propose_dues(charges: Sequence[Charge], season: PaymentSeason, choices: FullPaymentChoices) -> list[Charge]:
    if choices.for_debts:
        return [charge for charge in charges if charge.is_stored and charge.called_on <= season.today]
    debts = [charge for charge in charges if charge.is_stored and charge.year in choices.debt_years]
    if debts and not choices.with_season:
        return debts
    return [*debts, *season.select_dues(charges)]
