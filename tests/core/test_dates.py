"""Test the parsing of typed dates and times, the addition of months, and working days."""

from __future__ import annotations

import re
from datetime import date, time, timedelta

import holidays
import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.date_arithmetic import add_months
from secretariat.core.date_parsing import (
    FIRST_DAY,
    LAST_DAY,
    DateTense,
    InvalidDateError,
    InvalidTimeError,
    find_year_errors,
    parse_date,
    parse_time,
)
from secretariat.core.locale_formatting import format_date, format_long_date, format_short_date, format_time
from secretariat.core.postcode_lookup import Territory
from secretariat.core.working_days import (
    compute_public_holidays,
    holiday_name,
    is_working_day,
    next_working_day,
    previous_working_day,
)

pytestmark = pytest.mark.quick

TODAY = date(2026, 11, 21)
days = st.dates(min_value=date(1900, 1, 1), max_value=date(2199, 12, 31))


@pytest.mark.parametrize(
    "typed",
    [
        "5/11/26",
        "05/11/2026",
        "05112026",
        "051126",
        "0511",
        "5/11",
        "5-11-2026",
        "5.11.26",
        "5 11 2026",
        "2026-11-05",
        "2026/11/5",
        "5 nov 26",
        "5 nov. 2026",
        "5 Novembre",
        "jeudi 5 novembre 2026",
        "5nov",
        "05/11/2026 14:32",
        "2026-11-05T10:00:00",
        "5 November 2026",
        "  5/11/26 ",
    ],
)
def test_a_date_is_read_however_it_is_typed(typed: str) -> None:
    assert parse_date(typed, DateTense.EITHER, TODAY) == date(2026, 11, 5)


@pytest.mark.parametrize("typed", ["vendredi 15 février", "ven. 15/02/2027", "Le vendredi 15 févr. 2027"])
def test_weekday_that_contradicts_the_date_is_refused(typed: str) -> None:
    with pytest.raises(InvalidDateError) as refused:
        parse_date(typed, DateTense.COMING, TODAY)
    assert str(refused.value) == "Le 15 février 2027 est un lundi, pas un vendredi : vérifiez la date."

    right = typed.replace("vendredi", "lundi").replace("ven.", "lun.")
    assert parse_date(right, DateTense.COMING, TODAY) == date(2027, 2, 15)


def test_first_of_the_month_is_read_as_an_ordinal() -> None:
    assert parse_date("1er novembre 2026", DateTense.EITHER, TODAY) == date(2026, 11, 1)
    assert parse_date("le 1 er nov.", DateTense.EITHER, TODAY) == date(2026, 11, 1)


def test_relative_days_are_read() -> None:
    assert parse_date("hier", DateTense.EITHER, TODAY) == TODAY - timedelta(days=1)
    assert parse_date("Aujourd’hui", DateTense.EITHER, TODAY) == TODAY
    assert parse_date("demain", DateTense.EITHER, TODAY) == TODAY + timedelta(days=1)


@pytest.mark.parametrize(
    "written",
    [
        "05-nov-26",
        "05-nov.-26",
        "5/novembre/2026",
        "05/11/2026 à 10:20",
        "05/11/2026 à 10h20",
        "jeu. 5 nov. 2026",
        "2026-11-05 00:00:00+01:00",
    ],
)
def test_a_date_is_read_however_spreadsheets_write_it(written: str) -> None:
    assert parse_date(written, DateTense.EITHER, TODAY, require_year=True) == date(2026, 11, 5)


@pytest.mark.parametrize("typed", ["0511", "5/11", "5 nov"])
def test_date_without_a_year_is_refused_when_the_year_is_required(typed: str) -> None:
    with pytest.raises(InvalidDateError, match="année"):
        parse_date(typed, DateTense.EITHER, TODAY, require_year=True)


def test_relative_day_is_refused_when_the_year_is_required() -> None:
    with pytest.raises(InvalidDateError):
        parse_date("hier", DateTense.EITHER, TODAY, require_year=True)


@pytest.mark.parametrize(
    ("typed", "year"), [("01/02/46", 2046), ("01/02/47", 1947), ("01/02/98", 1998), ("010200", 2000)]
)
def test_two_digits_of_a_year_lie_at_most_twenty_years_ahead(typed: str, year: int) -> None:
    assert parse_date(typed, DateTense.COMING, TODAY).year == year


@pytest.mark.parametrize(
    ("tense", "typed", "day"),
    [
        (DateTense.PAST, "28/12", date(2025, 12, 28)),
        (DateTense.PAST, "05/06/41", date(1941, 6, 5)),
        (DateTense.ORIGIN, "14 juillet 29", date(1929, 7, 14)),
        (DateTense.PAST, "21/11/26", TODAY),
        (DateTense.COMING, "15/01", date(2027, 1, 15)),
        (DateTense.COMING, "21/11", TODAY),
        (DateTense.COMING, "12/11", date(2026, 11, 12)),
        (DateTense.COMING, "31/12/31", date(2031, 12, 31)),
        (DateTense.EITHER, "01/01", date(2027, 1, 1)),
        (DateTense.EITHER, "01/09", date(2026, 9, 1)),
        (DateTense.EITHER, "01/09/41", date(1941, 9, 1)),
    ],
)
def test_missing_year_or_century_is_inferred_from_the_tense(tense: DateTense, typed: str, day: date) -> None:
    assert parse_date(typed, tense, TODAY) == day


