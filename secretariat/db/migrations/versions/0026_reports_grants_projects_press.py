"""Add annual reports, volunteer hours, objectives, grants, projects, charters and press."""

import sqlalchemy as sa
from alembic import op

revision = "0026"
down_revision = "0025"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _reports()
    _hours()
    _guard()
    _objectives()
    _subsidies()
    _projects()
    _pledges()
    _press()


def _record(name: str, *parts: sa.schema.SchemaItem) -> None:
    head = (sa.Column("id", _ID, primary_key=True), sa.Column("version", sa.Integer(), nullable=False))
    op.create_table(name, *head, *parts, sqlite_autoincrement=True)


def _reports() -> None:
    """The report of a year, once frozen."""
    _record(
        "report",
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("names_firms", sa.Boolean(), nullable=False),
        sa.Column("counts_managers", sa.Boolean(), nullable=False),
        sa.Column("frozen_at", sa.DateTime(timezone=True)),
        sa.Column("first_on", sa.Date()),
        sa.Column("last_on", sa.Date()),
        sa.Column("compared_year", sa.Integer()),
        sa.Column("meeting_id", _ID),
        sa.Column("assembly_on", sa.Date()),
        sa.Column("approved_on", sa.Date()),
        sa.UniqueConstraint("year", "number", name="uq_report_year_number"),
    )
    _record(
        "report_figure",
        sa.Column("report_id", _ID, sa.ForeignKey("report.id", name="fk_report_figure_report_id"), nullable=False),
        sa.Column("key", sa.String(), nullable=False),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("value", sa.BigInteger(), nullable=False),
        sa.Column("whole", sa.BigInteger()),
        sa.Column("aside", sa.Integer()),
        sa.Column("before", sa.BigInteger()),
        sa.Column("before_whole", sa.BigInteger()),
        sa.Column("before_aside", sa.Integer()),
    )
    op.create_index("ix_report_figure_report_id", "report_figure", ["report_id"])
    _record(
        "report_text",
        sa.Column("report_id", _ID, sa.ForeignKey("report.id", name="fk_report_text_report_id"), nullable=False),
        sa.Column("card", sa.String(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("is_typed", sa.Boolean(), nullable=False),
        sa.UniqueConstraint("report_id", "card", name="uq_report_text_report_id_card"),
    )


def _hours() -> None:
    """Hours that were given, and their worth."""
    op.add_column("hours_given", sa.Column("is_from_presence", sa.Boolean(), nullable=False, server_default=sa.false()))
    _record(
        "hour_rate",
        sa.Column("since", sa.Date(), nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.UniqueConstraint("since", name=op.f("uq_hour_rate_since")),
    )


def _guard() -> None:
    """From where on ties between voters are marked."""
    names = ("group_percent", "newcomers_percent", "days", "sponsored", "proxies")
    _record("guard_limits", *(sa.Column(name, sa.Integer(), nullable=False) for name in names))


def _objectives() -> None:
    """Objectives and their actions."""
    _record(
        "objective",
        sa.Column("title", sa.String(), nullable=False),
        sa.Column("details", sa.Text(), nullable=False),
        sa.Column("meeting_id", _ID, sa.ForeignKey("meeting.id"), nullable=True, index=True),
        sa.Column("resolution_id", _ID, sa.ForeignKey("resolution.id"), nullable=True, index=True),
        sa.Column("voted_on", sa.Date(), nullable=True),
    )
    _record(
        "action",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("name", "responsible")),
        sa.Column("objective_id", _ID, sa.ForeignKey("objective.id"), nullable=True, index=True),
        sa.Column("person_id", _ID, sa.ForeignKey("party.id"), nullable=True, index=True),
        *(sa.Column(name, sa.String(32), nullable=False) for name in ("horizon", "state")),
        *(sa.Column(name, sa.Date(), nullable=True) for name in ("due_on", "closed_on", "noted_on")),
        sa.Column("standing", sa.Text(), nullable=False),
    )


def _subsidies() -> None:
    """Subsidies, their steps, expenses and shares."""

    def link(table: str, *, nullable: bool = False, index: bool = True) -> sa.Column[int]:
        return sa.Column(f"{table}_id", _ID, sa.ForeignKey(f"{table}.id"), nullable=nullable, index=index)

    _record("funder", sa.Column("name", sa.String(), nullable=False), sa.Column("papers", sa.Text(), nullable=False))
    _record(
        "subsidy",
        link("funder"),
        link("action"),
        sa.Column("aid", sa.String(32), nullable=False),
        *(sa.Column(name, sa.Integer(), nullable=False) for name in ("year_from", "year_to", "gap_percent")),
        sa.Column("asked", sa.BigInteger(), nullable=False),
        *(sa.Column(name, sa.BigInteger(), nullable=True) for name in ("granted", "volunteering")),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("refusal", "reference")),
        sa.Column("cap_percent", sa.Integer(), nullable=True),
        sa.Column("answers", sa.Text(), nullable=False),
    )
    _record(
        "subsidy_step",
        link("subsidy"),
        sa.Column("kind", sa.String(32), nullable=False),
        *(sa.Column(name, sa.Date(), nullable=True) for name in ("due_on", "done_on")),
        sa.Column("amount", sa.BigInteger(), nullable=True),
        sa.Column("line_id", _ID, nullable=True),
    )
    _record(
        "expense",
        sa.Column("label", sa.String(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("nature", sa.String(32), nullable=False),
        sa.Column("paid", sa.BigInteger(), nullable=False),
    )
    _record(
        "expense_share",
        link("expense", index=False),
        link("action"),
        sa.Column("percent", sa.Integer(), nullable=False),
        sa.Column("planned", sa.BigInteger(), nullable=True),
        sa.UniqueConstraint("expense_id", "action_id"),
    )
    _record(
        "subsidy_file",
        link("subsidy"),
        link("expense", nullable=True),
        *(sa.Column(name, sa.String(32), nullable=False) for name in ("step", "paper")),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("name", "digest")),
        sa.Column("added_on", sa.Date(), nullable=False),
    )


def _projects() -> None:
    """Labelled projects."""

    def of(table: str, name: str, *, nullable: bool = False) -> sa.Column[int]:
        return sa.Column(name, _ID, sa.ForeignKey(f"{table}.id"), nullable=nullable, index=True)

    _record(
        "label_rules",
        sa.Column("grid", sa.Text(), nullable=False),
        *(sa.Column(name, sa.Integer(), nullable=False) for name in ("committee_days", "review_days", "file_days")),
        sa.Column("members_only", sa.Boolean(), nullable=False),
    )
    _record(
        "project",
        of("party", "carrier_id"),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("title", "call_title")),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("summary", "stop_reason")),
        *(sa.Column(name, sa.Date(), nullable=False) for name in ("closes_on", "received_on")),
        *(sa.Column(name, sa.Date(), nullable=True) for name in ("admitted_on", "aid_on", "stopped_on")),
        *(sa.Column(name, sa.BigInteger(), nullable=True) for name in ("budget", "asked", "aid")),
        sa.Column("grid", sa.Text(), nullable=True),
        sa.Column("stop", sa.String(32), nullable=True),
    )
    _record(
        "project_partner",
        of("project", "project_id"),
        of("party", "party_id", nullable=True),
        sa.Column("name", sa.String(), nullable=False),
        sa.UniqueConstraint("project_id", "party_id"),
    )
    _record(
        "project_review",
        of("project", "project_id"),
        of("party", "person_id"),
        sa.Column("marks", sa.Text(), nullable=True),
        sa.Column("comment", sa.Text(), nullable=False),
    )
    _record(
        "project_examination",
        of("project", "project_id"),
        sa.Column("resolution_id", _ID, nullable=False, index=True),
        sa.Column("opinion", sa.String(32), nullable=True),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("reasons", "advice", "text")),
        sa.Column("number", sa.String(), nullable=True),
        sa.Column("issued_on", sa.Date(), nullable=True),
        sa.UniqueConstraint("number"),
    )
    _record(
        "project_follow_up",
        of("project", "project_id"),
        sa.Column("noted_on", sa.Date(), nullable=False),
        sa.Column("advance", sa.String(32), nullable=False),
        sa.Column("jobs", sa.Integer(), nullable=True),
        sa.Column("text", sa.Text(), nullable=False),
    )


