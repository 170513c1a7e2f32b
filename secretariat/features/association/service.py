"""Read and change the association's settings, with one method per action."""

from __future__ import annotations

import re
import secrets
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import fields
from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.field_copying import UNCHANGED, copy_fields
from secretariat.core.i18n import N_, _
from secretariat.core.member_kind import MemberKind
from secretariat.core.registry import get_features, list_optional_features
from secretariat.core.sandbox import WorkerDiedError
from secretariat.db.attachments import store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries, template_queries
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.commands import (
    CompleteSender,
    CreateAssociation,
    NameSigner,
    SetStatute,
    SetTemplate,
    UpdateAssociation,
)
from secretariat.features.association.default_letter_texts import load_default_subject, load_default_template
from secretariat.features.association.hookspecs import (
    HAS_AMOUNTS,
    MEMBER_KIND_CHECKS,
    SEASON_CHANGE_CHECKS,
    SIGNER_NAMING,
    SIGNER_QUESTION,
    STATUTE_CHANGES,
)
from secretariat.features.association.look import load_logo_and_colour
from secretariat.features.association.models import (
    Association,
    CustomisedTemplate,
    StatuteParameter,
)
from secretariat.features.association.rows import SignerQuestion, SignerRow
from secretariat.features.association.rules import PARAMETERS_BY_NAME, MembershipPeriod, compute_membership_period
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.association.save_statute_rules import save_statute_rules
from secretariat.features.association.sender_completion import save_sender_details
from secretariat.features.association.signers import USUAL_SIGNERS, load_signers
from secretariat.pdf.image_reduction import LOGO_LIMITS, ImageLimits, reduce_image
from secretariat.pdf.logo_colours import list_logo_colours
from secretariat.pdf.styles import ACCENT

if TYPE_CHECKING:
    from secretariat.pdf.letterhead import Letterhead


class AssociationExistsError(UserError):
    """Raised when the file already contains an association."""


class CurrencyInUseError(UserError):
    """Raised when changing the currency after amounts were recorded."""


class TemplateConflictError(UserError):
    """Raised when a template was changed by someone else while it was being edited."""


class InvalidImageError(UserError):
    """Raised when a logo or signature is not a valid PNG or JPEG image."""


