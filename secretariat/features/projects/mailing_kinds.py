"""Declare the letters to project leads: their samples, and the check made before they are sent."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from secretariat.features.mail.composer_hookspecs import MAX_SAMPLE_RECORDS, LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.features.projects import FEATURE
from secretariat.features.projects.letter_eligibility import is_project_letter_stale
from secretariat.features.projects.letter_templates import TEMPLATES
from secretariat.features.projects.service import ProjectsService

if TYPE_CHECKING:
    from secretariat.application import Application


def _iter_samples(app: Application, _template: TemplateType) -> Iterator[Correspondence]:
    service = app.service(ProjectsService)
    opinions = [project.current_opinion for project in service.projects()]
    samples = [opinion for opinion in opinions if opinion is not None and opinion.is_complete][:MAX_SAMPLE_RECORDS]
    yield from (service.build_notifications(opinion.meeting_id) for opinion in samples)
    yield from (service.build_news_requests(opinion.project_id) for opinion in samples)


KINDS = tuple(
    LetterTemplate(
        template=template,
        group=FEATURE.title,
        iter_samples=_iter_samples,
        stale_checks={is_project_letter_stale: StaleReason.PROJECT},
    )
    for template in TEMPLATES
)
MAILING_KINDS.add(FEATURE, KINDS, order=40)
