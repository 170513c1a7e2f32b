"""Test the page of minutes through its service: the header, the opening, the text and its blocks."""

from __future__ import annotations

import io
import re
from dataclasses import replace
from datetime import date, time, timedelta
from fractions import Fraction
from typing import Any

import pypdfium2
import pytest

from secretariat.application.facade import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import StaleRecordError, UserError, ValidationError
from secretariat.core.i18n import set_language
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.minutes.commands import AddAnnex, RecordExternalConvocation
from secretariat.features.meetings.minutes.rows import join_opening
from secretariat.features.meetings.minutes.service.drafting import DuplicateAnnexError
from secretariat.features.meetings.minutes.service.minute_book import MinutesIncompleteError
from secretariat.features.meetings.planning.commands import CallSecondMeeting
from secretariat.features.meetings.rules.minutes_text import (
    format_block,
    list_block_keys,
    parse_block,
    split_paragraphs,
)
from secretariat.features.meetings.rules.states import AttendanceStatus, Ballot, MeetingState, MinutesKind
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.rules.vote_keys import build_election_key, build_vote_key
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote, StatedBallots, StatedCandidate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.members.rules.members import Channel
from tests.helpers.assemblies.papers import read_pdf
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.body_text import extract_body_text
from tests.helpers.services.holding import (
    change_header,
    go_to_meeting_day,
    list_issues,
    name_chair,
    read_minutes,
    record_stay,
    record_vote,
    tick,
)
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.services.minutes_generation import flat
from tests.helpers.services.paper_assembly import HELD_ON, PaperAssembly, read_word_copy, type_up_assembly
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.gate

BUDGET = "vote 1"
ELECTION = "election 1"
TEXT = "## 1. Budget\n\n{{vote 1}}\n\n## 2. Élection du bureau\n\n{{election 1}}\n"


@pytest.fixture
def assembly(app: Application) -> PaperAssembly:
    return type_up_assembly(app)


def add_vote(assembly: PaperAssembly, title: str, **values: Any) -> str:
    return build_vote_key(assembly.app.voting.record_vote(RecordVote(meeting_id=assembly.id, title=title, **values)))


def convene(assembly: PaperAssembly, sent_on: date = date(2026, 2, 1)) -> None:
    command = RecordExternalConvocation(meeting_id=assembly.id, sent_on=sent_on, channel=Channel.EMAIL)
    assembly.app.minutes.record_external_convocation(command)


def set_assembly_rule(app: Application, name: str, value: object) -> None:
    app.association.set_statute(
        SetStatute(meeting_kind=MeetingKind.ORDINARY, name=name, value=value, effective_on=date(2000, 1, 1))
    )


def test_a_new_page_has_the_agenda_as_headings_and_a_block_for_each_prepared_vote(app: Application) -> None:
    meeting = prepare(app).meeting_id
    assert app.minutes.page(meeting).has_unprepared_votes
    app.voting.prepare_minutes_blocks(meeting)
    before = dump_tables(app.store)

    page = app.minutes.page(meeting)

    assert not page.has_unprepared_votes
    assert page.text.startswith("## 1. Rapport moral\n\n")
    keys = [build_vote_key(row.id) for row in app.voting.resolutions(meeting)]
    assert list_block_keys(page.text) == [*keys[:2], ELECTION, *keys[2:]]
    assert {block.is_missing for block in page.blocks.values()} == {True}
    assert dump_tables(app.store) == before


def test_a_vote_prepared_after_the_page_was_started_goes_under_the_heading_of_its_item(
    app: Application, assembly: PaperAssembly
) -> None:
    item_id = assembly.add_item("Fête", ballot=Ballot.OPEN)
    app.minutes.save_text(assembly.id, None, f"## 3. Fête\n\nUn débat.\n\n{TEXT}")

    (first,) = app.voting.create_resolutions_from_agenda(assembly.id)
    second = add_vote(assembly, "Buvette", agenda_item_id=item_id)

    blocks = [format_block(build_vote_key(first)), format_block(second)]
    assert split_paragraphs(app.minutes.page(assembly.id).text)[:5] == [
        "## 3. Fête",
        "Un débat.",
        *blocks,
        "## 1. Budget",
    ]


