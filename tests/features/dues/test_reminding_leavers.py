"""Test that what a former member still owes is reminded, without a word of striking off."""

from dataclasses import replace
from datetime import date

import pytest

from secretariat.application import Application
from secretariat.features.association.models import CustomisedTemplate
from secretariat.features.dues.documents.reminder_letters import StrikingOffError
from secretariat.features.dues.rules.reminder_schedule import REMINDER, ReminderHoldReason
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from secretariat.pdf.letter_content import LetterParagraphs
from tests.helpers.backdating import on_day
from tests.helpers.departures import record_departure
from tests.helpers.due_shares import LicenceClub
from tests.helpers.dues_status import reason_text
from tests.helpers.services.dues_letters_sample import (
    addressee,
    create_debtors,
    read_letter_texts,
    record_sent_letter,
)
from tests.helpers.services.other_debts import add_sale


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    party_ids = create_debtors(app)
    record_departure(app, party_ids["Yann"], writes_off=False)
    return party_ids


def test_a_debt_kept_at_a_departure_is_reminded_by_default(app: Application, members: dict[str, int]) -> None:
    letters = app.dues_letters.prepare_reminders()

    assert addressee(letters, members["Yann"]).exclusion_reason is None
    assert members["Yann"] in {row.id for row in app.dues.debts_detail().list_debtors_to_remind(is_notice=False)}
    for text in read_letter_texts(letters, members["Yann"]):
        assert "Il reste 120,00 €" in text
        assert "cher adhérent" not in text


def test_a_clubs_leaver_can_be_reminded_from_the_list_of_the_season(app: Application) -> None:
    club = LicenceClub(app)
    with on_day(app, date(2026, 9, 5)):
        bea = club.add("Bea Noel", "Jazz", email="bea@example.org")
    record_departure(app, bea, writes_off=False)

    for day in (app.today, date(2027, 10, 1)):
        with on_day(app, day):
            assert [row.id for row in app.dues.season_list().rows if row.can_be_reminded] == [bea]
            assert addressee(app.dues_letters.prepare_reminders([bea]), bea).exclusion_reason is None


def test_a_leavers_surname_is_not_taken_for_a_threat(app: Application) -> None:
    club = LicenceClub(app, is_per_household=False)
    with on_day(app, date(2026, 9, 5)):
        lou = club.add("Lou Radier", "Jazz", email="lou@example.org")
        mia = club.add("Mia Radier", "Jazz", housemate_id=lou)
    record_departure(app, lou, mia, writes_off=False)

    letters = app.dues_letters.prepare_reminders()
    joint = replace(addressee(letters, lou), joint_ids=(lou, mia))
    parts = letters.build_letter(joint, by_email=True).parts

    assert any("Radier" in text for part in parts if isinstance(part, LetterParagraphs) for text in part.texts)


@pytest.mark.parametrize(("name", "state"), [("Awa", State.DECEASED), ("Nuage", State.DISSOLVED)])
def test_nothing_is_reminded_after_a_death_or_a_dissolution(
    app: Application, members: dict[str, int], name: str, state: State
) -> None:
    party_id = members[name]
    add_sale(app, "Livre", 30, party_id=party_id)
    app.members.change_state(ChangeState(party_id=party_id, state=state, since=app.today))

    holds = [row.held and row.held.hold for row in app.dues.debts_detail().all_rows if row.party_id == party_id]
    assert holds == [ReminderHoldReason.LEFT] * 2
    for letters in (app.dues_letters.prepare_reminders(), app.dues_letters.prepare_payment_reminders()):
        assert addressee(letters, party_id).exclusion_reason is not None


def test_a_formal_notice_threatens_only_members_with_striking_off(app: Application, members: dict[str, int]) -> None:
    for month in (3, 4, 5):
        record_sent_letter(app, members["Yann"], date(2027, month, 2))
    letters = app.dues_letters.prepare_formal_notices()

    assert addressee(letters, members["Yann"]).exclusion_reason is None
    text, _email = read_letter_texts(letters, members["Yann"])
    assert "nous vous mettons en demeure de régler la somme de 120,00 €" in text
    assert "radiation" not in text
    assert "votre radiation" in read_letter_texts(letters, members["Awa"])[0]


def test_a_text_of_ones_own_that_speaks_of_striking_off_goes_to_no_leaver(
    app: Application, members: dict[str, int]
) -> None:
    with app.store.write("Template") as unit:
        unit.add(CustomisedTemplate(name=REMINDER, body="Payez {{ owed }}, ou vous serez radié{{ e }}."))
    letters = app.dues_letters.prepare_reminders()
    yann = addressee(letters, members["Yann"])

    assert reason_text(yann.exclusion_reason) == "a quitté l’association, et votre texte parle de radiation"
    assert addressee(letters, members["Awa"]).exclusion_reason is None
    with pytest.raises(StrikingOffError):
        letters.build_letter(yann, by_email=True)
