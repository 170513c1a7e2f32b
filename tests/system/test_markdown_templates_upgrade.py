"""Test that templates and drafts from when ``**`` was the only marker keep their text."""

from __future__ import annotations

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations
from alembic.script import ScriptDirectory

from secretariat.application import Application
from secretariat.core.rich_text import MarkdownLine
from secretariat.db.migrate import get_migrations_folder
from secretariat.features.association.commands import SetTemplate
from secretariat.features.mail.text.member_templates import MISSING_PAPERS, PAPERS_TABLE
from secretariat.features.mail.text.template_engine import CompiledTemplate
from secretariat.features.mail.ui.composer.drafts import read_draft
from secretariat.ui.form_drafts import FormDrafts
from tests.helpers.services.mail_sample import add_association

pytestmark = pytest.mark.upgrade

OLD_BODY = """# 1 du *club* <b> &amp; a_b_c

- Tarif `{ 2 }` [ici](https://a.example)
    suite \\

1. **Total :**{{ member }}**{% if number %} n° 7{% else %} sans{% endif %}**, fin
[pièces]
{#éteint {% if number %}*caché*{% endif %}#}

Un seul ** signe
"""
PRINTED = [
    "# 1 du *club* <b> &amp; a_b_c",
    "- Tarif `{ 2 }` [ici](https://a.example) suite \\",
    "1. «Total\u00a0:»Zoé «sans», fin",
    PAPERS_TABLE.mark,
    "Un seul  signe",
]


def print_body(body: str) -> list[str]:
    """Return the paragraphs of a template, with guillemets around what is bold."""
    lines = []
    for placeholder, parts in CompiledTemplate(MISSING_PAPERS, body).render_sections({"member": "Zoé", "number": ""}):
        lines += [placeholder.mark] if placeholder else []
        for part in parts:
            assert part == MarkdownLine(part[0]), "an ordinary paragraph"
            lines.append("".join(f"«{run.text}»" if run.is_bold else run.text for run in part.runs))
    return lines


@pytest.mark.both_databases
def test_a_stored_template_prints_the_same_after_the_upgrade(app: Application) -> None:
    add_association(app)
    app.association.set_template(SetTemplate(name=MISSING_PAPERS.name, body=OLD_BODY, subject="**Vos** pièces_1"))

    engine = app.store.engine.execution_options(secretariat_write=True)
    with engine.begin() as connection, Operations.context(MigrationContext.configure(connection)):
        scripts = ScriptDirectory(str(get_migrations_folder())).walk_revisions()
        next(script for script in scripts if script.path.endswith("_markdown_templates.py")).module.upgrade()

    assert print_body(app.association.template(MISSING_PAPERS.name)) == PRINTED
    assert app.association.subject(MISSING_PAPERS.name) == "Vos pièces_1"


@pytest.mark.quick
def test_an_old_draft_is_converted_once_when_it_is_read() -> None:
    drafts = FormDrafts({"applied": {"text": ["Objet", OLD_BODY]}, "typed": {"subject": "Objet", "text": OLD_BODY}})
    assert print_body(read_draft(drafts, "applied")["text"][1]) == PRINTED
    assert drafts.get("applied") == {"text": ["Objet", OLD_BODY]}

    drafts.save("typed", read_draft(drafts, "typed"))
    assert print_body(read_draft(drafts, "typed")["text"]) == PRINTED
