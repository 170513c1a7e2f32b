"""Test renewal letters, and what other letters say of activities, discounts, the next season and late additions."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.member_kind import MemberKind
from secretariat.core.progress import Progress
from secretariat.core.questions import answering
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.campaign_todos import iter_newcomer_call_todos
from secretariat.features.dues.commands import (
    CallDues,
    MarkCallsSent,
    RecordPayment,
    SaveScale,
    SimulateScale,
    StartSeason,
)
from secretariat.features.dues.routes import SendDuesCallRoute
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.rules.reductions import Reduction, ReductionKind
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.models import Mailing
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.stale_mail import find_stale_reason
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import Channel
from tests.helpers.backdating import on_day
from tests.helpers.club import CHOIR_RATES, create_club, give_discount
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import SENDER, add_person
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.dues_letters_sample import record_sent_letter


@pytest.fixture
def ids(app: Application) -> dict[str, int]:
    """Create a club in 2026-2027: a couple, a free member, and Anne, who takes piano and has 10 % off."""
    rates = create_club(app)
    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    options = {"activity_ids": (app.dues.activities()[0].activity_id,), "discount": Discount(percent=10, reason="RSA")}
    ids = {
        "Anne": add_person(app, "Anne Petit", email="anne@example.org", **options),
        "Michel": add_person(app, "Michel Duval", category_id=rates["Couple"], email="duval@example.org"),
        "Annie": add_person(app, "Annie Duval", category_id=rates["Couple"]),
        "Emma": add_person(app, "Emma Roux", category_id=rates["Gratuit"]),
    }
    app.members.group_into_household([ids["Michel"], ids["Annie"]])
    return ids


def read_letter(letters: Correspondence, party_id: int, folder: Path) -> str:
    target = folder / f"{letters.kind}-{party_id}.pdf"
    letters.write_pages(target, [row for row in letters.addressees if row.party_id == party_id], (), Progress())
    return flat(texts(target.read_bytes())[0])


def queue_renewal(app: Application, party_id: int) -> int:
    letters = app.dues_letters.prepare_renewals(2027)
    return queue_mailing(app, letters, {party_id: (Channel.EMAIL,)}, enclosures=(), sender=SENDER)


def find_withdrawal(app: Application, mailing_id: int, party_id: int) -> StaleReason | None:
    with app.store.read() as unit:
        mailing = unit.get(Mailing, mailing_id)
        return find_stale_reason(PendingMessage(unit.session, mailing, [party_id], "", app.clock.now()))


def create_called_association(app: Application) -> None:
    InitialSetup(CreateAssociation(name="Amicale", member_kind=MemberKind.BOTH), CHOIR_RATES).perform(app)


def test_a_pupil_left_without_a_class_is_asked_to_choose_one(app: Application, tmp_path: Path) -> None:
    club = DanceClub(app)
    with answering(lambda _question: True):
        app.dues.save_activities([replace(one, is_supplement=one.name == "Licence") for one in app.dues.activities()])
    friend = add_person(app, "Emma Roy", activity_ids=(club.licence,))
    club.change_bea(stop=club.jazz, lowerings={club.jazz: Decimal(0)})
    club.open_next_season()

    letters = app.dues_letters.prepare_renewals(2027)

    text = read_letter(letters, club.bea, tmp_path)
    assert "est de 70,00 €, plus le prix du cours à choisir" in text
    assert "Aucun cours n’est encore prévu pour Bea Noel" in text
    assert "Hors cours à choisir 70,00 €" in text
    assert "Montant 70,00" not in text
    assert "choisir" not in read_letter(letters, friend, tmp_path)
    assert letters.find_caution(letters.addressees) == ("1 adhérent a un cours à choisir", ["Bea Noel"])


def test_a_pupil_who_must_choose_a_class_is_told_her_whole_advance(app: Application, tmp_path: Path) -> None:
    club = DanceClub(app)
    with answering(lambda _question: True):
        app.dues.save_activities([replace(one, is_supplement=one.name == "Licence") for one in app.dues.activities()])
    club.change_bea(stop=club.jazz, lowerings={club.jazz: Decimal(0)})
    owed = sum(due.balance for due in app.dues.member_dues(club.bea))
    app.dues.record_payment(RecordPayment(party_id=club.bea, paid_on=app.today, amount=owed + 115, keep_credit=True))
    club.open_next_season()

    text = read_letter(app.dues_letters.prepare_renewals(2027), club.bea, tmp_path)

    assert "Vous avez versé 115,00 € d’avance" in text


@pytest.mark.parametrize(("credit", "is_offered"), [(369, False), (370, True)])
def test_a_credit_offers_to_renew_only_if_it_pays_the_whole_due(
    app: Application, credit: int, is_offered: bool
) -> None:
    club = DanceClub(app)
    payment = RecordPayment(party_id=club.bea, paid_on=app.today, amount=Decimal(credit), keep_credit=True)
    app.dues.record_payment(payment)
    club.open_next_season()

    assert bool(app.dues.season_list(2027).list_credit_holders()) is is_offered


def stop_beas_only_activity(app: Application) -> DanceClub:
    """Leave Bea with her rate of 20 and a credit of 90 from her stopped class, then open the next season."""
    club = DanceClub(app)
    club.change_bea(stop=club.licence, lowerings={club.licence: Decimal(0)})
    club.change_bea(stop=club.jazz, lowerings={club.jazz: Decimal(90)})
    club.open_next_season()
    return club


def test_the_credit_of_a_pupil_left_without_a_class_does_not_offer_to_renew_her(app: Application) -> None:
    stop_beas_only_activity(app)

    assert not app.dues.season_list(2027).list_credit_holders()


def test_a_letter_of_one_line_deducts_the_credit_that_it_announces(app: Application, tmp_path: Path) -> None:
    club = stop_beas_only_activity(app)

    text = read_letter(app.dues_letters.prepare_renewals(2027), club.bea, tmp_path)

    assert "Montant versé d’avance −90,00 €" in text


def test_each_household_is_invited_once_with_its_amount(app: Application, ids: dict[str, int], tmp_path: Path) -> None:
    assert not app.dues_letters.prepare_renewals(2026).addressees

    app.dues.mark_paid([ids["Anne"]], PaymentMethod.CASH, app.today)
    letters = app.dues_letters.prepare_renewals(2027)
    assert [row.party_id for row in letters.addressees if not row.exclusion_reason] == [ids["Michel"], ids["Anne"]]

    text = read_letter(letters, ids["Anne"], tmp_path)
    assert "171,00 €. Elle comprend l’activité Piano. Elle tient compte de votre réduction de 10 %" in text
    assert not [word for word in ("RSA", "reste", "dû", "retard") if word in text]

    text = read_letter(app.dues_letters.prepare_renewals(2027, [ids["Annie"]]), ids["Michel"], tmp_path)
    assert "l’adhésion de Michel Duval et Annie Duval" in text
    assert "est de 65,00 €" in text
    assert "il reste aussi 65,00 € à régler" in text


def test_a_renewal_letter_is_no_reminder_and_is_not_sent_twice(app: Application, ids: dict[str, int]) -> None:
    queue_renewal(app, ids["Anne"])
    assert not app.dues_letters.prepare_reminders().debtors[ids["Anne"]].reminder_history
    assert app.dues_letters.prepare_renewals(2027, [ids["Anne"]]).addressees[0].exclusion_reason

    app.undo()
    assert not app.dues_letters.prepare_renewals(2027, [ids["Anne"]]).addressees[0].exclusion_reason


def test_a_queued_renewal_letter_is_withdrawn_by_an_enrolment_or_a_new_price(
    app: Application, ids: dict[str, int]
) -> None:
    to_anne = queue_renewal(app, ids["Anne"])
    to_michel = queue_renewal(app, ids["Michel"])

    app.dues.enrol([ids["Annie"]], 2027)
    assert find_withdrawal(app, to_michel, ids["Michel"]) is StaleReason.RENEWED
    assert find_withdrawal(app, to_anne, ids["Anne"]) is None

    doubled = tuple(replace(rate, amount=rate.amount * 2) for rate in app.dues.rates())
    app.dues.start_season(StartSeason(year=2027, rates=doubled))
    assert find_withdrawal(app, to_anne, ids["Anne"]) is StaleReason.PRICE


def test_letters_about_the_next_season_give_its_whole_amount(
    app: Application, ids: dict[str, int], tmp_path: Path
) -> None:
    anne = ids["Anne"]
    assert "Il reste 171,00 €" in read_letter(app.dues_letters.prepare_reminders(), anne, tmp_path)

    app.dues.mark_paid([anne], PaymentMethod.CASH, app.today)
    app.dues.enrol([anne], 2027)
    assert anne not in app.dues_letters.prepare_reminders().debtors
    call = read_letter(app.dues_letters.prepare_calls(2027), anne, tmp_path)
    assert "171,00 €. Il comprend l’activité Piano. Il tient compte de votre réduction de 10 %" in call
    assert "depuis" not in call

    app.dues.mark_paid([anne], PaymentMethod.TRANSFER, app.today, 2027)
    receipt = read_letter(app.dues_letters.prepare_receipts([app.dues.payments()[0].id]), anne, tmp_path)
    assert "171,00 € pour votre cotisation 2027-2028" in receipt
    assert "Il reste" not in receipt

    certificate = read_letter(app.dues_letters.prepare_certificates(2027), anne, tmp_path)
    assert "171,00 € a été réglée le" in certificate
    assert "l’activité Piano" in certificate


def test_the_expected_total_counts_activities_and_discounts(app: Application, ids: dict[str, int]) -> None:
    expected = app.dues.simulate_scale(copy_fields(SimulateScale, app.dues.scale_detail().scales[0]))
    assert expected.amount == 171 + 65


def test_a_later_discount_is_not_labelled_as_the_scales_reduction_that_it_replaced(app: Application) -> None:
    create_called_association(app)
    rule = Reduction(kind=ReductionKind.FIRST_YEAR, percent=10)
    app.dues.save_scale(copy_fields(SaveScale, app.dues.scale_detail().scales[0], reductions=(rule,)))
    anne = add_person(app, "Anne Petit", joined_on=app.today, discount=Discount(percent=25))
    app.dues.call_dues(copy_fields(CallDues, app.dues.campaign_draft()))

    with answering(lambda _question: True):
        give_discount(app, anne, Discount(percent=50))
    (due,) = app.dues.member_dues(anne)
    assert (due.called, due.reduction_percent, due.reduction) == (20, 10, "")


@pytest.mark.parametrize("channel", [Channel.EMAIL, Channel.PAPER])
def test_calls_that_wait_in_the_outbox_are_confirmed_only_there(app: Application, channel: Channel) -> None:
    create_called_association(app)
    anne = add_person(app, "Anne Petit", email="anne@example.org")
    campaign_id = app.dues.call_dues(copy_fields(CallDues, app.dues.campaign_draft()))
    queue_mailing(app, app.dues_letters.prepare_calls(2027), {anne: (channel,)}, enclosures=())

    with pytest.raises(UserError, match="Courrier"):
        app.dues.mark_calls_sent(MarkCallsSent(id=campaign_id, version=1, sent_on=app.today))

    assert app.dues.member_dues(anne)[0].last_sent_on is None


@pytest.mark.both_databases
def test_a_member_added_after_the_call_has_a_task_to_send_her_call_until_it_is_sent(app: Application) -> None:
    create_called_association(app)
    add_person(app, "Anne Petit")
    campaign_id = app.dues.call_dues(copy_fields(CallDues, app.dues.campaign_draft()))
    app.dues.mark_calls_sent(MarkCallsSent(id=campaign_id, version=1, sent_on=app.today))

    karim = add_person(app, "Karim Amar")
    assert app.dues.member_dues(karim)[0].last_sent_on is None
    assert [todo.route for todo in iter_newcomer_call_todos(app, app.today)] == [SendDuesCallRoute(2027, (karim,))]

    late_on = date(2027, 10, 2)
    with on_day(app, late_on):
        assert [row.exclusion_reason for row in app.dues_letters.prepare_calls(2027, [karim]).addressees] == [None]
        record_sent_letter(app, karim, late_on, kind="dues_call", about_table="campaign", about_id=campaign_id)
        assert app.dues.member_dues(karim)[0].last_sent_on == late_on
        assert not list(iter_newcomer_call_todos(app, app.today))


def test_versions_are_named_by_what_they_add_to_the_usual_letter(app: Application, ids: dict[str, int]) -> None:
    app.dues.mark_paid([ids["Anne"], ids["Michel"]], PaymentMethod.CASH, app.today)
    letters = app.dues_letters.prepare_renewals(2027)

    names = {row.party_id: letters.format_variant_name(row) for row in letters.addressees}
    assert names[ids["Michel"]] == "Lettre habituelle"
    assert names[ids["Anne"]].endswith("l’adhérent a une réduction")


def test_a_rate_named_like_the_membership_is_not_repeated(app: Application, tmp_path: Path) -> None:
    create_club(app, (replace(CHOIR_RATES[0], name="Adhésion"),))
    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    anne = add_person(app, "Anne Petit", activity_ids=(app.dues.activities()[0].activity_id,))

    assert "Anne Petit Adhésion 40,00 €" in read_letter(app.dues_letters.prepare_renewals(2027), anne, tmp_path)


def test_the_enclosed_card_is_for_the_season_that_was_paid(app: Application, ids: dict[str, int]) -> None:
    anne = ids["Anne"]
    app.dues.mark_paid([anne], PaymentMethod.CASH, app.today)
    app.dues.enrol([anne], 2027)
    app.dues.mark_paid([anne], PaymentMethod.CHEQUE, app.today, year=2027)
    first_id, second_id = sorted(payment.id for payment in app.dues.payments())

    for letters, season in (
        (app.dues_letters.prepare_receipts([first_id]), "2026-2027"),
        (app.dues_letters.prepare_receipts([second_id]), "2027-2028"),
        (app.dues_letters.prepare_certificates(2026, [anne]), "2026-2027"),
        (app.dues_letters.prepare_certificates(2027, [anne]), "2027-2028"),
        (app.member_letters.build_letters([anne], "letter"), "2027-2028"),
        (app.member_letters.build_letters([ids["Michel"]], "letter"), "2026-2027"),
    ):
        (card,) = letters.build_attachments(letters.addressees[0], ["card"])
        assert season in card.name
        assert season in texts(card.content)[0]


def test_members_who_missed_a_whole_season_are_set_apart_from_the_next_renewal(
    app: Application, ids: dict[str, int]
) -> None:
    assert app.dues.season_totals(2027).lapsed.count == 0
    with on_day(app, date(2027, 9, 10)):
        app.dues.enrol([ids["Anne"], ids["Emma"]])

    with on_day(app, date(2028, 6, 12)):
        reasons = {row.party_id: row.exclusion_reason for row in app.dues_letters.prepare_renewals(2028).addressees}
        totals = app.dues.season_totals(2028)

    assert reasons[ids["Anne"]] is None
    assert reasons[ids["Michel"]] == ("not renewed for {year}", {"year": "2027-2028"})
    assert (totals.lapsed.count, totals.lapsed.amount) == (2, 65)
