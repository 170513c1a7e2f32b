"""Find which payments of an imported member list are new, and describe them for the preview."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date, timedelta
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.features.dues.importing.understanding.claims import ListedAccount, ListedClaim
from secretariat.features.dues.importing.understanding.corrected_payments import find_outdated_claims
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.dues.importing.understanding.findings import ListFindings
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.listed_ledger import ListedLedger
from secretariat.features.dues.importing.understanding.recorded_payments import (
    RecordedPayment,
    compute_new_amounts,
    is_identified,
    is_other_payment,
    is_other_transaction,
    may_be_same_event,
)
from secretariat.features.dues.queries.open_charges import CalledDueTotals
from secretariat.features.dues.text.payment_phrases import format_payment_method
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.hookspecs import ListedMember
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.member_refs import is_unsaved_ref
from secretariat.features.member_import.rows import Difference


def find_other_season(context: ListImportContext, member: ListedMember, entry: ParsedDuesEntry) -> int | None:
    """Return the starting year of another season for which a listed payment is already recorded, or None."""
    if not entry.is_paid or is_unsaved_ref(member.ref) or len(context.dues_columns.groups) > 1:
        return None

    refs = member.rate_sharers | member.couple
    paid: dict[int, Decimal] = {}  # by starting year
    if entry.paid_on is not None:
        for ref in refs:
            paid |= context.ledger.get_paid_by_year(ref, entry.paid_on)
    elif context.source.was_imported:
        paid = {year: context.ledger.sum_imported(refs, year) for year in context.years}

    if paid.get(entry.year):
        return None
    return next((year for year in context.years if paid.get(year) and paid[year] >= (entry.amount or ZERO)), None)


def list_new_amounts(
    context: ListImportContext, account: ListedAccount, party_ids: Collection[int], ledger: ListedLedger
) -> list[tuple[ListedClaim, Decimal]]:
    """Return each claim with the amount that is not recorded yet.

    Among similar claims, those whose planned date the book has count as recorded first, then the earliest.
    """

    def build_sort_key(claim: ListedClaim) -> date:
        if (claim.member.ref, claim.entry.planned_on) in ledger.payment_dates:
            return date.min
        return claim.entry.planned_on or claim.entry.paid_on or context.today + timedelta(days=1)

    # A claim that ignores a correction adds nothing, and its payment explains no other claim.
    outdated = find_outdated_claims(account, party_ids, ledger, context.source.kind)
    skipped = [(account.claims[index], ZERO) for index in outdated]
    claims = sorted((claim for index, claim in enumerate(account.claims) if index not in outdated), key=build_sort_key)
    if not claims:
        return skipped

    payments = ledger.list_payments(party_ids, account.year)
    recorded = ledger.sum_recorded(party_ids, account.year)
    for payment in outdated.values():
        if payment in payments:
            payments.remove(payment)
            recorded -= payment.amount

    if claims[0].entry.amount is None:  # « oui »: whatever is left to pay
        if context.source.was_imported and ledger.sum_imported(party_ids, account.year):
            return [(claims[0], ZERO)]
        recorded = max(recorded, sum((due.ever for due in ledger.list_dues(party_ids, account.year)), ZERO))
        return [(claims[0], max((account.price or ZERO) - recorded, ZERO))]

    if _find_settling_import(context, account, ledger.list_imported(party_ids, account.year)):
        return [(claims[0], ZERO)]

    # An earlier excess is no payment of this list, unless the list leaves no room for it or gives just that amount.
    listed = sum((claim.entry.amount or ZERO for claim in claims), ZERO)
    if listed != recorded:
        room = max((account.price or ZERO) - listed, ZERO)
        recorded -= min(ledger.sum_earlier_excess(party_ids, account.year), room)

    # A recorded payment that cannot be one of the list's is other money, if the due has room for both.
    entries = [claim.entry for claim in claims]
    is_new_payment_list = context.source.kind is ListKind.PAYMENTS and not context.source.was_imported
    if account.is_additional:
        compared = entries if not is_new_payment_list else [entry for entry in entries if is_identified(entry)]
        others = [paid for paid in payments if not any(may_be_same_event(entry, paid) for entry in compared)]
    elif is_new_payment_list:
        others = [paid for paid in payments if all(is_other_transaction(entry, paid) for entry in entries)]
    else:  # a list of members gives all that each has paid so far
        amounts = {entry.amount for entry in entries}
        typed = [paid for paid in ledger.list_typed(party_ids, account.year) if paid.amount in amounts]
        others = [paid for paid in typed if all(is_other_payment(entry, paid) for entry in entries)]

    # What a lowered due freed may have been refunded, or have gone to a relative. The list still shows it as paid.
    is_running_total = not (account.is_additional or is_new_payment_list)
    if is_running_total and (account.price or ZERO) < listed <= ledger.sum_paid_before_lowering(
        party_ids, account.year
    ):
        recorded = max(recorded, listed)

    room = (account.price or ZERO) - listed
    for other in others:
        if other.amount <= room:
            payments.remove(other)
            recorded = max(recorded - other.amount, ZERO)
            room -= other.amount

    return [*skipped, *zip(claims, compute_new_amounts(entries, payments, recorded), strict=True)]


def explain_outdated_claim(context: ListImportContext, label: str, account: ListedAccount, claim: ListedClaim) -> str:
    """Return a warning if a claim may ignore the correction of a payment, else an empty text."""
    outdated = find_outdated_claims(account, account.refs, context.ledger, context.source.kind)
    if not any(account.claims[index] is claim for index in outdated):
        return ""
    return format_correction_warning(label)


def format_correction_warning(label: str) -> str:
    return _(
        "{label}: this amount is not imported, because the payment was corrected in the program. If more was paid, "
        "enter it.",
        label=label,
    )


def is_paid_by_other_means(context: ListImportContext, account: ListedAccount, entry: ParsedDuesEntry) -> bool:
    """Return whether an account has payments, none of which can be that of an entry with an amount."""
    payments = context.ledger.list_payments(account.refs, account.year)
    return bool(entry.amount and payments) and all(is_other_payment(entry, payment) for payment in payments)


def describe_payment(
    context: ListImportContext, label: str, entry: ParsedDuesEntry, amount: Decimal, dues: Sequence[CalledDueTotals]
) -> Difference:
    """Return the preview of a payment: what was owed before, then how much was paid, when and how."""
    amount_text = _("{amount} paid", amount=format_money(amount, context.currency))
    before = ""
    if dues:
        before = _("{amount} due", amount=format_money(dues[0].amount - dues[0].received, context.currency))
        if dues[0].mark and dues[0].amount <= dues[0].received:
            before = _("Settled before the import")

    details = format_payment_method(entry.method, entry.cheque_number)
    if entry.received_on:
        details = _("on {date} {how}", date=format_short_date(entry.received_on), how=details)
    if entry.is_held and entry.planned_on:
        details = _("{how}, to be banked from {day}", how=details, day=format_short_date(entry.planned_on))
    return Difference(label=label, before=before, after=f"{amount_text} {details}".strip())


def explain_skipped_payment(
    context: ListImportContext, label: str, account: ListedAccount, claim: ListedClaim, due: CalledDueTotals
) -> str:
    """Return a warning about a listed payment that adds nothing, or an empty text if it is a plain duplicate."""
    party_id = claim.member.ref
    entry = claim.entry
    if _was_cancelled(entry, due):
        return _("{label}: this payment was already cancelled. It is not imported.", label=label)

    if other_amount := _find_differing_import(context, account):
        return _(
            "{label}: a payment of {amount} was already imported, and this list gives another amount. If it is "
            "wrong, correct it in “Payments”, with “Edit the payment”.",
            label=label,
            amount=format_money(other_amount.amount, context.currency),
        )

    is_other_day = _is_of_other_day(context, account, entry, due)
    if entry.paid_on and is_other_day and due.received < due.amount:
        return _(
            "{label}: this amount is already recorded on a date other than {day}. If it is a second payment, enter it.",
            label=label,
            day=format_short_date(entry.paid_on),
        )

    owed_years = []
    for year, period in context.years.items():
        other = context.ledger.dues.get((party_id, year))
        if year != account.year and other and other.amount - other.received == entry.amount:
            owed_years.append(period.label)
    if owed_years:
        return _(
            "{label}: already paid, so this payment is not imported. The same amount is owed for {years}.",
            label=label,
            years=format_list(owed_years),
        )

    if entry.paid_on and is_other_day:
        return _(
            "{label}: already paid, so the payment of {day} is not imported. If it is a renewal, import the list "
            "for the next season.",
            label=label,
            day=format_short_date(entry.paid_on),
        )
    return ""


def is_payment_left_out(
    context: ListImportContext, account: ListedAccount, entry: ParsedDuesEntry, due: CalledDueTotals
) -> bool:
    """Return whether a listed payment that adds nothing differs from those recorded, by its amount or its date."""
    if _was_cancelled(entry, due):
        return False
    return _find_differing_import(context, account) is not None or _is_of_other_day(context, account, entry, due)


def _find_differing_import(context: ListImportContext, account: ListedAccount) -> RecordedPayment | None:
    """Return a payment that an earlier list brought, and to which this one gives another amount."""
    listed = sum((claim.entry.amount or ZERO for claim in account.claims), ZERO)
    larger = context.ledger.find_larger_import(account.refs, account.year, listed) if listed else None
    return larger or _find_settling_import(context, account, context.ledger.list_imported(account.refs, account.year))


def _find_settling_import(
    context: ListImportContext, account: ListedAccount, imported: Sequence[RecordedPayment]
) -> RecordedPayment | None:
    """Return the one imported payment that settles an account, if its line gives more for the same day and means.

    The difference is then no new money: the payment was corrected in the program, or the list is wrong.
    """
    if context.source.kind is ListKind.PAYMENTS or len(account.claims) != 1 or len(imported) != 1:
        return None

    entry = account.claims[0].entry
    (payment,) = imported
    is_same_day = entry.paid_on == payment.paid_on or (entry.paid_on is None and context.source.was_imported)
    is_same_event = is_same_day and not is_other_payment(entry, payment)
    return payment if is_same_event and account.price == payment.amount < (entry.amount or ZERO) else None


def _was_cancelled(entry: ParsedDuesEntry, due: CalledDueTotals) -> bool:
    return due.received < min(due.amount, due.ever, entry.amount or due.amount)


def _is_of_other_day(
    context: ListImportContext, account: ListedAccount, entry: ParsedDuesEntry, due: CalledDueTotals
) -> bool:
    """Return whether an entry is dated, and no member of its account has a payment on that day."""
    if entry.paid_on is None:
        return False

    # A list of members repeats the payment of a paid due, which may since have taken the date of its statement.
    # Under another season's date, the line is more likely a renewal with a mistyped year.
    if context.source.kind is not ListKind.PAYMENTS and account.year == context.year and due.received >= due.amount:
        payments = context.ledger.list_payments(account.refs, account.year)
        if any(paid.amount == entry.amount and not is_other_transaction(entry, paid) for paid in payments):
            return False

    days = {entry.paid_on, max(entry.paid_on, context.known.open_on)}
    return not any(context.ledger.has_payment_on(ref, day) for ref in account.refs for day in days)


def warn_of_credit(
    context: ListImportContext,
    findings: ListFindings,
    account: ListedAccount,
    dues: Sequence[CalledDueTotals],
    new_total: Decimal,
) -> None:
    """Warn if the new payments of an account exceed what is left to pay on its dues."""
    owed = account.price
    balance = max((owed or ZERO) + sum(due.mark - due.received for due in dues), ZERO)
    if owed is not None and new_total > balance:
        findings.has_announced_credit = True
        findings.warnings[account.claims[-1].member.position].append(
            _(
                "{amount} was paid and {owed} was due. The extra {excess} is kept as a credit.",
                amount=format_money(new_total, context.currency),
                owed=format_money(balance, context.currency),
                excess=format_money(new_total - balance, context.currency),
            )
        )


def warn_of_shared_payment(findings: ListFindings, claim: ListedClaim) -> None:
    findings.warnings[claim.member.position].append(
        _("This payment is also on another line of the household. It is recorded only once.")
    )
