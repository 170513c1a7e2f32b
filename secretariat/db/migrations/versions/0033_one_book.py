"""Make dues, payments, refunds, deposit slips and classed bank lines the receivables and transactions of one book."""

import json
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0033"
down_revision = "0032"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
_CENTS = sa.BigInteger()
_CATEGORIES = {
    "income": {
        "dues": "756000",
        "gifts": "754100",
        "grants": "741000",
        "events": "706000",
        "services": "706100",
        "sponsoring": "706300",
        "sales": "707000",
        "interest": "768000",
        "other_income": "758000",
    },
    "expense": {
        "supplies": "606000",
        "equipment": "606300",
        "rent": "613000",
        "maintenance": "615000",
        "insurance": "616000",
        "professional_fees": "622600",
        "advertising": "623000",
        "travel": "625100",
        "receptions": "625700",
        "postage": "626000",
        "bank_fees": "627000",
        "affiliations": "628100",
        "taxes": "635000",
        "salaries": "641000",
        "social_charges": "645000",
        "bad_debts": "654000",
        "other_expenses": "658000",
    },
}


def upgrade() -> None:
    """Add the new tables and columns, convert the rows, then drop what they replace."""
    op.add_column("association", sa.Column("accounting_basis", sa.String(32)))
    _add_accounts()
    _add_categories()
    _generalise_payments()
    _generalise_dues()
    _add_splits()
    _drop_replaced_tables()
    _enable_bookkeeping()


def _enable_bookkeeping() -> None:
    connection = op.get_bind()
    for id_, names in connection.execute(sa.text("SELECT id, enabled_features FROM association")).all():
        connection.execute(
            sa.text("UPDATE association SET enabled_features = :names WHERE id = :id"),
            {"names": json.dumps(sorted({*json.loads(names), "bookkeeping"})), "id": id_},
        )


def _create_table(name: str, *columns: Any) -> None:
    op.create_table(
        name,
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        *columns,
        sa.PrimaryKeyConstraint("id", name=f"pk_{name}"),
        sqlite_autoincrement=True,
    )


def _build_key(table: str, name: str, target: str, *, nullable: bool = True) -> sa.Column[Any]:
    return sa.Column(name, _ID, sa.ForeignKey(f"{target}.id", name=f"fk_{table}_{name}"), nullable=nullable)


def _create_indexes(table: str, *names: str) -> None:
    for name in names:
        op.create_index(f"ix_{table}_{name}", table, [name])


def _alter(table: str) -> Any:
    return op.batch_alter_table(table, table_kwargs={"sqlite_autoincrement": True})


