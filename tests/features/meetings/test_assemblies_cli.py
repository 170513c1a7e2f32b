"""Test the command line for assemblies: planning, roll, proxies, extracts, minute book and decisions."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from tests.helpers.assemblies.papers import read_pdf
from tests.helpers.cli.runner import Run


def draft_reference(run: Run, demo: Path) -> str:
    """Return the reference of the draft assembly."""
    return find_reference(run, demo, status="draft")


def find_reference(run: Run, demo: Path, *, status: str, kind: str = "ordinary") -> str:
    rows = json.loads(run("--db", demo, "meetings", "list", "--json").out)
    return str(next(row["reference"] for row in rows if row["kind"] == kind and row["status"] == status))


def test_planning_command_lists_the_deadlines_of_an_assembly(run: Run, demo: Path) -> None:
    assembly = draft_reference(run, demo)
    plans = json.loads(run("--db", demo, "meetings", "planning", "--json").out)
    plan: dict[str, Any] = next(plan for plan in plans if plan["reference"] == assembly)
    steps = [deadline["step"] for deadline in plan["deadlines"]]
    assert {"sending", "documents", "candidacies", "proxies", "meeting"} <= set(steps)
    assert steps[-1] == "meeting"

    result = run("--db", demo, "meetings", "planning", assembly)
    assert result.code == 0
    assert "Date limite de convocation" in result.out


def test_ics_command_exports_the_meeting_with_its_deadlines(run: Run, demo: Path, tmp_path: Path) -> None:
    target = tmp_path / "ag.ics"
    assert run("--db", demo, "meetings", "ics", draft_reference(run, demo), target).code == 0
    assert target.read_bytes().count(b"BEGIN:VEVENT") > 3


def test_roll_command_lists_the_roll_and_freezes_it_on_request(run: Run, demo: Path) -> None:
    assembly = draft_reference(run, demo)
    before = json.loads(run("--db", demo, "roll", assembly, "--json").out)
    assert before["frozen_at"] is None
    assert len(before["lines"]) == before["members"]
    assert before["votes"] == sum(line["votes"] for line in before["lines"])

    after = json.loads(run("--db", demo, "roll", assembly, "--json", "--freeze").out)
    assert after["frozen_at"]
    assert after["voters"] == before["voters"]
    assert "Liste électorale validée" in run("--db", demo, "roll", assembly).out


def test_proxies_command_records_proxies_unless_the_holder_cannot_take_one(run: Run, demo: Path) -> None:
    assembly = draft_reference(run, demo)
    lines = json.loads(run("--db", demo, "roll", assembly, "--json").out)["lines"]
    giver, holder = [line["number"] for line in lines if line["may_vote"]][:2]
    non_voter = next(line["number"] for line in lines if not line["may_vote"])
    command = ("--db", demo, "proxies", assembly)

    assert run(*command, "add", "--giver", giver, "--holder", holder, "--dated", "2020-01-02").code == 0
    rows = json.loads(run(*command, "list", "--json").out)
    assert giver in [row["giver_number"] for row in rows]
    assert "2020" in str(next(row["dated_on"] for row in rows if row["giver_number"] == giver))

    assert run(*command, "add", "--giver", non_voter).code == 0  # a late payer is represented for the quorum

    refused = run(*command, "add", "--giver", holder, "--holder", non_voter)
    assert refused.code == 1
    assert len(refused.err.strip().splitlines()) == 1


def test_proxy_of_an_unknown_member_is_refused(run: Run, demo: Path) -> None:
    refused = run("--db", demo, "proxies", draft_reference(run, demo), "add", "--giver", "9999")
    assert refused.code == 1
    assert "9999" in refused.err


def test_proxy_with_an_unreadable_date_is_refused(run: Run, demo: Path) -> None:
    assembly = draft_reference(run, demo)
    lines = json.loads(run("--db", demo, "roll", assembly, "--json").out)["lines"]
    giver = next(line["number"] for line in lines if line["may_vote"])

    refused = run("--db", demo, "proxies", assembly, "add", "--giver", giver, "--dated", "demain?")
    assert refused.code == 1
    assert "n’est pas une date" in refused.err


def test_proxy_without_a_giver_is_a_usage_error(run: Run, demo: Path) -> None:
    assert run("--db", demo, "proxies", draft_reference(run, demo), "add").code == 2


def test_sharing_proxies_is_refused_while_nobody_is_present(run: Run, demo: Path) -> None:
    refused = run("--db", demo, "proxies", draft_reference(run, demo), "share")
    assert refused.code == 1
    assert "Aucun pouvoir n’a été réparti" in refused.err


@pytest.mark.parametrize("text", ["", "a", "0", "1,-2"])
def test_extract_with_a_malformed_list_of_resolutions_is_a_usage_error(
    run: Run, demo: Path, tmp_path: Path, text: str
) -> None:
    target = tmp_path / "extrait.pdf"
    result = run("--db", demo, "extract", "2027-AGO-01", f"--resolutions={text}", target)
    assert result.code == 2
    assert not target.exists()


def test_extract_takes_the_paragraph_that_has_some_words(run: Run, demo: Path, tmp_path: Path) -> None:
    reference = json.loads(run("--db", demo, "register", "list", "--json").out)[0]["reference"]
    target = tmp_path / "extrait.pdf"
    assert run("--db", demo, "extract", reference, "--paragraph", "introuvable", target).code == 1
    assert run("--db", demo, "extract", reference, "--paragraph", "est presidee par", target).code == 0
    assert "est présidée par" in read_pdf(target.read_bytes())


def test_extract_of_an_unknown_resolution_is_refused(run: Run, demo: Path, tmp_path: Path) -> None:
    target = tmp_path / "extrait.pdf"
    result = run("--db", demo, "extract", draft_reference(run, demo), "--resolutions", "99", target)
    assert result.code == 1
    assert not target.exists()
    assert "99" in result.err


def test_minute_book_is_listed_with_its_fingerprints(run: Run, demo: Path) -> None:
    rows = json.loads(run("--db", demo, "register", "list", "--json").out)
    assert {len(row["fingerprint"]) for row in rows} == {64}
    assert run("--db", demo, "register", "list").code == 0


def test_minute_book_of_the_demonstration_verifies(run: Run, demo: Path) -> None:
    assert run("--db", demo, "register", "verify").code == 0


def test_minute_book_is_printed_as_a_pdf(run: Run, demo: Path, tmp_path: Path) -> None:
    target = tmp_path / "registre.pdf"
    printed = run("--db", demo, "register", "print", target)
    assert printed.code == 0, printed.err
    assert target.read_bytes().startswith(b"%PDF")


def test_decisions_are_listed(run: Run, demo: Path) -> None:
    rows = json.loads(run("--db", demo, "decisions", "list", "--json").out)
    assert {row["reference"] for row in rows if "state" not in row}
    assert run("--db", demo, "decisions", "list").code == 0


def test_minutes_command_prints_a_draft_and_says_what_it_lacks(run: Run, demo: Path, tmp_path: Path) -> None:
    begun = run("--db", demo, "minutes", draft_reference(run, demo), tmp_path / "b.pdf")
    assert begun.code == 0
    assert "qui a présidé" in begun.err
    assert (tmp_path / "b.pdf").read_bytes().startswith(b"%PDF")


def test_minutes_command_exports_a_word_document(run: Run, demo: Path, tmp_path: Path) -> None:
    past = find_reference(run, demo, status="closed")
    assert run("--db", demo, "minutes", past, tmp_path / "c.docx").code == 0
    assert b"word/document.xml" in (tmp_path / "c.docx").read_bytes()


@pytest.mark.parametrize(
    "command", [("roll", "1999-AGO-01"), ("meetings", "planning", "1999-AGO-01"), ("proxies", "x", "list")]
)
def test_unknown_meeting_reference_fails_with_a_message(run: Run, demo: Path, command: tuple[str, ...]) -> None:
    result = run("--db", demo, *command)
    assert result.code == 1
    assert result.out == ""
    assert "référence" in result.err


def test_results_of_a_past_assembly_are_listed(run: Run, demo: Path) -> None:
    past = find_reference(run, demo, status="closed")
    assert "Adoptée" in run("--db", demo, "resolutions", past, "list").out
    assert json.loads(run("--db", demo, "elections", past, "list", "--json").out)[0]["elected"]


def test_resolutions_of_a_coming_assembly_are_listed_as_pending(run: Run, demo: Path) -> None:
    assembly = draft_reference(run, demo)
    resolution = json.loads(run("--db", demo, "resolutions", assembly, "list", "--json").out)[0]
    assert (resolution["state"], resolution["rounds"]) == ("pending", [])


def test_ballots_of_a_resolution_are_printed(run: Run, demo: Path, tmp_path: Path) -> None:
    assembly = draft_reference(run, demo)
    assert run("--db", demo, "resolutions", assembly, "ballots", "--resolutions", "1", tmp_path / "a.pdf").code == 0
    assert (tmp_path / "a.pdf").read_bytes().startswith(b"%PDF")


def test_ballots_of_an_election_are_printed(run: Run, demo: Path, tmp_path: Path) -> None:
    assembly = draft_reference(run, demo)
    assert run("--db", demo, "elections", assembly, "ballots", "1", tmp_path / "b.pdf").code == 0
    assert (tmp_path / "b.pdf").read_bytes().startswith(b"%PDF")
