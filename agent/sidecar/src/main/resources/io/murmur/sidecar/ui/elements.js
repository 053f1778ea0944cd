// DOM and formatting helpers. User-supplied strings are always inserted as text, never as markup.

export function make(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      element.addEventListener(name, value);
    } else if (value !== false) {
      element.setAttribute(name, value === true ? '' : value);
    }
  }
  element.append(...children.flat().filter(child => child !== null && child !== undefined));
  return element;
}

/** Creates a scrollable table that the keyboard can focus. */
export function table(label, columns, rows) {
  return make('div', {class: 'scroll', tabindex: '0', role: 'region', 'aria-label': label},
    make('table', {}, make('thead', {}, make('tr', {}, ...columns.map(name => make('th', {scope: 'col'}, name)))), rows));
}

/** Replaces an element's children, preserving the keyboard focus. */
export function refill(container, children) {
  const nameOf = element => element.getAttribute('aria-label') ?? element.textContent;
  const at = container.contains(document.activeElement) ? nameOf(document.activeElement) : null;
  container.replaceChildren(...children);
  if (at !== null) {
    [...container.querySelectorAll('button, summary, [tabindex]')].find(element => nameOf(element) === at)?.focus({preventScroll: true});
  }
}

/**
 * Updates a table body in place from rows of {kind, texts}, because creating rows costs the browser a frame.
 *
 * @param row creates an empty row
 */
export function rewrite(body, rows, row) {
  while (body.rows.length > rows.length) {
    body.deleteRow(-1);
  }
  rows.forEach(({kind = '', texts}, i) => {
    const shown = body.rows[i] ?? body.appendChild(row());
    shown.className = kind;
    texts.forEach((text, column) => {
      if (shown.cells[column].textContent !== text) {
        shown.cells[column].textContent = text;
      }
    });
  });
}

const formats = [];

export function number(value, digits = 0) {
  return (formats[digits] ??= new Intl.NumberFormat('en-US', {maximumFractionDigits: digits})).format(value);
}

export function plural(count, word) {
  return number(count) + ' ' + word + (count === 1 ? '' : 's');
}

export function span(millis) {
  return millis < 1_000 ? number(millis) + ' ms'
    : millis < 60_000 ? number(millis / 1_000, 1) + ' s'
      : millis < 3_600_000 ? number(millis / 60_000) + ' min'
        : millis < 172_800_000 ? number(millis / 3_600_000) + ' h' : number(millis / 86_400_000) + ' days';
}

export function shorten(text, length) {
  return text.length > length ? text.slice(0, length - 1) + '…' : text;
}

/** Quotes a word for the shell, if necessary. */
export function quoted(word) {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : "'" + word.replaceAll("'", "'\\''") + "'";
}

/** Shows the equivalent CLI command, with a copy button. */
export function command(...words) {
  const api = location.origin === 'http://127.0.0.1:7947' ? [] : ['--api', location.origin];
  const all = ['murmur', ...words, ...api].map(quoted);
  const text = all.join(' ');
  const code = make('code', {}, all.flatMap((word, i) => [i === 0 ? null : ' ', make('span', {}, word)]));
  const button = make('button', {type: 'button', 'aria-label': 'Copy: ' + text, click: () => copy(code, button)}, 'copy');
  return make('div', {class: 'command'}, code, button);
}

async function copy(code, button) {
  try {
    await navigator.clipboard.writeText(code.textContent);
    button.textContent = 'copied';
  } catch {
    // The clipboard is available only on localhost and over HTTPS.
    getSelection().selectAllChildren(code);
    button.textContent = 'selected';
  }
  setTimeout(() => button.textContent = 'copy', 1_500);
}
