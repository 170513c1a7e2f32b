"""Format the income forecast of a dues scale."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_money, format_short_day_month
from secretariat.features.dues.rows.scales import ScaleRow
from secretariat.features.dues.rules.income_forecast import Forecast
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.rules.settlement import Prorata

PRORATA_LABELS: Mapping[Prorata, str] = {
    Prorata.NONE: N_("Full year, whatever the joining date"),
    Prorata.MONTH: N_("Prorated by month (joining month included)"),
    Prorata.QUARTER: N_("Prorated by quarter (joining quarter included)"),
    Prorata.DAY: N_("Prorated by day"),
}


def list_prorata_options(scale: ScaleRow | None) -> list[tuple[Prorata, str]]:
    """List the rules for late joiners with their labels; a discount from a date only if the scale defines one."""
    options = [(method, _(text)) for method, text in PRORATA_LABELS.items()]
    if scale is not None and scale.late_from is not None:
        day = format_short_day_month(scale.late_from)
        options.append((Prorata.FROM_DATE, _("−{percent}% from {day}", percent=scale.late_percent, day=day)))
    return options


def format_members_count(count: int) -> str:
    return ngettext("{count} member", "{count} members", count)


def format_forecast_total(forecast: Forecast) -> str:
    return ngettext(
        "Expected total: {amount} for {count} member",
        "Expected total: {amount} for {count} members",
        forecast.total.count,
        amount=format_money(forecast.total.amount, forecast.currency),
    )


def format_forecast_exclusions(forecast: Forecast) -> Iterator[str]:
    """Yield one sentence per group of members excluded from the forecast, with the reason."""
    missing_amounts = {
        f"{line.category} {format_bracket(line.bracket)}".strip(): count
        for line, count in zip(forecast.tariff.lines, forecast.line_counts, strict=True)
        if line.amount < 0 and count  # in a ``Tariff``, an amount that is not entered yet is negative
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
