"""Write the one-page note that tells the user's successor how to start and where the association stands."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from io import BytesIO
from typing import TYPE_CHECKING
from urllib.parse import unquote, urlsplit

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_money, format_short_date, join_details
from secretariat.features.association.queries import load_currency
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.queries.officers import load_officers
from secretariat.features.committees.rules import GOVERNING_KINDS, MandateFunction
from secretariat.features.dashboard.todos import sort_todos
from secretariat.features.dues.rows.season_list import SeasonList
from secretariat.features.ledger.queries.allocations import load_held_amounts
from secretariat.features.ledger.queries.receivables import load_unsettled_rows
from secretariat.features.ledger.rules.kinds import ZERO, ReceivableKind
from secretariat.features.meetings.dashboard import iter_minutes_todos
from secretariat.features.meetings.planning.rules.deadlines import DeadlineStatus, PlanningStep
from secretariat.features.members.queries.members import count_active_members
from secretariat.features.tasks.queries import load_tasks
from secretariat.features.tasks.rows import TaskRow
from secretariat.hookspecs.dashboard import TODO_ITEMS
from secretariat.pdf.sectioned_summary import SectionedSummaryContent, SummarySection, write_summary
from secretariat.pdf.table_layout import PdfColumn

if TYPE_CHECKING:
    from secretariat.application import Application

_MAX_LINES = 8  # of one subject
_MAX_LINE_LENGTH = 105


def render_handover_note(app: Application, file_name: str, message: str, successor: str, *, has_copy: bool) -> bytes:
    """Return the note as a PDF, with lists shortened until it fits on one page.

    ``has_copy`` says whether a copy named ``file_name`` comes with the note. Raises ``UserError`` if ``message`` leaves
    no room for the lists.
    """
    today = app.today
    letterhead = app.association.letterhead()
    prepared = join_details(format_date(today), app.store.person)
    steps = _number_steps(_iter_opening_steps(app, file_name, successor, has_copy=has_copy))
    instructions = (
        SummarySection(title=_("A message for you"), prose=(message.strip(),) if message.strip() else ()),
        SummarySection(title=_("To get started"), prose=("\n".join(steps),)),
    )

    left_behind = SummarySection(title=_("Not included in the file"), texts=tuple(_iter_left_behind(app)))
    subjects = [(title, lines) for title, lines in _iter_subjects(app, today) if lines]
    columns = (
        PdfColumn(title=pgettext("notes", "Topic")),
        PdfColumn(title=_("As of {date}", date=format_short_date(today)), width=4.6),
    )

    for line_count in range(_MAX_LINES, 0, -1):
        rows = [(title, _shorten(lines, line_count)) for title, lines in subjects]
        situation = SummarySection(title=_("State of the association"), columns=columns, rows=rows)
        parts = (*instructions, situation, left_behind)
        pdf = BytesIO()
        note = SectionedSummaryContent(letterhead=letterhead, title=_("Handover note"), notes=(prepared,), parts=parts)
        if write_summary(pdf, note) == 1:
            return pdf.getvalue()
    raise UserError(N_("Your message is too long for a one-page note. Shorten it."))


def _number_steps(steps: Iterator[str]) -> list[str]:
    return [f"{number}. {step}" for number, step in enumerate(steps, start=1)]


def _shorten(lines: Sequence[str], count: int) -> str:
    """Join ``count`` lines, then the number of the others; a single other line is shown instead."""
    kept = [line if len(line) <= _MAX_LINE_LENGTH else f"{line[:_MAX_LINE_LENGTH]}…" for line in lines[: count + 1]]
    if len(lines) > len(kept):
        kept[-1] = ngettext("and {count} more", "and {count} more", len(lines) - count)
    return "\n".join(kept)


def _iter_opening_steps(app: Application, file_name: str, successor: str, *, has_copy: bool) -> Iterator[str]:
    store = app.store
    yield _("Install Secrétariat on your computer.")

    if store.is_server:
        address = urlsplit(store.target)
        yield _(
            "Ask the administrator for a login, then choose File › Connect to a server (server {server}, database"
            " {database}).",
            server=_strip_login(address.netloc) or "localhost",
            database=unquote(address.path.lstrip("/")),
        )
    elif app.shared_folder is not None:
        shared_file = app.shared_folder.shared_file
        yield _(
            "Ask for access to the shared folder “{folder}”, then open “{name}” in it with File › Open.",
            folder=shared_file.parent.name or shared_file.parent,
            name=shared_file.name,
        )
    else:
        yield _("Copy “{name}” to your Documents folder, then open it there with File › Open.", name=file_name)

    if store.key is not None:
        yield _("The file is protected. Type the key of the recovery sheet, which must be handed to you separately.")
    if successor:
        yield _("When asked “Who are you?”, choose “{name}”. You have the role “Everything”.", name=successor)
    if store.key is not None:
        yield _("Then make a new key with File › Protect with a password, and keep the new sheet safe.")
    if not has_copy:
        yield _("No file comes with this note: everybody works in the same shared association.")


def _strip_login(netloc: str) -> str:
    _login, _at_sign, host = netloc.rpartition("@")
    return host


def _iter_left_behind(app: Application) -> Iterator[str]:
    yield _("The e-mail accounts and their passwords. Enter yours in Settings.")
    yield _("The second backup location. Choose yours in Settings › Backups.")
    if backups := app.backups():
        folder = backups[0].path.parent
        yield _("The earlier backups. They stay on the former computer, in {folder}", folder=folder)
    status = app.backup_manager.status()
    if status is not None and status.mirror is not None:
        yield _("They were also copied to {folder}", folder=status.mirror)


def _iter_subjects(app: Application, today: date) -> Iterator[tuple[str, list[str]]]:
    """Yield the title and the lines of each row of the note's table."""
    with app.store.read() as unit:
        tasks = load_tasks(unit.session)

    period = app.association.period()
    season = app.dues.season_list(period.year)
    season_title = _("Season {year}") if period.starts_on.month != 1 else _("Year {year}")
    yield season_title.format(year=period.label), list(_iter_member_counts(app, season))
    yield _("Officers"), list(_iter_officers(app, today))
    yield _("Amounts owed"), list(_iter_amounts(app, today, season.totals.credit))
    yield _("Next meetings"), list(_iter_meetings(app))

    minutes = list(iter_minutes_todos(app.meetings.meetings(), today))
    yield _("Minutes to finish"), [join_details(item.title, item.detail) for item in minutes]

    now = app.clock.now().astimezone(app.zone)
    todos = sort_todos(item for load in TODO_ITEMS.enabled(app.enabled_features) for item in load(app, now))
    yield _("To do"), [join_details(item.title, item.when) for item in todos if item not in minutes]
    yield _("Open tasks"), [_format_task(task) for task in tasks]


