/* Turns descriptions into SVG. A description is [tag, attributes, ...children]; a child is another one, or a text.
   Names therefore never become markup. */
(() => {
  const SVG = 'http://www.w3.org/2000/svg',
    MAX_MEASURED = 5000;
  const rounded = (value) => (typeof value === 'number' ? Math.round(value * 10) / 10 : value);
  const create = ([tag, attributes, ...children]) => {
    const element = document.createElementNS(SVG, tag);
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, rounded(value));
    element.append(...children.filter(Boolean).map((child) => (Array.isArray(child) ? create(child) : child)));
    return element;
  };

  /* Show these descriptions in the drawing. Only those that differ from the last call are made again. */
  const drawn = new WeakMap();
  const show = (drawing, parts) => {
    const before = drawing.firstChild ? (drawn.get(drawing) ?? []) : [],
      texts = parts.map((part) => JSON.stringify(part));
    texts.forEach((text, place) => {
      const old = drawing.children[place];
      if (!old) drawing.append(create(parts[place]));
      else if (text !== before[place]) old.replaceWith(create(parts[place]));
    });
    while (drawing.children.length > parts.length) drawing.lastChild.remove();
    drawn.set(drawing, texts);
  };

  const canvas = document.createElement('canvas').getContext('2d'),
    widths = new Map();
  const measure = (text, size, weight = 440) => {
    const key = `${weight} ${text}`;
    if (!widths.has(key)) {
      if (widths.size > MAX_MEASURED) widths.clear();
      canvas.font = `${weight} 100px ${getComputedStyle(document.body).fontFamily}`;
      widths.set(key, canvas.measureText(text).width / 100);
    }
    return widths.get(key) * size;
  };
  /* Return the text, or as much as fits. Names often differ at their end, so they lose their middle. */
  const shorten = (text, size, weight, width, isName) => {
    const letters = [...text];
    const kept = (count) =>
      isName
        ? `${letters.slice(0, count >> 1).join('')}…${letters.slice(letters.length - ((count + 1) >> 1)).join('')}`
        : `${letters.slice(0, count).join('').trimEnd()}…`;
    const whole = measure(text, size, weight);
    if (whole <= width + 0.5) return text;
    let count = Math.floor((letters.length * width) / whole);
    while (count > 1 && measure(kept(count), size, weight) > width) count -= 1;
    return count > 1 ? kept(count) : '';
  };
  const text = (words, x, y, size, { weight = 440, width = Infinity, isName = false, anchor, look = '' } = {}) => {
    const shown = shorten(words, size, weight, width, isName),
      attributes = { x, y, class: look, 'font-size': size, 'font-weight': weight, 'text-anchor': anchor ?? 'start' };
    return shown && ['text', attributes, shown];
  };
  const box = (look, x, y, width, height, rx = 5) => [
    'rect',
    { class: look, x, y, width: Math.max(0, width), height: Math.max(0, height), rx },
  ];
  const sign = (name, x, y, size) => ['use', { href: `#sign-${name}`, x, y, width: size, height: size }];
  const bar = (percent, x, y, width) => [
    box('track', x, y, width, 8, 4),
    box('used', x, y, (width * Math.min(percent, 100)) / 100, 8, 4),
  ];
  /* Return the runs of known values, each as a list of points. A missing reading leaves a gap. */
  const runs = (values, pointOf) =>
    values
      .reduce(
        (found, value, place) => {
          if (value === null) found.push([]);
          else found.at(-1).push(pointOf(value, place).map(rounded));
          return found;
        },
        [[]],
      )
      .filter((run) => run.length > 1);

  window.wall = { show, measure, forgetWidths: () => widths.clear(), text, box, sign, bar, runs, rounded };
})();
