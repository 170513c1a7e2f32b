"""Find the letter templates that features declare, check edited texts, and build samples to preview them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING, Any

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.postal_addresses import PostalAddress
from secretariat.core.registry import get_features
from secretariat.features.association.queries import load_stationery
from secretariat.features.mail.addressees import build_addressee
from secretariat.features.mail.composer_hookspecs import COMPOSER_LETTERS, MAX_SAMPLE_RECIPIENTS, LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.recipes import apply_recipe
from secretariat.features.mail.routes import (
    ComposerOrigin,
    ComposerRoute,
    EditTemplateRoute,
    RemakeMailingRoute,
    WriteToMembersRoute,
)
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.rules.message_states import REMAKE_REASONS
from secretariat.features.mail.text.member_templates import (
    COPYABLE_TEMPLATES,
    LETTER,
    NEW_TEMPLATE,
    get_custom_template,
    is_custom_template,
)
from secretariat.features.mail.text.template_engine import check_template
from secretariat.features.mail.text.template_types import TemplateType, find_custom_merge_fields
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import Channel

if TYPE_CHECKING:
    from secretariat.application import Application

_FICTIONAL_MEMBER = MemberAddressee(
    party_id=1,
    number="0042",
    name="Caillou & Fils",
    sort_key="",
    is_organisation=True,
    civility="Madame",
    first_name="Claire",
    last_name="Caillou",
    function="",
    representative="Claire Caillou",
    channel=Channel.PAPER,
    email="",
    address=PostalAddress(street="1 place du Marché", postcode="79200", city="Prévert"),
    address_lines=("Caillou & Fils", "Mme Claire CAILLOU", "1 PLACE DU MARCHE", "79200 PREVERT"),
    address_problem=None,
)
_FICTIONAL_PERSON = replace(
    _FICTIONAL_MEMBER,
    name="Claire Caillou",
    is_organisation=False,
    representative="",
    address_lines=_FICTIONAL_MEMBER.address_lines[1:],
)


def _iter_member_samples(app: Application, template: TemplateType) -> Iterator[Correspondence]:
    party_ids = app.members.active_ids()[:MAX_SAMPLE_RECIPIENTS]
    yield load_correspondence(app, WriteToMembersRoute(party_ids, template.name), {})


declare_member_letter = partial(
    LetterTemplate, group=N_("Members"), iter_samples=_iter_member_samples, has_custom_fields=True
)
"""Declare a template that can be sent to any member."""


def list_letter_templates(features: Collection[str]) -> list[LetterTemplate]:
    """List the built-in templates of the features with these names, in display order."""
    kinds = (kind for declared in MAILING_KINDS.enabled(features) for kind in declared)
    return [kind for kind in kinds if isinstance(kind, LetterTemplate)]


def get_letter_template(name: str) -> LetterTemplate:
    """Return the built-in or custom template with this name."""
    built_in = next((kind for kind in list_letter_templates(get_features()) if kind.name == name), None)
    return built_in or declare_member_letter(template=get_custom_template(name))


def build_example_fields(template: TemplateType, text: str = "") -> Mapping[str, Any]:
    """Return example merge values, by default each field's label.

    Fields used only as conditions are false, so the template shows its default case. Letters to members also get the
    custom fields used in ``text``.
    """
    kind = get_letter_template(template.name)
    if kind.build_example_values is not None:
        return kind.build_example_values()

    fields = dict(template.fields)
    if kind.has_custom_fields:
        fields |= find_custom_merge_fields(text)
    return {name: _(field.label) if field.label else False for name, field in fields.items()}


def check_template_content(template: TemplateType, subject: str, body: str) -> None:
    """Raise ``UserError`` if a text lacks content required for its type."""
    if get_letter_template(template.name).is_checked:
        check_template(template, body, build_example_fields(template, f"{subject} {body}"), subject)


@document_language()
def load_correspondence(app: Application, route: ComposerRoute, added: Mapping[int, str]) -> Correspondence:
    """Load the text and recipients of a route, with the members ``added`` by hand as {party id: contact name}.

    Under a stand-in id, ``added`` holds the text of an ``ExtraRecipient``. Raises ``LookupError`` if no feature
    handles the route.
    """
    if isinstance(route, EditTemplateRoute):
        return build_template_sample(app, route.name, is_copy=route.is_copy)
    if isinstance(route, RemakeMailingRoute):
        return _load_remade_letters(app, route.mailing_id)
    for load_letters in COMPOSER_LETTERS.all():
        if (letters := load_letters(app, route, added)) is not None:
            return replace(letters, origin=ComposerOrigin(route, dict(added)))
    raise LookupError(route)


def _load_remade_letters(app: Application, mailing_id: int) -> Correspondence:
    recipe = app.outbox.recipe(mailing_id)
    if recipe is None:
        raise NotFoundError(N_("The text of this message was not kept. Write it again."))
    text = load_correspondence(app, recipe.origin.route, recipe.origin.added)
    withdrawn = [message for message in app.outbox.messages(mailing_id) if message.reply in REMAKE_REASONS]
    files = app.outbox.added_files(mailing_id, recipe.file_names)
    return apply_recipe(text, recipe, withdrawn, files)


@document_language()
def build_template_sample(app: Application, name: str, *, is_copy: bool = False) -> Correspondence:
    """Build sample letters for the template ``name``, to real recipients if possible, with none marked as excluded.

    With ``is_copy``, the sample is for a new custom template that starts from that template's text.
    """
    kind = get_letter_template(name)
    if is_copy:
        is_copyable = is_custom_template(name) or kind.template in COPYABLE_TEMPLATES
        sample = build_template_sample(app, name if is_copyable else LETTER.name)
        return replace(
            sample, template=NEW_TEMPLATE, title=_(NEW_TEMPLATE.label), subject="", outbox_title="", kinds=()
        )

    for sample in kind.iter_samples(app, kind.template):
        recipients = [
            replace(recipient, exclusion_reason=None) for recipient in sample.addressees if recipient.may_be_included
        ]
        if sample.kind == name and recipients:
            return replace(sample, addressees=tuple(recipients[:MAX_SAMPLE_RECIPIENTS]), obstacle="")

    sample = (kind.build_fictional_sample or _build_fictional_sample)(app, kind.template)
    return replace(sample, remark=_("Sample data, because this letter has no recipient yet"))


@dataclass(frozen=True, kw_only=True)
class _FictionalLetters(LetterCorrespondence):
    """Show the label of each merge field that only a real letter could fill."""

    @document_language()
    def build_merge_values(self, addressee: Addressee) -> Mapping[str, Any]:
        filled_values = {name: value for name, value in super().build_merge_values(addressee).items() if value != ""}
        return {**build_example_fields(self.template, self.full_text), **filled_values}


def _build_fictional_sample(app: Application, template: TemplateType) -> Correspondence:
    """Build a sample letter to a fictional recipient on the association's letterhead."""
    with app.store.read() as unit:
        stationery = load_stationery(unit.session, app.today, app.store.person)
    reader = _FICTIONAL_MEMBER if stationery.association.member_kind.has_organisations else _FICTIONAL_PERSON
    return _FictionalLetters(
        template=template,
        subject=app.association.subject(template.name),
        body=app.association.template(template.name),
        title=_(template.label),
        stationery=stationery,
        readers={reader.party_id: reader},
        addressees=(build_addressee(reader),),
    )
