"""Test the list of gifts, and that tax receipts are numbered, complete and flagged when no longer true."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest

from secretariat.application import Application
from secretariat.bootstrap import open_association
from secretariat.core.clock import FixedClock
from secretariat.core.errors import OperationCancelledError, UserError, ValidationError
from secretariat.core.questions import answering
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.export_service import FullExportService
from secretariat.features.association.models import Association
from secretariat.features.association.rules import Territory
from secretariat.features.closing.queries.period_lists import list_period_receipts
from secretariat.features.dues.commands import CancelPayment, EditPayment
from secretariat.features.gifts.commands import CancelTaxReceipt
from secretariat.features.gifts.dashboard import list_gift_todos
from secretariat.features.gifts.rules import ReceiptNeed, TaxReceiptError
from secretariat.features.gifts.service import GiftsService
from secretariat.features.ledger.commands import (
    ReceiptFile,
    RecordRefund,
    SaveAccount,
    SaveReceivable,
    SaveTransaction,
    SplitDraft,
    WaiveClaim,
)
from secretariat.features.ledger.reallocations import move_amounts
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import (
    AccountingBasis,
    AccountKind,
    CategoryKey,
    PaymentMethod,
    PaymentReversal,
)
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.commands import NewGuardian
from secretariat.features.members.rules.members import Channel
from tests.helpers.document_text import english_screens
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.accounting_sample import pay, set_clock_date
from tests.helpers.services.dues_sample import prepare
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.gifts import ADDRESS, DONOR, confirm_entitlement, give, issue, set_signature_image
from tests.helpers.services.other_money import add_gift, find_category_id
from tests.helpers.services.privacy_sample import add_person_member, find_person, find_values_in_tables

pytestmark = pytest.mark.both_databases


@pytest.fixture
def gifts(app: Application) -> GiftsService:
    prepare(app)
    confirm_entitlement(app)
    return app.service(GiftsService)


def read_receipt(gifts: GiftsService, receipt_id: int) -> str:
    file = BytesIO()
    gifts.write_receipt(receipt_id, file)
    (page,) = texts(file.getvalue())
    return flat(page)


def bounce(app: Application, payment_id: int) -> None:
    version = next(row.version for row in app.dues.payments() if row.id == payment_id)
    app.dues.cancel_payment(
        CancelPayment(
            id=payment_id, version=version, reason="Sans provision", ended_on=app.today, ending=PaymentReversal.BOUNCED
        )
    )


def test_every_split_to_the_gifts_category_is_a_gift_of_its_payer(app: Application, gifts: GiftsService) -> None:
    member = add_person_member(app, "Anne", "Roy")
    give(app, "200")
    add_gift(app, 15, payer="ombeline DRATZKOW")
    give(app, "5", payer="", method=PaymentMethod.CASH)

    # A member overpays, then gives her credit of 60.
    payment_id = pay(app, member, 100, date(2027, 2, 1), keep_credit=True)
    with app.store.write("Credit given") as unit:
        given = SplitDraft(Decimal(60), category_id=find_category_id(app, CategoryKey.GIFTS))
        move_amounts(unit, payment_id, [SplitDraft(Decimal(-60)), given], app.today)
    give(app, "30", date(2026, 12, 31))

    book = gifts.book()
    assert book.total == 280
    assert gifts.book(2026).total == 30
    assert [period.key for period in book.years] == [2027, 2026]
    assert sorted((donor.count, donor.total) for donor in book.donors) == [(1, 60), (2, 215)]
    assert [gift.amount for gift in gifts.party_gifts(member)] == [60]
    assert next(row.balance for row in app.ledger.accounts() if row.kind is AccountKind.CHEQUES) == 230


def test_no_receipt_is_issued_before_the_association_confirms_its_entitlement(app: Application) -> None:
    prepare(app)
    with pytest.raises(TaxReceiptError, match="Confirmez"):
        issue(app, give(app, "50"))


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"territory": Territory.CALEDONIE}, "Nouvelle-Calédonie"),
        ({"rna": ""}, "RNA"),
        ({"city": ""}, "adresse"),
        ({"purpose": ""}, "objet"),
    ],
)
def test_no_receipt_is_issued_without_its_legal_basis(
    app: Application, gifts: GiftsService, values: dict[str, Any], message: str
) -> None:
    with app.store.write("Changed") as unit:
        for name, value in values.items():
            setattr(unit.get(Association, 1), name, value)
    with pytest.raises(TaxReceiptError, match=message):
        issue(app, give(app, "50"))
    assert not gifts.receipts()


@pytest.mark.parametrize(
    ("values", "field"),
    [
        ({"street": ""}, "street"),
        ({"is_company": True, "legal_form": "SAS"}, "siren"),
        ({"is_company": True, "legal_form": "SAS", "siren": "123456789"}, "siren"),
        ({}, "method"),
    ],
)
@pytest.mark.usefixtures("gifts")
def test_a_missing_required_detail_is_refused_on_its_field(
    app: Application, values: dict[str, Any], field: str
) -> None:
    with pytest.raises(ValidationError) as refusal:
        issue(app, add_gift(app, 50, payer=DONOR), **values)
    assert list(refusal.value.errors) == [field]


def test_a_persons_receipt_has_every_required_detail_as_on_the_day_of_issue(
    app: Application, gifts: GiftsService
) -> None:
    receipt_id = issue(app, give(app, "480.50", date(2027, 3, 12)), date(2027, 3, 12))
    with app.store.write("Moved") as unit:
        unit.get(Association, 1).rna = ""

    text = read_receipt(gifts, receipt_id)
    for mention in (
        "cerfa 11580",
        "RF-2027-0001",
        "8, place des Ateliers",
        "RNA W632001234",
        "Enseigner le chant choral",
        "intérêt général ayant un caractère philanthropique",
        "connaissances scientifiques françaises",
        "Ombeline Dratzkow, 4, rue des Lilas, 79000 Niort",
        "480,50 € (quatre cent quatre-vingts euros et cinquante centimes)",
        "12/03/2027",
        "don manuel, en numéraire",
        "Chèque",
        "article 200",
        "Présidente Claire Aubert Signature",
    ):
        assert flat(mention) in text


def test_a_receipt_is_the_same_with_english_screens(app: Application, gifts: GiftsService) -> None:
    with english_screens():
        receipt_id = issue(app, give(app, "1000"))
        from_english = read_receipt(gifts, receipt_id)

    assert from_english == read_receipt(gifts, receipt_id)
    assert "mille euros" in from_english


def test_a_companys_receipt_uses_the_cerfa_form_for_companies(app: Application, gifts: GiftsService) -> None:
    firm = {"name": "Nacelle", "is_company": True, "legal_form": "SAS", "siren": "751 437 872 00029"}
    text = read_receipt(gifts, issue(app, give(app, "1000", payer="Nacelle"), **firm))
    assert all(
        flat(part) in text for part in ("cerfa 16216", "238 bis", "Nacelle, SAS, SIREN 751437872", "mille euros")
    )


def test_a_gift_never_has_two_valid_receipts_and_undo_cancels_a_receipt(app: Application, gifts: GiftsService) -> None:
    gift = give(app, "50")
    first = issue(app, gift)
    with pytest.raises(TaxReceiptError, match="déjà un reçu"):
        issue(app, gift)

    # Undoing and redoing the receipt uses no new number.
    app.undo()
    app.redo()

    # A cancellation cannot be undone once the gift has another receipt.
    gifts.cancel_receipt(CancelTaxReceipt(id=first, reason="Adresse fausse"))
    cancellation = app.undo_log.next_undo()
    issue(app, gift)
    with pytest.raises(TaxReceiptError):
        app.undo_log.undo(cancellation)

    # Undoing the second receipt cancels it instead of deleting it.
    app.undo()
    assert [(row.number, bool(row.cancelled_on)) for row in gifts.receipts()] == [
        ("RF-2027-0001", True),
        ("RF-2027-0002", True),
    ]

    text = read_receipt(gifts, first)
    assert flat("aucune réduction") in text
    assert "certifie" not in text


def test_yearly_receipts_cover_what_is_left_of_each_donor_with_an_address(
    app: Application, gifts: GiftsService
) -> None:
    member = add_person_member(app, "Anne", "Roy", **ADDRESS)
    for day in (date(2026, 12, 30), date(2027, 1, 5), date(2027, 4, 5)):
        give(app, "20", day, party_id=member, is_another=True)
    issue(app, give(app, "50"))
    give(app, "7", date(2027, 2, 2))  # her address is known from her receipt
    give(app, "9", payer="Pim Zwolle")

    gifts.issue_yearly_receipts(2027)
    assert {(row.donor.name, row.amount) for row in gifts.receipts()} == {(DONOR, 50), (DONOR, 7), ("Anne Roy", 40)}
    assert [donor.details.name for donor in gifts.book().donors if donor.need is ReceiptNeed.DETAILS] == ["Pim Zwolle"]

    with pytest.raises(TaxReceiptError, match="Aucun don de 2027"):
        gifts.issue_yearly_receipts(2027)


def test_the_amount_category_date_payer_and_method_of_a_gift_are_locked_by_a_valid_receipt(
    app: Application, gifts: GiftsService
) -> None:
    gift = give(app, "50", method=PaymentMethod.CASH)
    receipt_id = issue(app, gift)
    split = SplitDraft(Decimal(50), category_id=find_category_id(app, CategoryKey.GIFTS))
    same = SaveTransaction(id=gift, paid_on=app.today, splits=(split,), payer=DONOR, method=PaymentMethod.CASH)
    app.ledger.save_transaction(replace(same, note="Merci"))

    changes: tuple[dict[str, Any], ...] = (
        {"splits": (split._replace(amount=Decimal(40)),)},
        {"splits": (split._replace(category_id=find_category_id(app, CategoryKey.SALES)),)},
        {"paid_on": date(2027, 1, 2)},
        {"payer": "Pim Zwolle"},
        {"method": PaymentMethod.TRANSFER},
    )
    for change in changes:
        with pytest.raises(TaxReceiptError, match="RF-2027-0001"):
            app.ledger.save_transaction(replace(same, **change))
    with pytest.raises(TaxReceiptError, match="RF-2027-0001"):
        app.ledger.delete_transactions([gift])

    gifts.cancel_receipt(CancelTaxReceipt(id=receipt_id, reason="Erreur"))
    app.ledger.delete_transactions([gift])
    assert gifts.book().total == 0
    assert len(gifts.book().receipts) == 1


def test_a_bounce_flags_the_receipt(app: Application, gifts: GiftsService) -> None:
    gift = give(app, "50", date(2027, 3, 1))
    receipt_id = issue(app, gift, date(2027, 3, 1))

    bounce(app, gift)
    assert [(row.amount, row.need) for row in gifts.book().gifts] == [
        (-50, ReceiptNeed.NOTHING),
        (50, ReceiptNeed.CANCELLATION),
    ]
    assert [item.title for item in list_gift_todos(app, app.clock.now())] == ["Annuler le reçu fiscal RF-2027-0001"]

    gifts.cancel_receipt(CancelTaxReceipt(id=receipt_id, reason="Chèque rejeté"))
    assert list_gift_todos(app, app.clock.now()) == []
    assert gifts.book().declaration.count == 0
    assert gifts.book().donors[0].pending == ()


def test_the_declaration_is_a_task_until_it_is_marked_as_done(
    app: Application, gifts: GiftsService, clock: FixedClock
) -> None:
    issue(app, give(app, "50", date(2026, 6, 1)), date(2026, 6, 1))
    set_clock_date(clock, date(2027, 4, 1))
    declaration = gifts.book(2026).declaration
    assert (declaration.count, declaration.total, declaration.deadline) == (1, 50, date(2027, 5, 4))
    assert [(item.key, item.is_late) for item in list_gift_todos(app, app.clock.now())] == [("gift-declaration", False)]

    gifts.mark_declared(2026)
    assert not list_gift_todos(app, app.clock.now())


def test_a_receipt_is_emailed_only_when_signed_and_until_it_is_cancelled(
    app: Application, gifts: GiftsService, tmp_path: Path
) -> None:
    unsigned = gifts.prepare_receipts([issue(app, give(app, "20"), email="od@ailleurs.example")])
    assert {(addressee.channel, addressee.email) for addressee in unsigned.addressees} == {(Channel.PAPER, "")}
    assert unsigned.format_status(unsigned.addressees) == ("À imprimer et à signer à la main", "warn")

    # Once a signature is saved, the donor who has an e-mail address gets her next receipt by e-mail.
    set_signature_image(app, "Claire Aubert")
    ids = [
        issue(app, give(app, "50"), email="od@ailleurs.example"),
        issue(app, give(app, "9", payer="Pim Zwolle"), name="Pim Zwolle"),
    ]
    assert "Signature" not in read_receipt(gifts, ids[0])
    letters = gifts.prepare_receipts(ids)
    assert [(addressee.channel, addressee.exclusion_reason) for addressee in letters.addressees] == [
        (Channel.EMAIL, None),
        (Channel.PAPER, None),
    ]
    (file,) = letters.build_attachments(letters.addressees[0], {"letter"})
    assert file.name == f"Reçu fiscal RF-2027-0002 - {DONOR}.pdf"
    assert "RF-2027-0002" in texts(file.content)[0]

    # A queued receipt is not proposed again.
    channels = {addressee.party_id: (addressee.channel,) for addressee in letters.addressees}
    queue_mailing(app, letters, channels, enclosures=["letter"], sender="bureau@example.org", held_s=0)
    assert all(addressee.exclusion_reason for addressee in gifts.prepare_receipts(ids).addressees)

    # Cancelling the receipt withdraws its e-mail.
    gifts.cancel_receipt(CancelTaxReceipt(id=ids[0], reason="Erreur"))
    assert app.outbox.claim_next_email("bureau@example.org") is None


def test_a_receipt_follows_its_donor_through_a_merge_and_stays_valid(app: Application, gifts: GiftsService) -> None:
    kept = add_person_member(app, "Anne", "Roy")
    absorbed = add_person_member(app, "Anna", "Roy")
    issue(app, give(app, "50", party_id=absorbed), name="Anna Roy")

    merge_id = merge(app, kept, absorbed)
    assert [(row.party_id, row.must_be_cancelled) for row in gifts.receipts()] == [(kept, False)]

    app.merge.unmerge(merge_id)
    assert [(row.party_id, row.must_be_cancelled) for row in gifts.receipts()] == [(absorbed, False)]


def test_a_donor_without_a_record_is_erased_except_from_a_recent_receipt(
    app: Application, gifts: GiftsService, clock: FixedClock
) -> None:
    issue(app, give(app, "50"))
    issue(app, give(app, "9", payer="Pim Zwolle"), name="Pim Zwolle")

    app.privacy.anonymise([find_person(app, "Pim Zwolle").id])
    assert [row.donor.name for row in gifts.receipts()] == [DONOR, "Pim Zwolle"]
    assert "Pim Zwolle" not in [row.name for row in (*gifts.book().gifts, *app.privacy.people())]

    set_clock_date(clock, date(2038, 1, 1))
    app.privacy.anonymise([find_person(app, DONOR).id])
    assert not find_values_in_tables(app, ("Dratzkow",))


@pytest.mark.parametrize("method", [PaymentMethod.TRANSFER, PaymentMethod.CHEQUE])
def test_a_refund_limits_further_changes_and_flags_the_receipt_until_the_refund_is_deleted(
    app: Application, gifts: GiftsService, method: PaymentMethod
) -> None:
    gift = give(app, "50", method=method)
    issue(app, gift)

    command = RecordRefund(transaction_id=gift, amount=Decimal(30), refunded_on=app.today, account_id=1)
    refund_id = app.ledger.record_refund(command)
    assert gifts.book().total == 20
    assert gifts.receipts()[0].must_be_cancelled

    # Another refund cannot exceed what is left, precede the gift or refund the first one.
    with pytest.raises(ValidationError, match="dépasser 20,00"):
        app.ledger.record_refund(command)
    with pytest.raises(ValidationError, match="ultérieure"):
        app.ledger.record_refund(replace(command, refunded_on=date(2026, 1, 1)))
    with pytest.raises(UserError, match="ni dépense ni don"):
        app.ledger.record_refund(replace(command, transaction_id=refund_id))

    # The refunded gift cannot be deleted.
    with pytest.raises(UserError, match="a été remboursée"):
        app.ledger.delete_transactions([gift])

    app.ledger.delete_transactions([refund_id])
    assert gifts.book().total == 50
    assert not gifts.receipts()[0].must_be_cancelled


def test_the_receipt_of_a_childs_gift_names_the_guardian_of_that_time(app: Application, gifts: GiftsService) -> None:
    child = add_person_member(app, "Léa", "Belloir", born_on=date(2017, 1, 1), **ADDRESS)
    gift = give(app, "50", party_id=child, method=PaymentMethod.CASH)
    assert [donor.need for donor in gifts.book().donors] == [ReceiptNeed.DETAILS]

    app.members.set_guardian(child, NewGuardian(first_name="Claire", last_name="Aubrac"))
    (receipt_id,) = gifts.issue_yearly_receipts(2027)
    text = read_receipt(gifts, receipt_id)
    assert flat("Donateur Claire Aubrac, 4, rue des Lilas") in text
    assert "Léa" not in text

    app.members.set_guardian(child, NewGuardian(first_name="Marc", last_name="Belloir"))
    assert [row.need for row in gifts.book().gifts] == [ReceiptNeed.NOTHING]
    split = SplitDraft(Decimal(50), category_id=find_category_id(app, CategoryKey.GIFTS))
    with pytest.raises(TaxReceiptError, match="RF-2027-0001"):
        app.ledger.save_transaction(
            SaveTransaction(id=gift, paid_on=app.today, splits=(split,), payer=DONOR, method=PaymentMethod.CASH)
        )


def test_a_waived_claim_is_an_expense_and_a_gift_whose_receipt_names_the_waiver(
    app: Application, gifts: GiftsService
) -> None:
    claim = SaveReceivable(
        called_on=app.today,
        amount=Decimal(-36),
        category_id=find_category_id(app, CategoryKey.TRAVEL),
        description="Essence",
        counterparty=DONOR,
        receipt=ReceiptFile(name="ticket.jpg", content=b"scan"),
    )
    command = WaiveClaim(id=app.ledger.save_receivable(claim), paid_on=app.today)
    waiver_id = app.ledger.waive_claim(command)

    # A claim is waived only once.
    with pytest.raises(UserError, match="rien à payer"):
        app.ledger.waive_claim(command)

    for basis in AccountingBasis:
        report = app.ledger.report(basis=basis)
        assert (report.income, report.expenses, report.to_pay) == (36, 36, 0)
    assert not any(row.balance for row in app.ledger.accounts())

    # The expense keeps its supporting document.
    with app.store.read() as unit:
        exported = list_period_receipts(unit.session, AccountingPeriod(app.today, app.today))
    assert [(row.piece, row.file_name) for row in exported] == [("DEP-2027-0001", "ticket.jpg")]

    receipt_id = issue(app, waiver_id)
    text = read_receipt(gifts, receipt_id)
    assert flat("Frais engagés par les bénévoles, dont ils renoncent expressément au remboursement") in text
    assert "numéraire" not in text

    # The waiver can be deleted only once its receipt is cancelled, and the claim is then owed again.
    with pytest.raises(TaxReceiptError, match="RF-2027-0001"):
        app.ledger.delete_transactions([waiver_id])
    gifts.cancel_receipt(CancelTaxReceipt(id=receipt_id, reason="Erreur"))
    app.ledger.delete_transactions([waiver_id])
    assert [row.balance for row in app.ledger.receivables(ReceivableFilter())] == [-36]


def test_a_named_means_is_listed_and_printed(app: Application, gifts: GiftsService) -> None:
    means_id = app.ledger.save_account(SaveAccount(name="Bon CAF", kind=AccountKind.VOUCHERS))
    gift_id = give(app, "50", method=PaymentMethod.VOUCHER, account_id=means_id)
    assert [row.means_name for row in gifts.book().gifts] == ["Bon CAF"]
    assert "Bon CAF" in read_receipt(gifts, issue(app, gift_id))


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
def test_a_receipt_needs_a_confirmation_when_the_file_was_taken_over_from_another_user(
    app: Application, gifts: GiftsService
) -> None:
    forced = open_association(app.store.target, Settings(actor="Paul"), clock=app.clock, takes_over=True)

    with answering(lambda question: "deux fois" in question.title):
        gift = give(forced, "50")
        with pytest.raises(OperationCancelledError):
            issue(forced, gift)

    with answering(lambda _question: False):
        receipt_id = issue(forced, gift)
    forced.close_without_backup()
    assert "RF-2027-0001" in read_receipt(gifts, receipt_id)


def test_a_gift_belongs_to_its_named_payer_who_cannot_change_once_it_has_a_receipt(
    app: Application, gifts: GiftsService
) -> None:
    child = add_person_member(app, "Léa", "Belloir", born_on=date(2017, 1, 1), **ADDRESS)
    gift = pay(app, child, 50, allocation={}, rest_category=CategoryKey.GIFTS, payer_name=DONOR)
    assert [row.name for row in gifts.book().gifts] == [DONOR]
    issue(app, gift)

    for attempt in (app.dues.preview_payment_edit, app.dues.edit_payment):
        with pytest.raises(TaxReceiptError, match="RF-2027-0001"):
            attempt(EditPayment(id=gift, payer_name="Marc Belloir"))


def test_full_export_holds_the_receipts_once_gifts_are_off(
    app: Application, gifts: GiftsService, tmp_path: Path
) -> None:
    receipt = read_receipt(gifts, issue(app, give(app, "50")))
    app.association.set_feature_enabled("gifts", False)

    app.service(FullExportService).write_archive(tmp_path / "export.zip")

    with ZipFile(tmp_path / "export.zip") as archive:
        (name,) = (name for name in archive.namelist() if name.startswith("Dons/") and name.endswith(".pdf"))
        assert flat(texts(archive.read(name))[0]) == receipt
