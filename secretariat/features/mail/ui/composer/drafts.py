"""Save the composer's unsent letters, as one draft per template and selection of recipients.

A draft is a dict. ``text`` holds its edited subject and body, and ``added`` the recipients added by hand. A letter to
members also has the fields of its ``WriteToMembersRoute``, under ``members``, ``kind``, ``draft`` and ``committee``,
so that it can be reopened from the Mail tab.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import partial
from hashlib import sha256

from secretariat.core.draft_storage import Draft
from secretariat.core.i18n import _
from secretariat.core.routes import Route
from secretariat.core.template_markdown import convert_legacy_body, convert_legacy_subject
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.routes import ComposerRoute, EditTemplateRoute, WriteToMembersRoute
from secretariat.ui.context import UiContext
from secretariat.ui.form_drafts import FormDrafts

MARKDOWN_KEY = "is_markdown"
"""The key that marks a draft whose texts are Markdown. In older ones, only ``**`` was a marker."""
_LETTER_PREFIX = "writing:"
_SENT_PREFIX = "writing-sent:"
_MAX_SENT_DRAFTS = 10


def build_draft_key(route: ComposerRoute | None, text: Correspondence) -> str:
    """Build the storage key of a draft; it depends on the recipients, so that drafts are never mixed up."""
    if isinstance(route, EditTemplateRoute):
        return build_template_draft_key(route.name, is_copy=route.is_copy)
    name = f"{_LETTER_PREFIX}{text.kind}:{text.about_table}:{text.about_id or ''}"
    ids = sorted(route.record_ids if route else ())
    if ids:
        return f"{name}:{sha256(repr(ids).encode()).hexdigest()[:12]}"
    if not isinstance(route, WriteToMembersRoute):
        return name
    return f"{name}:committee-{route.committee_id}" if route.committee_id else name + route.draft


def build_template_draft_key(kind: str, *, is_copy: bool = False) -> str:
    """Build the storage key for the draft of a template, or of a copy of it."""
    return f"{'copy' if is_copy else 'model'}:{kind}"


def build_typed_text_key(name: str) -> str:
    """Build the storage key for a draft's text that was typed in the editor but not yet accepted."""
    return f"{name}:typed"


def read_draft(drafts: FormDrafts, name: str) -> Draft:
    """Return a draft or its typed text, converted to Markdown if it was saved before; empty if there is none."""
    draft = drafts.get(name) or {}
    if not draft or draft.get(MARKDOWN_KEY):
        return draft

    def convert(texts: Sequence[str]) -> list[str]:
        return [convert_legacy_subject(texts[0]), convert_legacy_body(texts[1])] if texts else []

    if "over" in draft:
        draft["over"] = convert(draft["over"])
    if isinstance(draft.get("text"), str):
        subject, draft["text"] = convert((draft.get("subject", ""), draft["text"]))
        if "subject" in draft:
            draft["subject"] = subject
    else:
        draft["text"] = convert(draft.get("text", ()))
    return draft | {MARKDOWN_KEY: True}


def has_draft_text(drafts: FormDrafts, name: str) -> bool:
    """Return whether a draft has any text of its own, accepted or only typed."""
    return bool((drafts.get(name) or {}).get("text") or drafts.get(build_typed_text_key(name)))


def save_letter_draft(drafts: FormDrafts, name: str, draft: Draft) -> None:
    """Save a draft, or delete it if it is a new letter with neither recipients nor text."""
    is_new_letter = bool(draft.get("draft"))
    if is_new_letter and not (draft["added"] or draft["text"] or drafts.get(build_typed_text_key(name))):
        drafts.discard(name)
    else:
        drafts.save(name, draft)


def notify_draft_saved(context: UiContext, name: str) -> None:
    """Show a notice that an unfinished letter was saved, with a link to resume it."""
    if not has_draft_text(context.drafts, name):
        return
    draft = context.drafts.get(name)
    if draft and is_letter_to_members(name, draft):
        context.notify(
            _("Your letter is kept in the Mail tab, with the unfinished letters."),
            action=_("Continue writing"),
            on_action=partial(context.go_to, build_draft_route(draft)),
        )


def is_letter_to_members(name: str, draft: Draft) -> bool:
    """Return whether a draft is a letter that holds the route that reopens it."""
    return name.startswith(_LETTER_PREFIX) and "members" in draft


def build_draft_route(draft: Draft) -> Route:
    return WriteToMembersRoute(
        tuple(draft["members"]), draft["kind"], draft["draft"], committee_id=draft.get("committee")
    )


def archive_sent_draft(drafts: FormDrafts, name: str, mailing_id: int) -> None:
    """Remove a sent draft. The last ten with custom text are archived, in case a mailing is withdrawn."""
    draft = drafts.get(name) or {}
    sent_name = f"{_SENT_PREFIX}{mailing_id}"
    archived = [key for key in drafts.names() if key.startswith(_SENT_PREFIX)]
    oldest = archived[: -(_MAX_SENT_DRAFTS - 1)]  # leaves room for this one

    for key in (name, sent_name, *oldest):
        drafts.discard(key)
    if draft.get("text"):
        drafts.save(sent_name, {"name": name, "draft": draft})


def restore_withdrawn_drafts(drafts: FormDrafts, mailing_ids: Iterable[int]) -> None:
    """Restore the drafts of withdrawn mailings, except while another text uses the same key."""
    for name in (f"{_SENT_PREFIX}{mailing_id}" for mailing_id in mailing_ids):
        if (sent := drafts.get(name)) is not None:
            current_text = (drafts.get(sent["name"]) or {}).get("text")
            if not current_text or current_text == sent["draft"]["text"]:
                drafts.save(sent["name"], sent["draft"])
                drafts.discard(name)
