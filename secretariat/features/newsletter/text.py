"""Define the newsletter's template type, unsubscribe subjects and date format."""

from __future__ import annotations

from datetime import date

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.text_normalization import normalize
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import MergeField, TemplateType
from secretariat.features.members.rules.members import Purpose

NEWSLETTER = TemplateType(
    name="newsletter",
    label=N_("Newsletter"),
    fields=add_common_fields({"week": MergeField(label=N_("Number of the week"))}),
)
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


def format_programme_date(on: date) -> str:
    """Format a date with its short weekday, as in « jeu. 7 janv. »."""
    weekday = locale_formatting.format_weekday(on)[:3]
    return f"{weekday}.{locale_formatting.NO_BREAK}{locale_formatting.format_short_day_month(on)}"
