"""Handle saved lists and filter criteria for ``members list`` and ``members lists``."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext
from secretariat.cli.console import echo_json, echo_table
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_number
from secretariat.core.text_normalization import normalize

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.member_directory.member_filter_evaluation import MemberPredicate


def list_saved_lists(context: CommandContext, arguments: Any) -> None:
    """Print the saved member lists with their sizes and criteria."""
    from secretariat.features.member_directory.member_filter_evaluation import (
        build_filter_fields,
        build_list_predicate,
        load_date_fields,
    )

    app = context.app
    rows, fields, today = (
        app.overview.rows(),
        build_filter_fields(app.members.extra_fields(), load_date_fields(app)),
        app.today,
    )
    summaries = [
        (
            name,
            sum(map(build_list_predicate(criteria, fields, today), rows)),
            [" ".join(criterion).strip() for criterion in criteria],
        )
        for name, criteria in ((saved_list.name, saved_list.criteria) for saved_list in app.members.saved_lists())
    ]
    if arguments.json:
        echo_json([{"name": name, "count": count, "criteria": criteria} for name, count, criteria in summaries])
    else:
        lines = ((name, format_number(count), ", ".join(criteria)) for name, count, criteria in summaries)
        echo_table((_("Name"), _("Members"), _("Criteria")), lines)


def parse_member_filter(app: Application, arguments: Any) -> MemberPredicate | None:
    """Build a member predicate from ``--list`` and ``--where``; with ``--save``, also save the criteria.

    Returns None if none of these options is given.
    """
    if not (arguments.saved or arguments.where or arguments.save is not None):
        return None
    from secretariat.features.member_directory.member_filter_evaluation import (
        FORMER,
        GROUP,
        SEARCH,
        build_filter_fields,
        build_list_predicate,
        load_date_fields,
        parse_criterion,
    )
    from secretariat.features.members.commands import SaveList
    from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator

    fields, today = build_filter_fields(app.members.extra_fields(), load_date_fields(app)), app.today
    saved = next(
        (
            saved_list
            for saved_list in app.members.saved_lists()
            if normalize(saved_list.name) == normalize(arguments.saved)
        ),
        None,
    )
    if arguments.saved and saved is None:
        raise NotFoundError(N_("No list is called “{name}”: “members lists” names them."), name=arguments.saved)
    criteria = [*(saved.criteria if saved else ())]
    for expression in arguments.where:
        key = max(
            (field_key for field_key in fields if f"{expression} ".startswith(f"{field_key} ")), key=len, default=""
        )
        operator, _space, text = expression.removeprefix(key).strip().partition(" ")
        if not key or operator not in fields[key].field_type.value:
            choices = ", ".join(fields[key].field_type.value if key else fields)
            raise UserError(
                N_("“{text}” is not to be chosen here. There is: {choices}."), text=operator, choices=choices
            )
        criteria.append(parse_criterion(fields[key], CriterionOperator(operator), text, today))
    criteria += [Criterion(GROUP, CriterionOperator.IS, FORMER)] * arguments.former
    if arguments.save is not None:
        search_criteria = [Criterion(SEARCH, CriterionOperator.CONTAINS, arguments.search)] * bool(arguments.search)
        app.members.save_list(SaveList(name=arguments.save, criteria=(*criteria, *search_criteria)))
    return build_list_predicate(criteria, fields, today)
