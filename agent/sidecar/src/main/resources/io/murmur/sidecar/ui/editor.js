// A form that writes and deletes an entry, if the token permits it.
import {fetchJson, hasToken} from './agent.js';
import {Command} from './command.js';
import {addressOf, path} from './entries.js';
import {html, useJson, useState} from './view.js';

/** The agent refuses a page's writes without a token, even if programs need none. */
export function useMayWrite() {
  return ['write', 'admin'].includes(useJson(hasToken() ? 'access' : null, () => false).data?.role);
}

/**
 * @param name the key, or its start if it is not fixed
 * @param entry the key's current entry, if any
 */
export function Editor({name, entry, fixed}) {
  const [key, setKey] = useState(name);
  const [opened, setOpened] = useState(entry);
  const [value, setValue] = useState(entry?.value ?? '');
  const [outcome, setOutcome] = useState({});

  /** Replaces only what the user saw: the version that was opened, or no entry. */
  async function send(method, body, done) {
    const headers = opened ? {'If-Match': '"' + opened.version + '"'} : {'If-None-Match': '*'};
    try {
      const written = await fetchJson(path('entries', {key}), {method, body, headers});
      setOpened(method === 'PUT' ? written : undefined);
      setOutcome({text: done});
      if (!fixed) {
        location.replace(addressOf(written));
      }
    } catch (error) {
      const conflict = error.kind === 'precondition';
      setOutcome({failed: true, conflict, text: !conflict ? error.message : fixed ? 'This key has changed since you opened it.' : 'This key exists already.'});
    }
  }

  function submit(event) {
    event.preventDefault();
    send('PUT', value, 'Written. The value is spreading.');
  }

  function reopen() {
    setOpened(entry);
    setValue(entry?.value ?? '');
    setOutcome({});
  }

  return html`<form class="editor" onSubmit=${submit}>
    ${!fixed && html`<label for="key">Key</label>
      <input id="key" autocomplete="off" spellcheck=${false} required value=${key} onInput=${event => setKey(event.target.value)}/>`}
    <label for="value">Value</label>
    <textarea id="value" rows="4" spellcheck=${false} value=${value} onInput=${event => setValue(event.target.value)}/>
    <div class="row">
      <button class="primary">Write</button>
      ${opened && html`<button type="button" class="bad" onClick=${() => send('DELETE', undefined, 'Deleted. The deletion is spreading.')}>Delete</button>`}
      ${fixed && outcome.conflict && html`<button type="button" onClick=${reopen}>Load the current value</button>`}
    </div>
    <p role="status" class=${outcome.failed ? 'bad' : ''}>${outcome.text}</p>
    ${key && html`<${Command} words=${['put']} operands=${[key, value]}/>`}
  </form>`;
}
