"""Stop a bank line from recording money while slips, cheques or refunds that it may hold wait for their line.

The ledger's rule on duplicates compares one movement with another of the same amount and about the same date. Only a
bank line can hold several movements, a mistyped one, or one that kept the date of its typing.
"""

from collections.abc import Collection, Sequence
from datetime import date, timedelta
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import DuplicatePaymentError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money
from secretariat.features.association.queries import load_currency
from secretariat.features.bank.queries.matching_context import load_recorded_refunds
from secretariat.features.bank.queries.reconciliation_lines import load_unmatched_lines
from secretariat.features.bank.rules.deposit_contents import is_cheque_deposit
from secretariat.features.bank.rules.line_text_parsing import ParsedBankLine
from secretariat.features.bank.rules.matchers.recorded_refunds import RecordedRefundMatcher
from secretariat.features.bank.rules.matchers.scores import MAX_GAP_DAYS
from secretariat.features.bank.rules.matching_types import BankMovement
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind
from secretariat.features.dues.queries.deposits import is_awaiting_deposit
from secretariat.features.ledger.models import DepositSlip, Payment, Transaction
from secretariat.features.ledger.rules.kinds import LATEST, ZERO


def check_nothing_awaits_line(
    session: Session, line: BankMovement, shares: Sequence[BankLineShare], explained_ids: Collection[int], today: date
) -> None:
    """Raise ``DuplicatePaymentError`` if a line's new money may be recorded already, apart from ``explained_ids``."""
    if all(share.transaction_id for share in shares):
        return

    if total := _sum_expected_cheques(session, line, explained_ids):
        raise DuplicatePaymentError(
            N_(
                "Cheques already entered, for {amount}, are not matched yet. If this deposit holds some of them, match "
                "the line with these cheques, or they will be counted twice."
            ),
            amount=format_money(total, load_currency(session)),
        )

    if any(share.transaction_id or not (share.kind is MatchKind.CLASSED or share.is_due_refund) for share in shares):
        return
    if _has_postdated_proposal(session, line, today):
        raise DuplicatePaymentError(
            N_(
                "The same sum was entered with a later date, and is proposed for this line. If it is the same money, "
                "choose that proposal, or it will be counted twice."
            )
        )
    if _may_hold_refund(session, line, explained_ids):
        raise DuplicatePaymentError(
            N_(
                "A refund already entered may be part of this line. If so, match the line with that refund, or it "
                "will be counted twice."
            )
        )


def _has_postdated_proposal(session: Session, line: BankMovement, today: date) -> bool:
    # Proposals are worked out for all lines at once, which is too slow to do for each line that is classed.
    later = select(Transaction.id).where(
        Transaction.amount == line.amount, Transaction.paid_on > line.booked_on, ~Transaction.is_cleared
    )
    if session.scalar(later.limit(1)) is None:
        return False

    for row in load_unmatched_lines(session, today):
        if row.id == line.id:
            return any(proposal.is_postdated for proposal in row.proposals)
    return False


def _may_hold_refund(session: Session, line: BankMovement, explained_ids: Collection[int]) -> bool:
    if line.amount >= 0:
        return False
    refunds = [refund for refund in load_recorded_refunds(session) if refund.id not in explained_ids]
    return RecordedRefundMatcher(refunds).may_be_in(ParsedBankLine(line))


def _sum_expected_cheques(session: Session, line: BankMovement, explained_ids: Collection[int]) -> Decimal:
    """Add up the unmatched cheques that a line may hold; zero if it is not a cheque deposit."""
    if not is_cheque_deposit(line):
        return ZERO

    unmatched_slip_ids = select(DepositSlip.id).where(~DepositSlip.is_cleared).correlate(None)
    may_be_postdated = Payment.slip_id.is_(None) & Payment.booked_on.is_not(None)  # it is not held
    query = select(func.coalesce(Payment.slip_id, Payment.id), Payment.amount).where(
        is_awaiting_deposit(LATEST) | Payment.slip_id.in_(unmatched_slip_ids),
        Payment.deposit_from >= line.booked_on - timedelta(days=MAX_GAP_DAYS),
        (Payment.deposit_from <= line.booked_on) | may_be_postdated,
    )
    return sum((amount for id_, amount in session.execute(query) if id_ not in explained_ids), ZERO)
