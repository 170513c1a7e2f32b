"""Compare a cash box with the sum counted, and keep the recorded gap true (docs/design/money.md#cash-counts)."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from sqlalchemy import or_, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, for_document
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.ledger.commands import CountCash, SplitDraft
from secretariat.features.ledger.field_checks import check_book_date, check_field_amount
from secretariat.features.ledger.locked_dates import build_locked_date_error
from secretariat.features.ledger.models import Account, Split, Transaction
from secretariat.features.ledger.mutations import add_transaction, delete_transaction, replace_splits
from secretariat.features.ledger.queries.accounts import iter_daily_movements, load_account_balances, load_category_id
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, CategoryKey, PaymentMethod


def load_cash_gap(session: Session, command: CountCash, today: date) -> Decimal:
    """Load the sum counted less that day's balance, without the gap of an earlier count of the same day.

    Raises ``ValidationError`` for another kind of account, or a date before its opening balance or after today.
    """
    account = session.get(Account, command.account_id)
    if account is None or account.kind is not AccountKind.CASH:
        raise ValidationError({"account_id": UserError(N_("Only a cash box can be counted."))})
    if command.counted_on > today:
        raise ValidationError({"counted_on": UserError(N_("This date is in the future. Check it."))})
    # A gap dated before the opening balance would change the earlier balances, and not the one that was counted.
    check_book_date(command.counted_on, today, "counted_on", earliest=account.opened_on or date.min)

    balance = load_account_balances(session, command.counted_on)[account.id]
    former_gaps = sum((gap.amount for gap in _load_gaps_of_day(session, command)), ZERO)
    return command.amount - balance + former_gaps


def record_cash_count(unit: WriteUnit, command: CountCash) -> Decimal:
    """Record the gap of a count in place of that of the same day, and return it. Raises ``ValidationError``."""
    check_field_amount(unit, "amount", command.amount)
    amount = load_cash_gap(unit.session, command, load_today(unit))
    if amount and command.counted_on < load_first_unlocked_date(unit.session):
        raise ValidationError({"counted_on": build_locked_date_error(unit.session)})
    for former in _load_gaps_of_day(unit.session, command):
        delete_transaction(unit, former)

    if amount:
        gap = Transaction(
            account_id=command.account_id,
            paid_on=command.counted_on,
            amount=amount,
            description=for_document(_("Cash box gap")),
            method=PaymentMethod.CASH,
            counted_balance=command.amount,
        )
        add_transaction(unit, gap, [_build_gap_split(unit.session, amount)])
    return amount


def follow_cash_counts(unit: WriteUnit) -> None:
    """Correct the gaps of open periods after cash was entered late or corrected, since the sums counted stay true."""
    session = unit.session
    # SQLite answers a range from the index, whereas IS NOT NULL reads every transaction.
    gaps = session.scalars(select(Transaction).where(Transaction.counted_balance >= ZERO)).all()
    if not gaps:
        return

    open_on = load_first_unlocked_date(session)
    for gap in sorted(gaps, key=lambda gap: (gap.paid_on, gap.id)):
        if gap.paid_on >= open_on:
            _follow_count(unit, _place_count(unit, gap))


def _place_count(unit: WriteUnit, gap: Transaction) -> Transaction:
    """Ask whether cash that this action puts on the day of a count came before it, and return the count's gap.

    Ids give the order within that day, so the gap is then stored again. Raises ``UserError`` if that would also put
    before the count some cash that came after it.
    """
    session = unit.session
    new_ids = set(unit.find_changed_rows(Transaction, "booked_on", "account_id"))
    for change in unit.row_changes:
        if change.table == Transaction.__tablename__ and change.operation == "block":
            new_ids.update(range(change.first_id, change.last_id + 1))
    if unit.kind != "do" or max(new_ids, default=0) <= gap.id:
        return gap

    transfer_ids = select(Split.transaction_id).filter_by(account_id=gap.account_id)
    query = select(Transaction.id).where(
        Transaction.booked_on == gap.paid_on,
        Transaction.id > gap.id,
        or_(Transaction.account_id == gap.account_id, Transaction.id.in_(transfer_ids)),
    )
    later_ids = set(session.scalars(query))
    if later_ids.isdisjoint(new_ids):
        return gap

    question = ActionQuestion(
        title=_("Did this happen before or after the cash count?"),
        text=_(
            "The cash box was counted on {date}. A transaction made before the count corrects its gap.",
            date=format_short_date(gap.paid_on),
        ),
        proposed=_("After the count"),
        alternative=_("Before the count"),
        has_default=False,
        needs_consent=True,
    )
    if not chooses_alternative(question):
        return gap
    if later_ids - new_ids:
        raise UserError(
            N_(
                "Other transactions of that day came after the count. Delete the cash box gap, enter this "
                "transaction, then count again."
            )
        )

    splits = [SplitDraft.from_split(row) for row in session.scalars(select(Split).filter_by(transaction_id=gap.id))]
    moved = Transaction(
        account_id=gap.account_id,
        paid_on=gap.paid_on,
        amount=gap.amount,
        description=gap.description,
        method=gap.method,
        note=gap.note,
        receipt_name=gap.receipt_name,
        receipt_digest=gap.receipt_digest,
        counted_balance=gap.counted_balance,
    )
    delete_transaction(unit, gap)
    add_transaction(unit, moved, splits)
    session.flush()
    return moved


def _follow_count(unit: WriteUnit, gap: Transaction) -> None:
    session = unit.session
    account = unit.get(Account, gap.account_id)
    if gap.counted_balance is None or gap.paid_on < (account.opened_on or date.min):
        gap.counted_balance = None  # the opening balance now includes it
        return

    # Within its day, what follows the gap happened after the count.
    later = iter_daily_movements(session, Transaction.booked_on == gap.paid_on, Transaction.id > gap.id)
    balance = load_account_balances(session, gap.paid_on)[account.id]
    balance -= sum((amount for account_id, _day, amount in later if account_id == account.id), ZERO)
    amount = gap.amount + gap.counted_balance - balance
    if amount == gap.amount:
        return

    day = format_short_date(gap.paid_on)
    if not amount:
        delete_transaction(unit, gap)
        unit.notices.append(_("The cash box now agrees with the count of {date}, so its gap is deleted.", date=day))
        return

    split = _build_gap_split(session, amount)
    if amount * gap.amount > 0:  # the user may have chosen its category, class or event
        former = session.scalars(select(Split).filter_by(transaction_id=gap.id).order_by(Split.id)).all()[0]
        split = SplitDraft.from_split(former)._replace(amount=amount)
    gap.amount = amount
    replace_splits(unit, gap, [split])
    text = format_money(amount, load_currency(session))
    unit.notices.append(_("The gap of the cash count of {date} is now {amount}.", date=day, amount=text))


def _load_gaps_of_day(session: Session, command: CountCash) -> list[Transaction]:
    query = select(Transaction).filter_by(account_id=command.account_id, booked_on=command.counted_on)
    return list(session.scalars(query.where(Transaction.counted_balance.is_not(None))))


def _build_gap_split(session: Session, amount: Decimal) -> SplitDraft:
    key = CategoryKey.OTHER_INCOME if amount > 0 else CategoryKey.OTHER_EXPENSES
    return SplitDraft(amount, category_id=load_category_id(session, key))
