"""Test what becomes of a class that is stopped as a whole."""

from datetime import date
from decimal import Decimal
from io import BytesIO

import pypdfium2
import pytest
from sqlalchemy import event

from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.classes.documents import write_timetable
from secretariat.features.classes.service import ClassService
from secretariat.features.dues.commands import MergeActivities
from secretariat.features.dues.queries.class_places import load_awaited_places
from secretariat.features.dues.queries.class_pupils import load_season_pupils
from secretariat.features.dues.queries.enrolment_form import load_enrolment_draft
from secretariat.features.dues.queries.enrolment_sheets import load_sheet_offer
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportAnswers, RateAnswer
from secretariat.pdf.styles import MARGIN, MM
from tests.helpers import member_imports
from tests.helpers.classes import MONDAY, WEDNESDAY, get_class, save_jazz
from tests.helpers.dance_club import DanceClub
from tests.helpers.document_text import extract_lines
from tests.helpers.due_amounts import quote_renewal
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.quick

STOP_DAY = date(2027, 1, 12)


def stop_jazz(club: DanceClub) -> None:
    club.change_bea(stop=club.jazz, closed_id=club.jazz, changed_on=STOP_DAY)


def list_sheet_activities(club: DanceClub, year: int) -> list[str]:
    with club.app.store.read() as unit:
        return [activity.name for activity in load_sheet_offer(unit.session, club.app.today, year).activities]


def test_the_enrolment_form_offers_a_stopped_class_only_to_its_former_pupils(club: DanceClub) -> None:
    zoe = add_person(club.app, "Zoé Zola")
    stop_jazz(club)

    def is_offered(*party_ids: int) -> bool:
        with club.app.store.read() as unit:
            draft = load_enrolment_draft(unit.session, club.app.today, party_ids, 2026)
        return club.jazz in draft.seasons[2026].activity_prices

    assert not is_offered()
    assert not is_offered(zoe)
    assert is_offered(club.bea)  # That is how a stop entered by mistake is cancelled.


def test_a_stopped_class_leaves_the_papers_and_offers_no_place(club: DanceClub) -> None:
    service = club.app.service(ClassService)
    service.save_schedule(SaveSchedule(activity_id=club.eveil, year=2026, slots=(MONDAY,)))
    save_jazz(club, slots=(WEDNESDAY,), capacity=1)
    club.app.dues.add_to_waiting_list(add_person(club.app, "Zoé Zola"), club.jazz)

    assert_undoable(club.app, lambda: stop_jazz(club))

    timetable = BytesIO()
    write_timetable(timetable, club.app.association.letterhead(), service.classes())
    assert (get_class(club).stopped_on, get_class(club).last_pupil_ids) == (STOP_DAY, (club.bea,))
    assert "Jazz" not in " ".join(extract_lines(timetable.getvalue()))
    assert (
        [one.row.name for one in service.teacher_lists()] == list_sheet_activities(club, 2026) == ["Éveil", "Licence"]
    )
    assert not club.app.store.query(load_awaited_places, club.app.today)


def test_a_stopped_class_keeps_its_last_day_and_runs_again_next_season(club: DanceClub) -> None:
    save_jazz(club, ends_on=date(2027, 6, 26))
    stop_jazz(club)
    club.open_next_season()
    save_jazz(club, ends_on=date(2027, 6, 26), teacher="Ana")

    stopped = get_class(club)
    following = get_class(club, year=2027)
    assert (stopped.stopped_on, stopped.schedule.ends_on) == (STOP_DAY, date(2027, 6, 26))
    assert (following.stopped_on, following.schedule.ends_on) == (None, date(2028, 6, 24))
    assert "Jazz" in list_sheet_activities(club, 2027)


