/* Says when what the wall shows may no longer be true: the connection is lost, or nothing observes a cluster. */
(() => {
  const { now, briefAge, clock, setText, unreadClusters } = window.clusterConsole;
  const find = (id) => document.getElementById(id),
    isLost = () => document.body.matches('.stale, .actions-off');

  const showLastKnown = (band, since) => {
    const part = (name) => band.querySelector(`[data-old="${name}"]`);
    setText(part('age'), briefAge((now() - since) / 1e3));
    setText(part('since'), clock.format(since).slice(0, 5));
    const { down, unknown, problem } = find('wall-answer').dataset;
    setText(part('problem'), problem ? ` [${problem}]` : '');
    setText(part('down'), Number(unknown) ? `[${down}–${Number(down) + Number(unknown)}]` : `[${down}]`);
  };

  /* Return the clusters of which the server has heard nothing, without knowing that. Anything worse stays the answer. */
  const showAges = (clusters) => {
    const isSilent = ({ id, isOld }) => !isOld && unreadClusters().has(id),
      silent = clusters.filter(isSilent),
      [lost, band] = [find('band'), find('wall-silent')],
      isHidden = !silent.length || isLost() || find('wall-answer').matches('.down, .critical');
    /* live.js shows its band when messages are late, but a lost connection is known earlier. */
    if (isLost() && (lost.hidden || !lost.querySelector('[data-band="back"]').hidden)) {
      for (const text of lost.querySelectorAll('[data-band]')) text.hidden = text.dataset.band !== 'lost';
      lost.hidden = false;
    }
    if (isLost()) showLastKnown(lost, window.clusterConsole.lastMessage());
    if (band.hidden !== isHidden) band.hidden = isHidden;
    if (!isHidden) {
      const one = band.dataset.one.replace('{cluster}', () => silent[0].name);
      setText(
        band.querySelector('.why span'),
        silent.length === 1 ? one : band.dataset.many.replace('{count}', silent.length),
      );
      showLastKnown(band, Math.min(...silent.map(({ id }) => unreadClusters().get(id))));
    }
    return new Set(silent.map(({ id }) => id));
  };

  Object.assign(window.wall, { isLost, showAges });
})();
