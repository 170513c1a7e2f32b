"""Escape the customised templates, in which only ``**`` was a marker, so that they read the same as Markdown."""

import sqlalchemy as sa
from alembic import op

from secretariat.core.template_markdown import convert_legacy_body, convert_legacy_subject
from secretariat.db.migration_keeping import read_rows

revision = "0115"
down_revision = "0114"

_UPDATE = sa.text("UPDATE customised_template SET body = :body, subject = :subject WHERE id = :id")


def upgrade() -> None:
    for template in read_rows("SELECT id, body, subject FROM customised_template"):
        texts = {"body": convert_legacy_body(template.body), "subject": convert_legacy_subject(template.subject)}
        op.get_bind().execute(_UPDATE, {"id": template.id, **texts})
