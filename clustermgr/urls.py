"""The addresses of the console. Those of the cluster pages are in `clusters/urls.py`.

There is no page to reset a forgotten password: an administrator sets a new one.
"""

from django.contrib import admin
from django.contrib.auth import views
from django.urls import include, path

from clustermgr.accounts.views.signin import ChangePassword, PasswordChanged, SignIn, admin_login
from clustermgr.server.health.page import health
from clustermgr.server.metrics.page import metrics

handler400 = "clustermgr.server.error_pages.bad_request"
handler500 = "clustermgr.server.error_pages.server_failure"

urlpatterns = [
    path("admin/login/", admin_login),
    path("admin/password_change/", ChangePassword.as_view()),
    path("admin/password_change/done/", PasswordChanged.as_view()),
    path("admin/", admin.site.urls),
    path("accounts/login/", SignIn.as_view(), name="login"),
    path("accounts/logout/", views.LogoutView.as_view(), name="logout"),
    path("accounts/password_change/", ChangePassword.as_view(), name="password_change"),
    path("accounts/password_change/done/", PasswordChanged.as_view(), name="password_change_done"),
    path("accounts/", include("clustermgr.accounts.views.factors.urls")),
    path("accounts/proxy/", include("clustermgr.accounts.views.proxy")),
    path("health/details/", health, name="health"),
    path("metrics", metrics),  # the address that Prometheus uses by default
    path("i18n/", include("django.conf.urls.i18n")),
    path("", include("clustermgr.accounts.views.openid.urls")),
    path("", include("vms.urls")),
    path("", include("clusters.urls")),
]
