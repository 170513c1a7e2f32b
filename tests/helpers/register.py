"""The register of minutes, as tests fill it and look into it."""

from __future__ import annotations

import io
from dataclasses import replace

from sqlalchemy import select, text

from secretariat.application import Application
from secretariat.documents.minutes import write_minutes
from secretariat.mailing.printing import Correspondence
from secretariat.meetings.commands import SaveMinutes
from secretariat.meetings.records import Meeting, Minutes
from secretariat.meetings.register.reads.facts import facts_of
from secretariat.meetings.register.records import Seal, SignedPaper
from secretariat.meetings.register.rows import SealRow
from secretariat.meetings.register.rules import canonical, fingerprint_of
from secretariat.meetings.rules import MinutesState
from secretariat.meetings.writing.printing import minutes_paper
from secretariat.members.rules import Channel
from secretariat.store.attachments import keep


def seal_minutes(app: Application, meeting_id: int) -> SealRow:
    """Take minutes that are written through every step that is left."""
    if app.register.approval(meeting_id).next_step is MinutesState.SIGNED:
        app.register.sign(meeting_id)
    if app.register.approval(meeting_id).next_step is MinutesState.APPROVED:
        app.register.approve(meeting_id)
    return app.register.seal(meeting_id)


def seal_as_formerly(app: Application, meeting_id: int) -> None:
    """The first line of a register as an earlier version wrote it: the seal holds the facts, and its PDF bears it."""
    begun = app.meetings.minutes(meeting_id)
    app.meetings.save_minutes(
        SaveMinutes(
            meeting_id=meeting_id, version=begun.version if begun else None, body="Texte", chaired_by="A", secretary="B"
        )
    )
    draft, facts, today = app.meetings.minutes_draft(meeting_id), app.writing.facts(meeting_id), app.today
    with app.store.write("Sealed") as unit:
        meeting = unit.get(Meeting, meeting_id)
        minutes = unit.session.scalars(select(Minutes).where(Minutes.meeting_id == meeting_id)).one()
        minutes.submitted_on = minutes.approved_on = minutes.signed_on = today
        meeting.minutes_state = MinutesState.SEALED
        content = canonical(
            {
                "format": 1,
                "number": unit.take_number("register"),
                "kind": "minutes",
                "meeting_id": meeting_id,
                "reference": meeting.reference,
                "title": meeting.title,
                "association": draft.association.name,
                "sealed_on": today.isoformat(),
                "previous_pdf": "",
                "facts": facts_of(unit.session, meeting),
            }
        )
        fingerprint, pdf = fingerprint_of("", content), io.BytesIO()
        write_minutes(pdf, replace(minutes_paper(draft, facts), mark=f"Registre n° 1 · SHA-256 {fingerprint}"))
        digest = keep(unit.session, pdf.getvalue(), file_name="0001.pdf", media_type="application/pdf")
        unit.add(
            Seal(
                number=1,
                meeting_id=meeting_id,
                title=meeting.title,
                content=content,
                fingerprint=fingerprint,
                pdf_digest=digest,
                sealed_at=unit.now,
            )
        )


def send_minutes(app: Application, text: Correspondence, count: int | None = None) -> int:
    """A text with all that is ticked, as drafts of e-mails to the first ``count`` who have none yet; the mailing."""
    readers = [each.party_id for each in text.addressees if each.email and each.aside is None][:count]
    ticked = [each.key for each in text.enclosures if each.is_on]
    mailing: int = app.write_out(text, dict.fromkeys(readers, (Channel.EMAIL,)), enclosures=ticked)
    return mailing


def forge(app: Application, meeting_id: int) -> None:
    """What somebody who holds the file can do: turn a vote round, then have the program itself sign, approve and seal
    everything again, in the same order and on the same days."""
    with app.store.read() as unit:
        papers = unit.session.scalars(select(SignedPaper).order_by(SignedPaper.id))
        order = [(each.meeting_id, each.signed_on) for each in papers]
    sealed = [row.meeting_id for row in app.register.entries()]
    with app.store.engine.execution_options(secretariat_write=True).begin() as connection:
        for statement in (
            "DELETE FROM seal",
            "DELETE FROM signed_paper",
            "UPDATE counter SET next = 1 WHERE series = 'register'",
            "UPDATE meeting SET minutes_state = 'draft' WHERE minutes_state IN ('signed', 'approved', 'sealed')",
            "UPDATE resolution SET state = 'rejected' WHERE meeting_id = :id AND number = 2",
            "UPDATE minutes SET body = replace(body, 'adoptée** par 15', 'rejetée** par 15') WHERE meeting_id = :id",
        ):
            connection.execute(text(statement), {"id": meeting_id})
    for each, signed_on in order:
        app.register.sign(each, signed_on)
        if each in sealed:
            app.register.seal(each)


def sealed_pdf(app: Application, meeting_id: int) -> bytes:
    """The archived minutes of a meeting."""
    return app.register.archived_pdf(app.register.entries(meeting_id)[0].id)
