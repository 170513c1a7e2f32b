"""Store the date on which a convocation was sent, apart from when it was created."""

from datetime import UTC
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from alembic import op

revision = "0008"
down_revision = "0007"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("convocation_issued", sa.Column("sent_on", sa.Date(), nullable=True))
    # Until now the minutes said that convocations left on the day on which they were made: what is written stays true.
    issued = sa.table(
        "convocation_issued",
        sa.column("id", sa.BigInteger),
        sa.column("meeting_id", sa.BigInteger),
        sa.column("issued_at", sa.DateTime(timezone=True)),
        sa.column("sent_on", sa.Date),
    )
    meeting = sa.table("meeting", sa.column("id", sa.BigInteger), sa.column("time_zone", sa.String))
    query = sa.select(issued.c.id, issued.c.issued_at, meeting.c.time_zone).join(
        meeting, meeting.c.id == issued.c.meeting_id
    )
    days = [
        {"known": id_, "on": (at if at.tzinfo else at.replace(tzinfo=UTC)).astimezone(ZoneInfo(zone)).date()}
        for id_, at, zone in op.get_bind().execute(query)
    ]
    if days:
        op.get_bind().execute(
            issued.update().where(issued.c.id == sa.bindparam("known")).values(sent_on=sa.bindparam("on")), days
        )
