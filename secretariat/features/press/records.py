"""Define the pure rules, read-only rows and validated commands of the press."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date, datetime, time
from urllib.parse import parse_qsl, urlencode, urlsplit

from secretariat.core.errors import UserError
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_, TextChoices
from secretariat.core.identifier_validation import check_email
from secretariat.core.text_normalization import name_key

CONTACT_RETENTION_YEARS = 3
"""Years that a contact is kept after the last exchange (NET-71)."""
MAX_RELEASE_TEXT_LENGTH = 10_000
MAX_TITLE_LENGTH = 300
MAX_NOTE_LENGTH = 300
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


def is_under_embargo(embargo_at: datetime | None, now: datetime) -> bool:
    """Return whether a release has an embargo that ends after ``now``."""
    return embargo_at is not None and embargo_at > now


def is_stale(last_on: date, today: date) -> bool:
    """Return whether the last exchange with a press contact is older than the retention period."""
    return (last_on.year + CONTACT_RETENTION_YEARS, last_on.month, last_on.day) < (today.year, today.month, today.day)


@dataclass(frozen=True, slots=True, kw_only=True)
class PressContactRow:
    """Hold a press contact; ``is_stale`` if ``last_on`` (exchange or article) is over 3 years ago."""

    id: int
    version: int
    kind: ContactKind
    name: str
    medium: str
    area: str
    rhythm: str
    subjects: str
    email: str
    phone: str
    accepts_embargo: bool
    heard_on: date
    refused_on: date | None
    last_on: date
    is_stale: bool

    @property
    def display_name(self) -> str:
        """Return the person's name, or the medium for a newsroom."""
        return self.name or self.medium


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseRow:
    """Hold a press release; ``embargo_at`` is in the association's time zone.

    ``sent`` counts the recipients reached, first on ``sent_on``; ``waiting`` counts those still queued.
    """

    id: int
    version: int
    title: str
    dated_on: date
    embargo_at: datetime | None
    lead: str
    text: str
    quote: str
    quoted: str
    is_quote_approved: bool
    about: str
    contact: str
    is_embargoed: bool = False
    sent: int = 0
    waiting: int = 0
    sent_on: date | None = None
    coverage: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class CoverageRow:
    """Hold an article or broadcast; ``release`` is the title of the related press release."""

    id: int
    version: int
    release_id: int | None
    release: str
    medium: str
    published_on: date
    title: str
    link: str
    author: str
    note: str
    dispatch: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PressFigures:
    """Hold the key figures on a date; ``events`` counts those held so far in the season that ``year`` names."""

    on: date
    year: str
    members: int
    jobs: int = 0
    areas: int = 0
    events: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseDefaults:
    """Hold the initial texts of a new release: key figures, « about » paragraph and press contact."""

    figures: str
    about: str
    contact: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SavePressContact:
    """Add a press contact or update contact ``id``; ``refuses`` opts out of all releases."""

    id: int | None = None
    version: int | None = None
    kind: ContactKind = ContactKind.JOURNALIST
    name: str = ""
    medium: str
    area: str = ""
    rhythm: str = ""
    subjects: str = ""
    email: str = ""
    phone: str = ""
    accepts_embargo: bool = False
    refuses: bool = False
    heard_on: date | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.parse_choice("kind", ContactKind)
        check.require("medium", N_("Enter the name of the media outlet or partner."))
        check.parse("email", check_email)
        check.check_years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SavePressRelease:
    """Add a press release or update release ``id``. The embargo is in the association's time zone."""

    id: int | None = None
    version: int | None = None
    title: str
    dated_on: date
    embargo_on: date | None = None
    embargo_time: time | None = None
    lead: str
    text: str = ""
    quote: str = ""
    quoted: str = ""
    is_quote_approved: bool = False
    about: str = ""
    contact: str = ""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.require("title", N_("Enter a title for the press release."))
        check.require("dated_on")
        check.require("lead", N_("Summarise the news in a few lines: who, what, where, when and why."))

        if (self.embargo_on is None) != (self.embargo_time is None):
            missing = "embargo_on" if self.embargo_on is None else "embargo_time"
            check.add_error(missing, N_("Enter both the date and the time of the embargo, or leave both empty."))
        if self.quote.strip():
            check.require("quoted", N_("Enter the name and position of the person quoted."))

        for name, text in self._get_texts().items():
            max_length = MAX_TITLE_LENGTH if name == "title" else MAX_RELEASE_TEXT_LENGTH
            if len(text) > max_length:
                check.add_error(name, N_("This text is longer than {most} characters. Shorten it."), most=max_length)
        check.check_years()
        check.finish()

    def _get_texts(self) -> dict[str, str]:
        return {
            "title": self.title,
            "lead": self.lead,
            "text": self.text,
            "quote": self.quote,
            "quoted": self.quoted,
            "about": self.about,
            "contact": self.contact,
        }


@dataclass(frozen=True, slots=True, kw_only=True)
class SavePressCoverage:
    """Add a press mention or update mention ``id``; ``note`` is the user's own sentence (NET-75)."""

    id: int | None = None
    version: int | None = None
    release_id: int | None = None
    medium: str
    published_on: date
    title: str
    link: str = ""
    author: str = ""
    note: str = ""
    dispatch: str = ""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.require("title", N_("Type the title of the article or of the broadcast."))
        check.require("medium", N_("Enter the name of the media outlet or partner."))
        check.require("published_on")
        check.parse("link", clean_web_address)
        if len(self.note) > MAX_NOTE_LENGTH:
            check.add_error("note", N_("Summarise the article in one sentence. Copying it requires permission."))
        check.check_years()
        check.finish()