def test_the_opening_states_only_what_was_entered(app: Application, assembly: PaperAssembly) -> None:
    opening = app.minutes.page(assembly.id).opening

    assert [sentence.key for sentence in opening] == ["meeting", "chair", "attendance"]
    assert flat(opening[0].text).startswith("Le 12 mars 2026, les membres")


@pytest.mark.both_databases
def test_the_header_writes_the_title_the_opening_and_the_signatures(app: Application, assembly: PaperAssembly) -> None:
    change_header(
        app, assembly.id, kind=MinutesKind.SHORT, starts=time(18), place="Salle des fêtes", secretary="Anne Cubert"
    )

    page = app.minutes.page(assembly.id)
    assert page.title == "Compte rendu de l’assemblée générale ordinaire"
    assert [signatory.name for signatory in page.signatories] == ["Anne Aubert", "Anne Cubert"]
    for words in ("12 mars 2026 à 18 h", "à la salle des fêtes", "Anne Cubert assure le secrétariat"):
        assert words in read_minutes(app, assembly.id)


def test_saving_a_field_keeps_what_a_colleague_changed_in_another(app: Application, assembly: PaperAssembly) -> None:
    shown = app.minutes.page(assembly.id).header
    change_header(app, assembly.id, place="Mairie")

    app.minutes.save_header(assembly.id, shown, replace(shown, starts=time(20)))

    assert app.minutes.page(assembly.id).header == replace(shown, place="Mairie", starts=time(20))


def test_a_future_date_is_refused(app: Application, assembly: PaperAssembly) -> None:
    with pytest.raises(ValidationError):
        change_header(app, assembly.id, held_on=app.today + timedelta(days=1))


@pytest.mark.both_databases
def test_a_sentence_left_out_is_not_printed_until_it_is_restored(app: Application, assembly: PaperAssembly) -> None:
    before = read_minutes(app, assembly.id)

    assert_undoable(app, lambda: app.minutes.leave_out(assembly.id, "chair"))
    assert "présidée" not in read_minutes(app, assembly.id)

    app.minutes.leave_out(assembly.id, "chair", False)
    assert read_minutes(app, assembly.id) == before


def test_the_agenda_is_quoted_only_once_the_meeting_was_convened(app: Application, assembly: PaperAssembly) -> None:
    app.minutes.save_text(assembly.id, None, "Mes propres notes.")
    add_vote(assembly, "Fête", is_unanimous=True)
    assert "rdre du jour" not in read_minutes(app, assembly.id)

    convene(assembly)

    text = read_minutes(app, assembly.id)
    assert "Ordre du jour :\n\n1. Budget\n2. Élection du bureau\n\n" in text
    assert text.count("hors ordre du jour") == 1
    assert "hors ordre du jour" in text.partition("Fête")[2]


def test_an_item_added_after_the_convocation_is_outside_the_agenda(app: Application) -> None:
    meeting = prepare(app).meeting_id
    app.meetings.convene(meeting)
    item_id = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Point tardif"))
    key = build_vote_key(app.voting.record_vote(RecordVote(meeting_id=meeting, agenda_item_id=item_id)))

    page = app.minutes.page(meeting)

    assert "Point tardif" not in join_opening(page.opening)
    assert "hors ordre du jour" in page.blocks[key].text


def test_arrivals_and_departures_are_stated_once(app: Application, assembly: PaperAssembly) -> None:
    holder, _president, leaver, latecomer, _other = assembly.people
    record_vote(app, assembly.id, 1)
    record_stay(app, assembly.id, latecomer, arrived_after=1)
    record_stay(app, assembly.id, leaver, left_after=1, holder_id=holder)

    text = read_minutes(app, assembly.id)

    assert "4 membres présents" in text
    assert (
        "Après le vote « Budget », Anne Dubert rejoint la séance ; "
        "Anne Cubert quitte la séance et donne pouvoir à Anne Aubert." in text
    )
    assert text.count("Dubert") == 1


