"""Define the retention of press contacts and the identity of articles (network.md 7)."""

from __future__ import annotations

import re
from datetime import date
from urllib.parse import parse_qsl, urlencode, urlsplit

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, TextChoices
from secretariat.core.text_normalization import name_key

CONTACT_RETENTION_YEARS = 3
"""Years that a contact is kept after the last exchange (NET-71)."""
LONGEST_RELEASE, LONGEST_NOTE = 10_000, 300
_TRACKING = re.compile(r"(utm_|at_|mtm_|pk_|mc_).*|fbclid|gclid|xtor|igshid", re.IGNORECASE)
_HOST = re.compile(r"[\w-]+(\.[\w-]+)+")


class ContactKind(TextChoices):
    """Role in which a contact receives press releases."""

    JOURNALIST = "journalist", N_("Journalist")
    PARTNER = "partner", N_("Partner")


def clean_link(typed: str) -> str:
    """Strip tracking parameters and the fragment from a URL. Raises ``UserError`` if invalid."""
    text = typed.strip()
    try:
        parts = urlsplit(text if "://" in text else f"https://{text}")
    except ValueError:
        parts = urlsplit("")
    is_plain = "@" not in parts.netloc and len(text.split()) == 1
    if not (is_plain and parts.scheme in ("http", "https") and _HOST.fullmatch(parts.hostname or "")):
        raise UserError(N_("This is no web address: copy it from the bar at the top of the browser."))
    parameters = (
        parameter
        for parameter in parts.query.split("&")
        if parameter and not _TRACKING.fullmatch(parameter.partition("=")[0])
    )
    return parts._replace(query="&".join(parameters), fragment="").geturl()


def article_key(link: str, medium: str, title: str, published_on: date) -> str:
    """Return an article's deduplication key: its link, else medium, title and date (TV-NET-12)."""
    if not link:
        return f"{name_key(medium)} {name_key(title)} {published_on}"
    parts = urlsplit(link)
    host = (parts.hostname or "").removeprefix("www.")
    return f"{host}{parts.path.rstrip('/')}?{urlencode(sorted(parse_qsl(parts.query, keep_blank_values=True)))}"


def is_stale(last_on: date, today: date) -> bool:
    """Return whether the last exchange with a press contact is older than the retention period."""
    return (last_on.year + CONTACT_RETENTION_YEARS, last_on.month, last_on.day) < (today.year, today.month, today.day)
