"""Why an alert was not delivered, or a setting is refused."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

ALERTS = {
    "alert-answer": lazy("The server answered: %(answer)s"),
    "alert-unreachable": lazy("The server could not be reached, or did not answer in time."),
    "alert-certificate": lazy(
        "The console refuses the certificate of the server: %(reason)s. The certificate must be valid for this host "
        "name, and the console's computer must trust its certificate authority."
    ),
    "alert-tls": lazy("The encrypted connection failed: %(reason)s. Check that the server uses HTTPS on this port."),
    "alert-open-in-backup": lazy(
        "A backup of the console was restored in which this message was not sent yet. It may have been sent later."
    ),
    "alert-redirect": lazy(
        "The server answered: %(answer)s. Enter the URL to which it redirects. It often begins with https."
    ),
    "alert-unconfirmed": lazy("The server took the message, but did not confirm it within %(seconds)s seconds."),
    "alert-rejected": lazy("The service did not accept the message. Check the address."),
    "alert-address-invalid": lazy("The address is not valid. Enter it again."),
    "alert-address-unreadable": lazy(
        "The stored address cannot be read, because its encryption key is missing or the address was changed. "
        "Restore the file credential-keys, or enter the address again."
    ),
    "alert-mail-unreachable": lazy(
        "The mail server %(server)s could not be reached. Check CLUSTERMGR_MAIL_HOST and CLUSTERMGR_MAIL_PORT."
    ),
    "alert-mail-sender": lazy("The sender “%(sender)s” is not an e-mail address. Correct CLUSTERMGR_MAIL_FROM."),
    "alert-mail-timeout": lazy("The mail server %(server)s did not answer in time."),
    "alert-mail-security": lazy(
        "The mail server %(server)s does not support the selected encryption or sign-in. Check "
        "CLUSTERMGR_MAIL_SECURITY and CLUSTERMGR_MAIL_USER."
    ),
    "alert-mail-unencrypted": lazy(
        "The mail server %(server)s offers no encryption, so the password was not sent. Set "
        "CLUSTERMGR_MAIL_SECURITY=NONE to send it anyway."
    ),
    "alert-mail-tls": lazy("The encrypted connection to the mail server %(server)s failed: %(reason)s"),
}

SETTINGS = {
    "alert-secret-unused": lazy("Only a signed webhook has a secret. Choose the service signed, or leave out secret."),
    "alert-rule-without-threshold": lazy("This rule has no threshold. Leave it out."),
    "silence-too-long": lazy("A silence of more than %(days)s days needs a superuser's token with the scope admin."),
}

SENTENCES = Sentences({**ALERTS, **SETTINGS})