@pytest.mark.parametrize("typed", ["05/06/2041", "22/11/2026", "demain", "25/11", "01/12/26"])
def test_future_date_is_refused_in_the_past_tense(typed: str) -> None:
    with pytest.raises(InvalidDateError, match="dans le futur"):
        parse_date(typed, DateTense.PAST, TODAY)


def test_two_digits_near_the_end_of_a_century_reach_the_next_one() -> None:
    assert parse_date("01/02/05", DateTense.COMING, date(2095, 1, 1)) == date(2105, 2, 1)


@given(days)
def test_formatted_date_is_parsed_back(day: date) -> None:
    for shown in (format_short_date(day), format_date(day), format_long_date(day), day.isoformat()):
        assert parse_date(shown, DateTense.ENTRY, today=day) == day


@pytest.mark.parametrize("typed", ["31/02/2026", "29022027", "5/13/2026", "0/1/2026", "30 février", "32 mars"])
def test_an_impossible_date_is_refused(typed: str) -> None:
    with pytest.raises(InvalidDateError, match="n’existe pas dans le calendrier"):
        parse_date(typed, DateTense.EITHER, TODAY)


@pytest.mark.parametrize("typed", ["31/12/9999", "01/01/0001", "1/1/1799", "2201-01-01", "5 nov 0026"])
def test_year_outside_1800_to_2200_is_refused(typed: str) -> None:
    with pytest.raises(InvalidDateError, match="entre 1800 et 2200"):
        parse_date(typed, DateTense.EITHER, TODAY)


def test_years_1800_and_2200_are_accepted() -> None:
    assert parse_date("01/01/1800", DateTense.ENTRY, TODAY) == date(1800, 1, 1)
    assert parse_date("31/12/2200", DateTense.ENTRY, date(2199, 1, 1)) == date(2200, 12, 31)


@pytest.mark.parametrize("tense", [DateTense.ORIGIN, DateTense.ENTRY])
def test_date_a_century_ago_is_accepted_as_an_origin_or_entry(tense: DateTense) -> None:
    assert parse_date("12/05/1926", tense, TODAY) == date(1926, 5, 12)


@pytest.mark.parametrize("tense", [tense for tense in DateTense if tense not in (DateTense.ORIGIN, DateTense.ENTRY)])
def test_date_a_century_ago_is_refused_as_a_typing_mistake_in_the_other_tenses(tense: DateTense) -> None:
    with pytest.raises(InvalidDateError, match="vérifiez l’année"):
        parse_date("12/05/1926", tense, TODAY)


@pytest.mark.parametrize("tense", DateTense)
def test_date_decades_ahead_is_refused_in_every_tense(tense: DateTense) -> None:
    with pytest.raises(InvalidDateError):
        parse_date("12/05/2062", tense, TODAY)


def test_year_errors_are_returned_by_field() -> None:
    errors = find_year_errors(starts_on=date(1, 1, 1), ends_on=date(9999, 12, 31), roll_on=TODAY, due_on=None)
    assert list(errors) == ["starts_on", "ends_on"]
    assert "0001" in str(errors["starts_on"])


def test_adding_months_stays_within_the_years_1_to_9999() -> None:
    assert add_months(date(9999, 12, 31), 2) == date(9999, 2, 28)
    assert add_months(date(1, 1, 31), -1) == date(1, 12, 31)


@pytest.mark.parametrize("typed", ["", "15", "5 jui", "5 abc 2026", "un jour", "1/2/3/4", "5/11/026", "٥/١١/٢٠٢٦"])
def test_what_is_not_a_date_is_refused(typed: str) -> None:
    with pytest.raises(InvalidDateError, match="05/11/2026"):
        parse_date(typed, DateTense.EITHER, TODAY)


@given(st.text("0123456789/-. hjanvoct:", max_size=12))
def test_any_text_is_parsed_as_a_date_or_refused(typed: str) -> None:
    try:
        day = parse_date(typed, DateTense.EITHER, TODAY)
    except InvalidDateError:
        return
    starts_with_the_day = day.day == int(re.findall(r"\d+", typed)[0][:2])
    starts_with_the_year = typed.lstrip()[:4] == f"{day.year:04d}"
    assert starts_with_the_day or starts_with_the_year


@given(
    st.dates(FIRST_DAY, LAST_DAY),
    st.sampled_from(["%d/%m/%Y", "%d%m%Y", "%Y-%m-%d", "%d-%m-%Y", "%d.%m.%Y", "%d/%m/%Y 14:32"]),
)
def test_every_usual_spelling_is_read(day: date, spelling: str) -> None:
    typed = day.strftime(spelling.replace("%Y", f"{day.year:04d}"))
    assert parse_date(typed, DateTense.ENTRY, today=day) == day


