// A form that writes and deletes entries, if the token permits it.
import {fetchJson, hasToken, ApiError} from './agent.js';
import {command, make} from './elements.js';
import {path, words} from './entries.js';
import * as swarm from './swarm.js';

/** Renders the editor into an element. Returns a function that loads an entry into it. */
export function fill(container) {
  const key = make('input', {id: 'key', autocomplete: 'off', spellcheck: 'false', required: true});
  const value = make('textarea', {id: 'value', rows: '3', spellcheck: 'false'});
  const drop = make('button', {type: 'button'}, 'Delete');
  const status = make('p', {role: 'status', class: 'reason'});
  const same = make('div');
  const form = make('form', {hidden: true, class: 'editor'}, make('h3', {}, 'Write'), make('label', {for: 'key'}, 'Key'), key,
    make('label', {for: 'value'}, 'Value'), value, make('div', {class: 'row'}, make('button', {}, 'Write'), drop), status, same);
  container.append(form);
  let edited = null;

  const wanted = () => ({key: key.value, scope: 'swarm'});

  /** Replaces only what the user saw: the version that was opened, or no entry. */
  function condition() {
    return edited !== null && edited.key === key.value ? {'If-Match': '"' + edited.version + '"'} : {'If-None-Match': '*'};
  }

  async function send(options, done) {
    try {
      edited = await fetchJson(path('entries', wanted()), options);
      status.textContent = done;
    } catch (error) {
      status.textContent = error instanceof ApiError && error.kind === 'precondition'
        ? 'This key has a newer value. Open it from the list to review it first.' : error.message;
    }
  }

  function mirror() {
    const all = key.value === '' ? null : words('put', wanted(), value.value);
    same.replaceChildren(...(all ? [command(...all)] : []));
  }

  form.addEventListener('submit', event => {
    event.preventDefault();
    send({method: 'PUT', body: value.value, headers: condition()}, 'Written. The value is spreading.');
  });
  drop.addEventListener('click', () => {
    if (form.reportValidity()) {
      send({method: 'DELETE', headers: edited?.key === key.value ? condition() : {}}, 'Deleted. The deletion is spreading.');
    }
  });
  form.addEventListener('input', mirror);
  swarm.on('watching', () => form.hidden = !hasToken());

  return entry => {
    if (entry.key !== undefined && entry.value !== undefined && !entry.writers) {
      edited = entry;
      key.value = entry.key;
      value.value = entry.value;
      status.textContent = '';
      mirror();
    }
  };
}
