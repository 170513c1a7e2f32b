"""Word the majority that a vote requires."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_fraction
from secretariat.features.association.rules import (
    MajorityBase,
    Statutes,
)
from secretariat.features.meetings.text.meeting_phrases import format_article_suffix

_MAJORITY_BASES: Mapping[MajorityBase, str] = {
    MajorityBase.EXPRESSED: N_("the votes cast"),
    MajorityBase.BALLOTS: N_("the votes cast, blank and null ones included"),
    MajorityBase.VOTERS: N_("all who take part, abstentions included"),
    MajorityBase.PRESENT_AND_REPRESENTED: N_("the members present and represented"),
    MajorityBase.PRESENT: N_("the members present"),
    MajorityBase.ROLL: N_("all members with a vote"),
    MajorityBase.CONSENT: N_("all who take part, if the votes against stay below this share"),
}


def format_majority(statutes: Statutes) -> str:
    """Describe the required majority, e.g. « plus de la moitié des suffrages exprimés » (AG-24)."""
    fraction = statutes.majority if statutes.specifies_majority else None
    return format_majority_share(fraction, statutes.majority_base, is_strict=statutes.majority_is_strict)


def format_majority_share(fraction: Fraction | None, majority_base: MajorityBase, *, is_strict: bool) -> str:
    """Describe a majority from its terms; None is the simple majority."""
    if fraction is None:
        return _("more votes for than against")
    base = _(_MAJORITY_BASES[majority_base])
    if fraction == 1:
        return _("unanimity of {base}", base=base)
    share = N_("more than {fraction}") if is_strict else N_("at least {fraction}")
    return _("{share} of {base}", share=_(share, fraction=format_fraction(fraction)), base=base)


def format_majorities(statutes: Statutes, dissolving: Statutes | None) -> str:
    """Describe the majority of an assembly, preceded by the majority for dissolution if it differs."""
    if dissolving is None or format_majority(dissolving) == format_majority(statutes):
        return format_majority(statutes)
    return _(
        "{own} to dissolve{article}, and {usual} for other decisions",
        own=format_majority(dissolving),
        usual=format_majority(statutes),
        article=format_article_suffix(dissolving.articles.get("majority")),
    )
