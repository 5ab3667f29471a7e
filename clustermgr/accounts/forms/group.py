"""The name of a new group."""

from django import forms
from django.contrib.auth.models import Group

GroupForm = forms.modelform_factory(
    Group, fields=["name"], widgets={"name": forms.TextInput({"class": "input", "autofocus": True})}
)
