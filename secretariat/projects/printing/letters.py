"""Letters to those who carry projects; a label goes with its attestation."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from secretariat.base.formats import date_text
from secretariat.base.i18n import _
from secretariat.documents.label_attestation import write_attestation
from secretariat.mailing.printing import WrittenLetters
from secretariat.mailing.rows import Addressee, File
from secretariat.projects.printing import attestation
from secretariat.projects.rows import ProjectRow
from secretariat.projects.rules import Opinion

ATTESTATION = "attestation"


@dataclass(frozen=True, kw_only=True)
class CarrierLetters(WrittenLetters):
    """``projects`` are by carrier: each has an opinion that was voted."""

    projects: Mapping[int, ProjectRow]

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        project = self.projects[addressee.party_id]
        given = project.current
        assert given is not None
        return {
            "project": project.title,
            "project_call": project.call_title,
            "project_closing": date_text(project.closes_on),
            "committee_day": date_text(given.given_on),
            "opinion": _(given.opinion.label).lower() if given.opinion is not None and given.is_given else "",
            "opinion_reasons": given.reasons,
            "opinion_advice": given.advice,
            "label_number": (given.number or "") if given.is_label else "",
            "has_reserves": given.opinion is Opinion.RESERVES,
            "is_adjourned": given.opinion is Opinion.ADJOURNED,
        }

    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        own, project = super().enclosed(addressee, keys), self.projects[addressee.party_id]
        if ATTESTATION not in keys or project.label is None or not project.label.number:
            return own
        pages = io.BytesIO()
        write_attestation(pages, attestation(self.stationery, project))
        name = _("Attestation {number}", number=project.label.number)
        return *own, File(name=f"{name}.pdf", content=pages.getvalue())
