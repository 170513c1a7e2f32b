"""Reopen the dues that were marked as settled before the import, once a list gives their payments."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from decimal import Decimal

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.service.member_list_claims import (
    ListedClaim,
)
from secretariat.features.dues.service.member_list_context import ListImportContext
from secretariat.features.dues.service.member_list_dues import ListedSeason
from secretariat.features.dues.service.member_list_findings import ListFindings
from secretariat.features.dues.service.prior_settlements import reopen_dues
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.hookspecs import (
    ListedMember,
)

_AmountsByAccount = dict[tuple[int, frozenset[int]], Decimal]
"""Amounts by (starting year, references of the debtors)."""


def sum_by_debtors(findings: ListFindings, payments: Iterable[tuple[ListedClaim, Decimal]]) -> _AmountsByAccount:
    """Add up new payments by season and by the members whose dues they pay."""
    amounts: _AmountsByAccount = defaultdict(Decimal)
    for claim, amount in payments:
        refs = claim.member.rate_sharers | claim.member.couple
        if (claim.entry.year, claim.member.relatives) in findings.accounts:  # one payment for the family
            refs |= claim.member.relatives
        amounts[claim.entry.year, refs] += amount
    return amounts


def reopen_paid_dues(
    unit: WriteUnit,
    context: ListImportContext,
    new_amounts: _AmountsByAccount,
    lines: Mapping[int, ListedMember],
    get_season: Callable[[int], ListedSeason],
    *,
    is_order_list: bool,
) -> str:
    """Reopen the settled dues whose payment the list gives; return a note that names those who owe again."""
    due_ids = set[int]()
    debts = []
    for (year, refs), amount in new_amounts.items():
        dues = get_season(year).list_dues(refs)
        settled = [state for due in dues for state in due.states if state.settled and not state.is_invoiced]
        received = sum(due.received for due in context.ledger.list_dues(refs, year))
        unpaid = sum((due.total or ZERO for due in dues), ZERO) - received
        is_supplement = amount <= unpaid and not is_order_list  # an order says what it pays
        if not settled or is_supplement:
            continue

        due_ids.update(state.due.id for state in settled)
        left = unpaid + sum(state.settled for state in settled) - amount
        if left > 0:
            name = lines[min(refs & lines.keys())].name
            debts.append(f"{name} ({format_money(left, context.currency)})")

    if not due_ids:
        return ""

    reopen_dues(unit, due_ids)
    note = ngettext(
        "{count} due was marked as settled before the import. The payment of this list replaces that mark.",
        "{count} dues were marked as settled before the import. The payments of this list replace that mark.",
        len(due_ids),
    )
    if debts:
        note += " " + _("This leaves something to pay for {names}.", names=format_list(debts))
    return note
