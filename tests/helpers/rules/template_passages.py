"""Provide shared test setup: template passages."""

from __future__ import annotations

from secretariat.application.template_types_and_examples import TEMPLATES
from secretariat.association.default_letter_texts import load_default_template

TEXTS = {kind.name: load_default_template(kind.name) for kind in TEMPLATES}
