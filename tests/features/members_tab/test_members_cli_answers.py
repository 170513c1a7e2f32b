"""Test ``members import --value`` and ``members export --with-former``."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run


@pytest.fixture
def file(run: Run, tmp_path: Path) -> Path:
    path = tmp_path / "a.secretariat"
    run("new", path, "--name", "Club")
    return path


@pytest.fixture
def source(tmp_path: Path) -> Path:
    """Write a list whose third column has the unknown value « hélas »."""
    path = tmp_path / "liste.csv"
    path.write_text("Nom;Prénom;Décédé\nAubert;Alice;non\nCaron;Chloé;non\nFaure;Fanny;hélas", encoding="utf-8")
    return path


def test_an_unknown_value_is_asked_about_until_it_is_answered(run: Run, file: Path, source: Path) -> None:
    assert '--value "3:hélas=' in run("--db", file, "members", "import", source).err
    assert "--value" not in run("--db", file, "members", "import", source, "--value", "3:hélas=deceased").err


@pytest.mark.release
def test_former_members_are_exported_only_on_request(run: Run, file: Path, source: Path, tmp_path: Path) -> None:
    target = tmp_path / "export.csv"
    run("--db", file, "members", "import", source)
    run("--db", file, "members", "import", source, "--value", "3:hélas=deceased")

    run("--db", file, "members", "export", target)
    assert "Faure" not in target.read_text(encoding="utf-8")

    run("--db", file, "members", "export", target, "--with-former")
    assert "Faure" in target.read_text(encoding="utf-8")
