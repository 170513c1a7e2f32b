"""Work out how much of a due's mark « Réglé avant l'import » each of its payments replaces.

See docs/design/money.md#enrolments.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import ZERO


class MarkedDuePayment(Struct, kw_only=True):
    """Hold what one payment has on a marked due, and since when. A held cheque counts.

    ``assigned`` is what users put on the due. Unlike ``amount``, it does not fall when the payment bounces or is
    refunded, nor when a lower price frees some of it. ``is_new`` says that the current action put money on the due.
    """

    paid_on: date = date.max
    amount: Decimal = ZERO
    assigned: Decimal = ZERO
    is_new: bool = False


def compute_replacements(
    changes: Sequence[tuple[date, Decimal]],
    mark: Decimal,
    payments: Mapping[int, MarkedDuePayment],
    former: Mapping[int, Decimal],
    marked_on: date,
) -> dict[int, Decimal]:
    """Return by payment id what each payment replaces of a mark, given what they replaced so far (``former``).

    A payment keeps its part until it is corrected, so a class that is added later is owed, and so is a bounced cheque.
    New money first pays what was owed on its day, unless it is more than that and equals what is left of the mark.

    Args:
        changes: The (day, signed amount) pairs that add up to what the due asks while its whole mark stands.
    """
    replaced = dict.fromkeys(former, ZERO)
    for payment_id, payment in payments.items():
        if payment_id in former and payment.assigned >= former[payment_id]:
            replaced[payment_id] = former[payment_id]

    def compute_owed(payment_id: int, on: date) -> Decimal:
        """Return what the other payments leave owed on a day."""
        others = [id_ for id_, other in payments.items() if id_ != payment_id and other.paid_on <= on]
        asked = sum((change for day, change in changes if day <= on), ZERO)
        return asked - sum(payments[id_].amount - replaced.get(id_, ZERO) for id_ in others)

    # Of several new payments, the first ones pay what is owed.
    for payment_id, payment in sorted(payments.items(), reverse=True):
        kept = replaced.get(payment_id, ZERO)
        if not payment.is_new and kept == former.get(payment_id, ZERO):
            continue

        left = mark - sum(replaced.values()) + kept
        owed = compute_owed(payment_id, date.max)
        if owed != payment.amount:  # a class is often paid before it is entered
            owed = min(owed, compute_owed(payment_id, max(payment.paid_on, marked_on)))
        part = payment.amount - max(owed, ZERO)
        if part > 0 and payment.amount == left:
            part = left
        replaced[payment_id] = max(kept, min(part, left))
    return replaced
