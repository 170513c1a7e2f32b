"""What a member agreed to or refused, as one cell: who asked for no letter must get none from the next file either.

A line for each: « Lettre d’information : 12/01/2026 – 03/04/2026 : par téléphone », given, withdrawn, and how.
"""

from __future__ import annotations

import re
from collections import defaultdict
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.i18n import N_, _
from secretariat.base.text import squeeze
from secretariat.members.commands import NewConsent
from secretariat.members.records import Consent
from secretariat.members.rules import Purpose
from secretariat.members.transfer.cells import Unreadable

_LINE = re.compile(r"(.{1,80}?) : (\d\d/\d\d/\d{4})(?: – (\d\d/\d\d/\d{4}))?(?: : (.*))?")


def written_consents(session: Session) -> dict[int, str]:
    """The cell of each party that has any."""
    labels = {str(each): _(each.label) for each in Purpose}
    lines: dict[int, list[str]] = defaultdict(list)
    for each in session.scalars(select(Consent).order_by(Consent.id)):
        days = " – ".join(f"{day:%d/%m/%Y}" for day in (each.given_on, each.withdrawn_on) if day)
        parts = (labels.get(each.purpose, each.purpose), days, squeeze(each.wording))
        lines[each.party_id].append(" : ".join(filter(None, parts)))
    return {party_id: "\n".join(found) for party_id, found in lines.items()}


def read_consents(cell: str) -> tuple[NewConsent, ...]:
    """What :func:`written_consents` wrote. Raises ``Unreadable``."""
    purposes = {_(each.label): str(each) for each in Purpose}
    found = []
    for line in cell.splitlines():
        if (parts := _LINE.fullmatch(squeeze(line))) is None:
            raise Unreadable(N_("“{text}” is not one of the choices."), text=line)
        purpose, given, withdrawn, wording = parts.groups("")
        found.append(
            NewConsent(
                purpose=purposes.get(purpose, purpose),
                given_on=_day(given),
                wording=wording,
                withdrawn_on=_day(withdrawn) if withdrawn else None,
            )
        )
    return tuple(found)


def _day(text: str) -> date:
    try:
        return date(*map(int, reversed(text.split("/"))))
    except ValueError:
        raise Unreadable(N_("“{text}” is not one of the choices."), text=text) from None
