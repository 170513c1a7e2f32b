"""Play a year of a cluster that starts in December, with a real SMTP server. Figures were worked out by hand."""

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import date, time, timedelta
from decimal import Decimal
from pathlib import Path

import keyring
import pytest

from secretariat.application import Application
from secretariat.application.integrity_checks import build_integrity_report
from secretariat.core import credentials
from secretariat.core.clock import FixedClock
from secretariat.core.member_kind import MemberKind
from secretariat.core.text_normalization import collapse_spaces
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import CompleteSender, CreateAssociation, NameSigner
from secretariat.features.association.rules.enums import MeetingKind
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.service import BankService
from secretariat.features.dues.campaign_todos import load_dues_card
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.rules.events import EventKind
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rules.entries import TargetKind
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import AccountingBasis
from secretariat.features.mail.account_storage import save_mail_account
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.sender import MailSender
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.text.notice_periods import format_notice_warning
from secretariat.formats.text_extraction import extract_all_text
from tests.helpers import member_imports
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER, MailServer, mail_server
from tests.helpers.services.accounting_sample import set_clock_date, statement
from tests.helpers.services.dues_sample import build_dues_call, save_scale
from tests.helpers.services.evoting_sample import import_votes
from tests.helpers.services.holding import list_issues, name_chair, record_vote, tick
from tests.helpers.services.invoices import due_of, issue, settle
from tests.helpers.services.mail_sample import account
from tests.helpers.services.newsletter import write_newsletter
from tests.helpers.services.privacy_sample import find_person, find_values_in_tables, iter_stored_values
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.ui.assembly_driver import read_pdf_body

pytestmark = pytest.mark.gate(postgresql=True)

COMPANIES = """Entreprise;Adresse;CP;Ville;Effectif;Prénom contact;Nom contact;Fonction;E-mail
Altéa;1 rue Haute;79000;Niort;5;Anne;Aubert;Gérante;anne.aubert@altea.example
Borea;2 rue Basse;79000;Niort;8;Bastien;Blanc;Président;bastien.blanc@borea.example
Borea;2 rue Basse;79000;Niort;8;Bérénice;Brun;Comptabilité;berenice.brun@borea.example
Cirrus;3 rue Neuve;79000;Niort;60;Cyril;Costa;Directeur;cyril.costa@cirrus.example
Cirrus;3 rue Neuve;79000;Niort;60;Chloé;Caron;Expert-comptable;chloe.caron@cirrus.example
Delta;4 rue du Port;79000;Niort;12;Dora;Duval;Gérante;dora.duval@delta.example
"""
ANNE = "anne.aubert@altea.example"
BASTIEN = "bastien.blanc@borea.example"
BERENICE = "berenice.brun@borea.example"
CHLOE = "chloe.caron@cirrus.example"
CYRIL = "cyril.costa@cirrus.example"
DORA = "dora.duval@delta.example"


@pytest.fixture
def smtp(monkeypatch: pytest.MonkeyPatch) -> Iterator[MailServer]:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(credentials, "_session_passwords", {})
    monkeypatch.setattr(keyring, "set_password", lambda *_secret: None)
    monkeypatch.setattr(MailSender, "pace_s", 0.0)
    with mail_server() as server:
        yield server


def find_member_id(app: Application, name: str) -> int:
    return next(row.id for row in app.overview.rows() if row.name == name)


def read_totals(app: Application, year: int) -> tuple[Decimal, Decimal, Decimal]:
    totals = app.dues.season_totals(year)
    return totals.asked, totals.received, totals.owed


def send(app: Application, smtp: MailServer, letters: Correspondence, *enclosures: str) -> list[str]:
    """Send letters by the proposed channels, and return the addresses for which the server accepted one."""
    assert not letters.obstacle
    smtp.accepted.clear()
    channels = {row.party_id: (row.channel,) for row in letters.addressees if not row.exclusion_reason}
    queue_mailing(app, letters, channels, enclosures=enclosures, sender=USER, held_s=0)
    assert app.deliver().sent == len(channels)
    return sorted(smtp.readers)


