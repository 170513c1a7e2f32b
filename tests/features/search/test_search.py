"""« Rechercher partout » finds what the file holds now, whoever wrote it, and leaves no trace."""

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
from secretariat.features.meetings.commands import SaveMeeting, SaveMinutes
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
from tests.helpers.meetings import vote_all_for
from tests.helpers.services.import_files import create_association, csv_file
from tests.helpers.services.voting_sample import board_in_session
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


def add(app: Application, name: str, **facts: object) -> int:
    category = app.members.categories()[0].id
    return app.members.add_member(AddMember(name=name, category_id=category, **facts))  # type: ignore[arg-type]


def lines(app: Application, text: str) -> list[str]:
    return [" ".join(answer.line.text.split()) for answer in app.search.find(text).results]


def minutes(app: Application, day: date, body: str) -> int:
    meeting = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=day, starts=time(18)))
    app.meetings.save_minutes(SaveMinutes(meeting_id=meeting, chaired_by="", secretary="", body=body))
    return meeting


@pytest.fixture
def caillou(app: Application) -> int:
    karim = NewContact(first_name="Karim", last_name="Khelifi", function="Gérant", mobile="06 39 98 12 01")
    create_association(app).members.save_category(SaveCategory(name="Entreprise"))
    return add(app, "Caillou & Fils", city="Niort", phone="05 36 49 77 10", contacts=(karim,))


def test_it_follows_an_action_its_undoing_an_import_and_a_colleague(
    app: Application, caillou: int, tmp_path: Path
) -> None:
    assert lines(app, "galet") == []
    app.members.edit_member(EditMember(party_id=caillou, version=app.members.member(caillou).version, name="Galet"))
    assert lines(app, "galet") == ["Galet"]
    (former,) = app.search.find("caillou").results
    assert "anciennement Caillou & Fils" in former.detail.text
    app.undo()
    assert lines(app, "galet") == []
    app.redo()
    assert lines(app, "galet") == ["Galet"]
    app.imports.import_file(csv_file(tmp_path / "l.csv", [["Raison sociale", "Ville"], ["Galets du Port", "Royan"]]))
    assert lines(app, "galet") == ["Galet", "Galets du Port"]
    app.undo()
    with other_workstation(app) as colleague:
        colleague.notes.add_note(AddNote(party_id=caillou, text="Livre des galets jeudi."))
    assert lines(app, "galet") == ["Galet", "Livre des galets jeudi."]


def test_it_reads_again_only_what_was_written_and_records_nothing(app: Application, caillou: int) -> None:
    app.association.set_feature_enabled("grants", False)  # grants read the tasks too
    app.search.find("caillou")
    app.notes.save_task(SaveTask(text="Commander des badges"))
    before = app.history()
    read = list[int]()
    app.search.update_index(Progress(lambda done, _total, _text: read.append(done)))
    assert len(read) == 2  # the notes and the objectives
    app.search.update_index(Progress(lambda done, _total, _text: read.append(done)))
    assert len(read) == 2
    assert lines(app, "badge") == ["Commander des badges"]
    assert app.history() == before


def test_a_reading_that_was_stopped_goes_on_the_next_time(app: Application, caillou: int) -> None:
    app.notes.add_note(AddNote(party_id=caillou, text="Veut un stand."))
    progress = Progress(lambda *_args: progress.cancel())
    with pytest.raises(OperationCancelledError):
        app.search.update_index(progress)
    assert [len(app.search.search_index(text).results) for text in ("khelifi", "stand")] == [1, 0]
    assert lines(app, "stand") == ["Veut un stand."]


def test_what_it_forgets_is_not_found_nor_guessed_whatever_the_journal_says(app: Application, caillou: int) -> None:
    assert lines(app, "khelifi") == ["Karim Khelifi"]
    with app.store.write() as unit:
        unit.session.execute(update(Party).where(Party.name == "Karim Khelifi").values(name="Anonyme"))
    app.search.clear_index()
    assert (lines(app, "khelifi"), lines(app, "kelifi"), lines(app, "anonyme")) == ([], [], ["Anonyme"])


def test_a_telephone_comes_first_with_what_to_know(app: Application, caillou: int) -> None:
    note = app.notes.add_note(AddNote(party_id=caillou, text="Rappeler au 06 39 98 12 01", kind=NoteKind.CALL))
    caller, noted = app.search.find("+33 6 39 98").results
    assert (caller.group, caller.matched_phone[1], caller.detail.text) == (
        SearchGroup.PHONES,
        "portable",
        "Gérant · Caillou & Fils",
    )
    assert caller.route == MemberRoute(caillou, app.members.member(caillou).contacts[0].person_id)
    assert noted.route == MemberJournalRoute(caillou, note_id=note)
    assert lines(app, "7710") == ["05 36 49 77 10 · Caillou & Fils"]
    assert lines(app, "710") == []
    assert [" ".join(f"{fact.text} {fact.when}".split()) for fact in app.search.caller_briefing(caillou)] == [
        "Dernier appel : Rappeler au 06 39 98 12 01 1er juin"
    ]


