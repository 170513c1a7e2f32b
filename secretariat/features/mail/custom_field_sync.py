"""Keep the templates in step with the names of custom fields."""

from __future__ import annotations

import re

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import CustomisedTemplate
from secretariat.features.mail.text.template_types import encode_custom_field_name
from secretariat.features.members.models import CustomField


def follow_renamed_fields(unit: WriteUnit) -> None:
    """Give the placeholders of a renamed custom field its new name, or letters would leave them empty."""
    for before, after in unit.find_changed_rows(CustomField, "name").values():
        if "name" not in before:
            continue

        former = re.compile(rf"\b{encode_custom_field_name(before['name'])}\b")
        placeholder = encode_custom_field_name(after["name"])
        for template in unit.session.scalars(select(CustomisedTemplate)).all():
            template.body = former.sub(placeholder, template.body)
            template.subject = former.sub(placeholder, template.subject)
