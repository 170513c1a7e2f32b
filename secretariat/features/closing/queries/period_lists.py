"""List a period's dues, payments, cheques, bank lines and receipts for the accountant."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from decimal import Decimal
from typing import Any

from sqlalchemy import Select, func, select
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_currency
from secretariat.features.closing.rows import (
    BookedParty,
    DuesBalanceTerm,
    DuesBalanceTotal,
    PeriodBankLineRow,
    PeriodChequeRow,
    PeriodDueRow,
    PeriodPaymentRow,
    PeriodReceiptRow,
)
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.rules.settlement import format_year_label
from secretariat.features.ledger.bank_models import BankLine, BankMatch, BankStatement
from secretariat.features.ledger.models import (
    Account,
    DepositSlip,
    FinanceCategory,
    Payment,
    Receivable,
    Reversal,
    Split,
    Transaction,
)
from secretariat.features.ledger.named_means import build_means_name
from secretariat.features.ledger.queries.allocations import original_payment_id, select_splits
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, PaymentReversal, ReceivableKind
from secretariat.features.ledger.rules.numbering import format_voucher_number
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.models import Membership, Party

MemberNames = Mapping[int, BookedParty]


def _booked_party_id(kind: Any) -> Any:
    """Build the column for the party in the accounts, which a merge does not change once they are locked."""
    return func.coalesce(kind.booked_to, kind.party_id)


def load_member_names(session: Session) -> MemberNames:
    """Load the member number and name of every party in the book, by party id."""
    query = select(Party.id, Membership.number, Party.name).outerjoin(Membership, Membership.party_id == Party.id)
    has_receivable = Party.id.in_(select(_booked_party_id(Receivable)))
    has_transaction = Party.id.in_(select(_booked_party_id(Transaction)))
    rows = session.execute(query.where(has_receivable | has_transaction).order_by(Membership.number))
    return {id_: BookedParty(number or "", name) for id_, number, name in rows}


def list_period_dues(session: Session, members: MemberNames, span: AccountingPeriod) -> tuple[PeriodDueRow, ...]:
    """List the dues that were owed, called or changed in a period, in order of call."""
    before = BalanceSql(Due, span.day_before)
    after = BalanceSql(Due, span.last_on)
    earlier = before.select(Due.id, before.balance, before.paid).where(Due.called_on <= span.day_before)
    amounts_before = {id_: (balance + paid, max(balance, ZERO)) for id_, balance, paid in session.execute(earlier)}

    query = (
        after.select(Due.id, Due.reference, Due.due_on, Campaign.label, Campaign.year)
        .add_columns(_booked_party_id(Due), after.balance, after.paid)
        .join(Campaign, Campaign.id == Due.campaign_id)
        .where(Due.called_on <= span.last_on)
        .order_by(Due.id)
    )

    rows = []
    for id_, reference, due_on, label, year, party_id, balance, paid in session.execute(query):
        called_before, owed_before = amounts_before.get(id_, (ZERO, ZERO))
        called = balance + paid - called_before
        owed = max(balance, ZERO)
        if owed_before or owed or called:
            rows.append(
                PeriodDueRow(
                    party_id=party_id,
                    name=members[party_id].name,
                    reference=reference,
                    year=format_year_label(year, label),
                    due_on=due_on,
                    owed_before=owed_before,
                    called=called,
                    settled=owed_before + called - owed,
                    owed=owed,
                )
            )
    return tuple(rows)


def list_period_payments(
    session: Session, members: MemberNames, span: AccountingPeriod
) -> tuple[PeriodPaymentRow, ...]:
    """List the net amounts of a period's numbered payments, one row per destination, then the cancelled ones."""
    rows = _list_net_payments(session, members, span)
    listed_numbers = {row.payment for row in rows}
    return (*rows, *_list_cancelled_payments(session, members, span, listed_numbers))


def _select_net_payments(span: AccountingPeriod) -> Select[Any]:
    """Select what each numbered payment gave to each receivable or category in a period."""
    payment = alias(Payment, "numbered")
    targets = (Split.receivable_id, Split.category_id)
    net = (
        select_splits(original_payment_id().label("payment_id"), *targets)
        .add_columns(func.min(Transaction.booked_on).label("on"), func.sum(Split.amount, type_=Cents).label("amount"))
        .where(Transaction.booked_on.between(*span))
        .group_by(original_payment_id(), *targets)
        .subquery()
    )

    receivable = Receivable.__table__.c
    query: Select[Any] = (
        select(payment.number, payment.method, payment.payer, payment.cheque_number, payment.reference)
        .add_columns(_booked_party_id(payment).label("payer_id"), net.c.on, net.c.amount, net.c.category_id)
        .add_columns(_booked_party_id(receivable).label("debtor_id"), receivable.reference.label("paid"))
        .add_columns(receivable.kind, Campaign.label, Campaign.year, build_means_name(payment).label("means_name"))
        .add_columns(payment.payer_name)
        .join_from(net, payment, payment.id == net.c.payment_id)
        .outerjoin(Receivable.__table__, receivable.id == net.c.receivable_id)
        .outerjoin(Campaign, Campaign.id == receivable.campaign_id)
        .where(net.c.amount != 0)
        .order_by(net.c.on, payment.id, receivable.id, net.c.category_id)
    )
    return query


