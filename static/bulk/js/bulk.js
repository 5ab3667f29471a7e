/* The pages of bulk edits: long filters, pasted names, the summary of the form, and the live result. */
(() => {
  const SHOWN_CHOICES = 9;
  const PAUSE_MS = 1000;
  const PATIENCE_MS = 10000;

  for (const field of document.querySelectorAll('#changelist-filter .narrow')) {
    const choices = [...field.parentElement.querySelectorAll('li')];
    const narrow = () => {
      const text = field.value.trim().toLowerCase();
      choices.forEach((choice, place) => {
        const matches = text ? choice.textContent.toLowerCase().includes(text) : place < SHOWN_CHOICES;
        choice.hidden = !matches && !choice.classList.contains('selected');
      });
    };
    field.addEventListener('input', narrow);
    narrow();
  }

  // A field with one line would join the names with spaces, which names can contain too.
  document.getElementById('searchbar')?.addEventListener('paste', (event) => {
    const lines = event.clipboardData
      .getData('text')
      .trim()
      .split(/\s*[\r\n]\s*/);
    if (lines.length < 2) return;
    event.preventDefault();
    event.target.setRangeText(lines.join(','), event.target.selectionStart, event.target.selectionEnd, 'end');
  });

  document.querySelector('[data-max-bytes]')?.addEventListener('change', ({ target: field }) => {
    field.setCustomValidity(field.files[0]?.size > Number(field.dataset.maxBytes) ? field.dataset.tooLarge : '');
    field.reportValidity();
  });

  const form = document.getElementById('changes');
  const summarize = () => {
    const chosen = [...form.querySelectorAll('select')].filter((list) => list.value);
    document.getElementById('chosen').textContent = chosen
      .map((list) => {
        const option = list.selectedOptions[0];
        const field = 'needsValue' in option.dataset && list.parentElement.querySelector('input, textarea');
        const unit = field && /^[\d.,\s]+$/.test(field.value) && list.parentElement.querySelector('.unit');
        const replacement =
          list.value === 'replace' && `→ ${list.parentElement.querySelector('.replacement input').value}`;
        const words = [option.text, field && field.value.slice(0, 40), unit && unit.textContent, replacement];
        return `${list.labels[0].textContent}: ${words.filter(Boolean).join(' ')}`;
      })
      .join('; ');
  };
  if (form) {
    form.addEventListener('input', summarize);
    addEventListener('pageshow', summarize);
  }

  let readAt = new Date();
  const withoutToken = (part) => part.outerHTML.replace(/name="csrfmiddlewaretoken" value="\w+"/, '');
  const read = async (address) => {
    const answer = await fetch(address, { redirect: 'error', signal: AbortSignal.timeout(PATIENCE_MS) });
    const part = new DOMParser().parseFromString(await answer.text(), 'text/html').getElementById('result');
    if (!answer.ok || !part) throw new Error(`the result was not sent: ${answer.status}`);
    return part;
  };
  const show = (before, after) => {
    const focused = before.contains(document.activeElement) ? document.activeElement : null;
    const isSame = (other) => (focused.id ? other.id === focused.id : other.href === focused.href);
    before.replaceWith(after);
    if (focused) [...after.querySelectorAll('a, button')].find(isSame)?.focus({ preventScroll: true });
    if (after.dataset.preview) {
      if (!after.dataset.progress) location.replace(after.dataset.preview);
      return;
    }
    const title = after.querySelector('h1').textContent;
    document.title = document.title.replace(before.querySelector('h1').textContent, title);
    if (!after.dataset.progress) document.getElementById('announced').textContent = title;
  };
  const follow = async () => {
    const shown = document.getElementById('result');
    if (!shown?.dataset.progress) return;
    const notice = document.getElementById('no-contact');
    try {
      const fresh = await read(shown.dataset.progress);
      // Replacing a button between the press and the release would lose the click.
      if (withoutToken(fresh) !== withoutToken(shown) && !shown.matches(':active')) show(shown, fresh);
      readAt = new Date();
      notice.hidden = true;
    } catch {
      notice.querySelector('time').textContent = readAt.toLocaleTimeString(document.documentElement.lang);
      notice.hidden = false;
    }
    setTimeout(follow, PAUSE_MS);
  };
  setTimeout(follow, PAUSE_MS / 2);
})();
