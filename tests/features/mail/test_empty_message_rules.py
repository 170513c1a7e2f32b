"""What has no name is called nothing."""

from __future__ import annotations

import pytest

from secretariat.core.i18n import _

pytestmark = pytest.mark.quick


def test_a_message_without_words_is_not_the_header_of_the_catalogue() -> None:
    nameless = ""
    assert _(nameless) == ""
