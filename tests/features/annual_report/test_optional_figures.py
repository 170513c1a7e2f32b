"""Test the figures of optional features in the demonstration's reports, when they are off or not installed."""

from __future__ import annotations

import io
from collections.abc import Iterator
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.registry import list_optional_features
from secretariat.core.workstation_settings import Settings
from secretariat.features.annual_report.indicators import get_indicator_key
from secretariat.features.annual_report.models import ReportFigure
from secretariat.features.annual_report.rows import AnnualReport
from secretariat.features.projects.models import Project
from tests.helpers.proofreading import extract_pdf_text

CONTRIBUTED = {
    "volunteering": {"hours", "worth"},
    "newsletter": {"letters"},
    "projects": {"labelled"},
    "charters": {"signatories"},
    "press": {"press", "press_messages"},
    "grants": {"subsidies", "grant_share", "funder"},
}


@pytest.fixture
def app(demo: Path) -> Iterator[Application]:
    application = bootstrap.open_association(demo, Settings())
    yield application
    application.close_without_backup()


def list_keys(report: AnnualReport) -> set[str]:
    return {get_indicator_key(figure.key) for figure in report.figures}


def switch_all_off(app: Application) -> None:
    for feature in list_optional_features():
        app.association.set_feature_enabled(feature.name, False)


def read_pdf(app: Application, report: AnnualReport) -> str:
    pdf = io.BytesIO()
    app.annual_report.write_pdf(report, pdf)
    return " ".join(extract_pdf_text(pdf.getvalue()).split()).lower()


def open_draft(app: Application) -> int:
    """Return the year being reported on, after making sure that its latest version is a draft."""
    year = app.annual_report.reporting_year()
    if app.annual_report.report(year).frozen_on:
        app.annual_report.start_new_version(year)
    return year


def test_switching_a_feature_off_removes_only_its_own_figures_from_a_draft(app: Application) -> None:
    year = open_draft(app)
    for feature, keys in CONTRIBUTED.items():
        before = app.annual_report.report(year)
        assert list_keys(before) & keys, feature
        app.association.set_feature_enabled(feature, False)
        others = tuple(figure for figure in before.figures if get_indicator_key(figure.key) not in keys)
        assert app.annual_report.report(year).figures == others

    printed = read_pdf(app, app.annual_report.report(year))
    # The accounts still have their category « Subventions ».
    words = (
        "subventions reçues",
        "subventions encaissées",
        "des subventions",
        "bénévol",
        "labellis",
        "signataire",
        "articles",
    )
    assert [word for word in words if word in printed] == []


def test_a_frozen_report_keeps_the_figures_of_features_switched_off_since(app: Application) -> None:
    year = open_draft(app)
    app.annual_report.freeze(year)
    frozen = app.annual_report.report(year)

    switch_all_off(app)
    detail = app.annual_report.detail(year)
    assert detail.report == frozen
    assert detail.changed == ()
    assert "hours" in list_keys(frozen) - detail.lines.keys()
    assert "subventions encaissées" in read_pdf(app, detail.report)


def test_a_frozen_report_opens_without_the_figure_of_a_feature_that_is_not_installed(app: Application) -> None:
    year = open_draft(app)
    app.annual_report.freeze(year)
    keys = list_keys(app.annual_report.report(year))
    with app.store.write() as unit:
        for figure in unit.session.query(ReportFigure).filter_by(key="signatories"):
            figure.key = "of_a_deleted_feature"

    report = app.annual_report.detail(year).report
    assert list_keys(report) == keys - {"signatories"}
    assert read_pdf(app, report)


def test_the_report_names_labelled_projects_and_no_other(app: Application) -> None:
    year = open_draft(app)
    detail = app.annual_report.detail(year)
    labelled = {line.label for line in detail.lines["labelled"]}
    with app.store.read() as unit:
        titles = set(unit.session.scalars(select(Project.title)))
    printed = read_pdf(app, app.annual_report.report(year))
    assert {title for title in titles if " ".join(title.split()).lower() in printed} == labelled
    assert labelled != titles
