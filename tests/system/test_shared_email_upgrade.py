"""Test the upgrade of an e-mail that members shared, when all its parts were stored with the first of them."""

from __future__ import annotations

from dataclasses import replace
from hashlib import sha256

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations
from alembic.script import ScriptDirectory
from sqlalchemy import text

from secretariat.application import Application
from secretariat.db.migrate import get_migrations_folder
from secretariat.features.mail.models import Message
from secretariat.features.mail.queries.contents import load_message_content
from secretariat.features.mail.rows import MailAttachment, OutgoingMessage
from tests.helpers.services.mail_sample import add_association, add_recipient, build_email, queue_messages

pytestmark = pytest.mark.upgrade

ADDRESS = "siege@asso.example"


def build_personal_email(app: Application, name: str) -> OutgoingMessage:
    document = MailAttachment(name=f"{name}.pdf", content=name.encode())
    email = build_email(add_recipient(app, name, ADDRESS), name, ADDRESS, files=(document,))
    return replace(email, digest=sha256(document.content).hexdigest())


@pytest.mark.both_databases
def test_each_member_gets_the_text_and_only_her_own_document(app: Application) -> None:
    add_association(app)
    first = build_personal_email(app, "Abeille")
    second = build_personal_email(app, "Balise")
    mailing_id = queue_messages(app, replace(first, also_for=(replace(second, subject=first.subject),)))
    ids = {row.name: row.id for row in app.outbox.messages(mailing_id)}

    with app.store.engine.execution_options(secretariat_write=True).begin() as connection:
        connection.execute(text("DELETE FROM message_file WHERE message_id = :Balise AND name = ''"), ids)
        connection.execute(
            text("UPDATE message_file SET message_id = :Abeille, position = position + 9 WHERE message_id = :Balise"),
            ids,
        )
        with Operations.context(MigrationContext.configure(connection)):
            ScriptDirectory(str(get_migrations_folder())).get_revision("0099").module.upgrade()

    with app.store.read() as unit:
        for name, message_id in ids.items():
            content = load_message_content(unit.session, unit.get(Message, message_id))
            assert content.text == first.text
            assert [file.name for file in content.files] == [f"{name}.pdf"]
