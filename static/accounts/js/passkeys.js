/* Buttons for passkeys. The server sends a question for the device, and gets its answer at the same address.
   It replies with `location` to go on, with `error`, or with nothing after a confirmation. */
(() => {
  const decode = (text) => Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (c) => c.charCodeAt(0));
  const encode = (bytes) =>
    btoa(String.fromCharCode(...new Uint8Array(bytes)))
      .replace(/\+/g, '-')
      .replace(/\//g, '_')
      .replace(/=/g, '');
  const RESPONSE_PARTS = ['clientDataJSON', 'attestationObject', 'authenticatorData', 'signature', 'userHandle'];

  const askDevice = async (options, adds) => {
    options.challenge = decode(options.challenge);
    for (const owner of [options.user, ...(options.allowCredentials ?? []), ...(options.excludeCredentials ?? [])])
      if (owner) owner.id = decode(owner.id);
    const credential = await navigator.credentials[adds ? 'create' : 'get']({ publicKey: options });
    const parts = RESPONSE_PARTS.filter((part) => credential.response[part]);
    return JSON.stringify({
      id: credential.id,
      rawId: encode(credential.rawId),
      type: credential.type,
      response: Object.fromEntries(parts.map((part) => [part, encode(credential.response[part])])),
    });
  };

  const post = async (box, form, more = {}) => {
    const token =
      form?.elements.csrfmiddlewaretoken?.value ?? JSON.parse(document.body.getAttribute('hx-headers'))['X-CSRFToken'];
    const answer = await fetch(box.dataset.passkey, {
      method: 'POST',
      headers: { 'X-CSRFToken': token, 'X-Requested-With': 'passkey' },
      body: new URLSearchParams({ next: form?.elements.next?.value ?? '', ...more }),
    });
    /* The session or the token of this page has ended. */
    if ([401, 403].includes(answer.status)) location.reload();
    return answer.json();
  };

  const show = (box, state, text) => {
    for (const part of box.querySelectorAll('[data-state]')) part.hidden = part.dataset.state !== state;
    if (text) box.querySelector('[data-state="failed"] span').textContent = text;
  };

  const run = async (box, button) => {
    const form = button.form,
      adds = 'adds' in box.dataset;
    let reply = await post(box, form);
    if (reply.publicKey) {
      const answer = await askDevice(reply.publicKey, adds);
      if (adds) {
        /* As an ordinary form, because the next page may show recovery codes. */
        form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'answer', value: answer }));
        return form.submit();
      }
      reply = await post(box, form, { answer });
    }
    if (reply.location) return location.assign(reply.location);
    if (reply.error) return show(box, 'failed', reply.error);
    show(box, 'confirmed');
    box.querySelector('[data-state="confirmed"]').focus();
    button.hidden = true;
  };

  let isWaiting = false;
  addEventListener('click', async (event) => {
    const button = event.target.closest('[data-passkey] button');
    if (!button) return;
    event.preventDefault();
    const box = button.closest('[data-passkey]');
    if (!window.PublicKeyCredential) return show(box, 'failed', box.dataset.insecure);
    if (isWaiting) return;
    isWaiting = true;
    show(box, 'waiting');
    try {
      await run(box, button);
    } catch (error) {
      show(box, 'failed', error.name === 'InvalidStateError' ? box.dataset.known : box.dataset.failed);
    }
    isWaiting = false;
  });
})();
