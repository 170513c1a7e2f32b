"""Texts, and who stands where with them on a day."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.association.records import Association
from secretariat.base.errors import NotFound
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.base.text import sort_name
from secretariat.mailing.reads import Leaving
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rules import ON_THE_WAY, REACHED, STILL_HERE
from secretariat.members.reads import joined
from secretariat.members.reads.readers import contacts, of_role
from secretariat.members.records import Consent, Membership, Party
from secretariat.members.rules import ENDED, PartyKind, Purpose, Role, State
from secretariat.pledges.records import Approach, Edition, Pledge, Signature
from secretariat.pledges.rows import (
    ApproachRow,
    EditionRow,
    Lobbying,
    PledgeRow,
    PledgeSheet,
    SignatoryLine,
    SignatureRow,
    SignedRow,
)
from secretariat.pledges.rules import ASKING, busiest, commitment, declare_by, latest_first, lobbying_limit, name_key

_OF_PARTY = (Party.id, Party.name, Party.sort_key, Party.kind, Party.city, Party.website)


def pledges(session: Session) -> tuple[PledgeRow, ...]:
    """Every text, the oldest first."""
    editions = defaultdict(list)
    for each in session.scalars(select(Edition).order_by(Edition.number)):
        editions[each.pledge_id].append(made_from(EditionRow, each))
    found = session.scalars(select(Pledge).order_by(Pledge.id))
    return tuple(made_from(PledgeRow, each, editions=tuple(editions[each.id])) for each in found)


def pledge(session: Session, pledge_id: int) -> PledgeRow:
    """One of them. Raises ``NotFound``."""
    found = next((each for each in pledges(session) if each.id == pledge_id), None)
    if found is None:
        raise NotFound(N_("This record no longer exists: it was deleted elsewhere."))
    return found


def sheet(session: Session, pledge_id: int, on: date, only: int | None = None) -> PledgeSheet:
    """A text on a day, with the line of each signatory, or ``only`` that of one party. Raises ``NotFound``.

    An organisation that signed without a record, and has since joined under the same name, has one line.
    """
    text = pledge(session, pledge_id)
    text = replace(text, editions=tuple(each for each in text.editions if each.dated_on <= on) or text.editions[:1])
    members = _members(session, on, only)
    signed = _signatures(session, pledge_id, members, only)
    others = select(*_OF_PARTY).where(Party.id.in_([key for key in signed if key > 0 and key not in members]))
    parties = members | {row.id: row for row in session.execute(others)}
    people = contacts(session, on, None if only is None else [only])
    asked, leaving = _asked(session, text.edition.id)
    lines = []
    for key in parties.keys() | signed.keys():
        given, party = latest_first(signed.get(key, ()), on), parties.get(key)
        if not given and key not in members:
            continue
        if party is None:
            told: dict[str, Any] = {
                "name": given[0].name,
                "sort_key": sort_name(given[0].name),
                "is_person": given[0].is_person,
                "representative": given[0].signer,
                "function": given[0].capacity,
            }
        else:
            person = of_role(people.get(key, ()), Role.REPRESENTATIVE, Role.ALTERNATE)
            told = {
                "name": party.name,
                "sort_key": party.sort_key,
                "is_person": party.kind is PartyKind.PERSON,
                "city": party.city,
                "website": party.website,
                "number": party.number if key in members else "",
                "representative": person.name if person else "",
                "function": person.function if person else "",
            }
        reader = given[0].email.casefold() if party is None else key
        lines.append(
            SignatoryLine(
                id=key,
                signatures=given,
                commitment=commitment(given[0] if given else None, text.edition.number, on),
                is_member=key in members,
                is_counted=key in members or text.is_open,
                asked_on=asked.get(reader),
                leaving_in=leaving.get(reader),
                **told,
            )
        )
    return PledgeSheet(pledge=text, on=on, lines=tuple(sorted(lines, key=lambda each: (each.sort_key, each.id))))


def _members(session: Session, on: date, only: int | None) -> dict[int, Any]:
    was_then = Membership.state.in_(ENDED) & (Membership.left_on > on) & Membership.joined_on.is_not(None)
    query = joined(on, *_OF_PARTY, Membership.number).where((Membership.state == State.ACTIVE) | was_then)
    return {row.id: row for row in session.execute(query if only is None else query.where(Party.id == only))}


def _signatures(
    session: Session, pledge_id: int, members: dict[int, Any], only: int | None
) -> dict[int, list[SignatureRow]]:
    """By party; those without a record under the id of their first signature, below zero."""
    query = select(Signature.__table__, Edition.number).join(Edition).where(Edition.pledge_id == pledge_id)
    if only is not None:
        query = query.where((Signature.party_id == only) | Signature.party_id.is_(None))
    rows = [SignatureRow(**_but(row, "edition_id")) for row in session.execute(query.order_by(Signature.id)).mappings()]
    barred = leaves_taken_back(session)
    rows = [
        replace(row, is_public=False, is_signer_public=False)
        if row.signed_on <= barred.get(row.party_id or 0, date.min)
        else row
        for row in rows
    ]
    keys: dict[tuple[str, str | None], int] = {}
    if any(row.party_id is None for row in rows):
        keys = {(name_key(each.name), None): id_ for id_, each in members.items() if each.kind is not PartyKind.PERSON}
    found = defaultdict(list)
    for row in rows:
        who = name_key(row.name), row.email.casefold() if row.is_person else None
        key = row.party_id or keys.setdefault(who, -row.id)
        if only in (None, key):
            found[key].append(row)
    return dict(found)


def leaves_taken_back(session: Session) -> dict[int, date]:
    """By party, the day on which its record withdrew the leave to publish its name, unless it was given again.

    That ends the leave of all that it had signed by then.
    """
    query = select(Consent.party_id, func.max(Consent.withdrawn_on)).where(Consent.purpose == Purpose.PUBLICATION.value)
    found = session.execute(query.group_by(Consent.party_id).having(func.count() == func.count(Consent.withdrawn_on)))
    return {party_id: day for party_id, day in found if day is not None}


def _but(row: Any, name: str) -> dict[str, Any]:
    return {key: value for key, value in row.items() if key != name}


def _asked(session: Session, edition_id: int) -> tuple[dict[int | str, date], dict[int | str, int]]:
    """When the request to sign an edition last left, and the mailing of one still to; by party, else by address."""
    about = (Mailing.kind == ASKING, Mailing.about_table == Edition.__tablename__, Mailing.about_id == edition_id)
    query = select(Message.party_id, Message.address, Message.state, Message.sent_on, Message.mailing_id)
    query = query.join(Mailing).where(*about)
    found = [(row.party_id or row.address.casefold(), row) for row in session.execute(query.order_by(Message.sent_on))]
    return (
        {who: row.sent_on for who, row in found if row.state in REACHED and row.sent_on},
        {who: row.mailing_id for who, row in found if row.state in ON_THE_WAY | STILL_HERE},
    )


def of_party(session: Session, party_id: int, on: date) -> tuple[tuple[PledgeRow, SignatoryLine], ...]:
    """Where a party stands with each text that it signed or may be asked to."""
    sheets = (
        sheet(session, each, on, party_id) for each in session.scalars(select(Pledge.id).order_by(Pledge.id)).all()
    )
    return tuple((each.pledge, line) for each in sheets for line in each.lines)


def signatories(session: Session, on: date) -> tuple[SignedRow, ...]:
    """The organisations whose signature holds for the edition in force on a day, once for each text (network.md 1)."""
    return tuple(_signed(session, on))


def _signed(session: Session, on: date) -> Iterator[SignedRow]:
    for text in pledges(session):
        for line in sheet(session, text.id, on).signatories:
            if not line.is_person:
                yield SignedRow(
                    pledge_id=text.id,
                    title=text.title,
                    kind=text.kind,
                    name=line.name,
                    party_id=line.id if line.id > 0 else None,
                    signed_on=line.signatures[0].signed_on,
                )


def lobbying(session: Session, on: date) -> Lobbying:
    """The approaches for all manifestos: the threshold is each person's, whatever the text."""
    found = session.scalars(select(Approach).order_by(Approach.made_on.desc(), Approach.id.desc()))
    rows = tuple(made_from(ApproachRow, each) for each in found)
    person, count = busiest(((each.made_by, each.made_on) for each in rows), on)
    month = session.scalar(select(Association.year_start_month)) or 1
    closings = (date(year, month, 1) - timedelta(days=1) for year in range(on.year - 1, on.year + 2))
    by = min(day for day in map(declare_by, closings) if day >= on)
    return Lobbying(rows=rows, person=person, count=count, limit=lobbying_limit(on), declare_by=by)


