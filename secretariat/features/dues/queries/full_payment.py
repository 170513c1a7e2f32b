"""Compute what « A payé » would record for some members, without writing."""

from collections.abc import Collection, Hashable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from itertools import chain

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency
from secretariat.features.dues.queries.expected_dues import price_without, propose_renewals
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.rows.enrolment_plans import FullPaymentChoices, FullPaymentPlan
from secretariat.features.dues.rules.payment_season import PaymentSeason
from secretariat.features.dues.rules.settlement import Charge, apply_allocations
from secretariat.features.ledger.queries.allocations import load_held_amounts
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import HouseholdMember, Party
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.households import load_household_ids
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES
from secretariat.features.members.rules.family_mail import HomeKey


@dataclass(slots=True)
class _ChargeSelection:
    """Collect what a full payment would pay, and what it could also pay. Each charge is counted once."""

    season: PaymentSeason
    choices: FullPaymentChoices
    counted_ids: set[int | None]
    charges: dict[int, list[Charge]] = field(default_factory=dict)  # by payer's party id
    earlier_debts: dict[int, Charge] = field(default_factory=dict)  # by charge id
    season_years: set[int] = field(default_factory=set)

    def add_member(self, party_id: int, owed: Sequence[Charge], expected: Sequence[Charge]) -> bool:
        """Select among a member's open and expected dues. Return whether there was any to pay or to offer."""
        if self.choices.for_debts:
            payable = [charge for charge in owed if charge.called_on <= self.season.today]
        else:
            payable = self.season.select_dues([*owed, *expected])
        year = self.season.year or self.season.running_year
        earlier = [charge for charge in owed if charge not in payable and charge.year < year]

        self.season_years.update(charge.year for charge in payable)
        if self.choices.with_season:
            for charge in payable:
                self._add_charge(party_id, charge)

        for charge in earlier:
            self.earlier_debts[charge.id] = charge
            if charge.year in self.choices.debt_years:
                self._add_charge(party_id, charge)
        return bool(payable or earlier)

    def add_housemate(self, payer_id: int, housemate_id: int, dues: Sequence[Charge]) -> bool:
        """Select a housemate's dues of the season for her payer. Return whether there was any to offer."""
        has_dues = False
        for charge in self.season.select_dues(dues):
            if charge.balance <= 0 or charge.id in self.counted_ids:
                continue
            has_dues = True
            if housemate_id in self.choices.paid_housemate_ids:
                self.season_years.add(charge.year)
                if self.choices.with_season:
                    self._add_charge(payer_id, charge)
        return has_dues

    def sum_earlier_debts(self) -> dict[int, Decimal]:
        """Return the balances of earlier seasons, by starting year."""
        totals: dict[int, Decimal] = {}
        for charge in self.earlier_debts.values():
            totals[charge.year] = totals.get(charge.year, ZERO) + charge.balance
        return totals

    def _add_charge(self, payer_id: int, charge: Charge) -> None:
        if charge.id not in self.counted_ids:
            self.counted_ids.add(charge.id)
            self.charges.setdefault(payer_id, []).append(charge)


def plan_full_payment(
    session: Session, season: PaymentSeason, party_ids: Collection[int], choices: FullPaymentChoices
) -> FullPaymentPlan:
    """Plan the payment of all that members have left to pay for a season, apart from what held cheques cover."""
    proposed = propose_renewals(session, season, party_ids, choices)
    priced = {
        party_id: list(price_without(session, season.today, dues, choices.left_out_ids))
        for party_id, dues in proposed.items()
    }
    expected = {due.charge.id: due for due in chain.from_iterable(priced.values())}

    open_charges = load_open_charges(session, party_ids, with_covered=True)
    held = load_held_amounts(session)
    all_names = dict(session.execute(select(Party.id, Party.name).where(Party.id.in_(party_ids))).all())

    # The charge of those who join a due includes that due.
    selection = _ChargeSelection(season, choices, counted_ids={due.plan.due_id for due in expected.values()})
    names: dict[int, str] = {}
    for party_id in party_ids:
        owed = [charge for charge in apply_allocations(open_charges.get(party_id, ()), held) if charge.balance > 0]
        has_dues = selection.add_member(party_id, owed, [due.charge for due in priced.get(party_id, ())])
        if has_dues:
            names[party_id] = all_names[party_id]

    members = [member for due in chain.from_iterable(proposed.values()) for member in due.plan.enrollees]
    housemates = {member.party_id: member.name for member in members if member.party_id not in all_names}

    offered_ids = set(choices.kept_ids)
    if choices.with_housemates:
        offered_ids |= _load_household_member_ids(session, names)
    offered_ids -= {*all_names, *housemates}

    owing_housemates: dict[int, str] = {}
    for payer_id, housemate, open_dues in _iter_owing_housemates(session, names, offered_ids, season.today):
        has_dues = selection.add_housemate(payer_id, housemate.id, apply_allocations(open_dues, held))
        if has_dues:
            owing_housemates[housemate.id] = housemate.name

    debts = selection.sum_earlier_debts()
    return FullPaymentPlan(
        charges=selection.charges,
        renewals=[due for due in expected.values() if due.charge.id in selection.counted_ids],
        names=names,
        housemates=housemates,
        owing_housemates=owing_housemates,
        debts=debts,
        season_years=sorted(selection.season_years),
        labels={year: load_season(session, year).label for year in {*debts, *selection.season_years}},
        currency=load_currency(session).code,
    )


