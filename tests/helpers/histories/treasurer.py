"""Hold one file of the generated club, with what its treasurer remembers between two actions."""

import re
from dataclasses import dataclass
from datetime import UTC, date, datetime
from decimal import Decimal
from typing import NamedTuple

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock
from secretariat.core.member_kind import MemberKind
from secretariat.core.questions import ActionQuestion
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.bank.service import BankService
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.commands import SaveAccount
from secretariat.features.ledger.rows.book import ReceivableFilter, ReceivableRow
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.kinds import AccountingBasis
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.services.invoices import SIRET
from tests.helpers.setup_cache import cached_setup

SEASONS = (2026, 2027)
FIRST_DAY = date(2026, 9, 1)
RENEWAL_DAY = date(2027, 6, 10)
LAST_DAY = date(2028, 8, 31)
READING_DAY = date(2028, 10, 10)

RATE_PRICES = {"Foyer": 20, "Adulte": 60, "Junior": 36, "Soutien": 84}
ACTIVITY_PRICES = {"Éveil": 200, "Jazz": 300, "Licence": 50, "Yoga": 180}
FAMILY_DISCOUNTS = (
    FamilyDiscount(Discount(amount=Decimal(20))),
    FamilyDiscount(Discount(percent=15), Discount(percent=25)),
)

# The order of ages is not that in which they join. The others have no date of birth.
BIRTH_DATES = {
    "Lou Marin": date(2014, 3, 2),
    "Mia Marin": date(2011, 6, 9),
    "Noe Marin": date(2017, 1, 20),
    "Eva Marin": date(1984, 5, 4),
    "Cyril Ozan": date(1990, 2, 1),
    "Diane Ozan": date(1988, 7, 14),
}


class UnexpectedScreenError(Exception):
    """Raised when a fact cannot be entered, because the screen does not show what it starts from."""


@dataclass(frozen=True)
class Bookkeeping:
    """Hold the club's choices. Its seasons always start in September."""

    basis: AccountingBasis
    closes_in_december: bool


class Debt(NamedTuple):
    """Name a member's debt by the starting year of its season, or by the title of its dinner or sale."""

    name: str
    subject: int | str


