"""Build the side forms that record, correct and withdraw signatures."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from PySide6.QtWidgets import QCheckBox

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, get_choice_labels, ngettext
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.features.charters.commands import (
    RecordSignatures,
    SaveSignature,
    WithdrawSignature,
)
from secretariat.features.charters.rows import CharterRow, SignatoryLine, SignatureRow
from secretariat.features.charters.rules import CharterKind, SigningMethod
from secretariat.features.charters.text import format_edition
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.combo_field import ComboField, EnumField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget

_MAX_LISTED_NAMES = 4


def _add_signing_fields(form: FormWidget, context: UiContext) -> None:
    form.add("signed_on", _("Signed on"), DateEdit(DateTense.PAST, today=context.today), 6, required=True)
    form.add_checkbox("is_public", _("Publication allowed"), text=_("Yes"), span=6)
    form.add("means", _("Signing method"), EnumField(SigningMethod, get_choice_labels(SigningMethod)))


def _add_consent(form: FormWidget) -> None:
    form.add_checkbox("has_consented", _("Consent to record this opinion"), text=_("The person gave express consent"))


def _add_signatory_fields(
    form: FormWidget, charter: CharterRow, signatory: SignatoryLine | None, *, is_name_typed: bool
) -> None:
    """Add the fields for an organisation or for a person; both if the user types who signs."""
    is_person = signatory is not None and signatory.is_person
    may_be_organisation = is_name_typed or not is_person
    may_be_person = is_name_typed or is_person

    if may_be_organisation:
        form.add_text("signer", _("Signed by"))
    form.add_text("capacity", _("In the capacity of"))
    if may_be_organisation:
        form.add_checkbox("is_signer_public", _("Name of the signer"), text=_("May also be published"))
    if signatory is None or signatory.is_outsider:
        form.add_text("email", _("E-mail"), help=_("Used to request a signature for each new version."))
    if charter.kind is CharterKind.MANIFESTO and may_be_person:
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
    person_box = QCheckBox(_("An individual, in their own name"))

    is_name_typed = signatory is None or (existing is not None and existing.party_id is None)
    if is_name_typed:
        form.add_text("name", _("Organisation or person"), required=True)
        form.add("is_person", _("Type of signatory"), person_box)
    _add_signing_fields(form, context)
    _add_signatory_fields(form, charter, signatory, is_name_typed=is_name_typed)

    if len(charter.editions) > 1:
        editions = [(edition.number, format_edition(edition)) for edition in reversed(charter.editions)]
        form.add("number", _("Signed version"), ComboField(editions))

    if existing:
        form.set_values({key: getattr(existing, key) for key in form.fields})
    else:
        form.set_values(_build_new_signature_values(charter, signatory, context.today(), defaults))

    def update_fields() -> None:
        """Show the signer fields for an organisation, and the consent field for a person."""
        if is_name_typed:
            for key in ("signer", "is_signer_public"):
                form.fields[key].setVisible(not person_box.isChecked())
            if "has_consented" in form.fields:
                form.fields["has_consented"].setVisible(person_box.isChecked())

    def build_command(typed: Mapping[str, Any]) -> SaveSignature:
        arguments: dict[str, Any] = {"name": signatory.name, "is_person": signatory.is_person} if signatory else {}
        arguments.update(typed)
        if person_box.isChecked():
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
    person_box.toggled.connect(lambda _is_on: update_fields())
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
