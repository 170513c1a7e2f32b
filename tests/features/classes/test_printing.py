"""Test the teachers' lists and the timetable."""

from dataclasses import replace
from datetime import date
from io import BytesIO

import pytest
from pypdf import PdfReader

from secretariat.core.errors import UserError
from secretariat.core.locale_formatting import format_phone
from secretariat.features.classes.documents import write_teacher_lists, write_timetable
from secretariat.features.classes.rows import ListedPupil, TeacherList
from secretariat.features.classes.service import ClassService
from secretariat.features.members.commands import NewGuardian, SaveCustomField
from secretariat.pdf.front_pages import read_front_pages
from tests.helpers.classes import MONDAY, WEDNESDAY, save_jazz
from tests.helpers.dance_club import DanceClub
from tests.helpers.document_text import english_screens, extract_lines
from tests.helpers.families import add_person

pytestmark = pytest.mark.quick


def add_child(club: DanceClub, **fields: object) -> int:
    """Add Hugo, who is ten and owes his dues, to the class Jazz."""
    hugo = add_person(club.app, "Hugo Abel", born_on=date(2016, 1, 16), activity_ids=(club.jazz,), **fields)
    club.app.members.set_guardian(hugo, NewGuardian(first_name="Sophie", last_name="Martin", phone="0639980001"))
    return hugo


def load_jazz_list(club: DanceClub, detail: str = "") -> TeacherList:
    (teacher_list,) = club.app.service(ClassService).teacher_lists(None, [club.jazz], detail)
    return teacher_list


def read_jazz_list(club: DanceClub, detail: str = "") -> str:
    target = BytesIO()
    write_teacher_lists(target, club.app.association.letterhead(), [load_jazz_list(club, detail)])
    return " ".join(" ".join(extract_lines(target.getvalue())).split())


def test_a_teachers_list_gives_the_age_a_parent_and_her_phone_but_no_money_or_note(club: DanceClub) -> None:
    add_child(club, notes="asthme", mobile="0639980002")
    save_jazz(club, slots=(WEDNESDAY,), teacher="Ana Roy")

    with english_screens():
        text = read_jazz_list(club)

    assert "Hugo Abel 10 Sophie Martin 06 39 98 00 01" in text
    assert "Mercredi 14 h – 15 h 30, Studio · Ana Roy" in text
    assert "€" not in text
    assert "asthme" not in text


def test_an_adult_is_listed_with_her_own_phone(club: DanceClub) -> None:
    add_person(club.app, "Zoé Zola", mobile="0639980003", activity_ids=(club.jazz,))

    assert load_jazz_list(club).pupils[-1] == ListedPupil(
        name="Zoé Zola", age=None, parent="", phone=format_phone("+33639980003"), detail=""
    )


@pytest.mark.parametrize(("mobile", "parent"), [("", "Sophie Martin"), ("0639980002", "")])
def test_a_pupil_who_turns_18_keeps_his_parents_phone_until_he_has_one(
    club: DanceClub, mobile: str, parent: str
) -> None:
    hugo = add_person(club.app, "Hugo Abel", born_on=date(2009, 2, 1), activity_ids=(club.jazz,), mobile=mobile)
    club.app.members.set_guardian(hugo, NewGuardian(first_name="Sophie", last_name="Martin", phone="0639980001"))
    club.go_to(date(2027, 2, 2))

    pupil = load_jazz_list(club).pupils[0]

    assert (pupil.age, pupil.parent, pupil.phone) == (
        18,
        parent,
        format_phone("+33639980002" if mobile else "+33639980001"),
    )


def test_a_list_adds_the_notes_or_a_custom_field_on_request(club: DanceClub) -> None:
    field_id = club.app.members.save_custom_field(SaveCustomField(name="Ceinture"))
    add_child(club, notes="asthme <b>", extra={"Ceinture": "jaune"})

    assert "asthme <b>" in read_jazz_list(club, "notes")
    assert [pupil.detail for pupil in load_jazz_list(club, f"custom.{field_id}").pupils] == ["jaune", ""]


