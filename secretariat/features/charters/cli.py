"""Define the ``pledges`` commands, which manage charters, their signatures and their documents."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, add_command, check_document_path
from secretariat.cli.console import echo, echo_json, echo_saved, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import normalize
from secretariat.features.charters.rules import CharterKind, SignatureStatus, SigningMethod, organisation_name_key
from secretariat.features.mail.cli import send_letters, warn_of_missing_sender_details
from secretariat.features.members.cli import find_member_id
from secretariat.features.members.rules.members import Channel

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.charters.letters import CharterDocumentsService
    from secretariat.features.charters.rows import CharterDetail, CharterRow, SignatoryLine
    from secretariat.features.charters.service import ChartersService


def add_commands(commands: Any) -> None:
    """Register ``pledges`` and its subcommands."""
    list_parser = add_command(
        commands, "pledges", list_charters, _("list charters, manifestos and their signatories"), has_json=True
    )
    subcommands = list_parser.add_subparsers(dest="action")

    def add_charter_command(name: str, run: Any, help_text: str) -> Any:
        subparser = add_command(subcommands, name, run, help_text, has_json=True)
        subparser.add_argument("text", metavar=_("TITLE"), help=_("words of its title, or its number in the list"))
        return subparser

    add_parser = add_command(subcommands, "add", add_charter, _("add a charter"), has_json=True)
    add_parser.add_argument("title", metavar=_("TITLE"))
    add_parser.add_argument("--kind", choices=[*map(str, CharterKind)], default=CharterKind.CHARTER)
    add_parser.add_argument("--open", action="store_true", help=_("open to all"))
    version_parser = add_charter_command(
        "version", revise_charter, _("save a new version, which everyone must sign again")
    )
    version_parser.add_argument("--correction", action="store_true", help=_("correct the text and keep the signatures"))
    for parser in (add_parser, version_parser):
        parser.add_argument("file", type=Path, metavar="FILE.txt")
        parser.add_argument("--adopted-by", default="", metavar="NAME")
    show_parser = add_charter_command("show", show_charter, _("list the signatories and the version they signed"))
    show_parser.add_argument("--to-ask", action="store_true", help=_("only members yet to sign"))
    sign_parser = add_charter_command(
        "sign", record_signatures, _("record the signatures of members (by number) or of a non-member")
    )
    sign_parser.add_argument("members", nargs="*", metavar="NUMBER")
    for option in ("--name", "--email", "--signer", "--capacity"):
        sign_parser.add_argument(option, default="", metavar="TEXT")
    sign_parser.add_argument("--means", choices=[*map(str, SigningMethod)], default=SigningMethod.PAPER)
    sign_parser.add_argument("--publish", action="store_true", help=_("The name may be published"))
    sign_parser.add_argument("--person", action="store_true", help=_("An individual, in their own name"))
    sign_parser.add_argument("--consent", action="store_true", help=_("The person gave express consent"))
    withdraw_parser = add_charter_command(
        "withdraw", withdraw_signature, _("record that a signatory withdrew their signature")
    )
    withdraw_parser.add_argument("who", metavar="NUMBER")
    for parser in (add_parser, version_parser, show_parser, sign_parser, withdraw_parser):
        parser.add_argument("--on", default="", metavar=_("DATE"))
    ask_parser = add_charter_command("ask", request_signatures, _("send the signature request"))
    ask_parser.add_argument("target", metavar="TARGET.pdf", nargs="?", default="", help=_("print the letters to post"))
    ask_parser.add_argument("--dry-run", action="store_true", help=_("list the recipients without sending anything"))
    for name, help_text in (
        ("wall", _("List to display")),
        ("sheet", _("Text to sign")),
        ("certificate", _("Certificate of signature")),
    ):
        print_parser = add_charter_command(name, print_charter_document, help_text)
        print_parser.add_argument("target", metavar="TARGET.pdf")
        if name != "wall":
            print_parser.add_argument("members", nargs="*", metavar="NUMBER")
    add_charter_command(
        "export", export_signatories, _("export the signatories for a website (.html, .json or spreadsheet)")
    ).add_argument("target", metavar="TARGET")


def _find_charter(context: CommandContext, title_or_id: str) -> CharterRow:
    charters = _get_charters(context.app).charters()
    matches = [
        charter
        for charter in charters
        if title_or_id == str(charter.id) or normalize(title_or_id) == normalize(charter.title)
    ]
    matches = matches or [charter for charter in charters if normalize(title_or_id) in normalize(charter.title)]
    if len(matches) != 1:
        raise NotFoundError(
            N_("“{text}” matches no charter, or several. Run “pledges” to see their numbers."), text=title_or_id
        )
    return matches[0]


def _parse_on_date(context: CommandContext, arguments: Any) -> date:
    return parse_date(arguments.on, DateTense.PAST, context.app.today) if arguments.on else context.app.today


def _serialize_summary(detail: CharterDetail) -> dict[str, Any]:
    charter = detail.charter
    return {
        "id": charter.id,
        "title": charter.title,
        "kind": charter.kind,
        "version": charter.edition.number,
        "dated_on": charter.edition.dated_on,
        "members": detail.count_members(),
        "signatories": len(detail.signatories),
        **{str(commitment): detail.count_members((commitment,)) for commitment in SignatureStatus},
        "to_ask": len(detail.to_ask),
    }


def _serialize_signatory(line: SignatoryLine) -> dict[str, Any]:
    signatures = [
        {
            "version": signature.number,
            "signed_on": signature.signed_on,
            "signer": signature.signer,
            "capacity": signature.capacity,
            "means": signature.means,
            "is_public": signature.is_public,
            "withdrawn_on": signature.withdrawn_on,
        }
        for signature in line.signatures
    ]
    return {
        "number": line.number,
        "name": line.name,
        "is_member": line.is_member,
        "state": line.commitment,
        "asked_on": line.asked_on,
        "signatures": signatures,
    }


def list_charters(context: CommandContext, arguments: Any) -> None:
    """Print the charters and manifestos with their signature counts."""
    from secretariat.features.charters.text import format_signature_rate

    details = [_get_charters(context.app).detail(charter.id) for charter in _get_charters(context.app).charters()]
    if arguments.json:
        echo_json([_serialize_summary(detail) for detail in details])
    elif not details:
        echo(_("No charter or manifesto yet"))
    else:
        rows = [
            (
                detail.charter.id,
                detail.charter.title,
                detail.charter.edition.number,
                format_signature_rate(detail),
                len(detail.to_ask),
            )
            for detail in details
        ]
        echo_table((_("No."), _("Title"), _("Version"), _("Charter signatories"), _("Yet to sign")), rows)


def show_charter(context: CommandContext, arguments: Any) -> None:
    """Print a charter's signatories and the version that each signed."""
    from secretariat.features.charters.text import format_edition, format_signature_rate, format_signer

    detail = _get_charters(context.app).detail(
        _find_charter(context, arguments.text).id, _parse_on_date(context, arguments)
    )
    lines = detail.to_ask if arguments.to_ask else detail.lines
    if arguments.json:
        echo_json(_serialize_summary(detail) | {"lines": [_serialize_signatory(line) for line in lines]})
        return
    echo(" · ".join((detail.charter.title, format_edition(detail.charter.edition), format_signature_rate(detail))))
    echo_table(
        (_("No."), _("Name"), _("State"), _("Version"), _("Signed on"), _("Signer and position")),
        [
            (
                line.number,
                line.name,
                _(line.commitment.label),
                last.number if (last := line.signature) else "",
                format_short_date(last.signed_on) if last else "",
                format_signer(line),
            )
            for line in lines
        ],
    )


