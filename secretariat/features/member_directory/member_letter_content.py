"""Build letters to members and answers to personal data requests."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property
from typing import Any, Self

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date
from secretariat.features.mail.correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.mail.text.template_engine import find_custom_merge_fields
from secretariat.features.members.rules.extra_fields import format_extra_value
from secretariat.features.privacy.documents import build_dossier_json, build_dossier_pdf
from secretariat.features.privacy.rows import PersonalDataDossier

DATA_PDF_KEY, DATA_JSON_KEY = "data", "portable"
"""Enclosure keys of a recipient's personal data, as a document and in machine-readable form."""


@dataclass(frozen=True, kw_only=True)
class MemberLetters(LetterCorrespondence):
    """Personalise a letter to members.

    Attributes:
        since: (joining date, category) by party id.
        extras: Custom field values by party id.
        strangers: Ids of non-members and former members, who are not greeted as members.
        dossier: Loader of one recipient's personal data. It scans the whole database, so it is called only when the
            enclosures are generated.
    """

    since: Mapping[int, tuple[date | None, str]]
    extras: Mapping[int, Mapping[str, Any]] = field(default_factory=dict)
    strangers: frozenset[int] = frozenset()
    dossier: Callable[[int], PersonalDataDossier] | None = None

    def with_body(self, body: str) -> Self:
        """Return a copy with this body, blocked while it still contains the template's hint."""
        letters = super().with_body(body)
        is_blank = bool(self.template.hint) and self.template.hint in body
        return replace(letters, obstacle=_("Write your message first: “Change the text”.") if is_blank else "")

    def is_member(self, addressee: Addressee) -> bool:
        return addressee.party_id not in self.strangers

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Return the member's joining date, category and custom fields as merge values."""
        joined_on, category = self.since.get(addressee.party_id, (None, ""))
        values = {"joined_on": format_date(joined_on) if joined_on else "", "category": category}
        custom_values = self.extras.get(addressee.party_id, {})
        values |= {
            name: format_extra_value(custom_values[title]) if title in custom_values else ""
            for name, title in self._custom_field_titles.items()
        }
        return values

    @cached_property
    def _custom_field_titles(self) -> dict[str, str]:
        used_fields = find_custom_merge_fields(" ".join((*self.template.fields, self.subject, self.body)))
        return {name: merge_field.label for name, merge_field in used_fields.items()}

    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Add the member's personal data export, as PDF or JSON, to the enclosures if requested."""
        builders = (
            make
            for key, make in ((DATA_PDF_KEY, build_dossier_pdf), (DATA_JSON_KEY, build_dossier_json))
            if key in keys
        )
        files = (make(self.dossier(addressee.party_id), self.stationery) for make in builders if self.dossier)
        return (*super().build_enclosures(addressee, keys), *files)
