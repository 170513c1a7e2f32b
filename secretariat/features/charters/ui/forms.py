"""Build the forms for a charter, signatures, a withdrawal and an approach to an official."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, get_choice_labels, ngettext
from secretariat.core.locale_formatting import format_date, format_list, format_short_date
from secretariat.features.charters.commands import (
    RecordLobbyingApproach,
    RecordSignatures,
    SaveCharter,
    SaveSignature,
    WithdrawSignature,
)
from secretariat.features.charters.rows import CharterRow, LobbyingSummary, SignatoryLine, SignatureRow
from secretariat.features.charters.rules import CharterKind, SigningMethod
from secretariat.features.charters.service import ChartersService
from secretariat.features.charters.text import format_edition, format_lobbying_status
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import column, icon_button, label, row
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, EnumField
from secretariat.ui.widgets.layout_containers import SidePanelSection
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.validated_form_grid import FormWidget

_MAX_LISTED_NAMES = 4
_TEXT_HEIGHT = 190


def open_charter_dialog(
    page: Page, charter: CharterRow | None, then: Callable[[int], object], *, is_correction: bool
) -> FormDialog:
    """Open a dialog to add a charter, add an edition or correct the current edition."""
    context = page.context
    form = FormWidget()
    today = context.today()
    correction_box = QCheckBox(_("Keep the existing signatures"))
    saved_ids = list[int]()
    day = DateEdit(DateTense.PAST, today=lambda: today)
    is_open = QCheckBox(_("Allow non-members"))

    _add_text_fields(form, charter)
    form.add(
        "dated_on",
        _("Adopted on"),
        day,
        4,
        value=charter.edition.dated_on if charter and is_correction else today,
        required=True,
    )
    form.add_text("adopted_by", _("Adopted by"), charter.edition.adopted_by if charter else "", span=4)
    form.add("is_open", _("Who may sign"), is_open, 4, value=bool(charter and charter.is_open))
    if charter is not None:
        form.add("is_correction", _("Spelling or layout only"), correction_box, value=is_correction)

    def build_command(values: dict[str, Any]) -> SaveCharter:
        return SaveCharter(id=charter.id if charter else None, version=charter.version if charter else None, **values)

    def on_saved() -> None:
        if saved_ids:
            then(saved_ids[-1])

    dialog = FormDialog(
        page,
        form,
        title=_("New charter") if charter is None else charter.title,
        verb=_("Save"),
        make=build_command,
        send=lambda command: saved_ids.append(context.opened.service(ChartersService).save_charter(command)),
        size=QSize(760, 620),
        then=on_saved,
        draft_name=f"pledge:{charter.id}:{is_correction}" if charter else "pledge:new",
    )

    def update_fields(key: str = "") -> None:
        """Force a manifesto to be open to all, and give a correction the date of its edition."""
        is_open.setEnabled(form.value("kind") is not CharterKind.MANIFESTO)
        is_open.setChecked(is_open.isChecked() or not is_open.isEnabled())
        if charter is not None:
            edition = charter.edition
            if key == "is_correction" and day.value() in (today, edition.dated_on):
                day.set_value(edition.dated_on if correction_box.isChecked() else today)
            dialog.set_subtitle(_format_edit_effect(edition.number, is_correction=correction_box.isChecked()))

    dialog.begin()
    form.changed.connect(update_fields)
    update_fields()
    form.focus("text" if charter else "title")
    return dialog


def _add_text_fields(form: FormWidget, charter: CharterRow | None) -> None:
    form.add_text("title", _("Title"), charter.title if charter else "", span=8, required=True)
    form.add_enum("kind", _("Kind"), charter.kind if charter else CharterKind.CHARTER, span=4)
    form.add_paragraphs("text", _("Text"), charter.edition.text if charter else "", required=True, height=_TEXT_HEIGHT)


def _format_edit_effect(number: int, *, is_correction: bool) -> str:
    if is_correction:
        return _("You are correcting version {number}. Existing signatures remain valid.", number=number)
    return _("Everyone will have to sign version {number}. Earlier signatures stay in the history.", number=number + 1)


def _add_signing_fields(form: FormWidget, context: UiContext) -> None:
    form.add("signed_on", _("Signed on"), DateEdit(DateTense.PAST, today=context.today), 6, required=True)
    form.add_checkbox("is_public", _("Publication allowed"), text=_("Yes"), span=6)
    form.add("means", _("Signing method"), EnumField(SigningMethod, get_choice_labels(SigningMethod)))


def _add_consent(form: FormWidget) -> None:
    form.add_checkbox("has_consented", _("Consent to record this opinion"), text=_("The person gave express consent"))


def _add_signatory_fields(form: FormWidget, charter: CharterRow, signatory: SignatoryLine | None) -> None:
    is_person = signatory is not None and signatory.is_person
    if not is_person or "name" in form.fields:
        form.add_text("signer", _("Signed by"))
    form.add_text("capacity", _("In the capacity of"))
    if "signer" in form.fields:
        form.add_checkbox("is_signer_public", _("Name of the signer"), text=_("May also be published"))
    if signatory is None or signatory.is_outsider:
        form.add_text("email", _("E-mail"), help=_("Used to request a signature for each new version."))
    if charter.kind is CharterKind.MANIFESTO and (is_person or "name" in form.fields):
        _add_consent(form)


def _build_new_signature_values(
    charter: CharterRow, signatory: SignatoryLine | None, today: date, defaults: Mapping[str, Any]
) -> dict[str, Any]:
    values = {"signed_on": today, "means": SigningMethod.PAPER, "number": charter.edition.number, **defaults}
    if signatory is not None:
        values |= {
            "signer": signatory.representative,
            "capacity": signatory.function,
            "email": signatory.signature.email if signatory.signature else "",
        }
    return values


def build_signature_form(
    context: UiContext,
    charter: CharterRow,
    signatory: SignatoryLine | None,
    existing: SignatureRow | None,
    defaults: Mapping[str, Any],
) -> FormPanel:
    """Build the form that records or corrects one signature.

    Consent to publication is never assumed.

    Args:
        signatory: The listed signatory, or None for a new outsider.
        existing: The signature to correct, if any.
        defaults: The date and signing method entered last.
    """
    form = FormWidget()
    person = QCheckBox(_("An individual, in their own name"))

    if signatory is None or (existing is not None and existing.party_id is None):
        form.add_text("name", _("Organisation or person"), required=True)
        form.add("is_person", _("Type of signatory"), person)
    _add_signing_fields(form, context)
    _add_signatory_fields(form, charter, signatory)

    if len(charter.editions) > 1:
        editions = [(edition.number, format_edition(edition)) for edition in reversed(charter.editions)]
        form.add("number", _("Signed version"), ComboField(editions))

    if existing:
        form.set_values({key: getattr(existing, key) for key in form.fields})
    else:
        form.set_values(_build_new_signature_values(charter, signatory, context.today(), defaults))

    def update_fields() -> None:
        """Show the signer fields for an organisation, and the consent field for a person."""
        if "name" in form.fields:
            for key in ("signer", "is_signer_public"):
                form.fields[key].setVisible(not person.isChecked())
            if "has_consented" in form.fields:
                form.fields["has_consented"].setVisible(person.isChecked())

    def build_command(typed: Mapping[str, Any]) -> SaveSignature:
        arguments: dict[str, Any] = {"name": signatory.name, "is_person": signatory.is_person} if signatory else {}
        arguments.update(typed)
        if person.isChecked():
            arguments |= {"signer": "", "is_signer_public": False}

        if existing:
            party_id = existing.party_id
        elif signatory:
            party_id = signatory.party_id
        else:
            party_id = None
        return SaveSignature(
            id=existing.id if existing else None,
            version=existing.version if existing else None,
            pledge_id=charter.id,
            party_id=party_id,
            **arguments,
        )

    if existing:
        draft_name = f"signature:{existing.id}"
    else:
        draft_name = f"signature:new:{charter.edition.id}:{signatory.id if signatory else ''}"
    side_form = FormPanel(
        form,
        build_command,
        title=_("Change the signature") if existing else _("Record the signature"),
        hint=signatory.name if signatory else charter.title,
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=draft_name,
    )
    person.toggled.connect(lambda _is_on: update_fields())
    update_fields()
    return side_form


def build_bulk_signature_form(
    context: UiContext, charter: CharterRow, lines: Sequence[SignatoryLine], defaults: Mapping[str, Any]
) -> FormPanel:
    """Build the form that records several signatures with one date, method and consent."""
    form = FormWidget()
    names = [line.name for line in lines]
    _add_signing_fields(form, context)
    if charter.kind is CharterKind.MANIFESTO and any(line.is_person for line in lines):
        _add_consent(form)
    form.set_values({"signed_on": context.today(), "means": SigningMethod.PAPER, **defaults})

    if len(names) > _MAX_LISTED_NAMES + 1:
        names[_MAX_LISTED_NAMES:] = [_("{count} more signatories", count=len(names) - _MAX_LISTED_NAMES)]
    subtitle = _(
        "{names}: version {number}, signed by their representatives.",
        names=format_list(names),
        number=charter.edition.number,
    )
    return FormPanel(
        form,
        lambda typed: RecordSignatures(pledge_id=charter.id, line_ids=tuple(line.id for line in lines), **typed),
        title=ngettext("Record {count} signature", "Record {count} signatures", len(lines)),
        hint=subtitle,
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"signatures:new:{charter.edition.id}",
    )


def build_withdrawal_form(context: UiContext, signatory: SignatoryLine) -> FormPanel:
    """Build the form that withdraws a signatory's latest signature."""
    form = FormWidget()
    signature = signatory.latest_signature
    day = DateEdit(DateTense.PAST, context.today(), today=context.today)
    form.add("withdrawn_on", _("Withdrawn on"), day, 7, required=True)

    subtitle = _(
        "{name} will be removed from published lists and will get no more requests. The signature of {date} stays in "
        "the history.",
        name=signatory.name,
        date=format_date(signature.signed_on),
    )
    return FormPanel(
        form,
        lambda typed: WithdrawSignature(id=signature.id, version=signature.version, **typed),
        title=_("Withdraw the signature"),
        hint=subtitle,
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"signature-withdrawn:{signature.id}",
    )