class AssociationService(BaseService):
    """Read and change the association's identity, statutes, signatories and letter templates."""

    detail = query_method(queries.load_association_detail)
    financial_years = query_method(queries.load_financial_years)
    logo = query_method(queries.load_logo)
    logo_and_colour = query_method(load_logo_and_colour)
    statutes = query_method(queries.load_statutes_on)
    statute_rows = query_method(queries.load_statute_rows)
    template = query_method(template_queries.load_template_body)
    subject = query_method(template_queries.load_template_subject)
    template_last_change = query_method(template_queries.load_template_last_change)
    customised_template_names = query_method(template_queries.load_customised_template_names)

    def letterhead(self) -> Letterhead:
        """Build the header and footer of the association's documents."""
        from secretariat.features.association.letterhead_data import build_letterhead  # loads the PDF library

        return build_letterhead(self.detail(), self.logo())

    def exists(self) -> bool:
        """Return whether the file contains an association yet."""
        with self._store.read() as unit:
            return unit.session.get(Association, queries.ASSOCIATION_ID) is not None

    def create_association(self, command: CreateAssociation) -> None:
        """Create the association of a new file, with its card signing key. Cannot be undone.

        Most optional features start off for persons, and all start on otherwise. Raises ``AssociationExistsError`` if
        the file has an association already.
        """
        with self._store.write(N_("{name} created"), name=command.name) as unit:
            unit.is_undoable = False
            if unit.session.get(Association, queries.ASSOCIATION_ID) is not None:
                raise AssociationExistsError(N_("This file holds an association already. Create another file."))

            association = copy_fields(
                Association,
                command,
                id=queries.ASSOCIATION_ID,
                card_key=secrets.token_hex(32),
                departements=list(command.departements),
                enabled_features=_list_initial_features(command.member_kind),
                defaulted=(
                    "logo_digest",
                    "colour",
                    "is_colour_chosen",
                    "financial_year_starts",
                    "signing_offices",
                    "card_fields",
                    "card_design",
                    "card_picture_digest",
                    "card_line",
                    "card_back_text",
                    "card_has_code",
                    "sheet_text",
                    "window_side",
                    "reminder_after_days",
                    "reminder_every_days",
                    "reminder_count",
                    "late_pay_as_guests",
                    "needs_family_review",
                    "automatic_dues_from",
                    "accounting_basis",
                ),
            )
            if command.accounts_start_month is not None:
                association.set_financial_years(FinancialYears.from_month(command.accounts_start_month))
            self._update_automatic_dues_start(unit, unit.add(association))

    def set_feature_enabled(self, name: str, is_enabled: bool) -> None:
        """Switch an optional feature on or off. Its data is kept either way."""
        feature = get_features()[name]
        assert feature.is_optional, name
        message = N_("Feature “{title}” switched on") if is_enabled else N_("Feature “{title}” switched off")
        with self._store.write(message, title=_(feature.title)) as unit:
            association = queries.load_association(unit.session)
            enabled = set(association.enabled_features)
            if is_enabled:
                enabled.add(name)
            else:
                enabled.discard(name)
            association.enabled_features = sorted(enabled)

    def update_association(self, command: UpdateAssociation) -> None:
        """Change the association's identity or settings.

        Raises ``CurrencyInUseError``, or ``UserError`` if the record was changed concurrently or the new kind of
        members does not suit the present ones.
        """
        with self._store.write(N_("Association settings changed")) as unit:
            row = unit.edit(Association, queries.load_association(unit.session).id, command.version)
            changes_currency = command.currency not in (UNCHANGED, row.currency)
            if changes_currency and any(has_amounts(unit.session) for has_amounts in HAS_AMOUNTS.all()):
                raise CurrencyInUseError(
                    N_("The currency can no longer change: amounts are recorded in {currency}. Create another file."),
                    currency=row.currency,
                )
            if command.member_kind not in (UNCHANGED, row.member_kind):
                for check_member_kind in MEMBER_KIND_CHECKS.all():
                    check_member_kind(unit.session, command.member_kind)

            skipped = {"version"}
            if not _may_change_season(unit, row, command):
                skipped |= {"year_kind", "year_start_month"}
            for field in fields(command):
                value = getattr(command, field.name)
                if field.name in skipped or value is UNCHANGED:
                    continue
                setattr(row, field.name, list(value) if isinstance(value, tuple) else value)
            self._update_automatic_dues_start(unit, row)

    def _update_automatic_dues_start(self, unit: WriteUnit, association: Association) -> None:
        """Make dues automatic from the year in which the members become persons, so that no past debt appears."""
        if association.member_kind is not MemberKind.PERSONS:
            association.automatic_dues_from = None
        elif association.automatic_dues_from is None:
            period = compute_membership_period(association.year_kind, association.year_start_month, self._today(unit))
            association.automatic_dues_from = period.starts_on

    def complete_sender(self, command: CompleteSender) -> str | None:
        """Save the association's missing details, and return the choice that names the command's signer, if any."""
        with self._store.write(N_("Association settings changed")) as unit:
            save_sender_details(unit, command)
            return self._name_signer(unit, command.signer) if command.signer else None

    def signers(self, on: date | None = None) -> tuple[SignerRow, ...]:
        """Return everybody who may sign on a date (default: today)."""
        with self._store.read() as unit:
            return load_signers(unit.session, on or self._today(unit))

    def signing_offices(self) -> tuple[str, ...]:
        """Return the ``SigningOffice`` values whose holders sign unless somebody else is chosen."""
        with self._store.read() as unit:
            return tuple(queries.load_association(unit.session).signing_offices)

    def signer_question(self, choice: str = USUAL_SIGNERS, on: date | None = None) -> SignerQuestion:
        """Return what the form needs to ask who signs, for a choice that names nobody on a date (default: today)."""
        (load,) = SIGNER_QUESTION.all()
        with self._store.read() as unit:
            return load(unit.session, on or self._today(unit), choice)

    def name_signer(self, command: NameSigner) -> str:
        """Let a person sign, and return the choice that names her. Raises ``UserError`` if the mandates disagree."""
        with self._store.write(N_("Signatory recorded")) as unit:
            return self._name_signer(unit, command)

    def _name_signer(self, unit: WriteUnit, command: NameSigner) -> str:
        (name_signer,) = SIGNER_NAMING.all()
        return name_signer(unit, command, command.on or self._today(unit))

    def set_logo(self, image: bytes | None) -> None:
        """Store the logo image, or remove it if ``image`` is None. Raises ``InvalidImageError``.

        Unless the user has chosen a colour, papers take the main colour of the logo.
        """
        message = N_("Logo removed") if image is None else N_("Logo changed")
        attachment = build_image_attachment("logo", image, LOGO_LIMITS)
        logo_colours = () if attachment is None else list_logo_colours(attachment["content"])
        with self._store.write(message) as unit:
            row = queries.load_association(unit.session)
            row.logo_digest = None if attachment is None else store_attachment(unit.session, **attachment)
            if not row.is_colour_chosen:
                row.colour = logo_colours[0] if logo_colours else ACCENT
                if logo_colours:
                    unit.notices.append(_("Your cards and letters take the colour of the logo."))

    def set_colour(self, colour: str) -> None:
        """Choose the colour of cards, badges, letters and reports. Raises ``UserError`` unless it is ``#RRGGBB``."""
        if not re.fullmatch("#[0-9A-Fa-f]{6}", colour):
            raise UserError(N_("“{text}” is not a colour. Type it like #7B1E3A."), text=colour)
        with self._store.write(N_("Colour changed")) as unit:
            row = queries.load_association(unit.session)
            row.colour = colour.upper()
            row.is_colour_chosen = True

    def period(self, on: date | None = None) -> MembershipPeriod:
        """Return the association's membership year that contains a date (default: today)."""
        with self._store.read() as unit:
            detail = queries.load_association_detail(unit.session)
        day = on or self._store.clock.today(detail.time_zone)
        return compute_membership_period(detail.year_kind, detail.year_start_month, day)

    def set_statute(self, command: SetStatute, *others: SetStatute) -> None:
        """Save one or more statute rules, overwriting the same rule with the same effective date."""
        rule = _(PARAMETERS_BY_NAME[command.name].label)
        with self._store.write(N_("Statutes changed: {rule}"), rule=rule) as unit, _follow_statutes(unit):
            save_statute_rules(unit, (command, *others))

    def remove_statute(self, statute_id: int) -> None:
        """Delete a statute rule, so that its previous version or the legal default applies again."""
        with self._store.write(N_("Rule of the statutes removed")) as unit, _follow_statutes(unit):
            unit.delete(unit.load(StatuteParameter, statute_id))

    def set_template(self, command: SetTemplate) -> None:
        """Save the body and subject of a letter template; an empty value restores the default.

        Raises ``TemplateConflictError`` if the template changed since editing began.
        """
        body = command.body if command.body.strip() else ""
        subject = command.subject if command.subject.strip() else ""
        if self._is_default_template(command.name, body, subject):
            body = subject = ""

        with self._store.write(N_("Wording of the letters changed")) as unit:
            row = unit.session.scalar(select(CustomisedTemplate).where(CustomisedTemplate.name == command.name))
            if command.previous is not None and row is not None:
                _check_template_unchanged(unit, command)

            if custom_title := _get_custom_title(command.name):
                message = N_("Template “{title}” saved") if body else N_("Template “{title}” deleted")
                unit.label(message, title=custom_title)

            if not body and not subject:
                if row is not None:
                    unit.delete(row)
            elif row is None:
                unit.add(CustomisedTemplate(name=command.name, body=body, subject=subject))
            else:
                row.body = body
                row.subject = subject

    def _is_default_template(self, name: str, body: str, subject: str) -> bool:
        with self._store.read() as unit:
            has_organisations = queries.load_member_kind(unit.session).has_organisations

        try:
            default_body = load_default_template(name, has_organisations=has_organisations)
        except NotFoundError:  # a custom template has no default
            return False
        return body == default_body and subject in ("", load_default_subject(name))


