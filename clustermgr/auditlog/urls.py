"""URLs of the page Audit log."""

from django.urls import path

from clustermgr.auditlog import views

urlpatterns = [
    path("access/audit/", views.page, name="audit-log"),
    path("access/audit/entries.csv", views.export, {"kind": "csv"}, name="audit-csv"),
    path("access/audit/entries.jsonl", views.export, {"kind": "jsonl"}, name="audit-json"),
    path("access/audit/check/", views.check, name="audit-check"),
    path("access/audit/receivers/add/", views.receiver, name="audit-receiver-add"),
    path("access/audit/receivers/<int:number>/", views.receiver, name="audit-receiver"),
    path("access/audit/receivers/<int:number>/send/", views.send, name="audit-send"),
]
