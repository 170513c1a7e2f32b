"""Define the routes to the screens of classes."""

from secretariat.core.routes import Route, WindowRoute


class ClassesRoute(Route, frozen=True):
    """List the classes of the season that starts in ``year``, or of the running one, and select one if given."""

    activity_id: int | None = None
    year: int | None = None


class EnrolWaitingPupilRoute(ClassesRoute, frozen=True, kw_only=True):
    """Show a class, and open the form that enrols somebody who waits for it."""

    party_id: int


class PrintClassListsRoute(WindowRoute, frozen=True):
    """Preview the teacher's list of a class, or else of all classes."""

    activity_id: int | None = None
    year: int | None = None


class PrintTimetableRoute(WindowRoute, frozen=True):
    """Preview the week's timetable."""

    year: int | None = None
