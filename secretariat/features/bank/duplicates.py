"""Ask before a bank line records again the money that was typed under a later date."""

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import OperationCancelledError
from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.queries.reconciliation_lines import load_unmatched_lines
from secretariat.features.bank.rules.matching_types import BankMovement, MatchKind
from secretariat.features.ledger.models import Transaction


def confirm_new_entry(session: Session, line: BankMovement, command: MatchLine, today: date) -> None:
    """Ask before classing a line for which such money is proposed. Raises ``OperationCancelledError`` on a no."""
    if any(share.kind is not MatchKind.CLASSED or share.transaction_id for share in command.shares):
        return
    if not _has_postdated_proposal(session, line, today):
        return

    question = ActionQuestion(
        title=_("Was this sum already entered?"),
        text=_(
            "The same sum was entered with a later date, and is proposed for this line. If it is the same money, "
            "choose that proposal, or it will be counted twice."
        ),
        proposed=_("Record another transaction"),
        alternative=_("Go back to the proposals"),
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
