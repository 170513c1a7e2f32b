"""Test the annual report: its figures, its sentences, freezing and approval."""

from __future__ import annotations

import io
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, date, datetime
from pathlib import Path

import pytest
from python_calamine import CalamineWorkbook

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import get_language, set_language
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.attachments import load_attachment_content
from secretariat.features.annual_report import text as reports_text
from secretariat.features.annual_report.card_sentences import has_outdated_numbers
from secretariat.features.annual_report.commands import SaveReportSentence
from secretariat.features.annual_report.models import ReportVersion
from secretariat.features.annual_report.mutations import ReportFrozenError
from secretariat.features.annual_report.rows import AnnualReport
from secretariat.features.annual_report.rules import ReportCard
from secretariat.features.association.rules import MeetingKind, MembershipYearKind
from secretariat.features.events.rules.events import EventKind, EventState, RegistrationState
from secretariat.features.meetings.commands import SaveAgendaItem, SaveDocument
from secretariat.features.meetings.rules.agenda_titles import parse_report_year
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.members.commands import ChangeState, NewMemberData, SaveCategory, SetHeadcount
from secretariat.features.members.models import Consent
from secretariat.features.members.rules.members import Purpose, State
from secretariat.features.tasks.models import Note
from secretariat.features.tasks.rules.tasks import NoteKind
from tests.helpers.pdf.tagged_pdf import read_tagged_elements
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.holding import record_vote, tick
from tests.helpers.services.meetings_sample import build_assembly
from tests.helpers.services.privacy_sample import find_person
from tests.helpers.services.report_sample import (
    LONG_AGO,
    PRESENT,
    START_OF_2025,
    add_event,
    build_attendee,
    create_with_members,
)
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.statutes import record_usual_statutes

pytestmark = [pytest.mark.release, pytest.mark.both_databases]  # scenarios across features

TODAY = date(2027, 6, 1)


@pytest.fixture(autouse=True)
def _french() -> Iterator[None]:
    former = get_language()
    set_language("fr")
    yield
    set_language(former)


def figure_text(report: AnnualReport, key: str) -> str:
    figure = report.get(key)
    assert figure is not None
    return collapse_spaces(reports_text.format_figure_value(report, figure))


def sentence_text(report: AnnualReport, card: ReportCard) -> str:
    return collapse_spaces(report.sentences[card].text)


@pytest.fixture
def firms(app: Application) -> list[int]:
    """Return three firms: Abeille, Brume and the sole trader Mona Roy.

    Abeille came to a webinar and a club in 2026. In 2025 it came to a webinar, and to two clubs with Brume.
    """
    party_ids = create_with_members(
        app,
        {"name": "Abeille", "headcount": 12, "headcount_on": LONG_AGO},
        {"name": "Brume", "postcode": "86000"},
        {"name": "Mona Roy", "legal_form": "EI"},
    )
    abeille, brume, mona = party_ids
    add_event(
        app,
        date(2026, 3, 5),
        [
            build_attendee("Ana", abeille),
            build_attendee("Bob", abeille),
            build_attendee("Mona", mona),
            build_attendee("Gil"),
        ],
    )
    add_event(app, date(2026, 9, 5), [build_attendee("Ana", abeille)], EventKind.CLUB)
    add_event(app, date(2025, 3, 5), [build_attendee("Ana", abeille), build_attendee("Gil")])
    for month in (4, 10):
        add_event(
            app, date(2025, month, 5), [build_attendee("Ana", abeille), build_attendee("Cy", brume)], EventKind.CLUB
        )
    return party_ids


