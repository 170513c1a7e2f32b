"""Load the default letter templates, and write their paragraphs back as text."""

from __future__ import annotations

from secretariat.core.registry import get_features
from secretariat.features.association.default_letter_texts import load_default_template
from secretariat.features.mail.templates import list_letter_templates
from secretariat.features.mail.text.template_parser import _END, _OFF, Paragraph, unparse_template

TEMPLATES = tuple(kind.template for kind in list_letter_templates(get_features()))
TEXTS = {kind.name: load_default_template(kind.name) for kind in TEMPLATES}


def unparse_paragraph(paragraph: Paragraph) -> str:
    """Return a paragraph's template text, followed by its empty lines."""
    inner = unparse_template(paragraph.nodes)
    return (f"{_OFF}{inner}{_END}" if paragraph.is_off else inner) + paragraph.gap
