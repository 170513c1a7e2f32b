"""The extraordinary assembly of a federation fails, and meets again with a reduced quorum."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest
from pytestqt.qtbot import QtBot

from secretariat.features.association.commands import CreateAssociation
from secretariat.features.meetings.routes import MeetingStep
from secretariat.features.meetings.ui.meeting_forms import SecondMeetingDialog
from tests.helpers.statutes import require_approval_of_minutes
from tests.helpers.ui.assembly_driver import AssemblyDriver, find_missing_facts, open_assembly_driver
from tests.helpers.ui.signing_steps import dialog, visible_text
from tests.helpers.ui.simulated_user import SimulatedUser

PEOPLE = ("Madame Odile", "Monsieur Marc", "Madame Sonia", "Monsieur Denis", "Madame Agnès")
NAMES = ("Bastide", "Carrel", "Duval", "Estève", "Fabre")
TOWNS = (
    "Albi", "Brens", "Cordes", "Dourgne", "Escoussens", "Fiac", "Gaillac", "Hautpoul", "Itzac", "Jonquières", "Lautrec",
    "Mazamet", "Noailles", "Orban", "Penne", "Rabastens", "Sorèze", "Técou", "Vabre", "Viane", "Lisle", "Murat",
    "Nages", "Roquecourbe", "Salvagnac",
)  # fmt: skip
STATUTES = """
convener | 14 | le conseil d’administration
notice | 14 | 15 jours
voters | 6 | tous les membres
voters.legal_persons | 6 | vote par son représentant
quorum | 15 | le quart au moins ; membres ; présents ou représentés
second | 15 | sans délai fixé ; quel que soit le nombre de présents
second.extraordinary_second | 19 | au moins 15 jours plus tard ; avec le tiers des membres
holder | 16 | un autre membre
holder.carried | 16 | reste valable
cap | 16 | 2 pouvoirs
extraordinary_quorum | 18 | les deux tiers au moins ; membres ; présents ou représentés
change | 20 | la majorité des deux tiers ; suffrages exprimés ; en assemblée extraordinaire
"""
FIRST_CALL = (
    "Sur première convocation",
    "À l’article 3, le siège est fixé à Castres.",
    "Il faut réunir deux tiers des membres inscrits, présents ou représentés (art. 18 des statuts), soit 17 sur 25."
    " Sinon, une seconde assemblée aura lieu au moins quinze jours plus tard sur le même ordre du jour, avec un quorum"
    " réduit à un tiers (art. 19).",
    "Il faut deux tiers au moins des suffrages exprimés (art. 20 des statuts).",
)
SECOND_CALL = (
    "Sur seconde convocation, faute de quorum le 25 mars 2027",
    "le jeudi 15 avril 2027 à 18 h 30 (lieu : Salle Jaurès, Albi).",
    "À l’article 3, le siège est fixé à Castres.",
    "Il faut réunir un tiers des membres inscrits, présents ou représentés (art. 19 des statuts), soit 9 sur 25.",
)
FAILURE = (
    "Le 25 mars 2027 à 19 h,",
    "en assemblée générale extraordinaire.",
    "Convocation du conseil d’administration envoyée le 1er mars 2027 par e-mail.",
    "13 membres présents, 3 représentés et 9 absents.",  # 25 - 13 - 3 = 9
    "Le quorum est fixé aux deux tiers au moins des membres (art. 18)."
    " Le quorum n’étant pas atteint (16 présents ou représentés sur 25,"
    " pour 17 requis), l’assemblée ne peut pas valablement délibérer. Une seconde assemblée sera convoquée sur le"
    " même ordre du jour.",
    "La séance est levée à 19 h.",
)
MINUTES = (
    "Le 15 avril 2027 à 18 h 35,",
    "La séance est présidée par Mme Odile Bastide. M. Marc Bastide assure le secrétariat de séance.",
    "Le quorum n’a pas été atteint à la première réunion, le 25 mars 2027.",
    "Seconde convocation du conseil d’administration envoyée le 26 mars 2027 par e-mail.",
    "10 membres présents, 3 représentés et 12 absents.",  # 25 - 10 - 3 = 12
    "Le quorum est atteint : 13 présents ou représentés sur 25, pour 9 requis."
    " Il est fixé au tiers au moins des membres (art. 19).",
    "Les résolutions sont votées à main levée."
    " Majorité requise : deux tiers au moins des suffrages exprimés (art. 20).",
    "À l’article 3, le siège est fixé à Castres.",
    "Résolution adoptée par 8 voix pour, 4 contre et une abstention.",
    "Chorale Jonquières (Mme Agnès Carrel) quitte la séance à 19 h 05 et n’a pas pris part au vote.",
    "Le mandat est porté à six ans. Le quorum reste atteint : 12 présents ou représentés sur 25, pour 9 requis.",
    "Résolution rejetée : 7 voix pour, 4 contre et une abstention. La majorité requise n’est"
    " pas atteinte : il fallait 8 voix pour.",
    "La séance est levée à 19 h 30.",
)


@pytest.fixture
def office(home: Path, qtbot: QtBot, user: SimulatedUser) -> Iterator[AssemblyDriver]:
    named = CreateAssociation(name="Chœurs du Tarn", street="2, rue Mariès", postcode="81000", city="Albi")
    yield from open_assembly_driver(named, home, qtbot, user)


def test_an_assembly_without_its_quorum_meets_again_with_a_reduced_one(
    office: AssemblyDriver, user: SimulatedUser
) -> None:
    office.admit(*(f"{PEOPLE[at % 5]} {NAMES[at // 5]}, Chorale {town}" for at, town in enumerate(TOWNS)))
    office.enter_statutes(STATUTES)
    require_approval_of_minutes(office.app)
    office.make_meeting(
        is_usual=False,
        kind="Assemblée générale extraordinaire",
        held_on="25/03/2027",
        starts="18:30",
        room="Salle Jaurès",
        city="Albi",
    )
    office.add_item("Modification des statuts", details="À l’article 3, le siège est fixé à Castres.")
    office.add_item("Modification de l’article 9 des statuts", details="Le mandat est porté à six ans.")
    assert find_missing_facts(office.convene(), *FIRST_CALL) == []
    office.advance_to(9, 0, date(2027, 3, 20))
    office.enter_proxies({20: 1, 21: 1, 22: 2})

    # Two thirds of 25 are 16.67: it takes 17. Thirteen came, with three pouvoirs: 16.
    office.advance_to(18, 20, date(2027, 3, 25))
    office.go_to_sitting()
    office.arrive(range(1, 14))
    assert not office.live_meeting.opening.open.isEnabled()
    office.advance_to(19, 0)
    office.open_sitting("Odile Bastide", "Marc Bastide")
    user.press("Return")
    again = dialog(SecondMeetingDialog)
    assert "à partir du samedi 10 avril 2027 (art. 19)" in visible_text(again)  # 15 clear days: 26 March to 9 April
    office.fill(again.form, held_on="15/04/2027")
    office.click(again.call)
    first = office.meeting
    office.use_displayed_meeting()
    second = office.meeting
    office.advance_to(9, 0, date(2027, 3, 26))
    assert find_missing_facts(office.convene(), *SECOND_CALL) == []
    office.meeting = first
    office.go(MeetingStep.MINUTES)
    office.finish()

    # A third of 25 is 8.33: it takes 9. The pouvoirs hold: five and three make 8, the sixth makes 9.
    office.meeting = second
    office.advance_to(18, 20, date(2027, 4, 15))
    office.go_to_sitting()
    office.arrive(range(1, 6))
    assert not office.live_meeting.opening.open.isEnabled()
    office.arrive([6])
    assert office.live_meeting.opening.open.isEnabled()
    office.arrive(range(7, 11))
    office.advance_to(18, 35)
    office.open_sitting("Odile Bastide", "Marc Bastide")
    # 10 + 3 = 13 votes, one abstention: 12 are cast, of which two thirds are 8. Just enough.
    office.advance_to(18, 55)
    office.vote("c4 a1 pr")
    office.advance_to(19, 5)
    office.leave(10)
    # 12 votes, one abstention: two thirds of 11 are 7.33, it takes 8; there are 12 - 4 - 1 = 7.
    office.advance_to(19, 20)
    office.vote("c4 a1 pr")
    office.advance_to(19, 30)
    user.press("F9")
    office.finish()

    office.advance_to(9, 0, date(2027, 6, 1))
    office.make_meeting(is_usual=True, held_on="24/06/2027")
    office.advance_to(9, 0, date(2027, 6, 25))
    office.meeting = first
    assert find_missing_facts(office.read_archive(), *FAILURE) == []  # nothing was decided, so nothing is to approve
    office.meeting = second
    office.note_approval()
    assert find_missing_facts(office.read_archive(), *MINUTES) == []
    assert office.app.minute_book.approval(second).approved_on == date(2027, 6, 24)