def test_the_report_counts_arrivals_departures_loyalty_and_attendance(app: Application) -> None:
    postcodes = ["79000"] * 71 + ["86000"] * 52 + ["17000"] * 34 + ["16000"] * 27
    staying = [
        {"postcode": code, "joined_on": date(2026, 5, 4) if rank < 23 else LONG_AGO}
        for rank, code in enumerate(postcodes)
    ]
    leaver = {"state": State.RESIGNED, "left_on": date(2026, 7, 1), "state_since": date(2026, 7, 1)}
    create_with_members(app, *staying, *[leaver] * 15, entered_on=TODAY)
    add_event(
        app,
        date(2026, 3, 5),
        [
            build_attendee(f"P{rank}", state=PRESENT if rank < 2619 else RegistrationState.ABSENT)
            for rank in range(3274)
        ],
    )

    report = app.annual_report.report(2026)
    keys = ("first_members", "left", "joined", "members", "balance", "loyalty", "presence")
    assert [figure_text(report, key) for key in keys] == ["176", "15", "23", "184", "+ 8", "91,5 %", "80 %"]
    parts = reports_text.format_secondary_values(ReportCard.PLACES, report.get_card_figures(ReportCard.PLACES))
    assert [*map(collapse_spaces, parts)] == ["38,6 %", "28,2 %", "18,5 %", "14,7 %"]
    assert (
        sentence_text(report, ReportCard.MEMBERS) == "En 2026, le réseau a réuni 184 adhérents, 8 de plus qu’en 2025."
    )


def test_jobs_are_totalled_by_area_with_the_number_of_known_headcounts(app: Application) -> None:
    firms = (("79000", 12), ("86000", 0), ("16000", None), ("79000", 250), ("75011", 5))
    create_with_members(app, *({"postcode": code, "headcount": jobs, "headcount_on": LONG_AGO} for code, jobs in firms))

    report = app.annual_report.report(2026)
    assert [report.value(key) for key in ("members", "jobs", "jobs_known", "areas")] == [5, 267, 4, 3]

    # For each area: its members, its jobs, and the members whose headcount is known.
    figures_by_area = {}
    for area in ("79", "86", "16", "outside", "17"):
        area_jobs = report.get(f"job:{area}")
        assert area_jobs is not None
        figures_by_area[area] = (report.value(f"place:{area}"), area_jobs.value, area_jobs.aside)
    assert figures_by_area == {
        "79": (2, 262, 2),
        "86": (1, 0, 1),
        "16": (1, 0, 0),
        "outside": (1, 5, 1),
        "17": (0, 0, 0),
    }

    app.annual_report.set_options(2026, counts_managers=True)
    assert app.annual_report.report(2026).value("jobs") == 268


def test_a_headcount_counts_only_from_its_date(app: Application) -> None:
    early, _late = create_with_members(
        app, {"headcount": 10, "headcount_on": LONG_AGO}, {"headcount": 3, "headcount_on": date(2027, 3, 1)}
    )
    app.members.set_headcount(SetHeadcount(party_id=early, count=99, counted_on=date(2027, 1, 1)))
    assert [app.annual_report.report(year).value("jobs") for year in (2026, 2027)] == [10, 102]
    jobs = app.annual_report.report(2027).get("jobs")
    assert jobs is not None
    assert jobs.before is None, "a headcount that was missing last year is not growth"


def test_members_of_each_year_are_counted_by_their_state_at_the_time(app: Application) -> None:
    paused, left, applied = create_with_members(
        app, {}, {}, {"state": State.CANDIDATE, "joined_on": None, "state_since": LONG_AGO}
    )
    for party, state, since in (
        (paused, State.SUSPENDED, date(2025, 11, 1)),
        (paused, State.ACTIVE, date(2026, 2, 1)),
        (left, State.RESIGNED, date(2027, 1, 1)),
        (applied, State.RESIGNED, date(2027, 2, 1)),
    ):
        app.members.change_state(ChangeState(party_id=party, state=state, since=since, decided_by="CA", reason="Dit"))

    lines = app.annual_report.detail(2027).lines
    assert [[line.lead_id for line in lines[f"year:{year}"]] for year in (2025, 2026, 2027)] == [
        [left],
        [paused, left],
        [paused],
    ]
    assert [line.lead_id for line in lines["left"]] == [left]


def test_only_attendees_of_events_that_took_place_are_counted(app: Application, firms: list[int]) -> None:
    for state in (EventState.CANCELLED, EventState.DRAFT, EventState.POSTPONED):
        add_event(app, date(2027, 2, 2), [build_attendee("Ana", firms[0])], state=state)
    add_event(app, date(2027, 6, 2), [build_attendee("Ana", firms[0])])
    twice = [build_attendee("Mona", person_id=firms[2]), build_attendee("Mona R.", person_id=firms[2])]
    add_event(
        app, date(2027, 2, 3), [*twice, *(build_attendee(f"X {state}", firms[1], state) for state in RegistrationState)]
    )

    report = app.annual_report.report(2027)
    assert [report.value(key) for key in ("events", "participations", f"firm:{firms[2]}")] == [1, 2, 1]
    assert figure_text(report, "presence") == "28,6 %"