def send_invoices(app: Application, smtp: MailServer, invoice_ids: Collection[int]) -> list[str]:
    return send(app, smtp, app.service(InvoicesService).prepare_invoices(invoice_ids), "letter")


def read_mail(smtp: MailServer, address: str) -> str:
    body = smtp.message(address).get_body(("plain",))
    assert body is not None
    return " ".join(body.get_content().split())


def receive_transfer(app: Application, payer: str, number: str, amount: int) -> None:
    """Import a transfer that quotes an invoice, and accept the first proposal, whose reason must be that number."""
    statement(app, (app.today, f"VIR {payer} {number}", amount))
    bank = app.service(BankService)
    (line,) = bank.unmatched_lines()
    assert number in str(line.proposals[0].clues)
    bank.match([MatchLine(line_id=line.id, shares=line.proposals[0].shares)])


def list_call_todos(app: Application) -> list[str]:
    return [todo.detail for todo in load_dues_card(app, app.today).todos if todo.key == "calls"]


@pytest.mark.both_databases
def test_a_first_year_gives_the_figures_worked_out_by_hand(
    app: Application, smtp: MailServer, clock: FixedClock, tmp_path: Path
) -> None:
    set_clock_date(clock, date(2026, 12, 15))
    scale_id = create_cluster(app, tmp_path)
    app.mail_accounts.load_and_watch(Settings())
    save_mail_account(app.mail_accounts, account(smtp), PASSWORD)
    app.dues.call_dues(replace(build_dues_call(scale_id, called_on=app.today), due_on=date(2027, 1, 15)))
    assert read_totals(app, 2027) == (2400, 0, 2400)
    assert read_totals(app, 2026) == (0, 0, 0)
    invoice_dues(app, smtp)

    # A payment made before the year starts is an advance, and no income of 2026.
    set_clock_date(clock, date(2026, 12, 20))
    receive_transfer(app, "HOLDING AA", due_of(app, find_member_id(app, "Altéa")).invoice, 300)
    assert due_of(app, find_member_id(app, "Altéa")).balance == 0
    for basis in AccountingBasis:
        with app.store.read() as unit:
            entries = load_entries(unit.session, basis, date(2026, 12, 31))
        assert sum(entry.sum_postings(TargetKind.ADVANCE_DUES) for entry in entries) == -300
        assert app.ledger.report(2026, basis).income == 0

    set_clock_date(clock, date(2027, 1, 12))
    correct_headcount(app, smtp)
    assert read_totals(app, 2027) == (2700, 300, 2400)
    assert app.ledger.report(2027, AccountingBasis.CASH).income == 300
    assert app.ledger.report(2027, AccountingBasis.ACCRUAL).income == 2700

    set_clock_date(clock, date(2027, 2, 1))
    remind_after_departure(app, smtp)

    set_clock_date(clock, date(2027, 3, 10))
    invoice_training(app, smtp)
    assert app.ledger.report(2027, AccountingBasis.CASH).income == 500
    assert app.ledger.report(2027, AccountingBasis.ACCRUAL).income == 2900

    set_clock_date(clock, date(2027, 3, 11))
    send_newsletter(app, smtp)

    set_clock_date(clock, date(2027, 4, 15))
    hold_same_day_assembly(app, smtp, clock)

    set_clock_date(clock, date(2027, 6, 1))
    erase_former_contact(app)

    set_clock_date(clock, date(2027, 12, 15))
    app.dues.call_dues(build_dues_call(scale_id, called_on=app.today, year=2028))
    assert read_totals(app, 2028) == (2700, 0, 2700)
    assert app.dues.season_totals(2028).earlier == 2400
    assert send(app, smtp, app.dues_letters.prepare_calls(2028)) == [ANNE, BERENICE, CHLOE, DORA]


