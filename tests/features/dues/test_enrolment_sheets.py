"""Test the paper enrolment sheet, and the invitations to renew that enclose it."""

import io
from dataclasses import replace
from datetime import date, time
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.classes.service import ClassService
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.documents.enrolment_sheets import BLANK_PERSON, build_sheet_pdf, write_sheets
from secretariat.features.dues.models import ClassSchedule, ClassSlot
from secretariat.features.dues.rows.enrolment_sheets import SheetAudience
from secretariat.features.dues.rules.classes import Slot
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.service.enrolment_sheets import EnrolmentSheetService
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rows import OutgoingMessage
from secretariat.features.members.commands import AddConsent, ChangeState, NewGuardian, SaveCustomField
from secretariat.features.members.models import Party
from secretariat.features.members.rules.extra_fields import SheetUse
from secretariat.features.members.rules.members import Channel, Purpose, State
from secretariat.pdf.front_pages import arrange_two_sided, asks_for_two_sides, read_front_pages
from tests.helpers.cli.runner import Run
from tests.helpers.club import CHOIR_RATES, create_club
from tests.helpers.enrolment_sheets import create_school, print_sheets, read_pdf, taking_nothing_instead
from tests.helpers.families import SENDER, add_person, send_emails
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services import dues_sample


@pytest.fixture
def ids(app: Application) -> dict[str, int]:
    return create_school(app)


def read_sheet(app: Application, party_id: int) -> str:
    return read_pdf(print_sheets(app, SheetAudience.CHOSEN, party_id))


def list_names(app: Application, audience: SheetAudience) -> list[str]:
    return [member.own.first_name for member in app.service(EnrolmentSheetService).draft().members[audience]]


def add_classes(app: Application, count: int) -> None:
    """Offer so many classes in 2027-2028, each with two weekly lessons."""
    classes = [PricedActivity(name=f"Danse contemporaine, groupe {rank}", amount=Decimal(200)) for rank in range(count)]
    with taking_nothing_instead():
        app.dues.start_season(StartSeason(year=2027, rates=CHOIR_RATES, activities=tuple(classes)))
    activities = app.service(EnrolmentSheetService).draft().offer.activities
    with app.store.write("Schedules") as unit:
        for activity in activities:
            schedule = unit.add(ClassSchedule(activity_id=activity.id, year=2027, teacher=""))
            for weekday in (2, 5):
                unit.add(
                    ClassSlot(schedule_id=schedule.id, weekday=weekday, starts=time(14), ends=time(15), place="Dojo")
                )


def email_renewal(app: Application, party_id: int) -> OutgoingMessage:
    letters = app.dues_letters.prepare_renewals(2027, [party_id])
    (addressee,) = letters.addressees
    queue_mailing(app, letters, {addressee.party_id: (Channel.EMAIL,)}, enclosures=("sheet",), sender=SENDER, held_s=0)
    (email,) = send_emails(app)
    return email


def queue_notice(app: Application) -> int:
    notices = app.dues_letters.prepare_renewal_notices(2027)
    channels = {addressee.party_id: (addressee.channel,) for addressee in notices.addressees}
    return queue_mailing(app, notices, channels, enclosures=("notice_sheet", "letter"), prefers_bcc=True)


def test_prefilled_sheet_ticks_her_rate_and_remaining_classes_at_the_new_prices(
    app: Application, ids: dict[str, int]
) -> None:
    app.members.add_consent(AddConsent(party_id=ids["Léo"], purpose=Purpose.IMAGE, given_on=app.today))
    text = read_sheet(app, ids["Léo"])

    for expected in ("2027-2028", "05/04/2018", "X Réduit 50,00 €", "X Piano 160,00 €", "Chant 150,00 €", "Certificat"):
        assert expected in text
    assert "Flûte" not in text
    assert text.split().count("X") == 2  # neither the consent nor the paper that he has given


def test_prefilled_sheet_shows_the_guardian_but_no_other_parent_and_no_note(
    app: Application, ids: dict[str, int]
) -> None:
    father = add_person(app, "Marc Garnier", email="marc@example.org", street="9 quai Secret", phone="06 99 88 77 66")
    app.members.group_into_household([father, ids["Léo"]])
    text = read_sheet(app, ids["Léo"])

    for shown in ("Sophie Martin", "sophie@example.org", "06 11 22 33 44"):
        assert shown in text
    for hidden in ("Marc", "marc@", "pere@", "Secret", "06 99", "Mauvais payeur"):
        assert hidden not in text


