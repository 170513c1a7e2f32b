"""Record who the members are, and add households, guardians and rates per household.

An existing file becomes one of organisations, or of both if a person is a member, so that it gains no debt.
"""

import json

import sqlalchemy as sa
from alembic import op

revision = "0031"
down_revision = "0030"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _add_member_kind()
    _add_households_and_guardians()
    _add_dues_without_a_call()
    _declare_imported_columns()
    _add_family_mail()


def _add_member_kind() -> None:
    op.add_column("association", sa.Column("member_kind", sa.String(32), nullable=False, server_default="both"))
    op.add_column("association", sa.Column("automatic_dues_from", sa.Date(), nullable=True))
    op.execute(
        "UPDATE association SET member_kind = 'organisations' WHERE NOT EXISTS"
        " (SELECT 1 FROM membership JOIN party ON party.id = membership.party_id WHERE party.kind = 'person')"
    )


def _add_households_and_guardians() -> None:
    op.add_column("category", sa.Column("is_per_household", sa.Boolean(), nullable=False, server_default=sa.false()))
    _create_table("household")
    _create_table(
        "household_member",
        sa.Column(
            "household_id", _ID, sa.ForeignKey("household.id", name="fk_household_member_household_id"), nullable=False
        ),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id", name="fk_household_member_party_id"), nullable=False),
        sa.UniqueConstraint("party_id", name="uq_household_member_party_id"),
    )
    op.create_index("ix_household_member_household_id", "household_member", ["household_id"])
    _create_table(
        "guardianship",
        sa.Column("minor_id", _ID, sa.ForeignKey("party.id", name="fk_guardianship_minor_id"), nullable=False),
        sa.Column("guardian_id", _ID, sa.ForeignKey("party.id", name="fk_guardianship_guardian_id"), nullable=False),
        sa.UniqueConstraint("minor_id", name="uq_guardianship_minor_id"),
    )
    op.create_index("ix_guardianship_guardian_id", "guardianship", ["guardian_id"])


def _add_dues_without_a_call() -> None:
    for table in ("campaign", "due"):
        op.add_column(table, sa.Column("origin", sa.String(32), nullable=False, server_default="call"))
    op.add_column("due", sa.Column("is_withdrawn", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("due_line", sa.Column("is_automatic", sa.Boolean(), nullable=False, server_default=sa.false()))
    _create_table(
        "due_cover",
        sa.Column("due_id", _ID, sa.ForeignKey("due.id", name="fk_due_cover_due_id"), nullable=False),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id", name="fk_due_cover_party_id"), nullable=False),
    )
    op.create_index("ix_due_cover_due_id", "due_cover", ["due_id"])
    op.create_index("ix_due_cover_party_id", "due_cover", ["party_id"])


def _declare_imported_columns() -> None:
    """Create a text field for each value that imports left on records without one, so that it can be edited."""
    bind = op.get_bind()
    positions: dict[str, int] = dict(bind.execute(sa.text("SELECT name, position FROM own_field")).all())
    extras = bind.scalars(sa.text("SELECT extra FROM party WHERE extra NOT IN ('{}', '') ORDER BY id"))
    names = dict.fromkeys(name for extra in map(json.loads, extras) if isinstance(extra, dict) for name in extra)
    missing = [name for name in names if name not in positions and name != "sponsor"]  # that one is built in
    insert = "INSERT INTO own_field (version, name, kind, choices, position) VALUES (1, :name, 'text', '[]', :position)"
    for position, name in enumerate(missing, start=max(positions.values(), default=0) + 1):
        bind.execute(sa.text(insert), {"name": name, "position": position})


def _add_family_mail() -> None:
    op.add_column("message", sa.Column("addressed_to", sa.String(), nullable=False, server_default=""))
    op.add_column("message", sa.Column("relative_ids", sa.Text(), nullable=True))


def _create_table(name: str, *items: sa.schema.SchemaItem) -> None:
    op.create_table(
        name,
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        *items,
        sa.PrimaryKeyConstraint("id", name=f"pk_{name}"),
        sqlite_autoincrement=True,
    )
