"""Correct or delete a grant's payment, which is a transaction of the ledger."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.grants.awards import keep_given_up, load_grant_receivables
from secretariat.features.grants.commands import CorrectGrantPayment
from secretariat.features.grants.queries import load_grant
from secretariat.features.grants.rows import GrantRow
from secretariat.features.ledger.bank_matches import release_lines
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.models import Split, Transaction
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.recording import record_transaction, withdraw_transaction
from secretariat.features.ledger.rules.kinds import CategoryKey


def correct_payment(unit: WriteUnit, command: CorrectGrantPayment) -> None:
    """Change the amount, date or grant of a payment; the rest of its transaction stays. Raises ``UserError``."""
    transaction = unit.load(Transaction, command.transaction_id, command.version)
    own_splits, other_splits = _divide_splits(unit, transaction.id, command.former_grant_id)
    kept = tuple(SplitDraft.from_split(split) for split in other_splits)

    category_id = load_category_id(unit.session, CategoryKey.GRANTS)
    income = SplitDraft.from_split(own_splits[0])._replace(
        amount=command.amount, receivable_id=None, category_id=category_id
    )
    correction = SaveTransaction(
        id=transaction.id,
        paid_on=command.paid_on,
        splits=(*kept, income),
        account_id=transaction.account_id,
        description=transaction.description,
        party_id=transaction.party_id,
        payer=transaction.payer,
        method=transaction.method,
        cheque_number=transaction.cheque_number,
        bank=transaction.bank,
        note=transaction.note,
    )
    if command.grant_id is None:
        record_transaction(unit, correction)
        return

    grant = load_grant(unit.session, command.grant_id)
    if command.former_grant_id not in (None, grant.id) and not kept:
        correction = _rename_after_grant(unit, correction, command.former_grant_id, grant)
    with keep_given_up(unit, grant):
        settlements = _allocate(unit, grant, command.amount, own_splits)
        record_transaction(unit, replace(correction, splits=(*kept, *settlements)))


def _rename_after_grant(
    unit: WriteUnit, correction: SaveTransaction, former_grant_id: int, grant: GrantRow
) -> SaveTransaction:
    """Replace the payer and the label that a transaction took from the wrong grant."""
    former = load_grant(unit.session, former_grant_id)
    if correction.payer == former.funder:
        correction = replace(correction, payer=grant.funder)
    if correction.description.startswith(former.purpose):
        correction = replace(correction, description=grant.title)
    return correction


def _allocate(unit: WriteUnit, grant: GrantRow, amount: Decimal, replaced: Sequence[Split]) -> list[SplitDraft]:
    """Split an amount among a grant's years, oldest first, as if the replaced splits had not paid them."""
    drafts = []
    left = amount
    for receivable in load_grant_receivables(unit, grant.id):
        owed, paid = load_amount_and_paid(unit.session, receivable.id)
        freed = sum(split.amount for split in replaced if split.receivable_id == receivable.id)
        part = min(left, owed - paid + freed)
        if part > 0:
            drafts.append(SplitDraft(part, receivable.id))
            left -= part

    if left:
        message = N_("Only {left} remains to be received. Correct this payment or the amount granted.")
        raise ValidationError({"amount": UserError(message, left=format_money(amount - left, grant.currency))})
    return drafts


def withdraw_payment(unit: WriteUnit, transaction_id: int, grant_id: int | None) -> None:
    """Delete a payment's transaction, or cancel it if it is numbered. Raises ``UserError`` if it pays anything else."""
    _own_splits, other_splits = _divide_splits(unit, transaction_id, grant_id)
    if other_splits:
        raise UserError(N_("This transaction also pays something else. Edit it in Accounts › Transactions."))

    release_lines(unit, [transaction_id])
    withdraw_transaction(unit, {"id": transaction_id})


def _divide_splits(unit: WriteUnit, transaction_id: int, grant_id: int | None) -> tuple[list[Split], list[Split]]:
    """Return a transaction's splits that pay a grant, or without one those in the category of grants, then the others.

    Raises ``NotFoundError`` if there is none of the first kind.
    """
    splits = unit.session.scalars(select(Split).filter_by(transaction_id=transaction_id).order_by(Split.id)).all()
    if grant_id is None:
        category_id = load_category_id(unit.session, CategoryKey.GRANTS)
        own_splits = [split for split in splits if split.category_id == category_id]
    else:
        receivable_ids = {receivable.id for receivable in load_grant_receivables(unit, grant_id)}
        own_splits = [split for split in splits if split.receivable_id in receivable_ids]

    if not own_splits:
        raise NotFoundError(N_("This payment no longer exists. Open the grant again."))
    return own_splits, [split for split in splits if split not in own_splits]
