"""A release as a page, and as the e-mail that brings it."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from secretariat.association.rows import AssociationSheet
from secretariat.base.formats import date_text
from secretariat.base.i18n import _
from secretariat.base.paths import safe_file_name
from secretariat.base.text import unbroken
from secretariat.documents.letter_parts import Letter, Part, Words
from secretariat.documents.release import ReleasePaper, write_release
from secretariat.mailing.phrases.wordings import Place
from secretariat.mailing.printing import WrittenLetters
from secretariat.mailing.rows import Addressee, File
from secretariat.press.phrases import embargo_words
from secretariat.press.rows import ReleaseRow

PAGE = "release"
"""The key of the release as a PDF."""


def _paragraphs(text: str) -> tuple[str, ...]:
    return tuple(filter(None, map(str.strip, unbroken(text).splitlines())))


def release_paper(release: ReleaseRow, association: AssociationSheet) -> ReleasePaper:
    """The embargo stands at the top for as long as it runs."""
    at = release.embargo_at if release.is_embargoed else None
    quote = unbroken(" ".join(release.quote.split())).strip('«»"“” \u00a0')
    notes = ((_("About the association"), release.about), (_("Press contact"), release.contact))
    return ReleasePaper(
        dateline=_("{city}, {date}", city=association.city, date=date_text(release.dated_on)),
        embargo=_("Under embargo until {moment}", moment=embargo_words(at)) if at else "",
        title=unbroken(release.title),
        lead=_paragraphs(release.lead),
        paragraphs=_paragraphs(release.text),
        quoted=release.quoted,
        quote=quote and _("“{text}”", text=quote),
        notes=tuple(each for each in notes if each[1]),
    )


def _plain(text: str) -> str:
    """What people typed holds no marks."""
    return text.replace("<b>", "").replace("</b>", "")


@dataclass(frozen=True, kw_only=True)
class ReleaseLetters(WrittenLetters):
    """The whole release in the text of each message, where journalists read it, and its page beside."""

    release: ReleaseRow

    @cached_property
    def _paper(self) -> ReleasePaper:
        return release_paper(self.release, self.stationery.association)

    @cached_property
    def _file(self) -> File:
        page = io.BytesIO()
        write_release(page, self.head, self._paper)
        return File(name=f"{safe_file_name(self.known_as)}.pdf", content=page.getvalue())

    def is_member(self, addressee: Addressee) -> bool:
        return False

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        at = self.release.embargo_at if self.release.is_embargoed else None
        return {"release": self.release.title, "embargo": embargo_words(at) if at else ""}

    def part_at(self, place: Place, addressee: Addressee) -> Part | None:
        paper = self._paper
        bold = (f"<b>{_plain(each)}</b>" for each in (paper.embargo, paper.title, *paper.lead) if each)
        quote = [f"{paper.quote} — {paper.quoted}"] if paper.quote else []
        notes = (f"<b>{title}</b>\n{_plain(text)}" for title, text in paper.notes)
        return Words(paragraphs=(*bold, *map(_plain, (*paper.paragraphs, *quote)), *notes))

    def letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        """Whatever became of the model, each message says how to get no more (NET-71)."""
        made = super().letter(addressee, by_email=by_email)
        refusing = Words(paragraphs=(_("To get no more of our releases, just say so in answer to this message."),))
        return replace(made, parts=(*made.parts, refusing), signatories=())

    @property
    def signers(self) -> tuple[()]:
        """A release names its contact, and nobody signs it."""
        return ()

    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        return (*super().enclosed(addressee, keys), *((self._file,) if PAGE in keys else ()))
