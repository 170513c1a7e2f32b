"""What every start loads, and how the rest waits until it is asked for."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from importlib import import_module
from typing import Any

from secretariat.store.operations import answering

# All tables: opening a file compares them, and what is deleted or undone may be tied to any of them.
for _tables in (
    "store.attachments",
    "association.records",
    "members.records",
    "mailing.records",
    "dues.records",
    "bank.records",
    "events.records",
    "bodies.records",
    "meetings.records",
    "meetings.proxies.records",
    "meetings.voting.records",
    "meetings.sitting.records",
    "meetings.register.records",
    "meetings.decisions.records",
    "newsletter.records",
    "objectives.records",
    "projects.records",
    "guard.records",
    "books.records",
    "notes.records",
    "privacy.records",
    "reports.records",
    "pledges.records",
    "press.records",
    "subsidies.records",
):
    import_module(f"secretariat.{_tables}")


def _later(place: str) -> Callable[..., Any]:
    """A class or function, « feature.module:name », that is loaded when it is first called."""
    module, _colon, name = place.partition(":")
    return lambda *given, **named: getattr(import_module(f"secretariat.{module}"), name)(*given, **named)


def _service(place: str, **given: str) -> Any:
    """A service that is loaded and made when it is first asked for: a command needs few of them.

    Beside its place stand those of the functions that it is given, by their names in the service.
    """
    make, functions = _later(place), {name: _later(each) for name, each in given.items()}
    return cached_property(lambda app: answering(make(app.store, **functions)))
