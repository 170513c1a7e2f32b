"""Define the ``features`` and ``users`` commands."""

from __future__ import annotations

from argparse import Namespace
from dataclasses import replace

from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_json, echo_table
from secretariat.core.i18n import _
from secretariat.core.registry import get_features, list_optional_features
from secretariat.core.roles import Role
from secretariat.hookspecs.cli import Subparsers


def add_commands(commands: Subparsers) -> None:
    """Register the commands that switch the optional features, and those that manage the users."""
    _add_features_commands(commands)
    _add_users_commands(commands)


def _add_features_commands(commands: Subparsers) -> None:
    features = add_command_group(commands, "features", _("list the optional features, switch one on or off"))
    add_command(features, "list", list_features, _("list the optional features and their state"), has_json=True)

    names = [feature.name for feature in list_optional_features()]
    for action, help_text in (("on", _("switch a feature on")), ("off", _("switch a feature off; its data is kept"))):
        parser = add_command(features, action, switch_feature, help_text)
        parser.add_argument("name", choices=names, metavar=_("NAME"), help=", ".join(names))


def _add_users_commands(commands: Subparsers) -> None:
    users = add_command_group(commands, "users", _("manage users and their roles"))
    add_command(users, "list", list_users, _("list the users"), has_json=True)

    for action, help_text in (
        ("add", _("add a user; the first one adds you too, with the role full")),
        ("set", _("change a user’s role")),
    ):
        parser = add_command(users, action, save_user, help_text)
        parser.add_argument("name", metavar=_("NAME"))
        parser.add_argument("role", choices=[role.value for role in Role])

    for action, run, help_text in (
        ("remove", remove_user, _("remove a user")),
        ("use", choose_user, _("say who works at this computer")),
    ):
        parser = add_command(users, action, run, help_text)
        parser.add_argument("name", metavar=_("NAME"))


def list_users(context: CommandContext, arguments: Namespace) -> None:
    users = context.app.users.list_users()
    you = context.app.users.current
    if arguments.json:
        echo_json(
            [{"name": user.name, "role": user.role, "login": user.login, "is_you": user == you} for user in users]
        )
        return

    echo_table(
        (_("Name"), _("Role"), ""),
        [(user.name, _(user.role.label), _("you") if user == you else "") for user in users],
    )


def save_user(context: CommandContext, arguments: Namespace) -> None:
    """Add a user or change a role, and print the result."""
    from secretariat.features.association.user_accounts import SaveUserAccount

    command = SaveUserAccount(name=arguments.name, role=Role(arguments.role))
    if arguments.action == "set":
        user = context.app.users.find(arguments.name)
        command = replace(command, id=user.id, version=user.version, name=user.name, login=user.login)
    context.app.users.save(command)
    echo(_("{name} has the role “{role}”.", name=command.name, role=_(command.role.label)))


def remove_user(context: CommandContext, arguments: Namespace) -> None:
    user = context.app.users.find(arguments.name)
    context.app.users.remove(user.id)
    echo(_("User removed: {name}", name=user.name))


def choose_user(context: CommandContext, arguments: Namespace) -> None:
    context.app.users.identify(arguments.name)
    echo(_("You are {name}", name=context.app.store.actor))


def list_features(context: CommandContext, arguments: Namespace) -> None:
    """Print each optional feature with its state."""
    enabled = context.app.enabled_features
    features = list_optional_features()
    if arguments.json:
        echo_json(
            [
                {"name": feature.name, "title": _(feature.title), "enabled": feature.name in enabled}
                for feature in features
            ]
        )
        return

    echo_table(
        (_("Name"), _("Feature"), _("Switched on")),
        [(feature.name, _(feature.title), _("yes") if feature.name in enabled else _("no")) for feature in features],
    )


def switch_feature(context: CommandContext, arguments: Namespace) -> None:
    """Switch a feature on or off, and print its new state."""
    is_enabled = arguments.action == "on"
    feature = get_features()[arguments.name]
    context.app.association.set_feature_enabled(feature.name, is_enabled)
    title = _(feature.title)
    if is_enabled:
        echo(_("Feature “{title}” switched on", title=title))
    else:
        echo(_("Feature “{title}” switched off", title=title))
