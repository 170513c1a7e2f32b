"""Load the default letter templates."""

from __future__ import annotations

from secretariat.core.registry import get_features
from secretariat.features.association.default_letter_texts import load_default_template
from secretariat.features.mail.templates import list_letter_templates

TEMPLATES = tuple(kind.template for kind in list_letter_templates(get_features()))
TEXTS = {kind.name: load_default_template(kind.name) for kind in TEMPLATES}
