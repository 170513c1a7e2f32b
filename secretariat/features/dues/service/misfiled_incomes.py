"""Offer to pay a debt with money that was entered as a plain income, whichever way it came in."""

from collections.abc import Iterable, Sequence
from datetime import date
from itertools import chain

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.name_comparison import is_same_name
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.commands import EditPayment
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.expected_dues import load_expected_charges, load_payment_season
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.other_debts import build_charge, load_other_debts
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.rules.settlement import Charge, apply_allocations, split_payment
from secretariat.features.dues.service.family_dues import offer_excess_to_family
from secretariat.features.dues.service.payer_debts import lock_debts
from secretariat.features.dues.service.payment_editing import apply_payment_edit
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.duplicates import get_payer_name
from secretariat.features.ledger.models import FinanceCategory, Payment, Receivable, Split, Transaction
from secretariat.features.ledger.mutations import replace_splits
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.allocations import load_held_amounts
from secretariat.features.ledger.queries.conditions import is_booked, select_splits
from secretariat.features.ledger.receiving import convert_to_payment
from secretariat.features.ledger.rules.kinds import LATEST, CategoryKey, CategoryKind, ReceivableKind
from secretariat.features.members.models import Party
from secretariat.features.members.queries.households import load_own_relative_ids


def offer_to_pay_debts(unit: WriteUnit, income_id: int) -> None:
    """Ask whether an income pays what its payer owes, and make it do so on a yes.

    An income in the category of dues may pay a member's season, which enrols her if need be. Any other may pay an open
    debt of its amount. Raises like :func:`apply_payment_edit`.
    """
    income = unit.get(Transaction, income_id)
    if income.refunded_expense_id is not None or income.paid_on < load_first_unlocked_date(unit.session):
        return

    if income.party_id is not None and _is_in_dues_category(unit, income):
        year = _find_year_to_pay(unit, income.party_id, income.paid_on)
        if year is not None:
            _offer_to_pay_season(unit, income, income.party_id, year)
            return

    query = select(Split).join(FinanceCategory).where(FinanceCategory.kind == CategoryKind.INCOME)
    for split in unit.session.scalars(query.where(Split.transaction_id == income_id, Split.amount > 0)).all():
        if debts := _find_debts_to_pay(unit, income, split):
            _offer_to_pay(unit, income, split, debts)
            return


def _offer_to_pay_season(unit: WriteUnit, income: Transaction, party_id: int, year: int) -> None:
    season = load_season(unit.session, year).label
    if not _ask_to_pay([join_details(get_payer_name(unit, income), _("Dues {year}", year=season))]):
        return

    income_id = income.id
    paid_on = income.paid_on
    if not isinstance(income, Payment):
        convert_to_payment(unit, income)
    apply_payment_edit(unit, EditPayment(id=income_id, year=year))
    offer_excess_to_family(unit, party_id, [income_id], paid_on)


def _offer_to_pay(unit: WriteUnit, income: Transaction, misfiled: Split, debts: Sequence[Charge]) -> None:
    """Ask whether one split of an income pays some debts, which come to its amount at least."""
    parts = split_payment(misfiled.amount, debts).parts
    paid_debts = [debt for debt in debts if debt.id in parts]
    if not _ask_to_pay(_describe_debt(unit, debt) for debt in paid_debts):
        return

    lock_debts(unit, None, ids=parts)
    query = select(Split).where(Split.transaction_id == income.id, Split.id != misfiled.id)
    splits = [SplitDraft.from_split(split) for split in unit.session.scalars(query)]
    splits += [SplitDraft(part, debt_id) for debt_id, part in parts.items()]

    # A funder gets no receipt, so a grant needs no number.
    is_grant = all(unit.get(Receivable, debt_id).kind is ReceivableKind.GRANT for debt_id in parts)
    if not (is_grant or isinstance(income, Payment)):
        income = convert_to_payment(unit, income)
    if income.party_id is None and not income.payer:
        debt = unit.get(Receivable, paid_debts[0].id)
        income.party_id = debt.party_id
        income.payer = debt.counterparty

    # With its season, the payment follows a later correction of the due.
    income.season_year = next((debt.year for debt in paid_debts if debt.is_due), income.season_year)
    replace_splits(unit, unit.add(income), splits)


