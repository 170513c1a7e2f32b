"""Test a new association's first assembly, held entirely by video, which elects nine people together."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest
from pytestqt.qtbot import QtBot

from secretariat.features.association.commands import CreateAssociation
from secretariat.features.meetings.routes import MeetingStep
from tests.helpers.proofreading import find_missing_facts
from tests.helpers.statutes import require_approval_of_minutes
from tests.helpers.ui.assembly_driver import AssemblyDriver, open_assembly_driver
from tests.helpers.ui.minutes_editor_steps import scroll_to_text, submit_fact_dialog, write_below
from tests.helpers.ui.simulated_user import SimulatedUser

MEMBERS = (
    "Madame Léa Roux",
    "Monsieur Hugo Perrin",
    "Madame Inès Garnier",
    "Monsieur Noé Blanchard",
    "Madame Zoé Marchal",
    "Monsieur Élie Tessier",
    "Madame Maud Colin",
    "Monsieur Yanis Ferrand",
    "Madame Alice Vidal",
    "Monsieur Paul Joubert",
    "Madame Nina Sabatier",
    "Monsieur Tom Delorme",
    "Madame Eva Lacombe",
    "Monsieur Sami Khelif",
    "Madame Rose Aubry",
    "Monsieur Luc Weber",
    "Madame Anna Quentin",
)
STATUTES = """
ordinary | 9 | convening_organ=bureau
ordinary | 9 | notice_days=15 ; notice_months=0
ordinary | 10 | quorum=1/2 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
ordinary | 10 | quorum_counts_represented=True ; quorum_counts_advance=False
ordinary | 10 | remote_allowed=True ; quorum_counts_remote=True
ordinary | 11 | proxies_allowed=True ; proxies_members_only=True
ordinary | 11 | max_proxies=1
ordinary | 12 | majority=None ; majority_is_strict=True
board | 13 | has_board=True ; min_seats=3 ; seats=9 ; term_months=24 ; lots=None
"""
CONVOCATION = (
    "qui se tiendra le samedi 20 mars 2027 à 10 h, à distance par visioconférence (lien ci-après).",
    "Quorum. Il faut réunir la moitié des membres inscrits, présents ou représentés (art. 10 des statuts),"
    " soit 9 sur 17.",
    "Majorité. Une résolution est adoptée si elle obtient plus de voix pour que de voix contre (art. 12 des statuts).",
    "Une personne peut détenir un pouvoir au plus (art. 11).",
    "https://visio.example.org/ag",
)
MINUTES = (
    "Le 20 mars 2027 à 10 h, les membres de l’association Les Cahiers ouverts,"
    " dont le siège est 4, rue des Lices, 49100 Angers, se sont réunis en assemblée générale ordinaire.",
    "La réunion s’est tenue à distance, par visioconférence.",
    "La séance est présidée par Mme Léa Roux. M. Hugo Perrin assure le secrétariat de séance.",
    "Convocation du bureau envoyée le 1er mars 2027 par e-mail.",
    "11 membres présents à distance et 2 représentés.",
    "Le quorum est atteint : 13 présents ou représentés sur 17, pour 9 requis."
    " Il est fixé à la moitié au moins des membres (art. 10).",
    "Après le vote « Rapport moral », M. Tom Delorme rejoint la séance.",
    "Trois cours sont en ligne.",
    "Résolution. Le rapport moral est approuvé.",
    "Résolution adoptée par 10 voix pour, une contre et 2 abstentions.",
    "Le quorum est atteint : 14 présents ou représentés sur 17, pour 9 requis.",
    "L’assemblée élit au conseil d’administration : • M. Noé Blanchard • Mme Maud Colin • M. Yanis Ferrand"
    " • Mme Inès Garnier • Mme Zoé Marchal • M. Hugo Perrin • Mme Léa Roux • M. Élie Tessier • Mme Alice Vidal",
    "Vote sur toute la liste : 12 voix pour, une contre et une abstention.",
    "Présidente de séance",
)


@pytest.fixture
def driver(home: Path, qtbot: QtBot, user: SimulatedUser) -> Iterator[AssemblyDriver]:
    association = CreateAssociation(
        name="Les Cahiers ouverts", street="4, rue des Lices", postcode="49100", city="Angers"
    )
    yield from open_assembly_driver(association, home, qtbot, user)


def test_nine_people_are_elected_together_by_video(driver: AssemblyDriver, user: SimulatedUser) -> None:
    driver.admit(*MEMBERS)
    driver.enter_statutes(STATUTES)
    require_approval_of_minutes(driver.app)
    driver.make_meeting(is_usual=False, held_on="20/03/2027", starts="10h", video_link="https://visio.example.org/ag")
    driver.add_item("Rapport moral", details="Le rapport moral est approuvé.")
    driver.add_item("Élection du conseil")
    assert find_missing_facts(driver.convene(), *CONVOCATION) == []
    driver.advance_to(9, 0, date(2027, 3, 15))
    driver.enter_proxies({13: 1, 14: 2})

    # Half of 17 is 8.5, so 9 are needed. Six on video and two proxies make 8, and the seventh makes 9.
    driver.advance_to(9, 55, date(2027, 3, 20))
    assert "pas atteint" in driver.arrive(range(1, 7), is_by_video=True)
    assert "est atteint : 9 sur 17" in driver.arrive([7], is_by_video=True)
    driver.arrive(range(8, 12), is_by_video=True)
    driver.open_minutes("Léa Roux", "Hugo Perrin")
    write_below(driver.page.minutes, user, "1. Rapport moral", "Trois cours sont en ligne.")

    # 11 + 2 = 13 votes, and the latecomer makes 14.
    driver.enter_result(1, for_0=10, against_0=1, abstention_0=2)
    driver.arrive([12], is_by_video=True)

    # Nobody had declared: the nine are named on the spot.
    people = {f"person_{line}": member.partition(" ")[2] for line, member in enumerate(MEMBERS[:9])}
    driver.go(MeetingStep.MINUTES)
    scroll_to_text(driver.page.minutes, "2. Élection du conseil")
    driver.click(driver.page.minutes.election)
    submit_fact_dialog(user.wait, **people, for_count=12, against_count=1, abstention_count=1)

    driver.advance_to(9, 0, date(2027, 3, 23))
    driver.finish()
    (election,) = driver.app.voting.elections(driver.meeting)
    assert election.ends_on == date(2029, 3, 20)

    # A year later the usual agenda begins with these minutes, and its vote approves them.
    first = driver.meeting
    driver.advance_to(9, 0, date(2028, 3, 1))
    driver.make_meeting(is_usual=True, held_on="18/03/2028", starts="18:30", video_link="https://visio.example.org/ag")
    assert "1. Approbation du procès-verbal de l’assemblée générale ordinaire du 20 mars 2027" in driver.convene()
    driver.advance_to(18, 30, date(2028, 3, 18))
    driver.arrive(range(1, 10), is_by_video=True)
    driver.open_minutes("Léa Roux", "Hugo Perrin")
    driver.enter_result(1, for_0=9)

    driver.meeting = first
    assert find_missing_facts(driver.read_archive(), *MINUTES) == []
    approval = driver.app.minute_book.approval(first)
    assert (approval.documents[0].signed_on, approval.approved_on) == (date(2027, 3, 23), date(2028, 3, 18))