def _read_text(file: Path) -> str:
    from secretariat.db.attachments import read_attachment_file

    try:
        return read_attachment_file(file).decode("utf-8-sig").replace("\r\n", "\n")
    except UnicodeDecodeError as error:
        raise UserError(N_("“{name}” is not plain text. Save it as UTF-8 text."), name=file.name) from error


def _echo_result(context: CommandContext, arguments: Any, pledge_id: int) -> None:
    if arguments.json:
        echo_json(_serialize_summary(_get_charters(context.app).detail(pledge_id)))
    else:
        echo(context.app.history(limit=1)[0].label)


def add_charter(context: CommandContext, arguments: Any) -> None:
    """Create a charter from a UTF-8 text file."""
    from secretariat.features.charters.commands import SaveCharter

    _echo_result(
        context,
        arguments,
        _get_charters(context.app).save_charter(
            SaveCharter(
                title=arguments.title,
                kind=arguments.kind,
                is_open=arguments.open,
                text=_read_text(arguments.file),
                dated_on=_parse_on_date(context, arguments),
                adopted_by=arguments.adopted_by,
            )
        ),
    )


def revise_charter(context: CommandContext, arguments: Any) -> None:
    """Record a new version of a charter, or a correction that keeps the signatures valid."""
    from secretariat.features.charters.commands import SaveCharter

    charter = _find_charter(context, arguments.text)
    day = charter.edition.dated_on if arguments.correction and not arguments.on else _parse_on_date(context, arguments)
    _echo_result(
        context,
        arguments,
        _get_charters(context.app).save_charter(
            SaveCharter(
                id=charter.id,
                version=charter.version,
                title=charter.title,
                kind=charter.kind,
                is_open=charter.is_open,
                dated_on=day,
                text=_read_text(arguments.file),
                is_correction=arguments.correction,
                adopted_by=arguments.adopted_by or (charter.edition.adopted_by if arguments.correction else ""),
            )
        ),
    )


