"""Disable, with the reason, whatever the user's role or a read-only database forbids (docs/design/sharing.md#roles).

Declare the permission once, with ``@needs`` on the function that starts the action or with ``Route.permission``.
Buttons and menu items take it from their callback, and any other way to the action shows the reason instead. A control
without such a callback takes ``needs=``, or is passed to ``restrict``. The pages are rebuilt when the role changes.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, partial, wraps
from inspect import CO_VARARGS
from typing import Any, Literal, ParamSpec, Protocol, TypeVar, cast

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QAction, QMouseEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.roles import Permission

P = ParamSpec("P")
T = TypeVar("T")

_PERMISSION = "permission"  # Qt properties of a restricted control
_REFUSAL = "refusal"
_OWN_TOOLTIP = "own_tooltip"

_WATCHED_EVENTS = frozenset(
    {
        QEvent.Type.Polish,
        QEvent.Type.Show,
        QEvent.Type.EnabledChange,
        QEvent.Type.ToolTip,
        QEvent.Type.ToolTipChange,
        QEvent.Type.MouseButtonPress,
    }
)


class _Context(Protocol):
    """Describe ``UiContext``, which imports the widgets that use this module."""

    def find_refusal(self, permission: Permission | None) -> str: ...

    def check_permission(self, permission: Permission | None) -> bool: ...

    def notify(self, text: str, *, kind: Literal["refused"]) -> None: ...


def needs(permission: Permission | None = None) -> Callable[[Callable[P, T]], Callable[P, T | None]]:
    """Make a function show the reason instead of running, unless the user has a permission.

    Its first argument must be the context, a widget or a controller. By default, that argument's ``permission`` is
    needed.
    """

    def decorate(function: Callable[P, T]) -> Callable[P, T | None]:
        code = function.__code__
        argument_count = None if code.co_flags & CO_VARARGS else code.co_argcount

        @wraps(function)
        def run_if_allowed(*args: Any, **options: Any) -> T | None:
            context = _find_context(args[0])
            if context is not None and not context.check_permission(permission or args[0].permission):
                return None
            return function(*args[:argument_count], **options)  # Qt passes all of a signal's arguments to a wrapper

        run_if_allowed.__dict__["needed"] = permission
        return run_if_allowed

    return decorate


def with_permission(permission: Permission, callback: Callable[[], T]) -> Callable[[], T]:
    """Return a copy of a callback that tells its button or menu item what it needs."""
    marked = partial(callback)
    marked.__dict__["needed"] = permission
    return marked


def get_permission(callback: object) -> Permission | None:
    """Return what a callback needs: a function marked by ``needs``, or a ``partial`` of one or with a route."""
    if hasattr(callback, "needed"):
        # ``@needs()`` without a permission means that of the object to which the method is bound.
        return callback.needed or getattr(getattr(callback, "__self__", None), "permission", None)
    if not isinstance(callback, partial):
        return None
    from secretariat.core.routes import Route

    route = callback.args[0] if callback.args else None
    return route.permission if isinstance(route, Route) else get_permission(callback.func)


def restrict(permission: Permission | None, *controls: QWidget | QAction) -> None:
    """Keep controls disabled unless the user has a permission, whatever enables them later.

    The reason is their tooltip, and a click shows it as a notice. None lifts an earlier restriction.
    """
    for control in controls:
        set_refusal(control, "")
        if permission is not None or control.property(_PERMISSION):
            control.setProperty(_PERMISSION, None if permission is None else permission.value)
            _apply_restriction(control)


def _apply_restriction(control: QWidget | QAction) -> None:
    context = _find_context(control)
    permission = control.property(_PERMISSION)
    if permission and context is None:  # not in a window yet
        control.installEventFilter(_get_filter())
        return

    reason = context.find_refusal(Permission(permission)) if permission and context is not None else ""
    if not reason:
        control.removeEventFilter(_get_filter())
        return

    set_refusal(control, reason)
    control.installEventFilter(_get_filter())
    if isinstance(control, QAction):
        control.changed.connect(_get_filter().disable_sender)
        if isinstance(menu := control.parent(), QMenu):
            explain_disabled_actions(menu)


def explain_disabled_actions(menu: QMenu) -> None:
    """Show the reason of a menu's forbidden action as a tooltip, and as a notice when it is clicked."""
    menu.setToolTipsVisible(True)
    menu.installEventFilter(_get_filter())


def set_refusal(control: QWidget | QAction, reason: str) -> None:
    """Disable a control and give it a reason. An empty one enables the control again, if it had a reason."""
    if not reason and not control.property(_REFUSAL):
        return

    if isinstance(control, QWidget) and not control.property(_REFUSAL):
        control.setProperty(_OWN_TOOLTIP, control.toolTip())
    control.setProperty(_REFUSAL, reason)
    control.setEnabled(not reason)
    control.setToolTip(reason or control.property(_OWN_TOOLTIP) or "")
    if isinstance(control, QWidget):
        control.setAccessibleDescription(reason)


def _find_context(owner: Any) -> _Context | None:
    """Return the context of a widget, from its ancestors, or that of a controller or of its page."""
    while owner is not None:
        attributes = vars(owner)
        for candidate in (owner, attributes.get("context"), attributes.get("_context")):
            if hasattr(candidate, "check_permission"):
                return cast("_Context", candidate)

        parent = QObject.parent(owner) if isinstance(owner, QObject) else None
        page = attributes.get("page") or attributes.get("_page")
        owner = page if parent is None and isinstance(page, QWidget) else parent
    return None


class _RestrictionFilter(QObject):
    """Watch the controls that are forbidden, and those that are not in a window yet."""

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        kind = event.type()
        if kind not in _WATCHED_EVENTS or not isinstance(watched, QWidget):
            return False

        if watched.property(_REFUSAL) and kind in (QEvent.Type.ToolTip, QEvent.Type.MouseButtonPress):
            _apply_restriction(watched)  # the reason changes when somebody else takes over a shared file

        reason = watched.property(_REFUSAL)
        if isinstance(event, QMouseEvent):
            return self._explain_click(watched, event, reason)

        if reason:
            # Other code may have enabled the control or replaced its tooltip.
            if watched.isEnabled() or watched.toolTip() != reason:
                set_refusal(watched, reason)
        elif kind in (QEvent.Type.Polish, QEvent.Type.Show) and watched.property(_PERMISSION):
            _apply_restriction(watched)
        return False

    def _explain_click(self, control: QWidget, event: QMouseEvent, reason: str | None) -> bool:
        """Show why the clicked control or menu item is forbidden; return whether a reason was shown."""
        if isinstance(control, QMenu):
            action = control.actionAt(event.position().toPoint())
            if action is not None:
                reason = action.property(_REFUSAL)
        if not reason:
            return False

        context = _find_context(control)
        if context is None:
            return False
        context.notify(reason, kind="refused")
        return True

    def disable_sender(self) -> None:
        action = self.sender()
        if isinstance(action, QAction) and (reason := action.property(_REFUSAL)):
            set_refusal(action, reason)


@cache
def _get_filter() -> _RestrictionFilter:
    return _RestrictionFilter()
