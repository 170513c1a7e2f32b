"""Test each figure of the demonstration's annual report against a count written by hand in SQL."""

from __future__ import annotations

import io
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.annual_report.rows import ReportDetail
from secretariat.features.annual_report.rules import FigureUnit, ReportCard
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.rules import CommitteeKind

_VIEWS = """
WITH stay AS (SELECT * FROM membership WHERE state NOT IN ('candidate', 'prospect')),
member AS (
    SELECT party.id, departement, category_id, (
        SELECT count FROM headcount WHERE party_id = party.id AND counted_on <= :last ORDER BY counted_on DESC) AS jobs
    FROM stay JOIN party ON party.id = party_id WHERE joined_on <= :last AND coalesce(left_on, '9') > :last),
starter AS (SELECT party_id FROM stay WHERE joined_on < :first AND coalesce(left_on, '9') >= :first),
held AS (SELECT * FROM event WHERE date(starts_at) BETWEEN :first AND :last AND state IN ('open', 'closed', 'held')),
came AS (
    SELECT person_id, organisation_id, held.kind, held.starts_at, (
        SELECT party_id FROM stay WHERE party_id = organisation_id AND joined_on <= date(starts_at)
        AND coalesce(left_on, '9') > date(starts_at)) AS firm
    FROM registration JOIN held ON held.id = event_id WHERE registration.state = 'present'),
comer AS (SELECT member.id, count(firm) AS times FROM member LEFT JOIN came ON firm = member.id GROUP BY 1),
sat AS (SELECT * FROM meeting WHERE held_on BETWEEN :first AND :last AND state IN ('closed', 'quorum_failed')),
owed AS (
    SELECT party_id, category_id, due_on, year, amount + (
        SELECT coalesce(sum(amount), 0) FROM receivable_adjustment
        WHERE receivable_id = receivable.id AND noted_on <= :last) AS called, (
        SELECT coalesce(sum(split.amount), 0)
        FROM split
        JOIN ledger_transaction ON ledger_transaction.id = transaction_id
        WHERE receivable_id = receivable.id AND booked_on <= :last) AS paid
    FROM (SELECT receivable.*, year FROM receivable JOIN campaign ON campaign.id = campaign_id) AS receivable
    WHERE called_on <= :last AND coalesce(cancelled_on, '9') > :last),
earned AS (
    SELECT id, finance_category.kind, amount FROM finance_category JOIN (
        SELECT category_id AS id, split.amount, booked_on AS day
        FROM split JOIN ledger_transaction ON ledger_transaction.id = transaction_id
        UNION ALL SELECT finance_category_id, amount, max(called_on, starts_on) FROM receivable
        UNION ALL SELECT finance_category_id, -amount, max(cancelled_on, starts_on) FROM receivable
        UNION ALL SELECT finance_category_id, receivable_adjustment.amount, max(noted_on, starts_on)
        FROM receivable_adjustment JOIN receivable ON receivable.id = receivable_id
        WHERE receivable_adjustment.kind != 'vat') USING (id)
    WHERE day BETWEEN :first AND :last),
received AS (
    SELECT funder_id, split.amount FROM split JOIN ledger_transaction ON ledger_transaction.id = transaction_id
    LEFT JOIN receivable ON receivable.id = receivable_id
    LEFT JOIN funding_grant ON funding_grant.id = receivable.grant_id
    WHERE booked_on BETWEEN :first AND :last AND (aid IN ('money', 'de_minimis')
    OR split.category_id = (SELECT id FROM finance_category WHERE key = 'grants'))),
hours AS (SELECT * FROM volunteer_hours WHERE given_on BETWEEN :first AND :last)
"""
_BOARDS = "JOIN sat ON sat.id = meeting_id WHERE sat.kind = 'board'"

