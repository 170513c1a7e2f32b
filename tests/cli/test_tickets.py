"""``events import`` on the command line."""

from __future__ import annotations

from pathlib import Path

from tests.cli.conftest import Run
from tests.cli.test_scales import told
from tests.services.tickets_sample import HELLOASSO, ticket, written


def test_tickets_are_tried_imported_once_and_refused_as_members(run: Run, demo: Path, tmp_path: Path) -> None:
    event = next(each["id"] for each in told(run, demo, "events", "list") if each["state"] != "cancelled")
    file = written(tmp_path, HELLOASSO, ticket(1, "Xiu Zwingli", "xiu@courriel.example"))
    tried, made, again = (told(run, demo, "events", "import", event, file, *more) for more in (["--dry-run"], [], []))
    assert [(each["lines"][0]["is_done"], each["lines"][0]["paid"]) for each in (tried, made, again)] == [
        (True, "45.00"),
        (True, "45.00"),
        (False, "45.00"),
    ]
    assert "Rien de nouveau" in run("--db", demo, "events", "import", event, "--text", "Xiu Zwingli").out
    nameless = written(tmp_path, "1;2", "3;4", name="a.csv")
    for words, said in (
        (("members", "import", file), "events import"),
        (("events", "import", event, nameless), "Aucune colonne"),
        (("events", "import", event, "--text", "Bonjour"), "Aucune personne"),
    ):
        ran = run("--db", demo, *words)
        assert (ran.code, said in ran.err) == (1, True), ran.err
