"""Define the validated commands for press contacts, releases and coverage."""

from __future__ import annotations

from dataclasses import dataclass, fields
from datetime import date, time

from secretariat.core.field_copying_and_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import check_email
from secretariat.features.press.rules import LONGEST_NOTE, LONGEST_RELEASE, ContactKind, clean_link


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
        check.require("medium", N_("Type the name of the medium or of the partner."))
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
        check.require("title", N_("Type a title that tells the news."))
        check.require("dated_on")
        check.require("lead", N_("Say in a few lines who, what, where, when and why."))
        if (self.embargo_on is None) != (self.embargo_time is None):
            missing = "embargo_on" if self.embargo_on is None else "embargo_time"
            check.add_error(missing, N_("An embargo has a day and an hour: type both, or none."))
        if self.quote.strip():
            check.require("quoted", N_("Type who said it, and as what."))
        for field in fields(self):
            if len(str(getattr(self, field.name))) > (
                max_length := LONGEST_NOTE if field.name == "title" else LONGEST_RELEASE
            ):
                check.add_error(field.name, N_("This is longer than {most} letters: shorten it."), most=max_length)
        check.check_years()
        check.finish()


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
        check.require("medium", N_("Type the name of the medium or of the partner."))
        check.require("published_on")
        check.parse("link", clean_link)
        if len(self.note) > LONGEST_NOTE:
            check.add_error("note", N_("Keep one sentence of your own: copying an article needs a licence."))
        check.check_years()
        check.finish()
