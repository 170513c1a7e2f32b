"""Play a music school's three seasons and two assemblies, reopening its file on each date. Figures are by hand."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, datetime, time
from decimal import Decimal
from io import BytesIO
from pathlib import Path
from typing import Any

import pytest
from pypdf import PdfReader

from secretariat.application.facade import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import answering
from secretariat.db.store import Store
from secretariat.features.association.rules.enums import MeetingKind
from secretariat.features.bank.service import BankService
from secretariat.features.committees.commands import RecordDeclaration
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.dues.commands import CancelPayment, Cheque, RecordPayment, StartSeason
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.rules.settlement import DuesStatus, Prorata
from secretariat.features.ledger.commands import SaveAccount, SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, CategoryKey, PaymentMethod, PaymentReversal
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.proxies import ProxyStatus
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote, StatedCandidate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.members.commands import BulkChange
from secretariat.features.members.rules.members import Channel
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.departures import record_departure
from tests.helpers.mail_server import USER
from tests.helpers.proofreading import find_missing_facts
from tests.helpers.services.accounting_sample import add_invoicing_details
from tests.helpers.services.bank_sample import accept_first_proposals, import_into_account
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.books import YearFigures, read_fec_figures, read_report_figures
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.holding import list_issues, name_chair
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, import_members_list
from tests.helpers.services.season_screens import check_screens_agree, read_report_dues
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.ui.assembly_driver import read_pdf_body

pytestmark = pytest.mark.quick

FIRST_LIST = """Prénom;Nom;Date de naissance;Foyer;Tarif;Activités;Réduction;E-mail
Alice;Aubert;;Aubert;Adulte;Chorale;;aubert@example.org
Léo;Aubert;03/04/2015;Aubert;Enfant;Piano;;
Zoé;Aubert;05/06/2018;Aubert;Enfant;Piano;10 %;
Bruno;Blanc;;;Adulte;;100 %;
Carla;Costa;;Costa;Famille;;;
Denis;Costa;;Costa;Famille;Chorale;;
Emma;Duval;07/02/2009;;Enfant;Piano;;duval@example.org
Farid;Faure;;;Adulte;;;faure@example.org
"""
MARCH_ORDER = SampleOrder(501, date(2027, 3, 10), "Gaël Girard", [OrderedMember("Gaël Girard", "Adulte", 30)], gift=10)
JUNE_ORDER = SampleOrder(
    601,
    date(2027, 6, 20),
    "Alice Aubert",
    [
        OrderedMember("Léo Aubert", "Enfant", 42, {"Piano": 160}),
        OrderedMember("Zoé Aubert", "Enfant", 42, {"Piano": 160}, promo="20.20"),
    ],
)
AUGUST_ORDER = SampleOrder(602, date(2027, 8, 26), "Hana Henry", [OrderedMember("Hana Henry", "Adulte", 65)])
FIGURES = {
    2026: YearFigures(
        income=Decimal(811),
        expenses=Decimal(300),
        advance=Decimal("673.80"),
        bank=Decimal("1989.80"),
        cash=Decimal(130),
        online=Decimal(65),
    ),
    2027: YearFigures(
        income=Decimal("853.80"),
        expenses=Decimal(320),
        advance=Decimal(0),
        bank=Decimal("1829.80"),
        cash=Decimal(215),
        online=Decimal(0),
    ),
}
CHEQUE = PaymentMethod.CHEQUE
CASH = PaymentMethod.CASH
NEW_RATE = "La cotisation Adulte passe de 60 € à 65 €."


class School:
    """Act on the school's file; members are known by their first names."""

    def __init__(self, target: str, folder: Path) -> None:
        self._target = target
        self.folder = folder
        self._statement = "Date;Libellé;Montant;Solde\n"
        self._bank_balance = Decimal(1000)
        self.app = self._open("2026-09-01")

    def _open(self, day: str) -> Application:
        clock = FixedClock(datetime.fromisoformat(f"{day}T10:00+00:00"))
        app = Application(Store.open(self._target, clock=clock, workstation="seat-1"))
        app.members.apply_scheduled_states()
        return app

    def reopen(self, day: str) -> Application:
        self.app.close_without_backup()
        self.app = self._open(day)
        return self.app

    def find_member_id(self, first_name: str) -> int:
        return next(row.id for row in self.app.overview.rows() if row.first_name == first_name)

    def find_rate_id(self, name: str) -> int:
        return next(row.id for row in self.app.members.categories() if row.name == name)

    def make_adult(self, first_name: str) -> None:
        self.app.members.bulk_change(
            BulkChange(party_ids=(self.find_member_id(first_name),), category_id=self.find_rate_id("Adulte"))
        )

    def import_list(self, text: str) -> None:
        file = self.folder / "list.csv"
        file.write_text(text, "utf-8")
        member_imports.import_file(self.app, file, records_dues=True, answers=ImportAnswers(accepts_all=True))

    def pay(self, first_name: str, amount: int, **values: Any) -> int:
        payment = RecordPayment(
            party_id=self.find_member_id(first_name), paid_on=self.app.today, amount=Decimal(amount), **values
        )
        return self.app.dues.record_payment(payment)

    def deposit(self, day: str) -> Decimal:
        cheques = self.reopen(day).dues.undeposited_cheques()
        self.app.dues.create_deposit_slip(cheques.ids)
        self.read_bank_line(day, "REMISE CHEQUES", cheques.total)
        return cheques.total

    def read_bank_line(self, day: str, text: str, amount: Decimal | int | str) -> None:
        """Import the statement with one more line, accept the first proposal, and compare the bank's balance."""
        app = self.reopen(day)
        self._bank_balance += Decimal(amount)
        line = f"{app.today:%d/%m/%Y};{text};{Decimal(amount):.2f};{self._bank_balance:.2f}\n"
        self._statement += line.replace(".", ",")
        import_into_account(app, self._statement.encode(), "releve.csv")

        bank = app.service(BankService)
        (row,) = bank.unmatched_lines()
        accept_first_proposals(app, row)

        reconciliation = bank.detail().accounts[0].reconciliation
        assert reconciliation.book_balance == self._bank_balance
        assert reconciliation.difference == 0
        assert reconciliation.outstanding == ()

    def pay_rent(self, day: str, amount: int) -> None:
        app = self.reopen(day)
        category = next(row for row in app.ledger.categories() if row.key is CategoryKey.RENT)
        splits = (SplitDraft(Decimal(-amount), category_id=category.id),)
        app.ledger.save_transaction(SaveTransaction(paid_on=app.today, splits=splits, description="Loyer"))
        self.read_bank_line(day, "VIR SEPA LOYER SALLE", -amount)

    def get_balance(self, name: str) -> Decimal:
        return next(account.balance for account in self.app.ledger.accounts() if account.name == name)

    def list_asked(self, year: int) -> dict[str, Decimal]:
        return {row.name.split()[0]: row.asked for row in self.app.dues.season_list(year).rows if row.is_enrolled}

    def list_debts(self) -> dict[str, Decimal]:
        return {due.name.split()[0]: due.balance for due in self.app.dues.debts()}

    def mark_present(self, meeting_id: int, *first_names: str) -> None:
        """Mark members as present, and accept the offer to add their children."""
        ids = [self.find_member_id(name) for name in first_names]
        present = RecordPresence(meeting_id=meeting_id, party_id=ids[0], presence=AttendanceStatus.PRESENT)
        with answering(lambda question: question.highlights_alternative):
            self.app.meetings.record_presences(ids, present)

    def name_chair(self, meeting_id: int) -> None:
        name_chair(self.app, meeting_id, "Bruno Blanc", "Alice Aubert")

    def finish_minutes(self, meeting_id: int) -> str:
        """Finish the minutes and return the text of their archived PDF."""
        book = self.app.minute_book
        return read_pdf_body(book.signed_document_pdf(book.finish(meeting_id)))

    def list_board(self) -> list[str]:
        """Return the first names that a new board meeting lists."""
        meeting_id = self.app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=self.app.today))
        names = sorted(row.name.split()[0] for row in self.app.meetings.attendance(meeting_id))
        self.app.undo()
        return names


