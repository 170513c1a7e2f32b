"""``secretariat mail letter``: the letter of the week without a window."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from tests.helpers.cli.runner import Run
from tests.helpers.services.newsletter_sample import MAN, PAPER, WEB, WOMAN, add_newsletter_readers


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Create an association with three readers, one of them on paper."""
    path = tmp_path / "amis.secretariat"
    app = Application(Store.create(path))
    add_newsletter_readers(app)
    app.store.close()
    return path


def test_the_letter_is_looked_at_and_given_to_the_outbox_once(run: Run, file: Path, tmp_path: Path) -> None:
    def letter(*arguments: object) -> Any:
        return json.loads(run("--db", file, "mail", "letter", *arguments, "--json").out)

    tender = letter("tender", "add", "Audit du CHU", "--domain", WEB, "--link", "marches.example/audit")
    assert tender["readers"] == [WOMAN, MAN]
    issue = letter("show")
    assert (issue["state"], issue["reader_count"], issue["tenders"][0]["reader_count"]) == ("draft", 3, 2)
    assert "Audit du CHU" in run("--db", file, "mail", "letter", "show").out
    assert [recipient["name"] for recipient in letter("send", "--dry-run")] == [WOMAN, MAN]  # the third has no news
    letter("tender", "add", "Marché ouvert à tous", "--link", "marches.example/tous")
    assert [recipient["name"] for recipient in letter("send", "--dry-run")] == [WOMAN, MAN, PAPER]
    refused = run("--db", file, "mail", "letter", "send")
    assert (refused.code, "Indiquez le nom du PDF" in refused.err) == (1, True)
    pages = tmp_path / "lettres.pdf"
    assert "1 lettre" in run("--db", file, "mail", "letter", "send", pages).out
    assert pages.stat().st_size
    assert "déjà envoyée" in run("--db", file, "mail", "letter", "send", pages).err
    assert letter("show")["state"] == "sent"


def test_who_wants_no_more_letters_is_read_from_his_answer(run: Run, file: Path, tmp_path: Path) -> None:
    answer = tmp_path / "answer.eml"
    answer.write_bytes(b"From: claire@abeille.example\nSubject: Ne plus recevoir la lettre\n\n")
    assert run("--db", file, "mail", "report", answer).out == f"{WOMAN} ne recevra plus la lettre d’information\n"
    assert "2 destinataires, 1 désinscrit" in run("--db", file, "mail", "letter", "show").out


def test_a_call_for_tenders_of_an_unknown_domain_is_refused(run: Run, file: Path) -> None:
    refused = run("--db", file, "mail", "letter", "tender", "add", "Toiture", "--domain", "Couverture")
    assert (refused.code, "Couverture" in refused.err) == (1, True)


def test_a_message_that_is_not_there_is_told_in_one_sentence(run: Run, file: Path, tmp_path: Path) -> None:
    ran = run("--db", file, "mail", "report", tmp_path / "perdu.eml")
    assert (ran.code, "perdu.eml" in ran.err) == (1, True)
