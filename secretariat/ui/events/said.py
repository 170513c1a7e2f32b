"""What the door says of what it did, and of what followed from it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from secretariat.base import formats
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.events.rows import Bearer, CheckIn, Placed, Promoted
from secretariat.events.rules import RegistrationState
from secretariat.ui.events import words


class Said(NamedTuple):
    """``tone`` is ok, warn or bad."""

    tone: str
    text: str
    detail: str = ""


def arrived(found: CheckIn) -> Said:
    """« Amélie Chollet est présente », with the hour; who is noted after the event was present, at no known hour."""
    where = words.from_where(found.organisation_name, is_member=found.is_member)
    if found.arrived_at is None:
        text = pgettext("she", "{name} was here") if found.is_feminine else pgettext("he", "{name} was here")
        return Said("ok", text.format(name=found.name), where)
    text = pgettext("she", "{name} is here") if found.is_feminine else pgettext("he", "{name} is here")
    at = pgettext("she", "checked in at {time}") if found.is_feminine else pgettext("he", "checked in at {time}")
    time = formats.time_text(found.arrived_at.time())
    if found.had_waited:
        waited = _("Was on the waiting list: this is one place more. “Undo” if there is none.")
        return Said("warn", text.format(name=found.name), waited)
    return Said("ok", text.format(name=found.name), f"{where} · {at.format(time=time)}")


def owing(told: Said, found: CheckIn, currency: str) -> Said:
    """The same of somebody who has still to pay."""
    left = _("{amount} to pay", amount=formats.money(found.left, currency))
    return Said("warn", told.text, f"{left} · {told.detail}")


def registered(placed: Placed) -> Said:
    """On the list, or at which rank on the waiting list."""
    if placed.state is not RegistrationState.WAITING:
        late = _("At the guest price: dues are late.") if placed.is_late else ""
        return Said("warn" if late else "ok", _("{name} is registered", name=placed.name), late)
    before = placed.rank - 1
    return Said(
        "warn",
        _("{name} is on the waiting list, no. {rank}", name=placed.name, rank=placed.rank),
        ngettext("{count} person comes before.", "{count} people come before.", before)
        if before
        else _("The first place freed is theirs."),
    )


def not_registered(bearer: Bearer) -> Said:
    """The card or the number is good, its bearer is not on the list."""
    return Said("warn", _("{name} is not registered", name=bearer.name), bearer.organisation_name)


def several(bearer: Bearer, names: Sequence[str], *, are_here: bool) -> Said:
    """More than one person may be meant by the card of an organisation."""
    if not names:
        return Said("warn", _("Nobody is registered for {name}", name=bearer.name), _("Enter: choose who comes."))
    how = _("Choose who has come: ↓, then Enter.") if are_here else _("On the list already.")
    return Said("warn", ", ".join(names), how)


def moved_up(promoted: Sequence[Promoted]) -> Said:
    """Who received a place that became free, and where to call them: they do not know it yet."""
    names = ", ".join(each.name for each in promoted)
    text = ngettext("The place goes to {names}", "The places go to {names}", len(promoted), names=names)
    if len(promoted) == 1:
        phone = formats.phone(promoted[0].phone) if promoted[0].phone else ""
        reached = " · ".join(filter(None, (phone, promoted[0].email)))
        return Said("warn", text, reached or _("Neither telephone nor e-mail is known: find a way to tell them."))
    told = [f"{each.name} {formats.phone(each.phone)}" for each in promoted if each.phone]
    return Said("warn", text, " · ".join(told) or _("Tell them: they do not know it yet."))
