"""The demonstration keeps the rules that it shows."""

from __future__ import annotations

import io
import shutil
from collections import Counter
from collections.abc import Iterator
from datetime import date, datetime, timedelta
from pathlib import Path

import pypdf
import pytest

from secretariat.application import Application
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Refusal
from secretariat.base.i18n import language, set_language
from secretariat.bodies.rules import BodyKind, Function, Origin
from secretariat.demo.build import refuse_too_few
from secretariat.demo.figures import PROFILES, Profile
from secretariat.demo.programme import is_over, programme
from secretariat.events.rules import EventStatus
from secretariat.meetings.rules import MeetingState, MinutesState, Presence
from secretariat.meetings.sitting.rules import MovementKind
from secretariat.members.rules import Channel
from secretariat.newsletter.rules import IssueState
from secretariat.reports.rules import Card
from secretariat.seasons.rules import Rank
from secretariat.seasons.rules.plans import season_to_plan, whole_season
from secretariat.store.plain import raw_connection
from secretariat.store.store import Store
from tests.helpers.reading import pages_of
from tests.helpers.remembered import made_once
from tests.services.conftest import NOON

pytestmark = pytest.mark.slow


def _opened(folders: pytest.TempPathFactory, now: datetime, profile: str = "metropole") -> Iterator[Application]:
    """A copy of the demonstration of an instant, which is built once whichever processes ask for it."""

    def build(file: Path) -> None:
        made = Application(Store.create(file, clock=FixedClock(now), actor="A", seat="s"))
        made.build_demonstration(profile=profile)
        made.close()

    former = language()
    set_language("fr")
    file = shutil.copy(made_once(folders, f"{profile}-{now:%m%d}", build), folders.mktemp(profile))
    app = Application(Store.open(file, clock=FixedClock(now), actor="A", seat="s"))
    yield app
    app.let_go()
    set_language(former)


@pytest.mark.parametrize("profile", ["shown", "caledonian"])
def test_nobody_holds_more_proxies_than_the_statutes_allow(request: pytest.FixtureRequest, profile: str) -> None:
    app = request.getfixturevalue(profile)
    held = [row for row in app.meetings.meetings() if app.meetings.sheet(row.id).presences[Presence.REPRESENTED]]
    assert held
    for meeting in held:
        sheet, rows = app.meetings.sheet(meeting.id), app.meetings.attendance(meeting.id)
        given = Counter(row.represented_by for row in rows if row.presence is Presence.REPRESENTED)
        there = {name for row in rows if row.presence is Presence.PRESENT for name in (row.name, row.organisation)}
        assert max(given.values()) <= (app.association.statutes(meeting.kind, meeting.held_on).max_proxies or 2)
        assert set(given) <= there
        assert sheet.minutes.chaired_by in there
    assert app.association.sheet().name.split()[0].lower() in app.association.sheet().email


@pytest.fixture(scope="module")
def caledonian(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Application]:
    yield from _opened(tmp_path_factory, NOON, "caledonie")


def test_the_caledonian_report_has_its_domains_its_provinces_and_its_francs(caledonian: Application) -> None:
    report, paper = caledonian.reports.report(2027), io.BytesIO()
    assert (report.value("members"), report.value("jobs"), len(report.of(Card.DOMAINS))) == (108, 1874, 32)
    assert {each.name for each in report.of(Card.PLACES)} <= {"Sud", "Nord", "Îles Loyauté"}
    assert caledonian.reports.report(2026).value("events") == 57
    caledonian.reports.write_pdf(report, paper)
    text = pages_of(paper.getvalue())
    assert ("€" in text, "département" in text.lower(), "par province" in text) == (False, False, True)


def test_nothing_in_the_caledonian_one_is_of_the_mainland(caledonian: Application) -> None:
    with raw_connection(Path(caledonian.store.target)) as connection:
        text = "\n".join(connection.iterdump())
    foreign = ("Agglo", "Communauté de communes", "Arvenne", "Estuaire", "Niort", "régional", "la région", "Tilleul")
    assert [word for word in foreign if word in text] == []


