"""List the recorded cheques and slips that a bank deposit may hold, for the user to tick."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from secretariat.core.text_normalization import normalize
from secretariat.features.bank.rules.line_text_parsing import is_cheque_line
from secretariat.features.bank.rules.matchers.deposits import list_loose_cheques, may_be_deposited
from secretariat.features.bank.rules.matchers.scores import USUAL_GAP_DAYS
from secretariat.features.bank.rules.matching_types import BankMovement, MatchingContext
from secretariat.features.bank.rules.proposals import (
    BankLineShare,
    BankMatchProposal,
    build_payment_share,
    build_slip_share,
)


class DepositItem(NamedTuple):
    """Hold a cheque with the date from which it may be deposited, or a slip with its date and its ``cheques``."""

    share: BankLineShare
    day: date
    cheques: tuple[BankLineShare, ...] = ()

    @property
    def id(self) -> int | None:
        return self.share.transaction_id


class DepositContents(NamedTuple):
    """Hold what a deposit may hold. ``close_slip`` is the item that it probably is, although their amounts differ."""

    items: tuple[DepositItem, ...] = ()
    close_slip: DepositItem | None = None


def iter_deposit_contents(
    lines: Collection[BankMovement], proposals: Mapping[int, Sequence[BankMatchProposal]], context: MatchingContext
) -> Iterator[tuple[int, DepositContents]]:
    """Yield the id of each deposit of cheques among the lines, with the slips and cheques that it may hold.

    A cheque with a later date is listed unless it is held, since it may have kept the date of its typing.
    """
    deposits = [line for line in lines if is_cheque_deposit(line)]
    amounts = {line.amount for line in deposits}
    loose = list_loose_cheques(context)

    slips = []
    for slip in context.deposit_slips:
        on_slip = tuple(build_payment_share(payment) for payment in context.payments if payment.slip_id == slip.id)
        slips.append(DepositItem(build_slip_share(slip), slip.deposited_on, on_slip))

    for line in deposits:
        near = [slip for slip in slips if abs(line.booked_on - slip.day).days <= USUAL_GAP_DAYS]
        cheques = [
            DepositItem(build_payment_share(cheque), cheque.paid_on)
            for cheque in loose
            if may_be_deposited(cheque, line) or not (cheque.is_held or cheque.ended_on)
        ]

        close_slip = None
        if not any(share.transaction_id for proposal in proposals[line.id] for share in proposal.shares):
            # A slip whose total is that of another deposit has its own line.
            close_slip = _find_close_slip(line, [slip for slip in near if slip.share.amount not in amounts])
        yield line.id, DepositContents((*near, *cheques), close_slip)


def is_cheque_deposit(line: BankMovement) -> bool:
    """Return whether a line says that it is a deposit of cheques."""
    return line.amount > 0 and not line.is_online and is_cheque_line(normalize(line.text))


def _find_close_slip(line: BankMovement, slips: Collection[DepositItem]) -> DepositItem | None:
    """Return the slip whose total is nearest to a line's amount, unless one is more than twice the other."""
    close = [slip for slip in slips if line.amount / 2 <= slip.share.amount <= line.amount * 2]
    return min(close, key=lambda slip: abs(line.amount - slip.share.amount), default=None)
