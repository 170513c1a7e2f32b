"""Add tax receipts for gifts."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0037"
down_revision = "0036"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    """Create the tables; the feature stays off."""
    _create_table(
        "tax_entitlement",
        sa.Column("is_confirmed", sa.Boolean(), nullable=False),
        sa.Column("quality", sa.String(32), nullable=False),
        *_build_texts("decree", "signatory_name", "signatory_title"),
        sa.Column("declared_until", sa.Date()),
    )
    _create_table(
        "tax_receipt",
        *_build_texts("number", "name", "legal_form", "siren", "street", "postcode", "city", "country", "email"),
        sa.Column("issued_on", sa.Date(), nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id", name="fk_tax_receipt_party_id")),
        sa.Column("is_company", sa.Boolean(), nullable=False),
        sa.Column("issuer", sa.Text(), nullable=False),
        sa.Column("cancelled_on", sa.Date()),
        *_build_texts("cancel_reason"),
        sa.UniqueConstraint("number", name="uq_tax_receipt_number"),
    )
    _create_table(
        "tax_receipt_line",
        sa.Column(
            "receipt_id", _ID, sa.ForeignKey("tax_receipt.id", name="fk_tax_receipt_line_receipt_id"), nullable=False
        ),
        sa.Column("transaction_id", _ID, nullable=False),
        sa.Column("given_on", sa.Date(), nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("method", sa.String(32), nullable=False),
    )
    op.create_index("ix_tax_receipt_party_id", "tax_receipt", ["party_id"])
    for name in ("receipt_id", "transaction_id"):
        op.create_index(f"ix_tax_receipt_line_{name}", "tax_receipt_line", [name])


def _build_texts(*names: str) -> list[sa.Column[Any]]:
    return [sa.Column(name, sa.String(), nullable=False) for name in names]


def _create_table(name: str, *columns: Any) -> None:
    op.create_table(
        name,
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        *columns,
        sa.PrimaryKeyConstraint("id", name=f"pk_{name}"),
        sqlite_autoincrement=True,
    )
