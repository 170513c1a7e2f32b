"""Subsidies in words: where each stands, what its figures say, what to beware of."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from typing import NamedTuple

from secretariat.base import formats
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.money import EUR, Currency
from secretariat.subsidies.rows import Activity, Deadline, SubsidyRow, SubsidySheet, YearTotal
from secretariat.subsidies.rules import NEAR_DAYS, SPARE_DAYS, Standing, StepKind, days_too_late, figures, report_due

_TO_DO = {
    StepKind.REQUEST: N_("Send the request: {title}"),
    StepKind.DECISION: N_("Decision expected: {title}"),
    StepKind.CONVENTION: N_("Sign the convention: {title}"),
    StepKind.ADVANCE: N_("Payment expected: {title}"),
    StepKind.REPORT: N_("Render the financial account: {title}"),
    StepKind.BALANCE: N_("Payment expected: {title}"),
}
_CONVERTED = N_("This is the threshold of mainland France, in francs: check that it holds here.")


class Caution(NamedTuple):
    """Something to see to; ``tone`` is ``bad``, ``warn`` or ``neutral``."""

    tone: str
    text: str
    detail: str = ""


def sum_text(amount: Decimal, currency: Currency) -> str:
    """« 120 000 € », and its cents only where it has some."""
    said = formats.money(amount, currency)
    return said if amount % 1 else said.replace(",00\xa0", "\xa0").replace(".00", "")


def percent_text(value: int | None) -> str:
    """« 72 % »."""
    return formats.NOTHING if value is None else formats.percent(Decimal(value) / 100)


def day_text(day: date, today: date) -> str:
    """« 30 juin », with its year when that is another."""
    return formats.full_day_month(day) if day.year == today.year else formats.date_text(day)


def until_text(day: date, today: date) -> str:
    """« avant le 30 juin », or how late it is."""
    return (_("overdue since {day}") if day < today else _("no later than {day}")).format(day=day_text(day, today))


def to_do(deadline: Deadline) -> str:
    """What a deadline asks for."""
    return _(_TO_DO[deadline.kind], title=deadline.subsidy.title)


def state(row: SubsidyRow) -> tuple[str, str]:
    """A few words on where a subsidy stands, and their tone."""
    kind, today = row.current, row.today
    if kind is None:
        return (_("refused by the funder"), "neutral") if row.refusal else (_("settled in full"), "ok")
    due = next((each for each in row.deadlines if each.kind is kind), None)
    tone = "neutral" if due is None or due.days_left > NEAR_DAYS else "bad" if due.days_left < 0 else "warn"
    if due is not None and row.standing is Standing.TO_RENDER:
        return until_text(due.due_on, today), "bad" if due.days_left <= NEAR_DAYS else "warn"
    if due is not None and kind is StepKind.DECISION and due.days_left >= 0:
        return _("decision in {month}", month=formats.month_year(due.due_on)), "neutral"
    said = {
        StepKind.REQUEST: _("request to finish"),
        StepKind.DECISION: _("decision awaited"),
        StepKind.CONVENTION: _("convention to sign"),
        StepKind.ADVANCE: _("advance awaited"),
        StepKind.REPORT: _("account in {month}", month=formats.month_year(row.report_due_on)),
        StepKind.BALANCE: _("last payment awaited"),
    }
    return said[kind], "warn" if kind is StepKind.CONVENTION and tone == "neutral" else tone


def second_line(row: SubsidyRow) -> str:
    """« Région Arvenne · 120 000 € · convention 2026-118 du 12 mars 2026 »."""
    amount, signed_on = sum_text(row.amount, row.currency), row.step(StepKind.CONVENTION).done_on
    parts = [row.funder, amount if row.granted else _("{amount} asked for", amount=amount)]
    if row.granted and row.granted != row.asked:
        parts[1] = _("{amount} of {asked} asked for", amount=amount, asked=sum_text(row.asked, row.currency))
    if signed_on is not None:
        said = _("convention {reference} of {day}") if row.reference else _("convention of {day}")
        parts.append(said.format(reference=row.reference, day=formats.date_text(signed_on)))
    return " · ".join(parts)


def share_sentence(sheet: SubsidySheet) -> str:
    """« Région Arvenne : 72 %, pour un plafond de 75 % »: the article of a name is not known."""
    row = sheet.row
    if not sheet.cost:
        return ""
    share = percent_text(figures.whole_percent(row.funding, sheet.cost + (row.volunteering or 0)))
    said = _("{funder}: {share}, for a ceiling of {cap}") if row.cap_percent else _("{funder}: {share} of the cost")
    said = said.format(share=share, funder=row.funder, cap=percent_text(row.cap_percent))
    return _("{share} (on the forecast)", share=said) if sheet.kept and sheet.cost != sheet.kept else said


def gap_text(planned: Decimal, kept: Decimal, currency: Currency) -> str:
    """« −1 800 € · −20 % »."""
    gap = kept - planned
    plus, part = "+" * (gap > 0), figures.ratio(gap, planned)
    return plus + sum_text(gap, currency) + ("" if part is None else f" · {plus}{formats.percent(part)}")


def deadline_sentence(sheet: SubsidySheet) -> str:
    """Why the account is due on its day, and what the assembly leaves of the time."""
    row, vote = sheet.row, sheet.vote
    is_own = row.report_due_on != report_due(row.closed_on)
    said = _("The day that the convention names.") if is_own else _("Six months after the end of the financial year.")
    if vote is None:
        return said + " " + _("No assembly has these accounts on its agenda yet.")
    day, left = day_text(vote.held_on, row.today), (row.report_due_on - vote.held_on).days
    if vote.is_approved or left < 0:
        told = _("The accounts were voted on {day}.") if vote.is_approved else _("The accounts are voted on {day}.")
        return said + " " + told.format(day=day)
    return (
        said
        + " "
        + ngettext(
            "The accounts are voted on {day}: {count} day will be left.",
            "The accounts are voted on {day}: {count} days will be left.",
            left,
            day=day,
        )
    )


def calculation(row: SubsidyRow) -> tuple[str, ...]:
    """The deadline counted, then counted back, with its source."""
    return (
        _("End of the financial year: {day}.", day=formats.date_text(row.closed_on)),
        _("Six months later: {day}.", day=formats.date_text(report_due(row.closed_on))),
        _(
            "Accounts to be voted {count} days ahead: by {day}.",
            count=SPARE_DAYS,
            day=formats.date_text(row.report_due_on - timedelta(days=SPARE_DAYS)),
        ),
        _(
            "Law 2000-321, article 10: with the activity report and the approved accounts, and before any new request "
            "to the same funder."
        ),
    )


def faults(sheet: SubsidySheet) -> Iterator[Caution]:
    """What is wrong in the figures of a subsidy."""
    row, shown = sheet.row, partial(sum_text, currency=sheet.row.currency)
    if sheet.twice:
        lines = [
            _(
                "{label}: {amount} too much ({shares})",
                label=cost.label,
                amount=shown(cost.twice),
                shares=", ".join(f"{each.action} {percent_text(each.percent)}" for each in cost.shares),
            )
            for cost in sheet.costs
            if cost.twice
        ]
        if sheet.funded_twice:
            payers = [f"{each.funder} {shown(part)}" for each, part in ((row, row.funding), *sheet.others)]
            lines.append(_("{payers}, for a cost of {cost}", payers=" + ".join(payers), cost=shown(sheet.cost)))
        yield Caution("bad", _("{amount} are asked for twice", amount=shown(sheet.twice)), "\n".join(lines))
    account = replace(sheet, printed_for=sheet.printed_for or StepKind.REPORT)
    if sheet.over_ceiling and sheet.is_spent:
        yield _over_ceiling(sheet, "bad", _("{amount} would have to be given back"))
    elif sheet.over_ceiling:
        yield _over_ceiling(sheet, "warn", _("{amount} over what the budget allows"))
    if row.unnoted:
        yield Caution(
            "warn",
            _("{amount} that were granted are not noted as received", amount=shown(row.unnoted)),
            _("The last payment came: note the advance, or correct the amount granted."),
        )
    if account.over_ceiling > sheet.over_ceiling:
        yield _over_ceiling(account, "info", _("On what is paid so far, the ceiling is passed by {amount}"))


def _over_ceiling(sheet: SubsidySheet, tone: str, said: str) -> Caution:
    shown = partial(sum_text, currency=sheet.row.currency)
    why = _(
        "For a cost of {cost}, {funder} pays {most} at most.",
        cost=shown(sheet.cost),
        funder=sheet.row.funder,
        most=shown(sheet.ceiling),
    )
    return Caution(tone, said.format(amount=shown(sheet.over_ceiling)), why)


def cautions(sheet: SubsidySheet) -> Iterator[Caution]:
    """What the figures and the dates of a subsidy ask to see to, the gravest first."""
    row, vote, shown = sheet.row, sheet.vote, partial(sum_text, currency=sheet.row.currency)
    if row.refusal:
        yield Caution("neutral", _("Refused by the funder: {reason}", reason=row.refusal))
        return
    yield from faults(sheet)
    if row.is_over:
        return
    is_unrendered = row.granted and not row.step(StepKind.REPORT).done_on
    if is_unrendered and vote and not vote.is_approved and (late := days_too_late(vote.held_on, row.report_due_on)):
        yield Caution(
            "warn",
            ngettext(
                "The assembly is {count} day too late: tell {funder}",
                "The assembly is {count} days too late: tell {funder}",
                late,
                funder=row.funder,
            ),
        )
    for other in sheet.unrendered if row.current is StepKind.REQUEST else ():
        yield Caution(
            "warn",
            _("First render the account of “{title}”", title=other.title),
            _("It is due before any new request to the same funder."),
        )
    doubt = "" if row.currency == EUR else _(_CONVERTED)
    if row.granted and row.needs_convention and not row.step(StepKind.CONVENTION).done_on:
        most = shown(figures.threshold(figures.CONVENTION, row.currency))
        yield Caution(
            "warn", _("Above {amount} a year from one funder, a written convention is needed", amount=most), doubt
        )
    if sheet.de_minimis > (limit := figures.threshold(figures.DE_MINIMIS, row.currency)):
        yield Caution(
            "warn",
            _(
                "{amount} of de minimis aid over three years, where the ceiling is {most}",
                amount=shown(sheet.de_minimis),
                most=shown(limit),
            ),
            doubt,
        )


def total_sentences(year: YearTotal, currency: Currency) -> tuple[str, ...]:
    """What came in a year, then what the thresholds that it passes ask for."""
    most = sum_text(figures.threshold(figures.AUDITOR, currency), currency)
    said = [_("{amount} of subsidies in {year}", amount=sum_text(year.received, currency), year=year.label)]
    if year.needs_auditor:
        said.append(_("Above {amount}, an auditor is needed.", amount=most))
    if year.tells_salaries:
        said.append(_("The accounts tell the pay of the three highest executives."))
    if len(said) > 1 and currency != EUR:
        said.append(_(_CONVERTED))
    if year.loose:
        said.append(
            _("Not counted: {amount} of grants at the bank, tied to no subsidy.", amount=sum_text(year.loose, currency))
        )
    return tuple(said)


def proposed_story(sheet: SubsidySheet, activity: Activity) -> str:
    """A first text from the figures of the year and of the action; what was done is for her to say."""
    row, said = sheet.row, []
    if activity.events:
        said.append(
            _(
                "In {year}, the association brought {members} members together in {events} events: "
                "{participations} participations.",
                year=activity.label,
                members=formats.number(activity.members),
                events=formats.number(activity.events),
                participations=formats.number(activity.participations),
            )
        )
    if sheet.kept:
        cost = _("The action cost {kept}, for {planned} planned.") if sheet.planned else _("The action cost {kept}.")
        said.append(cost.format(kept=sum_text(sheet.kept, row.currency), planned=sum_text(sheet.planned, row.currency)))
    return " ".join(said)
