"""List the editable letter template types and provide example values to check them with."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from secretariat.core.i18n import N_, _
from secretariat.features.charters.text import TEMPLATES as CHARTERS
from secretariat.features.dues.text.letter_template_types import TEMPLATES as DUES
from secretariat.features.events.letter_templates import TEMPLATES as EVENTS
from secretariat.features.mail.text.template_engine import TemplateType, check_template, find_custom_merge_fields
from secretariat.features.meetings.documents.sample_convocation import build_sample_convocation_values
from secretariat.features.meetings.text.letter_templates import CONVOCATION
from secretariat.features.meetings.text.letter_templates import TEMPLATES as MEETINGS
from secretariat.features.member_directory.member_letter_templates import CUSTOM_TEMPLATE_PREFIX, get_custom_template
from secretariat.features.member_directory.member_letter_templates import TEMPLATES as MEMBERS
from secretariat.features.press.text import TEMPLATES as PRESS
from secretariat.features.projects.text.letter_templates import TEMPLATES as PROJECTS

GROUPS: Mapping[str, tuple[TemplateType, ...]] = {
    N_("Meetings"): MEETINGS,
    N_("Dues"): DUES,
    N_("Events"): EVENTS,
    N_("Labelled projects"): PROJECTS,
    N_("Members"): MEMBERS,
    N_("Pledges and press"): (*CHARTERS, *PRESS),
}
TEMPLATES = tuple(kind for kinds in GROUPS.values() for kind in kinds)


def get_template_type(name: str) -> TemplateType:
    """Return the built-in or custom template type with this name."""
    return next((kind for kind in TEMPLATES if kind.name == name), None) or get_custom_template(name)


def build_example_fields(kind: TemplateType, text: str = "") -> Mapping[str, Any]:
    """Return example merge field values: fictional data for meeting letters, else each field's label.

    Fields used only as conditions are false, so the template shows its default case. Letters to members also get the
    custom fields used in ``text``.
    """
    if kind in MEETINGS:
        return build_sample_convocation_values()
    fields = {
        **kind.fields,
        **(find_custom_merge_fields(text) if kind in MEMBERS or kind.name.startswith(CUSTOM_TEMPLATE_PREFIX) else {}),
    }
    return {name: _(field.label) if field.label else False for name, field in fields.items()}


def check_template_content(kind: TemplateType, subject: str, body: str) -> None:
    """Raise ``UserError`` if a template lacks content required for its type.

    Convocations are skipped because they ensure their required content themselves.
    """
    if kind is not CONVOCATION:
        check_template(kind, body, build_example_fields(kind, f"{subject} {body}"), subject)
