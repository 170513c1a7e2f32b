"""Test the deadlines of a meeting (dates, explanation and status) and the usual agendas."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.i18n import set_language
from secretariat.features.association.rules import MeetingKind, NoticeMode, Territory
from secretariat.features.meetings.planning.rules.deadlines import (
    DeadlineStatus,
    MeetingDeadline,
    PlanningContext,
    PlanningStep,
    compute_deadlines,
    compute_earliest_second_meeting,
)
from secretariat.features.meetings.planning.rules.default_agendas import DEFAULT_AGENDAS
from secretariat.features.meetings.planning.text import (
    format_deadline_rule,
    format_deadline_status,
    format_late_warning,
)
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import guess_subject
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


def compute_plan(**changes: Any) -> dict[PlanningStep, MeetingDeadline]:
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


def test_deadlines_of_an_ordinary_assembly_are_counted_from_its_date() -> None:
    days = {step: deadline.on for step, deadline in compute_plan().items()}
    assert days == {
        PlanningStep.AUDITORS: date(2027, 5, 3),
        PlanningStep.SENDING: date(2027, 6, 1),
        PlanningStep.DOCUMENTS: date(2027, 6, 1),
        PlanningStep.CANDIDACIES: date(2027, 6, 10),
        PlanningStep.PROXIES: date(2027, 6, 15),
        PlanningStep.MEETING: HELD_ON,
    }


def test_deadlines_are_in_date_order() -> None:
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


def test_board_meeting_has_only_a_sending_deadline() -> None:
    assert set(compute_plan(kind=MeetingKind.BOARD, statutes=usual_statutes(proxies_days=0))) == {
        PlanningStep.SENDING,
        PlanningStep.MEETING,
    }


def test_meeting_without_an_election_has_no_candidacy_deadline() -> None:
    assert PlanningStep.CANDIDACIES not in compute_plan(has_election=False)


def test_late_convocation_warning_gives_the_actual_and_required_notice() -> None:
    statutes = usual_statutes(articles={"notice_days": "art. 9"})
    sending = compute_plan(today=date(2027, 6, 3), statutes=statutes)[PlanningStep.SENDING]
    assert sending.status is DeadlineStatus.LATE
    assert format_deadline_status(sending) == "2\u00a0jours de retard"
    assert (
        plain(format_late_warning(sending))
        == "Il est trop tard pour convoquer. Le délai serait de 13 jours, alors que l’article 9 en demande 15."
    )


def test_convocation_sent_in_time_is_done_without_a_warning() -> None:
    sending = compute_plan(convened_on=date(2027, 5, 20), today=date(2027, 6, 10))[PlanningStep.SENDING]
    assert sending.status is DeadlineStatus.DONE
    assert format_late_warning(sending) == ""


def test_convocation_sent_late_is_done_with_a_warning() -> None:
    sending = compute_plan(convened_on=date(2027, 6, 3), today=date(2027, 6, 10))[PlanningStep.SENDING]
    assert sending.status is DeadlineStatus.DONE
    assert format_late_warning(sending).startswith("La convocation a été envoyée trop tard")


def test_documents_are_done_when_none_is_expected_any_more() -> None:
    assert compute_plan(expected=("Comptes",))[PlanningStep.DOCUMENTS].status is DeadlineStatus.COMING
    assert compute_plan(attached=("Comptes",))[PlanningStep.DOCUMENTS].status is DeadlineStatus.DONE


def test_document_still_expected_after_the_deadline_is_late() -> None:
    late = compute_plan(attached=("Comptes",), expected=("Budget",), today=date(2027, 6, 2))[PlanningStep.DOCUMENTS]
    assert late.status is DeadlineStatus.LATE


def test_past_candidacy_deadline_is_closed_rather_than_late() -> None:
    assert compute_plan(today=date(2027, 6, 11))[PlanningStep.CANDIDACIES].status is DeadlineStatus.CLOSED
    assert compute_plan(today=date(2027, 6, 10))[PlanningStep.CANDIDACIES].status is DeadlineStatus.TODAY


def test_chosen_deadline_is_kept_and_checked_against_the_statutes() -> None:
    chosen = compute_plan(candidacies_due_on=date(2027, 6, 14))[PlanningStep.CANDIDACIES]
    assert chosen.on == date(2027, 6, 14)
    assert chosen.is_chosen
    assert chosen.breaks_rule
    assert "10 juin 2027" in format_late_warning(chosen)

    assert not compute_plan(candidacies_due_on=date(2027, 6, 8))[PlanningStep.CANDIDACIES].breaks_rule


def test_explanation_says_when_a_deadline_moved_back_to_a_working_day() -> None:
    sending = compute_plan(statutes=usual_statutes(notice_days=30))[PlanningStep.SENDING]
    assert sending.on == date(2027, 5, 14)
    explanation = plain(format_deadline_rule(sending, HELD_ON))
    assert (
        explanation
        == "30 jours francs avant la réunion du 17 juin 2027, date avancée car le 17 mai n’est pas un jour ouvré"
    )


def test_auditor_deadline_is_advisory() -> None:
    assert compute_plan(today=date(2027, 6, 1))[PlanningStep.AUDITORS].is_advisory


def test_auditor_deadline_is_done_once_the_accounts_are_attached() -> None:
    assert compute_plan(attached=("Comptes 2026",))[PlanningStep.AUDITORS].status is DeadlineStatus.DONE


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


def test_subject_of_accounts_reports_and_elections_is_guessed_from_the_title() -> None:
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


def test_usual_agenda_of_an_ordinary_assembly_has_an_election() -> None:
    assert any(item.subject is AgendaSubject.ELECTION for item in DEFAULT_AGENDAS[MeetingKind.ORDINARY])


@given(
    held_on=st.dates(date(2024, 1, 1), date(2035, 12, 31)),
    today_back=st.integers(0, 120),
    days=st.integers(0, 40),
    mode=st.sampled_from(list(NoticeMode)),
)
def test_no_deadline_follows_the_meeting_and_its_status_matches_the_days_left(
    held_on: date, today_back: int, days: int, mode: NoticeMode
) -> None:
    statutes = usual_statutes(notice_days=days, documents_days=days, notice_mode=mode)
    today = held_on - timedelta(days=today_back)
    for deadline in compute_plan(held_on=held_on, statutes=statutes, today=today).values():
        assert deadline.on <= held_on
        assert deadline.days_left == (deadline.on - today).days
        assert (deadline.status is DeadlineStatus.COMING) == (deadline.days_left > 0)
        assert deadline.status is not DeadlineStatus.LATE or deadline.days_left < 0