def build_prices(year: int, adult: int, child: int, family: int, piano: int) -> StartSeason:
    return StartSeason(
        year=year,
        rates=(
            Rate(name="Adulte", amount=Decimal(adult)),
            Rate(name="Enfant", amount=Decimal(child)),
            Rate(name="Famille", amount=Decimal(family), is_per_household=True),
        ),
        activities=(
            PricedActivity(name="Piano", amount=Decimal(piano)),
            PricedActivity(name="Chorale", amount=Decimal(30)),
        ),
    )


@pytest.fixture
def school(target: str, tmp_path: Path) -> Iterator[School]:
    opened = School(target, tmp_path)
    yield opened
    opened.app.close_without_backup()


@pytest.mark.both_databases
def test_three_seasons_give_the_figures_worked_out_by_hand(school: School, tmp_path: Path) -> None:
    play_first_season(school)
    renew_in_june(school)
    play_second_season(school)
    type_up_second_assembly(school)

    app = school.reopen("2028-09-10")
    school.make_adult("Denis")
    school.pay("Denis", 95, method=CASH)
    assert [(due.year, due.balance) for due in app.dues.member_dues(school.find_member_id("Denis"))] == [
        (2028, 0),
        (2026, 0),
    ]
    assert school.list_debts() == {"Gaël": 45}
    assert app.dues.dues_status(school.find_member_id("Zoé")).renewal == Decimal("181.80")

    others = {row.name for row in app.overview.rows()} - {"Denis Costa", "Farid Faure"}
    check_screens_agree(app, asked=Decimal(95), received=Decimal(95), earlier=Decimal(45), to_renew=others)
    for year, asked, received, gifts in ((2026, "861", "801", 10), (2027, "898.80", "853.80", 0)):
        assert read_report_dues(app, year) == (Decimal(asked), Decimal(received))
        assert app.dues.season_list(year).totals.received == Decimal(received)
        report = app.ledger.report(year)
        assert sum(row.amount for row in report.categories if row.key is CategoryKey.GIFTS) == gifts
        assert read_report_figures(app, year) == FIGURES[year]
        assert read_fec_figures(app, year, tmp_path) == FIGURES[year]
    assert [app.ledger.report(year).result for year in FIGURES] == [811 - 300, Decimal("853.80") - 320]


