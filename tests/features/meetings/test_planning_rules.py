"""The retro-planning of a meeting: each day that counts, how it was found, and where it stands."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.i18n import set_language
from secretariat.features.association.rules import MeetingKind, NoticeMode, Territory
from secretariat.features.meetings.planning.rules import (
    DEFAULT_AGENDAS,
    DeadlineStatus,
    MeetingDeadline,
    PlanningContext,
    PlanningStep,
    compute_deadlines,
    compute_earliest_second_meeting,
)
from secretariat.features.meetings.planning.text import (
    format_deadline_rule,
    format_deadline_status,
    format_late_warning,
)
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, guess_subject
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.text.meeting_phrases import format_article
from tests.helpers.statutes import usual_statutes

pytestmark = pytest.mark.quick

HELD_ON = date(2027, 6, 17)


@pytest.fixture(autouse=True)
def _french() -> None:
    set_language("fr")


def plain(text: str) -> str:
    """Replace non-breaking spaces with ordinary ones."""
    return text.replace("\u00a0", " ").replace("\u202f", " ")


def plan(**changes: Any) -> dict[PlanningStep, MeetingDeadline]:
    values: dict[str, Any] = {
        "kind": MeetingKind.ORDINARY,
        "held_on": HELD_ON,
        "statutes": usual_statutes(),
        "territory": Territory.METROPOLE,
        "today": date(2027, 5, 1),
        "has_election": True,
        "agenda": (AgendaSubject.ACCOUNTS,),
    }
    return {deadline.step: deadline for deadline in compute_deadlines(PlanningContext(**{**values, **changes}))}


def test_each_day_of_an_ordinary_assembly_is_counted_from_its_date() -> None:
    days = {step: deadline.on for step, deadline in plan().items()}
    assert days == {
        PlanningStep.AUDITORS: date(2027, 5, 3),
        PlanningStep.SENDING: date(2027, 6, 1),
        PlanningStep.DOCUMENTS: date(2027, 6, 1),
        PlanningStep.CANDIDACIES: date(2027, 6, 10),
        PlanningStep.PROXIES: date(2027, 6, 15),
        PlanningStep.MEETING: HELD_ON,
    }


def test_the_days_stand_in_their_order() -> None:
    deadlines = compute_deadlines(
        PlanningContext(
            kind=MeetingKind.ORDINARY,
            held_on=HELD_ON,
            statutes=usual_statutes(),
            territory=Territory.METROPOLE,
            today=date(2027, 5, 1),
            has_election=True,
            agenda=(AgendaSubject.ACCOUNTS,),
        )
    )
    assert [deadline.on for deadline in deadlines] == sorted(deadline.on for deadline in deadlines)
    assert deadlines[-1].step is PlanningStep.MEETING


def test_a_board_has_neither_candidacies_nor_accounts_nor_documents_to_wait_for() -> None:
    assert set(plan(kind=MeetingKind.BOARD, statutes=usual_statutes(proxies_days=0))) == {
        PlanningStep.SENDING,
        PlanningStep.MEETING,
    }


def test_without_an_election_no_candidacies_close() -> None:
    assert PlanningStep.CANDIDACIES not in plan(has_election=False)


def test_a_late_convocation_says_what_the_notice_would_be_and_what_the_article_asks() -> None:
    statutes = usual_statutes(articles={"notice_days": "art. 9"})
    sending = plan(today=date(2027, 6, 3), statutes=statutes)[PlanningStep.SENDING]
    assert sending.status is DeadlineStatus.LATE
    assert format_deadline_status(sending) == "2\u00a0jours de retard"
    assert (
        plain(format_late_warning(sending))
        == "Il est trop tard pour convoquer. Le délai serait de 13 jours, alors que l’article 9 en demande 15."
    )


def test_a_convocation_that_left_in_time_is_done_and_says_nothing() -> None:
    sending = plan(convened_on=date(2027, 5, 20), today=date(2027, 6, 10))[PlanningStep.SENDING]
    assert (sending.status, format_late_warning(sending)) == (DeadlineStatus.DONE, "")


def test_a_convocation_that_left_late_is_done_and_says_so() -> None:
    sending = plan(convened_on=date(2027, 6, 3), today=date(2027, 6, 10))[PlanningStep.SENDING]
    assert sending.status is DeadlineStatus.DONE
    assert format_late_warning(sending).startswith("La convocation a été envoyée trop tard")


def test_documents_are_done_when_none_is_expected_any_more() -> None:
    assert plan(expected=("Comptes",))[PlanningStep.DOCUMENTS].status is DeadlineStatus.COMING
    assert plan(attached=("Comptes",))[PlanningStep.DOCUMENTS].status is DeadlineStatus.DONE
    late = plan(attached=("Comptes",), expected=("Budget",), today=date(2027, 6, 2))[PlanningStep.DOCUMENTS]
    assert late.status is DeadlineStatus.LATE


def test_a_closing_day_is_closed_and_never_late() -> None:
    assert plan(today=date(2027, 6, 11))[PlanningStep.CANDIDACIES].status is DeadlineStatus.CLOSED
    assert plan(today=date(2027, 6, 10))[PlanningStep.CANDIDACIES].status is DeadlineStatus.TODAY


def test_a_day_chosen_for_the_meeting_holds_and_is_compared_with_the_rule() -> None:
    chosen = plan(candidacies_due_on=date(2027, 6, 14))[PlanningStep.CANDIDACIES]
    assert (chosen.on, chosen.is_chosen, chosen.breaks_rule) == (date(2027, 6, 14), True, True)
    assert "10 juin 2027" in format_late_warning(chosen)
    assert not plan(candidacies_due_on=date(2027, 6, 8))[PlanningStep.CANDIDACIES].breaks_rule


def test_the_computation_says_when_a_day_moved_back_to_a_worked_one() -> None:
    sending = plan(statutes=usual_statutes(notice_days=30))[PlanningStep.SENDING]
    assert sending.on == date(2027, 5, 14)
    explanation = plain(format_deadline_rule(sending, HELD_ON))
    assert (
        explanation
        == "30 jours francs avant la réunion du 17 juin 2027, date avancée car le 17 mai n’est pas un jour ouvré"
    )


def test_the_accounts_given_to_an_auditor_never_raise_an_alarm() -> None:
    assert plan(today=date(2027, 6, 1))[PlanningStep.AUDITORS].is_advisory
    assert plan(attached=("Comptes 2026",))[PlanningStep.AUDITORS].status is DeadlineStatus.DONE


@pytest.mark.parametrize(
    ("mode", "earliest"), [(NoticeMode.CALENDAR, date(2027, 7, 2)), (NoticeMode.CLEAR, date(2027, 7, 3))]
)
def test_a_second_meeting_waits_as_the_statutes_say(mode: NoticeMode, earliest: date) -> None:
    assert compute_earliest_second_meeting(HELD_ON, usual_statutes(notice_mode=mode)) == earliest


@pytest.mark.parametrize(
    ("article", "expected"),
    [("art. 9", "l’article 9"), ("Article 9-2", "l’article 9-2"), ("les statuts", "les statuts")],
)
def test_an_article_is_named_in_a_sentence(article: str, expected: str) -> None:
    assert plain(format_article(article)) == expected


def test_titles_tell_accounts_and_elections() -> None:
    assert guess_subject("Approbation des comptes 2026") is AgendaSubject.ACCOUNTS
    assert guess_subject("Compte rendu d’activité") is AgendaSubject.ACTIVITY
    assert guess_subject("Élection des administrateurs") is AgendaSubject.ELECTION
    assert guess_subject("Renouvellement du tiers sortant") is AgendaSubject.ELECTION


def test_the_agenda_of_a_mixed_assembly_has_two_parts_one_after_the_other() -> None:
    parts = [item.part for item in DEFAULT_AGENDAS[MeetingKind.MIXED]]
    assert set(parts) == set(AssemblyPart)
    assert parts == sorted(parts, key=lambda part: part is AssemblyPart.EXTRAORDINARY)


def test_every_kind_of_meeting_has_a_usual_agenda() -> None:
    assert set(DEFAULT_AGENDAS) == set(MeetingKind)
    assert any(item.subject is AgendaSubject.ELECTION for item in DEFAULT_AGENDAS[MeetingKind.ORDINARY])


@given(
    held_on=st.dates(date(2024, 1, 1), date(2035, 12, 31)),
    today_back=st.integers(0, 120),
    days=st.integers(0, 40),
    mode=st.sampled_from(list(NoticeMode)),
)
def test_no_day_lies_after_the_meeting_and_the_days_left_tell_where_it_stands(
    held_on: date, today_back: int, days: int, mode: NoticeMode
) -> None:
    statutes = usual_statutes(notice_days=days, documents_days=days, notice_mode=mode)
    today = held_on - timedelta(days=today_back)
    for deadline in plan(held_on=held_on, statutes=statutes, today=today).values():
        assert deadline.on <= held_on
        assert deadline.days_left == (deadline.on - today).days
        assert (deadline.status is DeadlineStatus.COMING) == (deadline.days_left > 0)
        assert deadline.status is not DeadlineStatus.LATE or deadline.days_left < 0
