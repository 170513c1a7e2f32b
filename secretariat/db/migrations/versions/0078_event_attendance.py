"""Store an event's attendance as a number, and switch off the guest price for late members where nobody chose it."""

import sqlalchemy as sa
from alembic import op

revision = "0078"
down_revision = "0077"


def upgrade() -> None:
    op.add_column("event", sa.Column("attendance_total", sa.Integer(), nullable=True))

    # The rule used to start on for organisations. It stays on where it may have set a price, so that none changes.
    op.execute(
        "UPDATE association SET late_pay_as_guests = false WHERE member_kind <> 'persons'"
        " AND NOT EXISTS (SELECT 1 FROM event WHERE guest_price > member_price)"
    )
