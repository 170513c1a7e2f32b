"""Read together the payments that an imported member list gives for the members of one family."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.features.dues.importing.understanding.claims import (
    ListedAccount,
    sum_claims,
)
from secretariat.features.dues.importing.understanding.findings import ListFindings
from secretariat.features.dues.importing.understanding.line_amounts import ListedAmounts
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.listed_season import ListedSeason
from secretariat.features.dues.importing.understanding.payment_comparison import (
    warn_of_shared_payment,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.hookspecs import (
    ListedMember,
)


def share_family_payments(
    findings: ListFindings, lines: Mapping[int, ListedMember], get_season: Callable[[int], ListedSeason]
) -> None:
    """Let what one line pays beyond its own due settle the dues of its family, by merging their ``findings.accounts``.

    ``lines`` is by reference, and ``get_season`` takes a starting year.
    """
    for key, account in list(findings.accounts.items()):
        is_merged_already = key not in findings.accounts
        if is_merged_already or account.price is None:
            continue
        excess = sum_claims(account.claims) - account.price
        if excess > 0:
            _share_excess(findings, lines, get_season(account.year), account, excess)


def _share_excess(
    findings: ListFindings,
    lines: Mapping[int, ListedMember],
    season: ListedSeason,
    account: ListedAccount,
    excess: Decimal,
) -> None:
    """Replace the accounts of a family by a single one, if the ``excess`` of ``account`` can stand for theirs."""
    year = account.year
    relatives = account.refs | (account.claims[0].member.relatives & lines.keys())
    accounts = [other for other in findings.accounts.values() if other.year == year and other.refs & relatives]

    dues = season.list_dues(relatives)
    price = sum((due.total or ZERO for due in dues), ZERO)
    if relatives == account.refs or any(other.is_household for other in accounts):
        return

    # « oui » on a child's line is her parent's payment only if that one is large enough.
    if any(not sum_claims(other.claims) and excess < (other.price or ZERO) for other in accounts):
        return

    # Own payments are allocated first, so that the family's goes to what is left.
    accounts.sort(key=lambda other: other is account)
    claims = [claim for other in accounts for claim in other.claims if claim.entry.amount]
    if sum_claims(account.claims) == price:
        for claim in claims[: -len(account.claims)]:
            warn_of_shared_payment(findings, claim)
            findings.account_for(claim)
        claims = account.claims

    for other in accounts:
        del findings.accounts[year, other.refs]
        for claim in other.claims:
            if not claim.entry.amount:
                findings.account_for(claim)
    findings.accounts[year, relatives] = ListedAccount(year, relatives, is_household=False, price=price, claims=claims)
    if sum(other.price or ZERO for other in accounts) < price:
        names = format_list([lines[ref].name for ref in sorted(relatives - account.refs)])
        findings.warnings[account.claims[0].member.position].append(
            _("This payment also goes towards the dues of {names}.", names=names)
        )


def check_family_balances(
    context: ListImportContext, findings: ListFindings, listed: ListedAmounts, season: ListedSeason
) -> None:
    """Warn where the list's own « Reste dû » disagrees with what is read."""
    paid: dict[int, Decimal] = defaultdict(Decimal)
    for account in findings.accounts.values():
        if account.year == context.year:
            paid[account.claims[0].member.ref] += sum_claims(account.claims) or account.price or ZERO

    for lines in listed.families.values():
        refs = {line.ref for line in lines}
        dues = season.list_dues(refs)
        left = sum((due.total or ZERO for due in dues), ZERO) - sum(paid[ref] for ref in refs)
        if dues and (warning := context.itemised.check_balance([line.cells for line in lines], left)):
            findings.warnings[lines[0].position].append(warning)
