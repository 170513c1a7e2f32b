"""Build the letters to project leads, enclosing the certificate of a label."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date
from secretariat.features.mail.correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.projects.documents import build_label_attestation
from secretariat.features.projects.documents.attestation_pdf import write_attestation
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import Opinion

ATTESTATION = "attestation"


@dataclass(frozen=True, kw_only=True)
class ProjectLeadLetters(LetterCorrespondence):
    """Hold letters to carriers; ``projects`` maps carrier ids to projects with a voted opinion."""

    projects: Mapping[int, ProjectRow]

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Return the merge values of the addressee's project and of the committee's opinion on it."""
        project = self.projects[addressee.party_id]
        current = project.current_opinion
        assert current is not None
        return {
            "project": project.title,
            "project_call": project.call_title,
            "project_closing": format_date(project.closes_on),
            "committee_day": format_date(current.given_on),
            "opinion": _(current.opinion.label).lower() if current.opinion is not None and current.is_given else "",
            "opinion_reasons": current.reasons,
            "opinion_advice": current.advice,
            "label_number": (current.number or "") if current.is_label else "",
            "has_reserves": current.opinion is Opinion.RESERVES,
            "is_adjourned": current.opinion is Opinion.ADJOURNED,
        }

    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Add the label certificate to the enclosures, if requested and the label has a number."""
        files, project = super().build_enclosures(addressee, keys), self.projects[addressee.party_id]
        if ATTESTATION not in keys or project.label is None or not project.label.number:
            return files
        pages = io.BytesIO()
        write_attestation(pages, build_label_attestation(self.stationery, project))
        name = _("Attestation {number}", number=project.label.number)
        return *files, MailAttachment(name=f"{name}.pdf", content=pages.getvalue())
