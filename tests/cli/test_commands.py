"""Test the output, the exit codes and the error messages of the commands."""

from __future__ import annotations

import json
import re
import shutil
import sys
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

import pytest
from xlsxwriter import Workbook

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.workstation_settings import Settings
from secretariat.db.engines import create_database_file
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import Territory
from secretariat.features.dues.commands import SaveScale
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.members.commands import AddMember, SaveCategory
from secretariat.features.members.rules.members import ENDED, PartyKind
from tests.helpers.cli.runner import Run


def test_check_gives_the_key_figures_of_the_demonstration(run: Run, demo: Path) -> None:
    report = json.loads(run("--db", demo, "check", "--json").out)
    expected = {"members": 184, "jobs_represented": 9891, "events": 110, "departments": 4, "integrity": "ok"}
    assert {key: report[key] for key in expected} == expected


def test_member_list_shows_former_members_only_on_request(run: Run, demo: Path) -> None:
    def list_states(*options: str) -> set[str]:
        return {row["status"] for row in json.loads(run("--db", demo, "members", "list", *options, "--json").out)}

    present = list_states()
    former = list_states("--former")
    ended = {str(state) for state in ENDED}

    assert present
    assert not present & ended
    assert former
    assert former <= ended


def test_new_association_has_a_voting_category_and_no_statute_rule(run: Run, tmp_path: Path) -> None:
    """Test that the command sets an association up as the window's assistant does."""
    file = tmp_path / "new.secretariat"
    assert run("new", file, "--name", "Amis du marais").code == 0

    app = bootstrap.open_association(file, Settings())
    try:
        category = app.members.categories()[0]
        assert category.is_voting
        app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Roy", category_id=category.id))
        assert app.association.statute_rows() == (), "no rule is recorded unless the user gave it"
    finally:
        app.store.close()


def test_check_without_json_groups_the_digits_of_its_figures(run: Run, demo: Path) -> None:
    result = run("--db", demo, "check")
    assert result.code == 0
    assert "9\u202f891" in result.out


def test_demo_does_not_overwrite_a_real_association(run: Run, tmp_path: Path) -> None:
    real = tmp_path / "real.secretariat"
    assert run("new", real, "--name", "Vraie association").code == 0
    before = real.read_bytes()

    refused = run("demo", real, "--no-window")
    assert refused.code == 1
    assert real.read_bytes() == before
    assert "real.secretariat" in refused.err


def test_demo_does_not_overwrite_a_text_file(run: Run, tmp_path: Path) -> None:
    text = tmp_path / "notes.txt"
    text.write_text("à garder", encoding="utf-8")
    assert run("demo", text, "--no-window").code == 1
    assert text.read_text(encoding="utf-8") == "à garder"


