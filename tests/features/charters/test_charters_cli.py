"""The command on charters and manifestos."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path

from tests.helpers.cli.runner import Run


def test_the_charter_of_the_demonstration_is_counted_asked_and_published(run: Run, demo: Path, tmp_path: Path) -> None:
    charters = partial(run, "--db", demo, "pledges")
    charter, _manifesto = json.loads(charters("--json").out)
    assert [charter[key] for key in ("members", "signed", "outdated", "unsigned", "to_ask")] == [184, 121, 40, 23, 63]
    assert "121 signataires sur 184" in " ".join(charters().out.split())
    to_ask = [row["number"] for row in json.loads(charters("show", "charte", "--to-ask", "--json").out)["lines"]]
    assert json.loads(charters("sign", "charte", *to_ask[:3], "--publish", "--json").out)["signed"] == 124
    assert json.loads(charters("withdraw", "charte", to_ask[0], "--json").out)["withdrawn"] == 1
    assert "pas de signature" in charters("withdraw", "charte", to_ask[0]).err
    assert "--dry-run" in charters("ask", "charte").err
    assert [row["number"] for row in json.loads(charters("ask", "charte", tmp_path / "a.pdf", "--json").out)] == to_ask[
        3:
    ]
    assert json.loads(charters("ask", "charte", "--dry-run", "--json").out) == []
    for document, *numbers in (("wall",), ("sheet", to_ask[5]), ("certificate", to_ask[1])):
        assert charters(document, "charte", tmp_path / f"{document}.pdf", *numbers).code == 0
        assert (tmp_path / f"{document}.pdf").read_bytes().startswith(b"%PDF")
    assert charters("export", "charte", tmp_path / "site.json").code == 0
    assert json.loads((tmp_path / "site.json").read_bytes())["count"] == 123


def test_a_text_is_added_signed_by_a_stranger_corrected_and_given_a_version(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    charters = partial(run, "--db", demo, "pledges")
    file = tmp_path / "texte.txt"
    file.write_text("Nous demandons un train.", encoding="utf-8")
    assert charters("add", "Appel du rail", file, "--kind", "manifesto").code == 0
    assert json.loads(charters("sign", "rail", "--name", "Club du Port", "--json").out)["signatories"] == 1
    file.write_text("Nous demandons deux trains.", encoding="utf-8")
    for options, expected in ((["--correction"], (1, 1)), ([], (2, 0))):
        output = json.loads(charters("version", "rail", file, *options, "--json").out)
        assert (output["version"], output["signatories"]) == expected
        file.write_text("Nous demandons trois trains.", encoding="utf-8")
    assert "Ancienne version" in charters("show", "rail").out
    file.write_bytes("é".encode("latin-1"))
    assert "UTF-8" in charters("version", "rail", file).err
    assert "plusieurs" in charters("show", "e").err
    assert "une seule" in charters("sign", "rail", "0001", "0002", "--signer", "Léa").err
