"""Find those who sign a mailing, but may no longer do so (docs/design/mail.md#outdated-mail)."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.association.hookspecs import ALL_TIME_SIGNERS
from secretariat.features.association.rows import SignerRow
from secretariat.features.association.signers import load_signers
from secretariat.features.mail.models import Mailing, MailingSource, Message
from secretariat.features.mail.queries.contents import load_message_content
from secretariat.features.mail.rules.kinds import SELF_SIGNED_MAILING_KINDS
from secretariat.features.mail.rules.message_states import IN_PROGRESS_STATES, MANUAL_SEND_STATES
from secretariat.features.members.models import Party
from secretariat.features.members.queries.merges import resolve_merged_party_id


def list_former_signers(session: Session, mailing: Mailing, today: date) -> list[str]:
    """List the names of a mailing's signers who may no longer sign, or not for the same office."""
    signers = session.scalar(select(MailingSource.signers).filter_by(mailing_id=mailing.id))
    if signers == {} or mailing.kind in SELF_SIGNED_MAILING_KINDS:
        return []

    current = {signer.person_id: signer.offices for signer in load_signers(session, today)}
    if signers is None:  # Version 2.0.0 stored none.
        (load,) = ALL_TIME_SIGNERS.all()
        former = [signer for signer in load(session) if not _may_sign(current, signer.person_id, signer.offices)]
        return _list_printed_names(session, mailing.id, former) if former else []

    names = []
    for stored_id, offices in signers.items():
        person_id = resolve_merged_party_id(session, int(stored_id))
        if not _may_sign(current, person_id, offices):
            person = session.get(Party, person_id)
            names.append(person.name if person else "?")
    return names


def _may_sign(current: Mapping[int | None, frozenset[str]], person_id: int | None, offices: Collection[str]) -> bool:
    return person_id in current and current[person_id].issuperset(offices)


def _list_printed_names(session: Session, mailing_id: int, signers: Collection[SignerRow]) -> list[str]:
    """List the names of those whose signature, with its title, is in the stored copy of an unsent message."""
    from secretariat.formats.text_extraction import extract_all_text  # slow to import, and seldom needed

    is_unsent = Message.state.in_(IN_PROGRESS_STATES | MANUAL_SEND_STATES) & Message.replaces_id.is_(None)
    message = session.scalar(select(Message).where(Message.mailing_id == mailing_id, is_unsent).limit(1))
    if message is None:
        return []

    content = load_message_content(session, message)
    if content.text:
        return sorted({signer.name for signer in signers if f"\n\n{signer.name}\n{signer.title}\n" in content.text})

    # On paper, the title is above the name.
    text = collapse_spaces(" ".join(extract_all_text(file.content).text for file in content.files))
    return sorted({signer.name for signer in signers if collapse_spaces(f"{signer.title} {signer.name}") in text})
