"""Keep the rules of the statutes that no screen shows any more."""

import json

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import format_fields, keep_item, read_rows, to_date

revision = "0102"
down_revision = "0101"

_RULES = {
    "request_share": "Part des adhérents qui peut exiger une assemblée",
    "request_plus_one": "Un adhérent de plus que cette part pour exiger une assemblée",
    "secret_if_asked_by": "Nombre d’adhérents qui peut demander un vote à bulletin secret",
    "secret_if_asked_share": "Part des présents qui peut demander un vote à bulletin secret",
    "admissions_watch": "Alerte si les nouveaux adhérents dépassent cette part des votants",
    "proxies_watch": "Alerte si une personne détient cette part des voix",
}
_MEETINGS = {
    "ordinary": "Assemblée générale ordinaire",
    "extraordinary": "Assemblée générale extraordinaire",
    "mixed": "Assemblée générale mixte",
    "board": "Conseil d’administration",
    "bureau": "Bureau",
    "commission": "Commission",
}
_EARLIEST_REAL_YEAR = 1902  # An earlier date stands for « since always ».


def upgrade() -> None:
    for name, title in _RULES.items():
        query = "SELECT * FROM statute_parameter WHERE name = :name AND NOT is_silent ORDER BY effective_on, id"
        for rule in read_rows(query, name=name):
            value = json.loads(rule.value or "null")
            if not value and not rule.article:
                continue

            text = format_fields(
                ("Réunion", _MEETINGS.get(rule.meeting_kind)), ("Règle", value or "non"), ("Article", rule.article)
            )
            day = to_date(rule.effective_on)
            keep_item("Statuts", title, text, on=day if day and day.year >= _EARLIEST_REAL_YEAR else None)
        op.execute(sa.text("DELETE FROM statute_parameter WHERE name = :name").bindparams(name=name))
