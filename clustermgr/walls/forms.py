"""The forms of the page "Walls": the settings of a wall, and the approval of a new screen."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.conf import settings
from django.contrib.auth.models import User
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import get_language_info, ngettext
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.walls.models import PairingCode, Wall
from clustermgr.walls.services import log, pairing
from clustermgr.walls.services.settings import free_slug, update_screens
from clusters.access.throttle import MustWait
from clusters.forms.host_addresses import parse_name
from clusters.forms.time_zones import zones
from clusters.ledger import notify
from clusters.models import Cluster

LANGUAGES = tuple((code, get_language_info(code)["name_local"]) for code, _name in settings.LANGUAGES)
TIME_ZONES = tuple((name, name) for name in zones())
INCHES = (24, 27, 32, 40, 43, 50, 55, 65, 75, 86, 98)
METRES = (1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20)
FIELD = {"class": "input"}


class WallForm(forms.ModelForm[Wall]):
    """All settings of a wall except its address, which follows from the name and never changes."""

    name = forms.CharField(max_length=100, widget=forms.TextInput(FIELD))
    clusters = forms.ModelMultipleChoiceField(
        Cluster.objects.order_by("name", "pk"), required=False, widget=forms.CheckboxSelectMultiple
    )
    language = forms.ChoiceField(choices=LANGUAGES, widget=forms.Select(FIELD))
    time_zone = forms.ChoiceField(choices=TIME_ZONES, widget=forms.Select(FIELD))
    inches = forms.IntegerField(min_value=10, max_value=300)
    metres = forms.IntegerField(min_value=1, max_value=50)
    dim_from = forms.TimeField(required=False, widget=forms.TimeInput({**FIELD, "type": "time"}, "%H:%M"))
    dim_until = forms.TimeField(required=False, widget=forms.TimeInput({**FIELD, "type": "time"}, "%H:%M"))

    class Meta:
        model = Wall
        exclude = ("slug",)  # noqa: DJ006 (every other field is a setting of the wall)

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        for field, usual in (("inches", INCHES), ("metres", METRES)):
            # Administrators may have stored another value with the administration of Django.
            sizes = sorted({*usual, getattr(self.instance, field)})
            self.fields[field].widget = forms.Select(FIELD, [(size, size) for size in sizes])

    def clean_name(self) -> str:
        """Raises ValidationError for invisible characters, and for the name of another wall."""
        name = parse_name(self.cleaned_data["name"])
        if Wall.objects.filter(name__iexact=name).exclude(pk=self.instance.pk).exists():
            raise ValidationError(_("Another wall has this name. Choose another name."))
        return name

    def clean(self) -> dict[str, Any]:
        """Check what depends on two fields."""
        cleaned: dict[str, Any] = super().clean() or {}
        if not cleaned.get("all_clusters") and not cleaned.get("clusters"):
            self.add_error("clusters", _("Select at least one cluster."))
        times = [cleaned.get("dim_from"), cleaned.get("dim_until")]
        if times.count(None) == 1 and not {"dim_from", "dim_until"} & self.errors.keys():
            self.add_error("dim_until", _("Enter both times, or none to never dim the wall."))
        return cleaned

    def save(self, commit: bool = True) -> Wall:
        """Store the wall, and show the change on its screens."""
        self.instance.slug = self.instance.slug or free_slug(self.instance.name)
        with transaction.atomic():
            wall = super().save(commit)
            if commit:
                update_screens(wall)
        return wall

    def store(self, by: User) -> Wall:
        """Save the wall, and record who has done so."""
        action = log.CHANGE if self.instance.pk else log.ADDITION
        wall = self.save()
        log.record(by, wall, action, self.changed_data)
        notify.account_changed(by.pk)  # this user may have opened the wall to see the result
        return wall


class ApprovalForm(forms.Form):
    """The code that a new screen shows, the wall for it, and its name."""

    code = forms.CharField(max_length=40)
    wall = forms.ModelChoiceField(
        Wall.objects.all(), to_field_name="slug", empty_label=None, widget=forms.Select(FIELD)
    )
    name = forms.CharField(
        max_length=100,
        required=False,
        widget=forms.TextInput({**FIELD, "placeholder": lazy("for example: Operations room, left")}),
    )

    def __init__(self, address: str, data: Mapping[str, Any] | None = None) -> None:
        super().__init__(data, auto_id="screen-%s")
        self._address = address

    def clean_code(self) -> PairingCode:
        """Return the screen that shows this code. Raises ValidationError."""
        return find_screen(self.cleaned_data["code"], self._address)

    def clean_name(self) -> str:
        """Return the name, or that of the wall if it is empty. Raises ValidationError for invisible characters."""
        wall = self.cleaned_data.get("wall")
        return parse_name(self.cleaned_data["name"] or (wall.name if wall else ""))


def find_screen(code: str, address: str) -> PairingCode:
    """Return the screen that shows this code. Raises ValidationError, with one text for wrong and expired codes."""
    try:
        return pairing.find(code, address, timezone.now())
    except pairing.UnknownCode:
        raise ValidationError(_("This code is not valid. Enter the code that the display shows now.")) from None
    except MustWait as wait:
        text = ngettext(
            "Too many wrong codes. Try again in %(count)s second.",
            "Too many wrong codes. Try again in %(count)s seconds.",
            wait.seconds,
        )
        raise ValidationError(text % {"count": wait.seconds}) from None
