"""Move press releases and embargoes to the kept items. An article's note names the release that led to it."""

import re

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import (
    format_fields,
    format_instant,
    join_paragraphs,
    keep_item,
    keep_template,
    read_rows,
)
from secretariat.db.migration_operations import drop_columns, drop_tables

revision = "0066"
down_revision = "0065"

_AREA = "Presse"
_FORMER_FIELD = re.compile(r"\{[{%][^}]*\b(release|embargo)\b")
_FORMER_PLACEHOLDER = re.compile(r"^[ \t]*\[communiqu[ée]\][ \t]*$", re.IGNORECASE | re.MULTILINE)


def upgrade() -> None:
    _keep_releases()
    _keep_embargo_agreements()
    _name_releases_in_notes()
    _convert_template()

    # Nothing could check any more that a queued release is unchanged, or that its reader accepts its embargo.
    op.execute(
        "UPDATE message SET state = 'withdrawn', reply = 'upgrade' WHERE state IN ('waiting', 'later')"
        " AND mailing_id IN (SELECT id FROM mailing WHERE kind = 'press_release')"
    )
    op.execute("UPDATE mailing SET about_table = '', about_id = NULL WHERE about_table = 'press_release'")

    drop_columns("press_contact", "accepts_embargo")
    drop_columns("press_coverage", "release_id")
    drop_tables("press_release")


def _keep_releases() -> None:
    """Keep the sent releases too, since they could be edited afterwards."""
    for release in read_rows("SELECT * FROM press_release ORDER BY id"):
        text = join_paragraphs(
            format_fields(("Sous embargo jusqu’au", format_instant(release.embargo_at))),
            release.lead,
            release.text,
            format_fields(
                ("Citation", release.quote),
                ("Auteur de la citation", release.quoted),
                ("Citation validée par son auteur", bool(release.is_quote_approved)),
            ),
            format_fields(("À propos de l’association", release.about), ("Contact presse", release.contact)),
        )
        keep_item(_AREA, f"Communiqué\u00a0: {release.title}", text, on=release.dated_on)


def _keep_embargo_agreements() -> None:
    for contact in read_rows("SELECT name, medium FROM press_contact WHERE accepts_embargo ORDER BY id"):
        text = format_fields(("Média", contact.medium), ("Accepte les communiqués sous embargo", True))
        keep_item(_AREA, f"Embargos acceptés\u00a0: {contact.medium}", text, person_name=contact.name)


def _name_releases_in_notes() -> None:
    connection = op.get_bind()
    articles = "SELECT c.id, c.note, r.title FROM press_coverage c JOIN press_release r ON r.id = c.release_id"
    for article in connection.execute(sa.text(articles)).all():
        note = " · ".join(filter(None, (article.note, f"Communiqué\u00a0: {article.title}")))
        connection.execute(
            sa.text("UPDATE press_coverage SET note = :note WHERE id = :id"), {"note": note, "id": article.id}
        )


def _convert_template() -> None:
    """Keep the text that the association put around its releases, unless it needs a release's title or embargo."""
    connection = op.get_bind()
    template = connection.execute(sa.text("SELECT body, subject FROM wording WHERE name = 'press_release'")).first()
    if template is None:
        return

    if any(map(_FORMER_FIELD.search, template)):
        keep_template(_AREA, "press_release", "communiqué de presse")

    # An empty text stands for the default one.
    body, subject = ("" if _FORMER_FIELD.search(text) else text for text in template)
    if not body and not subject:
        op.execute("DELETE FROM wording WHERE name = 'press_release'")
        return

    connection.execute(
        sa.text("UPDATE wording SET body = :body, subject = :subject WHERE name = 'press_release'"),
        {"body": _FORMER_PLACEHOLDER.sub("Écrivez ici votre message.", body), "subject": subject},
    )
