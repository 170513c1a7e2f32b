"""Record which discounts for one season come from an imported list, and were not typed."""

import sqlalchemy as sa
from alembic import op

revision = "0103"
down_revision = "0102"

# A discount's row is replaced whenever it changes, and only an import names a file in the history.
_MARK_LISTED = """
    UPDATE member_discount SET is_from_list = TRUE WHERE year IS NOT NULL AND EXISTS (
        SELECT 1 FROM journal_change JOIN journal_entry ON journal_entry.id = journal_change.entry_id
        WHERE table_name = 'member_discount' AND journal_change.operation = 'insert'
        AND member_discount.id BETWEEN first_id AND last_id AND message LIKE :names_file
    )
"""


def upgrade() -> None:
    op.add_column("member_discount", sa.Column("is_from_list", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.get_bind().execute(sa.text(_MARK_LISTED), {"names_file": "%{file}%"})
