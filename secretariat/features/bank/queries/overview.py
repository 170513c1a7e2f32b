"""Load all that the bank page shows."""

from __future__ import annotations

from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import (
    load_association,
    load_currency,
)
from secretariat.features.bank.queries.conditions import build_unmatched_filter
from secretariat.features.bank.queries.counterparts import load_offered_counterparts
from secretariat.features.bank.queries.matched_lines import load_matched_lines
from secretariat.features.bank.queries.reconciliation import load_reconciliations, load_wrong_year_ends
from secretariat.features.bank.queries.reconciliation_lines import load_proposals
from secretariat.features.bank.queries.statements import iter_statement_issues, load_bank_accounts, load_bank_statements
from secretariat.features.bank.rows import (
    BankAccountDetail,
    BankOverview,
    MatchChoices,
    OnlineTotals,
)
from secretariat.features.bank.rules.matching_types import MatchingContext
from secretariat.features.bank.rules.proposals import (
    build_payment_share,
    build_receivable_share,
    build_refund_share,
    build_slip_share,
    build_typed_share,
)
from secretariat.features.events.models import Event
from secretariat.features.ledger.bank_models import BankLine, BankMatch, BankStatement
from secretariat.features.ledger.models import Account, Split, Transaction
from secretariat.features.ledger.queries.accounts import load_account_balances
from secretariat.features.ledger.queries.conditions import is_booked, select_splits
from secretariat.features.ledger.queries.result_parts import load_part_choices
from secretariat.features.ledger.rules.kinds import ZERO

_MAX_MATCHED_LINES = 300  # recent matches displayed per account
_MAX_EVENTS = 40


def _load_choices(session: Session, context: MatchingContext) -> MatchChoices:
    names = {member.id: member.name for member in context.members}
    account_ids = set(session.scalars(select(BankStatement.account_id)))

    records = []
    for owed in context.receivables:
        records.append((build_receivable_share(owed, owed.left, names.get(owed.party_id, "")), owed.called_on))
    for slip in context.deposit_slips:
        records.append((build_slip_share(slip), slip.deposited_on))
    for typed in context.typed:
        if typed.is_movable or typed.account_id in account_ids:
            records.append((build_typed_share(typed), typed.booked_on))
    for payment in context.payments:
        if payment.is_awaited and not payment.is_cash:
            records.append((build_payment_share(payment), payment.paid_on))
    for refund in context.refunds:
        records.append((build_refund_share(refund), refund.paid_on))

    events = session.execute(select(Event.id, Event.title).order_by(Event.starts_at.desc()).limit(_MAX_EVENTS))
    return MatchChoices(
        counterparts=tuple(load_offered_counterparts(session)),
        records=tuple(records),
        awaited=frozenset(owed.category for owed in context.receivables if owed.left > 0),
        parts=load_part_choices(session, dict(events.all())),
    )


def load_bank_detail(session: Session, today: date) -> BankOverview:
    """Load the data of the bank page: each account with its statements, lines and issues."""
    rows, context = load_proposals(session, today)
    findings = tuple(iter_statement_issues(session))
    own_currency = load_currency(session).code
    counted = select(BankLine.account_id, func.count()).where(build_unmatched_filter()).group_by(BankLine.account_id)
    counts = dict(session.execute(counted).all())

    reconciliations = load_reconciliations(session)
    # The balances are checked once all lines are matched.
    year_ends = load_wrong_year_ends(session, reconciliations.keys() - counts.keys())

    ignored = BankLine.id.in_(select(BankMatch.line_id).where(BankMatch.transaction_id.is_(None)).correlate(None))
    details = []
    for account in load_bank_accounts(session):
        in_account = BankLine.account_id == account.id
        recent = (
            select(BankMatch.line_id)
            .join(BankLine)
            .where(in_account)
            .order_by(BankMatch.id.desc())
            .limit(_MAX_MATCHED_LINES)
        )
        account_statements = load_bank_statements(session, account.id)
        last = max(account_statements, key=lambda statement: (statement.last_on, statement.id), default=None)
        details.append(
            BankAccountDetail(
                account=account,
                currency=account.currency or own_currency,
                statement=last,
                statements=account_statements,
                waiting_count=counts.get(account.id, 0),
                reconciliation=reconciliations.get(account.id),
                wrong_year_end=year_ends.get(account.id),
                unmatched=tuple(row for row in rows if row.account_id == account.id),
                matched=load_matched_lines(session, in_account, ignored | BankLine.id.in_(recent.correlate(None))),
                findings=tuple(finding for finding in findings if finding.account.id == account.id),
                online_totals=load_online_totals(session, account.id) if account.is_online else None,
            )
        )

    return BankOverview(
        accounts=tuple(details),
        importable=load_bank_accounts(session, with_unused=True),
        choices=_load_choices(session, context),
        is_demonstration=load_association(session).is_demonstration,
    )


def load_online_totals(session: Session, account_id: int) -> OnlineTotals | None:
    """Sum up an online account since its opening, or return None if it is in another currency."""
    account = session.get_one(Account, account_id)
    if account.currency not in ("", load_currency(session).code):
        return None

    is_drawn = (Split.account_id == account_id) & (Split.amount > ZERO)
    is_sent = (Transaction.account_id == account_id) & Split.account_id.is_not(None) & (Split.amount < ZERO)
    payouts = select_splits(Split.amount).where(
        is_booked(), is_drawn | is_sent, Transaction.booked_on >= (account.opened_on or date.min)
    )
    return OnlineTotals(
        opening=account.opening_balance,
        paid_out=sum((abs(amount) for amount in session.scalars(payouts)), ZERO),
        balance=load_account_balances(session)[account_id],
    )
