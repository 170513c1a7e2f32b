"""Register what the events feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterator
from types import ModuleType
from typing import TYPE_CHECKING, Any

from secretariat.features.events import FEATURE
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands
from secretariat.hookspecs.database import COMMIT_VALIDATORS, MODELS, NOTICES
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.db.unit_of_work import WriteUnit
    from secretariat.demo.context import DemoContext


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.events import models

    return [models]


@COMMIT_VALIDATORS.implement(FEATURE)
def _validate_commit(unit: WriteUnit) -> None:
    from secretariat.features.events.commit_hooks import check_ticket_payments_unlocked

    check_ticket_payments_unlocked(unit)


@NOTICES.implement(FEATURE, order=10)
def _iter_notices(unit: WriteUnit) -> Iterator[str]:
    from secretariat.features.events.commit_hooks import build_events_notices

    yield from build_events_notices(unit)


def _add_commands(commands: Any) -> None:
    from secretariat.features.events.cli import badges_and_certificates, events

    events.add_commands(commands)
    badges_and_certificates.add_commands(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("events", "badges", "certificates"), _add_commands), order=30)


@DEMO_STEPS.implement(FEATURE, order=50)
def _create_demo_events(demo: DemoContext) -> None:
    from secretariat.features.events.demo.past_events import create_demo_events

    demo.events = create_demo_events(demo)
