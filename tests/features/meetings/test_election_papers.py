"""Test how the papers lay out a large election, the signatures and the list of officers."""

import io

import docx
import pytest

from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.meetings.voting.commands import StatedCandidate
from tests.helpers.assemblies.papers import read_officers, read_pdf
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.holding import name_chair
from tests.helpers.services.office_elections import Club, finish_minutes


@pytest.fixture
def club(app):
    return Club(app)


def add_people(club, count):
    return [add_person(club.app, f"Paul Huet{chr(ord('a') + index)}") for index in range(count)]


def renew_board(club, size, **fields):
    club.name_first_officers()
    candidates = (
        StatedCandidate(person=club.alice, offices=(Office.PRESIDENT,), is_reelected=True),
        StatedCandidate(person=club.camille, offices=(Office.TREASURER,)),
        *(StatedCandidate(person=person) for person in add_people(club, size - 2)),
    )
    club.elect(committee_id=CommitteeKind.BOARD, candidates=candidates, leaving_ids=frozenset({club.bruno}), **fields)


def read_word_paragraphs(club, meeting_id):
    copy = io.BytesIO()
    club.app.minute_book.export_minutes_docx(meeting_id, copy)
    return [flat(paragraph.text) for paragraph in docx.Document(copy).paragraphs]


def test_seven_elected_people_are_listed_apart_from_those_who_leave(club):
    meeting_id = club.meeting_id
    renew_board(club, 7)
    finish_minutes(club, meeting_id)

    paragraphs = read_word_paragraphs(club, meeting_id)
    assert "Camille Morel à la trésorerie" in paragraphs
    assert "M. Bruno Caron (trésorier et secrétaire) quitte ses fonctions." in paragraphs

    _guide, minutes, extract, _officers = club.app.minute_book.build_filing_pack(meeting_id).files
    for _name, pdf in (minutes, extract):
        assert ": • Camille Morel à la trésorerie • Paul Hueta • " in read_pdf(pdf)


def test_six_elected_people_are_named_in_one_sentence(club):
    renew_board(club, 6)
    assert club.statement().endswith(
        "Paul Huetc et Paul Huetd au conseil d’administration. "
        "M. Bruno Caron (trésorier et secrétaire) quitte ses fonctions."
    )


@pytest.mark.parametrize(
    ("is_reelected", "ending"),
    [
        (False, "L’assemblée élit Mme Alice Zola comme présidente et M. Bruno Caron au conseil d’administration."),
        (True, "Mme Alice Zola comme présidente et élit au conseil d’administration M. Bruno Caron."),
    ],
    ids=["one clause", "two clauses"],
)
def test_a_winner_without_an_office_does_not_seem_to_share_that_of_another(club, is_reelected, ending):
    candidates = (
        StatedCandidate(person=club.alice, offices=(Office.PRESIDENT,), is_reelected=is_reelected),
        StatedCandidate(person=club.bruno),
    )
    club.elect(committee_id=CommitteeKind.BOARD, candidates=candidates)
    assert club.statement().endswith(ending)


def test_a_signatory_without_civility_is_named_without_the_office(club):
    club.elect((Office.PRESIDENT, club.camille))
    name_chair(club.app, club.meeting_id, "Camille Morel")

    copy = io.BytesIO()
    club.app.minute_book.export_minutes_docx(club.meeting_id, copy)
    signature = docx.Document(copy).element.xml.partition("Présidence de séance")[2]
    assert "Camille Morel" in signature
    assert "(présidence)" not in signature


def test_list_of_officers_repeats_the_outgoing_heading_on_its_second_page(club, tmp_path):
    people = add_people(club, 20)
    enter_officers(club.app, tuple((Office.MEMBER, person) for person in people))
    club.elect((Office.PRESIDENT, club.alice), leaving_ids=frozenset(people))

    club.app.committees.print_officers(tmp_path / "list.pdf", club.day)
    _first, second = texts((tmp_path / "list.pdf").read_bytes())
    assert "Dirigeants sortants" in flat(second).partition("HUET")[0]


def test_reelected_and_new_board_members_have_the_same_title(club, tmp_path):
    enter_officers(club.app, ((Office.MEMBER, club.bruno),))
    candidates = (StatedCandidate(person=club.bruno, is_reelected=True), StatedCandidate(person=club.etienne))
    club.elect(committee_id=CommitteeKind.BOARD, candidates=candidates)

    club.app.committees.print_officers(tmp_path / "list.pdf", club.day)
    assert read_officers(read_pdf((tmp_path / "list.pdf").read_bytes())) == {
        "Bruno Caron": ("unchanged", "Administrateur"),
        "Étienne Abeille": ("new", "Administrateur"),
    }
