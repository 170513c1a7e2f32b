"""The association's rules: their words, what statutes may set, and what they make of a day."""

from secretariat.association.rules.days import (
    Period,
    earliest_second_date,
    last_sending_date,
    membership_period,
    quorum_threshold,
    quorum_within,
)
from secretariat.association.rules.parameters import PARAMETER_OF, PARAMETERS, Parameter, ParameterType
from secretariat.association.rules.statutes import Statutes, resolve
from secretariat.association.rules.words import (
    ASSEMBLIES,
    MAJORITY_BASE_LABELS,
    MEETING_KIND_LABELS,
    NOTICE_MODE_LABELS,
    RULE_GROUP_LABELS,
    TERRITORY_LABELS,
    YEAR_KIND_LABELS,
    BlankProxies,
    ConveningOrgan,
    EmptyCollege,
    HolderLeaves,
    MajorityBase,
    MeetingKind,
    NoticeMode,
    QuorumBase,
    ReferenceDay,
    RuleGroup,
    Territory,
    TieBreak,
    YearKind,
)
