"""List a period's dues, cheques, bank lines and receipts for the accountant."""

from __future__ import annotations

from collections.abc import Container

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.closing.queries.booked_parties import BookedParties, build_booked_party_column
from secretariat.features.closing.rows import (
    PeriodBankLineRow,
    PeriodChequeRow,
    PeriodDueRow,
    PeriodReceiptRow,
)
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.rules.settlement import format_year_label
from secretariat.features.ledger.bank_models import BankLine, BankMatch, BankStatement
from secretariat.features.ledger.models import (
    Account,
    DepositSlip,
    Payment,
    Receivable,
    Reversal,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.accounts import is_in_own_currency
from secretariat.features.ledger.queries.booked_party import get_booked_party_id
from secretariat.features.ledger.queries.conditions import original_payment_id, select_splits
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, PaymentReversal
from secretariat.features.ledger.rules.numbering import format_voucher_number
from secretariat.features.ledger.rules.periods import AccountingPeriod


def list_period_dues(
    session: Session, parties: BookedParties, span: AccountingPeriod, later_ids: Container[int]
) -> tuple[PeriodDueRow, ...]:
    """List the dues that were owed, called or changed in a period, in order of call, apart from ``later_ids``."""
    before = BalanceSql(Due, span.day_before)
    after = BalanceSql(Due, span.last_on)
    earlier = before.select(Due.id, before.balance, before.paid).where(Due.called_on <= span.day_before)
    amounts_before = {id_: (balance + paid, max(balance, ZERO)) for id_, balance, paid in session.execute(earlier)}

    query = (
        after.select(Due.id, Due.reference, Campaign.label, Campaign.year)
        .add_columns(build_booked_party_column(Due), after.balance, after.paid)
        .join(Campaign, Campaign.id == Due.campaign_id)
        .where(Due.called_on <= span.last_on)
        .order_by(Due.id)
    )

    rows = []
    for id_, reference, label, year, party_id, balance, paid in session.execute(query):
        called_before, owed_before = amounts_before.get(id_, (ZERO, ZERO))
        called = balance + paid - called_before
        owed = max(balance, ZERO)
        if (owed_before or owed or called) and id_ not in later_ids:
            rows.append(
                PeriodDueRow(
                    party_id=party_id,
                    name=parties[party_id].name,
                    reference=reference,
                    year=format_year_label(year, label),
                    owed_before=owed_before,
                    called=called,
                    settled=owed_before + called - owed,
                    owed=owed,
                )
            )
    return tuple(rows)


def list_period_cheques(
    session: Session, parties: BookedParties, span: AccountingPeriod
) -> tuple[PeriodChequeRow, ...]:
    """List the cheques deposited in a period, sorted by deposit slip."""
    slip = alias(DepositSlip, "slip")
    reversal = alias(Reversal, "reversal")
    query = (
        select(Payment, slip.number, slip.booked_on, reversal.booked_on)
        .join(slip, slip.id == Payment.slip_id)
        .outerjoin(reversal, (reversal.payment_id == Payment.id) & reversal.booked_on.between(*span))
        .where(slip.booked_on.between(*span))
        .order_by(slip.booked_on, slip.id, Payment.id)
    )

    def find_payer_name(cheque: Payment) -> str:
        party_id = get_booked_party_id(cheque)
        if not party_id:
            return cheque.payer
        return cheque.payer_name or parties[party_id].name

    return tuple(
        PeriodChequeRow(
            deposit_slip=number,
            on=on or cheque.paid_on,
            name=find_payer_name(cheque),
            bank=cheque.bank,
            cheque_number=cheque.cheque_number,
            amount=cheque.amount,
            unpaid_on=returned_on if cheque.ending is PaymentReversal.BOUNCED else None,
        )
        for cheque, number, on, returned_on in session.execute(query)
    )


def list_period_bank_lines(session: Session, span: AccountingPeriod) -> tuple[PeriodBankLineRow, ...]:
    """List a period's bank lines in the association's currency, with the vouchers of the transactions they confirm."""
    original = alias(Transaction, "original")
    matches = (
        select(BankMatch.line_id, Transaction.id, original.number)
        .join(BankLine, BankLine.id == BankMatch.line_id)
        .outerjoin(Transaction, Transaction.id == BankMatch.transaction_id)
        .outerjoin(original, original.id == original_payment_id())
        .where(BankLine.booked_on.between(*span))
        .order_by(BankMatch.id)
    )

    # An ignored line has a match without a transaction: it gets no voucher, but it is not waiting.
    vouchers: dict[int, list[str]] = {}
    for line_id, transaction_id, number in session.execute(matches):
        line_vouchers = vouchers.setdefault(line_id, [])
        if transaction_id:
            line_vouchers.append(format_voucher_number(number, transaction_id))

    accounts = {account.id: account for account in session.scalars(select(Account))}
    query = (
        select(BankLine.id, BankLine.account_id, BankLine.booked_on, BankLine.amount, BankLine.text, BankLine.payer)
        .add_columns(BankStatement.file_name)
        .join(Account, Account.id == BankLine.account_id)
        .join(BankStatement, BankStatement.id == BankLine.statement_id)
        .where(is_in_own_currency(session), BankLine.booked_on.between(*span))
        .order_by(BankLine.booked_on, BankLine.id)
    )
    return tuple(
        PeriodBankLineRow(
            on=row.booked_on,
            account=accounts[row.account_id].display_name,
            file_name=row.file_name,
            text=row.text or row.payer,
            amount=row.amount,
            pieces=tuple(vouchers.get(row.id, ())),
            is_waiting=row.id not in vouchers,
            is_online=accounts[row.account_id].kind is AccountKind.ONLINE,
        )
        for row in session.execute(query)
    )


def list_period_receipts(session: Session, span: AccountingPeriod) -> tuple[PeriodReceiptRow, ...]:
    """List the files kept with a period's transactions, and with the bills and claims dated or settled in it."""
    query = select(Transaction).where(Transaction.booked_on.between(*span), Transaction.receipt_digest.is_not(None))
    rows = [
        PeriodReceiptRow(
            on=transaction.booked_on or transaction.paid_on,
            piece=format_voucher_number(transaction.number, transaction.id),
            description=transaction.description,
            amount=transaction.amount,
            file_name=transaction.receipt_name,
            digest=transaction.receipt_digest or "",
        )
        for transaction in session.scalars(query.order_by(Transaction.booked_on, Transaction.id))
    ]

    settled = select_splits(Split.receivable_id).where(Transaction.booked_on.between(*span))
    claims = select(Receivable).where(
        Receivable.receipt_digest.is_not(None), Receivable.called_on.between(*span) | Receivable.id.in_(settled)
    )
    rows += (
        PeriodReceiptRow(
            on=claim.called_on,
            piece=claim.reference,
            description=claim.description,
            amount=claim.amount,
            file_name=claim.receipt_name,
            digest=claim.receipt_digest or "",
        )
        for claim in session.scalars(claims.order_by(Receivable.id))
    )
    return tuple(sorted(rows, key=lambda row: row.on))