def test_an_attendee_who_was_not_yet_a_member_counts_as_a_guest(app: Application) -> None:
    (late,) = create_with_members(app, {"joined_on": date(2026, 6, 1)})
    for day in (date(2026, 5, 31), date(2026, 6, 1)):
        add_event(app, day, [build_attendee("Ana", late)])
    areas = app.annual_report.report(2026).get_card_figures(ReportCard.AREAS)
    assert {figure.name: figure.value for figure in areas} == {"Deux-Sèvres": 1, "Invités": 1}


def test_sentences_say_what_rose_what_fell_and_who_never_came(app: Application, firms: list[int]) -> None:
    report = app.annual_report.report(2026)
    assert sentence_text(report, ReportCard.KINDS) == (
        "Les webinaires gagnent 2 participations ; les clubs perdent 3 participations avec une rencontre de moins."
    )
    assert (
        sentence_text(report, ReportCard.AREAS)
        == "Plus forte hausse : Deux-Sèvres, avec 1 participation de plus qu’en 2025."
    )
    assert (
        sentence_text(report, ReportCard.COMERS) == "1 adhérent n’est venu à aucun événement ; il y en avait 1 en 2025."
    )


def test_a_firm_that_came_for_the_first_time_is_marked_as_new(app: Application, firms: list[int]) -> None:
    figures = app.annual_report.report(2026).get_card_figures(ReportCard.FIRMS)
    changes = {figure.name: reports_text.format_figure_change(figure) for figure in figures}
    assert changes["Mona Roy"] == "nouveau"


def test_the_current_year_is_compared_with_the_same_days_of_last_year(app: Application, firms: list[int]) -> None:
    report = app.annual_report.report(2027)
    assert reports_text.format_report_period_name(report) == "2027 jusqu’au 1er juin"
    headline = report.get_card_figures(ReportCard.HEAD)
    assert [(figure.value, figure.before) for figure in headline if figure.key == "events"] == [(0, 1)]


def test_the_first_year_with_events_is_compared_with_nothing(app: Application, firms: list[int]) -> None:
    figures = app.annual_report.report(2025).get_card_figures(ReportCard.KINDS)
    assert {(figure.before, reports_text.format_figure_change(figure)) for figure in figures} == {(None, "")}


def test_a_report_can_be_compared_with_an_earlier_year(app: Application, firms: list[int]) -> None:
    headline = app.annual_report.report(2027, compared_year=2025).get_card_figures(ReportCard.HEAD)
    assert headline[2].before == 2


def test_the_report_follows_a_year_that_starts_in_september(app: Application) -> None:
    create_with_members(app, {}, year_kind=MembershipYearKind.FIXED, year_start_month=9)
    for day in (date(2025, 8, 31), date(2025, 9, 1), date(2026, 8, 31)):
        add_event(app, day, [])
    report = app.annual_report.report(2025)
    assert report.label == "2025-2026"
    assert report.value("events") == 2
    assert report.get_card_figures(ReportCard.MONTHS)[0].name == "Septembre"
    assert app.annual_report.reporting_year() == 2026


def test_an_edited_sentence_is_kept_until_it_is_reset(app: Application, firms: list[int]) -> None:
    proposed = app.annual_report.report(2026).sentences[ReportCard.AREAS]
    app.annual_report.save_sentence(SaveReportSentence(year=2026, card=ReportCard.AREAS, text=" Depuis\nl’antenne. "))
    assert app.annual_report.report(2026).sentences[ReportCard.AREAS] == ("Depuis l’antenne.", True)
    app.annual_report.reset_sentence(2026, ReportCard.AREAS)
    assert app.annual_report.report(2026).sentences[ReportCard.AREAS] == proposed


def test_a_sentence_of_more_than_600_characters_is_rejected() -> None:
    with pytest.raises(UserError, match="Raccourcissez"):
        SaveReportSentence(year=2026, card=ReportCard.AREAS, text="a" * 601)


