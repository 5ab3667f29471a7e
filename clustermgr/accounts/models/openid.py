"""OpenID providers, and what the console keeps about their people. Secrets are in `Secret`."""

from django.db import models

from clusters.models.company_account import CompanyAccount


class OpenIdProvider(models.Model):
    """A provider at which people sign in. A new one has only a name, so that its addresses can be registered."""

    name = models.CharField(max_length=60)
    issuer = models.CharField(max_length=300, blank=True)
    client_id = models.CharField(max_length=300, blank=True)
    groups_claim = models.CharField(max_length=200, default="groups")
    scopes = models.CharField(max_length=500, default="openid profile email offline_access")
    parameters = models.CharField(max_length=500, blank=True)  # a query string that is added to each sign-in
    is_enabled = models.BooleanField(default=False)
    reports_sign_in_time = models.BooleanField(default=False)  # one of its ID tokens had the claim `auth_time`
    offers_revocation = models.BooleanField(default=False)  # as of its last ID token
    problem = models.CharField(max_length=40, blank=True)  # the `Problem` that keeps everybody from signing in
    failing_since = models.DateTimeField(null=True, blank=True)

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return self.name

    @property
    def source(self) -> str:
        """The value in `CompanyAccount` and `DirectoryGroup`."""
        return f"openid-{self.pk}"


class OpenIdRenewal(models.Model):
    """When the console last tried to renew the sign-in of a person, and why this failed."""

    account = models.OneToOneField(CompanyAccount, on_delete=models.CASCADE, related_name="openid_renewal")
    provider = models.ForeignKey(OpenIdProvider, on_delete=models.CASCADE, related_name="renewals")
    tried_at = models.DateTimeField(null=True)  # None: as soon as possible
    problem = models.CharField(max_length=40, blank=True)  # a `Problem`

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return str(self.account)


class OpenIdRevocation(models.Model):
    """A refresh token that the console no longer needs. The row outlives its provider and its account."""

    issuer = models.CharField(max_length=300)
    client_id = models.CharField(max_length=300)
    subject = models.CharField(max_length=255)
    created_at = models.DateTimeField()
    tried_at = models.DateTimeField(null=True)

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return f"{self.subject} at {self.issuer}"


class OpenIdLinkRequest(models.Model):
    """A new person with the e-mail address of an existing account. A superuser decides whether they are the same."""

    provider = models.ForeignKey(OpenIdProvider, on_delete=models.CASCADE, related_name="link_requests")
    subject = models.CharField(max_length=255)
    name = models.CharField(max_length=150)
    email = models.CharField(max_length=254)
    is_email_verified = models.BooleanField()
    requested_at = models.DateTimeField()
    is_separate = models.BooleanField(default=False)  # decided: the person gets a new account

    class Meta:
        app_label = "clusters"
        constraints = [models.UniqueConstraint(fields=["provider", "subject"], name="one_link_request_per_identity")]

    def __str__(self) -> str:
        return self.name
