"""Add enrolments, activities and discounts. Each due gives its members an enrolment; no amount changes."""

from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import format_day, keep_item, read_rows

revision = "0042"
down_revision = "0041"

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _keep_locked_advances()
    _create_tables()
    _keep_votes_on_scales()
    op.execute("ALTER TABLE scale DROP COLUMN resolution_id")
    _enrol_members_with_dues()
    _enrol_members_without_dues()
    _forbid_undo()
    op.drop_table("due_cover")
    op.add_column("scale", sa.Column("late_percent", sa.Integer()))
    op.add_column("scale", sa.Column("late_from", sa.Date()))


def _keep_votes_on_scales() -> None:
    votes = (
        "SELECT scale.name, resolution.title, held_on FROM scale JOIN resolution ON resolution.id = resolution_id"
        " JOIN meeting ON meeting.id = meeting_id ORDER BY scale.id"
    )
    for vote in read_rows(votes):
        text = f"Résolution «\u00a0{vote.title}\u00a0», réunion du {format_day(vote.held_on)}"
        keep_item("Cotisations", f"Vote du barème\u00a0: {vote.name}", text, on=vote.held_on)


def _enrol(candidates: str) -> None:
    """Enrol the rows of a SELECT, apart from those who already are for that year."""
    op.execute(
        "INSERT INTO enrolment (version, party_id, year, category_id, due_id, discount_reason, surcharge,"
        " is_from_payment) SELECT 1, party_id, year, category_id, due_id, '', 0, is_from_payment"
        f" FROM ({candidates}) AS candidate WHERE NOT EXISTS"
        " (SELECT 1 FROM enrolment WHERE enrolment.party_id = candidate.party_id AND enrolment.year = candidate.year)"
        " ORDER BY year, party_id"
    )


def _enrol_members_with_dues() -> None:
    """Of several dues for one year, an enrolment takes one that is not cancelled, then one that the member holds."""
    held = "SELECT id AS due_id, party_id FROM due"
    covered = "SELECT due_id, party_id FROM due_cover"
    for state in ("cancelled_on IS NULL", "NOT is_withdrawn"):
        for links in (held, covered):
            _enrol(
                "SELECT latest.party_id, campaign.year, due.category_id, due.id AS due_id,"
                " (due.origin = 'payment' AND campaign.origin = 'payment') AS is_from_payment"
                f" FROM (SELECT link.party_id, max(due.id) AS due_id FROM ({links}) AS link"
                f" JOIN due ON due.id = link.due_id WHERE {state} GROUP BY link.party_id, due.campaign_id) AS latest"
                " JOIN due ON due.id = latest.due_id JOIN campaign ON campaign.id = due.campaign_id"
            )


def _enrol_members_without_dues() -> None:
    """Enrol a club's other members: all took part in each season, but a free or unpriced rate gave no due."""
    seasons = "SELECT year, starts_on, ends_on FROM campaign WHERE origin = 'automatic'"
    _enrol(
        "SELECT party_id, season.year, category_id, CAST(NULL AS BIGINT) AS due_id, FALSE AS is_from_payment"
        f" FROM membership JOIN party ON party.id = party_id CROSS JOIN ({seasons}) AS season"
        " WHERE membership.id IN (SELECT max(id) FROM membership GROUP BY party_id)"
        " AND state = 'active' AND NOT is_archived"
        " AND (joined_on IS NULL OR joined_on <= season.ends_on) AND (left_on IS NULL OR left_on > season.starts_on)"
        " AND NOT EXISTS (SELECT 1 FROM scale_line JOIN campaign ON campaign.scale_id = scale_line.scale_id"
        " JOIN category ON category.id = scale_line.category_id WHERE campaign.year = season.year"
        " AND category.id = membership.category_id AND amount > 0 AND NOT is_honorary)"
    )


def _forbid_undo() -> None:
    """Refuse to undo or redo the actions that enrolments would have had to follow."""
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN (SELECT entry_id FROM journal_change"
        " WHERE table_name = 'due_cover' OR (table_name = 'due' AND (operation <> 'update' OR entry_id IN"
        " (SELECT entry_id FROM journal_change WHERE table_name"
        " IN ('membership', 'household_member', 'party_merge')))))"
    )


