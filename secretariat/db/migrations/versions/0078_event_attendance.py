"""Store an event's attendance as a number, and switch off the guest price for late members where nobody chose it."""

import sqlalchemy as sa
from alembic import op

from secretariat.db.change_journal import unpack_row_values

revision = "0078"
down_revision = "0077"


def upgrade() -> None:
    op.add_column("event", sa.Column("attendance_total", sa.Integer(), nullable=True))

    if _was_switched_on():
        return

    # The rule used to start on for organisations. It stays on where it may have set a price, so that none changes.
    op.execute(
        "UPDATE association SET late_pay_as_guests = false WHERE member_kind <> 'persons'"
        " AND NOT EXISTS (SELECT 1 FROM event WHERE guest_price > member_price)"
    )


def _was_switched_on() -> bool:
    """Return whether somebody ticked the rule. A change of the kind of members set it too, without asking."""
    query = """SELECT "before", "after" FROM journal_change
        WHERE table_name = 'association' AND operation = 'update' ORDER BY id DESC"""
    for change in op.get_bind().execute(sa.text(query)).all():
        before, after = (unpack_row_values(values) or {} for values in change)
        if before.get("late_pay_as_guests") != after.get("late_pay_as_guests"):
            return bool(after.get("late_pay_as_guests")) and before.get("member_kind") == after.get("member_kind")
    return False
