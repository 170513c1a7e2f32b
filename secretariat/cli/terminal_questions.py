"""Ask the user for a password or a decision on the terminal."""

from __future__ import annotations

import getpass
import sys
from contextlib import suppress
from typing import TYPE_CHECKING

from secretariat.cli.console import echo_error
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion

if TYPE_CHECKING:
    from secretariat.core.encryption import KeyRequiredError


def unlock_on_terminal(error: KeyRequiredError) -> bool:
    """Take a missing key from the keyring or ask for its password, and return True; False without a terminal."""
    from secretariat.core import key_storage
    from secretariat.core.encryption import is_encryption_available

    if not is_encryption_available():
        return False
    if sys.stdin is None or not sys.stdin.isatty() or not key_storage.has_password(error.identifier):
        return False
    if not key_storage.unlock_with_keyring(error.identifier):
        key_storage.unlock_with_password(error.identifier, getpass.getpass(_("Your password") + " "))
    return True


def ask_consent_on_terminal(question: ActionQuestion) -> bool:
    """Return whether the user chooses the alternative. Without a terminal, raises ``UserError`` to name ``--yes``."""
    if sys.stdin is not None and sys.stdin.isatty():
        return ask_on_terminal(question)

    echo_error(f"{question.title}\n{question.text}")
    message = N_("The command was not run. To choose “{answer}”, start it with “secretariat --yes”.")
    raise UserError(message, answer=question.proposed)


def ask_while_opening(question: ActionQuestion, *, consents: bool) -> bool:
    """Return whether the alternative is chosen: by the user or, if the question allows it, by ``--yes`` or its absence.

    Raises ``UserError`` if nobody answers.
    """
    has_terminal = sys.stdin is not None and sys.stdin.isatty()
    if question.unattended_answer is None or (has_terminal and not consents):
        return ask_on_terminal(question)

    is_alternative = question.unattended_answer and not consents
    echo_error(f"{question.title}\n{question.text}")
    echo_error(_("Answer taken: {answer}", answer=question.alternative if is_alternative else question.proposed))
    return is_alternative


def ask_on_terminal(question: ActionQuestion) -> bool:
    """Return whether the user chooses the alternative. Raises ``UserError`` if nobody answers."""
    echo_error(f"{question.title}\n{question.text}")
    if sys.stdin is not None and sys.stdin.isatty():
        echo_error(f"1. {question.proposed}\n2. {question.alternative}")
        echo_error(_("Type 1 or 2, then press Enter."))
        with suppress(EOFError):
            if (answer := input().strip()) in ("1", "2"):
                return answer == "2"
    raise UserError(N_("The command was not run. Answer this question in a terminal or in the window."))