def test_a_frozen_report_keeps_its_figures_and_lists_those_that_changed_since(
    app: Application, firms: list[int]
) -> None:
    app.annual_report.save_sentence(SaveReportSentence(year=2026, card=ReportCard.AREAS, text="Depuis l’antenne."))
    draft = app.annual_report.report(2026)

    app.annual_report.freeze(2026)
    frozen = app.annual_report.detail(2026)
    assert frozen.report.figures == draft.figures
    assert frozen.report.sentences == draft.sentences
    assert frozen.changed == ()

    app.members.set_headcount(SetHeadcount(party_id=firms[0], count=13, counted_on=date(2026, 1, 1)))
    assert app.annual_report.detail(2026).changed == ("jobs", "job:79")

    app.events.cancel_event(frozen.lines["events"][0].lead_id or 0)
    later = app.annual_report.detail(2026)
    assert later.report == frozen.report
    assert later.today.value("events") == 1

    # A new version takes today's figures and keeps the edited sentence.
    assert app.annual_report.start_new_version(2026) == 2
    second = app.annual_report.report(2026)
    assert second.value("jobs") == 13
    assert second.frozen_on is None
    assert sentence_text(second, ReportCard.AREAS) == "Depuis l’antenne."
    assert app.annual_report.report(2026, number=1) == frozen.report


def test_a_year_that_has_not_begun_can_be_neither_read_nor_frozen(app: Application, firms: list[int]) -> None:
    with pytest.raises(UserError, match="n’a pas commencé"):
        app.annual_report.detail(2028)
    with pytest.raises(UserError, match="n’a pas commencé"):
        app.annual_report.freeze(2028)


def test_a_year_cannot_be_compared_with_itself(app: Application, firms: list[int]) -> None:
    with pytest.raises(UserError, match="année antérieure"):
        app.annual_report.detail(2026, compared_year=2026)


def test_a_draft_cannot_get_a_new_version(app: Application, firms: list[int]) -> None:
    with pytest.raises(UserError, match="est un brouillon"):
        app.annual_report.start_new_version(2026)


def test_a_report_cannot_be_attached_to_an_extraordinary_assembly(app: Application, firms: list[int]) -> None:
    extraordinary_assembly = app.meetings.save_meeting(build_assembly(kind=MeetingKind.EXTRAORDINARY))
    with pytest.raises(UserError, match="ordinaire"):
        app.annual_report.attach_to_assembly(2026, extraordinary_assembly)


def test_a_version_that_does_not_exist_is_not_found(app: Application, firms: list[int]) -> None:
    with pytest.raises(NotFoundError):
        app.annual_report.detail(2026, number=2)


def test_a_frozen_report_refuses_every_change(app: Application, firms: list[int]) -> None:
    reports = app.annual_report
    reports.freeze(2026)
    for change in (
        lambda: reports.freeze(2026),
        lambda: reports.set_options(2026, names_firms=True),
        lambda: reports.save_sentence(SaveReportSentence(year=2026, card=ReportCard.KINDS, text="Non.")),
        lambda: reports.reset_sentence(2026, ReportCard.KINDS),
    ):
        with pytest.raises(ReportFrozenError):
            change()


def test_attaching_a_report_fills_the_expected_document_once_and_is_undone_in_one_step(
    app: Application, firms: list[int]
) -> None:
    meeting = app.meetings.save_meeting(build_assembly())
    app.meetings.save_document(SaveDocument(meeting_id=meeting, title="Rapport d’activité"))

    # Attaching a second time must not add a second document.
    for _click in range(2):
        app.annual_report.attach_to_assembly(2026, meeting)

    (document,) = app.meetings.detail(meeting).documents
    with app.store.read() as unit:
        text = collapse_spaces(extract_pdf_text(load_attachment_content(unit.session, document.digest or ""), 2))
    assert "Assemblée générale du 17 juin 2027" in text
    assert "Chiffres définitifs, arrêtés le 1er juin 2027." in text

    app.undo()
    assert app.meetings.detail(meeting).documents[0].digest is None
    assert app.annual_report.report(2026).frozen_on is None