def play_first_season(school: School) -> None:
    prices = build_prices(2026, 60, 40, 100, 150)
    create_club(school.app, prices.rates)
    school.app.dues.start_season(replace(prices, late_joining=LateJoining(Prorata.FROM_DATE, 50, date(2027, 3, 1))))
    add_invoicing_details(school.app)  # a FEC is named after the SIREN
    school.app.association.set_feature_enabled("bank", True)
    school.app.ledger.save_account(
        SaveAccount(name="Banque", opening_balance=Decimal(1000), opened_on=school.app.today)
    )

    app = school.reopen("2026-09-10")
    school.import_list(FIRST_LIST)
    for child in ("Léo", "Zoé"):
        app.members.set_guardian(school.find_member_id(child), school.find_member_id("Alice"))
    record_statutes_and_officers(school)

    # Each amount is the rate plus the activities. Zoé has 10 % off, Bruno 100 %, and Carla is asked for her household.
    asked = {"Alice": 90, "Léo": 190, "Zoé": 171, "Bruno": 0, "Carla": 130, "Denis": 0, "Emma": 190, "Farid": 60}
    assert school.list_asked(2026) == asked
    check_screens_agree(app, asked=Decimal(831), received=ZERO, earlier=ZERO, to_renew=set())

    # The first payments: one cheque for a household, cash, vouchers and two cheques to deposit later.
    app = school.reopen("2026-09-12")
    auberts = [school.find_member_id(name) for name in ("Léo", "Zoé", "Alice")]
    with answering(lambda _question: True):
        app.dues.mark_paid(auberts, CHEQUE, app.today)
    school.pay("Carla", 130, method=CASH)

    app = school.reopen("2026-09-15")
    vouchers_id = app.ledger.save_account(SaveAccount(name="Chèques-vacances", kind=AccountKind.VOUCHERS))
    school.pay("Emma", 50, method=PaymentMethod.VOUCHER, account_id=vouchers_id)
    cheques = (Cheque(Decimal(70), "1", date(2026, 10, 1)), Cheque(Decimal(70), "2", date(2027, 1, 5)))
    school.pay("Emma", 140, method=CHEQUE, cheques=cheques)
    assert [row.name for row in app.overview.rows() if row.dues_status is DuesStatus.CHEQUES_HELD] == ["Emma Duval"]

    app = school.reopen("2026-09-16")  # the first reminder waits for 15 days
    assert [row.name for row in app.dues.debts_detail().list_debtors_to_remind(is_notice=False)] == ["Farid Faure"]

    # The household's cheque is one line of the slip, in the name of its payer.
    assert school.deposit("2026-09-20") == 90 + 190 + 171
    (slip,) = school.app.dues.deposit_slips()
    document = BytesIO()
    school.app.dues.write_deposit_slip(slip.id, document)
    text = PdfReader(document).pages[0].extract_text()
    assert slip.cheque_count == 1
    assert "Alice Aubert" in text
    assert school.deposit("2026-10-01") == 70

    # The refund of the vouchers moves money between accounts, and is no new income.
    income = school.app.ledger.report().income
    assert school.get_balance("Chèques-vacances") == 50
    school.read_bank_line("2026-11-10", "VIR SEPA ANCV", 50)
    assert school.get_balance("Chèques-vacances") == 0
    assert school.app.ledger.report().income == income

    school.pay_rent("2026-12-01", 300)
    assert school.deposit("2027-01-05") == 70

    type_up_first_assembly(school, convene_first_assembly(school))

    # A newcomer of March pays half the rate online, with a gift.
    import_members_list(school.reopen("2027-03-10"), build_members_list(MARCH_ORDER))
    assert school.list_asked(2026)["Gaël"] == 30
    assert school.list_debts() == {"Farid": 60}
    assert school.get_balance("HelloAsso") == 40
    school.read_bank_line("2027-04-10", "VIR SEPA HELLOASSO", 40)
    assert school.get_balance("HelloAsso") == 0


