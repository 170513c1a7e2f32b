"""Test that the global search finds what the file holds now, whoever wrote it, and writes nothing."""

from __future__ import annotations

import io
import zipfile
from datetime import date, time
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import delete, func, select, update

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import OperationCancelledError
from secretariat.core.progress import Progress
from secretariat.core.routes import MemberJournalRoute, MemberRoute
from secretariat.db.attachments import attachment, attachment_text
from secretariat.db.store import Store
from secretariat.features.association.rules import MeetingKind
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.minutes.commands import AddAnnex
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.members.commands import AddMember, EditMember, NewContact, SaveCategory
from secretariat.features.members.models import Party
from secretariat.features.search.rules import MatchQuality
from secretariat.features.tasks.commands import AddNote, SaveTask
from secretariat.features.tasks.rules.tasks import NoteKind
from secretariat.formats.table_writer import write_table
from secretariat.formats.text_extraction import extract_document_pages
from secretariat.hookspecs.search import SearchGroup, SearchRank
from tests.helpers import member_imports
from tests.helpers.services.board_sample import prepare_board
from tests.helpers.services.holding import go_to_meeting_day, prepare_minutes, record_vote, tick
from tests.helpers.services.import_files import create_association, csv_file
from tests.helpers.services.voting_sample import add_resolution
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


def add_member(app: Application, name: str, **facts: object) -> int:
    category = app.members.categories()[0].id
    return app.members.add_member(AddMember(name=name, category_id=category, **facts))  # type: ignore[arg-type]


def search_lines(app: Application, text: str) -> list[str]:
    return [" ".join(answer.line.text.split()) for answer in app.search.find(text).results]


def add_minutes(app: Application, day: date, body: str) -> int:
    meeting = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=day, starts=time(18)))
    app.minutes.save_text(meeting, None, body)
    return meeting


@pytest.fixture
def caillou(app: Application) -> int:
    karim = NewContact(first_name="Karim", last_name="Khelifi", function="Gérant", mobile="06 39 98 12 01")
    create_association(app).members.save_category(SaveCategory(name="Entreprise"))
    return add_member(app, "Caillou & Fils", city="Niort", phone="05 36 49 77 10", contacts=(karim,))


def test_results_follow_edits_undo_redo_imports_and_other_workstations(
    app: Application, caillou: int, tmp_path: Path
) -> None:
    assert search_lines(app, "galet") == []

    app.members.edit_member(EditMember(party_id=caillou, version=app.members.member(caillou).version, name="Galet"))
    assert search_lines(app, "galet") == ["Galet"]
    (former,) = app.search.find("caillou").results
    assert "anciennement Caillou & Fils" in former.detail.text

    app.undo()
    assert search_lines(app, "galet") == []
    app.redo()
    assert search_lines(app, "galet") == ["Galet"]

    member_imports.import_file(
        app, csv_file(tmp_path / "l.csv", [["Raison sociale", "Ville"], ["Galets du Port", "Royan"]])
    )
    assert search_lines(app, "galet") == ["Galet", "Galets du Port"]

    app.undo()
    with other_workstation(app) as colleague:
        colleague.tasks.add_note(AddNote(party_id=caillou, text="Livre des galets jeudi."))
    assert search_lines(app, "galet") == ["Galet", "Livre des galets jeudi."]


def test_updating_the_index_reads_only_the_changed_sources_and_adds_no_history(app: Application, caillou: int) -> None:
    app.association.set_feature_enabled("grants", False)  # their column ``task`` is taken for the table
    app.search.find("caillou")
    app.tasks.save_task(SaveTask(text="Commander des badges"))

    before = app.history()
    steps = list[int]()
    app.search.update_index(Progress(lambda done, _total, _text: steps.append(done)))
    assert len(steps) == 2  # the notes and the objectives

    app.search.update_index(Progress(lambda done, _total, _text: steps.append(done)))
    assert len(steps) == 2
    assert search_lines(app, "badge") == ["Commander des badges"]
    assert app.history() == before


def test_an_interrupted_index_update_resumes_at_the_next_search(app: Application, caillou: int) -> None:
    app.tasks.add_note(AddNote(party_id=caillou, text="Veut un stand."))
    progress = Progress(lambda *_args: progress.cancel())
    with pytest.raises(OperationCancelledError):
        app.search.update_index(progress)
    assert [len(app.search.search_index(text).results) for text in ("khelifi", "stand")] == [1, 0]
    assert search_lines(app, "stand") == ["Veut un stand."]


