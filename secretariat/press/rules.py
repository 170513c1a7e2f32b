"""Who may be sent a release and when, and what counts as one article (network.md 7)."""

from __future__ import annotations

import re
from datetime import date
from urllib.parse import parse_qsl, urlencode, urlsplit

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, Labelled
from secretariat.base.text import bare

KEPT_YEARS = 3
"""How long a contact is kept after the last exchange (NET-71)."""
LONGEST_RELEASE, LONGEST_NOTE = 10_000, 300
_TRACKING = re.compile(r"(utm_|at_|mtm_|pk_|mc_).*|fbclid|gclid|xtor|igshid", re.IGNORECASE)
_HOST = re.compile(r"[\w-]+(\.[\w-]+)+")


class ContactKind(Labelled):
    """Why somebody is sent releases."""

    JOURNALIST = "journalist", N_("Journalist")
    PARTNER = "partner", N_("Partner")


def clean_link(typed: str) -> str:
    """The address of an article without what follows its readers. Raises ``Refusal`` for what is no web address."""
    text = typed.strip()
    try:
        parts = urlsplit(text if "://" in text else f"https://{text}")
    except ValueError:
        parts = urlsplit("")
    is_plain = "@" not in parts.netloc and len(text.split()) == 1
    if not (is_plain and parts.scheme in ("http", "https") and _HOST.fullmatch(parts.hostname or "")):
        raise Refusal(N_("This is no web address: copy it from the bar at the top of the browser."))
    kept = (each for each in parts.query.split("&") if each and not _TRACKING.fullmatch(each.partition("=")[0]))
    return parts._replace(query="&".join(kept), fragment="").geturl()


def article_key(link: str, medium: str, title: str, published_on: date) -> str:
    """What is the same for two notes of one article: its clean link, else medium, title and day (TV-NET-12)."""
    if not link:
        return f"{bare(medium)} {bare(title)} {published_on}"
    parts = urlsplit(link)
    host = (parts.hostname or "").removeprefix("www.")
    return f"{host}{parts.path.rstrip('/')}?{urlencode(sorted(parse_qsl(parts.query, keep_blank_values=True)))}"


def is_stale(last_on: date, today: date) -> bool:
    """Whether nothing passed with a contact for longer than he is kept."""
    return (last_on.year + KEPT_YEARS, last_on.month, last_on.day) < (today.year, today.month, today.day)
