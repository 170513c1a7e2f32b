"""Write the consents of a party in one export cell, and read such a cell back."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date

from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.members.commands import NewConsent
from secretariat.features.members.fields.cell_parsers import InvalidMemberCellError
from secretariat.features.members.rules.consents import format_consent_answer
from secretariat.features.members.rules.members import Purpose

_DATE = re.compile(r"\d\d/\d\d/\d{4}")


# « purpose : answer », then perhaps « : wording ». The answer ends with a date.
_CONSENT_LINE = re.compile(rf"(.{{1,80}}?) : ([^:]*{_DATE.pattern})(?: : (.*))?")


def format_consent(consent: NewConsent) -> str:
    """Return a consent's purpose, answer and wording as one line of an export cell."""
    labels = {str(purpose): _(purpose.label) for purpose in Purpose}
    answer = format_consent_answer(consent.given_on, consent.withdrawn_on, consent.is_undated)
    parts = (labels.get(consent.purpose, consent.purpose), answer, collapse_spaces(consent.wording))
    return " : ".join(filter(None, parts))


def parse_consent_cell(cell: str) -> tuple[NewConsent, ...]:
    """Parse the consents in a cell of :func:`format_consent` lines. Raises ``InvalidMemberCellError``."""
    purposes = {_(choice.label): str(choice) for choice in Purpose}

    consents = []
    for line in cell.splitlines():
        if (parts := _CONSENT_LINE.fullmatch(collapse_spaces(line))) is None:
            raise InvalidMemberCellError(N_("“{text}” is not one of the choices."), text=line)
        purpose, answer, wording = parts.groups("")
        consents.append(_parse_consent(purposes.get(purpose, purpose), answer, wording))
    return tuple(consents)


def _parse_consent(purpose: str, answer: str, wording: str) -> NewConsent:
    days = _DATE.findall(answer)
    first_on = _parse_date(days[0])
    last_on = _parse_date(days[-1])

    consent = NewConsent(purpose=purpose, given_on=first_on, wording=wording)

    # Find the dates and the flag for which an export writes this very answer.
    for withdrawn_on in (None, last_on):
        for is_undated in (False, True):
            if answer == format_consent_answer(first_on, withdrawn_on, is_undated):
                return replace(consent, withdrawn_on=withdrawn_on, is_undated=is_undated)
    raise InvalidMemberCellError(N_("“{text}” is not one of the choices."), text=answer)


def _parse_date(text: str) -> date:
    try:
        day, month, year = text.split("/")
        return date(int(year), int(month), int(day))
    except ValueError:
        raise InvalidMemberCellError(N_("“{text}” is not one of the choices."), text=text) from None
