"""Provide eleven real statutes as rules; tests/data/real_statutes.md describes their clauses.

Each line is « kind of meeting | article | rule=value ; rule=value ».
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import PARAMETERS_BY_NAME, MeetingKind
from secretariat.features.committees.mutations import get_or_create_committee
from secretariat.features.committees.rules import CommitteeKind

SINCE = date(2020, 1, 1)
TEXTS = {
    "S-01": """
ordinary | 16 | convening_organ=board
ordinary | 16 | notice_days=15 ; notice_months=0
ordinary | RI | own_clause=Si le bilan moral est refusé, les administrateurs élus sont démissionnaires.
ordinary | 6 | requires_up_to_date=True ; reference_day=meeting
ordinary | 16 | quorum=None ; quorum_is_strict=False ; quorum_plus_one=False
ordinary | 16 | remote_allowed=True ; quorum_counts_remote=True
ordinary | 16 | proxies_allowed=True ; proxies_members_only=False
extraordinary | 17 | proxies_allowed=False
ordinary | 16 | max_proxies=1
ordinary | 16 | majority=None ; majority_is_strict=True
ordinary | 16 | electronic_vote_allowed=False ; postal_vote_allowed=True
extraordinary | 17 | quorum=2/3 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
extraordinary | 17 | quorum_counts_represented=False ; quorum_counts_advance=False
extraordinary | 17 | majority=None ; majority_is_strict=True ; statutes_reserved=False
extraordinary | 19 | dissolution_majority=1/2 ; dissolution_majority_is_strict=True
extraordinary | 19 | dissolution_majority_base=expressed ; dissolution_reserved=True
board | 8 | has_board=True ; min_seats=3 ; seats=25 ; term_months=12 ; lots=None
ordinary | 8 | candidates_approved=True ; first_round_is_absolute=False ; standing_seniority_months=6
ordinary | 8 | standing_age=16
board | 10 | quorum=1/2 ; quorum_is_strict=False ; quorum_plus_one=False
board | 11 | co_option_allowed=True
""",
    "S-02": """
ordinary | 8 | convening_organ=board ; agenda_share=1/4
ordinary | 8 | agenda_days=0
extraordinary | 16 | agenda_share=1/10 ; agenda_days=0
ordinary | 16 | notice_days=15 ; notice_months=0
ordinary | RI 8.2 | notice_by_email=True
ordinary | RI 8.3 | requires_up_to_date=True ; reference_day=month_before
ordinary | 8 | organisations_vote=True
ordinary | RI 8.3 | one_vote_each=True
ordinary | RI 8.5 | quorum=1/10 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
ordinary | RI 8.5 | quorum_counts_represented=True ; quorum_counts_advance=True
extraordinary | 17 | dissolution_quorum=1/2 ; dissolution_quorum_plus_one=True
ordinary | RI 8.5 | second_gap_days=0 ; second_within_days=15 ; second_without_quorum=True ; second_quorum=None
extraordinary | 16 | second_gap_days=15 ; second_within_days=None ; second_without_quorum=True
extraordinary | 16 | second_quorum=None
ordinary | 8 | proxies_allowed=True ; proxies_members_only=True
ordinary | RI 8.3 | proxies_carry_over=True
ordinary | 8 | max_proxies=5
ordinary | RI 8.3 | president_is_capped=False
ordinary | RI 8.3 | blank_proxies=to_president
ordinary | RI 8.5 | majority=1/2 ; majority_is_strict=True ; majority_base=present_and_represented
ordinary | 8 | casting_vote=True
ordinary | 5 | elections_are_secret=True
ordinary | 8 | electronic_vote_allowed=True ; postal_vote_allowed=True ; advance_for_elections_only=True
extraordinary | 16 | quorum=1/4 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
extraordinary | 16 | quorum_counts_represented=False ; quorum_counts_advance=False
extraordinary | 16 | majority=2/3 ; majority_is_strict=False ; majority_base=present_and_represented
extraordinary | 16 | statutes_reserved=False
extraordinary | 17 | dissolution_majority=2/3 ; dissolution_majority_is_strict=False
extraordinary | 17 | dissolution_majority_base=present_and_represented ; dissolution_reserved=True
board | 5 | has_board=True ; min_seats=6 ; seats=12 ; term_months=24 ; lots=2
ordinary | RI 6.4 | candidates_approved=True ; first_round_is_absolute=False ; tie_break=longest_member
ordinary | RI 6.4 | candidates_up_to_date=True
ordinary | RI 6.2 | candidacies_days=0 ; candidacies_months=1
board | 6 | quorum=1/3 ; quorum_is_strict=False ; quorum_plus_one=False ; notice_days=8
board | 5 | co_option_allowed=True
""",
    "S-03": """