def _build_approach_history(lobbying: LobbyingSummary, remove: Callable[[int], object]) -> SidePanelSection:
    section = SidePanelSection(_("History"))
    section.content.setContentsMargins(0, 0, 0, 0)
    for approach in lobbying.rows:
        description = column(
            label(approach.official, wrap=True),
            label(f"{format_short_date(approach.made_on)} · {approach.made_by}", "small"),
            spacing=0,
        )
        delete_button = icon_button("trash", _("Delete"), on=partial(remove, approach.id), compact=True)
        section.add(row((description, 1), delete_button))
    return section


def build_approach_form(
    context: UiContext, charter: CharterRow, lobbying: LobbyingSummary, remove: Callable[[int], object]
) -> FormPanel:
    """Build the form that records an approach to an official, above the list of earlier ones."""
    form = FormWidget(context)
    author_edit = build_text_picker(sorted(approach.made_by for approach in lobbying.rows))
    author_edit.set_value(lobbying.rows[0].made_by if lobbying.rows else "")

    form.add_text(
        "official",
        _("Official contacted"),
        required=True,
        help=_("Minister, member of parliament, regional president…"),
    )
    form.add_date("made_on", _("Day"), context.today(), tense=DateTense.PAST, span=6, required=True)
    form.add("made_by", _("Made by"), author_edit, 6, required=True)
    if lobbying.rows:
        form.add_widget(_build_approach_history(lobbying, remove))

    status, rule = format_lobbying_status(lobbying)
    return FormPanel(
        form,
        lambda typed: RecordLobbyingApproach(pledge_id=charter.id, **typed),
        title=_("Lobbying contacts"),
        hint=f"{status}. {rule}",
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"approach:new:{charter.id}",
    )