def test_demo_does_not_replace_a_demonstration_in_which_the_user_has_worked(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "essai.secretariat"
    app = Application(Store.create(file, actor="Camille", workstation="s"))
    app.association.create_association(CreateAssociation(name="Essai", is_demonstration=True))
    app.store.make_history_permanent()
    app.members.save_category(SaveCategory(name="Écoles"))
    app.close_without_backup()
    written = file.read_bytes()

    refused = run("demo", file, "--no-window", "--members", "40")
    assert refused.code == 1
    assert "--yes" in refused.err
    assert run("demo", file, "--no-window", "--keep").code == 0
    assert file.read_bytes() == written


def test_demo_with_keep_and_no_screen_writes_its_pdfs_and_leaves_an_existing_demonstration_unchanged(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    assert run("--db", demo, "dues", "call").code == 0
    written = demo.read_bytes()

    result = run("demo", demo, "--keep")

    assert result.code == 0
    assert demo.read_bytes() == written
    assert "écran" in result.out
    assert {"cartes.pdf", "convocations.pdf"} <= {path.name for path in tmp_path.iterdir()}


@pytest.mark.release
def test_demo_shows_its_progress_and_replaces_only_the_documents_that_it_wrote(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "club.secretariat"
    (tmp_path / "cartes.pdf").write_bytes(b"real cards")
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)

    result = run("demo", file, "--club")
    assert "cartes (2).pdf" in result.out
    assert re.search(r"démonstration (\d+)/\1 \n", result.err)

    (tmp_path / "convocations.pdf").write_bytes(b"real letters")
    assert "convocations (2).pdf" in run("demo", file, "--club", "--keep").out

    assert (tmp_path / "cartes.pdf").read_bytes() == b"real cards"
    assert (tmp_path / "convocations.pdf").read_bytes() == b"real letters"
    assert len(list(tmp_path.glob("*.pdf"))) == 4


@pytest.mark.release
def test_demo_with_keep_rebuilds_an_interrupted_demonstration_and_writes_its_pdfs(
    run: Run, demo: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The PDFs are written because there is no screen."""
    monkeypatch.chdir(tmp_path)
    file = tmp_path / "demonstration.secretariat"
    create_database_file(file)

    result = run("demo", "--keep")

    assert result.code == 0
    assert {"cartes.pdf", "convocations.pdf"} <= {path.name for path in tmp_path.iterdir()}
    assert "cartes.pdf" in result.out
    assert "convocations.pdf" in result.out

    assert json.loads(run("--db", file, "check", "--json").out)["members"] == 184
    lists = [run("--db", database, "members", "list", "--json").out for database in (demo, file)]
    assert lists[0] == lists[1]


@pytest.mark.release
def test_the_caledonian_profile_counts_in_francs(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "nc.secretariat"
    assert run("demo", file, "--profile", "caledonie", "--no-window").code == 0

    report = json.loads(run("--db", file, "check", "--json").out)
    assert report["members"] == 108
    assert report["integrity"] == "ok"
    listed = run("--db", file, "dues", "list").out
    assert "FCFP" in listed
    assert "Payée" in listed  # the same word as in the window

    # The CFP franc has no cents.
    refused = run("--db", file, "dues", "pay", "0001", "480,50")
    assert refused.code == 1
    assert refused.err.strip()


def test_member_list_json_has_the_main_keys_and_every_active_member(run: Run, demo: Path) -> None:
    rows = json.loads(run("--db", demo, "members", "list", "--json").out)
    assert {"number", "name", "status", "up_to_date"} <= rows[0].keys()
    assert sum(row["status"] == "active" for row in rows) == 184


def test_member_search_ignores_case_and_accents(run: Run, demo: Path) -> None:
    rows = json.loads(run("--db", demo, "members", "list", "--json").out)

    matches = json.loads(run("--db", demo, "members", "list", "--search", "NIORT etudes", "--json").out)
    assert matches
    assert all("Niort" in row["city"] for row in matches)
    assert len(matches) < len(rows)


def test_member_search_suggests_close_names_for_a_mistyped_name(run: Run, demo: Path) -> None:
    assert "Noms proches" not in run("--db", demo, "members", "list", "--search", "abeille").out
    assert "Noms proches\u00a0: Abeille" in run("--db", demo, "members", "list", "--search", "abeile").out


def test_a_member_who_pays_is_up_to_date(run: Run, demo: Path) -> None:
    def load_late_balances() -> dict[str, str]:
        rows = json.loads(run("--db", demo, "members", "list", "--json").out)
        return {
            row["number"]: row["balance"] for row in rows if row["standing"] == "late" and row["status"] == "active"
        }

    number, balance = next(iter(load_late_balances().items()))

    paid = run("--db", demo, "dues", "pay", number, balance.replace(".", ","))

    assert paid.code == 0, paid.err
    assert number not in load_late_balances()


def test_member_list_and_check_agree_on_who_is_up_to_date(run: Run, demo: Path) -> None:
    rows = json.loads(run("--db", demo, "members", "list", "--json").out)
    report = json.loads(run("--db", demo, "check", "--json").out)
    active = [row for row in rows if row["status"] == "active"]

    assert sum(row["up_to_date"] for row in rows) == sum(row["up_to_date"] for row in active) == report["up_to_date"]
    assert {row["number"] for row in active if not row["up_to_date"]} == {
        row["number"] for row in active if row["standing"] == "late"
    }
    assert report["up_to_date"] + report["late"] == report["members"]


def test_meeting_list_json_has_the_keys_and_states_that_scripts_rely_on(run: Run, demo: Path) -> None:
    rows = json.loads(run("--db", demo, "meetings", "list", "--json").out)
    assert {"reference", "kind", "title", "starts_at", "status", "minutes_status"} == rows[0].keys()
    assert any(row["status"] == "draft" and row["kind"] == "ordinary" for row in rows)
    assert any(row["minutes_status"] == "sealed" for row in rows)


def test_electoral_roll_gives_the_reason_why_a_member_cannot_vote(run: Run, demo: Path) -> None:
    meetings = json.loads(run("--db", demo, "meetings", "list", "--json").out)
    reference = next(row["reference"] for row in meetings if row["kind"] == "ordinary" and row["status"] == "draft")
    roll = json.loads(run("--db", demo, "meetings", "show", reference, "--json").out)["roll"]

    non_voters = [line for line in roll["lines"] if not line["may_vote"]]
    assert non_voters
    assert all("impayée" in line["reasons"][0] or "partie" in line["reasons"][0] for line in non_voters)
    assert len(roll["lines"]) == 184


def test_undo_fails_with_a_message_when_there_is_nothing_to_undo(run: Run, demo: Path) -> None:
    refused = run("--db", demo, "undo")
    assert (refused.code, refused.err.strip()) == (1, "Il n’y a rien à défaire.")


def test_history_distinguishes_an_action_from_its_undo_and_redo(run: Run, demo: Path) -> None:
    late_member = next(
        row for row in json.loads(run("--db", demo, "members", "list", "--json").out) if row["standing"] == "late"
    )

    assert run("--db", demo, "dues", "pay", late_member["number"], "10").code == 0
    assert run("--db", demo, "undo").out.startswith("Action défaite : Paiement de 10,00")
    assert run("--db", demo, "redo").out.startswith("Action rétablie : Paiement de 10,00")

    lines = run("--db", demo, "history", "--limit", "3").out
    assert "Action défaite\u00a0: Paiement" in lines
    assert "Action rétablie\u00a0: Paiement" in lines
    kinds = [row["kind"] for row in json.loads(run("--db", demo, "history", "--limit", "3", "--json").out)]
    assert kinds == ["redo", "undo", "do"]


def test_payment_is_saved_with_a_warning_when_no_backup_can_be_made(
    run: Run, demo: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "home").mkdir(exist_ok=True)
    (tmp_path / "home" / "backups").write_text("in the way", encoding="utf-8")

    late_member = next(
        row for row in json.loads(run("--db", demo, "members", "list", "--json").out) if row["standing"] == "late"
    )

    result = run("--db", demo, "dues", "pay", late_member["number"], "10")

    assert result.code == 0
    assert result.err.startswith("Aucune sauvegarde")
    assert "Paiement de 10,00" in run("--db", demo, "history", "--limit", "1").out


def test_backup_is_restored_to_a_new_file_and_over_an_earlier_restore(run: Run, demo: Path, tmp_path: Path) -> None:
    copy = tmp_path / "copie.secretariat"
    assert run("--db", demo, "backup", copy).code == 0

    target = tmp_path / "rendu.secretariat"
    assert run("restore", copy, target).code == 0
    assert json.loads(run("--db", target, "check", "--json").out)["members"] == 184
    assert run("restore", copy, target).code == 0  # over the file that was just restored


def test_backup_and_restore_do_not_overwrite_another_association(run: Run, demo: Path, tmp_path: Path) -> None:
    other = tmp_path / "autre.secretariat"
    assert run("new", other, "--name", "Autre").code == 0
    before = other.read_bytes()

    for command in (("--db", demo, "backup", other), ("restore", demo, other)):
        result = run(*command)
        assert result.code != 0
        assert "autre.secretariat" in result.err

    assert other.read_bytes() == before


@pytest.mark.parametrize(
    "arguments",
    [
        ("check",),
        ("--db", "missing.secretariat", "check"),
        ("--db", "folder", "check"),
        ("--db", "text.secretariat", "check"),
    ],
)
def test_missing_or_invalid_database_gives_a_one_line_error(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, arguments: tuple[str, ...]
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "folder").mkdir()
    (tmp_path / "text.secretariat").write_text("bonjour", encoding="utf-8")

    result = run(*arguments)

    assert result.code in (1, 2)
    assert len(result.err.strip().splitlines()) == 1
    assert "Traceback" not in result.err
    assert (tmp_path / "text.secretariat").read_text(encoding="utf-8") == "bonjour"


def test_usage_is_in_french(run: Run) -> None:
    result = run("members", "--help")
    assert result.out.startswith("utilisation\u00a0: ")
    assert "show this help" not in result.out


def test_usage_errors_are_in_french(run: Run) -> None:

    wrong = run("members", "list", "--nothing")
    assert wrong.code == 2
    assert "options ou valeurs non reconnues\u00a0: --nothing" in wrong.err


def test_help_of_the_version_option_is_in_french(run: Run) -> None:
    output = run("--help").out
    assert "afficher la version" in output
    assert "exit" not in output


@pytest.mark.parametrize(
    "command",
    [
        ("undo", "abc"),
        ("undo", "0"),
        ("history", "--limit", "2,5"),
        ("demo", "--members", "abc"),
        ("cards", "x.pdf", "--start", "abc"),
        ("cards", "x.pdf", "--start", "0"),
    ],
)
def test_value_that_is_not_a_positive_integer_is_a_usage_error(run: Run, command: tuple[str, ...]) -> None:
    result = run(*command)
    assert result.code == 2
    assert "un nombre entier supérieur à zéro est attendu" in result.err


@pytest.mark.parametrize("command", [("undo",), ("history", "--limit"), ("mail", "show"), ("demo", "--members")])
def test_number_of_more_than_nine_digits_is_a_usage_error(run: Run, command: tuple[str, ...]) -> None:
    result = run(*command, "9" * 30)
    assert result.code == 2
    assert "un nombre de neuf chiffres au plus est attendu" in result.err


def test_overpayment_error_names_the_credit_and_gift_options(run: Run, demo: Path) -> None:
    rows = json.loads(run("--db", demo, "members", "list", "--json").out)
    late_member = next(row for row in rows if row["standing"] == "late" and row["status"] == "active")
    amount = str(Decimal(late_member["balance"]) + 10).replace(".", ",")

    refused = run("--db", demo, "dues", "pay", late_member["number"], amount)
    assert refused.code == 1
    assert len(refused.err.splitlines()) == 1
    assert refused.err.endswith(
        "conservez le trop-perçu comme avance. "
        "Ajoutez à la commande l’option --credit pour une avance, ou --gift pour un don.\n"
    )

    assert run("--db", demo, "dues", "pay", late_member["number"], amount, "--credit").code == 0


def test_import_without_a_name_column_suggests_the_map_option(run: Run, demo: Path, tmp_path: Path) -> None:
    source = tmp_path / "liste.csv"
    source.write_text("Machin;CP\nÉpicerie d’essai;79000\n", encoding="utf-8")

    refused = run("--db", demo, "members", "import", source)
    assert refused.code == 1
    assert len(refused.err.splitlines()) == 1
    assert "--map 1=name" in refused.err

    assert run("--db", demo, "members", "import", source, "--map", "1=name", "--default-rate", "Entreprises").code == 0


@pytest.mark.parametrize("command", [("dues", "call"), ("dues", "list"), ("events", "list"), ("cards", "x.pdf")])
@pytest.mark.parametrize("year", ["99999", "0", "-1", "deux"])
def test_year_without_four_digits_is_a_usage_error(
    run: Run, tmp_path: Path, command: tuple[str, ...], year: str
) -> None:
    result = run("--db", tmp_path / "none.secretariat", *command, f"--year={year}")
    assert result.code == 2
    assert "une année de quatre chiffres est attendue" in result.err


def test_new_association_in_francs_gets_the_time_zone_of_noumea(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "nc.secretariat"
    assert run("new", file, "--name", "Caillou", "--currency", "XPF").code == 0

    app = Application(Store.open(file))
    detail = app.association.detail()
    assert (detail.currency, detail.time_zone, detail.territory) == ("XPF", "Pacific/Noumea", Territory.CALEDONIE)
    app.close()


def test_check_names_its_figures_in_french(run: Run, demo: Path) -> None:
    output = run("--db", demo, "check").out
    assert "integrity" not in output
    assert "Emplois représentés" in output


def test_demo_refuses_a_server_address_without_printing_its_password(run: Run, demo: Path) -> None:
    result = run("demo", "postgresql://me:secret@server/base", "--no-window")
    assert result.code == 1
    assert "secret" not in result.err
    assert "est une adresse" in result.err


def test_an_unknown_command_is_a_usage_error(run: Run) -> None:
    assert run("frobnicate").code == 2


def test_output_in_a_missing_folder_fails_and_names_the_folder(run: Run, demo: Path, tmp_path: Path) -> None:
    result = run("--db", demo, "cards", tmp_path / "nowhere" / "cartes.pdf")
    assert result.code == 1
    assert "nowhere" in result.err


def find_meeting_reference(run: Run, demo: Path, *, kind: str = "ordinary", status: str) -> str:
    meetings = json.loads(run("--db", demo, "meetings", "list", "--json").out)
    return str(next(row["reference"] for row in meetings if (row["kind"], row["status"]) == (kind, status)))


def list_commands_that_write(run: Run, demo: Path, target: Path) -> list[tuple[object, ...]]:
    past = find_meeting_reference(run, demo, status="closed")
    return [
        ("cards", target),
        ("convocations", past, target),
        ("attendance-sheet", past, target),
        ("minutes", past, target),
        ("extract", past, target, "--resolutions", "1"),
        ("register", "print", target),
        ("events", "ics", target),
        ("meetings", "ics", past, target),
        ("members", "export", target),
    ]


def test_no_command_overwrites_the_association_or_a_file_of_another_type(run: Run, demo: Path, tmp_path: Path) -> None:
    before = demo.read_bytes()
    text = tmp_path / "notes.txt"
    text.write_text("à garder", encoding="utf-8")

    for target in (demo, Path(f"{demo}-wal"), text):
        for command in list_commands_that_write(run, demo, target):
            result = run("--db", demo, *command)
            assert result.code == 1, command
            assert len(result.err.strip().splitlines()) == 1, command
            assert target.name in result.err

    assert demo.read_bytes() == before
    assert text.read_text(encoding="utf-8") == "à garder"
    assert not Path(f"{demo}-wal").exists()


def test_cards_do_not_overwrite_a_database_with_a_pdf_extension(run: Run, demo: Path, tmp_path: Path) -> None:
    hidden = tmp_path / "cartes.pdf"
    shutil.copy(demo, hidden)

    result = run("--db", demo, "cards", hidden)

    assert result.code == 1
    assert hidden.read_bytes() == demo.read_bytes()
    assert "contient une association" in result.err


def test_pdf_extension_may_be_in_capitals(run: Run, demo: Path, tmp_path: Path) -> None:
    assert run("--db", demo, "register", "print", tmp_path / "REGISTRE.PDF").code == 0


def test_a_backup_replaces_an_earlier_copy_of_the_same_association_and_nothing_else(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    copy = tmp_path / "copie.secretariat"
    other = tmp_path / "other.secretariat"
    document = tmp_path / "papier.pdf"
    assert run("new", other, "--name", "Une autre").code == 0
    document.write_bytes(b"%PDF")

    for target in (other, document, demo):
        before = target.read_bytes()
        result = run("--db", demo, "backup", target)
        assert result.code == 1
        assert target.read_bytes() == before
        assert len(result.err.strip().splitlines()) == 1

    assert run("--db", demo, "backup", copy).code == 0
    assert run("--db", demo, "dues", "call").code == 0
    assert run("--db", demo, "backup", copy).code == 0  # an earlier copy
    assert "demandées" in run("--db", copy, "history", "--limit", "1").out


def test_backup_does_not_replace_a_copy_that_was_modified_since(run: Run, demo: Path, tmp_path: Path) -> None:
    copy = tmp_path / "copie.secretariat"

    assert run("--db", demo, "backup", copy).code == 0
    assert run("--db", copy, "dues", "call").code == 0

    result = run("--db", demo, "backup", copy)
    assert result.code == 1
    assert "copie.secretariat" in result.err
    assert "demandées" in run("--db", copy, "history", "--limit", "1").out


def test_dues_of_a_year_cannot_be_called_again_until_the_call_is_undone(run: Run, demo: Path) -> None:
    called = run("--db", demo, "dues", "call")
    assert called.code == 0, called.err

    called_year = called.out.split()[-2]  # the sentence ends with the year and "demandées."
    again = run("--db", demo, "dues", "call", "--year", called_year)
    assert again.code == 1
    assert again.err.strip()

    undone = run("--db", demo, "undo")
    assert undone.code == 0
    assert run("--db", demo, "dues", "call").code == 0


def test_dues_call_uses_the_scale_of_the_chosen_year_and_names_skipped_members(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "dues.secretariat"
    assert run("new", file, "--name", "Essai").code == 0
    app = Application(Store.open(file))

    category = app.members.save_category(SaveCategory(name="Entreprises"))
    for name, headcount in (("Avec", 5), ("Sans effectif", None)):
        counted_on = None if headcount is None else date(2026, 1, 1)
        app.members.add_member(
            AddMember(
                name=name,
                category_id=category,
                joined_on=date(2020, 1, 1),
                headcount=headcount,
                headcount_on=counted_on,
            )
        )

    year = app.clock.today(str(app.zone)).year + 2
    for first, amount in ((year - 2, 300), (year, 500)):
        lines = tuple(
            ScaleLineRow(category_id=category, from_headcount=start, to_headcount=end, amount=Decimal(amount))
            for start, end in ((0, 9), (10, None))
        )
        app.dues.save_scale(SaveScale(name=f"Tarifs {first}", effective_on=date(first, 1, 1), lines=lines))
    app.close()

    result = run("--db", file, "dues", "call", "--year", year)

    assert result.out == f"1 cotisation {year} demandée.\n"
    assert result.err.splitlines() == [
        "Cotisation non demandée\u00a0: Sans effectif "
        "(Le nombre de salariés manque. Saisissez-le sur la fiche de l’adhérent.)"
    ]

    row = json.loads(run("--db", file, "dues", "list", "--json").out)[0]
    last_of_february = date(year, 3, 1) - timedelta(days=1)
    assert (row["called"], row["due_on"]) == ("500.00", last_of_february.isoformat())


def test_events_are_exported_as_an_ics_calendar(run: Run, demo: Path, tmp_path: Path) -> None:
    target = tmp_path / "agenda.ics"
    assert run("--db", demo, "events", "ics", target).code == 0
    assert target.read_bytes().count(b"BEGIN:VEVENT\r\n") == 110


def test_minutes_and_attendance_sheets_are_printed(run: Run, demo: Path, tmp_path: Path) -> None:
    past = find_meeting_reference(run, demo, status="closed")

    for command in ("minutes", "attendance-sheet"):
        target = tmp_path / f"{command}.pdf"
        assert run("--db", demo, command, past, target).code == 0
        assert target.read_bytes().startswith(b"%PDF")


def test_minutes_of_an_unknown_meeting_fail_and_write_no_file(run: Run, demo: Path, tmp_path: Path) -> None:

    assert run("--db", demo, "minutes", "1999-AGO-01", tmp_path / "no.pdf").code == 1
    assert not (tmp_path / "no.pdf").exists()


def test_meeting_is_convened_only_once_its_convocations_are_posted_and_undo_reverts_it(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    reference = find_meeting_reference(run, demo, status="draft")

    def status() -> str:
        rows = json.loads(run("--db", demo, "meetings", "list", "--json").out)
        return str(next(row["status"] for row in rows if row["reference"] == reference))

    assert run("--db", demo, "convocations", reference, tmp_path / "essai.pdf", "--preview").code == 0
    assert status() == "draft"

    assert run("--db", demo, "convocations", reference, tmp_path / "convocations.pdf").code == 0
    assert status() == "draft"

    mailing = json.loads(run("--db", demo, "mail", "list", "--json").out)[0]
    assert run("--db", demo, "mail", "post", mailing["id"]).code == 0
    assert status() == "convened"

    assert run("--db", demo, "undo").code == 0
    assert status() == "draft"


def test_import_lists_each_changed_field_with_its_old_and_new_value(run: Run, demo: Path, tmp_path: Path) -> None:
    member = json.loads(run("--db", demo, "members", "list", "--json").out)[0]
    source = tmp_path / "liste.csv"
    source.write_text(f"N° adhérent;Nom;Effectif\n{member['number']};{member['name']};987\n", encoding="utf-8")

    for options in (("--dry-run",), ()):
        result = run("--db", demo, "members", "import", source, *options)
        assert f"Ligne 2\u00a0: {member['name']} · Effectif\u00a0: {member['headcount']} → 987" in result.out


def test_import_reads_the_named_sheet_and_lists_the_sheets_if_the_name_is_unknown(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    source = tmp_path / "classeur.xlsx"
    book = Workbook(str(source))
    for worksheet_name, name in (("Lisez-moi", "Rien d’utile"), ("Adhérents", "Épicerie d’essai")):
        page = book.add_worksheet(worksheet_name)
        page.write_row(0, 0, ("Nom", "CP", "Ville"))
        page.write_row(1, 0, (name, "79000", "Niort"))
    book.close()

    options = ("--sheet", "Adhérents", "--default-rate", "Entreprises")
    assert run("--db", demo, "members", "import", source, *options).code == 0
    assert "Épicerie d’essai" in run("--db", demo, "members", "list", "--search", "epicerie").out
    assert "Rien d’utile" not in run("--db", demo, "members", "list").out

    refused = run("--db", demo, "members", "import", source, "--sheet", "Nulle part")
    assert refused.code == 1
    assert "Lisez-moi, Adhérents" in refused.err


def test_import_dry_run_with_json_prints_only_json(run: Run, demo: Path, tmp_path: Path) -> None:
    source = tmp_path / "liste.csv"
    source.write_text("Nom;CP;Ville\nÉpicerie d’essai;79000;Niort\n", encoding="utf-8")
    report = json.loads(run("--db", demo, "members", "import", source, "--dry-run", "--json").out)
    assert report["new"] == 1
    assert report["dry_run"] is True