def create_cluster(app: Application, folder: Path) -> int:
    """Create the association, import its companies, and return the id of their scale."""
    app.association.create_association(CreateAssociation(name="Réseau Ouest", member_kind=MemberKind.ORGANISATIONS))
    settle(app, street="8 place des Ateliers", postcode="79000", city="Niort")
    app.association.set_feature_enabled("invoices", is_enabled=True)

    file = folder / "companies.csv"
    file.write_text(COMPANIES, "utf-8")
    member_imports.import_file(app, file)

    category = app.members.categories()[0]
    lines = (
        ScaleLineRow(
            category_id=category.id,
            category=category.name,
            from_headcount=first,
            to_headcount=last,
            amount=Decimal(amount),
        )
        for first, last, amount in ((0, 9, 300), (10, 49, 600), (50, None, 1200))
    )
    return save_scale(app, tuple(lines))


def invoice_dues(app: Application, smtp: MailServer) -> None:
    ids = issue(app, *(find_member_id(app, name) for name in ("Altéa", "Borea", "Cirrus", "Delta")))
    assert list_call_todos(app) == ["Aucun appel de cotisation n’a encore été envoyé"]

    assert send_invoices(app, smtp, ids[:2]) == [ANNE, BERENICE]
    (invoice,) = smtp.message(BERENICE).iter_attachments()
    assert "FAC-2026-0002" in read_pdf_body(invoice.get_content())
    assert list_call_todos(app) == ["2 adhérents n’ont reçu ni appel ni facture"]
    addressees = app.dues_letters.prepare_calls(2027).addressees
    assert [addressee.name for addressee in addressees if not addressee.exclusion_reason] == ["Cirrus", "Delta"]

    assert send_invoices(app, smtp, ids[2:]) == [CYRIL, DORA]
    assert list_call_todos(app) == []
    detail = app.dues.campaign_detail(2027)
    assert {due.invoice_sent_on for due in detail.rows} == {detail.campaign.sent_on} == {app.today}


def correct_headcount(app: Application, smtp: MailServer) -> None:
    service = app.service(InvoicesService)
    borea = find_member_id(app, "Borea")
    app.dues.save_enrolment(SaveEnrolment(party_ids=(borea,), year=2027, headcount=25))
    assert app.members.member(borea).headcounts[0].count == 25
    assert due_of(app, borea).invoice_sent_on is None

    assert send_invoices(app, smtp, issue(app, borea)) == [BERENICE]
    assert [(row.number, row.total) for row in service.invoices().rows if row.party_id == borea] == [
        ("FAC-2026-0002", 300),
        ("AV-2027-0001", 300),
        ("FAC-2027-0001", 600),
    ]


def remind_after_departure(app: Application, smtp: MailServer) -> None:
    cirrus = find_member_id(app, "Cirrus")
    (cyril,) = (contact for contact in app.members.member(cirrus).contacts if contact.name == "Cyril Costa")
    app.members.remove_contact(cyril.id)

    assert send(app, smtp, app.dues_letters.prepare_reminders([cirrus])) == [CHLOE]
    assert "1 200" in read_mail(smtp, CHLOE)
    assert "Costa" not in read_mail(smtp, CHLOE)


def invoice_training(app: Application, smtp: MailServer) -> None:
    service = app.service(InvoicesService)
    borea = find_member_id(app, "Borea")
    hours = {"starts_on": app.today, "starts": time(14), "ends_on": app.today, "ends": time(17)}
    event_id = app.events.create_event(
        CreateEvent(title="Formation", kind=EventKind.TRAINING, member_price=Decimal(100), **hours)
    )
    for contact in app.members.member(borea).contacts:
        app.events.register(
            RegisterParticipant(
                event_id=event_id, name=contact.name, person_id=contact.person_id, organisation_id=borea
            )
        )

    place_ids = tuple(place.receivable_id for place in app.events.registrations(event_id))
    (invoice_id,) = service.issue_invoices(IssueInvoices(due_ids=place_ids, taxation=Taxation.OUTSIDE))
    invoice = service.invoices().rows[-1]
    assert (invoice.name, invoice.total) == ("Borea", 200)

    assert send_invoices(app, smtp, [invoice_id]) == [BERENICE]
    receive_transfer(app, "BOREA", invoice.number, 200)
    assert [place.left for place in app.events.registrations(event_id)] == [0, 0]