@pytest.mark.parametrize(
    ("sent", "stored"),
    [
        ("Un.", "Un. | vote 1 | election 1"),
        ("{{election 1}}\n\nUn.", "vote 1 | election 1 | Un."),
        ("{{election 1}}\n\nUn.\n\n{{vote 1}}", "vote 1 | Un. | election 1"),
        ("{{vote 1}}\n\nUn.\n\n{{vote 1}}\n\n{{vote 7}}\n\n{{election 1}}", "vote 1 | Un. | election 1"),
    ],
    ids=["both deleted", "one deleted", "swapped", "duplicated and unknown"],
)
def test_saving_never_loses_duplicates_or_reorders_a_block(assembly: PaperAssembly, sent: str, stored: str) -> None:
    text = assembly.app.minutes.save_text(assembly.id, TEXT, sent)

    assert " | ".join(parse_block(part) or part for part in split_paragraphs(text)) == stored


def test_a_text_that_a_colleague_changed_is_not_overwritten(app: Application, assembly: PaperAssembly) -> None:
    app.minutes.save_text(assembly.id, TEXT, TEXT + "\nSon texte.")

    with pytest.raises(StaleRecordError):
        app.minutes.save_text(assembly.id, TEXT, TEXT + "\nLe mien.")


def test_a_vote_that_a_colleague_added_is_no_conflict(app: Application, assembly: PaperAssembly) -> None:
    app.minutes.save_text(assembly.id, TEXT, TEXT)
    key = add_vote(assembly, "Fête")

    assert list_block_keys(app.minutes.save_text(assembly.id, TEXT, TEXT + "\nFin.")) == [BUDGET, ELECTION, key]


def test_continuous_typing_is_merged_into_few_undo_steps(app: Application, clock: FixedClock) -> None:
    create_club(app)
    meeting = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=app.today))
    text = app.minutes.save_text(meeting, "", "Un")
    history_length = len(app.history(limit=200))

    for word in ("a", "b", "c", "d"):
        clock.instant += timedelta(minutes=2)
        text = app.minutes.save_text(meeting, text, f"{text.strip()} {word}")

    assert len(app.history(limit=200)) == history_length + 2
    app.undo()
    assert app.minutes.page(meeting).text == "Un a b\n"


def test_moving_a_vote_renumbers_the_resolutions(app: Application, assembly: PaperAssembly) -> None:
    key = add_vote(assembly, "Fête", is_unanimous=True)

    assert_undoable(app, lambda: app.minutes.move_block(assembly.id, key, 0))

    page = app.minutes.page(assembly.id)
    assert list_block_keys(page.text) == [key, BUDGET, ELECTION]
    assert flat(page.blocks[key].text).startswith("Mise aux voix, la résolution n° 1 « Fête »")
    assert page.blocks[BUDGET].text.startswith("**Deuxième résolution.**")


def test_removing_an_election_names_the_mandates_that_it_undoes(app: Application, assembly: PaperAssembly) -> None:
    questions = []

    def keep(question: ActionQuestion) -> bool:
        questions.append(question.text)
        return True

    with answering(keep), pytest.raises(UserError):
        app.minutes.remove_block(assembly.id, ELECTION)
    assert "Anne Bubert" in questions[0]
    assert app.minutes.page(assembly.id).text == TEXT

    with answering(lambda _question: False):
        app.minutes.remove_block(assembly.id, ELECTION)
    assert list(app.minutes.page(assembly.id).blocks) == [BUDGET]
    assert not app.committees.officers(date(2026, 7, 1))


