"""What may be asked about the press."""

from __future__ import annotations

from dataclasses import dataclass, fields
from datetime import date, time

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.base.identifiers import check_email
from secretariat.press.rules import LONGEST_NOTE, LONGEST_RELEASE, ContactKind, clean_link


@dataclass(frozen=True, slots=True, kw_only=True)
class SavePressContact:
    """Add a contact, or change the one of ``id``. Who ``refuses`` is sent no release any more."""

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
        check = FieldCheck(self)
        check.squeeze_all()
        check.word("kind", ContactKind)
        check.require("medium", N_("Type the name of the medium or of the partner."))
        check.read("email", check_email)
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveRelease:
    """Add a release, or change the one of ``id``. An embargo has a day and an hour, in the association's zone."""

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
        check = FieldCheck(self)
        check.require("title", N_("Type a title that tells the news."))
        check.require("dated_on")
        check.require("lead", N_("Say in a few lines who, what, where, when and why."))
        if (self.embargo_on is None) != (self.embargo_time is None):
            missing = "embargo_on" if self.embargo_on is None else "embargo_time"
            check.refuse(missing, N_("An embargo has a day and an hour: type both, or none."))
        if self.quote.strip():
            check.require("quoted", N_("Type who said it, and as what."))
        for field in fields(self):
            if len(str(getattr(self, field.name))) > (
                most := LONGEST_NOTE if field.name == "title" else LONGEST_RELEASE
            ):
                check.refuse(field.name, N_("This is longer than {most} letters: shorten it."), most=most)
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCoverage:
    """Note what was published, or change the note of ``id``; ``note`` is one sentence of one's own (NET-75)."""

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
        check = FieldCheck(self)
        check.squeeze_all()
        check.require("title", N_("Type the title of the article or of the broadcast."))
        check.require("medium", N_("Type the name of the medium or of the partner."))
        check.require("published_on")
        check.read("link", clean_link)
        if len(self.note) > LONGEST_NOTE:
            check.refuse("note", N_("Keep one sentence of your own: copying an article needs a licence."))
        check.years()
        check.finish()
