"""Define the templates of the letters to the leaders of projects, and their merge fields."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import MergeField, TemplateType


def _build_personal_field(label: str, if_so: str = "", if_not: str = "") -> MergeField:
    return MergeField(label=label, is_personal=True, if_so=if_so, if_not=if_not)


_FIELDS = add_common_fields(
    {
        "project": _build_personal_field(N_("Title of the project")),
        "project_call": _build_personal_field(
            N_("Call applied to"), N_("the project responds to a call"), N_("the project responds to no call")
        ),
        "project_closing": _build_personal_field(
            N_("Call closing date"), N_("the call has a closing date"), N_("the call has no closing date")
        ),
        "committee_day": _build_personal_field(N_("Committee date")),
        "opinion": _build_personal_field(N_("Opinion of the committee")),
        "opinion_reasons": _build_personal_field(N_("Reasons for the opinion")),
        "opinion_advice": _build_personal_field(
            N_("Reservations or advice"),
            N_("the committee has reservations or advice"),
            N_("the committee has no reservations or advice"),
        ),
        "label_number": _build_personal_field(
            N_("Certificate number"), N_("the project is labelled"), N_("the project is not labelled")
        ),
        "has_reserves": _build_personal_field(
            "", N_("the label comes with reservations"), N_("there are no reservations")
        ),
        "is_adjourned": _build_personal_field("", N_("the project is adjourned"), N_("the project is not adjourned")),
    }
)


NOTIFICATION = TemplateType(
    name="project_opinion",
    label=N_("Notification of the opinion"),
    fields=_FIELDS,
    required_fields=(("project",), ("opinion",)),
)


NEWS = TemplateType(
    name="project_news", label=N_("Request for an update"), fields=_FIELDS, required_fields=(("project",),)
)


TEMPLATES = (NOTIFICATION, NEWS)