def _add_accounts() -> None:
    with _alter("bank_account") as batch:
        batch.add_column(sa.Column("kind", sa.String(32), nullable=False, server_default="bank"))
        batch.add_column(sa.Column("ledger_number", sa.String(), nullable=False, server_default="512000"))
        batch.add_column(sa.Column("opening_balance", _CENTS, nullable=False, server_default="0"))
        batch.add_column(sa.Column("opened_on", sa.Date()))
        batch.add_column(sa.Column("opening_counts_from", sa.Date()))
        batch.add_column(sa.Column("is_closed", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.execute("UPDATE bank_account SET kind = 'online', ledger_number = '511500' WHERE is_online")
    with _alter("bank_account") as batch:
        batch.drop_column("is_online")
    for kind, number in (("bank", "512000"), ("cash", "530000"), ("cheques", "511200")):
        op.execute(
            "INSERT INTO bank_account (version, name, number, currency, kind, ledger_number)"
            f" SELECT 1, '', '', '', '{kind}', '{number}' WHERE NOT EXISTS (SELECT 1 FROM bank_account"
            f" WHERE kind = '{kind}' AND (currency = '' OR currency IN (SELECT currency FROM association)))"
        )


def _add_categories() -> None:
    _create_table(
        "finance_category",
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("key", sa.String(32)),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("ledger_number", sa.String(), nullable=False),
        sa.Column("is_hidden", sa.Boolean(), nullable=False),
        sa.UniqueConstraint("key", name="uq_finance_category_key"),
    )
    op.get_bind().execute(
        sa.text(
            'INSERT INTO finance_category (version, name, "key", kind, ledger_number, is_hidden)'
            " VALUES (1, '', :key, :kind, :number, FALSE)"
        ),
        [
            {"key": key, "kind": kind, "number": number}
            for kind, numbers in _CATEGORIES.items()
            for key, number in numbers.items()
        ],
    )
    _create_table(
        "budget",
        _build_key("budget", "category_id", "finance_category", nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("amount", _CENTS, nullable=False),
        sa.UniqueConstraint("category_id", "year", name="uq_budget_category_id_year"),
    )


def _generalise_payments() -> None:
    with _alter("payment") as batch:
        batch.add_column(sa.Column("kind", sa.String(32), nullable=False, server_default="payment"))
        batch.add_column(_build_key("payment", "account_id", "bank_account"))
        batch.add_column(_build_key("payment", "payment_id", "payment"))
        batch.add_column(sa.Column("booked_on", sa.Date()))
        batch.add_column(sa.Column("description", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("is_cleared", sa.Boolean(), nullable=False, server_default=sa.false()))
        batch.add_column(sa.Column("receipt_name", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("receipt_digest", sa.String()))
        batch.add_column(sa.Column("cheque_count", sa.Integer()))
        batch.alter_column("number", nullable=True, existing_type=sa.String())
        batch.drop_constraint("fk_payment_slip_id", type_="foreignkey")
    _create_indexes("payment", "account_id", "payment_id")
    with _alter("bank_match") as batch:
        batch.add_column(_build_key("bank_match", "transaction_id", "payment"))
    _create_indexes("bank_match", "transaction_id")


def _generalise_dues() -> None:
    with _alter("due") as batch:
        batch.add_column(sa.Column("kind", sa.String(32), nullable=False, server_default="due"))
        batch.add_column(sa.Column("counterparty", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("description", sa.String(), nullable=False, server_default=""))
        batch.add_column(_build_key("due", "finance_category_id", "finance_category"))
        batch.add_column(_build_key("due", "event_id", "event"))
        batch.add_column(_build_key("due", "payment_id", "payment"))
        batch.add_column(sa.Column("grant_id", _ID))
        batch.add_column(sa.Column("is_accrued", sa.Boolean(), nullable=False, server_default=sa.true()))
        batch.add_column(sa.Column("earned_on", sa.Date()))
        batch.add_column(sa.Column("former_rules_until", sa.Date()))
        batch.create_unique_constraint("uq_due_payment_id", ["payment_id"])
        for name in ("campaign_id", "party_id", "membership_id", "category_id"):
            batch.alter_column(name, nullable=True, existing_type=_ID)
        batch.alter_column("full_amount", nullable=True, existing_type=_CENTS)
    _create_indexes("due", "finance_category_id", "event_id")
    op.execute("""UPDATE due SET finance_category_id = (SELECT id FROM finance_category WHERE "key" = 'dues')""")
    # The former journal counted a due from the start of its campaign, and had no account for debts given up.
    locked_until = '(SELECT max("until") FROM books_lock WHERE unlocked_on IS NULL)'
    op.execute(
        f"UPDATE due SET former_rules_until = {locked_until},"
        " earned_on = (SELECT starts_on FROM campaign WHERE campaign.id = due.campaign_id)"
        f" WHERE called_on <= {locked_until}"
    )
    for table in ("due_line", "invoice"):
        op.drop_index(f"ix_{table}_due_id", table)
        op.execute(f"ALTER TABLE {table} RENAME COLUMN due_id TO receivable_id")
        _create_indexes(table, "receivable_id")


def _add_splits() -> None:
    _create_table(
        "split",
        _build_key("split", "transaction_id", "payment", nullable=False),
        sa.Column("amount", _CENTS, nullable=False),
        _build_key("split", "receivable_id", "due"),
        _build_key("split", "category_id", "finance_category"),
        _build_key("split", "account_id", "bank_account"),
        _build_key("split", "event_id", "event"),
        sa.Column("is_cleared", sa.Boolean(), nullable=False),
    )
    _create_indexes("split", "transaction_id", "receivable_id", "category_id", "account_id", "event_id")
    _create_table(
        "conversion_note",
        sa.Column("code", sa.String(), nullable=False),
        sa.Column("subject", sa.String(), nullable=False),
        sa.Column("dated_on", sa.Date()),
        sa.Column("amount", _CENTS, nullable=False),
        sa.Column("is_read", sa.Boolean(), nullable=False),
    )


def _drop_replaced_tables() -> None:
    with _alter("payment") as batch:
        batch.create_foreign_key("fk_payment_slip_id", "payment", ["slip_id"], ["id"])
    op.drop_index("ix_bank_match_refund_id", "bank_match")
    with _alter("bank_match") as batch:
        batch.drop_column("slip_id")
        batch.drop_column("refund_id")
    for table in ("allocation", "refund", "slip"):
        op.drop_table(table)
