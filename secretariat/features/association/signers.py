"""Say who may sign a paper on a date, and select those whom a choice names (docs/design/meetings.md#signers)."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from typing import TYPE_CHECKING

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, join_details
from secretariat.features.association.hookspecs import SIGNERS
from secretariat.features.association.rows import SignerRow, SigningOffice

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

USUAL_SIGNERS = ""
"""The choice of those whom the settings name. The other choices are a ``SigningOffice`` or a ``SignerRow.key``."""


def load_signers(session: Session, on: date) -> tuple[SignerRow, ...]:
    """Load everybody who may sign on a date: the officers in order of rank, then the people without an office."""
    (load,) = SIGNERS.all()
    return load(session, on)


def select_signers(signers: Iterable[SignerRow], choice: str = USUAL_SIGNERS) -> tuple[SignerRow, ...]:
    """Select those whom a choice names. There are several for co-presidents, and none for a vacant office."""
    if choice == USUAL_SIGNERS:
        return tuple(signer for signer in signers if signer.is_usual)
    return tuple(signer for signer in signers if choice == signer.key or choice in signer.offices)


def list_signer_choices(signers: Sequence[SignerRow]) -> list[tuple[str, str]]:
    """List each way to sign once, as (choice, label): the usual signers first, then the offices, then each person."""
    choices: dict[tuple[SignerRow, ...], tuple[str, str]] = {}
    for choice in (USUAL_SIGNERS, *(office.value for office in SigningOffice), *(signer.key for signer in signers)):
        chosen = select_signers(signers, choice)
        if chosen or choice == USUAL_SIGNERS:
            choices.setdefault(chosen, (choice, format_signers(chosen)))
    return list(choices.values())


def format_signers(signers: Sequence[SignerRow]) -> str:
    """Name those who sign: one person with her title, several without."""
    if len(signers) == 1:
        return join_details(signers[0].name, signers[0].title)
    return format_list([signer.name for signer in signers]) or _("Nobody")
