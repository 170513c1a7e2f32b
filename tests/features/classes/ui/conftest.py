"""Load the fixtures of the window tests."""

from tests.helpers.ui.fixtures import *  # noqa: F403
