"""Test that minutes order their facts by time, and keep the text typed between the facts in place."""

from __future__ import annotations

from datetime import UTC, datetime, time
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.date_arithmetic import find_nearest_datetime
from secretariat.features.meetings.minutes.rules.fact_placeholders import (
    MinutesEntry,
    expand_fact_references,
    format_fact_reference,
    parse_fact_reference,
    restore_fact_references,
    sync_fact_references,
)
from secretariat.features.meetings.minutes.rules.meeting_facts import ItemFact, NoteFact, PauseFact, ResolutionFact
from secretariat.features.meetings.minutes.rules.minutes_generator import build_minutes_entries
from secretariat.features.meetings.minutes.rules.paragraphs import join_paragraphs, split_paragraphs
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from tests.helpers.rules.minutes_writing import meeting

pytestmark = pytest.mark.quick


def entries(*keys: str) -> list[MinutesEntry]:
    return [MinutesEntry(key=key, blocks=(f"Fait {key}.",), at=time(19, 12)) for key in keys]


def body(*parts: str) -> str:
    """Build a text in which a capitalised part is a typed paragraph, and any other part the key of a fact."""
    return join_paragraphs(part if part[0].isupper() else format_fact_reference(part) for part in parts)


def test_typed_text_stays_under_its_item_when_a_fact_moves_or_is_removed() -> None:
    before = body("item 1", "movement 1", "A", "note 1", "B", "item 2", "C")
    after = sync_fact_references(before, entries("item 1", "item 2", "movement 1", "vote 1"))
    assert after == body("item 1", "A", "B", "item 2", "C", "movement 1", "vote 1")


@given(
    st.lists(st.sampled_from(["item 1", "item 2", "vote 1", "note 4", "annex 1", "A", "B"])),
    st.permutations(["item 1", "item 2", "vote 1", "pause 1"]),
)
def test_syncing_lists_each_fact_once_in_order_and_keeps_typed_text(parts: list[str], keys: list[str]) -> None:
    text = sync_fact_references(body(*parts), entries(*keys))
    assert [key for paragraph in split_paragraphs(text) if (key := parse_fact_reference(paragraph))] == keys
    assert sorted(paragraph for paragraph in split_paragraphs(text) if not parse_fact_reference(paragraph)) == sorted(
        paragraph for paragraph in parts if paragraph.isupper()
    )
    assert sync_fact_references(text, entries(*keys)) == text
    assert restore_fact_references(expand_fact_references(text, entries(*keys)), entries(*keys)) == text


def test_items_are_ordered_as_they_were_discussed_and_a_resumed_item_is_marked() -> None:
    def at(minute: int) -> datetime:
        return datetime(2027, 6, 17, 17, minute, tzinfo=UTC)

    def item(number: int, *minutes: int, notes: tuple[NoteFact, ...] = ()) -> ItemFact:
        votes = tuple(
            ResolutionFact(
                id=minute, number=minute, title="", text="", state=ResolutionState.ADOPTED, instant=at(minute)
            )
            for minute in minutes
        )
        return ItemFact(id=number, number=number, title="Point", resolutions=votes, notes=notes)

    pause = PauseFact(id=1, from_at=time(19, 15), to_at=time(19, 18), instant=at(15))
    note = NoteFact(id=1, text="Dit", instant=at(5))
    entries = build_minutes_entries(
        meeting(items=(item(1, 20), item(2), item(3, 10, 30, notes=(note,)), item(4)), pauses=(pause,))
    )

    # The first five entries and the last one are not part of the agenda.
    assert [entry.key for entry in entries][5:-1] == [
        "item 3",
        "note 1",
        "vote 10",
        "item 1",
        "pause 1",
        "vote 20",
        "item 2",
        "item 3 2",
        "vote 30",
        "item 4",
    ]
    resumed_item, vote = entries[-4:-2]
    assert resumed_item.blocks == ("## 3. Point (suite)",)
    assert vote.at == time(19, 30)


def test_time_typed_near_midnight_belongs_to_the_nearest_day() -> None:
    late = datetime(2027, 1, 7, 23, 50, 12, tzinfo=ZoneInfo("Europe/Paris"))
    assert find_nearest_datetime(time(0, 40), late).isoformat() == "2027-01-08T00:40:00+01:00"
    assert find_nearest_datetime(time(22, 0), find_nearest_datetime(time(0, 40), late)).day == 7
    assert find_nearest_datetime(time(23, 50), late) == late
