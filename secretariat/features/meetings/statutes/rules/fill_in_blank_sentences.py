"""Define the fill-in-the-blank sentences of the questions, worded like real statutes.

A choice maps each stored value to its label and to the pattern that finds it in statutes, empty if there is none.
"""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.i18n import N_
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.statutes.rules import question_blanks
from secretariat.features.meetings.statutes.rules.interview import UNSPECIFIED, FillInSentence, SentenceBlank
from secretariat.features.meetings.statutes.rules.question_blanks import build_choice_blank

_EXTRA = MeetingKind.EXTRAORDINARY
_BOARD = MeetingKind.BOARD
_NEEDED = {True: (N_("is required"), ""), False: (N_("is not required"), "")}
_UP_TO_DATE = "a jour(?: de (?:leurs?|sa|ses) (?:cotisations?|adhesion))?"
_ALL_MEMBERS = "(?:des|de ses) (?:membres|adherents)(?! (?:fondateurs|du conseil|du bureau))(?!.*(?:a jour|des voix))"
_ALLOWED = r"(?:admis|autorise|permis|accepte|possible)\w*"
_FORBIDDEN = rf"(?:(?:interdit|exclu|prohibe|proscrit)e?s?\b|pas {_ALLOWED})"


def build_extraordinary_variant(line: FillInSentence, text: str) -> FillInSentence:
    """Copy a question's sentence, with a new text, so that it applies to extraordinary assemblies."""
    menu_label = N_("Different rule for an extraordinary assembly")
    return replace(line, key=f"extraordinary_{line.key}", text=text, kind=_EXTRA, add_label=menu_label, otherwise={})


def _build_convener_pattern(organ: str) -> str:
    """Build a regex for phrases such as « par le conseil », « du conseil » or « le conseil convoque »."""
    article = r"l[ea](?: ?\(l[ea]\)| ?/ ?l[ea]| ou l[ea])?"
    return rf"(?:par|du|de|ou) (?:{article} )?{organ}|{article} {organ}(?=\S* (?:general\S* )?convoque\b)"


def _build_prohibition_pattern(method_pattern: str) -> str:
    """Build a regex for an unconditional ban on a voting method (« … est interdit », « pas de vote … »)."""
    after = rf"(?:{method_pattern})(?:(?!{_ALLOWED}|\bmais\b)[^,;])*? {_FORBIDDEN}"
    before = rf"(?:pas de|aucun|ni le|interdit de|ne peu\w+(?: pas)?) voter? (?:[\w ]+ (?:ni|ou) )?(?:{method_pattern})"
    return rf"(?:{after}|{before})(?!.*\b(?:sauf|except|hormis|que\b|qu'))"


def _build_voting_method_blank(name: str, method_pattern: str) -> SentenceBlank:
    """Build the blank that states whether a voting method is allowed."""
    return build_choice_blank(
        name,
        {
            False: (N_("is not allowed"), _build_prohibition_pattern(method_pattern)),
            True: (N_("is allowed"), f"(?:{method_pattern})(?:(?= (?:est|sont) {_ALLOWED})|(?![^;]*{_FORBIDDEN}))"),
        },
    )


