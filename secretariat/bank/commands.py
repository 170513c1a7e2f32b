"""What may be asked about the lines of the bank."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.proposals import Share
from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_


@dataclass(frozen=True, slots=True, kw_only=True)
class MatchLine:
    """Say what a line is: ``shares`` that add up to it, sign included. Raises ``Invalid``."""

    line_id: int
    shares: tuple[Share, ...]

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        if not self.shares or not all(map(_is_whole, self.shares)):
            check.refuse("shares", N_("Say for each amount whose it is, or what it is."))
        elif any(share.kind is MatchKind.PAYMENT and share.amount <= 0 for share in self.shares):
            check.refuse("shares", N_("Only money that came in pays dues."))
        check.finish()


def _is_whole(share: Share) -> bool:
    named = {
        MatchKind.PAYMENT: share.payment_id or share.party_id,
        MatchKind.SLIP: share.slip_id,
        MatchKind.CLASSED: share.heading,
        MatchKind.IGNORED: True,
        MatchKind.CREDIT: share.amount < 0 and (share.payment_id or share.refund_id),
    }
    return bool(named.get(share.kind, share.payment_id))
