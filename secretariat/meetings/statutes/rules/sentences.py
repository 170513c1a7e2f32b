"""The sentences that the questions are made of, in the words of real statutes."""

from __future__ import annotations

from dataclasses import replace

from secretariat.association.rules import MeetingKind
from secretariat.base.i18n import N_
from secretariat.meetings.statutes.rules import UNSAID, Blank, Line, blanks
from secretariat.meetings.statutes.rules.blanks import choice

_EXTRA, _BOARD = MeetingKind.EXTRAORDINARY, MeetingKind.BOARD
_NEEDED = {True: (N_("is needed"), ""), False: (N_("is not needed"), "")}
_UP_TO_DATE = "a jour(?: de (?:leurs?|sa|ses) (?:cotisations?|adhesion))?"
_ALL_MEMBERS = "(?:des|de ses) (?:membres|adherents)(?! (?:fondateurs|du conseil|du bureau))(?!.*(?:a jour|des voix))"
_ALLOWED = r"(?:admis|autorise|permis|accepte|possible)\w*"
_FORBIDDEN = rf"(?:(?:interdit|exclu|prohibe|proscrit)e?s?\b|pas {_ALLOWED})"


def extraordinary(line: Line, text: str) -> Line:
    """The same sentence, of an extraordinary assembly."""
    offer = N_("Otherwise at an extraordinary assembly")
    return replace(line, key=f"extraordinary_{line.key}", text=text, kind=_EXTRA, offer=offer, otherwise={})


def _convening(who: str) -> str:
    """« par le conseil », « du conseil », « le conseil convoque »."""
    return f"(?:par|du) (?:le |la )?{who}|l[ea] {who}(?= convoque\\b)"


def _forbidding(what: str) -> str:
    """« … est interdit », « pas de vote … », of this way of voting and with no exception."""
    after = rf"(?:{what})(?:(?!{_ALLOWED}|\bmais\b)[^,;])*? {_FORBIDDEN}"
    before = rf"(?:pas de|aucun|ni le|interdit de|ne peu\w+(?: pas)?) voter? (?:[\w ]+ (?:ni|ou) )?(?:{what})"
    return rf"(?:{after}|{before})(?!.*\b(?:sauf|except|hormis|que\b|qu'))"


def _way(name: str, what: str) -> Blank:
    """Whether a way of voting is admitted."""
    return choice(
        name,
        {
            False: (N_("is not admitted"), _forbidding(what)),
            True: (N_("is admitted"), f"(?:{what})(?:(?= (?:est|sont) {_ALLOWED})|(?![^;]*{_FORBIDDEN}))"),
        },
    )


