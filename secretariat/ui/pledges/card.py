"""The card of a text: how many signed the version in force, who is still to be asked, and what can be made of it."""

from __future__ import annotations

from secretariat.base.formats import NOTHING, number
from secretariat.base.i18n import _, ngettext
from secretariat.directory.places import AskingSignatures, OneMailing, Place
from secretariat.pledges.phrases import edition_words, lobbying_words, tally
from secretariat.pledges.rows import Lobbying, PledgeSheet
from secretariat.pledges.rules import Commitment, PledgeKind
from secretariat.ui.draw import BarPart
from secretariat.ui.dues.card import CardFigure
from secretariat.ui.pledges.words import LOOKS
from secretariat.ui.widgets.basics import button, column, icon_button, row, set_shown
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card


def asking(sheet: PledgeSheet) -> tuple[str, Place]:
    """What the main button says and where it leads: it counts those whom the desk will have ticked."""
    lines, desk = sheet.to_ask, AskingSignatures(sheet.pledge.id)
    if not lines:
        return _("Nobody to ask"), desk
    if count := sum(not (each.asked_on or each.is_leaving) for each in lines):
        return _("Ask {count} to sign", count=count), desk
    if mailing_id := max(each.leaving_in or 0 for each in lines):
        return _("See the mailing"), OneMailing(mailing_id)
    ids = tuple(each.id for each in lines)
    return _("Ask {count} again", count=len(ids)), AskingSignatures(sheet.pledge.id, ids)


class PledgeCard(Card):
    """Shows one sheet; the page answers its buttons."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 12, 16, 13), spacing=8)
        self._is_compact = self._has_withdrawn = False
        self.title, self.detail = ElidedLabel("", "title"), ElidedLabel("", "small")
        self.approaches = button("", "link")
        self.publish = button(_("Publish"), icon="globe", tip=_("The list to put up, the web site, certificates"))
        self.ask = button("", "primary", icon="send")
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        self.bar, self.strip = StackBar(thickness=12), ResultStrip("warn")
        self.legend = Legend()
        self.figures = {each: CardFigure(_(each.label), f"{tone}_fill") for each, (tone, _sign) in LOOKS.items()}
        head = row((column(self.title, self.detail, spacing=2), 1), self.approaches, self.publish, self.ask, self.more)
        self.add(
            head,
            row((self.bar, 1), self.legend, spacing=16),
            row(*((each, 1) for each in self.figures.values()), spacing=16),
            self.strip,
        )

    def show_sheet(self, sheet: PledgeSheet, lobbying: Lobbying) -> None:
        """Say a text; the approaches to officials are told with a manifesto only."""
        pledge, to_ask = sheet.pledge, sheet.to_ask
        self.title.setText(tally(sheet))
        open_to = _("open to all") if pledge.is_open else _("for members only")
        self.detail.setText(
            " · ".join(filter(None, (edition_words(pledge.edition), pledge.edition.adopted_by, open_to)))
        )
        self.ask.setText(asking(sheet)[0])
        self.ask.setEnabled(bool(to_ask))
        lines = {each: [line for line in sheet.lines if line.is_counted and line.commitment is each] for each in LOOKS}
        for each, found in lines.items():
            asked = sum(line.asked_on is not None for line in found)
            said = ngettext("{count} was asked", "{count} were asked", asked) if asked else _("none was asked yet")
            if leaving := sum(line.is_leaving for line in found):
                said = ngettext("{count} request still to leave", "{count} requests still to leave", leaving)
            if each is Commitment.SIGNED:
                said = ngettext("{count} may be published", "{count} may be published", len(sheet.published))
            elif each is Commitment.WITHDRAWN:
                said = _("not asked again")
            self.figures[each].say(number(len(found)), said if found else NOTHING)
        self._has_withdrawn = bool(lines[Commitment.WITHDRAWN])
        parts = [
            BarPart(value=len(found), token=f"{LOOKS[each][0]}_fill", text=_(each.label))
            for each, found in lines.items()
            if found
        ]
        self.bar.set_parts(parts, sentence=", ".join(each.accessibleName() for each in self.figures.values()))
        self.legend.set_parts(parts)
        self.bar.setToolTip("\n".join(each.accessibleName() for each in self.figures.values()))
        is_manifesto = pledge.kind is PledgeKind.MANIFESTO
        self.approaches.setText(_("Approaches: {count}", count=len(lobbying.rows)))
        set_shown(self.approaches, is_manifesto)
        said, rule = lobbying_words(lobbying)
        self.strip.set_result(
            "bad" if lobbying.is_over else "warn", said if is_manifesto and lobbying.is_near else "", rule
        )
        self.set_compact(self._is_compact)

    def set_compact(self, is_compact: bool) -> None:
        """On a low window the list has the room: the figures stand in its chips, the colours beside the bar."""
        self._is_compact = is_compact
        set_shown(self.legend, is_compact)
        for each, figure in self.figures.items():
            set_shown(figure, not is_compact and (self._has_withdrawn or each is not Commitment.WITHDRAWN))
