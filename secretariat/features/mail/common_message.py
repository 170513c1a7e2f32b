"""Decide whose e-mail can be one message for nobody in particular, with everybody in Bcc.

See docs/design/mail.md#drafts.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, document_language
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.rows import Addressee, OutgoingMessage
from secretariat.features.mail.rules.kinds import is_common_mailing
from secretariat.features.mail.text.merge_fields import build_neutral_values
from secretariat.features.mail.text.template_engine import compile_template, render_subject
from secretariat.features.mail.text.template_types import MergeFieldOrigin, find_merge_field, find_names_in_tags
from secretariat.features.members.rules.members import Channel

MAX_BCC_ADDRESSES = 50
"""Mail providers refuse a message with many more recipients, or take it for spam."""
_MASK = "\ue000"  # a private-use character, which no value contains


def can_use_bcc(text: Correspondence, emailed: Iterable[Addressee], keys: Collection[str]) -> bool:
    """Return whether a mailing is news for several addresses, with no personal enclosure among ``keys``.

    The letter's own PDF does not count, since it can be written for nobody in particular.
    """
    personal_keys = {
        enclosure.key for enclosure in text.enclosures if enclosure.is_personal and not enclosure.has_common_version
    } - {text.letter_key}
    addresses = {addressee.email.casefold() for addressee in emailed}
    return is_common_mailing(text.mailing_kind) and personal_keys.isdisjoint(keys) and len(addresses) > 1


def exclude_unsubscribed(text: Correspondence, party_ids: Collection[int]) -> Correspondence:
    """Return news for a group without the e-mails of these parties; the user may include them, and paper still goes."""
    if not text.is_news_for_group:
        return text

    addressees = []
    for addressee in text.addressees:
        reason = addressee.exclusion_reason
        if reason is None and addressee.channel is Channel.EMAIL and addressee.party_id in party_ids:
            reason = N_("has unsubscribed"), {}
        addressees.append(replace(addressee, exclusion_reason=reason))
    return replace(text, addressees=tuple(addressees))


def put_in_bcc(addressee: Addressee) -> Addressee:
    """Return the addressee for whom a correspondence builds a text and files that name no reader."""
    return replace(addressee, is_in_bcc=True, family=None, address_lines=())


@document_language()
def has_personal_text(text: Correspondence, addressee: Addressee) -> bool:
    """Return whether the text prints a fact about this addressee, such as a name, an amount or a code."""
    values = {**text.build_merge_values(put_in_bcc(addressee)), "by_email": True}
    masked = {name: _MASK for name in find_names_in_tags(text.full_text) if values.get(name) and _is_private(name)}
    if not masked:
        return False

    try:
        body = compile_template(text.template, text.body)
        has_personal_body = body.render_sections(values) != body.render_sections(values | masked)
        has_personal_subject = render_subject(text.subject, values) != render_subject(text.subject, values | masked)
    except UserError:  # the text computes with the value
        return True
    return has_personal_body or has_personal_subject


def _is_private(name: str) -> bool:
    """Return whether a merge field prints a fact about one reader. Calls for tenders are public."""
    field = find_merge_field(name)
    if field is None or name in build_neutral_values():
        return False
    return field.is_personal and bool(field.label) and field.origin is not MergeFieldOrigin.TENDERS


def find_bcc_addressee(text: Correspondence, group: Sequence[Addressee]) -> Addressee | None:
    """Return the addressee in Bcc who stands for those who share an e-mail, or None if they need a personal one.

    Members of a family who get different texts need one, since it has to say which is for whom.
    """
    if any(has_personal_text(text, addressee) for addressee in group):
        return None
    if len({text.build_letter(put_in_bcc(addressee), by_email=True) for addressee in group}) > 1:
        return None
    return put_in_bcc(group[0])


def number_batches(emails: Iterable[OutgoingMessage]) -> Iterator[OutgoingMessage]:
    """Yield the e-mails with their ``batch``: those of one batch are identical, and have at most 50 addresses."""
    identical_emails = defaultdict(list)
    for email in emails:
        identical_emails[email.subject, email.page, email.files].append(email)

    first_batch = 1
    for same in identical_emails.values():
        ranks: dict[str, int] = {}
        for email in same:
            rank = ranks.setdefault(email.address.casefold(), len(ranks))
            yield replace(email, batch=first_batch + rank // MAX_BCC_ADDRESSES)
        first_batch += (len(ranks) - 1) // MAX_BCC_ADDRESSES + 1
