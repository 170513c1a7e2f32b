"""Move the newsletter's issues and their files to the kept items. What was sent or queued stays in the outbox."""

from collections.abc import Sequence
from typing import Any

from alembic import op

from secretariat.db.migration_keeping import format_day, format_fields, join_paragraphs, keep_item, read_rows
from secretariat.db.migration_operations import drop_tables

revision = "0071"
down_revision = "0070"

_AREA = "Lettre d’information"
_DEFAULT_GREETING = (
    "Bonjour {{ first_name }},\n\nVoici les prochains rendez-vous de l’association et les annonces qui vous concernent."
)
_BLOCKS = {
    "greeting": "Mot d’accueil",
    "programme": "Programme",
    "tenders": "Appels d’offres",
    "newcomers": "Nouveaux adhérents",
    "text": "Texte",
    "image": "Image",
    "document": "Document",
    "poll": "Sondage",
}


def upgrade() -> None:
    _keep_issues()
    op.execute("UPDATE mailing SET about_table = '', about_id = NULL WHERE about_table = 'issue'")
    drop_tables("issue_block", "issue")


def _keep_issues() -> None:
    # An issue started with the greeting of the template or of the previous issue, which nobody typed for it.
    templates = read_rows("SELECT body FROM wording WHERE name = 'newsletter'")
    copied_greetings = {_DEFAULT_GREETING, *(template.body.strip() for template in templates)}

    for issue in read_rows("SELECT * FROM issue ORDER BY week"):
        title = f"Lettre de la semaine du {format_day(issue.week)}"
        blocks = read_rows("SELECT * FROM issue_block WHERE issue_id = :id ORDER BY position, id", id=issue.id)
        written = [block for block in blocks if block.text.strip()]
        is_typed = any(block.kind != "greeting" or block.text.strip() not in copied_greetings for block in written)
        if issue.subject or is_typed:
            keep_item(_AREA, title, _describe_issue(issue, written), on=issue.week)
        copied_greetings.update(block.text.strip() for block in written if block.kind == "greeting")

        for block in blocks:
            if block.digest:
                file_title = f"{title}\u00a0: {block.file_name}"
                keep_item(_AREA, file_title, block.text, on=issue.week, digest=block.digest, file_name=block.file_name)


def _describe_issue(issue: Any, blocks: Sequence[Any]) -> str:
    paragraphs = [format_fields(("Objet", issue.subject), ("Semaine sans lettre", bool(issue.is_skipped)))]
    for block in blocks:
        label = _BLOCKS[block.kind] if block.is_on else f"{_BLOCKS[block.kind]} (hors de la lettre)"
        paragraphs.append(format_fields((label, block.text)))
    return join_paragraphs(*paragraphs)
