"""Store the season that the enrolment link is for."""

import sqlalchemy as sa
from alembic import op

from secretariat.core.clock import read_system_date

revision = "0122"
down_revision = "0121"


def upgrade() -> None:
    op.add_column("association", sa.Column("enrolment_url_year", sa.Integer()))

    # A link stays with the last season that has dues, or else with the running one.
    today = read_system_date()
    statement = sa.text(
        """UPDATE association SET enrolment_url_year = COALESCE(
            (SELECT MAX(year) FROM campaign), :year - CASE WHEN year_start_month > :month THEN 1 ELSE 0 END
        ) WHERE enrolment_url <> ''"""
    )
    op.execute(statement.bindparams(year=today.year, month=today.month))