def test_clearing_the_index_removes_an_old_name_from_results_and_corrections(app: Application, caillou: int) -> None:
    assert search_lines(app, "khelifi") == ["Karim Khelifi"]

    with app.store.write() as unit:
        unit.session.execute(update(Party).where(Party.name == "Karim Khelifi").values(name="Anonyme"))
    app.search.clear_index()
    assert search_lines(app, "khelifi") == []
    assert search_lines(app, "kelifi") == []
    assert search_lines(app, "anonyme") == ["Anonyme"]


def test_a_phone_number_finds_its_owner_before_a_note_that_mentions_it(app: Application, caillou: int) -> None:
    note = app.tasks.add_note(AddNote(party_id=caillou, text="Rappeler au 06 39 98 12 01", kind=NoteKind.CALL))
    caller, noted = app.search.find("+33 6 39 98").results
    assert (caller.group, caller.matched_phone[1], caller.detail.text) == (
        SearchGroup.PHONES,
        "portable",
        "Gérant · Caillou & Fils",
    )
    assert caller.route == MemberRoute(caillou, app.members.member(caillou).contacts[0].person_id)
    assert noted.route == MemberJournalRoute(caillou, note_id=note)


def test_the_end_of_a_phone_number_finds_its_owner_from_four_digits(app: Application, caillou: int) -> None:
    assert search_lines(app, "7710") == ["05 36 49 77 10 · Caillou & Fils"]
    assert search_lines(app, "710") == []


def test_the_caller_briefing_gives_the_last_call(app: Application, caillou: int) -> None:
    app.tasks.add_note(AddNote(party_id=caillou, text="Rappeler au 06 39 98 12 01", kind=NoteKind.CALL))

    assert [" ".join(f"{fact.text} {fact.when}".split()) for fact in app.search.caller_briefing(caillou)] == [
        "Dernier appel : Rappeler au 06 39 98 12 01 1er juin"
    ]


def test_whole_words_rank_before_parts_of_words_and_archived_records_last(app: Application, caillou: int) -> None:
    archived = add_member(app, "Tech")
    for name in ("Biotech", "Technopole", "Val Tech"):
        add_member(app, name)
    app.members.archive_members([archived])

    assert search_lines(app, "tech") == ["Val Tech", "Technopole", "Biotech", "Tech"]
    assert app.search.find("tech").results[-1].entry.rank is SearchRank.ARCHIVED

    (section,) = app.search.find("tech", limit=2).sections
    assert len(section.results) == 2 < section.count


@pytest.fixture
def april_meeting(app: Application, caillou: int) -> int:
    """Write the minutes of three meetings about reminders, and return the meeting of 13 April."""
    add_minutes(app, date(2027, 5, 11), "Un rappel suffit.\n\nLe relanceur est en panne.")
    add_minutes(app, date(2027, 3, 2), "Il faut espacer les relances.")
    return add_minutes(app, date(2027, 4, 13), "## 2. Cotisations\n\nOn attend. Une **relance** partira.\n\nD’accord.")


@pytest.mark.usefixtures("april_meeting")
def test_sentences_rank_by_whole_word_then_by_date_with_synonyms_last(app: Application) -> None:
    assert search_lines(app, "relancer") == [
        "Une relance partira.",
        "Il faut espacer les relances.",
        "Un rappel suffit.",
    ]

    _first, _second, begun, near = app.search.find("relance").results
    assert begun.sentence == "Le relanceur est en panne."
    assert near.quality == MatchQuality.NEAR


@pytest.mark.usefixtures("april_meeting")
def test_a_sentence_comes_with_its_neighbours_its_item_and_the_day_of_its_meeting(app: Application) -> None:
    first = app.search.find("relance").results[0]
    assert [line.text for line in first.context_sentences] == ["On attend.", "Une relance partira.", "D’accord."]
    assert first.detail.text.endswith("point 2")
    assert "mardi 13 avril 2027" in " ".join(first.quotation.split())


@pytest.mark.usefixtures("april_meeting")
def test_words_match_in_any_order_unless_they_are_quoted(app: Application) -> None:
    for typed in ("partira relance", '"relance partira"', "relance avril"):
        assert search_lines(app, typed) == ["Une relance partira."], typed
    assert search_lines(app, '"partira relance"') == []


def test_a_day_finds_its_meeting(app: Application, april_meeting: int) -> None:
    assert [answer.route for answer in app.search.find("13/4").results] == [MeetingRoute(april_meeting)]


def test_draft_minutes_are_found_by_the_sentences_generated_from_a_vote(app: Application, clock: FixedClock) -> None:
    meeting, _people = prepare_board(app)
    resolution = add_resolution(app, meeting)
    go_to_meeting_day(app, clock, meeting)
    tick(app, meeting)
    assert search_lines(app, "unanimité") == []

    record_vote(app, meeting, resolution)
    prepare_minutes(app, meeting)
    app.minute_book.finish(meeting)
    (answer,) = app.search.find("unanimité").results
    assert answer.group is SearchGroup.MINUTES