def renew_in_june(school: School) -> None:
    app = school.reopen("2027-06-01")
    app.dues.start_season(build_prices(2027, 65, 42, 105, 160))
    assert 2027 in app.dues.season_list().labels
    assert school.list_asked(2027) == {}

    app = school.reopen("2027-06-15")
    school.make_adult("Emma")
    app.dues.mark_paid([school.find_member_id("Emma")], CHEQUE, app.today, 2027)
    dues = app.dues.member_dues(school.find_member_id("Emma"))
    assert [(due.category, due.called, due.paid) for due in dues] == [("Adulte", 225, 225), ("Enfant", 190, 190)]
    assert school.deposit("2027-06-20") == 225

    import_members_list(school.reopen("2027-06-25"), build_members_list(JUNE_ORDER), year=2027)
    assert school.list_asked(2027) == {"Emma": 225, "Léo": 202, "Zoé": Decimal("181.80")}

    app = school.reopen("2027-06-28")
    app.members.remove_from_household(school.find_member_id("Denis"))
    check_screens_agree(app, asked=Decimal(861), received=Decimal(801), earlier=ZERO, to_renew=set())
    school.read_bank_line("2027-07-10", "VIR SEPA HELLOASSO", "383.80")


def play_second_season(school: School) -> None:
    app = school.reopen("2027-09-05")
    import_members_list(app, build_members_list(JUNE_ORDER, AUGUST_ORDER))
    assert [due.year for due in app.dues.member_dues(school.find_member_id("Hana"))] == [2027]
    school.read_bank_line("2027-09-10", "VIR SEPA HELLOASSO", 65)

    app = school.reopen("2027-09-20")
    assert school.list_asked(2027).keys() == {"Emma", "Léo", "Zoé", "Hana"}
    to_renew = {"Alice Aubert", "Bruno Blanc", "Carla Costa", "Denis Costa", "Farid Faure", "Gaël Girard"}
    paid = Decimal("673.80")
    check_screens_agree(app, asked=paid, received=paid, earlier=Decimal(60), to_renew=to_renew)
    assert [row.name for row in app.overview.rows() if row.dues_status is DuesStatus.LATE] == ["Farid Faure"]

    app = school.reopen("2027-09-25")
    school.pay("Alice", 95)
    app.dues.enrol([school.find_member_id("Bruno")])
    school.make_adult("Carla")
    cheque_id = school.pay("Carla", 65, method=CHEQUE)
    school.pay("Gaël", 20, method=CASH)
    school.read_bank_line("2027-09-25", "VIR SEPA ALICE AUBERT", 95)
    assert school.deposit("2027-09-28") == 65

    app = school.reopen("2027-10-01")
    record_departure(app, school.find_member_id("Farid"), writes_off=True)

    # Carla's cheque bounces, and she then pays in cash.
    app = school.reopen("2027-10-05")
    (cheque,) = app.dues.payments(ids=[cheque_id])
    app.dues.cancel_payment(
        CancelPayment(id=cheque.id, version=cheque.version, reason="Sans provision", ending=PaymentReversal.BOUNCED)
    )
    school.read_bank_line("2027-10-05", "CHEQUE IMPAYE", -65)
    assert school.list_debts() == {"Carla": 65, "Gaël": 45}

    school.reopen("2027-10-12")
    school.pay("Carla", 65, method=CASH)
    school.pay_rent("2027-12-01", 320)


