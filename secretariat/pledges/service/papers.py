"""The letters, papers and files of a text, loaded when somebody asks for one."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.printing import letterhead
from secretariat.association.reads import stationery
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, Reason, _
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.pledges import write_signing_sheets, write_wall
from secretariat.documents.target import Target
from secretariat.mailing.reads import already
from secretariat.mailing.rows import Enclosure, File, addressee, had_already, stranger
from secretariat.mailing.service.written import WritingActions
from secretariat.members.reads.readers import readers
from secretariat.members.rows import Reader
from secretariat.pledges import reads
from secretariat.pledges.phrases import CERTIFICATE, REQUEST, edition_words
from secretariat.pledges.printing import SHEET, PledgeLetters, signing_sheet, wall
from secretariat.pledges.records import Edition
from secretariat.pledges.rows import PledgeSheet, SignatoryLine
from secretariat.pledges.rules import Commitment
from secretariat.pledges.transfer import write_for_site
from secretariat.store.attachments import attachment

_NOT_ASKED = {Commitment.SIGNED: N_("has signed this version"), Commitment.WITHDRAWN: N_("took the signature back")}


class PledgePapersService(WritingActions):
    """All that leaves the program about a text. Every method raises ``NotFound`` for one that is gone."""

    def requests(self, pledge_id: int, only: Collection[int] = ()) -> PledgeLetters:
        """The request to sign the edition in force, to all who are to be asked or to some lines; with each the text in
        his name. Who was sent it is set aside, unless he is named."""
        with self._store.read() as unit:
            session, on = unit.session, self._today(unit)
            sheet = reads.sheet(session, pledge_id, on)
            edition, lines = sheet.pledge.edition, [each for each in sheet.lines if each.id in only] or sheet.to_ask
            found = _readers(session, on, lines)
            had = {} if only else already(session, REQUEST.name, Edition.__tablename__, edition.id, on)
            listed = []
            for line in lines:
                aside: Reason | None = (_NOT_ASKED[line.commitment], {}) if line.commitment in _NOT_ASKED else None
                signed = _("Version {number}", number=line.signature.number) if line.signature else ""
                listed.append(addressee(found[line.id], signed, aside or had_already(had, found[line.id])))
            annexes = (Enclosure(key=SHEET, label=_("Text to sign")), *_document(session, edition.digest))
            frame = self._frame(unit, REQUEST, found.values(), is_paper=False, annexes=annexes)
            return PledgeLetters(
                **frame,
                **_about(sheet, _(REQUEST.label)),
                sheet=sheet,
                addressees=tuple(listed),
                detail_title=_("Has signed"),
            )

    def certificates(self, pledge_id: int, only: Collection[int] = ()) -> PledgeLetters:
        """What says that they signed, for all signatories or for some lines; never for a signature that lapsed."""
        with self._store.read() as unit:
            session, on = unit.session, self._today(unit)
            sheet = reads.sheet(session, pledge_id, on)
            lines = [each for each in sheet.signatories if each.id in only or not only]
            found = _readers(session, on, lines)
            had = {} if only else already(session, CERTIFICATE.name, Edition.__tablename__, sheet.pledge.edition.id, on)
            listed = tuple(addressee(found[each.id], aside=had_already(had, found[each.id])) for each in lines)
            frame = self._frame(unit, CERTIFICATE, found.values())
            return PledgeLetters(**frame, **_about(sheet, _(CERTIFICATE.label)), sheet=sheet, addressees=listed)

    def write_certificates(self, pledge_id: int, target: Target, only: Collection[int] = ()) -> int:
        """The same in one PDF, recorded nowhere; how many. Raises ``Refusal`` where none of them signed."""
        letters = self.certificates(pledge_id, only)
        if not letters.addressees:
            raise Refusal(N_("A certificate is made for who signed the version in force: record the signature first."))
        letters.write_pages(target, letters.addressees, ())
        return len(letters.addressees)

    def write_sheets(self, pledge_id: int, target: Target, only: Collection[int] = (), number: int = 0) -> int:
        """The text to sign in the name of each of these lines, or once without a name; how many. With a
        ``number`` it is that edition."""
        sheet, head = self._paper(pledge_id)
        lines = [each for each in sheet.lines if each.id in only]
        text = replace(sheet.pledge, editions=sheet.pledge.editions[: number or None])
        sheets = [signing_sheet(text, each) for each in lines] or [signing_sheet(text, None)]
        write_signing_sheets(target, head, sheets)
        return len(sheets)

    def write_wall(self, pledge_id: int, target: Target) -> int:
        """The list to put up; how many it names. Raises ``Refusal`` while it would name nobody."""
        sheet, head = self._paper(pledge_id)
        if not sheet.published:
            raise Refusal(N_("No signatory of this version has agreed to be published yet."))
        write_wall(target, head, wall(sheet))
        return len(sheet.published)

    def write_for_site(self, pledge_id: int, target: Path) -> int:
        """The same list for the web site, in the format of the extension; how many it names."""
        return write_for_site(target, self._paper(pledge_id)[0])

    def _paper(self, pledge_id: int) -> tuple[PledgeSheet, Letterhead]:
        with self._store.read() as unit:
            paper = stationery(unit.session, self._today(unit), self._store.person)
            return reads.sheet(unit.session, pledge_id, paper.on), letterhead(paper.association, paper.logo)


def _about(sheet: PledgeSheet, title: str) -> dict[str, Any]:
    pledge = sheet.pledge
    return {
        "title": title,
        "subtitle": f"{pledge.title} · {edition_words(pledge.edition)}",
        "called": f"{title} · {pledge.title}",
        "about_table": Edition.__tablename__,
        "about_id": pledge.edition.id,
    }


def _readers(session: Session, on: date, lines: Collection[SignatoryLine]) -> dict[int, Reader]:
    known = readers(session, on, party_ids=[each.id for each in lines if each.id > 0])
    return {
        each.id: known.get(each.id)
        or stranger(each.id, each.name, each.signatures[0].email, person=each.representative, is_person=each.is_person)
        for each in lines
    }


def _document(session: Session, digest: str | None) -> tuple[Enclosure, ...]:
    kept = session.execute(select(attachment).where(attachment.c.digest == digest)).first() if digest else None
    if kept is None:
        return ()
    file = File(name=kept.file_name, content=bytes(kept.content), media_type=kept.media_type)
    return (Enclosure(key="document", label=file.name, is_own=False, is_printed=False, make=lambda _id: (file,)),)
