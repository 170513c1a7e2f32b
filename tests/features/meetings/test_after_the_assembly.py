"""Test what follows finished minutes: their approval, the filing pack for the prefecture and the mailing to members."""

from __future__ import annotations

import io
import re
from datetime import date, timedelta
from pathlib import Path

import docx
import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import StaleRecordError, UserError
from secretariat.db.attachments import store_attachment
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.models import StatuteText
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import EndMandate, RecordDeclaration, SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.meetings.minutes.service.state_checks import MinutesNotFinishedError
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.members.rules.members import Channel
from tests.helpers.minute_book import finish_again, send_minutes
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.after_the_assembly import held, next_assembly
from tests.helpers.services.holding import go_to_meeting_day, record_vote, tick
from tests.helpers.services.minute_book import change
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.tables import assert_undoable

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]


def prepare_next_assembly_vote(app: Application, clock: FixedClock) -> tuple[int, int]:
    """Tick the voters of the 2028 assembly; return its id and that of its first resolution."""
    following = next_assembly(app)
    resolution = app.voting.create_resolutions_from_agenda(following)[0]
    go_to_meeting_day(app, clock, following)
    tick(app, following)
    return following, resolution


def test_the_first_resolution_of_the_next_assembly_approves_signed_minutes(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    app.minute_book.finish(meeting)

    following, resolution = prepare_next_assembly_vote(app, clock)
    waiting = app.minute_book.approval(meeting)
    assert waiting.approving is not None
    assert waiting.state == MinutesState.SEALED
    assert (waiting.approving.id, waiting.approving.position) == (following, 1)

    assert_undoable(app, lambda: record_vote(app, following, resolution))
    approved = app.minute_book.approval(meeting)
    assert (approved.state, approved.approved_on) == (MinutesState.SEALED, date(2028, 6, 15))
    assert app.minute_book.verify() is None


def test_rejected_resolution_does_not_approve_the_minutes(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)

    app.minute_book.finish(meeting)

    following, resolution = prepare_next_assembly_vote(app, clock)
    record_vote(app, following, resolution, against=3)

    assert app.minute_book.approval(meeting).approved_on is None


def test_minutes_are_no_longer_approved_once_the_vote_is_corrected_to_a_rejection(
    app: Application, clock: FixedClock
) -> None:
    meeting = held(app, clock)
    app.minute_book.finish(meeting)

    following, resolution = prepare_next_assembly_vote(app, clock)
    record_vote(app, following, resolution, 3)
    record_vote(app, following, resolution, against=3)

    waiting = app.minute_book.approval(meeting)
    assert (waiting.state, waiting.approved_on) == (MinutesState.SEALED, None)


def test_minutes_approved_as_a_draft_stay_approved_once_finished(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)

    following, resolution = prepare_next_assembly_vote(app, clock)
    record_vote(app, following, resolution)

    app.minute_book.finish(meeting)
    assert app.minute_book.approval(meeting).approved_on == date(2028, 6, 15)


def test_minutes_are_not_put_to_approval_when_the_statutes_require_none(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    set_rule(app, "minutes_approved", False, MeetingKind.ORDINARY)
    app.minute_book.finish(meeting)

    assert AgendaSubject.MINUTES not in [item.subject for item in app.meetings.detail(next_assembly(app)).agenda]
    with pytest.raises(UserError, match="ne prévoient pas"):
        app.minute_book.approve(meeting)


def test_amended_article_leaves_tasks_until_it_is_declared_and_its_rule_is_updated(
    app: Application, clock: FixedClock
) -> None:
    """Article 30 leaves no task, because no recorded rule comes from it."""
    meeting = held(app, clock)
    app.minute_book.finish(meeting)
    tasks = app.minute_book.post_meeting_tasks(meeting)
    assert tasks.deadline is not None
    assert tasks.deadline.target == date(2027, 9, 17)
    assert tasks.articles == ("12",)
    assert tasks.declared_on is None

    app.association.set_statute(
        SetStatute(meeting_kind=MeetingKind.ORDINARY, name="quorum", value="1/5", article="12", effective_on=app.today)
    )
    app.committees.record_declaration(RecordDeclaration(changed_on=app.today, declared_on=date(2027, 7, 1)))

    tasks = app.minute_book.post_meeting_tasks(meeting)
    assert tasks.articles == ()
    assert tasks.declared_on == date(2027, 7, 1)


def test_a_word_export_says_whether_it_is_a_draft_or_a_copy(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)

    def export_lines() -> list[str]:
        file = io.BytesIO()
        app.minute_book.export_minutes_docx(meeting, file)
        document = docx.Document(file)
        paragraphs = (*document.paragraphs, *document.sections[0].footer.paragraphs)
        return [line for paragraph in paragraphs for line in re.split(r"[\t\n]", paragraph.text)]

    assert "Brouillon" in export_lines()

    app.minute_book.finish(meeting)
    copy = "Copie du procès-verbal. L’original est le PDF archivé."
    assert copy in export_lines()
    assert "Brouillon" not in export_lines()

    finish_again(app, meeting)
    assert any(line.startswith("Version 2 du ") for line in export_lines())


def test_filing_pack_holds_the_latest_signed_minutes_and_only_up_to_date_statutes(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    meeting = held(app, clock)

    # There is no pack before the minutes are finished.
    with pytest.raises(MinutesNotFinishedError):
        app.minute_book.build_filing_pack(meeting)

    app.minute_book.finish(meeting)
    signed = finish_again(app, meeting)

    def store_statutes(on: date) -> None:
        with app.store.write("Statutes") as unit:
            digest = store_attachment(
                unit.session, f"%PDF-{on}".encode(), file_name="statuts.pdf", media_type="application/pdf"
            )
            unit.add(StatuteText(effective_on=on, file_name="statuts.pdf", digest=digest))

    # Statutes older than the meeting, which amended them, are reported as missing.
    store_statutes(date(2020, 1, 1))
    assert "datent d’avant cette réunion" in app.minute_book.build_filing_pack(meeting).missing[-1]

    store_statutes(app.today)
    pack = app.minute_book.build_filing_pack(meeting)
    folder = app.minute_book.write_filing_pack(pack, tmp_path)
    files = {path.name: path.read_bytes() for path in sorted(folder.iterdir())}
    assert list(files) == [
        "00 Que faire de ce dossier.pdf",
        "01 Procès-verbal 2027-AGO-01.pdf",
        "02 Annexe 1-Budget 2028.csv",
        "03 Extrait certifié conforme.pdf",
        "04 Statuts.pdf",
    ]

    guide, minutes, annex, extract, statutes = files.values()
    assert minutes == app.minute_book.signed_document_pdf(signed)
    assert annex == b"Poste;Montant"
    assert statutes == b"%PDF-2027-06-17"

    # The guide gives the deadline, the number of the official form and the changes of officers.
    guide_text = flat(" ".join(texts(guide)))
    assert all(phrase in guide_text for phrase in ("17 septembre 2027", "13972", "Aucun dirigeant"))

    extract_text = flat(" ".join(texts(extract)))
    assert "article 12" in extract_text
    assert "Le budget est adopté" not in extract_text
    assert "(version 2)" in extract_text

    # A second pack does not overwrite the first.
    assert app.minute_book.write_filing_pack(pack, tmp_path) != folder


def test_extract_of_draft_minutes_says_that_they_are_not_finished(app: Application, clock: FixedClock) -> None:
    file = io.BytesIO()
    app.minute_book.print_extract(held(app, clock), (1,), file)
    assert "pas encore terminé" in flat(" ".join(texts(file.getvalue())))


def test_minute_book_verification_detects_a_changed_annex(app: Application, clock: FixedClock) -> None:
    app.minute_book.finish(held(app, clock))
    change(app, "UPDATE attachment SET content = :content WHERE file_name = 'budget.csv'", content=b"Autre")
    assert "une annexe a été modifiée" in str(app.minute_book.verify())


def test_each_version_of_the_minutes_is_sent_once_to_the_members_with_its_annexes(
    app: Application, clock: FixedClock
) -> None:
    meeting = held(app, clock)
    with pytest.raises(MinutesNotFinishedError):
        app.minute_book.build_minutes_letters(meeting)

    # Letters prepared for an earlier version are refused.
    app.minute_book.finish(meeting)
    before = app.minute_book.build_minutes_letters(meeting)
    signed = finish_again(app, meeting)
    with pytest.raises(StaleRecordError):
        send_minutes(app, before)

    mailing = send_minutes(app, app.minute_book.build_minutes_letters(meeting))
    messages = [app.outbox.message_content(row.id) for row in app.outbox.messages(mailing)]
    tasks = app.minute_book.post_meeting_tasks(meeting)
    assert (tasks.sent_count, tasks.to_send_count, tasks.waiting_mailing_id) == (0, len(messages), mailing)
    app.outbox.mark_sent(mailing)
    assert len(messages) == app.minute_book.post_meeting_tasks(meeting).sent_count > 1
    for message in messages:
        assert [file.content for file in message.files] == [
            app.minute_book.signed_document_pdf(signed),
            b"Poste;Montant",
        ]
        assert "en pièce jointe" in message.text
        assert signed.fingerprint[:16] not in message.text

    # Those who received this version are excluded from another mailing of it.
    exclusion_reasons = {
        addressee.party_id: addressee.exclusion_reason
        for addressee in app.minute_book.build_minutes_letters(meeting).addressees
    }
    assert all(exclusion_reasons[message.party_id] for message in messages)

    # A new version has not been sent to anybody.
    clock.instant += timedelta(minutes=5)
    finish_again(app, meeting)
    assert app.minute_book.post_meeting_tasks(meeting).sent_count == 0


def test_unposted_minutes_are_not_counted_as_sent_and_a_correction_makes_them_out_of_date(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    meeting = held(app, clock)
    app.minute_book.finish(meeting)

    def print_one_letter() -> int:
        letters = app.minute_book.build_minutes_letters(meeting)
        reader = next(addressee for addressee in letters.addressees if addressee.address_lines)
        channels = {reader.party_id: (Channel.PAPER,)}
        return queue_mailing(app, letters, channels, enclosures=(), letters_to=tmp_path / "letters.pdf")

    mailing = print_one_letter()
    assert app.outbox.find_stale_letters(mailing) == ()

    clock.instant += timedelta(minutes=5)
    finish_again(app, meeting)
    assert len(app.outbox.find_stale_letters(mailing)) == 1

    corrected_mailing = print_one_letter()
    assert app.outbox.find_stale_letters(corrected_mailing) == ()

    assert app.minute_book.post_meeting_tasks(meeting).sent_count == 0
    app.outbox.mark_sent(corrected_mailing)
    assert app.minute_book.post_meeting_tasks(meeting).sent_count == 1


def test_filing_pack_warns_of_an_officer_who_left_the_board(app: Application, clock: FixedClock) -> None:
    """An officer who has left the board is not declared « Sans changement » without a warning."""
    meeting = held(app, clock)
    board = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))
    karim = next(choice for choice in app.committees.person_choices() if choice.name == "Karim Khelifi")
    mandate_fields = {
        "person_id": karim.person_id,
        "organisation_id": karim.organisation_id,
        "starts_on": date(2026, 1, 1),
    }
    mandate_id = app.committees.save_mandate(
        SaveMandate(committee_id=board, function=MandateFunction.MEMBER, **mandate_fields)
    )
    app.committees.save_mandate(SaveMandate(committee_id=bureau, function=MandateFunction.TREASURER, **mandate_fields))

    app.committees.end_mandate(EndMandate(mandate_id=mandate_id, ended_on=app.today))
    app.minute_book.finish(meeting)

    assert app.minute_book.build_filing_pack(meeting).missing[0].startswith("Karim Khelifi quitte le conseil")


def test_filing_pack_lists_the_vacant_offices(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    app.minute_book.finish(meeting)
    bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))

    # The offices are filled one after the other; a co-president fills the presidency.
    steps = (
        (MandateFunction.MEMBER, ["la présidence", "la trésorerie"]),
        (MandateFunction.CO_PRESIDENT, ["la trésorerie"]),
        (MandateFunction.TREASURER, []),
    )
    for person, (function, vacant) in zip(app.committees.person_choices()[:3], steps, strict=True):
        app.committees.save_mandate(
            SaveMandate(committee_id=bureau, function=function, person_id=person.person_id, starts_on=date(2026, 1, 1))
        )
        missing = " ".join(app.minute_book.build_filing_pack(meeting).missing)
        assert [office for office in ("la présidence", "la trésorerie") if office in missing] == vacant
