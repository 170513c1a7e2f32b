"""Add statute texts, online votes, voting methods, annexes and signed minutes."""

import re

import sqlalchemy as sa
from alembic import op

from secretariat.core.text_normalization import normalize

revision = "0024"
down_revision = "0023"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _statutes()
    _online_votes()
    _ways_to_vote()
    _minutes()
    _register()
    _agenda()


def _statutes() -> None:
    op.add_column("statute_parameter", sa.Column("is_silent", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.create_table(
        "statute_text",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("effective_on", sa.Date(), nullable=False),
        sa.Column("file_name", sa.String(), nullable=False),
        sa.Column("digest", sa.String(), nullable=False),
        sa.Column("pages", sa.Text(), nullable=False),
        sa.UniqueConstraint("effective_on", name=op.f("uq_statute_text_effective_on")),
        sqlite_autoincrement=True,
    )
    # Who recorded « two thirds » for an extraordinary assembly was shown « at least », and meant it.
    op.execute(
        "INSERT INTO statute_parameter (version, meeting_kind, name, value, article, effective_on)"
        " SELECT 1, meeting_kind, 'majority_is_strict', 'false', article, effective_on FROM statute_parameter AS one"
        " WHERE meeting_kind = 'extraordinary' AND name = 'majority' AND NOT EXISTS ("
        "SELECT 1 FROM statute_parameter WHERE meeting_kind = 'extraordinary' AND name = 'majority_is_strict'"
        " AND effective_on <= one.effective_on)"
    )


def _online_votes() -> None:
    op.create_table(
        "online_vote",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("meeting_id", _ID, sa.ForeignKey("meeting.id"), nullable=False, index=True),
        sa.Column("taken_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("counted_as", sa.String(32), nullable=False),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("file_name", "digest", "layout")),
        sa.Column("meanings", sa.Text(), nullable=False),
        *(sa.Column(name, sa.DateTime(timezone=True), nullable=True) for name in ("first_at", "last_at")),
        *(sa.Column(name, sa.Integer(), nullable=False) for name in ("voter_count", "votes", "aside_count")),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "online_box",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("online_vote_id", _ID, sa.ForeignKey("online_vote.id"), nullable=False, index=True),
        sa.Column("resolution_id", _ID, sa.ForeignKey("resolution.id"), nullable=True, index=True),
        sa.Column("election_id", _ID, sa.ForeignKey("election.id"), nullable=True, index=True),
        sa.Column("number", sa.Integer(), nullable=False),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("counts", "voters")),
        sqlite_autoincrement=True,
    )


def _ways_to_vote() -> None:
    with op.batch_alter_table("resolution", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.add_column(sa.Column("question", sa.Text(), nullable=True))
        batch.add_column(sa.Column("earlier", sa.Text(), nullable=True))
        batch.add_column(sa.Column("settled", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("election_id", _ID, nullable=True))
        batch.create_foreign_key("fk_resolution_election_id", "election", ["election_id"], ["id"])
    op.create_index("ix_resolution_election_id", "resolution", ["election_id"])
    op.add_column("vote_count", sa.Column("boxes", sa.Text(), nullable=True))
    op.add_column("candidate_votes", sa.Column("against", sa.Integer(), nullable=False, server_default="0"))


def _minutes() -> None:
    op.add_column("resolution", sa.Column("presented_text", sa.Text(), nullable=False, server_default=""))
    op.add_column("resolution", sa.Column("amended_by", sa.String(), nullable=False, server_default=""))
    op.create_table(
        "annex",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("meeting_id", _ID, nullable=False),
        sa.Column("title", sa.String(), nullable=False),
        sa.Column("file_name", sa.String(), nullable=False),
        sa.Column("digest", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(["meeting_id"], ["meeting.id"], name=op.f("fk_annex_meeting_id_meeting")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_annex")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_annex_meeting_id"), "annex", ["meeting_id"])


def _register() -> None:
    op.create_table(
        "signed_paper",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("meeting_id", _ID, nullable=False),
        sa.Column("kind", sa.String(length=32), nullable=False),
        sa.Column("signed_on", sa.Date(), nullable=False),
        sa.Column("after_seal", sa.Integer(), nullable=False),
        sa.Column("content", sa.Text(), nullable=False),
        sa.Column("previous", sa.String(), nullable=False),
        sa.Column("fingerprint", sa.String(), nullable=False),
        sa.Column("pdf_digest", sa.String(), nullable=False),
        sa.ForeignKeyConstraint(["meeting_id"], ["meeting.id"], name=op.f("fk_signed_paper_meeting_id")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_signed_paper")),
        sa.UniqueConstraint("previous", name=op.f("uq_signed_paper_previous")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_signed_paper_meeting_id"), "signed_paper", ["meeting_id"])
    # Minutes were submitted, approved, then signed. What could be edited is a draft, and keeps its day of approval;
    # what was signed was approved too. Undoing one of those steps would lead to a state that is gone.
    op.execute("UPDATE meeting SET minutes_state = 'draft' WHERE minutes_state IN ('submitted', 'approved')")
    op.execute("UPDATE meeting SET minutes_state = 'approved' WHERE minutes_state = 'signed'")
    entries = sa.table("journal_entry", sa.column("message"), sa.column("is_undoable", sa.Boolean()))
    op.execute(entries.update().where(entries.c.message == "Minutes of “{title}”: {state}").values(is_undoable=False))


def _agenda() -> None:
    """Add a subject to agenda items, and infer it from the title for existing ones."""
    op.add_column("agenda_item", sa.Column("subject", sa.String(32), nullable=False, server_default="other"))
    op.add_column("agenda_item", sa.Column("about", sa.String(), nullable=False, server_default=""))
    title_patterns = (
        ("minutes", r"proces.verba(l|ux)|pv|minutes"),
        ("ratification", r"co-?optations?|co-?options?"),
        ("election", r"(re)?elections?|elire|renouvellement .*(conseil|ca|bureau|tiers|moitie|admin\w+|mandats?)"),
        ("dissolution", r"dissolution|fusion|merger"),
        ("statutes", r"statuts|modifications? statutaires?|statutes"),
        ("by_laws", r"reglement interieur|internal rules"),
        ("accounts", r"comptes(?!.rendus)|(bilan|rapport) financier|accounts"),
        ("discharge", r"quitus|discharge"),
        ("result", r"affectation d\w+ resultats?|allocation of the result"),
        ("budget", r"budget"),
        ("dues", r"cotisations?|membership fees"),
        ("report", r"(rapport|bilan) moral|president's report"),
        ("activity", r"(rapport|bilan|rendu) d'activites?|activity report"),
        ("admissions", r"admissions?"),
        ("formalities", r"formalites|formalities"),
        ("questions", r"(questions?|points?) diverse?s?|^divers$|other business"),
    )
    connection = op.get_bind()
    for item_id, title in connection.execute(sa.text("SELECT id, title FROM agenda_item")).all():
        matched_subject = next(
            (subject for subject, words in title_patterns if re.search(rf"\b({words})\b", normalize(title))), None
        )
        if matched_subject is not None:
            update_subject = sa.text("UPDATE agenda_item SET subject = :subject WHERE id = :id")
            connection.execute(update_subject, {"subject": matched_subject, "id": item_id})
