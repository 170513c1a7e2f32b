"""Test the mail of households and of minors."""

import io
from collections.abc import Collection
from datetime import date, timedelta
from pathlib import Path

import pytest
from pypdf import PdfReader

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.progress import Progress
from secretariat.features.mail.letter_reprinting import print_letters
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.outbox_email import build_outbox_mail
from secretariat.features.mail.rows import OutgoingMessage
from secretariat.features.mail.rules.message_states import MessageState, StaleReason
from secretariat.features.members.commands import AddConsent, ChangeState, EditMember, NewGuardian
from secretariat.features.members.rules.members import Channel, Purpose, State
from secretariat.features.members_tab.ui.address_labels_dialog import load_address_labels
from secretariat.features.newsletter.audience import load_newsletter_audience
from tests.helpers.club import create_club
from tests.helpers.families import SENDER, Families, add_families, add_person, send_emails, write_to

pytestmark = pytest.mark.release


@pytest.fixture
def families(app: Application) -> Families:
    create_club(app)
    return add_families(app)


def edit(app: Application, party_id: int, **values: object) -> None:
    app.members.edit_member(EditMember(party_id=party_id, version=app.members.member(party_id).version, **values))


def send(app: Application, party_ids: Collection[int], kind: str = "letter") -> list[OutgoingMessage]:
    write_to(app, party_ids, kind)
    return send_emails(app)


def read_pages(content: bytes) -> list[str]:
    return [page.extract_text() for page in PdfReader(io.BytesIO(content)).pages]


def print_pages(app: Application, party_ids: Collection[int], kind: str, target: Path) -> tuple[int, list[str]]:
    letters = app.member_letters.build_letters(party_ids, kind)
    channels = dict.fromkeys(party_ids, (Channel.PAPER,))
    return queue_mailing(app, letters, channels, enclosures=(), letters_to=target), read_pages(target.read_bytes())


@pytest.mark.both_databases
def test_couple_gets_one_email_that_counts_for_both(app: Application, families: Families) -> None:
    mailing_id = write_to(app, [families.jean_pierre, families.monique])
    due = app.outbox.claim_next_email(SENDER)
    assert due is not None
    mail = build_outbox_mail(due)
    assert (mail.name, mail.email) == ("Jean-Pierre et Monique BARBIER", "barbier@example.org")
    assert mail.text.startswith("Bonjour Jean-Pierre et Monique,")

    app.outbox.record_outcome(due.number, MessageState.ACCEPTED)
    assert app.outbox.claim_next_email(SENDER) is None

    mailing = app.outbox.mailing(mailing_id)
    assert (mailing.emails, mailing.reader_count) == ({MessageState.ACCEPTED: 1}, 2)
    assert [row.state for row in app.outbox.party_messages(families.monique)] == [MessageState.ACCEPTED]


def test_a_childs_name_is_printed_as_it_was_typed(app: Application, families: Families) -> None:
    edit(app, families.hugo, first_name="Tom & <b>Jo")
    (email,) = send(app, [families.hugo])
    assert "Tom & <b>Jo" in email.text
    assert "Tom &amp; &lt;b&gt;Jo" in email.page
    assert "concerne Tom & <b>Jo" in read_pages(email.files[0].content)[0]


def test_spouse_written_to_alone_is_greeted_alone(app: Application, families: Families) -> None:
    (email,) = send(app, [families.monique])
    assert (email.address, email.text.partition("\n")[0]) == ("barbier@example.org", "Bonjour Monique,")


def test_spouse_who_asked_for_paper_gets_paper(app: Application, families: Families) -> None:
    edit(app, families.monique, channel=Channel.PAPER)
    assert app.members.addressees([families.monique])[families.monique].channel is Channel.PAPER


def test_adult_with_another_address_gets_only_her_own_papers(app: Application, families: Families) -> None:
    edit(app, families.monique, email="monique@example.org")
    emails = send(app, [families.jean_pierre, families.monique], "welcome")
    assert {email.address: [file.name.rpartition(" - ")[2] for file in email.files] for email in emails} == {
        "barbier@example.org": ["Jean-Pierre Barbier.pdf"],
        "monique@example.org": ["Monique Barbier.pdf"],
    }


def test_personal_passages_come_under_each_name(app: Application, families: Families) -> None:
    (email,) = send(app, [families.jean_pierre, families.monique], "welcome")
    text = " ".join(email.text.split())
    assert text.startswith("Madame, Monsieur, chers adhérents,")
    assert "Pour Jean-Pierre Barbier : Votre numéro d’adhérent est le 0001" in text
    assert "Pour Monique Barbier : Votre numéro d’adhérent est le 0002" in text
    assert text.count("Nous avons le plaisir") == 1


def test_children_of_one_guardian_give_one_email_to_her(app: Application, families: Families) -> None:
    (email,) = send(app, [families.hugo, families.lea])
    assert (email.address, email.addressed_to) == ("sophie@example.org", "Sophie MARTIN")
    assert email.text.startswith("Bonjour Sophie,\n\nCe message concerne Hugo et Léa Chevalier.")


def test_child_gets_her_own_mail_from_her_birthday(app: Application, families: Families, clock: FixedClock) -> None:
    # Léa comes of age within these 30 days.
    clock.instant += timedelta(days=30)
    (email,) = send(app, [families.lea])
    assert (email.address, email.text.partition("\n")[0]) == ("lea@example.org", "Bonjour Léa,")


