// The state that all views share: the agent, the members of its group, an overview of the others, and a feed of changes.
import {ApiError, fetchJson, Watch} from './agent.js';

/**
 * Each beat checks the agent's health, and then reloads the view. Watches only make that sooner, so whatever they miss
 * in a restart, a lost connection or a hidden tab is shown for at most this long.
 */
const BEAT_MILLIS = 5_000;
/** The agent forgets members that left long ago. The page catches up by reloading after this many new members. */
const NEW_MEMBERS_MAX = 1_000;
/** The minimum delay before reloading the members. A large swarm waits a millisecond per member. */
const READ_MILLIS = 500;
/** The watch does not report tags, which have scope "group". Up to this many members are reloaded on each beat. */
const MEMBERS_A_BEAT = 200;

const topics = new EventTarget();
const collator = new Intl.Collator('en', {numeric: true});

export const members = new Map();
/** The responding agent as a member; null until the members are loaded. */
export let self = null;
/** Whether the swarm is a tree, so that the members are those of this agent's group. */
export let inTree = false;
/** The id of the leader of this agent's group, or null. */
export let leader = null;
/** The responses of /v1/version, /v1/health/ready and, in a tree, /v1/swarm; each null until it is loaded. */
export let version = null;
export let health = null;
export let overview = null;
/** The error of the last request if the agent did not respond or requires a token; otherwise null. */
export let failure = null;
/** The error with which the agent refused the watch, or null. */
export let refusal = null;
export let respondedMillis = 0;
export let watching = false;

/** The ids of the members in ring order; null after a member was added, renamed or moved to another zone. */
let order = null;
let read = 0;
let beats = 0;
let lastList = '';

/**
 * Subscribes to a topic, and returns a function that unsubscribes.
 *
 * "members": some members or their leader changed. "entry": an entry was written or received. "state": the agent's
 * health, the overview or the connection changed. "watching": the page started or stopped its watches. "beat": fires
 * every few seconds while the agent responds, for views that must poll. Other modules add topics of their own.
 */
export function on(topic, listener) {
  const call = event => listener(event.detail);
  topics.addEventListener(topic, call);
  return () => topics.removeEventListener(topic, call);
}

export function emit(topic, detail) {
  topics.dispatchEvent(new CustomEvent(topic, {detail}));
}

/** Returns a function that runs an action soon, and at most once in an interval, which may be a function. */
export function throttled(action, millis) {
  let waiting = false;
  let last = -Infinity;
  return () => {
    if (!waiting) {
      waiting = true;
      setTimeout(() => {
        waiting = false;
        last = performance.now();
        action();
      }, Math.max(0, last + (typeof millis === 'function' ? millis() : millis) - performance.now()));
    }
  };
}

export function byZoneAndName(one, other) {
  return collator.compare(one.zone, other.zone) || collator.compare(one.name, other.name) || (one.id < other.id ? -1 : 1);
}

/** Returns the members by zone and name. */
export function sorted() {
  order ??= [...members.values()].sort(byZoneAndName).map(member => member.id);
  return order.map(id => members.get(id));
}

function update(member) {
  const before = members.get(member.id);
  if (before?.name !== member.name || before?.zone !== member.zone) {
    order = null;
  }
  members.set(member.id, {tags: before?.tags, group: before?.group, ...member}); // a change has neither field
  if (member.self) {
    self = members.get(member.id);
  }
}

function report(error) {
  failure = error;
  emit('state');
}

async function readMembers() {
  try {
    const document = await fetchJson('members?group=true');
    const list = JSON.stringify(document.members);
    inTree = document.coverage?.scope === 'group';
    if (list !== lastList) {
      lastList = list;
      members.clear();
      document.members.forEach(update);
      read = members.size;
      emit('members');
      emit('names');
    }
    if (inTree) {
      readLeader();
    }
    if (overview === null) {
      readOverview();
    }
    report(null);
  } catch (error) {
    report(error);
  }
}

const readMembersSoon = throttled(readMembers, () => Math.max(READ_MILLIS, members.size));

let readingOverview = false;

/** The agent reuses a recent answer, so polling does not ask every group each time. */
async function readOverview() {
  if (inTree && !readingOverview) {
    readingOverview = true;
    overview = await fetchJson('swarm').catch(() => null);
    readingOverview = false;
    emit('state');
  }
}

const watch = new Watch('watch?of=all&internal=show', (name, change) => {
  if (name !== 'change') {
    refusal = null;
    readMembers();
    emit('beat');
  } else if (change.member) {
    lastList = '';
    update(change.member);
    if (members.size > read + NEW_MEMBERS_MAX) {
      read = members.size;
      readMembers();
    }
    emit('members');
  } else {
    emit('entry', change);
  }
}, error => {
  if (error instanceof ApiError && error.status !== 401) {
    refusal = error;
    readMembersSoon();
  } else {
    report(error);
  }
}, true);

/** A watch would take a third of the six connections that two windows share. */
async function readLeader() {
  const id = (await fetchJson('leader').catch(() => null))?.leader?.id ?? null;
  if (id !== leader) {
    leader = id;
    emit('members');
  }
}

async function readHealth() {
  health = await fetchJson('health/ready', {timeoutMillis: BEAT_MILLIS});
  respondedMillis = Date.now();
  emit('state');
}

async function beat() {
  if (document.hidden || failure?.status === 401) {
    return;
  }
  try {
    if (version === null || failure !== null || !watching) {
      await connect();
      return;
    }
    await readHealth();
    if (++beats * MEMBERS_A_BEAT >= members.size) {
      beats = 0;
      readMembersSoon();
    }
    readOverview();
    emit('beat');
  } catch (error) {
    disconnect(error);
  }
}

/** A connection that was cut reports nothing, so the watches start afresh once the agent responds. */
function disconnect(error) {
  setWatching(false);
  report(error);
}

/** Starts the watches if the agent accepts the token, or needs none. */
export async function connect() {
  try {
    [version] = await Promise.all([fetchJson('version', {timeoutMillis: BEAT_MILLIS}), readHealth()]);
    setWatching(true);
    await readMembers();
    emit('beat');
  } catch (error) {
    disconnect(error);
  }
}

export function setWatching(on) {
  watching = on && version !== null;
  if (watching) {
    watch.start();
  } else {
    watch.stop();
  }
  emit('watching');
}

setInterval(beat, BEAT_MILLIS);
document.addEventListener('visibilitychange', beat);