def _iter_member_counts(app: Application, season: SeasonList) -> Iterator[str]:
    if renewal_count := season.totals.expected.count:
        yield ngettext("{count} member enrolled", "{count} members enrolled", season.counts.enrolled)
        yield ngettext("{count} member to renew", "{count} members to renew", renewal_count)
        return

    with app.store.read() as unit:
        member_count = count_active_members(unit.session, season.on)
    yield ngettext("{count} member", "{count} members", member_count)


def _format_task(task: TaskRow) -> str:
    first_line, _newline, _rest = task.text.partition("\n")
    return join_details(format_short_date(task.due_on) if task.due_on else "", first_line, task.party)


def _iter_officers(app: Application, today: date) -> Iterator[str]:
    with app.store.read() as unit:
        officers = load_officers(unit.session, today)
        mandates = load_mandate_rows(unit.session, today)

    # An office may be listed in the board and in the bureau: keep the mandate that ends first.
    offices = {}
    for mandate in sorted(mandates, key=lambda mandate: mandate.last_on or date.max, reverse=True):
        is_office = mandate.committee_kind in GOVERNING_KINDS and mandate.function is not MandateFunction.MEMBER
        if is_office and mandate.is_sitting:
            offices[mandate.person_id, mandate.title] = mandate

    for officer in officers:
        for title in officer.functions:
            if office := offices.get((officer.person_id, title)):
                end = _("until {date}", date=format_short_date(office.last_on)) if office.last_on else ""
                if office.is_overdue:
                    end = _("in office until the next election")
                yield join_details(office.person, title, end)


def _iter_amounts(app: Application, today: date, advances: Decimal) -> Iterator[str]:
    with app.store.read() as unit:
        rows = load_unsettled_rows(unit.session, today)
        currency = load_currency(unit.session)
        held = load_held_amounts(unit.session)

    # As on the dashboard, a cheque that was handed in is no longer owed.
    owed = [(row.kind, row.balance - held.get(row.id, ZERO)) for row in rows if row.balance > held.get(row.id, ZERO)]
    for sentence, balances in (
        (_("{amount} of dues to receive"), [amount for kind, amount in owed if kind is ReceivableKind.DUE]),
        (_("{amount} of other sums to receive"), [amount for kind, amount in owed if kind is not ReceivableKind.DUE]),
        (_("{amount} in cheques to deposit later"), list(held.values())),
        (_("{amount} of members’ advances"), [advances] if advances else []),
        (_("{amount} that the association has to pay"), [-row.balance for row in rows if row.balance < 0]),
    ):
        if balances:
            yield sentence.format(amount=format_money(sum(balances, ZERO), currency))


def _iter_meetings(app: Application) -> Iterator[str]:
    for plan in app.planning.plans():
        details = [format_short_date(plan.held_on), plan.title]
        for deadline in plan.deadlines:
            is_convening = deadline.step is PlanningStep.SENDING and not deadline.is_advisory
            if is_convening and deadline.status is not DeadlineStatus.DONE:
                details.append(_("convene by {date}", date=format_short_date(deadline.on)))
        yield join_details(*details)
