// The members of the swarm or, in a tree, of this agent's group: a ring diagram and a searchable list.
import {command, make, number, plural, rewrite, shorten, table} from './elements.js';
import * as groups from './groups.js';
import {Ring} from './ring.js';
import * as swarm from './swarm.js';

export const id = 'members';
export const title = 'Members';

const LISTED_MAX = 50;
const LIST_MILLIS = 500;
/** Longer tags would push the other columns out of sight. The search still matches all of them. */
const TAGS_LENGTH_MAX = 40;
const COLUMNS = ['name', 'status', 'zone', 'tags', 'address', 'id'];
const ORDER = {dead: 0, suspect: 1, alive: 2, left: 3};

const collator = new Intl.Collator('en', {numeric: true});

function compare(one, other) {
  return collator.compare(one.zone, other.zone) || collator.compare(one.name, other.name) || (one.id < other.id ? -1 : 1);
}

function tags(member) {
  return Object.entries(member.tags ?? {}).map(tag => tag.join('=')).join(', ');
}

export function fill(container, shown) {
  const dots = make('canvas', {role: 'img'});
  const lines = make('canvas', {'aria-hidden': 'true'});
  const pointed = make('p', {class: 'pointed faint', 'aria-hidden': 'true'});
  const filter = make('input', {type: 'search', id: 'member', placeholder: 'name, zone, tag, address or status', autocomplete: 'off', spellcheck: 'false'});
  const rows = make('tbody');
  const rest = make('p', {class: 'faint'});
  const scope = make('p', {class: 'faint', hidden: true}, 'These are the members of this agent’s group. The command below lists the whole swarm.');
  const counts = Object.fromEntries(['alive', 'suspect', 'dead', 'left'].map(status => [status, make('b')]));
  container.append(
    scope, make('div', {class: 'ring'}, dots, lines), pointed,
    make('ul', {class: 'legend'}, ...Object.entries(counts).map(([status, count]) => make('li', {class: status}, count, ' ' + status)),
      make('li', {class: 'write'}, 'a write travelling from its author to this agent')),
    make('label', {for: 'member'}, 'Find members'), filter,
    table('list of members', COLUMNS, rows),
    rest, command('members'));
  const ring = new Ring(dots, lines);
  let order = [];
  let sorted = 0;
  let waiting = false;

  function list() {
    const wanted = filter.value.trim().toLowerCase();
    const found = order.filter(member => !wanted
      || [member.name, member.zone, member.address, member.status, member.id, tags(member)].some(text => text.toLowerCase().includes(wanted)))
      .sort((one, other) => ORDER[one.status] - ORDER[other.status]);
    rewrite(rows, found.slice(0, LISTED_MAX).map(member => ({kind: member.status,
      texts: [member.name + (member.self ? ' (this agent)' : ''), member.status, member.zone, shorten(tags(member), TAGS_LENGTH_MAX), member.address, member.id]})),
    () => make('tr', {}, make('th', {scope: 'row'}), COLUMNS.slice(1).map(() => make('td'))));
    rest.textContent = found.length === 0 ? 'No member matches.'
      : found.length > LISTED_MAX ? 'and ' + number(found.length - LISTED_MAX) + ' more: type to filter' : '';
  }

  function show() {
    waiting = false;
    scope.hidden = !swarm.inTree;
    if (sorted === swarm.order) {
      order = order.map(member => swarm.members.get(member.id));
    } else {
      sorted = swarm.order;
      order = [...swarm.members.values()].sort(compare);
    }
    const here = order.filter(member => member.status !== 'left');
    ring.show(here, groups.leader());
    dots.setAttribute('aria-label', plural(here.length, 'member') + ' in a ring; the list below has the same information');
    for (const [status, count] of Object.entries(counts)) {
      count.textContent = number(order.filter(member => member.status === status).length);
    }
    list();
    shown(order.length > 0);
  }

  swarm.on('members', () => {
    if (!waiting) {
      waiting = true;
      setTimeout(show, order.length === 0 ? 0 : LIST_MILLIS);
    }
  });
  swarm.on('entry', ({entry}) => {
    if (swarm.self && entry.owner !== swarm.self.id) {
      ring.fly(entry.owner, swarm.self.id);
    }
  });
  groups.whenLed(() => ring.show(order.filter(member => member.status !== 'left'), groups.leader()));
  filter.addEventListener('input', list);
  lines.addEventListener('pointermove', event => {
    const member = ring.at(event.offsetX, event.offsetY);
    ring.mark(member?.id ?? null);
    pointed.textContent = member ? [member.name, member.status, member.zone, member.address].filter(Boolean).join(' · ') : '';
  });
  lines.addEventListener('pointerleave', () => {
    ring.mark(null);
    pointed.textContent = '';
  });
}
