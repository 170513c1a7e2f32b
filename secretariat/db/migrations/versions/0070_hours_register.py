"""Store on each entry of volunteer hours the hourly rate of its date, and keep the table of rates as an item."""

from datetime import date

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import format_cents, format_day, format_fields, keep_item
from secretariat.db.migration_operations import drop_columns, drop_tables

revision = "0070"
down_revision = "0069"

# The gross minimum wage in euro cents, which 1.2.0 applied until the first rate of the association.
_MINIMUM_WAGES = (
    (date(2024, 1, 1), 1165),
    (date(2024, 11, 1), 1188),
    (date(2026, 1, 1), 1202),
    (date(2026, 6, 1), 1231),
    (date(2026, 12, 1), 1251),
)

_hours = sa.table("hours_given", sa.column("given_on", sa.Date), sa.column("hourly_rate", sa.BigInteger))
_rates = sa.table("hour_rate", sa.column("since", sa.Date), sa.column("amount", sa.BigInteger))


def upgrade() -> None:
    op.add_column("hours_given", sa.Column("hourly_rate", sa.BigInteger(), nullable=True))

    connection = op.get_bind()
    is_in_euros = connection.scalar(sa.text("SELECT currency FROM association")) == "EUR"
    wages = _MINIMUM_WAGES if is_in_euros else ()
    own_rates = connection.execute(sa.select(_rates).order_by(_rates.c.since)).all()

    # Each rate overwrites those before it in this order, from its date on.
    for since, amount in (*wages, *own_rates):
        connection.execute(sa.update(_hours).where(_hours.c.given_on >= since).values(hourly_rate=amount))

    if own_rates:
        lines = (
            (f"À partir du {format_day(since)}", f"{format_cents(amount)} de l’heure") for since, amount in own_rates
        )
        keep_item("Bénévolat", "Valeur de l’heure de bénévolat", format_fields(*lines))

    op.execute("DELETE FROM counter WHERE series = 'hours from presences'")
    drop_tables("hour_rate")
    drop_columns("hours_given", "is_from_presence")