def test_an_annex_is_named_once_where_it_was_put_and_embedded(app: Application, assembly: PaperAssembly) -> None:
    annex = AddAnnex(meeting_id=assembly.id, title="Devis", file_name="devis.csv", content=b"1;2", position=1)
    app.minutes.add_annex(annex)
    with pytest.raises(DuplicateAnnexError):
        app.minutes.add_annex(annex)

    pdf = app.minute_book.signed_document_pdf(app.minute_book.finish(assembly.id))

    assert "1. Budget Annexe 1 : Devis. Résolution." in read_pdf(pdf)
    assert read_pdf(pdf).count("Devis") == 1
    document = pypdfium2.PdfDocument(pdf)
    assert [document.get_attachment(rank).get_name() for rank in range(document.count_attachments())] == [
        "annexe-1-devis.csv"
    ]


def test_an_annex_is_renamed_or_removed_with_its_block(app: Application, assembly: PaperAssembly) -> None:
    annex_id = app.minutes.add_annex(AddAnnex(meeting_id=assembly.id, title="Devis", file_name="a.csv", content=b"1"))

    app.minutes.rename_annex(annex_id, "Facture")
    assert "Annexe 1 : Facture." in read_minutes(app, assembly.id)

    assert_undoable(app, lambda: app.minutes.remove_block(assembly.id, f"annex {annex_id}"))
    assert app.minutes.page(assembly.id).text == TEXT


def test_only_the_last_convocation_that_was_entered_is_stated(app: Application, assembly: PaperAssembly) -> None:
    with pytest.raises(ValidationError):
        convene(assembly, HELD_ON + timedelta(days=1))

    convene(assembly, date(2026, 2, 3))
    app.minutes.record_external_convocation(
        RecordExternalConvocation(meeting_id=assembly.id, sent_on=date(2026, 2, 4), channel=Channel.PAPER)
    )

    (sentence,) = (row.text for row in app.minutes.page(assembly.id).opening if row.key == "convocation")
    assert flat(sentence) == "Convocation envoyée le 4 février 2026 par courrier."


def test_a_qualified_majority_and_a_recusal_are_printed_with_their_vote(assembly: PaperAssembly) -> None:
    counts = (GroupTally(tally=VoteTally(for_count=3, against_count=1)),)
    recusals = {assembly.people[4]: "conjointe du vendeur"}
    key = add_vote(assembly, "Achat", counts=counts, majority=(Fraction(2, 3), False), recusals=recusals)

    text = flat(assembly.app.minutes.page(assembly.id).blocks[key].text)

    assert "Anne Fubert ne prend pas part au vote (conjointe du vendeur)." in text
    assert text.endswith(
        "par 3 voix pour et une contre. Majorité requise : deux tiers au moins des suffrages exprimés."
        " Anne Fubert ne prend pas part au vote (conjointe du vendeur)."
    )


def test_officers_elected_one_by_one_are_printed_by_office_with_three_figures(
    app: Application, assembly: PaperAssembly
) -> None:
    candidates = (
        StatedCandidate(person=assembly.people[2], offices=(MandateFunction.TREASURER,), votes=(5,), against=0),
        StatedCandidate(
            person=assembly.people[3], offices=(MandateFunction.VICE_PRESIDENT,), votes=(3,), against=1, abstentions=1
        ),
    )
    election = RecordElection(
        meeting_id=assembly.id, committee_id=CommitteeKind.BUREAU, kind=ElectionKind.APPROVAL, candidates=candidates
    )
    key = build_election_key(app.voting.record_election(election))

    rows = [line for line in app.minutes.page(assembly.id).blocks[key].text.splitlines() if line.startswith("| ")]

    assert [row.rsplit(" | ", 1)[0] for row in rows] == [
        "| Candidat | Pour | Contre | Abstentions",
        "| Anne Dubert (vice-présidence) | 3 | 1 | 1",
        "| Anne Cubert (trésorerie) | 5 | 0 | ",
    ]


