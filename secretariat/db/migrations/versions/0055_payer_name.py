"""Store with each payment who paid, so that naming another guardian no longer changes it."""

from datetime import date

import sqlalchemy as sa
from alembic import op

revision = "0055"
down_revision = "0054"

_ADULT_AGE = 18


def upgrade() -> None:
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    op.add_column("payment", sa.Column("payer_name", sa.String(), nullable=False, server_default=""))
    op.add_column("payment", sa.Column("guardian_id", identifier, nullable=True))

    # Until now, papers named today's guardian of whoever was a child on the day of the payment.
    query = sa.text(
        "SELECT payment.id, payment.paid_on, child.born_on, guardian.id AS guardian_id, guardian.name FROM payment"
        " JOIN party AS child ON child.id = payment.party_id"
        " JOIN guardianship ON guardianship.minor_id = child.id"
        " JOIN party AS guardian ON guardian.id = guardianship.guardian_id"
        " WHERE payment.amount > 0"
    ).columns(paid_on=sa.Date(), born_on=sa.Date())
    payers = [
        {"id": row.id, "name": row.name, "guardian_id": row.guardian_id}
        for row in op.get_bind().execute(query)
        if _is_child(row.born_on, row.paid_on)
    ]
    if payers:
        update = sa.text("UPDATE payment SET payer_name = :name, guardian_id = :guardian_id WHERE id = :id")
        op.get_bind().execute(update, payers)


def _is_child(born_on: date | None, on: date) -> bool:
    return born_on is None or (on.year - _ADULT_AGE, on.month, on.day) < (born_on.year, born_on.month, born_on.day)
