// The names of agents in other groups, which the page requests only for the ids that it shows.
import {fetchJson} from './agent.js';
import {shortId} from './format.js';
import * as swarm from './swarm.js';

/** Each request asks every group, so the page collects ids for this long. */
const READ_MILLIS = 3_000;
const IDS_MAX = 100;
const KEPT_MAX = 5_000;

/** Oldest first. The name is empty if no group lists the agent. */
const names = new Map();
const wanted = new Set();

const readSoon = swarm.throttled(async () => {
  const ids = [...wanted];
  const page = await fetchJson('members?limit=' + IDS_MAX + '&id=' + ids.join(',')).catch(() => null);
  if (page?.next === undefined && page?.coverage?.partial === false) {
    ids.forEach(id => names.set(id, ''));
  }
  page?.members.forEach(member => names.set(member.id, member.name));
  ids.forEach(id => wanted.delete(id));
  [...names.keys()].slice(0, -KEPT_MAX).forEach(id => names.delete(id));
  if (page?.members.length > 0) {
    swarm.emit('names');
  }
}, READ_MILLIS);

/** Returns an agent's name, or its abbreviated id until the topic "names" announces the name. */
export function nameOf(id) {
  const name = swarm.members.get(id)?.name ?? names.get(id);
  if (name === undefined && swarm.inTree && !wanted.has(id) && wanted.size < IDS_MAX) {
    wanted.add(id);
    readSoon();
  }
  return name || shortId(id);
}
