// The tree of groups above this agent, with their leaders and elections. A flat swarm has none.
import {ask, Watch} from './agent.js';
import {command, make, number, plural} from './elements.js';
import * as swarm from './swarm.js';

export const id = 'groups';
export const title = 'Groups and leaders';

const LOOK_MILLIS = 1_000;
const listeners = [];
let led = null;

/** Returns the id of the leader of this agent's group, or null. */
export function leader() {
  return led;
}

/** Calls a listener when another agent leads this agent's group, or none. */
export function whenLed(listener) {
  listeners.push(listener);
}

function node(agent) {
  return agent.name ?? agent.id;
}

function speakers(group) {
  const all = group.nodes.length > 0 ? group.nodes : group.leader ? [group.leader] : [];
  return make('ul', {class: 'speakers', 'aria-label': 'leader and deputies'}, ...all.map(agent =>
    make('li', {class: agent.id === group.leader?.id ? 'leader' : 'deputy'}, node(agent) + (agent.self ? ' (this agent)' : ''))));
}

function describe(group) {
  const sum = group.summary;
  const parts = [
    'term ' + number(group.term),
    group.zone,
    group.members === undefined ? '' : plural(group.members, 'member'),
    group.role === 'leader' ? 'led by this agent' : group.role ? 'this agent is a ' + group.role.replace('_', '-') : 'above this agent',
    sum ? plural(sum.live, 'agent') + ' in ' + plural(sum.groups, 'group') + ' below, ' + number(100 * sum.share) + '\u00a0% agree' : '',
  ];
  return make('li', {class: group.leader ? '' : 'headless'},
    make('h3', {}, 'Level ' + group.level + (group.leader ? ': led by ' + node(group.leader) : ': no leader, an election is due')),
    make('p', {class: 'faint'}, parts.filter(Boolean).join(' · ')), speakers(group));
}

export function fill(home, shown) {
  const cut = make('p', {class: 'reason', role: 'status'});
  const tree = make('ol', {class: 'tree'});
  home.append(cut, tree, command('tree'), command('leader', '--watch'));
  let waiting = false;

  async function look() {
    waiting = false;
    try {
      const document = await ask('tree');
      cut.textContent = document.cutOff ? 'This agent hears of no leader of the highest group: it is cut off from a part of the swarm.' : '';
      tree.replaceChildren(...[...document.groups].reverse().map(describe));
      shown(true);
    } catch {
      shown(false);
    }
  }

  function soon() {
    if (!waiting) {
      waiting = true;
      setTimeout(look, LOOK_MILLIS);
    }
  }

  const watch = new Watch('leader/watch', (_, state) => {
    led = state.leader?.id ?? null;
    listeners.forEach(listener => listener());
    swarm.readSoon(); // members that a division took to another group are in no change
    look();
  }, error => shown(error.status !== 404 && led !== null));
  swarm.on('watching', on => on ? watch.begin() : watch.end());
  swarm.on('members', () => led === null || soon());
}