def test_in_september_those_who_have_not_renewed_are_not_listed(club: DanceClub) -> None:
    hugo = add_child(club)
    club.open_next_season()
    club.app.dues.enrol([hugo], 2027)
    club.go_to(date(2027, 9, 6))

    assert [pupil.name for pupil in load_jazz_list(club).pupils] == ["Hugo Abel"]
    assert list(load_jazz_list(club).row.to_renew) == [club.bea]


def test_the_columns_are_the_coming_lessons_until_the_last_day(club: DanceClub) -> None:
    save_jazz(club, slots=(WEDNESDAY,), ends_on=date(2027, 2, 2))

    assert load_jazz_list(club).weeks == (date(2027, 1, 20), date(2027, 1, 27))


def test_a_class_with_two_days_has_one_column_a_week_from_its_first_day(club: DanceClub) -> None:
    save_jazz(club, slots=(MONDAY, WEDNESDAY), starts_on=date(2027, 3, 2))

    weeks = load_jazz_list(club).weeks
    assert (weeks[:2], len(weeks)) == ((date(2027, 3, 1), date(2027, 3, 8)), 12)


def test_each_list_starts_its_own_sheet(club: DanceClub) -> None:
    target = BytesIO()
    lists = club.app.service(ClassService).teacher_lists()

    page_count = write_teacher_lists(target, club.app.association.letterhead(), lists)

    assert read_front_pages(target.getvalue(), page_count) == [1, 2, 3]


def test_the_timetable_shows_the_days_that_have_lessons_and_names_no_pupil(club: DanceClub) -> None:
    letterhead = club.app.association.letterhead()
    service = club.app.service(ClassService)
    with pytest.raises(UserError, match="horaire"):
        write_timetable(BytesIO(), letterhead, service.classes())

    save_jazz(club, slots=(MONDAY, WEDNESDAY), teacher="Ana Roy")
    target = BytesIO()
    write_timetable(target, letterhead, service.classes())

    text = " ".join(" ".join(extract_lines(target.getvalue())).split())
    assert "Lundi Mercredi" in text
    assert "Jazz 14 h – 15 h 30 Studio Ana Roy" in text
    assert "Autres cours : Éveil, Licence" in text
    assert "Bea" not in text


def test_a_teachers_list_names_those_yet_to_renew(club: DanceClub) -> None:
    club.open_next_season()
    club.go_to(date(2027, 9, 6))

    assert "Pas encore réinscrits : Bea Noel" in read_jazz_list(club)


def test_a_timetable_of_few_classes_is_set_in_large_type_on_one_page(club: DanceClub) -> None:
    save_jazz(club, slots=(MONDAY, WEDNESDAY), teacher="Ana Roy")
    target = BytesIO()

    page_count = write_timetable(target, club.app.association.letterhead(), club.app.service(ClassService).classes())

    sizes = {}
    PdfReader(target).pages[0].extract_text(
        visitor_text=lambda text, _page, _line, _font, size: sizes.update({text.strip(): size})
    )
    assert page_count == 1
    assert sizes["Jazz"] >= 20


def test_large_type_never_splits_a_lesson_over_two_rows(club: DanceClub) -> None:
    teacher = "Marie-Christine de La Roche et Jean-Baptiste Saint-André, avec les élèves du conservatoire"
    days = [replace(MONDAY, weekday=day, place=f"Gymnase du collège Albert-Camus, salle {day}") for day in range(4)]
    save_jazz(club, slots=tuple(days), teacher=teacher)
    target = BytesIO()

    write_timetable(target, club.app.association.letterhead(), club.app.service(ClassService).classes())

    assert " ".join(" ".join(extract_lines(target.getvalue())).split()).count(teacher) == 4