@pytest.mark.parametrize("is_absolute", [True, False], ids=["absolute majority", "silent statutes"])
def test_both_rounds_of_an_election_are_in_one_block(
    app: Application, assembly: PaperAssembly, is_absolute: bool
) -> None:
    if is_absolute:
        set_assembly_rule(app, "first_round_is_absolute", True)
    scores = ((4,), (2, 3), (1, 2))
    candidates = tuple(
        StatedCandidate(person=person, votes=votes, is_elected=votes != (1, 2))
        for person, votes in zip(assembly.people[2:], scores, strict=True)
    )
    rounds = (StatedBallots(ballot_count=5, blank_count=1), StatedBallots(ballot_count=5))
    election = RecordElection(
        meeting_id=assembly.id, committee_id=CommitteeKind.BOARD, seats=2, candidates=candidates, rounds=rounds
    )
    key = build_election_key(app.voting.record_election(election))

    first, _title, second = flat(app.minutes.page(assembly.id).blocks[key].text).partition("**Deuxième tour**")

    assert "2 postes sont à pourvoir. **Premier tour** : 5 bulletins, 1 blanc." in first
    assert ("La majorité absolue est de 3 voix." in first) is is_absolute
    assert "| Anne Dubert | 2 | non élu" in first
    assert "| Anne Cubert | 4 | élu" in first
    assert "| Anne Dubert | 3 | élu" in second
    assert "élit au conseil d’administration Anne Cubert et Anne Dubert." in second


def test_finishing_requires_the_chair_the_attendance_and_every_result(app: Application) -> None:
    create_club(app)
    meeting = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today))
    key = build_vote_key(app.voting.record_vote(RecordVote(meeting_id=meeting, title="Budget")))

    issues = app.minutes.page(meeting).issues

    assert [(issue.target, issue.is_blocking) for issue in issues] == [
        ("chair", True),
        ("attendance", True),
        (key, True),
    ]
    with pytest.raises(MinutesIncompleteError, match="Budget"):
        app.minute_book.finish(meeting)


def test_contradictions_are_listed_and_do_not_prevent_finishing(app: Application) -> None:
    create_club(app)
    set_assembly_rule(app, "quorum", "3/4")
    set_assembly_rule(app, "notice_days", 15)
    people = [add_person(app, f"Anne {letter}ubert", joined_on=date(2020, 1, 1)) for letter in "ABCDF"]
    meeting = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=HELD_ON))
    assembly = PaperAssembly(app, meeting, people)
    tick(app, meeting)
    name_chair(app, meeting, "Anne Aubert", "Anne Fubert")
    assembly.vote(assembly.add_item("Budget"), "Le budget est voté.")
    assert list_issues(app, meeting) == []

    tick(app, meeting, people[3:], AttendanceStatus.EXCUSED)
    convene(assembly, HELD_ON - timedelta(days=2))

    issues = app.minutes.page(meeting).issues
    assert [issue.target for issue in issues] == ["secretary", "attendance", BUDGET, "convocation"]
    assert "Anne Fubert signe ce document, mais ne figure pas" in issues[0].text
    assert app.minute_book.finish(meeting).number == 1


@pytest.mark.parametrize("is_under_its_item", [True, False])
def test_an_announced_election_needs_a_block_until_it_is_entered(
    assembly: PaperAssembly, is_under_its_item: bool
) -> None:
    app = assembly.app
    item = assembly.add_item("Élection des dirigeants", ballot=Ballot.OPEN)

    assert app.minutes.page(assembly.id).has_unprepared_votes

    app.voting.record_election(
        RecordElection(
            meeting_id=assembly.id,
            agenda_item_id=item if is_under_its_item else None,
            committee_id=CommitteeKind.BOARD,
            candidates=(StatedCandidate(person=assembly.people[2]),),
        )
    )
    assert not app.minutes.page(assembly.id).has_unprepared_votes


def test_a_heading_that_was_only_proposed_announces_no_election(app: Application) -> None:
    create_club(app)
    meeting = app.meetings.add_held_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=HELD_ON))

    page = app.minutes.page(meeting)

    assert "Élection" in page.text
    assert [issue.target for issue in page.issues] == ["chair", "attendance"]


