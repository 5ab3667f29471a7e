"""The OpenAPI schema of the API."""

import json
from functools import cache
from typing import Any

from django.utils import translation
from pydantic import TypeAdapter

from clustermgr.server.api.defaults import describe_defaults
from clustermgr.server.api.endpoints import PREFIX, api
from clustermgr.server.api.examples import add_examples, add_search_words
from clustermgr.server.api.webhooks import describe_webhooks
from clusters.api.problems import CONTENT_TYPE, ProblemOut

ERRORS = {
    "4XX": "400 unreadable, 401 no valid token, 403 permission or scope missing, 404 not found or not visible, "
    "409 not possible now, 422 invalid value, 429 too many requests",
    "503": "The console cannot answer now. `Retry-After` says when to try again",
}
WITHOUT_BODY = {"413": "The request is too large", "414": "The address is too long"}
"""The web server sends these before the API sees the request."""


@cache
def schema_text() -> str:
    """Return the schema as JSON. It is always in English."""
    with translation.override("en"):
        schema: dict[str, Any] = json.loads(json.dumps(api.get_openapi_schema(path_prefix=PREFIX), default=str))
    components = schema["components"]
    components["schemas"]["Problem"] = TypeAdapter(ProblemOut).json_schema(mode="serialization") | {"title": "Problem"}
    content = {CONTENT_TYPE: {"schema": {"$ref": "#/components/schemas/Problem"}}}
    components["responses"] = {
        f"Error{code}": {"description": text, "content": content} for code, text in ERRORS.items()
    }
    components["responses"] |= {f"Error{code}": {"description": text} for code, text in WITHOUT_BODY.items()}
    references = {code: {"$ref": f"#/components/responses/Error{code}"} for code in (*ERRORS, *WITHOUT_BODY)}
    for methods in schema["paths"].values():
        for operation in methods.values():
            operation["responses"] |= references
    add_examples(schema["paths"])
    add_search_words(schema["paths"])
    describe_defaults(components["schemas"].values())
    schema |= {"servers": [{"url": "/", "description": "This console"}], "webhooks": describe_webhooks()}
    return json.dumps(schema, separators=(",", ":"))
