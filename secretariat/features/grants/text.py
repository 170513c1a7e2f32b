"""Format the status, figures and deadlines of grants, and the state of their documents."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.money import EUR, Currency
from secretariat.core.tones import Tone
from secretariat.features.grants.rows import (
    DossierDocumentRow,
    GrantDeadline,
    GrantDetail,
    GrantExpenseRow,
    GrantRow,
    GrantYearTotal,
    YearActivitySummary,
)
from secretariat.features.grants.rules import (
    AUDITOR_THRESHOLD,
    NEAR_DAYS,
    SPARE_DAYS,
    DocumentReadiness,
    GrantStatus,
    GrantStepKind,
    compute_report_due_date,
    convert_threshold,
    ratio,
    whole_percent,
)

_TASK_LABELS = {
    GrantStepKind.REQUEST: N_("Submit the application: {title}"),
    GrantStepKind.DECISION: N_("Decision expected: {title}"),
    GrantStepKind.CONVENTION: N_("Sign the agreement: {title}"),
    GrantStepKind.ADVANCE: N_("Payment expected: {title}"),
    GrantStepKind.REPORT: N_("Send the financial report: {title}"),
    GrantStepKind.BALANCE: N_("Payment expected: {title}"),
}
_READINESS_LABELS = {
    DocumentReadiness.TO_READ: N_("To review"),
    DocumentReadiness.TO_SIGN: N_("To sign"),
    DocumentReadiness.MISSING: N_("To provide"),
    DocumentReadiness.TO_FREEZE: N_("Report to freeze"),
}
CONVERTED_THRESHOLD_NOTE = N_(
    "This is the threshold for mainland France, converted to francs. Check that it applies to you."
)


class GrantStatusLabel(NamedTuple):
    """Hold the short text that gives a grant's status, with its tone."""

    text: str
    tone: Tone


def format_grant_amount(amount: Decimal, currency: Currency) -> str:
    """Format an amount, omitting zero cents: « 120 000 € »."""
    text = locale_formatting.format_money(amount, currency)
    return text if amount % 1 else text.replace(",00\xa0", "\xa0").replace(".00", "")


def format_whole_percent(value: int | None) -> str:
    """Format a whole percentage (« 72 % »), or a placeholder for None."""
    return locale_formatting.NOTHING if value is None else locale_formatting.format_percent(Decimal(value) / 100)


def format_shares(cost: GrantExpenseRow) -> str:
    """List the actions that share an expense, each with its percentage."""
    return ", ".join(f"{share.action} {format_whole_percent(share.percent)}" for share in cost.shares)


def format_grant_date(day: date, today: date) -> str:
    """Format a date, omitting the current year: « 30 juin »."""
    return locale_formatting.format_day_month(day) if day.year == today.year else locale_formatting.format_date(day)


def format_grant_deadline(day: date, today: date) -> str:
    """Format a due date as « no later than… », or « overdue since… » once it has passed."""
    template = _("overdue since {day}") if day < today else _("no later than {day}")
    return template.format(day=format_grant_date(day, today))


def format_deadline_task(deadline: GrantDeadline) -> str:
    """Format the task that is due at a grant deadline."""
    return _(_TASK_LABELS[deadline.kind], title=deadline.grant.title)