def text_is_outdated(it: Leaving) -> bool:
    """Whether the edition that it asks to sign was corrected, followed or removed since."""
    edition = it.session.get(Edition, it.mailing.about_id or 0)
    if edition is None or pledge(it.session, edition.pledge_id).edition.id != edition.id:
        return True
    return it.has_changed(Edition, Edition.id == edition.id)


def has_answered(it: Leaving) -> bool:
    """Whether its readers have signed or withdrawn since they were written to."""
    lines = _written_to(it)
    theirs = Signature.id.in_([each.id for line in lines for each in line.signatures])
    return not any(line.is_to_ask for line in lines) and it.has_changed(Signature, theirs)


def signature_has_lapsed(it: Leaving) -> bool:
    """Whether it certifies a signature that no longer holds."""
    return not any(line.is_signatory for line in _written_to(it))


def _written_to(it: Leaving) -> list[SignatoryLine]:
    if (edition := it.session.get(Edition, it.mailing.about_id or 0)) is None:
        return []
    on = it.at.astimezone(ZoneInfo(time_zone(it.session))).date()
    return [
        line
        for party_id in it.party_ids
        for line in sheet(it.session, edition.pledge_id, on, party_id or None).lines
        if party_id or (line.id < 0 and (not it.address or line.signatures[0].email == it.address))
    ]
