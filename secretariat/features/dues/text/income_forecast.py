"""Format the income forecast of a dues scale, for the screen and the general meeting handout."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal

from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import NOTHING, format_money, format_percent
from secretariat.features.dues.rows.scales_and_headcounts import ForecastDetail
from secretariat.features.dues.rules import Prorata
from secretariat.features.dues.rules.income_forecast import Forecast, ForecastTotal
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.text import format_signed_money

PRORATA_LABELS: Mapping[Prorata, str] = {
    Prorata.NONE: N_("Full year, whatever the joining date"),
    Prorata.MONTH: N_("Prorated by month (joining month included)"),
    Prorata.QUARTER: N_("Prorated by quarter (joining quarter included)"),
    Prorata.DAY: N_("Prorated by day"),
}


def format_members_count(count: int) -> str:
    return ngettext("{count} member", "{count} members", count)


def format_amount_change(change: Decimal, currency: str) -> str:
    """Format a difference as a signed amount, or as « inchangé » if it is zero."""
    return format_signed_money(change, currency) if change else pgettext("amount", "unchanged")


def format_forecast_comparison(forecast: Forecast) -> str:
    """Format the comparison with the previous scale, such as « par rapport à 2027, soit +2,5 % ».

    Empty for a first scale.
    """
    if forecast.former is None:
        return ""
    if not (forecast.total.before and forecast.total.change):
        return _("against {year}", year=forecast.former.label)
    share = forecast.total.change / forecast.total.before
    return _(
        "against {year}, that is {share}", year=forecast.former.label, share="+" * (share > 0) + format_percent(share)
    )


def format_change_counts(forecast: Forecast) -> tuple[str, str, str]:
    """Format how many members would pay more, the same and less."""
    more, same, fewer = forecast.change_counts
    return (
        ngettext("{count} pays more", "{count} pay more", more),
        _("{count} the same", count=same),
        _("{count} less", count=fewer),
    )


def build_forecast_table(forecast: Forecast, currency: str) -> list[tuple[str, ...]]:
    """Build the text rows of the forecast table: header, categories, reductions and total.

    Each row has a label and one amount per year.
    """

    def format_row(name: str, effect: ForecastTotal) -> tuple[str, ...]:
        amounts = (effect.before, effect.after) if forecast.former else (effect.after,)
        return (name, *(format_money(amount, currency) if amount else NOTHING for amount in amounts))

    reductions = forecast.reductions
    return [
        (_("By category"), *(tariff.label for tariff in (forecast.former, forecast.tariff) if tariff)),
        *(format_row(name, effect) for name, effect in forecast.categories.items()),
        *([format_row(_("Reductions"), reductions)] if reductions.before or reductions.after else []),
        format_row(format_members_count(forecast.total.count), forecast.total),
    ]


def format_forecast_basis(detail: ForecastDetail) -> str:
    """Explain why the forecast's previous-year total differs from the amount called; empty if equal."""
    forecast, called = detail.forecast, detail.called_before
    if forecast.former is None or called is None or called == forecast.total.before:
        return ""
    return _(
        "Calculated for a full year with the current members. The total requested for {year} was {amount}.",
        year=forecast.former.label,
        amount=format_money(called, detail.currency),
    )


def format_forecast_exclusions(forecast: Forecast) -> Iterator[str]:
    """Yield one sentence per group of members excluded from the forecast, with the reason."""
    missing_amounts = {
        f"{line.category} {format_bracket(line.bracket)}".strip(): effect.count
        for line, effect in zip(forecast.tariff.lines, forecast.lines, strict=True)
        if line.amount < 0 and effect.count
    }
    for name, count in (*missing_amounts.items(), *forecast.without_line.items()):
        yield ngettext(
            "The member in “{line}” is not counted: the rate is missing.",
            "The {count} members in “{line}” are not counted: the rate is missing.",
            count,
            line=name,
        )
    if count := forecast.without_headcount:
        yield ngettext(
            "{count} member is not counted: its headcount is missing.",
            "{count} members are not counted: their headcount is missing.",
            count,
        )
