"""Register what the members tab contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_, _
from secretariat.core.routes import MembersImportRoute, MembersRoute, NewMemberRoute, Route
from secretariat.features.mail.composer_hookspecs import COMPOSER_LETTERS
from secretariat.features.mail.routes import ComposerRoute, WriteToMembersRoute
from secretariat.features.members.routes import CustomFieldsRoute
from secretariat.features.members_tab import FEATURE
from secretariat.features.members_tab.routes import (
    ApplicantsRoute,
    DuplicatesRoute,
    ImportPhotosRoute,
    MessageListedMembersRoute,
    NewSavedListRoute,
    PrintCardsRoute,
    PrintLabelsRoute,
    UnreachableMembersRoute,
)
from secretariat.hookspecs.cli import CLI_COMMANDS, CliCommands, Subparsers
from secretariat.hookspecs.dashboard import (
    FIRST_STEPS,
    KEY_FIGURES,
    TODO_ITEMS,
    FirstStep,
    KeyFigure,
    KeyFigureSource,
    TodoItem,
)
from secretariat.hookspecs.members_tab import MEMBER_RECORD_SECTIONS, MemberRecordSection
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from secretariat.application import Application
    from secretariat.core.workstation_settings import Settings
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page
    from secretariat.ui.widgets.inspector_items import ListEntry


def _add_commands(commands: Subparsers) -> None:
    from secretariat.features.members_tab.cli.members import add_commands

    add_commands(commands)


def _add_journal_command(commands: Subparsers) -> None:
    from secretariat.features.members_tab.cli.journal import add_journal_command

    add_journal_command(commands)


CLI_COMMANDS.add(FEATURE, CliCommands(("members",), _add_commands, Tab.MEMBERS), order=10)
CLI_COMMANDS.add(FEATURE, CliCommands(("notes",), _add_journal_command, Tab.MEMBERS), order=110)  # after those of tasks


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.members_tab.ui.page import MembersPage

    return MembersPage


PAGES.add(
    FEATURE, PageSpec(key="members", tab=Tab.MEMBERS, label=N_("Members"), routes=(MembersRoute,), load=_load_page)
)


@FIRST_STEPS.implement(FEATURE, order=10)
def _load_first_step(app: Application, _settings: Settings) -> FirstStep:
    from secretariat.features.members_tab.queries.member_list import has_listed_members

    return FirstStep(
        key="members",
        icon="people",
        title=_("Add your members"),
        verb=_("Import my list…"),
        route=MembersImportRoute(),
        is_done=app.store.query(has_listed_members),
    )


@COMPOSER_LETTERS.implement(FEATURE)
def _load_letters(app: Application, route: ComposerRoute, added: Mapping[int, str]) -> Correspondence | None:
    if not isinstance(route, WriteToMembersRoute):
        return None
    return app.member_letters.build_letters((*route.party_ids, *added), route.kind, added, route.committee_id)


@PALETTE_COMMANDS.implement(FEATURE, order=10)
def _list_palette_commands() -> list[PaletteCommand]:
    member_steps = N_("Select the member, then click “⋯” on the record")
    return [
        PaletteCommand(
            title=N_("Membership cards"), keywords=N_("card badges print"), icon="card", route=PrintCardsRoute()
        ),
        PaletteCommand(
            title=N_("Photos of the members"),
            keywords=N_("pictures portraits folder"),
            icon="user",
            route=ImportPhotosRoute(),
        ),
        PaletteCommand(
            title=N_("Address labels"),
            keywords=N_("label envelopes mailing post"),
            icon="tag",
            route=PrintLabelsRoute(),
        ),
        PaletteCommand(
            title=N_("Write to the members"),
            keywords=N_("emails mails messages circular"),
            icon="mail",
            route=MessageListedMembersRoute(),
            is_common=True,
        ),
        PaletteCommand(
            title=N_("New member"),
            keywords=N_("add join application membership"),
            icon="plus",
            route=NewMemberRoute(),
            is_common=True,
        ),
        PaletteCommand(
            title=N_("New prospect"),
            keywords=N_("add create caller interested firm"),
            icon="plus",
            route=NewMemberRoute(is_prospect=True),
            needs_organisations=True,
        ),
        PaletteCommand(
            title=N_("Add a contact to a member"),
            keywords=N_("new person employee"),
            needs_organisations=True,
            icon="user",
            route=MembersRoute(),
            instructions=member_steps,
        ),
        PaletteCommand(
            title=N_("A contact changes employer"),
            keywords=N_("change employer company post leaves"),
            needs_organisations=True,
            icon="building",
            route=MembersRoute(),
            instructions=member_steps,
        ),
        PaletteCommand(
            title=N_("Death of a contact"),
            keywords=N_("death deceased died"),
            needs_organisations=True,
            icon="user",
            route=MembersRoute(),
            instructions=member_steps,
        ),
        PaletteCommand(
            title=N_("Change a member’s status"),
            icon="usercheck",
            route=MembersRoute(),
            instructions=member_steps,
            keywords=N_("resignation resigns death deceased dissolution liquidation strike off exclusion suspension"),
        ),
        PaletteCommand(
            title=N_("Add a file to a record"),
            keywords=N_("attach attachment document scan keep"),
            icon="upload",
            route=MembersRoute(),
            instructions=member_steps,
        ),
        PaletteCommand(
            title=N_("Separate two merged records"),
            keywords=N_("separating undo merge"),
            icon="link",
            route=MembersRoute(),
            instructions=N_("Open the member’s history, then click the merge"),
        ),
        PaletteCommand(
            title=N_("Custom fields"),
            keywords=N_("own custom field add column"),
            icon="columns",
            route=CustomFieldsRoute(),
        ),
        PaletteCommand(
            title=N_("Candidates"),
            keywords=N_("admission applications applicants"),
            icon="usercheck",
            route=ApplicantsRoute(),
        ),
        PaletteCommand(
            title=N_("Merge two records"),
            keywords=N_("merging duplicates twins twice"),
            icon="link",
            route=DuplicatesRoute(),
        ),
        PaletteCommand(
            title=N_("New list of members"),
            keywords=N_("lists saved criteria filters selection"),
            icon="filter",
            route=NewSavedListRoute(),
        ),
        PaletteCommand(
            title=N_("List of members"),
            keywords=N_("how many number directory telephone former minors"),
            icon="people",
            route=MembersRoute(),
        ),
        PaletteCommand(
            title=N_("Members without an address or e-mail"),
            keywords=N_("unreachable missing e-mail"),
            icon="alert",
            route=UnreachableMembersRoute(),
        ),
        PaletteCommand(
            title=N_("Edit a member’s contact details"),
            keywords=N_("change address telephone e-mail name moved"),
            icon="edit",
            route=MembersRoute(),
            instructions=N_("Select the member, then press F2"),
        ),
        PaletteCommand(
            title=N_("Archive or delete a member"),
            keywords=N_("remove record former"),
            icon="trash",
            route=MembersRoute(),
            instructions=member_steps,
        ),
    ]


def _load_other_debts(app: Application, party_id: int) -> Sequence[tuple[ListEntry, Route]]:
    from secretariat.features.members_tab.ui.other_debts import load_other_debt_entries

    return load_other_debt_entries(app, party_id)


MEMBER_RECORD_SECTIONS.add(FEATURE, MemberRecordSection(N_("Other amounts owed"), _load_other_debts), order=10)


def _load_members_figure(app: Application, now: datetime) -> KeyFigure:
    from secretariat.features.members_tab.dashboard import load_members_card

    return load_members_card(app, now.date())


def _load_member_todos(app: Application, now: datetime) -> Sequence[TodoItem]:
    return _load_members_figure(app, now).todos


KEY_FIGURES.add(FEATURE, KeyFigureSource("members", _load_members_figure, todo_source=_load_member_todos), order=10)
TODO_ITEMS.add(FEATURE, _load_member_todos, order=60)
