"""Import a list as a user who, when asked, chooses the first rate, no instalments and a deposit, and keeps paid dues.

The functions take the arguments of the service's methods. Call the service itself to test these questions.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from secretariat.application import Application
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.errors import (
    ProtectedDuesError,
    UnchosenRateError,
    UnknownDepositError,
    UnknownInstalmentsError,
)
from secretariat.features.member_import.rows import ImportAnswers, ImportReport


def import_file(
    app: Application, *arguments: Any, answers: ImportAnswers | None = None, **options: Any
) -> ImportReport:
    return _answer(lambda given: app.imports.import_file(*arguments, answers=given, **options), answers)


def preview(app: Application, *arguments: Any, answers: ImportAnswers | None = None, **options: Any) -> ImportReport:
    return _answer(lambda given: app.imports.preview(*arguments, answers=given, **options), answers)


def run(app: Application, command: ImportMembers, *arguments: Any, **options: Any) -> ImportReport:
    return _answer(
        lambda given: app.imports.run(replace(command, answers=given), *arguments, **options), command.answers
    )


def _answer(attempt: Callable[[ImportAnswers], ImportReport], answers: ImportAnswers | None) -> ImportReport:
    answers = answers or ImportAnswers()
    try:
        report = attempt(answers)
    except UnknownInstalmentsError:
        return _answer(attempt, replace(answers, payments=replace(answers.payments, has_instalments=False)))
    except ProtectedDuesError:
        return _answer(attempt, replace(answers, changes_protected_dues=False))
    except UnknownDepositError as error:
        rate = str(error.values["rate"])
        if rate in answers.full_prices:
            raise
        return _answer(attempt, replace(answers, full_prices={**answers.full_prices, rate: False}))
    except UnchosenRateError as error:
        if answers.default_rate:
            raise
        return _answer(attempt, replace(answers, default_rate=str(error.values["choices"]).split(", ")[0]))

    question = report.default_rate_question
    if question and not answers.default_rate:  # a preview shows the question instead of refusing
        return attempt(replace(answers, default_rate=question.choices[0]))
    return report