@pytest.mark.parametrize("profile", PROFILES.values(), ids=PROFILES)
def test_the_programme_of_any_year_is_whole_and_on_working_days(profile: Profile) -> None:
    for year in range(2024, 2052):
        dates = programme(profile, year, profile.events)
        assert len(set(dates)) == profile.events
        assert all(profile.works_on(day) and not is_over(day) for day, _series in dates)


@pytest.fixture(scope="module", params=[(1, 1), (6, 20), (12, 31)], ids=str)
def any_day(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Application]:
    month, day = request.param
    yield from _opened(tmp_path_factory, NOON.replace(month=month, day=day, hour=6))


def test_the_report_in_hand_is_that_of_a_full_year_beside_another(any_day: Application) -> None:
    app, year = any_day, any_day.reports.year_in_hand()
    report, approved = app.reports.report(year), app.reports.sheet(year - 1)
    assert (report.value("events"), report.value("areas")) == (110, 4)
    if app.today.month in (1, 12):  # later, members have come and gone since its last day
        assert (report.value("members"), report.value("jobs")) == (184, 9891)
    assert (approved.report.approved_on is not None, approved.changed) == (True, ())
    for each in (report, approved.report):
        held = Counter(row.kind for row in app.meetings.meetings() if row.is_past and row.held_on.year == each.year)
        assert (held[MeetingKind.ORDINARY], held[MeetingKind.BOARD] >= 4) == (1, True)
        assert 1000 < each.value("hours") / 60 < 1400
        assert sum(funder.value > 0 for funder in each.of(Card.FUNDERS)) == 3
        assert each.value("press") >= 5


def test_its_clubs_come_back_on_the_first_tuesday(any_day: Application) -> None:
    ground, _models = any_day.seasons.ground()
    wishes = whole_season(ground, season_to_plan(ground, any_day.today))
    assert {each.habit.rank for each in wishes if each.model.title.startswith("Club")} == {Rank(1, 1)}


def test_a_board_sits_and_events_are_to_come_on_any_day(any_day: Application) -> None:
    app = any_day
    assert len(app.events.rows(date(2027, 1, 1), date(2027, 12, 31))) == 110
    coming = app.events.rows(app.today, date(2028, 6, 1))
    assert any(row.status is EventStatus.OPEN and row.counts.registered for row in coming)
    board = next(body for body in app.bodies.bodies() if body.kind is BodyKind.BOARD)
    assert board.sitting_count == 16
    assert sum(row.is_sitting for row in app.bodies.mandates(board.id, on=app.today + timedelta(days=10))) == 16


@pytest.fixture(scope="module")
def shown(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Application]:
    """The demonstration of 1 June 2027."""
    yield from _opened(tmp_path_factory, NOON)


def test_the_board_has_its_officers_its_thirds_and_its_history(shown: Application) -> None:
    board = next(body for body in shown.bodies.bodies() if body.kind is BodyKind.BOARD)
    rows = shown.bodies.mandates(board.id)
    sitting = [row for row in rows if row.is_sitting]
    functions = Counter(row.function for row in sitting)
    assert functions[Function.CO_PRESIDENT] == 2
    assert functions[Function.VICE_PRESIDENT] == 3
    assert any(row.title.startswith("3e vice-président") for row in sitting)
    assert sorted(Counter(row.lot for row in sitting).values()) == [5, 5, 6]
    (co_opted,) = (row for row in sitting if row.origin is Origin.CO_OPTED)
    assert co_opted.ratified_on is None
    assert co_opted.replaces
    then = [row for row in shown.bodies.mandates(board.id, on=date(2018, 12, 31)) if row.is_sitting]
    assert len(then) == 16
    assert [row.function for row in then].count(Function.PRESIDENT) == 1
    assert shown.bodies.hours_by_member(2027)


