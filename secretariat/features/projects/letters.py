"""Provide the merge values and the enclosures of the letters to the leaders of projects."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from secretariat.core.i18n import _, document_language
from secretariat.core.locale_formatting import format_date
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.projects.attestation import build_label_attestation, write_attestation
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import Opinion

ATTESTATION = "attestation"  # the key of the label certificate among a letter's enclosures


@dataclass(frozen=True, kw_only=True)
class ProjectLeadLetters(LetterCorrespondence):
    """Hold letters to carriers; ``projects`` maps carrier ids to projects with a voted opinion."""

    projects: Mapping[int, ProjectRow]

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Return the merge values of the addressee's project and of the committee's opinion on it."""
        project = self.projects[addressee.party_id]
        opinion = project.current_opinion
        values = {
            "project": project.title,
            "project_call": project.call_title,
            "project_closing": format_date(project.closes_on) if project.closes_on else "",
        }

        if opinion is None:  # The label was only noted, without a vote.
            assert project.granted_on is not None
            empty = dict.fromkeys(
                ("opinion_reasons", "opinion_advice", "label_number", "has_reserves", "is_adjourned"), ""
            )
            outcome = _(Opinion.LABELLED.label).lower()
            return {**values, **empty, "committee_day": format_date(project.granted_on), "opinion": outcome}

        return {
            **values,
            "committee_day": format_date(opinion.given_on),
            "opinion": _(opinion.opinion.label).lower() if opinion.opinion is not None and opinion.is_given else "",
            "opinion_reasons": opinion.reasons,
            "opinion_advice": opinion.advice,
            "label_number": (opinion.number or "") if opinion.is_label else "",
            "has_reserves": opinion.opinion is Opinion.RESERVES,
            "is_adjourned": opinion.opinion is Opinion.ADJOURNED,
        }

    @document_language()
    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        """Add the label certificate to the enclosures, if requested and the label has a number."""
        files = super().build_enclosures(addressee, keys)
        project = self.projects[addressee.party_id]
        if ATTESTATION not in keys or project.label is None or not project.label.number:
            return files

        pages = io.BytesIO()
        write_attestation(pages, build_label_attestation(self.stationery, project))
        name = _("Attestation {number}", number=project.label.number)
        return *files, MailAttachment(name=f"{name}.pdf", content=pages.getvalue())
