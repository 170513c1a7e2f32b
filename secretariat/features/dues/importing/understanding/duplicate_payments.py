"""Ask the ledger whether the new payments of an imported list repeat money that was recorded in another way."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.features.dues.importing.understanding.claims import ListedClaim
from secretariat.features.dues.importing.understanding.known_dues import ListedMoney
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.member_import.member_refs import is_saved_ref
from secretariat.features.member_import.rows import get_default_payment_date


def explain_duplicates(
    context: ListImportContext, payments: Sequence[tuple[ListedClaim, Decimal]], excluded_ids: Collection[int]
) -> list[tuple[ListedClaim, str]]:
    """Return the claims whose amount may be a recorded transaction, each with its warning.

    ``excluded_ids`` are the payments that the list has already been compared with.
    """
    entries = [_build_money(context, claim, amount) for claim, amount in payments]
    duplicates = context.known.find_similar(entries, excluded_ids)

    explained = []
    for (claim, _amount), duplicate in zip(payments, duplicates, strict=True):
        if duplicate is None:
            continue

        # A list says which season it pays, so only its number can show that it is the cheque of another season.
        is_other_season = context.ledger.payment_years.get(duplicate.id, claim.entry.year) != claim.entry.year
        if duplicate.is_same_cheque or not is_other_season:
            warning = _(
                "This may be the {amount} recorded on {day}, so it is not imported. If it is a second payment, "
                "enter it.",
                amount=format_money(duplicate.amount, context.currency),
                day=format_short_date(duplicate.paid_on),
            )
            explained.append((claim, warning))
    return explained


def _build_money(context: ListImportContext, claim: ListedClaim, amount: Decimal) -> ListedMoney:
    member, entry = claim
    return ListedMoney(
        party_id=member.ref if is_saved_ref(member.ref) else None,
        name=member.name,
        paid_on=entry.received_on or context.answers.paid_on or get_default_payment_date(context.today),
        amount=amount,
        method=entry.recorded_method,
        cheque_number=entry.cheque_number,
        due_ids=[due.id for due in context.ledger.list_dues([member.ref], entry.year)],
    )
