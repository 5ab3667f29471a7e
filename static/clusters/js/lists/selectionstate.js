/* Returns a text that changes when other actions may be possible for the selected objects. Frames update rows and details, but
   the actions depend on the user, so the page requests them again. `rows` are the selected rows of a list. */
(() => {
  const PARTS =
    '.page-header .state, .page-header p, .glance-headline, #main > .answer, #headline, #margin, #main .note';
  const withoutProgress = (part) => part.textContent.replace(/\d+ %/g, '');
  const cellsOf = (row) =>
    row.matches('.row') ? [...row.children].filter((cell) => !cell.querySelector('[data-use], [data-up-since]')) : row;
  const textOfFault = (fault) => fault.id + fault.querySelector('.fault-name').textContent;

  const shownTexts = (rows) => {
    if (document.getElementById('faults-on'))
      return [...document.querySelectorAll('#faults-on .fault-button')].map(textOfFault);
    if (document.getElementById('main').dataset.one === undefined) return rows.flatMap(cellsOf).map(withoutProgress);
    return [...document.querySelectorAll(PARTS)].map((part) => part.className + withoutProgress(part));
  };

  window.clusterConsole = Object.assign(window.clusterConsole || {}, {
    stateOfSelection: (rows) =>
      [
        document.getElementById('details')?.dataset.availability,
        document.getElementById('main').dataset.stamp,
        ...shownTexts(rows),
      ].join('|'),
  });
})();
