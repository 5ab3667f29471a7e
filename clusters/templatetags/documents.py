"""The template tag for links to the documentation."""

from django import template
from django.template import Context

from clusters.presenters.documents.help_links import explanation_of

register = template.Library()


@register.simple_tag(takes_context=True)
def documentation(context: Context) -> str:
    """Return the URL of the document that explains the present page."""
    match = getattr(context.get("request"), "resolver_match", None)
    return explanation_of((match.url_name if match else "") or "")
