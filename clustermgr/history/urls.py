"""URLs of the time bar and of comparisons."""

from django.urls import path

from clustermgr.history.views import comparison, entrance, timebar

urlpatterns = [
    path("clusters/<slug:slug>/look-back/", entrance.begin, name="look-back"),
    path("clusters/<slug:slug>/look-back/now/", entrance.now, name="look-back-now"),
    path("look-back/", timebar.of_all_clusters, name="timebar-clusters"),
    path("clusters/<slug:slug>/moment/", timebar.moment, name="timebar-moment"),
    path("clusters/<slug:slug>/compare/", comparison.page, name="compare"),
    path("clusters/<slug:slug>/compare.csv", comparison.sheet, name="compare-sheet"),
]
