"""Define the errors that stop the import of a bank file."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.features.bank.text.imports import QUESTIONS
from secretariat.formats.statements.statement_types import (
    StatementQuestion,
)


class AmbiguousAccountError(UserError):
    """Raised when a file's account is unknown or cannot be inferred from its lines."""


class NewAccountError(AmbiguousAccountError):
    """Raised when a file's account number or currency suggests an account that does not exist yet."""


class ImplausibleStatementError(UserError):
    """Raised when a file has a date far in the future, cents in francs, or a known order with other amounts."""


class UnansweredImportQuestionError(UserError):
    """Raised when the user must answer ``question`` before the file can be imported."""

    def __init__(self, question: StatementQuestion) -> None:
        topic, *_subject = question.about.split()  # a question about a status names it after the topic
        super().__init__(QUESTIONS[topic])
        self.question = question
