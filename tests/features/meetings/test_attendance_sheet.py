"""Test the attendance sheet of a live meeting: who attended and when, and the totals at the opening."""

from __future__ import annotations

import io
from collections.abc import Iterator

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import get_language, set_language
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, MeetingCheckOut, OpenLiveMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.pdf.attendance_sheet import AttendanceSheetContent, AttendanceSheetRow, write_attendance_sheet
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services.board_sample import at, prepare_board
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.services.minutes_generation import flat
from tests.helpers.services.voting_sample import set_rule


@pytest.fixture(autouse=True)
def french() -> Iterator[None]:
    before = get_language()
    set_language("fr")
    yield
    set_language(before)


def hold_board_meeting(app: Application, clock: FixedClock, *, until_closed: bool = True) -> int:
    """Hold a board meeting with arrivals, departures and proxies, and return its id.

    Paul joins by video, leaves and returns. Hugo arrives although he is represented. Basile and Léa leave.
    """
    meeting, people = prepare_board(app)
    set_rule(app, "max_proxies", 2)

    clock.instant = at(14, 0)
    for giver in ("Inès", "Hugo"):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people[giver], holder_id=people["Léa"]))
    for name, person_id in people.items():
        if name not in ("Inès", "Hugo", "Maud", "Paul", "Odile"):
            app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=person_id))
    excused = RecordPresence(meeting_id=meeting, party_id=people["Odile"], presence=AttendanceStatus.EXCUSED)
    app.meetings.record_presence(excused)

    clock.instant = at(15, 0)
    app.live_meeting.open_meeting(
        OpenLiveMeeting(meeting_id=meeting, chair_id=people["Alix"], chaired_by="Alix Renard")
    )

    paul = MeetingCheckIn(meeting_id=meeting, party_id=people["Paul"], mode=ParticipationMode.REMOTE)
    clock.instant = at(15, 5)
    app.live_meeting.check_in(paul)
    clock.instant = at(15, 10)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Paul"]))
    clock.instant = at(15, 12)
    app.live_meeting.check_in(paul)

    clock.instant = at(15, 20)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    clock.instant = at(15, 30)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Basile"], holder_id=people["Noé"]))
    clock.instant = at(15, 40)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Léa"]))

    clock.instant = at(16, 0)
    if until_closed:
        app.live_meeting.close_meeting(meeting)
    return meeting


def index_rows_by_first_name(sheet: AttendanceSheetContent) -> dict[str, AttendanceSheetRow]:
    return {row.name.split(" ")[0]: row for row in sheet.rows}


def row_texts(row: AttendanceSheetRow) -> tuple[str, ...]:
    return tuple(flat(text) for text in (row.votes, row.proxies, row.hours, row.note))


def test_rows_show_arrival_and_departure_times_and_when_proxies_started_or_ended(
    app: Application, clock: FixedClock
) -> None:
    rows = index_rows_by_first_name(app.minutes.attendance_sheet(hold_board_meeting(app, clock)))
    assert row_texts(rows["Jules"]) == ("1", "", "", "")
    assert row_texts(rows["Paul"]) == ("—", "", "", "à distance, 15 h 05 – 15 h 10, 15 h 12 – 16 h (1 voix)")
    assert row_texts(rows["Hugo"]) == (
        "—",
        "",
        "Représenté par Léa Guérin, 15 h – 15 h 20 ; en salle, 15 h 20 – 16 h (1 voix)",
        "",
    )
    assert row_texts(rows["Basile"]) == (
        "1",
        "",
        "En salle, 14 h – 15 h 30 ; représenté par Noé Prigent, 15 h 30 – 16 h",
        "",
    )
    assert row_texts(rows["Léa"]) == (
        "3",
        "Pouvoirs d’Inès Carlier (plus valable à partir de 15 h 40) et de Hugo Delmas (annulé à 15 h 20)",
        "En salle, 14 h – 15 h 40",
        "",
    )
    assert row_texts(rows["Inès"]) == ("—", "", "", "représentée par Léa Guérin, 15 h – 15 h 40")
    assert row_texts(rows["Noé"]) == ("1", "Pouvoir de Basile Cordier (à partir de 15 h 30)", "", "")


def test_totals_are_those_of_the_opening_and_match_the_rows(app: Application, clock: FixedClock) -> None:
    sheet = app.minutes.attendance_sheet(hold_board_meeting(app, clock))

    assert [(flat(label), value) for label, value in sheet.totals] == [
        ("Présents à l’ouverture", "12"),
        ("À distance à l’ouverture", "0"),
        ("Représentés à l’ouverture", "2"),
        ("Voix à l’ouverture", "14"),
        ("Arrivés ensuite", "2"),
    ]
    assert sum(int(row.votes) for row in sheet.rows if row.votes != "—") == 14
    assert flat(sheet.facts[-1]).startswith("Les voix sont comptées à l’ouverture, à 15 h.")

    assert (
        "12 membres présents et 2 membres représentés à l’ouverture de la séance, soit 14 voix sur 17, puis 2 membres "
        "arrivés en cours de séance, est certifiée exacte"
    ) in flat(sheet.certification)
    assert [tuple(map(flat, line)) for line in sheet.connections] == [
        ("Paul Œuvrard", "15 h 05, 15 h 12", "15 h 10, 16 h")
    ]


