"""Leave the classes that were stopped out of a new season, as « Nouvelle saison » does."""

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager, nullcontext

from secretariat.cli.console import echo_error
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.questions import answering_choices
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.rows.campaigns import SeasonDraft
from secretariat.features.dues.rules.rates import PricedActivity


@contextmanager
def leaving_out_stopped(
    season: SeasonDraft, activities: Sequence[PricedActivity], named_keys: Collection[str] = ()
) -> Iterator[tuple[PricedActivity, ...]]:
    """Yield the activities to save, then report the stopped classes that were left out.

    Those whose normalised name is in ``named_keys`` stay.
    """
    left_out = {
        activity.name: season.stop_days[activity.activity_id or 0]
        for activity in activities
        if activity.activity_id in season.stop_days and normalize(activity.name) not in named_keys
    }
    # A script cannot say what replaces a class on a record, so nothing does.
    with answering_choices(lambda question: (None,) * len(question.fields)) if left_out else nullcontext():
        yield tuple(activity for activity in activities if activity.name not in left_out)

    for name, day in left_out.items():
        echo_error(
            _(
                "“{name}” was stopped on {date}, so it is not offered in {year}. To offer it, use “dues activities”.",
                name=name,
                date=format_short_date(day),
                year=season.period.label,
            )
        )
