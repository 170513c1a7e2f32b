"""Test that the sittings and drafts of 1.2.0 come to the page with their text and their figures.

Ten companies hold the same assembly five times. Four are there at the opening with two proxies, one of them blank.
They vote on the accounts by secret ballot before the first item. A fifth arrives, and two have voted online. One
leaves with a proxy, another proxy is handed on and a third is brought in. After a roll call on an amended text, the
chair changes. An election takes two rounds, somebody steps out during a slate, and the last resolution is not reached.

See docs/design/meetings.md#minutes.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.attendance_at_vote import load_attendance_at_vote
from secretariat.features.meetings.queries.vote_order import load_vote_titles
from secretariat.features.meetings.rules.states import MeetingState, MinutesKind
from secretariat.features.meetings.rules.vote_keys import split_vote_key
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.service.decisions import decide_votes_again
from tests.helpers.minutes_of_1_2_0 import READ_AT, read_papers
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.paper_assembly import read_word_copy
from tests.helpers.version_1_2_0 import load_minute_book_papers, restore_dump, unpack_file

pytestmark = pytest.mark.upgrade

FINISHED = 1
DRAFT = 2
UNDER_CORRECTION = 3
IN_A_VOTE = 4  # still open, during the roll call
IN_A_ROUND = 5  # still open, with the second round typed
FINISHED_NOTES = 6
DRAFT_NOTES = 7
CLUSTER_ASSEMBLY = 8  # in the demonstration

# (present, represented) at each vote, in the order in which they were held.
VOTERS = [
    ("Comptes 2025", 4, 2),
    ("Rapport moral", 5, 2),
    ("Cotisation", 4, 4),
    ("Élection du comité", 4, 4),
    ("Élection du jury", 3, 3),
]
RESULTS = (
    "Résolution **adoptée** par 4 voix pour et une contre. Un bulletin n’a pas été rendu. Vote à bulletin secret.",
    "Résolution **rejetée** : 4 voix pour et 5 contre.",
    "Résolution **adoptée** par 6 voix pour et 2 contre.",
    "Texte présenté : « La cotisation passe à 50 euros. »",
    "Contre : Cartonnage Océan, Fonderie Quillan.",
    "Le scrutin est secret.",
    "| Lucie Vannier | 7 | élu(e) |",
    "| Omar Sablier | 4 | élu(e) |",
    "Inès Dortignac et Paul Rol, par 7 voix pour et une abstention.",
    "Cette résolution n’est pas mise aux voix.",
)


@contextmanager
def opened(target: Path | str) -> Iterator[Application]:
    app = Application(Store.open(target, clock=FixedClock(READ_AT), workstation="seat-1"))
    try:
        yield app
    finally:
        app.close_without_backup()


@pytest.fixture
def upgraded(tmp_path: Path) -> Iterator[Application]:
    with opened(unpack_file("sittings", tmp_path)) as app:
        yield app


def read_page(app: Application, meeting_id: int) -> str:
    return flat(app.minutes.page(meeting_id).printed_text)


def count_voters(app: Application, meeting_id: int) -> list[tuple[str, int, int]]:
    counts = []
    with app.store.read() as unit:
        for key, title in load_vote_titles(unit.session, meeting_id).items():
            snapshot = load_attendance_at_vote(unit.session, unit.get(Meeting, meeting_id), key)
            counts.append((title, len(snapshot.present), len(snapshot.represented)))
    return counts


def decide_again(app: Application, meeting_id: int) -> list[str]:
    with app.store.write("Votes") as unit:
        decide_votes_again(unit, unit.get(Meeting, meeting_id))
        return list(unit.notices)


def find_keys(app: Application, meeting_id: int) -> dict[str, str]:
    return {block.title: key for key, block in app.minutes.page(meeting_id).blocks.items()}


def assert_in_order(text: str, *passages: str) -> None:
    for passage in passages:
        assert passage in text
        text = text.partition(passage)[2]


def test_finished_minutes_verify_and_keep_their_papers_and_their_quorum(upgraded: Application) -> None:
    assert upgraded.minute_book.verify() is None
    assert read_papers(upgraded) == load_minute_book_papers("sittings")

    for meeting_id in (FINISHED, DRAFT, UNDER_CORRECTION, IN_A_VOTE, IN_A_ROUND):
        quorum = upgraded.meetings.quorum(meeting_id)
        assert (quorum.room, quorum.represented, quorum.threshold) == (4, 2, 5)


@pytest.mark.parametrize("meeting_id", [FINISHED, DRAFT, UNDER_CORRECTION])
def test_each_vote_is_decided_again_as_it_was_proclaimed(upgraded: Application, meeting_id: int) -> None:
    if meeting_id == FINISHED:
        upgraded.minute_book.correct(FINISHED)
    text = read_page(upgraded, meeting_id)

    assert count_voters(upgraded, meeting_id)[:5] == VOTERS
    assert_in_order(text, *RESULTS, "Envoyer le barème", "La séance est levée à 20 h.")
    assert text.count("Paul Rol") == 1
    assert "se sont réunis" not in text, "she had reworded the opening"
    assert "Reste à faire" not in text, "these minutes reported no earlier to-do"
    assert decide_again(upgraded, meeting_id) == []
    assert read_page(upgraded, meeting_id) == text
    assert upgraded.minutes.page(meeting_id).issues == ()

    upgraded.minute_book.finish(meeting_id)
    assert upgraded.minute_book.verify() is None


def test_a_draft_keeps_her_text_and_tells_the_events_at_their_place(upgraded: Application) -> None:
    page = upgraded.minutes.page(DRAFT)
    text = read_page(upgraded, DRAFT)

    assert (page.header.chair, page.header.secretary) == ("Inès Dortignac", "Hugo Pelletan")
    assert_in_order(
        text,
        "Les adhérents se sont retrouvés à Rennes. La séance est ouverte à 18 h 05.",
        r"## 2. Comptes 2025 Le trésorier répond aux \*questions\*. **Deuxième résolution.**",
        "## 1. Rapport moral Présentation : Lucie Vannier. Le débat est **vif**.",
        "À 18 h 25, Étude Kermorvan rejoint la séance. **Première résolution.**",
        "À 18 h 40, la séance est suspendue jusqu’à 18 h 45.",
        "À 18 h 50, D’Arbois et Fils quitte la séance et donne pouvoir à Brasserie du Gué.",
        "À 18 h 55, le pouvoir donné par Fonderie Quillan est remis à Cartonnage Océan. **Troisième résolution.**",
        "À 19 h 15, Inès Dortignac succède à Lucie Vannier à la présidence de la séance.",
        "## 6. Nos projets Un salon en octobre. ## 7. Local",
        "À 19 h 55, Brasserie du Gué revient en séance.",
    )


def test_a_blank_proxy_stays_with_the_chair_of_the_opening(upgraded: Application) -> None:
    with upgraded.store.read() as unit:
        opening = load_attendance_at_vote(unit.session, unit.get(Meeting, DRAFT), None)

    names = {party_id: elector.name for party_id, elector in opening.electors.items()}
    holders = {names[giver_id]: names[holder_id] for giver_id, holder_id in opening.represented.items()}
    assert holders == {"Imprimerie Rol": "Atelier Marjolaine", "Fonderie Quillan": "D’Arbois et Fils"}


def test_a_proxy_withdrawn_during_the_sitting_counts_for_the_earlier_votes(tmp_path: Path) -> None:
    withdrawal = f"UPDATE proxy SET withdrawn_at = '2026-05-12 17:42:00.000000' WHERE meeting_id = {DRAFT}"
    with opened(unpack_file("sittings", tmp_path, f"{withdrawal} AND holder_id IS NULL")) as app:
        assert count_voters(app, DRAFT)[:5] == [*VOTERS[:4], ("Élection du jury", 3, 2)]
        assert "À 19 h 42, le pouvoir donné par Imprimerie Rol est retiré." in read_page(app, DRAFT)


def test_a_correction_keeps_its_text_and_can_be_discarded(upgraded: Application) -> None:
    assert "Un oubli réparé." in read_page(upgraded, UNDER_CORRECTION)

    upgraded.minute_book.discard_correction(UNDER_CORRECTION)

    verification = upgraded.minute_book.verify_against()
    assert (verification.faults, verification.in_correction) == ((), ())


def test_a_correction_that_removed_a_departure_cannot_be_discarded(tmp_path: Path) -> None:
    removal = f"DELETE FROM movement WHERE meeting_id = {UNDER_CORRECTION} AND rank > 1"
    with opened(unpack_file("sittings", tmp_path, removal)) as app, pytest.raises(UserError, match="terminez"):
        app.minute_book.discard_correction(UNDER_CORRECTION)


def test_a_vote_that_was_open_comes_back_prepared_below_what_was_typed(upgraded: Application) -> None:
    assert upgraded.meetings.detail(IN_A_VOTE).state is MeetingState.DRAFT
    assert count_voters(upgraded, IN_A_VOTE)[:3] == VOTERS[:3]
    assert_in_order(
        read_page(upgraded, IN_A_VOTE),
        "Scrutateurs : Inès Dortignac.",
        "À 18 h 50, D’Arbois et Fils quitte la séance",
        "La cotisation passe à 45 euros. Résultat non renseigné.",
        "Décompte saisi, sans résultat proclamé : pour 2, contre 2.",
    )

    resolution_id, _election_id = split_vote_key(find_keys(upgraded, IN_A_VOTE)["Cotisation"])
    typed = upgraded.voting.vote_choices(IN_A_VOTE, resolution_id).typed
    assert typed is not None
    upgraded.voting.record_vote(replace(typed, counts=(GroupTally(tally=VoteTally(for_count=8)),)))
    assert "Résolution **adoptée** à l’unanimité" in read_page(upgraded, IN_A_VOTE)


def test_a_sitting_left_in_a_round_is_completed_and_finished(upgraded: Application) -> None:
    keys = find_keys(upgraded, IN_A_ROUND)
    committee, jury = (
        upgraded.voting.election_choices(IN_A_ROUND, None, split_vote_key(keys[title])[1]).typed
        for title in ("Élection du comité", "Élection du jury")
    )
    assert committee is not None
    assert jury is not None

    upgraded.voting.record_election(replace(committee, is_held=True))
    upgraded.voting.record_election(replace(jury, is_held=True, for_count=8))
    upgraded.voting.remove_vote(IN_A_ROUND, keys["Local"])
    upgraded.minute_book.finish(IN_A_ROUND)

    assert_in_order(read_word_copy(upgraded, IN_A_ROUND), "Omar Sablier et Lucie Vannier", "par 10 voix pour")
    assert upgraded.minute_book.verify() is None


def test_short_minutes_keep_their_title_people_decisions_and_tasks(upgraded: Application) -> None:
    page = upgraded.minutes.page(DRAFT_NOTES)
    decisions = upgraded.decisions.decisions(meeting_id=DRAFT_NOTES)
    assert page.header.kind is upgraded.minutes.page(FINISHED_NOTES).header.kind is MinutesKind.SHORT
    assert [decision.text for decision in decisions] == ["Louer un stand le 22."]

    upgraded.minutes.save_header(DRAFT_NOTES, page.header, replace(page.header, chair="Paul Rol"))
    upgraded.minute_book.finish(DRAFT_NOTES)

    copy = read_word_copy(upgraded, DRAFT_NOTES)
    assert_in_order(copy, "Compte rendu", "Léa Guérin, Paul Rol", "louer un stand le 22.", "appeler la mairie")
    assert [row.id for row in upgraded.decisions.decisions(meeting_id=DRAFT_NOTES)] == [decisions[0].id]


@pytest.mark.parametrize("is_finished", [True, False], ids=["finished", "draft"])
def test_a_sitting_keeps_its_hour_its_tellers_and_a_candidate_who_withdrew(tmp_path: Path, is_finished: bool) -> None:
    unsealing = (
        f"UPDATE meeting SET minutes_state = 'draft' WHERE id = {CLUSTER_ASSEMBLY}",
        f"UPDATE minutes SET body = '' WHERE meeting_id = {CLUSTER_ASSEMBLY}",
    )
    with opened(unpack_file("cluster", tmp_path, *(() if is_finished else unsealing))) as app:
        if is_finished:
            app.minute_book.correct(CLUSTER_ASSEMBLY)
        text = read_page(app, CLUSTER_ASSEMBLY)
        assert_in_order(text, "La séance est ouverte à 18 h 35.", "Loïc Imbert", "Première résolution")
        assert "retire sa candidature." in text

        key = list(find_keys(app, CLUSTER_ASSEMBLY).values())[-1]
        typed = app.voting.election_choices(CLUSTER_ASSEMBLY, None, split_vote_key(key)[1]).typed
        assert typed is not None
        app.voting.record_election(typed)

        assert read_page(app, CLUSTER_ASSEMBLY) == text
        assert text.count("Yasmine Lucas (Obsidienne Sécurité) |") == 1, "she stood in the first round only"


def test_no_action_of_a_sitting_can_be_undone(upgraded: Application) -> None:
    with pytest.raises(UserError):
        upgraded.undo()


@pytest.mark.postgresql
def test_a_server_converts_the_sittings_as_a_file_does_in_any_time_zone(server: str, tmp_path: Path) -> None:
    unsealing = (
        "UPDATE meeting SET minutes_state = 'draft' WHERE id IN (SELECT meeting_id FROM sitting)",
        "UPDATE minutes SET body = '' WHERE meeting_id IN (SELECT meeting_id FROM sitting)",
    )
    time_zone = (
        "DO $$ BEGIN EXECUTE 'ALTER DATABASE ' || current_database() || ' SET timezone = ''Asia/Tokyo'''; END $$"
    )

    pages = []
    for target in (unpack_file("cluster", tmp_path, *unsealing), restore_dump(server, time_zone, *unsealing)):
        with opened(target) as app:
            pages.append((read_page(app, 17), count_voters(app, 17), decide_again(app, 17)))

    assert "La séance est ouverte à" in pages[0][0]
    assert pages[0] == pages[1]
