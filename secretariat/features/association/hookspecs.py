"""Declare the hooks through which higher features take part in the actions on the association."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager
from datetime import date
from typing import TYPE_CHECKING

from secretariat.core.registry import Hook

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.core.member_kind import MemberKind
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.features.association.commands import NameSigner
    from secretariat.features.association.rows import SignerQuestion, SignerRow
    from secretariat.features.association.rules import MembershipYearKind


HAS_AMOUNTS: Hook[Callable[[Session], bool]] = Hook()
"""Return whether the feature has recorded an amount, after which the currency can no longer change."""

MEMBER_KIND_CHECKS: Hook[Callable[[Session, MemberKind], None]] = Hook()
"""Raise ``UserError`` if changing to this kind of members would hide some of the feature's records."""

STATUTE_CHANGES: Hook[Callable[[WriteUnit], AbstractContextManager[None]]] = Hook()
"""Return a context manager that wraps a change of the statutes, to adapt the feature's rows to it."""

SEASON_CHANGE_CHECKS: Hook[Callable[[WriteUnit, MembershipYearKind, int], bool]] = Hook()
"""Prepare a change to this kind of season and first month, or return False to leave the seasons as they are."""

FINANCIAL_YEAR_CHANGES: Hook[Callable[[WriteUnit], None]] = Hook()
"""Adapt the feature's rows after the closing date of the accounts has changed."""

SIGNERS: Hook[Callable[[Session, date], tuple[SignerRow, ...]]] = Hook()
"""Load who may sign on a date. The one implementation is that of the feature that knows the mandates."""

ALL_TIME_SIGNERS: Hook[Callable[[Session], list[SignerRow]]] = Hook()
"""Load everybody who may ever have signed, once for each of her titles, without her signature."""

SIGNER_QUESTION: Hook[Callable[[Session, date, str], SignerQuestion]] = Hook()
"""Load what the form needs to ask who signs, for a choice of signers that names nobody on a date."""

SIGNER_NAMING: Hook[Callable[[WriteUnit, NameSigner, date], str]] = Hook()
"""Let a person sign on a date, and return the choice that names her."""