def test_a_typo_is_corrected_only_when_nothing_else_is_found(app: Application, caillou: int) -> None:
    guess = app.search.find("cailou")
    assert guess.corrected_text == "caillou"
    assert [answer.entry.title for answer in guess.results] == ["Caillou & Fils"]

    add_member(app, "Cailou")
    assert app.search.find("cailou").corrected_text == ""
    assert search_lines(app, "cailou") == ["Cailou"]


def test_a_typo_in_a_short_word_is_not_corrected(app: Application, caillou: int) -> None:
    assert search_lines(app, "fils") != []
    assert search_lines(app, "fuls") == []


def test_an_amount_finds_payments_and_sentences_of_that_amount_only(app: Application, caillou: int) -> None:
    for amount in ("600", "6000", "600.50"):
        app.dues.record_payment(
            RecordPayment(party_id=caillou, paid_on=date(2027, 5, 3), amount=Decimal(amount), keep_credit=True)
        )
    add_minutes(app, date(2027, 4, 13), "Il doit 600 €.\n\nElle doit 1 600,00 €.")

    assert search_lines(app, "600,00") == ["600,00 €", "Il doit 600 €."]
    assert search_lines(app, "600,5") == ["600,50 €"]


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
def test_query_syntax_and_odd_characters_do_not_break_the_search(app: Application, caillou: int) -> None:
    for text in ('"', '""a', "* OR", "title: NEAR(a b)", "a AND", "^(", "'; --", "\0", "½ ² ٣٣٣٣", "+", "0,", "é" * 99):
        assert all(answer.line.text for answer in app.search.find(text).results), text


def test_the_text_of_a_document_is_extracted_once_searchable_and_deleted_with_it(
    app: Application, caillou: int
) -> None:
    meeting = add_minutes(app, date(2027, 4, 13), "Rien.")
    for title, content in (("Statuts", statutes_pdf()), ("Courrier scanné", statutes_pdf(is_scan=True))):
        app.minutes.add_annex(AddAnnex(meeting_id=meeting, title=title, file_name="a.pdf", content=content))

    assert app.search.update_index() == 2
    assert [
        answer.entry.title for answer in app.search.search_index("scanné", group=SearchGroup.DOCUMENTS).results
    ] == ["Courrier scanné"]

    # A file opened read-only finds the extracted text too.
    read_only_app = Application(Store.open(app.store.target, clock=app.clock, read_only=True))
    assert search_lines(read_only_app, "vacance")
    read_only_app.close_without_backup()

    before = app.history()
    (page,) = app.search.find("vacance").results
    assert page.sentence.startswith("En cas de vacance")
    assert page.detail.text == "Statuts · page 1"
    assert page.entry.file is not None
    assert page.entry.file.page == 1
    assert "texte non lisible (image)" in app.search.find("scanné", group=SearchGroup.DOCUMENTS).results[0].detail.text
    assert app.history() == before

    # Another workstation has nothing left to extract.
    with other_workstation(app) as colleague:
        assert colleague.search.update_index() == 0

    with app.store.write() as unit:
        unit.session.execute(delete(attachment))
        assert unit.session.scalar(select(func.count()).select_from(attachment_text)) == 0


def test_word_excel_and_text_files_are_read_and_a_damaged_one_stops_no_other(tmp_path: Path) -> None:
    docx = io.BytesIO()
    with zipfile.ZipFile(docx, "w") as archive:
        xml = '<w:p><w:t>Ba</w:t><w:t>il &amp; loyer</w:t></w:p><w:br w:type="page"/>Fin'
        archive.writestr("word/document.xml", xml)
    write_table(tmp_path / "a.xlsx", ["Poste", "Ville"], [["Salon", "Niort"]])
    contents = (docx.getvalue(), b"%PDF-1.4 rien", (tmp_path / "a.xlsx").read_bytes(), "Été\r\n".encode("cp1252"))
    assert list(extract_document_pages(contents)) == [
        ["Bail & loyer", "Fin"],
        [],
        ["Poste ; Ville\nSalon ; Niort"],
        ["Été"],
    ]