def format_grant_status(row: GrantRow) -> GrantStatusLabel:
    """Say where a grant stands, in a tone that rises as the deadline of its current step comes near."""
    kind = row.current
    if row.refusal:
        return GrantStatusLabel(_("refused by the funder"), "neutral")
    if kind is None:
        return GrantStatusLabel(_("settled in full"), "ok")

    due = next((deadline for deadline in row.deadlines if deadline.kind is kind), None)
    is_near = due is not None and due.days_left <= NEAR_DAYS
    if due is not None and row.standing is GrantStatus.TO_RENDER:
        return GrantStatusLabel(format_grant_deadline(due.due_on, row.today), "bad" if is_near else "warn")
    if due is not None and kind is GrantStepKind.DECISION and due.days_left >= 0:
        month = locale_formatting.format_month_year(due.due_on)
        return GrantStatusLabel(_("decision in {month}", month=month), "neutral")

    tone: Tone = "neutral"
    if due is not None and due.days_left < 0:
        tone = "bad"
    elif is_near or kind is GrantStepKind.CONVENTION:
        tone = "warn"

    labels = {
        GrantStepKind.REQUEST: _("application to finish"),
        GrantStepKind.DECISION: _("decision awaited"),
        GrantStepKind.CONVENTION: _("agreement to sign"),
        GrantStepKind.ADVANCE: _("advance awaited"),
        GrantStepKind.REPORT: _("report due in {month}", month=locale_formatting.format_month_year(row.report_due_on)),
        GrantStepKind.BALANCE: _("final payment awaited"),
    }
    return GrantStatusLabel(labels[kind], tone)


def format_grant_subtitle(row: GrantRow) -> str:
    """Format a grant's funder, amount and agreement on one line.

    Example: « Région Arvenne · 120 000 € · convention 2026-118 du 12 mars 2026 ».
    """
    amount = format_grant_amount(row.amount, row.currency)
    if not row.granted:
        amount = _("{amount} requested", amount=amount)
    elif row.granted != row.asked:
        amount = _("{amount} of {asked} requested", amount=amount, asked=format_grant_amount(row.asked, row.currency))

    parts = [row.funder, amount]
    signed_on = row.step(GrantStepKind.CONVENTION).done_on
    if signed_on is not None:
        template = _("agreement {reference} of {day}") if row.reference else _("agreement of {day}")
        parts.append(template.format(reference=row.reference, day=locale_formatting.format_date(signed_on)))
    return " · ".join(parts)


def format_funder_share(detail: GrantDetail) -> str:
    """Format the share of the cost that the funder pays; empty if there is no cost, or too little so far.

    Example: « Région Arvenne : 72 %, pour un plafond de 75 % ». It is not a full sentence because the French article of
    a funder's name is unknown.
    """
    row = detail.row
    if not detail.cost or detail.left_to_justify:
        return ""

    share = format_whole_percent(whole_percent(row.funding, detail.cost + (row.volunteering or 0)))
    text = _("{funder}: {share} (limit: {cap})") if row.cap_percent else _("{funder}: {share} of the cost")
    text = text.format(share=share, funder=row.funder, cap=format_whole_percent(row.cap_percent))
    if detail.actual_cost and detail.cost != detail.actual_cost:
        return _("{share} (based on the budget)", share=text)
    return text


def format_budget_variance(planned: Decimal, actual: Decimal, currency: Currency) -> str:
    """Format the difference between actual and planned cost: « −1 800 € · −20 % »."""
    gap = actual - planned
    plus = "+" if gap > 0 else ""
    text = plus + format_grant_amount(gap, currency)
    if (part := ratio(gap, planned)) is not None:
        text += f" · {plus}{locale_formatting.format_percent(part)}"
    return text


def format_report_deadline(detail: GrantDetail) -> str:
    """Explain the financial report's due date and the time left after the vote on the accounts."""
    row = detail.row
    is_custom_date = row.report_due_on != compute_report_due_date(row.closed_on)
    if is_custom_date:
        reason = _("This date is set by the agreement.")
    else:
        reason = _("Six months after the end of the financial year.")
    return f"{reason} {_describe_accounts_vote(detail)}"


def _describe_accounts_vote(detail: GrantDetail) -> str:
    vote = detail.vote
    if vote is None:
        return _("No assembly has these accounts on its agenda yet.")

    day = format_grant_date(vote.held_on, detail.row.today)
    days_left = (detail.row.report_due_on - vote.held_on).days
    if vote.is_approved:
        return _("The accounts were voted on {day}.").format(day=day)
    if days_left < 0:
        return _("The accounts will be voted on {day}.").format(day=day)
    return ngettext(
        "The accounts will be voted on {day}, leaving {count} day.",
        "The accounts will be voted on {day}, leaving {count} days.",
        days_left,
        day=day,
    )


