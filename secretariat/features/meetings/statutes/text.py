"""Format the answers of the statutes interview."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import _, ngettext
from secretariat.features.meetings.statutes.rules.interview import StatuteAnswer, StatuteQuestion


def iter_answer_pieces(question: StatuteQuestion, answer: StatuteAnswer) -> Iterator[tuple[str, bool]]:
    """Yield the text of an interview answer as ``(text, fills a blank)`` pieces."""
    separator = ""
    if not question.is_covered_by(answer):
        separator = " "
        silence_text = _("{title}: our statutes do not mention it.", title=_(question.title))
        yield f"{silence_text} {_(question.silence)}", False

    for line in question.lines:
        if line.key in answer.lines:
            if separator:
                yield separator, False
            separator = " "
            yield from ((text, bool(name)) for text, name in line.iter_pieces(answer.lines[line.key]))


def format_unanswered_count(count: int) -> str:
    return ngettext("{count} question remains.", "{count} questions remain.", count)


def format_answer(question: StatuteQuestion, answer: StatuteAnswer) -> str:
    """Return the sentences of a statutes interview answer as plain text."""
    return "".join(text for text, _is_blank in iter_answer_pieces(question, answer))
