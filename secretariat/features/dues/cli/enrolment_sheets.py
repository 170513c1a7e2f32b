"""Define the command that prints enrolment sheets."""

from __future__ import annotations

from argparse import Namespace
from dataclasses import replace
from typing import TYPE_CHECKING

from secretariat.cli.arguments import check_document_path, parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import ConsoleProgress, echo
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.text_normalization import normalize
from secretariat.features.members.cli import find_member_ids
from secretariat.features.members.rules.extra_fields import SheetUse
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.dues.rows.enrolment_sheets import SheetMember, SheetOffer, SheetsDraft


def add_sheet_command(dues: Subparsers) -> None:
    """Register ``dues form``."""
    parser = add_command(dues, "form", print_sheets, _("print the enrolment sheet, blank or prefilled"))
    parser.add_argument("target", metavar="TARGET.pdf")
    parser.add_argument("--year", type=parse_year_argument, metavar="Y")

    audience = parser.add_mutually_exclusive_group()
    audience.add_argument("--to-renew", action="store_true", help=_("prefilled for each member to renew"))
    audience.add_argument("--all", action="store_true", help=_("prefilled for each member"))
    audience.add_argument("--member", action="append", default=[], metavar=_("NUMBER"), help=_("only this member"))
    audience.add_argument("--person", action="store_true", help=_("blank, for a person rather than an organisation"))

    for option, text in (
        ("--ask", _("leave a box for this custom field, this time only")),
        ("--prefill", _("prefill this custom field, this time only")),
    ):
        parser.add_argument(option, action="append", default=[], metavar=_("NAME"), help=text)
    parser.add_argument("--text", metavar="TEXT", help=_("print this text above the signature, this time only"))


def print_sheets(context: CommandContext, arguments: Namespace) -> None:
    """Write the sheets to a PDF. Raises ``UserError`` if there is none, or if a custom field is unknown."""
    # « --help » must not load the database.
    from secretariat.features.dues.documents.enrolment_sheets import write_sheets
    from secretariat.features.dues.service.enrolment_sheets import EnrolmentSheetService

    target = check_document_path(arguments.target, ending=".pdf")
    party_ids = find_member_ids(context.app, arguments.member)
    draft = context.app.service(EnrolmentSheetService).draft(arguments.year, party_ids)
    members = _select_members(draft, arguments)
    if not members:
        raise UserError(N_("There is no such enrolment sheet to print for {year}."), year=draft.offer.season.label)

    uses = dict.fromkeys(arguments.ask, SheetUse.BLANK) | dict.fromkeys(arguments.prefill, SheetUse.PREFILLED)
    offer = _use_fields(draft.offer, uses)
    if arguments.text is not None:
        offer = replace(offer, own_text=arguments.text)
    write_sheets(target, offer, members, ConsoleProgress())
    echo(ngettext("{count} enrolment sheet: {file}", "{count} enrolment sheets: {file}", len(members), file=target))


def _select_members(draft: SheetsDraft, arguments: Namespace) -> tuple[SheetMember, ...]:
    from secretariat.features.dues.rows.enrolment_sheets import SheetAudience

    if arguments.member:
        audience = SheetAudience.CHOSEN
    elif arguments.to_renew:
        audience = SheetAudience.TO_RENEW
    elif arguments.all:
        audience = SheetAudience.EVERYBODY
    elif arguments.person or SheetAudience.BLANK_ORGANISATION not in draft.members:
        audience = SheetAudience.BLANK_PERSON
    else:
        audience = SheetAudience.BLANK_ORGANISATION
    return draft.members.get(audience, ())


def _use_fields(offer: SheetOffer, uses: dict[str, SheetUse]) -> SheetOffer:
    """Return the offer with other uses for some custom fields, which are given by name."""
    fields = {normalize(field.definition.name): field for field in offer.fields}
    for name, use in uses.items():
        key = normalize(name)
        if key not in fields:
            raise NotFoundError(N_("The enrolment sheet cannot ask for “{name}”. Name a custom field."), name=name)
        fields[key] = replace(fields[key], use=use)
    return replace(offer, fields=tuple(fields.values()))
