"""Test that a payment keeps the name of the person who made it, on every paper, until that person is erased."""

from datetime import date
from decimal import Decimal
from io import BytesIO

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import EditPayment
from secretariat.features.dues.rules.payer_names import is_relative_name
from secretariat.features.gifts.service import GiftsService
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.commands import NewGuardian
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.letter_to_email import render_letter_text
from tests.helpers.club import create_club
from tests.helpers.families import SENDER, add_person, send_emails
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.accounting_sample import pay
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.online_orders import import_members_list
from tests.helpers.services.privacy_sample import find_person, find_values_in_tables

pytestmark = pytest.mark.both_databases


@pytest.fixture
def child(app: Application) -> int:
    create_club(app)
    child = add_person(app, "Léa Tessier", born_on=date(2016, 5, 5))
    app.members.set_guardian(child, NewGuardian(first_name="Laure", last_name="Tessier", email="laure@example.org"))
    return child


def test_the_father_who_wrote_the_cheque_is_on_the_slip_receipt_and_certificate(app: Application, child: int) -> None:
    payment_id = pay(app, child, 40, method=PaymentMethod.CHEQUE, payer_name="Yves Tessier")

    slip = BytesIO()
    app.dues.write_deposit_slip(app.dues.create_deposit_slip([payment_id]).id, slip)
    (addressee,) = app.dues_letters.prepare_receipts([payment_id]).addressees
    letters = app.dues_letters.prepare_certificates(2026, [child])

    assert flat("Yves Tessier") in flat(texts(slip.getvalue())[0])
    assert addressee.name == "Yves Tessier"
    assert "Yves Tessier" in render_letter_text(letters.build_letter(letters.addressees[0], by_email=True))


@pytest.mark.parametrize("name", ["Yves Tessier", "Laure Tessier"])
def test_a_payers_name_survives_a_change_of_guardian_until_she_is_erased(
    app: Application, child: int, name: str
) -> None:
    pay(app, child, 40, payer_name=name)
    app.members.set_guardian(child, NewGuardian(first_name="Karim", last_name="Benali"))
    assert app.dues.payments()[0].payer_name == name

    app.privacy.anonymise([find_person(app, name).id])

    assert not find_values_in_tables(app, (name,))
    assert app.dues.payments()[0].name == "Léa Tessier"


def test_a_merged_guardian_pays_under_the_name_that_is_kept(app: Application, child: int) -> None:
    kept = add_person(app, "Laure Tessier-Roy")
    (payment,) = app.dues.payments(ids=[pay(app, child, 40)])
    merge(app, kept, payment.guardian_id or 0)

    assert [(row.guardian_id, row.payer_name) for row in app.dues.payments()] == [(kept, "Laure Tessier-Roy")]


@pytest.mark.parametrize("is_guardian_first", [True, False])
@pytest.mark.parametrize(("born_on", "donor"), [(None, "Zoé Marin"), (date(2016, 5, 5), "Anne Marin")])
def test_a_gift_in_the_members_own_name_goes_to_her_guardian_only_if_she_is_known_to_be_a_minor(
    app: Application, born_on: date | None, donor: str, is_guardian_first: bool
) -> None:
    create_club(app)
    member = add_person(app, "Zoé Marin", born_on=born_on)
    guardian = NewGuardian(first_name="Anne", last_name="Marin")

    if is_guardian_first:
        app.members.set_guardian(member, guardian)
    payment_id = pay(
        app, member, 500, method=PaymentMethod.CHEQUE, payer_name="Zoé Marin", rest_category=CategoryKey.GIFTS
    )
    if not is_guardian_first:
        app.members.set_guardian(member, guardian)
    app.dues.create_deposit_slip([payment_id])

    assert app.dues.payments()[0].paid_by == "Zoé Marin"
    assert [gift.name for gift in app.service(GiftsService).party_gifts(member)] == [donor]


def test_a_payment_moved_to_an_adult_loses_the_guardians_name(app: Application, child: int) -> None:
    app.dues.edit_payment(EditPayment(id=pay(app, child, 40), party_id=add_person(app, "Paul Fabre")))
    assert app.dues.payments()[0].paid_by == "Paul Fabre"


def test_editing_a_payment_warns_of_its_queued_receipt_and_stops_it(app: Application, child: int) -> None:
    command = EditPayment(id=pay(app, child, 40), amount=Decimal(30))
    letters = app.dues_letters.prepare_receipts([command.id])
    queue_mailing(app, letters, {child: (Channel.EMAIL,)}, enclosures=(), sender=SENDER, held_s=0)

    assert "Un reçu" in app.dues.preview_payment_edit(command).consequences[0]
    app.dues.edit_payment(command)
    assert send_emails(app) == []


@pytest.mark.parametrize(("number", "count"), [("4410021", 1), ("4410022", 2)])
def test_a_list_leaves_out_a_cheque_known_under_another_name(
    app: Application, child: int, number: str, count: int
) -> None:
    pay(app, child, 40, method=PaymentMethod.CHEQUE, cheque_number="4410021", bank="CIC")
    import_members_list(app, f"Nom;Prénom;Montant payé;Mode de paiement\nRoy;Tom;40;chèque {number}\n".encode())

    assert len(app.dues.payments()) == count


@pytest.mark.parametrize("typed", ["tessier", "Lea Tesier", "tessier l", "Mme Tessier", "Laure Tessier", "tessier 12"])
def test_a_variant_of_the_members_or_guardians_name_is_not_taken_for_a_relative(typed: str) -> None:
    assert not is_relative_name(typed, ("Léa Tessier", "Laure Tessier"))
