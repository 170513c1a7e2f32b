"""Update queued e-mails when an action changes an address."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.core.i18n import ngettext
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules import QUEUED_STATES
from secretariat.features.members.models import Contact, Party


def build_mailing_notices(unit: WriteUnit) -> Iterator[str]:
    """Redirect queued e-mails to a corrected address and yield a notice for each address.

    Nothing is redirected if another record still uses the old address.
    """
    corrected = [*unit.find_changed_rows(Party, "email").values(), *unit.find_changed_rows(Contact, "email").values()]
    for old, new in {(before.get("email"), after.get("email")) for before, after in corrected}:
        if not old or not new or any(_is_email_in_use(unit, kind, old) for kind in (Party, Contact)):
            continue
        waiting = select(Message).where(Message.address == old, Message.state.in_(QUEUED_STATES)).with_for_update()
        messages = unit.session.scalars(waiting).all()
        for message in messages:
            message.address = new
        unit.session.flush()
        if messages:
            yield ngettext(
                "{count} e-mail that had not left yet goes to {address}.",
                "{count} e-mails that had not left yet go to {address}.",
                len(messages),
                address=new,
            )


def _is_email_in_use(unit: WriteUnit, kind: type[Party] | type[Contact], email: str) -> bool:
    return unit.session.scalar(select(kind.id).where(kind.email == email).limit(1)) is not None
