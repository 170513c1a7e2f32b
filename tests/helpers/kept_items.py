"""Fill the cluster of version 1.2.0 with what later versions have no field for, and read the kept items."""

from __future__ import annotations

import json

from secretariat.application import Application
from secretariat.features.kept_items.rows import KeptItemRow
from secretariat.features.kept_items.service import KeptItemService

FORMER_SIGNATORY = {"name": "Zoé Quillec", "title": "Trésorière", "signature_digest": "former"}
_GRID = {"criteria": [["Audace", 60], ["Sobriété", 40]], "floors": [405, 300, 150]}
_TEMPLATES = ("pledge_request", "pledge_certificate", "project_opinion", "project_news", "dues_correction")

# The club of 1.2.0 used only these two former fields.
NOTHING_TYPED = (
    "UPDATE candidate SET received_on = NULL",
    "DELETE FROM statute_parameter WHERE name = 'secret_if_asked_by'",
)

# The content of each file is its digest.
EVERYTHING_TYPED = (
    *(
        "INSERT INTO attachment (digest, file_name, media_type, size, content)"
        f" VALUES ('{name}', '{name}.png', 'image/png', {len(name)}, CAST('{name}' AS BLOB))"
        for name in ("poster", "first", "second", "former")
    ),
    *(
        f"INSERT INTO wording (version, name, subject, body) VALUES (1, '{name}', 'Objet {index}', 'Corps {index}')"
        for index, name in enumerate(_TEMPLATES)
    ),
    "INSERT INTO wording (version, name, subject, body) VALUES (1, 'press_release', '', 'Gare à {{ embargo }} !')",
    "UPDATE press_release SET text = '<b>Gras</b> & <img src=x>' WHERE id = 2",
    "UPDATE issue SET subject = 'Numéro de Noël'",
    "UPDATE issue_block SET kind = 'image', digest = 'poster', file_name = 'Affiche.png' WHERE id = 3",
    "UPDATE issue_block SET kind = 'text', text = 'Brève retenue', is_on = false WHERE id = 4",
    "INSERT INTO label_rules (version, grid, committee_days, review_days, file_days, members_only)"
    f" VALUES (1, '{json.dumps(_GRID)}', 12, 8, 30, false)",
    "UPDATE project_review SET comment = 'Dossier solide' WHERE id = 1",
    "UPDATE project_examination SET resolution_id = 99999, reasons = 'Motif orphelin' WHERE id = 9",
    """UPDATE funder SET papers = '{"request": {"auditor": true, "bank": false}}' WHERE id = 2""",
    """UPDATE subsidy SET gap_percent = 25, answers = '{"gap:999": "Poste disparu"}' WHERE id = 2""",
    "UPDATE subsidy_step SET due_on = '2024-10-31' WHERE id = 1",
    "UPDATE subsidy_file SET expense_id = 1280 WHERE id = 2",
    "INSERT INTO hour_rate (version, since, amount) VALUES (1, '2025-03-01', 1850)",
    "UPDATE signatory SET signature_digest = 'first', title = 'Pour le bureau'",
    "INSERT INTO signatory (version, name, title, position, is_default, signature_digest)"
    " VALUES (1, 'Léa Ursin', 'Présidente', 1, false, 'second')",
    "INSERT INTO tax_entitlement (version, is_confirmed, quality, decree, signatory_name, signatory_title)"
    " VALUES (1, false, 'general_interest', '', 'Ugo Brassac', 'Trésorier')",
    f"UPDATE election SET mandate_changes = '{json.dumps({'removed_signatories': [FORMER_SIGNATORY]})}'"
    " WHERE id = (SELECT max(id) FROM election)",
)
EVERYTHING_TYPED_ON_SERVER = tuple(statement.replace("AS BLOB", "AS bytea") for statement in EVERYTHING_TYPED)


def list_items(app: Application, title: str = "") -> list[KeptItemRow]:
    """List the kept items whose title begins with a text, whatever its kind of spaces."""
    items = app.service(KeptItemService).list_items()
    return [item for item in items if " ".join(item.title.split()).startswith(title)]


def read_lines(app: Application, title: str) -> list[str]:
    """Return the lines of the first item whose title begins with a text, with plain spaces and no empty line."""
    return [" ".join(line.split()) for line in list_items(app, title)[0].text.splitlines() if line]
