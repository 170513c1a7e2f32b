"""Save the composer's unsent letters, as one draft per template and selection of recipients."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import partial
from hashlib import sha256
from textwrap import shorten

from PySide6.QtWidgets import QPushButton

from secretariat.core.draft_storage import Draft
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.routes import Route
from secretariat.features.association.default_letter_texts import load_default_template
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.routes import ComposerRoute, EditTemplateRoute, WriteToMembersRoute
from secretariat.features.mail.text.member_templates import CUSTOM_TEMPLATE_PREFIX
from secretariat.ui.context import UiContext
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, set_shown

_SENT_PREFIX = "writing-sent:"
_MAX_SENT_DRAFTS = 10
_TEMPLATE_SYNTAX = re.compile(r"\{[{%#].*?[}%#]\}|\*\*")
_EXCERPT_LENGTH = 48


def build_draft_key(route: ComposerRoute | None, text: Correspondence) -> str:
    """Build the storage key of a draft; it depends on the recipients, so that drafts are never mixed up."""
    if isinstance(route, EditTemplateRoute):
        return build_template_draft_key(route.name, is_copy=route.is_copy)
    name = f"writing:{text.kind}:{text.about_table}:{text.about_id or ''}"
    ids = sorted(route.record_ids if route else ())
    if ids:
        return f"{name}:{sha256(repr(ids).encode()).hexdigest()[:12]}"
    return name + route.draft if isinstance(route, WriteToMembersRoute) else name


def build_template_draft_key(kind: str, *, is_copy: bool = False) -> str:
    """Build the storage key for the draft of a template, or of a copy of it."""
    return f"{'copy' if is_copy else 'model'}:{kind}"


def build_typed_text_key(name: str) -> str:
    """Build the storage key for a draft's text that was typed in the editor but not yet accepted."""
    return f"{name}:typed"


def has_draft_text(drafts: FormDrafts, name: str) -> bool:
    """Return whether a draft has any text of its own, accepted or only typed."""
    return bool((drafts.get(name) or {}).get("text") or drafts.get(build_typed_text_key(name)))


def save_letter_draft(drafts: FormDrafts, name: str, draft: Draft) -> None:
    """Save a draft, or delete it if it is a new letter with neither recipients nor text."""
    if draft.get("draft") and not (draft["added"] or draft["text"] or drafts.get(build_typed_text_key(name))):
        drafts.discard(name)
    else:
        drafts.save(name, draft)


def notify_draft_saved(context: UiContext, name: str) -> None:
    """Show a notice that an unfinished letter was saved, with a link to resume it."""
    if not has_draft_text(context.drafts, name):
        return
    draft = context.drafts.get(name)
    if draft and "members" in draft:
        context.notify(
            _("Your letter is kept in the Mail tab, with the unfinished letters."),
            action=_("Continue writing"),
            on_action=partial(context.go_to, _build_route(draft)),
        )


def _build_route(draft: Draft) -> Route:
    return WriteToMembersRoute(tuple(draft["members"]), draft["kind"], draft["draft"])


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


class LetterDraftsMenu:
    """Provide a menu ``button`` to resume draft letters to members; other drafts reopen where they began."""

    def __init__(self, context: UiContext) -> None:
        self._context = context
        self.button: QPushButton = button("")
        self._menu = PlainMenu(self.button)
        self.button.setMenu(self._menu)
        self.button.hide()

    def sync_with_outbox(self, withdrawn_ids: Iterable[int]) -> None:
        """Restore the drafts of withdrawn mailings and refresh the menu."""
        restore_withdrawn_drafts(self._context.drafts, withdrawn_ids)
        self.refresh()

    def refresh(self) -> None:
        """Rebuild the menu from the saved drafts."""
        drafts = self._context.drafts
        letters = {}
        for name in drafts.names():
            draft = drafts.get(name) or {}
            if "members" in draft and (draft["added"] or has_draft_text(drafts, name)):
                letters[name] = draft

        self._menu.clear()
        titles = {name: self._format_title(name, draft, letters.values()) for name, draft in letters.items()}
        for name, draft in letters.items():
            self._menu.addAction(titles[name], partial(self._context.go_to, _build_route(draft)))
        self._menu.addSeparator()
        for name, title in titles.items():
            self._menu.addAction(_("Discard “{title}”", title=title), partial(self._discard, name))

        self.button.setText(ngettext("{count} unfinished letter", "{count} unfinished letters", len(letters)))
        set_shown(self.button, bool(letters))

    def _format_title(self, name: str, draft: Draft, letters: Iterable[Draft]) -> str:
        """Return a draft's title, with an excerpt of its custom text if the title is not unique."""
        if sum(other["title"] == draft["title"] for other in letters) == 1:
            return str(draft["title"])

        typed = self._context.drafts.get(build_typed_text_key(name)) or {}
        body = typed.get("text") or "".join(draft["text"][1:])  # the subject comes first
        if draft["kind"].startswith(CUSTOM_TEMPLATE_PREFIX):
            default_body = ""
        else:
            default_body = load_default_template(
                draft["kind"], has_organisations=self._context.member_kind.has_organisations
            )

        custom_lines = (line for line in body.splitlines() if line not in default_body)
        excerpt = shorten(_TEMPLATE_SYNTAX.sub("", " ".join(custom_lines)), _EXCERPT_LENGTH, placeholder="…")
        return join_details(draft["title"], excerpt)

    def _discard(self, name: str) -> None:
        drafts = self._context.drafts
        discarded = {key: draft for key in (name, build_typed_text_key(name)) if (draft := drafts.get(key))}
        for key in discarded:
            drafts.discard(key)
        self.refresh()
        self._context.notify(_("Letter discarded"), action=_("Undo"), on_action=partial(self._undo_discard, discarded))

    def _undo_discard(self, discarded: dict[str, Draft]) -> None:
        for name, draft in discarded.items():
            self._context.drafts.save(name, draft)
        self.refresh()