def test_minor_without_guardian_gets_mail_at_his_own_address_or_else_through_the_adults(
    app: Application, families: Families
) -> None:
    tom = add_person(app, "Tom Barbier", born_on=date(2015, 1, 1), email="tom@example.org")
    (alone,) = send(app, [tom])
    assert (alone.addressed_to, alone.text.partition("\n")[0]) == ("Famille BARBIER", "Bonjour,")

    app.members.group_into_household([tom, families.monique])
    assert [email.address for email in send(app, [tom])] == ["tom@example.org"]

    edit(app, tom, email="")
    (email,) = send(app, [tom])
    assert (email.address, email.addressed_to) == ("barbier@example.org", "Jean-Pierre et Monique BARBIER")


def test_answer_to_a_data_request_never_goes_to_the_spouse(app: Application, families: Families) -> None:
    (addressee,) = app.member_letters.build_letters([families.monique], "data_answer").addressees
    assert (addressee.email, addressee.channel) == ("", Channel.PAPER)


def test_same_letter_is_printed_once_for_a_household(app: Application, families: Families, tmp_path: Path) -> None:
    mailing_id, (page,) = print_pages(app, [families.jean_pierre, families.monique], "letter", tmp_path / "a.pdf")
    assert "Jean-Pierre et Monique BARBIER" in page
    assert "Bonjour Jean-Pierre et Monique," in page
    assert app.outbox.mailing(mailing_id).letters == {MessageState.PRINTED: 1}
    assert [row.present_address == row.address for row in app.outbox.messages(mailing_id)] == [True, True]

    assert print_letters(app, mailing_id, tmp_path / "b.pdf") == 1
    assert len(read_pages((tmp_path / "b.pdf").read_bytes())) == 1


def test_personal_letters_share_one_address_and_return_together(
    app: Application, families: Families, tmp_path: Path
) -> None:
    mailing_id, pages = print_pages(app, [families.hugo, families.lea], "welcome", tmp_path / "a.pdf")
    assert ["Sophie MARTIN" in page for page in pages] == [True, False]
    assert "Ce message concerne Léa Chevalier." in pages[1]

    app.outbox.mark_sent(mailing_id)
    app.outbox.record_return(app.outbox.messages(mailing_id)[0].id, "gone")
    assert {row.state for row in app.outbox.messages(mailing_id)} == {MessageState.RETURNED}


def test_personal_letters_of_a_couple_are_each_addressed_to_the_person_greeted(
    app: Application, families: Families, tmp_path: Path
) -> None:
    mailing_id, _pages = print_pages(app, [families.jean_pierre, families.monique], "welcome", tmp_path / "a.pdf")
    print_letters(app, mailing_id, tmp_path / "b.pdf")

    for name in ("a.pdf", "b.pdf"):
        pages = read_pages((tmp_path / name).read_bytes())
        assert [("Jean-Pierre" in page, "Monique" in page) for page in pages] == [(True, False), (False, True)]


def test_household_and_guardian_get_one_label_each(app: Application, families: Families) -> None:
    patrick = add_person(app, "Patrick Lemoine")
    brigitte = add_person(app, "Brigitte Morel", street="", city="")
    app.members.group_into_household([patrick, brigitte])

    draft = load_address_labels(app, app.members.active_ids(), Progress())
    names = ["Jean-Pierre et Monique BARBIER", "Sophie MARTIN", "Patrick LEMOINE et Brigitte MOREL"]
    assert [label.lines[0] for label in draft.labels] == names
    assert draft.missing == ()


def test_email_that_greets_somebody_who_died_is_not_sent(app: Application, families: Families) -> None:
    mailing_id = write_to(app, [families.jean_pierre, families.monique])
    app.members.change_state(ChangeState(party_id=families.jean_pierre, state=State.DECEASED, since=app.today))
    assert send_emails(app) == []
    assert {row.reply for row in app.outbox.messages(mailing_id)} == {StaleReason.DECEASED}
    assert app.members.addressees([families.monique])[families.monique].channel is Channel.PAPER


def test_email_to_a_replaced_guardian_is_not_sent(app: Application, families: Families) -> None:
    mailing_id = write_to(app, [families.hugo, families.monique])
    app.members.set_guardian(families.hugo, NewGuardian(last_name="Chevalier", email="papa@example.org"))
    assert [email.name for email in send_emails(app)] == ["Monique Barbier"]
    assert StaleReason.FAMILY in {row.reply for row in app.outbox.messages(mailing_id)}


def test_queued_email_follows_the_corrected_address_of_the_guardian(app: Application, families: Families) -> None:
    edit(app, families.hugo, email="sophie@example.org")
    write_to(app, [families.hugo, families.lea])
    edit(app, families.mother, email="s.martin@example.org")
    assert [email.address for email in send_emails(app)] == ["s.martin@example.org"]


def test_unsubscribed_address_gets_no_newsletter_for_the_spouse(app: Application, families: Families) -> None:
    refusal = AddConsent(party_id=families.jean_pierre, purpose=Purpose.NEWSLETTER, given_on=app.today, is_refused=True)
    app.members.add_consent(refusal)
    with app.store.read() as unit:
        assert load_newsletter_audience(unit.session, app.today).readers == {families.hugo, families.lea}


def test_reminder_to_a_couple_states_the_amount_of_each_and_one_total(app: Application, families: Families) -> None:
    channels = dict.fromkeys((families.jean_pierre, families.monique), (Channel.EMAIL,))
    queue_mailing(app, app.dues_letters.prepare_reminders(), channels, enclosures=(), sender=SENDER, held_s=0)
    (email,) = send_emails(app)
    assert " ".join(email.subject.split()) == "Cotisations 2026-2027 : 80,00 € en retard de paiement"
    assert " ".join(email.text.split()).count("Barbier Adhésion (Normal) 40,00 €") == 2


def test_a_child_is_named_as_her_name_was_typed(app: Application, families: Families) -> None:
    edit(app, families.hugo, first_name="Tom & Hugo")

    (email,) = send(app, [families.hugo])

    assert "Tom & Hugo" in email.text
    assert "&amp;" not in email.text
