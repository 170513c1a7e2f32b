"""``secretariat mail report`` reads the replies that unsubscribe from the newsletter."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.newsletter.service import NewsletterService
from tests.helpers.cli.runner import Run
from tests.helpers.services.newsletter_sample import WOMAN, add_newsletter_readers


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Create an association with three readers, one of them on paper."""
    path = tmp_path / "amis.secretariat"
    app = Application(Store.create(path))
    add_newsletter_readers(app)
    app.store.close()
    return path


def test_who_wants_no_more_letters_is_read_from_his_answer(run: Run, file: Path, tmp_path: Path) -> None:
    answer = tmp_path / "answer.eml"
    answer.write_bytes(b"From: claire@abeille.example\nSubject: Ne plus recevoir la lettre\n\n")
    assert run("--db", file, "mail", "report", answer).out == f"{WOMAN} ne recevra plus la lettre d’information\n"
    app = Application(Store.open(file))
    issue = app.service(NewsletterService).issue()
    app.close_without_backup()
    assert (issue.reader_count, issue.refusing_count) == (2, 1)


def test_a_message_that_is_not_there_is_told_in_one_sentence(run: Run, file: Path, tmp_path: Path) -> None:
    ran = run("--db", file, "mail", "report", tmp_path / "perdu.eml")
    assert (ran.code, "perdu.eml" in ran.err) == (1, True)
