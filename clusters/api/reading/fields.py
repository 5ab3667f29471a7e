"""What the descriptions of all objects have in common."""

from collections.abc import Mapping
from typing import Annotated, Any

from pydantic import Field

from clusters.api.schemas import Output

Description = Mapping[str, Any]
"""An object of any kind, for code that finds its fields by name, such as the filters."""


class Identity(Output):
    id: Annotated[str, Field(description="Can contain any character, so encode it in URLs.")]
    name: str
