// The command that is equivalent to a view, with a button that copies it.
import {html, useRef, useState} from './view.js';

/** Quotes a word for the shell, if necessary. */
function quoted(word) {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : "'" + word.replaceAll("'", "'\\''") + "'";
}

/** Returns an option with a user's text as its value, or nothing if the text is empty. */
export function option(name, text) {
  return !text ? [] : text.startsWith('-') ? [name + '=' + text] : [name, text];
}

/**
 * Shows nothing if a word is missing or has a control character, because it could not be typed.
 *
 * @param operands users' texts, which may look like options
 */
export function Command({words, operands = [], options = []}) {
  const code = useRef();
  const [label, setLabel] = useState('Copy');
  const flags = [...options, ...(location.origin === 'http://127.0.0.1:7947' ? [] : ['--api', location.origin])];
  if ([...operands, ...options].some(word => word === undefined || /[\x00-\x1f\x7f]/.test(word))) {
    return null;
  }
  const rest = operands.some(word => word.startsWith('-')) ? [...flags, '--', ...operands] : [...operands, ...flags];
  const all = ['murmur', ...words, ...rest].map(quoted);

  async function copy() {
    try {
      await navigator.clipboard.writeText(all.join(' '));
      setLabel('Copied');
    } catch {
      // The clipboard is available only on localhost and over HTTPS.
      getSelection().selectAllChildren(code.current);
      setLabel('Selected');
    }
    setTimeout(() => setLabel('Copy'), 1_500);
  }

  return html`<div class="command">
    <code ref=${code}>${all.map((word, i) => [i > 0 && ' ', html`<span>${word}</span>`])}</code>
    <button type="button" aria-label=${'Copy: ' + all.join(' ')} onClick=${copy}>${label}</button>
  </div>`;
}
