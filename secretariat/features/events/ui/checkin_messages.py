"""Build the result messages of the check-in panel."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.tones import Tone
from secretariat.features.events.rows.events import (
    EventCardHolder,
    EventCheckInResult,
    PromotedParticipant,
    RegistrationResult,
)
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.ui.shared import event_text


class CheckInMessage(NamedTuple):
    """Hold a check-in message; ``tone`` is ok, warn or bad."""

    tone: Tone
    text: str
    detail: str = ""


def build_arrival_message(check_in: EventCheckInResult) -> CheckInMessage:
    """Build the message for a check-in, with the arrival time unless it was recorded after the event."""
    where = event_text.format_affiliation(check_in.organisation_name, is_member=check_in.is_member)
    text = _("{name}: attendance recorded", name=check_in.name)
    if check_in.arrived_at is None:
        return CheckInMessage("ok", text, where)
    if check_in.had_waited:
        return CheckInMessage("warn", text, _("This person was on the waiting list. Click “Undo” if there is no room."))
    arrival = _("checked in at {time}", time=locale_formatting.format_time(check_in.arrived_at.time()))
    return CheckInMessage("ok", text, f"{where} · {arrival}")


def add_amount_due(message: CheckInMessage, check_in: EventCheckInResult, currency: str) -> CheckInMessage:
    """Turn a check-in message into a warning that shows the amount still to pay."""
    left = _("{amount} to pay", amount=locale_formatting.format_money(check_in.left, currency))
    late = _("The guest price applies because their dues are late.") if check_in.is_late else ""
    return CheckInMessage("warn", message.text, locale_formatting.join_details(left, message.detail, late))


def build_registered_message(result: RegistrationResult) -> CheckInMessage:
    """Build the message that confirms a registration or gives its rank on the waiting list."""
    if result.state is not RegistrationState.WAITING:
        late = _("The guest price applies because their dues are late.") if result.is_late else ""
        return CheckInMessage("warn" if late else "ok", _("{name} is registered", name=result.name), late)

    ahead_count = result.rank - 1
    if ahead_count:
        detail = ngettext(
            "{count} person is ahead on the waiting list.", "{count} people are ahead on the waiting list.", ahead_count
        )
    else:
        detail = _("They will get the first place that becomes free.")
    return CheckInMessage(
        "warn",
        _("{name} is on the waiting list, no. {rank}", name=result.name, rank=result.rank),
        detail,
    )


def build_not_registered_message(holder: EventCardHolder) -> CheckInMessage:
    """Build the warning for a valid card or member number whose holder is not registered."""
    return CheckInMessage("warn", _("{name} is not registered", name=holder.name), holder.organisation_name)


def build_ambiguous_card_message(holder: EventCardHolder, names: Sequence[str], *, are_here: bool) -> CheckInMessage:
    """Build the warning for an organisation's card that may refer to several people."""
    if not names:
        return CheckInMessage(
            "warn", _("Nobody is registered for {name}", name=holder.name), _("Press Enter to choose the person.")
        )
    hint = _("Select the person who has arrived, then press Enter.") if are_here else _("Already on the list.")
    return CheckInMessage("warn", ", ".join(names), hint)


def build_promotion_message(promoted: Sequence[PromotedParticipant]) -> CheckInMessage:
    """Build the message that lists the people promoted from the waiting list and how to contact them."""
    names = ", ".join(person.name for person in promoted)
    text = ngettext("The place goes to {names}", "The places go to {names}", len(promoted), names=names)
    if len(promoted) == 1:
        (person,) = promoted
        phone = locale_formatting.format_phone(person.phone) if person.phone else ""
        contact_details = join_details(phone, person.email)
        return CheckInMessage(
            "warn", text, contact_details or _("No phone number or e-mail address is known. Notify them another way.")
        )

    phone_numbers = [
        f"{person.name} {locale_formatting.format_phone(person.phone)}" for person in promoted if person.phone
    ]
    return CheckInMessage("warn", text, " · ".join(phone_numbers) or _("Remember to notify them."))
