"""Give a demonstration its opening balances, and the expenses, gifts and budget of each year that has dues."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from decimal import Decimal
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_
from secretariat.demo.context import DemoContext
from secretariat.features.ledger import FEATURE
from secretariat.features.ledger.commands import SaveAccount, SaveReceivable, SaveTransaction, SplitDraft
from secretariat.features.ledger.models import Budget
from secretariat.features.ledger.recording import record_transaction
from secretariat.features.ledger.rows.book import TransactionFilter, TransactionRow
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, CategoryKey, PaymentMethod
from secretariat.features.ledger.rules.periods import AccountingPeriod, list_years_since
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.application import Application


class _YearlyItem(NamedTuple):
    """Describe money that moves in some months of each year, as thousandths of a year's dues each time."""

    label: str
    category: CategoryKey
    thousandths: int  # negative for an expense
    months: Sequence[int]  # counted from the start of the year
    counterparty: str = ""
    account: AccountKind = AccountKind.BANK


_QUARTERS = (1, 4, 7, 10)
_CLUB_ITEMS = (
    _YearlyItem(
        "Assurance du club", CategoryKey.INSURANCE, thousandths=-95, months=(1,), counterparty="Mutuelle des Deux-Rives"
    ),
    _YearlyItem("Affiliation à la fédération", CategoryKey.AFFILIATIONS, thousandths=-310, months=(2,)),
    _YearlyItem(
        "Location de la salle", CategoryKey.RENT, thousandths=-45, months=_QUARTERS, counterparty="Mairie de Coulon"
    ),
    _YearlyItem("Cartes et peinture de balisage", CategoryKey.SUPPLIES, thousandths=-37, months=(0, 6)),
    _YearlyItem("Reconnaissance des parcours", CategoryKey.TRAVEL, thousandths=-28, months=(3, 8)),
    _YearlyItem(
        "Pot de l’assemblée générale", CategoryKey.RECEPTIONS, thousandths=-31, months=(2,), account=AccountKind.CASH
    ),
    _YearlyItem("Traiteur du repas de fin de saison", CategoryKey.RECEPTIONS, thousandths=-340, months=(9,)),
    _YearlyItem("Frais de tenue de compte", CategoryKey.BANK_FEES, thousandths=-9, months=(3, 9)),
    _YearlyItem(
        "Buvette de la marche d’automne", CategoryKey.SALES, thousandths=88, months=(1,), account=AccountKind.CASH
    ),
    _YearlyItem("Don", CategoryKey.GIFTS, thousandths=50, months=(3,), counterparty="Jeanne Moreau"),
    _YearlyItem("Intérêts du livret", CategoryKey.INTEREST, thousandths=24, months=(4,), account=AccountKind.SAVINGS),
)
_CLUSTER_ITEMS = (
    _YearlyItem(
        "Loyer des bureaux", CategoryKey.RENT, thousandths=-32, months=_QUARTERS, counterparty="SCI des Halles"
    ),
    _YearlyItem("Salaires du trimestre", CategoryKey.SALARIES, thousandths=-118, months=(2, 5, 8, 11)),
    _YearlyItem("Charges sociales du trimestre", CategoryKey.SOCIAL_CHARGES, thousandths=-49, months=(2, 5, 8, 11)),
    _YearlyItem(
        "Assurance", CategoryKey.INSURANCE, thousandths=-11, months=(1,), counterparty="Mutuelle des Deux-Rives"
    ),
    _YearlyItem(
        "Honoraires de l’expert-comptable",
        CategoryKey.PROFESSIONAL_FEES,
        thousandths=-34,
        months=(4,),
        counterparty="Cabinet Lemaire",
    ),
    _YearlyItem("Impression de l’annuaire", CategoryKey.ADVERTISING, thousandths=-23, months=(3,)),
    _YearlyItem("Traiteur", CategoryKey.RECEPTIONS, thousandths=-41, months=(5, 10)),
    _YearlyItem("Téléphone et internet", CategoryKey.POSTAGE, thousandths=-6, months=(1, 7)),
    _YearlyItem("Frais de tenue de compte", CategoryKey.BANK_FEES, thousandths=-1, months=(5, 11)),
    _YearlyItem(
        "Partenariat annuel", CategoryKey.SPONSORING, thousandths=45, months=(2,), counterparty="Banque du Val"
    ),
    _YearlyItem("Don", CategoryKey.GIFTS, thousandths=10, months=(8,), counterparty="Fondation Horizon"),
    _YearlyItem("Intérêts du livret", CategoryKey.INTEREST, thousandths=7, months=(0,), account=AccountKind.SAVINGS),
)
_OPENING_THOUSANDTHS = {AccountKind.BANK: 620, AccountKind.SAVINGS: 900, AccountKind.CASH: 2}
_YEARLY_GROWTH_PERCENT = 4


