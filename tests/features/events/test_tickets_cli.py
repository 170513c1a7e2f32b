"""Test the ``events import`` command."""

from __future__ import annotations

from pathlib import Path

from tests.helpers.cli.runner import Run
from tests.helpers.cli.scales import run_json
from tests.helpers.services.tickets_sample import HELLOASSO, ticket, write_ticket_file


def test_tickets_are_imported_once_after_a_dry_run_and_unsuitable_input_is_refused(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    event = next(row["id"] for row in run_json(run, demo, "events", "list") if row["state"] != "cancelled")
    file = write_ticket_file(tmp_path, HELLOASSO, ticket(1, "Xiu Zwingli", "xiu@courriel.example"))

    dry_run, imported, again = (
        run_json(run, demo, "events", "import", event, file, *more) for more in (["--dry-run"], [], [])
    )
    assert [(output["lines"][0]["is_done"], output["lines"][0]["paid"]) for output in (dry_run, imported, again)] == [
        (True, "45.00"),
        (True, "45.00"),
        (False, "45.00"),
    ]
    assert "Rien de nouveau" in run("--db", demo, "events", "import", event, "--text", "Xiu Zwingli").out

    nameless = write_ticket_file(tmp_path, "1;2", "3;4", name="a.csv")
    for arguments, message in (
        (("members", "import", file), "events import"),
        (("events", "import", event, nameless), "pas de colonne de noms"),
        (("events", "import", event, "--text", "Bonjour"), "Aucun nom n’a été trouvé"),
    ):
        result = run("--db", demo, *arguments)
        assert (result.code, message in result.err) == (1, True), result.err


def test_doubtful_column_and_unknown_value_are_answered_by_options(run: Run, demo: Path, tmp_path: Path) -> None:
    event = next(row["id"] for row in run_json(run, demo, "events", "list") if row["state"] != "cancelled")
    lines = ("Nom;Présence au repas;Présence à la réunion", "Xiu Zwingli;Non;Oui", "Ugo Wolff;Non;À voir")
    command = ["events", "import", event, write_ticket_file(tmp_path, *lines), "--dry-run"]

    for hint, option in (
        ("--map", ("--map", "Présence à la réunion=attends")),
        ('--value "3:À voir=', ("--value", "3:à voir=declined")),
    ):
        result = run("--db", demo, *command)
        assert (result.code, hint in result.err) == (1, True), result.err
        command += option

    assert [(line["answer"], line["is_done"]) for line in run_json(run, demo, *command)["lines"]] == [
        ("Oui", True),
        ("À voir", False),
    ]