# One query for each figure. A key that ends with a colon is a breakdown, whose query gives one row for each part.
_COUNTS = {
    "members": "count(*) FROM member",
    "jobs": "sum(jobs) FROM member",
    "events": "count(*) FROM held",
    "participations": "count(*) FROM came",
    "came": "sum(times > 0), count(*) FROM comer",
    "hours": "sum(minutes) FROM hours",
    "worth": """sum((minutes * hourly_rate + 30) / 60)
        FROM (SELECT sum(minutes) AS minutes, hourly_rate FROM hours GROUP BY 2)""",
    "kind:": "kind, count(*) FROM came GROUP BY 1",
    "area:": "coalesce(departement, 'guests'), count(*) FROM came LEFT JOIN party ON party.id = firm GROUP BY 1",
    "firm:": "firm, count(*) FROM came WHERE firm IS NOT NULL GROUP BY 1",
    "comers:": "iif(times = 0, 0, iif(times <= 5, 1, iif(times <= 50, 6, 51))), count(*) FROM comer GROUP BY 1",
    "month:": "strftime('%m', starts_at) + 0, count(*) FROM came GROUP BY 1",
    "first_members": "count(*) FROM starter",
    "joined": "count(*) FROM stay WHERE joined_on BETWEEN :first AND :last",
    "left": "count(*) FROM stay WHERE left_on BETWEEN :first AND :last",
    "balance": "(SELECT count(*) FROM member) - count(*) FROM starter",
    "loyalty": "sum(party_id IN (SELECT id FROM member)), count(*) FROM starter",
    # Somebody who was a paying member at the call and has no due did not renew, whether or not she has left since.
    "up_to_date": """count(*) FROM member
        WHERE id NOT IN (SELECT party_id FROM owed WHERE paid < called AND due_on < :last)
        AND id NOT IN (
            SELECT party_id FROM stay JOIN category ON category.id = category_id JOIN campaign ON starts_on = :first
            WHERE NOT is_honorary AND joined_on <= called_on
            AND party_id NOT IN (SELECT party_id FROM receivable WHERE campaign_id = campaign.id))""",
    "jobs_known": "count(jobs) FROM member",
    "areas": "count(DISTINCT departement) FROM member",
    "year:": """year, count(*) FROM stay, (SELECT :year - column1 AS year FROM (VALUES (0), (1), (2), (3), (4), (5)))
        WHERE joined_on <= year || '-12-31' AND coalesce(left_on, '9') > year || '-12-31'
        AND year >= (SELECT strftime('%Y', min(left_on)) - 1 FROM stay) GROUP BY 1""",
    "place:": "departement, count(*) FROM member GROUP BY 1",
    "job:": "departement, sum(jobs) FROM member GROUP BY 1",
    "size:": "iif(jobs < 10, 1, iif(jobs < 50, 10, iif(jobs < 250, 50, 250))), count(*) FROM member GROUP BY 1",
    "category:": "category_id, count(*) FROM member GROUP BY 1",
    "domain:": "domain_id, count(*) FROM party_domain JOIN member ON member.id = party_id GROUP BY 1",
    "people": "count(DISTINCT person_id) FROM came",
    "organisations": "count(DISTINCT organisation_id) FROM came",
    "presence": """sum(registration.state = 'present'), count(*) FROM registration JOIN held ON held.id = event_id
        WHERE registration.state NOT IN ('cancelled', 'waiting')""",
    "trainings": "count(*) FROM held WHERE kind = 'training'",
    "letters": """count(DISTINCT mailing_id) FROM mailing JOIN message ON mailing_id = mailing.id
        WHERE kind = 'newsletter' AND sent_on BETWEEN :first AND :last""",
    "actions": """count(*) FROM task WHERE term > '' AND NOT is_dropped
        AND date(done_at, :utc_offset) BETWEEN :first AND :last""",
    "helped": """count(DISTINCT party_id) FROM note JOIN party ON party.id = party_id
        WHERE note.kind = 'appointment' AND party.kind != 'person'
        AND date(at, :utc_offset) BETWEEN :first AND :last""",
    "labelled": "count(*) FROM project WHERE granted_on BETWEEN :first AND :last",
    "signatories": """count(DISTINCT coalesce(party_id, name)) FROM charter_signature
        WHERE signed_on <= :last AND coalesce(withdrawn_on, '9') > :last""",
    "press": "count(*) FROM press_coverage WHERE published_on BETWEEN :first AND :last",
    "press_messages": """count(DISTINCT mailing_id) FROM mailing JOIN message ON mailing_id = mailing.id
        WHERE kind = 'press_release' AND sent_on BETWEEN :first AND :last""",
    "sittings": "count(*) FROM sat",
    "sitting:": "committee_id, count(*) FROM sat GROUP BY 1",
    "board": f"""count(*), (SELECT count(*) FROM roll_line JOIN roll ON roll.id = roll_id {_BOARDS})
        FROM attendance {_BOARDS} AND presence IN ('present', 'remote') AND party_id IS NOT NULL""",
    "resolutions": "count(*) FROM resolution JOIN sat ON sat.id = meeting_id WHERE resolution.state = 'adopted'",
    "income": "sum(amount) FROM earned WHERE kind = 'income'",
    "source:": "id, sum(amount) FROM earned WHERE kind = 'income' GROUP BY 1",
    "expenses": "-sum(amount) FROM earned WHERE kind = 'expense'",
    "result": "sum(amount) FROM earned",
    "called": "sum(called) FROM owed WHERE year = :year",
    "collected": "sum(paid) FROM owed WHERE year = :year",
    "collection": "sum(paid), sum(called) FROM owed WHERE year = :year",
    "subsidies": "sum(amount) FROM received",
    "grant_share": """sum(amount), (SELECT sum(amount) FROM earned WHERE kind = 'income')
        FROM earned WHERE id = (SELECT id FROM finance_category WHERE key = 'grants')""",
    "funder:": "funder_id, sum(amount) FROM received GROUP BY 1",
    "due:": "category_id, sum(paid) FROM owed WHERE year = :year GROUP BY 1",
}


