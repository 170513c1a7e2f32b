"""Create the demo saved list."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.demo.association_profiles import DemoProfile
from secretariat.demo.context import DemoContext
from secretariat.features.association.rules import Territory
from secretariat.features.members.commands import SaveList
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.members_tab import FEATURE
from secretariat.features.members_tab.member_filter_fields import GROUP, LATE
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.application import Application


def create_demo_list(app: Application, profile: DemoProfile) -> None:
    """Create a sample saved list of members with late dues."""
    late = Criterion(GROUP, CriterionOperator.IS, LATE)
    if profile.territory is Territory.METROPOLE:
        name = "Retardataires du 79"
        other = Criterion("departement", CriterionOperator.IS, "79")
    else:
        name = "Retardataires, 10 salariés et plus"
        other = Criterion("headcount", CriterionOperator.AT_LEAST, "10")
    app.members.save_list(SaveList(name=name, criteria=(late, other)))


@DEMO_STEPS.implement(FEATURE, order=21)
def _create_demo_list(demo: DemoContext) -> None:
    create_demo_list(demo.app, demo.profile)
