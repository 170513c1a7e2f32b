"""Test that a family's reminder and renewal letter give each child's lines and one total."""

import io
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.documents.reminder_letters import ReminderLetters
from secretariat.features.dues.documents.renewal_letters import RenewalLetters
from secretariat.features.dues.rows.payments import PaymentChoices
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import Channel
from tests.helpers.club import give_discount
from tests.helpers.due_shares import LicenceClub
from tests.helpers.families import SENDER, send_emails
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.dues_letters_sample import read_letter_texts

each_family_price = pytest.mark.parametrize(
    ("is_per_household", "price"), [(True, 620), (False, 640)], ids=["household rate", "personal rates"]
)


def format_total(total: int) -> str:
    return f"{total:,}".replace(",", " ") + ",00 €"


def read_paper(letters: LetterCorrespondence) -> str:
    paper = io.BytesIO()
    letters.write_pages(paper, [replace(row, channel=Channel.PAPER) for row in letters.addressees], ())
    return flat(" ".join(texts(paper.getvalue())))


def assert_one_total_by_email_and_on_paper(
    app: Application, letters: ReminderLetters | RenewalLetters, total: int
) -> None:
    channels = {row.party_id: (Channel.EMAIL,) for row in letters.addressees}
    queue_mailing(app, letters, channels, enclosures=("letter",), sender=SENDER, held_s=0)
    (email,) = send_emails(app)
    (attachment,) = email.all_files
    paper = io.BytesIO()
    letters.write_pages(paper, [replace(row, channel=Channel.PAPER) for row in letters.addressees], ())

    for pages in ([email.text], texts(attachment.content), texts(paper.getvalue())):
        text = flat(" ".join(pages))
        assert "Lou Marin Éveil 200,00 €" in text
        assert "Mia Marin Jazz 300,00 €" in text
        assert f"Total à payer {format_total(total)}" in text
        assert text.casefold().count("comment payer") == 1


@each_family_price
def test_a_familys_reminder_has_one_total_less_what_was_paid(
    app: Application, is_per_household: bool, price: int
) -> None:
    club = LicenceClub(app, is_per_household=is_per_household)
    lou, _mia = club.add_sisters()
    club.pay(lou, 100)
    app.store.clock.instant += timedelta(days=31)  # the second sister raised the household's due

    assert_one_total_by_email_and_on_paper(app, app.dues_letters.prepare_reminders(), total=price - 100)


@each_family_price
def test_a_familys_renewal_letter_has_one_total_for_the_next_season_and_the_arrears(
    app: Application, is_per_household: bool, price: int
) -> None:
    club = LicenceClub(app, is_per_household=is_per_household)
    lou, _mia = club.add_sisters()
    club.pay(lou, 100)
    letters = app.dues_letters.prepare_renewals(2027)

    assert_one_total_by_email_and_on_paper(app, letters, total=2 * price - 100)
    assert f"Cotisations précédentes {price - 100},00 €" in read_paper(letters)
    assert f"Montant {format_total(2 * price - 100)}" in read_paper(letters)


def test_a_text_that_gives_no_total_leaves_the_arrears_out_of_the_amount(app: Application) -> None:
    LicenceClub(app).add_sisters()
    body = "Ajoutez {{ earlier_debt }} au montant ci-dessous.\n\n[détail]\n\n[règlement]"
    text = read_paper(app.dues_letters.prepare_renewals(2027).with_body(body))

    assert "Montant 620,00 €" in text
    assert "Cotisations précédentes" not in text


def test_a_renewal_letter_gives_the_full_price_then_her_own_discount(app: Application) -> None:
    lou, _mia = LicenceClub(app, is_per_household=False).add_sisters()
    give_discount(app, lou, Discount(amount=Decimal(22)))
    text = read_paper(app.dues_letters.prepare_renewals(2027))

    assert "Lou Marin Adhésion (Base) 20,00 € Lou Marin Éveil 200,00 €" in text
    assert "Lou Marin Réduction −22,00 €" in text
    assert "deuxième inscription" not in text


def test_letters_that_ask_for_money_have_no_line_for_a_free_class(app: Application) -> None:
    club = LicenceClub(app, is_per_household=False)
    awakening, *others = app.dues.activities()
    app.dues.save_activities([replace(awakening, amount=Decimal(0)), *others])
    club.add_sisters()
    app.store.clock.instant += timedelta(days=31)

    for letters in (app.dues_letters.prepare_reminders(), app.dues_letters.prepare_renewals(2027)):
        assert " 0,00 €" not in read_paper(letters)


