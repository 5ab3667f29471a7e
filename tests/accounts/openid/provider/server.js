/* A real OpenID provider on loopback. Arguments: its port, the console's redirect address, a JSON file of people. */
import { generateKeyPairSync } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

const [port, redirect, peopleFile] = process.argv.slice(2);
const people = () => JSON.parse(readFileSync(peopleFile, 'utf8'));
const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });

/* The console is at 127.0.0.1, so the browser treats localhost as another site. */
const provider = new Provider(`http://localhost:${port}`, {
  clients: [
    {
      client_id: 'console',
      client_secret: 'secret of the tests',
      redirect_uris: [redirect],
      grant_types: ['authorization_code', 'refresh_token'],
    },
  ],
  jwks: { keys: [key] },
  cookies: { keys: ['cookie key of the tests'] },
  pkce: { required: () => true },
  claims: { openid: ['sub', 'amr'], email: ['email', 'email_verified'], profile: ['preferred_username', 'groups'] },
  features: { devInteractions: { enabled: false }, revocation: { enabled: true } },
  issueRefreshToken: () => true,
  rotateRefreshToken: true,
  findAccount: (_context, sub) => people()[sub] && { accountId: sub, claims: () => ({ sub, ...people()[sub] }) },
  /* As in a company: people are not asked for their consent. */
  async loadExistingGrant({ oidc }) {
    const grant = new provider.Grant({ clientId: 'console', accountId: oidc.session.accountId });
    grant.addOIDCScope('openid profile email');
    await grant.save();
    return grant;
  },
});

const revoked = [];
let isLikeGoogle = false;

provider.use(async (context, next) => {
  if (context.path === '/auth' && isLikeGoogle) {
    /* Google forces no new sign-in, and does not report its time. */
    const { max_age, prompt, ...others } = context.query;
    context.query = others;
  }
  if (context.path === '/like-google') {
    context.body = isLikeGoogle = true;
  } else if (context.path === '/token/revocation') {
    await next();
    if (context.oidc.entities.RefreshToken) revoked.push(context.oidc.entities.RefreshToken.accountId);
  } else if (context.path === '/revoked') {
    context.body = revoked;
  } else if (context.path === '/sign-out-message') {
    /* The library does not send to loopback addresses, so tests get only the signed message. */
    const message = new provider.IdToken({}, { client: await provider.Client.find('console') });
    message.set('sub', context.query.sub);
    message.set('jti', crypto.randomUUID());
    message.set('events', { 'http://schemas.openid.net/event/backchannel-logout': {} });
    context.body = await message.issue({ use: 'logout' });
  } else if (!context.path.startsWith('/interaction/')) {
    await next();
  } else if (context.method === 'GET') {
    context.type = 'html';
    context.body = '<form method="post"><input name="person"><button>Sign in</button></form>';
  } else {
    const accountId = new URLSearchParams(await text(context.req)).get('person');
    const login = { accountId, amr: people()[accountId].amr ?? ['pwd'] };
    context.status = 303;
    context.redirect(await provider.interactionResult(context.req, context.res, { login }));
  }
});

provider.listen(Number(port), '127.0.0.1', () => console.log('listening'));
