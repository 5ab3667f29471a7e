"""A member of the staff with access to one cluster finds no other one on any page of the administration."""

import re

import pytest
from django.contrib import admin
from django.contrib.auth.models import Group, Permission, User
from django.test import Client
from django.urls import reverse

from clusters.admin.readonly import Scoped
from clusters.models import Cluster, Grant, GroupGrant, LimitedPermission, SavedQuery
from clusters.operations import services

SECRET = "classified"


@pytest.fixture
def root(db):
    browser = Client()
    browser.force_login(User.objects.create_superuser("root"))
    return browser


@pytest.fixture
def staff(cluster, alice, root):
    """A superuser has given a group, and the people in it, rights on Alice's cluster and on a hidden one."""
    other, user = services.add_cluster(SECRET, f"{SECRET}-cluster", "simulator"), User.objects.get(username="alice")
    User.objects.filter(pk=user.pk).update(is_staff=True)
    user.user_permissions.set(Permission.objects.all())
    group, dave = Group.objects.create(name="team"), User.objects.create_user("dave")
    fields = {"name": "team", "grants-TOTAL_FORMS": 3, "grants-INITIAL_FORMS": 0}
    for number, key in enumerate((cluster.pk, other.pk, "")):
        fields |= {f"grants-{number}-cluster": key, f"grants-{number}-tier": Grant.Tier.READER}
    assert root.post(address(Group, "change", group.pk), fields).status_code == 302
    dave.groups.add(group)
    for own in (cluster, other):
        Grant.objects.create(user=dave, cluster=own, tier=Grant.Tier.READER)
        LimitedPermission.objects.create(group=group, cluster=own, limit_kind="cluster", action_set="use")
        SavedQuery.objects.create(user=dave, cluster=own, name="mine", query=f"node={own.slug}")
    return alice


def address(model, view, *arguments):
    return reverse(f"admin:{model._meta.app_label}_{model._meta.model_name}_{view}", args=arguments)


def pages_of(model, page):
    yield from (address(model, view) for view in ("changelist", "add"))
    for row in model._default_manager.order_by("pk")[: 1 if isinstance(page, Scoped) else None]:
        yield from (address(model, view, row.pk) for view in ("change", "history", "delete"))
    for field in page.autocomplete_fields:
        query = {"app_label": model._meta.app_label, "model_name": model._meta.model_name, "field_name": field}
        yield reverse("admin:autocomplete", query=query)


def has_cluster(model):
    return model is Cluster or any(field.related_model is Cluster for field in model._meta.get_fields())


@pytest.mark.slow
def test_no_table_of_people_or_rights_names_a_hidden_cluster(staff):
    """tests/clusters/pages/access/test_cluster_visibility.py opens the tables of the clusters themselves."""
    tables = (User, Group, Cluster, Grant, GroupGrant, LimitedPermission, SavedQuery)
    pages = [path for model in tables for path in pages_of(model, admin.site.get_model_admin(model))]
    assert [path for path in pages if SECRET in staff.get(path).text] == []


def test_the_page_of_a_group_still_shows_the_other_rights(staff, root, cluster):
    page = address(Group, "change", Group.objects.get().pk)
    assert re.findall(r"team: Reader of ([\w -]*\w)", staff.get(page).text) == [str(cluster), "all clusters"]
    assert SECRET in root.get(page).text
    assert SECRET in root.get(address(Group, "history", Group.objects.get().pk)).text


@pytest.mark.slow
def test_every_table_inline_and_filter_with_clusters_leaves_out_hidden_ones(staff, cluster):
    request, hidden = staff.get("/admin/").wsgi_request, Cluster.objects.get(slug=SECRET)
    pages = [page for model, page in admin.site._registry.items() if page.has_view_permission(request)]
    inlines = [inline for page in pages for inline in page.get_inline_instances(request)]
    for page in (*pages, *inlines):
        if has_cluster(page.model) and not (page in inlines and page.parent_model is Cluster):
            # The query itself, because most of these tables are empty here.
            assert f"IN ({cluster.pk})" in str(page.get_queryset(request).query), page
    for page in pages:
        assert not page.has_add_permission(request), page  # so no form offers a choice of clusters
        assert not page.has_change_permission(request), page
        changes = page.get_changelist_instance(request)
        for choices in changes.filter_specs:
            assert not [own for own in choices.choices(changes) if hidden.name in str(own["display"])], page