def test_custom_fields_are_asked_and_prefilled_one_by_one(app: Application, ids: dict[str, int]) -> None:
    service = app.service(EnrolmentSheetService)
    allergies, school = service.draft().offer.fields
    assert "Allergies" not in read_sheet(app, ids["Léo"])

    service.use_field(allergies.id, SheetUse.BLANK)
    service.use_field(school.id, SheetUse.PREFILLED)
    version = app.members.custom_fields()[1].version
    app.members.save_custom_field(SaveCustomField(id=school.id, version=version, name="Lycée"))

    text = read_sheet(app, ids["Léo"])
    assert "Allergies" in text
    assert "Arachide" not in text
    assert "Lycée Jules-Ferry" in text


def test_returning_members_include_those_who_pay_nothing_but_not_the_renewed_or_the_dead(
    app: Application, ids: dict[str, int]
) -> None:
    app.dues.enrol([ids["Anne"]], 2027)
    app.members.change_state(ChangeState(party_id=ids["Paul"], state=State.DECEASED, since=app.today))

    assert list_names(app, SheetAudience.TO_RENEW) == ["Léo", "Emma"]
    assert list_names(app, SheetAudience.EVERYBODY) == ["Léo", "Anne", "Emma"]
    assert SheetAudience.CHOSEN not in app.service(EnrolmentSheetService).draft(None, [ids["Paul"]]).members


def test_adult_is_asked_for_no_guardian_and_no_paper_of_minors(app: Application, ids: dict[str, int]) -> None:
    app.members.save_custom_field(SaveCustomField(name="Sortie", kind="yes_no", validity="season", audience="minors"))

    adult = read_sheet(app, ids["Anne"])
    assert "Responsable" not in adult
    assert "Sortie" not in adult
    assert "Sortie (pour les mineurs)" in read_pdf(print_sheets(app, SheetAudience.BLANK_PERSON))


def test_blank_sheet_of_a_club_without_classes_is_one_page(app: Application) -> None:
    create_club(app)
    content = print_sheets(app, SheetAudience.BLANK_PERSON)

    assert len(texts(content)) == 1
    assert "Couple (par famille) 65,00 €" in read_pdf(content)
    assert "Cours" not in read_pdf(content)


@pytest.mark.parametrize("class_count", [20, 60])
def test_many_classes_fit_one_sheet_and_each_member_starts_a_new_one(
    app: Application, ids: dict[str, int], class_count: int
) -> None:
    add_classes(app, class_count)
    content = print_sheets(app, SheetAudience.TO_RENEW)
    page_count = len(texts(content))
    fronts = read_front_pages(content, page_count)

    assert len(fronts) == 4
    assert arrange_two_sided(range(1, page_count + 1), fronts)[::2] == fronts
    assert read_pdf(content).count("mercredi 14 h") == 4 * class_count


def test_saved_batch_gives_a_blank_back_to_short_sheets_so_that_any_printer_keeps_members_apart(
    app: Application, ids: dict[str, int]
) -> None:
    service = app.service(EnrolmentSheetService)
    service.use_field(service.draft().offer.fields[0].id, SheetUse.BLANK)
    pages = texts(print_sheets(app, SheetAudience.TO_RENEW))

    assert ["Page 1 sur" in page for page in pages] == [True, False] * 4
    assert [page.strip() for page in pages[3::2]] == [""] * 3  # only the child needs a back


def test_organisations_get_their_own_questions_and_the_brackets(app: Application) -> None:
    dues_sample.prepare(app)
    dues_sample.save_scale(app)
    text = read_pdf(print_sheets(app, SheetAudience.BLANK_ORGANISATION))

    for expected in ("Raison sociale", "SIRET", "effectif 10–25", "notre logo"):
        assert expected in text
    for unexpected in ("naissance", "Responsable", "photos", "Espèces"):
        assert unexpected not in text


def test_renewal_email_encloses_and_mentions_the_readers_own_sheet(app: Application, ids: dict[str, int]) -> None:
    email = email_renewal(app, ids["Léo"])
    (sheet,) = email.files

    assert "fiche d’inscription jointe" in email.text
    assert sheet.name.endswith("Léo Garnier.pdf")
    assert "06 11 22 33 44" in read_pdf(sheet.content)


