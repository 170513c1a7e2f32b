"""Define the templates and merge fields of letters to project leads."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_engine import MergeField, TemplateType


def _build_personal_field(label: str, if_so: str = "", if_not: str = "") -> MergeField:
    return MergeField(label=label, is_personal=True, if_so=if_so, if_not=if_not)


_FIELDS = add_common_fields(
    {
        "project": _build_personal_field(N_("Title of the project")),
        "project_call": _build_personal_field(N_("Call that it answers")),
        "project_closing": _build_personal_field(N_("Closing day of the call")),
        "committee_day": _build_personal_field(N_("Day of the committee")),
        "opinion": _build_personal_field(N_("Opinion of the committee")),
        "opinion_reasons": _build_personal_field(N_("Reasons of the opinion")),
        "opinion_advice": _build_personal_field(
            N_("Reserves or advice"), N_("the committee has reserves or advice"), N_("the committee adds nothing")
        ),
        "label_number": _build_personal_field(
            N_("Number of the attestation"), N_("the project is labelled"), N_("it is not labelled")
        ),
        "has_reserves": _build_personal_field("", N_("the label has reserves"), N_("there are no reserves")),
        "is_adjourned": _build_personal_field("", N_("the project is adjourned"), N_("the project is not adjourned")),
    }
)

NOTIFICATION = TemplateType(
    name="project_opinion",
    label=N_("Notification of the opinion"),
    fields=_FIELDS,
    required_fields=(("project",), ("opinion",)),
)
NEWS = TemplateType(name="project_news", label=N_("Request for news"), fields=_FIELDS, required_fields=(("project",),))
TEMPLATES = (NOTIFICATION, NEWS)
