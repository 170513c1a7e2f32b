"""Define the validated commands that save press contacts, releases and coverage."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, time

from secretariat.core.email_validation import check_email
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.press.rules import ContactKind, clean_web_address

MAX_RELEASE_TEXT_LENGTH = 10_000
MAX_TITLE_LENGTH = 300
MAX_NOTE_LENGTH = 300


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
