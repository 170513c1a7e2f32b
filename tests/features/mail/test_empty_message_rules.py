"""Test translating an empty string."""

from __future__ import annotations

import pytest

from secretariat.core.i18n import _

pytestmark = pytest.mark.quick


def test_translating_an_empty_string_does_not_return_the_catalogue_header() -> None:
    empty_text = ""
    assert _(empty_text) == ""
