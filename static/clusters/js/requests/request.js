/* The one function with which scripts request a part of a page. */
(() => {
  const TIME_LIMIT = 15e3;
  const page = window.clusterConsole;
  const pending = new Set();

  /* The second header says that the request is no activity of the user, and so does not extend the session. */
  const send = async (url, isQuiet) => {
    const headers = { 'HX-Request': 'true', ...(isQuiet && { 'X-Requested-With': 'live' }) };
    const controller = new AbortController();
    const timer = setTimeout(() => controller.abort(), TIME_LIMIT);
    pending.add(controller);
    try {
      const response = await fetch(url, { headers, signal: controller.signal });
      return { status: response.status, ok: response.ok && !response.redirected, text: await response.text() };
    } catch {
      return { status: 0, ok: false, text: '' };
    } finally {
      clearTimeout(timer);
      pending.delete(controller);
    }
  };
  document.addEventListener('page:left', () => pending.forEach((controller) => controller.abort()));

  /* Return the text of the response, or null if the request has failed or is no longer wanted.

     control: the button or entry that the user has pressed.
     isQuiet: nobody waits for the request, so it shows neither progress nor its failure.
     isWanted: returns false once the user has gone on to something else. */
  const request = async (url, { control = null, isQuiet = false, isWanted = () => true } = {}) => {
    const leaving = page.pageSignal();
    const showWaiting = () => isWanted() && page.showWaiting();
    const end = isQuiet ? null : page.showBusy(control, showWaiting);
    const { status, ok, text } = await send(url, isQuiet);
    end?.();
    if (!isQuiet) page.hideWaiting();
    if (leaving.aborted || !isWanted()) return null;
    if (ok) {
      if (!isQuiet) page.hideFailure();
      return text;
    }
    if (isQuiet) return null;
    /* A proxy with its own sign-in redirects. A whole page leads to the sign-in and back. */
    if (status === 401 || status === 200) location.reload();
    else page.showFailure(status, null, text);
    return null;
  };

  page.request = request;
})();
