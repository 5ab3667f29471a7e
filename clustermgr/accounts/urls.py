"""URLs for signing in, and of the pages Access, Sessions and Tokens.

OpenID providers store the URLs `callback` and `sign-out`, so those never change. None of allauth's own pages has
a URL. There is no page to reset a forgotten password: an administrator sets a new one.
"""

from django.contrib.auth.views import LogoutView
from django.urls import path

from clustermgr.accounts.views import programs, proxy, sessions, signin, tokens
from clustermgr.accounts.views.access import (
    all_sessions,
    directory,
    factor_rule,
    giving,
    mapped_groups,
    rights,
    sign_in_page,
    view_as,
)
from clustermgr.accounts.views.factors import entering, own
from clustermgr.accounts.views.openid import providers, visits

urlpatterns = [
    path("accounts/login/", signin.SignIn.as_view(), name="login"),
    path("accounts/logout/", LogoutView.as_view(), name="logout"),
    path("accounts/password_change/", signin.ChangePassword.as_view(), name="password_change"),
    path("accounts/password_change/done/", signin.PasswordChanged.as_view(), name="password_change_done"),
    path("admin/login/", signin.admin_login),
    path("admin/password_change/", signin.ChangePassword.as_view()),
    path("admin/password_change/done/", signin.PasswordChanged.as_view()),
    path("accounts/factor/", entering.page, name="factor"),
    path("accounts/factor/passkey/", entering.factor_by_passkey, name="factor-passkey"),
    path("accounts/login/passkey/", entering.sign_in_by_passkey, name="login-passkey"),
    path("accounts/confirm/passkey/", entering.confirm_by_passkey, name="confirm-passkey"),
    path("accounts/factors/", own.page, name="factors"),
    path("accounts/factors/app/", own.add_app, name="factors-app"),
    path("accounts/factors/passkey/", own.add_passkey, name="factors-passkey"),
    path("accounts/factors/recovery/", own.renew_recovery_codes, name="factors-recovery"),
    path("accounts/factors/<int:number>/remove/", own.remove, name="factors-remove"),
    path("accounts/proxy/", proxy.sign_in, name="proxy-sign-in"),
    path("accounts/proxy/signed-out/", proxy.signed_out, name="proxy-signed-out"),
    path("accounts/openid/confirm/", visits.confirm, name="openid-confirm"),
    path("accounts/openid/<int:number>/", visits.sign_in, name="openid-sign-in"),
    path("accounts/openid/<int:number>/callback/", visits.callback, name="openid-callback"),
    path("accounts/openid/<int:number>/sign-out/", visits.receive_sign_out, name="openid-sign-out"),
    path("access/sign-in/openid/new/", providers.add, name="openid-add"),
    path("access/sign-in/openid/<int:number>/", providers.edit, name="openid-provider"),
    path("access/sign-in/openid/<int:number>/test/", providers.run_test, name="openid-test"),
    path("access/sign-in/openid/<int:number>/delete/", providers.delete, name="openid-delete"),
    path("access/sign-in/openid/<int:number>/link/<int:wanted>/", providers.link, name="openid-link"),
    path("access/", rights.page, name="access"),
    path("access/people/<int:number>/", rights.person, name="access-person"),
    path("access/groups/<int:number>/", rights.group, name="access-group"),
    path("access/groups/new/", giving.new_group, name="access-new-group"),
    path("access/give/", giving.give, name="access-give"),
    path("access/give/command/", giving.as_command, name="access-give-command"),
    path("access/give/effect/", giving.effect, name="access-effect"),
    path("access/rights/<slug:table>/<int:number>/", giving.give, name="access-change"),
    path("access/rights/<slug:table>/<int:number>/effect/", giving.effect, name="access-change-effect"),
    path("access/rights/<slug:table>/<int:number>/remove/", giving.remove, name="access-remove"),
    path(
        "access/rights/<slug:table>/<int:number>/remove/command/", giving.remove_command, name="access-remove-command"
    ),
    path("access/view-as/", view_as.start, name="view-as"),
    path("access/view-as/stop/", view_as.stop, name="view-as-stop"),
    path("access/sign-in/", sign_in_page.page, name="access-sign-in"),
    path("access/sign-in/second-factor/", factor_rule.page, name="factor-rule"),
    path("access/sign-in/sessions/", all_sessions.page, name="all-sessions"),
    path("access/sign-in/sessions/<int:number>/end/", all_sessions.end, name="all-sessions-end"),
    path("access/sign-in/groups/<slug:source>/", mapped_groups.page, name="mapped-groups"),
    path("access/sign-in/groups/<slug:source>/<int:number>/", mapped_groups.page, name="mapped-group"),
    path("access/sign-in/groups/<slug:source>/<int:number>/remove/", mapped_groups.remove, name="mapped-group-remove"),
    path("access/sign-in/directory/", directory.page, name="directory"),
    path("access/sign-in/directory/remove/", directory.remove, name="directory-remove"),
    path("sessions/", sessions.page, name="sessions"),
    path("sessions/end/", sessions.end, name="sessions-end"),
    path("tokens/", tokens.page, name="tokens"),
    path("tokens/new/", tokens.new, name="token-new"),
    path("tokens/<int:renewed>/renew/", tokens.new, name="token-renew"),
    path("tokens/<int:number>/end/", tokens.end, name="token-end"),
    path("tokens/programs/new/", programs.edit, name="program-new"),
    path("tokens/programs/<int:number>/", programs.edit, name="program"),
    path("tokens/programs/<int:number>/delete/", programs.delete, name="program-delete"),
    path("tokens/programs/<int:program>/token/", tokens.new, name="program-token"),
]
