"""Check the output and exit code of the benchmarks. No speed is asserted here."""

from __future__ import annotations

import csv
import json
import re
from pathlib import Path

import pytest
from schwifty import IBAN
from stdnum.fr import siret

from benchmarks.__main__ import main
from benchmarks.command_costs import Cost
from benchmarks.data import make_members_csv
from benchmarks.rows import ROWS
from benchmarks.runner import ROOT, Figure, Runner
from benchmarks.sweep import list_flags
from secretariat.core.catalogues import compiled_name
from secretariat.core.identifier_validation import check_iban, check_siret


@pytest.mark.release
def test_a_short_run_prints_our_time_divided_by_the_baseline(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["--short", "--json", "import"]) == 0
    (result,) = json.loads(capsys.readouterr().out)
    assert result["name"] == "import"
    assert result["ratio"] == pytest.approx(result["seconds"] / result["baseline_seconds"])
    assert result["kept"] is (result["ratio"] <= result["target"])


def test_an_unknown_name_is_a_usage_error() -> None:
    with pytest.raises(SystemExit) as stopped:
        main(["no-such-benchmark"])
    assert stopped.value.code == 2


def test_crashed_benchmark_fails_the_run_and_later_benchmarks_still_run(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setitem(ROWS, "cards", lambda runner: runner.run_module("missing_baseline"))
    monkeypatch.setitem(ROWS, "closing", lambda _runner: [Figure([(1, 1)], target=1)])

    assert main(["cards", "closing"]) == 1
    output = capsys.readouterr()
    assert "No module named missing_baseline" in output.err
    assert output.out.startswith("closing")


def test_a_missed_target_is_marked_and_does_not_fail_the_run(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    figures = [Figure([(1, 2)], target=0.5), Figure([(1.01, 2)], target=0.5)]
    monkeypatch.setitem(ROWS, "cards", lambda _runner: figures)

    assert main(["cards"]) == 0
    at_target, above_target = capsys.readouterr().out.splitlines()
    assert "kept" in at_target
    assert "MISSED" in above_target


def test_a_figure_is_the_median_of_five_paired_ratios_with_their_spread(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    # Ours and the baseline alternate. Dividing the two medians would give 3.
    next_time = iter([2, 1, 3, 2, 6, 3, 8, 2, 9, 5]).__next__
    monkeypatch.setitem(ROWS, "cards", lambda runner: [Figure(runner.compare(next_time, next_time), target=None)])

    assert main(["cards"]) == 0
    line = " ".join(capsys.readouterr().out.split())
    assert line == "cards 2.00 (1.50 to 4.00) no target 6000.00 ms against 2000.00 ms"


def test_a_run_compiles_an_edited_catalogue(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    source = b'msgid "Yes"\nmsgstr "Oui"\n'
    locale = tmp_path / "resources" / "locale"
    locale.mkdir(parents=True)
    (locale / "fr.po").write_bytes(source)
    (locale / compiled_name("fr", b"before the edit")).touch()
    monkeypatch.setattr("benchmarks.__main__.ROOT", tmp_path)
    monkeypatch.setitem(ROWS, "cards", lambda _runner: [])

    assert main(["cards"]) == 0
    assert (locale / compiled_name("fr", source)).exists()


def test_documentation_lists_exactly_the_benchmarks_that_run() -> None:
    page = (ROOT / "docs" / "performance.md").read_text(encoding="utf-8")
    assert set(re.findall(r"^\| `(\w+)`", page, re.MULTILINE)) == set(ROWS)


def test_generated_identifiers_are_valid_for_the_program_and_the_baseline(tmp_path: Path) -> None:
    file = make_members_csv(Runner(tmp_path, is_short=True), 120)
    with file.open(encoding="utf-8-sig", newline="") as stream:
        rows = list(csv.DictReader(stream, delimiter=";"))

    assert len(rows) == 120
    for row in rows:
        assert check_siret(row["SIRET"]) == row["SIRET"] == siret.validate(row["SIRET"])
        assert check_iban(row["IBAN"]) == row["IBAN"] == str(IBAN(row["IBAN"], validate_bban=True))


@pytest.mark.parametrize(
    ("seconds", "repeats", "flags"),
    [(9, 5, []), (11, 5, ["GROWS"]), (21, 5, ["SLOW", "GROWS"]), (9, 2000, ["REPEATS"])],
)
def test_the_sweep_flags_what_misses_a_target(seconds: float, repeats: int, flags: list[str]) -> None:
    small = Cost(seconds=1, statements=50, repeats=5)
    large = Cost(seconds=seconds, statements=45 + repeats, repeats=repeats)
    assert list_flags({200: small, 2000: large}) == flags


@pytest.mark.parametrize(
    ("answer", "freeze", "flags"), [(0.09, 0.19, []), (0.11, 0.19, ["LATE"]), (None, 0.2, ["FREEZES"])]
)
def test_the_sweep_judges_an_answer_at_the_usual_size_and_a_freeze_at_any(
    answer: float | None, freeze: float, flags: list[str]
) -> None:
    small = Cost(seconds=1, statements=50, repeats=5, answer=answer, freeze=0.01)
    large = Cost(seconds=2, statements=50, repeats=5, answer=0.5, freeze=freeze)
    assert list_flags({200: small, 2000: large}) == flags
