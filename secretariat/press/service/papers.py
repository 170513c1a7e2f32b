"""What a release begins with, its page and its e-mails, loaded when somebody writes one."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.association.printing import letterhead
from secretariat.association.reads import association_sheet, stationery
from secretariat.association.rules import Territory
from secretariat.base.formats import date_text, phone
from secretariat.base.i18n import N_, Reason, _
from secretariat.documents.release import write_release
from secretariat.documents.target import Target
from secretariat.mailing.printing import Remedy
from secretariat.mailing.reads import already
from secretariat.mailing.rows import Enclosure, addressee, had_already, stranger
from secretariat.mailing.service.written import WritingActions
from secretariat.press import reads
from secretariat.press.phrases import RELEASE, figures_words, unapproved_words
from secretariat.press.printing import PAGE, ReleaseLetters, release_paper
from secretariat.press.records import Release
from secretariat.press.rows import Figures, PressContactRow, ReleaseRow, ReleaseStart
from secretariat.store.store import Store
from secretariat.store.units import ReadUnit

Counting = Callable[[Session, datetime], tuple[Figures, Figures | None]]
"""Gives the figures of today, and those of the last report that was approved, if any."""


class PressPapersService(WritingActions):
    """Makes releases; the report, which stands above the press, is asked for its ``figures``."""

    def __init__(self, store: Store, *, figures: Counting) -> None:
        super().__init__(store)
        self._figures = figures

    def start(self) -> ReleaseStart:
        """Today's figures for the text; for « À propos » those of the last approved report where there is one
        (NET-73); the contact of the last release, else who writes."""
        with self._store.read() as unit:
            session, now = unit.session, self._store.clock.now()
            own, (today, approved) = association_sheet(session), self._figures(session, now)
            is_caledonian = own.territory is Territory.CALEDONIE
            about = (
                own.tagline and f"{own.tagline.rstrip('.')}.",
                figures_words(own.name, approved or today, is_caledonian=is_caledonian, is_past=bool(approved)),
                own.website,
            )
            contact = next((each.contact for each in reads.releases(session, now) if each.contact), "")
            return ReleaseStart(
                figures=figures_words(own.name, today, is_caledonian=is_caledonian),
                about=" ".join(filter(None, about)),
                contact=contact
                or ", ".join(filter(None, (self._store.person, own.phone and phone(own.phone), own.email))),
            )

    def write_release(self, release_id: int, target: Target) -> int:
        """Its page; how many there are. Raises ``NotFound``."""
        with self._store.read() as unit:
            release, paper = self._release(unit, release_id), stationery(unit.session, self._today(unit), "")
        return write_release(
            target, letterhead(paper.association, paper.logo), release_paper(release, paper.association)
        )

    def letters(self, release_id: int) -> ReleaseLetters:
        """The release to every contact. Who refused is never written to, nor before the end
        of an embargo who did not accept embargoes (NET-71, NET-74). Raises ``NotFound``."""
        with self._store.read() as unit:
            session, on, release = unit.session, self._today(unit), self._release(unit, release_id)
            people = reads.contacts(session, on)
            found = {each.id: stranger(-each.id, each.medium, each.email, person=each.name) for each in people}
            had, listed = already(session, RELEASE.name, Release.__tablename__, release_id, on), []
            for each in people:
                barred, reader = _barred(each, release), found[each.id]
                stale: Reason | None = (N_("no exchange for three years"), {}) if each.is_stale else None
                made = addressee(reader, each.area, had_already(had, reader) or stale)
                listed.append(replace(made, aside=barred, may_be_included=False) if barred else made)
            frame = self._frame(unit, RELEASE, found.values())
            frame["enclosures"] = (Enclosure(key=PAGE, label=_(RELEASE.label), is_own=False),)
            return ReleaseLetters(
                **frame,
                release=release,
                title=_(RELEASE.label),
                subtitle=release.title,
                detail_title=_("Area covered"),
                called=f"{_(RELEASE.label)} · {release.title}",
                about_table=Release.__tablename__,
                about_id=release_id,
                addressees=tuple(listed),
                obstacle=unapproved_words(release),
                remedy=Remedy.SUBJECT,
            )

    def _release(self, unit: ReadUnit, release_id: int) -> ReleaseRow:
        unit.get(Release, release_id)
        return next(each for each in reads.releases(unit.session, self._store.clock.now()) if each.id == release_id)


def _barred(contact: PressContactRow, release: ReleaseRow) -> Reason | None:
    if contact.refused_on is not None:
        return N_("wants no releases since {date}"), {"date": date_text(contact.refused_on)}
    if release.is_embargoed and not contact.accepts_embargo:
        return N_("has not accepted embargoes"), {}
    return None
