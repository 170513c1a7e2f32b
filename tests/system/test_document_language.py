"""Test that papers, e-mails and stored texts are in French whatever the language of the screens."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import text

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, document_language, set_language
from secretariat.core.locale_formatting import format_date
from secretariat.core.progress import Progress
from secretariat.core.questions import ActionQuestion
from secretariat.core.registry import get_features
from secretariat.db.store import Store
from secretariat.features.association.rules import MeetingKind
from secretariat.features.charters.service import ChartersService
from secretariat.features.dashboard.handover import prepare_handover
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.events.documents.badges import write_badges
from secretariat.features.evoting.service import EvotingService
from secretariat.features.grants.service import GrantsService
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.mail.templates import build_template_sample, list_letter_templates
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.convocation_printing import print_convocations
from secretariat.features.members.models import College
from secretariat.features.projects.service import ProjectsService
from secretariat.features.volunteering.service import VolunteeringService
from secretariat.pdf.letter_to_email import render_letter_html, render_letter_text
from tests.helpers.document_text import english_screens, extract_lines, read_document_lines
from tests.helpers.services.holding import name_chair
from tests.helpers.shifted_clock import TESTS_START

YEAR = TESTS_START.year
FIRST_DAY = date(YEAR, 1, 1)
LAST_DAY = date(YEAR, 12, 31)


def select_highest(app: Application, query: str) -> Any:
    with app.store.read() as unit:
        return unit.session.execute(text(f"SELECT {query} ORDER BY 1 DESC LIMIT 1")).scalar_one()


def find_next_assembly(app: Application, column: str = "id") -> Any:
    return select_highest(app, f"{column} FROM meeting WHERE kind = 'ordinary' AND held_on > '{LAST_DAY}'")


def find_past_meeting(app: Application, kind: str = "ordinary") -> int:
    return select_highest(
        app, f"id FROM meeting WHERE kind = '{kind}' AND id IN (SELECT meeting_id FROM meeting_minutes)"
    )


def find_event(app: Application) -> int:
    return select_highest(app, "event_id FROM registration")


def find_project(app: Application) -> int:
    return select_highest(app, "id FROM project WHERE granted_on IS NOT NULL")


def write_deposit_slip(app: Application, file: Path) -> None:
    cheque = RecordPayment(
        party_id=select_highest(app, "party_id FROM enrolment"),
        paid_on=LAST_DAY,
        amount=Decimal(10),
        method=PaymentMethod.CHEQUE,
    )
    app.dues.record_payment(cheque)
    slip = app.dues.create_deposit_slip(app.dues.undeposited_cheques(LAST_DAY).ids)
    app.dues.write_deposit_slip(slip.id, file)


PAPERS: dict[str, Callable[[Application, Path], object]] = {
    "cards.pdf": lambda app, file: app.cards.print_cards(app.cards.draft(), file),
    "members.csv": lambda app, file: app.overview.export_members(file),
    "members.vcf": lambda app, file: app.overview.export_members(file),
    "personal data.pdf": lambda app, file: app.privacy.write_dossier(app.privacy.people()[0].id, file),
    "deposit slip.pdf": write_deposit_slip,
    "invoice.pdf": lambda app, file: app.service(InvoicesService).write_invoice(1, file, Progress()),
    "hand-over.pdf": lambda app, file: prepare_handover(app, file.parent, "").replace(file),
    "finances.pdf": lambda app, file: app.ledger.write_report_pdf(app.ledger.report(YEAR), file),
    "finances.xlsx": lambda app, file: app.ledger.write_report_workbook(app.ledger.report(YEAR), file),
    "grant.pdf": lambda app, file: app.service(GrantsService).write_statement_pdf(1, file),
    "accountant.zip": lambda app, file: app.closing.export_archive(file, app.closing.accounts(None).span),
    "activity.pdf": lambda app, file: app.annual_report.write_pdf(app.annual_report.report(YEAR), file),
    "activity.docx": lambda app, file: app.annual_report.write_docx(app.annual_report.report(YEAR), file),
    "activity.xlsx": lambda app, file: app.annual_report.write_workbook(app.annual_report.report(YEAR), file),
    "events.ics": lambda app, file: app.events.export_calendar(file, FIRST_DAY, LAST_DAY),
    "participants.pdf": lambda app, file: app.events.write_attendance_sheet(find_event(app), file),
    "badges.pdf": lambda app, file: write_badges(file, app.attendance.build_badges(find_event(app))),
    "meetings.ics": lambda app, file: app.planning.export_calendar(file),
    "convocations.pdf": lambda app, file: print_convocations(app, find_next_assembly(app, "reference"), file),
    "attendance.pdf": lambda app, file: app.meetings.print_attendance_sheet(find_next_assembly(app), file),
    "ballots.pdf": lambda app, file: app.minutes.print_ballots(select_highest(app, "id FROM election"), file),
    "voters.csv": lambda app, file: app.service(EvotingService).write_voters(find_next_assembly(app), file),
    "minutes.pdf": lambda app, file: app.minute_book.print_minutes(find_past_meeting(app), file),
    "minutes.docx": lambda app, file: app.minute_book.export_minutes_docx(find_past_meeting(app), file),
    "board.pdf": lambda app, file: app.minute_book.print_minutes(find_past_meeting(app, "board"), file),
    "extract.pdf": lambda app, file: app.minute_book.print_extract(find_past_meeting(app), [1], file),
    "decisions.pdf": lambda app, file: app.minutes.print_decisions(find_past_meeting(app), file),
    "minute book.pdf": lambda app, file: app.minute_book.print_minute_book(file),
    "officers.pdf": lambda app, file: app.committees.print_officers(file, LAST_DAY),
    "hours annex.pdf": lambda app, file: app.service(VolunteeringService).print_hours_annex(file, YEAR),
    "label.pdf": lambda app, file: app.service(ProjectsService).print_certificate(find_project(app), file),
    "signatories.html": lambda app, file: app.service(ChartersService).export_public_list(1, file),
}
TEMPLATES = [kind.template.name for kind in list_letter_templates(get_features())]


@pytest.fixture(autouse=True)
def start_in_english() -> Iterator[None]:
    with english_screens():
        yield


def assert_same_in_both_languages(source: Path, folder: Path, build_lines: Callable[[Application], list[str]]) -> None:
    """Build a document from two copies of an association, with English and with French screens."""
    lines = {}
    for language in ("en", "fr"):
        set_language(language)
        file = shutil.copy(source, folder / f"{language}.secretariat")
        app = Application(Store.open(file, clock=FixedClock(TESTS_START)))
        try:
            lines[language] = build_lines(app)
        finally:
            app.close_without_backup()

    assert lines["fr"]
    assert lines["en"] == lines["fr"]


@pytest.mark.parametrize("name", PAPERS)
def test_a_paper_is_the_same_with_english_screens(demonstration: Path, tmp_path: Path, name: str) -> None:
    def write_paper(app: Application) -> list[str]:
        PAPERS[name](app, tmp_path / name)
        return read_document_lines(tmp_path / name)

    assert_same_in_both_languages(demonstration, tmp_path, write_paper)


@pytest.mark.gate
@pytest.mark.parametrize("source", ["small_demonstration", "club_demonstration"])
def test_every_letter_and_email_is_the_same_with_english_screens(
    request: pytest.FixtureRequest, tmp_path: Path, source: str
) -> None:
    def write_mail(app: Application) -> list[str]:
        lines = []
        for template in TEMPLATES:
            letters = build_template_sample(app, template).with_screen_labels()
            addressee = letters.addressees[0]
            keys = {enclosure.key for enclosure in letters.enclosures}

            email = letters.build_email_letter([addressee])
            lines += [letters.mailing_title, email.subject, render_letter_text(email), render_letter_html(email)]
            for attachment in letters.build_attachments(addressee, keys):
                lines += [attachment.name, *extract_lines(attachment.content)]

            letters.write_pages(tmp_path / "letter.pdf", [addressee], keys)
            lines += read_document_lines(tmp_path / "letter.pdf")
        return lines

    assert_same_in_both_languages(request.getfixturevalue(source), tmp_path, write_mail)


def test_draft_minutes_are_shown_in_french_with_english_screens(small_demonstration: Path, tmp_path: Path) -> None:
    def read_opening(app: Application) -> list[str]:
        meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=LAST_DAY))
        name_chair(app, meeting_id, *app.minutes.page(meeting_id).people[:2])
        return [sentence.text for sentence in app.minutes.page(meeting_id).opening]

    assert_same_in_both_languages(small_demonstration, tmp_path, read_opening)


def test_an_action_stores_french_and_reports_in_english(app: Application) -> None:
    published = []
    app.store.changes.subscribe(published.append)

    with app.store.write("Close") as unit:
        unit.add(College(name=_("Members"), position=1))
        unit.label("Valid until {date}", date=format_date(LAST_DAY))
        unit.notices.append(_("Members"))

    assert select_highest(app, "name FROM college") == "Adhérents"
    assert app.history(limit=1)[0].label == f"Valid until 31 December {YEAR}"
    assert published[0].notices == ("Members",)


def test_errors_questions_and_progress_of_a_document_follow_the_screens() -> None:
    reported = []
    with document_language():
        error = UserError("Valid until {date}", date=format_date(LAST_DAY))
        question = ActionQuestion(title=_("Members"), text="", proposed=_("Close"), alternative="")
        Progress(lambda _done, _total, step: reported.append(step)).update(1, 1, _("Printing"))

    assert str(error) == f"Valid until 31 December {YEAR}"
    assert (question.title, question.proposed) == ("Members", "Close")
    assert reported == ["Printing"]


def test_a_document_does_not_change_the_language_of_another_thread() -> None:
    with ThreadPoolExecutor(1) as other_thread:
        assert other_thread.submit(_, "Close").result() == "Close"
        with document_language():
            assert _("Close") == "Fermer"
            assert other_thread.submit(_, "Close").result() == "Close"
