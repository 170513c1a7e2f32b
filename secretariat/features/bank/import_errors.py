"""Define the errors that stop the import of a bank file."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.features.bank.text.imports import QUESTIONS
from secretariat.formats.statements.statement_types import (
    StatementQuestion,
)
from secretariat.importing.payment_questions import PaymentQuestions


class AmbiguousAccountError(UserError):
    """Raised when a file's account is unknown or cannot be inferred from its lines."""


class NewAccountError(AmbiguousAccountError):
    """Raised when a file's account number or currency suggests an account that does not exist yet."""


class ImplausibleStatementError(UserError):
    """Raised when a file has a date far in the future, cents in francs, or a known order with other amounts."""


class NotOnlinePaymentsError(UserError):
    """Raised when HelloAsso's list of payments is expected, and another file is given."""


class UndatedRefundsError(UserError):
    """Raised when the user must date the refunds of a list of online payments before it can be imported."""

    def __init__(self, questions: PaymentQuestions, currency: str) -> None:
        super().__init__(N_("The list does not give the dates of its refunds."))
        self.questions = questions
        self.currency = currency


class UnansweredImportQuestionError(UserError):
    """Raised when the user must answer ``question`` before the file can be imported."""

    def __init__(self, question: StatementQuestion) -> None:
        topic, *_subject = question.about.split()  # a question about a status names it after the topic
        super().__init__(QUESTIONS[topic])
        self.question = question
