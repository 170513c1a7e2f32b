"""Commands on charters and manifestos: pledges, show, add, version, sign, withdraw, ask, and their papers."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.base.text import fold
from secretariat.cli.console import say, say_json, say_saved, say_table
from secretariat.cli.context import CommandContext, command, document
from secretariat.cli.dues import member_numbered
from secretariat.cli.letters import send_letters
from secretariat.members.rules import Channel
from secretariat.pledges.rules import Commitment, Means, PledgeKind, name_key

if TYPE_CHECKING:
    from secretariat.pledges.rows import PledgeRow, PledgeSheet, SignatoryLine


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    listing = command(
        commands, "pledges", list_pledges, _("charters and manifestos, and who signed them"), has_json=True
    )
    below = listing.add_subparsers(dest="action")

    def of_text(name: str, run: Any, words: str) -> Any:
        made = command(below, name, run, words, has_json=True)
        made.add_argument("text", metavar=_("TITLE"), help=_("words of its title, or its number in the list"))
        return made

    adding = command(below, "add", add, _("add a text"), has_json=True)
    adding.add_argument("title", metavar=_("TITLE"))
    adding.add_argument("--kind", choices=[*map(str, PledgeKind)], default=PledgeKind.CHARTER)
    adding.add_argument("--open", action="store_true", help=_("open to all"))
    changing = of_text("version", change, _("record its next version, which all sign again"))
    changing.add_argument("--correction", action="store_true", help=_("only correct it: the signatures hold"))
    for each in (adding, changing):
        each.add_argument("file", type=Path, metavar="FILE.txt")
        each.add_argument("--adopted-by", default="", metavar="NAME")
    showing = of_text("show", show, _("who signed which version"))
    showing.add_argument("--to-ask", action="store_true", help=_("only those who are to be asked"))
    signing = of_text("sign", sign, _("record signatures: of members by their numbers, or of somebody else"))
    signing.add_argument("members", nargs="*", metavar="NUMBER")
    for option in ("--name", "--email", "--signer", "--capacity"):
        signing.add_argument(option, default="", metavar="TEXT")
    signing.add_argument("--means", choices=[*map(str, Means)], default=Means.PAPER)
    signing.add_argument("--publish", action="store_true", help=_("The name may be published"))
    signing.add_argument("--person", action="store_true", help=_("A person, in his own name"))
    signing.add_argument("--consent", action="store_true", help=_("The person gave express consent"))
    leaving = of_text("withdraw", withdraw, _("note that a member, or somebody of that name, took a signature back"))
    leaving.add_argument("who", metavar="NUMBER")
    for each in (adding, changing, showing, signing, leaving):
        each.add_argument("--on", default="", metavar=_("DATE"))
    asking = of_text("ask", ask, _("give the request to sign to the outbox"))
    asking.add_argument("target", metavar="TARGET.pdf", nargs="?", default="", help=_("print those that go by post"))
    asking.add_argument("--dry-run", action="store_true", help=_("only tell to whom"))
    for name, words in (
        ("wall", _("List to put up")),
        ("sheet", _("Text to sign")),
        ("certificate", _("Certificate of signature")),
    ):
        printing = of_text(name, print_paper, words)
        printing.add_argument("target", metavar="TARGET.pdf")
        if name != "wall":
            printing.add_argument("members", nargs="*", metavar="NUMBER")
    of_text("export", export, _("the signatories for the web site: .html, .json or a table")).add_argument(
        "target", metavar="TARGET"
    )


def _text(context: CommandContext, typed: str) -> PledgeRow:
    texts = context.app.pledges.pledges()
    found = [each for each in texts if typed == str(each.id) or fold(typed) == fold(each.title)]
    found = found or [each for each in texts if fold(typed) in fold(each.title)]
    if len(found) != 1:
        raise NotFound(N_("“{text}” names no text, or several: “pledges” lists them with their numbers."), text=typed)
    return found[0]


def _day(context: CommandContext, arguments: Any) -> date:
    return parse_date(arguments.on, Tense.PAST, context.app.today) if arguments.on else context.app.today


def _counts(sheet: PledgeSheet) -> dict[str, Any]:
    text = sheet.pledge
    return {
        "id": text.id,
        "title": text.title,
        "kind": text.kind,
        "version": text.edition.number,
        "dated_on": text.edition.dated_on,
        "members": sheet.members(),
        "signatories": len(sheet.signatories),
        **{str(each): sheet.members((each,)) for each in Commitment},
        "to_ask": len(sheet.to_ask),
    }


def _told(line: SignatoryLine) -> dict[str, Any]:
    signatures = [
        {
            "version": each.number,
            "signed_on": each.signed_on,
            "signer": each.signer,
            "capacity": each.capacity,
            "means": each.means,
            "is_public": each.is_public,
            "withdrawn_on": each.withdrawn_on,
        }
        for each in line.signatures
    ]
    return {
        "number": line.number,
        "name": line.name,
        "is_member": line.is_member,
        "state": line.commitment,
        "asked_on": line.asked_on,
        "signatures": signatures,
    }


def list_pledges(context: CommandContext, arguments: Any) -> None:
    """``pledges``."""
    from secretariat.pledges.phrases import tally

    sheets = [context.app.pledges.sheet(each.id) for each in context.app.pledges.pledges()]
    if arguments.json:
        say_json([_counts(each) for each in sheets])
    elif not sheets:
        say(_("No charter or manifesto yet"))
    else:
        rows = [
            (each.pledge.id, each.pledge.title, each.pledge.edition.number, tally(each), len(each.to_ask))
            for each in sheets
        ]
        say_table((_("No."), _("Title"), _("Version"), _("Signatories of it"), _("To be asked")), rows)


def show(context: CommandContext, arguments: Any) -> None:
    """``pledges show``."""
    from secretariat.pledges.phrases import edition_words, signer_words, tally

    sheet = context.app.pledges.sheet(_text(context, arguments.text).id, _day(context, arguments))
    lines = sheet.to_ask if arguments.to_ask else sheet.lines
    if arguments.json:
        say_json(_counts(sheet) | {"lines": [_told(each) for each in lines]})
        return
    say(" · ".join((sheet.pledge.title, edition_words(sheet.pledge.edition), tally(sheet))))
    say_table(
        (_("No."), _("Name"), _("State"), _("Version"), _("Signed on"), _("Who signed, and as what")),
        [
            (
                each.number,
                each.name,
                _(each.commitment.label),
                last.number if (last := each.signature) else "",
                short_date(last.signed_on) if last else "",
                signer_words(each),
            )
            for each in lines
        ],
    )


def _read_text(file: Path) -> str:
    from secretariat.store.attachments import read_attached

    try:
        return read_attached(file).decode("utf-8-sig").replace("\r\n", "\n")
    except UnicodeDecodeError as error:
        raise Refusal(N_("“{name}” is no plain text: save it as text in UTF-8."), name=file.name) from error


def _say_done(context: CommandContext, arguments: Any, pledge_id: int) -> None:
    if arguments.json:
        say_json(_counts(context.app.pledges.sheet(pledge_id)))
    else:
        say(context.app.history(limit=1)[0].label)


def add(context: CommandContext, arguments: Any) -> None:
    """``pledges add``."""
    from secretariat.pledges.commands import SavePledge

    _say_done(
        context,
        arguments,
        context.app.pledges.save_pledge(
            SavePledge(
                title=arguments.title,
                kind=arguments.kind,
                is_open=arguments.open,
                text=_read_text(arguments.file),
                dated_on=_day(context, arguments),
                adopted_by=arguments.adopted_by,
            )
        ),
    )


def change(context: CommandContext, arguments: Any) -> None:
    """``pledges version``."""
    from secretariat.pledges.commands import SavePledge

    text = _text(context, arguments.text)
    day = text.edition.dated_on if arguments.correction and not arguments.on else _day(context, arguments)
    _say_done(
        context,
        arguments,
        context.app.pledges.save_pledge(
            SavePledge(
                id=text.id,
                version=text.version,
                title=text.title,
                kind=text.kind,
                is_open=text.is_open,
                dated_on=day,
                text=_read_text(arguments.file),
                is_correction=arguments.correction,
                adopted_by=arguments.adopted_by or (text.edition.adopted_by if arguments.correction else ""),
            )
        ),
    )


def sign(context: CommandContext, arguments: Any) -> None:
    """``pledges sign``: without ``--signer`` each member signs by its representative."""
    from secretariat.pledges.commands import SaveSignature, SignTogether

    app, text = context.app, _text(context, arguments.text)
    ids = tuple(member_numbered(app, each) for each in arguments.members)
    common = {
        "pledge_id": text.id,
        "signed_on": _day(context, arguments),
        "means": arguments.means,
        "is_public": arguments.publish,
        "has_consented": arguments.consent,
    }
    is_told = any((arguments.name, arguments.signer, arguments.capacity))
    if len(ids) + bool(arguments.name) > 1 and is_told:
        raise Refusal(N_("--name, --signer and --capacity are for one signature at a time."))
    if ids and not is_told:
        app.pledges.sign_together(SignTogether(line_ids=ids, **common))
    else:
        party_id = ids[0] if ids else None
        app.pledges.save_signature(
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
    _say_done(context, arguments, text.id)


def withdraw(context: CommandContext, arguments: Any) -> None:
    """``pledges withdraw``."""
    from secretariat.pledges.commands import WithdrawSignature

    app, text = context.app, _text(context, arguments.text)
    lines = app.pledges.sheet(text.id).lines
    ids = [each.id for each in lines if name_key(each.name) == name_key(arguments.who)]
    line_id = ids[0] if len(ids) == 1 else member_numbered(app, arguments.who)
    signed = next((each.signature for each in lines if each.id == line_id), None)
    if signed is None or signed.withdrawn_on is not None:
        raise NotFound(N_("“{name}” has no signature to take back."), name=arguments.who)
    app.pledges.withdraw(WithdrawSignature(id=signed.id, withdrawn_on=_day(context, arguments)))
    _say_done(context, arguments, text.id)


def ask(context: CommandContext, arguments: Any) -> None:
    """``pledges ask``: each by his own way, with the text in his name; nobody twice for one version."""
    app = context.app
    letters = app.pledge_papers.requests(_text(context, arguments.text).id).avoiding(app.outbox.refused_addresses())
    chosen, said = [each for each in letters.addressees if each.aside is None], _("Nobody to ask")
    if chosen and not arguments.dry_run:
        if not arguments.target and any(each.channel is not Channel.EMAIL for each in chosen):
            raise Refusal(N_("Name the PDF to write, or ask with --dry-run who would get a letter."))
        target = document(arguments.target, ending=".pdf") if arguments.target else None
        said = send_letters(app, letters, chosen, [each.key for each in letters.enclosures if each.is_on], target)
    if arguments.json:
        say_json(
            [
                {"number": each.number, "name": each.name, "channel": each.channel, "email": each.email}
                for each in chosen
            ]
        )
    elif chosen and arguments.dry_run:
        say_table((_("No."), _("Name"), _("Has signed")), [(each.number, each.name, each.detail) for each in chosen])
    else:
        say(said)


def print_paper(context: CommandContext, arguments: Any) -> None:
    """``pledges wall``, ``sheet`` and ``certificate``."""
    app, text = context.app, _text(context, arguments.text)
    papers, target = app.pledge_papers, document(arguments.target, ending=".pdf")
    if arguments.action == "wall":
        papers.write_wall(text.id, target)
    else:
        write = papers.write_sheets if arguments.action == "sheet" else papers.write_certificates
        write(text.id, target, [member_numbered(app, each) for each in arguments.members])
    say_saved(target, as_json=arguments.json)


def export(context: CommandContext, arguments: Any) -> None:
    """``pledges export``."""
    target = document(arguments.target)
    context.app.pledge_papers.write_for_site(_text(context, arguments.text).id, target)
    say_saved(target, as_json=arguments.json)