def format_deadline_calculation(row: GrantRow) -> tuple[str, ...]:
    """Return lines that show how the financial report's deadline is computed, with the legal source."""
    return (
        _("End of the financial year: {day}.", day=locale_formatting.format_date(row.closed_on)),
        _("Six months later: {day}.", day=locale_formatting.format_date(compute_report_due_date(row.closed_on))),
        _(
            "Have the accounts approved {count} days earlier, by {day}.",
            count=SPARE_DAYS,
            day=locale_formatting.format_date(row.report_due_on - timedelta(days=SPARE_DAYS)),
        ),
        _(
            "Send it with the activity report and the approved accounts, before any new application to the same "
            "funder (law 2000-321, article 10)."
        ),
    )


def format_year_total(year: GrantYearTotal, currency: Currency) -> tuple[str, ...]:
    """Return sentences on the grants received in a financial year and the legal duties that the total triggers."""
    threshold_text = format_grant_amount(convert_threshold(AUDITOR_THRESHOLD, currency), currency)
    sentences = [_("{amount} received in {year}", amount=format_grant_amount(year.received, currency), year=year.label)]

    if year.needs_auditor:
        sentences.append(_("Above {amount}, an auditor is needed.", amount=threshold_text))
    if year.must_disclose_salaries:
        sentences.append(_("The accounts must disclose the pay of the three most senior executives."))
    has_legal_duty = year.needs_auditor or year.must_disclose_salaries
    if has_legal_duty and currency != EUR:
        sentences.append(_(CONVERTED_THRESHOLD_NOTE))

    if year.unlinked:
        sentences.append(
            _(
                "Not included: {amount} of transactions that are not linked to a grant.",
                amount=format_grant_amount(year.unlinked, currency),
            )
        )
    return tuple(sentences)


def draft_grant_narrative(detail: GrantDetail, activity: YearActivitySummary) -> str:
    """Draft a narrative report from the year's activity and the action's cost, for the user to complete."""
    row = detail.row
    sentences = []
    if activity.events:
        sentences.append(
            _(
                "In {year}, the association brought {members} together in {events}: {participations}.",
                year=activity.label,
                members=ngettext("{count} member", "{count} members", activity.members),
                events=ngettext("{count} gathering", "{count} gatherings", activity.events),
                participations=ngettext("{count} participation", "{count} participations", activity.participations),
            )
        )

    if detail.actual_cost:
        if detail.planned:
            cost = _("The action cost {kept}, against a budget of {planned}.")
        else:
            cost = _("The action cost {kept}.")
        sentences.append(
            cost.format(
                kept=format_grant_amount(detail.actual_cost, row.currency),
                planned=format_grant_amount(detail.planned, row.currency),
            )
        )
    return " ".join(sentences)


def format_document_readiness(document: DossierDocumentRow) -> str:
    """Format the status of a dossier document: « Prêt », « 7 à compléter », « À fournir »."""
    match document.readiness:
        case DocumentReadiness.READY:
            return pgettext("paper of a dossier", "Ready")
        case DocumentReadiness.AWAITED:
            return pgettext("paper of a dossier", "Awaited")
        case DocumentReadiness.TO_COMPLETE:
            return _("{count} to complete", count=len(document.lacks))
    return _(_READINESS_LABELS[document.readiness])


def format_pending_document_line(document: DossierDocumentRow) -> str:
    """Format an unfinished document as a line of the dossier's « still to supply » list."""
    return _(
        "{title}: {state} ({why})",
        title=document.title,
        state=format_document_readiness(document).lower(),
        why="\u202f; ".join(document.lacks) or document.detail,
    )