def test_last_years_assembly_was_really_held(shown: Application) -> None:
    meeting = shown.meetings.find("2026-AGO-01")
    sheet = shown.sitting.sheet(meeting)
    arrivals = [row for row in sheet.movements if row.kind is MovementKind.ARRIVED]
    assert len(arrivals) == 60
    assert len(sheet.movements) - len(arrivals) == 3
    assert sheet.moment(sheet.opened_at).quorum.is_reached
    resolutions = shown.voting.resolutions(meeting)
    assert len(resolutions) >= 8
    assert all(row.figures is not None and row.figures.difference == 0 for row in resolutions)
    (election,) = shown.voting.elections(meeting)
    assert (election.is_closed, len(election.round_rows), election.vacant) == (True, 2, 0)
    body = shown.meetings.minutes(meeting).body
    (told,) = (line for line in body.splitlines() if line.startswith("Candidats"))
    assert all(each.name in told for each in election.candidates)  # even the one who withdrew after a round
    elected = {each.person_id for each in election.candidates if each.elected_in}
    seated = {row.person_id for row in shown.bodies.mandates(election.body_id) if row.is_sitting}
    assert elected <= seated
    assert {message for message, _values in shown.writing.missing(meeting)} <= {"how the convocation was sent"}


def test_minutes_go_through_every_step_to_the_register(shown: Application) -> None:
    states = {row.reference: row.minutes_state for row in shown.meetings.meetings() if row.is_past}
    assert states.pop("2026-AGO-01") is MinutesState.SEALED
    assert {states.pop(reference) for reference in [*states] if "-COM-" in reference} == {MinutesState.SIGNED}
    assert [states[reference] for reference in sorted(states)] == [
        *[MinutesState.APPROVED] * 8,  # from before the register
        MinutesState.SEALED,
        MinutesState.SEALED,
        MinutesState.APPROVED,
        MinutesState.DRAFT,
    ]
    assert len(shown.register.entries()) == 3
    assert shown.register.verify() is None


def test_decisions_are_followed_up_and_some_are_late(shown: Application) -> None:
    rows = shown.decisions.decisions()
    assert len({row.reference for row in rows}) == len(rows) == 8
    assert any(row.is_late for row in rows)
    assert sum(row.closed_on is not None for row in rows) == 1


def test_this_years_assembly_is_prepared(shown: Application) -> None:
    coming = next(row for row in shown.meetings.meetings() if "-AGO-" in row.reference and not row.is_past)
    assert coming.state is MeetingState.DRAFT
    titles = [row.title for row in shown.voting.resolutions(coming.id)]
    assert any("cooptation" in title for title in titles)
    (election,) = shown.voting.elections(coming.id)
    assert (election.seats, len(election.candidates)) == (5, 7)
    assert len(shown.proxies.desk(coming.id).rows) == 3


def test_the_demonstration_is_the_same_for_the_same_day(tmp_path: Path, shown: Application) -> None:
    app = Application(Store.create(tmp_path / "again.secretariat", clock=shown.clock, actor="A", seat="s"))
    app.build_demonstration()
    assert app.check() == shown.check()
    # Later fingerprints hold the digest of the PDF before them, which tells the second at which it was made.
    first = app.meetings.find("2025-AGO-01")
    assert app.register.approval(first).papers[0].fingerprint == shown.register.approval(first).papers[0].fingerprint
    for row in app.meetings.meetings():
        assert app.meetings.minutes(row.id).body == shown.meetings.minutes(row.id).body
    held = app.meetings.find("2026-AGO-01")
    assert app.sitting.sheet(held).movements == shown.sitting.sheet(held).movements
    app.store.close()


def test_last_weeks_letter_was_sent_and_this_weeks_fits_on_one_page(shown: Application) -> None:
    letters = shown.newsletter.letters()
    issue = letters.issue
    assert (issue.reader_count, issue.refusing_count) == (171, 13)
    assert Counter(each.channel for each in letters.addressees) == {Channel.EMAIL: 146, Channel.PAPER: 25}
    assert all(each.reader_count > 20 for each in issue.tenders)
    assert shown.newsletter.issue(issue.week - timedelta(weeks=1)).state is IssueState.SENT
    pages = io.BytesIO()
    letters.write_pages(pages, letters.addressees[:12], ())
    assert len(pypdf.PdfReader(pages).pages) == 12


def test_it_is_made_with_as_few_members_as_its_board_needs_and_not_with_fewer(
    tmp_path: Path, clock: FixedClock
) -> None:
    with pytest.raises(Refusal, match="38"):
        refuse_too_few("caledonie", 37)
    app = Application(Store.create(tmp_path / "demo.secretariat", clock=clock, actor="A", seat="s"))
    app.build_demonstration(profile="caledonie", members=38)
    assert app.store.integrity() == "ok"
    app.close()
