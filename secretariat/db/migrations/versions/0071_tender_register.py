"""Drop the newsletter's issues and blocks. What was sent or queued stays in the outbox, with its files."""

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_operations import drop_tables

revision = "0071"
down_revision = "0070"


def upgrade() -> None:
    op.execute("UPDATE mailing SET about_table = '', about_id = NULL WHERE about_table = 'issue'")
    _delete_block_files()
    drop_tables("issue_block", "issue")


def _delete_block_files() -> None:
    """Delete the files that only blocks use, which erasure could no longer reach. A message has its own copies."""
    inspector = sa.inspect(op.get_bind())
    is_unused = [
        f'digest NOT IN (SELECT "{column["name"]}" FROM "{table}" WHERE "{column["name"]}" IS NOT NULL)'
        for table in inspector.get_table_names()
        if table != "issue_block" and not table.startswith("attachment")
        for column in inspector.get_columns(table)
        if column["name"].endswith("digest")
    ]
    condition = " AND ".join(("digest IN (SELECT digest FROM issue_block)", *is_unused))
    op.execute(f"DELETE FROM attachment_text WHERE {condition}")
    op.execute(f"DELETE FROM attachment WHERE {condition}")