CONVENER = FillInSentence(
    key="convener",
    text=N_("The assembly is convened by {organ}."),
    blanks={
        "organ": build_choice_blank(
            "convening_organ",
            {
                "president": (N_("the presidency"), _build_convener_pattern("presiden(?:te?|ce)")),
                "board": (N_("the board of directors"), _build_convener_pattern("conseil(?: d'administration)?")),
                "bureau": (N_("the bureau"), _build_convener_pattern("bureau")),
                "secretary": (N_("whoever is secretary"), _build_convener_pattern("secretaire")),
                "members": (N_("the members themselves"), ""),
            },
        ),
    },
)
REQUEST = FillInSentence(
    key="request",
    text=N_("An assembly may be demanded by {share} of the members."),
    add_label=N_("Members may demand an assembly"),
    blanks={"share": question_blanks.build_share_blank("request_share request_plus_one", "1/4")},
)
EXTRAORDINARY_REQUEST = replace(
    build_extraordinary_variant(REQUEST, N_("An extraordinary assembly may be demanded by {share} of the members.")),
    add_label=N_("Members may demand an extraordinary assembly"),
)
AGENDA = FillInSentence(
    key="agenda",
    text=N_("An item may be added to the agenda by {who}, {until}."),
    add_label=N_("Members may add an item"),
    blanks={"who": question_blanks.PROPOSERS, "until": question_blanks.AGENDA_DEADLINE},
)
EXTRAORDINARY_AGENDA = replace(
    build_extraordinary_variant(AGENDA, N_("A change of the statutes may be proposed by {who}, {until}.")),
    add_label=N_("Members may propose a change of the statutes"),
)
UNANNOUNCED = FillInSentence(
    key="unannounced",
    text=N_("An item that is not on the agenda {voted}."),
    add_label=N_("Items that were not announced"),
    blanks={
        "voted": build_choice_blank(
            "agenda_binds", {True: (N_("cannot be voted on"), ""), False: (N_("may be voted on"), "")}
        )
    },
)
WITHIN = FillInSentence(
    key="within",
    text=N_("The ordinary assembly meets within {months} of the end of the year."),
    add_label=N_("Time after the end of the year"),
    blanks={"months": question_blanks.HELD_WITHIN},
)
NOTICE = FillInSentence(
    key="notice",
    text=N_("Convocations are sent at least {delay} in advance, {mode}."),
    blanks={
        "delay": question_blanks.build_delay_blank("notice_days notice_months", 15),
        "mode": build_choice_blank(
            "notice_mode",
            {
                UNSPECIFIED: (N_("with no further detail"), ""),
                "clear": (N_("in clear days"), "francs?"),
                "calendar": (N_("in calendar days"), "calendaires?"),
            },
        ),
    },
)
CHANNEL = FillInSentence(
    key="channel",
    text=N_("Convocations are sent {how}."),
    add_label=N_("By letter or by e-mail"),
    blanks={
        "how": build_choice_blank(
            "notice_by_email", {True: (N_("by letter or by e-mail"), ""), False: (N_("by letter only"), "")}
        ),
    },
)
CLAUSE = FillInSentence(
    key="clause",
    text=N_("The convocation includes this text: {clause}"),
    add_label=N_("Text to add to the convocation"),
    blanks={"clause": question_blanks.CLAUSE},
)
VOTERS = FillInSentence(
    key="voters",
    text=N_("The voters are {who} {day}."),
    otherwise={(False,): N_("The voters are {who}.")},
    blanks={
        "who": build_choice_blank(
            "requires_up_to_date",
            {
                True: (N_("the members whose dues are paid"), _UP_TO_DATE),
                False: (N_("all the members"), "tous les membres(?!.*a jour)"),
            },
        ),
        "day": build_choice_blank(
            "reference_day",
            {
                "meeting": (N_("on the day of the assembly"), "(?:au jour|a la date) de l'assemblee"),
                "convocation": (N_("on the day of the convocation"), "(?:au jour|a la date) de la convocation"),
                "month_before": (N_("more than a month before"), "un mois avant"),
                "fixed": (N_("on a day chosen for each assembly"), ""),
            },
        ),
    },
)
LEGAL_PERSONS = FillInSentence(
    key="legal_persons",
    text=N_("A legal entity {votes}."),
    add_label=N_("Legal entities"),
    blanks={
        "votes": build_choice_blank(
            "organisations_vote",
            {
                True: (N_("votes through its representative"), ""),
                False: (N_("does not vote"), ""),
            },
        ),
    },
)
MINORS = FillInSentence(
    key="minors",
    text=N_("A member votes from the age of {age}; before that, {who}."),
    add_label=N_("Vote of minors"),
    blanks={
        "age": question_blanks.VOTING_AGE,
        "who": build_choice_blank(
            "guardian_votes", {True: (N_("the legal guardian votes"), ""), False: (N_("the child has no vote"), "")}
        ),
    },
)
ATTENDANCE = FillInSentence(
    key="attendance",
    text=N_("To vote, attendance at an assembly in the past year {is_needed}."),
    add_label=N_("Attendance at a previous assembly"),
    blanks={"is_needed": build_choice_blank("requires_attendance", _NEEDED)},
)
SENIORITY = FillInSentence(
    key="seniority",
    text=N_("To vote, a person must have been a member for at least {months}."),
    blanks={"months": question_blanks.build_months_blank("voting_seniority_months")},
)
VOTES = FillInSentence(
    key="votes",
    text=N_("Each member has {votes}."),
    blanks={
        "votes": build_choice_blank(
            "one_vote_each",
            {
                True: (N_("one vote"), "une (?:seule )?voix"),
                False: (N_("the number of votes of their category"), ""),
            },
        ),
    },
)
QUORUM = FillInSentence(
    key="quorum",
    text=N_("The assembly may conduct business only if {share} of the {base} are {who}."),
    otherwise={question_blanks.NO_QUORUM: N_("The assembly may conduct business {share}.")},
    blanks={
        "share": question_blanks.build_quorum_blank("1/4"),
        "base": build_choice_blank(
            "quorum_base",
            {
                "roll": (N_("members"), _ALL_MEMBERS),
                "roll_up_to_date": (N_("members up to date"), _UP_TO_DATE),
                "votes": (N_("votes of the roll"), "des voix"),
            },
        ),
        "who": build_choice_blank(
            "quorum_counts_represented quorum_counts_advance",
            {
                (True, False): (N_("present or represented"), "(?:presente?s? )?(?:ou|et) (?:etre )?representee?s?"),
                (False, False): (N_("present in person"), "presente?s?"),
                (True, True): (N_("present, represented or have voted in advance"), ""),
                (False, True): (N_("present or have voted in advance"), ""),
            },
        ),
    },
)
EXTRAORDINARY_QUORUM = replace(
    QUORUM,
    key="extraordinary_quorum",
    kind=_EXTRA,
    blanks={**QUORUM.blanks, "share": question_blanks.build_quorum_blank("1/2")},
    text=N_("The extraordinary assembly may conduct business only if {share} of the {base} are {who}."),
    otherwise={question_blanks.NO_QUORUM: N_("The extraordinary assembly may conduct business {share}.")},
)
BOUNDS = FillInSentence(
    key="bounds",
    text=N_("Minimum quorum: {floor}. Maximum quorum: {cap}."),
    add_label=N_("Minimum or maximum"),
    blanks={
        "floor": question_blanks.build_bound_blank("quorum_floor", 10),
        "cap": question_blanks.build_bound_blank("quorum_cap", None),
    },
)
HALVED = FillInSentence(
    key="halved",
    text=N_("The minimum quorum {holds}."),
    add_label=N_("Minimum limited to half of the members"),
    blanks={
        "holds": build_choice_blank(
            "quorum_floor_halved",
            {
                True: (N_("never exceeds half of the members"), ""),
                False: (N_("always applies"), ""),
            },
        ),
    },
)
STATUTES_QUORUM = FillInSentence(
    key="statutes_quorum",
    text=N_("To change the statutes, the quorum is {share} of the members."),
    kind=_EXTRA,
    add_label=N_("Quorum to change the statutes"),
    blanks={"share": question_blanks.build_share_blank("statutes_quorum statutes_quorum_plus_one", "1/2")},
)
DISSOLUTION_QUORUM = FillInSentence(
    key="dissolution_quorum",
    text=N_("To dissolve the association, the quorum is {share} of the members."),
    kind=_EXTRA,
    add_label=N_("Quorum to dissolve"),
    blanks={"share": question_blanks.build_share_blank("dissolution_quorum dissolution_quorum_plus_one", "2/3")},
)
SECOND = FillInSentence(
    key="second",
    text=N_("If the quorum is not reached, a second assembly meets {gap}, {quorum}."),
    blanks={"gap": question_blanks.SECOND_MEETING_DELAY, "quorum": question_blanks.SECOND_MEETING_QUORUM},
)
SECOND_BOUNDS = FillInSentence(
    key="second_bounds",
    text=N_("Minimum quorum of the second assembly: {floor}. Maximum: {cap}."),
    add_label=BOUNDS.add_label,
    blanks={
        "floor": question_blanks.build_bound_blank("second_quorum_floor", 10),
        "cap": question_blanks.build_bound_blank("second_quorum_cap", None),
    },
)
EXTRAORDINARY_SECOND_BOUNDS = replace(
    build_extraordinary_variant(
        SECOND_BOUNDS, N_("Minimum quorum of the second extraordinary assembly: {floor}. Maximum: {cap}.")
    ),
    add_label=N_("Minimum or maximum for an extraordinary assembly"),
)
REMOTE = FillInSentence(
    key="remote",
    text=N_("Members attending by video {count}."),
    blanks={
        "count": build_choice_blank(
            "remote_allowed quorum_counts_remote",
            {
                (True, True): (N_("count as present"), "(?:reputes|consideres comme|comptent comme) presents"),
                (True, False): (N_("vote, and do not count for the quorum"), ""),
                (False, False): (N_("may not attend"), ""),
            },
        ),
    },
)
HOLDER = FillInSentence(
    key="holder",
    text=N_("A member may be represented by {holder}."),
    blanks={
        "holder": build_choice_blank(
            "proxies_allowed proxies_members_only",
            {
                (True, True): (N_("another member"), "un autre (?:membre|adherent)"),
                (True, False): (N_("anyone they choose"), "(?:toute|la) personne de son choix"),
                (False, UNSPECIFIED): (
                    N_("nobody (proxies are not allowed)"),
                    _build_prohibition_pattern("par procuration"),
                ),
            },
        ),
    },
)
PROXIES_DUE = FillInSentence(
    key="proxies_due",
    text=N_("Proxies must be handed in {days} before the assembly."),
    add_label=N_("Deadline for proxies"),
    blanks={"days": question_blanks.build_days_blank("proxies_days", 2)},
)
PROXY_CARRY_OVER = FillInSentence(
    key="carried",
    text=N_("For a second assembly, a proxy {holds}."),
    add_label=N_("Proxies at a second assembly"),
    blanks={
        "holds": build_choice_blank(
            "proxies_carry_over", {True: (N_("still applies"), ""), False: (N_("does not apply"), "")}
        )
    },
)
CAP = FillInSentence(
    key="cap",
    text=N_("Nobody may hold more than {count}."),
    blanks={"count": question_blanks.PROXIES},
    otherwise={(None,): N_("The number of proxies is {count}.")},
)
PRESIDENT_CAP = FillInSentence(
    key="president_cap",
    text=N_("For the president, this limit {holds}."),
    add_label=N_("The president’s proxies"),
    blanks={
        "holds": build_choice_blank(
            "president_is_capped", {False: (N_("does not apply"), ""), True: (N_("still applies"), "")}
        )
    },
)
BLANK_PROXY = FillInSentence(
    key="blank",
    text=N_("A blank proxy is {what}."),
    blanks={
        "what": build_choice_blank(
            "blank_proxies",
            {
                "void": (N_("void"), "nuls?"),
                "to_president": (N_("given to the president"), "(?:au|a la) presidente?|favorables?"),
                "shared": (N_("shared among those present"), "repartis?"),
            },
        ),
    },
)
MAJORITY = FillInSentence(
    key="majority",
    text=N_("Decisions are taken by {share} of the {base}."),
    otherwise={question_blanks.SIMPLE_MAJORITY: N_("Decisions are taken by {share} (more votes for than against).")},
    blanks={
        "share": question_blanks.build_majority_blank("majority majority_is_strict", ("1/2", True)),
        "base": question_blanks.build_majority_base_blank("majority_base"),
    },
)
TIE = FillInSentence(
    key="tie",
    text=N_("On a tie, the president’s vote {decides}."),
    blanks={
        "decides": build_choice_blank(
            "casting_vote",
            {
                True: (N_("decides"), "est preponderante|l'emporte"),
                False: (N_("does not break the tie"), "n'est pas preponderante"),
            },
        ),
    },
)
SECRET = FillInSentence(
    key="secret",
    text=N_("The ballot is secret at the request {who}."),
    blanks={"who": question_blanks.SECRET_BALLOT_REQUESTERS},
)
_SECRECY = {True: (N_("by secret ballot"), ""), False: (N_("by show of hands"), "")}
SECRET_ELECTIONS = FillInSentence(
    key="secret_elections",
    text=N_("Elections are held {how}."),
    add_label=N_("Secret elections"),
    blanks={
        "how": build_choice_blank(
            "elections_are_secret",
            {
                **_SECRECY,
                True: (N_("by secret ballot"), f"mains? levees?{question_blanks.EXCEPT_ELECTIONS_PATTERN}"),
            },
        )
    },
)
SECRET_STATUTES = FillInSentence(
    key="secret_statutes",
    text=N_("Changes to the statutes are voted {how}."),
    add_label=N_("Secret vote on the statutes"),
    kind=_EXTRA,
    blanks={"how": build_choice_blank("statutes_vote_secret", _SECRECY)},
)
ADVANCE = FillInSentence(
    key="advance",
    text=N_("Online voting {online}. Postal voting {postal}."),
    blanks={
        "online": _build_voting_method_blank("electronic_vote_allowed", "electroniques?|en ligne|par internet"),
        "postal": _build_voting_method_blank("postal_vote_allowed", "par correspondance"),
    },
)
ADVANCE_FOR = FillInSentence(
    key="advance_for",
    text=N_("This rule applies {what}."),
    add_label=N_("For elections only"),
    blanks={
        "what": build_choice_blank(
            "advance_for_elections_only",
            {
                True: (N_("for elections only"), ""),
                False: (N_("for every vote"), ""),
            },
        ),
    },
)
_ASSEMBLY_KIND_OPTIONS = {
    True: (N_("at an extraordinary assembly"), "assemblee (?:generale )?extraordinaire"),
    False: (N_("at any assembly"), ""),
}
CHANGE = FillInSentence(
    key="change",
    text=N_("The statutes are changed {where}, by {share} of the {base}."),
    kind=_EXTRA,
    otherwise={question_blanks.SIMPLE_MAJORITY: N_("The statutes are changed {where}, by {share}.")},
    blanks={
        "share": question_blanks.build_majority_blank("majority majority_is_strict", ("2/3", False)),
        "base": question_blanks.build_majority_base_blank("majority_base"),
        "where": build_choice_blank("statutes_reserved", _ASSEMBLY_KIND_OPTIONS),
    },
)
DISSOLUTION = FillInSentence(
    key="dissolution",
    text=N_("Dissolution is decided {where}, by {share} of the {base}."),
    kind=_EXTRA,
    add_label=N_("Dissolution"),
    blanks={
        "share": question_blanks.build_majority_blank(
            "dissolution_majority dissolution_majority_is_strict", ("2/3", False), may_be_simple=False
        ),
        "base": question_blanks.build_majority_base_blank("dissolution_majority_base"),
        "where": build_choice_blank("dissolution_reserved", _ASSEMBLY_KIND_OPTIONS),
    },
)
BOARD = FillInSentence(
    key="board",
    text=N_("{board} {least}, {most}, elected {term}, renewed {lots}."),
    kind=_BOARD,
    otherwise={(False,): N_("{board} for this association.")},
    blanks={
        "board": build_choice_blank(
            "has_board", {True: (N_("The board has"), "conseil"), False: (N_("There is no board"), "")}
        ),
        "least": question_blanks.MIN_SEATS,
        "most": question_blanks.MAX_SEATS,
        "term": question_blanks.TERM,
        "lots": question_blanks.LOTS,
    },
)
ELECTION = FillInSentence(
    key="election",
    text=N_("Candidates are elected {how}."),
    add_label=N_("Election method"),
    blanks={
        "how": build_choice_blank(
            "candidates_approved first_round_is_absolute",
            {
                (True, False): (N_("one by one, with more yes than no"), ""),
                (False, False): (N_("by the most votes"), ""),
                (False, True): (N_("by an absolute majority, then by the most votes"), ""),
            },
        ),
    },
)
TIE_BREAK = FillInSentence(
    key="tie_break",
    text=N_("In case of a tie, {who}."),
    add_label=N_("Candidates with as many votes"),
    blanks={
        "who": build_choice_blank(
            "tie_break",
            {
                "oldest": (N_("the oldest is elected"), ""),
                "longest_member": (N_("the longest-standing member is elected"), ""),
                "lot": (N_("lots are drawn"), ""),
            },
        )
    },
)
CANDIDATE_SENIORITY = FillInSentence(
    key="standing",
    text=N_("A candidate must have been a member for at least {months}."),
    add_label=N_("Seniority of candidates"),
    blanks={"months": question_blanks.build_months_blank("standing_seniority_months")},
)
AGE = FillInSentence(
    key="age",
    text=N_("Candidates must be at least {age} old."),
    add_label=N_("Age of candidates"),
    blanks={
        "age": question_blanks.AGE,
    },
)
CANDIDACIES = FillInSentence(
    key="candidacies",
    text=N_("Candidacies must be submitted at least {delay} before the assembly."),
    add_label=N_("Deadline for candidacies"),
    blanks={"delay": question_blanks.build_delay_blank("candidacies_days candidacies_months", 7)},
)
CANDIDATES_DUES = FillInSentence(
    key="candidates_dues",
    text=N_("For a candidate, being up to date with dues {is_needed}."),
    add_label=N_("Dues of candidates"),
    blanks={"is_needed": build_choice_blank("candidates_up_to_date", _NEEDED)},
)
BOARD_MEETING = FillInSentence(
    key="board_meeting",
    text=N_("The board meets {notice}, with {share} of its members."),
    kind=_BOARD,
    otherwise={question_blanks.NO_QUORUM: N_("The board meets {notice}, {share}.")},
    blanks={"share": question_blanks.build_quorum_blank("1/2"), "notice": question_blanks.BOARD_NOTICE},
)
BOARD_PROXIES = FillInSentence(
    key="board_proxies",
    text=N_("At the board, a member may hold {count}."),
    kind=_BOARD,
    add_label=N_("Proxies at the board"),
    otherwise={(False, UNSPECIFIED): N_("At the board, {count} is accepted.")},
    blanks={"count": question_blanks.COMMITTEE_PROXIES},
)
BOARD_TIE = replace(
    TIE,
    key="board_tie",
    text=N_("On a tie at the board, the president’s vote {decides}."),
    kind=_BOARD,
    add_label=N_("Tie at the board"),
)
BUREAU_QUORUM = FillInSentence(
    key="bureau_quorum",
    text=N_("The bureau decides with {share} of its members."),
    kind=MeetingKind.BUREAU,
    add_label=N_("Quorum of the bureau"),
    otherwise={question_blanks.NO_QUORUM: N_("The bureau decides {share}.")},
    blanks={"share": question_blanks.build_quorum_blank("1/2")},
)
BUREAU_PROXIES = replace(
    BOARD_PROXIES,
    key="bureau_proxies",
    text=N_("At the bureau, a member may hold {count}."),
    kind=MeetingKind.BUREAU,
    add_label=N_("Proxies at the bureau"),
    otherwise={(False, UNSPECIFIED): N_("At the bureau, {count} is accepted.")},
)
BUREAU_TIE = replace(
    TIE,
    key="bureau_tie",
    text=N_("On a tie at the bureau, the president’s vote {decides}."),
    kind=MeetingKind.BUREAU,
    add_label=N_("Tie at the bureau"),
)
VACANCY = FillInSentence(
    key="vacancy",
    text=N_("A vacant seat {filled} until the assembly."),
    kind=_BOARD,
    blanks={
        "filled": build_choice_blank(
            "co_option_allowed",
            {
                True: (N_("is filled by the board"), r"pourvoi\w*(?: provisoirement)?|coopt\w+"),
                False: (N_("stays vacant"), ""),
            },
        ),
    },
)
