"""Move the convocation log into the outbox."""

import sqlalchemy as sa
from alembic import op

revision = "0011"
down_revision = "0010"
branch_labels = None
depends_on = None

# Each making of convocations becomes a mailing about its meeting, each convocation a message of it.
_MAILINGS = """
    INSERT INTO mailing (version, kind, about_table, about_id, title, sender, created_at, created_by, seat, is_paused,
                         is_erratum)
    SELECT 1, 'convocation', 'meeting', issued.meeting_id, meeting.title, '', issued.issued_at,
           COALESCE((SELECT MAX(entry.actor) FROM journal_entry AS entry WHERE entry.at = issued.issued_at), ''), '',
           :no, issued.is_erratum
    FROM convocation_issued AS issued JOIN meeting ON meeting.id = issued.meeting_id
    GROUP BY issued.meeting_id, meeting.title, issued.issued_at, issued.is_erratum
    ORDER BY MIN(issued.id)
"""
_MESSAGES = """
    INSERT INTO message (version, mailing_id, party_id, name, channel, address, subject, state, state_at, attempts,
                         reply, number, digest, sent_on, returned_on, return_reason)
    SELECT 1, mailing.id, issued.party_id, party.name, issued.channel, issued.address, '',
           CASE WHEN issued.withdrawn_at IS NOT NULL THEN 'withdrawn'
                WHEN issued.returned_on IS NOT NULL AND issued.channel = 'email' THEN 'refused'
                WHEN issued.returned_on IS NOT NULL THEN 'returned'
                WHEN issued.sent_on IS NULL THEN CASE issued.channel WHEN 'email' THEN 'drafted' ELSE 'printed' END
                ELSE CASE issued.channel WHEN 'email' THEN 'accepted' WHEN 'hand' THEN 'handed' ELSE 'posted' END END,
           COALESCE(issued.withdrawn_at, issued.issued_at), 0, '', '', issued.digest, issued.sent_on,
           issued.returned_on, issued.return_reason
    FROM convocation_issued AS issued
    JOIN party ON party.id = issued.party_id
    JOIN mailing ON mailing.kind = 'convocation' AND mailing.about_id = issued.meeting_id
                AND mailing.created_at = issued.issued_at AND mailing.is_erratum = issued.is_erratum
    ORDER BY issued.id
"""


def upgrade() -> None:
    op.execute(sa.text(_MAILINGS).bindparams(no=False))
    op.execute(_MESSAGES)
    op.drop_table("convocation_issued")
    # What these actions wrote has no table any more: they stay in the history, and cannot be replayed.
    entry = sa.table("journal_entry", sa.column("id", sa.BigInteger), sa.column("is_undoable", sa.Boolean))
    change = sa.table("journal_change", sa.column("entry_id", sa.BigInteger), sa.column("table_name", sa.String))
    gone = sa.select(change.c.entry_id).where(change.c.table_name == "convocation_issued")
    op.execute(entry.update().where(entry.c.id.in_(gone)).values(is_undoable=sa.false()))
