"""Decide who may be written to. Every kind of mailing asks ``load_readers`` (docs/design/mail.md#readers)."""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, Reason
from secretariat.features.members.models import Contact, Erasure, Party
from secretariat.features.members.queries.assembly_members import load_assembly_members
from secretariat.features.members.queries.households import select_deceased_ids
from secretariat.features.members.queries.season_members import load_members_on, narrow_to_parties
from secretariat.features.members.rules.members import ENDED, State

# A contact's death recorded by mistake is corrected by adding the contact again.
_IS_NO_CONTACT = Party.id.not_in(select(Contact.person_id).where(Contact.until.is_(None)))
DECEASED_IDS = select_deceased_ids().union(select(Party.id).where(Party.is_deceased, _IS_NO_CONTACT))
"""Select the party ids of the members and the contacts who have died."""

_DECEASED: Reason = (N_("has died"), {})
_ERASED: Reason = (N_("was anonymised"), {})
_LEFT: Reason = (N_("is no longer a member"), {})


class ReaderKind(enum.Enum):
    """List whom a mailing may be meant for. No kind includes somebody who is dead or erased.

    Attributes:
        ACTIVE: Active members who are not archived, including those who join later.
        ACTIVE_IN_SEASON: The same, without those who only join for a later season than the day's.
        CONVENED: The members of an assembly, even if suspended, unpaid, archived or unsubscribed.
        CONVENED_AND_CANDIDATES: The same, with the applicants for membership.
        NOT_LEFT: Everybody except former members.
        ANYBODY: Also former members. For mail whose readers are named by a debt, a payment, a place or the user.
    """

    ACTIVE = enum.auto()
    ACTIVE_IN_SEASON = enum.auto()
    CONVENED = enum.auto()
    CONVENED_AND_CANDIDATES = enum.auto()
    NOT_LEFT = enum.auto()
    ANYBODY = enum.auto()


class Readers(NamedTuple):
    """Hold the party ids of the readers, and by party id why the dead, the erased or former members are not."""

    ids: frozenset[int]
    refusals: Mapping[int, Reason]


def load_readers(session: Session, day: date, kind: ReaderKind, party_ids: Collection[int] | None = None) -> Readers:
    """Load the readers of a kind on a day, among everybody or the given parties.

    The day is the one that the mail is about, such as an event's. A death or an erasure counts whatever the day.
    """
    refusals: dict[int, Reason] = {}
    ids: Iterable[int]
    match kind:
        case ReaderKind.ACTIVE | ReaderKind.ACTIVE_IN_SEASON:
            members = load_members_on(session, day, party_ids)
            ids = [id_ for id_, member in members.items() if member.state is State.ACTIVE and not member.is_archived]
            if kind is ReaderKind.ACTIVE_IN_SEASON:
                ids = [id_ for id_ in ids if members[id_].is_member or not members[id_].joins_later]
        case ReaderKind.CONVENED | ReaderKind.CONVENED_AND_CANDIDATES:
            with_candidates = kind is ReaderKind.CONVENED_AND_CANDIDATES
            ids = load_assembly_members(session, day, party_ids, with_candidates=with_candidates)
        case ReaderKind.NOT_LEFT | ReaderKind.ANYBODY:
            ids = session.scalars(select(Party.id)).all() if party_ids is None else party_ids
            if kind is ReaderKind.NOT_LEFT:
                members = load_members_on(session, day, party_ids)
                refusals = {id_: _LEFT for id_, member in members.items() if member.state in ENDED}

    refusals |= dict.fromkeys(session.scalars(DECEASED_IDS), _DECEASED)
    refusals |= {party_id: _ERASED for party_id in session.scalars(select(Erasure.party_id)) if party_id}
    return Readers(frozenset(ids).difference(refusals), refusals)


def load_active_reader_ids(session: Session, on: date) -> tuple[int, ...]:
    """Load the party ids of « Tous les adhérents actifs », sorted by name."""
    ids = load_readers(session, on, ReaderKind.ACTIVE).ids
    by_name = select(Party.id).where(narrow_to_parties(Party.id, ids)).order_by(Party.sort_key, Party.id)
    return tuple(party_id for party_id in session.scalars(by_name) if party_id in ids)
