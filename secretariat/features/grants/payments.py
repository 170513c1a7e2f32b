"""Record in the ledger the payments that a funder makes for a grant."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.grants.awards import load_grant_receivables
from secretariat.features.grants.rows import GrantRow
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.duplicates import check_not_duplicate_payment
from secretariat.features.ledger.models import GrantReceivable, Split, Transaction
from secretariat.features.ledger.mutations import replace_splits
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.recording import record_transaction
from secretariat.features.ledger.rules.kinds import PaymentMethod


def record_grant_payment(
    unit: WriteUnit,
    row: GrantRow,
    transaction_id: int | None,
    account_id: int | None,
    amount: Decimal,
    on: date,
    *,
    is_another: bool,
) -> int:
    """Make a new or existing transaction pay a grant, oldest year first, and return its id.

    Raises ``UserError`` for a change to a transaction that holds something else too, or was seen on a statement.
    """
    receivables = load_grant_receivables(unit, row)
    existing = None if transaction_id is None else unit.get(Transaction, transaction_id)

    # The payment replaces what already pays this grant, or else the income in the category of grants.
    splits = unit.session.scalars(select(Split).filter_by(transaction_id=transaction_id)).all()  # none if it is new
    grant_splits = [split for split in splits if split.receivable_id in {receivable.id for receivable in receivables}]
    replaced = grant_splits or [split for split in splits if split.category_id == receivables[0].finance_category_id]
    drafts = [
        SplitDraft(split.amount, split.receivable_id, split.category_id, split.account_id, split.event_id)
        for split in splits
        if split not in replaced
    ]
    is_shared = bool(drafts)
    drafts += _allocate_payment(unit, amount, receivables, grant_splits)

    if existing is None:
        new = SaveTransaction(
            paid_on=on,
            splits=tuple(drafts),
            account_id=account_id,
            description=row.title,
            payer=row.funder,
            is_another=is_another,
        )
        return record_transaction(unit, new).id

    if not grant_splits:
        share = Transaction(id=existing.id, amount=amount, paid_on=on)
        check_not_duplicate_payment(unit, share, [receivables[0].id], is_another=is_another)

    _update_payment(unit, existing, replaced, amount=amount, on=on, account_id=account_id, is_shared=is_shared)
    replace_splits(unit, existing, drafts)
    return existing.id


def _update_payment(
    unit: WriteUnit,
    payment: Transaction,
    replaced_splits: Sequence[Split],
    *,
    amount: Decimal,
    on: date,
    account_id: int | None,
    is_shared: bool,
) -> None:
    """Change a transaction's amount, date and account if they differ. Raises ``UserError`` if it cannot change."""
    # A transaction without an account is not given one.
    if not payment.account_id or not account_id:
        account_id = payment.account_id

    old_amount = sum(split.amount for split in replaced_splits)
    if (amount, on, account_id) == (old_amount, payment.booked_on, payment.account_id):
        return

    check_changeable(unit, payment, is_shared=is_shared)
    payment.amount = amount
    payment.paid_on = on
    payment.booked_on = on
    payment.account_id = account_id


def _allocate_payment(
    unit: WriteUnit, amount: Decimal, receivables: Sequence[GrantReceivable], replaced_splits: Sequence[Split]
) -> list[SplitDraft]:
    """Split an amount among receivables in order, as if the replaced splits had not paid them."""
    drafts = []
    left = amount
    for receivable in receivables:
        owed, paid = load_amount_and_paid(unit.session, receivable.id)
        freed = sum(split.amount for split in replaced_splits if split.receivable_id == receivable.id)
        part = min(left, owed - paid + freed)
        if part > 0:
            drafts.append(SplitDraft(part, receivable.id))
            left -= part
    return drafts


def check_changeable(unit: WriteUnit, transaction: Transaction, *, is_shared: bool) -> None:
    """Raise ``UserError`` unless a transaction is simple enough to be changed from a grant."""
    is_followed = unit.session.scalar(select(Transaction.id).filter_by(payment_id=transaction.id).limit(1))
    is_cheque = transaction.number and transaction.method is PaymentMethod.CHEQUE
    if is_shared or is_followed or is_cheque or transaction.is_cleared or transaction.payment_id:
        raise UserError(N_("This transaction is cleared, numbered or split. Edit it in “Accounts”, “Transactions”."))