def _list_net_payments(session: Session, members: MemberNames, span: AccountingPeriod) -> list[PeriodPaymentRow]:
    categories = {category.id: category.display_name for category in session.scalars(select(FinanceCategory))}

    rows = []
    for row in session.execute(_select_net_payments(span)):
        name = members[row.payer_id].name if row.payer_id else row.payer
        reference = row.paid or categories.get(row.category_id, "")
        rows.append(
            PeriodPaymentRow(
                on=row.on,
                payment=row.number,
                party_id=row.debtor_id or row.payer_id,
                name=members[row.debtor_id].name if row.debtor_id else name,
                payer=row.payer_name or name,
                method=row.method,
                means_name=row.means_name,
                payment_reference=row.cheque_number or row.reference,
                reference="" if row.kind is ReceivableKind.CREDIT else reference,
                year=row.label or str(row.year or ""),
                amount=row.amount,
            )
        )
    return rows


def _list_cancelled_payments(
    session: Session, members: MemberNames, span: AccountingPeriod, listed_numbers: Collection[str]
) -> list[PeriodPaymentRow]:
    """List a period's cancelled payments, apart from those whose numbers are listed already."""
    cancelled = select(Payment).where(Payment.paid_on.between(*span), Payment.cancelled_on.is_not(None))
    counted_or_early = Payment.booked_on.between(*span) | (Payment.cancelled_on <= span.last_on)

    rows = []
    for payment in session.scalars(cancelled.where(counted_or_early).order_by(Payment.paid_on, Payment.id)):
        if payment.number in listed_numbers:
            continue
        party_id = payment.booked_to or payment.party_id
        name = members[party_id].name if party_id else payment.payer
        rows.append(
            PeriodPaymentRow(
                on=payment.paid_on,
                payment=payment.number,
                party_id=party_id,
                name=name,
                payer=payment.payer_name or name,
                method=payment.method,
                payment_reference=payment.cheque_number or payment.reference,
                reference="",
                year="",
                amount=ZERO,
                cancelled=payment.amount,
            )
        )
    return rows


def list_period_cheques(session: Session, members: MemberNames, span: AccountingPeriod) -> tuple[PeriodChequeRow, ...]:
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
        party_id = cheque.booked_to or cheque.party_id
        if not party_id:
            return cheque.payer
        return cheque.payer_name or members[party_id].name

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
        .where(Account.currency.in_(("", load_currency(session).code)), BankLine.booked_on.between(*span))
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


def compute_dues_totals(
    dues: Sequence[PeriodDueRow], payments: Sequence[PeriodPaymentRow]
) -> tuple[DuesBalanceTotal, ...]:
    """Compute the five terms of the dues balance; money kept as credit counts as received in advance."""
    # Only a due has a season, and only credit has no reference.
    for_dues = [row for row in payments if row.year or not row.reference]
    received: Decimal = sum((row.amount for row in for_dues), ZERO)
    settled = sum((row.settled for row in dues), ZERO)

    return (
        DuesBalanceTotal(
            term=DuesBalanceTerm.OWED_BEFORE,
            amount=sum((row.owed_before for row in dues), ZERO),
            count=len({row.party_id for row in dues if row.owed_before}),
        ),
        DuesBalanceTotal(
            term=DuesBalanceTerm.CALLED,
            amount=sum((row.called for row in dues), ZERO),
            count=len([row for row in dues if row.called > 0]),
        ),
        DuesBalanceTotal(
            term=DuesBalanceTerm.RECEIVED,
            amount=received,
            count=len({row.payment for row in for_dues if row.amount > 0}),
        ),
        DuesBalanceTotal(term=DuesBalanceTerm.ADVANCES, amount=received - settled, count=0),
        DuesBalanceTotal(
            term=DuesBalanceTerm.OWED_AFTER,
            amount=sum((row.owed for row in dues), ZERO),
            count=len({row.party_id for row in dues if row.owed}),
        ),
    )
