"""Test that a report finalised with 1.2.0 shows all of its figures, even those that are no longer counted."""

from __future__ import annotations

import json
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Any

import docx
import pytest
from python_calamine import CalamineWorkbook

from secretariat.features.annual_report.hookspecs import REPORT_FIGURES
from secretariat.features.annual_report.indicators import get_indicator_key
from tests.helpers.cli.runner import Run
from tests.helpers.stored_formats import unpack_stored_file
from tests.helpers.version_1_2_0 import load_finalised_report, unpack_file

pytestmark = pytest.mark.upgrade

REPORT = ("report", "--year", "2025")


def list_figures(report: dict[str, Any]) -> list[tuple[object, ...]]:
    fields = ("card", "label", "unit", "value", "before", "aside")
    return [(key, *(figure[field] for field in fields)) for key, figure in report["figures"].items()]


def test_finalised_report_keeps_its_figures_after_the_upgrade(run: Run, tmp_path: Path) -> None:
    expected = load_finalised_report()
    workbook = tmp_path / "report.xlsx"

    result = run("--db", unpack_file("cluster", tmp_path), *REPORT, "--json", "--xlsx", workbook)

    assert result.code == 0, result.err
    report = json.loads(result.out)
    assert list_figures(report) == list_figures(expected)
    assert report["sentences"] == expected["sentences"]

    optional_keys = {key for contribution in REPORT_FIGURES.all() for key in contribution.indicators}
    # Version 1.2.0 divided the grants received by the income earned.
    assert [key for key in report["changed_since"] if get_indicator_key(key) in optional_keys] == ["grant_share"]

    sheets = CalamineWorkbook.from_path(workbook)
    exported_labels = {row[0] for name in sheets.sheet_names for row in sheets.get_sheet_by_name(name).to_python()}
    assert {figure["label"] for figure in expected["figures"].values()} <= exported_labels


def test_retired_figure_is_shown_without_details_and_is_not_called_changed(run: Run, tmp_path: Path) -> None:
    file = unpack_file(
        "cluster",
        tmp_path,
        "INSERT INTO report_figure (report_id, key, name, value, version) "
        "SELECT id, 'aids', '', 123400, 1 FROM report WHERE year = 2025",
    )

    report = json.loads(run("--db", file, *REPORT, "--json").out)
    details = run("--db", file, *REPORT, "--lines", "aids")

    assert report["figures"]["aids"]["value"] == "1234.00"
    assert "aids" not in report["changed_since"]
    assert details.code != 0
    assert "plus disponible" in details.err


def test_the_captioned_photo_of_a_chapter_is_printed_after_the_upgrade(run: Run, tmp_path: Path) -> None:
    file = unpack_stored_file("cluster-0096", tmp_path)
    with closing(sqlite3.connect(file)) as connection:
        (caption,) = connection.execute("SELECT caption FROM report_photo").fetchone()

    result = run("--db", file, "report", "--year", "2026", "--docx", tmp_path / "report.docx")

    assert result.code == 0, result.err
    document = docx.Document(str(tmp_path / "report.docx"))
    assert caption in document.element.xpath("//wp:docPr/@descr")
    assert caption in [paragraph.text for paragraph in document.paragraphs]
