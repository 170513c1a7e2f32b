"""Make a charter of each edition, with its own signatures. The lobbying log and the templates become kept items.

The latest edition keeps the id of its charter, which saved lists and finalised reports hold. Each earlier one ends on
the day of the next, so that its signatures are counted and published on the same days as before.
"""

from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import format_fields, keep_item, keep_template, read_rows
from secretariat.db.migration_operations import drop_columns, drop_tables

revision = "0067"
down_revision = "0066"

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
_AREA = "Chartes"
_MEANS = {"paper": "sur papier", "form": "formulaire en ligne", "meeting": "en réunion"}
_UNPUBLISHED_NOTE = "Publication autorisée, mais suspendue : la charte était réservée aux adhérents."

_charters = sa.table(
    "pledge",
    *map(sa.column, ("id", "version", "kind", "title", "text", "digest", "note")),
    sa.column("is_open", sa.Boolean),
    sa.column("dated_on", sa.Date),
    sa.column("ended_on", sa.Date),
)
_editions = sa.table(
    "pledge_edition",
    *map(sa.column, ("id", "pledge_id", "number", "adopted_by", "text", "digest")),
    sa.column("dated_on", sa.Date),
)
_signatures = sa.table(
    "pledge_signature",
    *map(sa.column, ("edition_id", "pledge_id", "party_id", "means")),
    sa.column("note", sa.Text),
    sa.column("is_public", sa.Boolean),
    sa.column("is_signer_public", sa.Boolean),
)


def upgrade() -> None:
    _keep_what_has_no_field()

    for name in ("text", "note"):
        op.add_column("pledge", sa.Column(name, sa.Text(), nullable=False, server_default=""))
    op.add_column("pledge", sa.Column("digest", sa.String()))
    op.add_column("pledge", sa.Column("dated_on", sa.Date()))
    op.add_column("pledge", sa.Column("ended_on", sa.Date()))
    op.add_column("pledge_signature", sa.Column("pledge_id", _ID))
    op.add_column("pledge_signature", sa.Column("note", sa.Text(), nullable=False, server_default=""))

    for charter in op.get_bind().execute(sa.select(_charters).order_by(_charters.c.id)).all():
        _split_editions(charter)
    for means, label in _MEANS.items():
        op.execute(
            sa.update(_signatures).where(_signatures.c.means == means).values(note=f"Mode de signature : {label}")
        )
    _keep_outsiders_unpublished()

    with op.batch_alter_table("pledge_signature", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.alter_column("pledge_id", existing_type=_ID, nullable=False)
        batch.alter_column("signed_on", existing_type=sa.Date(), nullable=True)
        batch.create_foreign_key("fk_pledge_signature_pledge_id", "pledge", ["pledge_id"], ["id"])
        batch.create_index("ix_pledge_signature_pledge_id", ["pledge_id"])
    drop_columns("pledge_signature", "edition_id", "means")
    drop_tables("pledge_approach", "pledge_edition")
    drop_columns("pledge", "is_open")

    # The messages hold their own content, so they stay readable. Nothing could check that a queued one is still true.
    op.execute(
        "UPDATE message SET state = 'withdrawn', reply = 'upgrade' WHERE state IN ('waiting', 'later')"
        " AND mailing_id IN (SELECT id FROM mailing WHERE kind IN ('pledge_request', 'pledge_certificate'))"
    )
    op.execute("UPDATE mailing SET about_table = '', about_id = NULL WHERE about_table = 'pledge_edition'")
    op.execute("DELETE FROM wording WHERE name IN ('pledge_request', 'pledge_certificate')")


def _keep_what_has_no_field() -> None:
    approaches = "SELECT approach.*, title FROM pledge_approach approach JOIN pledge ON pledge.id = pledge_id"
    for approach in read_rows(f"{approaches} ORDER BY approach.id"):
        text = format_fields(
            ("Texte présenté", approach.title), ("Présenté à", approach.official), ("Par", approach.made_by)
        )
        keep_item(_AREA, f"Démarche auprès d’un décideur\u00a0: {approach.official}", text, on=approach.made_on)

    for charter in read_rows("SELECT title FROM pledge WHERE is_open ORDER BY id"):
        text = "Les non-adhérents pouvaient aussi signer ce texte."
        keep_item(_AREA, f"Signature ouverte à tous\u00a0: {charter.title}", text)

    keep_template(_AREA, "pledge_request", "demande de signature")
    keep_template(_AREA, "pledge_certificate", "attestation de signature")


def _split_editions(charter: Any) -> None:
    connection = op.get_bind()
    query = sa.select(_editions).where(_editions.c.pledge_id == charter.id).order_by(_editions.c.number)
    editions = connection.execute(query).all()

    for edition, following in zip(editions, [*editions[1:], None], strict=True):
        values = {
            "title": f"{charter.title} (version {edition.number})" if len(editions) > 1 else charter.title,
            "text": edition.text,
            "digest": edition.digest,
            "dated_on": edition.dated_on,
            "note": f"Adoptée par : {edition.adopted_by}" if edition.adopted_by else "",
        }
        if following is None:
            pledge_id = charter.id
            connection.execute(sa.update(_charters).where(_charters.c.id == pledge_id).values(values))
        else:
            values |= {"version": 1, "kind": charter.kind, "is_open": charter.is_open, "ended_on": following.dated_on}
            pledge_id = connection.scalar(sa.insert(_charters).values(values).returning(_charters.c.id))
        connection.execute(
            sa.update(_signatures).where(_signatures.c.edition_id == edition.id).values(pledge_id=pledge_id)
        )


def _keep_outsiders_unpublished() -> None:
    """Keep off the public list the outsiders who signed a charter that was later reserved for members."""
    closed_ids = sa.select(_charters.c.id).where(~_charters.c.is_open)
    op.execute(
        sa.update(_signatures)
        .where(_signatures.c.party_id.is_(None), _signatures.c.is_public, _signatures.c.pledge_id.in_(closed_ids))
        .values(is_public=False, is_signer_public=False, note=_UNPUBLISHED_NOTE + "\n" + _signatures.c.note)
    )