def record_statutes_and_officers(school: School) -> None:
    for name, value in (("quorum", "1/2"), ("max_proxies", 1), ("voting_age", 16), ("guardian_votes", True)):
        set_rule(school.app, name, value, MeetingKind.ORDINARY)
    set_rule(school.app, "majority", "2/3", MeetingKind.EXTRAORDINARY)
    set_rule(school.app, "majority_is_strict", False, MeetingKind.EXTRAORDINARY)
    officers = (
        (MandateFunction.PRESIDENT, school.find_member_id("Bruno")),
        (MandateFunction.TREASURER, school.find_member_id("Alice")),
        (MandateFunction.SECRETARY, school.find_member_id("Carla")),
    )
    enter_officers(school.app, officers)


def convene_first_assembly(school: School) -> int:
    app = school.reopen("2027-01-06")
    meeting_id = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.MIXED, held_on=date(2027, 1, 23), starts=time(18), room="Salle des fêtes")
    )
    for title, text in (("Cotisations", NEW_RATE), ("Budget", ""), ("Élection du conseil", "")):
        app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=title, details=text))

    letters = app.meetings.convocation_letters(meeting_id)
    channels = {row.party_id: (Channel.EMAIL if row.email else Channel.HAND,) for row in letters.addressees}
    mailing_id = queue_mailing(
        app,
        letters,
        channels,
        enclosures=["convocation"],
        sender=USER,
        held_s=0,
        letters_to=school.folder / "letters.pdf",
    )

    sent_count = 0
    while (email := app.outbox.claim_next_email(USER)) is not None:
        app.outbox.record_outcome(email.number, MessageState.ACCEPTED)
        sent_count += 1
    app.outbox.mark_sent(mailing_id)

    assert sent_count == 3  # Emma, Farid, and one for the three Auberts
    auberts = [row for row in app.outbox.messages(mailing_id) if row.address == "aubert@example.org"]
    convocation = " ".join(read_pdf_body(file.content) for file in app.outbox.message_content(auberts[0].id).files)
    assert all(name in convocation for name in ("Alice", "Léo", "Zoé"))
    assert not find_missing_facts(
        convocation, NEW_RATE, "Pour présenter votre candidature, adressez-vous à l’association."
    )

    app = school.reopen("2027-01-20")
    app.proxies.record(
        RecordProxy(
            meeting_id=meeting_id, giver_id=school.find_member_id("Carla"), holder_id=school.find_member_id("Bruno")
        )
    )
    return meeting_id