def _describe_debt(unit: WriteUnit, charge: Charge) -> str:
    debt = unit.get(Receivable, charge.id)
    debtor = debt.counterparty if debt.party_id is None else unit.get(Party, debt.party_id).name
    subject = _("Dues {year}", year=load_season(unit.session, charge.year).label) if charge.is_due else charge.label
    amount = format_money(charge.balance or charge.mark, load_currency(unit.session))
    if charge.is_only_marked:
        amount = _("Settled before the import: {amount}", amount=amount)
    return join_details(debtor, subject, amount)


def _ask_to_pay(debts: Iterable[str]) -> bool:
    question = ActionQuestion(
        title=_("Does this money pay what is owed?"),
        text="\n".join([*debts, "", _("If you keep it as a separate income, it pays none of this.")]),
        proposed=_("Keep as a separate income"),
        alternative=_("Pay what is owed"),
        highlights_alternative=True,
        needs_consent=True,
    )
    return chooses_alternative(question)


def _is_in_dues_category(unit: WriteUnit, income: Transaction) -> bool:
    """Return whether an income is all in the category of dues, apart from a gift."""
    session = unit.session
    category_ids = set(session.scalars(select(Split.category_id).filter_by(transaction_id=income.id)))
    category_ids.discard(load_category_id(session, CategoryKey.GIFTS))
    return category_ids == {load_category_id(session, CategoryKey.DUES)}


def _find_debts_to_pay(unit: WriteUnit, income: Transaction, split: Split) -> list[Charge]:
    """List the debts that a split of an income may pay; none if it seems to be a separate income.

    Those of the payer and her family come first: the debts of the split's category and event, if they come to its
    amount at least, or else one debt of that amount, or else one due of that amount settled before the import. For a
    payer without a record, it is then anybody's debt of that category, event and amount, if there is only one.
    """
    session = unit.session
    family_ids = set[int]()
    if income.party_id is not None:
        family_ids = {income.party_id, *load_own_relative_ids(session, income.party_id)}

    is_alike = Receivable.finance_category_id == split.category_id
    if split.event_id is not None:
        is_alike &= Receivable.event_id == split.event_id

    payer = get_payer_name(unit, income)
    may_be_owed = Receivable.party_id.in_(family_ids) | Receivable.party_id.is_(None) | is_alike
    others = load_other_debts(session, LATEST, may_be_owed, with_grants=True)
    season = load_payment_season(session, load_today(unit), paid_on=income.paid_on)
    dues = dict.fromkeys(chain(*load_open_charges(session, family_ids, with_covered=True, season=season).values()))
    own_ids = {due.id for due in dues}
    own_ids.update(debt.id for debt in others if debt.party_id in family_ids or is_same_name(payer, debt.name))

    debts = (*dues, *map(build_charge, others))
    debts = apply_allocations(debts, load_held_amounts(session, Split.receivable_id.in_([debt.id for debt in debts])))
    alike_ids = set(
        session.scalars(select(Receivable.id).where(is_alike, Receivable.id.in_([debt.id for debt in debts])))
    )

    own_alike = [debt for debt in debts if debt.id in own_ids & alike_ids and debt.balance > 0]
    if sum(debt.balance for debt in own_alike) >= split.amount:
        return own_alike

    equal = [debt for debt in debts if debt.balance == split.amount]
    marked = [debt for debt in debts if debt.is_only_marked and debt.mark == split.amount]
    if own_equal := [debt for debt in (*equal, *marked) if debt.id in own_ids]:
        return own_equal[:1]

    equal_alike = [debt for debt in equal if debt.id in alike_ids]
    return equal_alike if income.party_id is None and len(equal_alike) == 1 else []


def _find_year_to_pay(unit: WriteUnit, party_id: int, paid_on: date) -> int | None:
    """Return the starting year of the season that a member pays on a date, or else of her oldest open due."""
    session = unit.session
    season = load_payment_season(session, load_today(unit), paid_on=paid_on)
    debts = load_open_charges(session, [party_id], with_covered=True, season=season).get(party_id, ())
    expected = load_expected_charges(session, season, [party_id], with_next=True).get(party_id, ())

    dues = season.select_dues([*debts, *expected]) or [due for due in debts if due.balance > 0] or debts
    if dues:
        return min(due.year for due in dues)

    # A season that only later payments have settled was still owed on that day.
    later = select_splits(Campaign.year).join(Due, Due.id == Split.receivable_id).join(Campaign)
    later = later.where(is_due_of([party_id]), Due.cancelled_on.is_(None), is_booked(), Transaction.paid_on > paid_on)
    return session.scalar(later.order_by(Campaign.year).limit(1))
