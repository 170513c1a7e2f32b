"""Ask whether the payments of a list that resemble recorded ones, or each other, are further money."""

from dataclasses import replace
from decimal import Decimal

from secretariat.core.i18n import _, screen_language
from secretariat.core.locale_formatting import format_first_few_names, format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.features.dues.importing.understanding.claims import ListedAccount, ListedClaim
from secretariat.features.dues.importing.understanding.findings import ListFindings
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.payment_comparison import list_new_amounts
from secretariat.features.dues.importing.understanding.recorded_payments import is_identified, may_be_same_event
from secretariat.features.ledger.rules.kinds import ZERO


def settle_further_payments(context: ListImportContext, findings: ListFindings) -> None:
    """Ask once about the doubtful money for which the dues have room, and count it if the user says so."""
    doubts = {}
    for key, account in findings.accounts.items():
        if amount := _compute_doubtful_amount(context, account):
            doubts[key] = amount

    names = [findings.accounts[key].claims[0].member.name for key in doubts]
    if not (doubts and context.source.records_payments and _ask(context, sum(doubts.values(), ZERO), names)):
        return

    for key in doubts:
        account = findings.accounts[key]
        for claim in account.repeated:
            findings.account_for(claim)
            findings.expect(_set_apart(claim), claim.entry.amount)
        findings.accounts[key] = _count_everything(account)


def _compute_doubtful_amount(context: ListImportContext, account: ListedAccount) -> Decimal:
    """Return how much more an account would receive if its payments were further ones; zero if that cannot be."""
    ledger = context.ledger
    payments = ledger.list_payments(account.refs, account.year)
    entries = [claim.entry for claim in account.claims]
    if not (payments or account.repeated) or not all(entry.amount for entry in entries):
        return ZERO

    # The file was imported with the other answer.
    identified = filter(is_identified, entries)
    is_taken = any(may_be_same_event(entry, payment) for entry in identified for payment in payments)
    if context.source.was_imported and is_taken and not account.repeated:
        return ZERO

    usual = _sum_new_amounts(context, account)
    further = _sum_new_amounts(context, _count_everything(account))
    has_room = ledger.sum_recorded(account.refs, account.year) + further <= (account.price or ZERO)
    return max(further - usual, ZERO) if has_room else ZERO


def _sum_new_amounts(context: ListImportContext, account: ListedAccount) -> Decimal:
    return sum((amount for _claim, amount in list_new_amounts(context, account, account.refs, context.ledger)), ZERO)


def _count_everything(account: ListedAccount) -> ListedAccount:
    return replace(
        account, claims=[*account.claims, *map(_set_apart, account.repeated)], repeated=[], is_additional=True
    )


def _set_apart(claim: ListedClaim) -> ListedClaim:
    """Give a repeated claim a rank of its own, or it would be added to the one that it repeats as a single payment."""
    return ListedClaim(claim.member, replace(claim.entry, part=claim.member.line))


@screen_language()
def _ask(context: ListImportContext, amount: Decimal, names: list[str]) -> bool:
    question = ActionQuestion(
        title=_("Are these further payments?"),
        text=_(
            "The list gives {amount} for {names}, which may be payments that are already counted.",
            amount=format_money(amount, context.currency),
            names=format_first_few_names(names),
        ),
        proposed=_("No, they are already counted"),
        alternative=_("Yes, add them"),
        has_default=False,
    )
    return chooses_alternative(question)