def test_the_caller_briefing_lists_tasks_and_the_registrations_of_the_caller_and_colleagues(
    app: Application, caillou: int
) -> None:
    caller = app.members.member(caillou).contacts[0].person_id
    app.tasks.save_task(SaveTask(party_id=caillou, text="Envoyer le plan", due_on=date(2027, 6, 3)))
    for day, participant in ((10, {"name": "Élodie Jarry"}), (20, {"person_id": caller})):
        when = {"starts_on": date(2027, 6, day), "starts": time(9), "ends_on": date(2027, 6, day), "ends": time(11)}
        event = app.events.create_event(CreateEvent(title=f"Atelier {day}", **when))
        app.events.register(RegisterParticipant(event_id=event, organisation_id=caillou, **participant))

    assert [" ".join(fact.text.split()) for fact in app.search.caller_briefing(caillou, caller)] == [
        "À faire : Envoyer le plan",
        "Inscrit à « Atelier 20 »",
        "Élodie Jarry participe à « Atelier 10 »",
    ]


def test_words_with_a_date_find_the_events_of_that_day(app: Application, caillou: int) -> None:
    for title, day in (("Atelier cyber", 14), ("Atelier export", 15), ("Visite du port", 14)):
        held = date(2026, 12, day)
        app.events.create_event(CreateEvent(title=title, starts_on=held, starts=time(9), ends_on=held, ends=time(11)))

    for typed in ("atelier 14/12", "14/12/26 atelier", "atelier du 14 décembre", "atelier 14.12"):
        assert search_lines(app, typed) == ["Atelier cyber"]
        assert app.search.find(typed).corrected_text == ""
    for typed in ("15.12", "15.12.2026", "15-12-26"):
        assert search_lines(app, typed) == ["Atelier export"]


def test_a_fraction_or_the_start_of_a_phone_number_is_still_found_as_text(app: Application, caillou: int) -> None:
    add_minutes(app, date(2026, 1, 8), "La majorité des 2/3 est atteinte.")
    assert search_lines(app, "majorité 2/3") == ["La majorité des 2/3 est atteinte."]
    add_minutes(app, date(2026, 2, 8), "Appeler le 06 12 34 56 78.")
    assert search_lines(app, "06.12") == ["Appeler le 06 12 34 56 78."]


def test_a_date_with_a_year_matches_only_that_year(app: Application, caillou: int) -> None:
    add_minutes(app, date(2026, 1, 8), "Le salon du 14 décembre 2025 a plu.")
    assert [app.search.find(f"salon 14/12/{year}").ignored_words for year in (25, 23)] == [(), ("14", "12", "23")]
    assert len(search_lines(app, "salon 14/12/25")) == 1


def test_unknown_words_are_ignored_and_named(app: Application, caillou: int) -> None:
    results = app.search.find("Coordonnées complètes de Caillou")
    assert results.results[0].entry.title == "Caillou & Fils"
    assert results.ignored_words == ("Coordonnées", "complètes")
    assert app.search.find("caillou fils").ignored_words == ()


def test_the_rarer_word_is_kept_when_no_record_has_both(app: Application, caillou: int) -> None:
    for name in ("Atelier Nord", "Atelier Sud", "Atelier Est"):
        add_member(app, name)
    results = app.search.find("atelier caillou")
    assert results.results[0].entry.title == "Caillou & Fils"
    assert results.ignored_words == ("atelier",)


def test_several_typos_are_corrected_together(app: Application, caillou: int) -> None:
    assert app.search.find("karin de cailou").corrected_text == "karim de caillou"


def test_a_number_in_a_question_is_matched_as_a_phone_an_amount_or_a_date(app: Application, caillou: int) -> None:
    app.dues.record_payment(
        RecordPayment(party_id=caillou, paid_on=date(2027, 5, 3), amount=Decimal("45.50"), keep_credit=True)
    )
    held = date(2026, 12, 14)
    app.events.create_event(CreateEvent(title="Visite", starts_on=held, starts=time(9), ends_on=held, ends=time(11)))

    assert search_lines(app, "qui appelle du 06 39 98 12 01 ?")[0] == "06 39 98 12 01 · Karim Khelifi"
    for typed in ("45.50", "paiement de 45.5 euros", "paiement caillou"):
        assert search_lines(app, typed)[0] == "45,50 €", typed
    for typed in ("2026", "que se passe-t-il le 14/12"):
        assert search_lines(app, typed) == ["Visite"], typed


def test_next_and_last_find_the_meeting_after_or_before_today(app: Application, caillou: int) -> None:
    for day in (date(2027, 3, 2), date(2027, 5, 11), date(2027, 9, 7), date(2027, 11, 9)):
        add_minutes(app, day, "La prochaine réunion est fixée.")
    days = [app.search.find(f"{word} réunion").results[0].entry.day for word in ("prochaine", "dernière")]
    assert days == [date(2027, 9, 7), date(2027, 5, 11)]
    assert app.search.find("prochain CA").results[0].entry.day == date(2027, 9, 7), "ranks before the member Caillou"
