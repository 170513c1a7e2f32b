"""Declare what features give to the composer. Unlike ``hookspecs``, services may not import this module."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from secretariat.core.registry import Hook
from secretariat.core.structs import Struct
from secretariat.features.mail.hookspecs import MailingKind

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.core.routes import Route
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.features.mail.routes import ComposerRoute
    from secretariat.features.mail.text.template_types import MergeField, TemplateType

MAX_SAMPLE_RECIPIENTS = 200
MAX_SAMPLE_RECORDS = 12
"""Number of meetings, events, etc. worth trying for a sample."""


@dataclass(kw_only=True)
class LetterTemplate(MailingKind):
    """Declare, through ``MAILING_KINDS``, a kind of mailing whose text the association can edit.

    Attributes:
        group: Untranslated name of what it is used for.
        iter_samples: Yields letters that could be written now, most relevant first; other templates' are skipped.
        build_fictional_sample: Replaces the ordinary letter that is previewed when there is no real sample.
        build_example_values: Gives the merge values that check an edited text, instead of the fields' labels.
        has_custom_fields: Whether the text may use the members' custom fields.
        is_for_organisations: Whether an association of persons has no use for it.
        is_checked: False if the letter adds its required content by itself.
        find_field_route: Returns the screen that edits a field's value for a party id, or None for the member's record.
    """

    name: str = field(init=False)
    template: TemplateType
    group: str
    iter_samples: Callable[[Application, TemplateType], Iterable[Correspondence]]
    build_fictional_sample: Callable[[Application, TemplateType], Correspondence] | None = None
    build_example_values: Callable[[], Mapping[str, Any]] | None = None
    has_custom_fields: bool = False
    is_for_organisations: bool = False
    is_checked: bool = True
    find_field_route: Callable[[MergeField, Correspondence, int], Route | None] = lambda _field, _text, _party_id: None

    def __post_init__(self) -> None:
        self.name = self.template.name


class RecipientGroup(Struct, frozen=True, kw_only=True):
    """Members whom the user can add to a letter at once, under a translated label."""

    label: str
    party_ids: tuple[int, ...]


RECIPIENT_GROUPS: Hook[Callable[[Application], Iterable[RecipientGroup]]] = Hook()
"""Load, in a worker, the classes that the composer offers as recipients."""

COMPOSER_LETTERS: Hook[Callable[[Application, ComposerRoute, Mapping[int, str]], Correspondence | None]] = Hook()
"""Load, in a worker, the letters that a route opens in the composer; return None for another feature's route.

The last argument holds the members that the user added by hand, as {party id: contact name}.
"""