def record_signatures(context: CommandContext, arguments: Any) -> None:
    """Record signatures of a charter. Without ``--signer``, each member's representative signs."""
    from secretariat.features.charters.commands import RecordSignatures, SaveSignature

    app = context.app
    charter = _find_charter(context, arguments.text)
    ids = tuple(find_member_id(app, number) for number in arguments.members)
    common = {
        "pledge_id": charter.id,
        "signed_on": _parse_on_date(context, arguments),
        "means": arguments.means,
        "is_public": arguments.publish,
        "has_consented": arguments.consent,
    }
    has_signer_details = any((arguments.name, arguments.signer, arguments.capacity))
    if len(ids) + bool(arguments.name) > 1 and has_signer_details:
        raise UserError(N_("--name, --signer and --capacity are for one signature at a time."))
    if ids and not has_signer_details:
        _get_charters(app).record_signatures(RecordSignatures(line_ids=ids, **common))
    else:
        party_id = ids[0] if ids else None
        _get_charters(app).save_signature(
            SaveSignature(
                party_id=party_id,
                is_person=arguments.person,
                name=arguments.name,
                email=arguments.email,
                signer=arguments.signer,
                capacity=arguments.capacity,
                **common,
            )
        )
    _echo_result(context, arguments, charter.id)


def withdraw_signature(context: CommandContext, arguments: Any) -> None:
    """Record that a signatory, given by name or member number, withdrew from a charter."""
    from secretariat.features.charters.commands import WithdrawSignature

    app = context.app
    charter = _find_charter(context, arguments.text)
    lines = _get_charters(app).detail(charter.id).lines
    ids = [line.id for line in lines if organisation_name_key(line.name) == organisation_name_key(arguments.who)]
    line_id = ids[0] if len(ids) == 1 else find_member_id(app, arguments.who)
    signature = next((line.signature for line in lines if line.id == line_id), None)
    if signature is None or signature.withdrawn_on is not None:
        raise NotFoundError(N_("“{name}” has no signature to withdraw."), name=arguments.who)
    _get_charters(app).withdraw(WithdrawSignature(id=signature.id, withdrawn_on=_parse_on_date(context, arguments)))
    _echo_result(context, arguments, charter.id)


def request_signatures(context: CommandContext, arguments: Any) -> None:
    """Send requests to sign a charter by e-mail or post, each with a personalised copy.

    Nobody is asked twice for the same version.
    """
    app = context.app
    letters = (
        _get_documents(app)
        .build_requests(_find_charter(context, arguments.text).id)
        .without_bounced_addresses(app.outbox.bounced_addresses())
    )
    recipients = [addressee for addressee in letters.addressees if addressee.exclusion_reason is None]
    message = _("Nobody to ask")
    warn_of_missing_sender_details(letters)
    if recipients and not arguments.dry_run:
        if not arguments.target and any(addressee.channel is not Channel.EMAIL for addressee in recipients):
            raise UserError(N_("Enter the name of the PDF, or use --dry-run to list the recipients."))
        target = check_document_path(arguments.target, ending=".pdf") if arguments.target else None
        message = send_letters(
            app,
            letters,
            recipients,
            [enclosure.key for enclosure in letters.enclosures if enclosure.is_selected],
            target,
        )
    if arguments.json:
        echo_json(
            [
                {
                    "number": addressee.number,
                    "name": addressee.name,
                    "channel": addressee.channel,
                    "email": addressee.email,
                }
                for addressee in recipients
            ]
        )
    elif recipients and arguments.dry_run:
        echo_table(
            (_("No."), _("Name"), _("Has signed")),
            [(addressee.number, addressee.name, addressee.detail) for addressee in recipients],
        )
    else:
        echo(message)


def print_charter_document(context: CommandContext, arguments: Any) -> None:
    """Write a charter's signatory poster, signing forms or certificates as a PDF."""
    app = context.app
    charter = _find_charter(context, arguments.text)
    documents = _get_documents(app)
    target = check_document_path(arguments.target, ending=".pdf")
    if arguments.action == "wall":
        documents.write_poster(charter.id, target)
    else:
        write = documents.write_signing_forms if arguments.action == "sheet" else documents.write_certificates
        write(charter.id, target, [find_member_id(app, number) for number in arguments.members])
    echo_saved(target, as_json=arguments.json)


def export_signatories(context: CommandContext, arguments: Any) -> None:
    """Export a charter's signatories for the web site, as HTML, JSON or a table."""
    target = check_document_path(arguments.target)
    _get_documents(context.app).export_for_website(_find_charter(context, arguments.text).id, target)
    echo_saved(target, as_json=arguments.json)


# The services are imported on first use, so that the help of the commands does not load the database.


def _get_charters(app: Application) -> ChartersService:
    from secretariat.features.charters.service import ChartersService

    return app.service(ChartersService)


def _get_documents(app: Application) -> CharterDocumentsService:
    from secretariat.features.charters.letters import CharterDocumentsService

    return app.service(CharterDocumentsService)