def approve_report(
    app: Application, clock: FixedClock, firms: list[int], meeting: int, year_in_title: str = ""
) -> None:
    record_usual_statutes(app)
    app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=meeting, title=f"Rapport d’activité {year_in_title}", ballot="open")
    )
    (resolution,) = app.voting.create_resolutions_from_agenda(meeting)

    app.meetings.convene(meeting, on=date(2027, 5, 20))
    clock.instant = datetime(2027, 6, 17, 17, tzinfo=UTC)
    tick(app, meeting, firms)
    record_vote(app, meeting, resolution)


def test_the_assembly_approves_the_attached_version(app: Application, clock: FixedClock, firms: list[int]) -> None:
    meeting = app.meetings.save_meeting(build_assembly())
    app.annual_report.attach_to_assembly(2026, meeting)
    app.annual_report.start_new_version(2026)

    approve_report(app, clock, firms, meeting)
    approved = app.annual_report.report(2026, number=1)
    assert (approved.approved_on, approved.frozen_on) == (date(2027, 6, 17), date(2027, 6, 1))
    assert app.annual_report.report(2026, number=2).approved_on is None

    add_event(app, date(2026, 4, 4), [build_attendee("Ana", firms[0])])
    assert app.annual_report.report(2026, number=1) == approved


@pytest.mark.gate
def test_a_report_is_approved_when_moving_its_item_makes_its_vote_adopted(
    app: Application, clock: FixedClock, firms: list[int]
) -> None:
    record_usual_statutes(app)
    set_rule(app, "majority", "3/4", MeetingKind.EXTRAORDINARY)
    meeting = app.meetings.save_meeting(build_assembly(kind=MeetingKind.MIXED))
    app.annual_report.attach_to_assembly(2026, meeting)
    item = SaveAgendaItem(
        meeting_id=meeting, title="Rapport d’activité", ballot="open", part=AssemblyPart.EXTRAORDINARY
    )
    item_id = app.meetings.save_agenda_item(item)
    (resolution,) = app.voting.create_resolutions_from_agenda(meeting)
    clock.instant = datetime(2027, 6, 17, 17, tzinfo=UTC)
    tick(app, meeting, firms)
    record_vote(app, meeting, resolution, for_count=2, against=1)
    assert app.annual_report.report(2026).approved_on is None

    app.meetings.save_agenda_item(replace(item, item_id=item_id, part=AssemblyPart.ORDINARY))

    assert app.annual_report.report(2026).approved_on == date(2027, 6, 17)


@pytest.mark.parametrize("was_removed", [False, True])
def test_a_report_that_is_not_attached_is_not_approved(
    app: Application, clock: FixedClock, firms: list[int], was_removed: bool
) -> None:
    meeting = app.meetings.save_meeting(build_assembly())
    if was_removed:
        app.annual_report.attach_to_assembly(2026, meeting)
        app.meetings.remove_document(app.meetings.detail(meeting).documents[0].id)
    approve_report(app, clock, firms, meeting)
    report = app.annual_report.report(2026)
    assert report.approved_on is None
    assert (report.frozen_on is not None) == was_removed


@pytest.mark.parametrize(("attached_year", "approved_on"), [(2027, date(2027, 6, 17)), (2026, None)])
def test_an_agenda_item_about_the_current_year_approves_only_that_years_report(
    app: Application, clock: FixedClock, firms: list[int], attached_year: int, approved_on: date | None
) -> None:
    meeting = app.meetings.save_meeting(build_assembly())
    add_event(app, date(2027, 4, 4), [build_attendee("Ana", firms[0])])
    app.annual_report.attach_to_assembly(attached_year, meeting)

    approve_report(app, clock, firms, meeting, "2027")

    assert app.annual_report.report(2026).approved_on is None
    assert app.annual_report.report(2027).approved_on == approved_on
    assert app.annual_report.reporting_year(meeting) == 2027


def test_a_report_keeps_the_assembly_that_approved_it(app: Application, clock: FixedClock, firms: list[int]) -> None:
    app.annual_report.freeze(2026)
    with app.store.write("Approved") as unit:
        unit.get(ReportVersion, 1).approved_on = date(2027, 2, 1)
    approve_report(app, clock, firms, app.meetings.save_meeting(build_assembly()))
    assert app.annual_report.report(2026).approved_on == date(2027, 2, 1)