@pytest.mark.parametrize(
    "typed", ["18h30", "18:30", "18 h 30", "18\u00a0h\u00a030", "1830", "18.30", "18H30", "18:30:00"]
)
def test_time_is_read_however_it_is_typed(typed: str) -> None:
    assert parse_time(typed) == time(18, 30)


def test_round_and_early_hours_are_read() -> None:
    assert [parse_time(typed) for typed in ("18 h", "9", "930", "0905", "midi", "8 heures")] == [
        time(18),
        time(9),
        time(9, 30),
        time(9, 5),
        time(12),
        time(8),
    ]


@pytest.mark.parametrize("typed", ["", "24h", "18h60", "bientôt", "18h3", "123456"])
def test_invalid_time_is_refused(typed: str) -> None:
    with pytest.raises(InvalidTimeError):
        parse_time(typed)


@given(st.times().map(lambda moment: moment.replace(second=0, microsecond=0)))
def test_formatted_time_is_parsed_back(moment: time) -> None:
    assert parse_time(format_time(moment)) == moment


def test_adding_months_clamps_to_the_end_of_a_shorter_month() -> None:
    assert add_months(date(2027, 1, 31), 1) == date(2027, 2, 28)
    assert add_months(date(2027, 12, 31), 2) == date(2028, 2, 29)
    assert add_months(date(2027, 3, 15), -3) == date(2026, 12, 15)
    assert add_months(date(2027, 3, 15), 0) == date(2027, 3, 15)


@given(days, st.integers(-600, 600))
def test_adding_months_moves_by_that_many_months(day: date, count: int) -> None:
    moved = add_months(day, count)
    assert (moved.year * 12 + moved.month) - (day.year * 12 + day.month) == count
    is_clamped_to_month_end = moved.day < day.day and (moved + timedelta(days=1)).day == 1
    assert moved.day == day.day or is_clamped_to_month_end


@pytest.mark.parametrize(
    ("year", "movable"),
    [
        (2026, [(4, 6), (5, 14), (5, 25)]),
        (2027, [(3, 29), (5, 6), (5, 17)]),
        (2028, [(4, 17), (5, 25), (6, 5)]),
    ],
)
def test_the_public_holidays_are_the_eleven_of_the_law(year: int, movable: list[tuple[int, int]]) -> None:
    fixed = [(1, 1), (5, 1), (5, 8), (7, 14), (8, 15), (11, 1), (11, 11), (12, 25)]
    expected = frozenset(date(year, month, day) for month, day in fixed + movable)
    assert compute_public_holidays("metropole", year) == expected
    assert compute_public_holidays("caledonie", year) == expected | {date(year, 9, 24)}


def test_computed_public_holidays_match_the_library_that_names_them() -> None:
    for year in range(2008, 2101):
        assert compute_public_holidays("metropole", year) == set(holidays.France(years=year))
        assert compute_public_holidays("caledonie", year) == set(holidays.France(years=year, subdiv="NC"))


def test_holidays_have_a_name_until_2100() -> None:
    assert holiday_name(date(2100, 7, 14)) == "Fête nationale"
    assert holiday_name(date(2101, 7, 14)) == ""


@pytest.mark.parametrize(
    ("day", "territory", "before", "after"),
    [
        (date(2027, 3, 29), "metropole", date(2027, 3, 26), date(2027, 3, 30)),
        (date(2026, 5, 1), "metropole", date(2026, 4, 30), date(2026, 5, 4)),
        (date(2027, 9, 24), "caledonie", date(2027, 9, 23), date(2027, 9, 27)),
        (date(2028, 1, 1), "metropole", date(2027, 12, 31), date(2028, 1, 3)),
    ],
)
def test_previous_and_next_working_days_skip_weekends_and_holidays(
    day: date, territory: Territory, before: date, after: date
) -> None:
    assert previous_working_day(day, territory) == before
    assert next_working_day(day, territory) == after
    assert not is_working_day(day, territory)


def test_a_holiday_of_new_caledonia_is_a_working_day_in_mainland_france() -> None:
    day = date(2027, 9, 24)
    assert previous_working_day(day, "metropole") == day
    assert next_working_day(day, "metropole") == day
    assert is_working_day(day, "metropole")


@pytest.mark.parametrize(
    ("typed", "tense", "day"),
    [
        ("lundi", DateTense.COMING, 28),
        ("lundi", DateTense.PAST, 21),
        ("Lundi", DateTense.EITHER, 28),
        ("vendredi", DateTense.PAST, 25),
        ("samedi prochain", DateTense.COMING, 26),
        ("vendredi dernier", DateTense.PAST, 18),
        ("ce jeudi", DateTense.COMING, 31),
    ],
)
def test_weekday_name_resolves_to_the_nearest_day_in_the_direction_of_the_tense(
    typed: str, tense: DateTense, day: int
) -> None:
    friday = date(2026, 12, 25)
    assert parse_date(typed, tense, friday) == date(2026, 12, day)
