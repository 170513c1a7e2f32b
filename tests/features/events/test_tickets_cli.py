"""Test the ``events import`` command."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.helpers.cli.runner import Run
from tests.helpers.cli.scales import run_json
from tests.helpers.services.tickets_sample import HELLOASSO, ticket, write_ticket_file


@pytest.fixture
def event_id(run: Run, demo: Path) -> int:
    """Return an event of the demonstration that is not cancelled."""
    return next(row["id"] for row in run_json(run, demo, "events", "list") if row["state"] != "cancelled")


def test_tickets_are_imported_once_after_a_dry_run(run: Run, demo: Path, event_id: int, tmp_path: Path) -> None:
    file = write_ticket_file(tmp_path, HELLOASSO, ticket(1, "Xiu Zwingli", "xiu@courriel.example"))

    planned = run_json(run, demo, "events", "import", event_id, file, "--dry-run")["lines"][0]
    assert planned["is_done"]
    assert planned["paid"] == "45.00"

    imported = run_json(run, demo, "events", "import", event_id, file)["lines"][0]
    assert imported["is_done"]
    assert imported["paid"] == "45.00"

    # Neither the same file nor the bare name adds anything.
    repeated = run_json(run, demo, "events", "import", event_id, file)["lines"][0]
    assert not repeated["is_done"]
    assert repeated["paid"] == "45.00"
    assert "Rien de nouveau" in run("--db", demo, "events", "import", event_id, "--text", "Xiu Zwingli").out


def test_the_member_import_refuses_tickets_and_names_the_right_command(run: Run, demo: Path, tmp_path: Path) -> None:
    file = write_ticket_file(tmp_path, HELLOASSO, ticket(1, "Xiu Zwingli", "xiu@courriel.example"))
    refused = run("--db", demo, "members", "import", file)
    assert refused.code == 1
    assert "events import" in refused.err


def test_a_file_without_a_column_of_names_is_refused(run: Run, demo: Path, event_id: int, tmp_path: Path) -> None:
    refused = run("--db", demo, "events", "import", event_id, write_ticket_file(tmp_path, "1;2", "3;4", name="a.csv"))
    assert refused.code == 1
    assert "pas de colonne de noms" in refused.err


def test_a_text_without_a_name_is_refused(run: Run, demo: Path, event_id: int) -> None:
    refused = run("--db", demo, "events", "import", event_id, "--text", "Bonjour")
    assert refused.code == 1
    assert "Aucun nom n’a été trouvé" in refused.err


def test_doubtful_column_and_unknown_value_are_answered_by_options(
    run: Run, demo: Path, event_id: int, tmp_path: Path
) -> None:
    lines = ("Nom;Présence au repas;Présence à la réunion", "Xiu Zwingli;Non;Oui", "Ugo Wolff;Non;À voir")
    command = ["events", "import", event_id, write_ticket_file(tmp_path, *lines), "--dry-run"]

    # Each refusal names the option that answers it.
    refused = run("--db", demo, *command)
    assert refused.code == 1
    assert "--map" in refused.err

    command += ["--map", "Présence à la réunion=attends"]
    refused = run("--db", demo, *command)
    assert refused.code == 1
    assert '--value "3:À voir=' in refused.err

    command += ["--value", "3:à voir=declined"]
    assert [(line["answer"], line["is_done"]) for line in run_json(run, demo, *command)["lines"]] == [
        ("Oui", True),
        ("À voir", False),
    ]


def test_open_column_saves_nothing_until_an_option_answers_it(
    run: Run, demo: Path, event_id: int, tmp_path: Path
) -> None:
    command = ["events", "import", event_id, write_ticket_file(tmp_path, "Nom;Couverts", "Xiu Zwingli;3")]
    for options in (["--dry-run"], []):
        refused = run("--db", demo, "--yes", *command, *options)
        assert refused.code == 1
        assert '--figure "2=…"' in refused.err

    imported = run_json(run, demo, *command, "--figure", "Couverts=quantity")
    assert [line["is_done"] for line in imported["lines"]] == [True] * 3
    assert run("--db", demo, *command).code == 0


def test_import_that_leaves_a_line_out_exits_with_3(run: Run, demo: Path, event_id: int, tmp_path: Path) -> None:
    lines = (ticket(number, "Xiu Zwingli", "xiu@courriel.example") for number in (1, 2))
    command = ["events", "import", event_id, write_ticket_file(tmp_path, HELLOASSO, *lines)]
    assert '--line "3=…"' in run("--db", demo, *command, "--dry-run").err

    in_part = run("--db", demo, "--yes", *command)
    assert in_part.code == 3
    assert "45,00" in in_part.err
    assert run("--db", demo, *command, "--line", "3=7").code == 1
    assert run("--db", demo, *command, "--line", "3=1").code == 0


def test_option_says_which_cheques_of_a_list_are_deposited(run: Run, demo: Path, event_id: int, tmp_path: Path) -> None:
    file = write_ticket_file(tmp_path, "Nom;Payé;Mode", "Xiu Zwingli;20;chèque")
    command = ["events", "import", event_id, file, "--dry-run"]
    notes = [run("--db", demo, *command, *options).err for options in ([], ["--deposited-until", "all"])]
    assert "--deposited-until" in notes[0]
    assert notes[0] != notes[1]