ordinary | 16 | convening_organ=president
ordinary | 17 | agenda_share=1/20 ; agenda_days=0
ordinary | 16 | notice_days=21 ; notice_months=0
ordinary | 12 | requires_up_to_date=True ; reference_day=fixed
ordinary | 10 | organisations_vote=True
ordinary | 12 | voting_seniority_months=6
ordinary | 18 | one_vote_each=True
ordinary | 19 | quorum=1/10 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll_up_to_date
ordinary | 19 | quorum_counts_represented=True ; quorum_counts_advance=True ; quorum_floor=10
ordinary | 19 | quorum_cap=100 ; quorum_floor_halved=True
ordinary | 19 | second_gap_days=0 ; second_within_days=None ; second_without_quorum=True
ordinary | 19 | second_quorum=None
extraordinary | 19 | second_gap_days=0 ; second_within_days=None ; second_without_quorum=False
extraordinary | 19 | second_quorum=1/10 ; second_quorum_floor=10 ; second_quorum_cap=100
ordinary | 18 | remote_allowed=True ; quorum_counts_remote=True
ordinary | 18 | proxies_allowed=True ; proxies_members_only=True
ordinary | 18 | max_proxies=1
ordinary | 19 | majority=None ; majority_is_strict=True
ordinary | 20 | elections_are_secret=True
ordinary | 18 | electronic_vote_allowed=True ; postal_vote_allowed=False
extraordinary | 19 | quorum=1/5 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll_up_to_date
extraordinary | 19 | quorum_counts_represented=True ; quorum_counts_advance=True ; quorum_floor=20
extraordinary | 19 | quorum_cap=200
extraordinary | 19 | majority=2/3 ; majority_is_strict=False ; majority_base=expressed ; statutes_reserved=False
extraordinary | 19 | dissolution_majority=3/4 ; dissolution_majority_is_strict=False
extraordinary | 19 | dissolution_majority_base=expressed ; dissolution_reserved=False
board | 22 | has_board=True ; min_seats=7 ; seats=11 ; term_months=24 ; lots=2
ordinary | 20 | candidates_approved=True ; first_round_is_absolute=False
ordinary | 22 | standing_seniority_months=12
board | 26 | quorum=1/2 ; quorum_is_strict=False ; quorum_plus_one=False
board | 23 | co_option_allowed=True
""",
    "S-04": """
ordinary | 12 | convening_organ=secretary
ordinary | RI 3 | agenda_share=None ; agenda_days=7
ordinary | art. 12 et RI 3 | notice_days=30 ; notice_months=0
ordinary | 12 | requires_up_to_date=True ; reference_day=meeting ; organisations_vote=True
ordinary | 12 | voting_seniority_months=12
ordinary | 12 | one_vote_each=True
ordinary | 14 | quorum=None ; quorum_is_strict=False ; quorum_plus_one=False
ordinary | 12 | remote_allowed=False ; quorum_counts_remote=False
extraordinary | 12 | remote_allowed=True ; quorum_counts_remote=True
ordinary | 12 | proxies_allowed=True ; proxies_members_only=False
ordinary | 13 | max_proxies=None
ordinary | 13 | majority=1/2 ; majority_is_strict=True ; majority_base=expressed
ordinary | 13 | electronic_vote_allowed=True ; postal_vote_allowed=True
extraordinary | 14 | quorum=2/3 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
extraordinary | 14 | quorum_counts_represented=True ; quorum_counts_advance=False
extraordinary | 14 | majority=2/3 ; majority_is_strict=False ; majority_base=expressed ; statutes_reserved=True
extraordinary | 16 | dissolution_majority=2/3 ; dissolution_majority_is_strict=False
extraordinary | 16 | dissolution_majority_base=expressed ; dissolution_reserved=True
board | 8 | has_board=False
""",
    "S-05": """
