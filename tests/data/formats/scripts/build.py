"""Build a stored file with the released version that is on ``PYTHONPATH``. See ``tests/data/README.md``."""

from __future__ import annotations

import argparse
import contextlib
import dataclasses
import os
import sys
import tempfile
from datetime import date
from pathlib import Path

# Steps run in the order of these imports: a meeting under way would forbid a merge.
# isort: off
import member_steps
import network_steps  # noqa: F401
import money_steps
import meeting_steps
import later_steps

# isort: on
from old_version import REVISION, OldVersion, find
from samples import typed
from step_list import STEPS


def build_small_demonstration(old: OldVersion) -> None:
    profiles = sys.modules[find("DemoProfile|Profile(?=:)").__module__].PROFILES
    profiles["metropole"] = dataclasses.replace(profiles["metropole"], events=12)
    if REVISION < "0041":
        old.app.build_demonstration(members=38)
    else:
        find("build_demo")(old.app, members=38)


def build_cluster(old: OldVersion) -> None:
    """Build the smallest demonstration of a cluster, then use every feature that it leaves out."""
    build_small_demonstration(old)
    for step in STEPS:
        step(old)
    if REVISION >= "0041":
        old.do("User.save", name="Dominique Signataire", role="full")


def build_club(old: OldVersion) -> None:
    find("build_demo")(old.app, profile="club")
    member_steps.describe_association(old)
    if REVISION >= "0122":
        later_steps.change_classes(old)
    old.do("lock", date(2026, 8, 31))


def build_shared_email(old: OldVersion) -> None:
    """Send one e-mail to two members with a build of 0.1.0 that stored all its parts with the first."""
    build_small_demonstration(old)
    member_steps.describe_association(old)
    member_steps.add_members(old)
    member_steps.write_to_shared_address(old)


def continue_work(old: OldVersion) -> None:
    """Work with 1.2.0 in the cluster of revision 0026, which it has just upgraded."""
    meeting_steps.finish_minutes(old, 5)
    meeting_steps.correct_minutes(old)
    meeting_steps.write_short_minutes(old)
    money_steps.keep_books(old, date(2026, 8, 1))
    party_id = member_steps.find_party(old, "Atelier Témoin")
    old.do("Dues.record_payment", party_id=party_id, amount="11.11", paid_on=date(2026, 12, 14), note=typed("après"))


def main() -> None:
    builders = {"cluster": build_cluster, "club": build_club, "email": build_shared_email, "continued": continue_work}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("content", choices=builders)
    parser.add_argument("target", help="a file, or the URL of an empty PostgreSQL database")
    arguments = parser.parse_args()
    target = arguments.target if "://" in arguments.target else Path(arguments.target).absolute()

    with tempfile.TemporaryDirectory() as home, contextlib.chdir(home):
        os.environ["SECRETARIAT_HOME"] = home
        old = OldVersion(target, is_new=arguments.content != "continued")
        builders[arguments.content](old)
        old.app.close()


if __name__ == "__main__":
    main()
