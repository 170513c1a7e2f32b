"""Test the minutes that are generated from a meeting's record: their sentences, order and missing content."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import set_language
from secretariat.features.association.commands import UpdateAssociation
from secretariat.features.association.models import StatuteParameter
from secretariat.features.association.rules import Territory
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMinutes
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting, TakeNote
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.voting.commands import RecordCounts
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.members.rules.name_parsing import build_name_sort_key
from tests.helpers.meetings import generate_minutes
from tests.helpers.services.board_sample import at, check_in_all_and_open, prepare_board
from tests.helpers.services.meetings_sample import build_assembly, prepare
from tests.helpers.services.minutes_generation import flat, held


def test_minutes_of_a_board_meeting_report_its_facts_in_order(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    text = flat(generate_minutes(app, meeting))
    expected = (
        "Le 17 juin 2027 à 15 h, les membres du conseil d’administration de "
        "l’association Arvenne Numérique, dont le siège est 8, place des Ateliers, 63000 Clermont-Ferrand, se sont "
        "réunis. La réunion s’est tenue au siège.",
        "La séance est présidée par Mme Alix Renard.",
        "**Présents** (17) :",
        "**Invité** (1) : Zoé Tanguy (expert-comptable)",
        "Le quorum est atteint : 17 présents ou représentés sur 17, pour 9 requis."
        " Il est fixé à la moitié au moins des membres (art. 9).",
        "**Première résolution",
        "Résolution **adoptée** à l’unanimité (17 voix).",
        "[15 h 20] M. Hugo Delmas quitte la séance à 15 h 20 et n’a pas pris part au vote.",
        "**Deuxième résolution : Budget",
        "Le quorum reste atteint : 16 présents ou représentés sur 17, pour 9 requis.",
        "Résolution **adoptée** par 15 voix pour et une contre.",
        "M. Karim Khelifi quitte la séance à 15 h 48 et donne pouvoir à Mme Léa Guérin.",
        "Résolution **adoptée** par 14 voix pour et 2 contre.",
        "Mme Léa Guérin quitte la séance à 16 h 10 et n’a pas pris part au vote ; le pouvoir de M. Karim Khelifi "
        "n’est plus valable.",
        "M. Karim Khelifi revient en séance à 16 h 20.",
        "Le trésorier présente le budget.",
        "[16 h 30] **Cinquième résolution : Calendrier",
        "| 2027-CA-06-01 | Envoyer le barème | Léa Guérin | |",
        "La séance est levée à 17 h.",
    )

    at_character = 0
    for phrase in expected:
        position = text.find(phrase, at_character)
        assert position >= 0, f"{phrase}\n\n{text[at_character:]}"
        at_character = position


def test_generating_minutes_leaves_the_typed_text_and_the_history_unchanged(
    app: Application, clock: FixedClock
) -> None:
    meeting = held(app, clock)
    app.meetings.save_minutes(SaveMinutes(meeting_id=meeting, body="Tapé à la main."))
    before = app.undo_log.next_undo()

    assert generate_minutes(app, meeting) == generate_minutes(app, meeting)
    assert app.meetings.minutes(meeting).body == "Tapé à la main."
    assert app.undo_log.next_undo() == before


def test_minutes_are_unchanged_by_a_later_change_of_the_quorum_rule(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    before = generate_minutes(app, meeting)
    with app.store.write("A change of statutes") as unit:
        for row in unit.session.query(StatuteParameter):
            if row.name == "quorum":
                row.value = "3/4"
    assert generate_minutes(app, meeting) == before


def test_minutes_of_an_assembly_give_typed_attendance_as_figures(app: Application) -> None:
    sample = prepare(app)
    for name, presence, holder in (
        ("Abeille", AttendanceStatus.PRESENT, ""),
        ("Tramontane", AttendanceStatus.REPRESENTED, "Abeille"),
        ("Doyenne", AttendanceStatus.EXCUSED, ""),
    ):
        app.meetings.record_presence(
            RecordPresence(
                meeting_id=sample.meeting_id,
                party_id=sample.members[name],
                presence=presence,
                holder_id=sample.members.get(holder),
            )
        )
    app.meetings.save_minutes(
        SaveMinutes(meeting_id=sample.meeting_id, body="", chaired_by="Claire Aubert", secretary="Karim Khelifi")
    )

    text = flat(generate_minutes(app, sample.meeting_id))
    for phrase in (
        "se sont réunis en assemblée générale ordinaire. La réunion",
        "La réunion s’est tenue à l’amphi Cassin, 2, allée des Tilleuls, Clermont-Ferrand et en visioconférence",
        "La séance est présidée par Mme Claire Aubert. M. Karim Khelifi assure le secrétariat de séance.",
        "un membre présent, un représenté, un excusé et 2 absents.",
        "2. Comptes 2026 et quitus",
    ):
        assert phrase in text, f"{phrase}\n\n{text}"


def test_missing_content_follows_the_saved_minutes(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    lacking = {message for message, _values in app.minutes.missing_content(meeting)}
    assert {"who kept the minutes", "how the convocation was sent"} <= lacking
    assert lacking.isdisjoint({"the hour of the closing", "the text of the minutes"})  # from the live meeting

    body = generate_minutes(app, meeting)
    app.meetings.save_minutes(SaveMinutes(meeting_id=meeting, body=body, secretary="Inès Carlier"))
    still_lacking = {message for message, _values in app.minutes.missing_content(meeting)}
    assert not any(message.startswith("in the text") for message in still_lacking)
    assert still_lacking.isdisjoint({"who kept the minutes", "the text of the minutes", "the hour of the closing"})


@pytest.mark.parametrize("language", ["fr", "en"])
def test_minutes_are_in_french_whatever_the_language_of_the_screens(
    app: Application, clock: FixedClock, language: str
) -> None:
    meeting = held(app, clock)
    set_language(language)
    try:
        text = generate_minutes(app, meeting)
    finally:
        set_language("fr")
    assert "Résolution **adoptée**" in text
    assert "{" not in text


def test_minutes_report_an_item_added_after_the_convocations(app: Application) -> None:
    sample = prepare(app)
    app.meetings.convene(sample.meeting_id)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=sample.meeting_id, title="Point tardif"))
    assert "Ce point a été ajouté à l’ordre du jour après l’envoi" in generate_minutes(app, sample.meeting_id)


def test_switch_between_room_and_video_is_reported_without_repeating_the_quorum(
    app: Application, clock: FixedClock
) -> None:
    meeting, people = prepare_board(app)
    check_in_all_and_open(app, clock, meeting, people)
    before = app.live_meeting.snapshot(meeting).quorum

    clock.instant = at(15, 20)
    app.live_meeting.check_in(
        MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"], mode=ParticipationMode.REMOTE)
    )
    after = app.live_meeting.snapshot(meeting).quorum
    assert after.counted == before.counted
    assert (before.remote, after.remote) == (0, 1)

    clock.instant = at(16, 5)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"], mode=ParticipationMode.ROOM))

    clock.instant = at(17, 0)
    app.live_meeting.close_meeting(meeting)
    text = flat(generate_minutes(app, meeting))
    assert "M. Hugo Delmas quitte la salle et poursuit la séance à distance à 15 h 20." in text
    assert "M. Hugo Delmas, jusque-là à distance, rejoint la salle à 16 h 05." in text
    assert "Le quorum reste" not in text


def test_presenter_is_named_only_once_checked_in(app: Application, clock: FixedClock) -> None:
    """Regression: the agenda said « Trésorier », and the minutes named the treasurer although he never came."""
    sample = prepare(app)
    meeting = sample.meeting_id
    bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))
    karim = next(choice for choice in app.committees.person_choices() if choice.name == "Karim Khelifi")
    app.committees.save_mandate(
        SaveMandate(
            body_id=bureau,
            person_id=karim.person_id,
            organisation_id=karim.organisation_id,
            function=MandateFunction.TREASURER,
            starts_on=date(2026, 1, 1),
        )
    )
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Trésorerie", presenter="Trésorier"))
    clock.instant = at(18, 30)

    def presenter() -> str:
        return next(item.presenter for item in app.minutes.facts(meeting).items if item.title == "Trésorerie")

    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=sample.members["Abeille"]))
    assert presenter() == "le trésorier"
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=karim.organisation_id))
    assert presenter().endswith("Karim Khelifi")


def test_minutes_of_a_video_only_assembly_mention_no_room_or_show_of_hands(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    meeting = sample.meeting_id
    members = sample.members
    app.association.update_association(
        UpdateAssociation(
            version=1,
            territory=Territory.METROPOLE,
            name="Association des clubs d’Arvenne",
            street="",
            postcode="92300",
            city="Levallois-Perret",
        )
    )
    app.meetings.save_meeting(
        build_assembly(
            meeting_id=meeting, room="", street="", postcode="", city="", video_link="https://v.example.org/ag"
        )
    )
    item = app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=meeting, title="Budget prévisionnel", presenter="Secrétaire")
    )

    clock.instant = at(18, 30)
    for name in ("Abeille", "Tramontane"):
        app.live_meeting.check_in(
            MeetingCheckIn(meeting_id=meeting, party_id=members[name], mode=ParticipationMode.REMOTE)
        )
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting, chaired_by="Claire Aubert"))

    app.voting.create_resolutions_from_agenda(meeting)
    budget = next(row.id for row in app.voting.resolutions(meeting) if row.agenda_item_id == item)
    app.voting.open_vote(budget)
    app.voting.record_counts(RecordCounts(resolution_id=budget, counts=(GroupTally(tally=VoteTally(for_count=2)),)))
    app.voting.proclaim(budget, explanation="le budget découle du bilan financier")
    clock.instant = at(19, 0)
    app.live_meeting.take_note(TakeNote(meeting_id=meeting, text="Le budget est commenté."))
    app.live_meeting.close_meeting(meeting)

    text = flat(generate_minutes(app, meeting))
    assert "l’Association des clubs d’Arvenne, dont le siège est à Levallois-Perret," in text
    assert "2 membres présents à distance" in text
    assert "en salle" not in text
    assert "Vote à distance" in text
    assert "main levée" not in text
    assert "Rapporteur : le secrétaire." in text
    assert "(2 voix). Le budget découle du bilan financier." in text
    assert text.index("Budget prévisionnel Rapporteur") < text.index("Le budget est commenté.")


def test_name_sort_key_orders_by_family_name_ignoring_civility_and_accents() -> None:
    people = ("Étienne Abel", "Anne Zola", "Marc Élan")
    typed = ("M. Marc Élan", "Mme Anne Abel", "M. Étienne Zola", "Mme Zoé Brun")
    assert sorted(typed, key=build_name_sort_key) == [
        "Mme Anne Abel",
        "Mme Zoé Brun",
        "M. Marc Élan",
        "M. Étienne Zola",
    ]
    assert sorted(people, key=build_name_sort_key) == ["Étienne Abel", "Marc Élan", "Anne Zola"]


def test_proxy_holders_and_connections_are_sorted_by_name(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    meeting = sample.meeting_id
    members = sample.members
    for giver, holder in (("Perdue", "Tramontane"), ("Doyenne", "Abeille")):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=members[giver], holder_id=members[holder]))

    clock.instant = at(18, 30)
    for name in ("Tramontane", "Abeille"):
        app.live_meeting.check_in(
            MeetingCheckIn(meeting_id=meeting, party_id=members[name], mode=ParticipationMode.REMOTE)
        )
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting, chaired_by="Claire Aubert"))

    holders = [flat(proxies.holder.text) for proxies in app.minutes.facts(meeting).attendance.held_proxies]
    assert holders == ["Abeille Data (Mme Claire Aubert)", "Tramontane (M. Karim Khelifi)"]
    assert [line[0] for line in app.minutes.attendance_sheet(meeting).connections] == ["Abeille Data", "Tramontane"]


def test_minutes_omit_the_registered_office_when_there_is_no_address(app: Application) -> None:
    meeting = prepare(app).meeting_id
    app.association.update_association(
        UpdateAssociation(version=1, territory=Territory.METROPOLE, name="Encrier", street="", postcode="", city="")
    )
    assert "l’association Encrier se sont réunis" in flat(generate_minutes(app, meeting))