def test_whole_words_come_before_parts_and_records_put_away_last(app: Application, caillou: int) -> None:
    gone = add(app, "Tech")
    for name in ("Biotech", "Technopole", "Val Tech"):
        add(app, name)
    app.members.archive_members([gone])
    assert lines(app, "tech") == ["Val Tech", "Technopole", "Biotech", "Tech"]
    assert app.search.find("tech").results[-1].entry.rank is SearchRank.ARCHIVED
    (section,) = app.search.find("tech", limit=2).sections
    assert len(section.results) == 2 < section.count


def test_sentences_come_whole_words_first_then_the_latest_then_their_synonyms(app: Application, caillou: int) -> None:
    minutes(app, date(2027, 5, 11), "Un rappel suffit.\n\nLe relanceur est en panne.")
    minutes(app, date(2027, 3, 2), "Il faut espacer les relances.")
    april = minutes(app, date(2027, 4, 13), "## 2. Cotisations\n\nOn attend. Une **relance** partira.\n\nD’accord.")
    assert lines(app, "relancer") == [
        "Une relance partira.",
        "Il faut espacer les relances.",
        "Un rappel suffit.",
    ]
    first, _second, begun, near = app.search.find("relance").results
    assert (begun.sentence, near.quality) == ("Le relanceur est en panne.", MatchQuality.NEAR)
    assert [line.text for line in first.context_sentences] == ["On attend.", "Une relance partira.", "D’accord."]
    assert first.detail.text.endswith("point 2")
    assert "mardi 13 avril 2027" in " ".join(first.quotation.split())
    assert lines(app, "partira relance") == lines(app, '"relance partira"') == lines(app, "relance avril")
    assert lines(app, '"partira relance"') == []
    assert [answer.route for answer in app.search.find("13/4").results] == [MeetingRoute(april)]


