// The agent's view of the swarm: the members of its group, an overview of the others, and a feed of changes.
import {fetchJson, Watch} from './agent.js';

const listeners = {members: [], overview: [], entry: [], state: [], watching: [], beat: []};

/** The agent forgets members that left long ago. The page catches up by reloading after this many new members. */
const NEW_MEMBERS_MAX = 1_000;
/** The minimum delay before reloading the members. A large swarm waits a millisecond per member. */
const READ_MILLIS = 500;
/** The watch does not report tags, which have scope "group". Up to this many members are reloaded on each beat. */
const MEMBERS_A_BEAT = 200;
/** The minimum delay between two requests for the names of other groups' members. */
const NAMES_MILLIS = 60_000;

export const members = new Map();
export let self = null;
/** Incremented when the sort order may have changed: a member was added, renamed or moved to another zone. */
export let order = 0;
/** Whether the swarm is a tree, so that the members are those of this agent's group. */
export let inTree = false;
/** The response of /v1/swarm in a tree; otherwise null. */
export let overview = null;
let read = 0;
let beats = 0;
let lastList = '';
let otherNames = new Map();
let namesReadAt = -Infinity;

/**
 * Subscribes to a topic. "members": some members changed. "overview": it was reloaded.
 * "entry": an entry was written or received. "state": null if the agent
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
    const document = await fetchJson('members?group=true');
    const list = JSON.stringify(document.members);
    inTree = document.coverage?.scope === 'group';
    if (list !== lastList) {
      lastList = list;
      members.clear();
      order++;
      document.members.forEach(update);
      read = members.size;
      emit('members');
    }
    if (inTree && namesReadAt === -Infinity) { // the first load
      readNames();
      readOverview();
    }
    emit('state', null);
  } catch (error) {
    emit('state', error);
  }
}

/** The agent reuses a recent answer, so polling does not ask every group each time. */
async function readOverview() {
  if (inTree) {
    overview = await fetchJson('swarm').catch(() => null);
    emit('overview');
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
      lastList = '';
      update(change.member);
      if (members.size > read + NEW_MEMBERS_MAX) {
        read = members.size;
        readAll();
      }
      emit('members');
    } else {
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
  if (members.size > 0 && ++beats * MEMBERS_A_BEAT >= members.size) {
    beats = 0;
    readSoon();
  }
  readOverview();
  emit('beat');
}

export function stop() {
  watch.stop();
  emit('watching', false);
}

async function readNames() {
  namesReadAt = performance.now();
  const page = await fetchJson('members').catch(() => ({members: []}));
  otherNames = new Map(page.members.map(member => [member.id, member.name]));
}

/** Returns an agent's name, or its id if the name is unknown. A miss loads the first page of the swarm for later calls. */
export function nameOf(id) {
  const name = members.get(id)?.name || otherNames.get(id);
  if (!name && inTree && performance.now() - namesReadAt > NAMES_MILLIS) {
    readNames();
  }
  return name || id;
}
