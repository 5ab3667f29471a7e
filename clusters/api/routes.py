"""The table of the addresses of the API. `clustermgr/server/api` makes the API and its schema from it."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal, TypeVar

from django.http import HttpResponseBase

from clusters.domain.requests.scopes import Scope

Method = Literal["GET", "POST", "PATCH", "DELETE"]
View = TypeVar("View", bound=Callable[..., HttpResponseBase])


@dataclass(frozen=True)
class Route:
    """An address. In `path`, `{key:name}` is the id of an object, which can contain any character."""

    method: Method
    path: str
    scope: Scope
    view: Callable[..., HttpResponseBase]
    responses: Mapping[int, Any]  # by status, the class of the answer; None if it is not JSON, or empty
    tag: str
    can_check: bool
    extra: Mapping[str, Any]  # merged into its part of the schema
    accepts_limits: bool


ROUTES: list[Route] = []


def route(
    method: Method,
    path: str,
    scope: Scope,
    *,
    response: Any,
    tag: str,
    can_check: bool = False,
    extra: Mapping[str, Any] | None = None,
    accepts_limits: bool = False,
) -> Callable[[View], View]:
    """Add a view as an address. Its name is the id of the operation, and the first line of its docstring the summary.

    `response` is the class of the answer, or a dictionary of classes by status. With `can_check`, the view has the
    parameter `check: bool = False` and changes nothing if it is true. The scope `read` is then enough. With
    `accepts_limits`, limited permissions are enough to reach the view, which must check them for each object.
    """

    def add(view: View) -> View:
        responses = response if isinstance(response, dict) else {200: response}
        ROUTES.append(
            Route(
                method=method,
                path=path,
                scope=scope,
                view=view,
                responses=responses,
                tag=tag,
                can_check=can_check,
                extra=extra or {},
                accepts_limits=accepts_limits,
            )
        )
        return view

    return add