def test_absent_and_excused_members_are_listed_without_a_row_to_sign(app: Application, clock: FixedClock) -> None:
    sheet = app.minutes.attendance_sheet(hold_board_meeting(app, clock))
    away = {label: [name.split(" ")[0] for name in names] for label, names in sheet.missing}
    assert away["Excusés"] == ["Odile"]
    assert "Maud" in away["Absents"]
    assert not {name for names in away.values() for name in names} & {row.name.split(" ")[0] for row in sheet.rows}

    file = io.BytesIO()
    write_attendance_sheet(file, sheet)
    assert "Excusés (1)" in flat(" ".join(texts(file.getvalue())))


def test_sheet_has_spare_lines_until_the_meeting_is_closed(app: Application, clock: FixedClock) -> None:
    meeting = hold_board_meeting(app, clock, until_closed=False)
    assert app.minutes.attendance_sheet(meeting).spare_line_count > 0
    app.live_meeting.close_meeting(meeting)
    assert app.minutes.attendance_sheet(meeting).spare_line_count == 0


def test_the_blank_sheet_has_a_box_for_the_secretary_yet_to_be_chosen(app: Application) -> None:
    meeting, _people = prepare_board(app)
    _chair, secretary = app.minutes.attendance_sheet(meeting).signatories
    assert (secretary.role, secretary.name) == ("Secrétaire de séance", "")


def test_sheet_marks_nobody_absent_while_the_meeting_is_open(app: Application, clock: FixedClock) -> None:
    rows = index_rows_by_first_name(app.minutes.attendance_sheet(hold_board_meeting(app, clock, until_closed=False)))
    assert row_texts(rows["Maud"]) == ("—", "", "", "")
    assert flat(rows["Hugo"].hours) == "Représenté par Léa Guérin, 15 h – 15 h 20 ; en salle, 15 h 20 (1 voix)"


def test_proxy_counts_from_the_arrival_of_its_holder(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)

    clock.instant = at(15, 0)
    app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people["Inès"], holder_id=people["Léa"]))
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Alix"]))
    app.live_meeting.open_meeting(
        OpenLiveMeeting(meeting_id=meeting, chair_id=people["Alix"], chaired_by="Alix Renard")
    )

    clock.instant = at(15, 30)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Léa"]))
    clock.instant = at(15, 35)
    # Moving from the room to video is no departure, so the proxy stays valid.
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Léa"], mode=ParticipationMode.REMOTE))
    clock.instant = at(16, 0)
    app.live_meeting.close_meeting(meeting)

    sheet = app.minutes.attendance_sheet(meeting)
    rows = index_rows_by_first_name(sheet)
    assert row_texts(rows["Léa"]) == (
        "—",
        "Pouvoir d’Inès Carlier (à partir de 15 h 30)",
        "En salle, 15 h 30 – 15 h 35 (2 voix) ; à distance, 15 h 35 – 16 h",
        "",
    )
    assert flat(rows["Inès"].note) == "représentée par Léa Guérin, 15 h 30 – 16 h (1 voix)"
    assert [value for _label, value in sheet.totals] == ["1", "0", "0", "1", "1", "1"]


def test_printed_sheet_repeats_its_header_and_splits_no_row_across_pages(app: Application, clock: FixedClock) -> None:
    file = io.BytesIO()
    app.minutes.print_attendance_sheet(hold_board_meeting(app, clock), file)
    pages = [flat(page) for page in texts(file.getvalue())]
    pages_with_rows = [page for page in pages if "Administrat" in page]
    assert all("Signature, ou représenté par" in page for page in pages_with_rows)
    (page,) = [page for page in pages_with_rows if "Léa Guérin Administratrice" in page]
    assert "et de Hugo Delmas (annulé à 15 h 20) En salle, 14 h – 15 h 40" in page


def test_members_without_a_vote_sign_in_a_separate_section_and_are_not_counted(
    app: Application, clock: FixedClock
) -> None:
    sample = prepare(app)
    clock.instant = at(18, 0)

    sheet = app.minutes.attendance_sheet(sample.meeting_id)
    assert [row.name for row in sheet.non_voters] == ["L’Amie du numérique"]
    assert {row.name: row.votes for row in sheet.rows}["Atelier Brume"] == "—"
    assert "L’Amie du numérique" not in [row.name for row in sheet.rows]

    for name in ("Abeille", "Amie"):
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=sample.meeting_id, party_id=sample.members[name]))
    clock.instant = at(18, 30)
    app.live_meeting.open_meeting(
        OpenLiveMeeting(meeting_id=sample.meeting_id, chair_id=sample.members["Abeille"], chaired_by="Claire Aubert")
    )
    clock.instant = at(19, 0)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=sample.meeting_id, party_id=sample.members["Amie"]))
    clock.instant = at(20, 0)
    app.live_meeting.close_meeting(sample.meeting_id)

    sheet = app.minutes.attendance_sheet(sample.meeting_id)
    assert [row_texts(row) for row in sheet.non_voters] == [("—", "", "En salle, 18 h – 19 h", "")]
    assert [value for _label, value in sheet.totals] == ["1", "0", "0", "1"]

    file = io.BytesIO()
    write_attendance_sheet(file, sheet)
    assert "N° Sans droit de vote, non comptés Voix Signature" in flat(" ".join(texts(file.getvalue())))
