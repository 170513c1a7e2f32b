"""Guess the type of the custom fields that an import creates."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.members.rules.extra_fields import ExtraField, ExtraKind, PaperValidity

_PATTERNS = {
    ExtraKind.YES_NO: re.compile(r"oui|non|x|yes|no|ok|re[cç]u|fourni|manque|manquant|[aà] fournir", re.IGNORECASE),
    ExtraKind.DATE: re.compile(r"\d\d?/\d\d?/\d{4}|\d{4}-\d\d-\d\d"),
}
_MIN_VALUES = 3
_YEARLY_PAPER = re.compile(r"certif|questionnaire")


def guess_custom_fields(
    extras: Iterable[Mapping[str, Any]], existing: Sequence[ExtraField], season: MembershipPeriod, today: date
) -> list[ExtraField]:
    """Return a date or yes/no field for each new title whose values are all of that type.

    The other titles become text fields: a number may be a code, and a list of choices would refuse the next value.
    A yes for a certificate holds for the list's ``season`` only.
    """
    existing_names = {field.name for field in existing} | {normalize(field.title) for field in existing}
    values: dict[str, list[str]] = defaultdict(list)
    for extra in extras:
        for title, value in extra.items():
            values[title].append(str(value))

    fields = []
    for title, texts in values.items():
        if len(texts) < _MIN_VALUES or not existing_names.isdisjoint((title, normalize(title))):
            continue
        for kind, pattern in _PATTERNS.items():
            if not all(map(pattern.fullmatch, texts)):
                continue
            if kind is ExtraKind.YES_NO and _YEARLY_PAPER.search(normalize(title)):
                fields.append(ExtraField(name=title, kind=kind, validity=PaperValidity.SEASON, season=season))
            else:
                fields.append(ExtraField(name=title, kind=kind))
    return [field for field in fields if _can_parse(field, set(values[field.name]), today)]


def format_new_field(field: ExtraField) -> str:
    """Name a field for the preview, which says if it will be a required paper."""
    return _("{name} (to hand in each season)", name=field.name) if field.validity else field.name


def _can_parse(field: ExtraField, texts: Collection[str], today: date) -> bool:
    try:
        for text in texts:
            field.parse(text, today)
    except UserError:
        return False
    return True
