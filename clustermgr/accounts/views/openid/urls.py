"""Addresses of OpenID Connect. Providers store those of `callback` and `sign-out`, so they never change."""

from django.urls import path

from clustermgr.accounts.views.openid import providers, visits

urlpatterns = [
    path("accounts/openid/confirm/", visits.confirm, name="openid-confirm"),
    path("accounts/openid/<int:number>/", visits.sign_in, name="openid-sign-in"),
    path("accounts/openid/<int:number>/callback/", visits.callback, name="openid-callback"),
    path("accounts/openid/<int:number>/sign-out/", visits.receive_sign_out, name="openid-sign-out"),
    path("access/sign-in/openid/new/", providers.add, name="openid-add"),
    path("access/sign-in/openid/<int:number>/", providers.edit, name="openid-provider"),
    path("access/sign-in/openid/<int:number>/test/", providers.run_test, name="openid-test"),
    path("access/sign-in/openid/<int:number>/delete/", providers.delete, name="openid-delete"),
    path("access/sign-in/openid/<int:number>/link/<int:wanted>/", providers.link, name="openid-link"),
]
