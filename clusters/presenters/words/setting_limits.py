"""Why a setting cannot have a value."""

from django.utils.text import capfirst
from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.fields import field_word
from clusters.presenters.words.sentences import Sentences

VALUES = {
    "wrong-setting": lazy("%(setting)s: %(why)s"),
    "enter-a-number": lazy("Enter a whole number from %(least)s to %(most)s."),
    "enter-an-amount": lazy("Enter an amount such as 8 GB. It must be a whole number of MB."),
    "amount-too-small": lazy("Enter at least %(least)s MB."),
    "amount-too-large": lazy("Enter at most %(most)s GB."),
    "setting-too-long": lazy("Enter at most %(most)s characters. This has %(length)s."),
}

SENTENCES = Sentences(VALUES, {("wrong-setting", "setting"): lambda name: capfirst(field_word(name))})
