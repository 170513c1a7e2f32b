"""Define the ``features`` command, which lists the optional features and switches them on or off."""

from __future__ import annotations

from typing import Any

from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_json, echo_table
from secretariat.core.i18n import _
from secretariat.core.registry import get_features, list_optional_features


def add_commands(commands: Any) -> None:
    """Register ``features list``, ``features on`` and ``features off``."""
    features = add_command_group(commands, "features", _("list the optional features, switch one on or off"))
    add_command(features, "list", list_features, _("the optional features, and which are on"), has_json=True)
    names = [feature.name for feature in list_optional_features()]
    for action, help_text in (("on", _("switch a feature on")), ("off", _("switch a feature off; its data is kept"))):
        parser = add_command(features, action, switch_feature, help_text)
        parser.add_argument("name", choices=names, metavar=_("NAME"), help=", ".join(names))


def list_features(context: CommandContext, arguments: Any) -> None:
    """Print each optional feature with its state."""
    enabled, features = context.app.enabled_features, list_optional_features()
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


def switch_feature(context: CommandContext, arguments: Any) -> None:
    """Switch a feature on or off, and print its new state."""
    is_enabled = arguments.action == "on"
    context.app.association.set_feature_enabled(arguments.name, is_enabled)
    title = _(get_features()[arguments.name].title)
    echo(
        _("Feature “{title}” switched on", title=title)
        if is_enabled
        else _("Feature “{title}” switched off", title=title)
    )
