"""What an action means for the money that members owe."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import and_, select

from secretariat.association.reads import time_zone
from secretariat.base.errors import Refusal
from secretariat.base.formats import money
from secretariat.base.i18n import N_, _, ngettext
from secretariat.dues.records import Due, Invoice
from secretariat.dues.rules import ZERO
from secretariat.mailing.records import Message
from secretariat.mailing.rules import MessageState
from secretariat.members.records import Headcount, Party
from secretariat.store.statements import alias
from secretariat.store.units import WriteUnit


def dues_entailed(unit: WriteUnit) -> Iterator[str]:
    """What is to be read after an action, sentence by sentence."""
    yield from _still_owed(unit)
    yield from _other_brackets(unit)
    yield from _not_to_post(unit)


def refuse_called_twice(unit: WriteUnit) -> None:
    """Raise ``Refusal`` where an undoing or a redoing brings back the due of a member who was called again since."""
    changed = unit.changed(Due, "cancelled_on") if unit.kind != "do" else {}
    if not (back := {id_ for id_, (_was, now) in changed.items() if now["cancelled_on"] is None}):
        return
    other = alias(Due, "other")
    same = (other.party_id == Due.party_id, other.campaign_id == Due.campaign_id, other.id != Due.id)
    query = select(Due.id, Party.name, other.reference).select_from(Due).join(Party, Party.id == Due.party_id)
    query = query.join(other, and_(*same)).where(Due.cancelled_on.is_(None), other.cancelled_on.is_(None))
    for id_, name, reference in unit.session.execute(query.where(Due.id.between(min(back), max(back)))):
        if id_ in back:
            raise Refusal(
                N_("{name} was called again for that year, {reference}: first cancel that due."),
                name=name,
                reference=reference,
            )


def _today(unit: WriteUnit) -> date:
    return unit.now.astimezone(ZoneInfo(time_zone(unit.session))).date()


def _other_brackets(unit: WriteUnit) -> Iterator[str]:
    """Another headcount changes no call by itself."""
    if not (counted := unit.changed(Headcount, "count")):
        return
    from secretariat.dues.phrases import NOTED_MANY, NOTED_ONE
    from secretariat.dues.reads import campaign_rows
    from secretariat.dues.reads.headcounts import changed_calls

    if unit.message in (NOTED_ONE, NOTED_MANY) or not (campaigns := campaign_rows(unit.session)):
        return
    theirs = select(Headcount.party_id).where(Headcount.id.between(min(counted), max(counted))).correlate(None)
    sheet = changed_calls(unit.session, campaigns[0], _today(unit), Due.party_id.in_(theirs))
    rows = [row for row in sheet.rows if row.change] if sheet.is_open else []
    if len(rows) == 1 and (price := rows[0].price) is not None:
        yield _(
            "The bracket changes: {price} instead of {called} for {year}. Correct the call in “Dues”, “Headcounts”.",
            price=money(price, sheet.currency),
            called=money(price - rows[0].change, sheet.currency),
            year=campaigns[0].label,
        )
    elif rows:
        yield _("{count} members change bracket: correct their calls in “Dues”, “Headcounts”.", count=len(rows))


def _not_to_post(unit: WriteUnit) -> Iterator[str]:
    """Only a person knows whether a printed invoice is still here once a credit note cancels it."""
    if not any(image.table == Invoice.__tablename__ for image in unit.images):
        return
    from secretariat.dues.reads.invoices import is_credited

    printed = select(Message.paper).where(Message.state == MessageState.PRINTED)
    query = select(Invoice.number).where(Invoice.number.in_(printed), is_credited()).order_by(Invoice.id)
    if numbers := unit.session.scalars(query).all():
        yield _(
            "Cancelled, but still to be posted: {numbers}. Take the letter out in “Mail”.",
            numbers=" … ".join(sorted({numbers[0], numbers[-1]})),
        )


def _still_owed(unit: WriteUnit) -> Iterator[str]:
    """Putting a member away cancels nothing of what is owed."""
    archived = {id_ for id_, (_before, after) in unit.changed(Party, "is_archived").items() if after["is_archived"]}
    if not archived:
        return
    from secretariat.dues.reads import debts  # every action comes here, and few need it
    from secretariat.dues.reads.scales import currency_of

    put_away = Due.party_id.in_(select(Party.id).where(Party.is_archived).correlate(None))
    if owed := [due for due in debts(unit.session, _today(unit), put_away) if due.party_id in archived]:
        yield ngettext(
            "{count} due is still owed ({amount}): see “Dues”.",
            "{count} dues are still owed ({amount}): see “Dues”.",
            len(owed),
            amount=money(sum((due.balance for due in owed), ZERO), currency_of(unit.session).code),
        )