def _create_tables() -> None:
    _create_table(
        "activity",
        ("name",),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("position", sa.Integer(), nullable=False),
    )
    _create_table(
        "activity_price",
        ("activity_id", "year"),
        _build_reference("activity_price", "activity"),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("amount", sa.BigInteger()),
    )
    _create_table(
        "member_activity",
        ("party_id", "activity_id"),
        _build_reference("member_activity", "party"),
        _build_reference("member_activity", "activity"),
    )
    _create_table(
        "member_discount",
        ("party_id",),
        _build_reference("member_discount", "party"),
        sa.Column("percent", sa.Integer()),
        sa.Column("amount", sa.BigInteger()),
        sa.Column("reason", sa.String(), nullable=False),
        sa.Column("year", sa.Integer()),
    )
    _create_table(
        "enrolment",
        ("party_id", "year"),
        _build_reference("enrolment", "party"),
        sa.Column("year", sa.Integer(), nullable=False),
        _build_reference("enrolment", "category"),
        _build_reference("enrolment", "due", nullable=True),
        sa.Column("discount_percent", sa.Integer()),
        sa.Column("discount_amount", sa.BigInteger()),
        sa.Column("discount_reason", sa.String(), nullable=False),
        sa.Column("surcharge", sa.BigInteger(), nullable=False),
        sa.Column("is_from_payment", sa.Boolean(), nullable=False),
        _build_reference("enrolment", "payment", nullable=True),
    )
    _create_table(
        "enrolment_activity",
        ("enrolment_id", "activity_id"),
        _build_reference("enrolment_activity", "enrolment"),
        _build_reference("enrolment_activity", "activity"),
        sa.Column("amount", sa.BigInteger(), nullable=False),
    )
    op.create_index("ix_member_activity_activity_id", "member_activity", ["activity_id"])
    op.create_index("ix_enrolment_year", "enrolment", ["year"])
    op.create_index("ix_enrolment_due_id", "enrolment", ["due_id"])
    op.create_index("ix_enrolment_payment_id", "enrolment", ["payment_id"])
    op.create_index("ix_enrolment_activity_activity_id", "enrolment_activity", ["activity_id"])


def _create_table(name: str, unique: tuple[str, ...], *columns: sa.Column[Any]) -> None:
    op.create_table(
        name,
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        *columns,
        sa.PrimaryKeyConstraint("id", name=f"pk_{name}"),
        sa.UniqueConstraint(*unique, name=f"uq_{name}_{'_'.join(unique)}"),
        sqlite_autoincrement=True,
    )


def _keep_locked_advances() -> None:
    """Keep the entries of dues paid before their season in a locked period, and tell the user about the others."""
    op.add_column("due", sa.Column("allows_advance", sa.Boolean(), nullable=False, server_default=sa.true()))
    early_splits = (
        "FROM split JOIN payment ON payment.id = split.transaction_id JOIN due ON due.id = split.receivable_id"
        " JOIN campaign ON campaign.id = due.campaign_id"
        " WHERE payment.booked_on < coalesce(due.earned_on, due.starts_on)"
    )
    op.execute(
        f"UPDATE due SET allows_advance = FALSE WHERE id IN (SELECT due.id {early_splits}"
        ' AND payment.booked_on <= (SELECT max("until") FROM books_lock WHERE unlocked_on IS NULL))'
    )
    # A year's result moves only on the cash basis, and only for a payment made in an earlier year than its due.
    op.execute(
        "INSERT INTO conversion_note (version, code, subject, amount, is_read)"
        " SELECT 1, 'advance_dues', '', moved.amount, FALSE FROM association,"
        f" (SELECT sum(split.amount) AS amount {early_splits}"
        " AND due.allows_advance AND payment.booked_on < campaign.starts_on) AS moved"
        " WHERE moved.amount <> 0"
        " AND (accounting_basis = 'cash' OR (accounting_basis IS NULL AND member_kind = 'persons'))"
    )


def _build_reference(table: str, target: str, *, nullable: bool = False) -> sa.Column[Any]:
    key = sa.ForeignKey(f"{target}.id", name=f"fk_{table}_{target}_id")
    return sa.Column(f"{target}_id", _ID, key, nullable=nullable)