ordinary | 11 | convening_organ=board
extraordinary | 12 | convening_organ=president
ordinary | 11 | notice_days=15 ; notice_months=0
ordinary | 8 | requires_up_to_date=True ; reference_day=meeting
ordinary | 11 | organisations_vote=False
ordinary | 11 | proxies_allowed=True ; proxies_members_only=False
ordinary | 11 | max_proxies=None
ordinary | 11 | majority=1/2 ; majority_is_strict=True ; majority_base=expressed
extraordinary | 12 | majority=1/2 ; majority_is_strict=True ; majority_base=expressed ; statutes_reserved=True
extraordinary | 12 | dissolution_majority=1/2 ; dissolution_majority_is_strict=True
extraordinary | 12 | dissolution_majority_base=expressed ; dissolution_reserved=True
board | 13 | has_board=True ; min_seats=2 ; seats=None ; term_months=36 ; lots=None
board | 13 | co_option_allowed=True
""",
    "S-06": """
ordinary | 11 | convening_organ=secretary
extraordinary | 12 | convening_organ=president
ordinary | 11 | notice_days=15 ; notice_months=0
ordinary | 11 | requires_up_to_date=False
ordinary | 11 | voting_seniority_months=3
ordinary | 11 | remote_allowed=True ; quorum_counts_remote=True
ordinary | RI 3 | proxies_allowed=True ; proxies_members_only=True
extraordinary | 12 | proxies_allowed=False
ordinary | 11 | majority=1/2 ; majority_is_strict=True ; majority_base=present_and_represented
ordinary | 11 | elections_are_secret=True
extraordinary | 12 | majority=1/2 ; majority_is_strict=True ; majority_base=present ; statutes_reserved=True
extraordinary | 17 | dissolution_majority=1/2 ; dissolution_majority_is_strict=True
extraordinary | 17 | dissolution_majority_base=present ; dissolution_reserved=True
board | 13 | has_board=True ; min_seats=4 ; seats=None ; term_months=12 ; lots=None
board | 13 | co_option_allowed=True
""",
    "S-07": """
ordinary | RI 5.3 | convening_organ=members
ordinary | 6.2 | notice_days=15 ; notice_months=0
ordinary | 6.2 | requires_up_to_date=False ; requires_attendance=True
ordinary | 6.2 | quorum=None ; quorum_is_strict=False ; quorum_plus_one=False
ordinary | 6.2 | remote_allowed=True ; quorum_counts_remote=True
ordinary | 6.2 | majority=1/2 ; majority_is_strict=True ; majority_base=roll
ordinary | 6.3 | elections_are_secret=False
extraordinary | 6.2 | majority=1/2 ; majority_is_strict=True ; majority_base=roll ; statutes_reserved=False
board | 5 | has_board=False
ordinary | 6.3 | candidates_approved=False ; first_round_is_absolute=False
""",
    "S-08": """
extraordinary | 11 | convening_organ=president
ordinary | 10 | notice_days=15 ; notice_months=0 ; notice_by_email=True
ordinary | 10 | requires_up_to_date=True ; reference_day=meeting
ordinary | 5 | organisations_vote=True
ordinary | 10 | majority=1/4 ; majority_is_strict=False ; majority_base=consent
ordinary | 12 | elections_are_secret=True
extraordinary | 18 | dissolution_majority=1/4 ; dissolution_majority_is_strict=False
extraordinary | 18 | dissolution_majority_base=consent ; dissolution_reserved=True
board | 12 | has_board=True ; min_seats=3 ; seats=13 ; term_months=24 ; lots=None
ordinary | 12 | standing_seniority_months=6
""",
    "S-09": """
ordinary | 14 | convening_organ=bureau ; agenda_share=None
ordinary | 14 | agenda_days=7
extraordinary | 16 | convening_organ=president
ordinary | 14 | notice_days=14 ; notice_months=0 ; notice_by_email=True
ordinary | 14 | requires_up_to_date=False
ordinary | 14 | proxies_allowed=True ; proxies_members_only=False
ordinary | 14 | majority=1/2 ; majority_is_strict=True ; majority_base=expressed
ordinary | 15 | elections_are_secret=True
extraordinary | 20 | statutes_vote_secret=True
extraordinary | 20 | majority=2/3 ; majority_is_strict=False ; majority_base=voters ; statutes_reserved=False
extraordinary | 21 | dissolution_majority=1/2 ; dissolution_majority_is_strict=True
extraordinary | 21 | dissolution_majority_base=expressed ; dissolution_reserved=True
board | 12 | has_board=True ; min_seats=6 ; seats=6 ; term_months=None ; lots=None
ordinary | 15 | candidates_approved=False ; first_round_is_absolute=False
board | 12 | co_option_allowed=True
""",
    "S-10": """
