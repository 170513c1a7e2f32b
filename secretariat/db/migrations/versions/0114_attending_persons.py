"""Store who is expected for each member of a roll, who was only allowed to vote, and the proxies left out of a vote."""

import sqlalchemy as sa
from alembic import op

revision = "0114"
down_revision = "0113"

# A meeting that has begun keeps its counts: without a person, each of its members has a limit of proxies of her own.
_NAME_EXPECTED_PERSONS = """
UPDATE roll_line SET person_id = coalesce(
    (SELECT guardian_id FROM guardianship WHERE minor_id = roll_line.party_id AND roll_line.representative <> ''),
    (
        SELECT min(contact.person_id) FROM contact JOIN party ON party.id = contact.person_id
        WHERE contact.organisation_id = roll_line.party_id AND party.name = roll_line.representative
    ),
    party_id
)
WHERE membership_id IS NOT NULL AND roll_id IN (
    SELECT roll.id FROM roll JOIN meeting ON meeting.id = roll.meeting_id
    WHERE meeting.state IN ('draft', 'convened')
    AND meeting.id NOT IN (SELECT meeting_id FROM attendance WHERE presence IN ('present', 'remote'))
    AND meeting.id NOT IN (SELECT meeting_id FROM online_vote)
)
"""


def upgrade() -> None:
    op.add_column("roll_line", sa.Column("person_id", sa.BigInteger().with_variant(sa.Integer(), "sqlite")))
    op.add_column("roll_line", sa.Column("is_only_allowed", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("resolution", sa.Column("recused_proxy_votes", sa.Integer(), nullable=False, server_default="0"))
    op.execute(_NAME_EXPECTED_PERSONS)
