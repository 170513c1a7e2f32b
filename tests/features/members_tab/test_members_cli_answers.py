"""Test ``members import --value`` and ``members export --with-former``."""

from __future__ import annotations

from pathlib import Path

from tests.helpers.cli.runner import Run


def test_an_unknown_value_is_answered_and_former_members_are_exported_on_request(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "a.secretariat"
    source = tmp_path / "liste.csv"
    target = tmp_path / "export.csv"
    run("new", file, "--name", "Club")
    source.write_text("Nom;Prénom;Décédé\nAubert;Alice;non\nCaron;Chloé;non\nFaure;Fanny;hélas", encoding="utf-8")

    assert '--value "3:hélas=' in run("--db", file, "members", "import", source).err
    assert "--value" not in run("--db", file, "members", "import", source, "--value", "3:hélas=deceased").err

    for options, is_exported in (((), False), (("--with-former",), True)):
        run("--db", file, "members", "export", target, *options)
        assert ("Faure" in target.read_text(encoding="utf-8")) is is_exported
