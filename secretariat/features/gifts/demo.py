"""Switch the gifts on in the demonstration association."""

from __future__ import annotations

from secretariat.demo.context import DemoContext
from secretariat.features.gifts import FEATURE
from secretariat.hookspecs.demo import DEMO_STEPS


@DEMO_STEPS.implement(FEATURE, order=95)
def _switch_on_in_demo(demo: DemoContext) -> None:
    if demo.app.member_kind.has_organisations:  # that demonstration shows every feature
        demo.app.association.set_feature_enabled(FEATURE.name, True)
