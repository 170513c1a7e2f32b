"""The benchmarks run and answer as scripts expect; how fast anything is, is never asserted here."""

from __future__ import annotations

import csv
import json
import subprocess
import sys
from pathlib import Path

import pytest

from benchmarks import samples
from benchmarks.__main__ import NAMES, line, main
from benchmarks.measure import Bench, NotMeasured, Result
from benchmarks.papers import against_typst

ROOT = Path(__file__).resolve().parents[2]
KEYS = {"name", "value", "unit", "baseline", "ratio", "target"}


def test_a_short_run_answers_with_the_promised_keys() -> None:
    done = subprocess.run(
        [sys.executable, "-m", "benchmarks", "--short", "--json", "search"],
        cwd=ROOT,
        capture_output=True,
        text=True,
        encoding="utf-8",
        check=False,
    )
    assert done.returncode == 0, done.stderr
    (result,) = json.loads(done.stdout)
    assert result.keys() >= KEYS
    assert result["ratio"] == pytest.approx(result["baseline"] / result["value"], rel=0.01)


def test_an_unknown_name_is_a_wrong_use() -> None:
    with pytest.raises(SystemExit) as stopped:
        main(["no-such-benchmark"])
    assert stopped.value.code == 2


def test_a_crash_is_told_by_the_exit_code(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    def crash(name: str, bench: Bench) -> tuple[Result, ...]:
        raise RuntimeError("no ink")

    monkeypatch.setattr("benchmarks.__main__.run", crash)
    assert main(["cards"]) == 1
    assert "no ink" in capsys.readouterr().err


def test_a_rival_that_is_missing_is_told_and_is_no_failure(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("shutil.which", lambda _name: None)
    with pytest.raises(NotMeasured, match="conda-forge"):
        against_typst(Bench(folder=Path(), is_short=True), "cards", members=1, target=1)
    assert main(["cards", "--json"]) == 0
    told = capsys.readouterr()
    assert json.loads(told.out) == []
    assert "not measured: typst is missing" in told.err


def test_a_promise_missed_is_marked_and_is_no_failure() -> None:
    def of(ratio: float) -> Result:
        return Result(name="cards", value=1.0, unit="s", baseline=ratio, ratio=ratio, target=15)

    assert line(of(15)).startswith("✓")
    assert line(of(14.9)).startswith("✗")


def test_every_promise_has_its_module() -> None:
    modules = {path.stem for path in (ROOT / "benchmarks").glob("*.py")}
    assert {name if name != "import" else "import_rows" for name in NAMES} <= modules


def test_the_rows_to_import_are_told_right_by_both_sides(tmp_path: Path) -> None:
    from benchmarks.baselines import imports
    from secretariat.base.identifiers import check_iban, check_siret

    file = tmp_path / "members.csv"
    samples.write_members_csv(file, 120)
    with file.open(encoding="utf-8-sig", newline="") as stream:
        rows = list(csv.DictReader(stream, delimiter=";"))
    assert len(rows) == 120
    for row in rows:
        assert check_siret(row["SIRET"]) == row["SIRET"] == imports._siret(row["SIRET"])
        assert check_iban(row["IBAN"]) == row["IBAN"] == imports._iban(row["IBAN"])


@pytest.mark.skipif(not Path("/proc/self/status").exists(), reason="only Linux hands a peak down")
def test_the_peak_of_a_child_is_not_that_of_its_parent() -> None:
    """Two mailings of different sizes both « held 247 MiB at most »: the size of the process that measured them."""
    ballast = b"x" * 300 * 2**20
    asked = [sys.executable, "-c", "from benchmarks.measure import peak_mib; print(peak_mib())"]
    told = subprocess.run(asked, capture_output=True, check=True, cwd=ROOT)
    assert float(told.stdout) < len(ballast) / 2**20
