// The entries of the swarm, each with its proof.
import {fetchJson} from './agent.js';
import * as editor from './editor.js';
import {command, make, number, refill, table} from './elements.js';
import {brief, content, isOwn, label, path, words} from './entries.js';
import * as swarm from './swarm.js';

export const id = 'keys';
export const title = 'Keys and proofs';

const PAGE = 50;
const READ_MILLIS = 1_000;

export function fill(container, shown) {
  const prefix = make('input', {type: 'search', id: 'prefix', autocomplete: 'off', spellcheck: 'false'});
  const rows = make('tbody');
  const more = make('button', {type: 'button', hidden: true}, 'more');
  const none = make('p', {class: 'faint'});
  const details = make('div', {class: 'details', 'aria-live': 'polite'});
  container.append(make('label', {for: 'prefix'}, 'Key prefix'), prefix,
    table('list of keys', ['key', 'value', 'written by'], rows),
    none, more, details);
  const edit = editor.fill(container);
  container.append(command('list'));
  let limit = PAGE;
  let waiting = false;

  async function read() {
    waiting = false;
    const filter = prefix.value;
    try {
      const query = new URLSearchParams({limit, ...(filter ? {prefix: filter} : {})});
      const {entries, next} = await fetchJson('entries?' + query);
      if (filter !== prefix.value) {
        return;
      }
      refill(rows, entries.map(entry => make('tr', {},
        make('th', {scope: 'row'}, make('button', {type: 'button', class: 'link', click: () => open(entry)}, label(entry))),
        make('td', {class: 'value'}, brief(entry)), make('td', {}, swarm.nameOf(entry.owner)))));
      more.hidden = next === undefined;
      none.textContent = entries.length === 0 ? (filter ? 'No key has this prefix.' : 'There are no keys yet.') : '';
      shown(true);
    } catch (error) {
      none.textContent = error.message;
    }
  }

  async function open(entry) {
    details.replaceChildren(make('p', {}, 'Requesting a proof'));
    try {
      const [proof, {share, coverage}] = await Promise.all([
        fetchJson(path('proofs', entry, {under: 'swarm'})),
        fetchJson(path('convergence', entry, {scope: entry.scope})),
      ]);
      const now = proof.content;
      if (now) {
        edit(now);
      }
      const commands = [['get'], ['proof', '--verify', '--under', 'SWARM'], ['convergence']]
        .map(([verb, ...rest]) => words(verb, entry, ...rest)).filter(Boolean);
      details.replaceChildren(
        make('h3', {}, label(entry)),
        make('pre', {tabindex: '0'}, now ? content(now) : 'deleted'),
        make('dl', {}, ...[
          ['written', now ? new Date(now.writtenMillis).toLocaleString() + ' by ' + swarm.nameOf(now.owner) : ''],
          ['version', now?.version ?? ''],
          ['expires', now?.endsMillis ? new Date(now.endsMillis).toLocaleString() : now?.lifetime === 'owner' ? 'with the agent that wrote it' : 'never'],
          ['stored by', 'about ' + number(100 * share) + ' % of the members' + (coverage?.scope === 'group' ? ' of this group' : '')],
          ['proved', proof.verdict + ' under the swarm root, in ' + number(proof.proofBytes) + ' bytes'],
          ['swarm root', proof.root],
        ].flatMap(([name, text]) => [make('dt', {}, name), make('dd', {}, text)])),
        make('p', {class: 'faint'}, 'All agents that are in sync have this root. To avoid trusting one agent, get the root from another '
          + '(murmur health) and verify the proof against it with --root:'),
        ...commands.map(all => command(...all)));
    } catch (error) {
      details.replaceChildren(make('p', {class: 'reason'}, error.message));
    }
  }

  function soon() {
    if (!waiting) {
      waiting = true;
      setTimeout(read, READ_MILLIS);
    }
  }

  prefix.addEventListener('input', read);
  more.addEventListener('click', () => {
    limit = Math.min(10_000, limit * 2);
    read();
  });
  swarm.on('entry', ({entry}) => isOwn(entry) || soon());
  let started = false;
  swarm.on('members', () => {
    if (!started) {
      started = true; // wait for the members, because the list shows writers by name
      read();
    }
  });
}
