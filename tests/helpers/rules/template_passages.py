"""Provide shared test setup: template passages."""

from __future__ import annotations

from secretariat.features.association.default_letter_texts import load_default_template
from secretariat.features.mail.template_types_and_examples import TEMPLATES

TEXTS = {kind.name: load_default_template(kind.name) for kind in TEMPLATES}