def test_an_adjourned_assembly_and_its_second_meeting_refer_to_each_other(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    first = sample.meeting_id
    app.voting.create_resolutions_from_agenda(first)
    app.meetings.convene(first)
    go_to_meeting_day(app, clock, first)
    tick(app, first, [sample.members["Abeille"]])
    app.meetings.end_meeting(first, MeetingState.QUORUM_FAILED)
    name_chair(app, first, "Claire Aubert")

    assert (app.minutes.page(first).text, list_issues(app, first)) == ("", [])
    app.minute_book.finish(first)
    for words in ("1. Rapport moral", "ne peut", "seconde assemblée"):
        assert words in read_minutes(app, first)

    second = app.planning.call_second_meeting(
        CallSecondMeeting(meeting_id=first, held_on=app.today + timedelta(days=40))
    )
    assert "première réunion" in read_minutes(app, second)


def test_minutes_are_in_french_whatever_the_language_of_the_screens(app: Application, assembly: PaperAssembly) -> None:
    french = app.minutes.page(assembly.id)
    set_language("en")
    try:
        page = app.minutes.page(assembly.id)
    finally:
        set_language("fr")

    assert (page.title, page.printed_text, page.signatories) == (french.title, french.printed_text, french.signatories)


def list_words(text: str) -> list[str]:
    return re.findall(r"[^\W_]+", text)


@pytest.mark.parametrize("is_finished", [False, True])
def test_the_pdf_and_the_word_copy_hold_exactly_what_the_page_shows(
    app: Application, assembly: PaperAssembly, is_finished: bool
) -> None:
    convene(assembly)
    app.minutes.leave_out(assembly.id, "convocation")
    app.minutes.save_text(
        assembly.id, None, TEXT + "\n- un **point**\n\n| Poste | Montant |\n|---|---|\n| Piano | 180 |\n"
    )
    if is_finished:
        app.minute_book.finish(assembly.id)
    page = app.minutes.page(assembly.id)
    (signatory,) = page.signatories
    shown = list_words(
        f"{page.title} {page.subtitle} {page.state_line} {page.printed_text} {signatory.role} {signatory.name}"
    )

    app.minute_book.print_minutes(assembly.id, file := io.BytesIO())
    printed = read_pdf(file.getvalue())
    if is_finished:
        printed, count = re.subn(r"Procès-verbal 2026-AGO-01, terminé le \S+ · .*? code( [0-9a-f]{4}){4}", "", printed)
        assert count == 1
    letterhead = list_words("Chorale La Clé des Champs")
    assert list_words(printed) == [
        "CC",
        *letterhead,
        *shown,
        *letterhead,
        *list_words("association loi 1901 Page 1 sur 1"),
    ]

    # Word numbers the two items of the agenda by itself.
    agenda = shown.index("jour") + 1
    del shown[agenda + 2], shown[agenda]
    _letterhead, title, copied = read_word_copy(app, assembly.id).partition(page.title)
    assert list_words(title + copied) == shown


def test_an_excused_guest_is_named_apart_from_the_members_of_an_assembly(
    app: Application, assembly: PaperAssembly
) -> None:
    app.meetings.record_presence(
        RecordPresence(meeting_id=assembly.id, presence=AttendanceStatus.EXCUSED, name="Zoé Roy")
    )

    assert "5 membres présents. Invité excusé : Zoé Roy." in read_minutes(app, assembly.id)


def test_minutes_typed_afterwards_list_their_headings_as_the_agenda_on_request(
    app: Application, assembly: PaperAssembly
) -> None:
    app.minutes.save_text(assembly.id, None, TEXT + "\n## 3. Sortie\n\nEn juin.")
    assert "Ordre du jour" not in read_minutes(app, assembly.id)

    change_header(app, assembly.id, lists_agenda=True)
    assert "Ordre du jour :\n\n1. Budget\n2. Élection du bureau\n3. Sortie\n" in read_minutes(app, assembly.id)
    assert "hors ordre du jour" not in read_minutes(app, assembly.id)

    app.minutes.leave_out(assembly.id, "agenda")
    assert not app.minutes.page(assembly.id).header.lists_agenda


@pytest.mark.parametrize("ending", ["", "\nFait à Riom, le 13 mars."])
def test_scrutineers_and_the_closing_hour_are_printed_and_return_with_a_discarded_correction(
    app: Application, assembly: PaperAssembly, ending: str
) -> None:
    app.minutes.save_text(assembly.id, None, TEXT + ending)
    change_header(app, assembly.id, scrutineers="Mme Léa Roux et Mme Zoé Roy")
    app.minute_book.finish(assembly.id, closes=time(21, 30))
    finished = app.minutes.page(assembly.id)
    assert "Scrutatrices : Mme Léa Roux et Mme Zoé Roy." in read_minutes(app, assembly.id)
    assert "La séance est levée à 21 h 30.\n\nFait " in read_minutes(app, assembly.id)

    app.minute_book.correct(assembly.id)
    change_header(app, assembly.id, scrutineers="", closes=None, lists_agenda=True)
    app.minute_book.discard_correction(assembly.id)

    assert app.minutes.page(assembly.id) == finished
    assert app.minute_book.verify() is None


@pytest.mark.parametrize(
    ("title", "is_announced"),
    [("Élection des dirigeants", True), ("Élections", True), ("Élection du vérificateur aux comptes", False)],
)
def test_elections_of_the_board_and_the_bureau_stand_under_the_item_that_announces_both(
    app: Application, assembly: PaperAssembly, title: str, is_announced: bool
) -> None:
    assembly.add_item(title)
    convene(assembly)

    for kind, offices in ((CommitteeKind.BOARD, ()), (CommitteeKind.BUREAU, (MandateFunction.TREASURER,))):
        candidate = StatedCandidate(person=assembly.people[2], offices=offices)
        election = RecordElection(meeting_id=assembly.id, committee_id=kind, candidates=(candidate,))
        key = build_election_key(app.voting.record_election(election))
        assert ("hors ordre du jour" not in app.minutes.page(assembly.id).blocks[key].text) is is_announced


@pytest.mark.parametrize(("days_ago", "closes"), [(3, time(23, 30)), (0, None)])
def test_the_end_typed_for_a_meeting_closes_its_minutes_if_it_has_passed(
    app: Application, days_ago: int, closes: time | None
) -> None:
    create_club(app)
    held_on = app.today - timedelta(days=days_ago)

    meeting_id = app.meetings.add_held_meeting(
        SaveMeeting(kind=MeetingKind.BOARD, held_on=held_on, starts=time(20), ends=time(23, 30))
    )

    assert app.minutes.page(meeting_id).header.closes == closes


def test_the_end_added_to_a_past_meeting_closes_its_minutes(app: Application) -> None:
    create_club(app)
    command = SaveMeeting(kind=MeetingKind.BOARD, held_on=app.today - timedelta(days=3), starts=time(20))
    meeting_id = app.meetings.add_held_meeting(command)

    version = app.meetings.detail(meeting_id).version
    app.meetings.save_meeting(replace(command, meeting_id=meeting_id, version=version, ends=time(22)))

    assert "22 h" in flat(app.minutes.page(meeting_id).closing)


def test_the_extract_of_notes_calls_them_notes_and_has_its_title_once(app: Application) -> None:
    create_club(app)
    meeting_id = app.meetings.add_held_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=app.today))
    app.minutes.save_text(meeting_id, None, "## Banque\n\nDécision : ouvrir un livret.")
    file = io.BytesIO()

    app.minute_book.print_extract(meeting_id, (), file, decisions=app.minute_book.extract_choices(meeting_id).decisions)

    text = flat(extract_body_text(file.getvalue()))
    assert text.count("Extrait du compte rendu de la réunion") == 1
    assert "procès-verbal" not in text
