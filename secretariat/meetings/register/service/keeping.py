"""How a paper joins the chain of what is signed, and that of the register (decision 050)."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date
from typing import Any

from secretariat.association import reads as association_reads
from secretariat.base.i18n import _
from secretariat.documents.minutes import write_minutes
from secretariat.meetings.reads.minutes_drafts import minutes_draft
from secretariat.meetings.records import Meeting
from secretariat.meetings.register import reads
from secretariat.meetings.register.printing import erratum_paper
from secretariat.meetings.register.reads.annexed import held_annexes
from secretariat.meetings.register.reads.facts import APPROVAL, facts_of
from secretariat.meetings.register.records import Seal, SignedPaper
from secretariat.meetings.register.rules import FORMAT, SealKind, canonical, fingerprint_of
from secretariat.meetings.register.rules.witnesses import own_mark, signed_name
from secretariat.meetings.writing import reads as writing_reads
from secretariat.meetings.writing.printing import minutes_paper
from secretariat.meetings.writing.reads.living import annexes
from secretariat.store.attachments import keep
from secretariat.store.units import WriteUnit

KEEP_SEAL = "register.keep_seal"
_TURN = "signed"  # a series that is only taken to keep other seats waiting


def archive(unit: WriteUnit, meeting: Meeting, signed_on: date, today: date, *, erratum: str = "") -> SignedPaper:
    """Keep the minutes as they stand, or an ``erratum`` to them, with the PDF that bears their fingerprint."""
    session, kind = unit.session, SealKind.ERRATUM if erratum else SealKind.MINUTES
    unit.take_number(_TURN)
    session.flush()
    session.expire_all()  # values are kept as the file gives them back, which is how they are compared later
    last, seal = reads.last_signed(session), reads.last_seal(session)
    previous, after_seal = last.fingerprint if last else "", seal.number if seal else 0
    content = _content(unit, meeting, kind, last) | {
        "signed_on": signed_on.isoformat(),
        "after_seal": after_seal,
        "quotes": _quotes(seal),
    }
    draft = minutes_draft(session, meeting, today)
    facts = writing_reads.meeting_facts(session, meeting, now=unit.now, today=today)
    if erratum:
        content["text"] = erratum
        paper = erratum_paper(draft, facts, erratum, reads.paper_rows(session, meeting)[0])
    else:
        content["facts"] = facts_of(session, meeting)
        del content["facts"]["convocations"]  # one that comes back is still dealt with in the outbox
        for name in APPROVAL:
            del content["facts"]["minutes"][name]
        content["annexes"] = [each.digest for each in annexes(session, meeting.id) if each.digest]
        paper = replace(minutes_paper(draft, facts), annexes=held_annexes(session, meeting.id))
    text, pdf = canonical(content), io.BytesIO()
    fingerprint = fingerprint_of(previous, text)
    write_minutes(pdf, replace(paper, mark=own_mark(signed_name(kind, meeting.reference, signed_on), fingerprint)))
    digest = keep(session, pdf.getvalue(), file_name=f"{meeting.reference}.pdf", media_type="application/pdf")
    return unit.add(
        SignedPaper(
            meeting_id=meeting.id,
            kind=kind,
            signed_on=signed_on,
            after_seal=after_seal,
            content=text,
            previous=previous,
            fingerprint=fingerprint,
            pdf_digest=digest,
        )
    )


def enter(unit: WriteUnit, meeting: Meeting, paper: SignedPaper, today: date) -> Seal:
    """Give a signed paper the next number of the register; its PDF stays the one that was signed."""
    unit.take_number(_TURN)
    session, number = unit.session, unit.take_number(reads.SERIES)
    session.flush()
    session.expire_all()
    last, is_minutes = reads.last_seal(session), paper.kind is SealKind.MINUTES
    title = meeting.title if is_minutes else _("Erratum: {title}", title=meeting.title)
    content = _content(unit, meeting, paper.kind, last) | {
        "number": number,
        "title": title,
        "sealed_on": today.isoformat(),
        "pdf": paper.pdf_digest,
        "quotes": _quotes(paper, reads.last_signed(session)),
    }
    if is_minutes:
        minutes = facts_of(session, meeting)["minutes"]
        content["facts"] = {"minutes": {name: minutes[name] for name in APPROVAL}}
    previous, text = last.fingerprint if last else "", canonical(content)
    unit.countered_by(KEEP_SEAL, number=number)
    return unit.add(
        Seal(
            number=number,
            meeting_id=meeting.id,
            kind=paper.kind,
            title=title,
            content=text,
            previous=previous,
            fingerprint=fingerprint_of(previous, text),
            pdf_digest=paper.pdf_digest,
            sealed_at=unit.now,
        )
    )


def _content(unit: WriteUnit, meeting: Meeting, kind: SealKind, last: Seal | SignedPaper | None) -> dict[str, Any]:
    return {
        "format": FORMAT,
        "kind": kind.value,
        "meeting_id": meeting.id,
        "reference": meeting.reference,
        "association": association_reads.association_sheet(unit.session).name,
        "previous_pdf": last.pdf_digest if last else "",
    }


def _quotes(*papers: Seal | SignedPaper | None) -> dict[str, str]:
    return {each.fingerprint: each.pdf_digest for each in papers if each is not None}
