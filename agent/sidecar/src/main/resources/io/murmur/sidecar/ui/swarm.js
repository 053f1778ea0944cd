// The agent's view of the swarm: the current members, and a feed of changes.
import {fetchJson, Watch} from './agent.js';
import {isOwn} from './entries.js';

const listeners = {members: [], entry: [], state: [], watching: [], beat: []};

/** The agent forgets members that left long ago. The page catches up by reloading after this many new members. */
const NEW_MEMBERS_MAX = 1_000;
/** The minimum delay before reloading the members. A large swarm waits a millisecond per member. */
const READ_MILLIS = 500;

export const members = new Map();
export let self = null;
/** Incremented when the sort order may have changed: a member was added, renamed or moved to another zone. */
export let order = 0;
let read = 0;

/**
 * Subscribes to a topic. "members": some members changed. "entry": an entry was written or received. "state": null if the agent
 * responds, otherwise the error. "watching": the page started or stopped its watches. "beat": fires every few seconds while the
 * agent responds, for panels that must poll.
 */
export function on(name, listener) {
  listeners[name].push(listener);
}

function emit(name, detail) {
  listeners[name].forEach(listener => listener(detail));
}

function update(member) {
  const before = members.get(member.id);
  if (before?.name !== member.name || before?.zone !== member.zone) {
    order++;
  }
  member.tags ??= before?.tags; // member changes do not include tags
  members.set(member.id, member);
  if (member.self) {
    self = member;
  }
}

async function readAll() {
  try {
    const document = await fetchJson('members');
    members.clear();
    order++;
    document.members.forEach(update);
    read = members.size;
    emit('members');
    emit('state', null);
  } catch (error) {
    emit('state', error);
  }
}

let waiting = false;

/** Schedules a reload of the members, for changes that the watch does not report. */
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
      update(change.member);
      if (members.size > read + NEW_MEMBERS_MAX) {
        read = members.size;
        readAll();
      }
      emit('members');
    } else {
      if (isOwn(change.entry) && change.entry.name === 'murmur/tags') {
        readSoon();
      }
      emit('entry', change);
    }
  } else {
    readAll();
  }
}, error => emit('state', error));

export function start() {
  watch.start();
  emit('watching', true);
}

export function beat() {
  emit('beat');
}

export function stop() {
  watch.stop();
  emit('watching', false);
}

/** Returns an agent's name, or its id if the name is unknown. */
export function nameOf(id) {
  return members.get(id)?.name || id;
}
