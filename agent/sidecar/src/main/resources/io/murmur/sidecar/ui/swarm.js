// What the agent knows of its swarm: its members now, and every change as the agent learns of it.
import {ask, Watch} from './agent.js';
import {isOwn} from './entries.js';

const listeners = {members: [], entry: [], state: [], watching: [], beat: []};

/** The agent forgets members that left long ago. The page does when so many have come that it reads all anew. */
const COME_MAX = 1_000;
/** After a change of tags the page reads all members anew: after this time, or a millisecond for each member. */
const READ_MILLIS = 500;

export const members = new Map();
export let self = null;
/** Grows when a member comes, or gets another name or zone: lists of members are in another order then. */
export let order = 0;
let read = 0;

/**
 * Calls a listener for each piece of news of a kind: "members" when some have changed, "entry" for each one that was written here
 * or arrived, "state" with null when the agent answers and with an error when it does not, and "watching" when the page begins or
 * ends to follow the agent. "beat" comes every few seconds while the agent answers, for what has no watch.
 */
export function on(name, listener) {
  listeners[name].push(listener);
}

function tell(name, news) {
  listeners[name].forEach(listener => listener(news));
}

function keep(member) {
  const before = members.get(member.id);
  if (before?.name !== member.name || before?.zone !== member.zone) {
    order++;
  }
  member.tags ??= before?.tags; // a change of a member says nothing of its tags
  members.set(member.id, member);
  if (member.self) {
    self = member;
  }
}

async function readAll() {
  try {
    const document = await ask('members');
    members.clear();
    order++;
    document.members.forEach(keep);
    read = members.size;
    tell('members');
    tell('state', null);
  } catch (error) {
    tell('state', error);
  }
}

let waiting = false;

/** Reads all members anew, for changes that the watch does not tell. */
export function readSoon() {
  if (!waiting) {
    waiting = true;
    setTimeout(() => {
      waiting = false;
      readAll();
    }, Math.max(READ_MILLIS, members.size));
  }
}

const watch = new Watch('watch?of=all&internal=show', (name, change) => {
  if (name === 'change') {
    if (change.member) {
      keep(change.member);
      if (members.size > read + COME_MAX) {
        read = members.size;
        readAll();
      }
      tell('members');
    } else {
      if (isOwn(change.entry) && change.entry.name === 'murmur/tags') {
        readSoon();
      }
      tell('entry', change);
    }
  } else {
    readAll();
  }
}, error => tell('state', error));

export function begin() {
  watch.begin();
  tell('watching', true);
}

export function beat() {
  tell('beat');
}

export function end() {
  watch.end();
  tell('watching', false);
}

/** Returns what people call an agent. */
export function nameOf(id) {
  return members.get(id)?.name || id;
}
