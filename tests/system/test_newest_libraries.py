"""Test that the check of the newest libraries names exactly those that break the program."""

from __future__ import annotations

import importlib.util
from collections.abc import Sequence
from pathlib import Path
from types import ModuleType

import pytest
from hypothesis import given
from hypothesis import strategies as st

SCRIPT = Path(__file__).resolve().parents[2] / ".ci" / "newest.py"


def _load() -> ModuleType:
    spec = importlib.util.spec_from_file_location("newest", SCRIPT)
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


newest = _load()


@given(st.lists(st.integers(0, 40), unique=True, min_size=1), st.data())
def test_each_library_that_breaks_is_named_and_no_other(numbers: list[int], data: st.DataObject) -> None:
    libraries = [f"library{number}==9" for number in numbers]
    broken = data.draw(st.sets(st.sampled_from(libraries), max_size=3))
    tries: list[Sequence[str]] = []

    def passes(some: Sequence[str]) -> bool:
        tries.append(some)
        return not broken & set(some)

    assert set(newest.culprits(libraries, passes)) == broken

    # The search bisects, so each broken library costs a logarithmic number of tries.
    assert len(tries) <= 2 + len(broken) * (2 + len(libraries).bit_length())


def test_breaking_library_is_reported_with_the_version_that_was_tried(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(newest, "newer_libraries", lambda folder: ["babel==99", "reportlab==98"])
    monkeypatch.setattr(newest, "passes", lambda some, folder: "babel==99" not in some)
    assert newest.main() == 1
    output = capsys.readouterr().out
    assert f"BROKEN BY babel==99 (tried: {newest.version_here('babel')})" in output
    assert "BROKEN BY reportlab" not in output


def test_library_is_tried_together_with_its_binary_package() -> None:
    pairs = newest.in_pairs(["psycopg-binary==3.3", "babel==2.19", "psycopg==3.3"])
    assert pairs == ["babel==2.19", "psycopg-binary==3.3 psycopg==3.3"]


def test_no_library_is_blamed_for_tests_that_fail_without_it() -> None:
    assert newest.culprits(["babel==99", "reportlab==98"], lambda _some: False) == []
