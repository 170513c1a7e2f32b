"""Test what becomes of the calls for tenders, issues and mail of version 1.2.0."""

from __future__ import annotations

from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.workstation_settings import Settings
from secretariat.db.attachments import attachment
from secretariat.features.newsletter.service import NewsletterService
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

pytestmark = pytest.mark.upgrade

# One block has a file of its own, and another the file of a signature.
BLOCKS_WITH_FILES = (
    "INSERT INTO attachment (digest, file_name, media_type, size, content)"
    " VALUES ('own', 'a.png', 'image/png', 1, 'a'), ('shared', 'b.png', 'image/png', 1, 'b')",
    "UPDATE signatory SET signature_digest = 'shared'",
    "UPDATE issue_block SET kind = 'image', digest = CASE id WHEN 3 THEN 'own' ELSE 'shared' END WHERE id > 2",
)


def check_newsletter_data(app: Application) -> None:
    tenders = app.service(NewsletterService).list_tenders()
    assert [len(tender.domains) for tender in tenders] == [2, 2, 2]
    assert all(tender.readers for tender in tenders)

    (mailing,) = (row for row in app.outbox.mailings() if row.kind == "newsletter")
    email = next(row for row in app.outbox.messages(mailing.id) if "@" in row.address)
    assert "L’assemblée générale approche" in app.outbox.message_content(email.id).text
    assert app.annual_report.report(2026).value("letters") == 1

    with app.store.read() as unit:
        assert {"own", "shared"} <= set(unit.session.scalars(select(attachment.c.digest)))


def test_a_file_keeps_its_tenders_and_sent_newsletter(tmp_path: Path) -> None:
    with closing(bootstrap.open_association(unpack_file("cluster", tmp_path, *BLOCKS_WITH_FILES), Settings())) as app:
        check_newsletter_data(app)


@pytest.mark.postgresql
def test_a_server_keeps_its_tenders_and_sent_newsletter(server: str) -> None:
    with closing(bootstrap.open_association(restore_dump(server, *BLOCKS_WITH_FILES), Settings())) as app:
        check_newsletter_data(app)


def test_queued_mail_of_every_former_kind_is_still_listed_and_readable(tmp_path: Path) -> None:
    unsent = "UPDATE message SET state = 'drafted', sent_on = NULL WHERE channel = 'email'"
    with closing(bootstrap.open_association(unpack_file("cluster", tmp_path, unsent), Settings())) as app:
        mailings = app.outbox.mailings()
        assert len(mailings) == 4  # two opinions on projects, a press release and a newsletter
        for mailing in mailings:
            email = next(row for row in app.outbox.messages(mailing.id) if "@" in row.address)
            assert app.outbox.message_content(email.id).text
            assert len(app.draft_files.write(mailing.id, tmp_path)) > 0
