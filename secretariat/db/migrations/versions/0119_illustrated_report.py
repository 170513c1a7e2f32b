"""Store a report's cover photo and the figures typed for earlier years, and move its photos into its texts."""

import sqlalchemy as sa
from alembic import op

from secretariat.core.rich_text import escape_markdown_inline
from secretariat.db.migration_keeping import read_rows
from secretariat.db.migration_operations import drop_tables

revision = "0119"
down_revision = "0118"

_APPEND = sa.text(
    "UPDATE report_chapter SET text = CASE WHEN text = '' THEN :photo ELSE text || :break || :photo END WHERE id = :id"
)


def upgrade() -> None:
    op.create_table(
        "typed_figure",
        sa.Column("id", sa.BigInteger().with_variant(sa.Integer(), "sqlite"), primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("key", sa.String(), nullable=False),
        sa.Column("value", sa.BigInteger(), nullable=False),
        sa.UniqueConstraint("year", "key"),
        sqlite_autoincrement=True,
    )
    op.add_column("report_version", sa.Column("cover", sa.String(), nullable=False, server_default=""))
    for name in ("is_typed", "is_before_typed"):
        op.add_column("report_figure", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))

    # The description of a picture is not printed, so a caption becomes a paragraph.
    for photo in read_rows("SELECT chapter_id, digest, caption FROM report_photo ORDER BY id"):
        caption = escape_markdown_inline(photo.caption.strip())
        markdown = f'![{caption}](picture:{photo.digest} "medium")' + (f"\n\n*{caption}*" if caption else "")
        op.get_bind().execute(_APPEND, {"id": photo.chapter_id, "photo": markdown, "break": "\n\n"})
    drop_tables("report_photo")
