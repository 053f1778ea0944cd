// The headline: the overall status, and each problem with its remedy.
import {fetchJson, ApiError} from './agent.js';
import {command, make, number, plural, refill, shorten} from './elements.js';
import {REMEDIES, STAGES} from './remedies.js';
import * as swarm from './swarm.js';

/** Health has no watch, so the page polls it about as often as a probe would. */
const HEALTH_MILLIS = 5_000;
const SHOW_MILLIS = 200;
const NAMED_MAX = 5;
const FORGET_MAX = 3;

const headline = document.getElementById('headline');
const list = document.getElementById('troubles');
let health = null;
let failure = null;
let lastResponse = '';
let rendered = '';
const warnings = new Map();

export function showAgent(version) {
  document.title = version.name + ' · Murmur';
  document.getElementById('agent').textContent =
    'as ' + version.name + ' at ' + version.address + ' sees it, Murmur ' + version.version;
}

export function fail(error) {
  failure = error;
  show();
}

/** Replaces the list of problems that a panel reports. */
export function warn(panel, troubles) {
  warnings.set(panel, troubles);
  show();
}

function trouble(title, reason, remedy, ...commands) {
  return {title, reason, remedy, commands};
}

/** Describes the dead members and the likely cause. */
function dead(all, here) {
  if (all.length === 0) {
    return [];
  }
  const zones = new Set(all.map(member => member.zone));
  const zone = zones.size === 1 && all[0].zone ? all[0].zone : '';
  const rest = all.length > NAMED_MAX ? ', and ' + number(all.length - NAMED_MAX) + ' more' : '';
  const [title, reason] = all.length === 1
    ? [shorten(all[0].name, 40) + ' is dead', 'It was at ' + all[0].address + (zone ? ', in ' + zone : '') + '.']
    : [number(all.length) + ' members are dead' + (zone ? ', all of them in ' + zone : ''),
      all.slice(0, NAMED_MAX).map(member => shorten(member.name, 40) + ' at ' + member.address).join(', ') + rest];
  return all.length > here
    ? [trouble(title, reason, 'More than half of the members appear dead. This agent may be the one that is cut off:', ['doctor'])]
    : [trouble(title, reason, 'Restart ' + (all.length === 1 ? 'it' : 'them')
      + ' with the same data directory. Remove a member that will not return:',
    ...all.slice(0, FORGET_MAX).map(member => ['forget', handle(member)]))];
}

/** Returns the member's name if the CLI can use it, otherwise its id. */
function handle(member) {
  const alike = [...swarm.members.values()].filter(other => other.name === member.name).length;
  return alike === 1 && /^[\w.-]+$/.test(member.name) && !member.name.startsWith('-') ? member.name : member.id;
}

function troubles() {
  if (failure !== null) {
    return failure.status === 401 ? [] : [trouble('Check that its process is running', failure instanceof ApiError ? failure.message : '',
      (lastResponse ? 'The data below is from ' + lastResponse + '. ' : '') + 'The page resumes when the agent responds.', ['health'])];
  }
  const found = [];
  if (health && STAGES[health.lifecycle]) {
    const [remedy, words] = STAGES[health.lifecycle];
    found.push(trouble('This agent is ' + health.lifecycle, '', remedy, words));
  }
  for (const {trouble: kind, reason} of health?.troubles ?? []) {
    const [remedy, words] = REMEDIES[kind] ?? ['', ['health']];
    found.push(trouble('This agent has a problem: ' + kind, reason, remedy, words));
  }
  const all = [...swarm.members.values()];
  const gone = all.filter(member => member.status === 'dead');
  return [...dead(gone, all.filter(member => member.status === 'alive').length), ...found, ...[...warnings.values()].flat()];
}

function sentence() {
  if (failure !== null) {
    return failure.status === 401 ? 'The agent requires a token' : 'The agent is not responding';
  }
  const count = {alive: 0, suspect: 0, dead: 0, left: 0};
  swarm.members.forEach(member => count[member.status]++);
  const here = count.alive + count.suspect;
  if (here === 0) {
    return 'Connecting to the agent';
  }
  const lost = count.dead === 0 ? '' : count.dead === 1 ? ', and 1 is dead' : ', and ' + count.dead + ' are dead';
  const own = health === null || health.status === 'ok' && health.ready ? '' : '. This agent has a problem';
  return here === 1 && count.dead === 0 ? 'This agent is alone in its swarm' + own
    : plural(here, 'member') + (here === 1 ? ' is' : ' are') + ' alive' + lost + own;
}

function show() {
  const found = troubles();
  const words = sentence();
  if (headline.textContent !== words) {
    headline.textContent = words;
  }
  const now = JSON.stringify(found);
  if (now === rendered) {
    return;
  }
  rendered = now;
  document.documentElement.classList.toggle('ill', found.length > 0);
  document.documentElement.classList.toggle('stale', failure !== null);
  list.hidden = found.length === 0;
  refill(list, found.map(({title, reason, remedy, commands}) => make('article', {},
    make('h2', {}, title), reason ? make('p', {class: 'reason'}, reason) : null, make('p', {}, remedy), ...commands.map(words => command(...words)))));
}

async function poll() {
  if (document.hidden) {
    return;
  }
  try {
    health = await fetchJson('health/ready');
    lastResponse = new Date().toLocaleTimeString();
    if (failure !== null && failure.status !== 401) {
      failure = null;
    }
    show();
    if (failure === null) {
      swarm.beat();
    }
  } catch (error) {
    fail(error);
  }
}

export function start() {
  let waiting = false;
  swarm.on('members', () => {
    if (!waiting) {
      waiting = true;
      setTimeout(() => {
        waiting = false;
        show();
      }, SHOW_MILLIS);
    }
  });
  swarm.on('state', error => {
    failure = error;
    show();
  });
  poll();
  setInterval(poll, HEALTH_MILLIS);
  document.addEventListener('visibilitychange', poll);
}
