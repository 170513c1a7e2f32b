"""Record a new consent or opt-out."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from PySide6.QtCore import QSize

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, for_document
from secretariat.features.members.commands import AddConsent
from secretariat.features.members.rules.members import DEFAULT_CONSENT_TEXTS, Purpose
from secretariat.features.members.ui.shared.consents import PURPOSES
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.ui.kit.settings_section import SettingsSection


def open_consent_dialog(
    page: Page | SettingsSection,
    party_id: int,
    name: str,
    purpose: str,
    *,
    is_refused: bool,
    then: Callable[[], object] | None = None,
) -> FormDialog:
    """Open the dialog that records a consent (date and exact text) or an opt-out (date only)."""
    context = page.context
    form = FormWidget(context)
    form.add_date("given_on", _("Day"), context.today(), tense=DateTense.PAST, span=5, required=True)
    if not is_refused:
        form.add_paragraphs(
            "wording",
            _("Text shown to the person"),
            for_document(_(DEFAULT_CONSENT_TEXTS[Purpose(purpose)])) if purpose in PURPOSES else "",
            required=True,
            help=_("Copy the sentence that the person ticked, signed or heard. It serves as proof."),
        )

    verb = _("Record the refusal") if is_refused else _("Record the consent")
    dialog = FormDialog(
        page,
        form,
        title=_(PURPOSES.get(purpose, purpose)),
        subtitle=name,
        verb=verb,
        then=then,
        size=QSize(520, 250 if is_refused else 390),
        send=context.opened.members.add_consent,
        make=lambda values: AddConsent(party_id=party_id, purpose=purpose, is_refused=is_refused, **values),
        draft_name=f"consent:{party_id}:{purpose}:{is_refused}",
    )
    dialog.begin()
    return dialog
