"""The forms of actions on many objects: the questions of the action, and the confirmation after the preview."""

from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from clusters.domain.actions.definition import LISTS, Action, AnswerKind, Question
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.presenters.actions.fields import Field, dialog_field
from clusters.presenters.words.fields import field_word
from clusters.presenters.words.names import names_of

TYPED_ABOVE = 5
"""For more objects, the user has to type their number to confirm."""

PREFIX = "ask"  # Django's administration has its own field named "action"
OF_ONE_CLUSTER = frozenset({AnswerKind.NODE, AnswerKind.DISK, AnswerKind.OBJECT}) | LISTS

Sent = Mapping[str, Any] | None


def is_about_one_cluster(action: Action) -> bool:
    """Return whether an answer names an object of one cluster, such as a node."""
    return any(question.answer in OF_ONE_CLUSTER for question in action.questions)


class Questions(forms.Form):
    """The questions of the action, answered once for all objects.

    Of several questions, each begins empty and then changes nothing. Removing a value needs its own check box.
    """

    def __init__(self, action: Action, state: State, keys: Sequence[Key], sent: Sent) -> None:
        super().__init__(sent, prefix=PREFIX)
        self._action = action
        for question in action.questions:
            field = _field(dialog_field(question, action, state, keys, names_of(state)), question)
            self.fields[question.name] = field
            if len(action.questions) > 1 and not field.required:
                field.initial = None
                field.help_text = _("Leave this empty to keep the present values.")
                if question.clears:
                    label = _("Remove the present %(setting)s") % {"setting": field_word(question.name).lower()}
                    self.fields[_removal(question)] = forms.BooleanField(label=label, required=False, label_suffix="")

    def clean(self) -> None:
        if len(self._action.questions) > 1 and not self.errors and not self.answers():
            self.add_error(None, _("Enter at least one value."))
        for question in self._action.questions:
            if self.cleaned_data.get(question.name) and self.cleaned_data.get(_removal(question)):
                self.add_error(question.name, _("Enter a value or remove it, not both."))

    def answers(self) -> dict[str, str]:
        """Return the answers by the names of their questions."""
        return {
            question.name: text
            for question in self._action.questions
            if (text := _text(question.answer, self.cleaned_data[question.name])) or self._takes_empty(question)
        }

    def _takes_empty(self, question: Question) -> bool:
        return bool(self.cleaned_data.get(_removal(question), not question.optional))


class Consent(forms.Form):
    """The confirmation: a reason and, for many objects, their number."""

    def __init__(self, action: Action, changing: int, sent: Sent) -> None:
        super().__init__(sent, prefix=PREFIX)
        self._changing = changing
        self.fields["reason"] = forms.CharField(label=_("Reason"), max_length=500, required=action.wants_reason)
        # The number is computed again, so that a number typed for an outdated preview is refused.
        if changing > TYPED_ABOVE:
            label = _("To confirm, type %(count)s (the number of objects that will change).") % {"count": changing}
            self.fields["typed"] = forms.CharField(label=label, max_length=10)

    def clean_typed(self) -> str:
        """Check the typed number. Raises ValidationError."""
        typed = str(self.cleaned_data["typed"]).strip()
        if typed != str(self._changing):
            raise forms.ValidationError(_("Type the number of objects that will change."))
        return typed


def _removal(question: Question) -> str:
    """Return the name of the check box that removes the value."""
    return f"remove_{question.name}"


def _field(field: Field, question: Question) -> forms.Field:
    choices = [(option.value, option.label) for option in field.options if not option.refused]
    required = not (field.optional or question.clears)
    chosen = [option.value for option in field.options if option.selected]
    match field.widget:
        case "several":
            return forms.MultipleChoiceField(choices=choices, label=field.label, required=required, initial=chosen)
        case "nodes" | "choice" | "select":
            must = required and "" not in dict(choices)
            first = next(iter(chosen), None)
            return forms.ChoiceField(choices=choices, label=field.label, required=must, initial=first)
        case "flag":
            return forms.BooleanField(label=field.label, required=False, initial=bool(field.value))
        case "number":
            return forms.IntegerField(
                label=field.label,
                help_text=field.hint,
                required=required,
                initial=field.value,
                min_value=question.least,
                max_value=question.most,
            )
        case _:
            return forms.CharField(label=field.label, required=required, initial=field.value)


def _text(answer: AnswerKind, value: Any) -> str:
    if answer in LISTS:
        return ",".join(value)
    if answer is AnswerKind.FLAG:
        return "on" if value else "off"
    return "" if value is None else str(value)
