"""Build the warnings about a grant's figures, dates and legal thresholds."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from functools import partial
from typing import NamedTuple

from secretariat.core.i18n import _, ngettext
from secretariat.core.money import EUR
from secretariat.core.tones import Tone
from secretariat.features.grants.rows import GrantDetail, GrantDossier
from secretariat.features.grants.rules import (
    AGREEMENT_THRESHOLD,
    DE_MINIMIS_THRESHOLD,
    GrantStepKind,
    compute_assembly_delay,
    convert_threshold,
)
from secretariat.features.grants.text import CONVERTED_THRESHOLD_NOTE, format_grant_amount, format_shares


class GrantWarning(NamedTuple):
    """Hold a warning about a grant; ``tone`` is ``bad``, ``warn``, ``info`` or ``neutral``."""

    tone: Tone
    text: str
    detail: str = ""


def iter_funding_warnings(detail: GrantDetail) -> Iterator[GrantWarning]:
    """Yield warnings about a grant's figures: double funding, exceeded ceiling."""
    row = detail.row
    format_sum = partial(format_grant_amount, currency=detail.row.currency)
    if detail.claimed_twice:
        yield _build_double_claim_warning(detail)

    if detail.left_to_justify:
        text = _("{amount} of expenses still to be justified", amount=format_sum(detail.left_to_justify))
        spent = format_sum(detail.actual_cost)
        funding = format_sum(row.funding)
        yield GrantWarning(
            "info", text, _("{spent} spent so far, for a subsidy of {amount}.", spent=spent, amount=funding)
        )
    elif detail.over_ceiling and not detail.uses_actual_cost:
        yield _build_ceiling_warning(detail, "warn", _("{amount} more than the budget allows"))
    elif overpaid := detail.over_ceiling - detail.withheld:
        yield _build_ceiling_warning(detail, "bad", _("{amount} may have to be repaid"), overpaid)
    elif detail.withheld:
        template = _("The amount still to be received drops to {amount}")
        yield _build_ceiling_warning(detail, "warn", template, row.awaited - detail.withheld)

    as_reported = replace(detail, printed_for=detail.printed_for or GrantStepKind.REPORT)
    if as_reported.over_ceiling > detail.over_ceiling:
        template = _("Based on spending so far, the limit is exceeded by {amount}")
        yield _build_ceiling_warning(as_reported, "info", template)


def _build_double_claim_warning(detail: GrantDetail) -> GrantWarning:
    row = detail.row
    format_sum = partial(format_grant_amount, currency=row.currency)
    lines = []
    for cost in detail.costs:
        if cost.overclaimed:
            shares = format_shares(cost)
            lines.append(
                _(
                    "{label}: {amount} too much ({shares})",
                    label=cost.label,
                    amount=format_sum(cost.overclaimed),
                    shares=shares,
                )
            )

    if detail.funded_twice:
        payers = [f"{grant.funder} {format_sum(part)}" for grant, part in ((row, row.funding), *detail.co_funding)]
        lines.append(_("{payers}, for a cost of {cost}", payers=" + ".join(payers), cost=format_sum(detail.cost)))
    return GrantWarning(
        "bad", _("{amount} is claimed twice", amount=format_sum(detail.claimed_twice)), "\n".join(lines)
    )


def _build_ceiling_warning(
    detail: GrantDetail, tone: Tone, template: str, amount: Decimal | None = None
) -> GrantWarning:
    format_sum = partial(format_grant_amount, currency=detail.row.currency)
    explanation = _(
        "For a cost of {cost}, {funder} pays {most} at most.",
        cost=format_sum(detail.cost),
        funder=detail.row.funder,
        most=format_sum(detail.ceiling),
    )
    return GrantWarning(
        tone, template.format(amount=format_sum(detail.over_ceiling if amount is None else amount)), explanation
    )


def iter_grant_warnings(detail: GrantDetail) -> Iterator[GrantWarning]:
    """Yield all warnings about a grant's figures and dates, the most serious first."""
    row = detail.row
    if row.refusal:
        yield GrantWarning("neutral", _("Refused by the funder: {reason}", reason=row.refusal))
        return

    yield from iter_funding_warnings(detail)
    if detail.withheld:
        yield GrantWarning(
            "info",
            _(
                "The accounts still include the full grant of {amount}",
                amount=format_grant_amount(row.funding, row.currency),
            ),
            _("If the funder pays less, click “Decision” and correct the amount granted."),
        )

    if not row.is_over:
        yield from _iter_report_warnings(detail)
        yield from _iter_threshold_warnings(detail)


def _iter_report_warnings(detail: GrantDetail) -> Iterator[GrantWarning]:
    row = detail.row
    vote = detail.vote
    is_report_pending = row.granted and not row.step(GrantStepKind.REPORT).done_on
    days_late = 0
    if is_report_pending and vote and not vote.is_approved:
        days_late = compute_assembly_delay(vote.held_on, row.report_due_on)
    if days_late:
        yield GrantWarning(
            "warn",
            ngettext(
                "The assembly is {count} day too late for the report. Inform {funder}",
                "The assembly is {count} days too late for the report. Inform {funder}",
                days_late,
                funder=row.funder,
            ),
        )

    if row.current is GrantStepKind.REQUEST:
        for other in detail.unreported:
            yield GrantWarning(
                "warn",
                _("First send the report on “{title}”", title=other.title),
                _("This report is due before any new application to the same funder."),
            )


def _iter_threshold_warnings(detail: GrantDetail) -> Iterator[GrantWarning]:
    row = detail.row
    format_sum = partial(format_grant_amount, currency=row.currency)
    currency_note = "" if row.currency == EUR else _(CONVERTED_THRESHOLD_NOTE)

    if row.granted and row.needs_convention and not row.step(GrantStepKind.CONVENTION).done_on:
        threshold = convert_threshold(AGREEMENT_THRESHOLD, row.currency)
        text = _("A written agreement is required above {amount} a year from one funder", amount=format_sum(threshold))
        yield GrantWarning("warn", text, currency_note)

    limit = convert_threshold(DE_MINIMIS_THRESHOLD, row.currency)
    if detail.de_minimis > limit:
        text = _(
            "{amount} of de minimis aid over three years (limit: {most})",
            amount=format_sum(detail.de_minimis),
            most=format_sum(limit),
        )
        yield GrantWarning("warn", text, currency_note)


def list_dossier_warnings(dossier: GrantDossier) -> list[GrantWarning]:
    """List the warnings about a grant's figures as the dossier prints them.

    A financial report always uses the amounts paid, whatever the date.
    """
    return list(iter_funding_warnings(replace(dossier.detail, printed_for=dossier.step)))


def format_warning_line(warning: GrantWarning) -> str:
    """Format a warning as a line of the dossier's « still to supply » list."""
    return _(
        "To check: {what} ({why})", what=warning.text, why="\u202f; ".join(warning.detail.splitlines()).rstrip(".")
    )