def count_by_hand(file: Path, year: int) -> dict[str, tuple[int, int]]:
    """Return by key the value and the denominator of each figure that is not zero."""
    # Times are stored in UTC, and a year begins one hour earlier in Paris.
    days = {"year": year, "first": f"{year}-01-01", "last": f"{year}-12-31", "utc_offset": "+1 hour"}
    counts = {}
    with closing(sqlite3.connect(file)) as connection:
        for key, count in _COUNTS.items():
            for row in connection.execute(f"{_VIEWS} SELECT {count}", days):
                if ":" in key:
                    part, value = row
                    counts[f"{key}{part}"] = (value or 0, 0)
                else:
                    value, whole, *_rest = (*row, 0)
                    counts[key] = (value or 0, whole or 0)

    if not any(counts["left"]):  # built early in the year, the demonstration has no departure in it yet
        for key in ("first_members", "balance", "loyalty"):
            del counts[key]
    return {key: pair for key, pair in counts.items() if any(pair)}


@pytest.fixture(scope="module")
def app(demonstration: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Application]:
    """Open the demo association on 2 January after its last campaign."""
    file = shutil.copy(demonstration, tmp_path_factory.mktemp("report") / "demo.secretariat")
    with closing(sqlite3.connect(file)) as connection:
        (year,) = connection.execute("SELECT max(year) FROM campaign").fetchone()
    opened = Application(Store.open(file, clock=FixedClock(datetime(year + 1, 1, 2, tzinfo=UTC))))
    yield opened
    opened.close_without_backup()


@pytest.fixture(scope="module")
def detail(app: Application) -> ReportDetail:
    return app.annual_report.detail(app.today.year - 1)


def test_report_gives_the_published_figures_of_the_demonstration(detail: ReportDetail) -> None:
    assert [detail.report.value(key) for key in ("members", "jobs", "events", "areas")] == [184, 9891, 110, 4]


def test_each_figure_of_both_years_equals_a_count_by_hand(app: Application, detail: ReportDetail) -> None:
    report = detail.report
    file = Path(app.store.target)
    counted = {
        figure.key: (figure.value, figure.whole or 0) for figure in report.figures if figure.value or figure.whole
    }
    assert counted == count_by_hand(file, report.year)

    before = count_by_hand(file, report.year - 1)
    compared = [figure for figure in report.figures if figure.indicator.card is not ReportCard.YEARS]
    assert {figure.key: (figure.before or 0, figure.before_whole or 0) for figure in compared} == {
        figure.key: before.get(figure.key, (0, 0)) for figure in compared
    }


def test_board_members_of_the_demonstration_represent_active_members(app: Application) -> None:
    states = {row.id: row.state for row in app.overview.rows()}
    with app.store.read() as unit:
        organisations_query = (
            select(Mandate.organisation_id)
            .join(Committee, Committee.id == Mandate.committee_id)
            .where(
                Committee.kind == CommitteeKind.BOARD, Mandate.ended_on.is_(None), Mandate.organisation_id.is_not(None)
            )
        )
        assert {states[party_id] for party_id in unit.session.scalars(organisations_query) if party_id} == {"active"}


def test_each_figure_matches_its_detail_lines(detail: ReportDetail) -> None:
    report = detail.report
    for figure in report.figures:
        lines = detail.lines[figure.key]
        is_a_sum = figure.value == sum(line.amount or 0 for line in lines)
        assert is_a_sum or (figure.unit in (FigureUnit.COUNT, FigureUnit.RATE) and figure.value == len(lines)), (
            figure.key
        )


def test_the_figures_of_each_card_add_up_to_their_total(detail: ReportDetail) -> None:
    report = detail.report
    for total, cards in (
        ("participations", (ReportCard.KINDS, ReportCard.AREAS, ReportCard.MONTHS)),
        ("jobs", (ReportCard.JOBS,)),
        ("collected", (ReportCard.DUES,)),
        ("members", (ReportCard.COMERS, ReportCard.PLACES, ReportCard.SIZES, ReportCard.CATEGORIES)),
        ("income", (ReportCard.INCOME,)),
        ("sittings", (ReportCard.MEETINGS,)),
        ("subsidies", (ReportCard.FUNDERS,)),
    ):
        assert {sum(figure.value for figure in report.get_card_figures(card)) for card in cards} == {
            report.value(total)
        }


def _find_last_assembly_year(app: Application) -> int:
    held = [row for row in app.meetings.meetings() if "-AGO-" in row.reference and row.state == "closed"]
    return max(row.held_on.year for row in held)


def test_the_year_before_the_last_assembly_is_believable_and_was_approved(app: Application) -> None:
    report = app.annual_report.report(_find_last_assembly_year(app))

    head = {figure.key: figure for figure in report.get_card_figures(ReportCard.HEAD)}
    assert head["events"].before == 104
    assert 3500 < (head["participations"].before or 0) < 6000

    approved = app.annual_report.detail(report.year - 1)
    assert approved.report.approved_on is not None
    assert approved.changed == ()


def test_the_report_of_the_year_of_the_last_assembly_has_nine_pages(app: Application) -> None:
    report = app.annual_report.report(_find_last_assembly_year(app))
    assert app.annual_report.write_pdf(report, io.BytesIO()) == 9
