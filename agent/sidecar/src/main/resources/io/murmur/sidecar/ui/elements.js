// Makes the elements of the page. Texts of users only ever become text, never markup.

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

/** Makes a table that scrolls by itself, by keyboard as well. */
export function table(label, columns, rows) {
  return make('div', {class: 'scroll', tabindex: '0', role: 'region', 'aria-label': label},
    make('table', {}, make('thead', {}, make('tr', {}, ...columns.map(name => make('th', {scope: 'col'}, name)))), rows));
}

/** Replaces what is in an element. A person who is at one of its buttons stays there. */
export function refill(home, children) {
  const nameOf = element => element.getAttribute('aria-label') ?? element.textContent;
  const at = home.contains(document.activeElement) ? nameOf(document.activeElement) : null;
  home.replaceChildren(...children);
  if (at !== null) {
    [...home.querySelectorAll('button, summary, [tabindex]')].find(element => nameOf(element) === at)?.focus({preventScroll: true});
  }
}

/**
 * Has the body of a table show rows of {kind, texts}. It changes only what differs, since new rows cost the browser a frame.
 *
 * @param row makes an empty row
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

/** Quotes a word for a shell, if it needs that. */
export function quoted(word) {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : "'" + word.replaceAll("'", "'\\''") + "'";
}

/** Shows the command that does the same as the page, with a button that copies it. */
export function command(...words) {
  const api = location.origin === 'http://127.0.0.1:7947' ? [] : ['--api', location.origin];
  const text = ['murmur', ...words, ...api].map(quoted).join(' ');
  const code = make('code', {}, text);
  const button = make('button', {type: 'button', 'aria-label': 'Copy: ' + text, click: () => copy(code, button)}, 'copy');
  return make('div', {class: 'command'}, code, button);
}

async function copy(code, button) {
  try {
    await navigator.clipboard.writeText(code.textContent);
    button.textContent = 'copied';
  } catch {
    // A browser lends its clipboard only to pages of this machine or of HTTPS.
    getSelection().selectAllChildren(code);
    button.textContent = 'marked';
  }
  setTimeout(() => button.textContent = 'copy', 1_500);
}
