"""Let a rule ask the user a question in the middle of an action, whichever screen or command started it.

A transaction must not wait for a person. The window therefore lets the action fail with ``UnansweredQuestionError``,
asks, and runs it again with the answer. Where nobody can be asked, the proposed answer is taken.
"""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar

from secretariat.core.i18n import for_screen, screen_language
from secretariat.core.structs import Struct, set_frozen_field


class ActionQuestion(Struct, frozen=True, kw_only=True):
    """Hold a question and the labels of its two answers, all translated.

    With ``highlights_alternative``, the window puts the alternative forward: it is the likelier answer, but must not
    be taken unless somebody chooses it. Without ``has_default``, it puts neither forward. With ``needs_consent``, the
    proposed answer cannot be undone or may give wrong accounts or papers, so the command line asks too.

    A question asked while an association opens stops a script, unless it has an ``unattended_answer``: True for the
    alternative, False for the proposed answer. ``--yes`` then takes the proposed answer.
    """

    title: str
    text: str
    proposed: str
    alternative: str
    highlights_alternative: bool = False
    has_default: bool = True
    needs_consent: bool = False
    unattended_answer: bool | None = None

    def __post_init__(self) -> None:
        # A question is built during an action, whose other texts are in the language of documents.
        for name in ("title", "text", "proposed", "alternative"):
            set_frozen_field(self, name, for_screen(getattr(self, name)))


class ChoiceQuestion(Struct, frozen=True, kw_only=True):
    """Hold a translated question that proposes no answer. ``fields`` are (label, options) pairs.

    ``no_choice`` labels the answer that none of the options applies.
    """

    title: str
    text: str
    fields: tuple[tuple[str, tuple[str, ...]], ...]
    no_choice: str


Choices = tuple[int | None, ...]
"""The index of the option chosen in each field of a ``ChoiceQuestion``, or None for its ``no_choice``."""


class UnansweredQuestionError(Exception):
    """Raised to roll an action back until the user has answered ``question``."""

    def __init__(self, question: ActionQuestion | ChoiceQuestion) -> None:
        super().__init__()
        self.question = question


_responder: ContextVar[Callable[[ActionQuestion], bool] | None] = ContextVar("responder", default=None)
_given_answers: ContextVar[Mapping[ActionQuestion, bool] | None] = ContextVar("given_answers", default=None)
_chooser: ContextVar[Callable[[ChoiceQuestion], Choices | None] | None] = ContextVar("chooser", default=None)


@contextmanager
def answering(responder: Callable[[ActionQuestion], bool]) -> Iterator[None]:
    """Send the questions asked in the block to a function, which returns True to choose the alternative."""
    token = _responder.set(responder)
    try:
        yield
    finally:
        _responder.reset(token)


@contextmanager
def using_answers(answers: Mapping[ActionQuestion, bool]) -> Iterator[None]:
    """Give in the block the answers that the user chose beforehand. Other questions are asked as usual."""
    token = _given_answers.set(answers)
    try:
        yield
    finally:
        _given_answers.reset(token)


def _ask(question: ActionQuestion) -> bool | None:
    """Return whether the user chooses the alternative; None where nobody can be asked."""
    given = _given_answers.get() or {}
    if question in given:
        return given[question]
    responder = _responder.get()
    return None if responder is None else bool(responder(question))


@screen_language()
def chooses_alternative(question: ActionQuestion) -> bool:
    """Ask a question, and return whether the user prefers the alternative to the proposed answer."""
    return _ask(question) is True


@screen_language()
def obtains_consent(question: ActionQuestion) -> bool:
    """Ask a question, and return whether somebody chose the proposed answer; False where nobody can be asked."""
    return _ask(question) is False


@contextmanager
def answering_choices(chooser: Callable[[ChoiceQuestion], Choices | None]) -> Iterator[None]:
    """Send the ``ChoiceQuestion`` objects asked in the block to a function."""
    token = _chooser.set(chooser)
    try:
        yield
    finally:
        _chooser.reset(token)


def ask_choices(question: ChoiceQuestion) -> Choices | None:
    """Return the user's choices, or None where nobody can be asked: the question then stays open."""
    chooser = _chooser.get()
    return None if chooser is None else chooser(question)