@pytest.mark.parametrize(
    ("title", "month", "year"),
    [
        ("Rapport", 1, None),
        ("Rapport 2027", 1, 2027),
        ("Rapport 2026 et projets 2027", 1, 2026),
        ("Rapport et perspectives 2027", 1, None),
        ("Rapport moral et rapport d’activité 2027", 1, 2027),
        ("Rapport 2027", 9, 2026),
        ("Rapport 2026", 9, 2026),
        ("Rapport 2027-2028", 9, 2027),
        ("Rapport 2027/28", 9, 2027),
    ],
)
def test_the_title_of_an_item_names_its_year(title: str, month: int, year: int | None) -> None:
    assert parse_report_year(title, date(2026, month, 1)) == year


def read_pdf(app: Application, year: int) -> bytes:
    pdf = io.BytesIO()
    app.annual_report.write_pdf(app.annual_report.report(year), pdf)
    return pdf.getvalue()


def test_the_pdf_names_firms_only_on_request_and_never_a_person(app: Application, firms: list[int]) -> None:
    assert not any(name in extract_pdf_text(read_pdf(app, 2026)) for name in ("Abeille", "Mona", "Ana "))

    app.annual_report.set_options(2026, names_firms=True)
    app.annual_report.freeze(2026)

    pdf = read_pdf(app, 2026)
    assert "Abeille" in extract_pdf_text(pdf)
    assert "Mona" not in extract_pdf_text(pdf)
    assert read_tagged_elements(pdf)
    assert [figure.name for figure in app.annual_report.report(2026).get_card_figures(ReportCard.FIRMS)] == [
        "Abeille",
        "Mona Roy",
        "Brume",
    ]


def test_the_workbook_has_numbers_days_and_a_row_for_each_participation(
    app: Application, firms: list[int], tmp_path: Path
) -> None:
    app.annual_report.write_workbook(app.annual_report.report(2026), tmp_path / "bilan.xlsx")
    book = CalamineWorkbook.from_path(tmp_path / "bilan.xlsx")
    kinds = [tuple(row[:4]) for row in book.get_sheet_by_name("Participations par type").to_python()]
    assert kinds[1:] == [("Webinaires", 4, 2, 100), ("Clubs", 1, 4, -75)]
    rows = book.get_sheet_by_name("Données").to_python()[1:]
    assert [(row[0], row[3], *row[5:]) for row in rows[2:4]] == [
        (date(2026, 3, 5), "Mona", "Mona Roy", "Deux-Sèvres"),
        (date(2026, 3, 5), "Gil", "", "Invités"),
    ]
    assert len(rows) == 5
    assert all(book.get_sheet_by_index(0).to_python()[0])


def test_a_report_frozen_before_its_year_ended_needs_a_new_version_to_be_attached(
    app: Application, clock: FixedClock, firms: list[int]
) -> None:
    now = clock.instant
    clock.instant = datetime(2026, 6, 1, 10, tzinfo=UTC)
    app.annual_report.freeze(2026)
    clock.instant = now

    meeting = app.meetings.save_meeting(build_assembly())
    with pytest.raises(UserError, match="Créer une nouvelle version"):
        app.annual_report.attach_to_assembly(2026, meeting)

    app.annual_report.start_new_version(2026)
    app.annual_report.attach_to_assembly(2026, meeting)
    approve_report(app, clock, firms, meeting)
    part = app.annual_report.report(2026, number=1)
    whole = app.annual_report.report(2026)
    assert [(report.value("events"), report.meeting_id) for report in (part, whole)] == [(1, None), (2, meeting)]
    assert whole.approved_on == date(2027, 6, 17)

    with pytest.raises(UserError, match="déjà approuvée"):
        app.annual_report.attach_to_assembly(2026, meeting)


