"""Test the key figures that are typed for the years before the file began."""

from __future__ import annotations

import io
from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.annual_report.commands import SaveTypedFigures
from secretariat.features.annual_report.rules import ReportCard
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.report_sample import add_event, build_attendee, create_with_members

pytestmark = pytest.mark.both_databases


@pytest.fixture(autouse=True)
def _file_begun_in_2026(app: Application) -> None:
    create_with_members(app, {}, {}, {}, entered_on=date(2026, 10, 1))
    add_event(app, date(2026, 11, 5), [build_attendee("Ana")])
    add_event(app, date(2027, 2, 5), [build_attendee("Ana")])


def type_figures(app: Application, year: int, **values: int | None) -> None:
    app.annual_report.save_typed_figures(SaveTypedFigures(values={(year, key): value for key, value in values.items()}))


def read_pdf(app: Application, year: int) -> str:
    pdf = io.BytesIO()
    app.annual_report.write_pdf(app.annual_report.report(year), pdf)
    return collapse_spaces(extract_pdf_text(pdf.getvalue()))


def test_typed_figures_are_compared_with_and_marked(app: Application) -> None:
    type_figures(app, 2025, members=2, events=4)
    type_figures(app, 2023, members=1)
    type_figures(app, 2021, members=9)

    text = read_pdf(app, 2026)
    assert "Adhérents 3 2* en 2025 (+ 50 %)" in text
    assert "Événements tenus 1 4* en 2025" in text
    assert "Année 2023 2025 2026 Adhérents 1* 2* 3" in text
    assert text.count("* Chiffre saisi à la main") == 2


def test_a_year_before_the_file_has_a_report_of_its_typed_figures(app: Application) -> None:
    assert app.annual_report.report(2025).figures == ()
    type_figures(app, 2025, members=2, income=1200_00, expenses=1500_00)

    report = app.annual_report.report(2025)
    assert {figure.key: figure.value for figure in report.figures if figure.is_typed} == {
        "members": 2,
        "income": 1200_00,
        "expenses": 1500_00,
        "result": -300_00,
    }
    assert "Résultat −300,00 €*" in read_pdf(app, 2025)


def test_a_typed_total_replaces_a_partial_count_and_its_breakdowns_until_it_is_removed(app: Application) -> None:
    counted = app.annual_report.report(2026)
    assert counted.get_card_figures(ReportCard.KINDS)

    type_figures(app, 2026, events=30)
    report = app.annual_report.report(2026)
    assert (report.value("events"), report.value("members")) == (30, 3)
    assert report.get_card_figures(ReportCard.KINDS) == ()

    type_figures(app, 2026, events=None)
    assert app.annual_report.report(2026) == counted


def test_a_part_of_a_year_is_not_compared_with_the_typed_events_of_a_whole_one(app: Application) -> None:
    type_figures(app, 2026, members=5, events=30)
    figures = app.annual_report.report(2027).get_card_figures(ReportCard.HEAD)
    assert {figure.key: figure.before for figure in figures if figure.is_before_typed} == {"members": 5}


def test_a_frozen_report_keeps_its_typed_figures_and_their_marks(app: Application) -> None:
    type_figures(app, 2025, members=2)
    app.annual_report.freeze(2026)
    frozen = read_pdf(app, 2026)
    assert "2* en 2025" in frozen

    type_figures(app, 2025, members=7)
    assert read_pdf(app, 2026) == frozen


@pytest.mark.parametrize(("year", "value", "reason"), [(2027, 5, "automatiquement"), (2025, -1, "négatif")])
def test_a_counted_year_or_a_negative_figure_is_refused(app: Application, year: int, value: int, reason: str) -> None:
    with pytest.raises(UserError, match=reason):
        type_figures(app, year, members=value)