@pytest.mark.parametrize("line", ["Soutien;Salsa", "Réduit;Éveil", "Réduit;Jazz"])
def test_an_import_that_prices_a_season_offers_a_stopped_class_only_if_it_has_a_pupil(
    club: DanceClub, line: str
) -> None:
    stop_jazz(club)
    club.go_to(date(2027, 6, 10))
    source = club.app.imports.read_source(f"Nom;Prénom;Tarif;Cours\nRoy;Tom;Soutien;Éveil\nZola;Zoé;{line}".encode())
    answers = ImportAnswers(
        year=2027,
        rates={"Réduit": RateAnswer(name="Réduit", amount=Decimal(10))},
        activities={"Salsa": RateAnswer(name="Salsa", amount=Decimal(90))},
    )
    member_imports.run(club.app, ImportMembers(source=source, mapping=source.mapping, answers=answers))

    is_taken = "Jazz" in line
    draft = club.app.dues.season_draft(2027)
    assert ("Jazz" in list_sheet_activities(club, 2027)) is is_taken
    assert draft.stop_days == ({} if is_taken else {club.jazz: STOP_DAY})
    assert [one.amount for one in draft.stopped_classes] == ([] if is_taken else [300])


def test_a_class_is_not_stopped_by_its_last_pupil_leaving(club: DanceClub) -> None:
    club.change_bea(stop=club.jazz)

    assert get_class(club).stopped_on is None


def test_a_stopped_class_runs_again_once_it_has_a_pupil(club: DanceClub) -> None:
    stop_jazz(club)
    club.change_bea(add=club.jazz, is_mistake=True)

    assert get_class(club).stopped_on is None


def test_the_history_names_the_class_that_is_stopped(club: DanceClub) -> None:
    club.change_bea(stop=club.jazz)
    assert flat(club.app.history(limit=1)[0].label) == "« Jazz » arrêté pour Bea Noel"

    club.app.undo()
    stop_jazz(club)
    assert flat(club.app.history(limit=1)[0].label) == "Cours « Jazz » arrêté le 12 janvier 2027"


def test_the_timetable_leaves_room_between_its_text_and_the_rules(club: DanceClub) -> None:
    save_jazz(club, slots=(WEDNESDAY,))
    timetable = BytesIO()
    write_timetable(timetable, club.app.association.letterhead(), club.app.service(ClassService).classes())

    text = pypdfium2.PdfDocument(timetable.getvalue())[0].get_textpage()
    start, _length = text.search("Studio").get_next()
    assert text.get_charbox(start)[0] / MM - MARGIN > 3


def test_merging_classes_and_listing_who_waits_read_no_row_one_by_one(club: DanceClub) -> None:
    app = club.app
    reads: list[str] = []

    def count_reads(first_rank: int, count: int) -> int:
        for rank in range(first_rank, first_rank + count):
            add_person(app, f"Ana Roux{rank}", joined_on=app.today, activity_ids=(club.jazz,))
            app.dues.add_to_waiting_list(add_person(app, f"Zoé Zola{rank}"), club.jazz)

        reads.clear()
        app.service(ClassService).phones([row.party_id for row in app.dues.waiting_pupils()])
        app.store.query(load_awaited_places, app.today)
        app.dues.merge_activities(MergeActivities(absorbed_id=club.jazz, kept_id=club.eveil, year=2026))
        read_count = sum(statement.startswith("SELECT") for statement in reads)
        app.undo()
        return read_count

    event.listen(app.store.engine, "before_cursor_execute", lambda _link, _cursor, sql, *_more: reads.append(sql))
    few = count_reads(0, 2)
    assert count_reads(2, 6) <= few


@pytest.mark.parametrize("today", [date(2027, 6, 20), date(2027, 11, 20)])
def test_a_former_pupil_does_not_renew_with_a_class_that_was_stopped_since(club: DanceClub, today: date) -> None:
    zoe = add_person(club.app, "Zoé Zola", joined_on=club.app.today, activity_ids=(club.jazz, club.licence))
    club.open_next_season()
    club.change_bea(year=2027)
    club.go_to(today)
    asked = club.asked(zoe)

    assert_undoable(club.app, lambda: club.change_bea(stop=club.jazz, year=2027, closed_id=club.jazz))

    assert quote_renewal(club.app, zoe, 2027) == 70
    assert club.asked(zoe) == asked
    with club.app.store.read() as unit:
        assert club.jazz not in load_season_pupils(unit.session, today, 2027)
        assert load_season_pupils(unit.session, today, 2026)[club.jazz].enrolled_ids == {club.bea, zoe}
