"""Build the general meeting handout on a dues scale: amounts, forecast and examples, without member names."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NOTHING, format_date, format_money
from secretariat.core.money import Currency, round_half_up
from secretariat.features.dues.commands import SaveScale
from secretariat.features.dues.rules import Prorata, prorate_dues
from secretariat.features.dues.rules.income_forecast import Forecast
from secretariat.features.dues.rules.reductions import ReductionKind, apply_discount
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow, format_bracket
from secretariat.features.dues.text.income_forecast import (
    PRORATA_LABELS,
    build_forecast_table,
    format_amount_change,
    format_change_counts,
    format_forecast_comparison,
    format_forecast_exclusions,
)
from secretariat.pdf.letter_content import LetterTable
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.letterhead_document_with_tables import TableDocument


def build_scale_handout(
    head: Letterhead, scale: SaveScale, forecast: Forecast, currency: Currency, on: date, vote: str
) -> TableDocument:
    """Build the document presenting a dues scale and its income forecast to a general meeting.

    Args:
        on: Date of the membership data used in the forecast.
        vote: Text giving the status of the vote on the scale.
    """
    titles, *lines, total = build_forecast_table(forecast, currency.code)
    income_table = LetterTable(
        title=_("Expected income"),
        titles=titles,
        rows=tuple(lines),
        total=total,
        figures=frozenset(range(1, len(titles))),
    )
    examples = LetterTable(
        title=_("Examples"),
        titles=(_("For"), _("Amount")),
        figures=frozenset({1}),
        rows=tuple(_iter_examples(scale, forecast, currency)),
    )
    comparison = f"{format_amount_change(forecast.total.change, currency.code)} {format_forecast_comparison(forecast)}"
    return TableDocument(
        letterhead=head,
        title=scale.name,
        facts=tuple(
            filter(
                None,
                (
                    " · ".join(filter(None, (_("In force from {day}", day=format_date(scale.effective_on)), vote))),
                    _("Dues for members who join during the year: {how}", how=_(PRORATA_LABELS[scale.prorata]).lower()),
                ),
            )
        ),
        tables=(
            _build_amounts_table(forecast, currency),
            *_build_reduction_tables(forecast, currency),
            income_table,
            *[examples] * bool(examples.rows),
        ),
        closing=(
            *(
                [
                    _(
                        "In all: {change}. Members: {shares}.",
                        change=comparison,
                        shares=", ".join(format_change_counts(forecast)),
                    )
                ]
                if forecast.former
                else []
            ),
            _("Computed for a whole year, from the members’ records on {day}.", day=format_date(on)),
            *format_forecast_exclusions(forecast),
            *_format_undated_notes(forecast),
        ),
    )


def _format_undated_notes(forecast: Forecast) -> Iterator[str]:
    if forecast.undated and any(
        rule.is_applied and rule.kind is ReductionKind.YOUNG for rule in forecast.tariff.reductions
    ):
        yield ngettext(
            "The founding date of {count} member is missing, so it gets no start-up reduction.",
            "The founding dates of {count} members are missing, so they get no start-up reduction.",
            forecast.undated,
        )


def _format_line_name(line: ScaleLineRow) -> str:
    if line.is_flat:
        return line.category
    if line.to_headcount is None:
        return _("{category}, {count} employees and more", category=line.category, count=line.from_headcount)
    return _("{category}, {bracket} employees", category=line.category, bracket=format_bracket(line.bracket))


def _build_amounts_table(forecast: Forecast, currency: Currency) -> LetterTable:
    def format_former_amount(line: ScaleLineRow) -> tuple[str, ...]:
        """Return the cell with the previous scale's amount for the lowest headcount of the bracket."""
        if forecast.former is None:
            return ()
        category_lines = (former for former in forecast.former.lines if former.category_id == line.category_id)
        lower_lines = [former for former in category_lines if former.from_headcount <= line.from_headcount]
        return (format_money(lower_lines[-1].amount, currency) if lower_lines else NOTHING,)

    titles = (_("Category"), _("Members"), *(tariff.label for tariff in (forecast.former, forecast.tariff) if tariff))
    return LetterTable(
        title=_("Yearly dues"),
        titles=titles,
        figures=frozenset(range(1, len(titles))),
        rows=tuple(
            (
                _format_line_name(line),
                str(effect.count or NOTHING),
                *format_former_amount(line),
                format_money(line.amount, currency),
            )
            for line, effect in zip(forecast.tariff.lines, forecast.lines, strict=True)
        ),
    )


def _build_reduction_tables(forecast: Forecast, currency: Currency) -> Iterator[LetterTable]:
    rows = tuple(
        (rule.name, str(effect.count or NOTHING), format_money(effect.after or None, currency))
        for rule, effect in zip(forecast.tariff.reductions, forecast.rules, strict=True)
        if rule.is_applied
    )
    if rows:
        titles = (_("Only the largest reduction applies"), _("Members"), forecast.tariff.label)
        yield LetterTable(title=_("Reductions"), titles=titles, rows=rows, figures=frozenset({1, 2}))


def _iter_examples(scale: SaveScale, forecast: Forecast, currency: Currency) -> Iterator[tuple[str, str]]:
    """Yield (label, amount) examples for the most common line: full, best reduction, mid-year joining."""
    paying = [(effect.count, line) for line, effect in zip(scale.lines, forecast.lines, strict=True) if line.amount]
    if not paying:
        return
    line = max(paying, key=lambda pair: pair[0])[1]
    staff = ngettext("{count} employee", "{count} employees", line.to_headcount or line.from_headcount)
    label = line.category if line.is_flat else f"{line.category}, {staff}"
    yield label, format_money(line.amount, currency)
    if rule := max(
        (reduction for reduction in scale.reductions if reduction.is_applied),
        key=lambda reduction: reduction.percent,
        default=None,
    ):
        yield (
            f"{label} · {rule.name}",
            format_money(round_half_up(apply_discount(line.amount, rule.percent), currency), currency),
        )
    if scale.prorata is not Prorata.NONE:
        first = forecast.tariff.starts_on
        joined, last = add_months(first, 6), date.fromordinal(add_months(first, 12).toordinal() - 1)
        amount = prorate_dues(line.amount, scale.prorata, joined, first, last, currency)
        yield _("{who} · joins on {day}", who=label, day=format_date(joined)), format_money(amount, currency)