def test_guardians_details_do_not_go_to_a_mailbox_that_is_not_hers(app: Application, ids: dict[str, int]) -> None:
    child = add_person(app, "Zoé Blanc", born_on=date(2016, 1, 1), email="papa@example.org")
    app.members.set_guardian(child, NewGuardian(first_name="Inès", last_name="Noir", phone="06 55 55 55 55"))
    email = email_renewal(app, child)
    text = read_pdf(email.files[0].content)

    assert email.address == "papa@example.org"
    assert "Inès Noir" in text
    assert "06 55" not in text


def test_shared_due_prefills_no_sheet_for_a_child_of_the_other_home(app: Application, ids: dict[str, int]) -> None:
    couple = next(rate.id for rate in app.members.categories() if rate.name == "Couple")
    children = []
    for name, parent, street in (("Zoé", "Noir", "1 rue Haute"), ("Tom", "Gris", "2 rue Basse")):
        child = add_person(app, f"{name} Blanc", born_on=date(2016, 1, 1), category_id=couple, street=street)
        guardian = app.members.set_guardian(child, NewGuardian(last_name=parent, email=f"{parent}@example.org"))
        with app.store.write("Address") as unit:
            unit.get(Party, guardian).street = street
        children.append(child)
    app.members.group_into_household(children)

    sheets = [read_pdf(file.content) for file in email_renewal(app, children[0]).files]
    assert len(sheets) == 2
    assert ("rue Haute" in "".join(sheets)) != ("rue Basse" in "".join(sheets))


def test_each_envelope_holds_the_sheets_of_its_own_family(app: Application, ids: dict[str, int]) -> None:
    lucie = add_person(app, "Lucie Vasseur", born_on=date(1952, 1, 2))
    app.members.group_into_household([ids["Paul"], lucie])
    letters = app.dues_letters.prepare_renewals(2027, [ids["Anne"], ids["Paul"], lucie])
    on_paper = [replace(addressee, channel=Channel.PAPER) for addressee in letters.addressees]

    with_sheets = io.BytesIO()
    letters.write_pages(with_sheets, on_paper, ("sheet",))
    pages = texts(with_sheets.getvalue())
    owners = [next((year for year in ("1970", "1952", "1950") if year in page), "letter") for page in pages]
    assert owners == ["letter", "1970", "letter", "1952", "1950"]

    alone = io.BytesIO()
    letters.write_pages(alone, on_paper, ())
    assert "inscription" not in read_pdf(alone.getvalue())


def test_without_an_account_one_draft_has_the_prices_and_the_blank_sheet(app: Application, ids: dict[str, int]) -> None:
    (draft,) = app.outbox.drafts(queue_notice(app))
    email = app.outbox.draft_content(draft)
    everything = " ".join([email.subject, email.text, *(file.name + read_pdf(file.content) for file in email.files)])

    assert {message.address for message in draft.messages} == {"anne@example.org", "sophie@example.org"}
    assert "Piano" in email.text
    assert "160" in email.text
    assert "Date de naissance" in everything
    for personal in ("Léo", "Garnier", "Sophie", "Anne", "Petit", "Lilas", " X "):
        assert personal not in everything
    assert all(addressee.exclusion_reason for addressee in app.dues_letters.prepare_renewals(2027).addressees)


def test_group_draft_drops_who_has_renewed_and_is_withdrawn_after_a_price_changes(
    app: Application, ids: dict[str, int]
) -> None:
    (draft,) = app.outbox.drafts(queue_notice(app))
    app.dues.enrol([ids["Anne"]], 2027)
    rest = app.outbox.withdraw_stale_recipients(draft)
    assert [message.address for message in rest.messages] == ["sophie@example.org"]

    app.dues.start_season(StartSeason(year=2027, rates=CHOIR_RATES))
    assert app.outbox.withdraw_stale_recipients(rest) is None