def test_letters_that_ask_for_money_have_no_line_for_a_free_rate(app: Application) -> None:
    club = LicenceClub(app, is_per_household=False)
    app.dues.save_rates([replace(rate, amount=Decimal(0)) for rate in app.dues.rates()])
    club.add_sisters()
    app.store.clock.instant += timedelta(days=31)

    for letters in (app.dues_letters.prepare_reminders(), app.dues_letters.prepare_renewals(2027)):
        assert " 0,00 €" not in read_paper(letters)


def test_the_receipt_of_a_familys_payment_names_all_the_children(app: Application) -> None:
    club = LicenceClub(app, is_per_household=False)
    lou, mia = club.add_sisters()
    parts = {due.id: due.called for child in (lou, mia) for due in app.dues.member_dues(child)}
    text = read_paper(app.dues_letters.prepare_receipts([club.pay(lou, 640, allocation=parts)]))

    assert "Ce message concerne Lou et Mia Marin." in text
    assert "pour la cotisation 2026-2027 de Lou Marin et Mia Marin" in text


def test_a_joint_reminder_is_withdrawn_when_either_child_pays(app: Application) -> None:
    club = LicenceClub(app, is_per_household=False)
    lou, mia = club.add_sisters()
    channels = dict.fromkeys((lou, mia), (Channel.EMAIL,))
    queue_mailing(app, app.dues_letters.prepare_reminders(), channels, enclosures=(), sender=SENDER, held_s=0)
    assert {bool(row.exclusion_reason) for row in app.dues_letters.prepare_reminders().addressees} == {True}

    club.pay(mia, 370)
    assert not send_emails(app)


def test_a_text_with_a_members_own_fields_gives_one_letter_per_child(app: Application) -> None:
    LicenceClub(app, is_per_household=False).add_sisters()
    letters = app.dues_letters.prepare_reminders().with_body("{{ member }} doit {{ owed }}.")
    assert len(letters.address_envelope(letters.addressees)) == 2


def test_a_renewal_letters_total_includes_what_an_enrolled_sister_still_owes(app: Application) -> None:
    lou, mia = LicenceClub(app).add_sisters()
    app.dues.mark_paid([lou], PaymentMethod.CASH, app.today)
    app.dues.enrol([lou], 2027, with_household=False)

    text = read_letter_texts(app.dues_letters.prepare_renewals(2027), mia)[0]

    assert app.dues.members_draft([mia], 2027, PaymentChoices()).expected == 620
    assert "Lou Marin Inscription restant à régler 270,00 € Total à payer 620,00 €" in text


def test_a_childs_letter_goes_to_her_address_when_her_guardian_has_none(app: Application) -> None:
    LicenceClub(app).add_sisters()

    (addressee,) = app.dues_letters.prepare_renewals(2027).addressees

    assert "5 RUE DES LILAS" in addressee.address_lines


def test_letters_about_a_shared_due_say_that_they_concern_both_children(app: Application) -> None:
    LicenceClub(app, is_per_household=True).add_sisters()
    app.store.clock.instant += timedelta(days=31)

    for letters in (app.dues_letters.prepare_reminders(), app.dues_letters.prepare_renewals(2027)):
        paper = io.BytesIO()
        letters.write_pages(paper, letters.addressees, ())
        assert "Ce message concerne Lou et Mia Marin." in flat(texts(paper.getvalue())[0])


@pytest.mark.parametrize(("is_per_household", "total"), [(True, 590), (False, 610)], ids=["household", "personal"])
@pytest.mark.parametrize(
    "own", [None, Discount(amount=Decimal(5))], ids=["no other discount", "a smaller discount of her own"]
)
def test_a_renewal_letter_gives_the_full_prices_then_the_family_discount(
    app: Application, is_per_household: bool, total: int, own: Discount | None
) -> None:
    lou, mia = LicenceClub(app, is_per_household=is_per_household).add_sisters()
    give_discount(app, lou, own)
    app.dues.mark_paid([lou, mia], PaymentMethod.CASH, app.today)
    rule = FamilyDiscount(Discount(amount=Decimal(30)))
    app.dues.start_season(StartSeason(year=2027, rates=app.dues.rates(), family_discount=rule))

    letters = app.dues_letters.prepare_renewals(2027)
    assert_one_total_by_email_and_on_paper(app, letters, total)

    paper = io.BytesIO()
    letters.write_pages(paper, [replace(row, channel=Channel.PAPER) for row in letters.addressees], ())
    text = flat(" ".join(texts(paper.getvalue())))
    assert "Réduction pour la deuxième inscription −30,00 €" in text
    assert "Si une seule personne de la famille se réinscrit, elle paie le plein tarif." in text
    assert "votre réduction" not in text
