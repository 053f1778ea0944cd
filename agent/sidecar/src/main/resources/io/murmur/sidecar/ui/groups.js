// The tree of groups above this agent, with their leaders and elections. A flat swarm has none.
import {fetchJson, Watch} from './agent.js';
import {command, make, number, plural} from './elements.js';
import * as swarm from './swarm.js';

export const id = 'groups';
export const title = 'Groups and leaders';

const REFRESH_MILLIS = 1_000;
const listeners = [];
let leaderId = null;

/** Returns the id of the leader of this agent's group, or null. */
export function leader() {
  return leaderId;
}

/** Calls a listener when the leader of this agent's group changes. */
export function whenLed(listener) {
  listeners.push(listener);
}

function node(agent) {
  return agent.name ?? swarm.nameOf(agent.id);
}

function speakers(group) {
  const all = group.nodes.length > 0 ? group.nodes : group.leader ? [group.leader] : [];
  return make('ul', {class: 'speakers', 'aria-label': 'leader and deputies'}, ...all.map(agent =>
    make('li', {class: agent.id === group.leader?.id ? 'leader' : 'deputy'}, node(agent) + (agent.self ? ' (this agent)' : ''))));
}

function describe(group) {
  const sum = group.summary;
  const parts = [
    term(group.term),
    group.zone,
    group.members === undefined ? '' : plural(group.members, 'member'),
    group.role === 'leader' ? 'led by this agent' : group.role ? 'this agent is a ' + group.role.replace('_', '-') : 'above this agent',
    sum ? plural(sum.live, 'agent') + ' in ' + plural(sum.groups, 'group') + ' below, ' + number(100 * sum.share) + '\u00a0% agree' : '',
  ];
  return make('li', {class: group.leader ? '' : 'headless'},
    make('h3', {}, 'Level ' + group.level + (group.leader ? ': led by ' + node(group.leader) : ': no leader, an election is due')),
    make('p', {class: 'faint'}, parts.filter(Boolean).join(' · ')), speakers(group));
}

export function fill(container, shown) {
  const cut = make('p', {class: 'reason', role: 'status'});
  const tree = make('ol', {class: 'tree'});
  container.append(cut, tree, command('tree'), command('leader', '--watch'));
  let waiting = false;

  async function refresh() {
    waiting = false;
    try {
      const document = await fetchJson('tree');
      cut.textContent = document.cutOff ? 'This agent knows no leader of the top group: it is cut off from part of the swarm.' : '';
      tree.replaceChildren(...[...document.groups].reverse().map(describe));
      shown(true);
    } catch {
      shown(false);
    }
  }

  function soon() {
    if (!waiting) {
      waiting = true;
      setTimeout(refresh, REFRESH_MILLIS);
    }
  }

  const watch = new Watch('leader/watch', (_, state) => {
    leaderId = state.leader?.id ?? null;
    listeners.forEach(listener => listener());
    swarm.readSoon(); // the watch does not report members that a split moved to another group
    refresh();
  }, error => shown(error.status !== 404 && leaderId !== null));
  swarm.on('watching', on => on ? watch.start() : watch.stop());
  swarm.on('members', () => leaderId === null || soon());
  swarm.on('overview', soon); // nothing else reports a change in another group
}

/** The term of a group that has been the top includes the swarm's generation. */
function term(value) {
  const generation = Math.floor(value / 1e9);
  return (generation > 0 ? `generation ${number(generation)}, ` : '') + 'term ' + number(value % 1e9);
}