def test_the_status_says_when_last_years_figures_differ_from_its_frozen_report(
    app: Application, firms: list[int]
) -> None:
    app.annual_report.freeze(2025)
    assert "2025" not in reports_text.format_report_status(app.annual_report.report(2026))
    app.members.set_headcount(SetHeadcount(party_id=firms[0], count=20, counted_on=date(2025, 1, 1)))
    app.annual_report.freeze(2026)
    assert collapse_spaces(reports_text.format_report_status(app.annual_report.report(2026))).endswith(
        "Les chiffres de 2025 ont été recalculés. Le rapport de cette année-là indiquait : emplois représentés 12."
    )


def test_a_firm_that_withdrew_its_consent_is_not_named(app: Application, firms: list[int]) -> None:
    with app.store.write("Sample") as unit:
        unit.add(Consent(party_id=firms[0], purpose=Purpose.PUBLICATION, given_on=LONG_AGO, withdrawn_on=LONG_AGO))
    app.annual_report.set_options(2025, names_firms=True)
    text = extract_pdf_text(read_pdf(app, 2025))
    assert "Abeille" not in text
    assert "Brume" in text


def test_anonymised_guests_are_still_counted_separately(app: Application, firms: list[int]) -> None:
    before = app.annual_report.report(2026).value("people")
    app.anonymise([find_person(app, name).id for name in ("Gil", "Bob")])
    assert app.annual_report.report(2026).value("people") == before


def test_a_member_who_came_and_left_is_not_among_the_members_who_came(app: Application) -> None:
    party_ids = create_with_members(
        app, {}, {"state": State.RESIGNED, "left_on": date(2026, 7, 1), "state_since": date(2026, 7, 1)}
    )
    add_event(app, date(2026, 3, 5), [build_attendee(f"P{party_id}", party_id) for party_id in party_ids])
    assert app.annual_report.report(2026).value("came") == 1


def test_a_corrected_sentence_is_known_to_be_outdated_once_its_figure_moves(app: Application, firms: list[int]) -> None:
    corrected = sentence_text(app.annual_report.report(2026), ReportCard.AUDIENCE) + " Merci aux 3 bénévoles."
    app.annual_report.save_sentence(SaveReportSentence(year=2026, card=ReportCard.AUDIENCE, text=corrected))
    assert not has_outdated_numbers(app.annual_report.report(2026), ReportCard.AUDIENCE)

    add_event(app, date(2026, 11, 5), [build_attendee("Zoé")])
    assert has_outdated_numbers(app.annual_report.report(2026), ReportCard.AUDIENCE)

    app.annual_report.save_sentence(
        SaveReportSentence(year=2026, card=ReportCard.AUDIENCE, text="Merci aux 3 bénévoles.")
    )
    assert not has_outdated_numbers(app.annual_report.report(2026), ReportCard.AUDIENCE)


def test_a_firm_with_several_appointments_counts_once_as_helped(app: Application, firms: list[int]) -> None:
    appointment = NoteKind.APPOINTMENT
    midnight = datetime(2025, 12, 31, 23, 30, tzinfo=UTC)
    with app.store.write("Sample") as unit:
        for rank, kind, at in (
            (0, appointment, midnight),
            (0, appointment, midnight),
            (1, NoteKind.CALL, midnight),
            (1, appointment, START_OF_2025),
        ):
            unit.add(Note(party_id=firms[rank], kind=kind, at=at, text="Vu"))
    detail = app.annual_report.detail(2026)
    assert [(line.lead_id, line.amount) for line in detail.lines["helped"]] == [(firms[0], 2)]
    assert [(figure.value, figure.before) for figure in detail.report.figures if figure.key == "helped"] == [(1, 1)]


@pytest.mark.parametrize("joined_on", [None, LONG_AGO])
def test_a_new_file_has_no_figure_for_earlier_years(app: Application, joined_on: date | None, tmp_path: Path) -> None:
    create_with_members(app, {"joined_on": joined_on, "headcount": 12, "headcount_on": TODAY}, entered_on=TODAY)
    report = app.annual_report.report(2026)
    assert report.figures == ()
    pdf = io.BytesIO()
    assert app.annual_report.write_pdf(report, pdf) == 2
    assert "Il n’y a aucun chiffre pour 2026." in extract_pdf_text(pdf.getvalue())

    app.annual_report.write_workbook(report, tmp_path / "bilan.xlsx")
    assert CalamineWorkbook.from_path(tmp_path / "bilan.xlsx").sheet_names == ["Données", "Commentaires"]

    with pytest.raises(UserError, match="aucun chiffre"):
        app.annual_report.attach_to_assembly(2026, app.meetings.save_meeting(build_assembly()))