def send_newsletter(app: Application, smtp: MailServer) -> None:
    app.association.set_feature_enabled("newsletter", is_enabled=True)
    assert send(app, smtp, write_newsletter(app)) == [ANNE, BASTIEN, CHLOE, DORA]
    assert USER in read_mail(smtp, CHLOE).partition("Ne plus recevoir")[2]
    assert smtp.message(CHLOE)["List-Unsubscribe"].startswith(f"<mailto:{USER}?")


def hold_same_day_assembly(app: Application, smtp: MailServer, clock: FixedClock) -> None:
    """Convene and hold an assembly on one day, with two votes online and two in the room."""
    app.association.set_feature_enabled("evoting", is_enabled=True)
    set_rule(app, "electronic_vote_allowed", True, MeetingKind.ORDINARY)  # the only rule recorded; imports need it
    app.association.complete_sender(CompleteSender(signer=NameSigner(person="Anne Aubert", title="Présidente")))
    meeting_id = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today, starts=time(14), room="Siège")
    )
    app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=meeting_id, title="Budget", details="Le budget est adopté.")
    )
    (resolution_id,) = app.voting.create_resolutions_from_agenda(meeting_id)

    convocations = app.meetings.convocation_letters(meeting_id, is_erratum=False, with_candidates=False)
    assert send(app, smtp, convocations, "letter") == [ANNE, BASTIEN, CHLOE, DORA]
    warning = format_notice_warning(app.meetings.detail(meeting_id))
    assert collapse_spaces(warning) == "Convoquée le jour même ; 15 jours sont conseillés"

    # The voting tool still had the address of Cyril, who did not answer.
    import_votes(app, meeting_id, "E-mail;Budget", f"{CHLOE};Pour", f"{DORA};Contre", f"{CYRIL};")

    clock.instant += timedelta(hours=2)
    tick(app, meeting_id, [find_member_id(app, name) for name in ("Altéa", "Borea")])
    name_chair(app, meeting_id, "Anne Aubert")
    record_vote(app, meeting_id, resolution_id, 2)

    assert any(collapse_spaces(warning) in issue for issue in list_issues(app, meeting_id))

    minutes = read_pdf_body(app.minute_book.signed_document_pdf(app.minute_book.finish(meeting_id)))
    assert "après la séance" not in minutes
    assert "3 voix pour et une contre" in minutes
    assert "dans les délais" not in minutes
    assert format_notice_warning(app.meetings.detail(meeting_id)) == warning


def erase_former_contact(app: Application) -> None:
    cyril = [find_person(app, "Cyril Costa").id]
    report = build_integrity_report(app)
    assert report["register"] == "ok"
    assert report["register_sealed"] == 1

    plan = app.privacy.plan_erasure(cyril)
    assert not plan.documents  # The imported vote file is not kept.
    assert plan.by_law == ("Factures (1)\u00a0: à conserver dix ans, jusqu’au 15/12/2036.",)
    assert not plan.unread_files

    app.anonymise(cyril, with_documents=True)
    assert not find_values_in_tables(app, (CYRIL, "Costa"))
    pdfs = {content for _table, content in iter_stored_values(app) if content.startswith(b"%PDF")}
    for text, _is_complete in map(extract_all_text, pdfs):  # sent files come both whole and in pieces
        assert CYRIL not in text
        assert ("costa" in text.lower()) == ("Facture FAC-2026-0003" in text)
    assert build_integrity_report(app) == report
