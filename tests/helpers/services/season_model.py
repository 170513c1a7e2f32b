"""Model a club's seasons independently of the program, for comparison. Households are couples of the same surname."""

from collections import Counter
from copy import deepcopy
from dataclasses import dataclass, field, replace
from typing import Any

FAMILY = "Famille"
PIANO = "Piano"
FIRST_PRICES = {"Adulte": 60, "Enfant": 40, FAMILY: 100, PIANO: 150}
SPOUSES = {
    "Alice Aubert": "Bruno Aubert",
    "Bruno Aubert": "Alice Aubert",
    "Carla Costa": "Denis Costa",
    "Denis Costa": "Carla Costa",
}


@dataclass(frozen=True)
class Choices:
    rate: str
    has_piano: bool = False
    percent: int = 0


@dataclass(frozen=True)
class ModelPayment:
    """Hold a payment; one that came from an order has no ``id``."""

    id: int | None
    name: str
    amount: int
    is_cheque: bool = False


@dataclass
class Bill:
    """Hold the due of one member, or of a couple who share a rate, for the season that starts in ``year``."""

    year: int
    members: dict[str, Choices]  # the holder first
    payments: list[ModelPayment] = field(default_factory=list)
    bounced_payers: set[str] = field(default_factory=set)  # they agreed to the amount, so it stays protected

    @property
    def paid(self) -> int:
        return sum(payment.amount for payment in self.payments)

    @property
    def payers(self) -> set[str]:
        return {payment.name for payment in self.payments} | self.bounced_payers


@dataclass
class SeasonModel:
    year: int = 2026
    prices: dict[int, dict[str, int]] = field(default_factory=lambda: {2026: FIRST_PRICES})
    records: dict[str, Choices] = field(default_factory=dict)
    living_together: set[str] = field(default_factory=set)
    bills: list[Bill] = field(default_factory=list)
    gifts: Counter[int] = field(default_factory=Counter)  # by year
    fees: Counter[int] = field(default_factory=Counter)
    online: int = 0  # not yet paid out

    def sum_money(self) -> int:
        """Return what all the accounts must hold together."""
        return sum(bill.paid for bill in self.bills) + self.gifts.total() - self.fees.total()

    def get_prices(self, year: int) -> dict[str, int]:
        return self.prices[max(first for first in self.prices if first <= year)]

    def price(self, bill: Bill) -> int:
        """Return a bill's amount in euros; the tests' prices and discounts give no cents."""
        prices = self.get_prices(bill.year)
        holder = next(iter(bill.members.values()))
        hundredths = prices[holder.rate] * (100 - holder.percent)
        for choices in bill.members.values():
            if choices.has_piano:
                hundredths += prices[PIANO] * (100 - choices.percent)
        return hundredths // 100

    def find_bill(self, name: str, year: int) -> Bill | None:
        return next((bill for bill in self.bills if bill.year == year and name in bill.members), None)

    def find_latest_open_year(self) -> int:
        return max(self.year, *self.prices, *(bill.year for bill in self.bills))

    def sum_season(self, year: int) -> tuple[int, int]:
        """Return what was (asked, received) for a season."""
        bills = [bill for bill in self.bills if bill.year == year]
        return sum(map(self.price, bills)), sum(bill.paid for bill in bills)

    def enrol(self, name: str, year: int) -> Bill:
        """Enrol a member if she is not yet, with a spouse who shares her rate, and return her bill."""
        if bill := self.find_bill(name, year):
            return bill

        spouse = SPOUSES[name]
        names = {name}
        if name in self.living_together and self.records[name].rate == FAMILY:
            shared = self.find_bill(spouse, year)
            if shared and shared.members[spouse].rate == FAMILY:
                shared.members[name] = self.records[name]
                return shared
            if not shared and self.records[spouse].rate == FAMILY:
                names.add(spouse)

        self.bills.append(Bill(year, {member: record for member, record in self.records.items() if member in names}))
        return self.bills[-1]

    def change(self, name: str, *, agrees: bool, **values: Any) -> list[bool]:
        """Change a record, or follow a change of household without ``values``. Return the answers to the questions.

        The model has no credit, so it never agrees to ask less than was paid.
        """
        self.records[name] = replace(self.records[name], **values)

        answers = []
        for year in (self.year, self.year + 1):
            member_bill = self.find_bill(name, year)
            if member_bill is None:
                continue
            before = [bill for bill in self.bills if bill.year == year and {name, SPOUSES[name]} & bill.members.keys()]
            after = deepcopy(before)
            choices = replace(member_bill.members[name], **values)
            after[before.index(member_bill)].members[name] = choices
            if not values or choices.rate != member_bill.members[name].rate:
                self._regroup(after, is_together=name in self.living_together)

            # An added activity is owed for the latest open season, without a question.
            is_owed = values.get("has_piano") and year == self.find_latest_open_year()
            splits_paid_bill = member_bill.payers and len(after) > len(before)
            if not is_owed and (self._alters_paid_bill(before, after) or splits_paid_bill):
                answer = agrees and all(bill.paid <= self.price(bill) for bill in after if bill.members)
                answers.append(answer)
                if not answer:
                    continue
            self._replace_bills(before, after)
        return answers

    def _alters_paid_bill(self, before: list[Bill], after: list[Bill]) -> bool:
        """Return whether a bill that has a payer is emptied or changes its price."""
        return any(
            old.payers and (not new.members or self.price(new) != self.price(old))
            for old, new in zip(before, after, strict=False)
        )

    def _replace_bills(self, before: list[Bill], after: list[Bill]) -> None:
        """Replace bills with their new versions, add the further ones of ``after``, and drop those left empty."""
        for old, new in zip(before, after, strict=False):
            self.bills[self.bills.index(old)] = new
        self.bills = [bill for bill in (*self.bills, *after[len(before) :]) if bill.members]

    @staticmethod
    def _regroup(bills: list[Bill], *, is_together: bool) -> None:
        """Join a couple's bills, which empties one of them, or split theirs, which adds one."""
        rates = [choices.rate for bill in bills for choices in bill.members.values()]
        shares = is_together and all(rate == FAMILY for rate in rates)
        if shares and len(bills) == 2:
            kept, other = sorted(bills, key=lambda bill: not bill.payers)
            kept.members |= other.members
            kept.payments += other.payments
            other.members = {}
        elif not shares and len(bills[0].members) == 2:
            bill = bills[0]
            keeper = max(bill.members, key=lambda name: (bill.members[name].rate == FAMILY, name in bill.payers))
            bills.append(Bill(bill.year, {SPOUSES[keeper]: bill.members.pop(SPOUSES[keeper])}))
