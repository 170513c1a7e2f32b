"""Test that ``secretariat mail report`` reads the replies that unsubscribe from the newsletter."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.newsletter.service import NewsletterService
from tests.helpers.cli.runner import Run
from tests.helpers.services.newsletter_sample import MAN, PAPER, WOMAN, add_newsletter_readers


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Create an association with three readers, one of them on paper."""
    path = tmp_path / "amis.secretariat"
    app = Application(Store.create(path))
    add_newsletter_readers(app)
    app.store.close()
    return path


def test_an_unsubscribe_reply_removes_its_sender_from_the_readers(run: Run, file: Path, tmp_path: Path) -> None:
    answer = tmp_path / "answer.eml"
    answer.write_bytes(b"From: claire@abeille.example\nSubject: Ne plus recevoir la lettre\n\n")
    assert run("--db", file, "mail", "report", answer).out == f"{WOMAN} ne recevra plus la lettre d’information\n"
    app = Application(Store.open(file))
    letters = app.service(NewsletterService).build_letters()
    app.close_without_backup()
    assert [addressee.name for addressee in letters.addressees] == [MAN, PAPER]


def test_a_missing_message_file_is_named_in_the_error(run: Run, file: Path, tmp_path: Path) -> None:
    result = run("--db", file, "mail", "report", tmp_path / "perdu.eml")
    assert result.code == 1
    assert "perdu.eml" in result.err
