"""Format and parse a member's consents as one cell, so that opt-outs survive an export and re-import.

Each line gives purpose, dates given and withdrawn, and text: « Lettre d’information : 12/01/2026 – 03/04/2026 : par
téléphone ».
"""

from __future__ import annotations

import re
from collections import defaultdict
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.members.commands import NewConsent
from secretariat.features.members.importing.cell_parsers import InvalidMemberCellError
from secretariat.features.members.models import Consent
from secretariat.features.members.rules import Purpose

_LINE = re.compile(r"(.{1,80}?) : (\d\d/\d\d/\d{4})(?: – (\d\d/\d\d/\d{4}))?(?: : (.*))?")


def format_consent_cells(session: Session) -> dict[int, str]:
    """Return the consents of each party that has any as the text of one export cell, by party id."""
    labels = {str(purpose): _(purpose.label) for purpose in Purpose}
    lines: dict[int, list[str]] = defaultdict(list)
    for consent in session.scalars(select(Consent).order_by(Consent.id)):
        days = " – ".join(f"{day:%d/%m/%Y}" for day in (consent.given_on, consent.withdrawn_on) if day)
        parts = (labels.get(consent.purpose, consent.purpose), days, collapse_spaces(consent.wording))
        lines[consent.party_id].append(" : ".join(filter(None, parts)))
    return {party_id: "\n".join(party_lines) for party_id, party_lines in lines.items()}


def parse_consent_cell(cell: str) -> tuple[NewConsent, ...]:
    """Parse the consents in a cell written by :func:`format_consent_cells`. Raises ``InvalidMemberCellError``."""
    purposes = {_(choice.label): str(choice) for choice in Purpose}
    consents = []
    for line in cell.splitlines():
        if (parts := _LINE.fullmatch(collapse_spaces(line))) is None:
            raise InvalidMemberCellError(N_("“{text}” is not one of the choices."), text=line)
        purpose, given, withdrawn, text = parts.groups("")
        consents.append(
            NewConsent(
                purpose=purposes.get(purpose, purpose),
                given_on=_parse_date(given),
                wording=text,
                withdrawn_on=_parse_date(withdrawn) if withdrawn else None,
            )
        )
    return tuple(consents)


def _parse_date(text: str) -> date:
    try:
        return date(*map(int, reversed(text.split("/"))))
    except ValueError:
        raise InvalidMemberCellError(N_("“{text}” is not one of the choices."), text=text) from None
