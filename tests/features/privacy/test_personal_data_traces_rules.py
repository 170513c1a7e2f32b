"""Test which texts identify a person, and which only look like it."""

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


def build_matcher() -> TraceMatcher:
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
    ("text", "expected"),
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
def test_name_phone_email_and_address_are_redacted_in_any_spelling(text: str, expected: str) -> None:
    assert build_matcher().redact(text, {1: "X"}) == expected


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
def test_a_text_that_only_resembles_her_details_is_kept(text: str) -> None:
    assert build_matcher().redact(text, {1: "X"}) == text


def test_a_first_name_alone_is_redacted_in_her_own_rows() -> None:
    assert build_matcher().redact({"a": ["Anne-Lise a payé", 3]}, {1: "X"}, owner_id=1) == {"a": ["X a payé", 3]}


@given(st.text(), st.text())
def test_redacting_a_name_keeps_any_surrounding_text(before: str, after: str) -> None:
    assert (
        build_matcher().redact(f"{before}     Anne-Lise Le Marc     {after}", {1: "X"}) == f"{before}     X     {after}"
    )


@pytest.mark.parametrize(
    ("legal_form", "expected"), [("EI", True), ("Micro-entreprise", True), ("GEIE", False), ("", False)]
)
def test_a_sole_trader_is_recognised_by_the_legal_form(legal_form: str, expected: bool) -> None:
    assert is_sole_trader(legal_form) == expected