@pytest.mark.parametrize("change", ["other class", "dropped class", "other rate"])
def test_queued_letter_is_withdrawn_when_a_price_on_its_sheet_changes(
    app: Application, ids: dict[str, int], change: str
) -> None:
    piano, singing = app.dues.activities(2027)
    drums = PricedActivity(name="Batterie", amount=Decimal(90))
    app.dues.start_season(StartSeason(year=2027, rates=CHOIR_RATES, activities=(piano, singing, drums)))
    piano, singing, drums = app.dues.activities(2027)
    letters = app.dues_letters.prepare_renewals(2027, [ids["Anne"]])
    mailing_id = queue_mailing(app, letters, {ids["Anne"]: (Channel.EMAIL,)}, enclosures=("sheet",))
    (draft,) = app.outbox.drafts(mailing_id)
    assert app.outbox.withdraw_stale_recipients(draft) is not None

    rates = CHOIR_RATES
    activities = [piano, singing, drums]
    if change == "other class":
        activities[0] = replace(piano, amount=Decimal(170))
    elif change == "dropped class":
        activities.remove(drums)
    else:
        rates = tuple(replace(rate, amount=Decimal(70)) if rate.name == "Couple" else rate for rate in rates)
    app.dues.start_season(StartSeason(year=2027, rates=rates, activities=tuple(activities)))

    assert app.outbox.withdraw_stale_recipients(draft) is None


def test_queued_letter_is_withdrawn_when_the_hours_on_its_sheet_change(app: Application, ids: dict[str, int]) -> None:
    letters = app.dues_letters.prepare_renewals(2027, [ids["Anne"]])
    mailing_id = queue_mailing(app, letters, {ids["Anne"]: (Channel.EMAIL,)}, enclosures=("sheet",))
    (draft,) = app.outbox.drafts(mailing_id)
    assert app.outbox.withdraw_stale_recipients(draft) is not None

    piano_id = app.dues.activities(2027)[0].activity_id
    app.service(ClassService).save_schedule(SaveSchedule(activity_id=piano_id, year=2027, slots=(Slot(weekday=5),)))

    assert app.outbox.withdraw_stale_recipients(draft) is None


def test_sheets_ask_for_two_sides_only_when_one_has_a_back(app: Application, ids: dict[str, int]) -> None:
    def write(audience: SheetAudience, *, is_saved: bool) -> bytes:
        draft = app.service(EnrolmentSheetService).draft(None, [ids["Anne"], ids["Paul"]])
        file = io.BytesIO()
        write_sheets(file, draft.offer, draft.members[audience], is_saved=is_saved)
        return file.getvalue()

    assert not asks_for_two_sides(write(SheetAudience.CHOSEN, is_saved=True))

    add_classes(app, 20)
    assert asks_for_two_sides(write(SheetAudience.TO_RENEW, is_saved=True))
    assert asks_for_two_sides(write(SheetAudience.TO_RENEW, is_saved=False))

    letters = app.dues_letters.prepare_renewals(2027)
    enclosing = io.BytesIO()
    letters.write_pages(enclosing, [replace(row, channel=Channel.PAPER) for row in letters.addressees], ("sheet",))
    assert not asks_for_two_sides(enclosing.getvalue())


def test_command_prints_blank_or_prefilled_sheets_and_refuses_an_unknown_field(
    run: Run, demo: Path, tmp_path: Path
) -> None:
    target = tmp_path / "fiches.pdf"
    command = ("--db", demo, "dues", "form", target)

    assert run(*command).code == 0
    assert "Merci de remplir" in read_pdf(target.read_bytes())
    assert run(*command, "--member", "0003").code == 0
    assert "Adhérent n° 0003" in read_pdf(target.read_bytes())
    assert "Pointure" in run(*command, "--prefill", "Pointure").err


def test_a_sheet_leaves_out_a_lone_free_rate_and_an_address_that_is_unknown(app: Application) -> None:
    create_club(app, (Rate(name="Adhésion", amount=Decimal(0)),))
    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(155))])
    offer = app.service(EnrolmentSheetService).draft().offer
    association = replace(offer.association, email="", street="", postcode="", city="")

    text = read_pdf(build_sheet_pdf(replace(offer, association=association), BLANK_PERSON))

    assert "155,00" in text
    assert "0,00" not in text
    assert "autorisation, adressez-vous à l’un de ses responsables." in text


def test_the_own_text_is_on_the_blank_sheet_until_it_is_undone(app: Application) -> None:
    create_school(app)
    app.service(EnrolmentSheetService).save_own_text("Les cours reprennent le 12 septembre.")
    assert "Les cours reprennent" in read_pdf(print_sheets(app, SheetAudience.BLANK_PERSON))

    app.undo()
    assert "À savoir" not in read_pdf(print_sheets(app, SheetAudience.BLANK_PERSON))
