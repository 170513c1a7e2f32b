"""Define the command that matches a bank line."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.bank.rules.matching_types import BankLineShare, MatchKind


@dataclass(frozen=True, slots=True, kw_only=True)
class MatchLine:
    """Match a bank line with ``shares`` that add up to its signed amount.

    Raises ``ValidationError`` for incomplete shares.
    """

    line_id: int
    shares: tuple[BankLineShare, ...]

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if not self.shares or not all(map(_is_share_complete, self.shares)):
            check.add_error("shares", N_("Choose a member or a category for each amount."))
        elif any(
            share.kind is MatchKind.PAYMENT and share.amount <= 0 and not share.receivable_id for share in self.shares
        ):
            check.add_error("shares", N_("An outgoing amount cannot pay dues."))
        check.finish()


def _is_share_complete(share: BankLineShare) -> bool:
    target_by_kind = {
        MatchKind.PAYMENT: share.receivable_id or share.party_id,
        MatchKind.SLIP: False,
        MatchKind.CLASSED: share.counterpart,
        MatchKind.IGNORED: True,
        MatchKind.CREDIT: share.amount < 0 and share.payment_id,
    }
    return bool(share.transaction_id or target_by_kind.get(share.kind, share.payment_id))