ordinary | 11 | convening_organ=president ; agenda_binds=False
ordinary | 11 | notice_days=7 ; notice_months=0 ; notice_by_email=True
ordinary | 11 | requires_up_to_date=True ; reference_day=meeting
ordinary | 11 | one_vote_each=True
ordinary | 11 | proxies_allowed=True ; proxies_members_only=False ; proxies_days=3
ordinary | 11 | max_proxies=1
ordinary | 11 | majority=1/2 ; majority_is_strict=True ; majority_base=present_and_represented
ordinary | 11 | casting_vote=True
ordinary | 11 | elections_are_secret=False
extraordinary | 12 | majority=None ; majority_is_strict=True ; statutes_reserved=True
extraordinary | 17 | dissolution_majority=1/2 ; dissolution_majority_is_strict=True
extraordinary | 17 | dissolution_majority_base=expressed ; dissolution_reserved=True
board | 13 | has_board=True ; min_seats=2 ; seats=None ; term_months=24 ; lots=None
ordinary | 11 | candidacies_days=3 ; candidacies_months=0 ; candidates_up_to_date=True
board | 13 | co_option_allowed=True
""",
    "S-11": """
ordinary | Convocations | convening_organ=board
ordinary | Ordre du jour | agenda_share=1/5 ; agenda_days=8
ordinary | AGO, Périodicité | held_within_months=6
ordinary | Convocations | notice_days=15 ; notice_months=0
ordinary | Composition | requires_up_to_date=False ; organisations_vote=True
ordinary | Feuille de présence | one_vote_each=False
extraordinary | Voix | one_vote_each=True
ordinary | AGO, Quorum | quorum=1/4 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
ordinary | AGO, Quorum | quorum_counts_represented=True ; quorum_counts_advance=False
ordinary | AGO, Quorum | second_gap_days=0 ; second_within_days=15 ; second_without_quorum=True ; second_quorum=None
ordinary | AGO, Quorum | proxies_allowed=True ; proxies_members_only=False
extraordinary | AGE, Quorum | proxies_allowed=False
ordinary | AGO, Majorité | majority=1/2 ; majority_is_strict=True ; majority_base=expressed
extraordinary | AGE, Quorum | quorum=1/3 ; quorum_is_strict=False ; quorum_plus_one=False ; quorum_base=roll
extraordinary | AGE, Quorum | quorum_counts_represented=False ; quorum_counts_advance=False
extraordinary | AGE, Majorité | majority=2/3 ; majority_is_strict=False ; majority_base=present ; statutes_reserved=True
extraordinary | AGE | dissolution_majority=2/3 ; dissolution_majority_is_strict=False
extraordinary | AGE | dissolution_majority_base=present ; dissolution_reserved=True
board | Conseil | has_board=True ; min_seats=None ; seats=30 ; term_months=36 ; lots=3
board | Réunions | quorum=None ; quorum_is_strict=False ; quorum_plus_one=False ; notice_days=8
""",
}


def _iter_values(text: str) -> Iterator[tuple[MeetingKind, str, str, Any]]:
    constants = {"True": True, "False": False, "None": None}
    for line in text.strip().splitlines():
        kind, article, rules = (part.strip() for part in line.split("|"))
        for rule in rules.split(" ; "):
            name, value = rule.split("=")
            yield (
                MeetingKind[kind.upper()],
                article,
                name,
                int(value) if value.isdigit() else constants.get(value, value),
            )


def parse_rules(text: str, since: date = SINCE) -> list[SetStatute]:
    """Parse the rules of a statutes text, without the seats and term, which belong to the board."""
    return [
        SetStatute(meeting_kind=kind, name=name, value=value, article=article, effective_on=since)
        for kind, article, name, value in _iter_values(text)
        if name in PARAMETERS_BY_NAME
    ]


def record_statutes(app: Application, text: str, since: date = SINCE) -> None:
    """Record the rules of a statutes text, and the seats and term of its board."""
    app.association.set_statute(*parse_rules(text, since))
    board_values = {
        name: value for _kind, _article, name, value in _iter_values(text) if name not in PARAMETERS_BY_NAME
    }
    if board_values:
        with app.store.write("Board") as unit:
            board = get_or_create_committee(unit, CommitteeKind.BOARD)
            for name, value in board_values.items():
                setattr(board, name, value)
