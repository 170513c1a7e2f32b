"""The command on charters and manifestos."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path

from tests.cli.conftest import Run


def test_the_charter_of_the_demonstration_is_counted_asked_and_published(run: Run, demo: Path, tmp_path: Path) -> None:
    """TV-NET-09"""
    pledges = partial(run, "--db", demo, "pledges")
    charter, _manifesto = json.loads(pledges("--json").out)
    assert [charter[key] for key in ("members", "signed", "outdated", "unsigned", "to_ask")] == [184, 121, 40, 23, 63]
    assert "121 signataires sur 184" in " ".join(pledges().out.split())
    to_ask = [each["number"] for each in json.loads(pledges("show", "charte", "--to-ask", "--json").out)["lines"]]
    assert json.loads(pledges("sign", "charte", *to_ask[:3], "--publish", "--json").out)["signed"] == 124
    assert json.loads(pledges("withdraw", "charte", to_ask[0], "--json").out)["withdrawn"] == 1
    assert "pas de signature" in pledges("withdraw", "charte", to_ask[0]).err
    assert "--dry-run" in pledges("ask", "charte").err
    assert [
        each["number"] for each in json.loads(pledges("ask", "charte", tmp_path / "a.pdf", "--json").out)
    ] == to_ask[3:]
    assert json.loads(pledges("ask", "charte", "--dry-run", "--json").out) == []
    for paper, *numbers in (("wall",), ("sheet", to_ask[5]), ("certificate", to_ask[1])):
        assert pledges(paper, "charte", tmp_path / f"{paper}.pdf", *numbers).code == 0
        assert (tmp_path / f"{paper}.pdf").read_bytes().startswith(b"%PDF")
    assert pledges("export", "charte", tmp_path / "site.json").code == 0
    assert json.loads((tmp_path / "site.json").read_bytes())["count"] == 123


def test_a_text_is_added_signed_by_a_stranger_corrected_and_given_a_version(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    pledges, file = partial(run, "--db", demo, "pledges"), tmp_path / "texte.txt"
    file.write_text("Nous demandons un train.", encoding="utf-8")
    assert pledges("add", "Appel du rail", file, "--kind", "manifesto").code == 0
    assert json.loads(pledges("sign", "rail", "--name", "Club du Port", "--json").out)["signatories"] == 1
    file.write_text("Nous demandons deux trains.", encoding="utf-8")
    for options, expected in ((["--correction"], (1, 1)), ([], (2, 0))):
        told = json.loads(pledges("version", "rail", file, *options, "--json").out)
        assert (told["version"], told["signatories"]) == expected
        file.write_text("Nous demandons trois trains.", encoding="utf-8")
    assert "Version périmée" in pledges("show", "rail").out
    file.write_bytes("é".encode("latin-1"))
    assert "UTF-8" in pledges("version", "rail", file).err
    assert "plusieurs" in pledges("show", "e").err
    assert "une seule" in pledges("sign", "rail", "0001", "0002", "--signer", "Léa").err