def test_a_draft_is_found_by_the_sentences_of_its_facts(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    assert lines(app, "unanimité") == []
    app.voting.open_vote(board.resolution)
    vote_all_for(app, board.resolution)
    app.voting.proclaim(board.resolution)
    (answer,) = app.search.find("unanimité").results
    assert answer.group is SearchGroup.MINUTES


def test_a_deposit_slip_is_tried_only_when_nothing_else_is_found_and_is_said(app: Application, caillou: int) -> None:
    guess = app.search.find("cailou")
    assert (guess.corrected_text, [answer.entry.title for answer in guess.results]) == ("caillou", ["Caillou & Fils"])
    assert lines(app, "fils") != [] == lines(app, "fuls")
    add(app, "Cailou")
    assert (app.search.find("cailou").corrected_text, lines(app, "cailou")) == ("", ["Cailou"])


def test_an_amount_finds_payments_and_sentences_of_that_amount_only(app: Application, caillou: int) -> None:
    for amount in ("600", "6000", "600.50"):
        app.dues.record_payment(
            RecordPayment(party_id=caillou, paid_on=date(2027, 5, 3), amount=Decimal(amount), keep_credit=True)
        )
    minutes(app, date(2027, 4, 13), "Il doit 600 €.\n\nElle doit 1 600,00 €.")
    assert lines(app, "600,00") == ["600,00 €", "Il doit 600 €."]
    assert lines(app, "600,5") == ["600,50 €"]


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
def test_nothing_that_is_typed_is_taken_for_an_order_of_the_index(app: Application, caillou: int) -> None:
    for text in ('"', '""a', "* OR", "title: NEAR(a b)", "a AND", "^(", "'; --", "\0", "½ ² ٣٣٣٣", "+", "0,", "é" * 99):
        assert all(answer.line.text for answer in app.search.find(text).results), text


def test_a_document_is_read_once_and_its_text_goes_with_it(app: Application, caillou: int) -> None:
    meeting = minutes(app, date(2027, 4, 13), "Rien.")
    for title, content in (("Statuts", statutes_pdf()), ("Courrier scanné", statutes_pdf(is_scan=True))):
        app.minutes.add_annex(AddAnnex(meeting_id=meeting, title=title, file_name="a.pdf", content=content))
    assert app.search.update_index() == 2
    assert [
        answer.entry.title for answer in app.search.search_index("scanné", group=SearchGroup.DOCUMENTS).results
    ] == ["Courrier scanné"]
    looking = Application(Store.open(app.store.target, clock=app.clock, read_only=True))
    assert lines(looking, "vacance")
    looking.close_without_backup()
    before = app.history()
    (page,) = app.search.find("vacance").results
    assert page.sentence.startswith("En cas de vacance")
    assert (page.detail.text, page.entry.file and page.entry.file.page) == ("Statuts · page 1", 1)
    assert "texte non lisible (image)" in app.search.find("scanné", group=SearchGroup.DOCUMENTS).results[0].detail.text
    assert app.history() == before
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


def test_a_caller_hears_what_was_promised_and_whose_registration_it_is(app: Application, caillou: int) -> None:
    caller = app.members.member(caillou).contacts[0].person_id
    app.notes.save_task(SaveTask(party_id=caillou, text="Envoyer le plan", due_on=date(2027, 6, 3)))
    for day, who in ((10, {"name": "Élodie Jarry"}), (20, {"person_id": caller})):
        when = {"starts_on": date(2027, 6, day), "starts": time(9), "ends_on": date(2027, 6, day), "ends": time(11)}
        event = app.events.create_event(CreateEvent(title=f"Atelier {day}", **when))
        app.events.register(RegisterParticipant(event_id=event, organisation_id=caillou, **who))
    assert [" ".join(fact.text.split()) for fact in app.search.caller_briefing(caillou, caller)] == [
        "À faire : Envoyer le plan",
        "Inscrit à « Atelier 20 »",
        "Élodie Jarry participe à « Atelier 10 »",
    ]


def test_words_beside_a_day_find_what_is_held_that_day(app: Application, caillou: int) -> None:
    for title, day in (("Atelier cyber", 14), ("Atelier export", 15), ("Visite du port", 14)):
        held = date(2026, 12, day)
        app.events.create_event(CreateEvent(title=title, starts_on=held, starts=time(9), ends_on=held, ends=time(11)))
    for typed in ("atelier 14/12", "14/12/26 atelier", "atelier du 14 décembre", "atelier 14.12"):
        assert (lines(app, typed), app.search.find(typed).corrected_text) == (["Atelier cyber"], "")
    for typed in ("15.12", "15.12.2026", "15-12-26"):
        assert lines(app, typed) == ["Atelier export"]
    minutes(app, date(2026, 1, 8), "La majorité des 2/3 est atteinte.")
    assert lines(app, "majorité 2/3") == ["La majorité des 2/3 est atteinte."]
    minutes(app, date(2026, 2, 8), "Appeler le 06 12 34 56 78.")
    assert lines(app, "06.12") == ["Appeler le 06 12 34 56 78."]


def test_a_day_beside_words_keeps_its_year(app: Application, caillou: int) -> None:
    minutes(app, date(2026, 1, 8), "Le salon du 14 décembre 2025 a plu.")
    assert [app.search.find(f"salon 14/12/{year}").ignored_words for year in (25, 23)] == [(), ("14", "12", "23")]
    assert len(lines(app, "salon 14/12/25")) == 1


def test_unknown_words_are_ignored_and_named(app: Application, caillou: int) -> None:
    results = app.search.find("Coordonnées complètes de Caillou")
    assert (results.results[0].entry.title, results.ignored_words) == ("Caillou & Fils", ("Coordonnées", "complètes"))
    assert app.search.find("caillou fils").ignored_words == ()


def test_the_rarer_word_is_kept_when_two_never_meet(app: Application, caillou: int) -> None:
    for name in ("Atelier Nord", "Atelier Sud", "Atelier Est"):
        add(app, name)
    results = app.search.find("atelier caillou")
    assert (results.results[0].entry.title, results.ignored_words) == ("Caillou & Fils", ("atelier",))


def test_several_typos_are_corrected_together(app: Application, caillou: int) -> None:
    assert app.search.find("karin de cailou").corrected_text == "karim de caillou"


def test_a_number_among_words_keeps_each_of_its_readings(app: Application, caillou: int) -> None:
    app.dues.record_payment(
        RecordPayment(party_id=caillou, paid_on=date(2027, 5, 3), amount=Decimal("45.50"), keep_credit=True)
    )
    held = date(2026, 12, 14)
    app.events.create_event(CreateEvent(title="Visite", starts_on=held, starts=time(9), ends_on=held, ends=time(11)))
    assert lines(app, "qui appelle du 06 39 98 12 01 ?")[0] == "06 39 98 12 01 · Karim Khelifi"
    for typed in ("45.50", "paiement de 45.5 euros", "paiement caillou"):
        assert lines(app, typed)[0] == "45,50 €", typed
    for typed in ("2026", "que se passe-t-il le 14/12"):
        assert lines(app, typed) == ["Visite"], typed


def test_next_and_last_choose_the_side_of_today(app: Application, caillou: int) -> None:
    for day in (date(2027, 3, 2), date(2027, 5, 11), date(2027, 9, 7), date(2027, 11, 9)):
        minutes(app, day, "La prochaine réunion est fixée.")
    days = [app.search.find(f"{word} réunion").results[0].entry.day for word in ("prochaine", "dernière")]
    assert days == [date(2027, 9, 7), date(2027, 5, 11)]
    assert app.search.find("prochain CA").results[0].entry.day == date(2027, 9, 7), "before Caillou"
