"""Sum up the payments and the seasons of an imported member list, for the questions to the user."""

from __future__ import annotations

from collections.abc import Collection
from datetime import timedelta

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.features.association.rules.enums import MembershipYearKind
from secretariat.features.dues.importing.understanding.claims import ListedClaim, build_payment_key
from secretariat.features.dues.importing.understanding.findings import ListFindings
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.member_import.member_refs import is_unsaved_ref
from secretariat.features.member_import.rows import ListedPaymentsSummary

_LONG_UNDER_WAY = timedelta(days=60)


def summarize_payments(
    context: ListImportContext, findings: ListFindings, columns: frozenset[int]
) -> ListedPaymentsSummary:
    """Sum up the new payments, for the user to confirm; ``columns`` are those that describe payments."""
    claims = [claim for claim, _amount in (*findings.new_payments, *findings.gifts)]
    if not claims:
        return ListedPaymentsSummary(columns=columns)

    question = _("This list gives gifts. Record them?")
    detail = ""
    if findings.new_payments:
        question, detail = _describe_payments(context, findings, columns)
    return ListedPaymentsSummary(
        count=len({build_payment_key(claim) for claim in claims}),
        question=question,
        detail=detail,
        has_undated=any(claim.entry.received_on is None for claim in claims),
        seasons_to_date=tuple(context.years[year].label for year in list_years_to_date(context, findings)),
        columns=columns,
        has_old_cheques=_has_old_cheques(context, claims),
    )


def _describe_payments(context: ListImportContext, findings: ListFindings, columns: frozenset[int]) -> tuple[str, str]:
    """Return the question whether to record the new payments of dues, and the sentence that details it."""
    claims = [claim for claim, _amount in findings.new_payments]
    years = sorted({claim.entry.year for claim in claims})
    labels = format_list([context.years[year].label for year in years])
    question = ngettext(
        "This list says that one member paid the dues of {years}. Record the payment?",
        "This list says that {count} members paid the dues of {years}. Record the payments?",
        len({claim.member.ref for claim in claims}),
        years=labels,
    )

    titles = format_payment_headers(context, columns) or format_payment_headers(context, range(len(context.headers)))
    detail = _("Source: {columns}.", columns=titles)
    if not any(claim.entry.amount is None and _is_estimated(context, claim) for claim in claims):
        total = format_money(sum((amount for _claim, amount in findings.new_payments), ZERO), context.currency)
        detail = _("Total of {amount} for {years}, from {columns}.", amount=total, years=labels, columns=titles)
    return question, detail


def _has_old_cheques(context: ListImportContext, claims: Collection[ListedClaim]) -> bool:
    """Return whether a list brings the first cheques of a season long under way, and dates few of them."""
    starts_on = context.period.starts_on
    days = [claim.entry.received_on for claim in claims if claim.entry.method is PaymentMethod.CHEQUE]
    if context.today - starts_on < _LONG_UNDER_WAY or 2 * days.count(None) <= len(days):
        return False
    return not context.known.has_season_cheques


def list_years_to_date(context: ListImportContext, findings: ListFindings) -> list[int]:
    """Return the starting years of the seasons with undated payments that may belong to an earlier financial year."""
    if not context.source.records_payments:
        return []
    claims = (claim for claim, _amount in (*findings.new_payments, *findings.gifts))
    years = {claim.entry.year for claim in claims if claim.entry.received_on is None}
    seasons = [context.years[year] for year in sorted(years & context.years.keys())]
    first_on = context.known.financial_year_starts_on
    return [season.year for season in seasons if season.ends_on < context.today or season.starts_on < first_on]


def _is_estimated(context: ListImportContext, claim: ListedClaim) -> bool:
    """Return whether a due that does not exist yet may get a reduction that the preview cannot know."""
    year = claim.entry.year
    has_prices = year in context.known.campaigns or context.known.has_scale
    if not has_prices or (claim.member.ref, year) in context.ledger.dues:
        return False
    return is_unsaved_ref(claim.member.ref) and context.known.has_reductions


def format_payment_headers(context: ListImportContext, columns: Collection[int]) -> str:
    """Format the headers of those among the columns that say whether dues were paid."""
    telling = sorted({*context.dues_columns.telling, *context.itemised.payment_columns})
    titles = [f"«\u00a0{context.headers[index]}\u00a0»" for index in telling if index in columns]
    return format_list(titles) if titles else ""


def _has_rolling_seasons(context: ListImportContext) -> bool:
    kind, _month = context.known.calendar
    return kind is MembershipYearKind.ROLLING


def list_recent_seasons(context: ListImportContext) -> dict[int, str]:
    """Return by starting year the labels of a club's last and running seasons; nothing for online orders."""
    if not context.is_club or context.source.order_columns is not None or _has_rolling_seasons(context):
        return {}
    year = context.known.running.year
    return {year - 1: context.find_season(year - 1).label, year: context.known.running.label}


def list_caught_up_seasons(context: ListImportContext) -> dict[int, str]:
    """Return by starting year the labels of a club's past seasons, if its members were all entered since."""
    past = {year: context.years[year].label for year in sorted(context.years) if year < context.known.running.year}
    is_dated = context.source.order_columns is not None
    if is_dated or not (context.is_club and past):
        return {}
    return past if context.known.has_later_member_list else {}


def list_open_past_seasons(context: ListImportContext) -> dict[int, str]:
    """Return by starting year the labels of the earlier seasons whose campaigns are not closed."""
    years = [year for year, is_open in context.known.campaigns.items() if is_open and year < context.year]
    return {year: context.years[year].label for year in sorted(years)}


def list_paid_past_seasons(context: ListImportContext, findings: ListFindings) -> dict[int, str]:
    """Return by starting year the label of the past season that a club's list seems to be for, from its payments.

    The result is empty if more were made for later seasons, or if the list has columns for those as well.
    """
    is_dated = context.source.order_columns is not None
    past_years = [year for year in findings.paid_years if year < context.known.running.year]
    if is_dated or not (context.is_club and past_years) or _has_rolling_seasons(context):
        return {}

    year = max(past_years)
    past_count = sum(findings.paid_years[past_year] for past_year in past_years)
    later_count = findings.paid_years.total() - past_count
    keeps_history = len(context.dues_columns.groups) > 1 and any(
        context.dues_columns.find_year(title) >= context.known.running.year for title in context.dues_columns.groups
    )
    is_closed = not context.known.campaigns.get(year, True)
    if later_count > past_count or keeps_history or is_closed:
        return {}
    return {year: context.find_season(year).label}
