"""Define the association's business rules: enums, statute parameters, quorum, dates and QR codes."""

from secretariat.features.association.rules.enums import (
    ASSEMBLIES,
    CURRENCY_LABELS,
    MAJORITY_BASE_LABELS,
    MEETING_KIND_LABELS,
    NOTICE_MODE_LABELS,
    TERRITORY_LABELS,
    YEAR_KIND_LABELS,
    BlankProxyPolicy,
    ConveningOrgan,
    EmptyCollegePolicy,
    HolderDeparturePolicy,
    MajorityBase,
    MeetingKind,
    MembershipYearKind,
    NoticeMode,
    QuorumBase,
    StatuteRuleGroup,
    Territory,
    TieBreak,
    VotingRightsCutoff,
)
from secretariat.features.association.rules.quorum_threshold import clamp_quorum, compute_quorum_threshold
from secretariat.features.association.rules.statute_parameters import (
    PARAMETERS,
    PARAMETERS_BY_NAME,
    ParameterType,
    StatuteParameterSpec,
)
from secretariat.features.association.rules.statutes_in_force import Statutes, resolve_statutes
from secretariat.features.association.rules.statutory_dates import (
    MembershipPeriod,
    compute_earliest_second_meeting_date,
    compute_membership_period,
    compute_sending_deadline,
)