def type_up_first_attendance(school: School, meeting_id: int) -> None:
    meetings = school.app.meetings
    school.mark_present(meeting_id, "Alice", "Bruno")
    (carla,) = (row for row in meetings.attendance(meeting_id) if row.name == "Carla Costa")
    assert (carla.presence, carla.represented_by) == (AttendanceStatus.REPRESENTED, "Bruno Blanc")

    for giver, holder in (("Denis", "Bruno"), ("Farid", "Emma")):
        meetings.record_presence(
            RecordPresence(
                meeting_id=meeting_id,
                presence=AttendanceStatus.REPRESENTED,
                party_id=school.find_member_id(giver),
                holder_id=school.find_member_id(holder),
            )
        )

    assert {row.name: row.proxy.standing for row in meetings.attendance(meeting_id) if row.proxy} == {
        "Carla Costa": ProxyStatus.COUNTS,
        "Denis Costa": ProxyStatus.UNUSED,
        "Farid Faure": ProxyStatus.HOLDER_ABSENT,
    }


def type_up_first_assembly(school: School, meeting_id: int) -> None:
    app = school.reopen("2027-01-30")
    type_up_first_attendance(school, meeting_id)
    school.name_chair(meeting_id)

    rate, renamed, election = app.meetings.detail(meeting_id).agenda
    app.meetings.save_agenda_item(
        SaveAgendaItem(
            meeting_id=meeting_id,
            item_id=renamed.id,
            title="Modification des statuts : article 5",
            details="L’article 5 est supprimé.",
        )
    )

    for item, for_count in ((rate, 4), (renamed, 3)):
        tally = VoteTally(for_count=for_count, against_count=5 - for_count)
        app.voting.record_vote(
            RecordVote(
                meeting_id=meeting_id,
                agenda_item_id=item.id,
                counts=(GroupTally(tally=tally),),
            )
        )

    denis = StatedCandidate(person=school.find_member_id("Denis"))
    app.voting.record_election(
        RecordElection(
            meeting_id=meeting_id, agenda_item_id=election.id, committee_id=CommitteeKind.BOARD, candidates=(denis,)
        )
    )

    assert list_issues(app, meeting_id) == []
    app.meetings.set_attendees_listed(meeting_id, True)
    minutes = school.finish_minutes(meeting_id)

    assert not find_missing_facts(
        minutes,
        "4 membres présents et un représenté",
        "Carla Costa (pouvoir à Bruno Blanc)",
        "Le quorum est atteint : 5 présents ou représentés sur 8, pour 4 requis.",
        f"{NEW_RATE} Résolution adoptée par 4 voix pour et une contre.",
        "élit au conseil d’administration Denis Costa.",
        "Modification des statuts : article 5",
        "Résolution rejetée : 3 voix pour et 2 contre.",
    )
    assert "Absents (2)" not in minutes
    assert school.list_board() == ["Alice", "Bruno", "Carla", "Denis"]


def type_up_second_assembly(school: School) -> None:
    app = school.reopen("2028-01-29")
    last_change = app.committees.declarations()[0]
    app.committees.record_declaration(RecordDeclaration(changed_on=last_change.changed_on, declared_on=app.today))

    meeting_id = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=date(2028, 1, 22), starts=None)
    )
    item_id = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title="Élection du conseil"))
    school.mark_present(meeting_id, "Alice", "Bruno", "Carla", "Gaël")
    school.name_chair(meeting_id)

    bruno = StatedCandidate(person=school.find_member_id("Bruno"), offices=(MandateFunction.PRESIDENT,))
    election = RecordElection(
        meeting_id=meeting_id,
        agenda_item_id=item_id,
        committee_id=CommitteeKind.BOARD,
        candidates=(bruno, StatedCandidate(person=school.find_member_id("Hana"))),  # a mistake: Gaël was elected
        staying_ids=frozenset(map(school.find_member_id, ("Alice", "Carla"))),
        leaving_ids=frozenset({school.find_member_id("Denis")}),
    )
    election_id = app.voting.record_election(election)

    assert "élit au conseil d’administration Hana Henry" in school.finish_minutes(meeting_id)
    assert school.list_board() == ["Alice", "Bruno", "Carla", "Hana"]

    # A second version of the minutes corrects the name.
    app = school.reopen("2028-02-05")
    app.minute_book.correct(meeting_id)
    candidates = (bruno, StatedCandidate(person=school.find_member_id("Gaël")))
    app.voting.record_election(replace(election, election_id=election_id, candidates=candidates))
    minutes = school.finish_minutes(meeting_id)

    assert not find_missing_facts(
        minutes,
        "Version 2",
        "réélit",
        "Bruno Blanc",
        "élit au conseil d’administration Gaël Girard",
        "Denis Costa quitte",
    )

    pack = [read_pdf_body(content) for _name, content in app.minute_book.build_filing_pack(meeting_id).files]
    _guide, filed_minutes, extract, officers = pack
    assert filed_minutes == minutes
    assert "élit au conseil d’administration Gaël Girard" in extract
    assert not find_missing_facts(
        officers, "Nouveaux", "GIRARD Gaël", "inchangés", "Bruno", "Alice", "Carla", "sortants", "COSTA Denis"
    )
    assert not any("Hana" in text for text in pack)
    assert school.list_board() == ["Alice", "Bruno", "Carla", "Gaël"]


