"""The texts of the letters to those who carry projects, and what they may say."""

from __future__ import annotations

from secretariat.base.i18n import N_
from secretariat.mailing.phrases.fields import with_common
from secretariat.mailing.phrases.wordings import MergeField, WordingKind


def _said(label: str, if_so: str = "", if_not: str = "") -> MergeField:
    return MergeField(label=label, is_personal=True, if_so=if_so, if_not=if_not)


_FIELDS = with_common(
    {
        "project": _said(N_("Title of the project")),
        "project_call": _said(N_("Call that it answers")),
        "project_closing": _said(N_("Closing day of the call")),
        "committee_day": _said(N_("Day of the committee")),
        "opinion": _said(N_("Opinion of the committee")),
        "opinion_reasons": _said(N_("Reasons of the opinion")),
        "opinion_advice": _said(
            N_("Reserves or advice"), N_("the committee has reserves or advice"), N_("the committee adds nothing")
        ),
        "label_number": _said(N_("Number of the attestation"), N_("the project is labelled"), N_("it is not labelled")),
        "has_reserves": _said("", N_("the label has reserves"), N_("there are no reserves")),
        "is_adjourned": _said("", N_("the project is adjourned"), N_("the project is not adjourned")),
    }
)

NOTIFICATION = WordingKind(
    name="project_opinion",
    label=N_("Notification of the opinion"),
    fields=_FIELDS,
    must_say=(("project",), ("opinion",)),
)
NEWS = WordingKind(name="project_news", label=N_("Request for news"), fields=_FIELDS, must_say=(("project",),))
WORDINGS = (NOTIFICATION, NEWS)