def _get_custom_title(template_name: str) -> str:
    """Return the title that follows the colon in a custom template's name; empty for a built-in template."""
    _prefix, _colon, title = template_name.partition(":")
    return title


def _check_template_unchanged(unit: WriteUnit, command: SetTemplate) -> None:
    """Raise ``TemplateConflictError`` unless the stored template is the one that was edited, or the one being saved."""
    current = (
        template_queries.load_template_subject(unit.session, command.name),
        template_queries.load_template_body(unit.session, command.name),
    )
    if current not in (command.previous, (command.subject, command.body)):
        raise TemplateConflictError(N_("This template was changed in the meantime"))


def _list_initial_features(member_kind: MemberKind) -> list[str]:
    return [
        feature.name
        for feature in list_optional_features()
        if feature.is_on_by_default or (member_kind.has_organisations and not feature.is_off_by_default)
    ]


def _may_change_season(unit: WriteUnit, association: Association, command: UpdateAssociation) -> bool:
    """Return whether the season's dates stay the same, or every feature accepts the new ones."""
    kind = association.year_kind if command.year_kind is UNCHANGED else command.year_kind
    month = association.year_start_month if command.year_start_month is UNCHANGED else command.year_start_month
    if (kind, month) == (association.year_kind, association.year_start_month):
        return True
    return all(check(unit, kind, month) for check in SEASON_CHANGE_CHECKS.all())


def build_image_attachment(name: str, content: bytes | None, limits: ImageLimits) -> dict[str, Any] | None:
    """Sanitise and reduce an image, and return its content, file name and media type; None without content.

    Raises ``InvalidImageError`` if it cannot be read.
    """
    if content is None:
        return None
    try:
        content = reduce_image(content, limits)
    except WorkerDiedError:
        raise InvalidImageError(N_("This picture cannot be read. Choose a PNG or JPEG picture.")) from None

    if content.startswith(b"\x89PNG"):
        return {"content": content, "file_name": f"{name}.png", "media_type": "image/png"}
    return {"content": content, "file_name": f"{name}.jpg", "media_type": "image/jpeg"}


@contextmanager
def _follow_statutes(unit: WriteUnit) -> Iterator[None]:
    """Let the features that depend on the statutes act before and after a change."""
    with ExitStack() as stack:
        for follow in STATUTE_CHANGES.all():
            stack.enter_context(follow(unit))
        yield
