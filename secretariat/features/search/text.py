"""Tell the user how a search differs from the typed text."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list


def format_search_changes(typed: str, corrected_text: str, ignored_words: tuple[str, ...]) -> str:
    """Say which text was searched instead of the typed one and which words were ignored; empty if neither."""
    sentences = []
    if corrected_text:
        sentences.append(
            _("No results for “{typed}”. Showing results for “{other}”.", typed=typed.strip(), other=corrected_text)
        )
    if ignored_words:
        words = format_list([_("“{text}”", text=word) for word in ignored_words])
        sentences.append(
            ngettext(
                "The word {words} was ignored.", "The words {words} were ignored.", len(ignored_words), words=words
            )
        )
    return " ".join(sentences)
