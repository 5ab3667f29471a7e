"""Addresses for second factors, below /accounts/. None of allauth's own pages has an address."""

from django.urls import path

from clustermgr.accounts.views.factors import entering, own

urlpatterns = [
    path("factor/", entering.page, name="factor"),
    path("factor/passkey/", entering.factor_by_passkey, name="factor-passkey"),
    path("login/passkey/", entering.sign_in_by_passkey, name="login-passkey"),
    path("confirm/passkey/", entering.confirm_by_passkey, name="confirm-passkey"),
    path("factors/", own.page, name="factors"),
    path("factors/app/", own.add_app, name="factors-app"),
    path("factors/passkey/", own.add_passkey, name="factors-passkey"),
    path("factors/recovery/", own.renew_recovery_codes, name="factors-recovery"),
    path("factors/<int:number>/remove/", own.remove, name="factors-remove"),
]
