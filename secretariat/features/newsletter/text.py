"""Define the newsletter's template type and its unsubscribe subjects."""

from __future__ import annotations

from secretariat.core.i18n import N_, _, document_language
from secretariat.core.text_normalization import normalize
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, TemplateType
from secretariat.features.members.rules.members import Purpose

_FIELDS = {
    "coming_events": MergeField(
        label=N_("Coming events"),
        if_so=N_("events are planned"),
        if_not=N_("no event is planned"),
        origin=MergeFieldOrigin.EVENT,
    ),
    "tenders": MergeField(
        label=N_("Calls for tenders"),
        is_personal=True,
        if_so=N_("a call for tenders concerns the member"),
        if_not=N_("no call for tenders concerns the member"),
        origin=MergeFieldOrigin.TENDERS,
    ),
}
NEWSLETTER = TemplateType(name="newsletter", label=N_("Newsletter"), fields=add_common_fields(_FIELDS))
UNSUBSCRIBE_SUBJECTS = {Purpose.NEWSLETTER: N_("No more letters"), Purpose.TENDERS: N_("No more calls for tenders")}
"""E-mail subjects with which a reader unsubscribes, by purpose."""
UNSUBSCRIBED_MESSAGES = {
    Purpose.NEWSLETTER: N_("{name} unsubscribed from the newsletter"),
    Purpose.TENDERS: N_("{name} unsubscribed from calls for tenders"),
}
"""Journal messages for an unsubscription, by purpose."""


@document_language()
def parse_unsubscribe_subject(subject: str) -> Purpose | None:
    """Return the purpose that an e-mail with this subject unsubscribes from, or None."""
    for purpose, phrase in UNSUBSCRIBE_SUBJECTS.items():
        if normalize(_(phrase)) in normalize(subject):
            return purpose
    return None
