"""Define the template types of letters to members, and their merge fields."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache

from secretariat.core.i18n import N_
from secretariat.features.mail.rules.kinds import ACCESS_ANSWER_KIND
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, Placeholder, TemplateType

_FIELDS = add_common_fields(
    {
        "joined_on": MergeField(
            label=N_("Joining date"),
            is_personal=True,
            if_so=N_("the day of joining is known"),
            if_not=N_("the day of joining is not known"),
        ),
        "category": MergeField(label=N_("Rate or category"), is_personal=True),
    },
    MergeFieldOrigin.MEMBER,
)

LETTER = TemplateType(name="letter", label=N_("Blank letter"), fields=_FIELDS, hint="Écrivez ici votre message")
WELCOME = TemplateType(name="welcome", label=N_("Welcome"), fields=_FIELDS)
CERTIFICATE = TemplateType(
    name="membership_certificate", label=N_("Certificate of membership"), fields=_FIELDS, required_fields=(("member",),)
)
DATA_ANSWER = TemplateType(name=ACCESS_ANSWER_KIND, label=N_("Answer to a request for data"), fields=_FIELDS)
PAPERS_TABLE = Placeholder(mark="[pièces]", label=N_("Papers to provide"), origin=N_("one line for each paper"))
MISSING_PAPERS = TemplateType(
    name="missing_papers", label=N_("Papers to provide"), fields=_FIELDS, placeholders=(PAPERS_TABLE,)
)
TEMPLATES = (LETTER, WELCOME, CERTIFICATE, DATA_ANSWER)
COPYABLE_TEMPLATES = (LETTER, WELCOME, CERTIFICATE)
"""Templates from which a custom template may start, because they suit any member unchanged."""
CUSTOM_TEMPLATE_PREFIX = f"{LETTER.name}:"
"""Prefix of a custom template's name; the template's title follows it."""
NEW_TEMPLATE = TemplateType(name=CUSTOM_TEMPLATE_PREFIX, label=N_("New template"), fields=_FIELDS, hint=LETTER.hint)


def is_custom_template(name: str) -> bool:
    """Return whether a template's name is that of a letter which the association saved."""
    return name.startswith(CUSTOM_TEMPLATE_PREFIX)


@cache
def get_custom_template(name: str) -> TemplateType:
    """Return the template type of a letter that the association saved under this prefixed name."""
    return TemplateType(name=name, label=name.removeprefix(CUSTOM_TEMPLATE_PREFIX), fields=_FIELDS, hint=LETTER.hint)


def list_custom_templates(names: Iterable[str]) -> tuple[TemplateType, ...]:
    """Return the custom letter templates among these template names, sorted by title."""
    return tuple(get_custom_template(name) for name in sorted(names) if is_custom_template(name))
