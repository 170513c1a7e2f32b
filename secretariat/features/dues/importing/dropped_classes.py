"""Ask, as the form of an enrolment does, what is owed for the classes that an imported list no longer gives a member.

See docs/design/money.md#stopping-a-class.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from secretariat.core.i18n import _, ngettext, screen_language
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.questions import ChoiceQuestion, ask_choices
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.service.change_approval import accept_changes
from secretariat.features.dues.service.class_changes import ClassChanges
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.queries.dues_options import load_activity_names

_MAX_NAMES = 3
_ANSWERS = (LoweringChoice.NOTHING, LoweringChoice.WEEKS, None)  # None stands for a mistake


def settle_dropped_classes(unit: WriteUnit, stored: Repricing, dues: Sequence[Sequence[Enrollee]]) -> None:
    """Give the members of some dues what a list says, once the user has said how the classes that they lose end.

    If nobody can be asked, the enrolments stay as they are.
    """
    names = load_activity_names(unit.session)
    groups: dict[str, list[Enrollee]] = defaultdict(list)  # by the classes that they lose
    for members in dues:
        lost_ids = {id_ for one in members for id_ in stored.members[one.party_id].activities.keys() - one.activities}
        if lost_ids:
            groups[format_list([name for id_, name in names.items() if id_ in lost_ids])] += members
    if not groups:
        return

    year = stored.terms.year
    choices = ask_choices(_build_question(unit, year, groups)) or (None,) * len(groups)
    by_answer: dict[LoweringChoice | None, list[Enrollee]] = defaultdict(list)
    for (classes, members), rank in zip(groups.items(), choices, strict=True):
        if rank is not None:
            by_answer[_ANSWERS[rank]] += members
            continue
        notice = _(
            "{activities}: the enrolments of {names} stay as they are.", activities=classes, names=_name(members)
        )
        unit.notices.append(notice)

    for answer, members in by_answer.items():
        _plan(unit, year, members, answer).apply(accept_changes)


def _name(members: Sequence[Enrollee]) -> str:
    if len(members) > _MAX_NAMES:
        return ngettext("{count} member", "{count} members", len(members))
    return format_list([member.name for member in members])


def _plan(unit: WriteUnit, year: int, members: Sequence[Enrollee], answer: LoweringChoice | None) -> Repricing:
    """Edit enrollees, without saving. The classes that they lose stop today or, without an answer, are erased."""
    today = load_today(unit)
    party_ids = [member.party_id for member in members]
    if answer is None:
        repricing = Repricing(unit, year, party_ids, on=load_season(unit.session, year).starts_on, is_mistake=True)
        for member in members:
            repricing.edit(member)
        return repricing

    repricing = Repricing(unit, year, party_ids, on=today)
    changes = ClassChanges(unit, repricing, today)
    for member in members:
        repricing.edit(changes.set_aside(member))
    changes.apply({question.activity_id: answer for question in changes.list_questions({})})
    return repricing


@screen_language()
def _build_question(unit: WriteUnit, year: int, groups: Mapping[str, Sequence[Enrollee]]) -> ChoiceQuestion:
    currency = load_currency(unit.session)
    everybody = [member for members in groups.values() for member in members]
    outcomes = [_plan(unit, year, everybody, answer).list_changes() for answer in _ANSWERS]
    labels = (_("Stopped today, nothing deducted"), _("Stopped today, by weeks"), _("Entry mistake"))

    fields = []
    for classes, members in groups.items():
        options = []
        for text, outcome in zip(labels, outcomes, strict=True):
            own = [change for change in outcome if any(one.party_id in change.party_ids for one in members)]
            option = _(
                "{name}: {after} instead of {before}",
                name=text,
                after=format_money(sum((change.after for change in own), ZERO), currency),
                before=format_money(sum((change.before for change in own), ZERO), currency),
            )
            options.append(option)
        fields.append((f"{classes} ({_name(members)})", tuple(options)))

    return ChoiceQuestion(
        title=_("Activities that are no longer on the list"),
        text=_("Choose what is owed. For another date or sum, leave the enrolment, then change it on the record."),
        fields=tuple(fields),
        no_choice=_("Leave the enrolment as it is"),
    )
