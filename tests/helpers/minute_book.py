"""Fill, inspect and tamper with the minute book in tests."""

from __future__ import annotations

import io
from dataclasses import replace

from sqlalchemy import select, text

from secretariat.application import Application
from secretariat.db.attachments import store_attachment
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.meetings.commands import SaveMinutes
from secretariat.features.meetings.finished_minutes.models import Seal, SignedDocument
from secretariat.features.meetings.finished_minutes.queries.snapshot_for_sealing import build_meeting_snapshot
from secretariat.features.meetings.finished_minutes.rows import SealRow, SignedDocumentRow
from secretariat.features.meetings.finished_minutes.rules import compute_chain_fingerprint, to_canonical_json
from secretariat.features.meetings.minutes.documents.minutes import build_full_minutes
from secretariat.features.meetings.models.meetings import Meeting, MeetingMinutes
from secretariat.features.meetings.pdf.minutes import write_minutes
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.members.rules.members import Channel
from tests.helpers.meetings import read_minutes_draft


def seal_minutes(app: Application, meeting_id: int) -> SealRow:
    """Finish the minutes if needed, and return their last entry in the minute book."""
    if app.minute_book.approval(meeting_id).state is not MinutesState.SEALED:
        app.minute_book.finish(meeting_id)
    return app.minute_book.entries(meeting_id)[-1]


def finish_again(app: Application, meeting_id: int) -> SignedDocumentRow:
    """Add a version of finished minutes with one more sentence."""
    app.minute_book.correct(meeting_id)
    app.minutes.begin_minutes(meeting_id)
    body = app.meetings.minutes(meeting_id).body
    app.minutes.save_text(meeting_id, body, f"{body}\n\nUne précision.\n")
    return app.minute_book.finish(meeting_id)


def seal_in_legacy_format(app: Application, meeting_id: int) -> None:
    """Write the first minute book entry in format 1: the seal holds the facts and the PDF shows its hash."""
    existing = app.meetings.minutes(meeting_id)
    app.meetings.save_minutes(
        SaveMinutes(
            meeting_id=meeting_id,
            version=existing.version if existing else None,
            body="Texte",
            chaired_by="A",
            secretary="B",
        )
    )

    draft = read_minutes_draft(app, meeting_id)
    facts = app.minutes.facts(meeting_id)
    today = app.today

    with app.store.write("Sealed") as unit:
        meeting = unit.get(Meeting, meeting_id)
        minutes = unit.session.scalars(select(MeetingMinutes).where(MeetingMinutes.meeting_id == meeting_id)).one()
        minutes.submitted_on = minutes.approved_on = minutes.signed_on = today
        meeting.minutes_state = MinutesState.SEALED
        content = to_canonical_json(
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
                "facts": build_meeting_snapshot(unit.session, meeting),
            }
        )

        fingerprint = compute_chain_fingerprint("", content)
        pdf = io.BytesIO()
        write_minutes(pdf, replace(build_full_minutes(draft, facts), mark=f"Registre n° 1 · SHA-256 {fingerprint}"))
        digest = store_attachment(unit.session, pdf.getvalue(), file_name="0001.pdf", media_type="application/pdf")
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
    """Draft e-mails with the default enclosures to the first ``count`` pending addressees.

    Returns the mailing id.
    """
    reachable = [addressee for addressee in text.addressees if addressee.email and addressee.exclusion_reason is None]
    recipients = [addressee.party_id for addressee in reachable[:count]]
    ticked = [enclosure.key for enclosure in text.enclosures if enclosure.is_selected]
    mailing: int = queue_mailing(app, text, dict.fromkeys(recipients, (Channel.EMAIL,)), enclosures=ticked)
    return mailing


def forge_minute_book(app: Application, meeting_id: int) -> None:
    """Reverse a vote in the database, then finish all minutes again in the same order and on the same dates."""
    with app.store.read() as unit:
        documents = unit.session.scalars(select(SignedDocument).order_by(SignedDocument.id))
        order = [(document.meeting_id, document.signed_on) for document in documents]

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

    for signed_meeting_id, signed_on in order:
        app.minute_book.finish(signed_meeting_id, signed_on)


def sealed_pdf(app: Application, meeting_id: int) -> bytes:
    """Return the archived PDF of a meeting's minutes."""
    return app.minute_book.archived_pdf(app.minute_book.entries(meeting_id)[0].id)
