"""Name the columns that exports of members write, and that imports recognise."""

from __future__ import annotations

from secretariat.core.i18n import _, document_language
from secretariat.features.members.fields.importable_fields import BY_KEY


def get_export_header(key: str) -> str:
    """Return the translated header under which a field is exported."""
    return BY_KEY[key].label


@document_language()
def get_mail_merge_headers() -> tuple[str, str]:
    """Return the headers of the two derived mail merge columns of exports, which are never imported."""
    return _("Mail merge salutation"), _("Mail merge address")


@document_language()
def get_season_headers() -> tuple[str, str]:
    """Return the headers under which exports name the season and say who is enrolled."""
    return _("Season"), _("Enrolled for the season")


@document_language()
def get_dues_headers() -> tuple[str, str, str]:
    """Return the headers under which the full export gives a due's price, and what was paid and settled of it."""
    return _("Amount due"), _("Amount paid"), _("Settled before the import")


@document_language()
def get_price_headers() -> tuple[str, str]:
    """Return the headers under which the full export gives the price of a member's rate, and of her activities."""
    return _("Price of the rate"), _("Prices of the activities")


@document_language()
def format_extra_header(title: str) -> str:
    """Return the header under which an extra field is exported."""
    return _("Field: {title}", title=title)
