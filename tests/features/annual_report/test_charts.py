"""Test which charts a report's figures give."""

from datetime import date

from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.annual_report.charts import build_charts
from secretariat.features.annual_report.rows import AnnualReport, IndicatorFigure
from secretariat.features.annual_report.rules import ReportCard
from secretariat.features.ledger.rules.periods import AccountingPeriod


def build_report(values: dict[str, int]) -> AnnualReport:
    return AnnualReport(
        year=2026,
        label="2026",
        span=AccountingPeriod.from_months(date(2026, 1, 1), 12),
        is_whole=True,
        compared_year=2025,
        compared_label="2025",
        currency="EUR",
        has_provinces=False,
        figures=tuple(IndicatorFigure(key=key, name=key, value=value) for key, value in values.items()),
    )


def test_the_smallest_sources_of_income_are_added_up_in_one_bar() -> None:
    chart = build_charts(build_report({f"source:{rank}": (13 - rank) * 100_00 for rank in range(1, 13)}))[
        ReportCard.INCOME
    ]

    rows = [collapse_spaces(" ".join(row)) for row in chart.list_rows()]
    assert rows[-2:] == ["source:9 400,00 €", "Autres 600,00 €"]
    assert sum(chart.series[0].lengths) == 7800_00


def test_a_chart_with_fewer_than_two_bars_of_known_figures_is_left_out() -> None:
    values = {"year:2025": 0, "year:2026": 8, "size:1": 3, "size:unknown": 5, "source:1": 900_00, "source:2": -5_00}
    assert build_charts(build_report(values)) == {}


def test_a_report_frozen_without_age_brackets_charts_minors_and_adults() -> None:
    ages = {"age:minor": 3, "age:adult": 5}
    assert list(build_charts(build_report(ages))) == [ReportCard.AGES]
    assert list(build_charts(build_report(ages | {"age_band:6": 3, "age_band:26": 5}))) == [ReportCard.AGE_BANDS]
