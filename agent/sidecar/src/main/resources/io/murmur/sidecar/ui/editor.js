// Changes that the page may make: to entries with a token, and to all values under `murmur dev`.
import {href} from './address.js';
import {agentMillis, fetchJson, withQuery} from './agent.js';
import {Command, option} from './command.js';
import {html, useJson, useLayoutEffect, useRef, useState} from './view.js';

/** A longer value would make the command unreadable. */
const TYPED_MAX = 200;

/** Outside development, the agent refuses a page's writes without a token, even if programs need none. */
export function useMayWrite() {
  const {role, tokens, development} = useAccess();
  return development || (tokens && role !== 'read');
}

export function useMayAdminister() {
  const {role, tokens, development} = useAccess();
  return development || (tokens && role === 'admin');
}

export function useDevelopment() {
  return useAccess().development;
}

function useAccess() {
  return useJson('access', () => false).data ?? {};
}

/** A button that deletes what is at a path, once the user has confirmed the question, if any. */
export function Action({label, path, done, question}) {
  const [error, setError] = useState('');
  const send = () => (!question || confirm(question)) && fetchJson(path, {method: 'DELETE'}).then(done, ({message}) => setError(message));
  return html`<button type="button" class="bad" onClick=${send}>${label}</button>${error && html` <span role="alert" class="bad">${error}</span>`}`;
}

/** Returns a text as a field holds it. */
function inField(text) {
  return text.replace(/\r\n?/g, '\n');
}

/** Applies one edit of a field to its text, whose other line ends stay as they are. */
function edited(text, typed) {
  const before = inField(text);
  let start = 0;
  let end = 0;
  while (start < before.length && before[start] === typed[start]) {
    start++;
  }
  while (start + end < Math.min(before.length, typed.length) && before.at(-1 - end) === typed.at(-1 - end)) {
    end++;
  }
  const inText = index => index + [...text.matchAll(/\r\n/g)].filter((pair, earlier) => pair.index - earlier < index).length;
  return text.slice(0, inText(start)) + typed.slice(start, typed.length - end) + text.slice(inText(before.length - end));
}

/** Returns the parameters with which a write keeps the end of an entry. */
function lifetimeOf({lifetime, endsMillis} = {}) {
  return {lifetime: lifetime && 'ephemeral', ttl: endsMillis && Math.max(1, Math.floor((endsMillis - agentMillis()) / 1_000)) + 's'};
}

/**
 * @param store its path in the API, the view of one of its keys, and the words of the command that writes one
 * @param name the key, or its start if it is not fixed
 * @param entry the key's current entry, if any
 */
export function Editor({store, name, entry, fixed}) {
  const [key, setKey] = useState(name);
  const [opened, setOpened] = useState(entry);
  const [value, setValue] = useState(entry?.value ?? '');
  const [outcome, setOutcome] = useState({});
  const sending = useRef(false);
  const typed = useRef(false);
  useLayoutEffect(() => {
    if (fixed && !typed.current) {
      load();
    }
  }, [entry?.version]);

  /** Replaces only what the user saw: the version that was opened, or no entry. */
  async function send(method, body, done) {
    const headers = opened ? {'If-Match': '"' + opened.version + '"'} : {'If-None-Match': '*'};
    if (sending.current) {
      return; // a double click would conflict with itself
    }
    sending.current = true;
    typed.current ||= method === 'DELETE'; // the field keeps the deleted text, so that a write can restore it
    try {
      const path = withQuery(store.path + '/' + encodeURIComponent(key), method === 'PUT' ? lifetimeOf(opened) : {});
      const written = await fetchJson(path, {method, body, headers});
      typed.current &&= method === 'DELETE';
      setOpened(method === 'PUT' ? written : undefined);
      setOutcome({text: done});
      if (!fixed) {
        location.replace(href(store.view, key));
      }
    } catch (error) {
      const conflict = error.kind === 'precondition';
      setOutcome({failed: true, conflict, text: !conflict ? error.message : fixed ? 'This key has changed since you opened it.' : 'This key exists already.'});
    } finally {
      sending.current = false;
    }
  }

  function edit(event) {
    typed.current = true;
    setValue(edited(value, event.target.value));
    setOutcome(outcome.failed ? outcome : {});
  }

  function submit(event) {
    event.preventDefault();
    send('PUT', value, 'Written.');
  }

  function load() {
    typed.current = false;
    setOpened(entry);
    setValue(entry?.value ?? '');
  }

  function reopen() {
    load();
    setOutcome({});
  }

  return html`<form class="editor" onSubmit=${submit}>
    ${!fixed && html`<label for="key">Key</label>
      <input id="key" autocomplete="off" spellcheck=${false} required value=${key} onInput=${event => setKey(event.target.value)}/>`}
    <label for="value">Value</label>
    <textarea id="value" rows="4" spellcheck=${false} value=${inField(value)} onInput=${edit}/>
    <div class="row">
      <button class="primary">Write</button>
      ${opened && html`<button type="button" class="bad" onClick=${() => confirm('Delete ' + key + '?') && send('DELETE', undefined, 'Deleted.')}>Delete</button>`}
      ${fixed && outcome.conflict && html`<button type="button" onClick=${reopen}>Load the current value</button>`}
    </div>
    <p role="status" class=${outcome.failed ? 'bad' : ''}>${outcome.text}</p>
    ${key && value.length <= TYPED_MAX && html`<${Command} words=${store.put} operands=${[key, value]}
      options=${[...option('--ttl', lifetimeOf(opened).ttl), ...(opened?.lifetime ? ['--ephemeral'] : [])]}/>`}
  </form>`;
}
