"""Name the kinds of mailing that the outbox treats in a special way."""

from __future__ import annotations

COPY_MAILING_KIND = "copy"
"""Kind of a mailing that resends a single e-mail at the recipient's request."""

REMINDER_MAILING_KINDS = ("reminder", "formal_notice")
"""Kinds of mailing that request all overdue amounts, whatever the year."""

BILLING_MAILING_KINDS = frozenset(
    {
        "dues_call",
        "renewal",
        "renewal_notice",
        *REMINDER_MAILING_KINDS,
        "payment_reminder",
        "receipt",
        "payment_certificate",
        "account_statement",
        "invoice",
        "credit_note",
        "partial_credit_note",
        "headcount_request",
    }
)
"""Kinds of mailing that go to the billing contact."""

SELF_SIGNED_MAILING_KINDS = frozenset({"invoice", "credit_note", "partial_credit_note", "tax_receipt"})
"""Kinds of mailing that only carry an issued paper, whose signature stays valid."""

NEWS_MAILING_KINDS = frozenset(
    {"letter", "newsletter", "convocation", "cancellation", "invitation", "event_reminder", "event_change"}
)
"""Kinds of mailing of which a child's second parent gets a copy."""

REPORT_MAILING_KINDS = frozenset({"thanks", "minutes", "minutes_review", "notes", "notes_draft"})
"""Kinds of mailing that follow their event or meeting, instead of announcing it."""


def is_news_mailing(kind: str) -> bool:
    """Return whether a child's second parent gets a copy of this kind of mailing.

    The kind of a custom template is ``letter:`` followed by its title, and counts as ``letter``.
    """
    base_kind, _colon, _custom_title = kind.partition(":")
    return base_kind in NEWS_MAILING_KINDS


def is_common_mailing(kind: str) -> bool:
    """Return whether this kind of mailing may be one message with everybody in Bcc."""
    return is_news_mailing(kind) or kind in (*REPORT_MAILING_KINDS, "press_release", "renewal_notice")


def leaves_out_unsubscribed(kind: str) -> bool:
    """Return whether this kind of mailing, when written to a group, is not for those who unsubscribed.

    They still get convocations, the notice that a meeting or an event is cancelled or moved, and a committee's papers.
    """
    return kind.partition(":")[0] in ("letter", "invitation", "event_reminder", "thanks")


ACCESS_ANSWER_KIND = "data_answer"
"""Mailing kind of the letter that answers an access request."""
