"""Run the commands that create an association: ``demo`` and ``new``."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace
from functools import partial
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.arguments import check_output_path
from secretariat.cli.command_context import CommandContext
from secretariat.cli.console import ConsoleProgress, echo
from secretariat.core.clock import SystemClock
from secretariat.core.errors import UserError
from secretariat.core.file_names import find_unused_path
from secretariat.core.i18n import N_, _
from secretariat.core.member_kind import MemberKind

if TYPE_CHECKING:
    from secretariat.features.dues.rules.rates import Rate


def create_demo(context: CommandContext, arguments: Namespace) -> None:
    """Have the window build a demonstration association and open it.

    Without a screen, build it here and write sample membership cards and convocations beside the file.

    Raises ``UserError`` if the number of members does not suit the profile, or if the file holds a real association
    or, without ``--keep`` or ``--yes``, somebody's work.
    """
    from secretariat.shell.demo.build import (
        build_demo,
        check_demo_member_count,
        has_user_worked_in,
        is_demo_reusable,
        remove_old_demo,
    )

    check_demo_member_count(arguments.profile, arguments.members)
    file = check_output_path(arguments.file)
    is_used = has_user_worked_in(file)
    is_reused = arguments.keep and (is_used or is_demo_reusable(file, SystemClock().today("Europe/Paris")))
    if is_used and not (is_reused or context.consents):
        message = N_(
            "Somebody has worked in “{name}”. Add --keep to open it, or start with “secretariat --yes” to replace it."
        )
        raise UserError(message, name=file.name)

    has_window = not arguments.no_window and context.has_screen()
    fill = partial(build_demo, profile=arguments.profile, members=arguments.members)

    if is_reused:
        echo(_("The demonstration association already exists: {file}", file=file))
    else:
        remove_old_demo(file)
        if has_window:
            context.fill_target = fill
        else:
            fill(context.create(str(file)), ConsoleProgress())
            echo(_("Demonstration association created: {file}", file=file))

    if has_window:
        context.open_target = str(file)
    if not has_window and not arguments.no_window:
        _write_sample_documents(context, file, is_reused=is_reused)


def _write_sample_documents(context: CommandContext, file: Path, *, is_reused: bool) -> None:
    """Write the demonstration's membership cards and convocations beside its file, unless a reused one has them.

    The settings remember what was written, so that no other file is ever replaced.
    """
    written = context.settings.ui.setdefault("demonstration_documents", {})
    digests = written.get(str(file.resolve()), ())
    cards = _choose_sample_path(file.with_name("cartes.pdf"), digests)
    letters = _choose_sample_path(file.with_name("convocations.pdf"), digests)
    if not (is_reused and cards.exists() and letters.exists()):
        from secretariat.features.meetings.convocation_printing import print_convocations

        context.target = str(file)
        app = context.app
        app.print_cards(cards, progress=ConsoleProgress())
        print_convocations(app, app.meetings.next_assembly_reference(), letters, progress=ConsoleProgress())
        written[str(file.resolve())] = [_hash_file(cards), _hash_file(letters)]
        context.settings.save()

    echo(
        _(
            "No display is available. The membership cards ({cards}) and the convocations ({letters}) were saved in "
            "the same folder.",
            cards=cards.name,
            letters=letters.name,
        )
    )


def _choose_sample_path(wanted: Path, digests: Collection[str]) -> Path:
    """Return the earlier sample of this name or of a numbered variant, if it is unchanged, or else an unused path."""
    for file in (wanted, *wanted.parent.glob(f"{wanted.stem} (*).pdf")):
        with suppress(OSError):
            if _hash_file(file) in digests:
                return file
    return find_unused_path(wanted)


def _hash_file(file: Path) -> str:
    return sha256(file.read_bytes()).hexdigest()


def create_association(context: CommandContext, arguments: Namespace) -> None:
    """Create the database of a new association. No file is left if that fails.

    Raises ``UserError`` if a price or the family discount cannot be parsed.
    """
    from secretariat.application.initial_setup import InitialSetup, get_default_start_month
    from secretariat.core.money import get_currency
    from secretariat.features.association.rules import Territory
    from secretariat.features.dues.rules.family_discount import parse_family_discount
    from secretariat.features.dues.rules.rates import parse_activity
    from secretariat.features.dues.text.enrolment_phrases import format_family_rule

    kind = MemberKind(arguments.members)
    setup = InitialSetup.from_answers(
        arguments.name,
        kind,
        arguments.year_starts or get_default_start_month(kind),
        Territory.CALEDONIE if arguments.currency == "XPF" else Territory.METROPOLE,
        tuple(_parse_rate(text, arguments.currency) for text in arguments.rate),
        arguments.accounts_start,
    )
    rule = parse_family_discount(arguments.family_discount or "0", get_currency(arguments.currency))
    currency = get_currency(arguments.currency)
    classes = [parse_activity(text, currency) for text in arguments.activity]
    supplements = [replace(parse_activity(text, currency), is_supplement=True) for text in arguments.supplement]
    setup = replace(setup, family_discount=rule, activities=(*classes, *supplements))

    file = check_output_path(arguments.file) if "://" not in arguments.file else arguments.file
    app = context.create(str(file))
    try:
        setup.perform(app)
    except BaseException:
        if isinstance(file, Path):
            app.close_without_backup()
            file.unlink(missing_ok=True)
        raise

    echo(_("Association “{name}” created: {file}", name=arguments.name, file=file))
    if rule is not None:
        echo(_("{name}: {value}", name=_("Family discount"), value=format_family_rule(rule, arguments.currency)))


def _parse_rate(text: str, currency_code: str) -> Rate:
    """Parse ``Normal=40`` or ``Couple=65/household``. Raises ``UserError``."""
    from secretariat.core.money import get_currency, parse_amount
    from secretariat.features.dues.rules.rates import Rate

    name, separator, price = text.rpartition("=")
    amount, _slash, payer = price.partition("/")
    payer = payer.strip().casefold()
    if not separator or not name.strip() or payer not in ("", "person", "personne", "household", "foyer"):
        raise UserError(N_("“{text}” is not a rate. Write for example Normal=40 or Couple=65/household."), text=text)

    try:
        value = parse_amount(amount, get_currency(currency_code))
    except UserError as error:
        raise UserError(N_("Rate “{name}”: {reason}"), name=name, reason=str(error)) from error
    return Rate(name=" ".join(name.split()), amount=value, is_per_household=payer in ("household", "foyer"))