def _load_household_member_ids(session: Session, party_ids: Collection[int]) -> set[int]:
    """Load the ids of everybody in the households of some parties."""
    households = select(HouseholdMember.household_id).where(HouseholdMember.party_id.in_(list(party_ids)))
    return set(session.scalars(select(HouseholdMember.party_id).where(HouseholdMember.household_id.in_(households))))


def _iter_owing_housemates(
    session: Session, payer_ids: Collection[int], housemate_ids: Collection[int], on: date
) -> Iterator[tuple[int, Party, tuple[Charge, ...]]]:
    """Yield the (payer's id, housemate, open dues) of those among some housemates who owe dues."""
    if not housemate_ids:
        return

    open_dues = load_open_charges(session, housemate_ids)
    for group in _group_by_household(session, [*payer_ids, *sorted(housemate_ids)], on):
        payer_id = next((party_id for party_id in group if party_id in payer_ids), None)
        for party_id in group:
            if payer_id is not None and party_id in open_dues:
                yield payer_id, session.get_one(Party, party_id), open_dues[party_id]


def _group_by_household(session: Session, party_ids: Collection[int], on: date) -> list[list[int]]:
    """Group parties by household, those who pay in their own name on a date first."""
    query = select(HouseholdMember.party_id, HouseholdMember.household_id)
    households = dict(session.execute(query.where(HouseholdMember.party_id.in_(party_ids))).all())
    adults = PayingAdults(session, list(households))

    groups: dict[tuple[str, int], list[int]] = {}
    for party_id in party_ids:
        key = ("household", households[party_id]) if party_id in households else ("party", party_id)
        groups.setdefault(key, []).append(party_id)
    return [sorted(group, key=lambda id_: adults.find(id_, on) is not None) for group in groups.values()]


def group_by_family(session: Session, party_ids: Sequence[int], on: date) -> list[list[int]]:
    """Group the parties who share a household or a dues letter, those who pay in their own name on a date first."""
    if len(party_ids) <= 1:
        return [[party_id] for party_id in party_ids]

    links = _load_family_links(session, party_ids, on)
    group_by_link: dict[Hashable, set[int]] = {}
    for party_id in party_ids:
        group = {party_id}.union(*(group_by_link.get(link, ()) for link in links[party_id]))
        for member_id in group:
            group_by_link.update(dict.fromkeys(links[member_id], group))

    families: dict[int, list[int]] = {}  # by lowest party id
    for party_id in party_ids:
        families.setdefault(min(group_by_link[party_id]), []).append(party_id)

    adults = PayingAdults(session, party_ids)
    return [sorted(family, key=lambda id_: adults.find(id_, on) is not None) for family in families.values()]


def _load_family_links(session: Session, party_ids: Collection[int], on: date) -> dict[int, list[Hashable]]:
    """Load by party id what a party may share with relatives: its id, household, envelope and e-mail address."""
    household_ids = load_household_ids(session)
    readers = load_addressees(session, on, DUES_RECIPIENT_ROLES, party_ids, with_non_members=True)

    links: dict[int, list[Hashable]] = {}
    for party_id, reader in readers.items():
        links[party_id] = [party_id]
        if party_id in household_ids:
            links[party_id].append(HomeKey(household_id=household_ids[party_id]))
        if reader.family is None:  # organisations never share a letter
            continue

        links[party_id].append(reader.family.home_key)
        if reader.email:
            links[party_id].append(reader.email.casefold())
    return links
