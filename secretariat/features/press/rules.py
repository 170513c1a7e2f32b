"""Define the pure rules of the press: web addresses, duplicate articles and stale contacts."""

from __future__ import annotations

import re
from datetime import date
from urllib.parse import parse_qsl, urlencode, urlsplit

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, TextChoices
from secretariat.core.text_normalization import name_key

CONTACT_RETENTION_YEARS = 3
"""Years that a contact is kept after the last exchange (NET-71)."""

_TRACKING_PARAMETER = re.compile(r"(utm_|at_|mtm_|pk_|mc_).*|fbclid|gclid|xtor|igshid", re.IGNORECASE)
_HOST = re.compile(r"[\w-]+(\.[\w-]+)+")


class ContactKind(TextChoices):
    """Role in which a contact receives press releases."""

    JOURNALIST = "journalist", N_("Journalist")
    PARTNER = "partner", N_("Partner")


def clean_web_address(typed: str) -> str:
    """Strip tracking parameters and the fragment from a URL. Raises ``UserError`` if it is not a web address."""
    text = typed.strip()
    try:
        parts = urlsplit(text if "://" in text else f"https://{text}")
    except ValueError:
        parts = urlsplit("")  # refused just below, for lack of a scheme

    is_web_address = parts.scheme in ("http", "https") and _HOST.fullmatch(parts.hostname or "")
    has_login = "@" in parts.netloc
    has_spaces = len(text.split()) > 1
    if not is_web_address or has_login or has_spaces:
        raise UserError(N_("This is not a web address. Copy it from your browser’s address bar."))

    parameters = [parameter for parameter in parts.query.split("&") if parameter and not _is_tracking(parameter)]
    return parts._replace(query="&".join(parameters), fragment="").geturl()


def _is_tracking(parameter: str) -> bool:
    name, _equals, _value = parameter.partition("=")
    return _TRACKING_PARAMETER.fullmatch(name) is not None


def article_key(link: str, medium: str, title: str, published_on: date) -> str:
    """Return an article's deduplication key: its link, else medium, title and date."""
    if not link:
        return f"{name_key(medium)} {name_key(title)} {published_on}"

    parts = urlsplit(link)
    host = (parts.hostname or "").removeprefix("www.")
    query = urlencode(sorted(parse_qsl(parts.query, keep_blank_values=True)))
    return f"{host}{parts.path.rstrip('/')}?{query}"


def is_stale(last_on: date, today: date) -> bool:
    """Return whether the last exchange with a press contact is older than the retention period."""
    return (last_on.year + CONTACT_RETENTION_YEARS, last_on.month, last_on.day) < (today.year, today.month, today.day)
