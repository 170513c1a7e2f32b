"""Test the default dues letters, on paper and by e-mail, for every kind of member."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import NotFoundError, UserError
from secretariat.features.association.commands import SetStatute, UpdateAssociation
from secretariat.features.association.rules import MeetingKind
from secretariat.features.dues.commands import CancelPayment, SetDueFollowUp
from secretariat.features.dues.service.mailing_follow_up import ConcurrentRemindersError
from secretariat.features.ledger.rules.kinds import PaymentMethod, PaymentReversal
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.members.rules.members import Channel
from tests.helpers.backdating import on_day
from tests.helpers.dues_status import reason_text
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_letters_sample import (
    addressee,
    create_debtors,
    pay,
    read_letter_texts,
    record_sent_letter,
)


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    return create_debtors(app)


def read_exclusion(letters: Correspondence, party_id: int) -> str:
    """Return why a member is left out of a mailing, or an empty string if she is included."""
    reason = addressee(letters, party_id).exclusion_reason
    return flat(reason_text(reason)) if reason else ""


def test_a_call_states_the_amount_the_period_the_deadline_and_how_to_pay(
    app: Application, members: dict[str, int]
) -> None:
    with on_day(app, date(2027, 1, 4)):
        letters = app.dues_letters.prepare_calls(2027)
    for text in read_letter_texts(letters, members["Écume"]):
        assert "Appel de cotisation 2027" in text
        assert (
            "Madame, chère adhérente, Nous vous adressons l’appel de la cotisation 2027 d’Écume à l’association "
            "Arvenne Numérique, pour la période du 1er janvier 2027 au 31 décembre 2027. Son montant est de 600,00 €, "
            "pour un effectif déclaré de 12 salariés. Merci de le régler au plus tard le 28 février 2027."
        ) in text
        assert "2027 COT-2027-0005 04/01/2027 600,00 € — 600,00 €" in text
        assert "ARVENNE NUM ASSOC" in text
        assert "FR76 9999 9000 0100 0123 4567 809" in text
        assert "Si votre paiement pour 2027 nous est parvenu entre-temps" in text
        assert "Effectif d’Écume (adhérent n° 0006)" in text
        assert "reste dû pour" not in text


def test_a_call_asks_for_what_is_left_of_earlier_years_too(app: Application, members: dict[str, int]) -> None:
    for text in read_letter_texts(app.dues_letters.prepare_calls(2027), members["Nuage"]):
        assert "Madame, Monsieur, cher adhérent," in text
        assert "Total 1 200,00 € — 1 200,00 €" in text
        assert "Avec le reste dû pour la cotisation 2026, le total à régler est de 1 200,00 €." in text
        assert "COT-2026-0007 COT-2027-0008" in text


def test_a_person_is_asked_for_her_own_dues_and_for_no_headcount(app: Application, members: dict[str, int]) -> None:
    pay(app, members["Awa"], "80", year=2026)
    for text in read_letter_texts(app.dues_letters.prepare_calls(2027), members["Awa"]):
        assert "Madame, chère adhérente, Nous vous adressons l’appel de votre cotisation 2027 à l’association" in text
        assert "Nous avons déjà reçu 20,00 € et vous en remercions. Le reste, soit 40,00 €, est à régler" in text
        assert "ffectif" not in text


def test_a_member_who_paid_or_is_late_is_left_out_of_the_calls_with_that_reason(
    app: Application, members: dict[str, int]
) -> None:
    pay(app, members["Yann"], "120")
    letters = app.dues_letters.prepare_calls(2027)
    assert read_exclusion(letters, members["Yann"]) == "il ne reste rien à payer"
    assert (
        read_exclusion(letters, members["Nuage"]) == "en retard depuis le 28 février 2027 : envoyez plutôt une relance"
    )


def test_a_member_whose_call_is_sent_or_queued_is_left_out_of_the_calls_with_that_reason(
    app: Application, members: dict[str, int]
) -> None:
    letters = app.dues_letters.prepare_calls(2027)
    record_sent_letter(app, members["Awa"], kind="dues_call", about_table="campaign", about_id=letters.about_id)
    record_sent_letter(
        app,
        members["Écume"],
        kind="dues_call",
        about_table="campaign",
        about_id=letters.about_id,
        state=MessageState.PRINTED,
        sent_on=None,
    )

    letters = app.dues_letters.prepare_calls(2027)
    assert read_exclusion(letters, members["Awa"]) == "appel envoyé le 2 avril 2027"
    assert read_exclusion(letters, members["Écume"]) == "son appel de cotisation est en attente d’envoi"


def test_calls_for_a_year_without_a_campaign_are_refused(app: Application, members: dict[str, int]) -> None:
    with pytest.raises(NotFoundError):
        app.dues_letters.prepare_calls(2031)


def test_a_campaign_counts_as_sent_once_every_debtor_was_sent_a_call(app: Application, members: dict[str, int]) -> None:
    def send(*party_ids: int) -> None:
        letters = app.dues_letters.prepare_calls(2027)
        chosen = {
            addressee.party_id: (addressee.channel,)
            for addressee in letters.addressees
            if addressee.party_id in party_ids
        }
        mailing = queue_mailing(app, letters, chosen, enclosures=["letter"])
        app.outbox.mark_sent(mailing)

    everybody = [addressee.party_id for addressee in app.dues_letters.prepare_calls(2027).addressees]
    send(members["Awa"], members["Horizon"])

    # Two calls sent already prevent undoing the campaign, but do not make it sent.
    call_entry = next(row for row in app.history() if row.message == "Dues {year} requested")
    with pytest.raises(UserError):
        app.undo(call_entry.id)
    assert app.dues.campaign_detail(2027).campaign.sent_on is None  # type: ignore[union-attr]

    send(*(party_id for party_id in everybody if party_id not in (members["Awa"], members["Horizon"])))
    assert app.dues.campaign_detail(2027).campaign.sent_on == date(2027, 6, 1)  # type: ignore[union-attr]
    assert read_exclusion(app.dues_letters.prepare_calls(2027), members["Awa"]) == "appel envoyé le 1er juin 2027"


def test_the_first_reminder_states_the_balance_without_mentioning_a_formal_notice(
    app: Application, members: dict[str, int]
) -> None:
    pay(app, members["Écume"], "200")
    letters = app.dues_letters.prepare_reminders()

    for text in read_letter_texts(letters, members["Écume"]):
        assert "Cotisation 2027 : 400,00 € en retard de paiement" in text
        assert (
            "Sauf erreur de notre part, nous n’avons pas reçu le paiement complet de la cotisation 2027 "
            "d’Écume. Il reste 400,00 € à payer depuis le 28 février 2027."
        ) in text
        assert "Nous avons bien reçu 200,00 € et vous en remercions. Seul le reste vous est demandé." in text
        assert "mise en demeure" not in text
    assert "Première relance" in read_letter_texts(letters, members["Écume"])[0]
    assert letters.format_variant_name(addressee(letters, members["Écume"])) == "Première relance"


def test_the_second_reminder_quotes_the_first_one(app: Application, members: dict[str, int]) -> None:
    record_sent_letter(app, members["Yann"])
    letters = app.dues_letters.prepare_reminders()

    for text in read_letter_texts(letters, members["Yann"]):
        assert "Cotisations 2026 et 2027 : 120,00 € en retard de paiement" in text
        assert (
            "Monsieur, cher adhérent, Malgré notre rappel du 2 avril 2027, nous n’avons toujours pas reçu le paiement "
            "de vos cotisations 2026 et 2027. Il reste 120,00 € à payer depuis le 28 février 2026 (60,00 €) "
            "et le 28 février 2027 (60,00 €)."
        ) in text
    assert letters.format_variant_name(addressee(letters, members["Yann"])) == "Deuxième relance"


def test_the_last_reminder_announces_the_formal_notice(app: Application, members: dict[str, int]) -> None:
    for day in (date(2027, 3, 3), date(2027, 4, 2)):
        record_sent_letter(app, members["Horizon"], day)
    letters = app.dues_letters.prepare_reminders()

    for text in read_letter_texts(letters, members["Horizon"]):
        assert (
            "Malgré nos rappels du 3 mars 2027 et du 2 avril 2027, nous n’avons toujours pas reçu le paiement des "
            "cotisations 2026 et 2027 d’Horizon & Fils"
        ) in text
        assert (
            "Ce courrier est notre dernier rappel. Sans paiement ni réponse de votre part d’ici au 16 juin 2027, "
            "nous devrons vous adresser une mise en demeure."
        ) in text
        assert "Si votre paiement nous est parvenu entre-temps, merci de ne pas tenir compte de ce courrier." in text
    assert letters.format_variant_name(addressee(letters, members["Horizon"])) == "Dernière relance"
    assert letters.format_status([addressee(letters, members["Horizon"])]) == (
        "1\u202f200,00\u00a0€ à réclamer",
        "neutral",
    )


def test_a_reminder_names_a_bounced_cheque_and_no_longer_waits_for_the_debit(
    app: Application, members: dict[str, int]
) -> None:
    due = next(debt for debt in app.dues.debts() if debt.party_id == members["Écume"])
    app.dues.set_due_follow_up(SetDueFollowUp(id=due.id, version=due.version, debited_on=app.today))
    assert "prélèvement" in read_exclusion(app.dues_letters.prepare_reminders(), members["Écume"])

    pay(app, members["Écume"], "600", method=PaymentMethod.CHEQUE, cheque_number="n° 44 0004")
    row = next(payment for payment in app.dues.payments() if payment.cheque_number == "440004")
    app.dues.cancel_payment(
        CancelPayment(id=row.id, version=row.version, reason="Rejet", ending=PaymentReversal.BOUNCED)
    )

    letters = app.dues_letters.prepare_reminders()
    assert read_exclusion(letters, members["Écume"]) == ""
    for text in read_letter_texts(letters, members["Écume"]):
        assert "Notre banque nous signale que le chèque n° 440004 de 600,00 € a été rejeté." in text
    assert "impayé" not in read_letter_texts(letters, members["Horizon"])[0]


def test_the_associations_reminder_count_and_interval_decide_the_next_letter(
    app: Application, members: dict[str, int]
) -> None:
    detail = app.association.detail()
    app.association.update_association(
        UpdateAssociation(version=detail.version, territory=detail.territory, reminder_count=2, reminder_every_days=45)
    )

    # Horizon was reminded 45 days ago and Nuage 44; Awa had both reminders.
    for name, days in (
        ("Horizon", [date(2027, 4, 17)]),
        ("Nuage", [date(2027, 4, 18)]),
        ("Awa", [date(2027, 3, 3), date(2027, 4, 2)]),
    ):
        for day in days:
            record_sent_letter(app, members[name], day)

    letters = app.dues_letters.prepare_reminders()
    assert read_exclusion(letters, members["Horizon"]) == ""
    assert "Ce courrier est notre dernier rappel." in read_letter_texts(letters, members["Horizon"])[0]
    assert read_exclusion(letters, members["Nuage"]) == "prochaine lettre à partir du 2 juin 2027"
    assert read_exclusion(letters, members["Awa"]).endswith("la mise en demeure)")


def test_the_formal_notice_follows_the_reminders_and_cites_the_statutes_on_striking_off(
    app: Application, members: dict[str, int]
) -> None:
    for day in (date(2027, 3, 3), date(2027, 4, 2), date(2027, 5, 2)):
        record_sent_letter(app, members["Horizon"], day)
        record_sent_letter(app, members["Awa"], day)
    assert read_exclusion(app.dues_letters.prepare_reminders(), members["Horizon"]).endswith("la mise en demeure)")

    letters = app.dues_letters.prepare_formal_notices()
    assert read_exclusion(letters, members["Nuage"]) == "n’a pas encore reçu toutes les relances"
    company = addressee(letters, members["Horizon"])
    assert (company.exclusion_reason, company.channel, company.email) == (None, Channel.REGISTERED, "")

    text, _email = read_letter_texts(letters, members["Horizon"])
    assert "Mise en demeure de payer Lettre recommandée avec avis de réception" in text
    assert (
        "Par la présente, nous vous mettons en demeure de régler la somme de 1 200,00 € dans un délai de 30 jours à "
        "compter de la réception de ce courrier. À défaut, le conseil d’administration pourra prononcer la radiation "
        "d’Horizon & Fils, dans les conditions prévues par les statuts, après vous avoir invité à présenter vos "
        "observations."
    ) in text

    # The statutes can set another time to pay, and the notice then cites their article.
    command = SetStatute(
        meeting_kind=MeetingKind.BOARD, name="days_to_pay", value=15, effective_on=date(2020, 1, 1), article="8"
    )
    app.association.set_statute(command)
    text, _email = read_letter_texts(app.dues_letters.prepare_formal_notices(), members["Awa"])
    assert "dans un délai de 15 jours" in text
    assert "votre radiation, conformément aux statuts (art. 8), après vous avoir invitée à présenter" in text


def test_two_workstations_cannot_queue_reminders_to_the_same_member(app: Application, members: dict[str, int]) -> None:
    stale_letters = app.dues_letters.prepare_reminders()
    other_letters = app.dues_letters.prepare_reminders()
    chosen = {members["Awa"]: (Channel.EMAIL,)}

    # A withdrawn mailing does not count as a reminder.
    app.outbox.withdraw(queue_mailing(app, other_letters, chosen, enclosures=()))
    queue_mailing(app, other_letters, chosen, enclosures=())

    with pytest.raises(ConcurrentRemindersError):
        queue_mailing(app, stale_letters, chosen, enclosures=())
    assert (
        read_exclusion(app.dues_letters.prepare_reminders(), members["Awa"])
        == "la lettre du 1er juin 2027 n’est pas encore envoyée"
    )


def test_a_receipt_states_what_was_paid_how_and_when(app: Application, members: dict[str, int]) -> None:
    pay(app, members["Awa"], "60", method=PaymentMethod.CHEQUE, cheque_number="0042", year=2026)
    pay(app, members["Awa"], "100", keep_credit=True)
    pay(app, members["Écume"], "200", method=PaymentMethod.CASH)
    letters = app.dues_letters.prepare_receipts([row.id for row in app.dues.payments()])

    for text in read_letter_texts(letters, members["Awa"]):
        assert "vos paiements, 160,00 € en tout, pour vos cotisations 2026 et 2027, et vous en remercions." in text
        assert "PAI-2027-0001 03/03/2027 par chèque n° 0042 COT-2026-0003 60,00 €" in text
        assert "Vous avez versé 40,00 € d’avance : cette somme sera déduite de votre prochaine cotisation." in text
        assert "Il reste" not in text
        assert "Il n’est pas un reçu fiscal" in text

    for text in read_letter_texts(letters, members["Écume"]):
        assert "Nous avons bien reçu votre paiement de 200,00 € pour la cotisation 2027 d’Écume" in text
        assert "en espèces" in text
        assert "Il reste 400,00 € à régler." in text


def test_a_receipt_printed_again_is_identical(app: Application, members: dict[str, int]) -> None:
    pay(app, members["Awa"], "60")
    ids = [row.id for row in app.dues.payments()]
    first_print = read_letter_texts(app.dues_letters.prepare_receipts(ids), members["Awa"])
    second_print = read_letter_texts(app.dues_letters.prepare_receipts(ids), members["Awa"])
    assert first_print == second_print


@pytest.mark.parametrize("with_others", [False, True], ids=["prepared alone", "prepared with all receipts"])
def test_a_member_whose_receipt_is_queued_is_left_out_until_she_pays_again(
    app: Application, members: dict[str, int], with_others: bool
) -> None:
    awa = members["Awa"]
    pay(app, awa, "60")
    (first,) = (row.id for row in app.dues.payments())
    pay(app, members["Écume"], "200")

    def prepare_all_receipts() -> Correspondence:
        return app.dues_letters.prepare_receipts([row.id for row in app.dues.payments()])

    assert read_exclusion(prepare_all_receipts(), awa) == ""

    sent = prepare_all_receipts() if with_others else app.dues_letters.prepare_receipts([first])
    queue_mailing(app, sent, {awa: [Channel.EMAIL]}, enclosures=())
    for letters in (prepare_all_receipts(), app.dues_letters.prepare_receipts([first])):
        assert read_exclusion(letters, awa) == "le même courrier est en attente d’envoi"
        assert addressee(letters, awa).may_be_included

    # Neither a receipt asked for again nor another member's is left out.
    assert read_exclusion(app.dues_letters.prepare_receipts([first], again=True), awa) == ""
    assert read_exclusion(prepare_all_receipts(), members["Écume"]) == ""

    pay(app, awa, "60")
    assert read_exclusion(prepare_all_receipts(), awa) == ""
    assert read_exclusion(app.dues_letters.prepare_receipts([first]), awa) != ""


def test_a_certificate_is_given_only_to_members_who_paid_the_whole_year(
    app: Application, members: dict[str, int]
) -> None:
    pay(app, members["Awa"], "120", method=PaymentMethod.CARD)
    pay(app, members["Écume"], "200")
    letters = app.dues_letters.prepare_certificates(2027)
    expected = (
        "Nous attestons qu’Awa Diallo (n° d’adhérent 0008) est membre de l’association Arvenne Numérique et à jour de "
        "sa cotisation 2027, pour la période du 1er janvier 2027 au 31 décembre 2027. "
        "Cette cotisation de 60,00 € a été réglée "
        "le 3 mars 2027 par carte bancaire."
    )

    printed, email = read_letter_texts(letters, members["Awa"])
    assert expected in printed
    assert "chère adhérente" not in printed
    assert f"Madame, chère adhérente, {expected}" in email

    assert read_exclusion(letters, members["Écume"]) == "la cotisation 2027 n’est pas entièrement payée"
    assert len(letters.addressees) == 2


def test_a_reminder_in_francs_has_no_payment_code_to_scan(app: Application) -> None:
    members = create_debtors(app, currency="XPF")
    letters = app.dues_letters.prepare_reminders()
    for text in read_letter_texts(letters, members["Écume"]):
        assert "Il reste 600 FCFP à payer depuis" in text
    parts = letters.build_letter(addressee(letters, members["Écume"]), by_email=False).parts
    assert [part.transfer for part in parts if hasattr(part, "transfer")] == [None]