def test_the_first_year_of_a_file_shows_only_what_was_entered(app: Application) -> None:
    create_with_members(
        app, {"headcount": 12, "headcount_on": TODAY}, {"joined_on": date(2027, 2, 1)}, entered_on=TODAY
    )
    report = app.annual_report.report(2027)
    totals = {figure.key: figure.value for figure in report.figures if not figure.name}
    assert totals == {"members": 2, "jobs": 12, "joined": 1, "jobs_known": 1, "areas": 1}
    assert "2026" not in extract_pdf_text(read_pdf(app, 2027))


def test_loyalty_begins_with_the_first_whole_year_of_the_file(app: Application) -> None:
    leaver, _stayer = create_with_members(app, {}, {}, entered_on=date(2026, 10, 1))
    app.members.change_state(ChangeState(party_id=leaver, state=State.RESIGNED, since=date(2026, 11, 1)))
    first = app.annual_report.report(2026)
    second = app.annual_report.report(2027)
    assert first.get("loyalty") is None
    assert first.value("left") == 1
    assert figure_text(second, "loyalty") == "100 %"
    assert [figure.name for figure in second.get_card_figures(ReportCard.YEARS)] == ["2026", "2027"]


def test_one_old_departure_does_not_make_later_years_known(app: Application) -> None:
    create_with_members(app, {}, {"state": State.RESIGNED, "left_on": date(2021, 7, 1)}, entered_on=TODAY)
    assert app.annual_report.report(2026).figures == ()


def test_a_member_without_a_joining_date_counts_from_the_day_of_entry(app: Application) -> None:
    create_with_members(app, {})
    category = app.members.save_category(SaveCategory(name="Écoles"))
    app.members.add_members_in_bulk([NewMemberData(name="Lycée", category_id=category, joined_on=None)])
    assert [app.annual_report.report(year).value("members") for year in (2026, 2027)] == [1, 2]


def test_a_report_without_headcounts_does_not_mention_firms_or_jobs(app: Application) -> None:
    create_with_members(app, {}, {})
    text = extract_pdf_text(read_pdf(app, 2027)).lower()
    assert [word for word in ("les entreprises", "emploi", "effectif") if word in text] == []


def test_events_entered_for_an_earlier_year_do_not_make_its_members_known(app: Application) -> None:
    visitor, _absent = create_with_members(app, {}, {}, entered_on=TODAY)
    add_event(app, date(2026, 3, 5), [build_attendee("Ana", visitor)])
    app.annual_report.freeze(2026)
    report = app.annual_report.report(2026)
    assert [
        figure.key for figure in report.get_card_figures(ReportCard.HEAD) + report.get_card_figures(ReportCard.COMERS)
    ] == ["events", "participations"]


def test_departures_are_compared_with_the_year_in_which_the_file_began(app: Application) -> None:
    first, second, _stayer = create_with_members(app, {}, {}, {}, entered_on=date(2026, 1, 5))
    app.members.change_state(ChangeState(party_id=first, state=State.RESIGNED, since=date(2026, 3, 1)))
    app.members.change_state(ChangeState(party_id=second, state=State.RESIGNED, since=date(2027, 3, 1)))

    left = app.annual_report.report(2027).get("left")

    assert left is not None
    assert (left.value, left.before) == (1, 1)


def test_member_who_leaves_on_the_last_day_counts_for_that_year_and_departs_in_the_next(
    app: Application,
) -> None:
    leaver, _stayer = create_with_members(app, {"headcount": 20}, {"headcount": 8})
    keys = ("first_members", "left", "members", "jobs")
    before = [app.annual_report.report(2026).value(key) for key in keys]

    app.members.change_state(ChangeState(party_id=leaver, state=State.RESIGNED, since=date(2026, 12, 31)))

    assert [app.annual_report.report(2026).value(key) for key in keys] == before == [2, 0, 2, 28]
    assert [app.annual_report.report(2027).value(key) for key in keys] == [2, 1, 1, 8]
