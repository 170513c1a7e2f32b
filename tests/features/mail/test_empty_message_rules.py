"""What has no name is called nothing."""

from __future__ import annotations

from secretariat.core.i18n import _


def test_a_message_without_words_is_not_the_header_of_the_catalogue() -> None:
    nameless = ""
    assert _(nameless) == ""