CONVENER = Line(
    key="convener",
    text=N_("The assembly is convened by {organ}."),
    blanks={
        "organ": choice(
            "convening_organ",
            {
                "president": (N_("the presidency"), _convening("presiden(?:te?|ce)")),
                "board": (N_("the board of directors"), _convening("conseil(?: d'administration)?")),
                "bureau": (N_("the bureau"), _convening("bureau")),
                "secretary": (N_("whoever is secretary"), _convening("secretaire")),
                "members": (N_("the members themselves"), ""),
            },
        ),
    },
)
REQUEST = Line(
    key="request",
    text=N_("An assembly may be demanded by {share} of the members."),
    offer=N_("Members may demand an assembly"),
    blanks={"share": blanks.share("request_share request_plus_one", "1/4")},
)
EXTRAORDINARY_REQUEST = replace(
    extraordinary(REQUEST, N_("An extraordinary assembly may be demanded by {share} of the members.")),
    offer=N_("Members may demand an extraordinary one"),
)
AGENDA = Line(
    key="agenda",
    text=N_("An item may be added to the agenda by {who}, {until}."),
    offer=N_("Members may add an item"),
    blanks={"who": blanks.PROPOSERS, "until": blanks.UNTIL},
)
EXTRAORDINARY_AGENDA = replace(
    extraordinary(AGENDA, N_("A change of the statutes may be proposed by {who}, {until}.")),
    offer=N_("Members may propose a change of the statutes"),
)
UNANNOUNCED = Line(
    key="unannounced",
    text=N_("An item that was not announced {voted}."),
    offer=N_("Items that were not announced"),
    blanks={"voted": choice("agenda_binds", {True: (N_("is not voted"), ""), False: (N_("may be voted"), "")})},
)
WITHIN = Line(
    key="within",
    text=N_("The ordinary assembly meets within {months} of the end of the year."),
    offer=N_("Time after the end of the year"),
    blanks={"months": blanks.WITHIN},
)
NOTICE = Line(
    key="notice",
    text=N_("Convocations leave at least {delay} before, {mode}."),
    blanks={
        "delay": blanks.delay("notice_days notice_months", 15),
        "mode": choice(
            "notice_mode",
            {
                UNSAID: (N_("with no more said"), ""),
                "clear": (N_("in clear days"), "francs?"),
                "calendar": (N_("in calendar days"), "calendaires?"),
            },
        ),
    },
)
CHANNEL = Line(
    key="channel",
    text=N_("They leave {how}."),
    offer=N_("By letter or by e-mail"),
    blanks={
        "how": choice("notice_by_email", {True: (N_("by letter or by e-mail"), ""), False: (N_("by letter only"), "")}),
    },
)
CLAUSE = Line(
    key="clause",
    text=N_("The convocation recalls: {clause}"),
    offer=N_("Clause printed as it is"),
    blanks={"clause": blanks.CLAUSE},
)
VOTERS = Line(
    key="voters",
    text=N_("Those who vote are {who} {day}."),
    otherwise={(False,): N_("Those who vote are {who}.")},
    blanks={
        "who": choice(
            "requires_up_to_date",
            {
                True: (N_("the members whose dues are paid"), _UP_TO_DATE),
                False: (N_("all the members"), "tous les membres(?!.*a jour)"),
            },
        ),
        "day": choice(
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
LEGAL_PERSONS = Line(
    key="legal_persons",
    text=N_("A legal person {votes}."),
    offer=N_("Legal persons"),
    blanks={
        "votes": choice(
            "organisations_vote",
            {
                True: (N_("votes through its representative"), ""),
                False: (N_("does not vote"), ""),
            },
        ),
    },
)
ATTENDANCE = Line(
    key="attendance",
    text=N_("To have come to an assembly within the year {is_needed}."),
    offer=N_("To have come last year"),
    blanks={"is_needed": choice("requires_attendance", _NEEDED)},
)
SENIORITY = Line(
    key="seniority",
    text=N_("To vote, one has been a member for at least {months}."),
    blanks={"months": blanks.months("voting_seniority_months")},
)
VOTES = Line(
    key="votes",
    text=N_("Each member has {votes}."),
    blanks={
        "votes": choice(
            "one_vote_each",
            {
                True: (N_("one vote"), "une (?:seule )?voix"),
                False: (N_("the votes of the category"), ""),
            },
        ),
    },
)
QUORUM = Line(
    key="quorum",
    text=N_("The assembly deliberates only if {share} of the {base} are {who}."),
    otherwise={blanks.NO_QUORUM: N_("The assembly deliberates {share}.")},
    blanks={
        "share": blanks.quorum("1/4"),
        "base": choice(
            "quorum_base",
            {
                "roll": (N_("members"), _ALL_MEMBERS),
                "roll_up_to_date": (N_("members up to date"), _UP_TO_DATE),
                "votes": (N_("votes of the roll"), "des voix"),
            },
        ),
        "who": choice(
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
    blanks={**QUORUM.blanks, "share": blanks.quorum("1/2")},
    text=N_("The extraordinary assembly deliberates only if {share} of the {base} are {who}."),
    otherwise={blanks.NO_QUORUM: N_("The extraordinary assembly deliberates {share}.")},
)
BOUNDS = Line(
    key="bounds",
    text=N_("Minimum: {floor}; maximum: {cap}."),
    offer=N_("Minimum or maximum"),
    blanks={"floor": blanks.bound("quorum_floor", 10), "cap": blanks.bound("quorum_cap", None)},
)
HALVED = Line(
    key="halved",
    text=N_("The minimum {holds}."),
    offer=N_("A minimum that stops at half"),
    blanks={
        "holds": choice(
            "quorum_floor_halved",
            {
                True: (N_("never exceeds half of the members"), ""),
                False: (N_("always holds"), ""),
            },
        ),
    },
)
STATUTES_QUORUM = Line(
    key="statutes_quorum",
    text=N_("To change the statutes, it takes {share} of the members."),
    kind=_EXTRA,
    offer=N_("Quorum to change the statutes"),
    blanks={"share": blanks.share("statutes_quorum statutes_quorum_plus_one", "1/2")},
)
DISSOLUTION_QUORUM = Line(
    key="dissolution_quorum",
    text=N_("To dissolve, it takes {share} of the members."),
    kind=_EXTRA,
    offer=N_("Quorum to dissolve"),
    blanks={"share": blanks.share("dissolution_quorum dissolution_quorum_plus_one", "2/3")},
)
SECOND = Line(
    key="second",
    text=N_("Failing that, a second assembly meets {gap}, {quorum}."),
    blanks={"gap": blanks.GAP, "quorum": blanks.SECOND},
)
SECOND_BOUNDS = Line(
    key="second_bounds",
    text=N_("At the second assembly, minimum: {floor}; maximum: {cap}."),
    offer=BOUNDS.offer,
    blanks={"floor": blanks.bound("second_quorum_floor", 10), "cap": blanks.bound("second_quorum_cap", None)},
)
EXTRAORDINARY_SECOND_BOUNDS = replace(
    extraordinary(SECOND_BOUNDS, N_("At the second extraordinary one, minimum: {floor}; maximum: {cap}.")),
    offer=N_("Minimum or maximum at an extraordinary one"),
)
REMOTE = Line(
    key="remote",
    text=N_("Members on video {count}."),
    blanks={
        "count": choice(
            "remote_allowed quorum_counts_remote",
            {
                (True, True): (N_("count as present"), "(?:reputes|consideres comme|comptent comme) presents"),
                (True, False): (N_("vote, and do not count for the quorum"), ""),
                (False, False): (N_("are not admitted"), ""),
            },
        ),
    },
)
HOLDER = Line(
    key="holder",
    text=N_("A member may be represented by {holder}."),
    blanks={
        "holder": choice(
            "proxies_allowed proxies_members_only",
            {
                (True, True): (N_("another member"), "un autre (?:membre|adherent)"),
                (True, False): (N_("whoever he or she likes"), "(?:toute|la) personne de son choix"),
                (False, UNSAID): (N_("nobody: there are no proxies"), _forbidding("par procuration")),
            },
        ),
    },
)
PROXIES_DUE = Line(
    key="proxies_due",
    text=N_("Proxies are handed in {days} before."),
    offer=N_("Last day for proxies"),
    blanks={"days": blanks.days("proxies_days", 2)},
)
CARRIED = Line(
    key="carried",
    text=N_("For a second assembly, a proxy {holds}."),
    offer=N_("Proxies at a second assembly"),
    blanks={"holds": choice("proxies_carry_over", {True: (N_("holds too"), ""), False: (N_("does not hold"), "")})},
)
CAP = Line(
    key="cap",
    text=N_("Nobody holds more than {count}."),
    blanks={"count": blanks.PROXIES},
    otherwise={(None,): N_("The number of proxies is {count}.")},
)
PRESIDENT_CAP = Line(
    key="president_cap",
    text=N_("For the president, this limit {holds}."),
    offer=N_("The president’s proxies"),
    blanks={"holds": choice("president_is_capped", {False: (N_("does not hold"), ""), True: (N_("holds too"), "")})},
)
BLANK_PROXY = Line(
    key="blank",
    text=N_("A proxy without a name is {what}."),
    blanks={
        "what": choice(
            "blank_proxies",
            {
                "void": (N_("void"), "nuls?"),
                "to_president": (N_("given to the president"), "(?:au|a la) presidente?|favorables?"),
                "shared": (N_("shared among those present"), "repartis?"),
            },
        ),
    },
)
MAJORITY = Line(
    key="majority",
    text=N_("Decisions are taken by {share} of the {base}."),
    otherwise={blanks.SIMPLE: N_("Decisions are taken by {share}: more for than against.")},
    blanks={
        "share": blanks.majority("majority majority_is_strict", ("1/2", True)),
        "base": blanks.majority_base("majority_base"),
    },
)
TIE = Line(
    key="tie",
    text=N_("On a tie, the president’s vote {decides}."),
    blanks={
        "decides": choice(
            "casting_vote",
            {
                True: (N_("decides"), "est preponderante|l'emporte"),
                False: (N_("does not decide"), "n'est pas preponderante"),
            },
        ),
    },
)
SECRET = Line(key="secret", text=N_("The ballot is secret at the request {who}."), blanks={"who": blanks.ASKERS})
_SECRECY = {True: (N_("by secret ballot"), ""), False: (N_("by show of hands"), "")}
SECRET_ELECTIONS = Line(
    key="secret_elections",
    text=N_("Elections are held {how}."),
    offer=N_("Secret elections"),
    blanks={
        "how": choice(
            "elections_are_secret",
            {
                **_SECRECY,
                True: (N_("by secret ballot"), f"mains? levees?{blanks.BUT_ELECTIONS}"),
            },
        )
    },
)
SECRET_STATUTES = Line(
    key="secret_statutes",
    text=N_("The statutes are changed {how}."),
    offer=N_("Secret vote on the statutes"),
    kind=_EXTRA,
    blanks={"how": choice("statutes_vote_secret", _SECRECY)},
)
ADVANCE = Line(
    key="advance",
    text=N_("Voting online {online}; voting by post {postal}."),
    blanks={
        "online": _way("electronic_vote_allowed", "electroniques?|en ligne|par internet"),
        "postal": _way("postal_vote_allowed", "par correspondance"),
    },
)
ADVANCE_FOR = Line(
    key="advance_for",
    text=N_("It holds {what}."),
    offer=N_("For elections only"),
    blanks={
        "what": choice(
            "advance_for_elections_only",
            {
                True: (N_("for elections only"), ""),
                False: (N_("for every vote"), ""),
            },
        ),
    },
)
_WHERE = {
    True: (N_("at an extraordinary assembly"), "assemblee (?:generale )?extraordinaire"),
    False: (N_("at any assembly"), ""),
}
CHANGE = Line(
    key="change",
    text=N_("The statutes are changed {where}, by {share} of the {base}."),
    kind=_EXTRA,
    otherwise={blanks.SIMPLE: N_("The statutes are changed {where}, by {share}.")},
    blanks={
        "share": blanks.majority("majority majority_is_strict", ("2/3", False)),
        "base": blanks.majority_base("majority_base"),
        "where": choice("statutes_reserved", _WHERE),
    },
)
DISSOLUTION = Line(
    key="dissolution",
    text=N_("Dissolution is decided {where}, by {share} of the {base}."),
    kind=_EXTRA,
    offer=N_("Dissolution"),
    blanks={
        "share": blanks.majority(
            "dissolution_majority dissolution_majority_is_strict", ("2/3", False), may_be_simple=False
        ),
        "base": blanks.majority_base("dissolution_majority_base"),
        "where": choice("dissolution_reserved", _WHERE),
    },
)
BOARD = Line(
    key="board",
    text=N_("{board} {least}, {most}, elected {term}, renewed {lots}."),
    kind=_BOARD,
    otherwise={(False,): N_("{board} for this association.")},
    blanks={
        "board": choice("has_board", {True: (N_("The board has"), "conseil"), False: (N_("There is no board"), "")}),
        "least": blanks.LEAST,
        "most": blanks.MOST,
        "term": blanks.TERM,
        "lots": blanks.LOTS,
    },
)
ELECTION = Line(
    key="election",
    text=N_("Candidates are elected {how}."),
    offer=N_("How one is elected"),
    blanks={
        "how": choice(
            "candidates_approved first_round_is_absolute",
            {
                (True, False): (N_("one by one, with more yes than no"), ""),
                (False, False): (N_("by the most votes"), ""),
                (False, True): (N_("by an absolute majority, then by the most votes"), ""),
            },
        ),
    },
)
TIE_BREAK = Line(
    key="tie_break",
    text=N_("With as many votes, {who}."),
    offer=N_("Candidates with as many votes"),
    blanks={
        "who": choice(
            "tie_break",
            {
                "oldest": (N_("the oldest is elected"), ""),
                "longest_member": (N_("the longest-standing member is elected"), ""),
                "lot": (N_("lots are drawn"), ""),
            },
        )
    },
)
STANDING = Line(
    key="standing",
    text=N_("To stand, one has been a member for at least {months}."),
    offer=N_("Seniority of candidates"),
    blanks={"months": blanks.months("standing_seniority_months")},
)
AGE = Line(
    key="age",
    text=N_("One may stand from the age of {age}."),
    offer=N_("Age of candidates"),
    blanks={
        "age": blanks.AGE,
    },
)
CANDIDACIES = Line(
    key="candidacies",
    text=N_("Candidates declare themselves at least {delay} before."),
    offer=N_("Last day for candidacies"),
    blanks={"delay": blanks.delay("candidacies_days candidacies_months", 7)},
)
CANDIDATES_DUES = Line(
    key="candidates_dues",
    text=N_("To stand, being up to date {is_needed}."),
    offer=N_("Dues of candidates"),
    blanks={"is_needed": choice("candidates_up_to_date", _NEEDED)},
)
BOARD_MEETING = Line(
    key="board_meeting",
    text=N_("The board meets {notice}, with {share} of its members."),
    kind=_BOARD,
    otherwise={blanks.NO_QUORUM: N_("The board meets {notice}, {share}.")},
    blanks={"share": blanks.quorum("1/2"), "notice": blanks.BOARD_NOTICE},
)
VACANCY = Line(
    key="vacancy",
    text=N_("A vacant seat {filled} until the assembly."),
    kind=_BOARD,
    blanks={
        "filled": choice(
            "co_option_allowed",
            {
                True: (N_("is filled by the board"), r"pourvoi\w*(?: provisoirement)?|coopt\w+"),
                False: (N_("stays vacant"), ""),
            },
        ),
    },
)
