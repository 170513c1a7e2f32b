"""Ask before a bank line records again the money that was typed with another date or amount."""

from datetime import date, timedelta
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import OperationCancelledError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import normalize
from secretariat.features.association.queries import load_currency
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.queries.matching_context import load_recorded_refunds
from secretariat.features.bank.queries.reconciliation_lines import load_unmatched_lines
from secretariat.features.bank.rules.line_text_parsing import ParsedBankLine, is_cheque_line
from secretariat.features.bank.rules.matchers.recorded_refunds import RecordedRefundMatcher
from secretariat.features.bank.rules.matchers.scores import MAX_GAP_DAYS
from secretariat.features.bank.rules.matching_types import BankMovement
from secretariat.features.bank.rules.proposals import MatchKind
from secretariat.features.dues.queries.deposits import is_awaiting_deposit
from secretariat.features.ledger.models import DepositSlip, Payment, Transaction
from secretariat.features.ledger.rules.kinds import LATEST, ZERO


def confirm_new_entry(session: Session, line: BankMovement, command: MatchLine, today: date) -> None:
    """Ask before classing a line whose money seems to be entered. Raises ``OperationCancelledError`` on a no."""
    if any(share.kind is not MatchKind.CLASSED or share.transaction_id for share in command.shares):
        return

    if _has_postdated_proposal(session, line, today):
        text = _(
            "The same sum was entered with a later date, and is proposed for this line. If it is the same money, "
            "choose that proposal, or it will be counted twice."
        )
    elif _may_hold_refund(session, line):
        text = _(
            "A refund already entered may be part of this line. If so, match the line with that refund, or it will be "
            "counted twice."
        )
    elif total := _sum_expected_cheques(session, line):
        text = _(
            "Cheques already entered, for {amount}, are not matched yet. If this deposit holds some of them, they "
            "will be counted twice. Check their amounts in Dues › Payments, then match this line with them.",
            amount=format_money(total, load_currency(session)),
        )
    else:
        return

    question = ActionQuestion(
        title=_("Was this sum already entered?"),
        text=text,
        proposed=_("Record another transaction"),
        alternative=_("Go back to the line"),
        highlights_alternative=True,
    )
    if chooses_alternative(question):
        raise OperationCancelledError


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


def _may_hold_refund(session: Session, line: BankMovement) -> bool:
    if line.amount >= 0:
        return False
    return RecordedRefundMatcher(load_recorded_refunds(session)).may_be_in(ParsedBankLine(line))


def _sum_expected_cheques(session: Session, line: BankMovement) -> Decimal:
    """Add up the unmatched cheques that a line may hold; zero if it is not a cheque deposit."""
    if line.amount <= 0 or line.is_online or not is_cheque_line(normalize(line.text)):
        return ZERO

    unmatched_slip_ids = select(DepositSlip.id).where(~DepositSlip.is_cleared).correlate(None)
    query = select(func.sum(Payment.amount)).where(
        is_awaiting_deposit(LATEST) | Payment.slip_id.in_(unmatched_slip_ids),
        Payment.deposit_from.between(line.booked_on - timedelta(days=MAX_GAP_DAYS), line.booked_on),
    )
    return session.scalar(query) or ZERO
