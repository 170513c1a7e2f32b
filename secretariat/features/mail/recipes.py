"""Note the choices from which a mailing is made, and apply them to letters that are loaded again."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import TYPE_CHECKING, Any

import msgspec

from secretariat.core.i18n import N_
from secretariat.features.mail.commands import MailingRecipe
from secretariat.features.mail.routes import ComposerOrigin, ComposerRoute
from secretariat.features.mail.rows import Addressee, MailAttachment, MessageRow
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.members.rules.members import Channel

if TYPE_CHECKING:
    from secretariat.features.mail.correspondence import Correspondence


def build_recipe(text: Correspondence, enclosure_keys: Collection[str]) -> MailingRecipe | None:
    """Return the choices that make these letters; None unless the composer opened them."""
    if text.origin is None:
        return None
    return MailingRecipe(
        origin=text.origin,
        subject=text.subject,
        body=text.body,
        enclosure_keys=tuple(sorted(enclosure_keys)),
        file_names=tuple(file.name for file in text.attached_files if file.name in enclosure_keys),
    )


def serialize_recipe(recipe: MailingRecipe) -> dict[str, Any]:
    """Return a recipe as plain values, with the name of its route's class."""
    return {**msgspec.to_builtins(recipe, str_keys=True), "route_name": type(recipe.origin.route).__name__}


def parse_recipe(values: dict[str, Any]) -> MailingRecipe | None:
    """Read what ``serialize_recipe`` returned; None if this version of the program has no such route."""
    try:
        (route_class,) = (kind for kind in _iter_route_classes(ComposerRoute) if kind.__name__ == values["route_name"])
        recipe = msgspec.convert(values, MailingRecipe, str_keys=True)
        route = msgspec.convert(values["origin"]["route"], route_class)
    except (KeyError, ValueError, msgspec.ValidationError):
        return None
    return replace(recipe, origin=ComposerOrigin(route, recipe.origin.added))


def _iter_route_classes(base: type[ComposerRoute]) -> Iterator[type[ComposerRoute]]:
    yield base
    for subclass in base.__subclasses__():
        yield from _iter_route_classes(subclass)


def apply_recipe(
    text: Correspondence, recipe: MailingRecipe, withdrawn: Collection[MessageRow], files: Collection[MailAttachment]
) -> Correspondence:
    """Return today's letters with the text, enclosures and files of an earlier mailing, for its withdrawn readers.

    Corrected minutes go to everybody, since nobody has had them.
    """
    addressees = text.addressees
    if any(message.reply == StaleReason.SIGNATURE for message in withdrawn):
        channels = {message.party_id or message.address: message.channel for message in withdrawn}
        addressees = tuple(_select_addressee(addressee, channels) for addressee in addressees)

    return replace(
        text.with_body(recipe.body),
        subject=recipe.subject,
        addressees=addressees,
        enclosures=tuple(replace(item, is_selected=item.key in recipe.enclosure_keys) for item in text.enclosures),
        attached_files=tuple(files),
        kinds=(),
        bcc_counterpart="",
    )


def _select_addressee(addressee: Addressee, channels: dict[int | str, Channel]) -> Addressee:
    """Leave out an addressee who has no channel in ``channels``, which is by party id or by a guest's address."""
    channel = channels.get(addressee.record_id) or channels.get(addressee.email)
    if channel is None:
        reason = N_("was not waiting for this message")
        return replace(addressee, exclusion_reason=addressee.exclusion_reason or (reason, {}))

    has_address = addressee.email if channel is Channel.EMAIL else addressee.address_lines
    return replace(addressee, channel=channel) if has_address or channel is Channel.HAND else addressee