def _pledges() -> None:
    """Texts, their versions and signatures."""
    _record(
        "pledge",
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("title", sa.String(), nullable=False),
        sa.Column("is_open", sa.Boolean(), nullable=False),
    )
    _record(
        "pledge_edition",
        sa.Column("pledge_id", _ID, sa.ForeignKey("pledge.id"), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("dated_on", sa.Date(), nullable=False),
        sa.Column("adopted_by", sa.String(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("digest", sa.String(), nullable=True),
        sa.UniqueConstraint("pledge_id", "number"),
    )
    _record(
        "pledge_signature",
        sa.Column("edition_id", _ID, sa.ForeignKey("pledge_edition.id"), nullable=False, index=True),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id"), nullable=True, index=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("name", "email", "signer", "capacity")),
        sa.Column("signed_on", sa.Date(), nullable=False),
        sa.Column("means", sa.String(32), nullable=False),
        *(
            sa.Column(name, sa.Boolean(), nullable=False)
            for name in ("is_person", "is_public", "is_signer_public", "has_consented")
        ),
        sa.Column("withdrawn_on", sa.Date(), nullable=True),
        sa.Column("digest", sa.String(), nullable=True),
    )
    _record(
        "pledge_approach",
        sa.Column("pledge_id", _ID, sa.ForeignKey("pledge.id"), nullable=False, index=True),
        sa.Column("made_on", sa.Date(), nullable=False),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("made_by", "official")),
    )


def _press() -> None:
    """Press contacts, releases and coverage."""
    _record(
        "press_contact",
        sa.Column("kind", sa.String(32), nullable=False),
        *(
            sa.Column(name, sa.String(), nullable=False)
            for name in ("name", "medium", "area", "rhythm", "subjects", "email", "phone")
        ),
        sa.Column("accepts_embargo", sa.Boolean(), nullable=False),
        sa.Column("heard_on", sa.Date(), nullable=False),
        sa.Column("refused_on", sa.Date(), nullable=True),
    )
    _record(
        "press_release",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("title", "quoted", "contact")),
        sa.Column("dated_on", sa.Date(), nullable=False),
        sa.Column("embargo_at", sa.DateTime(timezone=True), nullable=True),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("lead", "text", "quote", "about")),
        sa.Column("is_quote_approved", sa.Boolean(), nullable=False),
    )
    _record(
        "press_coverage",
        sa.Column("release_id", _ID, sa.ForeignKey("press_release.id"), nullable=True, index=True),
        sa.Column("published_on", sa.Date(), nullable=False),
        *(
            sa.Column(name, sa.String(), nullable=False)
            for name in ("medium", "title", "link", "author", "note", "dispatch")
        ),
    )
