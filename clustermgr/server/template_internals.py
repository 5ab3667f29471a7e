"""Compiles templates without their line breaks, and keeps the line numbers of the source for error messages.

Django has no hook between its lexer and its parser, so this file repeats the two methods that lead there.
"""

from collections.abc import Sequence

from django.template import TemplateDoesNotExist
from django.template.base import DebugLexer, Lexer, NodeList, Origin, Parser, Template, Token, TokenType
from django.template.loaders import base, cached

from clustermgr.server.template_lines import join_lines


def joined_tokens(source: str, with_positions: bool = False) -> list[Token]:
    """Return the tokens of `join_lines(source)`, each with its line in `source`."""
    lexer = DebugLexer if with_positions else Lexer
    tokens = lexer(source).tokenize()
    for index, token in enumerate(tokens):
        if token.token_type is TokenType.TEXT:
            before = _placeholder(tokens, index - 1)
            after = _placeholder(tokens, index + 1)
            token.contents = join_lines(before + token.contents + after).removeprefix(before).removesuffix(after)
    return [token for token in tokens if token.contents or token.token_type is not TokenType.TEXT]


def _placeholder(tokens: Sequence[Token], index: int) -> str:
    """Return a text that has the same effect on a line break beside it as this token."""
    if not 0 <= index < len(tokens):
        return ""
    return "{{}}" if tokens[index].token_type is TokenType.VAR else "{%%}"


class JoinedTemplate(Template):
    def compile_nodelist(self) -> NodeList:
        tokens = joined_tokens(self.source, with_positions=self.engine.debug)
        parser = Parser(tokens, self.engine.template_libraries, self.engine.template_builtins, self.origin)
        try:
            nodes = parser.parse()
        except Exception as error:
            if self.engine.debug:
                vars(error)["template_debug"] = self.get_exception_info(error, vars(error)["token"])
            raise
        self.extra_data = parser.extra_data
        return nodes


class JoiningLoader(base.Loader):
    def get_template(self, template_name: str, skip: list[Origin] | None = None) -> Template:
        tried = []
        for origin in self.get_template_sources(template_name):
            if skip and origin in skip:
                tried.append((origin, "Skipped to avoid recursion"))
                continue
            try:
                source = self.get_contents(origin)
            except TemplateDoesNotExist:
                tried.append((origin, "Source does not exist"))
                continue
            return JoinedTemplate(source, origin, template_name, self.engine)
        raise TemplateDoesNotExist(template_name, tried=tried)

    def get_contents(self, origin: Origin) -> str:
        raise TemplateDoesNotExist(origin)


class Loader(cached.Loader, JoiningLoader):
    """Django's cached loader. It finds and reads a template, and leaves compiling it to its next base class."""