def create_demo_book(app: Application, *, is_club: bool) -> None:
    """Add the sample money, scaled to the dues already received."""
    ledger = app.ledger
    today = app.today

    payments = ledger.transactions(TransactionFilter())
    if not payments:
        return

    # Every amount is a share of the dues of an average year.
    years = list_years_since(app.association.financial_years(), payments[-1].booked_on, today)
    categories = {row.key: row.id for row in ledger.categories()}
    dues = ledger.transactions(TransactionFilter(category_id=categories[CategoryKey.DUES]))
    thousandth = sum((row.share for row in dues), ZERO) / len(years) / 1000

    names = {AccountKind.BANK: "Banque", AccountKind.SAVINGS: "Livret A", AccountKind.CASH: "Caisse"}
    ledger.save_accounts(
        SaveAccount(
            name=names[kind],
            kind=kind,
            opening_balance=Decimal(round(share * thousandth)),
            opened_on=years[-1].first_on,
        )
        for kind, share in _OPENING_THOUSANDTHS.items()
    )

    accounts = {row.kind: row.id for row in reversed(ledger.accounts())}
    items = _CLUB_ITEMS if is_club else _CLUSTER_ITEMS
    with app.store.write(N_("Sample transactions added")) as write:
        for age, year in enumerate(years):
            year_thousandth = thousandth * (100 - _YEARLY_GROWTH_PERCENT * age) / 100
            commands = _iter_items(items, year, year_thousandth, categories, accounts)
            for command in (*commands, *_iter_cash_deposits(payments, year, accounts)):
                if command.paid_on <= today:
                    record_transaction(write, command)

            for key, share in _sum_budget_shares(items).items():
                amount = Decimal(f"{share * thousandth:.2g}").quantize(ZERO)  # two significant digits
                write.add(Budget(category_id=categories[key], year=year.first_on.year, amount=amount))

    expense_claim_thousandths = 19 if is_club else 1
    ledger.save_receivable(
        SaveReceivable(
            called_on=today - timedelta(days=6),
            amount=-Decimal(max(1, round(thousandth * expense_claim_thousandths))),
            category_id=categories[CategoryKey.TRAVEL],
            description="Note de frais",
            counterparty="Paul Garnier",
        )
    )


def clear_demo_transactions(app: Application) -> None:
    """Tick the transactions from before last month, as a treasurer does with the bank statements."""
    last_statement_on = add_months(app.today.replace(day=1), -1)
    online_ids = {row.id for row in app.ledger.accounts() if row.kind is AccountKind.ONLINE}  # still to be paid out
    rows = app.ledger.transactions(TransactionFilter(last_on=last_statement_on - timedelta(days=1)))
    app.ledger.set_cleared([row.id for row in rows if row.account_id not in online_ids], True)


def _sum_budget_shares(items: Sequence[_YearlyItem]) -> dict[CategoryKey, int]:
    """Return a year's budget by category, in thousandths of the dues."""
    shares: defaultdict[CategoryKey, int] = defaultdict(int, {CategoryKey.DUES: 1000})
    for item in items:
        shares[item.category] += abs(item.thousandths) * len(item.months)
    return shares


def _iter_items(
    items: Sequence[_YearlyItem],
    year: AccountingPeriod,
    thousandth: Decimal,
    categories: Mapping[CategoryKey | None, int],
    accounts: Mapping[AccountKind, int],
) -> Iterator[SaveTransaction]:
    for position, item in enumerate(items):
        # A transaction cannot be of zero, so a share that rounds to it becomes an expense of one unit.
        amount = Decimal(round(item.thousandths * thousandth) or -1)
        # Each item falls on its own day of the month, two days after the one before it.
        delay = timedelta(days=4 + 2 * position)
        for month in item.months:
            yield SaveTransaction(
                paid_on=add_months(year.first_on, month) + delay,
                splits=(SplitDraft(amount=amount, category_id=categories[item.category]),),
                account_id=accounts[item.account],
                description=item.label,
                payer=item.counterparty,
                method=PaymentMethod.CASH if item.account is AccountKind.CASH else PaymentMethod.TRANSFER,
            )


def _iter_cash_deposits(
    payments: Sequence[TransactionRow], year: AccountingPeriod, accounts: Mapping[AccountKind, int]
) -> Iterator[SaveTransaction]:
    """Yield the transfer to the bank of the dues that a year received in cash, if there are any."""
    cash = [row for row in payments if row.account_id == accounts[AccountKind.CASH] and year.contains(row.booked_on)]
    if cash:
        total = sum((row.amount for row in cash), ZERO)
        yield SaveTransaction(
            paid_on=cash[0].booked_on + timedelta(days=7),
            splits=(SplitDraft(amount=total, account_id=accounts[AccountKind.CASH]),),
            account_id=accounts[AccountKind.BANK],
            description="Dépôt d’espèces",
        )


@DEMO_STEPS.implement(FEATURE, order=35)
def _create_demo_book(demo: DemoContext) -> None:
    create_demo_book(demo.app, is_club=False)


@DEMO_STEPS.implement(FEATURE, order=69)  # after the other features have added their money
def _clear_demo_transactions(demo: DemoContext) -> None:
    clear_demo_transactions(demo.app)