def start_school(school: School, day: str = "2026-11-20") -> Application:
    create_club(school.app, build_prices(2026, 60, 40, 100, 150).rates)
    return school.reopen(day)


def test_held_cheques_leave_only_what_they_do_not_cover_to_remind(school: School) -> None:
    app = start_school(school)
    school.import_list("Prénom;Nom;Tarif\nEmma;Durand;Adulte\n")
    emma = school.find_member_id("Emma")
    school.pay("Emma", 40, method=CHEQUE, deposit_from=date(2027, 3, 1))
    assert app.dues_letters.prepare_reminders().debtors[emma].owed == 20

    school.pay("Emma", 20, method=CHEQUE, deposit_from=date(2027, 4, 1))
    assert not app.dues_letters.prepare_reminders().debtors

    # The next season, only the part-paid renewal is to be reminded.
    app = school.reopen("2027-09-20")
    assert app.dues.dues_status(emma).standing is DuesStatus.TO_RENEW

    school.pay("Emma", 5, year=2027)
    debtor = app.dues_letters.prepare_reminders().debtors[emma]
    assert [(due.year, due.balance) for due in debtor.dues] == [(2027, 60 - 5)]
    assert debtor.compute_next_letter_date(is_notice=False) == date(2027, 10, 5)  # 15 days later

    # Depositing the cheques later does not change the standing of a past day.
    school.deposit("2027-09-21")
    assert school.app.dues.dues_status(emma, date(2027, 1, 1)).standing is DuesStatus.CHEQUES_HELD


PAID_LIST = "Prénom;Nom;Tarif;Cotisation payée\nEmma;Durand;Adulte;oui\n"


@pytest.mark.parametrize("day", ["2026-09-01", "2026-11-20"])
def test_undated_payments_are_part_of_an_opening_balance_entered_earlier_that_day(school: School, day: str) -> None:
    app = start_school(school, day)
    app.ledger.save_account(SaveAccount(name="Courant", opening_balance=Decimal(1360), opened_on=app.today))
    school.import_list(PAID_LIST)

    assert app.ledger.accounts()[0].balance == 1360
    assert app.ledger.report().income == 60


@pytest.mark.parametrize("day", ["2026-09-01", "2026-11-20"])
def test_undated_payments_are_part_of_an_opening_balance_entered_later_that_day(school: School, day: str) -> None:
    app = start_school(school, day)
    school.import_list(PAID_LIST)
    app.ledger.save_account(SaveAccount(name="Courant", opening_balance=Decimal(1360), opened_on=app.today))

    assert app.ledger.accounts()[0].balance == 1360
    assert app.ledger.report().income == 60


def test_a_season_paid_on_both_merged_records_pays_the_next_one(school: School) -> None:
    start_school(school)
    school.import_list("Prénom;Nom;Tarif;Cotisation payée\nEmma;Durand;Adulte;oui\nManou;Petit;Adulte;oui\n")
    app = school.reopen("2027-09-20")
    school.pay("Emma", 5, year=2027)

    merge_id = merge(app, school.find_member_id("Emma"), school.find_member_id("Manou"))
    assert school.list_debts() == {}
    assert app.dues.season_list().totals.credit == 5

    app.merge.unmerge(merge_id)
    assert school.list_debts() == {"Emma": 60 - 5}
    assert app.dues.season_list().totals.credit == 0
