"""Format the rules for late joiners and the expected total of a dues scale."""

from __future__ import annotations

from collections.abc import Mapping

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_money, format_short_day_month
from secretariat.features.dues.rows.scales import ExpectedTotal, ScaleRow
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


def format_expected_total(total: ExpectedTotal) -> str:
    return ngettext(
        "Expected total: {amount} for {count} member",
        "Expected total: {amount} for {count} members",
        total.count,
        amount=format_money(total.amount, total.currency),
    )


def format_unpriced_count(total: ExpectedTotal) -> str:
    """Say how many members the expected total leaves out; empty if it counts all."""
    if not total.unpriced_count:
        return ""
    return ngettext(
        "{count} member is not counted: its rate or its {measure} is missing.",
        "{count} members are not counted: their rate or their {measure} is missing.",
        total.unpriced_count,
        measure=total.measure.noun,
    )
