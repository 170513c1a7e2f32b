"""What tells a person in a text, and what only looks like it."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.features.members.rules.members import is_sole_trader
from secretariat.features.privacy.rules.personal_traces import (
    TraceMatcher,
    iter_address_traces,
    iter_name_traces,
    iter_value_traces,
)

pytestmark = pytest.mark.quick


def anne() -> TraceMatcher:
    person_traces = TraceMatcher()
    for traces in (
        iter_name_traces("Anne-Lise Le Marc"),
        iter_value_traces("+33639981234"),
        iter_value_traces("al@brume.example"),
        iter_address_traces("5 rue Haute", "63000", "Riom"),
    ):
        person_traces.add(1, traces)
    person_traces.mark_shared(iter_name_traces("Anne-Lise Le Marc Dupont", "Anne-Lise", "Le Marc Dupont"))
    return person_traces


@pytest.mark.parametrize(
    ("text", "left"),
    [
        ("Vu ANNE LISE LEMARC hier", "Vu X hier"),
        ("LE MARC, Anne-Lise ; anne-lise le marc", "X ; X"),
        ("Madame Le \nMarc et A. Le Marc", "X et X"),
        ("Anne\u0301-Lise Le Marc", "X"),
        ("Tél. +33 (0)6 39 98 12 34 ou 06.39.98.12.34.", "Tél. [effacé] ou [effacé]."),
        ("<AL@brume.example>, mme.annelise.lemarc@autre.example.", "<[effacé]>, [effacé]."),
        ("Chez elle, 5, rue Haute\n63000 RIOM", "Chez elle, [effacé]"),
        ("al@brume.example", ""),
    ],
)
def test_a_person_is_found_however_she_is_spelt(text: str, left: str) -> None:
    assert anne().redact(text, {1: "X"}) == left


@pytest.mark.parametrize(
    "text",
    [
        "A Le Marc SARL",
        "Le Marc de café",
        "Anne-Lise, le marc est froid",
        "Anne-Lise Le Marc Dupont",
        "15 rue Haute",
        "pascal@brume.example",
        "106399812345",
    ],
)
def test_what_only_looks_like_her_stays(text: str) -> None:
    assert anne().redact(text, {1: "X"}) == text


def test_half_a_name_counts_in_her_own_rows_only() -> None:
    assert anne().redact({"a": ["Anne-Lise a payé", 3]}, {1: "X"}, owner_id=1) == {"a": ["X a payé", 3]}


@given(st.text(), st.text())
def test_her_name_is_found_between_any_two_texts_and_nothing_of_them_is_lost(before: str, after: str) -> None:
    assert anne().redact(f"{before}     Anne-Lise Le Marc     {after}", {1: "X"}) == f"{before}     X     {after}"


def test_a_sole_trader_is_a_person() -> None:
    assert [is_sole_trader(legal_form) for legal_form in ("EI", "Micro-entreprise", "GEIE", "")] == [
        True,
        True,
        False,
        False,
    ]