class Treasurer:
    """Create the club in an empty file, and find its records by the names that facts give them."""

    def __init__(self, app: Application, bookkeeping: Bookkeeping) -> None:
        self.app = app
        self.bank = app.service(BankService)
        self.invoices = app.service(InvoicesService)
        self.go_to(FIRST_DAY)
        self.account_id = _create_club(app, bookkeeping)

        self.rate_ids = {rate.name: rate.category_id or 0 for rate in app.dues.rates()}
        self.activity_ids = {activity.name: activity.activity_id or 0 for activity in app.dues.activities()}
        self.has_pending_mistakes = False
        self.mistyped_rates: set[str] = set()  # no member truly has them
        self.member_ids: dict[str, int] = {}
        self.event_ids: dict[str, int] = {}
        self.transaction_ids: dict[int, int] = {}  # by the number of the fact
        self.refund_ids: dict[int, set[int]] = {}  # likewise; one transfer may refund several payments
        self.sale_ids: dict[Debt, int] = {}
        self.billed_debts: list[Debt] = []
        self.typed_days: dict[date, date] = {}  # by true date, where that was refused
        self.locked_figures: dict[FinancialYear, dict[str, Decimal | int]] = {}

    def go_to(self, day: date) -> None:
        self.app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 10, tzinfo=UTC))

    def note(self, step: object) -> None:
        """Print a step with today's date and plain values; pytest shows it if the test fails."""
        text = re.sub(r"datetime.date\((\d+), (\d+), (\d+)\)", r"\3/\2/\1", str(step))
        text = re.sub(r"(?:Decimal\(|<[\w.]+: )'(.*?)'[)>]", r"\1", text)
        print(self.app.today, text)

    def find_due(self, name: str, year: int) -> DueRow | None:
        dues = self.app.dues.member_dues(self.member_ids[name])
        return next((due for due in dues if due.year == year and not due.is_cancelled), None)

    def list_pupils(self, activity: str, year: int) -> tuple[str, ...]:
        """List the members who take an activity in the season that starts in ``year``, in the order of their names."""
        rows = self.app.dues.season_list(year).rows
        pupil_ids = {row.id for row in rows if row.is_enrolled and self.activity_ids[activity] in row.activity_ids}
        return tuple(sorted(name for name, party_id in self.member_ids.items() if party_id in pupil_ids))

    def find_payment(self, number: int) -> PaymentRow:
        (payment,) = self.app.dues.payments(ids=[self.transaction_ids[number]])
        return payment

    def get_typed_ids(self, number: int) -> set[int]:
        """Return the ids of the transactions under which a fact was entered."""
        return self.refund_ids.get(number) or {self.transaction_ids[number]}

    def list_advances(self, name: str) -> list[PaymentRow]:
        """List the payments of a member that are not fully used, latest first."""
        party_id = self.member_ids[name]
        payments = self.app.dues.payments_for(party_id)
        return [
            payment for payment in payments if payment.is_received and payment.party_id == party_id and payment.credit
        ]

    def find_place(self, title: str, name: str) -> RegistrationRow:
        places = self.app.events.registrations(self.event_ids[title])
        return next(place for place in places if place.name == name)

    def find_receivable(self, debt: Debt) -> ReceivableRow:
        receivable_id = self._find_receivable_id(debt)
        if receivable_id is None:
            raise UnexpectedScreenError("there is no such debt")

        (row,) = self.app.ledger.receivables(ReceivableFilter(ids=(receivable_id,), is_open=False))
        return row

    def find_invoice(self, debt: Debt) -> InvoiceRow | None:
        """Return a debt's invoice, unless a credit note has cancelled it."""
        receivable_id = self._find_receivable_id(debt)
        rows = self.invoices.invoices().rows
        return next((row for row in rows if row.is_active and receivable_id in row.receivable_ids), None)

    def list_invoices(self) -> dict[Debt, InvoiceRow]:
        """List the invoices that no credit note has cancelled, by debt."""
        invoices = {debt: self.find_invoice(debt) for debt in self.billed_debts}
        return {debt: invoice for debt, invoice in invoices.items() if invoice}

    def _find_receivable_id(self, debt: Debt) -> int | None:
        if isinstance(debt.subject, int):
            due = self.find_due(debt.name, debt.subject)
            return due.id if due else None
        if debt.subject in self.event_ids:
            return self.find_place(debt.subject, debt.name).receivable_id
        return self.sale_ids[debt]


def follows_family_discount(question: ActionQuestion) -> bool:
    """Let a paid due follow the family discount even upwards, and take the proposed answer to any other question."""
    return "réduction famille" in question.title.lower() and question.alternative.startswith("Modifier")


def is_about_family_total(question: ActionQuestion) -> bool:
    return question.alternative.startswith("Seulement pour")


def get_last_name(name: str) -> str:
    return name.split()[1]


def find_season(day: date) -> int:
    """Return the starting year of the season that holds a day."""
    return day.year if day.month >= FIRST_DAY.month else day.year - 1


@cached_setup
def _create_club(app: Application, bookkeeping: Bookkeeping) -> int:
    """Create the club with its prices, and return the id of its bank account."""
    association = CreateAssociation(
        name="Les Entrechats",
        member_kind=MemberKind.PERSONS,
        year_kind=MembershipYearKind.FIXED,
        year_start_month=FIRST_DAY.month,
        accounts_start_month=1 if bookkeeping.closes_in_december else None,
        street="4 rue de la Danse",
        postcode="63000",
        city="Clermont-Ferrand",
        siret=SIRET,
    )
    rates = [
        Rate(name=name, amount=Decimal(price), is_per_household=name == "Foyer") for name, price in RATE_PRICES.items()
    ]
    InitialSetup(association, tuple(rates)).perform(app)

    activities = [
        PricedActivity(name=name, amount=Decimal(price), is_never_reduced=name == "Licence")
        for name, price in ACTIVITY_PRICES.items()
    ]
    app.dues.save_activities(activities)

    app.ledger.set_basis(bookkeeping.basis)
    return app.ledger.save_account(SaveAccount(name="Banque", opening_balance=Decimal(5000), opened_on=FIRST_DAY))
